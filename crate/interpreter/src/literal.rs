//! Parses and formats argument lists that consist only of literals, such as `'x', log=[(1, None)]`.
//! No code is executed for them.

use crate::ast::{Call, Constant, Expression, ExpressionKind, Program, StatementKind};
use crate::data::{Arguments, Data};
use crate::library::Module;

use crate::value::{Builtin, Value};
use std::fmt;

impl Arguments {
    /// Parses the text between the parentheses of a call. Returns `None` unless all arguments are
    /// literals.
    pub fn parse(text: &str) -> Option<Self> {
        let program = crate::parser::parse(&format!("print({text})\n"), Module::MAIN).ok()?;
        let [statement] = program.functions[0].body.as_slice() else { return None };
        let StatementKind::Expression(value) = &statement.kind else { return None };
        let ExpressionKind::Call(call) = &value.kind else { return None };
        let ExpressionKind::Name(..) = call.function.kind else { return None };
        program.arguments(call)
    }
}

impl fmt::Display for Arguments {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let named = self.named.iter().map(|(name, data)| format!("{name}={data}"));
        let all: Vec<String> = self.values.iter().map(Data::to_string).chain(named).collect();
        f.write_str(&all.join(", "))
    }
}

/// Whether `name` looks like the name of a class. This is only a guess, because the classes are
/// defined by the program that later receives the data.
fn is_class_name(name: &str) -> bool {
    name.starts_with(char::is_uppercase)
        || ["bytes", "defaultdict", "deque", "frozenset"].contains(&name)
}

impl Program {
    fn arguments(&self, call: &Call) -> Option<Arguments> {
        let named = call.named.iter().map(|(name, value)| {
            Some((name.to_string(), self.literal(value).filter(|_| **name != *"**")?))
        });
        Some(Arguments {
            values: self.literals(&call.arguments)?,
            named: named.collect::<Option<_>>()?,
        })
    }

    fn literals(&self, items: &[Expression]) -> Option<Vec<Data>> {
        items.iter().map(|item| self.literal(item)).collect()
    }

    pub(crate) fn literal(&self, expression: &Expression) -> Option<Data> {
        Some(match &expression.kind {
            ExpressionKind::Value(Value::None) => Data::None,
            ExpressionKind::Value(Value::False) => Data::Bool(false),
            ExpressionKind::Value(Value::True) => Data::Bool(true),
            ExpressionKind::Value(Value::Int(int)) => Data::Int(*int),
            ExpressionKind::Value(Value::Float(number)) if number.get().is_finite() => {
                Data::Float(number.get())
            }
            ExpressionKind::Constant(index) => match &self.constants[*index] {
                Constant::Str(text) => Data::Text(text.clone()),
                Constant::Big(int) => Data::big_int(int.to_string()),
            },
            ExpressionKind::Negative(inner) => match self.literal(inner)? {
                Data::Int(int) => Data::Int(int.checked_neg()?),
                Data::Float(number) => Data::Float(-number),
                big if matches!(inner.kind, ExpressionKind::Constant(_))
                    && !matches!(big, Data::Text(_)) =>
                {
                    Data::big_int(format!("-{big}"))
                }
                _ => return None,
            },
            ExpressionKind::List(items) => Data::List(self.literals(items)?),
            ExpressionKind::Tuple(items) => Data::Tuple(self.literals(items)?),
            ExpressionKind::Set(items) => {
                Data::Set(self.literals(items).filter(|it| it.iter().all(is_key))?)
            }
            ExpressionKind::Dict(items) => {
                let pair = |entry: &[Expression]| {
                    Some((self.literal(&entry[0]).filter(is_key)?, self.literal(&entry[1])?))
                };
                Data::Dict(items.chunks(2).map(pair).collect::<Option<_>>()?)
            }
            ExpressionKind::Call(call) => {
                let ExpressionKind::Name(name, _) = &call.function.kind else { return None };
                let state = self.arguments(call)?;
                if **name == *"set" && state == Arguments::default() {
                    return Some(Data::Set(Vec::new()));
                }
                (is_class_name(name) && state.values.len() <= 1)
                    .then(|| Data::Instance(name.to_string(), Box::new(state)))?
            }
            ExpressionKind::Name(name, _) if Builtin::named(name).is_some_and(Builtin::is_type) => {
                Data::Name(name.to_string())
            }
            ExpressionKind::Attribute(object, member) => match &object.kind {
                ExpressionKind::Name(class, _) if is_class_name(class) => {
                    Data::Name(format!("{class}.{member}"))
                }
                _ => return None,
            },
            _ => return None,
        })
    }
}

fn is_key(data: &Data) -> bool {
    match data {
        Data::Tuple(items) => items.iter().all(is_key),
        _ => !matches!(data, Data::List(_) | Data::Dict(_) | Data::Set(_)),
    }
}
