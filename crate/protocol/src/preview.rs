//! All that is known about a scenario before it runs: its errors and values, its cost, and which
//! conditions of the theorem hold.

use crate::conditions::{Condition, conditions};
use crate::cost::{Band, Cost, MESSAGES_MAX, count_text};
use crate::monitor::PropertyInfo;
use crate::run::refusal;
use crate::{Family, Registry, Scenario};
use bivouac_scenario::{Extension, InputError, Notice, ParamValue, Source};
use bivouac_sim::trace::Record;
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;
use std::collections::BTreeMap;

/// All that is known about a text before it runs.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Preview {
    /// Whether the text is a valid scenario that can run.
    pub ok: bool,
    /// The errors.
    pub errors: Vec<InputError>,
    /// Notices about a scenario that can run.
    pub notices: Vec<Notice>,
    /// The scenario of the valid part; `None` if not even the algorithm is known.
    #[cfg_attr(feature = "types", ts(type = "Valid | null"))]
    pub valid: Option<Valid>,
}

/// The valid part of a text.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "SharedValid"))]
pub struct Valid {
    /// Its canonical text.
    pub scenario: String,
    /// The value of every key that has one, as text.
    #[cfg_attr(feature = "types", ts(as = "std::collections::BTreeMap<&'static str, String>"))]
    pub values: BTreeMap<&'static str, String>,
    /// The keys that were given.
    pub given: Vec<&'static str>,
    /// The algorithm's name.
    pub algorithm: &'static str,
    /// The algorithm's family.
    pub family: Family,
    /// Whether the nodes run a program in Python.
    pub has_program: bool,
    /// Whether a message may say `u`: its sender proposes no value.
    pub proposals: bool,
    /// The properties of its run.
    pub properties: Vec<PropertyInfo>,
    /// How many nodes.
    pub n: u32,
    /// How many clients beside them.
    pub clients: u32,
    /// The ids of the faulty, ascending.
    pub faulty: Vec<NodeId>,
    /// The seed, as text, because JavaScript has no such large numbers.
    pub seed: String,
    /// The tick at which to open the run.
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub at: Option<Tick>,
    /// The title of the run.
    pub title: Option<String>,
    /// The names of the nodes and clients.
    pub names: Vec<String>,
    /// The digest the run is expected to have, or its beginning.
    pub digest: Option<String>,
    /// What it costs.
    pub cost: CostPreview,
    /// The conditions under which a theorem guarantees its properties.
    pub conditions: Vec<Condition>,
    /// What the protocol adds.
    #[serde(flatten)]
    #[cfg_attr(feature = "types", ts(skip))]
    pub extension: Extension,
}

/// What a run costs.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CostPreview {
    /// How many messages, as text.
    pub messages: String,
    /// Whether that is the exact number, rather than the most there can be.
    pub exact: bool,
    /// What the size of the run allows.
    pub band: Band,
    /// The most messages of a run, as text.
    pub limit: String,
    /// The nearest values that would run.
    pub nearest: Vec<Nearest>,
}

/// The nearest value of a key with which the scenario would run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Nearest {
    /// The key.
    pub key: &'static str,
    /// The value.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub value: u64,
    /// How many messages then, as text.
    pub messages: String,
}

/// The notice that the honest nodes are in several groups without connections to each other.
fn separate(scenario: &Scenario) -> Option<Notice> {
    let mut groups = scenario.groups()?;
    groups.retain(|group| group.iter().any(|&node| scenario.is_honest(node)));
    let key = if scenario.settings.has("edges") { "edges" } else { "graph" };
    (groups.len() > 1).then_some(Notice::Groups { key, groups: groups.len() as u32 })
}

/// Reads a text without running it.
pub fn preview(registry: &'static Registry, text: &str, source: Source) -> Preview {
    let reading = Scenario::read(registry, text, source);
    let mut errors = reading.errors;
    let valid_text = errors.is_empty();
    errors.extend(
        reading.scenario.as_ref().and_then(|scenario| refusal(scenario, Record::Everything)),
    );
    let mut notices = reading.notices;
    // After an error the scenario is not the one that was meant.
    notices.extend(reading.scenario.iter().filter(|_| valid_text).flat_map(about_run));
    Preview {
        ok: valid_text && errors.is_empty(),
        errors,
        notices,
        valid: reading.scenario.as_ref().map(valid),
    }
}

fn valid(scenario: &Scenario) -> Valid {
    Valid {
        scenario: scenario.text(),
        values: scenario.values_by_key(),
        given: scenario.settings.keys(),
        algorithm: scenario.algorithm_name(),
        family: scenario.family(),
        has_program: scenario.has_program(),
        proposals: scenario.protocol.algorithm().proposals,
        properties: scenario.properties(),
        n: scenario.n,
        clients: scenario.clients(),
        faulty: scenario.faulty.clone(),
        seed: scenario.seed.to_string(),
        at: scenario.at,
        title: scenario.title.clone(),
        names: scenario.names.clone(),
        digest: scenario.expected_digest.clone(),
        cost: cost(scenario),
        conditions: conditions(scenario),
        extension: scenario.protocol.preview_extension(scenario),
    }
}

fn cost(scenario: &Scenario) -> CostPreview {
    let cost = Cost::of(scenario);
    let near = |(key, value, messages)| Nearest { key, value, messages: count_text(messages) };
    CostPreview {
        messages: count_text(cost.messages),
        exact: cost.exact,
        band: cost.band(),
        limit: MESSAGES_MAX.to_string(),
        nearest: cost.cheaper(scenario).into_iter().map(near).collect(),
    }
}

/// The notices about a run.
fn about_run(scenario: &Scenario) -> Vec<Notice> {
    let shared = separate(scenario).into_iter().chain(unused(scenario)).chain(overridden(scenario));
    shared.chain(scenario.protocol.notices(scenario)).collect()
}

/// The settings that were given, but have no effect without another one.
fn unused(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    let settings = &scenario.settings;
    let params = settings.params().filter(|param| settings.has(param.key));
    params.filter_map(|param| {
        let chosen = |key: &str, choices: &[&str]| {
            settings.word(key).is_none_or(|word| choices.contains(&word))
        };
        if param.key == "faulty" && settings.word("faulty").is_some() && !settings.has("t") {
            return Some(Notice::Unused { key: param.key, needs: vec!["t".into()] });
        }
        if param.key == "power" && excludes_miners(scenario) {
            return None;
        }
        let (key, choices) = param.needs.iter().find(|(key, choices)| !chosen(key, choices))?;
        let needs = choices.iter().map(|choice| format!("{key}={choice}")).collect();
        Some(Notice::Unused { key: param.key, needs })
    })
}

/// Whether `power` leaves a miner without any. Such a miner never wins, whatever `draw` is.
fn excludes_miners(scenario: &Scenario) -> bool {
    let Some(ParamValue::Weights(weights)) = scenario.settings.get("power") else { return false };
    weights.contains(&0) || weights == [bivouac_sim::MILLION]
}

/// The settings that were given, but have no effect because another setting overrides them.
fn overridden(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    let settings = &scenario.settings;
    let is_random = scenario.graph.is_random();
    let has_jitter = settings.has("latency") || scenario.network.regions.is_none();
    settings.params().filter(|param| settings.has(param.key)).filter_map(move |param| {
        let by = match param.key {
            // The links of a client are always random.
            "graph_seed" if !is_random && scenario.client_links == 0 => "graph",
            "jitter" if !has_jitter => "network",
            "values" if scenario.literals.is_some() && settings.int("values").is_some() => "inputs",
            _ => param.overridden_by.filter(|other| settings.has(other))?,
        };
        Some(Notice::Overridden { key: param.key, by })
    })
}
