//! The parameters of an algorithm that a reader writes, and its text.

use crate::python::{GIVEN, PropertyModule, WORDS, is_eventual};
use bivouac_interpreter::{Arguments, Data, Handler, MILLION_STEPS, Program};
use bivouac_protocol::{Config, Members};
use bivouac_scenario::model::{self, ProblemKind};
use bivouac_scenario::params::Fallback::{Derived, Nothing, Value};
use bivouac_scenario::params::Role::{Algorithm, Code, Network};
use bivouac_scenario::params::groups::{GRAPH_DETAILS, SHARES, SIZE_AND_LIMITS, graph, strategy};
use bivouac_scenario::params::{NODES_OR_NONE, Param, choice, param};
use bivouac_scenario::{Allowed, InputError, ParamReader, ParamType, choice};
use bivouac_sim::{NodeId, Round, Tick};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The key of the program's text.
pub(crate) const KEY: &str = "py";

/// The functions of a program that nodes call.
const HANDLERS: &[Handler] = &[
    ("start", &["me"]),
    ("receive", &["me", "message"]),
    ("wake", &["me", "name"]),
    ("end_round", &["me", "round"]),
];
const RARE_HANDLERS: &[Handler] =
    &[("recover", &["me"]), ("request", &["me", "command"]), ("show", &["me"])];

/// The parameters.
#[derive(Clone, Debug)]
pub struct ProgramConfig {
    /// The text of the program.
    pub text: String,
    /// What was read from it.
    pub(crate) program: Arc<Program>,
    /// How many faulty nodes the program is told to tolerate.
    pub f: u32,
    /// The most rounds whose end nodes are told.
    pub rounds: Round,
    /// What it must achieve.
    pub problem: ProblemKind,
    /// Whether what its nodes commit is judged.
    pub(crate) has_log: bool,
    /// Whether a client repeats its requests until they are committed.
    pub has_client: bool,
    /// The time that it has to terminate after the network has stabilised.
    pub deadline: Option<Tick>,
    /// Whether the scenario allows signatures, if it says so.
    pub signatures: Option<bool>,
    /// When the run ends.
    pub stop: Stop,
    /// What nodes have on their disks at the start, by id.
    pub(crate) disks: BTreeMap<NodeId, Data>,
    /// The properties in Python, if there are any.
    pub(crate) properties: Option<Arc<PropertyModule>>,
    /// The most steps of a run, in millions.
    pub(crate) steps_max: u32,
    /// Which calls of the program are recorded. This does not change the run.
    pub(crate) watched: Option<super::watch::Watched>,
}

/// The program that runs where none is given: a majority in one round. Links without a program
/// count on it, so it never changes.
pub(crate) const FIRST: &str = include_str!("first.py");

/// What was read follows from the text.
impl PartialEq for ProgramConfig {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
            && self.f == other.f
            && self.rounds == other.rounds
            && self.problem == other.problem
            && self.has_client == other.has_client
            && self.deadline == other.deadline
            && self.signatures == other.signatures
            && self.stop == other.stop
            && self.disks == other.disks
            && self.properties == other.properties
            && self.steps_max == other.steps_max
    }
}

impl ProgramConfig {
    /// The names of the functions that nobody calls.
    pub(crate) fn uncalled(&self) -> Vec<String> {
        let is_handler = |name: &str| HANDLERS.iter().chain(RARE_HANDLERS).any(|it| it.0 == name);
        let is_property = |name: &str| WORDS.iter().any(|word| name.starts_with(word));
        let unused = self.program.unused_functions();
        unused.filter(|name| !is_handler(name) && !is_property(name)).map(String::from).collect()
    }

    /// Whether its nodes are told when a round ends.
    pub fn has_rounds(&self) -> bool {
        self.program.defines("end_round")
    }

    /// Whether it may ask which nodes were silent in a round.
    pub fn detects_silence(&self) -> bool {
        self.program.attributes().contains("silent")
    }

    /// Whether a function in Python must hold eventually.
    pub(crate) fn has_eventually(&self) -> bool {
        self.properties.iter().flat_map(|it| &it.names).any(|name| is_eventual(name))
    }

    /// Whether the run goes on when all have decided.
    pub(crate) fn goes_on(&self) -> bool {
        self.deadline.is_some() || self.has_eventually()
    }
}

choice! {
    /// When a run ends.
    Stop {
        /// When all honest nodes have decided.
        Decided = "decided",
        /// When nothing is left to do.
        Quiet = "quiet",
        /// When an observer sees that all honest nodes hold one value. Rounds have a fixed length.
        Agreed = "agreed",
    }
}

/// What faulty nodes may do.
const STRATEGIES: &[&str] =
    &["honest", "same", "random", "equivocate", "flip", "split", "crash", "silent"];

#[rustfmt::skip]
const PARAMS: &[Param] = &[
    param("values", Algorithm, ParamType::CountOrLiterals, Value("2")).unit("values"),
    param("inputs", Algorithm, ParamType::Literals, Nothing),
    SHARES,
    param("f", Algorithm, NODES_OR_NONE, Derived("t")).unit("faulty").prominent(),
    param("stop", Algorithm, choice(Stop::NAMES), Value("decided")),
    strategy(STRATEGIES, "random"),
    param("messengers", Network, choice(&["none", "own", "each"]), Value("none"))
        .needs(&[("problem", &["generals"])]),
    param("disk", Algorithm, ParamType::Text { max: 4_096 }, Nothing),
    param(KEY, Code, ParamType::Program { max: 32_768 }, Nothing).guesses(&["program", "code"]),
    graph("complete"),
];

/// All parameters.
pub(crate) fn params() -> Vec<Param> {
    [PARAMS, SIZE_AND_LIMITS, GRAPH_DETAILS, model::PROGRAM_PARAMS].concat()
}

/// Reads the parameters, and the program, which is `text` unless the scenario has one.
pub(crate) fn configure(reader: &mut ParamReader, members: &Members, text: &str) -> Config {
    let Members { n, faulty, .. } = *members;
    reader.at_most("f", 0, n - 1, "n - 1");
    let text = reader.settings.string(KEY).unwrap_or_else(|| text.into());
    let (text, program) = program(reader, text);
    let problem = problem(reader, &text);
    let stop = if problem == ProblemKind::Generals {
        if reader.settings.has("stop") {
            reader.refuse("stop", Allowed::Either { one: "stop", other: "problem=generals" });
        }
        Stop::Quiet
    } else {
        reader.only_with("messengers", &["problem=generals".into()]);
        Stop::named(reader.word("stop"))
    };
    let (key, properties) = match reader.settings.string(GIVEN) {
        Some(text) => (GIVEN, PropertyModule::given(&text)),
        None => (KEY, PropertyModule::own(&text, &program)),
    };
    let properties = properties.map_err(|error| reader.refuse_with(key, error)).ok().flatten();
    let commits = || {
        let attributes = program.attributes();
        attributes.contains("log") && attributes.contains("committed")
    };
    let switch = |key| reader.settings.word(key).map(|word| word == "on");
    Config::new(ProgramConfig {
        problem,
        has_log: problem == ProblemKind::Log || (problem != ProblemKind::Custom && commits()),
        has_client: switch("requests").unwrap_or(problem == ProblemKind::Log),
        signatures: switch("signatures"),
        deadline: reader.settings.time("deadline"),
        stop,
        disks: disks(reader, n),
        properties: properties.map(Arc::new),
        steps_max: reader.settings.int("steps_max").map_or(MILLION_STEPS, |it| it as u32),
        f: reader.settings.int("f").map_or((faulty.len() as u32).min(n - 1), |f| f as u32),
        rounds: reader.int("rounds") as Round,
        watched: None,
        program,
        text,
    })
}

/// The problem of the scenario, or else that of the program's first line, or else consensus. With
/// given properties, somebody else has stated what the program must do.
fn problem(reader: &mut ParamReader, program: &str) -> ProblemKind {
    let stated = model::first_line(program).find_map(|word| word.strip_prefix("problem="));
    match reader.settings.word("problem").or(stated.filter(|_| !reader.settings.has(GIVEN))) {
        Some(word) if ProblemKind::NAMES.contains(&word) => return ProblemKind::named(word),
        Some(word) if reader.errors.iter().all(|error| error.key != "problem") => {
            reader.refuse_value("problem", word, Allowed::one_of(ProblemKind::NAMES, word));
        }
        _ => {}
    }
    ProblemKind::Consensus
}

/// Reads the disks, such as `{0: (1, None, []), 2: 'x'}`.
fn disks(reader: &mut ParamReader, n: u32) -> BTreeMap<NodeId, Data> {
    let Some(text) = reader.settings.string("disk") else { return BTreeMap::new() };
    let disk = |(id, data): &(Data, Data)| {
        let Data::Int(id) = id else { return None };
        Some((u32::try_from(*id).ok().filter(|&id| id < n)?, data.clone()))
    };
    let disks = Arguments::parse(&text).and_then(|given| match (&*given.values, &*given.named) {
        ([Data::Dict(pairs)], []) => pairs.iter().map(disk).collect(),
        _ => None,
    });
    disks.unwrap_or_else(|| {
        reader.refuse_value("disk", &text, Allowed::Disks { max: n - 1 });
        BTreeMap::new()
    })
}

/// The text of the program, with what was read from it. What is wrong becomes an error, and the
/// first program takes its place.
fn program(reader: &mut ParamReader, text: String) -> (String, Arc<Program>) {
    match Program::with_handlers(&text, HANDLERS, RARE_HANDLERS) {
        Ok(program) => (text, program.into()),
        Err(error) => {
            reader.refuse_with(KEY, InputError::of_program(KEY, &text, error));
            let first = Program::parse(FIRST).expect("the first program is valid");
            (FIRST.into(), first.into())
        }
    }
}
