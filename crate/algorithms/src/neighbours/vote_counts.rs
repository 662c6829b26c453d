//! Counts votes and finds the value that wins.

use super::params::{VoteRule, VotingConfig};
use bivouac_sim::{VALUES_MAX, Value};

/// The number of votes for each value, and the order in which the values first appeared.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct VoteCounts {
    counts: [u32; VALUES_MAX as usize],
    /// The distinct values in the order of their first vote. Only the first `distinct_count`
    /// entries are used.
    order: [u8; VALUES_MAX as usize],
    distinct_count: u8,
}

impl VoteCounts {
    /// The counts of some votes.
    pub fn of(votes: impl IntoIterator<Item = Value>) -> Self {
        let mut counts = Self::default();
        votes.into_iter().for_each(|value| counts.add(value));
        counts
    }

    /// Adds a vote.
    pub fn add(&mut self, value: Value) {
        let count = &mut self.counts[usize::from(value.0)];
        if *count == 0 {
            self.order[usize::from(self.distinct_count)] = value.0;
            self.distinct_count += 1;
        }
        *count += 1;
    }

    /// How many votes a value has.
    pub fn count(&self, value: Value) -> u32 {
        self.counts[usize::from(value.0)]
    }

    /// How many votes there are.
    pub fn total(&self) -> u32 {
        self.counts.iter().sum()
    }

    /// The values with the most votes, in the order in which they first came up.
    pub fn leading_values(&self) -> Vec<Value> {
        self.iter_leaders().collect()
    }

    pub(super) fn iter_leaders(&self) -> impl Iterator<Item = Value> + Clone {
        let leader_votes = self.counts.iter().copied().max().unwrap_or(0);
        let in_order =
            self.order[..usize::from(self.distinct_count)].iter().map(|&value| Value(value));
        in_order.filter(move |&value| self.count(value) == leader_votes)
    }

    /// The winning value under the rules in `voting`, or `None` if the node keeps its value because
    /// none wins. `draw` supplies random bits, and is only called to break a tie at random.
    #[inline]
    pub fn winner(&self, voting: &VotingConfig, draw: impl FnOnce() -> u64) -> Option<Value> {
        let leaders = self.iter_leaders();
        let first = leaders.clone().next()?;
        let leader_count = leaders.clone().count();
        match voting.rule {
            VoteRule::Strict => (2 * self.count(first) > self.total()).then_some(first),
            VoteRule::TwoThirds => (3 * self.count(first) >= 2 * self.total()).then_some(first),
            VoteRule::Plurality if leader_count == 1 => Some(first),
            VoteRule::Plurality => voting.tie.winner(leaders, draw),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivouac_protocol::Scenario;

    fn count(votes: &[u8]) -> VoteCounts {
        VoteCounts::of(votes.iter().copied().map(Value))
    }

    /// The winning value among `votes` under the settings `keys`, such as `tie=random`.
    fn winner(votes: &[u8], keys: &str, chance: u64) -> Option<u8> {
        let text = format!("alg=neighbours&n=9&{keys}");
        let scenario = Scenario::parse(&crate::REGISTRY, &text).expect("a valid scenario");
        count(votes).winner(scenario.config(), || chance).map(|value| value.0)
    }

    #[test]
    fn each_rule_needs_its_own_share_of_the_votes() {
        let wins = |votes: &[u8], rule| winner(votes, &format!("rule={rule}&tie=lowest"), 0);
        assert_eq!(wins(&[0, 1, 1], "strict"), Some(1));
        assert_eq!(wins(&[0, 1, 1, 2], "strict"), None, "half is not more than half");
        assert_eq!(wins(&[0, 1, 1, 2], "plurality"), Some(1));
        assert_eq!(wins(&[0, 1, 1], "two_thirds"), Some(1), "exactly two thirds are enough");
        assert_eq!(wins(&[0, 0, 1, 1, 1], "two_thirds"), None);
        assert_eq!(wins(&[], "plurality"), None);
    }

    #[test]
    fn the_rule_for_ties_decides_a_tie() {
        let leader_count = |keys: &str, chance| winner(&[2, 0, 0, 2, 1], keys, chance);
        assert_eq!(leader_count("tie=first", 0), Some(2));
        assert_eq!(leader_count("tie=lowest", 0), Some(0));
        assert_eq!(leader_count("tie=own", 0), None, "it keeps its value");
        assert_eq!(leader_count("tie=random", u64::MAX), Some(0));
    }
}
