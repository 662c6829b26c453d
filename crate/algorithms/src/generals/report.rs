//! The report on a run of OM(m): the decisions under both the recursive and the flat rule, and how
//! many messages with each order the generals received.

use super::COMMANDER;
use super::eig_tree::{EigTree, Votes};
use super::fast_evaluation::OmEvaluation;
use super::observing::{NodeVector, vectors};
use super::params::{OmConfig, commander_order};
use super::properties::rule_outcome;
use super::report_tree::final_trees;
use bivouac_protocol::monitor::{Judgement, Verdict};
use bivouac_protocol::report::{Measures, RunReport, ValueLabel};
use bivouac_protocol::run_result::RunResult;
use bivouac_protocol::{ProtocolReport, Scenario};
use bivouac_scenario::{ATTACK, Alphabet, Extension, RETREAT, ValueName};
use bivouac_sim::Value;
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::Trace;
use serde::Serialize;

/// The fields that OM(m) adds to a run's report if a commander orders attack or retreat. They
/// include the decisions under both the recursive and the flat rule.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GeneralsExtension {
    /// The depth of OM(m).
    pub m: u32,
    /// The commander's order before any lie.
    pub order: &'static str,
    /// The common decision of the loyal lieutenants, or `None` if they disagree.
    pub plan: ValueLabel,
    /// The decisions and verdicts under `rule=flat`, where every received message is one vote.
    pub flat: RuleOutcome,
    /// The outcome under the recursive majorities of OM(m).
    pub recursive: RuleOutcome,
}

/// The fields that OM(m) adds to a run's report if its values are named, or every general observes.
#[derive(Clone, Debug, Serialize)]
struct VariantExtension {
    m: u32,
    /// The commander's order before any lie.
    #[serde(skip_serializing_if = "Option::is_none")]
    order: Option<ValueName>,
    /// What each general observes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    inputs: Vec<ValueName>,
    /// The common decision of the loyal generals, or `None` if they disagree.
    plan: Option<ValueName>,
}

/// The decisions and verdicts that one decision rule (flat or recursive) gives.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RuleOutcome {
    /// The decision of each node.
    pub decisions: Vec<ValueLabel>,
    /// The verdict on agreement (IC1): all loyal lieutenants decide the same.
    pub agreement: Verdict,
    /// The verdict on validity (IC2): the loyal lieutenants obey a loyal commander.
    pub validity: Verdict,
}

impl GeneralsExtension {
    /// Extracts the OM(m) fields from `report`. Returns `None` if the report is about another
    /// algorithm.
    pub fn of(report: &RunReport) -> Option<&Self> {
        report.extension.get()
    }
}

/// The report on a finished run.
pub(super) fn build_report(scenario: &Scenario, engine: &Engine, _: &Judgement) -> ProtocolReport {
    let om: &OmConfig = scenario.config();
    let trace = engine.trace();
    let report = common_report(scenario, trace);
    if om.is_classic() {
        let extension = Extension::new(build_extension(scenario, trace, &report.decisions));
        return ProtocolReport { extension, ..report };
    }
    let names = scenario.value_names();
    let name = |value: Value| names[usize::from(value.0)].clone();
    let extension = Extension::new(VariantExtension {
        m: om.m,
        order: commander_order(scenario).map(name),
        inputs: om.observations.iter().copied().map(name).collect(),
        plan: common_decision(scenario, &report.decisions).map(name),
    });
    let vectors = if om.has_commander() { Vec::new() } else { vectors(scenario, trace) };
    let node_extension = |(vector, decision): (Vec<Value>, &Option<Value>)| {
        let vector = decision.map(|_| vector.into_iter().map(name).collect());
        Extension::new(NodeVector { vector })
    };
    let node_extensions = vectors.into_iter().zip(&report.decisions).map(node_extension).collect();
    ProtocolReport { extension, node_extensions, ..report }
}

/// The part of the report that OM(m) and SM(m) share.
pub(super) fn common_report(scenario: &Scenario, trace: &Trace) -> ProtocolReport {
    let mut report = ProtocolReport::from_trace(scenario, trace);
    let heard = &trace.tally().heard_counts;
    let total =
        |value: Value| heard.iter().map(|counts| u64::from(counts[usize::from(value.0)])).sum();
    report.measures = compute_measures(scenario, &total);
    report
}

/// The measures of a run, given how many messages with an order were `heard`. There are none if the
/// values are named.
fn compute_measures(scenario: &Scenario, heard: &dyn Fn(Value) -> u64) -> Measures {
    if scenario.alphabet() != Alphabet::ORDERS {
        return Measures::new();
    }
    Measures::from([
        ("heard_attack".into(), heard(ATTACK)),
        ("heard_retreat".into(), heard(RETREAT)),
    ])
}

fn build_extension(
    scenario: &Scenario,
    trace: &Trace,
    decisions: &[Option<Value>],
) -> GeneralsExtension {
    let om: &OmConfig = scenario.config();
    let trees = final_trees(scenario, trace);
    let name = |value| Alphabet::ORDERS.name(value);
    // A lieutenant that has received no message at all decides the default order, retreat.
    let outcome_under = |rule: &dyn Fn(&EigTree) -> Votes| {
        let mut values: Vec<_> =
            trees.iter().map(|tree| rule(tree).majority.or(Some(RETREAT))).collect();
        values[COMMANDER as usize] = None;
        rule_outcome(scenario, &values)
    };
    GeneralsExtension {
        m: om.m,
        order: name(om.order),
        plan: common_decision(scenario, decisions).map(name),
        flat: outcome_under(&|tree| tree.flat_majority(om.tie)),
        recursive: outcome_under(&EigTree::resolve),
    }
}

/// The common decision of the loyal lieutenants that have decided, or `None` if they disagree.
pub(super) fn common_decision(scenario: &Scenario, decisions: &[Option<Value>]) -> Option<Value> {
    let mut values = scenario.correct_nodes().filter_map(|node| decisions[node as usize]);
    let first = values.next()?;
    values.all(|value| value == first).then_some(first)
}

/// Converts an `evaluation` of OM(m), computed without simulating messages, into the summary of a
/// run that sweeps use.
pub(super) fn run_result(
    scenario: &Scenario,
    evaluation: &OmEvaluation,
    judgement: Judgement,
) -> RunResult {
    let heard = |value: Value| {
        evaluation.heard_counts.iter().map(|counts| counts[usize::from(value.0)]).sum()
    };
    RunResult::new(
        judgement,
        evaluation.rounds,
        evaluation.sent,
        compute_measures(scenario, &heard),
    )
}
