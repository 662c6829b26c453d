//! The tables of lies that have to be tried. A table says what each traitor sends to whom. Most
//! tables need not be tried:
//!
//! * Messages to traitors do not matter, because the table itself says what traitors send.
//! * With OM(m), Lemma 1 settles many paths, and silence is the same as RETREAT.
//! * A lie can only move a vote towards its own value. So with a loyal commander one table is the
//!   worst. For the same reason all lies of the last round to one receiver may have the same value.
//! * Loyal lieutenants are interchangeable. Where only lies along paths of traitors matter, two
//!   tables that give the same lists of lies to different receivers count as one.

use super::Objective;
use crate::om::COMMANDER;
use crate::om::bit_counters::set_bits;
use crate::om::lies::{Lies, ReceiverMasks, extended, lie};
use crate::om::params::Rule;
use bivouac_scenario::{ATTACK, Lie, RETREAT};
use bivouac_sim::message_key::Path;
use bivouac_sim::{NodeId, Value};
use std::collections::BTreeMap;

/// The most messages of traitors that a table may have.
pub(super) const VARIABLES_MAX: usize = 20_000;

/// The value of each choice; `None` for silence.
pub(super) type Table = Vec<Option<Value>>;

/// The choices that a table consists of, and the messages that each choice decides.
pub(super) struct Layout {
    /// The messages that matter, with their choices.
    messages: Vec<(Path, NodeId, usize)>,
    /// Their receivers and choices before the last round, by [`Path::counters`].
    by_path: BTreeMap<[u64; 2], Vec<(NodeId, usize)>>,
    /// The same for all paths of the last round.
    last_round: Vec<(NodeId, usize)>,
    /// How many times reports are relayed.
    m: u32,
    /// How many lists of choices there are, and how long each is. There are several if the
    /// receivers are interchangeable.
    lists: usize,
    length: usize,
    /// How many values a choice has: RETREAT, ATTACK and, for the flat count, silence.
    values: u64,
    /// The value of every lie, where one table is the worst.
    only: Option<Value>,
}

impl Layout {
    /// The choices for an objective; `None` if there are too many messages.
    pub(super) fn of(objective: &Objective) -> Option<Self> {
        let om = &objective.evaluator;
        let mut messages = Vec::new();
        list_messages(objective, Path::from_origin(COMMANDER), om.lieutenants(), &mut messages)?;
        let loyal = om.loyal_lieutenants();
        let is_early = |path: &Path| u32::from(path.round()) <= om.m;
        let by_traitors = |path: &Path| path.hops()[1..].iter().all(|&id| om.is_traitor(id.into()));
        let symmetric = messages.iter().all(|(path, ..)| !is_early(path) || by_traitors(path));
        // Interchangeable receivers have lists of the same length and order.
        let mut indices = BTreeMap::new();
        for (path, to, choice) in &mut messages {
            let key = (Some(*path).filter(is_early), if symmetric { 0 } else { *to });
            let next = indices.len();
            *choice = *indices.entry(key).or_insert(next);
        }
        let (mut by_path, mut last_round) = (BTreeMap::<_, Vec<_>>::new(), BTreeMap::new());
        for (path, to, choice) in &mut messages {
            if symmetric {
                let rank = (loyal & ((1 << *to) - 1)).count_ones();
                *choice += rank as usize * indices.len();
            }
            if is_early(path) {
                by_path.entry(path.counters()).or_default().push((*to, *choice));
            } else {
                last_round.insert(*to, *choice);
            }
        }
        Some(Self {
            messages,
            by_path,
            last_round: last_round.into_iter().collect(),
            m: om.m,
            lists: if symmetric { loyal.count_ones() as usize } else { 1 },
            length: indices.len(),
            values: if objective.rule == Rule::Recursive { 2 } else { 3 },
            only: objective.invalid_value(),
        })
    }

    /// How many choices a table has in all.
    fn size(&self) -> usize {
        self.lists * self.length
    }

    /// How many different lists of lies there are; `None` beyond 64 bits.
    fn different_lists(&self) -> Option<u64> {
        self.values.checked_pow(u32::try_from(self.length).ok()?)
    }

    /// How many tables there are. The order of the lists does not matter. `None` beyond 128 bits.
    pub(super) fn tables(&self) -> Option<u128> {
        if self.only.is_some() {
            return Some(1);
        }
        let lists = u128::from(self.different_lists()?);
        (0..self.lists as u128).try_fold(1_u128, |tables, one| {
            // A product of k consecutive numbers is divisible by k!, so each step is exact.
            Some(tables.checked_mul(lists + one)? / (one + 1))
        })
    }

    /// The lies of a table, message by message.
    pub(super) fn lies(&self, table: &[Option<Value>]) -> Vec<Lie> {
        self.messages.iter().map(|&(path, to, choice)| lie(path, to, table[choice])).collect()
    }
}

/// Lists the messages of traitors to the loyal that matter, along a path and those that continue
/// it. `to` are the generals that are not on it. Their choices are 0. `None` if there are too many.
fn list_messages(
    objective: &Objective,
    path: Path,
    to: u64,
    messages: &mut Vec<(Path, NodeId, usize)>,
) -> Option<()> {
    let om = &objective.evaluator;
    if om.is_traitor(path.sender()) {
        messages.extend(set_bits(to & om.loyal_lieutenants()).map(|to| (path, to, 0)));
    } else if objective.rule == Rule::Recursive && om.settles(to) {
        return Some(());
    }
    if u32::from(path.round()) <= om.m {
        for relay in set_bits(to) {
            list_messages(objective, path.then(relay), to & !(1 << relay), messages)?;
        }
    }
    (messages.len() <= VARIABLES_MAX).then_some(())
}

/// A table, as the evaluator reads it.
pub(super) struct TableLies<'a> {
    layout: &'a Layout,
    table: &'a [Option<Value>],
    last_round: ReceiverMasks,
}

impl<'a> TableLies<'a> {
    pub(super) fn new(layout: &'a Layout, table: &'a [Option<Value>]) -> Self {
        Self { layout, table, last_round: masks(&layout.last_round, table) }
    }
}

impl Lies for TableLies<'_> {
    fn sent(&self, before: Option<&Path>, sender: NodeId, _attack: bool, to: u64) -> ReceiverMasks {
        if u32::from(before.map_or(0, Path::round)) == self.layout.m {
            return self.last_round.among(to);
        }
        let choices = self.layout.by_path.get(&extended(before, sender).counters());
        choices.map(|choices| masks(choices, self.table)).unwrap_or_default()
    }

    fn last_round(&self) -> Option<[u64; 2]> {
        Some([self.last_round.attack; 2])
    }
}

fn masks(choices: &[(NodeId, usize)], table: &[Option<Value>]) -> ReceiverMasks {
    let mut masks = ReceiverMasks::default();
    for &(to, choice) in choices {
        masks.set(to, table[choice]);
    }
    masks
}

/// Enumerates all tables. Their lists are in ascending order.
pub(super) struct Enumeration {
    lists: Vec<u64>,
    last: u64,
    /// Whether there are no more.
    pub(super) done: bool,
}

impl Enumeration {
    pub(super) fn new(layout: &Layout) -> Self {
        let last = layout.different_lists().map_or(0, |lists| lists - 1);
        Self { lists: vec![0; layout.lists], last, done: false }
    }

    /// The next table.
    pub(super) fn next(&mut self, layout: &Layout) -> Table {
        let mut table = vec![layout.only; layout.size()];
        if layout.only.is_some() || table.is_empty() {
            self.done = true;
            return table;
        }
        for (choices, mut digits) in table.chunks_mut(layout.length).zip(self.lists.iter().copied())
        {
            for choice in choices {
                *choice = value(digits % layout.values);
                digits /= layout.values;
            }
        }
        if let Some(index) = self.lists.iter().rposition(|&list| list < self.last) {
            let next = self.lists[index] + 1;
            self.lists[index..].fill(next);
        } else {
            self.done = true;
        }
        table
    }
}

/// The value with this number.
fn value(number: u64) -> Option<Value> {
    match number {
        0 => Some(RETREAT),
        1 => Some(ATTACK),
        _ => None,
    }
}
