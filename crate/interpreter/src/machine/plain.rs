//! Converts a program's values to built-in types, for code that does not have the program's
//! classes.

use super::Machine;
use crate::Data;

impl Machine {
    /// Converts `data`, a value from this machine, to built-in types, so that a program without
    /// this machine's classes can read it.
    pub fn without_classes(&mut self, data: &Data) -> Data {
        to_builtin_types(data, false, &mut |name| self.value_of_member(name))
    }

    /// The string or number that a member of an enumeration equals, such as `Role.LEADER` of a
    /// `StrEnum`. `None` if it equals none.
    fn value_of_member(&mut self, name: &str) -> Option<Data> {
        let program = self.program.clone();
        let mut no_host = ();
        let mut evaluator = self.evaluator(&program, &mut no_host);
        let member = evaluator.import_data(&Data::Name(name.into())).ok()?;
        let plain = Some(evaluator.underlying_builtin(member)).filter(|&plain| plain != member)?;
        evaluator.export(plain).ok()
    }
}

impl Data {
    /// As [`Machine::without_classes`], but each member of an enumeration becomes its name.
    #[must_use]
    pub fn without_classes(&self) -> Self {
        to_builtin_types(self, false, &mut |_| None)
    }
}

/// Gives the value that a member of an enumeration equals, by the member's name.
type MemberValues<'a> = &'a mut dyn FnMut(&str) -> Option<Data>;

/// Converts `data` to built-in types. With `is_key`, lists, sets and records become tuples, because
/// a dictionary key or a set element must stay hashable.
fn to_builtin_types(data: &Data, is_key: bool, members: MemberValues) -> Data {
    let mut all = |items: &[Data], is_key| {
        items.iter().map(|it| to_builtin_types(it, is_key, members)).collect()
    };
    let record = |kind, fields: &[(String, Data)], members: MemberValues| {
        if is_key {
            Data::Tuple(
                fields.iter().map(|(_, data)| to_builtin_types(data, true, members)).collect(),
            )
        } else {
            let field = |(name, data): &(String, Data)| {
                (name.clone(), to_builtin_types(data, false, members))
            };
            Data::Record(kind, fields.iter().map(field).collect())
        }
    };
    match data {
        Data::List(items) if !is_key => Data::List(all(items, false)),
        Data::Set(items) if !is_key => Data::Set(all(items, true)),
        Data::List(items) | Data::Set(items) | Data::Tuple(items) => {
            Data::Tuple(all(items, is_key))
        }
        Data::Name(name) => match members(name) {
            Some(value @ (Data::Text(_) | Data::Int(_) | Data::Float(_))) => value,
            _ => Data::Text(name.clone()),
        },
        Data::Instance(_, state) => match state.values.first() {
            Some(value) => to_builtin_types(value, is_key, members),
            None => record("object", &state.named, members),
        },
        Data::Record(kind, fields) => record(kind, fields, members),
        Data::Dict(pairs) => {
            let pair = |(key, value): &_| {
                (to_builtin_types(key, true, members), to_builtin_types(value, false, members))
            };
            Data::Dict(pairs.iter().map(pair).collect())
        }
        _ => data.clone(),
    }
}
