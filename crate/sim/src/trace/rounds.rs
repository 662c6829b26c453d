//! Computes when each round of a recorded run begins and ends, for the page's timeline. Nodes may
//! be in different rounds at the same moment; the run as a whole is in the round of the slowest
//! node.

use super::{EventKind, Trace};
use crate::{Round, Tick};
use serde::Serialize;
use std::collections::BTreeSet;

/// The time span of one round, in ticks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct RoundSpan {
    /// The round number, starting at 1.
    pub round: Round,
    /// The tick at which the round begins, which is the end of the previous round.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub from: Tick,
    /// The tick at which the round ends.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub to: Tick,
    /// The earlier of `from` and the departure of the round's first message. Fast nodes can send
    /// before the slowest node has finished the previous round.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub earliest: Tick,
}

impl Trace {
    /// Records that the engine announced the end of the next round at `now`.
    pub(crate) fn announce_round_end(&mut self, now: Tick) {
        if self.keeps_all_events() {
            self.announced_ends.push(now);
        }
    }

    /// Whether the run has rounds to show: the end of a round was announced, or some message
    /// belongs to a round after the first.
    pub fn has_rounds(&self) -> bool {
        !self.announced_ends.is_empty() || self.tally().rounds > 1
    }

    /// The rounds of a run in lockstep, without those that would begin after its last event.
    pub fn lockstep_round_spans(&self) -> Vec<RoundSpan> {
        let mut spans = self.round_spans(&self.announced_ends);
        spans.retain(|span| span.from < span.to);
        spans
    }

    /// Computes the rounds for protocols such as OM(m), whose nodes relay each message at once. A
    /// round ends when its last message arrives.
    pub fn relay_round_spans(&self) -> Vec<RoundSpan> {
        let mut ends = vec![0; usize::from(self.tally().rounds) + 1];
        for (&round, arrived) in self.messages.round.iter().zip(self.messages.arrived.iter()) {
            if let Some(end) = ends.get_mut(usize::from(round)) {
                *end = arrived.max(*end);
            }
        }
        self.round_spans(&ends[1..])
    }

    /// Computes the time span of each round, for protocols whose nodes advance round by round. A
    /// round ends when the engine announces its end, or when the last node sends its first message
    /// of the next round. Set `sends_ahead` if the run's final messages belong to a round that
    /// never takes place.
    pub fn node_round_spans(&self, sends_ahead: bool) -> Vec<RoundSpan> {
        let messages = &self.messages;
        let kinds = [EventKind::HOLD, EventKind::DECIDE, EventKind::TOSS, EventKind::UNANIMOUS];
        let sent = messages.round.iter().map(|round| round.saturating_sub(sends_ahead.into()));
        let rounds = self.events_of(&kinds).map(|(_, event)| self.events.round[event]).chain(sent);
        let mut entered = vec![None; usize::from(rounds.fold(1, Round::max)) + 1];
        let mut seen = BTreeSet::new();
        for (id, &round) in messages.round.iter().enumerate() {
            if usize::from(round) < entered.len() && seen.insert((round, messages.from[id])) {
                entered[usize::from(round)] = Some(messages.queued.at(id));
            }
        }
        let ends = entered[2..].iter().enumerate().map(|(index, next)| {
            next.iter().chain(self.announced_ends.get(index)).copied().min().unwrap_or(0)
        });
        self.round_spans(&ends.chain([self.ticks]).collect::<Vec<_>>())
    }

    /// The rounds that end at the ticks `ends`, each beginning where the one before it ends.
    pub fn round_spans(&self, ends: &[Tick]) -> Vec<RoundSpan> {
        let mut spans: Vec<RoundSpan> = Vec::new();
        for (&end, round) in ends.iter().zip(1..=Round::MAX) {
            let from = spans.last().map_or(0, |before| before.to);
            spans.push(RoundSpan { round, from, to: end.clamp(from, self.ticks), earliest: from });
        }
        for (_, event) in self.events_of(&[EventKind::DEPART]) {
            let index = usize::from(self.events.round[event]).checked_sub(1);
            if let Some(span) = index.and_then(|index| spans.get_mut(index)) {
                span.earliest = span.earliest.min(self.events.time.at(event));
            }
        }
        spans
    }
}
