//! The basic types: node, tick, round, value.

/// The major version of Bivouac. From 1.0 on, results change only together with it.
pub const MAJOR_VERSION: u32 = match u32::from_str_radix(env!("CARGO_PKG_VERSION_MAJOR"), 10) {
    Ok(version) => version,
    Err(_) => panic!("Cargo's versions are numbers"),
};

/// A participant: `0..n`.
pub type NodeId = u32;

/// Simulated time in whole ticks; one tick is one microsecond.
pub type Tick = u64;

/// The round of a message or a decision, the first being 1; 0 where there is none.
pub type Round = u16;

/// The value of a message or a node, by number. Generals use [`RETREAT`] and [`ATTACK`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Value(pub u8);

/// The default order, and what silence counts as.
pub const RETREAT: Value = Value(0);
/// The other order.
pub const ATTACK: Value = Value(1);
/// No proposal: what a peer of random agreement sends if it saw no large majority.
pub const NO_PROPOSAL: Value = Value(254);

/// The value of a message that carries none.
pub const NOTHING: Value = Value(255);

/// The version of a payment that a faulty peer has changed.
pub const TAMPERED: Value = Value(253);

/// The payment or block that a message, a row or an instance is about, by number.
pub type SubjectId = u32;

/// The most values that a vote can be about.
pub const VALUES_MAX: u8 = 8;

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
        let place = self.names().iter().position(|&known| known == name)?;
        Some(Value(place as u8))
    }
}
