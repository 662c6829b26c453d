//! The parts of a node's state that most programs never read. The exhaustive search leaves them out,
//! so that fewer states differ. A program that looks for one does not find it. That is noticed, and
//! the search begins again with it. So nothing has to be guessed about what a program reads.

use bivouac_interpreter::NODE;
use std::collections::BTreeSet;

/// The type of the record that `receive` gets.
pub(crate) const MESSAGE: &str = "message";

/// Something that a program can read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum OptionalState {
    /// `me.now`, which the module `time` reads, too.
    Clock,
    /// All fields of `me` at once.
    WholeNode,
    /// `me.input` and `me.value`, if a handler other than `start` has not assigned them itself.
    Input,
    Value,
    /// The round and the phase of a message.
    Round,
    Phase,
    /// Who was silent in a round.
    Silence,
    /// Which equal strings and tuples are one object.
    Identity,
    /// The order in which a set got its elements.
    SetOrder,
    /// `node.sent` in a property.
    Sent,
}

/// The optional parts that are fields: the type of the record, and the name.
const FIELDS: [(&str, &str, OptionalState); 5] = [
    (NODE, "now", OptionalState::Clock),
    (NODE, "input", OptionalState::Input),
    (NODE, "value", OptionalState::Value),
    (MESSAGE, "round", OptionalState::Round),
    (MESSAGE, "phase", OptionalState::Phase),
];

/// Which optional parts a program gets, and which it has looked for. The default gives it all.
#[derive(Clone, Debug, Default)]
pub(crate) struct OptionalStateReads {
    /// Those that it gets; `None` for all.
    given: Option<BTreeSet<OptionalState>>,
    /// The others that it has looked for.
    pub(crate) missed: BTreeSet<OptionalState>,
}

impl OptionalStateReads {
    pub(crate) fn only(given: BTreeSet<OptionalState>) -> Self {
        Self { given: Some(given), missed: BTreeSet::new() }
    }

    /// Those that the program gets or has missed.
    pub(crate) fn wanted(&self) -> BTreeSet<OptionalState> {
        self.given.iter().flatten().chain(&self.missed).copied().collect()
    }

    pub(crate) fn has(&self, part: OptionalState) -> bool {
        self.given.as_ref().is_none_or(|given| given.contains(&part))
    }

    /// The names of the fields that are left out of a record of the type `record`.
    pub(crate) fn hidden_fields(&self, record: &str) -> impl Iterator<Item = &'static str> {
        let hidden = FIELDS.iter().filter(move |field| !self.has(field.2) && field.0 == record);
        hidden.map(|field| field.1)
    }

    /// The program has looked for `part`.
    pub(crate) fn read(&mut self, part: OptionalState) {
        if !self.has(part) {
            self.missed.insert(part);
        }
    }

    /// It has looked for the field `name` in a record of the type `record`.
    pub(crate) fn read_field(&mut self, record: &str, name: &str) {
        if let Some(field) = FIELDS.iter().find(|field| field.0 == record && field.1 == name) {
            self.read(field.2);
        }
    }

    /// It has looked at all fields of a record of the type `record`.
    pub(crate) fn read_all(&mut self, record: &str) {
        if record == NODE {
            self.read(OptionalState::WholeNode);
        } else if record == MESSAGE {
            self.read(OptionalState::Round);
            self.read(OptionalState::Phase);
        }
    }
}
