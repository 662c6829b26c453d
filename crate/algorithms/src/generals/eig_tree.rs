//! The exponential information gathering (EIG) tree, in which a lieutenant stores the values
//! ("reports") that it has received, indexed by relay path. The recursive and the flat decision
//! rule both read this tree.
//!
//! Level k of the tree has one entry for each relay path of k + 1 generals that does not contain
//! this lieutenant. The children of a path have consecutive indices, so their majority is taken
//! over a slice.

use super::ties::{RECURSIVE_TIE, Tie, majority};
use bivouac_scenario::{ATTACK, RETREAT};
use bivouac_sim::message_key::Path;
use bivouac_sim::{NodeId, Round, Value};

/// What a lieutenant has received along one relay path.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Received {
    /// No message has arrived yet.
    Nothing,
    /// The round has ended without the message, so it will never arrive.
    Silence,
    /// The message arrived with this value.
    Value(Value),
}

impl Received {
    /// The value that the lieutenant relays and counts for this relay path. A missing message
    /// counts as RETREAT.
    pub(crate) fn counts_as(self) -> Value {
        match self {
            Self::Value(value) => value,
            Self::Nothing | Self::Silence => RETREAT,
        }
    }

    /// The vote that this relay path contributes to a majority, or `None` while its message may
    /// still arrive.
    fn vote(self) -> Option<Value> {
        (self != Self::Nothing).then(|| self.counts_as())
    }
}

/// A count of the votes for both orders, with the resulting majority.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Votes {
    /// Votes for ATTACK.
    pub attack: u32,
    /// Votes for RETREAT.
    pub retreat: u32,
    /// The majority value, or `None` if there are no votes.
    pub majority: Option<Value>,
}

/// The values that one lieutenant has received in OM(m), indexed by the relay path along which each
/// came. This is the exponential information gathering (EIG) tree.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct EigTree {
    n: u32,
    me: NodeId,
    levels: Vec<Vec<Received>>,
    /// The number of paths for which neither a value nor silence has been recorded.
    pub(super) missing_count: u32,
}

impl EigTree {
    /// Creates the empty tree of general `me`, with m + 1 levels. The commander's tree has no
    /// levels.
    pub(crate) fn new(n: u32, m: u32, me: NodeId) -> Self {
        let depth = if me == super::COMMANDER { 0 } else { m + 1 };
        let sizes = (0..depth).scan(1, |size, level| {
            let level_size = *size;
            *size *= (n - 2 - level) as usize;
            Some(level_size)
        });
        let levels: Vec<_> = sizes.map(|size| vec![Received::Nothing; size]).collect();
        let missing_count = levels.iter().map(|level| level.len() as u32).sum();
        Self { n, me, levels, missing_count }
    }

    /// Whether every relay path has either delivered a value or been noticed as silent, so that the
    /// lieutenant can decide.
    pub(crate) fn is_complete(&self) -> bool {
        self.missing_count == 0
    }

    /// Stores what was received along the relay path `path`, unless something is already stored for
    /// that path. Returns whether it was stored.
    pub(crate) fn record(&mut self, path: &[u16], report: Received) -> bool {
        let index = self.index(path);
        let slot = &mut self.levels[path.len() - 1][index];
        let is_new = *slot == Received::Nothing;
        if is_new {
            *slot = report;
            self.missing_count -= 1;
        }
        is_new
    }

    /// The relay paths of `round` for which neither a value nor silence has been recorded yet.
    pub(crate) fn missing_paths(&self, round: Round) -> Vec<Path> {
        let Some(level) = self.levels.get(usize::from(round) - 1) else { return Vec::new() };
        let indices =
            level.iter().enumerate().filter(|(_, received)| **received == Received::Nothing);
        indices.map(|(index, _)| self.path(round, index)).collect()
    }

    /// Each relay path of `round` with what was received along it, in lexicographic order.
    pub(crate) fn reports(&self, round: Round) -> impl Iterator<Item = (Path, Received)> {
        let level = self.levels.get(usize::from(round) - 1).into_iter().flatten();
        level.enumerate().map(move |(index, &report)| (self.path(round, index), report))
    }

    /// Computes the top-level votes and the decision of OM(m), by recursive majorities.
    pub(crate) fn resolve(&self) -> Votes {
        if self.levels.is_empty() { Votes::default() } else { self.resolve_path(0, 0) }
    }

    /// Takes the recursive majority (step 3 of OM(m)) for the relay path at `index` in level
    /// `depth`. The votes are the value received along that path and the majority of each child
    /// path. A tie gives RETREAT, and messages that may still arrive are not counted.
    pub(crate) fn resolve_path(&self, depth: usize, index: usize) -> Votes {
        let child_count = if depth + 1 < self.levels.len() { self.child_count(depth) } else { 0 };
        let children = index * child_count..(index + 1) * child_count;
        let majorities = children.map(|next| self.resolve_path(depth + 1, next).majority);
        Votes::count(majorities.chain([self.levels[depth][index].vote()]), RECURSIVE_TIE)
    }

    /// The result of the recursive majority at every relay path of the tree, level by level.
    pub(crate) fn resolve_all_levels(&self) -> Vec<Vec<Votes>> {
        let resolve_level = |(depth, level): (usize, &Vec<Received>)| {
            (0..level.len()).map(|index| self.resolve_path(depth, index)).collect()
        };
        self.levels.iter().enumerate().map(resolve_level).collect()
    }

    /// The number of relay paths that begin with one particular path of level `depth`, including
    /// that path itself.
    pub(crate) fn branch_size(&self, depth: usize) -> usize {
        let paths: usize = self.levels[depth..].iter().map(Vec::len).sum();
        paths / self.levels[depth].len()
    }

    /// What has been received along each relay path, level by level. Level 0 holds the commander's
    /// order.
    pub(crate) fn levels(&self) -> &[Vec<Received>] {
        &self.levels
    }

    /// The number of children that each path in level `depth` has.
    pub(crate) fn child_count(&self, depth: usize) -> usize {
        self.n as usize - 2 - depth
    }

    /// Counts for `rule=flat`: a single majority over all received values, whatever their relay
    /// path, with `tie` as the tie-break.
    pub(crate) fn flat_majority(&self, tie: Tie) -> Votes {
        let reports = self.levels.iter().flatten().map(|received| match received {
            Received::Value(value) => Some(*value),
            Received::Nothing | Received::Silence => None,
        });
        Votes::count(reports, tie.decision(self.commander_order().counts_as()))
    }

    /// The order that this lieutenant received directly from the commander.
    fn commander_order(&self) -> Received {
        self.levels.first().map_or(Received::Nothing, |level| level[0])
    }

    /// The index of `path` within its level. The index is a mixed-radix number, in which each
    /// relay's digit is its rank among the generals that could have come next.
    pub(super) fn index(&self, path: &[u16]) -> usize {
        let relays = &path[1..];
        relays.iter().enumerate().fold(0, |index, (depth, &hop)| {
            let smaller_used = relays[..depth].iter().filter(|&&used| used < hop).count();
            let is_above_me = usize::from(u32::from(hop) > self.me);
            let rank = usize::from(hop) - 1 - is_above_me - smaller_used;
            index * (self.n as usize - 2 - depth) + rank
        })
    }

    /// The path at `index` in the level of `round`. This is the inverse of `index`.
    pub(super) fn path(&self, round: Round, mut index: usize) -> Path {
        let mut ranks = Vec::new();
        for depth in (0..usize::from(round) - 1).rev() {
            let base = self.n as usize - 2 - depth;
            ranks.push(index % base);
            index /= base;
        }
        let start = Path::from_origin(super::COMMANDER);
        ranks.into_iter().rev().fold(start, |path, rank| {
            let mut free = (1..self.n).filter(|&node| node != self.me && !path.contains(node));
            path.then(free.nth(rank).expect("a rank below the number of free nodes"))
        })
    }
}

impl Votes {
    /// Counts `votes`, skipping each `None`. If there is a tie, the majority is `tie_break`.
    fn count(votes: impl Iterator<Item = Option<Value>>, tie_break: Value) -> Self {
        let mut attack = 0_u32;
        let mut retreat = 0_u32;
        for vote in votes.flatten() {
            if vote == ATTACK { attack += 1 } else { retreat += 1 }
        }
        let winner = majority(attack.into(), retreat.into(), tie_break);
        Self { attack, retreat, majority: (attack + retreat > 0).then_some(winner) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_path_of_a_level_has_its_number() {
        for me in 1..6 {
            let tree = EigTree::new(6, 3, me);
            for round in 1..=4 {
                let paths = tree.missing_paths(round);
                let indices: Vec<usize> =
                    paths.iter().map(|path| tree.index(path.hops())).collect();
                assert_eq!(indices, (0..paths.len()).collect::<Vec<_>>(), "me {me} round {round}");
                assert!(paths.iter().all(|path| !path.contains(me)));
            }
        }
    }

    #[test]
    fn both_rules_count_the_reports_of_one_level_alike() {
        // Lieutenant 1 of four heard ATTACK from the commander and from 2, RETREAT from 3.
        let mut tree = EigTree::new(4, 1, 1);
        let order = Path::from_origin(0);
        tree.record(order.hops(), Received::Value(ATTACK));
        assert_eq!(tree.resolve().majority, Some(ATTACK));
        tree.record(order.then(2).hops(), Received::Value(ATTACK));
        tree.record(order.then(3).hops(), Received::Value(RETREAT));
        assert!(tree.is_complete());
        let votes = Votes { attack: 2, retreat: 1, majority: Some(ATTACK) };
        assert_eq!((tree.resolve(), tree.flat_majority(Tie::Retreat)), (votes, votes));
    }

    #[test]
    fn silence_is_a_vote_for_retreat_in_om_and_no_vote_in_the_flat_count() {
        let mut tree = EigTree::new(3, 1, 2);
        let order = Path::from_origin(0);
        tree.record(order.hops(), Received::Value(ATTACK));
        tree.record(order.then(1).hops(), Received::Silence);
        assert_eq!(tree.resolve().majority, Some(RETREAT));
        assert_eq!(
            tree.flat_majority(Tie::Retreat),
            Votes { attack: 1, retreat: 0, majority: Some(ATTACK) }
        );
    }
}
