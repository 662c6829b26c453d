//! A [`Machine`]: one node's running copy of a program.

mod fields;
mod plain;
mod properties;

pub use fields::{FIELD_NAMES, FieldCopy};
pub use properties::PropertyMachine;

use crate::ast::{Constant, Program};
use crate::budget::Budget;
use crate::data::Data;
use crate::error::{At, Error, Location, Problem, Result, error, unsupported};
use crate::evaluator::{Copies, Evaluator};
use crate::heap::{Gauge, Handle, Heap, Object, same_name};
use crate::host::Host;
use crate::value::Value;
use std::sync::Arc;

/// An argument of a function of the program.
#[derive(Clone, Debug)]
pub enum Argument<'a> {
    /// The node itself, which handlers receive as `me`.
    Me,
    /// An ordinary value, which is copied into the program's heap.
    Data(Data),
    /// The type and the fields of a [`Data::Record`], borrowed so that the caller does not have to
    /// clone them.
    Record(&'static str, Vec<(&'a str, &'a Data)>),
    /// A list of the nodes with these ids. Only a [`PropertyMachine`] can pass it.
    Nodes(&'a [usize]),
}

/// A running copy of a program, with its own heap, global variables and node `me`.
#[derive(Debug)]
pub struct Machine {
    program: Arc<Program>,
    heap: Heap,
    /// The state of the module `random` after a call of `random.seed`.
    seed: Option<i64>,
    globals: Handle,
    me: Handle,
    budget: Budget,
    /// How many bytes of the heap have been charged to the budget.
    counted: u64,
    /// The copies of node fields, if this machine belongs to a [`PropertyMachine`].
    copies: Option<Box<Copies>>,
    /// The lines that ran in the last call, in order. They are recorded only if this is not `None`.
    pub lines: Option<Vec<u32>>,
}

/// The type of the record `me`, and of the nodes that a property gets.
pub(crate) const NODE_TYPE_NAME: &str = "node";
/// The name of the function with which a program chooses what the page displays of its node.
const SHOW_FUNCTION: &str = "show";

/// The named values that the page displays for a node. A value that cannot be copied out of the
/// program is an `Err` with its Python text.
pub type Shown = Vec<(String, Result<Data, String>)>;

/// The maximum number of fields that are displayed for a node.
const SHOWN_MAX: usize = 100;
/// The limit on steps for one call. Copying a value also counts as a step.
pub(crate) const STEPS_MAX: u64 = 100_000;
/// The most memory that a node may keep between two calls, in megabytes.
const LIVE_MEGABYTES_MAX: u32 = 4;
const LIVE_BYTES_MAX: usize = LIVE_MEGABYTES_MAX as usize * 1_000_000;
/// Allocating this many bytes, for example for an arriving message, costs the run one step.
const ALLOCATED_BYTES_PER_STEP: u64 = 64;

impl Machine {
    /// Creates a machine by running the program's top-level code, which defines its functions. The
    /// node `me` starts with `fields`.
    ///
    /// # Errors
    ///
    /// If the top-level code raises an error or exceeds a limit.
    pub fn new(
        program: Arc<Program>,
        fields: &[(&str, Data)],
        budget: Budget,
        host: &mut dyn Host,
    ) -> Result<Self, Error> {
        let mut heap = Heap::new(program.module);
        let constant = |constant: &Constant| match constant {
            Constant::Str(text) => Object::Str((&**text).into()),
            Constant::Big(int) => Object::Big(int.clone()),
        };
        // Allocate the constants first, so that each constant's index is also the index of its
        // object.
        for entry in &program.constants {
            heap.add(constant(entry));
        }
        let slots = vec![None; program.global_names().len()];
        let globals = heap.add(Object::Frame(slots, None));
        let me = heap.add(Object::Record(NODE_TYPE_NAME, Vec::new()));
        let mut machine = Self {
            program,
            heap,
            seed: None,
            globals,
            me,
            budget,
            counted: 0,
            copies: None,
            lines: None,
        };

        let program = machine.program.clone();
        let mut evaluator = machine.evaluator(&program, host);
        // Import the fields after the top-level code has run, because they may be instances of the
        // program's classes.
        let result = evaluator.run_block(&program.functions[0].body, globals).and_then(|_| {
            fields.iter().try_for_each(|(name, data)| evaluator.import_field(name, data))
        });
        evaluator
            .finish(result)
            .with_default_location(Location { line: 1, column: 1 })
            .map_err(|error| *error)?;
        let steps = STEPS_MAX - evaluator.steps;
        machine
            .settle_budget(steps)
            .with_default_location(Location { line: 1, column: 1 })
            .map_err(|error| *error)?;
        Ok(machine)
    }

    /// Runs a module of the library. Returns its objects, and the frame of its global variables.
    pub(crate) fn run_and_freeze_module(
        module: &Arc<Program>,
    ) -> Result<(Vec<Object>, Handle), Error> {
        let machine = Self::new(module.clone(), &[], Budget::default(), &mut ())?;
        let roots = machine.gc_roots();
        Ok((machine.heap.freeze(roots), machine.globals))
    }

    /// The values that the garbage collector must keep.
    fn gc_roots(&self) -> Vec<Value> {
        let module = self.program.module;
        let constants = (0..self.program.constants.len()).map(|index| Handle::new(module, index));
        let own = constants.chain([self.globals, self.me]).map(Value::Object);
        own.chain(self.copies.iter().flat_map(|copies| copies.gc_roots())).collect()
    }

    fn evaluator<'a>(&'a mut self, program: &'a Program, host: &'a mut dyn Host) -> Evaluator<'a> {
        Evaluator {
            program,
            heap: &mut self.heap,
            module: program.module,
            globals: self.globals,
            seed: &mut self.seed,
            handling: Vec::new(),
            output: String::new(),
            me: self.me,
            host,
            copies: self.copies.as_deref_mut(),
            budget: &self.budget,
            counted: self.counted,
            heap_bytes_max: self.budget.heap_bytes_max(self.counted),
            locals: Vec::new(),
            steps: STEPS_MAX,
            depth: 0,
            lines: self.lines.as_mut(),
        }
    }

    /// Calls the program's top-level function `name`, and returns its result.
    ///
    /// # Errors
    ///
    /// If the function raises an error or exceeds a limit. The machine must not be used after that.
    pub fn call(
        &mut self,
        name: &str,
        arguments: Vec<Argument>,
        host: &mut dyn Host,
    ) -> Result<Data, Error> {
        let result = self.try_call(name, arguments, host);
        let result = result.and_then(|(result, steps)| self.settle_budget(steps).map(|()| result));
        self.with_function_location(name, result)
    }

    /// Gives an error without a location that of the first statement of the function `name`.
    fn with_function_location<T>(&self, name: &str, result: Result<T>) -> Result<T, Error> {
        result
            .or_else(|error| Err(error).with_default_location(self.program.location_of(name)))
            .map_err(|error| *error)
    }

    /// Calls the function `name`, and returns its result and the number of steps that it took.
    fn try_call(
        &mut self,
        name: &str,
        arguments: Vec<Argument>,
        host: &mut dyn Host,
    ) -> Result<(Data, u64)> {
        let program = self.program.clone();
        let function = self.global(name)?;
        if let Some(lines) = &mut self.lines {
            lines.clear();
        }
        let me = self.me;
        let mut evaluator = self.evaluator(&program, host);
        let arguments = arguments.into_iter().map(|argument| match argument {
            Argument::Me => Ok(Value::Object(me)),
            Argument::Data(data) => evaluator.import_data(&data),
            Argument::Record(kind, fields) => evaluator.import_record(kind, fields),
            Argument::Nodes(ids) => Ok(evaluator.new_nodes(ids)),
        });
        let arguments: Result<Vec<_>> = arguments.collect();
        let result = arguments.and_then(|arguments| evaluator.call(function, &arguments, &[]));
        let result = evaluator.finish(result)?;
        let result = evaluator.export(result).unwrap_or(Data::None);
        Ok((result, STEPS_MAX - evaluator.steps))
    }

    fn global(&self, name: &str) -> Result<Value> {
        let slot = self.program.global_names().iter().position(|known| same_name(known, name));
        let value = match self.heap.get(self.globals) {
            Object::Frame(slots, _) => slot.and_then(|slot| slots[slot]),
            _ => None,
        };
        Ok(value.ok_or_else(|| Problem::UnknownName { name: name.into() })?)
    }

    /// Computes what to display for the node: the dictionary that `show(me)` returns, or else the
    /// fields listed in `names`. Also returns the steps that this took. It works on a copy with its
    /// own budget, so it does not affect the run.
    pub fn show(&self, names: &[&str], host: &mut dyn Host) -> (Result<Shown, Error>, u64) {
        let mut steps = 0;
        if self.program.defines(SHOW_FUNCTION) {
            let shown = self.on_copy(host, &mut steps, |evaluator| {
                let result =
                    evaluator.call(self.global(SHOW_FUNCTION)?, &[Value::Object(self.me)], &[])?;
                let Some(Object::Dict(dict)) =
                    evaluator.as_object(evaluator.underlying_builtin(result))
                else {
                    return Err(Problem::ShowResult { found: evaluator.class_name(result) }.into());
                };
                let entries: Vec<_> = dict.entries().take(SHOWN_MAX).collect();
                let field = |(name, value)| Ok((evaluator.str(name)?, value));
                entries.into_iter().map(field).collect()
            });
            // If `show` fails and the program calls it itself, it is probably a helper with that
            // name, so fall back to the fields.
            if shown.is_ok() || !self.program.used.iter().any(|name| **name == *SHOW_FUNCTION) {
                return (shown, steps);
            }
        }
        let shown = self.on_copy(host, &mut steps, |_| {
            let Object::Record(_, fields) = self.heap.get(self.me) else { return Ok(Vec::new()) };
            let field = |name: &&str| fields.iter().find(|(known, _)| **known == **name);
            let fields = names.iter().filter_map(field);
            Ok(fields.map(|(name, value)| (name.to_string(), *value)).collect())
        });
        (shown, steps)
    }

    /// Runs `select` on a copy of this machine, and exports the values that it returns. The work,
    /// including the copying, is added to `steps`.
    fn on_copy(
        &self,
        host: &mut dyn Host,
        steps: &mut u64,
        select: impl FnOnce(&mut Evaluator) -> Result<Vec<(String, Value)>>,
    ) -> Result<Shown, Error> {
        let mut copy = Self { counted: self.counted, ..self.copy(Budget::default()) };
        let mut evaluator = copy.evaluator(&self.program, host);
        let selected = select(&mut evaluator);
        let shown = evaluator.finish(selected).map(|fields| {
            let mut data = |value| evaluator.export(value).map_err(|_| evaluator.preview(value));
            fields.into_iter().map(|(name, value)| (name, data(value))).collect()
        });
        *steps +=
            STEPS_MAX - evaluator.steps + self.heap.size_in_bytes() / ALLOCATED_BYTES_PER_STEP;
        shown.with_default_location(self.program.location_of(SHOW_FUNCTION)).map_err(|error| *error)
    }

    /// Finishes a call: charges its steps and allocations to the budget, collects garbage if that
    /// is due, and enforces the memory limits.
    fn settle_budget(&mut self, steps: u64) -> Result<()> {
        self.budget
            .spend(steps + (self.heap.size_in_bytes() - self.counted) / ALLOCATED_BYTES_PER_STEP)?;
        if self.heap.has_cleanup {
            self.refuse_dropped_cleanup()?;
        }
        if self.heap.needs_collection() {
            self.heap.mark_and_sweep(self.gc_roots());
        }
        if self.heap.live_bytes() > LIVE_BYTES_MAX {
            return Err(Problem::TooMuchMemory { megabytes: LIVE_MEGABYTES_MAX }.into());
        }
        self.budget.free(self.counted);
        self.counted = self.heap.size_in_bytes();
        Ok(self.budget.allocate(self.counted)?)
    }

    /// Fails if the last call has dropped a paused generator with cleanup code. `CPython` would run
    /// that code when the last reference disappears, but this interpreter counts no references.
    #[cold]
    fn refuse_dropped_cleanup(&mut self) -> Result<()> {
        self.budget.spend(self.heap.size_in_bytes() / ALLOCATED_BYTES_PER_STEP)?;
        let Some(line) = self.heap.dropped_cleanup(self.gc_roots()) else { return Ok(()) };
        error(Location { line, column: 1 }, unsupported("GeneratorExit"))
    }

    /// Creates an independent copy. From its first call on, its memory is charged to `budget` until
    /// [`Self::release_memory`].
    fn copy(&self, budget: Budget) -> Self {
        Self {
            program: self.program.clone(),
            heap: self.heap.clone(),
            budget,
            counted: 0,
            copies: self.copies.clone(),
            lines: None,
            ..*self
        }
    }

    /// Returns the machine's memory to its budget. Its fields can still be copied afterwards, but
    /// it must not be called.
    pub fn release_memory(&mut self) {
        self.budget.free(std::mem::take(&mut self.counted));
    }

    /// The value of a field of the node.
    fn field(&self, name: &str) -> Option<Value> {
        let Object::Record(_, fields) = self.heap.get(self.me) else { return None };
        fields.iter().find(|(known, _)| same_name(known, name)).map(|&(_, value)| value)
    }

    /// Sets a field of `me` to a number or a string.
    pub fn set_field(&mut self, name: &str, data: &Data) {
        let program = self.program.clone();
        let result = self.evaluator(&program, &mut ()).import_field(name, data);
        debug_assert!(result.is_ok(), "only collections and instances can fail");
    }

    /// The name and Python text of each field of `me`, in the order of their first assignment.
    pub fn fields(&mut self) -> Vec<(String, String)> {
        let Object::Record(_, fields) = self.heap.get(self.me) else { return Vec::new() };
        let fields = fields.clone();
        let program = self.program.clone();
        let mut no_host = ();
        let mut evaluator = self.evaluator(&program, &mut no_host);
        let mut text = |value| evaluator.preview(value);
        fields.into_iter().map(|(name, value)| (name.to_string(), text(value))).collect()
    }

    /// Appends a numeric summary ([`Gauge`]) for each small part of the node's fields.
    pub fn append_gauges(&self, out: &mut Vec<Gauge>) {
        self.heap.append_gauges(Value::Object(self.me), out);
    }

    /// An estimate of the machine's heap size in bytes.
    pub fn size_in_bytes(&self) -> u64 {
        self.heap.size_in_bytes()
    }
}
