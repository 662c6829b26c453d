//! The types and truth of values, and their keys in dictionaries.

use super::Evaluator;
use super::iterate::range_length;

use crate::error::{Problem, Result, unsupported};
use crate::heap::{Handle, Key, Object, View};
use crate::value::{Category, Value};
use num_bigint::BigInt;
use num_traits::{FromPrimitive, ToPrimitive};
use std::sync::Arc;

/// The longest text, in bytes.
const STR_BYTES_MAX: usize = 65_536;

impl Evaluator<'_> {
    /// The name of a value's built-in type. It is `object` for every instance.
    pub(crate) fn type_name(&self, value: Value) -> &'static str {
        let handle = match value {
            Value::None => return "NoneType",
            Value::Bool(_) => return "bool",
            Value::Int(_) => return "int",
            Value::Float(_) => return "float",
            Value::Builtin(builtin) if builtin.is_type() => return "type",
            Value::Builtin(builtin) if builtin.category() == Category::Constant => {
                return builtin.name();
            }
            Value::Builtin(_) => return "function",
            Value::Object(handle) => handle,
        };
        match self.heap.get(handle) {
            Object::Big(_) => "int",
            Object::Str(_) => "str",
            Object::Tuple(_) => "tuple",
            Object::List(_) => "list",
            Object::Dict(_) => "dict",
            Object::Set(set) if set.immutable => "frozenset",
            Object::Set(_) => "set",
            Object::Class(_) => "type",
            Object::Instance(_) => "object",
            Object::Super(..) => "super",
            Object::Module(_) => "module",
            Object::Range(_) => "range",
            Object::View(View::Keys, _) => "dict_keys",
            Object::View(View::Values, _) => "dict_values",
            Object::View(View::Items, _) => "dict_items",
            Object::Iterator(_) => "iterator",
            Object::Record(kind, _) => kind,
            Object::Function(..)
            | Object::Method(..)
            | Object::BoundMethod(..)
            | Object::Frame(..)
            | Object::Free => "function",
        }
    }

    /// Whether a condition with this value holds.
    #[inline]
    pub(crate) fn truth(&mut self, value: Value) -> Result<bool> {
        Ok(match value {
            Value::None => false,
            Value::Bool(truth) => truth,
            Value::Int(int) => int != 0,
            Value::Float(number) => number != 0.0,
            _ if self.instance(value).is_some() => return self.instance_truth(value),
            _ => self.length(value) != Some(0),
        })
    }

    fn instance_truth(&mut self, value: Value) -> Result<bool> {
        match self.call_special(value, "__bool__", &[])? {
            Some(Value::Bool(truth)) => Ok(truth),
            Some(other) => self.type_error("__bool__", other),
            None if self.special(value, "__len__").is_some() => Ok(self.len(value)? > 0),
            None => Ok(self.plain(value) == value || self.truth(self.plain(value))?),
        }
    }

    /// `len(value)`.
    pub(super) fn len(&mut self, value: Value) -> Result<i64> {
        match self.call_special(value, "__len__", &[])? {
            Some(Value::Int(length @ 0..)) => Ok(length),
            Some(other) => self.type_error("__len__", other),
            None => self
                .length(self.plain(value))
                .map_or_else(|| self.type_error("len", value), |length| Ok(length as i64)),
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

    /// The key under which a dictionary or a set has a value, or would add it.
    pub(super) fn key_in(&mut self, dict: Handle, value: Value) -> Result<Key> {
        let key = self.key(value)?;
        let needs_eq = key.needs_eq();
        if !needs_eq && !self.dict(dict).has_buckets() {
            return Ok(key);
        }
        let hash = key.hash();
        let mut bucket = self.dict(dict).bucket(hash);
        // An instance may equal a built-in value by its `__eq__`.
        for other in if needs_eq { self.dict(dict).plain_keys() } else { Vec::new() } {
            self.spend(other.0.steps())?;
            bucket.extend(Some(other).filter(|(key, _)| key.hash() == hash));
        }
        self.spend(bucket.len())?;
        for (key, other) in bucket {
            if self.nested(|inner| inner.equal(other, value))? {
                return Ok(key);
            }
        }
        Ok(if needs_eq { Key::Bucket(hash, self.dict(dict).version()) } else { key })
    }

    fn instance_key(&mut self, handle: Handle) -> Result<Key> {
        let value = Value::Object(handle);
        if self.special(value, "__hash__") == Some(Value::None) {
            return Err(Problem::NotAKey { found: self.class_name(value) }.into());
        }
        match self.call_special(value, "__hash__", &[])? {
            Some(hash) if ["int", "bool"].contains(&self.type_name(hash)) => {
                Ok(Key::Hash(match self.key(hash)? {
                    Key::Int(hash) => hash,
                    big => big.hash(),
                }))
            }
            Some(other) => self.type_error("__hash__", other),
            None if self.plain(value) == value => {
                self.check_identity(value)?;
                Ok(Key::Object(handle))
            }
            None => self.key(self.plain(value)),
        }
    }

    /// The key of a hashable value.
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
            Object::Set(set) if set.immutable => {
                let items = self.items(value)?;
                let keys: Result<Vec<_>> =
                    self.nested(|inner| items.iter().map(|&item| inner.key(item)).collect());
                keys.map(|mut keys| {
                    keys.sort();
                    Key::Set(keys)
                })
            }
            Object::Instance(_) => self.instance_key(handle),
            Object::Function(..) | Object::Record(..) | Object::Class(_) | Object::Iterator(_) => {
                self.check_identity(value)?;
                Ok(Key::Object(handle))
            }
            Object::Range(_)
            | Object::Method(..)
            | Object::BoundMethod(..)
            | Object::Module(_)
            | Object::View(View::Values, _) => {
                Err(unsupported(&format!("hash({})", self.type_name(value))).into())
            }
            _ => Err(Problem::NotAKey { found: self.class_name(value) }.into()),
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
        if let Object::Str(text) = self.object(self.plain(value))? {
            Some(text.clone())
        } else {
            None
        }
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
