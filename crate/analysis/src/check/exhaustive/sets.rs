//! Sets of the states that one node may be in.
//!
//! A *configuration* is the state of a node together with its inbox: the messages on their way to
//! it. A step is *silent* if it sends nothing and changes nothing that a property reads. Nobody
//! else can tell whether it has happened, so the search keeps the set of all configurations that
//! silent steps lead to. This is the subset construction for automata, applied to each node.

use super::transitions::{Label, SILENT, Transitions};
use super::{Halt, SLICE};
use bivouac_programs::InternTable;
use bivouac_programs::steps::{LocalStateId, Trigger};
use rustc_hash::FxHashMap;
use std::ops::Range;
use std::rc::Rc;

/// Ids into the tables of distinct inboxes, configurations (a node's state together with its inbox)
/// and sets of configurations.
pub(super) type Inbox = u32;
pub(super) type Configuration = u32;
pub(super) type Set = u32;
/// The id of the empty inbox, and also of the empty set, which represents a crashed or Byzantine
/// node.
pub(super) const EMPTY: u32 = 0;

/// If an inbox holds this many equal items, the search assumes that it grows without end.
const EQUAL_ITEMS_MAX: usize = 16;

/// How often an item of an inbox arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Times {
    Once,
    AtMostOnce,
    Any,
}

/// A pending message in a node's inbox, packed into one number: the id of a list of alternative
/// messages, any one of which may arrive, and how often that can happen ([`Times`]).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Item(u32);

impl Item {
    fn times(self) -> Times {
        [Times::Once, Times::AtMostOnce, Times::Any][self.0 as usize % 4]
    }
}

/// One step of a node from a given state and inbox: what triggers it, what others can observe of
/// it, and the resulting state and inbox.
#[derive(Clone, Copy, Debug)]
pub(super) struct Edge {
    pub(super) trigger: Trigger,
    pub(super) label: Label,
    pub(super) to: Configuration,
}

/// A step of one node that other nodes or the properties can observe. `to` is the set of states
/// directly after it, before any unobservable steps that may follow.
#[derive(Clone, Copy, Debug)]
pub(super) struct Move {
    pub(super) is_timer: bool,
    pub(super) label: Label,
    pub(super) to: Set,
}

/// The saved state of a paused call of `deliver`, which collects all node states that unobservable
/// steps can reach: its arguments, the states found so far, and how many have been expanded.
type Unfinished = ((Set, Inbox, bool), Vec<Configuration>, usize);

#[derive(Debug, Default)]
pub(super) struct Sets {
    /// If true, node states that differ only by unobservable steps are merged into one set. If
    /// false, every step counts as observable and each set has one member.
    merges: bool,
    choices: InternTable<u32>,
    inboxes: InternTable<Item>,
    configurations: InternTable<u32>,
    /// For each configuration (a node's state with its inbox): the range of its steps in `edges`
    /// once they are computed, and the number of the last traversal that visited it.
    nodes: Vec<(Option<Range<u32>>, u32)>,
    edges: Vec<Edge>,
    closures: u32,
    unfinished: Option<Unfinished>,
    members: InternTable<Configuration>,
    unions: FxHashMap<(Inbox, Inbox), Inbox>,
    delivered: FxHashMap<(Set, Inbox, bool), Set>,
    quiet: FxHashMap<Set, Set>,
    moves: FxHashMap<(Set, Option<Trigger>), Rc<[Move]>>,
    move_count: usize,
}

impl Sets {
    pub(super) fn new(merges: bool) -> Self {
        let mut new = Self { merges, ..Self::default() };
        new.inboxes.number(&[]);
        new.members.number(&[]);
        new
    }

    pub(super) fn bytes(&self) -> u64 {
        let entries = self.unions.len() + self.delivered.len() + self.quiet.len();
        let lists = 32 * (self.nodes.len() + self.edges.len()) + 12 * self.move_count;
        let tables = self.inboxes.bytes() + self.configurations.bytes() + self.members.bytes();
        tables + (lists + 40 * entries + 96 * self.moves.len()) as u64
    }

    pub(super) fn item(&mut self, messages: &[u32], times: Times) -> Item {
        Item(4 * self.choices.number(messages) + times as u32)
    }

    pub(super) fn inbox(&mut self, mut items: Vec<Item>) -> Inbox {
        items.sort_unstable();
        items.dedup_by(|one, two| one == two && one.times() == Times::Any);
        self.inboxes.number(&items)
    }

    fn configuration(&mut self, local: LocalStateId, inbox: Inbox) -> Configuration {
        let (number, is_new) = self.configurations.insert(&[local, inbox]);
        if is_new {
            self.nodes.push((None, 0));
        }
        number
    }

    fn parts(&self, configuration: Configuration) -> (LocalStateId, Inbox) {
        (self.configurations[configuration][0], self.configurations[configuration][1])
    }

    pub(super) fn local(&self, configuration: Configuration) -> LocalStateId {
        self.parts(configuration).0
    }

    pub(super) fn members(&self, set: Set) -> &[Configuration] {
        &self.members[set]
    }

    fn set(&mut self, mut members: Vec<Configuration>) -> Set {
        members.sort_unstable();
        members.dedup();
        self.members.number(&members)
    }

    /// Returns the set whose only member is the node state `local` with an empty inbox.
    pub(super) fn single(&mut self, local: LocalStateId) -> Set {
        let only = self.configuration(local, EMPTY);
        self.set(vec![only])
    }

    /// Adds the pending messages `more` to the inbox of `from`, which is a node's state with its
    /// inbox, and returns the id of the result.
    pub(super) fn put(&mut self, from: Configuration, more: Inbox) -> Result<Configuration, Halt> {
        if more == EMPTY {
            return Ok(from);
        }
        let (local, inbox) = self.parts(from);
        if let Some(&union) = self.unions.get(&(inbox, more)) {
            return Ok(self.configuration(local, union));
        }
        let union = self.inbox([&self.inboxes[inbox], &self.inboxes[more]].concat());
        let items = &self.inboxes[union];
        if items.windows(EQUAL_ITEMS_MAX).any(|run| run.first() == run.last())
            && items.iter().any(|item| item.times() == Times::Any)
        {
            return Err(Halt::Grows);
        }
        self.unions.insert((inbox, more), union);
        Ok(self.configuration(local, union))
    }

    /// Whether every message in the node's inbox is optional, so that none is certain to arrive.
    fn is_quiet(&self, configuration: Configuration) -> bool {
        self.inboxes[self.parts(configuration).1].iter().all(|item| item.times() != Times::Once)
    }

    /// Whether a node with this state and inbox may stay idle forever: no message is certain to
    /// arrive, and no timer is pending.
    pub(super) fn is_at_rest(&self, transitions: &Transitions, it: Configuration) -> bool {
        self.is_quiet(it) && transitions.steps.timers(self.local(it)).is_empty()
    }

    /// The node's state and inbox at the end of a round, when all optional messages are lost.
    /// Returns `None` if the round cannot end yet, because some message must still arrive.
    pub(super) fn emptied(&mut self, it: Configuration) -> Option<Configuration> {
        self.is_quiet(it).then(|| self.configuration(self.local(it), EMPTY))
    }

    /// Ends the round for every possible state of a node in `set`, by emptying its inbox. States
    /// that still await a certain message cannot end the round, and are dropped.
    pub(super) fn all_emptied(&mut self, set: Set) -> Set {
        if let Some(&known) = self.quiet.get(&set) {
            return known;
        }
        let members = self.members[set].to_vec();
        let members = members.into_iter().filter_map(|it| self.emptied(it)).collect();
        let emptied = self.set(members);
        self.quiet.insert(set, emptied);
        emptied
    }

    pub(super) fn is_silent(&self, edge: &Edge) -> bool {
        self.merges && edge.label == SILENT && matches!(edge.trigger, Trigger::Receive(_))
    }

    /// Computes and caches the steps that a message or a timer can trigger in `from`, which is a
    /// node's state with its inbox. Returns their range in `self.edges`.
    fn edges(&mut self, transitions: &mut Transitions, from: u32) -> Result<Range<usize>, Halt> {
        if let Some(known) = &self.nodes[from as usize].0 {
            return Ok(known.start as usize..known.end as usize);
        }
        let ((local, inbox), first) = (self.parts(from), self.edges.len());
        let items = self.inboxes[inbox].to_vec();
        for (index, &item) in items.iter().enumerate() {
            if index > 0 && items[index - 1] == item {
                continue;
            }
            let mut rest = Some(inbox).filter(|_| item.times() == Times::Any);
            for choice in 0..self.choices[item.0 / 4].len() {
                let trigger = Trigger::Receive(self.choices[item.0 / 4][choice]);
                for outcome in transitions.of(local, trigger)? {
                    let (after, label) = transitions.outcome(outcome);
                    // An optional message that has no effect is equivalent to one that never
                    // arrives, so skip it.
                    if item.times() != Times::Once && (after, label) == (local, SILENT) {
                        continue;
                    }
                    if item.times() == Times::Any {
                        transitions.check_copies(after, trigger)?;
                    }
                    let rest = *rest.get_or_insert_with(|| {
                        self.inboxes.number(&[&items[..index], &items[index + 1..]].concat())
                    });
                    let to = self.configuration(after, rest);
                    self.edges.push(Edge { trigger, label, to });
                }
            }
        }
        let mut timers = transitions.steps.timers(local).to_vec();
        timers.dedup();
        for timer in timers {
            let edges = self.edges_by(transitions, from, Trigger::Wake(timer))?;
            self.edges.extend(edges);
        }
        self.nodes[from as usize].0 = Some(first as u32..self.edges.len() as u32);
        Ok(first..self.edges.len())
    }

    /// The steps from `from` for a `trigger` that does not come from the inbox, such as a timer or
    /// the end of a round.
    fn edges_by(
        &mut self,
        transitions: &mut Transitions,
        from: Configuration,
        trigger: Trigger,
    ) -> Result<Vec<Edge>, Halt> {
        let (local, inbox) = self.parts(from);
        let outcomes = transitions.of(local, trigger)?.map(|index| transitions.outcome(index));
        let edge = |(after, label)| Edge { trigger, label, to: self.configuration(after, inbox) };
        Ok(outcomes.map(edge).collect())
    }

    /// The steps from `from` for `trigger` or, if that is `None`, for any message or timer.
    pub(super) fn steps(
        &mut self,
        transitions: &mut Transitions,
        from: Configuration,
        trigger: Option<Trigger>,
    ) -> Result<Vec<Edge>, Halt> {
        match trigger {
            Some(trigger) => self.edges_by(transitions, from, trigger),
            None => self.edges(transitions, from).map(|range| self.edges[range].to_vec()),
        }
    }

    /// Adds `mail` to the inbox of every possible node state in `set`. If `closes` is true, the
    /// result also includes all states that unobservable steps lead to. After `Halt::Pause`,
    /// repeating the call resumes the work.
    pub(super) fn deliver(
        &mut self,
        transitions: &mut Transitions,
        key @ (set, mail, closes): (Set, Inbox, bool),
    ) -> Result<Set, Halt> {
        if set == EMPTY || (mail == EMPTY && !closes) {
            return Ok(set);
        } else if let Some(&known) = self.delivered.get(&key) {
            return Ok(known);
        }
        let resumed = self.unfinished.take().filter(|it| it.0 == key);
        let (_, mut members, mut done) = resumed.unwrap_or((key, Vec::new(), 0));
        if members.is_empty() {
            self.closures += 1;
            for index in 0..self.members[set].len() {
                let member = self.put(self.members[set][index], mail)?;
                self.visit(member, &mut members);
            }
        }
        while closes && done < members.len() {
            if transitions.work >= SLICE {
                self.unfinished = Some((key, members, done));
                return Err(Halt::Pause);
            }
            for index in self.edges(transitions, members[done])? {
                if self.is_silent(&self.edges[index]) {
                    self.visit(self.edges[index].to, &mut members);
                }
            }
            (done, transitions.work) = (done + 1, transitions.work + 1);
        }
        let after = self.set(members);
        self.delivered.insert(key, after);
        Ok(after)
    }

    fn visit(&mut self, configuration: Configuration, members: &mut Vec<Configuration>) {
        let last = &mut self.nodes[configuration as usize].1;
        if std::mem::replace(last, self.closures) != self.closures {
            members.push(configuration);
        }
    }

    /// The observable steps that a node in any of the states of `set` can take for `trigger` or, if
    /// that is `None`, for any message or timer.
    pub(super) fn moves(
        &mut self,
        transitions: &mut Transitions,
        set: Set,
        trigger: Option<Trigger>,
    ) -> Result<Rc<[Move]>, Halt> {
        if let Some(known) = self.moves.get(&(set, trigger)) {
            return Ok(known.clone());
        }
        let (mut all, before) = (Vec::new(), transitions.work);
        let end = |it: &Edge| (matches!(it.trigger, Trigger::Wake(_)), it.label, it.to);
        for index in 0..self.members[set].len() {
            // Only uncached steps count as work, so a call that is repeated after a pause makes
            // progress.
            if transitions.work >= before + SLICE {
                return Err(Halt::Pause);
            }
            let member = self.members[set][index];
            if let Some(trigger) = trigger {
                all.extend(self.edges_by(transitions, member, trigger)?.iter().map(end));
            } else {
                let edges = self.edges(transitions, member)?;
                all.extend(self.edges[edges].iter().filter(|it| !self.is_silent(it)).map(end));
            }
        }
        all.sort_unstable();
        let merges = self.merges;
        let groups =
            all.chunk_by(|one, two| one == two || (merges && (one.0, one.1) == (two.0, two.1)));
        let moves: Rc<[Move]> = groups
            .map(|group| {
                let to = self.set(group.iter().map(|it| it.2).collect());
                Move { is_timer: group[0].0, label: group[0].1, to }
            })
            .collect();
        self.move_count += moves.len();
        self.moves.insert((set, trigger), moves.clone());
        Ok(moves)
    }
}
