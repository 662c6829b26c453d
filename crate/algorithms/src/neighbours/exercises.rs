//! Solves the blanks of worksheets about a vote among neighbours. Each function returns `None` if a
//! student could not work out its answer from the graph and the initial values alone.

use super::{Tie, Update, VoteCounts, VotingConfig};
use bivouac_protocol::Scenario;
use bivouac_protocol::solution::{AnswerKind, Solution, joined, tally};
use bivouac_sim::sorting::sort_by_number;
use bivouac_sim::{NodeId, Value};

/// With more nodes, the graph would be hard to read on a phone.
const NODES_MAX: u32 = 12;
const A: Value = Value(0);

/// The parameters of a small vote among neighbours that has no faults, noise or time limit.
fn undisturbed_vote(scenario: &Scenario) -> Option<&VotingConfig> {
    let is_small = scenario.algorithm_name() == "neighbours" && scenario.n <= NODES_MAX;
    let has_faults = !scenario.faulty.is_empty() || !scenario.is_reliable();
    let voting = scenario.config.get::<VotingConfig>().filter(|voting| voting.noise.is_none());
    voting.filter(|_| is_small && !has_faults && scenario.until.is_none())
}

fn letter(value: Value) -> char {
    char::from(b'A' + value.0)
}

/// The value of each node after one round in which all nodes vote at once. Each row of the working
/// has a node, and its votes for each value with the nodes that cast them.
pub fn first_round(scenario: &Scenario) -> Option<Solution> {
    let voting = undisturbed_vote(scenario)?;
    if voting.update != Update::Sync || voting.sample.is_some() || voting.tie == Tie::Random {
        return None;
    }
    let neighbours = scenario.neighbours();
    let input = |node: NodeId| scenario.inputs[node as usize];
    Some(Solution::letters((0..scenario.n).map(|node| {
        let mut voters = neighbours[node as usize].clone();
        voters.sort_unstable();
        voters.extend(voting.own_vote.then_some(node));
        let cell =
            |value| tally(letter(value), voters.iter().copied().filter(|&id| input(id) == value));
        let cells =
            [format!("{node}:")].into_iter().chain((0..scenario.values).map(Value).map(cell));
        let counts = VoteCounts::of(voters.iter().map(|&id| input(id)));
        let winner = counts.winner(voting, || unreachable!("no tie is broken at random"));
        (cells.collect(), letter(winner.unwrap_or(input(node))))
    })))
}

/// The nodes of each value in the voter model, each with its degree.
struct Degrees {
    with_a: Vec<(NodeId, u64)>,
    with_b: Vec<(NodeId, u64)>,
}

impl Degrees {
    /// Requires random turns, a connected graph, and two values that both occur.
    fn new(scenario: &Scenario) -> Option<Self> {
        let voting = undisturbed_vote(scenario)?;
        let is_connected = scenario.connected_components().is_none_or(|parts| parts.len() == 1);
        let neighbours = scenario.neighbours();
        let (with_a, with_b): (Vec<_>, Vec<_>) = (0..scenario.n)
            .map(|node| (node, neighbours[node as usize].len() as u64))
            .partition(|&(node, _)| scenario.inputs[node as usize] == A);
        let has_two_values = scenario.values == 2 && !with_a.is_empty() && !with_b.is_empty();
        let is_voter_model = voting.is_voter_model() && voting.update == Update::Random;
        (is_voter_model && is_connected && has_two_values).then_some(Self { with_a, with_b })
    }

    fn total(&self) -> u64 {
        degree_sum(&self.with_a) + degree_sum(&self.with_b)
    }
}

fn degree_sum(nodes: &[(NodeId, u64)]) -> u64 {
    nodes.iter().map(|(_, degree)| degree).sum()
}

/// The chance that A wins in the voter model, which is its nodes' share of all degrees (Hassin and
/// Peleg 2001). The working begins with the nodes of each value and the sum of their degrees.
pub fn chance_of_a(scenario: &Scenario) -> Option<Solution> {
    let degrees = Degrees::new(scenario)?;
    let row = |letter: char, nodes: &[(NodeId, u64)]| {
        let ids = joined(nodes.iter().map(|(node, _)| node), ", ");
        let terms = joined(nodes.iter().map(|(_, degree)| degree), " + ");
        let sum = if nodes.len() > 1 { format!("{terms} = {}", degree_sum(nodes)) } else { terms };
        vec![format!("{letter} ({ids}):"), sum]
    };
    let steps = vec![row('A', &degrees.with_a), row('B', &degrees.with_b)];
    let (own, total) = (degree_sum(&degrees.with_a), degrees.total());
    let term = format!("{own} / ({own} + {})", total - own);
    Some(Solution::probability(steps, &term, own as f64 / total as f64))
}

/// The fewest nodes that must start with A instead of B, so that A's chance in the voter model
/// exceeds one half. Requires that it is below one half at first. Each row of the working adds the
/// node with the next highest degree.
pub fn changes_for_a(scenario: &Scenario) -> Option<Solution> {
    let mut degrees = Degrees::new(scenario)?;
    let (own, total) = (degree_sum(&degrees.with_a), degrees.total());
    if 2 * own >= total {
        return None;
    }
    sort_by_number(&mut degrees.with_b, |&(_, degree)| u64::MAX - degree);
    let share_after = |count: usize| own + degree_sum(&degrees.with_b[..count]);
    let needed = (1..=degrees.with_b.len()).find(|&count| 2 * share_after(count) > total)?;
    let row = |count: usize| {
        let changed = &degrees.with_b[..count];
        let ids = joined(changed.iter().map(|(node, _)| node), ", ");
        let terms = joined(changed.iter().map(|(_, degree)| degree), " + ");
        let sign = if count == needed { '>' } else { '≤' };
        vec![format!("{ids} → A:"), format!("({own} + {terms}) / {total} {sign} 1/2")]
    };
    let working = (1..=needed).map(row).chain([vec![format!("⇒ {needed}")]]).collect();
    Some(Solution { kind: AnswerKind::Count, answer: needed.to_string(), working })
}
