//! Handles reads of a field that a record lacks, and of a global variable without a value. A
//! missing field of a node is requested from the host, which thereby learns what a property reads.
//! Reads of existing fields take the normal path, and cost nothing extra.
//!
//! A property gets its nodes as empty records, and each field is copied in when it is first read.

use super::Evaluator;
use crate::Data;
use crate::error::{Problem, Result, raise, unsupported};
use crate::heap::{Handle, Object};
use crate::machine::{FIELD_NAMES, FieldCopy, NODE_TYPE_NAME, STEPS_MAX};
use crate::value::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

/// A node's field that has been copied into this heap. It is reused for as long as the host returns
/// the same `copy`.
#[derive(Clone, Debug)]
pub(crate) struct ImportedField {
    copy: Rc<FieldCopy>,
    value: Value,
}

/// The copies of nodes and their fields in the machine that runs the properties.
#[derive(Clone, Debug, Default)]
pub(crate) struct Copies {
    /// The records that represent nodes in the current call, each with the id of its node.
    pub(crate) records: BTreeMap<Handle, usize>,
    /// The fields that have been copied into the heap, by node id and field name.
    pub(crate) imported: BTreeMap<usize, BTreeMap<Arc<str>, ImportedField>>,
    /// The global variables that properties may not read, because a handler has changed them.
    pub(crate) withheld: BTreeSet<String>,
}

impl Copies {
    /// The values that the garbage collector must keep.
    pub(crate) fn gc_roots(&self) -> impl Iterator<Item = Value> {
        self.imported.values().flat_map(BTreeMap::values).map(|field| field.value)
    }
}

impl Evaluator<'_> {
    /// A list of empty records for the nodes with these ids.
    pub(crate) fn new_nodes(&mut self, ids: &[usize]) -> Value {
        let mut records = BTreeMap::new();
        let mut list = Vec::with_capacity(ids.len());
        for &id in ids {
            let record = self.heap.add(Object::Record(NODE_TYPE_NAME, Vec::new()));
            records.insert(record, id);
            list.push(Value::Object(record));
        }
        self.copies.as_mut().expect("only a property gets nodes").records = records;
        self.add(Object::List(list))
    }

    /// The handle and the type of a record.
    fn record(&self, value: Value) -> Option<(Handle, &'static str)> {
        let handle = value.as_handle()?;
        let Object::Record(kind, _) = self.heap.get(handle) else { return None };
        Some((handle, kind))
    }

    fn node_of(&self, record: Handle) -> Option<usize> {
        self.copies.as_ref()?.records.get(&record).copied()
    }

    /// Called if `object` has no attribute `name`. If `object` represents a node, copies that field
    /// from the node and returns it.
    pub(super) fn missing_field(
        &mut self,
        object: Value,
        name: &Arc<str>,
    ) -> Result<Option<Value>> {
        let Some((record, _)) = self.record(object) else { return Ok(None) };
        if let Some(node) = self.node_of(record) {
            return self.copy_field(record, node, name);
        }
        // The module `time` reads `me.now`, which the machine of the properties does not have.
        if record == self.me && self.copies.is_some() {
            return Err(unsupported("time").into());
        }
        Ok(None)
    }

    /// If `object` represents a node, copies all its remaining fields. Call this before an
    /// operation that reads every attribute, such as `repr`.
    pub(crate) fn complete_fields(&mut self, object: Value) -> Result<()> {
        let Some((record, _)) = self.record(object) else { return Ok(()) };
        let Some(node) = self.node_of(record) else { return Ok(()) };
        let copy = self.host.field(node, FIELD_NAMES)?;
        let FieldCopy::Value(Data::List(names)) = &*copy else { unreachable!("names are a list") };
        let names: Vec<String> = names.iter().map(Data::to_text).collect();
        self.spend(names.len())?;
        for name in &names {
            if !self.own_attributes(object).iter().any(|(known, _)| **known == **name) {
                self.copy_field(record, node, &name.as_str().into())?;
            }
        }
        // Restore the node's own order of fields, so that the result does not depend on which ones
        // the property read first.
        if let Object::Record(_, fields) = self.heap.get_mut(record) {
            fields.sort_by_cached_key(|(known, _)| names.iter().position(|name| **known == **name));
        }
        Ok(())
    }

    /// Copies the field `name` of the node with the id `node` into `record`, and returns its value.
    /// Returns `None` if the node has no such field.
    fn copy_field(
        &mut self,
        record: Handle,
        node: usize,
        name: &Arc<str>,
    ) -> Result<Option<Value>> {
        let copy = self.host.field(node, name)?;
        let data = match &*copy {
            FieldCopy::Absent => return Ok(None),
            FieldCopy::Impossible => {
                return Err(Problem::NotCopyable { name: name.to_string() }.into());
            }
            FieldCopy::Value(data) => data,
        };
        // Take `self.copies` out during the import. While it is set, hashing an instance by
        // identity is an error, so a set of instances without `__hash__` could not be rebuilt.
        let copies = self.copies.take().expect("only a property gets nodes");
        let imported = copies.imported.entry(node).or_default();
        let value = match imported.get(name) {
            Some(known) if Rc::ptr_eq(&known.copy, &copy) => Ok(known.value),
            _ => self.import_copy(data).inspect(|&value| {
                imported.insert(name.clone(), ImportedField { copy: copy.clone(), value });
            }),
        };
        self.copies = Some(copies);
        let value = value?;
        self.set_field(record, name, value);
        Ok(Some(value))
    }

    /// Copies a node's field into the heap. The copying gets its own limit of `STEPS_MAX` steps,
    /// and is charged to the run's budget instead of to the current call. The copy is added to the
    /// heap's write guard, because later calls reuse it unless a property has modified it.
    fn import_copy(&mut self, data: &Data) -> Result<Value> {
        let steps_left = std::mem::replace(&mut self.steps, STEPS_MAX);
        let value = self.import_data(data);
        let steps = STEPS_MAX - std::mem::replace(&mut self.steps, steps_left);
        self.budget.spend(steps)?;
        let value = value?;
        self.heap.extend_guard(value);
        Ok(value)
    }

    /// The error for the global variable `name`, which has no value.
    #[cold]
    pub(super) fn missing_global<T>(&self, name: &str) -> Result<T> {
        if self.copies.as_ref().is_some_and(|copies| copies.withheld.contains(name)) {
            return Err(Problem::ChangedByHandler { name: name.into() }.into());
        }
        raise("NameError", &format!("name '{name}' is not defined"))
    }

    /// Makes it an error to read `attribute` of `class`, which is the global variable `name`.
    pub(crate) fn withhold_attribute(
        &mut self,
        class: Handle,
        name: &str,
        attribute: &str,
    ) -> Result<()> {
        let full_name = self.new_str(format!("{name}.{attribute}"))?;
        let descriptor = self.call_library("_Withheld", &[full_name])?;
        self.set_field(class, &attribute.into(), descriptor);
        Ok(())
    }

    /// Whether `value` may be a copy of a node's object, so that its identity is meaningless. This
    /// is only possible while a property is running.
    fn may_be_copy(&self, value: Value) -> bool {
        self.copies.is_some()
            && self.mutable_handle(value).is_some()
            && self.member_name(value).is_none()
            && self.record(value).is_none_or(|(_, kind)| kind != NODE_TYPE_NAME)
    }

    /// Whether two values are the same object. In a property, two distinct objects with equal
    /// content may be copies of the same original, so comparing them is an error.
    pub(super) fn is_same_object(&mut self, left: Value, right: Value) -> Result<bool> {
        if left == right || !self.may_be_copy(left) || !self.may_be_copy(right) {
            return Ok(left == right);
        }
        let one = self.export(left);
        let one = self.suppress("TypeError", one)?;
        let other = self.export(right);
        if one.is_some() && one == self.suppress("TypeError", other)? {
            return Err(Problem::CopyIdentity { found: self.class_name(left) }.into());
        }
        Ok(false)
    }

    /// Fails if `value` may be a copy, because its identity then cannot serve as a dictionary key.
    pub(super) fn check_identity(&self, value: Value) -> Result<()> {
        if self.may_be_copy(value) {
            return Err(Problem::CopyIdentity { found: self.class_name(value) }.into());
        }
        Ok(())
    }
}
