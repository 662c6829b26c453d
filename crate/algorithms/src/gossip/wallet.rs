//! The account of a client and the payments that it makes. A cheating client makes two conflicting
//! versions of each payment.

use super::ledger::{A, B, Payment, PaymentVersions, SEQUENCE_MAX, make_id};
use super::params::{BALANCE, Client, ClientConfig};
use bivouac_sim::rng::{Purpose, below};
use bivouac_sim::{NodeId, Tick, Value};

/// The largest amount of a payment, in coins.
const AMOUNT_MAX: u64 = 9;

/// The account of a client.
#[derive(Clone, Debug)]
pub(crate) struct Wallet {
    me: NodeId,
    config: ClientConfig,
    /// The number of attempts to pay. `paid` counts those that succeeded.
    tries: u32,
    paid: u32,
    balance: i32,
}

impl Wallet {
    /// Creates the account of client `me` with its starting balance.
    pub(crate) fn new(me: NodeId, config: &ClientConfig) -> Self {
        Self { me, config: config.clone(), tries: 0, paid: 0, balance: BALANCE.cast_signed() }
    }

    /// The settings of the client that owns this account.
    pub(crate) fn config(&self) -> &ClientConfig {
        &self.config
    }

    /// Whether the client has more periodic payments to make.
    pub(crate) fn has_periodic_payments_left(&self) -> bool {
        let done = if self.config.counts_skips { self.tries } else { self.paid };
        done < self.config.count.min(SEQUENCE_MAX)
    }

    /// Whether the client has enough unused payment ids left for one extra payment and for its next
    /// periodic one.
    pub(crate) fn has_ids_left(&self) -> bool {
        self.paid + 1 < SEQUENCE_MAX
    }

    /// Makes the next payment, or returns `None` if the balance does not cover it. An honest
    /// client's payments have the amount 0. A cheating client makes two versions from the same
    /// balance, and only the second is deducted.
    pub(crate) fn pay(
        &mut self,
        now: Tick,
        draw: impl Fn(Purpose, &[u64]) -> u64,
    ) -> Option<PaymentVersions> {
        self.tries += 1;
        let id = make_id(self.me, self.paid + 1);
        if self.config.kind == Client::Honest {
            self.paid += 1;
            let a = Payment { id, version: A, amount: 0, balance: self.balance };
            return Some(PaymentVersions { tick: now, a, b: None });
        }
        let version = |version: Value| {
            let counters = [u64::from(self.me), u64::from(self.tries), u64::from(version.0)];
            let amount = 1 + below(AMOUNT_MAX, draw(Purpose::PAYMENT, &counters)) as u32;
            Payment { id, version, amount, balance: self.balance - amount.cast_signed() }
        };
        let a = version(A);
        let b = version(B);
        let overdrawn = |payment: &Payment| payment.balance < 0;
        if overdrawn(&a) || (!self.config.may_overdraw && overdrawn(&b)) {
            return None;
        }
        self.paid += 1;
        self.balance = b.balance;
        Some(PaymentVersions { tick: now, a, b: Some(b) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivouac_protocol::Scenario;
    use bivouac_scenario::ParamReader;
    use bivouac_sim::rng::draw;

    fn wallet(keys: &str) -> Wallet {
        let scenario = Scenario::parse(&crate::REGISTRY, &format!("alg=gossip&n=9{keys}"))
            .expect("a valid scenario");
        let reader =
            ParamReader { settings: &mut scenario.settings.clone(), errors: &mut Vec::new() };
        Wallet::new(9, &crate::gossip::configure(&reader).client)
    }

    fn payments(mut wallet: Wallet, times: u64) -> Vec<Option<PaymentVersions>> {
        (0..times)
            .map(|now| wallet.pay(now, |purpose, counters| draw(3, purpose, counters)))
            .collect()
    }

    #[test]
    fn both_versions_start_from_the_balance_after_the_last_recorded_payment() {
        let mut balance = 100;
        let mut number = 0;
        for payment in
            payments(wallet("&client=conflicting&network=p2psimpy"), 40).into_iter().flatten()
        {
            let b = payment.b.expect("a second version");
            number += 1;
            assert_eq!((payment.a.id, b.id), (9 << 16 | number, 9 << 16 | number));
            for version in [payment.a, b] {
                assert!((1..=9).contains(&version.amount));
                assert_eq!(version.balance, balance - version.amount.cast_signed());
            }
            assert_eq!(payment.deducted_version(), b);
            assert!(payment.a.balance >= 0, "the first version is always covered");
            balance = b.balance;
        }
        assert!(number >= 11, "a hundred coins last for at least eleven payments");
    }

    #[test]
    fn a_payment_that_the_balance_does_not_cover_is_skipped_and_its_number_is_used_later() {
        let all = payments(wallet("&client=conflicting"), 60);
        let skipped = all.iter().position(Option::is_none).expect("no money is left");
        assert!((11..60).contains(&skipped));
        let covered = |payment: &PaymentVersions| payment.deducted_version().balance >= 0;
        assert!(all.iter().flatten().all(covered), "refused overdrafts never happen");
        let later = all[skipped..].iter().flatten().next();
        let earlier = all[..skipped].iter().flatten().last().expect("some");
        assert!(later.is_none_or(|payment| payment.a.id == earlier.a.id + 1));
    }

    #[test]
    fn an_honest_client_makes_one_version_and_can_always_pay() {
        let all = payments(wallet(""), 200);
        assert!(all.iter().all(|payment| payment.is_some_and(|payment| payment.b.is_none())));
    }
}
