//! An observer outside the nodes. At the end of each round it sees the values of all correct nodes.
//! It ends a run that has converged, will never converge, or has reached the limit of rounds.

use crate::{NodeId, Round, Tick, Value};

/// The placeholder for a node that holds no value. No real value has the number 252.
pub(super) const ABSENT: Value = Value(252);

/// Watches the values of all correct nodes after each round, and decides when the run ends.
#[derive(Clone, Debug)]
pub struct Observer {
    /// The ids of the nodes that are observed. A node is removed when it becomes faulty.
    pub correct: Vec<NodeId>,
    /// The input values of the nodes in `correct`, as plain numbers.
    pub start: Vec<u8>,
    /// The tick at which the first round ends, and the observer looks for the first time.
    pub first: Tick,
    /// The length of a round in ticks.
    pub every: Tick,
    /// The maximum number of rounds.
    pub rounds: Round,
    /// Whether the run ends when all correct nodes have decided, rather than when all hold one value.
    pub until_decided: bool,
    /// How many more rounds the run has after the nodes have converged or decided.
    pub after: Round,
    /// Whether to detect cycles. Set this if rounds are deterministic, apart from those in which a
    /// node reports `Effect::Chance`, because then a repeated state will repeat forever.
    pub repeats: bool,
    /// Whether Byzantine nodes send the same values in every round. If so, cycle detection
    /// (`repeats`) stays on when more nodes become Byzantine.
    pub constant_lies: bool,
    /// The results so far.
    pub observation: Observation,
}

/// What the [`Observer`] has found out about convergence so far.
#[derive(Clone, Debug, Default)]
pub struct Observation {
    /// How many rounds are over.
    pub rounds: Round,
    /// The first round after which all correct nodes held one value, and that value.
    pub unanimous: Option<(Round, Value)>,
    /// The round in which the goal was reached: all correct nodes held one value or, with
    /// `Observer::until_decided`, had decided.
    pub reached: Option<Round>,
    /// The number of rounds after `unanimous` in which some correct node held a different value.
    pub lost: Round,
    /// Set if the state repeats without unanimity, as `(period, first round)`. A period of 1 is a
    /// fixed point, and 2 is an oscillation. The round is 0 if the initial state already repeats.
    pub stuck: Option<(Round, Round)>,
    /// Whether the limit of rounds has ended the run.
    pub is_out_of_rounds: bool,
    /// The values of the correct nodes after each of the last two rounds, oldest first.
    past: Vec<Vec<u8>>,
}

/// What the observer concluded at the end of one round.
pub struct Look {
    /// Set to the value and the round if this is the first round in which all correct nodes agree.
    pub unanimous: Option<(Value, Round)>,
    /// The number of ticks until the observer looks again, or `None` if the run ends now.
    pub again: Option<Tick>,
}

impl Observer {
    /// Creates an observer that checks the nodes every `round_ticks`, until all correct nodes hold
    /// one value or `rounds` rounds have passed. `inputs` is indexed by node id.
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
        // If all nodes are correct, copy the values without indexing. This speeds up sweeps of
        // large votes.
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
