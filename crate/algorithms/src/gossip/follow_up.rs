//! Gossip may leave honest nodes with different versions of a payment. An ordinary run of another
//! algorithm can decide between them: its inputs are the versions that the nodes hold.

use super::ledger::{A, B};
use bivouac_protocol::Scenario;
use bivouac_scenario::ParamValue;
use bivouac_scenario::params::Role;
use bivouac_sim::{TAMPERED, Value};
use std::collections::BTreeMap;

/// The inputs of a decision; `None` unless correct nodes hold both versions. A node without a
/// genuine version starts with the one that more of them hold, and on a tie with a.
pub(super) fn inputs(scenario: &Scenario, held: &[Option<Value>]) -> Option<Vec<Value>> {
    let holders =
        |version| scenario.correct_nodes().filter(|&it| held[it as usize] == Some(version)).count();
    let a = holders(A);
    let b = holders(B);
    let input = |held: &Option<Value>| {
        held.filter(|&it| it != TAMPERED).unwrap_or(if b > a { B } else { A })
    };
    (a > 0 && b > 0).then(|| held.iter().map(input).collect())
}

/// By algorithm, the scenario with these inputs. It has the nodes of gossip, and their graph if the
/// algorithm can do without some links. In OM(m), node 0 orders its version: a is attack, b
/// retreat. An algorithm that refuses the scenario is left out.
pub(super) fn scenarios(gossip: &Scenario, inputs: &[Value]) -> BTreeMap<&'static str, String> {
    let pair = |key: &str, value: ParamValue| format!("&{key}={}", value.text());
    let names = gossip.names.iter().take(gossip.n as usize).cloned().collect();
    let nodes = format!("n={}&seed={}", gossip.n, gossip.seed)
        + &pair("faulty", ParamValue::Ids(gossip.faulty.clone()))
        + &pair("names", ParamValue::Texts(names));
    let votes = pair("inputs", ParamValue::Values(inputs.to_vec()));
    let is_fixed = !gossip.graph.is_random();
    let graph = gossip.settings.params().filter(|it| it.role == Role::Graph);
    let graph = graph.filter(|it| !(is_fixed && it.key == "graph_seed"));
    let graph: String =
        graph.filter_map(|it| Some(pair(it.key, gossip.settings.get(it.key)?))).collect();
    let order = if inputs[0] == A { "attack" } else { "retreat" };
    let m = (gossip.faulty.len() as u32).max(1).min(gossip.n - 2);
    let algorithms = [
        ("om", format!("&m={m}&order={order}")),
        ("majority", votes.clone()),
        ("neighbours", format!("{votes}{graph}")),
        ("ben-or", votes.clone()),
        ("program", format!("{votes}{graph}")),
    ];
    let canonical = |(name, settings)| {
        let text = format!("v=2&alg={name}&{nodes}{settings}");
        // The page's small core has no programs. The whole core validates the text when it opens.
        if gossip.registry.protocols.iter().all(|protocol| protocol.name() != name) {
            return Some((name, text));
        }
        Some((name, Scenario::parse(gossip.registry, &text).ok()?.text()))
    };
    algorithms.into_iter().filter_map(canonical).collect()
}
