//! Solves the blanks of worksheets about OM(m). Each function returns `None` if a student could not
//! work out its answer from the scenario's settings alone. Majorities come from the lieutenant's
//! own [`EigTree`], so this module only writes down how to arrive at them.

use super::eig_tree::{EigTree, Votes};
use super::params::{OmConfig, Rule};
use super::report_tree::for_each_report;
use super::{COMMANDER, message_count};
use bivouac_protocol::Scenario;
use bivouac_protocol::run::Run;
use bivouac_protocol::solution::{Solution, joined, tally};
use bivouac_scenario::ATTACK;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::trace::Record;
use bivouac_sim::{NodeId, Value};
use std::collections::BTreeMap;

/// With more generals, there would be too many messages to follow by hand.
const GENERALS_MAX: u32 = 10;

/// The parameters of a run of OM(m) with a commander and two orders, in which every message is
/// sent and arrives.
fn complete_run(scenario: &Scenario) -> Option<&OmConfig> {
    let is_silent = scenario.strategy == Strategy::Silent && !scenario.faulty.is_empty();
    let is_complete = scenario.is_reliable() && scenario.until.is_none() && !is_silent;
    scenario.config.get::<OmConfig>().filter(|om| is_complete && om.is_classic())
}

/// All messages of a run of OM(1) or OM(2), seen from one loyal lieutenant.
struct Inbox {
    /// The letter of each message, by its path from the commander to the receiver.
    letters: BTreeMap<Vec<NodeId>, char>,
    tree: EigTree,
    lieutenant: NodeId,
    n: u32,
    m: u32,
}

impl Inbox {
    fn new(scenario: &Scenario, lieutenant: NodeId) -> Option<Self> {
        let &OmConfig { m, rule, .. } = complete_run(scenario)?;
        let n = scenario.n;
        let is_small = n <= GENERALS_MAX && (1..=2).contains(&m);
        let is_loyal = (1..n).contains(&lieutenant) && scenario.is_honest(lieutenant);
        let has_random_lies = matches!(scenario.strategy, Strategy::Random | Strategy::Equivocate);
        if !is_small || !is_loyal || has_random_lies || rule != Rule::Recursive {
            return None;
        }
        let run = Run::start(scenario.clone(), Record::Everything).ok()?.finish();
        let mut letters = BTreeMap::new();
        let mut tree = EigTree::new(n, m, lieutenant, None);
        for_each_report(run.trace(), run.trace().last_tick(), |_, receiver, hops, report| {
            let path = hops.iter().map(|&hop| NodeId::from(hop)).chain([receiver]).collect();
            letters.insert(path, letter(Some(report.counts_as())));
            if receiver == lieutenant {
                tree.record(hops, report);
            }
        });
        Some(Self { letters, tree, lieutenant, n, m })
    }

    /// The other lieutenants, in ascending order.
    fn others(&self) -> impl Iterator<Item = NodeId> {
        (1..self.n).filter(|&id| id != self.lieutenant)
    }

    /// Follows the order through `relays` to the lieutenant, as in `0 –A→ 3 –R→ 2`. Returns that
    /// text and the letter that arrives.
    fn follow(&self, relays: &[NodeId]) -> (Vec<String>, char) {
        let path = [&[COMMANDER], relays, &[self.lieutenant]].concat();
        let hop = |end: usize| format!(" –{}→ {}", self.letters[&path[..=end]], path[end]);
        let hops: String = (1..path.len()).map(hop).collect();
        (vec![format!("{COMMANDER}{hops}")], self.letters[&path])
    }

    /// The reports about what the general `branch` said, in the order of their senders.
    fn reports(&self, branch: NodeId) -> Solution {
        Solution::letters(self.others().map(|sender| {
            if sender == branch { self.follow(&[branch]) } else { self.follow(&[branch, sender]) }
        }))
    }

    /// What the general `branch` has received, who reports which letter about it, and their majority.
    fn branch_vote(&self, branch: NodeId) -> (Vec<String>, char) {
        let reports = self.reports(branch).answer;
        let senders_of = |letter: char| {
            let sent = self.others().zip(reports.chars());
            tally(letter, sent.filter(|&(_, report)| report == letter).map(|(sender, _)| sender))
        };
        let received =
            format!("{COMMANDER} –{}→ {branch}:", self.letters[&vec![COMMANDER, branch]]);
        let votes = self.tree.resolve_path(1, self.others().take_while(|&id| id != branch).count());
        (vec![received, ['A', 'R'].map(senders_of).join(", ")], letter(votes.majority))
    }

    /// The commander's order, followed by the vote of each other lieutenant.
    fn votes(&self) -> Solution {
        let vote = |id| if self.m == 1 { self.follow(&[id]) } else { self.branch_vote(id) };
        let (mut cells, order) = self.follow(&[]);
        // The order has no reports, so their column stays empty.
        cells.extend((self.m == 2).then(String::new));
        Solution::letters([(cells, order)].into_iter().chain(self.others().map(vote)))
    }
}

/// The letter by which a worksheet names an order.
fn letter(order: Option<Value>) -> char {
    if order == Some(ATTACK) { 'A' } else { 'R' }
}

/// The reports that a loyal lieutenant of OM(2) receives about what the general `branch` said.
pub fn reports(scenario: &Scenario, lieutenant: NodeId, branch: NodeId) -> Option<Solution> {
    let inbox = Inbox::new(scenario, lieutenant)?;
    (inbox.m == 2 && inbox.others().any(|id| id == branch)).then(|| inbox.reports(branch))
}

/// The votes that a loyal lieutenant of OM(1) or OM(2) counts (Lamport, Shostak, Pease 1982,
/// section 3, step 3).
pub fn votes(scenario: &Scenario, lieutenant: NodeId) -> Option<Solution> {
    Some(Inbox::new(scenario, lieutenant)?.votes())
}

/// The majority of the lieutenant's [`votes`].
pub fn decision(scenario: &Scenario, lieutenant: NodeId) -> Option<Solution> {
    let Votes { attack, retreat, majority } = Inbox::new(scenario, lieutenant)?.tree.resolve();
    Some(Solution::letters([(vec![format!("{attack} × A, {retreat} × R")], letter(majority))]))
}

/// The factors whose product is the number of messages in a round: n − 1, n − 2 and so on.
fn receiver_counts(scenario: &Scenario, round: u32) -> impl Iterator<Item = u64> {
    (1..=round).map(|earlier| u64::from(scenario.n - earlier))
}

/// The number of rounds of OM(m) and the number of its messages, if that fits into 32 bits.
fn size(scenario: &Scenario) -> Option<(u32, u32)> {
    let m = complete_run(scenario).filter(|_| scenario.n > 1)?.m;
    Some((m + 1, message_count(scenario.n.into(), m.into())?.try_into().ok()?))
}

/// The number of messages in round m + 1.
pub fn last_round_messages(scenario: &Scenario) -> Option<Solution> {
    let (rounds, _) = size(scenario)?;
    let factors = || receiver_counts(scenario, rounds);
    Some(Solution::count(Vec::new(), &joined(factors(), " × "), factors().product()))
}

/// The number of messages in all rounds together.
pub fn messages(scenario: &Scenario) -> Option<Solution> {
    let (rounds, total) = size(scenario)?;
    let terms = (1..=rounds).map(|round| joined(receiver_counts(scenario, round), " × "));
    Some(Solution::count(Vec::new(), &joined(terms, " + "), total.into()))
}

/// The fewest generals among whom OM(m) tolerates m traitors (theorem 1 of the paper).
pub fn generals_needed(scenario: &Scenario) -> Option<Solution> {
    let m = u64::from(complete_run(scenario)?.m);
    Some(Solution::count(Vec::new(), &format!("3 × {m} + 1"), 3 * m + 1))
}
