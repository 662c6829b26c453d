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
    /// A copy of the node's `me.log`. It is only taken once the node has committed something.
    log: Option<FieldCopy>,
    /// The node's `me.committed`: how many entries of its log it has committed.
    count: usize,
    /// The largest number of committed entries that the node has had since its last crash.
    max: usize,
    /// Whether the log has changed since [`LogHistory::update`] last checked it.
    is_new: bool,
}

impl NodeLog {
    /// Copies the log of `node`, charging the work to `budget`. Returns whether the log has
    /// changed.
    ///
    /// # Errors
    ///
    /// If `me.log` cannot be copied, in which case it cannot be judged.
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
        self.max = self.max.max(self.committed_entries().len());
        self.is_new |= has_changed;
        Ok(has_changed)
    }

    /// Records a crash. A node may lose its log in a crash and learn it again, so that is not a
    /// violation.
    pub(crate) fn record_crash(&mut self) {
        self.max = 0;
    }

    /// The entries of `me.log`, if that is a list or a tuple.
    fn entries(&self) -> Option<&[Data]> {
        match &self.log {
            Some(FieldCopy::Value(Data::List(entries) | Data::Tuple(entries))) => Some(entries),
            _ => None,
        }
    }

    /// The first `count` entries of the log, like `me.log[:count]`.
    fn first_entries(&self, count: usize) -> &[Data] {
        let entries = self.entries().unwrap_or_default();
        &entries[..count.min(entries.len())]
    }

    /// The committed entries, like `me.log[:me.committed]`.
    pub(crate) fn committed_entries(&self) -> &[Data] {
        self.first_entries(self.count)
    }

    pub(crate) fn has(&self, command: &str) -> bool {
        let is_it = |entry| matches!(command_of(entry), Data::Text(text) if text == command);
        self.committed_entries().iter().any(is_it)
    }
}

/// The command in a log entry: the last item of a tuple or record, or else the entry itself.
fn command_of(entry: &Data) -> &Data {
    match entry {
        Data::Tuple(items) => items.last().unwrap_or(entry),
        // A named tuple or a data class.
        Data::Instance(_, state) => state.named.last().map_or(entry, |(_, last)| last),
        _ => entry,
    }
}

/// Every log entry that an honest node has ever committed in this run, and the first violations
/// found among them.
#[derive(Debug, Default)]
pub(crate) struct LogHistory {
    /// The committed entry at each index, with the node that committed it first.
    entries: Vec<(NodeId, Data)>,
    /// How many entries each node had committed after its last handler.
    lengths: Vec<usize>,
    /// The first violation of log agreement: a committed entry that differs from an earlier one, or
    /// that is removed.
    pub(crate) conflict: Option<Violation>,
    /// The first violation of validity: a committed entry whose command no client requested.
    pub(crate) unrequested: Option<Violation>,
}

impl LogHistory {
    /// Checks the `log` of `node` after one of its handlers against everything committed so far.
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
        let length = log.committed_entries().len();
        let before = std::mem::replace(&mut self.lengths[node as usize], length);
        // `me.committed` may decrease, but the entries that it once covered must stay in the log.
        // After a crash, that only applies to the entries that it still covers.
        let kept = log.first_entries(log.max);
        let is_short = log.entries().is_some() && length < log.count.min(before);
        if (kept.len() < log.max || is_short)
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

/// A cache of parsed request commands. A client repeats its commands, so each text is parsed only
/// once.
#[derive(Debug, Default)]
pub(crate) struct Commands(BTreeMap<String, Option<Data>>);

impl Commands {
    /// Parses a command such as `'x'`. Returns `None` if it is not a Python literal.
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

/// Whether the log `entry` is legitimate: it has no command, or a command that the schedule has
/// already requested.
fn is_requested(entry: &Data, commands: &mut Commands, engine: &Engine) -> bool {
    let entries = engine.faults().outcomes().map(|(entry, _)| entry);
    let due = entries.filter(|it| it.sort_key().1 <= engine.now());
    let mut requested = due.filter_map(|it| commands.of_entry(it));
    let command = command_of(entry);
    *command == Data::None || requested.any(|it| it == *command || it == *entry)
}
