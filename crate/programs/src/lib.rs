//! Runs algorithms that are written in a subset of Python, either by the user or as part of the
//! library.
//!
//! Each node runs its own copy of the program. The program can do what any node can do, so
//! messages, lies, crashes and networks work as in the other algorithms. The user chooses the
//! problem that the program must solve, such as consensus (Fischer, Lynch, Paterson 1985).
//!
//! Settings are taken from a program's text only through its first line (`# bivouac: …`). What a
//! program defines comes from its syntax tree, and what it reads is observed while it runs. The few
//! exceptions, such as whether it calls `silent`, are the methods of [`ProgramConfig`].
//!
//! Each module may use only those above it in this table, which `tests/core/architecture.rs`
//! enforces.
//!
//! | module | what it holds |
//! |---|---|
//! | `value_table` | the values that programs agree on, by their index in the engine |
//! | `parser` | the Python in the text of a scenario, and its errors |
//! | `messages` | the messages of programs, and signatures |
//! | `commands` | the history of commands, linearizability, and logs |
//! | `python_properties` | invariants, measures and specifications that are written in Python |
//! | `config` | the parameters |
//! | `node` | the node that runs the program, and the functions of `me` |
//! | `clients` | the senders of commands |
//! | `properties` | the properties of each problem, and the judge of a run |
//! | `run` | all of these in one engine |
//!
//! In this example, each of two nodes prints its id and decides its own input:
//!
//! ```
//! use bivouac_programs::{OWN_PROGRAM, Output, Parser};
//! use bivouac_protocol::monitor::Verdict;
//! use bivouac_protocol::{Registry, run::Run};
//! use std::sync::LazyLock;
//!
//! static REGISTRY: LazyLock<Registry> =
//!     LazyLock::new(|| Registry::new(&[&OWN_PROGRAM], &[], Some(&Parser)));
//!
//! let program = "def start(me):\n    print(me.id)\n    me.decide(me.input)\n";
//! let text = format!("alg=program&n=2&inputs=a,b&py={}", bivouac_scenario::escape(program));
//! let report = Run::start_from_text(&REGISTRY, &text).unwrap().finish().report();
//! assert_eq!(report.verdict["agreement"], Verdict::Violated);
//! assert_eq!(Output::in_report(&report).unwrap().printed[1].text, "1");
//! ```

mod clients;
mod commands;
mod config;
mod messages;
mod node;
mod parser;
mod properties;
mod python_properties;
mod run;
mod value_table;

pub use clients::log_client::LOG_COMMANDS;
pub use commands::encoding::COMMAND_CLASS;
pub use commands::history::Command;
pub use commands::{linearizability, store};
pub use config::params::PROGRAM_MAX;
pub use config::{ProgramConfig, Stop, value_table};
pub use messages::fault_text::write_fields;
pub use messages::message::MessageContent;
pub use node::output::{Output, Printed, ProgramExtension};
pub use node::recorder::{HandlerCall, ProgramCall, Variable};
pub use parser::{Parser, problem_of};
pub use properties::judge::{USUAL_DELAYS, grace_period};
pub use run::handler_calls::{CallHistory, last_call, record_call_history};
pub use run::{LastHandler, last_handler};
pub use value_table::{SHUFFLED_KEYWORD, ValueTable};

use bivouac_protocol::cost::Cost;
use bivouac_protocol::monitor::{PropertyInfo, property_infos};
use bivouac_protocol::theorem::{Assumption, Condition, RunFaults, Theorem};
use bivouac_protocol::{
    Algorithm, Config, Family, Members, Protocol, ProtocolHeader, ProtocolPreview, Scenario,
    SimulatedRun, Speed,
};
use bivouac_scenario::model::ProblemKind;
use bivouac_scenario::params::{Fallback, Param};
use bivouac_scenario::{Alphabet, Extension, ParamReader, ValueName, escape};
use bivouac_sim::Value;
use bivouac_sim::trace::{Record, RoundSpan, Trace};
use config::params;
use properties::problems::problem_properties;
use python_properties::module::PROGRAM_KEY;
use serde::Serialize;

/// The [`Protocol`] for an algorithm written in Python: either the user's own program or one from
/// the library.
pub struct InPython {
    /// The static description of the algorithm, including its name and title.
    pub algorithm: &'static Algorithm,
    /// Defaults that this algorithm overrides, as `(key, value)`.
    defaults: &'static [(&'static str, &'static str)],
    /// The program that runs unless the scenario has one.
    pub text: &'static str,
}

/// The protocol `alg=program`, which runs the user's own program from the key `py`.
pub static OWN_PROGRAM: InPython =
    InPython { algorithm: &ALGORITHM, defaults: &[], text: params::DEFAULT_PROGRAM };

/// One algorithm for each folder of `crate/programs/library`. `build.rs` writes the list.
#[allow(clippy::unreadable_literal, reason = "the list is generated")]
pub static LIBRARY: &[InPython] = include!(concat!(env!("OUT_DIR"), "/library.rs"));

const ALGORITHM: Algorithm = Algorithm {
    name: "program",
    alphabet: Alphabet::Letters,
    family: Family::Programs,
    has_program: true,
    proposals: true,
    tolerance: Some("f"),
    strategies: &params::STRATEGIES,
    speed: Speed::Medium,
    title: None,
    event_kinds: &[],
    measures: &[],
};

/// The description of a library program that the page shows with the UI of the generals. Its values
/// are `r` and `a`, as in OM(m).
const OF_GENERALS: Algorithm =
    Algorithm { family: Family::Generals, proposals: false, ..ALGORITHM };

/// Which optional handlers the program defines, so that the page can offer the matching actions.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Handlers {
    /// Whether the program defines `wake`, and so can use timers.
    pub wake: bool,
    /// Whether the program defines `request`, and so accepts client commands.
    pub request: bool,
}

/// What a program adds to the header of an encoded trace.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProgramHeader {
    /// The optional handlers of the nodes' program.
    pub program: Handlers,
}

/// The fields that a Python program adds to the description of a scenario that is computed before
/// it is run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ProgramPreview {
    /// The functions that are never called: they are neither handlers nor properties, and no code
    /// refers to them. This often indicates a misspelt handler.
    pub uncalled: Vec<String>,
    /// Whether the program reads `me.f`, so that its runs can depend on the setting `f`.
    pub reads_f: bool,
    /// The name and the current value of each constant that a scenario can override.
    pub constants: Vec<(String, String)>,
}

impl Protocol for InPython {
    fn algorithm(&self) -> &'static Algorithm {
        self.algorithm
    }

    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo> {
        property_infos(problem_properties(scenario))
    }

    fn params(&self) -> Vec<Param> {
        let mut params = params::params();
        for &(key, value) in self.defaults {
            let param = params.iter_mut().find(|param| param.key == key);
            let param =
                param.unwrap_or_else(|| panic!("{}: {key} takes no default", self.algorithm.name));
            param.default = Fallback::Value(value);
        }
        params
    }

    /// If the scenario replaces a library algorithm's program with a different one, switches the
    /// algorithm to `program`. An unchanged copy of the program is dropped from the text.
    fn normalize(&self, reader: &mut ParamReader) {
        match self.algorithm.title.and_then(|_| reader.settings.string(PROGRAM_KEY)) {
            Some(text) if text == self.text => reader.settings.remove(PROGRAM_KEY),
            Some(_) => {
                // If the scenario has a deadline, do not keep the library algorithm's default time
                // limit.
                let has_deadline = reader.settings.has("deadline") && !reader.settings.has("until");
                reader.settings.change_algorithm(ALGORITHM.name);
                if has_deadline {
                    reader.settings.remove("until");
                }
            }
            None => {}
        }
    }

    fn configure(&self, reader: &mut ParamReader, members: &Members) -> Config {
        params::configure(reader, members, self.text)
    }

    fn named_values_and_inputs(&self, config: &Config) -> Option<(Vec<ValueName>, Vec<Value>)> {
        let (table, inputs) = config.get::<ProgramConfig>()?.values.as_deref()?;
        Some((table.names(), inputs.clone()))
    }

    fn adjust_scenario(&self, scenario: &mut Scenario) {
        let module = scenario.config::<ProgramConfig>().properties.iter();
        let measures = module.flat_map(|it| &it.measures);
        scenario.extra_measures = measures.map(|name| name.clone().into()).collect();
        scenario.network.fifo = scenario.config::<ProgramConfig>().is_fifo;
    }

    /// The number of messages is unknown before the program runs. The estimate assumes two rounds.
    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::estimated(Some(2 * scenario.directed_link_count()))
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn SimulatedRun> {
        Box::new(run::ProgramRun::begin(scenario, record))
    }

    fn preview(&self, scenario: &Scenario) -> ProtocolPreview {
        let config: &ProgramConfig = scenario.config();
        let uncalled = config.uncalled_functions();
        let constants = config.program.named_constants();
        let constants = constants.map(|(name, value)| (name.into(), value.to_string())).collect();
        let reads_f = config.mentions_f();
        let extension = Extension::new(ProgramPreview { uncalled, reads_f, constants });
        ProtocolPreview { extension, ..Default::default() }
    }

    fn header(&self, scenario: &Scenario, trace: &Trace) -> ProtocolHeader {
        let program = &scenario.config::<ProgramConfig>().program;
        let handlers =
            Handlers { wake: program.defines("wake"), request: program.defines("request") };
        ProtocolHeader {
            rounds: round_spans(scenario, trace),
            extension: Extension::new(ProgramHeader { program: handlers }),
            ..Default::default()
        }
    }

    fn theorem(&self) -> Option<Theorem> {
        Some(Theorem { conditions: theorem_conditions, broken_assumptions })
    }

    fn derived_default(&self, scenario: &Scenario, key: &str) -> Option<String> {
        let config: &ProgramConfig = scenario.config();
        match key {
            "f" => Some(config.f.to_string()),
            "problem" => Some(ProblemKind::NAMES[config.problem as usize].into()),
            "requests" => Some(if config.has_log_client { "on" } else { "off" }.into()),
            "clients" => Some(config.workload.as_ref()?.clients.to_string()),
            "commands" => Some(config.workload.as_ref()?.commands.to_string()),
            "retry" => Some(if config.workload.as_ref()?.retries { "on" } else { "off" }.into()),
            "operations" => {
                let kinds = config.workload.as_ref()?.operations.as_ref()?.iter();
                let names: Vec<_> =
                    kinds.map(|&it| store::OperationKind::NAMES[it as usize]).collect();
                Some(names.join(","))
            }
            PROGRAM_KEY => Some(escape(&config.text)),
            _ => None,
        }
    }
}

fn theorem_conditions(scenario: &Scenario) -> Vec<Condition> {
    let f = u64::from(scenario.config::<ProgramConfig>().f);
    vec![Condition::at_least("f>=faulty", f, scenario.faulty.len() as u64)]
}

/// The only known assumption of a program is that at most `f` nodes are faulty, and only if it
/// reads `me.f`.
fn broken_assumptions(scenario: &Scenario, _: &Trace, faults: &RunFaults) -> Vec<Extension> {
    let config: &ProgramConfig = scenario.config();
    let f = config.f;
    let count = faults.count();
    let is_broken = count > f && config.mentions_f();
    Vec::from_iter(is_broken.then(|| Extension::new(Assumption::FewFaulty { f, faulty: count })))
}

/// The time span of each round. Empty for a program that does not use rounds.
fn round_spans(scenario: &Scenario, trace: &Trace) -> Vec<RoundSpan> {
    if scenario.config::<ProgramConfig>().stop != Stop::Agreed && !trace.has_rounds() {
        Vec::new()
    } else if scenario.family() == Family::Generals {
        trace.relay_round_spans()
    } else {
        trace
            .node_round_spans(scenario.derived_default("problem").is_none_or(|it| it != "generals"))
    }
}
