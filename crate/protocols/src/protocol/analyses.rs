//! Analyses that only some protocols offer.

use super::Scenario;
use super::properties::{Agreement, Validity};
use super::report::{Answer, Named};
use bivouac_sim::trace::Trace;
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;

/// Asks about a node at a tick of a run.
type AtMoment<T> = fn(&Scenario, &Trace, Tick, NodeId) -> T;
/// Asks for the last call of a node's program up to a tick; of any node, if none is named.
type LastCall = fn(&Scenario, Tick, Option<NodeId>) -> Option<ProgramCall>;
/// Asks about a scenario. Returns `None` where the analysis is not possible.
type Before<T> = fn(&Scenario) -> Option<T>;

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
    /// How a run will end, by a formula.
    pub(crate) forecast: Option<Before<Forecast>>,
    /// What the loyal decide in a run that is too large to carry out.
    pub(crate) loyal_decisions: Option<Before<LoyalDecisions>>,
}

impl Analyses {
    /// No analysis.
    pub(crate) const NONE: Self = Self {
        answers: None,
        report_tree: None,
        program_call: None,
        forecast: None,
        loyal_decisions: None,
    };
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
