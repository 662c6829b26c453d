//! A fast path for the operands that make up most of a handler, such as `1`, `term`, `me.term` and
//! `m["term"]`.
//!
//! These reads run no code, allocate nothing and cannot fail, so they need no recursion and their
//! result fits into two registers. If the fast path returns `None`, the evaluator takes its general
//! path, which also produces any error.

use super::Evaluator;
use crate::ast::{Expression, ExpressionKind, Operand};
use crate::heap::{Handle, Instance, Object, same_name};
use crate::value::Value;

impl Evaluator<'_> {
    /// Reads `expression` on the fast path that its [`Operand`] selects. Returns `None` if the
    /// general path is needed.
    #[inline(always)]
    pub(super) fn read_operand(&mut self, expression: &Expression, frame: Handle) -> Option<Value> {
        match expression.operand {
            Operand::Computed => None,
            Operand::Constant(value) => Some(value),
            Operand::Local(distance) => self.local(distance),
            Operand::Variable { .. } => self.read_variable(expression, frame),
            Operand::Attribute => self.read_attribute(expression, frame),
            Operand::Item => self.read_item(expression, frame),
        }
    }

    #[inline(always)]
    fn local(&self, distance: u32) -> Option<Value> {
        *self.locals.get(self.locals.len() - distance as usize)?
    }

    /// The value of a constant or a variable.
    #[inline(always)]
    fn read_atom(&self, expression: &Expression, mut frame: Handle) -> Option<Value> {
        match expression.operand {
            Operand::Local(distance) => self.local(distance),
            Operand::Constant(value) => Some(value),
            Operand::Variable { mut levels, slot } => loop {
                let Object::Frame(slots, parent) = self.heap.get_own(frame)? else { return None };
                if levels == 0 {
                    return *slots.get(slot as usize)?;
                }
                levels -= 1;
                frame = (*parent)?;
            },
            _ => None,
        }
    }

    #[inline(never)]
    fn read_variable(&self, expression: &Expression, frame: Handle) -> Option<Value> {
        self.read_atom(expression, frame)
    }

    /// Reads an object's own attribute, if it is at the position in the inline cache of
    /// `expression`.
    #[inline(never)]
    fn read_attribute(&mut self, expression: &Expression, frame: Handle) -> Option<Value> {
        let ExpressionKind::Attribute(object, name) = &expression.kind else { return None };
        let (Object::Record(_, attributes) | Object::Instance(Instance { attributes, .. })) =
            self.heap.get_own(self.read_atom(object, frame)?.as_handle()?)?
        else {
            return None;
        };
        let &(ref known, value) = attributes.get(expression.cache.get())?;
        if !same_name(known, name) {
            return None;
        }
        self.count_read();
        Some(value)
    }

    /// An item of a list, a tuple or a small dictionary.
    #[inline(never)]
    fn read_item(&mut self, expression: &Expression, frame: Handle) -> Option<Value> {
        let ExpressionKind::Subscript(parts) = &expression.kind else { return None };
        let [object, index] = &**parts;
        let object = self.read_atom(object, frame)?.as_handle()?;
        let index = self.read_atom(index, frame)?;
        let item = match (self.heap.get_own(object)?, index) {
            (Object::Dict(dict), Value::Object(_)) => dict.get_identical(index)?,
            (Object::List(items) | Object::Tuple(items), Value::Int(index)) => {
                *items.get(usize::try_from(index).ok()?)?
            }
            _ => return None,
        };
        self.count_read();
        Some(item)
    }

    /// Charges one step without failing, because the fast path cannot return errors. If no step is
    /// left, the next call of [`Self::spend`] fails.
    #[inline(always)]
    fn count_read(&mut self) {
        self.steps = self.steps.saturating_sub(1);
    }
}
