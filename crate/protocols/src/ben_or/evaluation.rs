//! Random agreement without a trace: the same peers in the same network, for many runs.
//!
//! A queue holds the messages in the order in which the engine delivers them. Nothing is recorded
//! but what a sweep asks for. It accepts runs that end by themselves and in which no message gets
//! lost. The result equals that of the engine.

use super::params::{BenOrConfig, Mode};
use super::peer::peers;
use crate::neighbours::Vote;
use crate::protocol::properties::deciders;
use crate::protocol::report::{Measures, Verdict, rounds_until_decided};
use crate::protocol::run_result::{RunResult, has_only_known_keys};
use crate::protocol::{Scenario, cost};
use bivouac_sim::adversary::Adversary;
use bivouac_sim::network::{Network, Transfer};
use bivouac_sim::node::{Context, Effect, Message, Node, Randomness};
use bivouac_sim::queue::Queue;
use bivouac_sim::{NodeId, Round, Value};

/// The keys that only random agreement has.
const KEYS: &[&str] = &["inputs", "share_pm", "mode", "f", "coin", "rounds"];

/// The result of a run; `None` if the scenario is not accepted, or if it would send more messages
/// than a trace can hold.
pub fn evaluate(scenario: &Scenario) -> Option<RunResult> {
    let config: &BenOrConfig = scenario.config();
    if config.mode == Mode::Seed || !has_only_known_keys(scenario, KEYS) {
        return None;
    }
    let mut peers = peers(scenario);
    let mut run = Run::new(scenario);
    for (peer, id) in peers.iter_mut().zip(0..) {
        peer.start(&mut run.context);
        run.apply_effects(id)?;
    }
    while let Some((tick, (to, slot))) = run.queue.pop() {
        run.context.now = tick;
        let Some(vote) = run.context.take(slot) else { continue };
        peers[to as usize].receive(vote.key().sender(), vote, &mut run.context);
        run.apply_effects(to)?;
    }
    Some(run.result(scenario))
}

/// A run in progress.
struct Run {
    network: Network,
    adversary: Adversary,
    context: Context<Vote>,
    /// The messages on their way: their receivers and places.
    queue: Queue<(NodeId, u32)>,
    /// What each peer decided, and in which round.
    decided: Vec<Option<(Value, Round)>>,
    /// How many coins each peer tossed.
    tosses: Vec<u64>,
    /// The last round of any message.
    rounds: Round,
    sent: u64,
    limit: u64,
}

impl Run {
    fn new(scenario: &Scenario) -> Self {
        let n = scenario.n as usize;
        Self {
            network: scenario.network(),
            adversary: scenario.adversary(),
            context: Context::new(Randomness::Seed(scenario.seed)),
            queue: Queue::new(),
            decided: vec![None; n],
            tosses: vec![0; n],
            rounds: 0,
            sent: 0,
            limit: cost::limit(scenario) as u64,
        }
    }

    /// Does what a peer asks for; `None` if there are too many messages.
    fn apply_effects(&mut self, id: NodeId) -> Option<()> {
        let mut effects = std::mem::take(&mut self.context.effects);
        for effect in effects.drain(..) {
            match effect {
                Effect::Send(to, slot) => self.send(id, to, slot)?,
                Effect::Toss(..) => self.tosses[id as usize] += 1,
                Effect::Decide(value, round) => self.decided[id as usize] = Some((value, round)),
                _ => {}
            }
        }
        self.context.effects = effects;
        Some(())
    }

    fn send(&mut self, from: NodeId, to: NodeId, slot: u32) -> Option<()> {
        let now = self.context.now;
        if to == from {
            self.queue.push(now, (to, slot));
            return Some(());
        }
        let vote = self.context.messages.get_mut(slot as usize)?;
        let (key, held) = (vote.key(), vote.value());
        let Some(value) = self.adversary.value_sent(&key, to, held) else {
            self.context.take(slot);
            return Some(());
        };
        if self.sent == self.limit {
            return None;
        }
        if value != held {
            *vote = vote.with_value(value);
        }
        self.sent += 1;
        self.rounds = self.rounds.max(key.round());
        let transfer = Transfer { from, to, bytes: 0, instance: 0 };
        let route = self.network.route_message(now, &key, to, &transfer);
        self.queue.push(route.arrives, (to, slot));
        Some(())
    }

    fn result(&self, scenario: &Scenario) -> RunResult {
        let decisions: Vec<_> =
            self.decided.iter().map(|decided| decided.map(|(value, _)| value)).collect();
        let tosses = deciders(scenario).map(|node| self.tosses[node as usize]).sum();
        RunResult {
            verdict: Ok(Verdict::of(scenario, &decisions)),
            generals: None,
            rounds: rounds_until_decided(scenario, &self.decided).unwrap_or(self.rounds),
            sent: self.sent,
            measures: Measures::from([("tosses", tosses)]),
        }
    }
}
