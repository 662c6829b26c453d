//! The report on a finished run, which the CLI prints and the page reads.

use crate::limit::Limit;
use crate::monitor::{Name, Verdicts};
use crate::violation::{Violation, ViolationReason};
use crate::{RunBackend, Scenario};
use bivouac_scenario::{Alphabet, Extension, InputError, Lie, ValueName, format_entry};
use bivouac_sim::engine::Faults;
use bivouac_sim::sorting::collect_map;
use bivouac_sim::trace::{NotAppliedReason, Tally, Trace};
use bivouac_sim::{NodeId, Round, Tick, Value, to_milliseconds};
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};
use std::collections::BTreeMap;

/// The display name of a value, such as `a`, or `None` where a node has no value.
pub type ValueLabel = Option<&'static str>;

/// The report on a finished run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "SharedRunReport"))]
pub struct RunReport {
    /// The text of the scenario in its standard form, with keys in a fixed order and defaults
    /// omitted.
    pub scenario: String,
    /// The major version of Bivouac that produced this report. The result of a scenario changes
    /// only with a new major version.
    pub engine: u32,
    /// The digest of the whole run, sixteen hexadecimal digits.
    pub digest: String,
    /// How many messages there were.
    pub messages: MessageCounts,
    /// The number of rounds. For OM(m), this counts the rounds in which messages were sent.
    /// Otherwise it is the round in which the correct nodes agreed or decided, or in which the run
    /// was stopped.
    pub rounds: Round,
    /// The time of the last event. Like all times of a report, it is written in milliseconds.
    #[serde(rename = "duration_ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub duration: Tick,
    /// The limit that ended the run, or `None` if the run ended by itself.
    pub limit: Option<Limit>,
    /// The verdict on each property, by name.
    #[cfg_attr(feature = "types", ts(as = "BTreeMap<String, crate::monitor::Verdict>"))]
    pub verdict: Verdicts,
    /// Whether all liveness properties are met.
    #[serde(skip)]
    pub terminated: bool,
    /// The details of each violated property, in the order in which the violations occurred.
    pub violations: Vec<Violation>,
    /// The error that a property written in Python raised, if any. The run continues without
    /// evaluating those properties.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub property_error: Option<Violation>,
    /// Each node's decision, by node id; the commander of OM(m) has none. In a majority vote that
    /// ends when the correct nodes agree, nodes never decide, and the values that they hold are
    /// reported here.
    pub decisions: Vec<Option<ValueName>>,
    /// One entry for each node.
    pub nodes: Vec<NodeReport>,
    /// Named numbers that the algorithm reports about the run, such as the count of forks in a
    /// lottery.
    #[serde(serialize_with = "with_winner_as_letter")]
    #[cfg_attr(feature = "types", ts(type = "Record<string, number> & { winner?: string }"))]
    pub measures: Measures,
    /// For each entry of the fault schedule, in order, the event that it caused or why it had no
    /// effect.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<Vec<FaultReport>>"))]
    pub schedule: Vec<FaultReport>,
    /// The error with which a program failed, if one did.
    #[serde(skip)]
    pub error: Option<RunError>,
    /// Protocol-specific fields, which are flattened into the JSON.
    #[serde(flatten)]
    #[cfg_attr(feature = "types", ts(skip))]
    pub extension: Extension,
}

/// An error of a program that ended a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RunError {
    /// The node in which the error occurred.
    pub node: NodeId,
    /// The tick of the error, serialized in milliseconds.
    #[serde(rename = "ms", serialize_with = "as_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub tick: Tick,
    /// What is wrong, and in which line.
    pub error: InputError,
}

/// How many messages a run sent, delivered and dropped.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MessageCounts {
    /// The number of messages sent, not counting withheld ones.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub sent: u64,
    /// The number of messages delivered, or `None` if the trace does not record messages.
    pub delivered: Option<u32>,
    /// The number of messages not delivered for any reason, or `None` if the trace does not record
    /// messages.
    pub dropped: Option<u32>,
}

/// The outcome of a run for one node.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct NodeReport {
    /// The node's id.
    pub id: NodeId,
    /// Whether the node was never Byzantine, and is not crashed at the end.
    pub correct: bool,
    /// The value that the node decided, if any.
    pub decision: Option<ValueName>,
    /// The value that the node holds at the end, if the protocol reports that.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub holds: Option<ValueName>,
    /// How many messages with each value the node received. Empty if the trace does not record
    /// messages.
    #[cfg_attr(feature = "types", ts(as = "std::collections::BTreeMap<&'static str, u32>"))]
    pub heard: BTreeMap<ValueName, u32>,
    /// Protocol-specific fields, which are flattened into the JSON.
    #[serde(flatten)]
    #[cfg_attr(feature = "types", ts(skip))]
    pub extension: Extension,
}

/// Reports on a finished run. A node that was Byzantine at any time, or is crashed at the end,
/// counts as faulty.
pub fn build_report(scenario: &Scenario, run: &dyn RunBackend) -> RunReport {
    let trace = run.trace();
    let faults = run.faults();
    let mut judgement = run.judge(scenario);
    let scenario = &scenario.with_faulty(&faults.made_faulty());
    let specific = run.report(scenario, &judgement);
    let nodes = node_reports(scenario, trace, &specific, &run.value_names(scenario));
    let ProtocolReport { rounds, limit, mut measures, error, extension, .. } = specific;
    let schedule = fault_reports(scenario, faults);
    if !schedule.is_empty() {
        let missed = schedule.iter().filter(|entry| entry.missed.is_some());
        measures.insert(MISSED_ENTRIES.name.into(), missed.count() as u64);
    }
    // If the Python program raised an error, drop the run's statistics (`measures`), because
    // numbers from an aborted run would say nothing about the algorithm.
    if judgement.error.take_if(|error| error.reason == ViolationReason::Error).is_some() {
        measures.clear();
    }
    RunReport {
        scenario: scenario.canonical_text(),
        engine: crate::MAJOR_VERSION,
        digest: trace.digest(),
        messages: message_counts(trace),
        rounds,
        duration: trace.last_tick(),
        limit: limit.or(judgement.limit),
        violations: judgement.violations().cloned().collect(),
        verdict: judgement.verdicts,
        terminated: judgement.terminated,
        property_error: judgement.error,
        measures,
        schedule,
        decisions: nodes.iter().map(|node| node.decision.clone()).collect(),
        nodes,
        error,
        extension,
    }
}

/// Serializes ticks as milliseconds, for use with `serialize_with`.
///
/// # Errors
///
/// If the serializer fails.
#[allow(clippy::trivially_copy_pass_by_ref, reason = "the signature is serde's")]
pub fn as_milliseconds<S: Serializer>(ticks: &Tick, out: S) -> Result<S::Ok, S::Error> {
    out.serialize_f64(to_milliseconds(*ticks))
}

/// Serializes ticks as milliseconds and `None` as null, for use with `serialize_with`.
///
/// # Errors
///
/// If the serializer fails.
#[allow(clippy::ref_option, reason = "the signature is serde's")]
pub fn as_optional_milliseconds<S: Serializer>(
    ticks: &Option<Tick>,
    out: S,
) -> Result<S::Ok, S::Error> {
    ticks.map(to_milliseconds).serialize(out)
}

/// Serializes measures as the tables of a sweep have them: the winner as a letter, the others as
/// numbers.
fn with_winner_as_letter<S: Serializer>(measures: &Measures, out: S) -> Result<S::Ok, S::Error> {
    let mut map = out.serialize_map(Some(measures.len()))?;
    for (name, &number) in measures {
        if &**name == WINNER.name {
            map.serialize_entry(name, &WINNER.letter(number))?;
        } else {
            map.serialize_entry(name, &number)?;
        }
    }
    map.end()
}

/// Converts numeric `values` to the standard names of the scenario's algorithm, such as `a` and
/// `b`. An entry that is `None` stays `None`.
pub fn value_labels(scenario: &Scenario, values: &[Option<Value>]) -> Vec<ValueLabel> {
    let alphabet = scenario.protocol.algorithm().alphabet;
    values.iter().map(|value| value.map(|value| alphabet.name(value))).collect()
}

fn message_counts(trace: &Trace) -> MessageCounts {
    let Tally { delivered, dropped, .. } = *trace.tally();
    let if_recorded = |count| trace.has_messages().then_some(count);
    MessageCounts {
        sent: trace.sent_count(),
        delivered: if_recorded(delivered),
        dropped: if_recorded(dropped),
    }
}

fn node_reports(
    scenario: &Scenario,
    trace: &Trace,
    ProtocolReport { decisions, held_values, node_extensions, .. }: &ProtocolReport,
    names: &[ValueName],
) -> Vec<NodeReport> {
    let entry =
        |(value, count): (Value, u32)| Some((names.get(usize::from(value.0))?.clone(), count));
    let heard = |id: usize| {
        let counts = trace.tally().heard_by(id as NodeId).filter(|_| trace.has_messages());
        collect_map(counts.filter_map(entry))
    };
    let node = |id: usize| NodeReport {
        id: id as NodeId,
        correct: scenario.is_honest(id as NodeId),
        decision: decisions[id].map(|value| scenario.value_name(names, value)),
        holds: held_values
            .get(id)
            .copied()
            .flatten()
            .map(|value| scenario.value_name(names, value)),
        heard: heard(id),
        extension: node_extensions.get(id).cloned().unwrap_or_default(),
    };
    (0..decisions.len()).map(node).collect()
}

/// The effect of one entry of the schedule.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FaultReport {
    /// The entry as the scenario writes it.
    pub text: String,
    /// The index of the event that the entry caused, or `None` if the entry had no effect.
    pub event: Option<u32>,
    /// The tick of that event, serialized in milliseconds.
    #[serde(rename = "ms", serialize_with = "as_optional_milliseconds")]
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub tick: Option<Tick>,
    /// If the entry had no effect, the reason.
    pub missed: Option<NotAppliedReason>,
    /// The message in which a node lies. Omitted unless the entry is a lie.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub lie: Option<Lie>,
}

/// Reports the effect of each entry of the scenario's schedule, in order. Requests that the client
/// of a replicated log added during the run are left out.
fn fault_reports(scenario: &Scenario, faults: &Faults) -> Vec<FaultReport> {
    let report = |(entry, outcome): (_, Result<(u32, Tick), NotAppliedReason>)| FaultReport {
        text: format_entry(entry, scenario.alphabet()),
        event: outcome.ok().map(|(event, _)| event),
        tick: outcome.ok().map(|(_, tick)| tick),
        missed: outcome.err(),
        lie: Lie::in_entry(entry),
    };
    let mut outcomes = faults.outcomes();
    let entries = scenario.schedule.iter();
    entries.filter_map(|entry| outcomes.find(|(other, _)| *other == entry)).map(report).collect()
}

/// The protocol-specific part of the report on a run. [`build_report`] completes it into a
/// [`RunReport`].
#[derive(Clone, Debug)]
pub struct ProtocolReport {
    /// What each node decided, by id.
    pub decisions: Vec<Option<Value>>,
    /// What each node holds at the end, by id; empty if the report does not show that.
    pub held_values: Vec<Option<Value>>,
    /// The number of rounds that the run took.
    pub rounds: Round,
    /// The limit that ended the run, if any.
    pub limit: Option<Limit>,
    /// Named numbers that the algorithm reports about the run, such as the count of forks in a
    /// lottery.
    pub measures: Measures,
    /// The error with which a program failed, if one did.
    pub error: Option<RunError>,
    /// The protocol's own fields of the report.
    pub extension: Extension,
    /// The protocol's own fields of each node's report, by id; empty if it has none.
    pub node_extensions: Vec<Extension>,
}

impl ProtocolReport {
    /// Creates a report with only the decisions and the number of rounds.
    pub fn from_decisions(decisions: Vec<Option<Value>>, rounds: Round) -> Self {
        Self {
            decisions,
            held_values: Vec::new(),
            rounds,
            limit: None,
            measures: Measures::new(),
            error: None,
            extension: Extension::default(),
            node_extensions: Vec::new(),
        }
    }

    /// Creates a report from the decisions in `trace`, for protocols whose nodes call `decide`.
    pub fn from_trace(scenario: &Scenario, trace: &Trace) -> Self {
        let tally = trace.tally();
        let decisions = tally.decisions.iter().map(|decided| decided.map(|(value, _)| value));
        let rounds = rounds_until_decided(scenario, &tally.decisions).unwrap_or(tally.rounds);
        Self::from_decisions(decisions.collect(), rounds)
    }
}

/// The round in which the last correct node decided. Returns `None` if the protocol has no rounds,
/// or if some correct node has not decided. That includes a correct commander, who never decides.
fn rounds_until_decided(scenario: &Scenario, decided: &[Option<(Value, Round)>]) -> Option<Round> {
    let round = |node: NodeId| decided[node as usize].map(|(_, round)| round);
    let rounds: Option<Vec<Round>> = scenario.correct_nodes().map(round).collect();
    rounds?.into_iter().max().filter(|&last| last > 0)
}

/// The algorithm-specific statistics of one run, by name. All are integers: counts, milliseconds,
/// or shares in thousandths.
pub type Measures = BTreeMap<Name, u64>;

/// The declaration of a measure: a named integer that reports and sweeps may contain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Measure {
    /// The name of the measure in a report.
    pub name: &'static str,
    /// The unit of the measure, such as `per_mille`.
    pub unit: &'static str,
    /// The algorithms whose reports may contain this measure.
    pub algorithms: &'static [&'static str],
}

/// The winner of a vote. It is the only measure whose number identifies one of the run's values,
/// instead of being a quantity. Reports and tables show the value's letter, such as `a` for 0.
pub const WINNER: Measure = measure("winner", "value");

impl Measure {
    /// Whether this measure's number identifies one of the run's values, such as the winner of a
    /// vote, instead of being a quantity.
    pub fn is_value(&self) -> bool {
        self.unit == WINNER.unit
    }

    /// If this measure identifies one of the run's values, returns the letter that `number` stands
    /// for, such as `a` for 0. Returns `None` for a measure that is a quantity.
    pub fn letter(&self, number: u64) -> Option<&'static str> {
        self.is_value().then(|| Alphabet::Letters.name(Value(number as u8)))
    }
}

/// The one measure that every algorithm reports: the number of entries in the fault schedule that
/// had no effect.
pub(crate) const MISSED_ENTRIES: Measure = measure("missed_entries", "entries");

/// Declares a measure, which is a named integer in reports. Its list of algorithms is left empty,
/// and is filled in when the `Registry` is built.
pub const fn measure(name: &'static str, unit: &'static str) -> Measure {
    Measure { name, unit, algorithms: &[] }
}
