//! Adds rows and messages to a trace. No other code does.

use super::columns::append;
use super::{NO_VALUE, NONE, Outcome, Record, RowKind, Trace};
use crate::simulation::ledger::{Block, Item};
use crate::simulation::network::Route;
use crate::simulation::node::{MessageView, NodeEvent};
use crate::simulation::path::Path;
use crate::terms::{NOTHING, NodeId, Round, SubjectId, Tick, Value};
use std::rc::Rc;

/// An event with all that the digest depends on.
pub(crate) struct Event {
    pub(crate) time: Tick,
    pub(crate) kind: RowKind,
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) value: u8,
    pub(crate) round: Round,
    pub(crate) subject_id: u32,
}

/// A message that is added to the trace.
pub(crate) struct Sent<'a> {
    pub(crate) now: Tick,
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    /// The message as the protocol asks for it.
    pub(crate) view: &'a MessageView,
    pub(crate) value: Option<Value>,
    pub(crate) cause: u32,
    pub(crate) contents: Vec<(SubjectId, Value)>,
    pub(crate) signers: Vec<NodeId>,
    /// The place of its content. No other message on its way has the same one.
    pub(crate) slot: u32,
}

impl Trace {
    /// The number of a message: how many there were before it. If only sums are kept, it is the
    /// place of its content.
    #[inline]
    pub(crate) fn number(&self, sequence: u32, slot: u32) -> u32 {
        if self.keeps_all() { sequence } else { slot }
    }

    /// A message enters its sender's queue. Returns its row.
    pub(crate) fn send(&mut self, sent: &Sent, route: Route) -> u32 {
        let message = self.message(sent, route, Outcome::Pending);
        let tally = &mut self.tallies[self.at];
        tally.sent += 1;
        self.sent += 1;
        tally.rounds = tally.rounds.max(sent.view.key.round());
        self.message_row(sent.now, RowKind::Send, message, sent.cause)
    }

    /// A faulty node does not send a message that the protocol asks for.
    pub(crate) fn withhold(&mut self, sent: &Sent) -> u32 {
        let never = Route { departs: sent.now, arrives: sent.now, lost: false };
        let message = self.message(sent, never, Outcome::Withheld);
        self.message_row(sent.now, RowKind::Withhold, message, sent.cause)
    }

    /// A message departs.
    pub(crate) fn depart(&mut self, now: Tick, message: u32, cause: u32) -> u32 {
        self.message_row(now, RowKind::Depart, message, cause)
    }

    /// A message reaches its receiver's inbox, where it has to wait.
    pub(crate) fn arrive(&mut self, now: Tick, message: u32, cause: u32) -> u32 {
        if self.keeps_all() {
            self.messages.arrived.set(message as usize, now);
        }
        self.message_row(now, RowKind::Arrive, message, cause)
    }

    /// A message leaves the inbox in which it waited: its receiver handles it, misses it or rejects
    /// it.
    pub(crate) fn handle(&mut self, now: Tick, message: u32, outcome: Outcome, cause: u32) -> u32 {
        let kind = if outcome == Outcome::Delivered { RowKind::Handle } else { outcome.kind() };
        self.conclude(now, message, outcome);
        self.message_row(now, kind, message, cause)
    }

    /// A message arrives, is lost or is cut off.
    pub(crate) fn end(&mut self, now: Tick, message: u32, outcome: Outcome, cause: u32) -> u32 {
        if self.keeps_all() {
            let (messages, place) = (&mut self.messages, message as usize);
            messages.arrived.set(place, now);
            if outcome == Outcome::Cut {
                let departed = messages.departed.at(place).min(now);
                messages.departed.set(place, departed);
            }
        }
        self.conclude(now, message, outcome);
        self.message_row(now, outcome.kind(), message, cause)
    }

    fn conclude(&mut self, now: Tick, message: u32, outcome: Outcome) {
        let place = message as usize;
        let tally = &mut self.tallies[self.at];
        if outcome == Outcome::Delivered {
            let bytes = self.messages.details.bytes.get(place).copied().unwrap_or(0);
            tally.hear(self.messages.to[place], Value(self.messages.value[place]), bytes);
        } else {
            tally.dropped += 1;
        }
        if self.keeps_all() {
            self.messages.outcome[place] = outcome as u8;
            if self.network_columns {
                self.messages.details.handled.set(place, now);
            }
        }
    }

    /// A node notices that the report of a path is missing.
    pub(crate) fn silence(&mut self, now: Tick, node: NodeId, path: &Path) -> u32 {
        let (round, from) = (path.round(), path.sender());
        let (kind, subject_id) = (RowKind::Silence, self.subject_id);
        let event = Event { time: now, kind, from, to: node, value: NO_VALUE, round, subject_id };
        let row = self.row(&event, node, from, NONE, NONE);
        if self.keeps_all() {
            self.silences.push((row, *path));
        }
        row
    }

    /// A node does something with a value: it holds, tosses or decides.
    pub(crate) fn note(
        &mut self,
        now: Tick,
        kind: RowKind,
        node: NodeId,
        (value, round): (Value, Round),
        cause: u32,
    ) {
        let tally = &mut self.tallies[self.at];
        match kind {
            RowKind::Decide => tally.decided[node as usize] = Some((value, round)),
            RowKind::Toss => tally.tosses[node as usize] += 1,
            _ => {}
        }
        let (value, subject_id) = (value.0, self.subject_id);
        let event = Event { time: now, kind, from: node, to: NONE, value, round, subject_id };
        self.row(&event, node, NONE, NONE, cause);
    }

    /// Something happens to a node, or to the network.
    pub(crate) fn happen(&mut self, now: Tick, kind: RowKind, node: NodeId) {
        self.note(now, kind, node, (NOTHING, 0), NONE);
    }

    /// A node reports an event.
    pub(crate) fn report(&mut self, now: Tick, node: NodeId, reported: &NodeEvent, cause: u32) {
        let to = reported.peer.unwrap_or(NONE);
        let event = Event {
            time: now,
            kind: reported.kind.into(),
            from: node,
            to,
            value: reported.value.unwrap_or(NOTHING).0,
            round: reported.round,
            subject_id: reported.subject_id.unwrap_or(self.subject_id),
        };
        self.row(&event, node, to, NONE, cause);
    }

    /// A client has made a payment.
    pub(crate) fn item(&mut self, item: Item) {
        self.items.push(item);
    }

    /// A node has made a block.
    pub(crate) fn block(&mut self, now: Tick, block: Rc<Block>) {
        self.blocks.push((now, block));
    }

    fn message(&mut self, sent: &Sent, route: Route, outcome: Outcome) -> u32 {
        let number = self.number(self.numbered, sent.slot);
        self.numbered += 1;
        while self.messages.from.len() <= number as usize {
            self.messages.lengthen(self.network_columns);
        }
        let (messages, place) = (&mut self.messages, number as usize);
        messages.from[place] = sent.from;
        messages.to[place] = sent.to;
        messages.value[place] = sent.value.map_or(NO_VALUE, |value| value.0);
        messages.round[place] = sent.view.key.round();
        messages.arrived.set(place, route.arrives);
        if self.network_columns {
            let details = &mut messages.details;
            details.subject_id[place] = sent.view.meta.subject_id.unwrap_or(self.subject_id);
            details.bytes[place] = sent.view.meta.bytes;
        }
        if self.keeps_all() {
            self.write_down(place, sent, route, outcome);
        }
        number
    }

    /// Writes the columns of a message that are needed only if the whole trace is kept.
    fn write_down(&mut self, place: usize, sent: &Sent, route: Route, outcome: Outcome) {
        let path = self.intern(sent.view.key.hops());
        let messages = &mut self.messages;
        messages.held[place] = sent.view.value.0;
        messages.phase[place] = sent.view.key.phase();
        messages.queued.set(place, sent.now);
        messages.departed.set(place, route.departs);
        messages.outcome[place] = outcome as u8;
        messages.cause[place] = sent.cause;
        messages.path[place] = path;
        for &signer in &sent.signers {
            append(&mut self.signatures.0, place as u32);
            append(&mut self.signatures.1, signer);
        }
        if !self.network_columns {
            return;
        }
        let details = &mut messages.details;
        details.handled.set(place, Tick::MAX);
        details.contents[place] = self.contents.len() as u32;
        details.count[place] = sent.contents.len() as u16;
        for &content in &sent.contents {
            append(&mut self.contents, content);
        }
    }

    /// Where a path starts among the hops. It is added unless it equals the last one.
    fn intern(&mut self, path: &[u16]) -> u32 {
        if self.hops[self.last_path..] != *path {
            self.last_path = self.hops.len();
            for &hop in path {
                append(&mut self.hops, hop);
            }
        }
        self.last_path as u32
    }

    pub(super) fn message_row(
        &mut self,
        time: Tick,
        kind: RowKind,
        message: u32,
        cause: u32,
    ) -> u32 {
        if self.record == Record::SumsOnly {
            return self.count_row(time);
        }
        let place = message as usize;
        let (from, to) = (self.messages.from[place], self.messages.to[place]);
        let (value, round) = (self.messages.value[place], self.messages.round[place]);
        let reaches = matches!(
            kind,
            RowKind::Arrive | RowKind::Handle | RowKind::Refuse | RowKind::Miss | RowKind::Reject
        );
        let (node, peer) = if reaches { (to, from) } else { (from, to) };
        let details = self.messages.details.subject_id.get(place);
        let subject_id = details.copied().unwrap_or(self.subject_id);
        let event = Event { time, kind, from, to, value, round, subject_id };
        self.row(&event, node, peer, message, cause)
    }

    fn count_row(&mut self, time: Tick) -> u32 {
        self.ticks = time;
        self.length += 1;
        self.length - 1
    }

    pub(super) fn row(
        &mut self,
        event: &Event,
        node: NodeId,
        peer: NodeId,
        message: u32,
        cause: u32,
    ) -> u32 {
        let number = self.count_row(event.time);
        if self.record == Record::SumsOnly {
            return number;
        }
        self.digest.add(event);
        if self.record == Record::Sums {
            return number;
        }
        let rows = &mut self.rows;
        rows.time.push(event.time);
        append(&mut rows.kind, event.kind as u8);
        append(&mut rows.node, node);
        append(&mut rows.peer, peer);
        append(&mut rows.message, message);
        append(&mut rows.cause, cause);
        append(&mut rows.value, event.value);
        append(&mut rows.round, event.round);
        if self.network_columns {
            append(&mut rows.subject_id, event.subject_id);
        }
        number
    }
}
