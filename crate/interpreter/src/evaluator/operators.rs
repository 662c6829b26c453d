//! Operators with two operands.

use super::numbers::small_int_arithmetic;
use super::{Evaluator, clamp_count};
use crate::ast::Operator;
use crate::error::{Problem, Result};
use crate::heap::{Dict, Object};
use crate::value::{Builtin, Value};
use std::sync::Arc;

impl Evaluator<'_> {
    /// `left + right` and the like.
    #[inline]
    pub(super) fn apply_binary(
        &mut self,
        operator: Operator,
        left: Value,
        right: Value,
    ) -> Result<Value> {
        if let (Value::Int(left), Value::Int(right)) = (left, right)
            && let Some(result) = small_int_arithmetic(operator, left, right)
        {
            return Ok(Value::Int(result));
        }
        self.general_binary(operator, left, right)
    }

    #[inline(never)]
    fn general_binary(&mut self, operator: Operator, left: Value, right: Value) -> Result<Value> {
        if let (Some(one), Some(other)) = (left.as_int(), right.as_int())
            && let Some(result) = small_int_arithmetic(operator, one, other)
        {
            let is_logical = matches!(operator, Operator::And | Operator::Or | Operator::Xor);
            let stays_bool = is_logical && left.is_bool() && right.is_bool();
            return Ok(if stays_bool { Value::from(result != 0) } else { Value::Int(result) });
        }
        if let Some(one) = self.as_number(left)
            && let Some(other) = self.as_number(right)
        {
            let result = self.apply_arithmetic(operator, one, other)?;
            return result.map_or_else(|| self.operand_error(operator, left, right), Ok);
        }
        match operator {
            Operator::Modulo if self.type_name(left) == "str" => {
                self.call_library("_percent_format", &[left, right])
            }
            _ if self.has_instance(left, right) => self.instance_binary(operator, left, right),
            Operator::Or if self.native_type(left).or(self.native_type(right)).is_some() => {
                self.call_library("_union", &[left, right])
            }
            Operator::Add => self.concat(left, right),
            Operator::Multiply => self.repeat(left, right),
            Operator::Or | Operator::And | Operator::Subtract | Operator::Xor => {
                self.set_operation(operator, left, right)
            }
            _ => self.operand_error(operator, left, right),
        }
    }

    fn instance_binary(&mut self, operator: Operator, left: Value, right: Value) -> Result<Value> {
        let name = symbol_and_method_stem(operator).1;
        if let Some(result) =
            self.call_operator(&format!("__{name}__"), &format!("__r{name}__"), left, right)?
        {
            return Ok(result);
        }
        let left = self.underlying_builtin(left);
        let right = self.underlying_builtin(right);
        if self.has_instance(left, right) {
            self.operand_error(operator, left, right)
        } else {
            self.apply_binary(operator, left, right)
        }
    }

    /// `old += value` and the like change a list, a set or a dictionary in place, as Python does.
    pub(super) fn in_place(&mut self, operator: Operator, old: Value, new: Value) -> Result<Value> {
        if old.as_handle().is_none() {
            return self.apply_binary(operator, old, new);
        }
        if self.instance(old).is_some() {
            match self.call_special(
                old,
                &format!("__i{}__", symbol_and_method_stem(operator).1),
                &[new],
            )? {
                None | Some(Value::Builtin(Builtin::NotImplemented)) => {}
                Some(result) => return Ok(result),
            }
        }
        let Value::Object(handle) = self.underlying_builtin(old) else {
            return self.apply_binary(operator, old, new);
        };
        self.check_mutable(old)?;
        match (self.heap.get(handle), operator) {
            (Object::List(_), Operator::Add) => self.extend(handle, new)?,
            (Object::List(_), Operator::Multiply) => {
                if let Value::Object(repeat) =
                    self.repeat(Value::Object(handle), self.underlying_builtin(new))?
                {
                    let repeat = std::mem::replace(self.heap.get_mut(repeat), Object::Free);
                    *self.heap.get_mut(handle) = repeat;
                }
            }
            (Object::Dict(_), Operator::Or) => self.update(handle, new)?,
            (
                Object::Set(set),
                Operator::Or | Operator::And | Operator::Subtract | Operator::Xor,
            ) if !set.immutable
                && matches!(self.as_object(self.underlying_builtin(new)), Some(Object::Set(_))) =>
            {
                self.change_set(handle, operator, new)?;
            }
            _ => return self.apply_binary(operator, old, new),
        }
        Ok(old)
    }

    fn operand_error<T>(&self, operator: Operator, left: Value, right: Value) -> Result<T> {
        let left = self.class_name(left);
        let right = self.class_name(right);
        Err(Problem::Operation { sign: symbol_and_method_stem(operator).0, left, right }.into())
    }

    fn concat(&mut self, left: Value, right: Value) -> Result<Value> {
        let (length, object) = match (self.as_object(left), self.as_object(right)) {
            (Some(Object::Str(one)), Some(Object::Str(other))) => {
                return self.new_str([&**one, other].concat());
            }
            (Some(Object::List(one)), Some(Object::List(other))) => {
                (one.len() + other.len(), Object::List([&one[..], other].concat()))
            }
            (Some(Object::Tuple(one)), Some(Object::Tuple(other))) => {
                (one.len() + other.len(), Object::Tuple([&one[..], other].concat()))
            }
            _ => return self.operand_error(Operator::Add, left, right),
        };
        self.spend(length)?;
        Ok(self.add(object))
    }

    /// Implements `*` between an integer and a string, a list or a tuple.
    fn repeat(&mut self, left: Value, right: Value) -> Result<Value> {
        let (sequence, times) = match (left.as_int(), right.as_int()) {
            (None, Some(times)) => (left, times),
            (Some(times), None) => (right, times),
            _ => return self.operand_error(Operator::Multiply, left, right),
        };
        let Value::Object(handle) = sequence else {
            return self.operand_error(Operator::Multiply, left, right);
        };
        let times = clamp_count(times);
        let length =
            clamp_count(self.builtin_len(sequence).unwrap_or(0) as i64).saturating_mul(times);
        if matches!(self.heap.get(handle), Object::Str(_) | Object::List(_) | Object::Tuple(_)) {
            self.spend(length)?;
        }
        let object = match self.heap.get(handle) {
            Object::Str(text) => {
                let text: Arc<str> = text.repeat(if length > 0 { times } else { 0 }).into();
                return self.new_str(text);
            }

            Object::List(items) => Object::List(items.repeat(times)),
            Object::Tuple(items) => Object::Tuple(items.repeat(times)),
            _ => return self.operand_error(Operator::Multiply, left, right),
        };
        Ok(self.add(object))
    }

    /// Implements the set operators for sets and dictionary views, and `|` for dictionaries.
    fn set_operation(&mut self, operator: Operator, left: Value, right: Value) -> Result<Value> {
        let kinds = (self.type_name(left), self.type_name(right));
        if let (Value::Object(left_dict), Operator::Or, ("dict", "dict")) = (left, operator, kinds)
        {
            let merged = self.copy_dict(left_dict)?;
            self.update(merged, right)?;
            return Ok(Value::Object(merged));
        }
        // If one operand is a dictionary view, Python allows any iterable as the other.
        let has_view =
            [kinds.0, kinds.1].iter().any(|kind| ["dict_keys", "dict_items"].contains(kind));
        if !(has_view || (self.is_set_like(left) && self.is_set_like(right))) {
            return self.operand_error(operator, left, right);
        }
        let set = self.heap.add(Object::Set(Dict::default()));
        self.change_set(set, Operator::Or, left)?;
        self.change_set(set, operator, right)?;
        self.dict_mut(set).immutable = kinds.0 == "frozenset" && !has_view;
        Ok(Value::Object(set))
    }
}

/// The symbol of an operator, and the stem of its special methods.
fn symbol_and_method_stem(operator: Operator) -> (&'static str, &'static str) {
    match operator {
        Operator::Add => ("+", "add"),
        Operator::Subtract => ("-", "sub"),
        Operator::Multiply => ("*", "mul"),
        Operator::Divide => ("/", "truediv"),
        Operator::FloorDivide => ("//", "floordiv"),
        Operator::Modulo => ("%", "mod"),
        Operator::Power => ("**", "pow"),
        Operator::And => ("&", "and"),
        Operator::Or => ("|", "or"),
        Operator::Xor => ("^", "xor"),
        Operator::LeftShift => ("<<", "lshift"),
        Operator::RightShift => (">>", "rshift"),
    }
}
