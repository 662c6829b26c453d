//! A second implementation of SM(m), written from section 4 of Lamport, Shostak and Pease (1982).
//! It has no clock and no network. Its traitors choose their lies while it runs, and write them down
//! as a schedule, with which the core must give the same run.

use std::collections::BTreeSet;

use crate::support::scenarios::{Pick, lie};

/// The length of a round with the default network, in microseconds.
const ROUND_US: usize = 12_500;

/// The paper's message `order:0:j1:…:jk` to the general `to`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Letter {
    pub(super) signers: Vec<u32>,
    pub(super) to: u32,
    pub(super) order: &'static str,
}

impl Letter {
    fn sender(&self) -> u32 {
        self.signers[self.signers.len() - 1]
    }

    /// The message as a schedule names it.
    fn name(&self) -> String {
        format!("{}-to-{}-via-{}", self.sender(), self.to, joined(&self.signers, "-"))
    }
}

fn joined(ids: &[u32], separator: &str) -> String {
    ids.iter().map(u32::to_string).collect::<Vec<_>>().join(separator)
}

/// How the traitors lie. In both cases the commander's true order is attack.
pub(super) enum Plot {
    /// They change, withhold and invent messages at random.
    Random(Pick),
    /// The commander is the first of them. They pass the order to retreat from one to the next, and
    /// the last one reveals it to this lieutenant alone.
    RevealTo(u32),
}

#[derive(Default)]
pub(super) struct Army {
    pub(super) n: u32,
    pub(super) m: u32,
    pub(super) traitors: Vec<u32>,
    /// The set V of each general.
    pub(super) orders: Vec<BTreeSet<&'static str>>,
    /// Every message that was sent, and whether it was valid.
    pub(super) sent: Vec<(Letter, bool)>,
    /// The texts that anybody has signed: an order, and the signers up to that signature.
    signed: BTreeSet<(&'static str, Vec<u32>)>,
    schedule: Vec<String>,
}

impl Army {
    /// Runs SM(m) to its end.
    pub(super) fn run(n: u32, m: u32, traitors: Vec<u32>, mut plot: Plot) -> Self {
        let orders = vec![BTreeSet::new(); n as usize];
        let mut army = Self { n, m, traitors, orders, ..Self::default() };
        let mut letters = army.sign("a", &[0]);
        for round in 1..=m as usize + 1 {
            letters = letters.into_iter().filter_map(|it| army.betray(it, &mut plot)).collect();
            if let Plot::Random(pick) = &mut plot {
                let count = pick.between(0, 3);
                letters.extend((0..count).filter_map(|_| army.invent(round, pick)));
            }
            letters = army.deliver(round, letters);
        }
        army
    }

    /// The scenario in which the traitors tell the same lies.
    pub(super) fn scenario(&self) -> String {
        let Self { n, m, .. } = self;
        let faulty = joined(&self.traitors, ",");
        let schedule = self.schedule.join(",");
        format!("v=2&alg=sm&n={n}&m={m}&faulty={faulty}&strategy=honest&schedule={schedule}")
    }

    /// Step 3: choice(V) of a lieutenant.
    pub(super) fn decision(&self, id: u32) -> &'static str {
        if self.orders[id as usize] == BTreeSet::from(["a"]) { "a" } else { "r" }
    }

    fn sign(&mut self, order: &'static str, signers: &[u32]) -> Vec<Letter> {
        self.signed.insert((order, signers.to_vec()));
        let others = (1..self.n).filter(|to| !signers.contains(to));
        others.map(|to| Letter { signers: signers.to_vec(), to, order }).collect()
    }

    fn is_valid(&self, Letter { signers, order, .. }: &Letter, round: usize) -> bool {
        let is_genuine = |k: usize| {
            self.traitors.contains(&signers[k])
                || self.signed.contains(&(*order, signers[..=k].to_vec()))
        };
        signers.len() == round && (0..round).all(is_genuine)
    }

    /// Step 2, for all messages of a round. Returns those of the next round.
    fn deliver(&mut self, round: usize, mut letters: Vec<Letter>) -> Vec<Letter> {
        letters.retain(|letter| {
            let is_valid = self.is_valid(letter, round);
            self.sent.push((letter.clone(), is_valid));
            is_valid
        });
        letters.sort_by_key(|it| (it.signers.clone(), it.to));
        letters.dedup_by_key(|it| (it.signers.clone(), it.to));
        let mut next = Vec::new();
        for Letter { signers, to, order } in letters {
            let k = signers.len() as u32 - 1;
            if self.orders[to as usize].insert(order) && k < self.m {
                next.extend(self.sign(order, &[signers, vec![to]].concat()));
            }
        }
        next
    }

    /// What the sender of `letter` really sends.
    fn betray(&mut self, letter: Letter, plot: &mut Plot) -> Option<Letter> {
        let Some(rank) = self.traitors.iter().position(|&id| id == letter.sender()) else {
            return Some(letter);
        };
        let order = match plot {
            Plot::Random(pick) => pick.one_of(&["a", "r", "x", letter.order]),
            Plot::RevealTo(victim) => {
                let next = *self.traitors.get(rank + 1).unwrap_or(victim);
                match (letter.signers == self.traitors[..=rank] && letter.to == next, rank) {
                    (true, _) => "r",
                    (false, 0) => "a",
                    (false, _) => "x",
                }
            }
        };
        self.schedule.push(lie(&letter.name(), order));
        (order != "x").then_some(Letter { order, ..letter })
    }

    /// A message of a traitor with random signers, sometimes too many or too few for its round.
    fn invent(&mut self, round: usize, pick: &mut Pick) -> Option<Letter> {
        let is_any_length = pick.between(0, 3) == 0;
        let length = if is_any_length { pick.between(1, self.m + 1) as usize } else { round };
        let lieutenants = shuffled(1..self.n, pick);
        let letter = Letter {
            signers: [&[0], &lieutenants[1..length]].concat(),
            to: lieutenants[0],
            order: pick.one_of(&["a", "r"]),
        };
        self.traitors.contains(&letter.sender()).then(|| {
            let at = (round - 1) * ROUND_US;
            self.schedule.push(format!("inject-{}-says-{}-at-{at}us", letter.name(), letter.order));
            letter
        })
    }
}

pub(super) fn shuffled(ids: std::ops::Range<u32>, pick: &mut Pick) -> Vec<u32> {
    let mut ids: Vec<_> = ids.collect();
    ids.sort_by_cached_key(|_| pick.between(0, 1_000_000));
    ids
}
