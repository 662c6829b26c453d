//! The properties of gossip. Each is judged for each payment, and holds for the run if it holds for
//! all.

use super::config::PaymentsConfig;
use crate::gossip::ledger::{self, PaymentId};
use crate::lottery;
use bivouac_protocol::Scenario;
use bivouac_protocol::limit::Limit;
use bivouac_protocol::monitor::{Finding, Judgement, Property, PropertyInfo, listed};
use bivouac_protocol::properties::{Nodes, Replay, ValueChange};
use bivouac_protocol::violation::{RunEnd, ViolationReason};
use bivouac_scenario::Alphabet;
use bivouac_sim::Value;
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::{EventKind, Trace};
use std::collections::BTreeMap;

/// The version of one payment at each node.
type Versions = Nodes<Value>;

fn name(version: Value) -> String {
    Alphabet::Letters.name(version).into()
}

/// About the versions that nodes have stored.
fn of_gossip() -> Vec<Property<Versions>> {
    vec![
        Property::eventually("delivery", "delivery", |nodes: &Versions, _| {
            nodes.all_have_one(ViolationReason::Missing)
        }),
        Property::eventually("convergence", "payments-convergence", |nodes: &Versions, is_over| {
            nodes.convergence(is_over, &name)
        }),
    ]
}

/// About the versions that are confirmed in the chains. It is no property of the run, which may end
/// with payments that are too new.
fn of_confirmations() -> Vec<Property<Versions>> {
    vec![Property::eventually("confirmation", "confirmation", |nodes: &Versions, is_over| {
        match nodes.all_have_one(ViolationReason::Missing) {
            Finding::Held => nodes.convergence(is_over, &name),
            other => other,
        }
    })]
}

pub(super) fn list(scenario: &Scenario) -> Vec<PropertyInfo> {
    if scenario.config::<PaymentsConfig>().lottery.is_some() {
        lottery::properties::list()
    } else {
        listed(of_gossip())
    }
}

/// The judgement on a finished run.
pub(super) fn judge(scenario: &Scenario, engine: &Engine) -> Judgement {
    let trace = engine.trace();
    let Some(lottery) = &scenario.config::<PaymentsConfig>().lottery else {
        // In gossip, `until` is a deadline.
        let is_judged = matches!(Limit::of(scenario, engine), None | Some(Limit::Until { .. }));
        let replay = Replay::new(scenario, trace, is_judged.then_some(RunEnd::Stop));
        let each = each_payment(scenario, &replay, changes(trace, &[ledger::STORE]), of_gossip);
        return Judgement::of_all(list(scenario), each);
    };
    let is_judged = lottery::properties::early_limit(scenario, engine).is_none();
    let replay = Replay::new(scenario, trace, is_judged.then_some(RunEnd::Stop));
    // Only readers ask about single payments. In a sweep that would be a sixth of the time.
    let confirmed = trace.keeps_all().then(|| changes(trace, &[ledger::CONFIRM, ledger::REVERSE]));
    let each = each_payment(scenario, &replay, confirmed.unwrap_or_default(), of_confirmations);
    lottery::properties::judge(scenario, lottery, engine, &replay).with_subjects(each)
}

/// The changes that the events of some kinds make, for each payment that was made.
fn changes(trace: &Trace, kinds: &[EventKind]) -> BTreeMap<PaymentId, Vec<ValueChange<Value>>> {
    let made = ledger::payments(trace).into_iter().map(|payment| (payment.a.id, Vec::new()));
    let events = trace.events();
    let mut found = made.collect::<BTreeMap<_, _>>();
    for (kind, event) in trace.events_of(kinds) {
        if let Some(changes) = found.get_mut(&events.subject_id[event]) {
            let version = (kind != ledger::REVERSE).then_some(Value(events.value[event]));
            changes.push((event, events.node[event], version));
        }
    }
    found
}

fn each_payment(
    scenario: &Scenario,
    replay: &Replay,
    changes: BTreeMap<PaymentId, Vec<ValueChange<Value>>>,
    properties: fn() -> Vec<Property<Versions>>,
) -> Vec<(PaymentId, Judgement)> {
    let judge = |(id, changes)| (id, replay.judge(properties(), Nodes::of(scenario), changes));
    changes.into_iter().map(judge).collect()
}
