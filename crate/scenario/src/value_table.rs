//! The values of a program: numbers, strings and tuples. To the engine each is its index in a table.
//! The table starts with the scenario's values, and grows when the program uses a new one.

use crate::{Allowed, Alphabet, ParamReader, ParamType, labels};
use bivouac_interpreter::{Arguments, Data, Problem};
use bivouac_sim::rng::{Purpose, Stream};
use bivouac_sim::{NO_PROPOSAL, TAMPERED, VALUES_MAX, Value};
use std::borrow::Cow;
use std::cmp::Ordering;
use std::collections::BTreeMap;

/// The most different values of a run. The engine reserves the greatest indices.
pub(crate) const TABLE_MAX: usize = 250;
/// The most characters of a value, as Python writes it.
const LENGTH_MAX: usize = 200;
/// In place of a list: the numbers from 1 to n, in random order.
pub(crate) const SHUFFLED: &str = "shuffled";

/// The name of a value in reports: a letter, or a literal of Python such as `7` or `'yes'`.
pub type ValueName = Cow<'static, str>;

/// Different values by index. Values that are equal in Python, such as `1` and `1.0`, share one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ValueTable {
    values: Vec<Data>,
    by_key: BTreeMap<String, Value>,
    /// Whether it refuses new values.
    closed: bool,
}

/// No value contains NaN.
impl Eq for ValueTable {}

impl ValueTable {
    /// The first `count` letters.
    pub fn letters(count: u8) -> Self {
        let letters = Alphabet::Letters.names()[..count.into()].iter();
        Self { values: letters.map(|&letter| letter.into()).collect(), ..Self::default() }
    }

    /// The same table, which takes no new values.
    #[must_use]
    pub fn closed(self) -> Self {
        Self { closed: true, ..self }
    }

    /// How many values it has.
    pub fn count(&self) -> u8 {
        self.values.len() as u8
    }

    /// How a program sees a value.
    pub fn data(&self, value: Value) -> Data {
        match self.values.get(usize::from(value.0)) {
            Some(data) => data.clone(),
            None if value == NO_PROPOSAL => Data::None,
            None => Alphabet::Letters.name(value).into(),
        }
    }

    /// The order of two values in Python.
    pub fn compare(&self, one: Value, two: Value) -> Ordering {
        compare(&self.data(one), &self.data(two))
    }

    /// The names, by index.
    pub fn names(&self) -> Vec<ValueName> {
        self.values.iter().map(name).collect()
    }

    /// The index of a value, which is added if it is new. `None` is no proposal.
    ///
    /// # Errors
    /// If it has another type or is too long, or if the table is full or closed.
    pub fn intern(&mut self, data: &Data) -> Result<Value, Problem> {
        match data {
            Data::None => return Ok(NO_PROPOSAL),
            Data::Text(_) => {
                if let Some(index) = self.values.iter().position(|known| known == data) {
                    return Ok(Value(index as u8));
                }
            }
            _ => {}
        }
        let found = || labels::shown(&data.to_string(), 40);
        if self.closed {
            let unknown = || Problem::NotAValue { found: found(), values: self.names().join(", ") };
            return (*data == self.data(TAMPERED)).then_some(TAMPERED).ok_or_else(unknown);
        }
        let key = key(data)
            .ok_or_else(|| Problem::ValueType { found: found(), most: LENGTH_MAX as u32 })?;
        if let Some(&value) = self.by_key.get(&key) {
            return Ok(value);
        }
        if self.values.len() == TABLE_MAX {
            return Err(Problem::TooManyValues { most: TABLE_MAX as u32 });
        }
        let value = Value(self.count());
        self.values.push(data.clone());
        self.by_key.insert(key, value);
        Ok(value)
    }
}

/// A text that equal values share; `None` if this cannot be a value.
fn key(data: &Data) -> Option<String> {
    Some(normalized(data)?.to_string()).filter(|key| key.chars().count() <= LENGTH_MAX)
}

/// An equal value in which all whole numbers are integers.
fn normalized(data: &Data) -> Option<Data> {
    let integers = i64::MIN as f64..i64::MAX as f64;
    Some(match data {
        Data::Bool(truth) => Data::Int((*truth).into()),
        Data::Float(number) if number.is_nan() => return None,
        Data::Float(number) if number.fract() == 0.0 && integers.contains(number) => {
            Data::Int(*number as i64)
        }
        Data::None | Data::Int(_) | Data::Float(_) | Data::Text(_) => data.clone(),
        Data::Tuple(items) => Data::Tuple(items.iter().map(normalized).collect::<Option<_>>()?),
        _ => return None,
    })
}

fn letter(data: &Data) -> Option<Value> {
    let Data::Text(text) = data else { return None };
    Alphabet::Letters.value(text).filter(|value| value.0 < VALUES_MAX)
}

/// A literal with invisible characters or piles of marks is escaped, as by Python's `ascii`.
fn name(data: &Data) -> ValueName {
    if let Some(letter) = letter(data) {
        return Alphabet::Letters.name(letter).into();
    }
    let literal = data.to_string();
    if labels::checked(&literal, literal.len()).as_ref() == Some(&literal) {
        return literal.into();
    }
    let escaped = |c: char| match u32::from(c) {
        0x20..0x7f => c.to_string(),
        code @ ..=0xffff => format!("\\u{code:04x}"),
        code => format!("\\U{code:08x}"),
    };
    literal.chars().map(escaped).collect()
}

/// Python's order. Where it has none, numbers come before strings, and these before tuples.
fn compare(one: &Data, two: &Data) -> Ordering {
    let rank = |data: &Data| match *data {
        Data::Bool(truth) => (1, f64::from(truth), truth.into()),
        Data::Int(int) => (1, int as f64, int),
        Data::Float(number) => (1, number, number as i64),
        Data::Text(_) => (2, 0.0, 0),
        Data::Tuple(_) => (3, 0.0, 0),
        _ => (0, 0.0, 0),
    };
    match (one, two) {
        (Data::Text(one), Data::Text(two)) => one.cmp(two),
        (Data::Tuple(one), Data::Tuple(two)) => {
            let mut orders = one.iter().zip(two).map(|(one, two)| compare(one, two));
            orders.find(|order| order.is_ne()).unwrap_or(one.len().cmp(&two.len()))
        }
        _ => rank(one).partial_cmp(&rank(two)).expect("no value contains NaN"),
    }
}

/// A different value of the same type.
fn another(data: &Data) -> Data {
    match data {
        Data::Bool(truth) => Data::Bool(!truth),
        Data::Text(text) => if text == "a" { "b" } else { "a" }.into(),
        Data::Tuple(items) => {
            let first = another(items.first().unwrap_or(&Data::None));
            Data::Tuple([first].into_iter().chain(items.iter().skip(1).cloned()).collect())
        }
        _ => Data::Int((normalized(data) == Some(Data::Int(0))).into()),
    }
}

/// Reads `a.b.a`, `3.7.5` or `[(1, 'x'), (2, 'y')]`.
pub(crate) fn parse_list(text: &str) -> Option<Vec<Data>> {
    if !text.starts_with('[') {
        let letters = text.split('.').map(|item| letter(&item.into()).map(|_| item.into()));
        let numbers = || text.split('.').map(|item| item.parse().ok().map(Data::Int)).collect();
        return letters.collect::<Option<_>>().or_else(numbers);
    }
    let Arguments { values, named } = Arguments::parse(text)?;
    let Ok([Data::List(items)]) = <[Data; 1]>::try_from(values) else { return None };
    let is_value = |item: &Data| *item != Data::None && key(item).is_some();
    (named.is_empty() && !items.is_empty() && items.iter().all(is_value)).then_some(items)
}

/// The letters of a list, if it has nothing else.
pub(crate) fn letters_of(list: &[Data]) -> Option<Vec<Value>> {
    list.iter().map(letter).collect()
}

/// The table of a domain followed by the other inputs, and the index of each input. `None` if they
/// are too many.
fn table_of(mut domain: Vec<Data>, inputs: &[Data]) -> Option<(ValueTable, Vec<Value>)> {
    let given = domain.len();
    domain.extend_from_slice(inputs);
    // Liars and coins need a second value.
    if domain.iter().all(|data| normalized(data) == normalized(&domain[0])) {
        domain.push(another(&domain[0]));
    }
    domain[given..].sort_by(compare);
    let mut table = ValueTable::default();
    for data in &domain {
        table.intern(data).ok()?;
    }
    let inputs = inputs.iter().map(|data| table.intern(data).ok()).collect::<Option<_>>()?;
    Some((table, inputs))
}

impl ParamReader<'_> {
    /// The values of a program and the inputs of its `n` nodes; `None` if the values are letters.
    pub fn program_values(&mut self, n: u32, seed: u64) -> Option<(ValueTable, Vec<Value>)> {
        let domain = self.literals("domain", n, seed);
        let inputs = self.literals("inputs", n, seed);
        if domain.is_empty() && letters_of(&inputs).is_some() {
            let letters = self.optional_int("values").filter(|_| !inputs.is_empty())?;
            // If the letters are refused, a default may take their place.
            let is_refused = self.listed_inputs(n, letters as u8).is_none();
            return is_refused.then(|| self.program_values(n, seed))?;
        }
        if ![0, n as usize].contains(&inputs.len()) {
            self.refuse("inputs", Allowed::OneValueEach { count: n });
            return self.program_values(n, seed);
        }
        let Some((table, mut inputs)) = table_of(domain, &inputs) else {
            let key = if self.has("domain") { "domain" } else { "inputs" };
            self.refuse(key, Allowed::Type(ParamType::Literals));
            return self.program_values(n, seed);
        };
        if inputs.is_empty() {
            inputs = self.inputs(n, 0, table.count(), seed);
        }
        Some((table, inputs))
    }

    fn literals(&self, key: &str, n: u32, seed: u64) -> Vec<Data> {
        let Some(text) = self.text(key) else { return Vec::new() };
        if text != SHUFFLED {
            return parse_list(&text).expect("the table of parameters has checked it");
        }
        let mut numbers: Vec<u32> = (0..n).map(|index| 1 + index % TABLE_MAX as u32).collect();
        Stream::new(seed, Purpose::INPUT).shuffle(&mut numbers);
        numbers.into_iter().map(Data::from).collect()
    }
}
