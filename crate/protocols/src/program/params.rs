//! The parameters of an algorithm that a reader writes, and its text.

use super::given::GivenProperties;
use super::properties::{EVENTUALLY, INVARIANT};
use super::reachable::words_reached;
use crate::neighbours::ROUNDS_OF_VOTES;
use crate::protocol::{Config, Participants};
use bivouac_interpreter::{Arguments, Data, Handler, MILLION_STEPS, Program};
use bivouac_scenario::model::{self, ProblemKind};
use bivouac_scenario::params::Fallback::{Derived, Nothing, Value};
use bivouac_scenario::params::Group::{Algorithm, Generals, Network};
use bivouac_scenario::params::groups::{ANY_GRAPH, SHARES};
use bivouac_scenario::params::{NODES_OR_NONE, Param, SOME_TICKS, choice, param};
use bivouac_scenario::{Allowed, InputError, ParamReader, ParamType, Topology, choice};
use bivouac_sim::{NodeId, Round};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The key of the program's text.
pub(super) const KEY: &str = "py";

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
    pub(super) program: Arc<Program>,
    /// Its properties read only fields with these names. `None` if they may read any.
    pub(super) property_words: Option<Arc<BTreeSet<String>>>,
    /// How many faulty nodes the program is told to tolerate.
    pub f: u32,
    /// The most rounds whose end nodes are told.
    pub rounds: Round,
    /// Which decisions are valid.
    pub promise: Promise,
    /// When the run ends.
    pub end: End,
    /// What nodes have on their disks at the start, by id.
    pub(super) disks: BTreeMap<NodeId, Data>,
    /// The properties that count in place of the program's own.
    pub(super) properties: Option<Arc<GivenProperties>>,
    /// The most steps of a run, in millions.
    pub(super) steps_max: u32,
    /// Which calls of the program are recorded. This does not change the run.
    pub(super) watched: Option<super::watch::Watched>,
}

/// The program that runs where none is given: a majority in one round. Links without a program
/// count on it, so it never changes.
pub(super) const FIRST: &str = include_str!("first.py");

/// What was read follows from the text.
impl PartialEq for ProgramConfig {
    fn eq(&self, other: &Self) -> bool {
        let key = |config: &Self| (config.f, config.rounds, config.promise, config.end);
        (&self.text, &self.disks, key(self)) == (&other.text, &other.disks, key(other))
            && (&self.properties, self.steps_max) == (&other.properties, other.steps_max)
    }
}

choice! {
    /// Which decisions are valid.
    Promise {
        /// The value that all loyal nodes start with, if they start with one.
        Unanimous = "unanimous",
        /// The value that node 0 starts with, if it is loyal.
        Sender = "sender",
        /// The same, but node 0 is a commander: only he has an input, and only the others have to
        /// decide (Lamport, Shostak, Pease 1982, IC1 and IC2).
        Order = "order",
        /// Not the first value, if a loyal node starts with another one.
        Commit = "commit",
        /// Any value, also one that the program computes.
        Any = "any",
    }
}

choice! {
    /// When a run ends.
    End {
        /// When all loyal nodes have decided.
        Decided = "decided",
        /// When nothing is left to do.
        Quiet = "quiet",
        /// When an observer sees that all loyal nodes hold one value. Rounds have a fixed length.
        Agreed = "agreed",
    }
}

/// What faulty nodes may do.
const STRATEGIES: &[&str] =
    &["honest", "same", "random", "equivocate", "flip", "split", "crash", "silent", "scripted"];

#[rustfmt::skip]
const PARAMS: &[Param] = &[
    param("values", Algorithm, ParamType::Int { min: 2, max: 8 }, Value("2")).unit("values"),
    param("domain", Algorithm, ParamType::Literals, Nothing),
    param("inputs", Generals, ParamType::Literals, Nothing),
    SHARES,
    param("f", Algorithm, NODES_OR_NONE, Derived("t")).unit("faulty"),
    param("promise", Algorithm, choice(Promise::NAMES), Value("unanimous")),
    param("end", Algorithm, choice(End::NAMES), Value("decided"))
        .needs(&[("promise", &["unanimous", "sender", "commit", "any"])]),
    param("adv", Generals, choice(STRATEGIES), Value("random")),
    param("messengers", Network, choice(&["none", "own", "each"]), Value("none"))
        .needs(&[("promise", &["order"])]),
    param("timeout", Network, SOME_TICKS, Nothing).unit("ticks"),
    param("disk", Algorithm, ParamType::Text { max: 4_096 }, Nothing),
    PROGRAM,
];

/// The program's text.
pub(super) const PROGRAM: Param =
    param(KEY, Algorithm, ParamType::Program { max: 32_768 }, Nothing);

/// Everybody reaches everybody, unless the scenario says otherwise.
const GRAPH: &[Param] = &[param("topo", Network, choice(Topology::NAMES), Value("complete"))];

/// All parameters.
pub(super) fn params() -> Vec<Param> {
    let other_graphs = ANY_GRAPH.iter().filter(|param| param.key != "topo").copied();
    [PARAMS, ROUNDS_OF_VOTES, GRAPH, model::PROGRAM_PARAMS]
        .concat()
        .into_iter()
        .chain(other_graphs)
        .collect()
}

/// Reads the parameters, and the program, which is `text` unless the scenario has one.
pub(super) fn configure(
    reader: &mut ParamReader,
    participants: &Participants,
    text: &str,
) -> Config {
    let promise = match reader.optional_word("problem").map(ProblemKind::named) {
        None => Promise::named(reader.word("promise")),
        Some(ProblemKind::Consensus) => Promise::Unanimous,
        Some(ProblemKind::Broadcast | ProblemKind::ReliableBroadcast) => Promise::Sender,
        Some(ProblemKind::Generals) => Promise::Order,
        Some(ProblemKind::Commit) => Promise::Commit,
        Some(_) => Promise::Any,
    };
    let end = if promise == Promise::Order {
        let others = ["promise=unanimous", "promise=sender", "promise=commit", "promise=any"];
        reader.only_with("end", &others.map(Into::into));
        End::Quiet
    } else {
        reader.only_with("messengers", &["promise=order".into()]);
        End::named(reader.word("end"))
    };
    let config = ProgramConfig {
        promise,
        end,
        disks: disks(reader, participants.n),
        properties: GivenProperties::read(reader),
        steps_max: reader.optional_int("steps_max").map_or(MILLION_STEPS, |it| it as u32),
        ..basic(reader, participants, text, "f", "rounds")
    };
    if reader.states_model() {
        check_model(reader, &config);
    }
    Config::new(config)
}

/// Refuses a fault model that cannot judge this program.
fn check_model(reader: &mut ParamReader, config: &ProgramConfig) {
    if config.end == End::Agreed {
        reader.only_with("faults", &["end=decided".into()]);
    } else if reader.has("timeout") {
        let faults = reader.word("faults");
        reader.refuse_value("faults", faults, Allowed::Either { one: "faults", other: "timeout" });
    } else if reader.word("timing") == "async" && config.program.defines("end_round") {
        // In place of a wrong program there is the first one, which the reader has not asked for.
        if reader.errors.iter().any(|error| error.key == KEY) {
            reader.remove("timing");
        } else {
            reader.refuse_value("timing", "async", Allowed::Synchronous);
        }
    }
}

/// Reads the disks, such as `{0: (1, None, []), 2: 'x'}`.
fn disks(reader: &mut ParamReader, n: u32) -> BTreeMap<NodeId, Data> {
    let Some(text) = reader.text("disk") else { return BTreeMap::new() };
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

/// Reads the program and the two numbers that it always needs. The rest has its default.
pub(super) fn basic(
    reader: &mut ParamReader,
    participants: &Participants,
    text: &str,
    f_key: &'static str,
    rounds_key: &str,
) -> ProgramConfig {
    let Participants { n, faulty, .. } = *participants;
    reader.at_most(f_key, (0, n - 1), "n - 1");
    let f = reader.optional_int(f_key).map(|f| f as u32);
    let text = reader.text(KEY).unwrap_or_else(|| text.into());
    let (text, program) = program(reader, text);
    ProgramConfig {
        program,
        watched: None,
        property_words: words_reached(&text, [INVARIANT, EVENTUALLY]).map(Arc::new),
        text,
        f: f.unwrap_or((faulty.len() as u32).min(n - 1)),
        rounds: reader.int(rounds_key) as Round,
        promise: Promise::Unanimous,
        end: End::Decided,
        disks: BTreeMap::new(),
        properties: None,
        steps_max: MILLION_STEPS,
    }
}

/// The text of the program, with what was read from it. What is wrong becomes an error, and the
/// first program takes its place.
fn program(reader: &mut ParamReader, text: String) -> (String, Arc<Program>) {
    match Program::with_handlers(&text, HANDLERS, RARE_HANDLERS) {
        Ok(program) => (text, program.into()),
        Err(fault) => {
            reader.refuse_with(KEY, InputError::of_program(KEY, &text, fault));
            let first = Program::parse(FIRST).expect("the first program is valid");
            (FIRST.into(), first.into())
        }
    }
}
