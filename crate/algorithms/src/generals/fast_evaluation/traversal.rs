//! Traverses the relay paths of OM(m) depth first, to find the generals whose recursive majority is
//! a given value.

use super::bit_counters::BitCounters;
use super::id_set::IdSet;
use super::lemma_1_applies;
use super::receiver_masks::{ReceiverMasks, StrategyMasks};
use super::report_counts::ReportCounts;
use bivouac_scenario::RETREAT;
use bivouac_sim::message_key::{MessageKey, Path};
use bivouac_sim::{NodeId, Value};

/// A traversal for at most 64 × `W` generals, whose votes fit into counters of `DIGITS` bits. In its
/// methods, `to` holds the generals that are not on the current path. If the traversal skips paths,
/// its result is correct only for those in `wanted`.
pub(super) struct Traversal<'a, const W: usize, const DIGITS: usize> {
    pub(super) n: u32,
    pub(super) m: u32,
    pub(super) traitors: IdSet<W>,
    /// Whether there are at most seven traitors, whose votes fit into faster counters of 4 bits.
    pub(super) has_few_traitors: bool,
    /// The value in question, and the traitors' lies.
    pub(super) lies: &'a StrategyMasks<'a, W>,
    /// If set, every message is counted here. Otherwise the traversal skips the relay paths that
    /// cannot change a wanted result.
    pub(super) counts: Option<&'a mut ReportCounts<W>>,
    /// The current relay path, which is empty between runs.
    pub(super) path: Path,
}

/// The messages of one relay path.
#[derive(Clone, Copy)]
struct Broadcast<const W: usize> {
    /// What the last general of the path would send if it were loyal.
    true_value: Value,
    /// The generals that get the value in question.
    heard: IdSet<W>,
}

impl<const W: usize, const DIGITS: usize> Traversal<'_, W, DIGITS> {
    /// Runs OM(m) with this `commander` and its `order`. Returns the lieutenants that decide the
    /// value in question.
    pub(super) fn run(&mut self, commander: NodeId, order: Value, wanted: IdSet<W>) -> IdSet<W> {
        let to = IdSet::below(self.n) - IdSet::of(commander);
        let heard = self.send(commander, order, to);
        if self.m == 0 || (!self.traitors.contains(commander) && self.skips_loyal_senders(to)) {
            self.count_attack(heard);
            return heard;
        }
        self.resolve(Broadcast { true_value: order, heard }, commander, to, wanted)
    }

    /// Returns the generals in `to` that get the value in question from `sender`, who has received
    /// `true_value` along the current path.
    #[inline]
    fn send(&mut self, sender: NodeId, true_value: Value, to: IdSet<W>) -> IdSet<W> {
        if !self.traitors.contains(sender) {
            return to.only_if(true_value == self.lies.value);
        }
        let ReceiverMasks { value, silence } =
            self.lies.sent(&mut self.path, sender, true_value, to);
        if let Some(counts) = &mut self.counts {
            counts.silence(self.path.round() + 1, silence);
        }
        value
    }

    /// The value that general `id` gets from the current path's `broadcast`. A withheld
    /// message counts as RETREAT.
    #[inline]
    fn received(&self, broadcast: Broadcast<W>, id: NodeId) -> Value {
        if self.lies.value_count == 2 {
            return Value(broadcast.heard.contains(id).into());
        }
        let key = MessageKey::Path(self.path);
        self.lies.adversary.value_sent(&key, id, broadcast.true_value).unwrap_or(RETREAT)
    }

    #[inline]
    fn count_attack(&mut self, receivers: IdSet<W>) {
        if let Some(counts) = &mut self.counts {
            counts.attack(receivers);
        }
    }

    /// Whether the paths after a message from a loyal general to the generals `to` can be skipped,
    /// because they all resolve its value.
    #[inline]
    fn skips_loyal_senders(&self, to: IdSet<W>) -> bool {
        self.counts.is_none() && lemma_1_applies(self.n, self.m, (to & self.traitors).len())
    }

    /// Step 3 of OM(m) for the `broadcast` with which `sender` extends the current path, if that is
    /// relayed further. Returns the generals whose majority for it is the value in question.
    #[inline]
    fn resolve(
        &mut self,
        broadcast: Broadcast<W>,
        sender: NodeId,
        to: IdSet<W>,
        wanted: IdSet<W>,
    ) -> IdSet<W> {
        let since = self.counts.as_ref().map_or(0, |counts| counts.to_all);
        self.path.push(sender);
        let resolved = if u32::from(self.path.round()) < self.m {
            self.majority::<false, DIGITS>(broadcast, to, wanted)
        } else if W == 1 && self.has_few_traitors {
            self.majority::<true, 4>(broadcast, to, wanted)
        } else {
            self.majority::<true, DIGITS>(broadcast, to, wanted)
        };
        self.path.pop();
        if let Some(counts) = &mut self.counts {
            counts.miss(sender, since);
        }
        resolved
    }

    /// Implements [`Self::resolve`] with counters of `D` bits. `LAST` is set if the next relays are
    /// in the final round.
    fn majority<const LAST: bool, const D: usize>(
        &mut self,
        broadcast: Broadcast<W>,
        to: IdSet<W>,
        wanted: IdSet<W>,
    ) -> IdSet<W> {
        let heard = broadcast.heard;
        let prunes = self.counts.is_none();
        // All receivers get the same vote from a loyal relay, either because this is the last round
        // or by Lemma 1 of Lamport et al. In that case only the traitors' votes need to be computed.
        let mut relays = if LAST || self.skips_loyal_senders(to) { to & self.traitors } else { to };
        let loyal_votes = (heard - relays).len();
        let threshold =
            ((self.n - u32::from(self.path.round())) / 2 + 1).saturating_sub(loyal_votes);
        if let Some(counts) = &mut self.counts {
            counts.attack(heard & relays);
            counts.to_all += u64::from(loyal_votes);
        } else if threshold == 0 || threshold > relays.len() {
            return to.only_if(threshold == 0);
        } else if LAST && let Some(sent) = self.lies.attack_receivers_by_value() {
            return majority_of_groups(threshold, [relays - heard, relays & heard], sent) & to;
        }
        let mut votes = BitCounters::<W, D>::with_threshold(threshold);
        votes.add(heard & relays);
        // Visit traitors first, because more of the paths through a traitor can be skipped: fewer
        // traitors are left off the path, so Lemma 1 of Lamport et al. applies sooner.
        while let Some(relay) = (relays & self.traitors).first().or_else(|| relays.first()) {
            // Further votes matter only to a general whose majority is still open.
            let undecided = if prunes { wanted & votes.can_still_fill(relays.len()) } else { to };
            if undecided.is_empty() {
                break;
            }
            relays = relays - IdSet::of(relay);
            let rest = if LAST { undecided } else { to } - IdSet::of(relay);
            let true_value = self.received(broadcast, relay);
            let heard = self.send(relay, true_value, rest);
            if LAST {
                self.count_attack(heard);
                votes.add(heard);
            } else {
                let relayed = Broadcast { true_value, heard };
                votes.add(self.resolve(relayed, relay, rest, undecided & rest));
            }
        }
        votes.full_mask() & to
    }
}

/// Returns the receivers that get at least `threshold` ATTACK votes from traitors, assuming that
/// traitors who received the same value send the same messages. `holding` has the traitors that
/// received RETREAT and ATTACK, and `sent` the receivers to which each group sends ATTACK.
fn majority_of_groups<const W: usize>(
    threshold: u32,
    holding: [IdSet<W>; 2],
    sent: [IdSet<W>; 2],
) -> IdSet<W> {
    let [retreat, attack] = holding.map(|group| group.len());
    let enough = |votes: u32, receivers: IdSet<W>| receivers.only_if(votes >= threshold);
    enough(retreat, sent[0]) | enough(attack, sent[1]) | enough(retreat + attack, sent[0] & sent[1])
}
