//! The parameters of a run with payments: those of gossip, and perhaps of a lottery.

use crate::gossip::{self, GossipConfig, PAY_EVERY};
use crate::lottery::LotteryConfig;
use bivouac_scenario::ParamReader;
use bivouac_scenario::params::TICKS_MAX;
use bivouac_sim::Tick;

/// Without `until`, gossip goes on for at most so many intervals after the last payment. Where
/// nodes have no intervals, a run comes to rest by itself.
const INTERVALS_MAX: Tick = 200;
/// Without `until`, a lottery may take this many times as long as its blocks should.
const SLOWNESS_MAX: Tick = 100;

/// The parameters.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PaymentsConfig {
    pub(crate) gossip: GossipConfig,
    pub(crate) lottery: Option<LotteryConfig>,
    /// The tick before which the run ends.
    pub(crate) until: Tick,
    /// Whether gossip ends earlier, when all correct nodes have all payments.
    pub(super) ends_when_delivered: bool,
}

/// Reads the parameters of a run with this lottery, or without one.
pub(super) fn configure(reader: &ParamReader, lottery: Option<LotteryConfig>) -> PaymentsConfig {
    let (gossip, given) = (gossip::configure(reader), reader.settings.time("until"));
    let last_payment = gossip.client.from + Tick::from(gossip.client.count) * PAY_EVERY;
    let limit = match &lottery {
        Some(it) => (SLOWNESS_MAX * Tick::from(it.blocks)).saturating_mul(it.block_time),
        None if gossip.service.is_periodic() => last_payment + INTERVALS_MAX * gossip.interval,
        None => TICKS_MAX,
    };
    let ends_when_delivered = given.is_none() && lottery.is_none() && gossip.service.is_periodic();
    let until = given.unwrap_or(limit.min(TICKS_MAX));
    PaymentsConfig { gossip, lottery, until, ends_when_delivered }
}
