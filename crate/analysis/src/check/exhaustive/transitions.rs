//! Computes and caches the steps of single nodes. This is the only part of the exhaustive search
//! that executes the program.

use super::{Halt, Reason};
use bivouac_programs::InternTable;
use bivouac_programs::steps::{Act, LocalStateId, Steps, Trigger};
use bivouac_sim::{NodeId, Value};
use rustc_hash::FxHashMap;
use std::collections::BTreeSet;
use std::ops::Range;

/// The interned id of a step's visible actions: what other nodes and the properties can observe of
/// it.
pub(super) type Label = u32;
/// The id of the empty list of observable actions. It marks a step that neither other nodes nor the
/// properties can observe.
pub(super) const SILENT: Label = 0;

/// For measuring work, executing one step of the program counts as this many state visits.
const STEP_WORK: u32 = 8;
/// If this many copies of one message each change a node's state, the search assumes that the state
/// grows without end.
const COPIES_MAX: usize = 12;

#[derive(Debug)]
pub(super) struct Transitions {
    pub(super) steps: Steps,
    /// For each state and trigger that has been executed, the range of its results in `outcomes`.
    known: FxHashMap<(LocalStateId, Trigger), Range<u32>>,
    outcomes: Vec<(LocalStateId, Label)>,
    pub(super) labels: InternTable<Act>,
    /// If false, a program that sets a timer ends the search. The search fires timers in any order,
    /// which is correct only in an asynchronous fault model.
    allows_timers: bool,
    /// The work done since the search last paused, counted in visited states.
    pub(super) work: u32,
}

/// Whether other nodes or the properties can observe `act`. Setting and cancelling timers is
/// invisible.
pub(super) fn is_seen(act: &Act) -> bool {
    !matches!(act, Act::Set(..) | Act::Cancel(_))
}

/// A transition in which a node in the state `from` receives `message` and moves to the state `to`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Edge {
    from: LocalStateId,
    to: LocalStateId,
    message: u32,
    label: Label,
}

impl Transitions {
    pub(super) fn new(steps: Steps, allows_timers: bool) -> Self {
        let mut labels = InternTable::default();
        labels.number(&[]);
        let (known, outcomes) = Default::default();
        Self { steps, known, outcomes, labels, allows_timers, work: 0 }
    }

    pub(super) fn bytes(&self) -> u64 {
        self.steps.bytes() + self.labels.bytes() + 64 * self.outcomes.len() as u64
    }

    /// Executes the step of the state `local` for `trigger` unless it is cached, and returns the
    /// indices of its possible outcomes.
    pub(super) fn of(&mut self, local: LocalStateId, trigger: Trigger) -> Result<Range<u32>, Halt> {
        if let Some(known) = self.known.get(&(local, trigger)) {
            return Ok(known.clone());
        }
        self.work += STEP_WORK;
        let first = self.outcomes.len() as u32;
        for (after, mut acts) in self.steps.step(local, trigger)? {
            if !self.allows_timers && acts.iter().any(|act| matches!(act, Act::Set(..))) {
                return Err(Reason::SyncTimers.into());
            }
            acts.retain(is_seen);
            self.outcomes.push((after, self.labels.number(&acts)));
        }
        let range = first..self.outcomes.len() as u32;
        self.known.insert((local, trigger), range.clone());
        Ok(range)
    }

    pub(super) fn outcome(&self, index: u32) -> (LocalStateId, Label) {
        self.outcomes[index as usize]
    }

    /// Returns the id of the variables that properties see in a `node` with `input` that crashes
    /// before it starts.
    pub(super) fn fields_at_start(&mut self, node: NodeId, input: Value) -> Result<u32, Halt> {
        let outcomes = self.of(node, Trigger::Start(input))?;
        let first = |index| {
            let mut acts = self.labels[self.outcome(index).1].iter();
            acts.find_map(|act| if let Act::Return(fields) = act { Some(*fields) } else { None })
        };
        let mut all = outcomes.map(first);
        let fields = all.next().flatten();
        if all.any(|other| other != fields) {
            return Err(Reason::Uses { name: "me.toss" }.into());
        }
        Ok(fields.unwrap_or(0))
    }

    /// Delivers the message of `trigger` repeatedly to the node state `local`. Returns
    /// `Halt::Grows` if every copy leads to a new state, because the state space is then probably
    /// infinite.
    pub(super) fn check_copies(
        &mut self,
        mut local: LocalStateId,
        trigger: Trigger,
    ) -> Result<(), Halt> {
        let mut seen = [local; COPIES_MAX];
        for count in 1..COPIES_MAX {
            let first = self.of(local, trigger)?.start;
            local = self.outcome(first).0;
            if seen[..count].contains(&local) {
                return Ok(());
            }
            seen[count] = local;
        }
        Err(Halt::Grows)
    }

    /// Whether the nodes might keep answering each other forever. That requires a node that returns
    /// to an earlier state and sends messages on the way, which in turn trigger such a step again.
    pub(super) fn may_be_endless(&self) -> bool {
        let mut edges: Vec<Edge> = Vec::new();
        for (&(from, trigger), outcomes) in &self.known {
            if let Trigger::Receive(message) = trigger {
                let outcomes = outcomes.clone().map(|index| self.outcome(index));
                let changes = outcomes.filter(|&outcome| outcome != (from, SILENT));
                edges.extend(changes.map(|(to, label)| Edge { from, to, message, label }));
            }
        }
        edges.sort_unstable();
        // Run Kahn's topological sort. The states that it cannot remove are on a cycle or after
        // one.
        let mut entries = vec![0_u32; self.steps.count() as usize];
        for edge in edges.iter().filter(|edge| edge.from != edge.to) {
            entries[edge.to as usize] += 1;
        }
        let mut open: Vec<_> =
            (0..self.steps.count()).filter(|&it| entries[it as usize] == 0).collect();
        while let Some(local) = open.pop() {
            let later = &edges[edges.partition_point(|edge| edge.from < local)..];
            for edge in
                later.iter().take_while(|edge| edge.from == local).filter(|it| it.to != local)
            {
                entries[edge.to as usize] -= 1;
                open.extend((entries[edge.to as usize] == 0).then_some(edge.to));
            }
        }
        edges.retain(|edge| {
            edge.label != SILENT && (edge.from == edge.to || entries[edge.from as usize] > 0)
        });
        loop {
            let acts = edges.iter().flat_map(|edge| &self.labels[edge.label]);
            let sent = |act: &Act| if let Act::Send(_, it) = *act { Some(it) } else { None };
            let (sent, before): (BTreeSet<u32>, _) = (acts.filter_map(sent).collect(), edges.len());
            edges.retain(|edge| sent.contains(&edge.message));
            if edges.len() == before {
                return before > 0;
            }
        }
    }
}
