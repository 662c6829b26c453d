//! Reads and assigns attributes: the fields of the node and of messages, and methods.

use super::Evaluator;
use crate::error::{Problem, Result, unsupported};
use crate::heap::{FIELD_BYTES, Handle, Object};
use crate::resolver::nearest;
use crate::value::Value;
use std::sync::Arc;

/// The methods of a type, and those that it has only in Python.
#[rustfmt::skip]
fn methods(kind: &str) -> (&'static [&'static str], &'static [&'static str]) {
    match kind {
        "list" => (&[
            "append", "clear", "copy", "count", "extend", "index", "insert", "pop", "remove",
            "reverse", "sort",
        ], &[]),
        "tuple" => (&["count", "index"], &[]),
        "dict" => (&[
            "clear", "copy", "get", "items", "keys", "pop", "popitem", "setdefault", "update",
            "values",
        ], &["fromkeys"]),
        "set" => (&[
            "add", "clear", "copy", "difference", "difference_update", "discard", "intersection",
            "intersection_update", "isdisjoint", "issubset", "pop", "remove",
            "symmetric_difference", "union", "update",
        ], &["issuperset", "symmetric_difference_update"]),
        "str" => (&[
            "center", "count", "endswith", "find", "isalnum", "isalpha", "isdigit", "join", "ljust",
            "lower", "lstrip", "replace", "rjust", "rstrip", "split", "startswith", "strip",
            "upper", "zfill",
        ], &[
            "capitalize", "encode", "format", "index", "islower", "isnumeric", "isspace", "isupper",
            "partition", "removeprefix", "removesuffix", "rfind", "rsplit", "splitlines",
            "swapcase", "title",
        ]),
        "int" => (&[], &["bit_count", "bit_length", "imag", "real"]),
        "float" => (&[], &["imag", "is_integer", "real"]),
        "range" => (&[], &["count", "index", "start", "step", "stop"]),
        _ => (&[], &[]),
    }
}

impl Evaluator<'_> {
    fn fields(&self, of: Value) -> &[(Arc<str>, Value)] {
        match self.object(of) {
            Some(Object::Record(_, fields)) => fields,
            _ => &[],
        }
    }

    fn methods(&self, of: Value) -> &'static [&'static str] {
        if of == Value::Object(self.me) {
            self.host.methods()
        } else {
            methods(self.type_name(of)).0
        }
    }

    /// The value of a field; `None` for a method. Any other name is an error.
    pub(super) fn field(&self, of: Value, name: &str) -> Result<Option<Value>> {
        match self.fields(of).iter().find(|(known, _)| **known == *name) {
            Some((_, value)) => Ok(Some(*value)),
            None if self.methods(of).contains(&name) => Ok(None),
            None => self.attribute_error(of, name),
        }
    }

    /// A field or a method.
    pub(super) fn attribute(&mut self, of: Value, name: &Arc<str>) -> Result<Value> {
        Ok(self.field(of, name)?.unwrap_or_else(|| self.add(Object::Method(of, name.clone()))))
    }

    pub(super) fn set_attribute(&mut self, of: Value, name: &str, value: Value) -> Result<()> {
        let (Value::Object(handle), Some(Object::Record(..))) = (of, self.object(of)) else {
            return self.type_error(&format!(".{name} ="), of);
        };
        if handle == self.me {
            if self.host.is_read_only(name) || self.host.methods().contains(&name) {
                return Err(Problem::ReadOnly { name: name.into() }.into());
            }
            if self.host.watches(name) {
                let data = self.export(value)?;
                self.host.set(name, &data)?;
            }
        }
        self.set_field(handle, name, value);
        Ok(())
    }

    /// Sets a field of a node or a message.
    pub(crate) fn set_field(&mut self, record: Handle, name: &str, value: Value) {
        let Object::Record(_, fields) = self.heap.get_mut(record) else { return };
        if let Some((_, old)) = fields.iter_mut().find(|(known, _)| **known == *name) {
            *old = value;
        } else {
            fields.push((name.into(), value));
            self.heap.count_growth(FIELD_BYTES + name.len());
        }
    }

    /// Refuses to change a list that is a read-only field of the node.
    pub(super) fn check_mutable(&self, list: Value) -> Result<()> {
        let mut fields = self.fields(Value::Object(self.me)).iter();
        match fields.find(|(name, value)| *value == list && self.host.is_read_only(name)) {
            Some((name, _)) => Err(Problem::ReadOnly { name: name.to_string() }.into()),
            None => Ok(()),
        }
    }

    pub(super) fn attribute_error<T>(&self, value: Value, name: &str) -> Result<T> {
        let of = self.type_name(value);
        if let Value::Builtin(builtin) = value {
            return Err(unsupported(&format!("{}.{name}", builtin.name())).into());
        }
        if methods(of).1.contains(&name) {
            return Err(unsupported(&format!("{of}.{name}")).into());
        }
        let fields = self.fields(value).iter().map(|(known, _)| &**known);
        let (methods, name) = (self.methods(value), name.to_owned());
        Err(match nearest(&name, fields.chain(methods.iter().copied())) {
            Some(nearest) => Problem::SimilarAttribute { of, name, nearest },
            None if value == Value::Object(self.me) => {
                Problem::NoNodeAttribute { name, known: methods.join(", ") }
            }
            None => Problem::NoAttribute { of, name },
        }
        .into())
    }
}
