//! The type and truth value of a value, and its key for use in dictionaries.

use super::Evaluator;
use super::iterate::range_length;

use crate::cost;
use crate::error::{Problem, Result, unsupported};
use crate::heap::{Handle, Key, Object, View};
use crate::value::{Builtin, Category, Value};
use num_bigint::BigInt;
use num_traits::{FromPrimitive, ToPrimitive};
use std::sync::Arc;

/// The maximum length of a string, in bytes.
pub(super) const STR_BYTES_MAX: usize = 65_536;

impl Evaluator<'_> {
    /// The built-in type of a value, if a program can name it. It is `object` for every instance.
    #[inline]
    pub(super) fn builtin_type(&self, value: Value) -> Option<Builtin> {
        Some(match value {
            Value::None => Builtin::NoneType,
            Value::False | Value::True => Builtin::Bool,
            Value::Int(_) => Builtin::Int,
            Value::Float(_) => Builtin::Float,
            Value::Builtin(builtin) => return builtin.is_type().then_some(Builtin::Type),
            Value::Object(handle) => match self.heap.get(handle) {
                Object::Big(_) => Builtin::Int,
                Object::Str(_) => Builtin::Str,
                Object::Tuple(_) => Builtin::Tuple,
                Object::List(_) => Builtin::List,
                Object::Dict(_) => Builtin::Dict,
                Object::Set(set) if set.immutable => Builtin::Frozenset,
                Object::Set(_) => Builtin::Set,
                Object::Class(_) => Builtin::Type,
                Object::Instance(_) | Object::Record("object", _) => Builtin::Object,
                Object::Range(_) => Builtin::Range,
                _ => return None,
            },
        })
    }

    /// The name of a value's built-in type. It is `object` for every instance.
    pub(crate) fn type_name(&self, value: Value) -> &'static str {
        if let Some(kind) = self.builtin_type(value) {
            return kind.name();
        }
        match (value, self.as_object(value)) {
            (Value::Builtin(builtin), _) if builtin.category() == Category::Constant => {
                builtin.name()
            }
            (_, Some(Object::Super(..))) => "super",
            (_, Some(Object::Module(_))) => "module",
            (_, Some(Object::View(View::Keys, _))) => "dict_keys",
            (_, Some(Object::View(View::Values, _))) => "dict_values",
            (_, Some(Object::View(View::Items, _))) => "dict_items",
            (_, Some(Object::Iterator(_))) => "iterator",
            (_, Some(Object::Record(kind, _))) => kind,
            _ => "function",
        }
    }

    /// Whether a condition with this value holds.
    #[inline(always)]
    pub(crate) fn is_truthy(&mut self, value: Value) -> Result<bool> {
        match value {
            Value::True => Ok(true),
            Value::False | Value::None => Ok(false),
            _ => self.other_truth(value),
        }
    }

    fn other_truth(&mut self, value: Value) -> Result<bool> {
        Ok(match value {
            Value::Int(int) => int != 0,
            Value::Float(number) => number.get() != 0.0,
            _ if self.instance(value).is_some() => return self.instance_truth(value),
            _ => self.builtin_len(value) != Some(0),
        })
    }

    fn instance_truth(&mut self, value: Value) -> Result<bool> {
        match self.call_special(value, "__bool__", &[])? {
            Some(truth) if truth.is_bool() => Ok(truth == Value::True),
            Some(other) => self.type_error("__bool__", other),
            None if self.lookup_special_method(value, "__len__").is_some() => {
                Ok(self.len(value)? > 0)
            }
            None => Ok(self.underlying_builtin(value) == value
                || self.is_truthy(self.underlying_builtin(value))?),
        }
    }

    /// `len(value)`.
    pub(super) fn len(&mut self, value: Value) -> Result<i64> {
        match self.call_special(value, "__len__", &[])? {
            Some(Value::Int(length @ 0..)) => Ok(length),
            Some(other) => self.type_error("__len__", other),
            None => self
                .builtin_len(self.underlying_builtin(value))
                .map_or_else(|| self.type_error("len", value), |length| Ok(length as i64)),
        }
    }

    /// How many items a value has, if it has any.
    pub(super) fn builtin_len(&self, value: Value) -> Option<u64> {
        let Value::Object(handle) = value else { return None };
        match self.heap.get(handle) {
            Object::Str(text) if text.is_ascii() => Some(text.len() as u64),
            Object::Str(text) => Some(text.chars().count() as u64),
            Object::Tuple(items) | Object::List(items) => Some(items.len() as u64),
            Object::Dict(dict) | Object::Set(dict) => Some(dict.len() as u64),
            Object::Range(range) => Some(range_length(*range)),
            Object::View(_, dict) => self.builtin_len(Value::Object(*dict)),
            _ => None,
        }
    }

    /// The key under which a dictionary or a set has a value, or would add it.
    #[inline(always)]
    pub(super) fn key_in(&mut self, dict: Handle, value: Value) -> Result<Key> {
        let key = self.make_key(value)?;
        if key.needs_eq() || self.dict(dict).has_buckets() {
            return self.key_by_eq(dict, key, value);
        }
        Ok(key)
    }

    /// Finds the existing key of `dict` that equals `value` according to `__eq__`, or else returns
    /// a new key for it. `key` is the result of [`Self::make_key`] for `value`.
    #[inline(never)]
    fn key_by_eq(&mut self, dict: Handle, key: Key, value: Value) -> Result<Key> {
        let needs_eq = key.needs_eq();
        let hash = key.hash();
        let mut bucket = self.dict(dict).bucket(hash);
        // An instance may equal a built-in value by its `__eq__`.
        for other in if needs_eq { self.dict(dict).plain_keys() } else { Vec::new() } {
            self.spend(other.0.hashing_steps())?;
            bucket.extend(Some(other).filter(|(key, _)| key.hash() == hash));
        }
        self.spend(bucket.len())?;
        for (key, other) in bucket {
            if self.nested(|inner| inner.is_same_or_equal(other, value))? {
                return Ok(key);
            }
        }
        Ok(if needs_eq { Key::Bucket(hash, self.dict(dict).version()) } else { key })
    }

    fn instance_key(&mut self, handle: Handle) -> Result<Key> {
        let value = Value::Object(handle);
        if self.lookup_special_method(value, "__hash__") == Some(Value::None) {
            return Err(Problem::NotAKey { found: self.class_name(value) }.into());
        }
        match self.call_special(value, "__hash__", &[])? {
            Some(hash) if ["int", "bool"].contains(&self.type_name(hash)) => {
                Ok(Key::Hash(match self.make_key(hash)? {
                    Key::Int(hash) => hash,
                    big => big.hash(),
                }))
            }
            Some(other) => self.type_error("__hash__", other),
            None if self.underlying_builtin(value) == value => {
                self.check_identity(value)?;
                Ok(Key::Object(handle))
            }
            None => self.make_key(self.underlying_builtin(value)),
        }
    }

    /// The key of a hashable value.
    #[inline(always)]
    pub(super) fn make_key(&mut self, value: Value) -> Result<Key> {
        match (value, self.as_object(value)) {
            (Value::Int(int), _) => self.spend(1).map(|()| Key::Int(int)),
            (_, Some(Object::Str(text))) => {
                let text = text.clone();
                self.spend(1 + text.len() / cost::COMPARED_BYTES_PER_STEP)?;
                Ok(Key::Str(text))
            }
            _ => self.other_key(value),
        }
    }

    #[inline(never)]
    fn other_key(&mut self, value: Value) -> Result<Key> {
        self.spend(1)?;
        let handle = match value {
            Value::None => return Ok(Key::None),
            Value::False | Value::True | Value::Int(_) => {
                return Ok(Key::Int(value.as_int().unwrap_or_default()));
            }
            Value::Float(number) if number.get().is_nan() => {
                return Err(unsupported("{nan}").into());
            }
            Value::Float(number) => return Ok(float_key(number.get())),
            Value::Builtin(builtin) => return Ok(builtin.into()),
            Value::Object(handle) => handle,
        };
        match self.heap.get(handle) {
            Object::Big(int) => {
                let int = int.clone();
                self.spend(int.bits() as usize / cost::BITS_PER_STEP)?;
                Ok(Key::Big(int.into()))
            }
            Object::Tuple(_) => Ok(Key::Tuple(self.keys_of_items(handle)?.into())),
            Object::Set(set) if set.immutable => {
                let items = self.collect_items(value)?;
                let items = self.heap.add(Object::Tuple(items));
                let mut keys = self.keys_of_items(items)?;
                keys.sort();
                Ok(Key::Set(keys.into()))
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

    fn keys_of_items(&mut self, tuple: Handle) -> Result<Vec<Key>> {
        let length = self.sequence_items(tuple).len();
        // Charge the steps before allocating the keys, because a nested tuple may be long at every
        // level.
        self.spend(length / cost::ITEMS_PER_STEP)?;
        let mut keys = Vec::with_capacity(length);
        for index in 0..length {
            let item = self.sequence_items(tuple)[index];
            keys.push(self.nested(|inner| inner.make_key(item))?);
        }
        Ok(keys)
    }

    /// Allocates a string. Fails if it is longer than `STR_BYTES_MAX`.
    pub(super) fn new_str(&mut self, text: impl Into<Arc<str>> + AsRef<str>) -> Result<Value> {
        let length = text.as_ref().len();
        if length > STR_BYTES_MAX {
            return Err(Problem::TooLarge.into());
        }
        self.spend(1 + length / cost::BYTES_PER_STEP)?;
        Ok(self.add(Object::Str(text.into())))
    }

    /// The contents of `value`, if it is a string or an instance of a subclass of `str`.
    pub(super) fn as_str(&self, value: Value) -> Option<Arc<str>> {
        if let Object::Str(text) = self.as_object(self.underlying_builtin(value))? {
            Some(text.clone())
        } else {
            None
        }
    }
}

/// The key of a float. A whole number gets the key of the equal integer, because `1.0 == 1`.
fn float_key(number: f64) -> Key {
    if number.fract() != 0.0 {
        return Key::Float(number.to_bits());
    }
    match BigInt::from_f64(number) {
        Some(big) => big.to_i64().map_or_else(|| Key::Big(big.into()), Key::Int),
        _ => Key::Float(number.to_bits()),
    }
}
