//! How many messages a run sends, computed before anything is allocated.

use crate::Scenario;
use bivouac_scenario::params::Role;
use serde::Serialize;

/// The size class of a run, by its number of messages, which decides how the run is treated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Band {
    /// The run is small enough to draw every message.
    Draw,
    /// The run starts at once, but its messages are drawn as dots, or only counted.
    Run,
    /// The run is large, so the user has to confirm it first.
    Ask,
    /// The run is too large to simulate message by message.
    Refuse,
}

/// The largest number of messages for which the page draws each one.
const DRAW_MAX: u128 = 5_000;
/// The largest number of messages for which a run starts without asking the user.
const RUN_MAX: u128 = 200_000;
/// The largest number of messages that a traced run may have.
pub const MESSAGES_MAX: u128 = 1_000_000;
/// A run whose number of messages can only be estimated is allowed up to this estimate. It may well
/// send fewer than `MESSAGES_MAX`, and otherwise it is stopped at that limit.
const ESTIMATE_MAX: u128 = 10 * MESSAGES_MAX;

impl Band {
    /// The size class of a run with this many messages. `None` means that the count overflows 128
    /// bits.
    pub fn of(messages: Option<u128>) -> Self {
        match messages {
            Some(count) if count <= DRAW_MAX => Self::Draw,
            Some(count) if count <= RUN_MAX => Self::Run,
            Some(count) if count <= MESSAGES_MAX => Self::Ask,
            _ => Self::Refuse,
        }
    }
}

/// Formats a message count. `None`, which means an overflow of 128 bits, becomes `> 3.4e38`.
pub fn count_text(count: Option<u128>) -> String {
    count.map_or_else(|| "> 3.4e38".into(), |count| count.to_string())
}

/// The size of a scenario's run, measured in messages and computed without running it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cost {
    /// The number of messages, or `None` if it overflows 128 bits.
    pub messages: Option<u128>,
    /// Whether `messages` is exact for a complete run without faults. If not, it is an estimate,
    /// and a run usually sends between a tenth and ten times as many.
    pub exact: bool,
}

/// The number of rounds that cost estimates assume. Most votes take two to twenty rounds.
const USUAL_ROUNDS: u128 = 5;

impl Cost {
    /// The cost of a scenario.
    pub fn of(scenario: &Scenario) -> Self {
        scenario.protocol.cost(scenario)
    }

    /// A cost whose number of messages is known exactly.
    pub fn exact(messages: Option<u128>) -> Self {
        Self { messages, exact: true }
    }

    /// A cost whose number of messages is only an estimate.
    pub fn estimated(messages: Option<u128>) -> Self {
        Self { messages, exact: false }
    }

    /// Estimates the size of a run that sends `messages_per_round` messages per round. It assumes
    /// `USUAL_ROUNDS` rounds, or the scenario's limit `rounds` if that is lower.
    pub fn estimate_from_rounds(messages_per_round: u128, rounds: u128) -> Self {
        Self::estimated(Some(messages_per_round * rounds.min(USUAL_ROUNDS)))
    }

    /// The number of messages above which the run is refused.
    pub fn limit(&self) -> u128 {
        if self.exact { MESSAGES_MAX } else { ESTIMATE_MAX }
    }

    /// The size class of the run. An estimate up to `ESTIMATE_MAX` is not refused: if the run
    /// really sends that much, it stops undecided at the message limit.
    pub fn band(&self) -> Band {
        let is_allowed_estimate =
            !self.exact && self.messages.is_some_and(|count| count <= ESTIMATE_MAX);
        match Band::of(self.messages) {
            Band::Refuse if is_allowed_estimate => Band::Ask,
            band => band,
        }
    }

    /// Suggests smaller settings for a run that is refused as too large. For each size parameter,
    /// such as `n`, returns `(key, largest value that would run, messages)`. Empty if the run is
    /// allowed.
    pub fn cheaper_settings(&self, scenario: &Scenario) -> Vec<(&'static str, u64, Option<u128>)> {
        let refused = self.band() == Band::Refuse;
        if refused { smaller_values(scenario) } else { Vec::new() }
    }
}

/// For each parameter with `Role::Size`, the greatest value with which the run is not refused, if
/// the other parameters stay as they are.
fn smaller_values(scenario: &Scenario) -> Vec<(&'static str, u64, Option<u128>)> {
    let cost = |key, value| Some(Cost::of(&scenario.with_number(key, value)?));
    let smaller = |key: &'static str| {
        // Binary search for the largest value of `key` that is allowed to run. `smallest_refused`
        // is always refused as too large, and a smaller value never needs more messages.
        let current =
            scenario.settings.int(key).or_else(|| scenario.derived_default(key)?.parse().ok());
        let mut largest_allowed = 0;
        let mut smallest_refused = current?;
        while largest_allowed + 1 < smallest_refused {
            let middle = u64::midpoint(largest_allowed, smallest_refused);
            let refused = cost(key, middle).is_some_and(|cost| cost.band() == Band::Refuse);
            if refused { smallest_refused = middle } else { largest_allowed = middle }
        }
        let cost = cost(key, largest_allowed).filter(|cost| cost.band() != Band::Refuse)?;
        Some((key, largest_allowed, cost.messages))
    };
    let sizes = scenario.settings.params().filter(|param| param.role == Role::Size);
    sizes.filter_map(|param| smaller(param.key)).collect()
}

impl Scenario {
    /// The number of directed links in the graph, including those of the client. For a random
    /// graph, this is the expected number.
    pub fn directed_link_count(&self) -> u128 {
        2 * (self.graph.max_edge_count(self.n) + u128::from(self.client_links))
    }

    /// How many other nodes a node can reach directly, on average.
    pub fn mean_degree(&self) -> f64 {
        2.0 * self.graph.max_edge_count(self.n) as f64 / f64::from(self.n)
    }
}
