//! Notices about a scenario that can be opened all the same, as codes with parameters.

use super::{Downtime, Graph, Scenario};
use crate::terms::{NodeId, Tick};
use serde::Serialize;

/// A notice about a scenario that can be opened all the same.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", rename_all = "SCREAMING_SNAKE_CASE")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Notice {
    /// A key is unknown. It is kept and changes nothing.
    Unknown {
        /// The key.
        key: String,
        /// The known key that is most similar.
        nearest: &'static str,
    },
    /// The checksum does not fit the rest: the link was cut or changed.
    #[serde(rename = "E_CUT")]
    Cut,
    /// The link was damaged by another program, and has been repaired.
    Mended,
    /// The run ends at a certain height of the chain, and this peer has no links to most others.
    Apart {
        /// The key that sets the height.
        key: &'static str,
        /// The peer.
        peer: NodeId,
    },
    /// The run ends at a certain height of the chain, which this peer never reaches: it gets no
    /// block.
    NoBlocks {
        /// The key that sets the height.
        key: &'static str,
        /// The peer.
        peer: NodeId,
    },
    /// Some honest peers cannot reach each other, so they may decide differently.
    Groups {
        /// The key of the graph.
        key: &'static str,
        /// How many groups without connections to each other there are.
        groups: u32,
    },
    /// Most messages only make connections and check them, although no peer goes offline.
    MostlyChecks {
        /// The key that decides whether there are such messages.
        key: &'static str,
        /// Their share of all messages, by estimate.
        percent: u32,
    },
    /// A setting has no effect, because another setting has the wrong value.
    Unused {
        /// Its key.
        key: &'static str,
        /// The settings with which it has an effect, such as `gossip=push`.
        needs: Vec<String>,
    },
    /// A setting has no effect, because another one takes precedence.
    Overridden {
        /// Its key.
        key: &'static str,
        /// The other setting.
        by: &'static str,
    },
    /// A setting has no effect, because the run ends before.
    TooLate {
        /// Its key.
        key: &'static str,
        /// The last tick of the run.
        #[cfg_attr(feature = "types", ts(type = "number"))]
        until: Tick,
    },
}

/// The notices about a run.
pub(super) fn about_run(scenario: &Scenario) -> Vec<Notice> {
    let mut notices = Vec::from_iter(scenario.protocol.notice(scenario));
    notices.extend(unused(scenario));
    notices.extend(without_partition(scenario));
    notices.extend(overridden(scenario));
    notices.extend(too_late(scenario));
    notices
}

/// The settings that were given, but have no effect without another one.
fn unused(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    let settings = &scenario.settings;
    let params = settings.params().filter(|param| settings.has(param.key));
    params.filter_map(|param| {
        let chosen = |key: &str, choices: &[&str]| {
            settings.word(key).is_none_or(|word| choices.contains(&word))
        };
        let (key, choices) = param.needs.iter().find(|(key, choices)| !chosen(key, choices))?;
        let needs = choices.iter().map(|choice| format!("{key}={choice}")).collect();
        Some(Notice::Unused { key: param.key, needs })
    })
}

/// The times of a partition that were given without its nodes.
fn without_partition(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    let is_unused = |key: &&str| scenario.settings.has(key) && !scenario.settings.has("part");
    let keys = ["part_from", "part_to"].into_iter().filter(is_unused);
    keys.map(|key| Notice::Unused { key, needs: vec!["part".into()] })
}

/// The settings that were given, but leave nothing to choose beside another one.
fn overridden(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    let settings = &scenario.settings;
    let is_fixed = matches!(
        scenario.graph,
        Graph::Complete | Graph::Ring | Graph::Grid | Graph::Star | Graph::Listed(_)
    );
    // The inputs and the links of clients are always random.
    let no_clients = scenario.clients == 0;
    let rules = [
        ("p_pm", "p_ppm", settings.has("p_ppm")),
        ("share_pm", "inputs", settings.has("inputs") && no_clients),
        ("topo_seed", "topo", is_fixed && no_clients),
        ("bandwidth_sd", "bandwidth", settings.word("bandwidth").is_some()),
    ];
    let found = rules.into_iter().filter(|&(key, _, applies)| applies && settings.has(key));
    found.map(|(key, by, _)| Notice::Overridden { key, by })
}

/// The settings that were given, but have an effect only after the last tick.
fn too_late(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    let network = scenario.network_config.as_ref();
    let partition = network.and_then(|it| Some(("part", it.partition.as_ref()?.from)));
    let offline = network.and_then(|it| match &it.downtime {
        Downtime::Listed(times) => Some(("down_list", times.iter().map(|time| time.1).min()?)),
        _ => None,
    });
    let payments = scenario.number("produce_from").map(|from| ("produce_from", from));
    let until = network.map_or(Tick::MAX, |it| it.until);
    let late = [partition, offline, payments].into_iter().flatten();
    late.filter(move |&(key, from)| from >= until && scenario.settings.has(key))
        .map(move |(key, _)| Notice::TooLate { key, until })
}
