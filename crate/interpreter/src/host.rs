//! What a program can ask of its node.

use crate::data::{Arguments, Data};
use crate::error::{Problem, unsupported};
use crate::machine::FieldCopy;
use std::rc::Rc;

/// Provides the functions of `me`, such as `me.send(1, "a")`.
pub trait Host {
    /// The names of the methods of `me`.
    fn methods(&self) -> &'static [&'static str] {
        &[]
    }

    /// Calls one of [`Self::methods`].
    ///
    /// # Errors
    /// What is wrong with the arguments.
    fn call(&mut self, method: &str, _arguments: Arguments) -> Result<Data, Problem> {
        Err(Problem::UnknownName { name: method.into() })
    }

    /// Whether a method only compares its arguments. Then it gets the built-in value inside an
    /// instance: `'a'` for a member of a `StrEnum`. So does [`Self::set`].
    fn compares(&self, _method: &str) -> bool {
        false
    }

    /// Whether a program may only read this field of `me`.
    fn is_read_only(&self, _field: &str) -> bool {
        false
    }

    /// Whether [`Self::set`] is called when this field of `me` gets a value.
    fn watches(&self, _field: &str) -> bool {
        false
    }

    /// A watched field gets a value.
    ///
    /// # Errors
    /// What is wrong with the value.
    fn set(&mut self, _field: &str, _value: &Data) -> Result<(), Problem> {
        Ok(())
    }

    /// The program has looked for a field that a record of the type `record` does not have.
    fn misses_field(&mut self, _record: &str, _field: &str) {}

    /// The program has seen all fields of a record of the type `record`, as `vars` and `str` do.
    fn lists_fields(&mut self, _record: &str) {}

    /// A field of the node with the id `node`, for a property. While the field is unchanged, the
    /// host should give the same `Rc`.
    ///
    /// # Errors
    /// The host cannot tell.
    fn field(&mut self, _node: usize, _name: &str) -> Result<Rc<FieldCopy>, Problem> {
        Err(unsupported("nodes"))
    }

    /// 64 random bits for the module `random`.
    ///
    /// # Errors
    /// The host has no random numbers.
    fn random(&mut self) -> Result<u64, Problem> {
        Err(unsupported("random"))
    }

    /// The program prints a string.
    ///
    /// # Errors
    /// There is no memory for it.
    fn print(&mut self, _text: &str) -> Result<(), Problem> {
        Ok(())
    }
}

/// A host that offers nothing.
impl Host for () {}
