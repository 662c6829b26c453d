//! The scenario: everything that determines a run, read from one line of text.
//!
//! Each value is checked by the table of parameters, then all of them together. A [`Scenario`] that
//! was read without an error is valid.

mod allowed;
mod choices;
pub mod cost;
mod error;
mod intervals;
mod interventions;
mod labels;
mod network_config;
mod notice;
mod packed;
mod param_reader;
mod param_types;
pub mod params;
pub(crate) mod preview;
mod rules;
mod script;
mod settings;
mod text;
pub mod unicode;

pub use crate::simulation::schedule::{Action, Intervention, MessageFault, MessageId};
pub use allowed::Allowed;
pub(crate) use choices::choice;
pub use choices::{Location, Messengers, Offline, Pick, Strategy, Topology, Validation};
pub use error::{InputError, Reason, SCENARIO};
pub(crate) use interventions::text as intervention_text;
pub use network_config::{
    Bandwidth, COURSE_PLACES, COURSE_TRIPS, Downtime, NetworkConfig, Normal, Partition, Places,
    RoundTrip,
};
pub use notice::Notice;
pub(crate) use param_reader::ParamReader;
pub use param_types::ParamType;
pub use script::Lie;
pub(crate) use script::{step_lie_error, text as script_text, vote_lie_error};
pub use text::{Source, TEXT_MAX, checksum, escape};

use crate::protocol::{Config, Protocol, RunTraits};
use crate::simulation::message_key::MessageKey;
use crate::terms::{Alphabet, NodeId, Tick, Value};
use settings::Settings;
use std::collections::BTreeMap;

/// A valid scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// How many participants: generals with their commander (id 0), or peers.
    pub n: u32,
    /// How many clients, whose ids come after the peers'.
    pub clients: u32,
    /// The ids of the faulty, ascending.
    pub bad: Vec<NodeId>,
    /// What the faulty send.
    pub adversary_config: AdversaryConfig,
    pub(crate) protocol: &'static dyn Protocol,
    /// The parameters of the protocol.
    pub(crate) config: Config,
    /// How many values there are to agree about.
    pub values: u8,
    /// What each participant and client holds at the start; empty where the protocol has no inputs.
    pub inputs: Vec<Value>,
    /// How messages travel.
    pub network: Network,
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
    pub interventions: Vec<Intervention>,
    /// The moment at which the page opens the run.
    pub at: Option<Tick>,
    /// The title of the run.
    pub title: Option<String>,
    /// The names of the participants and clients.
    pub names: Vec<String>,
    /// The digest that the run is expected to have, or its beginning.
    pub expected_digest: Option<String>,
    settings: Settings,
}

/// The values of single messages, by key and receiver; `None` stands for silence.
pub type Script = BTreeMap<(MessageKey, NodeId), Option<Value>>;

/// What the faulty send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdversaryConfig {
    /// The strategy of all of them.
    pub strategy: Strategy,
    /// The values of single messages. They take precedence over the strategy.
    pub script: Script,
}

/// How messages travel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Network {
    /// Who carries them between the camps of generals; `None` for peers, whose messages need
    /// nobody.
    pub messengers: Option<Messengers>,
    /// How long a message takes, in ticks. Camps lie on a circle, and this is the time for the way
    /// across it.
    pub delay: Tick,
    /// How much a message may be faster or slower, per mille.
    pub jitter_pm: u64,
    /// The probability that a message is lost, per mille.
    pub loss_pm: u64,
    /// How many messages of a phase never reach a receiver.
    pub miss: u32,
    /// The tick at which everybody stops waiting, if there is one.
    pub timeout: Option<Tick>,
}

/// Who can reach whom.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Graph {
    /// Everybody reaches everybody.
    Complete,
    /// A circle.
    Ring,
    /// Rows and columns.
    Grid,
    /// Node 0 in the middle.
    Star,
    /// Each pair with the same probability.
    ErdosRenyi {
        /// The probability, per million.
        p_ppm: u64,
    },
    /// A number of random pairs.
    RandomEdges {
        /// How many.
        links: u64,
    },
    /// A circle with shortcuts.
    WattsStrogatz {
        /// How many neighbours.
        degree: u32,
        /// The probability that an edge becomes a shortcut, per mille.
        rewire_pm: u64,
    },
    /// New nodes prefer those with many links.
    BarabasiAlbert {
        /// How many links a new node makes.
        attach: u32,
    },
    /// The same number of random neighbours for all.
    Regular {
        /// How many.
        degree: u32,
    },
    /// As listed.
    Listed(Vec<(NodeId, NodeId)>),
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
        let Some(repaired) = text::repaired(text) else { return reading };
        let mut again = Self::read_as_it_is(&repaired, source);
        if again.error_count() >= reading.error_count() {
            return reading;
        }
        again.notices.insert(0, Notice::Mended);
        again
    }

    fn read_as_it_is(text: &str, source: Source) -> Reading {
        let (mut errors, mut notices) = (Vec::new(), Vec::new());
        let mut pairs = text::split(text, &mut errors);
        if errors.iter().any(InputError::refuses_all) {
            return Reading { scenario: None, errors, notices };
        }
        // Early links have `e`, a version of the rules. It only counts for their checksum.
        let rules = pairs.iter().position(|(key, _)| *key == "e").map(|at| pairs.remove(at).1);
        let unpacked = packed::take(&mut pairs, &mut errors);
        if let Some(inner) = &unpacked {
            pairs.extend(packed::pairs(inner, &mut errors));
        } else if packed::hides_all(&pairs, &errors) {
            return Reading { scenario: None, errors, notices };
        }
        if source == Source::Link && pairs.iter().all(|(key, _)| *key != "v") {
            errors.push(InputError::value("v", "", Allowed::First));
        }
        let settings = Settings::read(&pairs, &mut errors, &mut notices);
        if errors.iter().any(InputError::refuses_all) {
            return Reading { scenario: None, errors, notices };
        }
        if settings.as_ref().is_some_and(|settings| !settings.checksum_fits(rules)) {
            notices.push(Notice::Cut);
        }
        let scenario = settings.map(|mut settings| {
            let errors = &mut errors;
            settings.protocol().normalize(&mut ParamReader { settings: &mut settings, errors });
            rules::scenario(settings, errors)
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
    pub(crate) fn with_seed(&self, seed: u64) -> Option<Self> {
        rules::with_seed(self, seed)
    }

    /// The number of a key, given or by default.
    pub(crate) fn number(&self, key: &str) -> Option<u64> {
        self.settings.int(key)
    }

    /// The same scenario with another number; `None` if that is not valid.
    pub(crate) fn with_number(&self, key: &'static str, number: u64) -> Option<Self> {
        rules::with_number(self, key, number)
    }

    /// The canonical text: the table's order, defaults omitted.
    pub fn text(&self) -> String {
        self.settings.canonical()
    }

    /// The canonical text without these keys.
    pub(crate) fn text_without(&self, keys: &[&str]) -> String {
        let text = self.text();
        let stays = |pair: &&str| !keys.contains(&pair.split('=').next().unwrap_or_default());
        text.split('&').filter(stays).collect::<Vec<_>>().join("&")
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

    fn derived(&self, key: &str) -> Option<String> {
        match (key, &self.graph) {
            ("links", Graph::RandomEdges { links }) => Some(links.to_string()),
            ("topo_seed", _) => Some(self.topo_seed.to_string()),
            _ => self.protocol.derived(self, key),
        }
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

    /// The names of its values.
    pub fn alphabet(&self) -> Alphabet {
        self.protocol.algorithm().alphabet
    }

    /// What kind of run it makes.
    pub fn traits(&self) -> RunTraits {
        self.protocol.traits(self)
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
    pub fn loyal(&self, node: NodeId) -> bool {
        self.bad.binary_search(&node).is_err()
    }

    /// The same scenario with more faulty participants.
    #[must_use]
    pub(crate) fn with_faulty(&self, more: &[NodeId]) -> Self {
        let mut scenario = self.clone();
        scenario.bad.extend(more.iter().filter(|&&node| node < self.n));
        scenario.bad.sort_unstable();
        scenario.bad.dedup();
        scenario
    }

    /// Its interventions as the text has them.
    pub(crate) fn interventions_text(&self) -> String {
        self.settings.get("do").map_or_else(String::new, |setting| setting.text())
    }

    /// The participants that its interventions would make faulty.
    pub(crate) fn made_faulty(&self) -> Vec<NodeId> {
        let made_faulty = self.interventions.iter().filter_map(Intervention::makes_faulty);
        made_faulty.filter(|&node| node < self.n).collect()
    }
}
