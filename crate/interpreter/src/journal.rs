//! What the calls of a program have changed, and on which earlier calls each one depends.
//!
//! A call uses a variable if the first line of a statement that it ran has that word. That is a guess: it serves to
//! explain a run, never to judge one.

use crate::words::{is_separator, target};
use crate::{Budget, Data, Machine, shortened};
use std::collections::{BTreeMap, BTreeSet};

/// The most characters of a value.
const VALUE_MAX: usize = 100;

/// A variable, or a part of one such as `votes[2]`, with its values before and after a call.
type Part<'a> = (String, Option<&'a Data>, &'a Data);

/// What one call has done.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    /// Such as `term 3 → 4`.
    pub changes: Vec<String>,
    /// The lines that have made these changes.
    pub lines: BTreeSet<u32>,
    /// The numbers of the calls that have last changed what it tests or sends.
    pub causes: BTreeSet<usize>,
    /// The same for what only its changes use. They less often explain what it does.
    pub sources: BTreeSet<usize>,
}

/// The calls of several nodes, numbered from 0.
#[derive(Debug, Default)]
pub struct Journal {
    /// The lines of the program, without their comments.
    lines: Vec<String>,
    calls: usize,
    /// The variables of each node. Once their copies have used up the budget, no more are made.
    variables: BTreeMap<u32, Vec<(String, Data)>>,
    budget: Budget,
    /// For each node and name, the call that has last changed a variable or a part with that name.
    pub writers: BTreeMap<(u32, String), usize>,
}

impl Journal {
    /// An empty one for the program with this text.
    pub fn new(program: &str) -> Self {
        let code = |line: &str| line.split('#').take(1).collect();
        Self { lines: program.lines().map(code).collect(), ..Self::default() }
    }

    /// Adds the last call of a node's machine, which has recorded its lines.
    pub fn add(&mut self, node: u32, machine: &mut Machine, ignored: &[&str]) -> Effects {
        let has_budget = self.budget.spend(0).is_ok();
        let after = machine.snapshot(|name| has_budget && !ignored.contains(&name), &self.budget);
        let before = self.variables.remove(&node).unwrap_or_default();
        let (mut effects, mut written) = (Effects::default(), BTreeSet::new());
        for (name, new) in &after {
            let old = before.iter().find(|it| it.0 == *name).map(|it| &it.1);
            for part in parts(name, old, new).iter().filter(|it| it.1 != Some(it.2)) {
                let last =
                    part.0.rsplit(is_separator).find(|it| it.starts_with(char::is_alphabetic));
                written.extend([name, last.unwrap_or(name)].map(String::from));
                effects.changes.push(change(part));
            }
        }
        for line in machine.lines.iter().flatten().collect::<BTreeSet<_>>() {
            let Some(statement) = self.lines.get(*line as usize - 1) else { continue };
            let writer = |word: &str| self.writers.get(&(node, word.into()));
            let only_changes = !target(statement).is_empty();
            let calls = if only_changes { &mut effects.sources } else { &mut effects.causes };
            calls.extend(statement.split(is_separator).filter_map(writer));
            let is_change = target(statement).split(is_separator).any(|it| written.contains(it));
            effects.lines.extend(is_change.then_some(line));
        }
        self.writers.extend(written.into_iter().map(|name| ((node, name), self.calls)));
        self.variables.insert(node, after);
        self.calls += 1;
        effects
    }
}

/// The entries of a dictionary that has lost none, the attributes of an object, or else the whole.
fn parts<'a>(name: &str, old: Option<&'a Data>, new: &'a Data) -> Vec<Part<'a>> {
    match (old, new) {
        (Some(Data::Dict(old)), Data::Dict(new))
            if old.len() <= new.len() && old.iter().zip(new).all(|(old, new)| old.0 == new.0) =>
        {
            let old = old.iter().map(|it| Some(&it.1)).chain(std::iter::repeat(None));
            new.iter().zip(old).map(|(it, old)| (format!("{name}[{}]", it.0), old, &it.1)).collect()
        }
        (Some(Data::Instance(_, old)), Data::Instance(_, new)) if new.values.is_empty() => {
            let old = |key: &String| old.named.iter().find(|it| it.0 == *key).map(|it| &it.1);
            new.named.iter().map(|(key, new)| (format!("{name}.{key}"), old(key), new)).collect()
        }
        _ => vec![(name.into(), old, new)],
    }
}

fn change((name, old, new): &Part) -> String {
    let text = |data: &Data| shortened(data.to_string(), VALUE_MAX);
    let name = shortened(name.clone(), VALUE_MAX);
    match (old, new) {
        (Some(Data::List(old)), Data::List(new)) if !old.is_empty() && new.starts_with(old) => {
            format!("{name} += {}", text(&Data::List(new[old.len()..].into())))
        }
        (Some(old), _) => format!("{name} {} → {}", text(old), text(new)),
        (None, _) => format!("{name} → {}", text(new)),
    }
}
