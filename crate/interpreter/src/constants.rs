//! The constants that a scenario can override in a program: top-level statements `NAME = number`
//! whose name is in capitals.

use crate::ast::{Expression, ExpressionKind, Operand, Program, StatementKind};
use crate::data::Data;
use crate::value::Value;

/// Whether `name` has the form of a constant: a capital letter, followed by capitals, digits or
/// `_`.
pub fn is_constant_name(name: &str) -> bool {
    name.starts_with(|first: char| first.is_ascii_uppercase())
        && name.bytes().all(|byte| matches!(byte, b'A'..=b'Z' | b'0'..=b'9' | b'_'))
}

fn is_number(expression: &Expression) -> bool {
    match &expression.kind {
        ExpressionKind::Value(Value::Int(_) | Value::Float(_)) => true,
        ExpressionKind::Negative(operand) => is_number(operand),
        _ => false,
    }
}

/// The name and the value of the constant that `statement` defines, if it defines one.
fn defined_by(statement: &StatementKind) -> Option<(&str, &Expression)> {
    let StatementKind::Assign(targets, value) = statement else { return None };
    let [Expression { kind: ExpressionKind::Name(name, _), .. }] = &targets[..] else {
        return None;
    };
    (is_constant_name(name) && is_number(value)).then_some((name, value))
}

impl Program {
    /// The names and values of the program's constants, in source order.
    pub fn named_constants(&self) -> impl Iterator<Item = (&str, Data)> {
        self.functions[0].body.iter().filter_map(|statement| {
            let (name, value) = defined_by(&statement.kind)?;
            Some((name, self.literal(value)?))
        })
    }

    /// Replaces the value of the constant `name` with `number`. Returns `false` if there is no such
    /// constant, or if `number` is neither an integer nor a float.
    pub fn set_constant(&mut self, name: &str, number: &Data) -> bool {
        let value = match *number {
            Data::Int(int) => Value::Int(int),
            Data::Float(float) => Value::from(float),
            _ => return false,
        };
        let mut is_set = false;
        for statement in &mut self.functions[0].body {
            if defined_by(&statement.kind).is_some_and(|(own, _)| own == name)
                && let StatementKind::Assign(_, literal) = &mut statement.kind
            {
                literal.kind = ExpressionKind::Value(value);
                literal.operand = Operand::Constant(value);
                is_set = true;
            }
        }
        is_set
    }
}
