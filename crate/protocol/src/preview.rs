//! The preview: everything that is known about a scenario without running it, such as its errors,
//! its settings, its cost, and which conditions of the algorithm's theorem hold.

use crate::cost::{Band, Cost, count_text};
use crate::monitor::{Name, PropertyInfo};
use crate::run::too_many_messages_error;
use crate::scenario::ParseResult;
use crate::theorem::{Condition, conditions};
use crate::{Family, Registry, Scenario, churn};
use bivouac_scenario::{Extension, InputError, Notice, ParamValue, ParsedEntry, Source};
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::trace::Record;
use bivouac_sim::{MILLION, NodeId, Tick};
use serde::Serialize;
use std::collections::BTreeMap;

/// The result of validating a scenario's text without running it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Preview {
    /// Whether the text is a valid scenario that can run.
    pub ok: bool,
    /// Everything that is wrong with the text. Empty if `ok` is set.
    pub errors: Vec<InputError>,
    /// Warnings that do not prevent the run, such as a setting that has no effect.
    pub notices: Vec<Notice>,
    /// The scenario that remains after invalid keys are dropped, or `None` if not even the
    /// algorithm is known.
    #[cfg_attr(feature = "types", ts(type = "ParsedScenario | null"))]
    pub parsed: Option<ParsedScenario>,
}

/// The description of the scenario that remains after invalid keys are dropped.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "SharedParsedScenario"))]
pub struct ParsedScenario {
    /// The text of the scenario in its standard form, with keys in a fixed order and defaults
    /// omitted.
    pub scenario: String,
    /// The value of each setting as text, including the settings that are left at their defaults.
    #[cfg_attr(feature = "types", ts(as = "std::collections::BTreeMap<&'static str, String>"))]
    pub values: BTreeMap<&'static str, String>,
    /// The keys that the text sets explicitly.
    pub given: Vec<&'static str>,
    /// The algorithm's name.
    pub algorithm: &'static str,
    /// The group of algorithms that selects the page's UI for this scenario.
    pub family: Family,
    /// Whether the nodes run a program in Python.
    pub has_program: bool,
    /// Whether a message may carry the value `u`, which means that its sender proposes no value.
    pub proposals: bool,
    /// The properties by which the run will be judged.
    pub properties: Vec<PropertyInfo>,
    /// The measures that the run may report, except those that are letters, such as `winner`.
    #[cfg_attr(feature = "types", ts(as = "Vec<String>"))]
    pub measures: Vec<Name>,
    /// The number of nodes, not counting clients.
    pub n: u32,
    /// The number of clients.
    pub clients: u32,
    /// The ids of the faulty nodes, in ascending order.
    pub faulty: Vec<NodeId>,
    /// The entries of the fault schedule, in the order in which `scenario` lists them.
    pub schedule: Vec<ParsedEntry>,
    /// The values that the key `strategy` may have, in the order of their declaration.
    pub strategies: &'static [&'static str],
    /// The seed as a string, because it may exceed JavaScript's integers.
    pub seed: String,
    /// The tick at which the page should position the playback when it opens the run, if any.
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub at: Option<Tick>,
    /// The title of the run.
    pub title: Option<String>,
    /// The names of the nodes and clients.
    pub names: Vec<String>,
    /// The digest that the run is expected to have, or a prefix of it.
    pub digest: Option<String>,
    /// The number of messages that the run will send, and whether that is allowed.
    pub cost: CostPreview,
    /// The conditions under which a theorem guarantees the algorithm's properties.
    pub conditions: Vec<Condition>,
    /// Protocol-specific fields, which are flattened into the JSON.
    #[serde(flatten)]
    #[cfg_attr(feature = "types", ts(skip))]
    pub extension: Extension,
}

/// The protocol-specific part of a [`Preview`].
#[derive(Debug, Default)]
pub struct ProtocolPreview {
    /// Warnings such as that an attack cannot work. They follow those that all algorithms share.
    pub notices: Vec<Notice>,
    /// The protocol's own fields of the [`ParsedScenario`].
    pub extension: Extension,
}

/// How many messages a scenario's run would send, and whether such a run is allowed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CostPreview {
    /// The number of messages as a string, because it may exceed JavaScript's integers.
    pub messages: String,
    /// Whether `messages` is exact for a complete run without faults, rather than an estimate.
    pub exact: bool,
    /// The size class, which says whether the run starts at once, needs confirmation or is refused.
    pub band: Band,
    /// The value of `messages` above which a run is refused, as a string.
    pub limit: String,
    /// If the run is refused as too large, the closest settings that would run.
    pub nearest: Vec<Nearest>,
}

/// A suggestion for a run that is too large: one setting, and its largest value that would be
/// allowed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Nearest {
    /// The key to change, such as `n`.
    pub key: &'static str,
    /// The largest value of the key with which the scenario would run.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub value: u64,
    /// The number of messages with that value, as a string.
    pub messages: String,
}

/// Returns a notice if the graph splits the honest nodes into several connected components.
fn disconnected_notice(scenario: &Scenario) -> Option<Notice> {
    let mut groups = scenario.connected_components()?;
    groups.retain(|group| group.iter().any(|&node| scenario.is_honest(node)));
    let key = if scenario.settings.has("edges") { "edges" } else { "graph" };
    (groups.len() > 1).then_some(Notice::Groups { key, groups: groups.len() as u32 })
}

/// Parses and validates a scenario's text, and describes the scenario without running it.
pub fn preview(registry: &'static Registry, text: &str, source: Source) -> Preview {
    let ParseResult { scenario, mut errors, mut notices } = Scenario::read(registry, text, source);
    let parsed = scenario.map(|scenario| {
        let protocol_preview = scenario.protocol.preview(&scenario);
        // Skip the warnings about the run if the text had an error, because the scenario that
        // remains without the invalid keys is not what the user meant.
        if errors.is_empty() {
            notices.extend(shared_notices(&scenario).chain(protocol_preview.notices));
        }
        errors.extend(too_many_messages_error(&scenario, Record::Everything));
        describe_scenario(registry, &scenario, protocol_preview.extension)
    });
    Preview { ok: errors.is_empty(), errors, notices, parsed }
}

fn describe_scenario(
    registry: &Registry,
    scenario: &Scenario,
    extension: Extension,
) -> ParsedScenario {
    let algorithm = scenario.protocol.algorithm().name;
    let declared =
        registry.measures.iter().filter(|it| it.algorithms.contains(&algorithm) && !it.is_value());
    let own = scenario.extra_measures.iter().cloned();
    ParsedScenario {
        scenario: scenario.canonical_text(),
        values: scenario.values_by_key(),
        given: scenario.settings.explicit_keys(),
        algorithm: scenario.algorithm_name(),
        family: scenario.family(),
        has_program: scenario.has_program(),
        proposals: scenario.protocol.algorithm().proposals,
        properties: scenario.properties(),
        measures: own.chain(declared.map(|it| it.name.into())).collect(),
        n: scenario.n,
        clients: scenario.client_count(),
        faulty: scenario.faulty.clone(),
        schedule: scenario
            .schedule
            .iter()
            .map(|it| ParsedEntry::new(it, scenario.alphabet()))
            .collect(),
        strategies: scenario.settings.choices("strategy"),
        seed: scenario.seed.to_string(),
        at: scenario.at,
        title: scenario.title.clone(),
        names: scenario.names.clone(),
        digest: scenario.expected_digest.clone(),
        cost: preview_cost(scenario),
        conditions: conditions(scenario, &scenario.made_faulty()),
        extension,
    }
}

fn preview_cost(scenario: &Scenario) -> CostPreview {
    let cost = Cost::of(scenario);
    let suggestion =
        |(key, value, messages)| Nearest { key, value, messages: count_text(messages) };
    let has_limit = scenario.protocol.has_message_limit(scenario) != Ok(false);
    let cheaper = if has_limit { cost.cheaper_settings(scenario) } else { Vec::new() };
    CostPreview {
        messages: count_text(cost.messages),
        exact: cost.exact,
        band: if has_limit { cost.band() } else { Band::Run },
        limit: cost.limit().to_string(),
        nearest: cheaper.into_iter().map(suggestion).collect(),
    }
}

/// The warnings that all algorithms share: a disconnected graph, settings that have no effect, and
/// too much churn.
fn shared_notices(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    disconnected_notice(scenario)
        .into_iter()
        .chain(unused_notices(scenario))
        .chain(overridden_notices(scenario))
        .chain(shares_notice(scenario))
        .chain(churn::notice(scenario))
}

/// A notice if the user has probably given `shares` in place of `counts`.
fn shares_notice(scenario: &Scenario) -> Option<Notice> {
    let settings = &scenario.settings;
    let shares = settings.get("shares").filter(|_| settings.has_param("counts"))?;
    let ParamValue::Weights(weights) = &shares else { return None };
    let are_counts = weights.iter().all(|weight| weight.is_multiple_of(MILLION))
        && weights.iter().sum::<u64>() == u64::from(scenario.n) * MILLION;
    let is_random = !settings.has("inputs") && weights.iter().filter(|&&it| it > 0).count() > 1;
    (are_counts && is_random).then(|| Notice::SharesLikeCounts { got: shares.to_display_text() })
}

/// A notice for each given setting that has no effect, because another setting that it needs is
/// missing.
fn unused_notices(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    let settings = &scenario.settings;
    let params = settings.params().filter(|param| settings.has(param.key));
    params.filter_map(|param| {
        let is_chosen = |key: &str, choices: &[&str]| {
            settings.choice(key).is_none_or(|word| choices.contains(&word))
        };
        if param.key == "faulty" && settings.choice("faulty").is_some() && !settings.has("t") {
            return Some(Notice::Unused { key: param.key, needs: vec!["t".into()] });
        }
        if param.key == "power" && !is_chosen("draw", &["manual"]) && excludes_miners(scenario) {
            return None;
        }
        // A miner that becomes honest publishes its blocks, whatever its strategy was.
        let restores = |it: &ScheduleEntry| matches!(it, ScheduleEntry::At(_, Action::Restore(_)));
        if param.key == "gamma" && scenario.schedule.iter().any(restores) {
            return None;
        }
        let (key, choices) = param.needs.iter().find(|(key, choices)| !is_chosen(key, choices))?;
        let needs = choices.iter().map(|choice| format!("{key}={choice}")).collect();
        Some(Notice::Unused { key: param.key, needs })
    })
}

/// Whether the setting `power` gives some miner no mining power. Such a miner never wins by
/// chance, whatever `draw` is.
fn excludes_miners(scenario: &Scenario) -> bool {
    let Some(ParamValue::Weights(weights)) = scenario.settings.get("power") else { return false };
    weights.contains(&0) || weights == [MILLION]
}

/// The settings that were given, but have no effect because another setting overrides them.
fn overridden_notices(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    let settings = &scenario.settings;
    let is_random = scenario.graph.is_random();
    let has_jitter = settings.has("latency") || scenario.network.regions.is_none();
    settings.params().filter(|param| settings.has(param.key)).filter_map(move |param| {
        let by = match param.key {
            // `graph_seed` has no effect on a graph that is not random, unless there is a client,
            // whose links are always drawn from that seed.
            "graph_seed" if !is_random && scenario.client_links == 0 => "graph",
            "jitter" if !has_jitter => "network",
            "values" if scenario.named_values.is_some() && settings.int("values").is_some() => {
                "inputs"
            }
            _ => param.overridden_by.filter(|other| settings.has(other))?,
        };
        Some(Notice::Overridden { key: param.key, by })
    })
}
