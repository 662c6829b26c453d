//! `bivouac sweep`: runs a scenario with many combinations of settings and many seeds, on all
//! cores. It writes a table with a row for each combination or for each run. A table of runs can be
//! computed in parts (shards), whose outputs concatenate to the whole table.

use crate::error::{EXIT_INPUT, Error, Result};
use crate::input::{self, InputArguments};
use crate::interrupt::is_interrupted;
use crate::table::{Destination, Each, TableWriter};
use crate::threads::{Task, Threads};
use crate::{progress, texts};
use bivouac::scenario::{Allowed, Pairs, ParamType, unescape};
use bivouac::sweep::{
    Cell, Columns, DURATION_MEASURE, Grid, Quantity, RunResult, SEEDS_MAX, Share, run_block,
    run_block_in_engine,
};
use bivouac::{InputError, Notice, REGISTRY, Scenario, Source, plain_text, preview};
use clap::builder::ArgPredicate;
use serde_json::json;
use std::collections::VecDeque;
use std::io;
use std::ops::Range;
use std::sync::{Arc, Mutex};

/// How many units of work (`SeedBlock`) per thread may be computed ahead of the one that is
/// written next. This bounds the memory use.
const BLOCKS_PER_THREAD: usize = 64;

/// The number of runs in each cell, if neither `--seeds` nor a link gives one.
const DEFAULT_SEEDS: u64 = 100;

/// What to sweep.
#[derive(clap::Args)]
pub(crate) struct SweepArguments {
    #[command(flatten)]
    input: InputArguments,
    /// Vary a setting over a range or list of values, such as `n=4..16` or `loss=0,0.05`. A range
    /// may have a step, as in `power=0.1..0.45:0.05` or `delay=10ms..1s:10ms`. Repeat this option to
    /// run every combination of several settings. Each combination is called a cell. Without this
    /// option, a link to a chart of "Many runs" computes that chart.
    ///
    /// To vary two settings together, join their names and their values with hyphens, as in `--vary
    /// n-t=9-3,4-2`. If a value is itself a list, enclose it in brackets, as in `--vary
    /// faulty=[0,1],[5,6]`.
    #[arg(long)]
    vary: Vec<String>,
    /// The number of runs for each combination of settings. Each run uses a different seed, derived
    /// from the scenario's seed. The default is 100, or the number in a link to a chart.
    #[arg(long, allow_negative_numbers = true)]
    seeds: Option<u64>,
    /// What each row of the table represents.
    #[arg(long, value_enum, default_value_t = Each::Cell, default_value_if("shard", ArgPredicate::IsPresent, "run"))]
    each: Each,
    /// Split the sweep into N parts and run only part I. The output has one row per run. To get the
    /// full table, concatenate the parts in order.
    #[arg(long, value_name = "I/N", value_parser = Shard::parse)]
    shard: Option<Shard>,
    #[command(flatten)]
    threads: Threads,
    #[command(flatten)]
    destination: Destination,
    /// The verdicts and measures to show in table or CSV output, such as `agreement_held,rounds`.
    ///
    /// To save time, sweeps of `om`, `majority` and `neighbours` do not compute `duration_ms` by
    /// default. To include this measure in any output format, list it in `--measures`.
    #[arg(long, value_delimiter = ',')]
    measures: Vec<String>,
    /// Begin each row with what a chart would show, and its 95 % confidence interval. This is the
    /// mean of a measure such as `rounds`, or the share of runs with a result such as `all=held`.
    #[arg(long, value_name = "QUANTITY", conflicts_with_all = ["each", "shard"])]
    show: Option<String>,
    /// Simulate every message, even if there is a faster way to the same result.
    #[arg(long, hide = true)]
    by_engine: bool,
}

/// One of several consecutive parts of a sweep.
#[derive(Clone, Copy)]
struct Shard {
    /// The number of this part, starting at 1.
    part: u64,
    /// The total number of parts.
    count: u64,
}

impl Shard {
    const ALL: Self = Self { part: 1, count: 1 };

    /// Parses a shard such as `2/8`.
    fn parse(text: &str) -> Result<Self, String> {
        let numbers = text.split_once('/').map(|(part, count)| (part.parse(), count.parse()));
        match numbers {
            Some((Ok(part), Ok(count))) if (1..=count).contains(&part) => Ok(Self { part, count }),
            _ => Err("expected I/N, where I is between 1 and N (for example, 2/8)".into()),
        }
    }

    /// The range of the sweep's units of work (see `Grid::block`) that this shard computes. It may
    /// be empty.
    fn block_range(self, grid: &Grid) -> Range<u64> {
        let all = u128::from(grid.block_count());
        let end = |part: u64| (all * u128::from(part)).div_ceil(self.count.into()) as u64;
        end(self.part - 1)..end(self.part)
    }
}

/// The scenario and the axes of a sweep, and the number of runs in each cell.
struct Sweep {
    text: String,
    axes: Vec<String>,
    seeds: u64,
    /// What its chart shows.
    show: Option<String>,
}

impl Sweep {
    /// Reads the sweep from the options or else, if the scenario is a link to a chart, from that.
    fn read(arguments: &SweepArguments) -> Result<Self> {
        let text = arguments.input.scenario_text()?;
        let link = arguments.input.link()?.page;
        let chart =
            if link.has("against") && arguments.vary.is_empty() { link } else { Pairs::default() };
        let value = |key| chart.get(key).map(|raw| unescape(raw).unwrap_or_else(|| raw.into()));
        let linked_axes = ["and", "against"].into_iter().filter_map(value);
        let allowed = Allowed::Type(ParamType::Int { min: 1, max: SEEDS_MAX });
        let runs = value("runs").map(|runs| {
            let number = runs.parse().ok().filter(|number| (1..=SEEDS_MAX).contains(number));
            number.ok_or_else(|| InputError::bad_value("runs", &runs, allowed))
        });
        // `with` has the settings in which the chart's runs differ from the link's run. An empty
        // value removes a setting.
        let changes = Pairs::of(&value("with").unwrap_or_default())
            .without(|key, _| arguments.input.sets(key));
        let text = input::with_settings(&text, &changes.to_string());
        let is_removed = |key: &str, _: &str| changes.get(key) == Some("");
        let has_all_columns = arguments.each == Each::Cell && arguments.measures.is_empty();
        Ok(Self {
            show: arguments.show.clone().or(value("show").filter(|_| has_all_columns)),
            text: Pairs::of(&text).without(is_removed).to_string(),
            axes: arguments.vary.iter().cloned().chain(linked_axes).collect(),
            seeds: arguments.seeds.map(Ok).or(runs).unwrap_or(Ok(DEFAULT_SEEDS))?,
        })
    }
}

/// Runs the sweep. Returns the exit code.
pub(crate) fn run_sweep(arguments: &SweepArguments) -> Result<u8> {
    let Sweep { text, axes, seeds, show } = Sweep::read(arguments)?;
    let is_duration = |name: &String| name == DURATION_MEASURE.name;
    if arguments.each == Each::Run && !arguments.measures.iter().all(is_duration) {
        return Err(Error::Usage(texts::static_text("sweep", "measures_of_runs").into()));
    }
    if arguments.each == Each::Cell && arguments.shard.is_some() {
        return Err(Error::Usage(texts::static_text("sweep", "shard_of_cells").into()));
    }
    let mut grid = Grid::new(&REGISTRY, &text, &axes, seeds)?;
    grid.needs_duration = arguments.measures.iter().any(is_duration);
    if !check(&text, &grid) {
        return Ok(EXIT_INPUT);
    }
    if let Some(unknown) = arguments.measures.iter().find(|name| !Columns::has(&grid, name)) {
        let shares: Vec<_> = grid.property_names().flat_map(Share::share_names).collect();
        let placeholders = json!({ "got": unknown, "shares": shares });
        return Err(Error::Usage(texts::translate("sweep", "unknown_measure", &placeholders)));
    }
    if let Some(show) = show {
        let quantity = Quantity::read(&show);
        let problem = || texts::translate("sweep", "unknown_quantity", &json!({ "got": show }));
        if Columns::can_show(&grid, &quantity) {
            grid = grid.showing(quantity);
        } else if arguments.show.is_some() {
            return Err(Error::Usage(problem()));
        } else {
            // The axes of the link still give a table.
            eprintln!("bivouac: {}", problem());
        }
    }
    // Tasks may outlive this function.
    let grid: &Grid = Box::leak(Box::new(grid));
    let shard = arguments.shard.unwrap_or(Shard::ALL);
    let inputs = arguments.input.input_files();
    let mut table =
        TableWriter::open(grid, arguments.each, &arguments.destination, &inputs, shard.part == 1)?;
    compute(arguments, grid, shard.block_range(grid), &mut table)?;
    if is_interrupted() {
        eprintln!(
            "bivouac: interrupted after {} runs, so the table is incomplete.",
            table.run_count()
        );
        if table.run_count() == 0 {
            return Ok(0);
        }
    }
    // A shard without valid runs is no error if another shard has some.
    let is_valid = |cell: Cell| Scenario::parse(&REGISTRY, cell.text()).is_ok();
    if !(table.run_count() > 0 || (shard.count > 1 && grid.cells().any(is_valid))) {
        let first = preview(&REGISTRY, grid.cell(0).text(), Source::File);
        for error in &first.errors {
            eprintln!("bivouac: {}", texts::error_message(error));
            if error.code == "E_VALUE" && (error.got.contains("..") || error.got.contains(',')) {
                eprintln!(
                    "bivouac: to try several values, use `--vary {}={}`.",
                    error.key, error.got
                );
            }
        }
        // If the text is no scenario at all, its error is enough.
        if first.parsed.is_none() {
            return Ok(EXIT_INPUT);
        }
        return Err(Error::Usage("none of the scenarios in this sweep can be run.".into()));
    }
    table.write_cells(&arguments.measures)?;
    Ok(table.finish()?)
}

/// Runs the sweep's units of work with these `numbers` on all threads, and adds their results to
/// `table` in order. After a signal, it adds the runs that are finished.
fn compute(
    arguments: &SweepArguments,
    grid: &'static Grid,
    numbers: Range<u64>,
    table: &mut TableWriter,
) -> io::Result<()> {
    arguments.threads.start()?;
    let bar =
        progress::create_bar(numbers.end - numbers.start, "{wide_bar} {percent}%, {eta} left");
    let format = table.formatter();
    let by_engine = arguments.by_engine;
    let start = |number| {
        let results = Arc::new(Results::default());
        let (finished, bar) = (results.clone(), bar.clone());
        let task = Task::spawn(move || {
            let block = grid.block(number);
            if by_engine {
                collect_until_interrupted(|| run_block_in_engine(grid, &block), &finished);
            } else {
                collect_until_interrupted(|| run_block(grid, &block), &finished);
            }
            bar.inc(1);
            format(&block, &finished.lock().expect("no thread has panicked"))
        });
        (grid.block(number), task, results)
    };
    let mut tasks = numbers.take_while(|_| !is_interrupted()).map(start);
    let ahead = BLOCKS_PER_THREAD * rayon::current_num_threads();
    let mut started: VecDeque<_> = tasks.by_ref().take(ahead).collect();
    while let Some((block, task, results)) = started.pop_front() {
        let partial = || format(&block, &results.lock().expect("no thread has panicked"));
        let (sums, rows) = task.wait().unwrap_or_else(partial)?;
        table.push(&block, &sums, &rows)?;
        started.extend(tasks.next());
    }
    bar.finish_and_clear();
    Ok(())
}

/// The finished runs of a unit of work. They are shared, so that they are saved even if the next
/// run does not end in time after a signal.
type Results = Mutex<Vec<Option<RunResult>>>;

fn collect_until_interrupted<Runs: Iterator<Item = Option<RunResult>>>(
    start: impl FnOnce() -> Runs,
    results: &Results,
) {
    if is_interrupted() {
        return;
    }
    for result in start() {
        results.lock().expect("no thread has panicked").push(result);
        if is_interrupted() {
            return;
        }
    }
}

/// Prints the notices about a sweep. Returns whether none of them is an error.
fn check(text: &str, grid: &Grid) -> bool {
    let previews = || grid.cells().map(|cell| preview(&REGISTRY, cell.text(), Source::File));
    let Some(mut first) = previews().find(|it| it.parsed.is_some()) else { return true };
    let has_random_faulty = || {
        let is_random = |value: Option<&String>| value.is_some_and(|value| value == "random");
        let mut cells = previews().filter_map(|preview| preview.parsed);
        cells.any(|cell| is_random(cell.values.get("t")) || is_random(cell.values.get("faulty")))
    };
    first.notices.retain(|notice| match notice {
        // Drop the notice about a disconnected graph, because other seeds may give other graphs.
        Notice::Groups { .. } => false,
        // Drop the notice about a futile attack, because other seeds choose other attackers.
        Notice::AttackObstacle { .. } if has_random_faulty() => false,
        Notice::Unused { .. }
        | Notice::Overridden { .. }
        | Notice::Ineffective { .. }
        | Notice::NoPayment
        | Notice::SharesLikeCounts { .. }
        | Notice::AttackObstacle { .. } => previews().all(|other| other.notices.contains(notice)),
        _ => true,
    });
    first
        .notices
        .extend(input::checksum_notice(text).filter(|_| plain_text(&REGISTRY, text) != text));
    input::check(&first, "")
}
