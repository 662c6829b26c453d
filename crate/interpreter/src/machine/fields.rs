//! Copies the fields of a node for outside observers, such as properties. Copying does not affect
//! the program.

use super::{Machine, STEPS_MAX};
use crate::heap::{Heap, Object};
use crate::value::Value;
use crate::{Budget, Data};

/// A pseudo field name that asks for the list of all field names of a node.
pub const FIELD_NAMES: &str = "*";

/// The result of copying one field of a node.
#[derive(Clone, Debug, PartialEq)]
pub enum FieldCopy {
    /// The node has no such field.
    Absent,
    /// The value is too large, or contains what cannot leave a program, such as a function.
    Impossible,
    /// A copy of the field's value.
    Value(Data),
}

impl Machine {
    /// The names of the fields of `me`, in the order of their first assignment.
    pub fn field_names(&self) -> impl Iterator<Item = &str> {
        let fields = match self.heap.get(self.me) {
            Object::Record(_, fields) => &fields[..],
            _ => &[],
        };
        fields.iter().map(|(name, _)| &**name)
    }

    /// Copies the field `name` of `me`, and charges the steps to `budget`. If that exhausts the
    /// budget, the next call with that budget fails.
    pub fn copy_field(&mut self, name: &str, budget: &Budget) -> FieldCopy {
        if name == FIELD_NAMES {
            let names: Vec<Data> = self.field_names().map(Data::from).collect();
            let _ = budget.spend(names.len() as u64);
            return FieldCopy::Value(Data::List(names));
        }
        let Some(value) = self.field(name) else { return FieldCopy::Absent };
        let program = self.program.clone();
        let mut no_host = ();
        let mut evaluator = self.evaluator(&program, &mut no_host);
        let data = evaluator.export(value);
        let _ = budget.spend(STEPS_MAX - evaluator.steps);
        data.map_or(FieldCopy::Impossible, FieldCopy::Value)
    }

    /// A cheap test whether [`Self::copy_field`] would certainly return `copy` again. It allocates
    /// nothing for lists, tuples and dictionaries, and always returns `false` for an instance. The
    /// steps are charged to `budget`.
    pub fn still_has(&self, name: &str, copy: &FieldCopy, budget: &Budget) -> bool {
        let mut comparison = FieldComparison { heap: &self.heap, steps: 1 };
        let is_same = match (self.field(name), copy) {
            (None, FieldCopy::Absent) => true,
            (Some(value), FieldCopy::Value(data)) => comparison.is_same(value, data),
            _ => false,
        };
        let _ = budget.spend(comparison.steps);
        is_same
    }
}

/// Compares a value in a heap with an earlier copy of it.
struct FieldComparison<'a> {
    heap: &'a Heap,
    steps: u64,
}

impl FieldComparison<'_> {
    fn is_same(&mut self, value: Value, data: &Data) -> bool {
        let handle = match (value, data) {
            (Value::None, Data::None) => return true,
            (_, Data::Bool(truth)) => return value == Value::from(*truth),
            (Value::Int(one), Data::Int(other)) => return one == *other,
            (Value::Float(one), Data::Float(other)) => {
                return one.get().to_bits() == other.to_bits();
            }
            (Value::Object(handle), _) => handle,
            _ => return false,
        };
        match (self.heap.get(handle), data) {
            (Object::Str(one), Data::Text(other)) => {
                self.steps += other.len() as u64 / super::ALLOCATED_BYTES_PER_STEP;
                **one == **other
            }
            (Object::List(values), Data::List(items))
            | (Object::Tuple(values), Data::Tuple(items)) => self.are_same(values, items),
            (Object::Set(set), Data::Set(items)) if !set.immutable && set.len() == items.len() => {
                self.are_same(&set.first_elements(set.len()), items)
            }
            (Object::Dict(dict), Data::Dict(pairs)) if dict.len() == pairs.len() => {
                self.steps += 2 * pairs.len() as u64;
                let mut both = dict.entries().zip(pairs);
                both.all(|(one, other)| {
                    self.is_same(one.0, &other.0) && self.is_same(one.1, &other.1)
                })
            }
            _ => false,
        }
    }

    fn are_same(&mut self, values: &[Value], items: &[Data]) -> bool {
        self.steps += items.len() as u64;
        values.len() == items.len()
            && values.iter().zip(items).all(|(&value, item)| self.is_same(value, item))
    }
}
