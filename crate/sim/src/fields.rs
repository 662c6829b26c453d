//! How a protocol describes its messages and nodes to a recorded run: by kinds and named fields.
//! Protocols keep their own types. Sweeps (many runs without a full trace) need no descriptions.

use serde::Serialize;
use std::borrow::Cow;

/// The most bytes of one value as JSON.
const VALUE_BYTES_MAX: usize = 32_000;
/// The JSON that replaces a value longer than `VALUE_BYTES_MAX`.
const TOO_LONG: &str = r#"{"repr":"…"}"#;

/// A kind of message, as its protocol declares it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct MessageKind {
    /// Its name; empty if it has none.
    pub name: Cow<'static, str>,
    /// `data` or `control`, if its protocol tells them apart.
    pub class: Option<&'static str>,
}

impl MessageKind {
    /// A kind without a class.
    pub fn new(name: impl Into<Cow<'static, str>>) -> Self {
        Self { name: name.into(), class: None }
    }
}

/// Named values in order, each as JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fields {
    /// Each name with its value as JSON.
    pub named: Vec<(Cow<'static, str>, String)>,
    /// The work that it took to describe the fields: their bytes, plus any steps that a protocol
    /// adds. A trace stops recording fields when their total cost exceeds a limit.
    pub cost: usize,
}

impl Fields {
    /// One field.
    pub fn of(name: &'static str, value: impl Serialize) -> Self {
        Self::default().with(name, value)
    }

    /// Adds a field. A value whose JSON is too long is recorded as `…`.
    #[must_use]
    pub fn with(mut self, name: impl Into<Cow<'static, str>>, value: impl Serialize) -> Self {
        let name = name.into();
        let value = json(&value);
        self.cost += name.len() + value.len();
        let value = if value.len() > VALUE_BYTES_MAX { TOO_LONG.into() } else { value };
        self.named.push((name, value));
        self
    }

    /// All fields as one JSON object; empty if there are none.
    pub(crate) fn to_json(&self) -> String {
        if self.named.is_empty() {
            return String::new();
        }
        let fields = self.named.iter().map(|(name, value)| json(name) + ":" + value);
        format!("{{{}}}", fields.collect::<Vec<_>>().join(","))
    }
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("a field is plain data")
}
