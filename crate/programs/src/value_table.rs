//! Maps a program's Python values to the engine's small integer values. The table starts with the
//! scenario's values, and grows when the program holds, decides or signs a new one. Values that
//! only occur in messages are added if they are numbers or strings, and only while the table is
//! less than half full.

use bivouac_interpreter::{Arguments, Data, Problem};
use bivouac_scenario::{
    Allowed, Alphabet, DISTINCT_VALUES_MAX, ParamReader, ParamType, RETREAT, ValueName, labels,
};
use bivouac_sim::rng::{Purpose, Stream};
use bivouac_sim::{NO_PROPOSAL, NOTHING, VALUES_MAX, Value};
use std::cmp::Ordering;
use std::collections::BTreeMap;

/// Once the run has this many distinct values, new values in messages no longer get an index. The
/// remaining indices are reserved for decisions.
const SENT_MAX: usize = 125;
/// The maximum length of a value as a Python literal, in characters.
const LENGTH_MAX: usize = 200;
/// The keyword for a list of the numbers from 1 to n in random order, as in `inputs=shuffled`.
pub const SHUFFLED_KEYWORD: &str = "shuffled";

/// The distinct values of a run, by index. Values that are equal in Python, such as `1` and `1.0`,
/// share one index.
#[derive(Clone, Debug, Default)]
pub struct ValueTable {
    values: Vec<Data>,
    by_key: BTreeMap<String, Value>,
    /// The number of values that come from the scenario. They are at the start of the table.
    given: usize,
}

impl ValueTable {
    /// Creates a table whose values are the first `count` letters.
    pub fn with_letters(count: u8) -> Self {
        let values = (0..count).map(|index| Alphabet::Letters.name(Value(index)).into()).collect();
        Self { values, given: count.into(), ..Self::default() }
    }

    /// The number of values in the table.
    pub fn count(&self) -> u8 {
        self.values.len() as u8
    }

    /// Converts the engine's `value` to the Python data that a program sees.
    pub fn data(&self, value: Value) -> Data {
        match self.values.get(usize::from(value.0)) {
            Some(data) => data.clone(),
            None if value == NO_PROPOSAL || value == NOTHING => Data::None,
            None => Alphabet::Letters.name(value).into(),
        }
    }

    /// The order of two values in Python.
    pub fn compare(&self, one: Value, two: Value) -> Ordering {
        compare(&self.data(one), &self.data(two))
    }

    /// The display name of each value, by index.
    pub fn names(&self) -> Vec<ValueName> {
        self.values.iter().map(name).collect()
    }

    /// Looks up the index of `data` without adding it. Python's `None` maps to `NO_PROPOSAL`.
    pub fn find(&self, data: &Data) -> Option<Value> {
        match data {
            Data::None => Some(NO_PROPOSAL),
            Data::Text(_) => {
                self.values.iter().position(|known| known == data).map(|it| Value(it as u8))
            }
            _ => self.by_key.get(&canonical_key(data)?).copied(),
        }
    }

    /// The index of `data`, which is added to the table if it is new. Python's `None` maps to
    /// `NO_PROPOSAL`.
    ///
    /// # Errors
    ///
    /// If the value is too long or contains NaN or a message, or if the table is full.
    pub fn intern(&mut self, data: &Data) -> Result<Value, Problem> {
        self.find(data).map_or_else(|| self.add(data), Ok)
    }

    /// Like [`Self::intern`], but for a decision, where Python's `None` is an ordinary value.
    ///
    /// # Errors
    ///
    /// As for [`Self::intern`].
    pub fn intern_decision(&mut self, data: &Data) -> Result<Value, Problem> {
        if *data == Data::None { self.add(data) } else { self.intern(data) }
    }

    fn add(&mut self, data: &Data) -> Result<Value, Problem> {
        let found = || labels::sanitize(&data.to_string(), 40);
        let key = canonical_key(data)
            .ok_or_else(|| Problem::ValueType { found: found(), max: LENGTH_MAX as u32 })?;
        if let Some(&value) = self.by_key.get(&key) {
            return Ok(value);
        }
        if self.values.len() == DISTINCT_VALUES_MAX {
            return Err(Problem::TooManyValues { max: DISTINCT_VALUES_MAX as u32 });
        }
        let value = Value(self.count());
        self.values.push(data.clone());
        self.by_key.insert(key, value);
        Ok(value)
    }

    /// The index for the value `data` of a message that is being sent. Returns `None` if the value
    /// gets no index, so that the message must carry the data in a field.
    pub fn intern_sent(&mut self, data: &Data) -> Option<Value> {
        if !is_scalar(data) {
            return self.given_index(data);
        }
        self.find(data).or_else(|| (self.values.len() < SENT_MAX).then(|| self.add(data).ok())?)
    }

    fn given_index(&self, data: &Data) -> Option<Value> {
        self.values[..self.given].iter().position(|known| known == data).map(|it| Value(it as u8))
    }

    /// The value that the engine, and so a Byzantine strategy, sees for Python `data` that has no
    /// index of its own: the one scenario value that occurs inside it. If several occur, the result
    /// is `NO_PROPOSAL`. A collection without any gives `NOTHING`, which no strategy can change.
    pub fn within(&self, data: &mut Data) -> Value {
        if is_scalar(data) {
            return self.given_index(data).unwrap_or(NO_PROPOSAL);
        }
        let mut found = NOTHING;
        self.each_given(data, &mut |value, _| {
            found = if found == NOTHING || found == value { value } else { NO_PROPOSAL };
        });
        found
    }

    /// Applies a lie to `data`: replaces a number or string with `value`, and otherwise every
    /// scenario value inside it.
    pub fn replace_within(&self, data: &mut Data, value: Value) {
        if is_scalar(data) {
            *data = self.data(value);
        }
        self.each_given(data, &mut |_, part| *part = self.data(value));
    }

    /// Calls `visit` for each scenario value inside `data`, skipping signed records. Set elements
    /// that have become equal are merged.
    fn each_given(&self, data: &mut Data, visit: &mut dyn FnMut(Value, &mut Data)) {
        if let Some(value) = self.given_index(data) {
            visit(value, data);
        } else if !matches!(data, Data::Record(..)) {
            data.parts_mut().into_iter().for_each(|part| self.each_given(part, visit));
            if let Data::Set(items) = data {
                items.dedup_by(|one, two| one == two && is_plain(one));
            }
        }
    }
}

/// A canonical text that equal values share, or `None` if `data` is not allowed as a value.
fn canonical_key(data: &Data) -> Option<String> {
    Some(normalized(data)?.to_string()).filter(|key| key.chars().count() <= LENGTH_MAX)
}

/// A canonical form of `data` for comparison, in which whole floats and booleans are integers, and
/// sets and dictionaries are sorted.
fn normalized(data: &Data) -> Option<Data> {
    let integers = i64::MIN as f64..i64::MAX as f64;
    Some(match data {
        Data::Bool(truth) => Data::Int((*truth).into()),
        Data::Float(number) if number.is_nan() => return None,
        Data::Float(number) if number.fract() == 0.0 && integers.contains(number) => {
            Data::Int(*number as i64)
        }
        Data::None | Data::Int(_) | Data::Float(_) | Data::Text(_) | Data::Name(_) => data.clone(),
        Data::Tuple(items) => Data::Tuple(items.iter().map(normalized).collect::<Option<_>>()?),
        Data::List(items) => Data::List(items.iter().map(normalized).collect::<Option<_>>()?),
        Data::Set(items) => Data::Set(sorted(items.iter().map(normalized), Data::to_string)?),
        Data::Dict(pairs) => {
            let pair = |(key, value): &(Data, Data)| normalized(key).zip(normalized(value));
            Data::Dict(sorted(pairs.iter().map(pair), |(key, _)| key.to_string())?)
        }
        Data::Instance(class, state) if class == "frozenset" => normalized(state.values.first()?)?,
        Data::Instance(class, state) => {
            let field = |(name, data): &(String, Data)| Some((name.clone(), normalized(data)?));
            let values = state.values.iter().map(normalized).collect::<Option<_>>()?;
            let named = sorted(state.named.iter().map(field), |(name, _)| name.clone())?;
            Data::Instance(class.clone(), Box::new(Arguments { values, named }))
        }
        Data::Record(..) => return None,
    })
}

fn sorted<T>(items: impl Iterator<Item = Option<T>>, key: fn(&T) -> String) -> Option<Vec<T>> {
    let mut items: Vec<T> = items.collect::<Option<_>>()?;
    items.sort_by_cached_key(key);
    Some(items)
}

/// Whether `data` is a number, a string, or a tuple of these. Only such values can be ordered.
fn is_plain(data: &Data) -> bool {
    match data {
        Data::Tuple(items) => items.iter().all(is_plain),
        _ => is_scalar(data),
    }
}

fn is_scalar(data: &Data) -> bool {
    matches!(data, Data::None | Data::Bool(_) | Data::Int(_) | Data::Float(_) | Data::Text(_))
}

fn letter(data: &Data) -> Option<Value> {
    let Data::Text(text) = data else { return None };
    Alphabet::Letters.value(text).filter(|value| value.0 < VALUES_MAX)
}

/// The display name of a value. A literal with invisible characters or stacked combining marks is
/// escaped, as by Python's `ascii`.
fn name(data: &Data) -> ValueName {
    if let Some(letter) = letter(data) {
        return Alphabet::Letters.name(letter).into();
    }
    if *data == Alphabet::ORDERS.name(RETREAT).into() {
        return Alphabet::ORDERS.name(RETREAT).into();
    }
    let literal = data.to_string();
    if labels::validate(&literal, literal.len()).as_ref() == Some(&literal) {
        return literal.into();
    }
    let escaped = |c: char| match u32::from(c) {
        0x20..0x7f => c.to_string(),
        code @ ..=0xffff => format!("\\u{code:04x}"),
        code => format!("\\U{code:08x}"),
    };
    literal.chars().map(escaped).collect()
}

/// Compares two values as Python does. Where Python defines no order, numbers come before strings,
/// and strings before tuples.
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

/// Makes up a value of the same type as `data` that differs from it.
fn different_value(data: &Data) -> Data {
    match data {
        Data::Bool(truth) => Data::Bool(!truth),
        Data::Text(text) => if text == "a" { "b" } else { "a" }.into(),
        Data::Tuple(items) => {
            let first = different_value(items.first().unwrap_or(&Data::None));
            Data::Tuple([first].into_iter().chain(items.iter().skip(1).cloned()).collect())
        }
        _ => Data::Int((normalized(data) == Some(Data::Int(0))).into()),
    }
}

/// Parses a list of values such as `a,b,a`, `3,7,5` or `[(1, 'x'), (2, 'y')]`.
pub(crate) fn parse_list(text: &str) -> Option<Vec<Data>> {
    if !text.starts_with('[') {
        let items = || text.split(',').map(str::trim);
        let letters = items().map(|item| letter(&item.into()).map(|_| item.into()));
        let numbers = || items().map(|item| item.parse().ok().map(Data::Int)).collect();
        return letters.collect::<Option<_>>().or_else(numbers);
    }
    let Arguments { values, named } = Arguments::parse(text)?;
    let Ok([Data::List(items)]) = <[Data; 1]>::try_from(values) else { return None };
    let is_value =
        |item: &Data| *item != Data::None && is_plain(item) && canonical_key(item).is_some();
    (named.is_empty() && !items.is_empty() && items.iter().all(is_value)).then_some(items)
}

/// Converts `list` to the engine's values, if every item is one of the letters.
pub(crate) fn parse_letters(list: &[Data]) -> Option<Vec<Value>> {
    list.iter().map(letter).collect()
}

/// Builds the table from the values in `domain`, followed by any `inputs` that are not among them.
/// Returns it with the index of each input, or `None` if there are too many values.
fn build_table(mut domain: Vec<Data>, inputs: &[Data]) -> Option<(ValueTable, Vec<Value>)> {
    let given = domain.len();
    domain.extend_from_slice(inputs);
    // If all values are equal, invent a second one, because lies and coin tosses need at least two.
    if domain.iter().all(|data| normalized(data) == normalized(&domain[0])) {
        domain.push(different_value(&domain[0]));
    }
    domain[given..].sort_by(compare);
    let mut table = ValueTable::default();
    for data in &domain {
        table.intern(data).ok()?;
    }
    table.given = table.values.len();
    let inputs = inputs.iter().map(|data| table.intern(data).ok()).collect::<Option<_>>()?;
    Some((table, inputs))
}

/// Reads the keys `values` and `inputs` as Python literals. Returns the table of values and the
/// input of each of the `n` nodes, or `None` if the values are plain letters.
pub(crate) fn program_values(
    reader: &mut ParamReader,
    n: u32,
    seed: u64,
) -> Option<(ValueTable, Vec<Value>)> {
    let domain = literals(reader, "values", n, seed);
    let inputs = literals(reader, "inputs", n, seed);
    if domain.is_empty() && parse_letters(&inputs).is_some() {
        let letters = reader.settings.int("values").filter(|_| !inputs.is_empty())?;
        // If the listed inputs are rejected, read the values again, because the algorithm's default
        // may now apply.
        let is_refused = reader.listed_inputs(n, letters as u8).is_none();
        return is_refused.then(|| program_values(reader, n, seed))?;
    }
    if ![0, n as usize].contains(&inputs.len()) {
        reader.reject_value("inputs", Allowed::OneValueEach { count: n });
        return program_values(reader, n, seed);
    }
    let Some((table, mut inputs)) = build_table(domain, &inputs) else {
        let key = if reader.settings.string("values").is_some() { "values" } else { "inputs" };
        reader.reject_value(key, Allowed::Type(ParamType::Literals));
        return program_values(reader, n, seed);
    };
    if inputs.is_empty() {
        inputs = reader.read_inputs(n, table.count(), seed);
    }
    Some((table, inputs))
}

fn literals(reader: &ParamReader, key: &str, n: u32, seed: u64) -> Vec<Data> {
    let Some(text) = reader.settings.string(key) else { return Vec::new() };
    if text != SHUFFLED_KEYWORD {
        return parse_list(&text).expect("the table of parameters has checked it");
    }
    let mut numbers: Vec<u32> =
        (0..n).map(|index| 1 + index % DISTINCT_VALUES_MAX as u32).collect();
    Stream::new(seed, Purpose::INPUT).shuffle(&mut numbers);
    numbers.into_iter().map(Data::from).collect()
}
