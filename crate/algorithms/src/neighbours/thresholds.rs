//! A shortcut for sweeps of synchronous votes on two values without liars. Each node is then a
//! threshold function of how many of its neighbours hold B (Goles and Olivos 1980), so a round needs
//! no individual votes.

use super::adjacency::Adjacency;
use super::params::{Update, VoteRule, VotingConfig};
use super::ties::Tie;
use super::vote_counts::VoteCounts;
use bivouac_sim::{NodeId, Value};

/// For each node, how many of its neighbours hold B, and how many must for it to take or to keep B.
pub(super) struct Thresholds {
    counts: Vec<u16>,
    to_take: Vec<u16>,
    to_keep: Vec<u16>,
    next_values: Vec<Value>,
}

/// How many values are compared at once, in the search for those that have changed.
const CHUNK: usize = 8;

impl Thresholds {
    /// Whether all nodes vote at once, and their results depend only on the numbers of votes.
    pub(super) fn apply_to(voting: &VotingConfig, links: &Adjacency) -> bool {
        let is_anonymous =
            voting.rule != VoteRule::Plurality || matches!(voting.tie, Tie::Own | Tie::Lowest);
        let fits = links.max_degree < u16::MAX.into();
        is_anonymous && fits && voting.update == Update::Sync && voting.sample.is_none()
    }

    /// The thresholds of the nodes of a graph, which hold `values`.
    pub(super) fn new(voting: &VotingConfig, links: &Adjacency, values: &[Value]) -> Self {
        let mut by_degree = vec![None; links.max_degree + 1];
        let describe = |node| {
            let neighbours = &links.neighbour[links.range(node)];
            let degree = neighbours.len();
            let [to_take, to_keep] = *by_degree[degree].get_or_insert_with(|| {
                [0, 1].map(|own| threshold(voting, degree as u16, Value(own)))
            });
            let count: u16 = neighbours.iter().map(|&id| u16::from(values[id as usize].0)).sum();
            (count, to_take, to_keep)
        };
        let (counts, to_take, to_keep) = (0..values.len() as NodeId).map(describe).collect();
        Self { counts, to_take, to_keep, next_values: Vec::new() }
    }

    /// Replaces `values` with those after one round, and returns how many have changed.
    pub(super) fn next_round(&mut self, links: &Adjacency, values: &mut Vec<Value>) -> u32 {
        let nodes = values.iter().zip(&self.counts).zip(self.to_take.iter().zip(&self.to_keep));
        self.next_values.clear();
        self.next_values.extend(nodes.map(|((own, &count), (&to_take, &to_keep))| {
            // It is never harder to keep B than to take it. Without branches, the loop is vectorised.
            Value(u8::from(count >= to_take) | (own.0 & u8::from(count >= to_keep)))
        }));
        let mut change_count = 0;
        for (chunk, (old, new)) in
            values.chunks(CHUNK).zip(self.next_values.chunks(CHUNK)).enumerate()
        {
            let mut changed = as_word(old) ^ as_word(new);
            while changed != 0 {
                let index = (changed.trailing_zeros() / u8::BITS) as usize;
                changed &= changed - 1;
                change_count += 1;
                let step = 2 * i16::from(new[index].0) - 1;
                for &id in &links.neighbour[links.range((CHUNK * chunk + index) as NodeId)] {
                    let count = &mut self.counts[id as usize];
                    *count = count.wrapping_add_signed(step);
                }
            }
        }
        std::mem::swap(values, &mut self.next_values);
        change_count
    }
}

/// Up to [`CHUNK`] values as the bytes of a word, the first in the lowest.
fn as_word(values: &[Value]) -> u64 {
    match <[Value; CHUNK]>::try_from(values) {
        Ok(all) => u64::from_le_bytes(all.map(|value| value.0)),
        Err(_) => values.iter().rfold(0, |word, value| word << u8::BITS | u64::from(value.0)),
    }
}

/// The fewest neighbours with B for which a node that holds `own` ends its turn with B.
fn threshold(voting: &VotingConfig, degree: u16, own: Value) -> u16 {
    let ends_with_a = |&count: &u16| {
        let votes = (0..degree).map(|index| Value(u8::from(index < count)));
        let counts = VoteCounts::of(votes.chain(voting.own_vote.then_some(own)));
        counts.winner(voting, || unreachable!("no tie is broken at random")).unwrap_or(own).0 == 0
    };
    (0..=degree).collect::<Vec<_>>().partition_point(ends_with_a) as u16
}
