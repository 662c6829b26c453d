//! The copies of the nodes' fields that properties in Python read. A field is copied when a property
//! first reads it. After each handler it is compared with the node, and replaced only if it differs.

use bivouac_interpreter::{Budget, Data, FieldCopy, Machine};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A node's machine. Properties read it between two handlers, and after a crash.
pub(crate) type SharedMachine = Rc<RefCell<Machine>>;
/// The copies of one node, by the name of the field.
pub(crate) type CopiedFields = BTreeMap<Rc<str>, Rc<FieldCopy>>;

/// About how much memory an entry of [`CopiedFields`] takes beside its name and its value.
const ENTRY_BYTES: u64 = 160;

/// A property has read `name` of the node with the id `node`, and got `copy`.
#[derive(Debug)]
pub(crate) struct FieldRead {
    node: usize,
    name: Rc<str>,
    pub(crate) copy: Rc<FieldCopy>,
}

impl FieldRead {
    pub(crate) fn name(&self) -> &str {
        &self.name
    }
}

/// What there is of a node that has started.
#[derive(Debug, Default)]
struct CopiedNode {
    /// The machine that ran its last handler. `None` in a state of the exhaustive search.
    machine: Option<SharedMachine>,
    /// The memory of that machine if the node has crashed. It counts in the properties' budget.
    crashed_bytes: u64,
    fields: CopiedFields,
}

/// The copies of all nodes of a run.
#[derive(Debug)]
pub(crate) struct NodeCopies {
    /// By id; `None` before the start.
    nodes: Vec<Option<CopiedNode>>,
    /// Whether copies have only built-in types, so that no code of the program runs in a property.
    is_plain: bool,
    /// The names of the fields that properties have read of any node.
    pub(crate) names: BTreeSet<Rc<str>>,
    /// The budget of the properties.
    pub(crate) budget: Budget,
}

impl NodeCopies {
    pub(crate) fn new(n: u32, is_plain: bool, budget: Budget) -> Self {
        let nodes = (0..n).map(|_| None).collect();
        Self { nodes, is_plain, names: BTreeSet::new(), budget }
    }

    pub(crate) fn has_started(&self, node: usize) -> bool {
        self.nodes[node].is_some()
    }

    /// `machine` has started or run a handler of `node`. Says whether properties can notice it.
    pub(crate) fn update(&mut self, node: usize, machine: &SharedMachine) -> bool {
        let mut has_changed = !self.has_started(node);
        let copied = self.nodes[node].get_or_insert_default();
        self.budget.free(std::mem::take(&mut copied.crashed_bytes));
        copied.machine = Some(machine.clone());
        let mut machine = machine.borrow_mut();
        for (name, old) in &mut copied.fields {
            if machine.still_has(name, old, &self.budget) {
                continue;
            }
            let new = copy(&mut machine, name, self.is_plain, &self.budget);
            if new != **old {
                *old = Rc::new(new);
                has_changed = true;
            }
        }
        has_changed
    }

    /// `node` has crashed. Its machine stays, because a property may yet read another field.
    pub(crate) fn crash(&mut self, node: usize) {
        let Some(CopiedNode { machine: Some(machine), crashed_bytes, .. }) = &mut self.nodes[node]
        else {
            return;
        };
        self.budget.free(*crashed_bytes);
        *crashed_bytes = machine.borrow().bytes();
        // If there is no room, the next call of a property fails.
        let _ = self.budget.allocate(*crashed_bytes);
    }

    /// Reads a field. `None` if there is neither a copy nor a machine; the name is noted even then.
    pub(crate) fn read(&mut self, node: usize, name: &str) -> Option<FieldRead> {
        let copied = self.nodes[node].as_mut()?;
        if let Some((name, copy)) = copied.fields.get_key_value(name) {
            return Some(FieldRead { node, name: name.clone(), copy: copy.clone() });
        }
        let name: Rc<str> = name.into();
        self.names.insert(name.clone());
        let mut machine = copied.machine.as_ref()?.borrow_mut();
        let copy = Rc::new(copy(&mut machine, &name, self.is_plain, &self.budget));
        let _ = self.budget.allocate(ENTRY_BYTES + name.len() as u64);
        copied.fields.insert(name.clone(), copy.clone());
        Some(FieldRead { node, name, copy })
    }

    /// Whether the same read would give the same copy now.
    pub(crate) fn is_current(&self, read: &FieldRead) -> bool {
        let now = self.nodes[read.node].as_ref().and_then(|node| node.fields.get(&read.name));
        now.is_some_and(|now| Rc::ptr_eq(now, &read.copy))
    }

    /// The fields of `node` that properties have read of any node, in the order of its `me`.
    pub(crate) fn values(&mut self, node: usize) -> Vec<(String, Data)> {
        let Some(CopiedNode { machine: Some(machine), .. }) = &self.nodes[node] else {
            return Vec::new();
        };
        let mut names: Vec<String> = machine.borrow().field_names().map(String::from).collect();
        names.retain(|name| self.names.contains(&**name));
        let value = |name: String| match &*self.read(node, &name)?.copy {
            FieldCopy::Value(data) => Some((name, data.clone())),
            FieldCopy::Absent | FieldCopy::Impossible => None,
        };
        names.into_iter().filter_map(value).collect()
    }

    /// The copies of `node` for all of [`Self::names`]. They outlast its machine.
    pub(crate) fn complete(&mut self, node: usize) -> Option<&CopiedFields> {
        if self.nodes[node].as_ref()?.fields.len() < self.names.len() {
            for name in self.names.clone() {
                self.read(node, &name);
            }
        }
        self.nodes[node].as_ref().map(|node| &node.fields)
    }

    /// Puts a result of [`Self::complete`] in place of `node`.
    pub(crate) fn restore(&mut self, node: usize, fields: Option<CopiedFields>) {
        self.nodes[node] = fields.map(|fields| CopiedNode { fields, ..CopiedNode::default() });
    }
}

fn copy(machine: &mut Machine, name: &str, is_plain: bool, budget: &Budget) -> FieldCopy {
    match machine.copy_field(name, budget) {
        FieldCopy::Value(data) if is_plain => FieldCopy::Value(machine.without_classes(&data)),
        other => other,
    }
}
