//! The names of values in a scenario's text.

use bivouac_sim::{NO_PROPOSAL, TAMPERED, VALUES_MAX, Value};

/// The default order, and what silence counts as.
pub const RETREAT: Value = Value(0);

/// The other order.
pub const ATTACK: Value = Value(1);

/// How values are called in a scenario's text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Alphabet {
    /// `r` and `a`: retreat and attack.
    Orders,
    /// `a`, `b`, `c` and so on, and `u` for no proposal.
    Letters,
}

const ORDERS: [&str; 2] = ["r", "a"];

const LETTERS: [&str; VALUES_MAX as usize] = ["a", "b", "c", "d", "e", "f", "g", "h"];

impl Alphabet {
    /// The names, by number.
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
            _ => self.names()[usize::from(value.0)],
        }
    }

    /// The value with this name.
    pub fn value(self, name: &str) -> Option<Value> {
        if self == Self::Letters && name == "u" {
            return Some(NO_PROPOSAL);
        }
        let index = self.names().iter().position(|&known| known == name)?;
        Some(Value(index as u8))
    }
}
