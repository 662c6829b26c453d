//! An observer outside the nodes. At the end of each round it sees the values of all correct nodes.
//! It ends a run that has converged, will never converge, or has reached the limit of rounds.

use crate::{NodeId, Round, Tick, Value};

/// The placeholder for a node that holds no value. No real value has the number 252.
pub(super) const ABSENT: Value = Value(252);

/// An observer: what it waits for, and what it has seen so far.
#[derive(Clone, Debug)]
pub struct Observer {
    /// The nodes that count.
    pub correct: Vec<NodeId>,
    /// The inputs of the nodes in `correct`, each as the number in its `Value`.
    pub start: Vec<u8>,
    /// When the first round is over.
    pub first: Tick,
    /// How long a round takes.
    pub every: Tick,
    /// The most rounds.
    pub rounds: Round,
    /// Whether the run ends when all correct nodes have decided, rather than when all hold one value.
    pub until_decided: bool,
    /// How many more rounds the run has after the nodes have converged or decided.
    pub after: Round,
    /// Whether rounds are deterministic, except those in which a node reports `Effect::Chance`. If
    /// so, a state that occurs twice is a cycle.
    pub repeats: bool,
    /// Whether faulty nodes send the same in every round. If so, `repeats` stays true when more
    /// nodes become Byzantine.
    pub constant_lies: bool,
    /// What it has seen.
    pub observation: Observation,
}

/// What the observer has seen.
#[derive(Clone, Debug, Default)]
pub struct Observation {
    /// How many rounds are over.
    pub rounds: Round,
    /// The first round after which all correct nodes held one value, and that value.
    pub unanimous: Option<(Round, Value)>,
    /// The round in which they converged or decided.
    pub reached: Option<Round>,
    /// In how many rounds after `unanimous` not all correct nodes held its value.
    pub lost: Round,
    /// The period of a state that repeats without unanimity, and the round since which it does: 0
    /// for the start. A period of 1 is a fixed point, 2 a cycle of two.
    pub stuck: Option<(Round, Round)>,
    /// Whether the limit of rounds has ended the run.
    pub is_out_of_rounds: bool,
    /// The values after the last two rounds, the latest last.
    past: Vec<Vec<u8>>,
}

/// The result of a look at the nodes.
pub struct Look {
    /// The value that all correct nodes hold for the first time, and the round.
    pub unanimous: Option<(Value, Round)>,
    /// The ticks until the next look; `None` if the run ends now.
    pub again: Option<Tick>,
}

impl Observer {
    /// An observer that looks every `round_ticks`, until all correct nodes hold one value.
    pub fn new(correct: Vec<NodeId>, inputs: &[Value], round_ticks: Tick, rounds: Round) -> Self {
        Self {
            start: correct.iter().map(|&node| inputs[node as usize].0).collect(),
            correct,
            first: round_ticks,
            every: round_ticks,
            rounds,
            until_decided: false,
            after: 0,
            repeats: false,
            constant_lies: false,
            observation: Observation::default(),
        }
    }

    /// Resets the cycle detection, because a repeated state would not mean a cycle any more.
    pub fn forget_history(&mut self) {
        self.observation.past.clear();
    }

    /// Ends a round. `held` has the value of each node by id, and `decided` counts the correct
    /// nodes that have decided.
    pub fn look(&mut self, held: &[Value], decided: u32) -> Look {
        // Without indices this is a plain copy. Sweeps of large votes depend on that.
        let state: Vec<u8> = if self.correct.len() == held.len() {
            held.iter().map(|value| value.0).collect()
        } else {
            self.correct.iter().map(|&node| held[node as usize].0).collect()
        };
        let seen = &mut self.observation;
        seen.rounds += 1;
        let round = seen.rounds;
        let one =
            state.first().filter(|&&one| one != ABSENT.0 && state.iter().all(|&held| held == one));
        let one = one.map(|&one| Value(one));
        let first = one.filter(|_| seen.unanimous.is_none()).map(|value| (value, round));
        match (seen.unanimous, one) {
            (None, Some(value)) => seen.unanimous = Some((round, value)),
            (Some((_, value)), now) if now != Some(value) => seen.lost += 1,
            _ => {}
        }
        let goal = if self.until_decided {
            decided as usize == self.correct.len()
        } else {
            seen.unanimous.is_some()
        };
        if goal && seen.reached.is_none() {
            seen.reached = Some(round);
        }
        if self.repeats && !self.until_decided && seen.unanimous.is_none() {
            seen.notice_repetition(&state, &self.start);
        }
        seen.past.push(state);
        if seen.past.len() > 2 {
            seen.past.remove(0);
        }
        let has_agreed = seen.reached.is_some_and(|reached| round >= reached + self.after);
        let is_settled = has_agreed || seen.stuck.is_some();
        seen.is_out_of_rounds = !is_settled && round >= self.rounds;
        let is_over = is_settled || seen.is_out_of_rounds;
        Look { unanimous: first, again: (!is_over).then_some(self.every) }
    }
}

impl Observation {
    /// Sets `stuck` if `state` equals the state of one or two rounds ago. `start` has the inputs.
    fn notice_repetition(&mut self, state: &[u8], start: &[u8]) {
        for (back, earlier) in self.past.iter().rev().enumerate() {
            if earlier == state && self.stuck.is_none() {
                let period = back as Round + 1;
                // If the round before this one led back to the start, the start repeats already.
                let first =
                    self.rounds == period + 1 && self.past.last().is_some_and(|it| it == start);
                self.stuck = Some((period, if first { 0 } else { self.rounds - period }));
            }
        }
    }
}
