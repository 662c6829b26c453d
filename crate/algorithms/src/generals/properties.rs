//! The properties of OM(m) and SM(m): the conditions IC1 and IC2 of the paper, and termination.

use super::report::RuleOutcome;
use bivouac_protocol::Scenario;
use bivouac_protocol::monitor::{Judgement, Property};
use bivouac_protocol::properties::{Nodes, Replay, judge_final_state, value_changes};
use bivouac_protocol::report::value_labels;
use bivouac_protocol::violation::{RunEnd, ViolationReason};
use bivouac_scenario::Alphabet;
use bivouac_sim::Value;
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::EventKind;

type GeneralsDecisions = Nodes<Value>;

pub(super) fn properties(scenario: &Scenario) -> Vec<Property<GeneralsDecisions>> {
    let order = super::commander_order(scenario).expect("a scenario of generals");
    let namer = || {
        let names = scenario.named_values.clone();
        move |value| names.as_deref().map_or(Alphabet::ORDERS, Alphabet::Orders).name(value).into()
    };
    let (name, name_again) = (namer(), namer());
    vec![
        Property::always(
            "agreement",
            "generals-agreement",
            move |generals: &GeneralsDecisions, is_over| generals.check_agreement(is_over, &name),
        ),
        Property::always(
            "validity",
            "generals-validity",
            move |generals: &GeneralsDecisions, is_over| {
                generals.check_commander_obeyed(order, is_over, &name_again)
            },
        ),
        Property::eventually(
            "termination",
            "generals-termination",
            |generals: &GeneralsDecisions, _| generals.all_have_value(ViolationReason::Undecided),
        ),
    ]
}

fn collect_decisions(scenario: &Scenario) -> GeneralsDecisions {
    Nodes { has_commander: true, ..Nodes::of(scenario) }
}

/// Evaluates the properties of a finished run. Reaching the time limit counts as a regular end,
/// because the generals then stop waiting and decide.
pub(super) fn judge(scenario: &Scenario, engine: &Engine) -> Judgement {
    let decisions = value_changes(engine.trace(), EventKind::DECIDE);
    let replay = Replay::new(scenario, engine.trace(), Some(RunEnd::Quiescent));
    replay.judge(properties(scenario), collect_decisions(scenario), decisions)
}

/// Evaluates the properties of OM(m) on final `decisions` that were computed without simulating
/// messages.
pub(super) fn judge_decisions(scenario: &Scenario, decisions: &[Option<Value>]) -> Judgement {
    let generals = collect_decisions(scenario).with(decisions.iter().copied());
    judge_final_state(properties(scenario), &generals, Some(RunEnd::Quiescent))
}

/// Converts `decisions` to value names, and adds their verdicts on agreement and validity.
pub(super) fn rule_outcome(scenario: &Scenario, decisions: &[Option<Value>]) -> RuleOutcome {
    let verdicts = judge_decisions(scenario, decisions).verdicts;
    let agreement = verdicts["agreement"];
    let validity = verdicts["validity"];
    RuleOutcome { decisions: value_labels(scenario, decisions), agreement, validity }
}
