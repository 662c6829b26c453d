//! The sums of some runs of one cell. They are whole numbers, so they do not depend on the order.

use bivouac_protocols::protocol::properties::{Agreement, Termination, Validity};
use bivouac_protocols::protocol::run_result::RunResult;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How often each whole number occurred.
pub(crate) type Histogram = BTreeMap<u64, u64>;

/// The sums of some runs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sums {
    /// How many runs there were.
    pub runs: u64,
    /// How many runs were not possible: the scenario is not valid, or too large.
    pub refused: u64,
    /// In how many of the runs the program failed. These have no verdicts and no measures.
    pub errors: u64,
    /// The number of the first of them.
    pub first_error: Option<u64>,
    /// How many runs had each verdict, by name.
    pub verdicts: BTreeMap<String, u64>,
    /// The rounds of those that terminated.
    pub rounds: Histogram,
    /// The messages sent.
    pub messages: Histogram,
    /// Each measure of those that have it.
    pub measures: BTreeMap<String, Histogram>,
}

/// The names of the verdicts on agreement and validity: for the run, and for generals by each rule.
const OF_ALL: [&str; 6] =
    ["agreed", "disagreed", "undecided", "valid", "invalid", "agreed_but_wrong"];
const OF_FLAT: [&str; 6] = [
    "flat_agreed",
    "flat_disagreed",
    "flat_undecided",
    "flat_valid",
    "flat_invalid",
    "flat_agreed_but_wrong",
];
const OF_RECURSIVE: [&str; 6] = [
    "recursive_agreed",
    "recursive_disagreed",
    "recursive_undecided",
    "recursive_valid",
    "recursive_invalid",
    "recursive_agreed_but_wrong",
];

const OF_THE_END: [&str; 2] = ["terminated", "capped"];
const OF_PLANS: [&str; 3] = ["plan_attack", "plan_retreat", "plan_none"];

/// The names of all verdicts.
pub fn verdicts() -> impl Iterator<Item = &'static str> {
    let by_rule = [OF_ALL, OF_FLAT, OF_RECURSIVE].into_iter().flatten();
    by_rule.chain(OF_THE_END).chain(OF_PLANS)
}

impl Sums {
    /// The sums of consecutive runs, of which the first has this number.
    pub fn of(first: u64, results: &[Option<RunResult>]) -> Self {
        let mut sums = Self::default();
        for (index, result) in (first..).zip(results) {
            sums.add(index, result.as_ref());
        }
        sums
    }

    /// Adds the run with this number; `None` stands for one that was not possible.
    pub(super) fn add(&mut self, index: u64, results: Option<&RunResult>) {
        let Some(results) = results else {
            self.refused += 1;
            return;
        };
        self.runs += 1;
        let Ok(verdict) = results.verdict else {
            self.errors += 1;
            self.first_error.get_or_insert(index);
            return;
        };
        self.judge(OF_ALL, (verdict.agreement, verdict.validity));
        let all_decided = verdict.termination == Termination::Reached;
        let [terminated, capped] = OF_THE_END;
        self.count(if all_decided { terminated } else { capped });
        if let Some(generals) = &results.generals {
            self.judge(OF_FLAT, generals.flat);
            self.judge(OF_RECURSIVE, generals.recursive);
            let [attack, retreat, none] = OF_PLANS;
            self.count(match generals.plan {
                Some("a") => attack,
                Some(_) => retreat,
                None => none,
            });
        }
        if all_decided {
            *self.rounds.entry(results.rounds.into()).or_default() += 1;
        }
        *self.messages.entry(results.sent).or_default() += 1;
        for (&name, &value) in &results.measures {
            let histogram = entry(&mut self.measures, name);
            *histogram.entry(value).or_default() += 1;
        }
    }

    fn judge(&mut self, of: [&str; 6], (agreement, validity): (Agreement, Validity)) {
        let [agreed, disagreed, undecided, valid, invalid, but_wrong] = of;
        self.count(match agreement {
            Agreement::Held => agreed,
            Agreement::Violated => disagreed,
            Agreement::Undecided => undecided,
        });
        match validity {
            Validity::Held => self.count(valid),
            Validity::Violated => self.count(invalid),
            Validity::Vacuous => {}
        }
        if agreement == Agreement::Held && validity == Validity::Violated {
            self.count(but_wrong);
        }
    }

    fn count(&mut self, verdict: &str) {
        *entry(&mut self.verdicts, verdict) += 1;
    }

    /// Adds the sums of other runs.
    pub fn merge(&mut self, other: &Self) {
        self.runs += other.runs;
        self.refused += other.refused;
        self.errors += other.errors;
        self.first_error = self.first_error.into_iter().chain(other.first_error).min();
        add_all(&mut self.verdicts, &other.verdicts);
        add_all(&mut self.rounds, &other.rounds);
        add_all(&mut self.messages, &other.messages);
        for (name, histogram) in &other.measures {
            add_all(self.measures.entry(name.clone()).or_default(), histogram);
        }
    }
}

/// The entry with this name. The name is copied only if the entry is new, because few names are
/// used very often.
fn entry<'a, V: Default>(map: &'a mut BTreeMap<String, V>, name: &str) -> &'a mut V {
    if !map.contains_key(name) {
        map.insert(name.into(), V::default());
    }
    map.get_mut(name).expect("it was inserted above")
}

fn add_all<K: Clone + Ord>(sums: &mut BTreeMap<K, u64>, others: &BTreeMap<K, u64>) {
    for (key, count) in others {
        *sums.entry(key.clone()).or_default() += count;
    }
}
