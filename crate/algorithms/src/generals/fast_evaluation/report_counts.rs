//! Counts the messages that each general receives, while the fast evaluation traverses the relay
//! paths.

use super::bit_counters::BitCounters;
use super::id_set::IdSet;
use bivouac_sim::message_key::HOPS_MAX;
use bivouac_sim::{NodeId, Round};

/// The messages that the generals have received. Its counters are wide enough for
/// [`super::MESSAGES_MAX`].
pub(super) struct ReportCounts<const W: usize> {
    attack: BitCounters<W, 34>,
    silence: BitCounters<W, 34>,
    /// The number of ATTACK messages that were sent to every general not on the message's relay
    /// path.
    pub(super) to_all: u64,
    /// For each general, how many of the messages counted in `to_all` it did not get, because it
    /// was on their relay path.
    missed: [[u64; u64::BITS as usize]; W],
    /// How many messages of each round were never sent.
    pub(super) withheld: [u64; HOPS_MAX + 1],
}

impl<const W: usize> ReportCounts<W> {
    pub(super) fn new() -> Self {
        let zero = BitCounters::splat(0);
        Self { attack: zero, silence: zero, to_all: 0, missed: [[0; _]; W], withheld: [0; _] }
    }

    /// The reports that general `id` received, as `[others, ATTACK]`. `expected` is the number that
    /// it would receive if none were withheld.
    pub(super) fn reports(&self, id: NodeId, expected: u64) -> [u64; 2] {
        // No count needs more bits than `expected`.
        let digits = expected.bit_width() as usize;
        let missed = self.missed.as_flattened()[id as usize];
        let attack = self.attack.count(id, digits) + self.to_all - missed;
        [expected - attack - self.silence.count(id, digits), attack]
    }

    /// Counts one received ATTACK message for each of the `receivers`.
    #[inline]
    pub(super) fn attack(&mut self, receivers: IdSet<W>) {
        self.attack.add_sparse(receivers);
    }

    /// Counts one withheld message in `round` for each of the `receivers`.
    #[inline]
    pub(super) fn silence(&mut self, round: Round, receivers: IdSet<W>) {
        if !receivers.is_empty() {
            self.silence.add_sparse(receivers);
            self.withheld[usize::from(round)] += u64::from(receivers.len());
        }
    }

    /// Notes that general `id` has been on the relay path since `to_all` had the value `since`.
    #[inline]
    pub(super) fn miss(&mut self, id: NodeId, since: u64) {
        self.missed.as_flattened_mut()[id as usize] += self.to_all - since;
    }
}
