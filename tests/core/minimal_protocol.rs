//! An algorithm with only the required methods of `Protocol`: node 0 sends its input to all others,
//! and each of them decides what it receives. It is also a template for a new algorithm.

use bivouac::scenario::params::groups::{COMPLETE_GRAPH, INPUTS, N, UNTIL, strategy_param};
use bivouac::scenario::params::{Param, choice_names};
use bivouac::scenario::{Alphabet, ParamReader};
use bivouac::trace::{EventKind, Record};
use bivouac::{
    Context, Family, Message, MessageKey, MessageKind, Node, NodeId, Registry, Run, RunEnd,
    Scenario, Source, StepKey, Value, Verdict, preview,
};
use bivouac_protocol::cost::Cost;
use bivouac_protocol::monitor::{Judgement, Property, PropertyInfo, property_infos};
use bivouac_protocol::properties::{Nodes, Replay, value_changes};
use bivouac_protocol::run_result::RunResult;
use bivouac_protocol::{
    Algorithm, BasicSimulatedRun, Config, Members, Protocol, ProtocolReport, SimulatedRun, Speed,
};
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::engine::Engine;
use std::sync::LazyLock;

#[derive(Clone)]
struct Order(Value);

impl Message for Order {
    fn key(&self) -> MessageKey {
        MessageKey::Step(StepKey { round: 1, phase: 1, from: 0 })
    }

    fn value(&self) -> Value {
        self.0
    }

    fn with_value(&self, value: Value) -> Self {
        Self(value)
    }
}

struct Member {
    id: NodeId,
    n: u32,
    input: Value,
}

impl Node for Member {
    type Message = Order;

    fn kind_of(_: &Order) -> MessageKind {
        MessageKind::new("order")
    }

    fn start(&mut self, cx: &mut Context<Order>) {
        if self.id == 0 {
            (1..self.n).for_each(|to| cx.send(to, Order(self.input)));
        }
    }

    fn receive(&mut self, _: NodeId, order: Order, cx: &mut Context<Order>) {
        cx.decide(order.0, 1);
    }
}

const STRATEGIES: [(&str, Strategy); 1] = [("split", Strategy::SPLIT)];
const PARAMS: &[Param] = &[N, UNTIL, strategy_param(&choice_names(&STRATEGIES), "split")];

struct Broadcast;

impl Protocol for Broadcast {
    fn algorithm(&self) -> &'static Algorithm {
        &Algorithm {
            name: "broadcast",
            alphabet: Alphabet::Letters,
            family: Family::Votes,
            has_program: false,
            proposals: false,
            tolerance: None,
            strategies: &STRATEGIES,
            speed: Speed::Fast,
            title: None,
            event_kinds: &[],
            measures: &[],
        }
    }

    fn params(&self) -> Vec<Param> {
        [PARAMS, INPUTS, COMPLETE_GRAPH].concat()
    }

    fn configure(&self, _: &mut ParamReader, _: &Members) -> Config {
        Config::new(())
    }

    fn properties(&self, _: &Scenario) -> Vec<PropertyInfo> {
        property_infos(properties())
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::exact(Some(u128::from(scenario.n) - 1))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn SimulatedRun> {
        let member = |id| Member { id, n: scenario.n, input: scenario.inputs[id as usize] };
        Box::new(BasicSimulatedRun {
            engine: Engine::new(
                scenario.engine_setup(record),
                (0..scenario.n).map(member).collect(),
            ),
            judge,
            report: |scenario, engine, _| ProtocolReport::from_trace(scenario, engine.trace()),
            columns: |_, _| Vec::new(),
        })
    }
}

fn properties() -> Vec<Property<Nodes<Value>>> {
    vec![Property::always("agreement", "agreement", |nodes: &Nodes<Value>, is_over| {
        nodes.check_agreement(is_over, &|value| Alphabet::Letters.name(value).into())
    })]
}

fn judge(scenario: &Scenario, engine: &Engine) -> Judgement {
    let trace = engine.trace();
    let replay = Replay::new(scenario, trace, Some(RunEnd::Quiescent));
    replay.judge(properties(), Nodes::of(scenario), value_changes(trace, EventKind::DECIDE))
}

static REGISTRY: LazyLock<Registry> = LazyLock::new(|| Registry::new(&[&Broadcast], &[], None));

#[test]
fn the_required_methods_suffice_for_a_preview_a_run_and_the_result_of_a_sweep() {
    for (liar, expected) in [(3, Verdict::Held), (0, Verdict::Violated)] {
        let text = format!("v=2&alg=broadcast&n=4&faulty={liar}");
        assert!(preview(&REGISTRY, &text, Source::File).ok, "{text}");
        let run = Run::start_from_text(&REGISTRY, &text).expect("a valid scenario").finish();
        assert_eq!(run.report().verdict["agreement"], expected, "{text}");
        let result = RunResult::of(run.scenario().clone()).expect("a small run");
        assert_eq!((result.verdict["agreement"], result.sent), (expected, 3), "{text}");
    }
}
