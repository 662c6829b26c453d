//! Values of a program as built-in values only.

use crate::{Data, Machine};

impl Machine {
    /// Copies of fields that a program without the classes of this one can read.
    pub fn without_classes(&mut self, fields: &[(String, Data)]) -> Vec<(String, Data)> {
        fields.iter().map(|(name, data)| (name.clone(), plain(data, false, self))).collect()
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
            Data::Record(kind, node.without_classes(fields))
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
