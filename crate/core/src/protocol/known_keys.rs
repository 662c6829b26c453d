//! Whether an evaluator knows enough about a scenario to stand in for the engine.
//!
//! An evaluator does not accept a scenario that gives a key it does not know, whatever the key
//! means. So no evaluator can overlook a fault that is added to the engine later.

use crate::scenario::Scenario;

/// The keys that every evaluator knows. They change no decision, or only through what it reads.
#[rustfmt::skip]
const KNOWN: &[&str] = &[
    "v", "c", "req", "alg", "n", "bad", "t", "t_pm", "pick", "adv", "say", "topo", "delay",
    "jitter_pm", "loss_pm", "seed", "at", "title", "names", "d", "rule", "tie",
];

/// Whether all keys that the scenario gives are known or among `more`, and no message gets lost.
pub(crate) fn has_only_known_keys(scenario: &Scenario, more: &[&str]) -> bool {
    let known = |key: &str| KNOWN.contains(&key) || more.contains(&key);
    let network = &scenario.network;
    let reliable = network.loss_pm == 0 && network.miss == 0 && network.timeout.is_none();
    reliable && scenario.gives_only(known)
}
