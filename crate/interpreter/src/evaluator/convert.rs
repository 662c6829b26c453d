//! The types and truth of values, keys, and conversions to and from [`Data`].

use super::Evaluator;
use super::iterate::range_length;
use crate::data::Data;
use crate::error::{Problem, Result, unsupported};
use crate::heap::{Dict, Key, Object, View};
use crate::value::Value;
use num_bigint::BigInt;
use num_traits::{FromPrimitive, ToPrimitive};
use std::sync::Arc;

/// The longest text, in bytes.
const STR_BYTES_MAX: usize = 65_536;

impl Evaluator<'_> {
    /// The name of a value's type.
    pub(crate) fn type_name(&self, value: Value) -> &'static str {
        let handle = match value {
            Value::None => return "None",
            Value::Bool(_) => return "bool",
            Value::Int(_) => return "int",
            Value::Float(_) => return "float",
            Value::Builtin(builtin) if builtin.is_type() => return "type",
            Value::Builtin(_) => return "function",
            Value::Object(handle) => handle,
        };
        match self.heap.get(handle) {
            Object::Big(_) => "int",
            Object::Str(_) => "str",
            Object::Tuple(_) => "tuple",
            Object::List(_) => "list",
            Object::Dict(_) => "dict",
            Object::Set(_) => "set",
            Object::Range(_) => "range",
            Object::View(View::Keys, _) => "dict_keys",
            Object::View(View::Values, _) => "dict_values",
            Object::View(View::Items, _) => "dict_items",
            Object::Iterator(_) => "iterator",
            Object::Record(kind, _) => kind,
            Object::Function(..) | Object::Method(..) | Object::Frame(..) | Object::Free => {
                "function"
            }
        }
    }

    /// Whether a condition with this value holds.
    pub(crate) fn truth(&self, value: Value) -> bool {
        match value {
            Value::None => false,
            Value::Bool(truth) => truth,
            Value::Int(int) => int != 0,
            Value::Float(number) => number != 0.0,
            Value::Builtin(_) => true,
            Value::Object(_) => self.length(value) != Some(0),
        }
    }

    /// How many items a value has, if it has any.
    pub(super) fn length(&self, value: Value) -> Option<u64> {
        let Value::Object(handle) = value else { return None };
        match self.heap.get(handle) {
            Object::Str(text) if text.is_ascii() => Some(text.len() as u64),
            Object::Str(text) => Some(text.chars().count() as u64),
            Object::Tuple(items) | Object::List(items) => Some(items.len() as u64),
            Object::Dict(dict) | Object::Set(dict) => Some(dict.len() as u64),
            Object::Range(range) => Some(range_length(*range)),
            Object::View(_, dict) => self.length(Value::Object(*dict)),
            _ => None,
        }
    }

    /// The key of a value in a dictionary or a set.
    pub(super) fn key(&mut self, value: Value) -> Result<Key> {
        self.spend(1)?;
        let handle = match value {
            Value::None => return Ok(Key::None),
            Value::Bool(_) | Value::Int(_) => {
                return Ok(Key::Int(value.as_int().unwrap_or_default()));
            }
            Value::Float(number) if number.is_nan() => return Err(unsupported("{nan}").into()),
            Value::Float(number) => return Ok(float_key(number)),
            Value::Builtin(builtin) => return Ok(builtin.into()),
            Value::Object(handle) => handle,
        };
        match self.heap.get(handle) {
            Object::Str(text) => {
                let text = text.clone();
                self.spend(text.len() / 64)?;
                Ok(Key::Str(text))
            }
            Object::Big(int) => {
                let int = int.clone();
                self.spend(int.bits() as usize / 128)?;
                Ok(Key::Big(int))
            }
            Object::Tuple(items) => {
                let items = items.clone();
                self.nested(|inner| items.iter().map(|&item| inner.key(item)).collect())
                    .map(Key::Tuple)
            }
            Object::Function(..) | Object::Record(..) => Ok(Key::Object(handle)),
            Object::Range(_) | Object::Iterator(_) | Object::Method(..) => {
                self.type_error("dict", value)
            }
            _ => Err(Problem::NotAKey { found: self.type_name(value) }.into()),
        }
    }

    /// A new text, unless it is too long.
    pub(super) fn new_str(&mut self, text: impl Into<Arc<str>> + AsRef<str>) -> Result<Value> {
        let length = text.as_ref().len();
        if length > STR_BYTES_MAX {
            return Err(Problem::TooLarge.into());
        }
        self.spend(1 + length / 16)?;
        Ok(self.add(Object::Str(text.into())))
    }

    /// The text in a value.
    pub(super) fn as_str(&self, value: Value) -> Option<Arc<str>> {
        let Value::Object(handle) = value else { return None };
        match self.heap.get(handle) {
            Object::Str(text) => Some(text.clone()),
            _ => None,
        }
    }

    /// The value as [`Data`]. Functions and the node itself cannot leave the program.
    pub(crate) fn export(&mut self, value: Value) -> Result<Data> {
        self.spend(1)?;
        let handle = match value {
            Value::None => return Ok(Data::None),
            Value::Bool(truth) => return Ok(Data::Bool(truth)),
            Value::Int(int) => return Ok(Data::Int(int)),
            Value::Float(number) => return Ok(Data::Float(number)),
            Value::Builtin(_) => return self.type_error("send", value),
            Value::Object(handle) => handle,
        };
        match self.heap.get(handle) {
            Object::Str(text) => {
                let text = text.to_string();
                self.spend(text.len() / 16)?;
                Ok(Data::Text(text))
            }
            Object::List(items) => {
                let items = items.clone();
                self.export_all(items).map(Data::List)
            }
            Object::Tuple(items) => {
                let items = items.clone();
                self.export_all(items).map(Data::Tuple)
            }
            Object::Set(set) => {
                let in_order = set.keys().filter_map(|key| Some(set.entry_of(key)?.0)).collect();
                self.export_all(in_order).map(Data::Set)
            }
            Object::Dict(dict) => {
                let (keys, values) = dict.entries().unzip();
                let (keys, values) = (self.export_all(keys)?, self.export_all(values)?);
                Ok(Data::Dict(keys.into_iter().zip(values).collect()))
            }
            Object::Record(kind, fields) if handle != self.me => {
                let (kind, fields) = (*kind, fields.clone());
                let (names, values): (Vec<_>, _) = fields.into_iter().unzip();
                self.spend(names.iter().map(|name| name.len() / 16).sum())?;
                let names = names.iter().map(ToString::to_string);
                Ok(Data::Record(kind, names.zip(self.export_all(values)?).collect()))
            }
            Object::Big(int) => match int.to_i64() {
                Some(small) => Ok(Data::Int(small)),
                None => Err(Problem::TooLarge.into()),
            },
            _ => self.type_error("send", value),
        }
    }

    fn export_all(&mut self, values: Vec<Value>) -> Result<Vec<Data>> {
        // The step of each value is reserved before its memory: a long list may contain itself.
        self.spend(values.len())?;
        let mut all = Vec::with_capacity(values.len());
        for value in values {
            self.steps += 1;
            all.push(self.nested(|inner| inner.export(value))?);
        }
        Ok(all)
    }

    /// A value from [`Data`].
    pub(crate) fn import_data(&mut self, data: &Data) -> Value {
        let mut all = |items: &[Data]| items.iter().map(|item| self.import_data(item)).collect();
        let object = match data {
            Data::None => return Value::None,
            Data::Bool(truth) => return Value::Bool(*truth),
            Data::Int(int) => return Value::Int(*int),
            Data::Float(number) => return Value::Float(*number),
            Data::Text(text) => Object::Str((&**text).into()),
            Data::List(items) => Object::List(all(items)),
            Data::Tuple(items) => Object::Tuple(all(items)),
            Data::Set(items) => Object::Set(self.dict_of(items.iter().map(|item| (item, None)))),
            Data::Dict(pairs) => {
                Object::Dict(self.dict_of(pairs.iter().map(|(key, value)| (key, Some(value)))))
            }
            Data::Record(kind, fields) => {
                let field =
                    |(name, data): &(String, Data)| ((&**name).into(), self.import_data(data));
                Object::Record(kind, fields.iter().map(field).collect())
            }
        };
        self.add(object)
    }

    fn dict_of<'d>(&mut self, pairs: impl Iterator<Item = (&'d Data, Option<&'d Data>)>) -> Dict {
        let mut dict = Dict::default();
        for (name, value) in pairs {
            let value = value.map_or(Value::None, |value| self.import_data(value));
            let name = self.import_data(name);
            if let Ok(key) = self.key(name) {
                dict.set(key, (name, value));
            }
        }
        dict
    }
}

/// A number that is whole is the same key as that integer.
fn float_key(number: f64) -> Key {
    if number.fract() != 0.0 {
        return Key::Float(number.to_bits());
    }
    match BigInt::from_f64(number) {
        Some(big) => big.to_i64().map_or(Key::Big(big), Key::Int),
        _ => Key::Float(number.to_bits()),
    }
}
