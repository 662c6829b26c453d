//! The names of values in a scenario's text.

use bivouac_sim::{NO_PROPOSAL, TAMPERED, VALUES_MAX, Value};
use std::borrow::Cow;
use std::sync::LazyLock;

/// The maximum number of distinct values in a run. Higher indices are reserved for the engine's
/// markers.
pub const DISTINCT_VALUES_MAX: usize = 250;

/// The name of a value in reports: a letter, or a Python literal such as `7` or `'yes'`.
pub type ValueName = Cow<'static, str>;

/// The generals' order to retreat. It is the default order, which is assumed when a message is
/// missing.
pub const RETREAT: Value = Value(0);

/// The generals' order to attack.
pub const ATTACK: Value = Value(1);

/// How a scenario's text names the values that nodes send and decide: as the generals' orders, or
/// as letters.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Alphabet {
    /// `r` and `a`: retreat and attack.
    Orders,
    /// The letters `a` to `h`, followed by `v9`, `v10` and so on. `u` means "no proposal".
    Letters,
}

const ORDERS: [&str; 2] = ["r", "a"];

const LETTERS: [&str; VALUES_MAX as usize] = ["a", "b", "c", "d", "e", "f", "g", "h"];

/// The names `v9`, `v10` and so on, for values beyond the letters. Only Python programs have that
/// many.
static NUMBERED: LazyLock<Vec<String>> = LazyLock::new(|| {
    (LETTERS.len() + 1..=DISTINCT_VALUES_MAX).map(|number| format!("v{number}")).collect()
});

impl Alphabet {
    /// The single-letter names, indexed by value.
    pub fn names(self) -> &'static [&'static str] {
        match self {
            Self::Orders => &ORDERS,
            Self::Letters => &LETTERS,
        }
    }

    /// The name of a value.
    pub fn name(self, value: Value) -> &'static str {
        match value {
            NO_PROPOSAL => "u",
            TAMPERED => "t",
            Value(index @ VALUES_MAX..) => &NUMBERED[usize::from(index - VALUES_MAX)],
            _ => self.names()[usize::from(value.0)],
        }
    }

    /// The value with this name.
    pub fn value(self, name: &str) -> Option<Value> {
        if self == Self::Letters && name == "u" {
            return Some(NO_PROPOSAL);
        }
        if self == Self::Letters && name.starts_with('v') {
            let index = NUMBERED.iter().position(|known| known == name)?;
            return Some(Value(VALUES_MAX + index as u8));
        }
        let index = self.names().iter().position(|&known| known == name)?;
        Some(Value(index as u8))
    }
}
