//! The fewest lies that break OM(m), exactly.
//!
//! Only two lieutenants matter: one who disobeys, or two who decide differently. What a lie along a
//! path changes for them is in their subtrees below that path. So the costs of subtrees add up.
//! Subtrees with equally many loyal generals and traitors left cost the same, so few differ.

use crate::om::COMMANDER;
use crate::om::lies::lie;
use crate::om::params::OmConfig;
use crate::protocol::Scenario;
use bivouac_scenario::Lie;
use bivouac_sim::message_key::{HOPS_MAX, Path};
use bivouac_sim::{NodeId, Value};
use std::collections::BTreeMap;

/// How many lies it takes until the first and the second lieutenant take these values.
type Costs = [[u128; 2]; 2];
/// No lies are enough.
const NEVER: u128 = u128::MAX;
/// With more generals it would take too long.
const GENERALS_MAX: u32 = 30;

/// A subtree of the report trees: what follows from a message along a path.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Subtree {
    /// How many more times the message is relayed.
    rounds: u32,
    /// How many loyal and how many faulty generals have not relayed it, without the lieutenants
    /// that matter.
    loyal: u32,
    traitors: u32,
    /// Whether its sender is a traitor, and the value that the sender holds.
    by_traitor: bool,
    value: usize,
    /// How many lieutenants matter: one or two.
    lieutenants: usize,
}

/// Who relays the message next.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Relay {
    Loyal,
    Traitor,
    /// One of the lieutenants that matter.
    Lieutenant(usize),
}

/// The fewest lies for a scenario.
pub(super) struct ExactSearch {
    scenario: Scenario,
    rounds: u32,
    order: usize,
    memo: BTreeMap<Subtree, Costs>,
}

impl ExactSearch {
    /// `None` if there are too many generals, or longer paths than a message can have.
    pub(super) fn of(scenario: &Scenario) -> Option<Self> {
        let om: &OmConfig = scenario.config();
        let (rounds, order) = (om.m, usize::from(om.order.0));
        let scenario = scenario.clone();
        let few = scenario.n <= GENERALS_MAX && (rounds as usize) < HOPS_MAX;
        few.then_some(Self { scenario, rounds, order, memo: BTreeMap::new() })
    }

    /// How many lies it takes until two loyal lieutenants decide differently; `None` if no lies are
    /// enough.
    pub(super) fn against_agreement(&mut self) -> Option<(u128, [usize; 2])> {
        let costs = self.root(2).map(|subtree| self.costs(subtree))?;
        let split = [[0, 1], [1, 0]].map(|goal| (costs[goal[0]][goal[1]], goal));
        split.into_iter().min().filter(|&(lies, _)| lies < NEVER)
    }

    /// How many lies it takes until a loyal lieutenant disobeys; `None` if no lies are enough.
    pub(super) fn against_validity(&mut self) -> Option<(u128, [usize; 2])> {
        let costs = self.root(1).map(|subtree| self.costs(subtree))?;
        let goal = [1 - self.order, 0];
        Some((costs[goal[0]][0], goal)).filter(|&(lies, _)| lies < NEVER)
    }

    /// Lies that lead the last loyal lieutenants to these values. `lieutenants` is the number of
    /// those who matter.
    pub(super) fn lies(&mut self, lieutenants: usize, goal: [usize; 2]) -> Vec<Lie> {
        let mut lies = Vec::new();
        let Some(subtree) = self.root(lieutenants) else { return lies };
        let mut loyal: Vec<NodeId> = self.lieutenants(true);
        let chosen = loyal.split_off(loyal.len() - lieutenants);
        let others = [loyal, self.lieutenants(false)].concat();
        let path = Path::from_origin(COMMANDER);
        self.write(subtree, (&path, &others, &chosen), goal, &mut lies);
        lies
    }

    fn lieutenants(&self, loyal: bool) -> Vec<NodeId> {
        (1..self.scenario.n).filter(|&id| self.scenario.is_honest(id) == loyal).collect()
    }

    /// The whole report trees; `None` if there are fewer loyal lieutenants.
    fn root(&self, lieutenants: usize) -> Option<Subtree> {
        Some(Subtree {
            rounds: self.rounds,
            loyal: self.lieutenants(true).len().checked_sub(lieutenants)? as u32,
            traitors: self.lieutenants(false).len() as u32,
            by_traitor: !self.scenario.is_honest(COMMANDER),
            value: self.order,
            lieutenants,
        })
    }

    /// How many lies a subtree takes, for each pair of values that the lieutenants get from it.
    fn costs(&mut self, subtree: Subtree) -> Costs {
        if let Some(&costs) = self.memo.get(&subtree) {
            return costs;
        }
        let mut costs = [[NEVER; 2]; 2];
        let mut record = |[first, second]: [usize; 2], lies: u128| {
            costs[first][second] = lies.min(costs[first][second]);
        };
        if subtree.rounds == 0 {
            for heard in subtree.outcomes() {
                let second = if subtree.lieutenants == 2 { subtree.lies(heard[1]) } else { 0 };
                record(heard, subtree.lies(heard[0]).saturating_add(second));
            }
        } else {
            let votes = self.votes(subtree);
            let last = votes.last().expect("there is a table without any relay");
            for (&attack, &lies) in last {
                record(subtree.majority(attack), lies);
            }
        }
        self.memo.insert(subtree, costs);
        costs
    }

    /// For the first relays of a subtree, the first none of them: how many lies it takes until the
    /// lieutenants count this many votes for ATTACK.
    fn votes(&mut self, subtree: Subtree) -> Vec<Votes> {
        let mut tables = vec![Votes::from([([0, 0], 0)])];
        for relay in subtree.relays() {
            let costs =
                subtree.outcomes().map(|votes| (votes, self.relay_cost(subtree, relay, votes).0));
            let possible: Vec<_> = costs.filter(|&(_, cost)| cost < NEVER).collect();
            let mut next = Votes::new();
            for (counted, lies) in &tables[tables.len() - 1] {
                for (votes, cost) in &possible {
                    let sum = [counted[0] + votes[0], counted[1] + votes[1]];
                    let least = next.entry(sum).or_insert(NEVER);
                    *least = lies.saturating_add(*cost).min(*least);
                }
            }
            tables.push(next);
        }
        tables
    }

    /// How many lies it takes until a relay gives the lieutenants these votes, and what the relay
    /// hears then.
    fn relay_cost(&mut self, subtree: Subtree, relay: Relay, votes: [usize; 2]) -> (u128, usize) {
        let heard = |heard: usize| {
            let rest = match relay {
                Relay::Lieutenant(it) if votes[it] != heard => NEVER,
                Relay::Lieutenant(_) if subtree.lieutenants == 1 => 0,
                Relay::Lieutenant(it) => self.costs(subtree.after(relay, heard))[votes[1 - it]][0],
                _ => self.costs(subtree.after(relay, heard))[votes[0]][votes[1]],
            };
            (subtree.lies(heard).saturating_add(rest), heard)
        };
        [0, 1].map(heard).into_iter().min().expect("two values")
    }

    /// Writes the lies of a subtree that leads the lieutenants to `goal`.
    fn write(
        &mut self,
        subtree: Subtree,
        (path, others, chosen): (&Path, &[NodeId], &[NodeId]),
        goal: [usize; 2],
        lies: &mut Vec<Lie>,
    ) {
        let say = |to: NodeId, value: usize| lie(*path, to, Some(Value(value as u8)));
        if self.costs(subtree)[goal[0]][goal[1]] == 0 {
            return;
        }
        if subtree.rounds == 0 {
            let misled = chosen.iter().zip(goal).filter(|&(_, value)| value != subtree.value);
            return lies.extend(misled.map(|(&to, value)| say(to, value)));
        }
        let without = |ids: &[NodeId], id| ids.iter().copied().filter(|&it| it != id).collect();
        let ids: Vec<NodeId> = [others, chosen].concat();
        for ((relay, votes), id) in self.choices(subtree, goal).into_iter().zip(ids) {
            let (_, heard) = self.relay_cost(subtree, relay, votes);
            if heard != subtree.value {
                lies.push(say(id, heard));
            }
            let goal = match relay {
                Relay::Lieutenant(_) if subtree.lieutenants == 1 => continue,
                Relay::Lieutenant(it) => [votes[1 - it], 0],
                _ => votes,
            };
            let (others, chosen): (Vec<_>, Vec<_>) = (without(others, id), without(chosen, id));
            self.write(subtree.after(relay, heard), (&path.then(id), &others, &chosen), goal, lies);
        }
    }

    /// The votes that each relay of a subtree gives the lieutenants, so that they decide `goal`.
    fn choices(&mut self, subtree: Subtree, goal: [usize; 2]) -> Vec<(Relay, [usize; 2])> {
        let tables = self.votes(subtree);
        let last = tables[tables.len() - 1].iter();
        let best = last.filter(|(counted, _)| subtree.majority(**counted) == goal);
        let mut counted = *best.min_by_key(|(_, lies)| **lies).expect("a way to the goal").0;
        let mut choices = Vec::new();
        for (index, relay) in subtree.relays().into_iter().enumerate().rev() {
            let before = |votes: [usize; 2]| {
                Some([counted[0].checked_sub(votes[0])?, counted[1].checked_sub(votes[1])?])
            };
            let cheapest = subtree.outcomes().filter_map(|votes| {
                let lies = *tables[index].get(&before(votes)?)?;
                Some((lies.saturating_add(self.relay_cost(subtree, relay, votes).0), votes))
            });
            let (_, votes) = cheapest.min().expect("a way to the count");
            counted = before(votes).expect("the way that was found");
            choices.push((relay, votes));
        }
        choices.reverse();
        choices
    }
}

/// How many lies it takes, by how many votes for ATTACK the lieutenants count.
type Votes = BTreeMap<[usize; 2], u128>;

impl Subtree {
    /// The pairs of values that the lieutenants may decide; for one lieutenant, its value and 0.
    fn outcomes(self) -> impl Iterator<Item = [usize; 2]> {
        let pairs = [[0, 0], [1, 0], [0, 1], [1, 1]];
        pairs.into_iter().take(if self.lieutenants == 2 { 4 } else { 2 })
    }

    /// How many lies it takes until the message says this.
    fn lies(self, says: usize) -> u128 {
        let lie = if self.by_traitor { 1 } else { NEVER };
        if says == self.value { 0 } else { lie }
    }

    /// Everybody who relays the message next.
    fn relays(self) -> Vec<Relay> {
        let loyal = (0..self.loyal).map(|_| Relay::Loyal);
        let traitors = (0..self.traitors).map(|_| Relay::Traitor);
        loyal.chain(traitors).chain((0..self.lieutenants).map(Relay::Lieutenant)).collect()
    }

    /// What the lieutenants decide if this many of the votes are for ATTACK.
    fn majority(self, attack: [usize; 2]) -> [usize; 2] {
        let votes = self.loyal as usize + self.traitors as usize + self.lieutenants;
        attack.map(|count| usize::from(2 * count > votes))
    }

    /// What follows after a relay that heard `value`.
    fn after(self, relay: Relay, value: usize) -> Self {
        let left = |count: u32, relayed: bool| count - u32::from(relayed);
        Self {
            rounds: self.rounds - 1,
            loyal: left(self.loyal, relay == Relay::Loyal),
            traitors: left(self.traitors, relay == Relay::Traitor),
            by_traitor: relay == Relay::Traitor,
            value,
            lieutenants: self.lieutenants - usize::from(matches!(relay, Relay::Lieutenant(_))),
        }
    }
}
