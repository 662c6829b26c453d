//! The scenario: everything that determines a run, read from one line of text.
//!
//! Each value is first validated on its own, and then against the other values. A [`Scenario`] that
//! was read without an error is valid.

use crate::cost::Cost;
use crate::cost::MESSAGES_MAX;
use crate::monitor::Name;
use crate::monitor::PropertyInfo;
use crate::{Algorithm, Config, Family, Members, Protocol, Registry, churn};
use bivouac_scenario::python::Python;
use bivouac_scenario::schedule::Limits;
use bivouac_scenario::{
    Alphabet, InputError, Notice, ParamReader, ParamValue, Settings, Source, TEXT_MAX, ValueName,
    random_ids, repair_link, without_double_escapes,
};
use bivouac_sim::byzantine_strategies::{Adversary, Strategy};
use bivouac_sim::engine::{FaultSource, Faults, Observer, Setup};
use bivouac_sim::message_key::MessageKey;
use bivouac_sim::network::topology::{self, Graph};
use bivouac_sim::network::{Neighbourhood, Network, NetworkConfig};
use bivouac_sim::omissions::Omissions;
use bivouac_sim::schedule::ScheduleEntry;
use bivouac_sim::sorting::collect_map;
use bivouac_sim::trace::{Record, Table, Trace};
use bivouac_sim::{NodeId, Round, Tick, Value};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

/// A parsed and validated scenario, which determines a run completely.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// The number of nodes, not counting clients. In OM(m) this includes the commander, who is node
    /// 0.
    pub n: u32,
    /// The ids of the faulty nodes, in ascending order.
    pub faulty: Vec<NodeId>,
    /// How the engine changes the messages of the faulty nodes.
    pub strategy: Strategy,
    /// The registry of protocols with which this scenario was parsed.
    pub registry: &'static Registry,
    /// The algorithm that this scenario runs.
    pub protocol: &'static dyn Protocol,
    /// The protocol's own parameters. Read them with the method [`Scenario::config()`].
    pub config: Config,
    /// How many values there are to agree about.
    pub values: u8,
    /// The names of the values if the protocol supplies them, such as Python literals or the
    /// generals' `values=x,y,z`. `None` if the values have the algorithm's standard names.
    pub named_values: Option<Vec<ValueName>>,
    /// The input value of each node. Empty if the protocol has no inputs.
    pub inputs: Vec<Value>,
    /// The delays, losses and other properties of the network.
    pub network: NetworkConfig,
    /// An optional time limit. Events at this tick or later are not handled.
    pub until: Option<Tick>,
    /// The topology: which nodes are linked.
    pub graph: Graph,
    /// The maximum number of nodes that the client is linked to, or 0 if the graph has no client.
    pub client_links: u32,
    /// The maximum number of messages in the run. Once it is reached, nothing more is sent.
    pub message_limit: u128,
    /// The table that a trace records in full, even if it would not fit into the page's memory. No
    /// key sets this, and it does not affect the run.
    pub whole_table: Option<Table>,
    /// The names of extra numbers that this scenario's reports contain, in addition to the measures
    /// that its algorithm always declares.
    pub extra_measures: Vec<Name>,
    /// The seed of a random graph.
    pub graph_seed: u64,
    /// The seed of all other randomness.
    pub seed: u64,
    /// The fault schedule, sorted.
    pub schedule: Vec<ScheduleEntry>,
    /// Creates the callback that adds faults while the run is in progress. Only the checker sets
    /// this field, and a scenario's text cannot express it.
    pub fault_source: Option<FaultSourceFactory>,
    /// The tick at which the page opens the run.
    pub at: Option<Tick>,
    /// The title of the run.
    pub title: Option<String>,
    /// The names of the nodes.
    pub names: Vec<String>,
    /// The digest that the run is expected to have, or a prefix of it.
    pub expected_digest: Option<String>,
    /// The parsed `key=value` pairs from which this scenario was built.
    pub settings: Settings,
}

/// Creates a fresh [`FaultSource`] for each run of a scenario.
#[derive(Clone)]
pub struct FaultSourceFactory(pub Arc<dyn Fn() -> Box<dyn FaultSource> + Send + Sync>);

impl fmt::Debug for FaultSourceFactory {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("SourceFactory")
    }
}

impl PartialEq for FaultSourceFactory {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for FaultSourceFactory {}

/// The result of parsing a scenario's text. Keys with errors fall back to their defaults, so there
/// can be both a scenario and errors.
#[derive(Clone, Debug)]
pub struct ParseResult {
    /// The scenario that remains after invalid keys are dropped, or `None` if not even the
    /// algorithm is known.
    pub scenario: Option<Scenario>,
    /// Everything that is wrong with the text.
    pub errors: Vec<InputError>,
    /// Warnings that do not prevent the run, such as an unknown key.
    pub notices: Vec<Notice>,
}

impl ParseResult {
    /// How many errors there are. A wrong checksum counts as one.
    fn error_count(&self) -> usize {
        self.errors.len() + usize::from(self.has_wrong_checksum())
    }

    fn has_wrong_checksum(&self) -> bool {
        self.notices.contains(&Notice::Cut)
    }

    /// Whether the only error is an invisible character in a Python program. The user should see
    /// that as a mistake in the program, so it must not be removed as if it were damage to the
    /// link.
    fn has_only_invisible_character(&self, python: Python) -> bool {
        let is_invisible = |error| python.is_some_and(|it| it.is_invisible_character(error));
        self.error_count() == 1 && self.errors.iter().any(is_invisible)
    }
}

impl Scenario {
    /// Parses a scenario's text leniently, returning the valid part together with any errors. A
    /// link that a chat program or mail filter has damaged is repaired, with a notice. This never
    /// panics, and allocates at most a small multiple of the text's length.
    pub fn read(registry: &'static Registry, text: &str, source: Source) -> ParseResult {
        let text = text.trim_ascii();
        let result = Self::read_without_repair(registry, text, source);
        let is_undamaged = result.error_count() == 0
            || result.has_only_invisible_character(registry.params.python);
        if is_undamaged || text.len() > TEXT_MAX {
            return result;
        }
        let read = |text: &str| Self::read_without_repair(registry, text, source);
        let repaired = repair_link(text);
        let mut repaired_result = repaired.as_deref().map_or_else(|| result.clone(), read);
        if repaired_result.has_wrong_checksum() {
            let texts = without_double_escapes(repaired.as_deref().unwrap_or(text));
            let confirmed = texts.iter().map(|text| read(text)).find(|it| !it.has_wrong_checksum());
            repaired_result = confirmed.unwrap_or(repaired_result);
        }
        if repaired_result.error_count() >= result.error_count() {
            return result;
        }
        if repaired_result.scenario.is_some() {
            repaired_result.notices.insert(0, Notice::Repaired);
        }
        repaired_result
    }

    fn read_without_repair(registry: &'static Registry, text: &str, source: Source) -> ParseResult {
        let mut errors = Vec::new();
        let mut notices = Vec::new();
        let settings = Settings::parse(&registry.params, text, source, &mut errors, &mut notices);
        let scenario = settings.map(|mut settings| {
            let errors = &mut errors;
            let protocol = registry.protocol(settings.algorithm());
            protocol.normalize(&mut ParamReader { settings: &mut settings, errors });
            build_scenario(registry, settings, errors)
        });
        ParseResult { scenario, errors, notices }
    }

    /// Parses a scenario's text strictly. Use [`Self::read`] to get the valid part of a text with
    /// errors.
    ///
    /// # Errors
    ///
    /// Every error in the text.
    pub fn parse(registry: &'static Registry, text: &str) -> Result<Self, Vec<InputError>> {
        let result = Self::read(registry, text, Source::File);
        match result.scenario {
            Some(scenario) if result.errors.is_empty() => Ok(scenario),
            _ => Err(result.errors),
        }
    }

    /// Builds a scenario from settings that are already parsed.
    ///
    /// # Errors
    ///
    /// Every conflict between the settings, such as a faulty node that does not exist.
    pub fn of(registry: &'static Registry, settings: Settings) -> Result<Self, Vec<InputError>> {
        let mut errors = Vec::new();
        let scenario = build_scenario(registry, settings, &mut errors);
        if errors.is_empty() { Ok(scenario) } else { Err(errors) }
    }

    /// The scenario of the same text with another seed; `None` if that is not valid.
    pub fn with_seed(&self, seed: u64) -> Option<Self> {
        if is_valid_for_every_seed(self) {
            return Some(reseeded(self.clone(), seed));
        }
        let mut settings = self.settings.clone();
        settings.set("seed", ParamValue::Int(seed));
        Self::of(self.registry, settings).ok()
    }

    /// A copy in which `key` has the value `number`; `None` if that is not valid.
    pub fn with_number(&self, key: &'static str, number: u64) -> Option<Self> {
        let param = self.registry.params.find(key, self.settings.algorithm())?;
        let mut settings = self.settings.clone();
        settings.set(key, param.kind.read(key, &number.to_string(), None).ok()?);
        Self::of(self.registry, settings).ok()
    }

    /// The text of the scenario in its one standard (canonical) form, with keys in a fixed order
    /// and defaults omitted.
    pub fn canonical_text(&self) -> String {
        self.settings.canonical_text()
    }

    /// All keys that have a value, with the value as text: given, by default, or derived from
    /// others.
    pub fn values_by_key(&self) -> BTreeMap<&'static str, String> {
        let value = |key: &'static str| {
            let derived = (!self.settings.has(key)).then(|| self.derived_default(key)).flatten();
            let stated = || self.settings.get(key).map(|setting| setting.to_escaped_text());
            Some((key, derived.or_else(stated)?))
        };
        collect_map(self.settings.params().filter_map(|param| value(param.key)))
    }

    /// The default of `key` as text, if that default is computed from other settings. The fault
    /// model's keys `faults` and `timing` have defaults for built-in algorithms, but none for a
    /// Python program.
    pub fn derived_default(&self, key: &str) -> Option<String> {
        let is_program = self.has_program();
        self.protocol.derived_default(self, key).or_else(|| match key {
            "graph_seed" => Some(self.graph_seed.to_string()),
            "degree" => self.graph.degree().map(|degree| degree.to_string()),
            "faults" if !is_program => Some("byzantine".into()),
            "timing" if !is_program => Some("sync".into()),
            _ => None,
        })
    }

    /// The properties by which a run of this scenario is judged.
    pub fn properties(&self) -> Vec<PropertyInfo> {
        self.protocol.properties(self)
    }

    /// Whether the network loses nothing and the schedule is empty. Only faulty nodes then disturb
    /// the run.
    pub fn is_reliable(&self) -> bool {
        let NetworkConfig { loss, miss, churn, .. } = self.network;
        loss == 0 && miss == 0 && churn.is_none() && self.schedule.is_empty()
    }

    /// The algorithm's name in the text.
    pub fn algorithm_name(&self) -> &'static str {
        self.settings.algorithm()
    }

    /// The name of each value as reports show it, indexed by the value's number.
    pub fn value_names(&self) -> Vec<ValueName> {
        let standard = |index| self.protocol.algorithm().alphabet.name(Value(index)).into();
        self.named_values.clone().unwrap_or_else(|| (0..self.values).map(standard).collect())
    }

    /// Looks up the display name of `value` in `names`. Special values that are not in the list get
    /// their standard name, such as `u` for "no proposal".
    pub fn value_name(&self, names: &[ValueName], value: Value) -> ValueName {
        let name = names.get(usize::from(value.0)).cloned();
        name.unwrap_or_else(|| Alphabet::Letters.name(value).into())
    }

    /// How this scenario names its values: as the generals' orders or as letters.
    pub fn alphabet(&self) -> Alphabet<'_> {
        alphabet_of(self.protocol, self.named_values.as_deref())
    }

    /// The group of algorithms that selects the page's UI for this scenario.
    pub fn family(&self) -> Family {
        self.protocol.algorithm().family
    }

    /// Whether the nodes run a Python program.
    pub fn has_program(&self) -> bool {
        self.protocol.algorithm().has_program
    }

    /// The protocol's own parameters, downcast to their type `T`.
    ///
    /// # Panics
    ///
    /// If the protocol's parameters have another type.
    pub fn config<T: 'static>(&self) -> &T {
        self.config.get().expect("a protocol is asked only about its own scenarios")
    }

    /// How many clients there are. Their ids begin at `n`.
    pub fn client_count(&self) -> u32 {
        self.config.clients.count
    }

    /// How many nodes there are, with clients.
    pub fn node_and_client_count(&self) -> u32 {
        self.n + self.client_count()
    }

    /// Whether `node` is not among the scenario's faulty nodes. The schedule may still corrupt or
    /// crash it.
    pub fn is_honest(&self, node: NodeId) -> bool {
        self.faulty.binary_search(&node).is_err()
    }

    /// Whether some node is faulty at the start, with this seed or, as with `t=random`, another
    /// one.
    pub fn may_have_faulty(&self) -> bool {
        !self.faulty.is_empty() || self.settings.choice("t").is_some()
    }

    /// A [`Notice::Ineffective`] with this `reason` for each of the `keys` that the text sets.
    pub fn ineffective_key_notices(
        &self,
        keys: &[&'static str],
        reason: &'static str,
    ) -> Vec<Notice> {
        let explicit = keys.iter().filter(|key| self.settings.has(key));
        explicit.map(|&key| Notice::Ineffective { key, reason }).collect()
    }

    /// The nodes that are not faulty.
    pub fn correct_nodes(&self) -> impl Iterator<Item = NodeId> {
        (0..self.n).filter(|&node| self.is_honest(node))
    }

    /// A copy in which `nodes` are faulty, too. Ids of clients are ignored.
    #[must_use]
    pub fn with_faulty(&self, nodes: &[NodeId]) -> Self {
        let mut scenario = self.clone();
        scenario.faulty.extend(nodes.iter().filter(|&&node| node < self.n));
        scenario.faulty.sort_unstable();
        scenario.faulty.dedup();
        scenario
    }

    /// The nodes that the schedule crashes, corrupts or restores, assuming that every entry takes
    /// effect.
    pub fn made_faulty(&self) -> Vec<NodeId> {
        let made_faulty = self.schedule.iter().filter_map(ScheduleEntry::makes_faulty);
        made_faulty.filter(|&node| node < self.n).collect()
    }
}

/// The connected components of a network graph are computed only if building the graph takes at
/// most this many random draws or edges. Larger graphs would slow down the validation of a
/// scenario.
const DRAWS_MAX: u64 = 10_000;

/// The schedule calls the generals' values by their names, but a program's values by letters.
fn alphabet_of<'a>(protocol: &dyn Protocol, names: Option<&'a [ValueName]>) -> Alphabet<'a> {
    match (protocol.algorithm().alphabet, names) {
        (Alphabet::Orders(_), Some(names)) => Alphabet::Orders(names),
        (standard, _) => standard,
    }
}

/// Builds a scenario from `settings`. Invalid keys are added to `errors` and fall back to their
/// defaults.
pub fn build_scenario(
    registry: &'static Registry,
    mut settings: Settings,
    errors: &mut Vec<InputError>,
) -> Scenario {
    let protocol = registry.protocol(settings.algorithm());
    let mut reader = ParamReader { settings: &mut settings, errors };
    let n = reader.node_count();
    let seed = reader.int("seed");
    let faulty = reader.read_faulty(n, seed);
    let config = configure(protocol, &mut reader, &Members::new(n, &faulty, seed));
    let Algorithm { proposals, strategies, .. } = *protocol.algorithm();
    let (named_values, inputs) = protocol.named_values_and_inputs(&config).unzip();
    let letters = reader.settings.int("values").unwrap_or(2) as u8;
    let values = named_values.as_ref().map_or(letters, |names| names.len() as u8);
    let inputs = inputs.unwrap_or_else(|| reader.read_inputs(n, values, seed));
    let clients = config.clients;
    let nodes = n + clients.count;
    // A client that is not a node of the network graph can reach every node, and the schedule may
    // not crash it or cut it off.
    let fallible = if clients.links > 0 { nodes } else { n };
    let network = reader.read_network(n, nodes - n, seed);
    let message_error = &|key: &MessageKey, to| protocol.message_error(key, to, n, &config);
    let schedule = reader.read_schedule(&Limits {
        alphabet: alphabet_of(protocol, named_values.as_deref()),
        proposals,
        message_error,
        n,
        nodes,
        fallible,
        values,
    });
    let until = reader.settings.time("until");
    let strategy = reader.settings.choice_value("strategy", strategies).unwrap_or(Strategy::Honest);
    let graph = reader.read_graph(n);
    reader.check_model(n);
    let names = reader.read_names(nodes);
    let mut scenario = Scenario {
        n,
        faulty,
        strategy,
        registry,
        protocol,
        config,
        values,
        named_values,
        inputs,
        network,
        until,
        client_links: clients.links,
        message_limit: MESSAGES_MAX,
        whole_table: None,
        extra_measures: Vec::new(),
        graph,
        graph_seed: settings.int("graph_seed").unwrap_or(seed),
        seed,
        schedule,
        fault_source: None,
        at: settings.time("at"),
        title: settings.string("title"),
        names,
        expected_digest: settings.string("d"),
        settings,
    };
    protocol.adjust_scenario(&mut scenario);
    if let Some(error) = churn::error(&scenario) {
        ParamReader { settings: &mut scenario.settings, errors }.refuse_with("churn", error);
        scenario.network.churn = None;
    }
    scenario
}

/// Whether changing the seed affects only which nodes are faulty, their letters as inputs, and the
/// protocol's own random choices. If true, the scenario is valid with every seed, so `reseeded` can
/// skip validation.
fn is_valid_for_every_seed(scenario: &Scenario) -> bool {
    let has_fixed_count = scenario.settings.choice("t").is_none();
    let has_own_inputs = !scenario.inputs.is_empty() && scenario.named_values.is_some();
    has_fixed_count && !has_own_inputs && scenario.network.regions.is_none()
}

/// Lets `protocol` read its own parameters, and notes whether it used the seed.
fn configure(protocol: &dyn Protocol, reader: &mut ParamReader, members: &Members) -> Config {
    let config = protocol.configure(reader, members);
    Config { depends_on_seed: members.is_seed_used.get(), ..config }
}

/// Gives `scenario` another `seed`. It avoids validating all settings again, which would be slow,
/// because a sweep changes the seed for every run.
fn reseeded(mut scenario: Scenario, seed: u64) -> Scenario {
    let Scenario { n, settings, faulty, inputs, graph_seed, config, protocol, values, .. } =
        &mut scenario;
    settings.set("seed", ParamValue::Int(seed));
    let has_random_faulty = !faulty.is_empty() && settings.choice("faulty").is_some();
    if has_random_faulty {
        *faulty = random_ids(*n, faulty.len(), seed);
    }
    *graph_seed = settings.int("graph_seed").unwrap_or(seed);
    let mut reader = ParamReader { settings, errors: &mut Vec::new() };
    if has_random_faulty || config.depends_on_seed {
        *config = configure(*protocol, &mut reader, &Members::new(*n, faulty, seed));
    }
    if !inputs.is_empty() {
        *inputs = reader.read_inputs(*n, *values, seed);
    }
    Scenario { seed, ..scenario }
}

/// Builds the parts of the engine from a scenario.
impl Scenario {
    /// Builds the engine's [`Setup`] for this scenario. It has no rounds, observer or supervisor; a
    /// protocol that needs them sets those fields.
    pub fn engine_setup(&self, record: Record) -> Setup {
        let cost = Cost::of(self);
        let capacity = cost.messages.filter(|_| cost.exact).unwrap_or(0) as usize;
        let omissions = Omissions::new(&self.network, self.n, &self.faulty, self.seed);
        Setup {
            network: self.build_network(),
            trace: Trace::new(record, self.node_and_client_count())
                .with_capacity(capacity)
                .with_whole_table(self.whole_table),
            faults: Faults::new(self.schedule.clone(), self.faulty.clone(), omissions),
            adversary: self.build_adversary(),
            seed: self.seed,
            limit: self.message_limit as u32,
            until: self.until,
            rounds: 0,
            observer: None,
            source: self.fault_source.as_ref().map(|factory| factory.0()),
            supervisor: None,
            find_miner: None,
        }
    }

    /// Builds the network in its initial state.
    pub fn build_network(&self) -> Network {
        Network::new(&self.network, self.node_and_client_count(), self.seed)
    }

    /// Builds the adversary, which chooses what the faulty nodes send.
    pub fn build_adversary(&self) -> Adversary {
        let faulty = (0..self.node_and_client_count()).map(|node| !self.is_honest(node)).collect();
        Adversary::new(faulty, self.strategy, self.values, self.seed).with_inputs(&self.inputs)
    }

    /// The ticks that a node waits for one exchange of messages: twice the network's `delay`, which
    /// covers any jitter, plus two ticks.
    pub fn slot_ticks(&self) -> Tick {
        2 + 2 * self.network.delay
    }

    /// Creates an observer, which checks the nodes' values every `round_ticks`. It ends the run
    /// when all honest nodes hold the same value, or after `rounds` rounds.
    pub fn build_observer(&self, round_ticks: Tick, rounds: Round) -> Observer {
        Observer::new(self.correct_nodes().collect(), &self.inputs, round_ticks, rounds)
    }

    /// The neighbours of each node and client.
    pub fn neighbours(&self) -> topology::Neighbours {
        topology::adjacency_lists(&self.graph, self.n, self.client_links, self.graph_seed)
    }

    /// Like [`Self::neighbours`], but stores no edges for a complete graph.
    pub fn neighbourhoods(&self) -> Vec<Neighbourhood> {
        topology::neighbourhoods(&self.graph, self.n, self.client_links, self.graph_seed)
    }

    /// The connected components of the graph. Returns `None` if the graph is complete, or too large
    /// to analyse quickly.
    pub fn connected_components(&self) -> Option<Vec<Vec<NodeId>>> {
        let is_small = topology::build_cost(&self.graph, self.n) <= DRAWS_MAX;
        (self.graph != Graph::Complete && is_small)
            .then(|| topology::connected_components(&self.neighbours(), self.n))
    }
}
