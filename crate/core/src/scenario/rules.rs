//! Builds a scenario from values that were checked one by one.

mod graph;
mod inputs;
mod network_config;

use super::allowed::Allowed;
use super::choices::{Messengers, Pick, Strategy};
use super::error::InputError;
use super::interventions::Limits;
use super::param_types::{ParamType, ParamValue};
use super::params;
use super::script::LIES_MAX;
use super::script::{self, Lie};
use super::settings::Settings;
use super::{Action, AdversaryConfig, Intervention, Network, ParamReader, Scenario, Script};
use crate::protocol::{Config, Participants, Protocol};
use crate::simulation::rng::{Purpose, Stream, below, draw};
use crate::terms::NodeId;

/// Builds the scenario of some settings. What is wrong with it goes to `errors`.
pub(crate) fn scenario(mut settings: Settings, errors: &mut Vec<InputError>) -> Scenario {
    let protocol = settings.protocol();
    let mut reader = ParamReader { settings: &mut settings, errors };
    let n = reader.participants();
    let clients = reader.optional_int("clients").unwrap_or(0) as u32;
    let seed = reader.int("seed");
    let bad = reader.faulty(n, seed);
    let values = reader.optional_int("values").unwrap_or(2) as u8;
    let config = protocol.configure(&mut reader, &Participants { n, faulty: &bad, seed });
    let inputs = reader.inputs(n, clients, values, seed);
    let interventions =
        reader.interventions(&Limits { protocol, config: &config, n, nodes: n + clients, values });
    let script = reader.script((protocol, &config), n, (&bad, &interventions));
    let strategy = reader.optional_word("adv").map_or(Strategy::Honest, Strategy::named);
    let adversary_config = AdversaryConfig { strategy, script };
    let graph = graph::graph(&mut reader, n);
    let network = reader.network(n);
    let network_config = reader.network_config(n, n + clients, seed);
    let client_links = reader.optional_int("ties").unwrap_or(1) as u32;
    let names = reader.names(n + clients);
    Scenario {
        n,
        clients,
        bad,
        adversary_config,
        protocol,
        config,
        values,
        inputs,
        network,
        network_config,
        client_links,
        graph,
        topo_seed: settings.int("topo_seed").unwrap_or(seed),
        seed,
        interventions,
        at: settings.int("at"),
        title: settings.string("title"),
        names,
        expected_digest: settings.string("d"),
        settings,
    }
}

/// The same scenario with another seed; `None` if that is not valid.
pub(crate) fn with_seed(first: &Scenario, seed: u64) -> Option<Scenario> {
    let mut settings = first.settings.clone();
    settings.put("seed", ParamValue::Int(seed));
    if depends_little_on_seed(first, &settings) {
        return Some(reseeded(first, settings, seed));
    }
    valid(settings)
}

/// The same scenario with another number for a key; `None` if that is not valid.
pub(crate) fn with_number(first: &Scenario, key: &'static str, number: u64) -> Option<Scenario> {
    let param = params::find(key, first.settings.algorithm())?;
    let mut settings = first.settings.clone();
    settings.put(key, param.kind.read(key, &number.to_string()).ok()?);
    valid(settings)
}

/// The scenario of some settings, if it is valid.
fn valid(settings: Settings) -> Option<Scenario> {
    let mut errors = Vec::new();
    let scenario = scenario(settings, &mut errors);
    errors.is_empty().then_some(scenario)
}

/// Whether the seed decides only which nodes are faulty, and what the protocol itself draws. Then
/// the scenario is valid with every seed.
fn depends_little_on_seed(first: &Scenario, settings: &Settings) -> bool {
    let counted = !matches!(settings.get("t"), Some(ParamValue::Word(_)));
    let untouched = first.adversary_config.script.is_empty() && first.interventions.is_empty();
    counted && untouched && first.inputs.is_empty() && first.network_config.is_none()
}

/// The same scenario with another seed, without reading all values again: a sweep does this for
/// each run.
fn reseeded(first: &Scenario, mut settings: Settings, seed: u64) -> Scenario {
    let mut again = first.clone();
    if !settings.has("bad") && settings.word("pick") == Some("random") {
        again.bad = random_ids(first.n, first.bad.len(), seed);
    }
    let participants = Participants { n: first.n, faulty: &again.bad, seed };
    let mut reader = ParamReader { settings: &mut settings, errors: &mut Vec::new() };
    again.config = first.protocol.configure(&mut reader, &participants);
    again.seed = seed;
    again.topo_seed = settings.int("topo_seed").unwrap_or(seed);
    again.settings = settings;
    again
}

/// So many ids, drawn from a seed, in ascending order.
fn random_ids(n: u32, count: usize, seed: u64) -> Vec<NodeId> {
    let mut ids: Vec<NodeId> = (0..n).collect();
    Stream::new(seed, Purpose::FaultyIds).shuffle(&mut ids);
    ids.truncate(count);
    ids.sort_unstable();
    ids
}

impl ParamReader<'_> {
    /// How many participants. If the number is missing or wrong, the rest of the scenario is read
    /// with four, the fewest that can cope with a traitor.
    fn participants(&mut self) -> u32 {
        if let Some(n) = self.optional_int("n") {
            return n as u32;
        }
        if self.errors.iter().all(|error| error.key != "n") {
            self.refuse("n", self.settings.allowed("n"));
        }
        self.settings.put("n", ParamValue::Int(4));
        4
    }

    /// The ids of the faulty: as listed, or as many as were asked for.
    fn faulty(&mut self, n: u32, seed: u64) -> Vec<NodeId> {
        for (key, other) in [("t", "bad"), ("t_pm", "bad"), ("t_pm", "t")] {
            if self.has(key) && self.has(other) {
                self.refuse(key, Allowed::Either { one: key, other });
            }
        }
        if self.ids("bad").is_some_and(|ids| ids.iter().any(|&id| id >= n)) {
            self.refuse("bad", Allowed::IdsUpTo { max: n - 1 });
        }
        if self.optional_int("t").is_some_and(|t| t > u64::from(n)) {
            let allowed = ParamType::IntOr { min: 0, max: n.into(), word: "random" };
            self.refuse("t", Allowed::Type(allowed));
        }
        if let Some(ids) = self.ids("bad") {
            return ids;
        }
        let share = self.optional_int("t_pm").map(|pm| u64::from(n) * pm / 1_000);
        let count = match self.settings.get("t") {
            Some(ParamValue::Int(t)) => t,
            Some(_) => below(u64::from(n), draw(seed, Purpose::Traitors, &[])),
            None => share.unwrap_or(0),
        };
        match Pick::named(self.word("pick")) {
            Pick::Last => (n - count as u32..n).collect(),
            Pick::Random => random_ids(n, count as usize, seed),
        }
    }

    /// The values of single messages of the faulty.
    fn script(
        &mut self,
        (protocol, config): (&dyn Protocol, &Config),
        n: u32,
        faulty: Faulty,
    ) -> Script {
        let Some(ParamValue::Script(lies)) = self.settings.get("say") else {
            return Script::new();
        };
        let lie_error = |lie: &Lie| protocol.lie_error(lie, n, config);
        script_of(&lies, lie_error, faulty).unwrap_or_else(|(got, allowed)| {
            self.refuse_value("say", &got, allowed);
            Script::new()
        })
    }

    fn network(&mut self, n: u32) -> Network {
        self.at_most("miss", (0, n), "n");
        Network {
            messengers: self
                .settings
                .word("messengers")
                .filter(|&it| it != "none")
                .map(Messengers::named),
            delay: self.int("delay"),
            jitter_pm: self.int("jitter_pm"),
            loss_pm: self.int("loss_pm"),
            miss: self.optional_int("miss").unwrap_or(0) as u32,
            timeout: self.optional_int("timeout"),
        }
    }

    fn names(&mut self, nodes: u32) -> Vec<String> {
        if self.settings.strings("names").len() > nodes as usize {
            self.refuse("names", Allowed::Entries { max: nodes as usize });
        }
        self.settings.strings("names")
    }
}

/// Who is faulty at the start, and the interventions that make others faulty.
type Faulty<'a> = (&'a [NodeId], &'a [Intervention]);

/// A script as a table. The first lie that is not possible is returned with what would be allowed.
fn script_of(
    lies: &[Lie],
    lie_error: impl Fn(&Lie) -> Option<Allowed>,
    (bad, interventions): Faulty,
) -> Result<Script, (String, Allowed)> {
    if lies.len() > LIES_MAX {
        return Err((lies.len().to_string(), Allowed::Entries { max: LIES_MAX }));
    }
    let mut script = Script::new();
    for lie in lies {
        let sender = lie.key.sender();
        let changes_side = interventions
            .iter()
            .any(|one| matches!(one, Intervention::At(_, Action::Turn(id)) if *id == sender));
        let loyal = bad.binary_search(&sender).is_err() && !changes_side;
        let error = lie_error(lie).or(loyal.then_some(Allowed::OfTheFaulty { sender }));
        error.map_or(Ok(()), |allowed| Err((script::text(lie), allowed)))?;
        if script.insert((lie.key, lie.to), lie.says).is_some() {
            return Err((script::text(lie), Allowed::Once));
        }
    }
    Ok(script)
}
