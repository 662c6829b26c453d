//! Which neighbours a node asks with the setting `sample=k`. With k = 1 the vote is the voter model
//! (Holley and Liggett 1975), with k = 2 and the own vote 2-choices (Cooper, Elsässer and Radzik
//! 2014), and with k = 3 it is 3-majority (Becchetti et al. 2014).
//!
//! Nodes still send their votes to all neighbours, because a sender cannot know who will draw it. A
//! drawn neighbour that has sent no vote is not replaced by another.

use bivouac_sim::rng::{Counter, DrawState, Purpose, below, start_draw};
use bivouac_sim::{NodeId, Round};
use std::iter::successors;

/// Draws the neighbours of one node, uniformly and with replacement. A neighbour is given as its
/// index among the node's neighbours.
#[derive(Clone, Copy)]
pub(super) struct Sampler {
    state: DrawState,
    pub(super) degree: u32,
}

impl Sampler {
    /// The sampler of `node`, which has `degree` neighbours.
    pub(super) fn new(seed: u64, node: NodeId, degree: usize) -> Self {
        let state = start_draw(seed, Purpose::SAMPLE).then(Counter::new(node.into()));
        Self { state, degree: degree as u32 }
    }

    /// Replaces the contents of `drawn` with the `size` neighbours of `round`, in ascending order,
    /// which `tie=first` relies on. A node without neighbours draws none.
    pub(super) fn draw(self, size: u8, round: Round, drawn: &mut Vec<usize>) {
        drawn.clear();
        if self.degree > 0 {
            let first = self.state.then(Counter::new(round.into()));
            let states = successors(Some(first), |state| Some(state.then(Counter::default())));
            drawn.extend(states.take(size.into()).map(|state| self.index(state)));
            drawn.sort_unstable();
        }
    }

    /// The neighbour that [`Self::draw`] gives for a size of 1, if the node has any.
    #[inline]
    pub(super) fn draw_one(self, round: Round) -> Option<usize> {
        (self.degree > 0).then(|| self.index(self.state.then(Counter::new(round.into()))))
    }

    fn index(self, state: DrawState) -> usize {
        below(self.degree.into(), state.bits()) as usize
    }
}
