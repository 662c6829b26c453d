//! The standard library, which is written in Python.
//!
//! A module is parsed and run once per process, when it is first needed. Its objects are then
//! frozen and shared by all machines. An import therefore costs a machine no steps or memory, and a
//! module must keep any mutable state in `_storage()`. Names that begin with `_` are private to the
//! library.

use crate::ast::Program;
use crate::error::{Problem, Result};
use crate::heap::{Handle, Object};
use crate::machine::Machine;
use crate::value::Value;
use std::sync::{Arc, OnceLock};

macro_rules! sources {
    ($($name:literal)+) => { &[$(($name, include_str!(concat!("library/", $name, ".py")))),+] };
}

const SOURCES: &[(&str, &str)] = sources! {
    "builtins" "collections" "abc" "bisect" "bivouac" "collections.abc" "copy" "dataclasses" "enum"
    "functools" "hashlib" "heapq" "hmac" "itertools" "json" "logging" "math" "operator" "queue"
    "random" "secrets" "statistics" "string" "sys" "time" "types" "typing" "uuid"
};

// A handle has six bits for its module, and the user's program takes one of those 64 numbers.
const _: () = assert!(SOURCES.len() < 64);

static PROGRAMS: [OnceLock<Arc<Program>>; SOURCES.len()] = [const { OnceLock::new() }; _];
static OBJECTS: [OnceLock<(Vec<Object>, Handle)>; SOURCES.len()] = [const { OnceLock::new() }; _];

/// The user's program, or a module of the library.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Module(pub(crate) u8);

impl Module {
    pub(crate) const MAIN: Self = Self(0);
    pub(crate) const BUILTINS: Self = Self(1);
    pub(crate) const COLLECTIONS: Self = Self(2);
    pub(crate) const BIVOUAC: Self = Self(5);

    /// The module that `import name` means.
    pub(crate) fn from_name(name: &str) -> Result<Self> {
        let mut names: Vec<_> = SOURCES[1..].iter().map(|source| source.0).collect();
        if let Some(index) = names.iter().position(|&known| known == name) {
            return Ok(Self(index as u8 + 2));
        }
        names.sort_unstable();
        Err(Problem::UnknownModule { name: name.into(), known: names.join(", ") }.into())
    }

    fn index(self) -> usize {
        usize::from(self.0) - 1
    }

    pub(crate) fn name(self) -> &'static str {
        SOURCES[self.index()].0
    }

    pub(crate) fn program(self) -> &'static Arc<Program> {
        PROGRAMS[self.index()].get_or_init(|| {
            Program::parse_module(SOURCES[self.index()].1, self)
                .expect("the library is valid")
                .into()
        })
    }

    /// The module's frozen objects, and the frame of its global variables. The first call runs the
    /// module.
    pub(crate) fn frozen_objects(self) -> &'static (Vec<Object>, Handle) {
        OBJECTS[self.index()].get_or_init(|| {
            Machine::run_and_freeze_module(self.program()).expect("the library is valid")
        })
    }

    pub(crate) fn public_names(self) -> impl Iterator<Item = &'static Arc<str>> {
        self.program().global_names().iter().filter(|name| !is_private(name))
    }

    pub(crate) fn slot(self, name: &str) -> Option<usize> {
        self.program().global_names().iter().position(|known| **known == *name)
    }

    /// The slot of the global variable `name`, for an import by the module `importer`. Fails if
    /// there is no such variable, or if the user's program asks for a private one.
    pub(crate) fn exported_slot(self, name: &str, importer: Self) -> Result<usize> {
        let slot = self.slot(name).filter(|_| importer != Self::MAIN || !is_private(name));
        slot.ok_or_else(|| {
            let mut known: Vec<&str> = self.public_names().map(|name| &**name).collect();
            known.sort_unstable();
            let module = self.name();
            let name = name.into();
            let known = known.join(", ");
            Problem::UnknownExport { module, name, known }.into()
        })
    }

    pub(crate) fn value(self, slot: usize) -> Value {
        let (objects, globals) = self.frozen_objects();
        let Object::Frame(slots, _) = &objects[globals.index()] else {
            unreachable!("variables are in frames")
        };
        slots[slot].expect("a module assigns all its variables")
    }
}

pub(crate) fn is_private(name: &str) -> bool {
    name.starts_with('_') && !name.ends_with("__")
}

/// A definition of `builtins.py` that the evaluator relies on.
pub(crate) fn builtin_definition(name: &str) -> Value {
    Module::BUILTINS.value(Module::BUILTINS.slot(name).expect(name))
}
