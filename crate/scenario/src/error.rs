//! Errors and warnings (notices) about a scenario's text, as codes with parameters. The UI texts
//! that explain them to users are in `crate/core/translations`.

use crate::allowed::Allowed;
use crate::{ParamType, labels, unescape};
use serde::Serialize;

/// One error in a scenario. The `Display` output is for developers; the CLI and the page build the
/// message for users from these fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[error("{code}: {key} is {got:?}, allowed is {allowed:?}")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct InputError {
    /// The kind of error.
    pub reason: Reason,
    /// A stable code such as `E_VALUE`, for scripts that read the output; see [`Reason::code`].
    pub code: &'static str,
    /// The key whose value is wrong, or [`WHOLE_SCENARIO_KEY`] if the error concerns the whole
    /// text.
    pub key: String,
    /// The wrong value, shortened so that it can be shown.
    pub got: String,
    /// What would have been valid instead.
    pub allowed: Allowed,
}

/// The kind of an [`InputError`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Reason {
    /// A required value is missing or empty.
    Missing,
    /// The value is not one of the known names.
    Unknown,
    /// The value is not allowed here.
    NotAllowed,
    /// The value is badly escaped or not UTF-8.
    Unreadable,
    /// The text or the value has too many bytes.
    TooLong,
    /// The program has too many characters.
    ProgramTooLong,
    /// The text has too many keys.
    TooManyKeys,
    /// The text uses version 1 of the format, which is no longer supported.
    Older,
    /// The text uses a newer version of the format than this build understands.
    Newer,
    /// The compressed part of the link cannot be decompressed.
    Damaged,
    /// The scenario's Python program has an error.
    ProgramError,
    /// The scenario is valid, but its run would send too many messages.
    TooManyMessages,
    /// The number of messages is random, and its estimate is too high for the run to start.
    ProbablyTooManyMessages,
    /// The scenario is valid, but its graph would need too much memory.
    TooManyEdges,
    /// The run is so long that nodes would go offline and come back too often.
    TooMuchChurn,
}

impl Reason {
    /// The stable error code, such as `E_VALUE`, on which scripts can rely.
    pub fn code(self) -> &'static str {
        match self {
            Self::Missing
            | Self::Unknown
            | Self::NotAllowed
            | Self::ProgramTooLong
            | Self::TooManyKeys
            | Self::TooMuchChurn => "E_VALUE",
            Self::Unreadable => "E_ESCAPE",
            Self::TooLong => "E_LONG",
            Self::Older => "E_OLDER",
            Self::Newer => "E_NEWER",
            Self::Damaged => "E_ZIP",
            Self::ProgramError => "E_PROGRAM",
            Self::TooManyMessages | Self::ProbablyTooManyMessages | Self::TooManyEdges => "E_COST",
        }
    }
}

/// The value of [`InputError::key`] for an error that concerns the whole text instead of one key.
pub const WHOLE_SCENARIO_KEY: &str = "scenario";

/// The maximum number of characters of the user's input that an error message quotes.
pub(crate) const GOT_MAX: usize = 60;

impl InputError {
    /// Creates an error about `key`. Both `key` and `got` are shortened and sanitised for display.
    pub fn new(reason: Reason, key: &str, got: &str, allowed: Allowed) -> Self {
        let sanitize = |text| labels::sanitize(text, GOT_MAX);
        Self { reason, code: reason.code(), key: sanitize(key), got: sanitize(got), allowed }
    }

    /// Creates an error about a bad value, and infers whether it is missing, unknown or not
    /// allowed.
    pub fn bad_value(key: &str, got: &str, allowed: Allowed) -> Self {
        let reason = match allowed {
            _ if got.is_empty() => Reason::Missing,
            Allowed::Nearest { .. } => Reason::Unknown,
            _ => Reason::NotAllowed,
        };
        Self::new(reason, key, got, allowed)
    }

    /// Like [`Self::bad_value`], but takes the percent-encoded value `raw` and decodes it for
    /// display.
    pub fn bad_escaped_value(key: &str, raw: &str, allowed: Allowed) -> Self {
        Self::bad_value(key, unescape(raw).as_deref().unwrap_or(raw), allowed)
    }

    /// Creates the error for a text of `bytes` bytes, where at most `max` are allowed.
    pub fn too_long(key: &str, bytes: usize, max: usize) -> Self {
        Self::new(Reason::TooLong, key, &bytes.to_string(), Allowed::Bytes { max })
    }

    /// Checks the length of the program under `key`.
    ///
    /// # Errors
    ///
    /// If the program has more than `max` characters.
    pub fn check_program_length(key: &str, program: &str, max: usize) -> Result<(), Self> {
        let length = program.chars().count();
        if length <= max {
            return Ok(());
        }
        let allowed = Allowed::Type(ParamType::Program { max });
        Err(Self::new(Reason::ProgramTooLong, key, &length.to_string(), allowed))
    }

    /// Whether this error makes the whole text unusable, because the text is too long. After other
    /// errors, the valid keys can still be used.
    pub(crate) fn is_fatal(&self) -> bool {
        self.reason == Reason::TooLong
    }
}

/// A warning about a scenario that can still be opened and run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", rename_all = "SCREAMING_SNAKE_CASE")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Notice {
    /// The text has an unknown key. The key is kept, but has no effect.
    Unknown {
        /// The unknown key.
        key: String,
    },
    /// A key is unknown, and a known key was probably meant.
    Misspelt {
        /// The key as the user wrote it, which no parameter has.
        key: String,
        /// The known key that was probably meant.
        nearest: &'static str,
    },
    /// A list of two weights looks like one share with a decimal comma. It is still read as a list.
    DecimalComma {
        /// The key of the list.
        key: &'static str,
        /// The list as the user wrote it, such as `0,4`.
        got: String,
        /// The share that was probably meant, such as `0.4`.
        meant: String,
    },
    /// The point in a number such as `2.500` is read as a decimal point, but the user may have meant
    /// it as a thousands separator.
    DecimalPoint {
        /// The key of the number.
        key: &'static str,
        /// The number as the user wrote it.
        got: String,
        /// The whole number that may have been meant, such as `2500`.
        meant: String,
    },
    /// The key `shares` has whole numbers that add up to n. They look like counts, but are weights.
    SharesLikeCounts {
        /// The list, such as `280,270`.
        got: String,
    },
    /// The link's checksum does not match its content, so the link was truncated or edited.
    #[serde(rename = "E_CUT")]
    Cut,
    /// The text had stray characters, as mail and chat programs add them, and has been repaired.
    Repaired,
    /// Some honest nodes cannot reach each other, so they may decide differently.
    Groups {
        /// The key that defines the graph: `graph` or `edges`.
        key: &'static str,
        /// The number of connected components that contain honest nodes.
        groups: u32,
    },
    /// A setting has no effect, because it only applies to other values of another setting.
    Unused {
        /// The key that has no effect.
        key: &'static str,
        /// The settings under which the key would have an effect, such as `gossip=push`.
        needs: Vec<String>,
    },
    /// A setting has no effect, because another one takes precedence.
    Overridden {
        /// The key that has no effect.
        key: &'static str,
        /// The key that takes precedence.
        by: &'static str,
    },
    /// A setting has no effect, for a reason that lies in several other settings together.
    Ineffective {
        /// The key that has no effect.
        key: &'static str,
        /// The reason, which selects the explanation: `one_round`, `no_forgery`, `no_relay` or
        /// `no_payment`.
        reason: &'static str,
    },
    /// The run may end early, because nodes go offline and come back too often.
    MuchChurn {
        /// Settings that would avoid that, such as `delay=500ms`.
        remedies: Vec<String>,
    },
    /// Gossip has no payment to spread, so most of its settings have no effect.
    NoPayment,
    /// A warning that the faulty nodes' attack cannot succeed with these settings. It names no key,
    /// because it results from several settings, none of which is wrong by itself.
    AttackObstacle {
        /// The reason, which selects the explanation: `no_power`, `no_honest_power`, `merchant`
        /// or `late_fork`.
        obstacle: &'static str,
    },
}
