//! How many messages a run sends, computed before anything is allocated.

use crate::Scenario;
use bivouac_scenario::params::Role;
use serde::Serialize;

/// What the size of a run allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Band {
    /// Every message can be drawn.
    Draw,
    /// It runs at once; its messages are drawn as dots, or only counted.
    Run,
    /// It runs, but a person is asked first.
    Ask,
    /// It does not run message by message.
    Refuse,
}

/// The most messages for which the page shows each one.
const DRAW_MAX: u128 = 5_000;
/// The most messages that run without asking.
const RUN_MAX: u128 = 200_000;
/// The most messages of a run with its trace.
pub const MESSAGES_MAX: u128 = 1_000_000;
/// The greatest estimate of messages for which a run is not refused. The run may send fewer, and
/// otherwise it ends at its limit of messages.
const ESTIMATE_MAX: u128 = 10 * MESSAGES_MAX;

impl Band {
    /// The band of a run with this many messages; `None` stands for more than 128 bits.
    pub fn of(messages: Option<u128>) -> Self {
        match messages {
            Some(count) if count <= DRAW_MAX => Self::Draw,
            Some(count) if count <= RUN_MAX => Self::Run,
            Some(count) if count <= MESSAGES_MAX => Self::Ask,
            _ => Self::Refuse,
        }
    }
}

/// A count as text. A count beyond 128 bits is only said to be greater.
pub fn count_text(count: Option<u128>) -> String {
    count.map_or_else(|| "> 3.4e38".into(), |count| count.to_string())
}

/// What a scenario costs in messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cost {
    /// How many messages; `None` beyond 128 bits.
    pub messages: Option<u128>,
    /// Whether that is the exact number. If not, it is an estimate: a run usually sends between a
    /// tenth and ten times as many.
    pub exact: bool,
}

/// Most votes have two to twenty rounds.
const USUAL_ROUNDS: u128 = 5;

impl Cost {
    /// The cost of a scenario.
    pub fn of(scenario: &Scenario) -> Self {
        scenario.protocol.cost(scenario)
    }

    /// An exact number of messages.
    pub fn exact(messages: Option<u128>) -> Self {
        Self { messages, exact: true }
    }

    /// An estimate.
    pub fn about(messages: Option<u128>) -> Self {
        Self { messages, exact: false }
    }

    /// An estimate for a run in rounds, from the messages of `a_round` and the limit of `rounds`.
    pub fn rounds(a_round: u128, rounds: u128) -> Self {
        Self::about(Some(a_round * rounds.min(USUAL_ROUNDS)))
    }

    /// The band of the run. A run that sends more than expected ends undecided, with as many
    /// messages as a trace can hold.
    pub fn band(&self) -> Band {
        let small = !self.exact && self.messages.is_some_and(|count| count <= ESTIMATE_MAX);
        match Band::of(self.messages) {
            Band::Refuse if small => Band::Ask,
            band => band,
        }
    }

    /// If the run is refused: for each parameter with `Role::Size`, such as `n`, its key, the
    /// greatest value that would run and its number of messages. Otherwise nothing.
    pub fn cheaper(&self, scenario: &Scenario) -> Vec<(&'static str, u64, Option<u128>)> {
        let refused = self.band() == Band::Refuse;
        if refused { smaller_values(scenario) } else { Vec::new() }
    }
}

/// For each parameter with `Role::Size`, the greatest value with which the run is not refused, if
/// the other parameters stay as they are.
fn smaller_values(scenario: &Scenario) -> Vec<(&'static str, u64, Option<u128>)> {
    let cost = |key, value| Some(Cost::of(&scenario.with_number(key, value)?));
    let smaller = |key: &'static str| {
        // Binary search: `fits` runs, and `most` is refused. A smaller value never costs more.
        let given = scenario.settings.int(key).or_else(|| scenario.derived(key)?.parse().ok());
        let mut fits = 0;
        let mut most = given?;
        while fits + 1 < most {
            let middle = u64::midpoint(fits, most);
            let refused = cost(key, middle).is_some_and(|cost| cost.band() == Band::Refuse);
            if refused { most = middle } else { fits = middle }
        }
        let cost = cost(key, fits).filter(|cost| cost.band() != Band::Refuse)?;
        Some((key, fits, cost.messages))
    };
    let sizes = scenario.settings.params().filter(|param| param.role == Role::Size);
    sizes.filter_map(|param| smaller(param.key)).collect()
}

impl Scenario {
    /// How many receivers all nodes together can reach directly, clients included; of a random
    /// graph, the expected number.
    pub fn links(&self) -> u128 {
        2 * (self.graph.edges(self.n) + u128::from(self.client_links))
    }

    /// How many other nodes a node can reach directly, on average.
    pub fn degree(&self) -> f64 {
        2.0 * self.graph.edges(self.n) as f64 / f64::from(self.n)
    }
}
