//! Records what each handler call changed and on which earlier calls it depends, to explain a
//! counterexample.
//!
//! A call is taken to use a variable if a statement that it executed mentions an attribute or key
//! of that name. This is a heuristic, which only serves to explain a run and never to judge one.

use crate::syntax::Mentions;
use crate::{Budget, Data, FieldCopy, Machine, Program};
use std::collections::{BTreeMap, BTreeSet};

/// A new value of a variable, or of a part of one.
#[derive(Clone, Debug)]
pub struct Change {
    /// The expression that leads to the changed part, such as `votes[2]` or `state.term`.
    pub path: String,
    /// The last attribute or string in `path`, such as `votes` or `term`.
    pub name: String,
    /// The value before the call; `None` if there was none.
    pub old: Option<Data>,
    /// The value after the call.
    pub new: Data,
}

impl Change {
    /// Whether this change loses something: a number decreases, a collection shrinks, or a value
    /// becomes `None`.
    pub fn is_loss(&self) -> bool {
        match (&self.old, &self.new) {
            (Some(Data::Int(old)), Data::Int(new)) => new < old,
            (Some(Data::List(old)), Data::List(new)) | (Some(Data::Set(old)), Data::Set(new)) => {
                new.len() < old.len()
            }
            (Some(Data::Dict(old)), Data::Dict(new)) => new.len() < old.len(),
            (Some(_), Data::None) => true,
            _ => false,
        }
    }
}

/// What one handler call changed and executed, and the earlier calls on which it depends.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    /// The changes, each at the smallest part of a variable that differs.
    pub changes: Vec<Change>,
    /// The lines that have made these changes.
    pub lines: BTreeSet<u32>,
    /// All lines that the call executed.
    pub executed: BTreeSet<u32>,
    /// The numbers of the calls that last changed a variable that this call tests or sends.
    pub causes: BTreeSet<usize>,
    /// The numbers of the calls that last changed a variable that this call only uses to compute
    /// other variables. Those less often explain its behaviour.
    pub sources: BTreeSet<usize>,
}

/// The record of the handler calls of all nodes in a run. Calls are numbered from 0.
#[derive(Debug, Default)]
pub struct Journal {
    /// For each line, the attributes and keys that its statements mention.
    lines: BTreeMap<u32, Mentions>,
    calls: usize,
    /// A copy of each node's variables after its latest call. Copying stops once `budget` is
    /// exhausted.
    variables: BTreeMap<u32, Vec<(String, Data)>>,
    budget: Budget,
    /// For each node and name, the call that has last changed a variable or a part with that name.
    pub writers: BTreeMap<(u32, String), usize>,
}

impl Journal {
    /// Creates an empty journal for `program`.
    pub fn new(program: &Program) -> Self {
        Self { lines: program.mentions_by_line(), ..Self::default() }
    }

    /// Adds the most recent call of `machine`, which must have recorded its lines, and returns its
    /// effects. Variables for which `is_ignored` returns `true` are left out.
    pub fn add(
        &mut self,
        node: u32,
        machine: &mut Machine,
        is_ignored: impl Fn(&str, &Data) -> bool,
    ) -> Effects {
        let mut after = self.copy_variables(machine);
        after.retain(|(name, data)| !is_ignored(name, data));
        let before = self.variables.remove(&node).unwrap_or_default();
        let mut differences = Differences::default();
        for (name, new) in &after {
            differences.add(name, name, field(&before, name), new);
        }
        let Differences { changes, written } = differences;
        let executed = machine.lines.iter().flatten().copied().collect();
        let mut effects = Effects { changes, executed, ..Effects::default() };
        for &line in &effects.executed {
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

/// How the variables after a call differ from those before it.
#[derive(Default)]
struct Differences {
    changes: Vec<Change>,
    /// All attributes and strings in the paths of `changes`.
    written: BTreeSet<String>,
}

impl Differences {
    /// Compares objects by their attributes, dictionaries that have lost no key by their entries,
    /// and other values as a whole. The parameters are the fields of a [`Change`].
    fn add(&mut self, path: &str, name: &str, old: Option<&Data>, new: &Data) {
        if old == Some(new) {
            return;
        }
        self.written.insert(name.into());
        match (old, new) {
            (Some(Data::Dict(old)), Data::Dict(new))
                if old.len() <= new.len()
                    && old.iter().zip(new).all(|(old, new)| old.0 == new.0) =>
            {
                for (index, (key, new)) in new.iter().enumerate() {
                    let name = if let Data::Text(text) = key { text } else { name };
                    let old = old.get(index).map(|(_, old)| old);
                    self.add(&format!("{path}[{key}]"), name, old, new);
                }
            }
            (Some(Data::Instance(old_class, old)), Data::Instance(class, new))
                if old_class == class && old.values == new.values =>
            {
                for (name, new) in &new.named {
                    self.add(&format!("{path}.{name}"), name, field(&old.named, name), new);
                }
            }
            // An instance that wraps a built-in value, such as a `defaultdict` or a `deque`, is
            // compared by that value.
            (Some(Data::Instance(old_class, old)), Data::Instance(class, new))
                if old_class == class
                    && old.named == new.named
                    && let ([old], [new]) = (&old.values[..], &new.values[..]) =>
            {
                self.add(path, name, Some(old), new);
            }
            _ => self.changes.push(Change {
                path: path.into(),
                name: name.into(),
                old: old.cloned(),
                new: new.clone(),
            }),
        }
    }
}

fn field<'a>(fields: &'a [(String, Data)], name: &str) -> Option<&'a Data> {
    fields.iter().find(|(known, _)| known == name).map(|(_, data)| data)
}
