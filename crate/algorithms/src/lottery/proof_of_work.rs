//! Real hashes and nonces for the blocks of a finished run (Nakamoto 2008, sections 3 and 4).
//!
//! A run draws its winners at random and hashes nothing. The nonces are found afterwards, on
//! demand, so they are no part of the trace. Each block is one line of text, whose SHA-256 anybody
//! can check with `sha256sum`.

use crate::gossip::ledger::{self, A, Block, BlockId, GENESIS_BLOCK, Payment};
use bivouac_sim::trace::Trace;
use bivouac_sim::{NodeId, Tick, to_milliseconds};
use core::fmt::NumBuffer;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// Blocks above this height get no hash. A hash depends on the nonces of all ancestors, and each
/// nonce takes 4,096 tries on average.
pub const HEIGHT_MAX: u32 = 1_000;

/// The most blocks that one call of [`BlockHashes::advance`] mines, so that it returns soon.
const BLOCKS_PER_CALL: usize = 8;

/// What a block says, apart from its nonce.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct BlockContent {
    /// The hash of the previous block, or 64 zeros at height 1.
    pub parent: String,
    /// The block's position in its chain, from 1.
    pub height: u32,
    /// The id of the miner.
    pub miner: NodeId,
    /// When the block was mined, such as `1267.576ms`.
    pub time: String,
    /// The payments, such as `no. 1 to merchant + no. 2 to other`, or `none`. A user may type
    /// any text.
    pub payments: String,
}

/// A block with a nonce, and the hash that follows from both.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HashedBlock {
    /// Everything that the line has before its nonce.
    pub content: BlockContent,
    /// The number that a miner varies. Mining begins at 0, so it takes `nonce + 1` tries.
    pub nonce: u32,
    /// The text that is hashed. It ends with the nonce, and has no newline.
    pub line: String,
    /// The SHA-256 of `line` in UTF-8, as 64 hexadecimal digits.
    pub hash: String,
    /// Whether `hash` begins with three zeros.
    pub meets_target: bool,
}

impl BlockContent {
    /// Hashes the block with the given nonce.
    pub fn with_nonce(self, nonce: u32) -> HashedBlock {
        let line = format!("{}{nonce}", self.line_before_nonce());
        let bytes: [u8; 32] = Sha256::digest(&line).into();
        let hash = bytes.map(|byte| format!("{byte:02x}")).concat();
        HashedBlock { content: self, nonce, line, hash, meets_target: meets_target(&bytes) }
    }

    /// Finds the smallest nonce with which the block meets the target.
    pub fn mine(self) -> HashedBlock {
        // Only the end of the line changes, so the rest is hashed once.
        let start = Sha256::new_with_prefix(self.line_before_nonce());
        let mut digits = NumBuffer::new();
        let mut nonce = 0_u32;
        while !meets_target(&start.clone().chain_update(nonce.format_into(&mut digits)).finalize())
        {
            nonce += 1;
        }
        self.with_nonce(nonce)
    }

    fn line_before_nonce(&self) -> String {
        let Self { parent, height, miner, time, payments } = self;
        format!(
            "parent={parent} height={height} miner={miner} time={time} payments={payments} nonce="
        )
    }
}

/// Whether `hash` begins with three hexadecimal zeros.
fn meets_target(hash: &[u8]) -> bool {
    hash[0] == 0 && hash[1] < 0x10
}

/// The payment's number, its amount if the run has amounts, and whom this version of it pays.
fn payment_text(payment: &Payment) -> String {
    let payee = if payment.version == A { "merchant" } else { "other" };
    let amount = if payment.is_plain() { String::new() } else { format!(" ({})", payment.amount) };
    format!("no. {}{amount} to {payee}", ledger::sequence_number(payment.id))
}

/// The answer to a request for the hashes of some blocks.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "state", rename_all = "snake_case")]
#[expect(missing_docs, reason = "the description of each variant explains its fields")]
pub enum Hashing {
    /// The `blocks`, in the order of the request.
    Done { blocks: Vec<HashedBlock> },
    /// One of the chains is mined up to `height`. Repeat the request to go on.
    Mining { height: u32 },
    /// One of the blocks is above the height `max`.
    TooHigh { max: u32 },
}

/// The blocks of one run, and a cache of those that have been mined.
#[derive(Debug)]
pub struct BlockHashes {
    /// The blocks up to [`HEIGHT_MAX`], each with the tick at which it was made.
    blocks: BTreeMap<BlockId, (Tick, Block)>,
    mined: BTreeMap<BlockId, HashedBlock>,
}

impl BlockHashes {
    /// Reads the blocks of a finished run, without mining any.
    pub fn new(trace: &Trace) -> Self {
        let mut blocks = BTreeMap::new();
        for (tick, block) in ledger::blocks_in_trace(trace) {
            if block.height <= HEIGHT_MAX {
                blocks.insert(block.id, (tick, block.clone()));
            }
        }
        Self { blocks, mined: BTreeMap::new() }
    }

    /// Mines a few more of the run's blocks `ids` and of their ancestors, the oldest first. Between
    /// two calls, the caller can show progress or stop.
    pub fn advance(&mut self, ids: &[BlockId]) -> Hashing {
        if !ids.iter().all(|id| self.blocks.contains_key(id)) {
            return Hashing::TooHigh { max: HEIGHT_MAX };
        }
        let mut budget = BLOCKS_PER_CALL;
        for &id in ids {
            for id in self.unmined_up_to(id).into_iter().rev() {
                let content = self.content(id);
                if budget == 0 {
                    return Hashing::Mining { height: content.height - 1 };
                }
                budget -= 1;
                self.mined.insert(id, content.mine());
            }
        }
        Hashing::Done { blocks: ids.iter().map(|id| self.mined[id].clone()).collect() }
    }

    /// The blocks without a hash in the chain that ends in `id`, the newest first.
    fn unmined_up_to(&self, mut id: BlockId) -> Vec<BlockId> {
        let mut unmined = Vec::new();
        while id != GENESIS_BLOCK && !self.mined.contains_key(&id) {
            unmined.push(id);
            id = self.blocks[&id].1.parent;
        }
        unmined
    }

    /// The content of the block `id`, whose parent has been mined.
    fn content(&self, id: BlockId) -> BlockContent {
        let (tick, block) = &self.blocks[&id];
        let payments: Vec<_> = block.payments.iter().map(payment_text).collect();
        BlockContent {
            parent: self.mined.get(&block.parent).map_or("0".repeat(64), |it| it.hash.clone()),
            height: block.height,
            miner: ledger::creator(id),
            time: format!("{}ms", to_milliseconds(*tick)),
            payments: if payments.is_empty() { "none".into() } else { payments.join(" + ") },
        }
    }
}
