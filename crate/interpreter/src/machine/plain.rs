//! Values of a program as built-in values only.

use super::Machine;
use crate::Data;

impl Machine {
    /// A copy of a value of this machine, as a program without its classes can read it.
    pub fn without_classes(&mut self, data: &Data) -> Data {
        plain(data, false, self)
    }

    /// The string or number that a member of an enumeration equals, such as `Role.LEADER` of a
    /// `StrEnum`. `None` if it equals none.
    fn value_of_member(&mut self, name: &str) -> Option<Data> {
        let program = self.program.clone();
        let mut no_host = ();
        let mut evaluator = self.evaluator(&program, &mut no_host);
        let member = evaluator.import_data(&Data::Name(name.into())).ok()?;
        let plain = Some(evaluator.plain(member)).filter(|&plain| plain != member)?;
        evaluator.export(plain).ok()
    }
}

/// A value of a node without the program's classes. A key of a dictionary or an element of a set
/// must stay hashable, so there every collection becomes a tuple.
fn plain(data: &Data, is_key: bool, node: &mut Machine) -> Data {
    let mut all = |items: &[Data], is_key| items.iter().map(|it| plain(it, is_key, node)).collect();
    let record = |kind, fields: &[(String, Data)], node: &mut Machine| {
        if is_key {
            Data::Tuple(fields.iter().map(|(_, data)| plain(data, true, node)).collect())
        } else {
            let field = |(name, data): &(String, Data)| (name.clone(), plain(data, false, node));
            Data::Record(kind, fields.iter().map(field).collect())
        }
    };
    match data {
        Data::List(items) if !is_key => Data::List(all(items, false)),
        Data::Set(items) if !is_key => Data::Set(all(items, true)),
        Data::List(items) | Data::Set(items) | Data::Tuple(items) => {
            Data::Tuple(all(items, is_key))
        }
        Data::Name(name) => match node.value_of_member(name) {
            Some(value @ (Data::Text(_) | Data::Int(_) | Data::Float(_))) => value,
            _ => Data::Text(name.clone()),
        },
        Data::Instance(_, state) => match state.values.first() {
            Some(value) => plain(value, is_key, node),
            None => record("object", &state.named, node),
        },
        Data::Record(kind, fields) => record(kind, fields, node),
        Data::Dict(pairs) => {
            let pair = |(key, value): &_| (plain(key, true, node), plain(value, false, node));
            Data::Dict(pairs.iter().map(pair).collect())
        }
        _ => data.clone(),
    }
}
