//! Inboxes: a node handles one message at a time, in the order of their arrival.
//!
//! Reading takes time by the size of the message and the bandwidth. Checking takes time, too: N(1,
//! 0.2) ms for a signature and a shifted lognormal time for data, about 5.9 ms in all (the course's
//! network, 2020). Duplicates are read and checked like other messages.

use super::latency::{normal, ticks};
use super::{Bandwidth, Validation};
use crate::node::{MessageMeta, Validated};
use crate::rng::{Draws, Purpose};
use crate::{NodeId, TAMPERED, Tick, Value};
use rand_distr::{Distribution, LogNormal};

/// Bytes in a mebibit.
const MEBIBIT: f64 = 131_072.0;
/// The least bandwidth.
const SLOWEST: f64 = 0.01;

/// The inboxes and lines of all nodes.
#[derive(Debug)]
pub(crate) struct Inboxes {
    seed: u64,
    validation: Validation,
    /// How long checking data takes beyond the least time, in milliseconds.
    data_check: LogNormal<f64>,
    signed: bool,
    /// Bytes in a millisecond, up and down, of each node; empty if size does not matter.
    lines: Vec<(f64, f64)>,
    /// When each node has handled all messages that it has.
    busy: Vec<Tick>,
}

impl Inboxes {
    pub(super) fn new(
        seed: u64,
        nodes: u32,
        bandwidth: &Bandwidth,
        (validation, signed): (Validation, bool),
    ) -> Self {
        let line = |node: u32, direction: u64| {
            let Bandwidth::Lines { mean, sd } = *bandwidth else { return 0.0 };
            let counters = [u64::from(node), direction];
            let mut draws = Draws::new(seed, Purpose::BANDWIDTH, &counters);
            let mebibits = normal(f64::from(mean), f64::from(sd), &mut draws).max(SLOWEST);
            mebibits * MEBIBIT / 1e3
        };
        let limited = *bandwidth != Bandwidth::Free;
        let lines = (0..if limited { nodes } else { 0 }).map(|node| (line(node, 0), line(node, 1)));
        let data_check = LogNormal::new(libm::log(0.042_578_5), 0.495_125_63);
        Self {
            seed,
            validation,
            data_check: data_check.expect("a finite deviation"),
            signed,
            lines: lines.collect(),
            busy: vec![0; nodes as usize],
        }
    }

    /// How long a sender needs for this many bytes.
    pub(crate) fn upload(&self, node: NodeId, bytes: u32) -> Tick {
        self.lines.get(node as usize).map_or(0, |(up, _)| ticks(f64::from(bytes) / up))
    }

    /// Puts a message into its receiver's inbox. Returns when the receiver has handled it.
    pub(crate) fn enqueue(
        &mut self,
        now: Tick,
        to: NodeId,
        meta: &MessageMeta,
        name: [u64; 3],
    ) -> Tick {
        let line = self.lines.get(to as usize);
        let reading = line.map_or(0, |(_, down)| ticks(f64::from(meta.bytes) / down));
        let skips = self.validation == Validation::Skip;
        let checking = if skips { 0 } else { self.validation_time(meta.validated, name) };
        let busy = &mut self.busy[to as usize];
        *busy = (*busy).max(now) + reading + checking;
        *busy
    }

    fn validation_time(&self, validated: Validated, name: [u64; 3]) -> Tick {
        if validated == Validated::Nothing {
            return 0;
        }
        let mut draws = Draws::new(self.seed, Purpose::VALIDATION, &name);
        let signature = normal(1.0, 0.2, &mut draws);
        if validated == Validated::Signature {
            return ticks(signature);
        }
        let data = 4.892_564 + self.data_check.sample(&mut draws);
        ticks(signature) + ticks(data)
    }

    /// Whether receivers check messages and reject invalid ones.
    pub(crate) fn validates(&self) -> bool {
        self.validation == Validation::On
    }

    /// Whether a receiver rejects a message: its data is invalid, or its signature shows that it
    /// was changed.
    pub(crate) fn rejects(&self, meta: &MessageMeta, says: Value) -> bool {
        let tampered = self.signed && says == TAMPERED;
        let checked = meta.validated != Validated::Nothing;
        self.validates() && checked && (meta.invalid || tampered)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn inboxes(bandwidth: &Bandwidth, validation: Validation) -> Inboxes {
        Inboxes::new(1, 3, bandwidth, (validation, true))
    }

    fn message(bytes: u32, validated: Validated) -> MessageMeta {
        MessageMeta { bytes, validated, ..MessageMeta::default() }
    }

    /// Seed row 37.
    #[test]
    fn a_message_waits_for_earlier_ones_even_if_it_needs_no_check() {
        let mut inboxes = inboxes(&Bandwidth::Free, Validation::On);
        let first = inboxes.enqueue(100, 1, &message(300, Validated::Data), [0, 0, 1]);
        assert!((5_000..8_000).contains(&(first - 100)), "about 5.9 ms: {first}");
        let second = inboxes.enqueue(101, 1, &message(20, Validated::Nothing), [0, 1, 1]);
        assert_eq!(second, first);
        let elsewhere = inboxes.enqueue(101, 2, &message(20, Validated::Nothing), [0, 2, 2]);
        assert_eq!(elsewhere, 101, "another receiver has an inbox of its own");
    }

    /// Seed row 29.
    #[test]
    fn reading_takes_time_by_size_and_bandwidth() {
        let lines = Bandwidth::Lines { mean: 50, sd: 0 };
        let mut inboxes = inboxes(&lines, Validation::Skip);
        // 50 mebibits a second are 6,553.6 bytes a millisecond.
        assert_eq!(inboxes.enqueue(0, 0, &message(65_536, Validated::Data), [0; 3]), 10_000);
        assert_eq!(inboxes.upload(0, 65_536), 10_000);
    }

    /// Seed row 38.
    #[test]
    fn only_a_receiver_that_checks_rejects() {
        let tampered = |validation, validated| {
            inboxes(&Bandwidth::Free, validation).rejects(&message(1, validated), TAMPERED)
        };
        assert!(tampered(Validation::On, Validated::Signature));
        assert!(!tampered(Validation::Off, Validated::Data));
        assert!(!tampered(Validation::On, Validated::Nothing));
    }
}
