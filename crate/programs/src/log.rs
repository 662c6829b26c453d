//! A replicated log: what its nodes have committed, and the client that requests commands.

use bivouac_interpreter::{Arguments, Data, Machine};
use bivouac_protocol::Scenario;
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_sim::engine::Engine;
use bivouac_sim::rng::Purpose;
use bivouac_sim::rng::{Draws, below};
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::{NodeId, Tick};

/// The RNG stream for when and where the client of a replicated log makes a request.
const CLIENT_DRAWS: Purpose = Purpose(40);

/// The commands of the client.
const COMMANDS: [&str; 3] = ["x", "y", "z"];

/// The committed entries of a node.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Committed {
    /// `me.log[:me.committed]`.
    pub(crate) entries: Vec<Data>,
    /// Whether `me.log` is shorter than `me.committed`.
    is_short: bool,
}

impl Committed {
    pub(crate) fn of(node: &mut Machine) -> Self {
        if let Some(Data::Int(count @ 1..)) = node.field("committed")
            && let Some(Data::List(mut entries) | Data::Tuple(mut entries)) = node.field("log")
        {
            let count = usize::try_from(count).unwrap_or(usize::MAX);
            let is_short = entries.len() < count;
            entries.truncate(count);
            return Self { entries, is_short };
        }
        Self::default()
    }

    pub(crate) fn has(&self, command: &str) -> bool {
        let is_it = |entry| matches!(command_of(entry), Data::Text(text) if text == command);
        self.entries.iter().any(is_it)
    }
}

/// The command in an entry of a log.
fn command_of(entry: &Data) -> &Data {
    match entry {
        Data::Tuple(items) => items.last().unwrap_or(entry),
        // A named tuple or a data class.
        Data::Instance(_, state) => state.named.last().map_or(entry, |(_, last)| last),
        _ => entry,
    }
}

/// All that honest nodes have ever committed.
#[derive(Debug, Default)]
pub(crate) struct History {
    /// Each entry, and who committed it first.
    entries: Vec<(NodeId, Data)>,
    /// How many entries each node had committed after its last handler.
    lengths: Vec<usize>,
    /// The first entry that differs from an earlier one, or vanishes.
    pub(crate) conflict: Option<Violation>,
    /// The first entry with a command that nobody has requested.
    pub(crate) unrequested: Option<Violation>,
}

impl History {
    /// A node has run a handler.
    pub(crate) fn update(&mut self, node: NodeId, committed: &Committed, engine: &Engine) {
        let violation = |reason, nodes, entries: &[&Data]| {
            Violation::new(reason, nodes, entries.iter().map(ToString::to_string).collect())
        };
        self.lengths.resize(self.lengths.len().max(node as usize + 1), 0);
        let length = committed.entries.len();
        let before = std::mem::replace(&mut self.lengths[node as usize], length);
        if committed.is_short && length < before {
            let removed =
                violation(ViolationReason::Removed, vec![node], &[&self.entries[length].1]);
            self.conflict.get_or_insert(removed);
        }
        for (index, entry) in committed.entries.iter().enumerate() {
            match self.entries.get(index) {
                Some((first, known)) if known != entry => {
                    let differs = || {
                        violation(ViolationReason::LogsDiffer, vec![*first, node], &[known, entry])
                    };
                    self.conflict.get_or_insert_with(differs);
                }
                Some(_) => {}
                None => {
                    if self.unrequested.is_none() && !is_requested(entry, engine) {
                        self.unrequested =
                            Some(violation(ViolationReason::Unrequested, vec![node], &[entry]));
                    }
                    self.entries.push((node, entry.clone()));
                }
            }
        }
    }
}

/// The command of an entry of the schedule, if it is a request.
pub(crate) fn command_in(entry: &ScheduleEntry) -> Option<Data> {
    let ScheduleEntry::At(_, Action::Request(_, command)) = entry else { return None };
    Arguments::parse(command)?.values.pop()
}

/// Whether an entry has no command, or one that the schedule has requested by now.
fn is_requested(entry: &Data, engine: &Engine) -> bool {
    let entries = engine.faults().outcomes().map(|(entry, _)| entry);
    let mut requested = entries.filter(|it| it.order().1 <= engine.now()).filter_map(command_in);
    let command = command_of(entry);
    *command == Data::None || requested.any(|it| it == *command || it == *entry)
}

/// The client. It repeats each command at random nodes until all correct nodes have committed it. It
/// is no fault, so it follows from the seed.
#[derive(Debug)]
pub(crate) struct Client {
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
pub(crate) fn commands(scenario: &Scenario) -> Vec<&'static str> {
    let mut choice = Draws::new(scenario.seed, CLIENT_DRAWS, &[0]);
    let mut commands = COMMANDS.to_vec();
    commands.sort_by_cached_key(|_| choice.next_u64());
    if below(8, choice.next_u64()) == 0 {
        commands.pop();
    }
    commands
}

impl Client {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        let (draws, commands) = (Draws::new(scenario.seed, CLIENT_DRAWS, &[]), commands(scenario));
        Self { draws, n: scenario.n, interval: scenario.network.delay, commands, begun: 0, last: 0 }
    }

    /// Its next request. `is_open` says whether a correct node has not committed a command.
    pub(crate) fn request(
        &mut self,
        now: Tick,
        is_open: impl Fn(&str) -> bool,
    ) -> Option<ScheduleEntry> {
        let Self { draws, n, interval, commands, begun, last } = self;
        let mut open: Vec<&str> =
            commands[..*begun].iter().copied().filter(|it| is_open(it)).collect();
        let mut random = |limit: u64| below(limit, draws.next_u64());
        if *begun < commands.len() && (open.is_empty() || random(4) == 0) {
            open = vec![commands[*begun]];
            *begun += 1;
        }
        let command = open.get(random(open.len() as u64) as usize)?;
        let now = now.max(*last);
        *last = now + 1 + random(8 * *interval + now / 32);
        let node = random((*n).into()) as NodeId;
        Some(ScheduleEntry::At(*last, Action::Request(node, format!("'{command}'"))))
    }
}
