//! Checks linearizability for `problem=custom` with clients. The user specifies the object with a
//! Python function `apply`, which is defined next to the properties.

use crate::commands::history::Command;
use crate::commands::linearizability::{self, Linearizability, Specification};
use crate::python_properties::calls::PythonProperties;
use bivouac_interpreter::Data;
use std::collections::BTreeMap;

/// The limit on the texts of all states together. A state takes about ten times the memory of its
/// text.
const TEXT_BYTES_MAX: usize = 4 << 20;

/// The state of the linearizability check for an object that the user specifies with the Python
/// function `apply`: the object's states reached so far, and the cached results of `apply`.
#[derive(Debug)]
pub(crate) struct CustomObject {
    /// All states reached so far, indexed by their number. State 0 is the initial state, Python's
    /// `None`.
    states: Vec<Data>,
    /// The number of each state, by its text.
    numbers: BTreeMap<String, usize>,
    text_bytes: usize,
    /// The cache of `apply`: maps a state and a command's index to the next state and the result.
    transitions: BTreeMap<(usize, usize), (usize, Data)>,
}

impl Default for CustomObject {
    fn default() -> Self {
        let numbers = BTreeMap::from([(Data::None.to_string(), 0)]);
        Self { states: vec![Data::None], numbers, text_bytes: 0, transitions: BTreeMap::new() }
    }
}

impl CustomObject {
    /// Checks the linearizability of the whole `history`. If `apply` raises an error, `python`
    /// stores it and the result is unknown.
    pub(crate) fn judge(
        &mut self,
        history: &[Command],
        python: &mut PythonProperties,
    ) -> Linearizability {
        let intervals: Vec<_> = history.iter().map(Command::interval).collect();
        let found =
            linearizability::judge(&mut Calls { object: self, history, python }, &intervals);
        if python.error.is_some() { Linearizability::Unknown } else { found }
    }

    fn number(&mut self, state: Data) -> usize {
        *self.numbers.entry(state.to_string()).or_insert_with_key(|text| {
            self.text_bytes += text.len();
            self.states.push(state);
            self.states.len() - 1
        })
    }
}

/// The commands of a history as calls on the object.
struct Calls<'a> {
    object: &'a mut CustomObject,
    history: &'a [Command],
    python: &'a mut PythonProperties,
}

impl Specification for Calls<'_> {
    type State = usize;

    fn initial_state(&self) -> usize {
        0
    }

    fn is_full(&self) -> bool {
        self.object.text_bytes > TEXT_BYTES_MAX
    }

    fn apply_call(&mut self, state: usize, index: usize, is_open: bool) -> Option<usize> {
        let command = &self.history[index];
        if !self.object.transitions.contains_key(&(state, index)) {
            let (next, result) =
                self.python.apply(&self.object.states[state], &command.operation)?;
            let next = self.object.number(next);
            self.object.transitions.insert((state, index), (next, result));
        }
        let (next, result) = &self.object.transitions[&(state, index)];
        (is_open || are_equal(result, &command.result)).then_some(*next)
    }
}

/// Python's `==`: `1` equals `1.0`, and the order of a dictionary or a set does not count.
#[allow(clippy::float_cmp, reason = "Python compares floats exactly")]
fn are_equal(one: &Data, other: &Data) -> bool {
    let number = |data: &Data| match *data {
        Data::Bool(truth) => Some(f64::from(u8::from(truth))),
        Data::Int(int) => Some(int as f64),
        Data::Float(float) => Some(float),
        _ => None,
    };
    match (one, other) {
        (Data::Int(one), Data::Int(other)) => one == other,
        (Data::List(one), Data::List(other)) | (Data::Tuple(one), Data::Tuple(other)) => {
            one.len() == other.len() && one.iter().zip(other).all(|(a, b)| are_equal(a, b))
        }
        // `me.reply` sends a named tuple as a tuple.
        (Data::Record(_, fields), Data::Tuple(items)) => {
            fields.len() == items.len() && fields.iter().zip(items).all(|(a, b)| are_equal(&a.1, b))
        }
        (Data::Record(_, one), Data::Record(_, other)) => {
            let mut pairs = one.iter().zip(other);
            one.len() == other.len() && pairs.all(|(a, b)| a.0 == b.0 && are_equal(&a.1, &b.1))
        }
        (Data::Set(one), Data::Set(other)) => {
            one.len() == other.len() && one.iter().all(|a| other.iter().any(|b| are_equal(a, b)))
        }
        (Data::Dict(one), Data::Dict(other)) => {
            let is_in_other = |a: &(Data, Data)| {
                other.iter().any(|b| are_equal(&a.0, &b.0) && are_equal(&a.1, &b.1))
            };
            one.len() == other.len() && one.iter().all(is_in_other)
        }
        _ => number(one).zip(number(other)).map_or_else(|| one == other, |(a, b)| a == b),
    }
}
