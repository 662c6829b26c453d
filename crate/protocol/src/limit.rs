//! The limits that can end a run before its algorithm does. A report names the one that did.

use crate::Scenario;
use crate::report::as_milliseconds;
use bivouac_sim::engine::Engine;
use bivouac_sim::{Round, Tick};
use serde::Serialize;

/// The limit at which a run has ended. Each language has a sentence for its code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Limit {
    /// The scenario's `rounds`. It is a deadline: what has not happened by then is violated.
    Rounds {
        /// How many rounds.
        rounds: Round,
    },
    /// The scenario's `until`, or its default. In OM(m) and in gossip it is a deadline.
    Until {
        /// The time. It is written in milliseconds.
        #[serde(rename = "ms", serialize_with = "as_milliseconds")]
        #[cfg_attr(feature = "types", ts(type = "number"))]
        tick: Tick,
    },
    /// The number of messages in a run.
    Messages {
        /// How many are allowed.
        max: u32,
    },
    /// The number of changes of values in a run that is evaluated.
    Changes {
        /// How many are allowed.
        max: u32,
    },
    /// The number of times that nodes go offline or come back.
    Churn,
    /// The height at which a lottery ends, while connected nodes still have different chains; or
    /// the greatest height that a chain may have.
    Blocks,
    /// The height at which a lottery ends, while an attacker may still replace confirmed blocks.
    Race,
    /// The number of times that one miner may take part in the lottery.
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
        // A run with no events left has reached `until` if the next scheduled entry is not before
        // it.
        let awaited = engine.faults().next_tick().filter(|_| engine.is_open());
        let next = awaited.unwrap_or(engine.now());
        scenario.until.filter(|&until| next >= until).map(|tick| Self::Until { tick })
    }

    /// Its code, as in JSON.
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
