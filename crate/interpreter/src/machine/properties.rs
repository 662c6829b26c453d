//! The machine in which Python properties run. It loads the program like a node does, but runs no
//! handlers. Its global variables and class attributes therefore match a node's only until a
//! handler changes them, and from then on it is an error for a property to read them.

use super::{ALLOCATED_BYTES_PER_STEP, Argument, Machine};
use crate::error::{Error, Result};
use crate::evaluator::Copies;
use crate::heap::{Encoder, Handle, Object};
use crate::value::Value;
use crate::{Budget, Data, Host, Program};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A global variable, or an attribute of the class that it holds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Place {
    slot: usize,
    attribute: Option<String>,
}

/// A snapshot of the global variables and class attributes. Each place that has a value maps to its
/// encoding, or to `None` if the value cannot be encoded.
#[derive(Debug, Default)]
struct GlobalState(BTreeMap<Place, Option<Vec<u8>>>);

impl GlobalState {
    /// The places whose values may differ between the two snapshots.
    fn differing_places<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a Place> {
        let changed = self
            .0
            .iter()
            .filter(|&(place, bytes)| bytes.is_none() || other.0.get(place) != Some(bytes));
        let added = other.0.keys().filter(|place| !self.0.contains_key(place));
        changed.map(|(place, _)| place).chain(added)
    }
}

/// A loaded program whose functions are called with copies of nodes.
#[derive(Debug)]
pub struct PropertyMachine {
    machine: Machine,
    /// The machine's global state right after loading. `current` is its latest global state.
    loaded: GlobalState,
    current: GlobalState,
    /// The places whose value in some node has differed from `loaded`. Properties may not read
    /// them.
    changed: BTreeSet<Place>,
    /// How many calls have changed the machine's global state, as an invariant that keeps a history
    /// does.
    writes: u64,
}

impl PropertyMachine {
    /// Loads `program` by running its top-level code.
    ///
    /// # Errors
    ///
    /// If the top-level code raises an error or exceeds a limit.
    pub fn new(program: Arc<Program>, budget: Budget, host: &mut dyn Host) -> Result<Self, Error> {
        let mut machine = Machine::new(program, &[], budget, host)?;
        machine.copies = Some(Box::default());
        let loaded = machine.guard_globals(&machine.budget.clone());
        let current = GlobalState(loaded.0.clone());
        Ok(Self { machine, loaded, current, changed: BTreeSet::new(), writes: 0 })
    }

    /// The number of calls that have changed a global variable or a class attribute.
    pub fn write_count(&self) -> u64 {
        self.writes
    }

    /// Checks whether the handlers of `node`, which must run the same program, have changed global
    /// variables or class attributes. Returns whether that made another one unreadable for
    /// properties.
    pub fn track_global_changes(&mut self, node: &mut Machine) -> bool {
        if node.heap.is_intact() {
            return false;
        }
        let known = self.changed.len();
        let state = node.guard_globals(&self.machine.budget);
        self.changed.extend(self.loaded.differing_places(&state).cloned());
        let has_grown = self.changed.len() > known;
        if has_grown {
            self.reset();
        }
        has_grown
    }

    /// Calls the function `name`. `host` supplies the fields of the nodes in [`Argument::Nodes`].
    /// Changes that the function makes to those copies are discarded after the call.
    ///
    /// # Errors
    ///
    /// If the function raises an error or exceeds a limit.
    pub fn call(
        &mut self,
        name: &str,
        arguments: Vec<Argument>,
        host: &mut dyn Host,
    ) -> Result<Data, Error> {
        let seed = self.machine.seed;
        let result = self.machine.call(name, arguments, host);
        if self.machine.heap.is_intact() && self.machine.seed == seed {
            return result;
        }
        let completed = self.complete_stored_nodes(host);
        let before = self.reset();
        let has_written = before.differing_places(&self.current).next().is_some();
        self.writes += u64::from(has_written || self.machine.seed != seed);
        self.machine.with_function_location(name, completed)?;
        result
    }

    /// Like [`Self::call`], but runs on a copy of the machine, so all changes are discarded.
    ///
    /// # Errors
    ///
    /// If the function raises an error or exceeds a limit.
    pub fn try_out(
        &self,
        name: &str,
        arguments: Vec<Argument>,
        host: &mut dyn Host,
    ) -> Result<Data, Error> {
        let mut copy = self.machine.copy(self.machine.budget.clone());
        let result = copy.call(name, arguments, host);
        copy.release_memory();
        result
    }

    /// Converts `data` to built-in types; see [`Machine::without_classes`].
    pub fn without_classes(&mut self, data: &Data) -> Data {
        self.machine.without_classes(data)
    }

    /// Copies all remaining fields of the nodes that a property has stored for a later call. Such a
    /// record must show the node as it is now, so its fields cannot be copied lazily.
    fn complete_stored_nodes(&mut self, host: &mut dyn Host) -> Result<()> {
        let machine = &mut self.machine;
        machine.heap.set_guard(machine.globals);
        let mut stored: Vec<Handle> = machine.copies().records.keys().copied().collect();
        stored.retain(|&record| machine.heap.is_guarded(record));
        let program = machine.program.clone();
        let mut evaluator = machine.evaluator(&program, host);
        stored.into_iter().try_for_each(|record| evaluator.complete_fields(Value::Object(record)))
    }

    /// Drops the copies of fields, which a call may have changed, and makes the changed places
    /// unreadable. Returns the previous value of `self.current`.
    fn reset(&mut self) -> GlobalState {
        self.machine.copies().imported.clear();
        for place in &self.changed {
            self.machine.forbid_reading(place);
        }
        let budget = self.machine.budget.clone();
        std::mem::replace(&mut self.current, self.machine.guard_globals(&budget))
    }
}

impl Machine {
    fn copies(&mut self) -> &mut Copies {
        self.copies.as_mut().expect("it is the machine of the properties")
    }

    /// The global variables that have a value, each with its slot.
    fn global_values(&self) -> impl Iterator<Item = (usize, Value)> {
        let Object::Frame(slots, _) = self.heap.get(self.globals) else {
            unreachable!("variables are in frames")
        };
        let named = slots.iter().take(self.program.global_names().len());
        named.enumerate().filter_map(|(slot, value)| Some((slot, (*value)?)))
    }

    /// The handle of `value`, if it is a class of the program.
    fn own_class(&self, value: Value) -> Option<Handle> {
        let handle = value.as_handle().filter(|&handle| !self.heap.is_frozen(handle))?;
        matches!(self.heap.get(handle), Object::Class(_)).then_some(handle)
    }

    /// Takes a snapshot of the global state, and sets the heap's write guard to notice later
    /// changes. The steps are charged to `budget`.
    fn guard_globals(&mut self, budget: &Budget) -> GlobalState {
        self.heap.set_guard(self.globals);
        let _ = budget.spend(self.heap.size_in_bytes() / ALLOCATED_BYTES_PER_STEP);
        let constants = self.program.constants.len();
        let mut encoder = Encoder::new(&self.heap, constants);
        // Skip the frame of globals and, below, the classes. Every function refers to that frame
        // and every instance to its class, so a change in one place would otherwise show up in many
        // others.
        encoder.skip(self.globals);
        let mut places = Vec::new();
        for (slot, value) in self.global_values() {
            places.push((Place { slot, attribute: None }, value));
            if let Some(handle) = self.own_class(value)
                && let Object::Class(class) = self.heap.get(handle)
            {
                encoder.skip(handle);
                for (name, value) in &class.attributes {
                    places.push((Place { slot, attribute: Some(name.to_string()) }, *value));
                }
            }
        }
        // Use one buffer, so that the encoder's size limit applies to all places together.
        let mut bytes = Vec::new();
        let entries = places.into_iter().map(|(place, value)| {
            let start = bytes.len();
            let is_complete = encoder.write(&[value], &mut bytes);
            (place, is_complete.then(|| bytes[start..].to_vec()))
        });
        GlobalState(entries.collect())
    }

    /// Makes it an error to read `place`.
    fn forbid_reading(&mut self, place: &Place) {
        let program = self.program.clone();
        let name = program.global_names()[place.slot].to_string();
        let Some(attribute) = &place.attribute else {
            if let Object::Frame(slots, _) = self.heap.get_mut(self.globals) {
                slots[place.slot] = None;
            }
            self.copies().withheld.insert(name);
            return;
        };
        let Some(class) = self.global(&name).ok().and_then(|it| self.own_class(it)) else { return };
        // The error can be ignored: it only occurs if the budget is exhausted, and then the next
        // call fails too.
        let _ = self.evaluator(&program, &mut ()).withhold_attribute(class, &name, attribute);
    }
}
