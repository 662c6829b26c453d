//! The scenario: everything that determines a run, read from one line of text.
//!
//! Each value is checked by the table of parameters, then all of them together. A [`Scenario`] that
//! was read without an error is valid.

use super::cost::{Cost, limit};
use super::monitor::PropertyInfo;
use super::{Algorithm, Capabilities, Config, Participants, Protocol};
use crate::{PARAMS, named};
use bivouac_scenario::schedule::Limits;
use bivouac_scenario::{
    ATTACK, Allowed, Alphabet, InputError, Lie, Notice, ParamReader, ParamValue, RETREAT, Settings,
    Source, TEXT_MAX, ValueName, ValueTable, choice, random_ids, repaired,
};
use bivouac_sim::adversary::{Adversary, Behaviour, Script};
use bivouac_sim::engine::{
    Engine, FaultSource, Faults, Instance, Nodes, Observer, Supervisor, World,
};
use bivouac_sim::network::topology::{self, Graph};
use bivouac_sim::network::{Channels, Network, NetworkConfig};
use bivouac_sim::node::Node;
use bivouac_sim::omissions::Omissions;
use bivouac_sim::schedule::ScheduleEntry;
use bivouac_sim::trace::{Record, Trace};
use bivouac_sim::{NO_PROPOSAL, NodeId, Round, Tick, VALUES_MAX, Value};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

/// A valid scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// How many participants: generals with their commander (id 0), or peers.
    pub n: u32,
    /// How many clients, whose ids come after the peers'.
    pub clients: u32,
    /// The ids of the faulty, ascending.
    pub faulty: Vec<NodeId>,
    /// What the faulty send.
    pub adversary_config: AdversaryConfig,
    /// Its protocol.
    pub protocol: &'static dyn Protocol,
    /// The parameters of the protocol.
    pub(crate) config: Config,
    /// How many values there are to agree about.
    pub values: u8,
    /// What they are, unless they are letters or orders.
    pub domain: Option<Arc<ValueTable>>,
    /// What each participant and client holds at the start; empty where the protocol has no inputs.
    pub inputs: Vec<Value>,
    /// How messages travel.
    pub network: Channels,
    /// The network between peers, where the protocol has one.
    pub network_config: Option<NetworkConfig>,
    /// Who can reach whom.
    pub graph: Graph,
    /// How many peers a client is linked to at most.
    pub client_links: u32,
    /// The seed of a random graph.
    pub topo_seed: u64,
    /// The seed of all other randomness.
    pub seed: u64,
    /// What a reader does to the run while it goes, by row.
    pub schedule: Vec<ScheduleEntry>,
    /// What adds entries to the schedule during the run. No text has one: a checker sets it.
    pub fault_source: Option<SourceFactory>,
    /// The moment at which the page opens the run.
    pub at: Option<Tick>,
    /// The title of the run.
    pub title: Option<String>,
    /// The names of the participants and clients.
    pub names: Vec<String>,
    /// The digest that the run is expected to have, or its beginning.
    pub expected_digest: Option<String>,
    /// The values that its text gives.
    pub settings: Settings,
}

/// Makes the source of faults for a run.
#[derive(Clone)]
pub struct SourceFactory(pub Arc<dyn Fn() -> Box<dyn FaultSource> + Send + Sync>);

impl fmt::Debug for SourceFactory {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("SourceFactory")
    }
}

impl PartialEq for SourceFactory {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for SourceFactory {}

/// What the faulty send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdversaryConfig {
    /// The strategy of all of them.
    pub strategy: Strategy,
    /// The values of single messages. They take precedence over the strategy.
    pub script: Script,
}

/// The result of reading a text. If there are errors, the wrong keys of the scenario have their
/// defaults.
#[derive(Clone, Debug)]
pub struct Reading {
    /// The scenario of the valid part; `None` if not even the algorithm is known.
    pub scenario: Option<Scenario>,
    /// What is wrong.
    pub errors: Vec<InputError>,
    /// Notices about the scenario.
    pub notices: Vec<Notice>,
}

impl Reading {
    /// How many errors there are. A wrong checksum counts as one.
    fn error_count(&self) -> usize {
        self.errors.len() + self.notices.iter().filter(|notice| **notice == Notice::Cut).count()
    }
}

impl Scenario {
    /// Reads a text. Never panics and never allocates more than a small multiple of its length. If
    /// a chat program has damaged the end of a link, it is repaired, with a notice.
    pub fn read(text: &str, source: Source) -> Reading {
        let text = text.trim_ascii();
        let reading = Self::read_as_it_is(text, source);
        if reading.error_count() == 0 || text.len() > TEXT_MAX {
            return reading;
        }
        let Some(repaired) = repaired(text) else { return reading };
        let mut again = Self::read_as_it_is(&repaired, source);
        if again.error_count() >= reading.error_count() {
            return reading;
        }
        again.notices.insert(0, Notice::Repaired);
        again
    }

    fn read_as_it_is(text: &str, source: Source) -> Reading {
        let (mut errors, mut notices) = (Vec::new(), Vec::new());
        let settings = Settings::parse(&PARAMS, text, source, &mut errors, &mut notices);
        let scenario = settings.map(|mut settings| {
            let errors = &mut errors;
            named(settings.algorithm())
                .normalize(&mut ParamReader { settings: &mut settings, errors });
            scenario(settings, errors)
        });
        Reading { scenario, errors, notices }
    }

    /// The valid scenario in a text, or all that is wrong with it.
    ///
    /// # Errors
    /// Every error of the text.
    pub fn parse(text: &str) -> Result<Self, Vec<InputError>> {
        let reading = Self::read(text, Source::File);
        match reading.scenario {
            Some(scenario) if reading.errors.is_empty() => Ok(scenario),
            _ => Err(reading.errors),
        }
    }

    /// The scenario of the same text with another seed; `None` if that is not valid.
    pub fn with_seed(&self, seed: u64) -> Option<Self> {
        with_seed(self, seed)
    }

    /// The number of a key, given or by default.
    pub(crate) fn number(&self, key: &str) -> Option<u64> {
        self.settings.int(key)
    }

    /// The same scenario with another number; `None` if that is not valid.
    pub(crate) fn with_number(&self, key: &'static str, number: u64) -> Option<Self> {
        with_number(self, key, number)
    }

    /// The canonical text: the table's order, defaults omitted.
    pub fn text(&self) -> String {
        self.settings.canonical()
    }

    /// All keys that have a value, with the value as text: given, by default, or derived from
    /// others.
    pub fn values_by_key(&self) -> BTreeMap<&'static str, String> {
        let value = |key: &'static str| {
            let given = self.settings.get(key).map(|setting| setting.text());
            Some((key, given.or_else(|| self.derived(key))?))
        };
        self.settings.params().filter_map(|param| value(param.key)).collect()
    }

    /// The value of a key as it follows from others. Built-in algorithms have a usual fault model,
    /// but that of a program is never guessed.
    pub fn derived(&self, key: &str) -> Option<String> {
        let is_program = self.protocol.algorithm().capabilities.editable;
        self.protocol.derived(self, key).or_else(|| match (key, &self.graph) {
            ("links", Graph::RandomEdges { links }) => Some(links.to_string()),
            ("topo_seed", _) => Some(self.topo_seed.to_string()),
            ("faults", _) if !is_program => Some("byzantine".into()),
            ("timing", _) if !is_program => Some("sync".into()),
            _ => None,
        })
    }

    /// The properties of its run.
    pub fn properties(&self) -> Vec<PropertyInfo> {
        self.protocol.properties(self)
    }

    /// The keys that the text gave.
    pub fn given(&self) -> Vec<&'static str> {
        self.settings.keys()
    }

    /// Whether the text gave only keys that are known.
    pub(crate) fn gives_only(&self, known: impl Fn(&str) -> bool) -> bool {
        self.settings.given().all(known)
    }

    /// The algorithm's name in the text.
    pub fn algorithm_name(&self) -> &'static str {
        self.settings.algorithm()
    }

    /// The names of its values in reports, by number.
    pub fn value_names(&self) -> Vec<ValueName> {
        match &self.domain {
            Some(domain) => domain.names(),
            None => {
                (0..self.values).map(|index| self.alphabet().name(Value(index)).into()).collect()
            }
        }
    }

    /// The name of a value, given the names of a run's values.
    pub fn value_name(&self, names: &[ValueName], value: Value) -> ValueName {
        let name = names.get(usize::from(value.0)).cloned();
        name.unwrap_or_else(|| self.alphabet().name(value).into())
    }

    /// How its text calls values.
    pub fn alphabet(&self) -> Alphabet {
        self.protocol.algorithm().alphabet
    }

    /// What kind of run it makes.
    pub fn capabilities(&self) -> Capabilities {
        self.protocol.capabilities(self)
    }

    /// The parameters of its protocol, by their type.
    ///
    /// # Panics
    /// If the protocol has parameters of another type.
    pub fn config<T: 'static>(&self) -> &T {
        self.config.get().expect("a protocol is asked only about its own scenarios")
    }

    /// How many nodes there are: participants and clients.
    pub fn nodes(&self) -> u32 {
        self.n + self.clients
    }

    /// Whether a node is loyal, at the start.
    pub fn is_honest(&self, node: NodeId) -> bool {
        self.faulty.binary_search(&node).is_err()
    }

    /// The participants that are not faulty.
    pub(crate) fn correct_nodes(&self) -> impl Iterator<Item = NodeId> {
        (0..self.n).filter(|&node| self.is_honest(node))
    }

    /// The same scenario with more faulty participants.
    #[must_use]
    pub(crate) fn with_faulty(&self, more: &[NodeId]) -> Self {
        let mut scenario = self.clone();
        scenario.faulty.extend(more.iter().filter(|&&node| node < self.n));
        scenario.faulty.sort_unstable();
        scenario.faulty.dedup();
        scenario
    }

    /// The participants that its interventions would make faulty.
    pub(crate) fn made_faulty(&self) -> Vec<NodeId> {
        let made_faulty = self.schedule.iter().filter_map(ScheduleEntry::makes_faulty);
        made_faulty.filter(|&node| node < self.n).collect()
    }
}

/// A graph that takes more random draws than this is not examined: it would take longer than the
/// whole rest of a preview.
const DRAWS_MAX: u64 = 10_000;

choice! {
    /// What faulty nodes send. All of them follow one strategy.
    Strategy {
        /// What the protocol says, as a loyal node would.
        Honest = "honest",
        /// Always RETREAT.
        Retreat = "retreat",
        /// Always ATTACK.
        Attack = "attack",
        /// The next value after the true one; of two values, the other.
        Flip = "flip",
        /// The truth to receivers with an even id, the next value to the others.
        Alternate = "alternate",
        /// ATTACK or `a` to receivers with an even id, RETREAT or `b` to the others.
        Split = "split",
        /// A random value: generals draw one for each message, voters one for each round.
        Random = "random",
        /// A random value for each receiver and round.
        Equivocate = "equivocate",
        /// One random value for the whole run, the same to all.
        Same = "same",
        /// One random value for the whole run in phase 1, one for each round in phase 2.
        Cell = "cell",
        /// The truth, until the node crashes while it sends.
        Crash = "crash",
        /// Nothing.
        Silent = "silent",
        /// What the script says, and the truth where it says nothing.
        Scripted = "scripted",
        /// Payments that it passes on: half of the copies as they are, half with a changed content.
        Tamper = "tamper",
        /// The truth, but it sends nobody the blocks that it makes.
        Withhold = "withhold",
        /// Two blocks in place of one, each to half of its peers.
        TwoBlocks = "two_blocks",
        /// Blocks without payments.
        Censor = "censor",
        /// A secret chain, which it publishes once that is longer than the public one.
        Private = "private",
        /// Blocks only once others have found one, too.
        Selfish = "selfish",
    }
}

/// Builds the scenario of some settings. What is wrong with it goes to `errors`.
pub fn scenario(mut settings: Settings, errors: &mut Vec<InputError>) -> Scenario {
    let protocol = named(settings.algorithm());
    let mut reader = ParamReader { settings: &mut settings, errors };
    let n = reader.participants();
    let clients = reader.optional_int("clients").unwrap_or(0) as u32;
    let seed = reader.int("seed");
    let faulty = reader.faulty(n, seed);
    let config = protocol.configure(&mut reader, &Participants { n, faulty: &faulty, seed });
    let Algorithm { alphabet, capabilities, .. } = *protocol.algorithm();
    let (domain, inputs) =
        capabilities.editable.then(|| reader.program_values(n, seed)).flatten().unzip();
    let letters = reader.optional_int("values").unwrap_or(2) as u8;
    let values = domain.as_ref().map_or(letters, ValueTable::count);
    let inputs = inputs.unwrap_or_else(|| reader.inputs(n, clients, values, seed));
    // A program gives the further indices to the values that it computes.
    let last = Value(if capabilities.editable { values } else { VALUES_MAX } - 1);
    let lie_error = &|lie: &Lie| match lie.says {
        Some(value) if value > last && value != NO_PROPOSAL => {
            Some(Allowed::ValuesUpTo { last: alphabet.name(last) })
        }
        _ => protocol.lie_error(lie, n, &config),
    };
    let (nodes, proposals) = (n + clients, capabilities.proposals);
    let schedule = reader.schedule(&Limits { alphabet, proposals, lie_error, n, nodes, values });
    let script = reader.script(lie_error, (&faulty, &schedule));
    let strategy = reader.optional_word("adv").map_or(Strategy::Honest, Strategy::named);
    let adversary_config = AdversaryConfig { strategy, script };
    let graph = reader.graph(n);
    let network = reader.network(n);
    let network_config = reader.network_config(n, n + clients, seed);
    let client_links = reader.optional_int("ties").unwrap_or(1) as u32;
    reader.check_model(n);
    let names = reader.names(n + clients);
    Scenario {
        n,
        clients,
        faulty,
        adversary_config,
        protocol,
        config,
        values,
        domain: domain.map(Arc::new),
        inputs,
        network,
        network_config,
        client_links,
        graph,
        topo_seed: settings.int("topo_seed").unwrap_or(seed),
        seed,
        schedule,
        fault_source: None,
        at: settings.int("at"),
        title: settings.string("title"),
        names,
        expected_digest: settings.string("d"),
        settings,
    }
}

/// The same scenario with another seed; `None` if that is not valid.
pub fn with_seed(first: &Scenario, seed: u64) -> Option<Scenario> {
    let mut settings = first.settings.clone();
    settings.put("seed", ParamValue::Int(seed));
    if depends_little_on_seed(first, &settings) {
        return Some(reseeded(first, settings, seed));
    }
    valid(settings)
}

/// The same scenario with another number for a key; `None` if that is not valid.
pub(crate) fn with_number(first: &Scenario, key: &'static str, number: u64) -> Option<Scenario> {
    let param = PARAMS.find(key, first.settings.algorithm())?;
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
    let untouched = first.adversary_config.script.is_empty() && first.schedule.is_empty();
    counted && untouched && first.inputs.is_empty() && first.network_config.is_none()
}

/// The same scenario with another seed, without reading all values again: a sweep does this for
/// each run.
fn reseeded(first: &Scenario, mut settings: Settings, seed: u64) -> Scenario {
    let mut again = first.clone();
    if !settings.has("bad") && settings.word("pick") == Some("random") {
        again.faulty = random_ids(first.n, first.faulty.len(), seed);
    }
    let participants = Participants { n: first.n, faulty: &again.faulty, seed };
    let mut reader = ParamReader { settings: &mut settings, errors: &mut Vec::new() };
    again.config = first.protocol.configure(&mut reader, &participants);
    again.seed = seed;
    again.topo_seed = settings.int("topo_seed").unwrap_or(seed);
    again.settings = settings;
    again
}

/// The parts of the engine that a scenario describes.
impl Scenario {
    /// A run of one instance. Its first messages are in the queue.
    pub fn engine<N: Node + 'static>(
        &self,
        instance: Instance,
        nodes: Vec<N>,
        record: Record,
    ) -> Box<Engine<Nodes<N>>> {
        self.supervised_engine(instance, nodes, record, None)
    }

    /// The same, perhaps with a supervisor.
    pub(crate) fn supervised_engine<N: Node + 'static>(
        &self,
        instance: Instance,
        nodes: Vec<N>,
        record: Record,
        supervisor: Option<Box<dyn Supervisor>>,
    ) -> Box<Engine<Nodes<N>>> {
        let cost = Cost::of(self);
        let capacity = cost.messages.filter(|_| cost.exact).unwrap_or(0) as usize;
        let trace = Trace::new(record, self.nodes()).with_capacity(capacity);
        let faults = Faults::new(self.schedule.clone(), self.faulty.clone(), self.omissions());
        let world = World::new(self.network(), faults, trace, limit(self) as u32);
        let source = self.fault_source.as_ref().map(|factory| factory.0());
        Engine::new(world.with_hooks(source, supervisor), instance, nodes, self.network.timeout)
    }

    /// An instance with its adversary and its seed.
    pub fn instance(&self) -> Instance {
        Instance::new(self.adversary(), self.seed)
    }

    /// The network at the start.
    pub fn network(&self) -> Network {
        Network::new(&self.network, self.network_config.as_ref(), (self.n, self.nodes()), self.seed)
    }

    /// Its random losses, its partition and its downtimes.
    pub fn omissions(&self) -> Omissions {
        Omissions::new(&self.network, self.network_config.as_ref(), self.n, &self.faulty, self.seed)
    }

    /// What chooses the messages of its faulty nodes.
    pub fn adversary(&self) -> Adversary {
        let faulty = (0..self.nodes()).map(|node| !self.is_honest(node)).collect();
        let AdversaryConfig { strategy, script } = self.adversary_config.clone();
        Adversary::new(faulty, strategy.behaviour(self.alphabet()), script, self.values, self.seed)
    }

    /// An observer that looks every `round_ticks`, until all honest nodes hold one value.
    pub fn observer(&self, round_ticks: Tick, rounds: Round) -> Observer {
        Observer::new(self.correct_nodes().collect(), &self.inputs, round_ticks, rounds)
    }

    /// The neighbours of each peer and client.
    pub fn neighbours(&self) -> topology::Neighbours {
        topology::neighbours(&self.graph, self.n, (self.clients, self.client_links), self.topo_seed)
    }

    /// The connected components of the peers. `None` if the graph is complete or too large.
    pub fn groups(&self) -> Option<Vec<Vec<NodeId>>> {
        let is_small = topology::draws(&self.graph, self.n, self.clients) <= DRAWS_MAX;
        (self.graph != Graph::Complete && is_small)
            .then(|| topology::groups(&self.neighbours(), self.n))
    }
}

impl Strategy {
    /// What the strategy does to messages.
    fn behaviour(self, alphabet: Alphabet) -> Behaviour {
        let orders = alphabet == Alphabet::Orders;
        match self {
            // Miners carry out their strategies themselves.
            Self::Honest
            | Self::Scripted
            | Self::Withhold
            | Self::TwoBlocks
            | Self::Censor
            | Self::Private
            | Self::Selfish => Behaviour::Honest,
            Self::Retreat => Behaviour::Constant(RETREAT),
            Self::Attack => Behaviour::Constant(ATTACK),
            Self::Split if orders => Behaviour::Split(ATTACK, RETREAT),
            Self::Split => Behaviour::Split(Value(0), Value(1)),
            Self::Random if !orders => Behaviour::Random,
            Self::Random | Self::Equivocate => Behaviour::Equivocate,
            Self::Flip => Behaviour::Flip,
            Self::Alternate => Behaviour::Alternate,
            Self::Same => Behaviour::Same,
            Self::Cell => Behaviour::Cell,
            Self::Crash => Behaviour::Crash,
            Self::Silent => Behaviour::Silent,
            Self::Tamper => Behaviour::Tamper,
        }
    }
}
