//! Decides whether a history of client operations is linearizable (Herlihy, Wing 1990), using the
//! search of Wing and Gong (1993) with the cache of Lowe (2017). The search works for any kind of
//! object, which a [`Specification`] describes.

use bivouac_sim::Tick;
use std::collections::BTreeSet;

/// A set of calls, as a bit mask over their indices.
type CallSet = u128;

/// The maximum number of calls in a history.
pub const CALLS_MAX: usize = CallSet::BITS as usize;
/// The maximum number of steps in one search, after which the result is unknown.
const STEPS_MAX: u32 = 100_000;

/// When a call began, and when it returned.
#[derive(Clone, Copy, Debug)]
pub struct Interval {
    /// The tick of the request.
    pub start: Tick,
    /// The tick of the answer, or `None` if the call is unanswered. Such a call may take effect at
    /// any later time, or never. A call precedes another only if its end is less than the other's
    /// start.
    pub end: Option<Tick>,
}

/// A sequential object, and the operations and results of the calls.
pub trait Specification {
    /// A state of the object.
    type State: Copy + Ord;

    /// The state before the first operation.
    fn initial_state(&self) -> Self::State;

    /// The object's state after applying the call at `index` to `state`, or `None` if the call's
    /// result is impossible there. `is_open` means that the call is unanswered, so any result is
    /// possible; return `None` for such a call only if placing it here cannot help.
    fn apply_call(
        &mut self,
        state: Self::State,
        index: usize,
        is_open: bool,
    ) -> Option<Self::State>;

    /// Whether the specification has no memory left for new states. If true, the search stops, and
    /// linearizability is reported as unknown.
    fn is_full(&self) -> bool {
        false
    }
}

/// The result of a linearizability check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Linearizability {
    /// Some sequential order of the calls explains all results.
    Holds,
    /// The history is not linearizable: no order explains the results of the calls at these
    /// indices, whatever the other calls returned.
    Violated(Vec<usize>),
    /// The search has used up its steps or its memory.
    Unknown,
}

struct Search<'a, S: Specification> {
    specification: &'a mut S,
    calls: &'a [Interval],
    /// The cache of configurations from which no order exists, each a set of linearized calls and
    /// the resulting state.
    failed: BTreeSet<(CallSet, S::State)>,
    steps_left: u32,
}

impl<S: Specification> Search<'_, S> {
    /// Whether the calls that are not in `done` can be linearized, starting from `state`. Returns
    /// `None` if the search hits a limit.
    fn can_linearize_rest(&mut self, done: CallSet, state: S::State) -> Option<bool> {
        let calls = self.calls;
        let left = (0..calls.len()).filter(|index| done >> index & 1 == 0);
        let Some(first_end) = left.clone().filter_map(|index| calls[index].end).min() else {
            return Some(true);
        };
        if self.failed.contains(&(done, state)) {
            return Some(false);
        }
        for index in left.filter(|&index| calls[index].start <= first_end) {
            self.steps_left =
                self.steps_left.checked_sub(1).filter(|_| !self.specification.is_full())?;
            let is_open = calls[index].end.is_none();
            let next = self.specification.apply_call(state, index, is_open);
            // Skip an unanswered call that would not change the state, because that is the same as
            // the call never taking effect.
            if let Some(next) = next.filter(|&next| !is_open || next != state)
                && self.can_linearize_rest(done | 1 << index, next)?
            {
                return Some(true);
            }
        }
        self.failed.insert((done, state));
        Some(false)
    }
}

fn has_order(specification: &mut impl Specification, calls: &[Interval]) -> Option<bool> {
    let initial = specification.initial_state();
    let mut search =
        Search { specification, calls, failed: BTreeSet::new(), steps_left: STEPS_MAX };
    search.can_linearize_rest(0, initial)
}

/// Checks whether `calls` are linearizable. To find a small explanation of a violation, it treats
/// each call in turn as unanswered, and leaves it so if the history is still not linearizable.
/// Removing calls instead would be wrong, because any read fails without its write.
///
/// # Panics
///
/// If there are more than [`CALLS_MAX`] calls.
pub fn judge(specification: &mut impl Specification, calls: &[Interval]) -> Linearizability {
    assert!(calls.len() <= CALLS_MAX, "the settings limit the history");
    match has_order(specification, calls) {
        Some(true) => return Linearizability::Holds,
        None => return Linearizability::Unknown,
        Some(false) => {}
    }
    let mut relaxed = calls.to_vec();
    for index in 0..calls.len() {
        if relaxed[index].end.take().is_some() && has_order(specification, &relaxed) != Some(false)
        {
            relaxed[index] = calls[index];
        }
    }
    Linearizability::Violated((0..calls.len()).filter(|&it| relaxed[it].end.is_some()).collect())
}
