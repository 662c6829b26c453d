//! Agreement by lottery: from time to time a node wins the right to make a block of payments. It
//! puts the block on top of the longest chain that it knows (Nakamoto, "Bitcoin", 2008). In the
//! course's lottery of 2020 the waiting times are normally distributed. There are also slots with
//! known winners.
//!
//! Payments and blocks are passed on by the nodes of [`super::gossip`].

mod chain;
mod conditions;
mod ending;
mod merchant;
mod miner;
mod params;
pub(crate) mod properties;
mod time;

pub(super) use conditions::conditions;
pub(super) use ending::{Ending, leading_secret_chain};
pub(super) use miner::{GossipNode, Miner, SharedLottery};
pub use params::{Leader, LotteryConfig, Mining};
pub(super) use params::{PARAMS, configure};
