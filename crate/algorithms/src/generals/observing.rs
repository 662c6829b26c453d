//! Every general observes: interactive consistency (Pease, Shostak, Lamport, "Reaching Agreement in
//! the Presence of Faults", JACM 1980), built from OM(m) as in section 1 of "The Byzantine Generals
//! Problem".
//!
//! Each general sends its observation by OM(m), all in the same rounds, and ends with a vector that
//! has an entry for every general. Its plan is the majority of that vector. The nodes are those of
//! `general.rs`, so this file has only the properties, which are about the vectors.

use super::params::{self, OmConfig};
use super::report_tree::final_trees;
use super::{OralMessages, fast_evaluation, message_count, report, round_count, start_run};
use bivouac_protocol::cost::Cost;
use bivouac_protocol::monitor::{Finding, Judgement, Property, PropertyInfo, property_infos};
use bivouac_protocol::properties::{FaultStatus, Nodes, Replay, judge_final_state, value_changes};
use bivouac_protocol::run_result::RunResult;
use bivouac_protocol::violation::{RunEnd, Violation, ViolationReason};
use bivouac_protocol::{
    Algorithm, Config, Members, Protocol, ProtocolHeader, ProtocolPreview, Scenario, SimulatedRun,
    Speed, Theorem,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::{Allowed, ParamReader, ValueName};
use bivouac_sim::engine::Engine;
use bivouac_sim::message_key::MessageKey;
use bivouac_sim::trace::{EventKind, Record, Trace};
use bivouac_sim::{NodeId, Tick, Value};
use serde::Serialize;
use std::rc::Rc;

/// The [`Protocol`] in which every general observes (`alg=om-all`).
pub struct AllObserve;

/// The field that `om-all` adds to the report on each general.
#[derive(Clone, Debug, Serialize)]
pub struct NodeVector {
    /// The value that the general has for each general, by id. `None` if it has not decided.
    pub vector: Option<Vec<ValueName>>,
}

static ALGORITHM: Algorithm =
    Algorithm { name: "om-all", speed: Speed::Medium, ..super::ALGORITHM };

/// The vector of each general at the end of a run, by id. A general decides only when its tree is
/// complete, so this is also the vector by which it has decided.
pub(super) fn vectors(scenario: &Scenario, trace: &Trace) -> Vec<Vec<Value>> {
    final_trees(scenario, trace).iter().map(super::eig_tree::EigTree::vector).collect()
}

/// The state that the properties judge. The value of a general is the first index at which its
/// vector occurs in the list of all vectors, so equal vectors have equal values.
type VectorIndices = Nodes<usize>;

/// The value of general `node` in [`VectorIndices`].
fn index_of(vectors: &[Vec<Value>], node: NodeId) -> Option<usize> {
    vectors.iter().position(|it| *it == vectors[node as usize])
}

fn properties(scenario: &Scenario, vectors: Rc<[Vec<Value>]>) -> Vec<Property<VectorIndices>> {
    let names = scenario.value_names();
    let violation = move |reason, nodes, values: [Value; 2]| {
        Violation::new(reason, nodes, values.map(|it| names[usize::from(it.0)].to_string()).into())
    };
    let agreement = {
        let (vectors, violation) = (vectors.clone(), violation.clone());
        move |generals: &VectorIndices, is_over| {
            let first = generals.honest_nodes().find_map(|(node, index)| Some((node, index?)));
            generals.check_validity(is_over, |last, index| {
                let (first, reference) = first?;
                let entries = vectors[reference].iter().zip(&vectors[index]);
                let (about, (&one, &other)) = (0..).zip(entries).find(|(_, (a, b))| a != b)?;
                let nodes = vec![first, about, last];
                Some(violation(ViolationReason::VectorsDiffer, nodes, [one, other]))
            })
        }
    };
    let observations = scenario.inputs.clone();
    let validity = move |generals: &VectorIndices, is_over| {
        if !generals.roles.contains(&FaultStatus::Correct) {
            return Finding::Vacuous;
        }
        generals.check_validity(is_over, |node, index| {
            let entries = (0..).zip(vectors[index].iter().zip(&observations));
            let (about, (&entry, &observed)) = entries.into_iter().find(|&(about, (a, b))| {
                a != b && generals.roles[about as usize] == FaultStatus::Correct
            })?;
            Some(violation(ViolationReason::NotObserved, vec![node, about], [entry, observed]))
        })
    };
    vec![
        Property::always("agreement", "vector-agreement", agreement),
        Property::always("validity", "vector-validity", validity),
        Property::eventually("termination", "vector-termination", |generals: &VectorIndices, _| {
            generals.all_have_value(ViolationReason::Undecided)
        }),
    ]
}

fn judge(scenario: &Scenario, engine: &Engine) -> Judgement {
    let trace = engine.trace();
    let vectors: Rc<[_]> = vectors(scenario, trace).into();
    let decisions = value_changes(trace, EventKind::DECIDE).into_iter();
    let changes =
        decisions.map(|(event, node, _)| (event, node, index_of(&vectors, node))).collect();
    let replay = Replay::new(scenario, trace, Some(RunEnd::Quiescent));
    replay.judge(properties(scenario, vectors), Nodes::of(scenario), changes)
}

impl Protocol for AllObserve {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        params::observing_params()
    }

    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo> {
        property_infos(properties(scenario, Rc::default()))
    }

    fn configure(&self, reader: &mut ParamReader, members: &Members) -> Config {
        params::configure_observing(reader, members)
    }

    fn named_values_and_inputs(&self, config: &Config) -> Option<(Vec<ValueName>, Vec<Value>)> {
        OralMessages.named_values_and_inputs(config)
    }

    fn adjust_scenario(&self, scenario: &mut Scenario) {
        OralMessages.adjust_scenario(scenario);
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        let each = message_count(scenario.n.into(), scenario.config::<OmConfig>().m.into());
        Cost::exact(each.and_then(|count| count.checked_mul(scenario.n.into())))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn SimulatedRun> {
        start_run(scenario, record, judge)
    }

    fn theorem(&self) -> Option<Theorem> {
        OralMessages.theorem()
    }

    fn derived_default(&self, scenario: &Scenario, key: &str) -> Option<String> {
        OralMessages.derived_default(scenario, key)
    }

    fn message_error(
        &self,
        key: &MessageKey,
        to: NodeId,
        n: u32,
        config: &Config,
    ) -> Option<Allowed> {
        params::path_error(key.hops(), to, n, config)
    }

    fn preview(&self, scenario: &Scenario) -> ProtocolPreview {
        OralMessages.preview(scenario)
    }

    fn header(&self, scenario: &Scenario, trace: &Trace) -> ProtocolHeader {
        OralMessages.header(scenario, trace)
    }

    /// The result has a duration, because the generals decide when the last round of the lockstep
    /// ends.
    fn evaluate(&self, scenario: &Scenario) -> Option<RunResult> {
        let evaluation = fast_evaluation::evaluate(scenario)?;
        let vectors: Rc<[_]> = evaluation.vectors(&scenario.inputs).into();
        let generals = Nodes::of(scenario).with((0..scenario.n).map(|id| index_of(&vectors, id)));
        let end = Some(RunEnd::Quiescent);
        let judgement = judge_final_state(properties(scenario, vectors), &generals, end);
        let duration = scenario.network.round_ticks()? * Tick::from(round_count(scenario));
        let result = report::run_result(scenario, &evaluation, judgement);
        Some(RunResult { duration: Some(duration), ..result })
    }
}
