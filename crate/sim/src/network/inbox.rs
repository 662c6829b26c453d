//! Inboxes: a node handles one message at a time, in the order of their arrival.
//!
//! Validating a message may take simulated time: N(1, 0.2) ms for a signature and a shifted
//! lognormal time for data, about 5.9 ms in all. These numbers come from a course notebook (see
//! `docs/origins.md`). A duplicate message takes as long as any other.

use super::Validation;
use super::latency::{milliseconds_to_ticks, sample_normal};
use crate::node::{MessageMeta, ValidationKind};
use crate::rng::{Draws, Purpose};
use crate::{NodeId, TAMPERED, Tick, Value};
use rand_distr::{Distribution, LogNormal};

/// The mean and standard deviation of the time to check a signature, in milliseconds.
const SIGNATURE_MEAN_MS: f64 = 1.0;
const SIGNATURE_SD_MS: f64 = 0.2;
/// Checking data takes a fixed minimum time plus a lognormal time with the following median and
/// shape.
const DATA_CHECK_LEAST_MS: f64 = 4.892_564;
const DATA_CHECK_MEDIAN_MS: f64 = 0.042_578_5;
const DATA_CHECK_SIGMA: f64 = 0.495_125_63;

/// The inboxes of all nodes.
#[derive(Debug)]
pub(crate) struct Inboxes {
    seed: u64,
    validation: Validation,
    /// The distribution of the time that a data check takes beyond the minimum, in milliseconds.
    data_check: LogNormal<f64>,
    /// For each node, the tick at which it will have handled all messages now in its inbox.
    busy_until: Vec<Tick>,
}

impl Inboxes {
    pub(super) fn new(seed: u64, nodes: u32, validation: Validation) -> Self {
        let data_check = LogNormal::new(libm::log(DATA_CHECK_MEDIAN_MS), DATA_CHECK_SIGMA);
        let data_check = data_check.expect("a finite deviation");
        Self { seed, validation, data_check, busy_until: vec![0; nodes as usize] }
    }

    pub(super) fn take_time(&self) -> bool {
        self.validation.takes_time
    }

    /// Puts a message into the inbox of `to`, and returns the tick at which `to` will have
    /// validated it.
    pub(crate) fn enqueue(
        &mut self,
        now: Tick,
        to: NodeId,
        meta: &MessageMeta,
        counters: [u64; 3],
    ) -> Tick {
        let validation_ticks = self.validation_time(meta.validated, counters);
        let busy_until = &mut self.busy_until[to as usize];
        *busy_until = (*busy_until).max(now) + validation_ticks;
        *busy_until
    }

    fn validation_time(&self, validated: ValidationKind, counters: [u64; 3]) -> Tick {
        let is_checked = match validated {
            ValidationKind::Nothing => false,
            ValidationKind::Signature => self.validation.rejects,
            ValidationKind::Data => true,
        };
        if !(is_checked && self.validation.takes_time) {
            return 0;
        }
        let mut draws = Draws::new(self.seed, Purpose::VALIDATION, &counters);
        let signature = sample_normal(SIGNATURE_MEAN_MS, SIGNATURE_SD_MS, &mut draws);
        if validated == ValidationKind::Signature {
            return milliseconds_to_ticks(signature);
        }
        let data = DATA_CHECK_LEAST_MS + self.data_check.sample(&mut draws);
        milliseconds_to_ticks(signature) + milliseconds_to_ticks(data)
    }

    /// Whether a receiver rejects a message: its data is invalid, or its signature shows that it
    /// was changed.
    pub(crate) fn rejects(&self, meta: &MessageMeta, value: Value) -> bool {
        let checked = meta.validated != ValidationKind::Nothing;
        self.validation.rejects && checked && (meta.invalid || value == TAMPERED)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn inboxes(rejects: bool) -> Inboxes {
        Inboxes::new(1, 3, Validation { rejects, takes_time: true })
    }

    fn message(validated: ValidationKind) -> MessageMeta {
        MessageMeta { validated, ..MessageMeta::default() }
    }

    #[test]
    fn a_message_waits_for_earlier_ones_even_if_it_needs_no_check() {
        let mut inboxes = inboxes(true);
        let first = inboxes.enqueue(100, 1, &message(ValidationKind::Data), [0, 0, 1]);
        assert!((5_000..8_000).contains(&(first - 100)), "about 5.9 ms: {first}");
        let second = inboxes.enqueue(101, 1, &message(ValidationKind::Nothing), [0, 1, 1]);
        assert_eq!(second, first);
        let elsewhere = inboxes.enqueue(101, 2, &message(ValidationKind::Nothing), [0, 2, 2]);
        assert_eq!(elsewhere, 101, "another receiver has an inbox of its own");
    }

    #[test]
    fn only_a_receiver_that_checks_rejects() {
        let tampered = |checks, validated| inboxes(checks).rejects(&message(validated), TAMPERED);
        assert!(tampered(true, ValidationKind::Signature));
        assert!(!tampered(false, ValidationKind::Data));
        assert!(!tampered(true, ValidationKind::Nothing));
    }
}
