//! The client of `problem=log`. It is not a node of the engine, but adds requests to the fault
//! schedule while the run is in progress.

use bivouac_protocol::Scenario;
use bivouac_sim::rng::Purpose;
use bivouac_sim::rng::{Draws, below};
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::{NodeId, Tick};

/// The commands that the client of a replicated log requests.
pub const LOG_COMMANDS: [&str; 3] = ["x", "y", "z"];
/// In one of this many runs, the client leaves out one command.
const RUNS_PER_SHORT_RUN: u64 = 8;
/// While a command is still uncommitted, one in this many requests starts the next command anyway.
const REQUESTS_PER_NEW_COMMAND: u64 = 4;
/// The longest pause between two requests is `PAUSE_DELAYS` message delays plus the elapsed time
/// divided by `PAUSE_DIVISOR`. Pauses thus grow, so that a long run does not fill up with requests.
const PAUSE_DELAYS: Tick = 8;
const PAUSE_DIVISOR: Tick = 32;

/// The client of a replicated log. It repeats a command at random nodes until some running honest
/// node has committed it, so the nodes must replicate it themselves. Its requests are not faults,
/// and derive from the seed alone.
#[derive(Debug)]
pub(crate) struct LogClient {
    draws: Draws,
    n: u32,
    /// The network's message delay in ticks, which scales the pauses between requests.
    interval: Tick,
    commands: Vec<&'static str>,
    /// The number of commands that the client has started to request.
    begun: usize,
    /// The tick of the latest request. It is stored here because the run's clock does not advance
    /// for a request that no node accepts.
    last: Tick,
}

/// The commands that the log's client requests in this run. Their order and number depend on the
/// seed, so that no program can know its log in advance.
pub(crate) fn log_commands(scenario: &Scenario) -> Vec<&'static str> {
    let mut choice = Draws::new(scenario.seed, Purpose::LOG_REQUEST, &[0]);
    let mut commands = LOG_COMMANDS.to_vec();
    commands.sort_by_cached_key(|_| choice.next_u64());
    if below(RUNS_PER_SHORT_RUN, choice.next_u64()) == 0 {
        commands.pop();
    }
    commands
}

impl LogClient {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        Self {
            draws: Draws::new(scenario.seed, Purpose::LOG_REQUEST, &[]),
            n: scenario.n,
            interval: scenario.network.delay,
            commands: log_commands(scenario),
            begun: 0,
            last: 0,
        }
    }

    /// The schedule entry for the next request, or `None` if nothing is left to request. `is_open`
    /// says whether a command is still uncommitted and must be repeated.
    pub(crate) fn next_request_entry(
        &mut self,
        now: Tick,
        is_open: impl Fn(&str) -> bool,
    ) -> Option<ScheduleEntry> {
        let Self { draws, n, interval, commands, begun, last } = self;
        let mut open: Vec<&str> =
            commands[..*begun].iter().copied().filter(|it| is_open(it)).collect();
        let mut random = |limit: u64| below(limit, draws.next_u64());
        if *begun < commands.len() && (open.is_empty() || random(REQUESTS_PER_NEW_COMMAND) == 0) {
            open = vec![commands[*begun]];
            *begun += 1;
        }
        let command = open.get(random(open.len() as u64) as usize)?;
        let now = now.max(*last);
        *last = now + 1 + random(PAUSE_DELAYS * *interval + now / PAUSE_DIVISOR);
        let node = random((*n).into()) as NodeId;
        Some(ScheduleEntry::At(*last, Action::Request(node, format!("'{command}'"))))
    }
}
