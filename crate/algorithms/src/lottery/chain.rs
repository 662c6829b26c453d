//! A miner's tree of blocks and its main chain, which is the longest valid branch. A branch is
//! valid if it contains no payment twice, in any version. A branch of equal length does not replace
//! the main chain, unless `ties.rs` says so.

use crate::gossip::ledger::{Block, BlockId, GENESIS_BLOCK, Payment, PaymentId};
use bivouac_sim::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The tree of blocks that one miner knows, and its main chain.
#[derive(Clone, Debug)]
pub(crate) struct Chain {
    /// The sorted ids of the blocks in the tree. `blocks` holds the blocks in the same order.
    ids: Vec<BlockId>,
    blocks: Vec<Rc<Block>>,
    /// Orphan blocks, keyed by the id of the missing parent that they wait for.
    orphans: BTreeMap<BlockId, Vec<Rc<Block>>>,
    /// The ids of the blocks that were orphans or invalid when they arrived.
    unattached_ids: BTreeSet<BlockId>,
    /// The ids of the blocks in the main chain, from height 1 to the head.
    main_ids: Vec<BlockId>,
    /// The payments in the main chain, each with its version and the height of its block.
    included_payments: BTreeMap<PaymentId, (Value, u32)>,
}

/// The result of adding a block to a [`Chain`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AddOutcome {
    /// Nothing changed, because the block was already known or is invalid.
    Nothing,
    /// The block is an orphan, and waits for its missing parent.
    Orphaned,
    /// The block was added to the tree. If the head changed, this holds the depth of the
    /// reorganisation, which is 0 if the main chain only grew.
    Attached(Option<u32>),
}

impl Chain {
    /// Creates a chain that has only the genesis block.
    pub(crate) fn new() -> Self {
        Self {
            ids: Vec::new(),
            blocks: Vec::new(),
            orphans: BTreeMap::new(),
            unattached_ids: BTreeSet::new(),
            main_ids: Vec::new(),
            included_payments: BTreeMap::new(),
        }
    }

    /// The id of the last block of the main chain.
    pub(crate) fn head(&self) -> BlockId {
        self.main_ids.last().copied().unwrap_or(GENESIS_BLOCK)
    }

    /// The height of the main chain, which is its number of blocks after the genesis block.
    pub(crate) fn height(&self) -> u32 {
        self.main_ids.len() as u32
    }

    /// The block with this id, if it is in the tree.
    pub(crate) fn block(&self, id: BlockId) -> Option<&Rc<Block>> {
        self.ids.binary_search(&id).ok().map(|index| &self.blocks[index])
    }

    /// Whether the block has arrived before.
    pub(crate) fn has_seen(&self, block: &Block) -> bool {
        self.contains(block) || self.unattached_ids.contains(&block.id)
    }

    /// Whether `block` is in the tree.
    pub(crate) fn contains(&self, block: &Block) -> bool {
        // No block of the tree is higher than the head.
        block.height <= self.height()
            && (self.is_on_main_chain(block) || self.block(block.id).is_some())
    }

    /// Whether `block` is part of the main chain.
    pub(crate) fn is_on_main_chain(&self, block: &Block) -> bool {
        self.main_ids.get(block.height as usize - 1) == Some(&block.id)
    }

    /// Whether the parent of `block` is not in the tree.
    pub(crate) fn lacks_parent(&self, block: &Block) -> bool {
        ![self.head(), GENESIS_BLOCK].contains(&block.parent) && self.block(block.parent).is_none()
    }

    /// The block locator, as in Bitcoin: the ids of the blocks 1, 2, 4, 8, ... from the end of the
    /// main chain. Another node can tell from them roughly where the two chains fork.
    pub(crate) fn locator(&self) -> Rc<[BlockId]> {
        let depths = std::iter::successors(Some(1), |depth| Some(2 * depth));
        let indices = depths.map_while(|depth| self.main_ids.len().checked_sub(depth));
        indices.map(|index| self.main_ids[index]).collect()
    }

    /// The height of the block `id`, or 0 for the genesis block and for unknown blocks.
    pub(crate) fn height_of(&self, id: BlockId) -> u32 {
        self.block(id).map_or(0, |block| block.height)
    }

    /// Whether a version of a payment is in the chain that ends in `last`.
    pub(crate) fn branch_has_payment(&self, last: BlockId, payment: &Payment) -> bool {
        if last == self.head() {
            return self.included_payments.contains_key(&payment.id);
        }
        self.ancestors(last).flat_map(|block| &block.payments).any(|other| other.id == payment.id)
    }

    /// The payments in the main chain, each with its version and the height of its block.
    pub(crate) fn included_payments(&self) -> impl Iterator<Item = (PaymentId, Value, u32)> + '_ {
        self.included_payments.iter().map(|(&id, &(version, height))| (id, version, height))
    }

    /// The version of payment `id` in the main chain, if it has at least `depth` confirmations. The
    /// block that contains the payment counts as the first.
    pub(crate) fn confirmed_version(&self, id: PaymentId, depth: u32) -> Option<Value> {
        let &(version, height) = self.included_payments.get(&id)?;
        (self.height() + 1 >= height + depth).then_some(version)
    }

    /// The block `id` and its ancestors, newest first, without the genesis block.
    pub(crate) fn ancestors(&self, id: BlockId) -> impl Iterator<Item = &Rc<Block>> {
        std::iter::successors(self.block(id), |block| self.block(block.parent))
    }

    /// Adds `block` and any orphans that waited for it, and switches to a longer branch if one
    /// results.
    pub(crate) fn add(&mut self, block: &Rc<Block>) -> AddOutcome {
        if self.contains(block) {
            return AddOutcome::Nothing;
        }
        if self.lacks_parent(block) {
            self.unattached_ids.insert(block.id);
            let orphans = self.orphans.entry(block.parent).or_default();
            if !orphans.contains(block) {
                orphans.push(Rc::clone(block));
            }
            return AddOutcome::Orphaned;
        }
        let old_head = self.head();
        if !self.attach(block) {
            self.unattached_ids.insert(block.id);
            return AddOutcome::Nothing;
        }
        let mut ready = self.orphans.remove(&block.id).unwrap_or_default();
        while let Some(next) = ready.pop() {
            if self.attach(&next) {
                ready.extend(self.orphans.remove(&next.id).unwrap_or_default());
            }
        }
        let depth = || if block.parent == old_head { 0 } else { self.reorg_depth(old_head) };
        AddOutcome::Attached((self.head() != old_head).then(depth))
    }

    /// Makes the branch that ends in `id` the main chain. It must be as long as the current main
    /// chain.
    pub(crate) fn switch_to(&mut self, id: BlockId) -> AddOutcome {
        let old_head = self.head();
        self.set_head(id);
        AddOutcome::Attached(Some(self.reorg_depth(old_head)))
    }

    /// Adds a block whose parent is in the tree, and updates the main chain. Returns `false` if the
    /// block is invalid.
    fn attach(&mut self, block: &Rc<Block>) -> bool {
        if !self.is_valid(block) {
            return false;
        }
        self.insert_block(block);
        if block.parent == self.head() {
            self.extend_main_chain(block);
        } else if block.height > self.height() {
            self.set_head(block.id);
        }
        true
    }

    fn insert_block(&mut self, block: &Rc<Block>) {
        if let Err(index) = self.ids.binary_search(&block.id) {
            self.ids.insert(index, block.id);
            self.blocks.insert(index, Rc::clone(block));
        }
    }

    /// Whether `block` contains no payment twice, and none that its ancestors already contain.
    pub(crate) fn is_valid(&self, block: &Block) -> bool {
        let same = |one: &Payment, other: &Payment| one.id == other.id;
        let payments = &block.payments;
        let has_duplicate = (1..payments.len())
            .any(|index| payments[..index].iter().any(|other| same(other, &payments[index])));
        !has_duplicate
            && !payments.iter().any(|payment| self.branch_has_payment(block.parent, payment))
    }

    /// Appends `block` to the main chain and indexes its payments.
    fn extend_main_chain(&mut self, block: &Block) {
        self.main_ids.push(block.id);
        for payment in &block.payments {
            self.included_payments.insert(payment.id, (payment.version, block.height));
        }
    }

    /// Replaces the end of the main chain by the branch that ends in `head`.
    fn set_head(&mut self, head: BlockId) {
        let branch: Vec<Rc<Block>> = self.side_branch(head).cloned().collect();
        let fork_height = self.height_of(head) - branch.len() as u32;
        self.main_ids.truncate(fork_height as usize);
        self.included_payments.retain(|_, (_, height)| *height <= fork_height);
        for block in branch.iter().rev() {
            self.extend_main_chain(block);
        }
    }

    /// The block `last` and its ancestors, newest first, as far as they are not in the main chain.
    fn side_branch(&self, last: BlockId) -> impl Iterator<Item = &Rc<Block>> {
        self.ancestors(last).take_while(|block| !self.is_on_main_chain(block))
    }

    /// The depth of a reorganisation: how many blocks of the branch that ends in `old_head` are not
    /// in the main chain.
    pub(crate) fn reorg_depth(&self, old_head: BlockId) -> u32 {
        self.side_branch(old_head).count() as u32
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn block(id: BlockId, parent: BlockId, height: u32, versions: &[u8]) -> Rc<Block> {
        let payment =
            |&version: &u8| Payment { id: 7, version: Value(version), amount: 1, balance: 9 };
        let payments = versions.iter().map(payment).collect();
        Rc::new(Block { id, parent, height, payments })
    }

    #[test]
    fn of_equally_long_chains_the_first_seen_counts_and_a_longer_one_takes_over() {
        let mut chain = Chain::new();
        assert_eq!(chain.add(&block(1, GENESIS_BLOCK, 1, &[0])), AddOutcome::Attached(Some(0)));
        assert_eq!(chain.add(&block(2, GENESIS_BLOCK, 1, &[1])), AddOutcome::Attached(None));
        assert_eq!((chain.head(), chain.confirmed_version(7, 1)), (1, Some(Value(0))));
        assert_eq!(chain.add(&block(3, 2, 2, &[])), AddOutcome::Attached(Some(1)));
        assert_eq!((chain.head(), chain.confirmed_version(7, 2)), (3, Some(Value(1))));
        assert_eq!(chain.confirmed_version(7, 3), None, "two deep is not three deep");
    }

    #[test]
    fn a_block_waits_for_its_parent() {
        let mut chain = Chain::new();
        assert_eq!(chain.add(&block(2, 1, 2, &[])), AddOutcome::Orphaned);
        assert_eq!(chain.add(&block(1, GENESIS_BLOCK, 1, &[])), AddOutcome::Attached(Some(0)));
        assert_eq!(chain.height(), 2);
    }

    #[test]
    fn a_payment_fits_in_a_chain_only_once_in_whichever_version() {
        let mut chain = Chain::new();
        chain.add(&block(1, GENESIS_BLOCK, 1, &[0]));
        assert_eq!(chain.add(&block(2, 1, 2, &[1])), AddOutcome::Nothing);
        assert_eq!(chain.add(&block(3, 1, 2, &[0])), AddOutcome::Nothing);
        assert_eq!(chain.add(&block(4, GENESIS_BLOCK, 1, &[0, 1])), AddOutcome::Nothing);
        assert_eq!(chain.height(), 1);
    }
}
