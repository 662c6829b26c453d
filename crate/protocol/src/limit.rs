//! The limits that can end a run before its algorithm does. A limit changes nothing that happens
//! before it is reached, and the report names the limit that ended the run.

use crate::Scenario;
use crate::report::as_milliseconds;
use bivouac_sim::engine::Engine;
use bivouac_sim::{Round, Tick};
use serde::Serialize;

/// The limit that ended a run before its algorithm finished. In JSON the variant is named by the
/// field `code`, which selects the UI text that explains it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Limit {
    /// The run reached the scenario's maximum number of `rounds`. A liveness property, such as
    /// termination, that is not met by then counts as violated rather than as still open.
    Rounds {
        /// The maximum number of rounds.
        rounds: Round,
    },
    /// The run reached its time limit `until`. In OM(m) and in gossip, a liveness property that is
    /// not met by then counts as violated rather than as still open.
    Until {
        /// The time limit in ticks, serialized in milliseconds.
        #[serde(rename = "ms", serialize_with = "as_milliseconds")]
        #[cfg_attr(feature = "types", ts(type = "number"))]
        tick: Tick,
    },
    /// The limit on the number of messages in a run.
    Messages {
        /// The maximum number of messages.
        max: u32,
    },
    /// The limit on the number of value changes in a large run that is computed without the engine.
    Changes {
        /// The maximum number of value changes.
        max: u32,
    },
    /// The limit on how often nodes go offline or come back.
    Churn,
    /// A lottery reached its final height while connected nodes still had different chains, or a
    /// chain reached the maximum height.
    Blocks,
    /// A lottery reached its final height while an attacker could still replace confirmed blocks.
    Race,
    /// The limit on how often one miner may take part in the lottery.
    Draws,
}

impl Limit {
    /// The codes of all limits.
    pub const CODES: &[&str] =
        &["rounds", "until", "messages", "changes", "churn", "blocks", "race", "draws"];

    /// The limit at which `engine` has ended the run of `scenario`, if there is one.
    pub fn of(scenario: &Scenario, engine: &Engine) -> Option<Self> {
        if let Some(max) = engine.reached_message_limit() {
            return Some(Self::Messages { max });
        }
        if engine.faults().omissions.is_exhausted() {
            return Some(Self::Churn);
        }
        // A run may run out of events before `until`. It still counts as ended by the time limit if
        // it is waiting for a schedule entry at or after that tick.
        let awaited = engine.faults().next_tick().filter(|_| engine.is_sending_allowed());
        let next = awaited.unwrap_or(engine.now());
        scenario.until.filter(|&until| next >= until).map(|tick| Self::Until { tick })
    }

    /// The name of this limit, as in the JSON field `code`.
    pub fn code(self) -> &'static str {
        match self {
            Self::Rounds { .. } => "rounds",
            Self::Until { .. } => "until",
            Self::Messages { .. } => "messages",
            Self::Changes { .. } => "changes",
            Self::Churn => "churn",
            Self::Blocks => "blocks",
            Self::Race => "race",
            Self::Draws => "draws",
        }
    }
}
