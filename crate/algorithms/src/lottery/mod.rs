//! Agreement by lottery: from time to time a node wins the right to make a block of payments. It
//! puts the block on top of the longest chain that it knows (Nakamoto, "Bitcoin", 2008). In the
//! lottery of Blockchain Engineering (docs/origins.md) the waiting times are normally distributed.
//! There are also slots with known winners.
//!
//! Payments and blocks are passed on by the nodes of [`crate::gossip`].

mod attacks;
mod chain;
mod conditions;
mod ending;
pub mod formulas;
mod merchant;
mod miner;
mod notices;
mod params;
pub(crate) mod properties;
pub(super) mod trace_tables;
mod winners;

pub(super) use conditions::{broken_assumptions, conditions};
pub(super) use ending::{Ending, leading_secret_chain};
pub(super) use miner::{Miner, PaymentNode, SharedLottery};
pub(super) use notices::notices;
pub use params::{Leader, LotteryConfig, Mining};

use crate::gossip::{MESSAGE_STEPS, PaymentProtocol, ledger, measures};
use bivouac_protocol::{Algorithm, AlgorithmStep, Family, STEP, Speed};
use bivouac_scenario::Alphabet;

/// Agreement by lottery: Nakamoto consensus.
pub static LOTTERY: PaymentProtocol = PaymentProtocol {
    algorithm: &ALGORITHM,
    params: params::PARAMS,
    configure: |reader, members| {
        let lottery = params::configure(reader, members);
        crate::gossip::config::configure(reader, Some(lottery))
    },
};

static ALGORITHM: Algorithm = Algorithm {
    name: "lottery",
    alphabet: Alphabet::Letters,
    family: Family::Payments,
    has_program: false,
    proposals: false,
    tolerance: None,
    speed: Speed::Slow,
    steps: STEPS,
    title: None,
    event_kinds: ledger::EVENT_KINDS,
    measures: &[measures::OF_PAYMENTS, measures::OF_CHAINS],
};

const STEPS: &[AlgorithmStep] = &[
    AlgorithmStep { name: "mine", kinds: &["mine"], weight: 7, ..STEP },
    AlgorithmStep { name: "choose", kinds: &["head", "reorganise"], weight: 3, ..STEP },
    AlgorithmStep { name: "confirm", kinds: &["confirm", "ship", "reverse"], weight: 10, ..STEP },
    AlgorithmStep { name: "pay", kinds: &["produce", "store"], ..STEP },
    AlgorithmStep { name: "pay", messages: &["item"], ..STEP },
    MESSAGE_STEPS[1],
    MESSAGE_STEPS[2],
    MESSAGE_STEPS[3],
];
