//! OM(m) without an engine, for many runs or huge ones. The results equal those of the engine.
//!
//! Paths are evaluated depth first. The receivers of a path are the bits of a word, and their
//! majorities are counted side by side. So it accepts at most 64 generals, with any strategy,
//! if all messages arrive and there is no schedule.
//!
//! If only the decisions of the loyal are needed, most paths are pruned. Lemma 1 (Lamport, Shostak,
//! Pease 1982): OM(d) keeps IC2 if there are more than 2k + d generals, k of them traitors. After a
//! path of h hops, d is m + 1 - h and n + 1 - h generals are left, so the depth cancels out. If a
//! loyal general sends and n > 2k + m, k being the traitors that are not on the path, all loyal
//! receivers resolve what he sent, whatever the traitors do.

mod bit_counters;
mod receiver_masks;

use super::params::{OmConfig, Rule};
use super::ties::Tie;
use super::{COMMANDER, messages};
use bit_counters::BitCounters;
use bivouac_protocol::Scenario;
use bivouac_scenario::{ATTACK, RETREAT};
use bivouac_sim::message_key::{HOPS_MAX, Path};
use bivouac_sim::{NodeId, Round, Value};
use receiver_masks::{ReceiverMasks, StrategyMasks};

/// The most messages that are counted.
const MESSAGES_MAX: u128 = 1 << 32;

/// The result of a run of generals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OmEvaluation {
    /// What each general decides by OM(m); `None` for the commander.
    pub recursive: Vec<Option<Value>>,
    /// What each decides if every report counts as a vote.
    pub flat: Vec<Option<Value>>,
    /// How many reports reach each general: of RETREAT, then of ATTACK.
    pub heard: Vec<[u64; 2]>,
    /// How many messages are sent. Silence is not a message.
    pub sent: u64,
    /// The last round in which one is sent.
    pub rounds: Round,
}

impl OmEvaluation {
    /// The decisions by one of the rules.
    pub fn by(&self, rule: Rule) -> &[Option<Value>] {
        match rule {
            Rule::Recursive => &self.recursive,
            Rule::Flat => &self.flat,
        }
    }
}

/// The result of a scenario's run; `None` if the scenario is not accepted.
pub fn evaluate(scenario: &Scenario) -> Option<OmEvaluation> {
    let evaluator = Evaluator::new(scenario).filter(|it| it.messages() <= MESSAGES_MAX)?;
    Some(evaluator.evaluate(&StrategyMasks::new(scenario)))
}

/// What the loyal lieutenants decide by OM(m); `None` for the others. `None` for all if the
/// scenario is not accepted, or if its [`Evaluator::cost`] is above `cost_max`.
pub fn decisions(scenario: &Scenario, cost_max: u128) -> Option<Vec<Option<Value>>> {
    let evaluator = Evaluator::new(scenario).filter(|it| it.cost() <= cost_max)?;
    let attackers =
        Walk { evaluator, lies: &StrategyMasks::new(scenario), counter: &mut Pruned }.run();
    Some(evaluator.decisions(attackers, evaluator.loyal_lieutenants()))
}

/// The generals of a scenario, apart from what the traitors send. Sets of generals are bit masks.
#[derive(Clone, Copy, Debug)]
pub struct Evaluator {
    /// How many generals there are, the commander included.
    n: u32,
    /// How many times reports are relayed.
    m: u32,
    /// Whether the order is ATTACK.
    attack: bool,
    /// The traitors.
    traitors: u64,
    tie: Tie,
}

impl Evaluator {
    /// The evaluator of a scenario, whatever it costs; `None` if it is not accepted.
    pub fn new(scenario: &Scenario) -> Option<Self> {
        let om: &OmConfig = scenario.config();
        let small = scenario.n <= 64 && om.m < HOPS_MAX as u32;
        (small && scenario.is_reliable() && scenario.until.is_none()).then(|| Self {
            n: scenario.n,
            m: om.m,
            attack: om.order == ATTACK,
            traitors: scenario.faulty.iter().map(|&id| 1 << id).sum(),
            tie: om.tie,
        })
    }

    /// All but the commander.
    fn lieutenants(&self) -> u64 {
        u64::MAX >> (64 - self.n) & !(1 << COMMANDER)
    }

    fn loyal_lieutenants(&self) -> u64 {
        self.lieutenants() & !self.traitors
    }

    fn is_traitor(&self, id: NodeId) -> bool {
        self.traitors >> id & 1 == 1
    }

    /// Whether Lemma 1 holds for a loyal general who sends to the generals `to`.
    fn lemma_1_applies(&self, to: u64) -> bool {
        self.tolerates((to & self.traitors).count_ones())
    }

    fn tolerates(&self, traitors: u32) -> bool {
        self.n > 2 * traitors + self.m
    }

    /// How many messages there are, silence included.
    fn messages(&self) -> u128 {
        messages(self.n.into(), self.m.into()).unwrap_or(u128::MAX)
    }

    /// How many messages `round` has, silence included. The first round is 1.
    fn messages_in(&self, round: u32) -> u64 {
        (1..=round).map(|hops| u64::from(self.n - hops)).product()
    }

    /// The cost of computing the loyal lieutenants' decisions: the number of paths that Lemma 1
    /// does not prune.
    pub fn cost(&self) -> u128 {
        let traitors = (self.traitors & self.lieutenants()).count_ones();
        if !self.is_traitor(COMMANDER) && self.tolerates(traitors) {
            return 1;
        }
        // Counts the paths that begin with a given path of `hops` hops, by the number of traitors
        // that are not on it. It begins with the longest paths, whose counts the shorter ones need.
        let mut longer = vec![1_u128; traitors as usize + 1];
        for hops in (1..=self.m).rev() {
            let mut these = Vec::with_capacity(longer.len());
            for left in 0..=traitors {
                // How many of the lieutenants on the path are loyal.
                let on_path = (hops - 1).saturating_sub(traitors - left);
                let loyal = (self.n - 1 - traitors).saturating_sub(on_path);
                let mut sum = 1;
                if left > 0 {
                    sum += u128::from(left) * longer[left as usize - 1];
                }
                if !self.tolerates(left) {
                    sum += u128::from(loyal) * longer[left as usize];
                }
                these.push(sum);
            }
            longer = these;
        }
        longer[traitors as usize]
    }

    /// What `sender` sends to each of `to` if it has the value `attack` from the path `before`.
    #[inline]
    fn sent(
        &self,
        lies: &StrategyMasks,
        before: Option<&Path>,
        sender: NodeId,
        attack: bool,
        to: u64,
    ) -> ReceiverMasks {
        if self.is_traitor(sender) {
            lies.sent(before, sender, attack, to)
        } else {
            ReceiverMasks { attack: if attack { to } else { 0 }, silence: 0 }
        }
    }

    /// Evaluates and counts all messages.
    fn evaluate(&self, lies: &StrategyMasks) -> OmEvaluation {
        let mut counts = ReportCounts::new();
        let attackers = Walk { evaluator: *self, lies, counter: &mut counts }.run();
        let rounds = 1..=self.m + 1;
        let all: u64 = rounds.clone().map(|round| self.messages_in(round)).sum();
        let each = all / u64::from(self.n - 1).max(1);
        let heard = |id| if id == COMMANDER { [0, 0] } else { counts.reports(id, each) };
        let heard: Vec<[u64; 2]> = (0..self.n).map(heard).collect();
        let sent = |round| self.messages_in(round) - counts.silent[round as usize];
        OmEvaluation {
            recursive: self.decisions(attackers, self.lieutenants()),
            flat: self.decisions(self.flat_attackers(lies, &heard), self.lieutenants()),
            sent: rounds.clone().map(sent).sum(),
            rounds: rounds.rev().find(|&round| sent(round) > 0).unwrap_or(0) as Round,
            heard,
        }
    }

    /// The generals that decide ATTACK if every report counts as a vote.
    fn flat_attackers(&self, lies: &StrategyMasks, heard: &[[u64; 2]]) -> u64 {
        let on_tie = match self.tie {
            Tie::First => self.sent(lies, None, COMMANDER, self.attack, self.lieutenants()).attack,
            Tie::Retreat => 0,
        };
        let bits = heard
            .iter()
            .enumerate()
            .map(|(id, &[retreat, attack])| u64::from(attack + (on_tie >> id & 1) > retreat) << id);
        bits.sum()
    }

    /// The decisions of the generals in `whose`, of which those in `attack` attack.
    fn decisions(&self, attack: u64, whose: u64) -> Vec<Option<Value>> {
        let value = |id: u32| if attack >> id & 1 == 1 { ATTACK } else { RETREAT };
        (0..self.n).map(|id| (whose >> id & 1 == 1).then(|| value(id))).collect()
    }
}

/// One pass over the paths. In its methods, `to` are the generals that are not on the path, and
/// `heard` those of them that received ATTACK along it. If paths are pruned, the result is right
/// only for the generals in `wanted`.
struct Walk<'a, C> {
    evaluator: Evaluator,
    lies: &'a StrategyMasks,
    counter: &'a mut C,
}

impl<C: ReportCounter> Walk<'_, C> {
    /// The lieutenants that decide ATTACK by OM(m).
    fn run(&mut self) -> u64 {
        let om = self.evaluator;
        let to = om.lieutenants();
        let order = om.sent(self.lies, None, COMMANDER, om.attack, to);
        self.counter.silence(1, order.silence);
        if om.m == 0 || (C::PRUNES && !om.is_traitor(COMMANDER) && om.lemma_1_applies(to)) {
            self.counter.attack(order.attack);
            return order.attack;
        }
        self.resolve(&Path::from_origin(COMMANDER), order.attack, to, om.loyal_lieutenants())
    }

    /// OM(m), step 3, for a path that is relayed: who resolves ATTACK.
    #[inline]
    fn resolve(&mut self, path: &Path, heard: u64, to: u64, wanted: u64) -> u64 {
        if u32::from(path.round()) < self.evaluator.m {
            self.majority::<false, 7>(path, heard, to, wanted)
        } else if !C::PRUNES && self.evaluator.traitors.count_ones() <= 6 {
            // Seven votes fit into four digits, which are faster.
            self.majority::<true, 4>(path, heard, to, wanted)
        } else {
            self.majority::<true, 7>(path, heard, to, wanted)
        }
    }

    /// [`Self::resolve`] with counters of `DIGITS` bits. `LAST` says that the relays are the last
    /// ones.
    fn majority<const LAST: bool, const DIGITS: usize>(
        &mut self,
        path: &Path,
        heard: u64,
        to: u64,
        wanted: u64,
    ) -> u64 {
        let om = self.evaluator;
        // In the last round, or by Lemma 1, everybody gets the same vote from a loyal relay.
        let settled = LAST || (C::PRUNES && om.lemma_1_applies(to));
        let mut relays = if settled { to & om.traitors } else { to };
        let common = (heard & !relays).count_ones();
        let need = ((om.n - u32::from(path.round())) / 2 + 1).saturating_sub(common);
        if C::PRUNES && (need == 0 || need > relays.count_ones()) {
            return if need == 0 { to } else { 0 };
        }
        if C::PRUNES
            && LAST
            && let Some(sent) = self.lies.last_round()
        {
            return majority_of_groups(need, [relays & !heard, relays & heard], sent) & to;
        }
        let mut votes = BitCounters::<DIGITS>::full_with(need);
        votes.add(heard & relays);
        self.counter.attack(heard & relays);
        self.counter.attack_to_all(common);
        while relays != 0 {
            // Further votes matter only to a general whose majority is still open.
            let open = if C::PRUNES { wanted & votes.undecided(relays.count_ones()) } else { to };
            if open == 0 {
                break;
            }
            // Traitors come first: fewer paths continue theirs.
            let traitors = relays & om.traitors;
            let relay = if LAST || traitors == 0 { relays } else { traitors }.trailing_zeros();
            relays &= !(1 << relay);
            let rest = if LAST { open } else { to } & !(1 << relay);
            let sent = om.sent(self.lies, Some(path), relay, heard >> relay & 1 == 1, rest);
            self.counter.silence(path.round() + 1, sent.silence);
            if LAST {
                self.counter.attack(sent.attack);
                votes.add(sent.attack);
            } else {
                self.counter.enter(relay);
                votes.add(self.resolve(&path.then(relay), sent.attack, rest, open & rest));
                self.counter.leave(relay);
            }
        }
        votes.full() & to
    }
}

/// The loyal receivers that get at least `need` votes for ATTACK from traitors. Traitors that hold
/// the same value must send the same messages. `holding` are the traitors that hold RETREAT and
/// those that hold ATTACK, and `sent` the receivers to which each of these groups sends ATTACK.
fn majority_of_groups(need: u32, holding: [u64; 2], sent: [u64; 2]) -> u64 {
    let [retreat, attack] = holding.map(u64::count_ones);
    let enough = |votes: u32, receivers: u64| if votes >= need { receivers } else { 0 };
    enough(retreat, sent[0]) | enough(attack, sent[1]) | enough(retreat + attack, sent[0] & sent[1])
}

/// Counts the reports that a [`Walk`] passes.
trait ReportCounter {
    /// Whether paths are skipped that cannot change the decision of a loyal general.
    const PRUNES: bool;
    /// These generals receive ATTACK.
    fn attack(&mut self, _receivers: u64) {}
    /// All who are not on the path receive ATTACK this many times.
    fn attack_to_all(&mut self, _reports: u32) {}
    /// These generals receive nothing.
    fn silence(&mut self, _round: Round, _receivers: u64) {}
    /// A relay is added to the path.
    fn enter(&mut self, _relay: NodeId) {}
    /// It is removed again.
    fn leave(&mut self, _relay: NodeId) {}
}

/// Counts nothing. The decisions of traitors have no meaning then.
struct Pruned;

impl ReportCounter for Pruned {
    const PRUNES: bool = true;
}

/// The reports of each general. The counters have enough digits for [`MESSAGES_MAX`].
struct ReportCounts {
    attack: BitCounters<34>,
    silence: BitCounters<34>,
    /// How many reports of ATTACK went to all who were not on the path.
    to_all: u64,
    /// How many of these each general missed, because it was on the path.
    missed: [u64; 64],
    /// How many messages of each round were never sent.
    silent: [u64; HOPS_MAX + 1],
}

impl ReportCounts {
    fn new() -> Self {
        let zero = BitCounters::all(0);
        Self { attack: zero, silence: zero, to_all: 0, missed: [0; 64], silent: [0; HOPS_MAX + 1] }
    }

    /// How many of the reports that a lieutenant expects say RETREAT, and how many ATTACK.
    fn reports(&self, id: NodeId, expected: u64) -> [u64; 2] {
        let attack = self.attack.count(id) + self.to_all - self.missed[id as usize];
        [expected - attack - self.silence.count(id), attack]
    }
}

impl ReportCounter for ReportCounts {
    const PRUNES: bool = false;

    fn attack(&mut self, receivers: u64) {
        self.attack.add_sparse(receivers);
    }

    fn attack_to_all(&mut self, reports: u32) {
        self.to_all += u64::from(reports);
    }

    fn silence(&mut self, round: Round, receivers: u64) {
        if receivers != 0 {
            self.silence.add_sparse(receivers);
            self.silent[usize::from(round)] += u64::from(receivers.count_ones());
        }
    }

    fn enter(&mut self, relay: NodeId) {
        self.missed[relay as usize] = self.missed[relay as usize].wrapping_sub(self.to_all);
    }

    fn leave(&mut self, relay: NodeId) {
        self.missed[relay as usize] = self.missed[relay as usize].wrapping_add(self.to_all);
    }
}
