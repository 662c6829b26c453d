//! The copies of node fields that Python properties read. A field is copied lazily, when a property
//! first reads it. After each handler the copy is compared with the node, and replaced only if it
//! differs.

use bivouac_interpreter::{Budget, Data, FieldCopy, Machine};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A shared reference to a node's Python interpreter. Properties read the node's variables from it
/// between two handlers, and after a crash.
pub(crate) type SharedMachine = Rc<RefCell<Machine>>;

/// About how much memory an entry of [`CopiedNode::fields`] takes beside its name and its value.
const ENTRY_BYTES: u64 = 160;

/// The record that a property read the field `name` of `node` and got `copy`.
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

/// The variables that Python properties have copied from one node, with the node's interpreter from
/// which more can be copied.
#[derive(Debug)]
struct CopiedNode {
    /// The interpreter that ran the node's last handler.
    machine: SharedMachine,
    /// If the node has crashed, the size of `machine` in bytes, which is then charged to the
    /// properties' budget.
    crashed_bytes: u64,
    /// The copies, by field name.
    fields: BTreeMap<Rc<str>, Rc<FieldCopy>>,
}

/// The copies of all nodes' variables that the Python properties of a run have read.
#[derive(Debug)]
pub(crate) struct NodeCopies {
    /// The copies of each node, indexed by id. `None` until the node has started.
    nodes: Vec<Option<CopiedNode>>,
    /// If true, copies are converted to built-in Python types, so that no method of the program's
    /// classes can run inside a property.
    is_plain: bool,
    /// The names of the fields that properties have read of any node.
    names: BTreeSet<Rc<str>>,
    /// The limits on steps and memory for Python properties, to which the copying is charged.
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

    /// Refreshes the copies of `node` after its `machine` has started or run a handler. Returns
    /// whether anything that properties can see has changed.
    pub(crate) fn update(&mut self, node: usize, machine: &SharedMachine) -> bool {
        let mut has_changed = !self.has_started(node);
        let copied = self.nodes[node].get_or_insert_with(|| CopiedNode {
            machine: machine.clone(),
            crashed_bytes: 0,
            fields: BTreeMap::new(),
        });
        self.budget.free(std::mem::take(&mut copied.crashed_bytes));
        copied.machine = machine.clone();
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

    /// Records that `node` has crashed. Its interpreter is kept, because a property may still read
    /// a variable that has not been copied yet.
    pub(crate) fn record_crash(&mut self, node: usize) {
        let Some(CopiedNode { machine, crashed_bytes, .. }) = &mut self.nodes[node] else {
            return;
        };
        self.budget.free(*crashed_bytes);
        *crashed_bytes = machine.borrow().size_in_bytes();
        // Ignore a failure here. If the memory budget is exceeded, the next call of a property
        // reports that.
        let _ = self.budget.allocate(*crashed_bytes);
    }

    /// Reads the field `name` of `node`, copying it on first use. Returns `None` if the node has
    /// not started.
    pub(crate) fn read(&mut self, node: usize, name: &str) -> Option<FieldRead> {
        let copied = self.nodes[node].as_mut()?;
        if let Some((name, copy)) = copied.fields.get_key_value(name) {
            return Some(FieldRead { node, name: name.clone(), copy: copy.clone() });
        }
        let name: Rc<str> = name.into();
        self.names.insert(name.clone());
        let mut machine = copied.machine.borrow_mut();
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

    /// The values in `node` of all fields that properties have read from any node, in the order of
    /// the fields of `me`.
    pub(crate) fn watched_field_values(&mut self, node: usize) -> Vec<(String, Data)> {
        let Some(CopiedNode { machine, .. }) = &self.nodes[node] else {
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
}

fn copy(machine: &mut Machine, name: &str, is_plain: bool, budget: &Budget) -> FieldCopy {
    match machine.copy_field(name, budget) {
        FieldCopy::Value(data) if is_plain => FieldCopy::Value(machine.without_classes(&data)),
        other => other,
    }
}
