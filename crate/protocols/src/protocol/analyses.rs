//! Analyses that only some protocols offer.

use super::Scenario;
use super::properties::{Agreement, Validity};
use super::report::{Answer, Named};
use super::run_result::RunResult;
use bivouac_scenario::InputError;
use bivouac_sim::trace::Trace;
use bivouac_sim::{NodeId, Tick};
use serde::{Deserialize, Serialize, Serializer};

/// Asks about a node at a tick of a run.
type AtMoment<T> = fn(&Scenario, &Trace, Tick, NodeId) -> T;
/// Asks for the last call of a node's program up to a tick; of any node, if none is named.
type LastCall = fn(&Scenario, Tick, Option<NodeId>) -> Option<ProgramCall>;
/// Asks about a scenario. Returns `None` where the analysis is not possible.
type Before<T> = fn(&Scenario) -> Option<T>;
/// Asks about the messages along a path.
type AlongPath = fn(&Scenario, &[NodeId]) -> Option<PathMessages>;
/// Begins a search with at most this many tries.
type BeginSearch = fn(&Scenario, Goal, u64) -> Result<Box<dyn SearchSteps>, InputError>;

/// The analyses that a protocol offers, each as a function. All of them take a scenario of that
/// protocol.
#[derive(Clone, Copy, Debug, Default)]
pub struct Analyses {
    /// What a node would answer at a moment of a run.
    pub(crate) answers: Option<AtMoment<Reply>>,
    /// The reports that a node has at a moment of a run, and their majorities.
    pub(crate) report_tree: Option<AtMoment<ReportTree>>,
    /// The last call of a node's program, or of any node's, up to a moment.
    pub(crate) program_call: Option<LastCall>,
    /// The messages along a path, without a run.
    pub(crate) path_messages: Option<AlongPath>,
    /// How a run will end, by a formula.
    pub(crate) forecast: Option<Before<Forecast>>,
    /// What the loyal decide in a run that is too large to carry out.
    pub(crate) loyal_decisions: Option<Before<LoyalDecisions>>,
    /// The result of a run, of which the verdict alone has to be right.
    pub verdict: Option<Before<RunResult>>,
    /// A search for lies that reach a goal, in at most this many tries.
    pub search: Option<BeginSearch>,
    /// Whether any lie breaks a scenario, in at most this many tries.
    pub judge: Option<fn(&Scenario, u64) -> WorstCase>,
}

impl Analyses {
    /// No analysis.
    pub(crate) const NONE: Self = Self {
        answers: None,
        report_tree: None,
        program_call: None,
        path_messages: None,
        forecast: None,
        loyal_decisions: None,
        verdict: None,
        search: None,
        judge: None,
    };

    /// The names of those that are offered.
    pub fn names(&self) -> Vec<&'static str> {
        let all = [
            ("answers", self.answers.is_some()),
            ("report_tree", self.report_tree.is_some()),
            ("program_call", self.program_call.is_some()),
            ("path_messages", self.path_messages.is_some()),
            ("forecast", self.forecast.is_some()),
            ("loyal_decisions", self.loyal_decisions.is_some()),
            ("verdict", self.verdict.is_some()),
            ("search", self.search.is_some()),
            ("judge", self.judge.is_some()),
        ];
        all.into_iter().filter(|(_, offered)| *offered).map(|(name, _)| name).collect()
    }
}

impl Serialize for Analyses {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.names().serialize(serializer)
    }
}

/// What a finding is based on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Ground {
    /// There are too few loyal nodes for the question.
    Vacuous,
    /// It holds by the theorem.
    Theorem,
    /// It holds: every table of lies that can matter was tried.
    Exhausted,
    /// No lie was found that breaks it, but not every one was tried.
    Unbroken,
    /// Some lie breaks it.
    Violated,
}

/// Whether one of the conditions holds in a cell.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Finding {
    /// What it is based on.
    pub ground: Ground,
    /// How many tables of lies were tried.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tried: u64,
    /// How many lies the scenario lists; 0 if a strategy is enough.
    pub lies: usize,
    /// A scenario that breaks the condition, if it is short enough.
    pub scenario: Option<String>,
}

/// The findings of a cell.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WorstCase {
    /// The depth of OM(m) in the cell.
    pub m: u32,
    /// How many traitors there are.
    pub traitors: u32,
    /// Whether the theorem's conditions hold.
    pub bound: bool,
    /// Whether all loyal lieutenants decide the same (IC1).
    pub agreement: Finding,
    /// Whether they obey a loyal commander (IC2).
    pub validity: Finding,
}

/// What the lies must achieve.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Goal {
    /// Mislead as many loyal lieutenants as possible.
    #[default]
    Most,
    /// Make two loyal lieutenants decide differently.
    Agreement,
    /// Make a loyal lieutenant disobey a loyal commander.
    Validity,
}

/// A search as the protocol carries it out.
pub trait SearchSteps {
    /// Makes about this many tries or steps.
    fn advance(&mut self, steps: u64) -> SearchProgress;
    /// The result so far. It has a scenario only when the search is over.
    fn report(&self) -> SearchReport;
}

/// How far a search has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SearchProgress {
    /// Whether it is over.
    pub done: bool,
    /// How many tables of lies were tried.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tried: u64,
    /// How many loyal lieutenants the worst lies so far mislead.
    pub harm: u32,
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SearchReport {
    /// What was searched for.
    pub goal: Goal,
    /// The faulty generals for whom the result holds, ascending.
    pub traitors: Vec<NodeId>,
    /// How many loyal lieutenants there are. Without one there is nothing to break.
    pub loyal_lieutenants: u32,
    /// The scenario with the lies that break it; `None` if none were found, or too many to write.
    pub scenario: Option<String>,
    /// How many lies it has. Each of them is necessary.
    pub lies: usize,
    /// Whether fewer lies never do as much. Else they are the fewest that were found.
    pub fewest: bool,
    /// How many loyal lieutenants they mislead: those who disobey a loyal commander, or the smaller
    /// group if the commander is a traitor.
    pub harm: u32,
    /// How many tables of lies were tried.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tried: u64,
    /// Whether the result is certain, because every table that can matter was tried, or by a proof.
    /// Then nothing does more harm, and if nothing was found, no lie breaks the scenario.
    pub exhausted: bool,
    /// The codes of the sentences that say all this.
    pub says: Vec<&'static str>,
}

impl SearchReport {
    /// The sentences about the result: what the lies do or that there are none, and for whom that
    /// holds.
    pub fn sentences(&self) -> Vec<&'static str> {
        let commander_lies = self.traitors.contains(&0);
        let fewest = if self.fewest { "fewest" } else { "fewest_found" };
        let worst = if self.exhausted { "worst" } else { "perhaps_worse" };
        let mut sentences = match (self.scenario.is_some(), self.goal) {
            (true, Goal::Most) => vec!["most", worst, fewest],
            (true, Goal::Agreement) => vec!["agreement", fewest],
            (true, Goal::Validity) => vec!["validity", fewest],
            (false, _) if self.harm > 0 => vec!["too_many"],
            (false, Goal::Validity) if commander_lies => vec!["nobody_obeys"],
            (false, _) if self.has_too_few_loyal() => vec!["few_loyal"],
            (false, _) if self.exhausted => vec!["none"],
            (false, _) => vec!["too_many_tables"],
        };
        if !self.traitors.is_empty() {
            let holds = if commander_lies { "traitor_commander" } else { "loyal_commander" };
            sentences.push(holds);
        }
        sentences.extend((self.tried > 0).then_some("tried"));
        sentences
    }

    /// Whether there are too few loyal lieutenants for anything to be broken.
    pub(crate) fn has_too_few_loyal(&self) -> bool {
        let alone = self.goal == Goal::Agreement || self.traitors.contains(&0);
        self.loyal_lieutenants < 1 + u32::from(alone)
    }
}

/// How a run will end, by a formula.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Forecast {
    /// The reports that reach each node.
    pub heard: Vec<HeardCounts>,
    /// The decisions if every report counts as a vote.
    pub flat: Answer,
    /// The decisions of OM(m).
    pub recursive: Answer,
}

/// The reports that reach a node.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct HeardCounts {
    /// Reports of attack, as text.
    pub a: String,
    /// Reports of retreat, as text.
    pub r: String,
    /// The decision if every report counts as a vote.
    pub decision: Named,
}

/// What the loyal decide, however many messages the run would have.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LoyalDecisions {
    /// The decision of each node; `None` for the commander and for traitors.
    pub decisions: Vec<Named>,
    /// Whether they agree.
    pub agreement: Agreement,
    /// Whether they obey a loyal commander.
    pub validity: Validity,
    /// How many paths had to be evaluated.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub paths: u64,
}

/// The messages along one path.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PathMessages {
    /// The path. Its last node is the sender.
    pub path: Vec<NodeId>,
    /// What the sender received along the path; for the commander, his order.
    pub heard: Named,
    /// One message for each receiver.
    pub rows: Vec<PathMessage>,
    /// How many messages have a path of this length, as text.
    pub messages: String,
    /// The number of the first of these messages among them, as text.
    pub first: String,
    /// Whether receivers relay them.
    pub goes_on: bool,
}

/// One message.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PathMessage {
    /// The receiver.
    pub to: NodeId,
    /// The value; `None` for silence.
    pub says: Named,
}

/// The messages along a path: the commander, and the nodes that relayed his order. `None` if the
/// scenario has no such path, or its protocol sends no messages along paths.
pub fn path_messages(scenario: &Scenario, path: &[NodeId]) -> Option<PathMessages> {
    scenario.protocol.algorithm().analyses.path_messages?(scenario, path)
}

/// What a node would decide at a moment, by both rules.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Reply {
    /// The moment.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub t: Tick,
    /// The node.
    pub node: NodeId,
    /// How many reports it can receive in all.
    pub expected: u32,
    /// Every report counts as a vote.
    pub flat: Tally,
    /// OM(m): the votes of the last majority.
    pub recursive: Tally,
}

/// Votes and their majority.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Tally {
    /// Votes for attack.
    pub a: u32,
    /// Votes for retreat.
    pub r: u32,
    /// The answer; `None` without votes.
    pub answer: Named,
}

/// What a node's program did in its last calls up to a moment: those of one tick.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProgramCall {
    /// The node.
    pub node: NodeId,
    /// When they were.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub t: Tick,
    /// The lines that ran, in order.
    pub lines: Vec<u32>,
    /// The node's variables after that.
    pub variables: Vec<Variable>,
}

/// A variable of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Variable {
    /// Its name.
    pub name: String,
    /// Its value, as Python writes it.
    pub value: String,
    /// Whether the call changed it.
    pub changed: bool,
}

/// The reports that a lieutenant has at a moment, and their majorities. Each level is a set of
/// columns with one entry for each path.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ReportTree {
    /// The moment.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub t: Tick,
    /// The lieutenant.
    pub node: NodeId,
    /// The count in which every report is a vote.
    pub flat: Count,
    /// The levels; the first is the commander's order. None for the commander.
    pub levels: Vec<Level>,
}

/// Votes and their majority.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Count {
    /// Votes for attack.
    pub attack: u32,
    /// Votes for retreat.
    pub retreat: u32,
    /// `a`, `r`, or `-` without a vote.
    #[cfg_attr(feature = "types", ts(type = "string"))]
    pub answer: char,
}

/// The paths of one length, with one entry for each in every column.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Level {
    /// How many paths of the next level continue each path of this one; 0 on the last level.
    pub relays: u32,
    /// The sender: the last node of the path.
    pub from: Vec<NodeId>,
    /// The report: `a`, `r`, `s` for silence that was noticed, `-` for nothing yet.
    pub heard: String,
    /// The message that brought it, if there is one.
    pub message: Vec<Option<u32>>,
    /// Votes for attack: the report itself and the majorities of the paths that continue it.
    pub attack: Vec<u32>,
    /// Votes for retreat.
    pub retreat: Vec<u32>,
    /// Their majority: `a`, `r`, or `-` without a vote.
    pub answer: String,
    /// `1` where no report of the path or its continuations is missing.
    pub complete: String,
    /// `1` where the decision would change if this majority were the other value.
    pub pivotal: String,
    /// `1` where the decision would change if this report alone were the other value.
    pub alone: String,
    /// `1` where the flat count would change if this report were the other value.
    pub flat: String,
}
