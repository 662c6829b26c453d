//! Who wins the lottery, and when. Each miner draws the time of its next win and sets a timer.

use super::attacks::pool::Pool;
use super::miner::Miner;
use super::params::{DrawMode, LotteryConfig};
use crate::gossip::ledger::{BlockId, SEQUENCE_MAX};
use crate::gossip::{GossipMessage, WIN_TIMER};
use bivouac_sim::network::Normal;
use bivouac_sim::network::latency::normal_ticks;
use bivouac_sim::node::Context;
use bivouac_sim::rng::Purpose;
use bivouac_sim::rng::{Draws, below, draw};
use bivouac_sim::{NodeId, Tick};

/// How long a node with this share of the power waits until it wins (Nakamoto 2008). It is equally
/// likely to win at every moment, so the time is exponentially distributed.
pub(super) fn exponential_wait(mean: Tick, power: u64, total: u64, draws: &mut Draws) -> Tick {
    let wait_ticks = -libm::log(1.0 - draws.fraction()) * mean as f64 * total as f64 / power as f64;
    (libm::round(wait_ticks) as Tick).max(1)
}

/// How long a node waits with `draw=normal`, whatever the others do. A pool that mines for several
/// `miners` wins as often as they would together.
pub(super) fn normal_wait(lottery: &LotteryConfig, miners: u64, draws: &mut Draws) -> Tick {
    let mean = lottery.block_time / miners;
    normal_ticks(Normal { mean, sd: mean / 5 }, draws).max(1)
}

/// Draws the `count` distinct miners that win time slot number `slot`, each with a probability
/// proportional to its power among those not yet drawn.
pub(super) fn draw_winners(seed: u64, slot: u64, power: &[u64], count: u32) -> Vec<NodeId> {
    let mut remaining_power = power.to_vec();
    let mut winners = Vec::new();
    for index in 0..u64::from(count) {
        let total: u64 = remaining_power.iter().sum();
        if total == 0 {
            break;
        }
        let mut lot = below(total, draw(seed, Purpose::LOTTERY, &[slot, index]));
        let winner = remaining_power.iter().position(|&share| {
            let hit = lot < share;
            lot = lot.saturating_sub(share);
            hit
        });
        let winner = winner.expect("a lot below the total hits a share");
        remaining_power[winner] = 0;
        winners.push(winner as NodeId);
    }
    winners
}

/// The limit on how often all miners together may draw the time of their next block. Each miner
/// gets an equal share, and the run ends when one has used up its share.
const DRAWS_MAX: u64 = 4_000_000;

/// A miner's current lottery ticket: when it wins next, and on which block.
#[derive(Debug)]
pub(super) struct Ticket {
    /// The head of the miner's chain at the time of the draw. With `draw=normal`, the miner builds
    /// on that block.
    pub(super) parent: BlockId,
    /// How many times the miner has drawn.
    pub(super) draw_count: u64,
    /// The tick at which the miner wins or, with `draw=slots`, at which the next slot begins.
    /// `None` if no win is pending, for example because the miner must draw again when its power
    /// changes.
    pub(super) due: Option<Tick>,
}

impl Miner {
    /// The miner's weight in the lottery.
    pub(super) fn mining_power(&self) -> u64 {
        self.lottery.pool.borrow().power[self.me as usize]
    }

    /// Draws when the miner wins next, and sets its timer for that tick. If the attackers' pool
    /// changes earlier, the timer is set for that change instead, so that the miner draws again.
    pub(super) fn schedule_next_win(&mut self, cx: &mut Context<GossipMessage>) {
        let redraw = self.lottery.pool.borrow().next_redraw(cx.now, self.me);
        self.ticket.due =
            self.draw_next_win(cx).filter(|&due| redraw.is_none_or(|redraw| due <= redraw));
        if let Some(tick) = self.ticket.due.or(redraw) {
            cx.wake_in(tick - cx.now, WIN_TIMER);
        }
        self.record_tip(cx.now);
    }

    /// Draws the tick of the miner's next win or, with slots, returns the start of the next slot.
    /// Returns `None` if the miner has no power, or if the schedule chooses all winners.
    fn draw_next_win(&mut self, cx: &Context<GossipMessage>) -> Option<Tick> {
        let power = self.mining_power();
        if power == 0 {
            return None;
        }
        let mut draws = cx.draws(Purpose::LOTTERY, &[u64::from(self.me), self.ticket.draw_count]);
        self.ticket.draw_count += 1;
        self.ticket.parent = self.chain.head();
        let wait_ticks = match self.lottery.config.mining {
            DrawMode::Manual => return None,
            DrawMode::Normal => normal_wait(&self.lottery.config, power, &mut draws),
            DrawMode::Slots => {
                self.lottery.config.block_time - cx.now % self.lottery.config.block_time
            }
            DrawMode::Exponential => exponential_wait(
                self.lottery.config.block_time,
                power,
                self.lottery.total_power,
                &mut draws,
            ),
        };
        Some(cx.now.saturating_add(wait_ticks))
    }

    /// Whether the run must end, because this miner has drawn too often or has run out of block
    /// ids.
    pub(super) fn is_exhausted(&self) -> bool {
        self.ticket.draw_count * self.lottery.config.power.len() as u64 > DRAWS_MAX
            || self.blocks_mined >= SEQUENCE_MAX
    }

    /// Whether the miner wins now that its timer has fired. A timer that fires late expired while
    /// the node was crashed, and does not win.
    pub(super) fn wins(&self, cx: &Context<GossipMessage>) -> bool {
        if self.ticket.due.is_none_or(|due| cx.now > due) {
            return false;
        }
        self.lottery.config.mining != DrawMode::Slots || self.wins_slot(cx)
    }

    /// Whether the miner wins the current slot. The first miner that asks draws the winners for all.
    fn wins_slot(&self, cx: &Context<GossipMessage>) -> bool {
        let config = &self.lottery.config;
        let slot = cx.now / config.block_time;
        let Pool { power, drawn_slot, .. } = &mut *self.lottery.pool.borrow_mut();
        drawn_slot.take_if(|(drawn, _)| *drawn != slot);
        let draw = || draw_winners(cx.draw(Purpose::LOTTERY, &[]), slot, power, config.winners);
        drawn_slot.get_or_insert_with(|| (slot, draw())).1.contains(&self.me)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slot_has_as_many_different_winners_as_asked_for_in_proportion_to_their_power() {
        let mut first = [0_u32; 3];
        for slot in 0..30_000 {
            let winners = draw_winners(5, slot, &[1, 2, 0], 2);
            assert_eq!(winners.len(), 2);
            assert_ne!(winners[0], winners[1]);
            first[winners[0] as usize] += 1;
        }
        assert_eq!(first[2], 0);
        assert!(first[0].abs_diff(10_000) < 400, "{first:?}");
    }

    #[test]
    fn waiting_times_have_the_mean_of_their_share() {
        let sum: Tick = (0..50_000)
            .map(|k| exponential_wait(1_000, 1, 4, &mut Draws::new(1, Purpose::LOTTERY, &[k])))
            .sum();
        assert!((sum / 50_000).abs_diff(4_000) < 100, "{}", sum / 50_000);
    }
}
