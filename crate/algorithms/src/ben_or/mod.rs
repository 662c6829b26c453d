//! Randomised agreement: Ben-Or, "Another advantage of free choice", PODC 1983, protocols A and B.
//! Start reading at `node.rs`, which implements the honest node.
//!
//! A round has two phases. Phase 1: send your value, wait for n - f messages, and propose the value
//! that enough of them have, or none. Phase 2: send your proposal and wait for n - f messages. If
//! enough of them propose the same value, adopt it; if many do, decide it; if too few do, toss a
//! coin. Protocol B tolerates f Byzantine nodes if n > 5f, and protocol A tolerates f crashes if
//! n > 2f. The conflicts notebook (`docs/origins.md`) has a third variant with fixed thresholds.
//!
//! Validity: if all honest nodes have the same input, only that value may be decided. In protocol A
//! the inputs of all nodes count, because a node does not lie before it crashes.

mod node;
mod params;
mod trace_tables;

pub use node::{BenOrNode, create_nodes};
pub use params::{BenOrConfig, Coin, Variant};

use bivouac_protocol::cost::Cost;
use bivouac_protocol::limit::Limit;
use bivouac_protocol::monitor::{Judgement, Property, PropertyInfo, property_infos};
use bivouac_protocol::properties::{Nodes, Replay, value_changes};
use bivouac_protocol::report::measure;
use bivouac_protocol::theorem::{Assumption, Condition, RunFaults, Theorem};
use bivouac_protocol::violation::{RunEnd, ViolationReason};
use bivouac_protocol::{
    Algorithm, BasicSimulatedRun, Config, Family, Members, Protocol, ProtocolHeader,
    ProtocolReport, Scenario, SimulatedRun, Speed,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::{Alphabet, Extension, ParamReader};
use bivouac_sim::Value;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::{EventKind, Record, Trace};

/// The [`Protocol`] for Ben-Or's randomised agreement (`alg=ben-or`).
pub struct BenOr;

static ALGORITHM: Algorithm = Algorithm {
    name: "ben-or",
    alphabet: Alphabet::Letters,
    family: Family::Votes,
    has_program: false,
    proposals: true,
    tolerance: Some("f"),
    strategies: &params::STRATEGIES,
    speed: Speed::Medium,
    title: None,
    event_kinds: &[],
    measures: &[&[measure("tosses", "coins")]],
};

impl Protocol for BenOr {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        params::params()
    }

    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo> {
        property_infos(properties(scenario))
    }

    fn configure(&self, reader: &mut ParamReader, members: &Members) -> Config {
        params::configure(reader, members)
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        let n = u128::from(scenario.n);
        Cost::estimate_from_rounds(2 * n * (n - 1), scenario.config::<BenOrConfig>().rounds.into())
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn SimulatedRun> {
        let mut nodes = create_nodes(scenario);
        if record == Record::Everything {
            for node in &mut nodes {
                node.log = Some(Box::default());
            }
        }
        let mut engine = Engine::new(scenario.engine_setup(record), nodes);
        if scenario.config::<BenOrConfig>().variant == Variant::CourseNotebook {
            engine.end_when_all_decided(scenario.n);
        }
        Box::new(BasicSimulatedRun {
            engine,
            judge,
            report: build_report,
            columns: trace_tables::columns,
        })
    }

    fn theorem(&self) -> Option<Theorem> {
        Some(Theorem { conditions: theorem_conditions, broken_assumptions })
    }

    fn header(&self, _: &Scenario, trace: &Trace) -> ProtocolHeader {
        ProtocolHeader { rounds: trace.node_round_spans(true), ..Default::default() }
    }

    fn derived_default(&self, scenario: &Scenario, key: &str) -> Option<String> {
        let config: &BenOrConfig = scenario.config();
        match key {
            "f" => Some(config.f.to_string()),
            "faults" if config.variant == Variant::Crash => Some("crash".into()),
            "timing" => Some("async".into()),
            _ => None,
        }
    }
}

type Decisions = Nodes<Value>;

fn properties(scenario: &Scenario) -> Vec<Property<Decisions>> {
    let name = |value| Alphabet::Letters.name(value).into();
    let inputs = scenario.inputs.clone();
    let variant = scenario.config::<BenOrConfig>().variant;
    let validity = if variant == Variant::Crash { "all-unanimous" } else { "unanimous" };
    vec![
        Property::always("agreement", "agreement", move |nodes: &Decisions, is_over| {
            nodes.check_agreement(is_over, &name)
        }),
        Property::always("validity", validity, move |nodes: &Decisions, is_over| {
            if variant == Variant::Crash {
                return nodes.unanimous_validity(inputs.iter().copied(), is_over, &name);
            }
            let inputs = nodes.honest_nodes().map(|(node, _)| inputs[node as usize]);
            nodes.unanimous_validity(inputs, is_over, &name)
        }),
        Property::eventually("termination", "termination", |nodes: &Decisions, _| {
            nodes.all_have_value(ViolationReason::Undecided)
        }),
    ]
}

/// Whether the limit `rounds` has stopped a node. The rounds of the messages do not show that: one
/// may be injected, or the nodes may be stuck within the last round.
fn is_out_of_rounds(engine: &Engine) -> bool {
    engine.nodes().iter().any(BenOrNode::is_out_of_rounds)
}

fn judge(scenario: &Scenario, engine: &Engine) -> Judgement {
    let trace = engine.trace();
    let rounds = scenario.config::<BenOrConfig>().rounds;
    let hit_round_limit = is_out_of_rounds(engine);
    let end =
        if hit_round_limit { RunEnd::Rounds { rounds, chance: true } } else { RunEnd::Quiescent };
    let is_over = engine.is_sending_allowed() && Limit::of(scenario, engine).is_none();
    let replay = Replay::new(scenario, trace, is_over.then_some(end));
    replay.judge(properties(scenario), Nodes::of(scenario), value_changes(trace, EventKind::DECIDE))
}

fn build_report(scenario: &Scenario, engine: &Engine, _: &Judgement) -> ProtocolReport {
    let mut report = ProtocolReport::from_trace(scenario, engine.trace());
    report.held_values.clone_from(&engine.trace().tally().held_values);
    let tosses = &engine.trace().tally().tosses;
    let tosses = scenario.correct_nodes().map(|node| u64::from(tosses[node as usize])).sum();
    report.measures.insert("tosses".into(), tosses);
    let rounds = scenario.config::<BenOrConfig>().rounds;
    let is_undecided = scenario.correct_nodes().any(|it| report.decisions[it as usize].is_none());
    if is_undecided && is_out_of_rounds(engine) {
        report.limit = Some(Limit::Rounds { rounds });
    }
    report
}

fn theorem_conditions(scenario: &Scenario) -> Vec<Condition> {
    let ben_or: &BenOrConfig = scenario.config();
    let n = u64::from(scenario.n);
    let f = u64::from(ben_or.f);
    let enough_nodes = match ben_or.variant {
        Variant::Crash => Condition::at_least("n>=2f+1", n, 2 * f + 1),
        Variant::Byzantine | Variant::CourseNotebook => {
            Condition::at_least("n>=5f+1", n, 5 * f + 1)
        }
    };
    vec![enough_nodes, Condition::at_least("f>=faulty", f, scenario.faulty.len() as u64)]
}

fn broken_assumptions(scenario: &Scenario, trace: &Trace, faults: &RunFaults) -> Vec<Extension> {
    let &BenOrConfig { f, variant, .. } = scenario.config();
    let enough_nodes = theorem_conditions(scenario)[0];
    let count = faults.count();
    let has_liars = if scenario.strategy == Strategy::Crash {
        let mut forged = faults.events_of(trace, &[EventKind::ALTER, EventKind::INJECT]);
        forged.any(|event| faults.byzantine[trace.events().node[event] as usize])
    } else {
        faults.byzantine.contains(&true)
    };
    faults.list_broken_assumptions(&[
        (Assumption::EnoughNodes { f, needed: enough_nodes.right as u32 }, enough_nodes.holds),
        (Assumption::FewFaulty { f, faulty: count }, count <= f),
        (Assumption::NoLiars, variant != Variant::Crash || !has_liars),
        (Assumption::DerivedThresholds, variant != Variant::CourseNotebook),
    ])
}
