//! The measures of how far and how fast payments spread. Both gossip and the lottery report them.

use super::ledger::{self, PaymentId, PaymentVersions};
use super::{GossipNode, StoredPayment, run_time_limit};
use bivouac_protocol::report::{Measure, Measures, measure};
use bivouac_protocol::{Scenario, rounding};
use bivouac_sim::trace::Trace;
use bivouac_sim::{MILLISECOND, TAMPERED, Tick};

/// The names and units of the measures.
pub(crate) const PAYMENT_MEASURES: &[Measure] = &[
    measure("received", "messages"),
    measure("bytes", "bytes"),
    measure("payments", "payments"),
    measure("overdraft", "coins"),
    measure("true_pm", "per_mille"),
    measure("false_pm", "per_mille"),
    measure("none_pm", "per_mille"),
    measure("coverage_pm", "per_mille"),
    measure("full_pm", "per_mille"),
    measure("unanimous_pm", "per_mille"),
    measure("holders_true_pm", "per_mille"),
    measure("tampered_pm", "per_mille"),
    measure("seen_pm", "thousandths"),
    measure("delay_ms", "milliseconds"),
    measure("delay_p95_ms", "milliseconds"),
    measure("last_heard_ms", "milliseconds"),
    measure("contested", "payments"),
    measure("settled", "payments"),
];

/// Payments made within this time (two seconds) before the time limit are left out of some
/// measures, because they had no time to spread.
const TIME_TO_SPREAD: Tick = 2_000_000;

/// The measures of a finished run.
pub(super) fn compute_measures(
    scenario: &Scenario,
    nodes: &[GossipNode],
    trace: &Trace,
) -> Measures {
    let mut measures = Measures::new();
    add_traffic(&mut measures, scenario, trace);
    let payments = ledger::payments_in_trace(trace);
    if !payments.is_empty() {
        let honest = nodes.iter().zip(0..).filter(|&(_, id)| scenario.is_honest(id));
        let honest: Vec<&GossipNode> = honest.map(|(node, _)| node).collect();
        add_version_shares(&mut measures, &honest, &payments);
        add_spreading(&mut measures, run_time_limit(scenario), &honest, &payments);
        add_money(&mut measures, &payments);
    }
    measures
}

fn whole_milliseconds(ticks: Tick) -> u64 {
    (ticks + MILLISECOND / 2) / MILLISECOND
}

fn per_mille(part: usize, total: usize) -> u64 {
    rounding::scaled_ratio(part as u64, total as u64, 1_000)
}

/// Adds the measures `received` and `bytes`: the messages that honest nodes handled, and their
/// size.
fn add_traffic(measures: &mut Measures, scenario: &Scenario, trace: &Trace) {
    let handled = || scenario.correct_nodes().map(|id| trace.tally().handled[id as usize]);
    measures.insert("received".into(), handled().map(|(messages, _)| u64::from(messages)).sum());
    measures.insert("bytes".into(), handled().map(|(_, bytes)| bytes).sum());
}

/// Adds three shares of the honest nodes, averaged over all payments: those that hold the version
/// that the client deducted from its balance (`true_pm`), another version (`false_pm`), or none
/// (`none_pm`).
fn add_version_shares(
    measures: &mut Measures,
    nodes: &[&GossipNode],
    payments: &[PaymentVersions],
) {
    let cells = nodes.len() * payments.len();
    let mut matching_count = 0;
    let mut holder_count = 0;
    for payment in payments {
        for stored in nodes.iter().filter_map(|node| node.store().get(payment.a.id)) {
            matching_count +=
                usize::from(stored.payment.version == payment.deducted_version().version);
            holder_count += 1;
        }
    }
    measures.insert("true_pm".into(), per_mille(matching_count, cells));
    measures.insert("false_pm".into(), per_mille(holder_count - matching_count, cells));
    measures.insert("none_pm".into(), per_mille(cells - holder_count, cells));
}

/// Adds the measures of how many nodes each payment reached, and how fast.
fn add_spreading(
    measures: &mut Measures,
    until: Tick,
    nodes: &[&GossipNode],
    payments: &[PaymentVersions],
) {
    let holders = |id: PaymentId| nodes.iter().filter_map(move |node| node.store().get(id));
    let mature = |payment: &&PaymentVersions| payment.tick + TIME_TO_SPREAD <= until;
    let mature: Vec<&PaymentVersions> = payments.iter().filter(mature).collect();
    let reached_all =
        payments.iter().filter(|payment| holders(payment.a.id).count() == nodes.len());
    let delays = reached_all
        .flat_map(|payment| holders(payment.a.id).map(|stored| stored.tick - payment.tick));
    if let Some(last) = delays.max() {
        measures.insert("last_heard_ms".into(), whole_milliseconds(last));
    }
    let mut matching_count = 0;
    let mut holder_count = 0;
    let mut full = 0;
    let mut unanimous = 0;
    for payment in &mature {
        let recorded = payment.deducted_version().version;
        let versions: Vec<_> = holders(payment.a.id).map(|stored| stored.payment.version).collect();
        matching_count += versions.iter().filter(|&&version| version == recorded).count();
        holder_count += versions.len();
        full += usize::from(versions.len() == nodes.len());
        unanimous += usize::from(versions.array_windows().all(|[one, next]| one == next));
    }
    measures.insert("coverage_pm".into(), per_mille(holder_count, nodes.len() * mature.len()));
    measures.insert("full_pm".into(), per_mille(full, mature.len()));
    measures.insert("unanimous_pm".into(), per_mille(unanimous, mature.len()));
    measures.insert("holders_true_pm".into(), per_mille(matching_count, holder_count));
    let stored = nodes
        .iter()
        .flat_map(|node| payments.iter().filter_map(move |payment| node.store().get(payment.a.id)));
    let versions: Vec<_> = stored.map(|stored| stored.payment.version).collect();
    let tampered = versions.iter().filter(|&&version| version == TAMPERED).count();
    measures.insert("tampered_pm".into(), per_mille(tampered, versions.len()));
    add_delays(
        measures,
        payments
            .iter()
            .flat_map(|payment| holders(payment.a.id).map(|stored| (payment.tick, stored))),
    );
}

/// Adds the mean and 95th percentile of the time that payments took to reach nodes, and the mean
/// number of copies that a node received.
fn add_delays<'a>(
    measures: &mut Measures,
    stored: impl Iterator<Item = (Tick, &'a StoredPayment)>,
) {
    let mut delays = Vec::new();
    let mut seen = 0;
    for (paid_at, stored) in stored {
        delays.push(stored.tick - paid_at);
        seen += u64::from(stored.seen);
    }
    delays.sort_unstable();
    if !delays.is_empty() {
        let count = delays.len();
        measures.insert("seen_pm".into(), libm::round(1_000.0 * seen as f64 / count as f64) as u64);
        let mean = delays.iter().sum::<Tick>() / count as Tick;
        measures.insert("delay_ms".into(), whole_milliseconds(mean));
        measures.insert(
            "delay_p95_ms".into(),
            whole_milliseconds(delays[(count * 95).div_ceil(100) - 1]),
        );
    }
}

/// Adds the measures `payments`, the number of payments, and `overdraft`, how far the client's
/// balance fell below zero.
fn add_money(measures: &mut Measures, payments: &[PaymentVersions]) {
    let lowest =
        payments.iter().map(|payment| payment.deducted_version().balance).min().unwrap_or(0);
    measures.insert("payments".into(), payments.len() as u64);
    measures.insert("overdraft".into(), u64::from((-lowest).max(0).unsigned_abs()));
}
