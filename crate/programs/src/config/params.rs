//! The parameters of a program, and how they become a [`ProgramConfig`].

use crate::commands::store::OperationKind;
use crate::config::{HANDLERS, ProgramConfig, RARE_HANDLERS, Stop, Workload};
use crate::parser::{Parser, program_error};
use crate::python_properties::module::{PROGRAM_KEY, PropertyModule};
use crate::value_table::program_values;
use bivouac_interpreter::{Arguments, Data, MILLION_STEPS, Program};
use bivouac_protocol::{Clients, Config, Members};
use bivouac_scenario::PROPERTIES_KEY;
use bivouac_scenario::Pairs;
use bivouac_scenario::model::{self, ProblemKind};
use bivouac_scenario::params::Fallback::{Derived, Nothing, Value};
use bivouac_scenario::params::Role::{Algorithm, Code, Model, Network};
use bivouac_scenario::params::groups::{
    GRAPH_DETAILS, SHARES, SIZE_AND_LIMITS, graph_param, strategy_param,
};
use bivouac_scenario::params::{
    DURATION, NODES_OR_NONE, Needs, ON_OFF_CHOICES, Param, choice, choice_names, param,
};
use bivouac_scenario::{Allowed, CONSTANTS_KEY, ParamReader, ParamType, ParamValue};
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::{NodeId, Round};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The program that runs if a scenario gives none: a majority vote in one round. Existing links
/// without a program rely on it, so it must never change.
pub(crate) const DEFAULT_PROGRAM: &str = include_str!("default_program.py");

/// The maximum length of a program, in characters.
pub const PROGRAM_MAX: usize = 32_768;

/// The default number of clients with `problem=store`, and the default number of commands per
/// client.
const STORE_CLIENTS: u32 = 3;
const COMMANDS: u32 = 5;

/// The strategies of Byzantine nodes, by their names in links.
pub(crate) const STRATEGIES: [(&str, Strategy); 8] = [
    ("honest", Strategy::Honest),
    ("same", Strategy::Same),
    ("random", Strategy::Random),
    ("equivocate", Strategy::Equivocate),
    ("flip", Strategy::Flip),
    ("split", Strategy::SPLIT),
    ("crash", Strategy::Crash),
    ("silent", Strategy::Silent),
];

#[rustfmt::skip]
const PARAMS: &[Param] = &[
    param("values", Algorithm, ParamType::CountOrLiterals, Value("2")).unit("values"),
    param("inputs", Algorithm, ParamType::Literals, Nothing),
    SHARES,
    param("f", Algorithm, NODES_OR_NONE, Derived("t")).unit("faulty").prominent(),
    param("stop", Algorithm, choice(Stop::NAMES), Value("decided")),
    strategy_param(&choice_names(&STRATEGIES), "random"),
    param("messengers", Network, choice(&["none", "own", "each"]), Value("none"))
        .needs(&[("problem", &["generals"])]),
    param("disk", Algorithm, ParamType::Text { max: 4_096 }, Nothing),
    param(CONSTANTS_KEY, Algorithm, ParamType::Text { max: 1_024 }, Nothing),
    param(PROGRAM_KEY, Code, ParamType::Program { max: PROGRAM_MAX }, Nothing).with_misnomers(&["program", "code"]),
    graph_param("complete"),
];

/// The maximum number of clients, and of commands per client. Together they limit a history to 128
/// commands, which is all that the linearizability check supports.
const CLIENTS_MAX: u64 = 8;
const COMMANDS_MAX: u64 = 16;
/// The problems that can have clients.
const WITH_CLIENTS: Needs = &[("problem", &["store", "custom"])];

/// The keys of the problem that a program must solve, and of its limits.
const PROBLEM_PARAMS: &[Param] = &[
    param("signatures", Model, choice(ON_OFF_CHOICES), Nothing),
    param("problem", Model, choice(ProblemKind::NAMES), Derived("consensus")).prominent(),
    param("requests", Model, choice(ON_OFF_CHOICES), Derived("problem=log")),
    param("clients", Model, ParamType::Int { min: 1, max: CLIENTS_MAX }, Derived("3"))
        .needs(WITH_CLIENTS),
    param("commands", Model, ParamType::Int { min: 1, max: COMMANDS_MAX }, Derived("5"))
        .needs(WITH_CLIENTS),
    param("operations", Model, ParamType::Labels { max: 24 }, Derived("get,put,append"))
        .needs(&[("problem", &["store"])]),
    param("retry", Model, choice(ON_OFF_CHOICES), Derived("on")).needs(WITH_CLIENTS),
    param("deadline", Model, DURATION, Nothing),
    param("steps_max", Model, ParamType::Int { min: 1, max: MILLION_STEPS as u64 }, Nothing),
    param("properties", Code, ParamType::Program { max: 16_384 }, Nothing),
    param("assignment", Code, ParamType::Text { max: 100_000 }, Nothing),
];

/// All parameters of a Python program's scenario, including the shared groups.
pub(crate) fn params() -> Vec<Param> {
    [PARAMS, SIZE_AND_LIMITS, GRAPH_DETAILS, PROBLEM_PARAMS].concat()
}

/// Validates the settings, parses the program and builds a [`ProgramConfig`]. `text` is the program
/// to use if the scenario has none.
pub(crate) fn configure(reader: &mut ParamReader, members: &Members, text: &str) -> Config {
    let Members { n, faulty, .. } = *members;
    reader.at_most("f", 0, n - 1, "n - 1");
    let text = reader.settings.string(PROGRAM_KEY).unwrap_or_else(|| text.into());
    let (text, program) = read_program_once(reader, text);
    let problem = read_problem(reader, &text);
    let stop = if problem == ProblemKind::Generals {
        if reader.settings.has("stop") {
            reader.reject_value("stop", Allowed::Either { one: "stop", other: "problem=generals" });
        }
        Stop::Quiet
    } else {
        reader.only_with("messengers", &["problem=generals".into()]);
        Stop::from_name(reader.choice("stop"))
    };
    let workload = read_workload(reader, &text, problem);
    let has_custom_clients = workload.is_some() && problem == ProblemKind::Custom;
    let (key, properties) = match reader.settings.string(PROPERTIES_KEY) {
        Some(text) => (PROPERTIES_KEY, PropertyModule::from_scenario(&text, has_custom_clients)),
        None => (PROGRAM_KEY, PropertyModule::from_program(&text, &program, has_custom_clients)),
    };
    let properties = properties.map_err(|error| reader.refuse_with(key, error)).ok().flatten();
    if workload
        .as_ref()
        .is_some_and(|it| !allows_clients(reader, it, &program, properties.as_ref()))
    {
        // The settings for clients conflict with the rest of the scenario. Fall back to a problem
        // without clients, so that what remains is valid.
        reader
            .settings
            .set("problem", ParamValue::Word(ProblemKind::NAMES[ProblemKind::Consensus as usize]));
        return configure(reader, members, &text);
    }
    let is_fifo = is_fifo(reader, &text);
    let switch = |key| reader.settings.choice(key).map(|word| word == "on");
    let clients = Clients { count: workload.as_ref().map_or(0, |it| it.clients), links: 0 };
    let config = ProgramConfig {
        problem,
        workload,
        is_fifo,
        constants: reader.settings.string(CONSTANTS_KEY),
        has_log_client: switch("requests").unwrap_or(problem == ProblemKind::Log),
        signatures: switch("signatures"),
        deadline: reader.settings.time("deadline"),
        stop,
        disks: read_disks(reader, n),
        properties: properties.map(Arc::new),
        steps_max: reader.settings.int("steps_max").map_or(MILLION_STEPS, |it| it as u32),
        f: reader.settings.int("f").map_or((faulty.len() as u32).min(n - 1), |f| f as u32),
        rounds: reader.int("rounds") as Round,
        watched: None,
        program,
        text,
        values: program_values(reader, n, members.seed()).map(Arc::new),
    };
    Config::with_clients(clients, config)
}

/// The value of `key` in the `# bivouac:` line of `program`. That line is ignored if the scenario
/// has the key `properties`, because then someone else has specified what the program must do.
fn in_first_line(reader: &ParamReader, program: &str, key: &str) -> Option<String> {
    if reader.settings.has(PROPERTIES_KEY) {
        return None;
    }
    Pairs::from_first_line(program).get(key).map(String::from)
}

/// The value of `key` in the scenario or, if it has none, in the `# bivouac:` line at the top of
/// `program`.
fn scenario_or_header_value(
    reader: &mut ParamReader,
    program: &str,
    key: &'static str,
) -> Option<ParamValue> {
    if let Some(value) = reader.settings.get(key) {
        return Some(value);
    }
    let text = in_first_line(reader, program, key)?;
    let param = reader.settings.params().find(|param| param.key == key)?;
    match param.kind.read(key, &text, Some(&Parser)) {
        Ok(value) => return Some(value),
        Err(error) if reader.errors.iter().all(|known| known.key != key) => {
            reader.refuse_with(key, error);
        }
        Err(_) => {}
    }
    None
}

/// The problem that the scenario or the program's first line names, or else consensus.
fn read_problem(reader: &mut ParamReader, program: &str) -> ProblemKind {
    match scenario_or_header_value(reader, program, "problem") {
        Some(ParamValue::Word(word)) => ProblemKind::from_name(word),
        _ => ProblemKind::Consensus,
    }
}

/// Whether links are FIFO: `channels=fifo` is set by the scenario or, failing that, by the first
/// line of `program`.
fn is_fifo(reader: &mut ParamReader, program: &str) -> bool {
    let is_in_line = in_first_line(reader, program, "channels").as_deref() == Some(model::FIFO);
    if !reader.settings.has("channels") {
        return is_in_line;
    }
    // Keep `channels` in the scenario's text even if it has its default value. If it were omitted,
    // the program's `# bivouac:` line would take over when that text is parsed again.
    if is_in_line {
        reader.settings.keep_in_canonical_text("channels");
    }
    reader.choice("channels") == model::FIFO
}

/// What the clients do; `None` if there are none.
fn read_workload(
    reader: &mut ParamReader,
    program: &str,
    problem: ProblemKind,
) -> Option<Workload> {
    let mut count = |key| match scenario_or_header_value(reader, program, key) {
        Some(ParamValue::Int(count)) => Some(count as u32),
        _ => None,
    };
    let clients = match problem {
        ProblemKind::Store => count("clients").unwrap_or(STORE_CLIENTS),
        ProblemKind::Custom => count("clients")?,
        _ => {
            refuse_keys_of_clients(reader);
            return None;
        }
    };
    Some(Workload {
        clients,
        commands: count("commands").unwrap_or(COMMANDS),
        retries: scenario_or_header_value(reader, program, "retry")
            != Some(ParamValue::Word("off")),
        operations: (problem == ProblemKind::Store).then(|| read_operations(reader, program)),
    })
}

/// Rejects the keys about clients, for a problem that has no clients. If the scenario sets
/// `problem` explicitly, they are not rejected, and the user gets a warning that they have no
/// effect.
fn refuse_keys_of_clients(reader: &mut ParamReader) {
    if !reader.settings.has("problem") {
        for key in ["clients", "commands", "operations", "retry"] {
            reader.only_with(key, &["problem=store".into()]);
        }
    }
}

/// The store operations that the scenario or the program's first line lists, or else all of them.
/// Their order does not matter.
fn read_operations(reader: &mut ParamReader, program: &str) -> Vec<OperationKind> {
    let mut chosen = match scenario_or_header_value(reader, program, "operations") {
        Some(ParamValue::Texts(names)) => names,
        _ => Vec::new(),
    };
    if let Some(unknown) = chosen.iter().find(|name| !OperationKind::NAMES.contains(&name.as_str()))
    {
        reader.refuse_value("operations", unknown, Allowed::one_of(OperationKind::NAMES, unknown));
        chosen.clear();
    }
    let is_chosen = |name: &&&str| chosen.is_empty() || chosen.iter().any(|it| it == **name);
    OperationKind::NAMES
        .iter()
        .filter(is_chosen)
        .map(|name| OperationKind::from_name(name))
        .collect()
}

/// Whether the rest of the scenario can have clients. If not, `reader` gets an error.
fn allows_clients(
    reader: &mut ParamReader,
    workload: &Workload,
    program: &Program,
    properties: Option<&PropertyModule>,
) -> bool {
    let is_set = |key, word| reader.settings.choice(key) == Some(word);
    let conflicts = [
        (is_set("faults", "byzantine"), "faults=byzantine"),
        (is_set("stop", "agreed"), "stop=agreed"),
        (is_set("requests", "on"), "requests=on"),
        (program.defines("end_round"), "end_round"),
    ];
    let can_draw = workload.operations.is_some() || properties.is_some_and(|it| it.has_operation);
    let allowed = match conflicts.into_iter().find(|(applies, _)| *applies) {
        Some((_, other)) => Allowed::Either { one: "clients", other },
        None if can_draw => return true,
        None => Allowed::OperationFunction,
    };
    reader.refuse_value("clients", &workload.clients.to_string(), allowed);
    false
}

/// Applies the overrides in the key `constants` to `program`. If one is invalid, this reports an
/// error and applies none.
fn set_constants(reader: &mut ParamReader, program: &mut Program) {
    let Some(text) = reader.settings.string(CONSTANTS_KEY) else { return };
    let mut changed = program.clone();
    let mut set = |entry: &str| {
        let Some((name, number)) = entry.split_once(':') else { return false };
        let number = Arguments::parse(number.trim()).and_then(|mut given| given.values.pop());
        number.is_some_and(|number| changed.set_constant(name.trim(), &number))
    };
    let Some(wrong) = text.split(',').find(|entry| !set(entry)) else {
        *program = changed;
        return;
    };
    let names: Vec<String> = program.named_constants().map(|(name, _)| name.into()).collect();
    let allowed =
        if names.is_empty() { Allowed::NoConstants } else { Allowed::Constants { names } };
    reader.refuse_value(CONSTANTS_KEY, wrong, allowed);
}

/// Parses the key `disk`, which maps node ids to their initial `me.disk`, as in
/// `{0: (1, None, []), 2: 'x'}`.
fn read_disks(reader: &mut ParamReader, n: u32) -> BTreeMap<NodeId, Data> {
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

/// What determines a parsed program: its source and the value of the key `constants`.
type ProgramKey = (String, Option<String>);

thread_local! {
    /// The runs of a sweep share their program, and parsing it takes longer than a short run.
    static LAST_PROGRAM: RefCell<Option<(ProgramKey, Arc<Program>)>> = const { RefCell::new(None) };
}

/// Like [`read_program`], but also applies the key `constants`, and remembers the last valid result.
fn read_program_once(reader: &mut ParamReader, text: String) -> (String, Arc<Program>) {
    let key = (text, reader.settings.string(CONSTANTS_KEY));
    let known = LAST_PROGRAM
        .with_borrow(|last| last.as_ref().filter(|it| it.0 == key).map(|it| Arc::clone(&it.1)));
    if let Some(program) = known {
        return (key.0, program);
    }
    let error_count = reader.errors.len();
    let (text, mut program) = read_program(reader, key.0.clone());
    set_constants(reader, &mut program);
    let program = Arc::new(program);
    if reader.errors.len() == error_count {
        LAST_PROGRAM.set(Some((key, Arc::clone(&program))));
    }
    (text, program)
}

/// Returns the source and the parsed program. If parsing fails, `reader` gets the error and
/// [`DEFAULT_PROGRAM`] is used.
fn read_program(reader: &mut ParamReader, text: String) -> (String, Program) {
    match Program::with_handlers(&text, HANDLERS, RARE_HANDLERS) {
        Ok(program) => (text, program),
        Err(error) => {
            reader.refuse_with(PROGRAM_KEY, program_error(PROGRAM_KEY, &text, error));
            let first = Program::parse(DEFAULT_PROGRAM).expect("the first program is valid");
            (DEFAULT_PROGRAM.into(), first)
        }
    }
}
