//! The properties of gossip. Each property is evaluated separately for every payment, and holds for
//! the run if it holds for all payments.

use super::ledger::{self, PaymentId};
use bivouac_protocol::Scenario;
use bivouac_protocol::limit::Limit;
use bivouac_protocol::monitor::{Judgement, Property, PropertyInfo, property_infos};
use bivouac_protocol::properties::{Nodes, Replay, ValueChange};
use bivouac_protocol::violation::{RunEnd, ViolationReason};
use bivouac_scenario::Alphabet;
use bivouac_sim::Value;
use bivouac_sim::engine::Engine;
use bivouac_sim::sorting::collect_map;
use bivouac_sim::trace::{EventKind, Trace};
use std::collections::BTreeMap;

/// A snapshot of which version of one particular payment each node holds.
pub(crate) type Versions = Nodes<Value>;

pub(crate) fn name(version: Value) -> String {
    Alphabet::Letters.name(version).into()
}

/// The properties of one payment: it reaches every correct node (delivery), and they all store the
/// same version (convergence).
fn payment_properties() -> Vec<Property<Versions>> {
    vec![
        Property::eventually("delivery", "delivery", |nodes: &Versions, _| {
            nodes.all_have_value(ViolationReason::Missing)
        }),
        Property::eventually("convergence", "payments-convergence", |nodes: &Versions, is_over| {
            nodes.check_convergence(is_over, &name)
        }),
    ]
}

pub(super) fn list_properties() -> Vec<PropertyInfo> {
    property_infos(payment_properties())
}

/// Evaluates the properties of a finished gossip run. A payment that has not reached every correct
/// node by the time limit `until` violates delivery, whereas other limits leave the verdict open.
pub(super) fn judge(scenario: &Scenario, engine: &Engine) -> Judgement {
    let trace = engine.trace();
    let is_judged = matches!(Limit::of(scenario, engine), None | Some(Limit::Until { .. }));
    let replay = Replay::new(scenario, trace, is_judged.then_some(RunEnd::Stop));
    let per_payment = each_payment(
        scenario,
        &replay,
        version_changes(trace, &[ledger::STORE]),
        payment_properties,
    );
    Judgement::of_all(list_properties(), per_payment)
}

/// For each payment, lists when each node's version of it changed. Only events of the given `kinds`
/// are considered, and a `REVERSE` event leaves the node without a version.
pub(crate) fn version_changes(
    trace: &Trace,
    kinds: &[EventKind],
) -> BTreeMap<PaymentId, Vec<ValueChange<Value>>> {
    let payments =
        ledger::payments_in_trace(trace).into_iter().map(|payment| (payment.a.id, Vec::new()));
    let events = trace.events();
    let mut by_payment = collect_map(payments);
    for (kind, event) in trace.events_of(kinds) {
        if let Some(changes) = by_payment.get_mut(&events.subject_id[event]) {
            let version = (kind != ledger::REVERSE).then_some(Value(events.value[event]));
            changes.push((event, events.node[event], version));
        }
    }
    by_payment
}

/// Evaluates `properties` separately for each payment, by replaying the `changes` of its version at
/// each node.
pub(crate) fn each_payment(
    scenario: &Scenario,
    replay: &Replay,
    changes: BTreeMap<PaymentId, Vec<ValueChange<Value>>>,
    properties: fn() -> Vec<Property<Versions>>,
) -> Vec<(PaymentId, Judgement)> {
    let judge = |(id, changes)| (id, replay.judge(properties(), Nodes::of(scenario), changes));
    changes.into_iter().map(judge).collect()
}
