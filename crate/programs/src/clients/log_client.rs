//! The client of `problem=log`. It is no node: it adds requests to the schedule.

use bivouac_protocol::Scenario;
use bivouac_sim::rng::Purpose;
use bivouac_sim::rng::{Draws, below};
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::{NodeId, Tick};

/// The RNG stream for when and where the client of a replicated log makes a request.
const CLIENT_DRAWS: Purpose = Purpose(40);

/// The commands of the client.
pub const LOG_COMMANDS: [&str; 3] = ["x", "y", "z"];
/// One run in so many has one command less.
const RUNS_PER_SHORT_RUN: u64 = 8;
/// While a command is open, one request in so many begins the next command.
const REQUESTS_PER_NEW_COMMAND: u64 = 4;
/// The longest pause between two requests is so many delays of a message, and this part of the time
/// so far. So a long run has no more requests than it needs.
const PAUSE_DELAYS: Tick = 8;
const PAUSE_DIVISOR: Tick = 32;

/// The client. It repeats a command at random nodes while no running honest node has committed it.
/// So the nodes must replicate it themselves. It is no fault, so it follows from the seed.
#[derive(Debug)]
pub(crate) struct LogClient {
    draws: Draws,
    n: u32,
    /// The least time between two requests.
    interval: Tick,
    commands: Vec<&'static str>,
    /// How many of them it has begun to request.
    begun: usize,
    /// The tick of its last request. One that no node takes does not advance the time of the run.
    last: Tick,
}

/// The commands of a run. Their order and number differ between runs, so that no program can know
/// its log beforehand.
pub(crate) fn log_commands(scenario: &Scenario) -> Vec<&'static str> {
    let mut choice = Draws::new(scenario.seed, CLIENT_DRAWS, &[0]);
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
            draws: Draws::new(scenario.seed, CLIENT_DRAWS, &[]),
            n: scenario.n,
            interval: scenario.network.delay,
            commands: log_commands(scenario),
            begun: 0,
            last: 0,
        }
    }

    /// Its next request. `is_open` says whether a command must be repeated.
    pub(crate) fn request(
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
