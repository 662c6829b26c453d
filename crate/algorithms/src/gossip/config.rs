//! The parameters of a run with payments: those of gossip, and perhaps of a lottery.

use crate::gossip::{self, GossipConfig, PAY_EVERY};
use crate::lottery::LotteryConfig;
use bivouac_scenario::ParamReader;
use bivouac_scenario::params::TICKS_MAX;
use bivouac_sim::Tick;
use bivouac_sim::schedule::{self, ScheduleEntry};

/// Without `until`, gossip goes on for at most so many intervals after the last payment. Where
/// nodes have no intervals, a run comes to rest by itself.
const INTERVALS_MAX: Tick = 200;
/// Without `until`, a lottery may go on after its last fault for this many times as long as its
/// blocks should take.
const SLOWNESS_MAX: Tick = 100;

/// The parameters.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PaymentsConfig {
    pub(crate) gossip: GossipConfig,
    pub(crate) lottery: Option<LotteryConfig>,
    /// The value of `until`, if the scenario has one.
    until: Option<Tick>,
    /// Whether gossip ends earlier, when all correct nodes have all payments.
    pub(super) ends_when_delivered: bool,
}

impl PaymentsConfig {
    /// The tick before which a run with this schedule ends.
    pub(crate) fn until(&self, schedule: &[ScheduleEntry]) -> Tick {
        let Self { gossip, lottery, until, .. } = self;
        let default = match lottery {
            Some(lottery) => (SLOWNESS_MAX * Tick::from(lottery.blocks))
                .saturating_mul(lottery.block_time)
                .saturating_add(schedule::last_tick(schedule)),
            None if gossip.service.is_periodic() => {
                let last_payment = gossip.client.from + Tick::from(gossip.client.count) * PAY_EVERY;
                last_payment + INTERVALS_MAX * gossip.interval
            }
            None => TICKS_MAX,
        };
        until.unwrap_or(default.min(TICKS_MAX))
    }
}

/// Reads the parameters of a run with this lottery, or without one.
pub(crate) fn configure(reader: &ParamReader, lottery: Option<LotteryConfig>) -> PaymentsConfig {
    let until = reader.settings.time("until");
    let mut gossip = gossip::configure(reader);
    if lottery.is_some() {
        gossip.restores_links = true;
        gossip.client.counts_skips = true;
    }
    let ends_when_delivered = until.is_none() && lottery.is_none() && gossip.service.is_periodic();
    PaymentsConfig { gossip, lottery, until, ends_when_delivered }
}
