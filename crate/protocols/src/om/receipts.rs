//! Two generals who confirm every message: Gray, "Notes on Data Base Operating Systems", 1978,
//! section 5.8.3.3.
//!
//! The commander sends the order. General 1 confirms it with a receipt, the commander confirms that
//! receipt with another one, and so on. A message is only sent if the one before it arrived. So a
//! general does what the last message that it waits for says, and retreats if that message is
//! missing. Nobody confirms the last message, so its sender cannot know whether it arrived.

use super::general::Report;
use super::{COMMANDER, OmConfig};
use crate::protocol::Scenario;
use bivouac_scenario::RETREAT;
use bivouac_sim::fields::{Fields, MessageKind};
use bivouac_sim::message_key::{HOPS_MAX, MessageKey, Path};
use bivouac_sim::node::{Context, Message, Node};
use bivouac_sim::{NodeId, Round, Value};

/// The most receipts: a message names all who handled it.
pub(super) const RECEIPTS_MAX: u64 = HOPS_MAX as u64 - 1;

/// The last message that a general waits for, the order being the first; 0 if it waits for none.
fn last_awaited(receipts: u32, node: NodeId) -> Round {
    let messages = receipts as Round + 1;
    messages - Round::from(NodeId::from(messages % 2) != node)
}

/// The path by which a message counts in the tree of its receiver; `None` if it does not count.
/// With receipts, only the last message that a lieutenant waits for counts, in place of the order.
pub(super) fn counted_path<'a>(om: &OmConfig, path: &'a [u16]) -> Option<&'a [u16]> {
    match om.receipts {
        0 => Some(path),
        receipts => (path.len() == usize::from(last_awaited(receipts, 1))).then(|| &path[..1]),
    }
}

/// One of the two generals.
#[derive(Clone, Debug)]
pub(super) struct General {
    me: NodeId,
    order: Value,
    receipts: u32,
    decided: bool,
}

/// Both generals.
pub(super) fn generals(scenario: &Scenario) -> Vec<General> {
    let &OmConfig { order, receipts, .. } = scenario.config();
    (0..scenario.n).map(|me| General { me, order, receipts, decided: false }).collect()
}

impl Node for General {
    type Message = Report;

    fn forge(&self, key: MessageKey, value: Value, fields: &str) -> Option<Report> {
        Report::forged(key, value, fields)
    }

    fn kind_of(report: &Report) -> MessageKind {
        MessageKind::new(if report.key().round() == 1 { "order" } else { "receipt" })
    }

    fn state(&self) -> Option<Fields> {
        Some(Fields::of("decided", self.decided))
    }

    fn start(&mut self, cx: &mut Context<Report>) {
        if self.me == COMMANDER {
            cx.send(1, Report::new(path_of(1), self.order));
        }
    }

    fn receive(&mut self, from: NodeId, report: Report, cx: &mut Context<Report>) {
        let round = report.key().round();
        if u32::from(round) <= self.receipts {
            cx.send(from, Report::new(path_of(round + 1), report.value()));
        }
        if round == last_awaited(self.receipts, self.me) && !self.decided {
            self.decide(report.value(), cx);
        }
    }

    fn round_ended(&mut self, round: Round, cx: &mut Context<Report>) {
        if round == last_awaited(self.receipts, self.me) && !self.decided {
            cx.report_silence(path_of(round));
            self.decide(RETREAT, cx);
        }
    }
}

impl General {
    fn decide(&mut self, value: Value, cx: &mut Context<Report>) {
        self.decided = true;
        cx.decide(value, 0);
    }
}

/// Who handled a message: the two generals in turn.
fn path_of(round: Round) -> Path {
    (1..round).fold(Path::from_origin(COMMANDER), |path, hop| path.then(NodeId::from(hop % 2)))
}

#[cfg(test)]
mod tests {
    use crate::protocol::properties::{Agreement, Validity};
    use crate::protocol::run::Run;

    /// The run with the message `lost` dropped, the order being the first; 0 for none.
    fn run(receipts: u32, lost: u32) -> Run {
        let text = format!("v=1&alg=om&n=2&receipts={receipts}");
        let whole = Run::begin(&text).expect("two generals").finish();
        if lost == 0 {
            return whole;
        }
        let text = format!("{text}&do=drop-{}-{}-{}", 1 - lost % 2, lost % 2, lost.div_ceil(2));
        Run::begin(&text).expect("two generals").finish()
    }

    #[test]
    fn both_obey_if_every_message_arrives() {
        for receipts in 1..=11 {
            let run = run(receipts, 0);
            assert_eq!(
                run.report().decisions,
                [Some("a".into()), Some("a".into())],
                "{receipts} receipts"
            );
            assert_eq!(run.trace().messages().to.len() as u32, receipts + 1);
        }
    }

    /// The loss of any other message keeps both from attacking.
    #[test]
    fn one_attacks_alone_if_the_last_message_is_lost_however_many_there_are() {
        for receipts in 1..=11 {
            for lost in 1..=receipts + 1 {
                let report = run(receipts, lost).report();
                let disagree = lost == receipts + 1;
                let expected = if disagree { Agreement::Violated } else { Agreement::Held };
                assert_eq!(
                    report.verdict.unwrap().agreement,
                    expected,
                    "{lost} of {receipts} receipts"
                );
                assert_eq!(report.verdict.unwrap().validity, Validity::Violated);
                let sender = lost as usize % 2;
                assert_eq!(report.decisions[1 - sender] == Some("a".into()), disagree);
            }
        }
    }
}
