//! What is wrong with a scenario's text, as codes with parameters. Their translations are in
//! `crate/cli/translations`.

use crate::allowed::Allowed;
use crate::{labels, unescape};
use serde::Serialize;

/// One thing that is wrong with a scenario. Its `Display` is for developers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[error("{code}: {key} is {got:?}, allowed is {allowed:?}")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct InputError {
    /// Why it is refused.
    pub reason: Reason,
    /// The stable code for programs; see [`Reason::code`].
    pub code: &'static str,
    /// The key that is wrong; [`SCENARIO`] for the text as a whole.
    pub key: String,
    /// The wrong value, shortened so that it can be shown.
    pub got: String,
    /// What would be allowed.
    pub allowed: Allowed,
}

/// Why something is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Reason {
    /// There is no value.
    Missing,
    /// The name is not known.
    Unknown,
    /// The value is not allowed here.
    NotAllowed,
    /// The value is badly escaped or not UTF-8.
    Unreadable,
    /// The text or the value has too many bytes.
    TooLong,
    /// Only a newer version knows this.
    Newer,
    /// The packed part of the link cannot be unpacked.
    Damaged,
    /// The program has an error.
    ProgramError,
    /// The scenario is valid, but its run would send too many messages.
    TooManyMessages,
    /// The run would send too many messages by an estimate. Their number is random.
    ProbablyTooManyMessages,
}

impl Reason {
    /// The stable code for programs.
    pub fn code(self) -> &'static str {
        match self {
            Self::Missing | Self::Unknown | Self::NotAllowed => "E_VALUE",
            Self::Unreadable => "E_ESCAPE",
            Self::TooLong => "E_LONG",
            Self::Newer => "E_NEWER",
            Self::Damaged => "E_ZIP",
            Self::ProgramError => "E_PROGRAM",
            Self::TooManyMessages | Self::ProbablyTooManyMessages => "E_COST",
        }
    }
}

/// Stands in place of a key if the text as a whole is wrong.
pub const SCENARIO: &str = "scenario";

/// The longest piece of somebody's input that an error repeats, in characters.
pub(crate) const GOT_MAX: usize = 60;

impl InputError {
    /// An error about a key; `got` is cut to a length that can be shown.
    pub fn new(reason: Reason, key: &str, got: &str, allowed: Allowed) -> Self {
        let shown = |text| labels::shown(text, GOT_MAX);
        Self { reason, code: reason.code(), key: shown(key), got: shown(got), allowed }
    }

    /// A value that is missing, unknown or not allowed.
    pub fn value(key: &str, got: &str, allowed: Allowed) -> Self {
        let reason = match allowed {
            _ if got.is_empty() => Reason::Missing,
            Allowed::Nearest { .. } => Reason::Unknown,
            _ => Reason::NotAllowed,
        };
        Self::new(reason, key, got, allowed)
    }

    /// As [`Self::value`], for a percent-encoded value `raw`. People see it decoded.
    pub fn escaped(key: &str, raw: &str, allowed: Allowed) -> Self {
        Self::value(key, unescape(raw).as_deref().unwrap_or(raw), allowed)
    }

    /// A text that has too many bytes.
    pub fn too_long(key: &str, bytes: usize, max: usize) -> Self {
        Self::new(Reason::TooLong, key, &bytes.to_string(), Allowed::Bytes { max })
    }

    /// Whether no part of the text may be used: it needs rules that this version does not know, or
    /// is too long to be read.
    pub(crate) fn refuses_all(&self) -> bool {
        matches!(self.reason, Reason::Newer | Reason::TooLong)
    }
}

/// A notice about a scenario that can be opened all the same.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", rename_all = "SCREAMING_SNAKE_CASE")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Notice {
    /// A key is unknown. It is kept and changes nothing.
    Unknown {
        /// The key.
        key: String,
    },
    /// A key is unknown, and a known key was probably meant.
    Misspelt {
        /// The key.
        key: String,
        /// The known key.
        nearest: &'static str,
    },
    /// The checksum does not fit the rest: the link was cut or changed.
    #[serde(rename = "E_CUT")]
    Cut,
    /// The link was damaged by another program, and has been repaired.
    Repaired,
    /// Some honest nodes cannot reach each other, so they may decide differently.
    Groups {
        /// The key of the graph.
        key: &'static str,
        /// How many groups without connections to each other there are.
        groups: u32,
    },
    /// The text is of version 1, and its run may differ now.
    Converted {
        /// The settings of the text that have changed or are gone, such as `hello=on`.
        differences: Vec<String>,
    },
    /// A setting has no effect, because another setting has the wrong value.
    Unused {
        /// Its key.
        key: &'static str,
        /// The settings with which it has an effect, such as `gossip=push`.
        needs: Vec<String>,
    },
    /// A setting has no effect, because another one takes precedence.
    Overridden {
        /// Its key.
        key: &'static str,
        /// The other setting.
        by: &'static str,
    },
    /// The settings keep the attack of the faulty nodes from working. This notice names no key,
    /// because it follows from several settings and none of them is wrong.
    AttackObstacle {
        /// The reason, which selects the explanation: `no_power`, `no_honest_power`, `merchant`,
        /// `one_miner` or `late_fork`.
        obstacle: &'static str,
    },
}
