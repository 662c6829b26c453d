//! Shrinks a counterexample until no schedule entry can be removed (delta debugging; Zeller,
//! Hildebrandt 2002).

use crate::TICKS_MAX;
use crate::{Case, Checker};
use bivouac_protocol::violation::Violation;
use bivouac_sim::schedule::{MessageFault, MessageFilter, ScheduleEntry, Selector};
use std::ops::Range;

/// If a counterexample has at least this many schedule entries on one link, shrinking tries to
/// merge them into a single entry. Fewer entries are more informative when left separate.
const JOINED_MIN: usize = 3;

/// One way to simplify a counterexample, such as removing some entries of its schedule.
#[derive(Clone, Debug)]
enum Reduction {
    Entries(Range<usize>),
    /// Replace all schedule entries on one link with a single entry, which applies the fault of the
    /// entry at this index to every message until the violation.
    Link(usize),
    /// The schedule entry at this index crashes a node during a broadcast. Remove this range from
    /// its list of receivers that still get the message.
    Receivers(usize, Range<usize>),
    /// Make the Byzantine node at this index honest.
    Liar(usize),
    /// Drop the built-in strategy, so that Byzantine nodes only do what the schedule says.
    Strategy,
}

/// A counterexample that is being shrunk. It always violates the same property, within the model.
#[derive(Clone, Debug)]
pub struct Shrinker {
    case: Case,
    violation: Violation,
    /// The simplifications that are left to try in the current pass over the counterexample. They
    /// are taken from the end.
    open: Vec<Reduction>,
    /// True if the current pass has simplified the counterexample, in which case another pass
    /// follows.
    has_shrunk: bool,
}

impl Shrinker {
    /// Starts shrinking `case`. Returns `None` if the case violates no property.
    pub fn new(checker: &Checker, case: Case) -> Option<Self> {
        let violation = checker.find_violation(&case)?;
        Some(Self { case, violation, open: Vec::new(), has_shrunk: true })
    }

    /// The simplest counterexample found so far.
    pub fn simplest_case(&self) -> &Case {
        &self.case
    }

    /// Tries at most `runs` simplifications, each of which needs one run. Returns `true` once the
    /// counterexample cannot be shrunk further.
    pub fn advance(&mut self, checker: &Checker, runs: u32) -> bool {
        for _ in 0..runs {
            if self.open.is_empty() && std::mem::take(&mut self.has_shrunk) {
                self.open = self.reductions_for_pass(checker);
            }
            let Some(reduction) = self.open.pop() else { return true };
            if let Some(case) = self.apply_reduction(reduction)
                && checker.model().allows(&case.byzantine, &case.schedule)
                && checker
                    .find_violation(&case)
                    .is_some_and(|it| it.is_same_failure(&self.violation))
            {
                (self.case, self.has_shrunk) = (case, true);
            }
        }
        false
    }

    /// Lists the simplifications to try in one pass, with the first to try at the end. Removing
    /// long ranges of schedule entries is tried first and, among equally long ranges, the later
    /// ones.
    fn reductions_for_pass(&self, checker: &Checker) -> Vec<Reduction> {
        let length = self.case.schedule.len();
        let mut all = Vec::new();
        // A check that names its Byzantine nodes keeps them, and their strategy if it names one.
        let chooses_liars = checker.base.faulty.is_empty();
        if chooses_liars {
            all.extend((0..self.case.byzantine.len()).map(Reduction::Liar));
        }
        if chooses_liars || checker.strategies.contains(&"honest") {
            all.push(Reduction::Strategy);
        }
        for (index, entry) in self.case.schedule.iter().enumerate() {
            if let ScheduleEntry::On(_, MessageFault::Crash(ids)) = entry {
                all.extend((0..ids.len()).map(|at| Reduction::Receivers(index, at..at + 1)));
                all.push(Reduction::Receivers(index, 0..ids.len()));
            }
        }
        all.extend((0..length).map(Reduction::Link));
        for size in (0..=length.next_power_of_two().ilog2()).map(|power| 1_usize << power) {
            let starts = (0..length).step_by(size.div_ceil(2));
            all.extend(starts.map(|start| Reduction::Entries(start..start + size)));
        }
        all
    }

    /// Applies `reduction` to a copy of the counterexample. Returns `None` if it does not apply,
    /// for example because the entries that it refers to have been removed meanwhile.
    fn apply_reduction(&self, reduction: Reduction) -> Option<Case> {
        let mut case = self.case.clone();
        let schedule = &mut case.schedule;
        match reduction {
            Reduction::Entries(range) => {
                schedule.get(range.start)?;
                schedule.drain(range.start..range.end.min(schedule.len()));
            }
            Reduction::Link(index) => {
                let ScheduleEntry::On(own, fault) = schedule.get(index)?.clone() else {
                    return None;
                };
                let link = |it: Selector| (it.from, it.to);
                let is_on_link =
                    |it: &mut ScheduleEntry| it.sort_key().0.map(link) == Some(link(own));
                (schedule.extract_if(.., is_on_link).count() >= JOINED_MIN).then_some(())?;
                let which = MessageFilter::Period(0, TICKS_MAX.min(self.violation.tick + 1));
                schedule.push(ScheduleEntry::On(Selector { which, ..own }, fault));
                schedule.sort_by_key(ScheduleEntry::sort_key);
            }
            Reduction::Receivers(index, range) => {
                let ScheduleEntry::On(_, MessageFault::Crash(ids)) = schedule.get_mut(index)?
                else {
                    return None;
                };
                ids.get(range.clone()).filter(|ids| !ids.is_empty())?;
                ids.drain(range);
            }
            Reduction::Strategy if case.strategy == "honest" => return None,
            Reduction::Strategy => case.strategy = "honest",
            Reduction::Liar(index) => _ = case.byzantine.remove(index),
        }
        Some(case)
    }
}
