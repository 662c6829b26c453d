//! Random sequential updates: at regular times, a node that is drawn uniformly and with replacement
//! takes a turn. A round has as many turns as there are nodes.

use crate::rng::{Counter, DrawState, Purpose, below, start_draw};
use crate::{NodeId, Tick};

/// Who takes each turn of a run, and when. Turns are numbered from 0.
#[derive(Clone, Copy, Debug)]
pub struct RandomTurns {
    state: DrawState,
    pub(super) n: u32,
    slot_ticks: Tick,
}

impl RandomTurns {
    /// The turns of `n` nodes, which are `slot_ticks` apart.
    pub fn new(seed: u64, n: u32, slot_ticks: Tick) -> Self {
        Self { state: start_draw(seed, Purpose::RANDOM_TURN), n, slot_ticks }
    }

    /// The node that takes `turn`.
    #[inline]
    pub fn node(&self, turn: u64) -> NodeId {
        below(self.n.into(), self.state.then(Counter::new(turn)).bits()) as NodeId
    }

    /// The tick of `turn`. The first slot is for the nodes' first messages. A round ends with a
    /// slot, so a turn comes one tick later, after the observer has looked.
    pub fn tick(&self, turn: u64) -> Tick {
        self.slot_ticks * (turn + 1) + 1
    }
}
