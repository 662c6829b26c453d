//! What the calls of a program have changed, and on which earlier calls each one depends.
//!
//! A call uses a variable if a statement that it ran has an attribute or a key of that name. That is
//! a guess: it serves to explain a run, never to judge one.

use crate::syntax::Mentions;
use crate::{Budget, Data, FieldCopy, Machine, Program, shortened};
use std::collections::{BTreeMap, BTreeSet};

/// The most characters of a value.
const VALUE_MAX: usize = 100;

/// A variable, or a part of one, with its values before and after a call.
struct VariablePart<'a> {
    /// Such as `votes[2]` or `state.term`.
    path: String,
    /// The attribute or the string that selects it within the variable.
    key: Option<&'a str>,
    old: Option<&'a Data>,
    new: &'a Data,
}

/// What one call has done.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    /// Such as `term 3 → 4`.
    pub changes: Vec<String>,
    /// The lines that have made these changes.
    pub lines: BTreeSet<u32>,
    /// The numbers of the calls that have last changed what it tests or sends.
    pub causes: BTreeSet<usize>,
    /// The numbers of the calls that have last changed what it uses only to change variables. They
    /// less often explain what it does.
    pub sources: BTreeSet<usize>,
}

/// The calls of several nodes, numbered from 0.
#[derive(Debug, Default)]
pub struct Journal {
    /// What the program names in each line.
    lines: BTreeMap<u32, Mentions>,
    calls: usize,
    /// The variables of each node. Once their copies have used up the budget, no more are made.
    variables: BTreeMap<u32, Vec<(String, Data)>>,
    budget: Budget,
    /// For each node and name, the call that has last changed a variable or a part with that name.
    pub writers: BTreeMap<(u32, String), usize>,
}

impl Journal {
    /// An empty one for this program.
    pub fn new(program: &Program) -> Self {
        Self { lines: program.mentions(), ..Self::default() }
    }

    /// Adds the last call of a node's machine, which has recorded its lines. It leaves out the
    /// variables for which `is_ignored` holds.
    pub fn add(
        &mut self,
        node: u32,
        machine: &mut Machine,
        is_ignored: impl Fn(&str, &Data) -> bool,
    ) -> Effects {
        let mut after = self.copy_variables(machine);
        after.retain(|(name, data)| !is_ignored(name, data));
        let before = self.variables.remove(&node).unwrap_or_default();
        let mut effects = Effects::default();
        let mut written = BTreeSet::new();
        for (name, new) in &after {
            let old = before.iter().find(|(known, _)| known == name).map(|(_, old)| old);
            for part in parts(name, old, new).iter().filter(|part| part.old != Some(part.new)) {
                written.extend([name, part.key.unwrap_or(name)].map(String::from));
                effects.changes.push(change(part));
            }
        }
        for &line in machine.lines.iter().flatten().collect::<BTreeSet<_>>() {
            let Some(Mentions { all, changed }) = self.lines.get(&line) else { continue };
            let writer = |name: &String| self.writers.get(&(node, name.clone()));
            let calls = if changed.is_empty() { &mut effects.causes } else { &mut effects.sources };
            calls.extend(all.iter().filter_map(writer));
            if !changed.is_disjoint(&written) {
                effects.lines.insert(line);
            }
        }
        self.writers.extend(written.into_iter().map(|name| ((node, name), self.calls)));
        self.variables.insert(node, after);
        self.calls += 1;
        effects
    }

    /// The fields of a node, as far as they can be copied.
    fn copy_variables(&self, machine: &mut Machine) -> Vec<(String, Data)> {
        if self.budget.spend(0).is_err() {
            return Vec::new();
        }
        let names: Vec<String> = machine.field_names().map(String::from).collect();
        let variable = |name: String| match machine.copy_field(&name, &self.budget) {
            FieldCopy::Value(data) => Some((name, data)),
            FieldCopy::Absent | FieldCopy::Impossible => None,
        };
        names.into_iter().filter_map(variable).collect()
    }
}

/// The entries of a dictionary that has lost none, the attributes of an object, or else the whole.
fn parts<'a>(name: &str, old: Option<&'a Data>, new: &'a Data) -> Vec<VariablePart<'a>> {
    match (old, new) {
        (Some(Data::Dict(old)), Data::Dict(new))
            if old.len() <= new.len() && old.iter().zip(new).all(|(old, new)| old.0 == new.0) =>
        {
            let entries = new.iter().enumerate().map(|(index, (key, new))| VariablePart {
                path: format!("{name}[{key}]"),
                key: if let Data::Text(text) = key { Some(text) } else { None },
                old: old.get(index).map(|(_, old)| old),
                new,
            });
            entries.collect()
        }
        (Some(Data::Instance(_, old)), Data::Instance(_, new)) if new.values.is_empty() => {
            let attributes = new.named.iter().map(|(key, new)| VariablePart {
                path: format!("{name}.{key}"),
                key: Some(key),
                old: old.named.iter().find(|(known, _)| known == key).map(|(_, old)| old),
                new,
            });
            attributes.collect()
        }
        _ => vec![VariablePart { path: name.into(), key: None, old, new }],
    }
}

fn change(part: &VariablePart) -> String {
    let text = |data: &Data| shortened(data.to_string(), VALUE_MAX);
    let path = shortened(part.path.clone(), VALUE_MAX);
    match (part.old, part.new) {
        (Some(Data::List(old)), Data::List(new)) if !old.is_empty() && new.starts_with(old) => {
            format!("{path} += {}", text(&Data::List(new[old.len()..].into())))
        }
        (Some(old), new) => format!("{path} {} → {}", text(old), text(new)),
        (None, new) => format!("{path} → {}", text(new)),
    }
}
