//! An algorithm in a subset of Python: one that a reader writes, or one of the library.
//!
//! Each node runs its own copy of the program. The program can do what any node can do, so
//! messages, lies, crashes and networks work as in the other algorithms. The reader chooses the
//! promise that the program must keep: the validity of consensus (Fischer, Lynch, Paterson 1985),
//! of a broadcast, of a commander's order, or of an atomic commit.

mod content;
mod given;
mod host;
mod node;
mod params;
mod payment_votes;
mod properties;
mod reachable;
mod reads;
mod run;
mod show;
mod signatures;
pub mod steps;
mod table;
mod watch;

pub use content::{Content, write_fields};
pub use params::{End, ProgramConfig, Promise};
pub(crate) use payment_votes::normalize_then;
pub use table::Table;

use crate::protocol::cost::Cost;
use crate::protocol::properties::{Condition, Validity, decided_among, deciders};
use crate::protocol::scenario::Strategy;
use crate::protocol::{
    Algorithm, AlgorithmStep, Analyses, Capabilities, Config, OF_A_MESSAGE, Participants,
    PaymentVotes, Protocol, ProtocolRun, STEP, Scenario, Speed, ValidDecision,
};
use bivouac_interpreter::Arguments;
use bivouac_scenario::model::DEADLINE_DELAYS;
use bivouac_scenario::params::{Fallback, Param};
use bivouac_scenario::{Allowed, Alphabet, Lie, ParamReader, escape, step_lie_error};
use bivouac_sim::schedule::{Action, MessageFault, ScheduleEntry};
use bivouac_sim::trace::{EventKind, Record};
use bivouac_sim::{NodeId, Value};
use payment_votes::Votes;

/// An algorithm in Python.
pub(super) struct InPython {
    algorithm: &'static Algorithm,
    /// Its English title, if it belongs to the library.
    title: Option<&'static str>,
    /// The keys whose defaults differ from those of a reader's program.
    defaults: &'static [(&'static str, &'static str)],
    /// The program that runs unless the scenario has one.
    text: &'static str,
    /// How it decides about payments after gossip, if it can.
    votes: Option<&'static Votes>,
}

/// The algorithm that a reader writes.
pub(super) static OWN_PROGRAM: InPython = InPython {
    algorithm: &ALGORITHM,
    title: None,
    defaults: &[],
    text: params::FIRST,
    votes: Some(&Votes::Own),
};

/// One algorithm for each folder of `www/programs`. `build.rs` writes the list.
#[allow(clippy::unreadable_literal, reason = "the list is generated")]
pub(super) static LIBRARY: &[InPython] = include!(concat!(env!("OUT_DIR"), "/library.rs"));

const STEPS: &[AlgorithmStep] = &[
    AlgorithmStep { name: "tell", kinds: OF_A_MESSAGE, ..STEP },
    AlgorithmStep {
        name: "choose",
        kinds: &[EventKind::HOLD, EventKind::TOSS],
        rounds: (1, u16::MAX),
        weight: 4,
        ..STEP
    },
    AlgorithmStep { name: "stop", kinds: &[EventKind::DECIDE], weight: 9, ..STEP },
];

const ALGORITHM: Algorithm = Algorithm {
    name: "program",
    settings: &["n", "f", "adv", "promise", "seed"],
    alphabet: Alphabet::Letters,
    capabilities: Capabilities {
        votes: true,
        editable: true,
        proposals: true,
        valid: ValidDecision::Unanimous,
        ..Capabilities::NONE
    },
    tolerance: Some("f"),
    speed: Speed::Medium,
    steps: STEPS,
    analyses: CALLS,
};

/// A program whose nodes are shown as generals. Its values are `r` and `a`, as those of OM(m).
const OF_GENERALS: Algorithm = Algorithm {
    capabilities: Capabilities { commander: true, editable: true, ..Capabilities::NONE },
    ..ALGORITHM
};

/// What a program did at a moment. The program may follow gossip.
pub(super) const CALLS: Analyses =
    Analyses { program_call: Some(watch::last_call), ..Analyses::NONE };

/// The node whose value the others must decide, if the promise is `sender` or `order`.
const SENDER: NodeId = 0;
/// The value that a single node can forbid, if the promise is `commit`.
const COMMIT: Value = Value(0);

/// Whether faulty nodes only crash. Until then they tell the truth, so their values count, too.
fn nobody_lies(scenario: &Scenario) -> bool {
    let adversary = &scenario.adversary_config;
    // The strategy applies only to the faulty nodes of `t`, `t_pm` or `bad`.
    let is_set = |key| scenario.settings.has(key) && scenario.settings.int(key) != Some(0);
    (matches!(adversary.strategy, Strategy::Honest | Strategy::Crash | Strategy::Scripted)
        || !["t", "t_pm", "bad"].into_iter().any(is_set))
        && adversary.script.values().all(Option::is_none)
        && !scenario.schedule.iter().any(ScheduleEntry::is_lie)
}

/// Whether a fault gives a message a value as a literal, which the scenario need not have.
fn sets_literal_value(entry: &ScheduleEntry) -> bool {
    let (ScheduleEntry::At(_, Action::Inject(.., fields))
    | ScheduleEntry::On(_, MessageFault::Alter(_, fields))) = entry
    else {
        return false;
    };
    Arguments::parse(fields)
        .is_some_and(|given| given.named.iter().any(|(name, _)| name == "value"))
}

/// Whether the values are letters, and a correct node decided something else that no fault sent.
/// That is probably a mistake, such as `'A'` for `'a'`.
fn decides_unknown_value(scenario: &Scenario, decisions: &[Option<Value>]) -> bool {
    let mut decided = deciders(scenario).filter_map(|node| decisions[node as usize]);
    scenario.domain.is_none()
        && decided.any(|value| value.0 >= scenario.values)
        && !scenario.schedule.iter().any(sets_literal_value)
}

impl Protocol for InPython {
    fn algorithm(&self) -> &'static Algorithm {
        self.algorithm
    }

    fn library_title(&self) -> Option<&'static str> {
        self.title
    }

    fn monitored_properties(&self, scenario: &Scenario) -> Vec<String> {
        properties::names(scenario)
    }

    fn params(&self) -> Vec<Param> {
        let mut params = params::params();
        for &(key, value) in self.defaults {
            let param = params.iter_mut().find(|param| param.key == key);
            let param = param.unwrap_or_else(|| panic!("{}: {key} takes no default", self.name()));
            param.default = Fallback::Value(value);
        }
        params
    }

    /// With another program, an algorithm of the library becomes the reader's own.
    fn normalize(&self, reader: &mut ParamReader) {
        match self.title.and_then(|_| reader.text(params::KEY)) {
            Some(text) if text == self.text => reader.remove(params::KEY),
            Some(_) => {
                // A run with a fault model has a deadline in place of a default time limit.
                let has_deadline = reader.has("faults") && !reader.has("timeout");
                reader.change_algorithm(OWN_PROGRAM.name());
                if has_deadline {
                    reader.remove("timeout");
                }
            }
            None => {}
        }
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        params::configure(reader, participants, self.text)
    }

    /// The number of messages is unknown before the program runs. The estimate assumes two rounds.
    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::about(Some(2 * scenario.links()))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        Box::new(run::ProgramRun::begin(scenario, record))
    }

    /// A program may send many messages in a round, so their phases are not limited.
    fn lie_error(&self, lie: &Lie, n: u32, _config: &Config) -> Option<Allowed> {
        step_lie_error(lie, n, true)
    }

    fn validity(&self, scenario: &Scenario, decisions: &[Option<Value>]) -> Validity {
        let inputs = &scenario.inputs;
        let counts = |node: &u32| scenario.is_honest(*node) || nobody_lies(scenario);
        let honest = (0..scenario.n).filter(counts).map(|node| inputs[node as usize]);
        let honest: Vec<Value> = honest.collect();
        match scenario.config::<ProgramConfig>().promise {
            Promise::Any => Validity::Vacuous,
            _ if decides_unknown_value(scenario, decisions) => Validity::Violated,
            Promise::Sender | Promise::Order if scenario.is_honest(SENDER) => {
                decided_among(scenario, decisions, &inputs[..1])
            }
            Promise::Commit if honest.iter().any(|&input| input != COMMIT) => {
                let others: Vec<Value> = (1..scenario.values).map(Value).collect();
                decided_among(scenario, decisions, &others)
            }
            Promise::Unanimous if honest.windows(2).all(|two| two[0] == two[1]) => {
                decided_among(scenario, decisions, &honest[..honest.len().min(1)])
            }
            _ => Validity::Vacuous,
        }
    }

    /// The model of a program is never guessed. A promise that is stated names the problem.
    fn default_model(&self, scenario: &Scenario) -> &'static [(&'static str, &'static str)] {
        match scenario.config::<ProgramConfig>().promise {
            Promise::Unanimous if scenario.settings.has("promise") => &[("problem", "consensus")],
            Promise::Sender => &[("problem", "broadcast")],
            Promise::Order => &[("problem", "generals")],
            Promise::Commit => &[("problem", "commit")],
            Promise::Unanimous | Promise::Any => &[],
        }
    }

    fn must_decide(&self, scenario: &Scenario, node: NodeId) -> bool {
        let config: &ProgramConfig = scenario.config();
        config.promise != Promise::Order || node != SENDER
    }

    fn capabilities(&self, scenario: &Scenario) -> Capabilities {
        let config: &ProgramConfig = scenario.config();
        let valid = match config.promise {
            Promise::Order => ValidDecision::Order,
            _ => ValidDecision::Unanimous,
        };
        let [timers, requests] = ["wake", "request"].map(|name| config.program.defines(name));
        Capabilities {
            valid,
            timers,
            requests,
            observer: config.end == End::Agreed,
            ..self.algorithm.capabilities
        }
    }

    fn payment_votes(&self) -> Option<&'static dyn PaymentVotes> {
        self.votes.map(|votes| votes as &dyn PaymentVotes)
    }

    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        let f = u64::from(scenario.config::<ProgramConfig>().f);
        vec![Condition::at_least("f>=faulty", f, scenario.faulty.len() as u64)]
    }

    fn derived(&self, scenario: &Scenario, key: &str) -> Option<String> {
        let config: &ProgramConfig = scenario.config();
        match key {
            "f" => Some(config.f.to_string()),
            "deadline" => Some((DEADLINE_DELAYS * scenario.network.delay).to_string()),
            params::KEY => Some(escape(&config.text)),
            _ => None,
        }
    }
}
