//! The engine's priority queue. Events are ordered by tick, and within a tick by insertion order.
//!
//! The queue consists of hierarchical timing wheels (Varghese and Lauck 1987). A tick has eleven
//! digits of six bits. An event that is not due yet waits in the wheel of the most significant
//! digit in which its tick differs from the present tick, in the list for its value of that digit.

use crate::Tick;
use std::cell::Cell;
use std::collections::VecDeque;

/// The timing wheels split a tick into `DIGITS` digits of `DIGIT_BITS` bits each.
const DIGIT_BITS: u32 = 6;
const DIGITS: usize = 11;
/// The maximum capacity, in events, that a list keeps allocated after it has been emptied.
const RETAINED_CAPACITY_MAX: usize = 1024;

/// A priority queue of future events, ordered by tick and then by insertion order.
#[derive(Debug)]
pub(crate) struct Queue<E> {
    /// The tick of the events in `due`. It advances when `next_tick` or `pop` finds `due` empty.
    now: Tick,
    /// The events at the tick `now`, in insertion order.
    due: VecDeque<E>,
    /// The events after the tick `now`, in buckets. An event's bucket is given by the highest
    /// six-bit digit in which its tick differs from `now` (its timing wheel), and by that digit's
    /// value.
    buckets: Vec<Vec<(Tick, E)>>,
    /// For each timing wheel, a bit mask that says which of its 64 lists in `buckets` contain
    /// events.
    occupied: [u64; DIGITS],
    /// The index and length of the list that `peek_tick` searched last, and its first tick. Churn
    /// peeks many times between two events. `None` if events have left a list since then.
    peeked: Cell<Option<((usize, usize), Tick)>>,
}

impl<E> Queue<E> {
    /// A queue without events.
    pub(crate) fn new() -> Self {
        let buckets = (0..DIGITS << DIGIT_BITS).map(|_| Vec::new()).collect();
        Self {
            now: 0,
            due: VecDeque::new(),
            buckets,
            occupied: [0; DIGITS],
            peeked: Cell::new(None),
        }
    }

    /// Adds an event at `tick`. Events with the same tick come out in insertion order. `tick` must
    /// not be earlier than the tick of the last event taken.
    #[inline]
    pub(crate) fn push(&mut self, tick: Tick, event: E) {
        let Some(bit) = (tick ^ self.now).checked_ilog2() else {
            return self.due.push_back(event);
        };
        let index = bit / DIGIT_BITS;
        let digit = tick >> (index * DIGIT_BITS) & ((1 << DIGIT_BITS) - 1);
        self.buckets[(index << DIGIT_BITS) as usize | digit as usize].push((tick, event));
        self.occupied[index as usize] |= 1 << digit;
    }

    /// Advances the queue to the next event and returns its tick. After this call, no event may be
    /// added for an earlier tick; use [`Self::peek_tick`] to peek without that restriction.
    #[inline]
    pub(crate) fn next_tick(&mut self) -> Option<Tick> {
        if self.due.is_empty() {
            self.advance_wheels()?;
        }
        Some(self.now)
    }

    /// Advances `now` to the next tick that has events, and moves those events to `due`. Later
    /// events from the same list are redistributed to lists that cover shorter time spans, in their
    /// order.
    fn advance_wheels(&mut self) -> Option<()> {
        self.peeked.set(None);
        let Some(index) = self.occupied.iter().position(|&lists| lists != 0) else {
            self.now = 0;
            return None;
        };
        let list = index << DIGIT_BITS | self.occupied[index].trailing_zeros() as usize;
        self.occupied[index] &= self.occupied[index] - 1;
        if self.buckets[list].len() == 1 {
            let (tick, event) = self.buckets[list].pop()?;
            self.now = tick;
            self.due.push_back(event);
            return Some(());
        }
        let mut events = std::mem::take(&mut self.buckets[list]);
        self.now = events.iter().map(|&(tick, _)| tick).min()?;
        for (tick, event) in events.drain(..) {
            self.push(tick, event);
        }
        events.shrink_to(RETAINED_CAPACITY_MAX);
        self.buckets[list] = events;
        Some(())
    }

    /// Returns the tick of the next event without advancing the queue, so earlier events may still
    /// be added.
    pub(crate) fn peek_tick(&self) -> Option<Tick> {
        if !self.due.is_empty() {
            return Some(self.now);
        }
        let wheel = self.occupied.iter().position(|&lists| lists != 0)?;
        let list = wheel << DIGIT_BITS | self.occupied[wheel].trailing_zeros() as usize;
        let key = (list, self.buckets[list].len());
        if self.peeked.get().is_none_or(|(searched, _)| searched != key) {
            self.peeked.set(Some((key, self.buckets[list].iter().map(|&(tick, _)| tick).min()?)));
        }
        self.peeked.get().map(|(_, tick)| tick)
    }

    /// Takes the next event.
    #[inline]
    pub(crate) fn pop(&mut self) -> Option<(Tick, E)> {
        Some((self.next_tick()?, self.due.pop_front()?))
    }

    /// Whether no event is left.
    pub(crate) fn is_empty(&self) -> bool {
        self.due.is_empty() && self.occupied == [0; DIGITS]
    }

    /// All events that have not been taken, in any order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Tick, &E)> {
        let buckets = self.buckets.iter().flatten().map(|(tick, event)| (*tick, event));
        self.due.iter().map(|event| (self.now, event)).chain(buckets)
    }

    /// Removes the events for which `unwanted` is true.
    pub(crate) fn remove(&mut self, mut unwanted: impl FnMut(Tick, &E) -> bool) {
        self.peeked.set(None);
        self.due.retain(|event| !unwanted(self.now, event));
        for (wheel, occupied) in self.occupied.iter_mut().enumerate() {
            let mut left = *occupied;
            while left != 0 {
                let digit = left.trailing_zeros();
                left &= left - 1;
                let list = &mut self.buckets[wheel << DIGIT_BITS | digit as usize];
                list.retain(|(tick, event)| !unwanted(*tick, event));
                if list.is_empty() {
                    *occupied &= !(1 << digit);
                }
            }
        }
    }

    /// Takes all events, in order.
    pub(crate) fn drain(&mut self) -> Vec<(Tick, E)> {
        std::iter::from_fn(|| self.pop()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::{Purpose, below, draw};
    use std::collections::BTreeMap;

    #[test]
    fn events_come_by_tick_and_then_in_the_order_they_were_added() {
        let mut queue = Queue::new();
        for (tick, event) in [(5, 'c'), (3, 'b'), (5, 'a'), (3, 'd')] {
            queue.push(tick, event);
        }
        assert_eq!(queue.next_tick(), Some(3));
        assert_eq!(queue.drain(), [(3, 'b'), (3, 'd'), (5, 'c'), (5, 'a')]);
        assert!(queue.is_empty());
    }

    /// Compares a queue that grows and shrinks with a sorted map.
    #[test]
    fn the_order_depends_neither_on_the_number_of_events_nor_on_how_far_they_are() {
        for seed in 0..40 {
            let mut queue = Queue::new();
            let mut map = BTreeMap::new();
            let mut now = seed * 37_449;
            let random = |limit, step| below(limit, draw(seed, Purpose::TIMER, &[limit, step]));
            for step in 0..20_000 {
                let shrinks = step / 4_000 % 2 == 1;
                if random(10, step) < if shrinks { 3 } else { 7 } {
                    let far = [1, 40, 1_000, 1 << 18, 1 << 40][random(5, step) as usize];
                    let tick = now + random(far, step);
                    queue.push(tick, step);
                    map.insert((tick, step), step);
                } else {
                    let next = map.pop_first().map(|((tick, _), event)| (tick, event));
                    assert_eq!(queue.next_tick(), next.map(|(tick, _)| tick), "seed {seed}");
                    assert_eq!(queue.pop(), next, "seed {seed}, step {step}");
                    now = next.map_or(now, |(tick, _)| tick);
                }
                if step % 500 == 0 {
                    queue.remove(|_, event| event % 3 == 0);
                    map.retain(|_, event| *event % 3 != 0);
                }
                assert_eq!(queue.is_empty(), map.is_empty());
                let first = map.first_key_value().map(|(&(tick, _), _)| tick);
                assert_eq!(queue.peek_tick(), first, "seed {seed}, step {step}");
            }
            let rest = map.into_iter().map(|((tick, _), event)| (tick, event));
            assert_eq!(queue.drain(), rest.collect::<Vec<_>>(), "seed {seed}");
        }
    }
}
