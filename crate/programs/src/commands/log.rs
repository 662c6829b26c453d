//! What the nodes of a replicated log have committed, and whether their logs agree.

use bivouac_interpreter::{Arguments, Budget, Data, FieldCopy, Machine, Problem};
use bivouac_protocol::violation::{Violation, ViolationReason};
use bivouac_sim::NodeId;
use bivouac_sim::engine::Engine;
use bivouac_sim::schedule::{Action, ScheduleEntry};
use std::collections::BTreeMap;

/// The log of a node, as it was after its last handler.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodeLog {
    /// `me.log`. It is copied from the first commit on.
    log: Option<FieldCopy>,
    /// `me.committed`.
    count: usize,
    /// The most entries that the node has had committed since its last crash.
    most: usize,
    /// Whether [`LogHistory::update`] has not seen it yet.
    is_new: bool,
}

impl NodeLog {
    /// Reads the log of `node` with steps of `budget`. Says whether it has changed.
    ///
    /// # Errors
    /// `me.log` cannot be copied, so it cannot be judged.
    pub(crate) fn update(&mut self, node: &mut Machine, budget: &Budget) -> Result<bool, Problem> {
        let count = match node.copy_field("committed", budget) {
            FieldCopy::Value(Data::Int(count @ 1..)) => count.try_into().unwrap_or(usize::MAX),
            _ => 0,
        };
        let mut has_changed = std::mem::replace(&mut self.count, count) != count;
        let is_due = self.log.as_ref().map_or(count > 0, |old| !node.still_has("log", old, budget));
        if is_due {
            let log = Some(node.copy_field("log", budget));
            has_changed |= log != self.log;
            self.log = log;
        }
        if self.log == Some(FieldCopy::Impossible) {
            return Err(Problem::NotCopyable { name: "log".into() });
        }
        self.most = self.most.max(self.committed().len());
        self.is_new |= has_changed;
        Ok(has_changed)
    }

    /// A node may lose its log in a crash, and learn it again.
    pub(crate) fn crash(&mut self) {
        self.most = 0;
    }

    /// The entries of `me.log`, if that is a list or a tuple.
    fn entries(&self) -> Option<&[Data]> {
        match &self.log {
            Some(FieldCopy::Value(Data::List(entries) | Data::Tuple(entries))) => Some(entries),
            _ => None,
        }
    }

    /// `me.log[:count]`.
    fn first(&self, count: usize) -> &[Data] {
        let entries = self.entries().unwrap_or_default();
        &entries[..count.min(entries.len())]
    }

    /// `me.log[:me.committed]`.
    pub(crate) fn committed(&self) -> &[Data] {
        self.first(self.count)
    }

    pub(crate) fn has(&self, command: &str) -> bool {
        let is_it = |entry| matches!(command_of(entry), Data::Text(text) if text == command);
        self.committed().iter().any(is_it)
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
pub(crate) struct LogHistory {
    /// Each entry, and who committed it first.
    entries: Vec<(NodeId, Data)>,
    /// How many entries each node had committed after its last handler.
    lengths: Vec<usize>,
    /// The first entry that differs from an earlier one, or vanishes.
    pub(crate) conflict: Option<Violation>,
    /// The first entry with a command that nobody has requested.
    pub(crate) unrequested: Option<Violation>,
}

impl LogHistory {
    /// A node has run a handler.
    pub(crate) fn update(
        &mut self,
        node: NodeId,
        log: &mut NodeLog,
        commands: &mut Commands,
        engine: &Engine,
    ) {
        if !std::mem::take(&mut log.is_new) {
            return;
        }
        let violation = |reason, nodes, entries: &[&Data]| {
            Violation::new(reason, nodes, entries.iter().map(ToString::to_string).collect())
        };
        self.lengths.resize(self.lengths.len().max(node as usize + 1), 0);
        let length = log.committed().len();
        let before = std::mem::replace(&mut self.lengths[node as usize], length);
        // `me.committed` may fall, but the entries that it has covered must stay in the log. After
        // a crash that holds only for those that it still covers.
        let kept = log.first(log.most);
        let is_short = log.entries().is_some() && length < log.count.min(before);
        if (kept.len() < log.most || is_short)
            && let Some((_, entry)) = self.entries.get(kept.len())
        {
            self.conflict.get_or_insert(violation(ViolationReason::Removed, vec![node], &[entry]));
        }
        for (index, entry) in kept.iter().enumerate() {
            match self.entries.get(index) {
                Some((first, known)) if known != entry => {
                    let differs = || {
                        violation(ViolationReason::LogsDiffer, vec![*first, node], &[known, entry])
                    };
                    self.conflict.get_or_insert_with(differs);
                }
                Some(_) => {}
                None => {
                    if self.unrequested.is_none() && !is_requested(entry, commands, engine) {
                        self.unrequested =
                            Some(violation(ViolationReason::Unrequested, vec![node], &[entry]));
                    }
                    self.entries.push((node, entry.clone()));
                }
            }
        }
    }
}

/// The commands of a run's requests. A client repeats them, so each text is parsed only once.
#[derive(Debug, Default)]
pub(crate) struct Commands(BTreeMap<String, Option<Data>>);

impl Commands {
    /// The value of a command such as `'x'`; `None` if it is no literal.
    pub(crate) fn parse(&mut self, text: &str) -> Option<Data> {
        if let Some(known) = self.0.get(text) {
            return known.clone();
        }
        let command = Arguments::parse(text).and_then(|mut given| given.values.pop());
        self.0.insert(text.into(), command.clone());
        command
    }

    /// The command of an entry of the schedule, if it is a request.
    pub(crate) fn of_entry(&mut self, entry: &ScheduleEntry) -> Option<Data> {
        let ScheduleEntry::At(_, Action::Request(_, text)) = entry else { return None };
        self.parse(text)
    }
}

/// Whether an entry has no command, or one that the schedule has requested by now.
fn is_requested(entry: &Data, commands: &mut Commands, engine: &Engine) -> bool {
    let entries = engine.faults().outcomes().map(|(entry, _)| entry);
    let due = entries.filter(|it| it.order().1 <= engine.now());
    let mut requested = due.filter_map(|it| commands.of_entry(it));
    let command = command_of(entry);
    *command == Data::None || requested.any(|it| it == *command || it == *entry)
}
