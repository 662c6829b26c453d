//! The interface through which a running program reaches the outside: the methods of `me`,
//! randomness and printing.

use crate::data::{Arguments, Data};
use crate::error::{Problem, unsupported};
use crate::machine::FieldCopy;
use std::rc::Rc;

/// Provides the functions of `me`, such as `me.send(1, "a")`.
pub trait Host {
    /// The names of the methods of `me`.
    fn method_names(&self) -> &'static [&'static str] {
        &[]
    }

    /// Calls `method`, which is one of [`Self::method_names`].
    ///
    /// # Errors
    ///
    /// If the arguments are invalid.
    fn call(&mut self, method: &str, _arguments: Arguments) -> Result<Data, Problem> {
        Err(Problem::UnknownName { name: method.into() })
    }

    /// Whether `method` only compares its arguments. If so, it gets the built-in value inside an
    /// instance, such as `'a'` for a member of a `StrEnum`. [`Self::set`] always gets such values.
    fn only_compares_arguments(&self, _method: &str) -> bool {
        false
    }

    /// Whether a program may only read this field of `me`.
    fn is_read_only(&self, _field: &str) -> bool {
        false
    }

    /// Whether [`Self::set`] is called when this field of `me` gets a value.
    fn watches_field(&self, _field: &str) -> bool {
        false
    }

    /// Called when the program assigns `value` to a field of `me` that the host watches.
    ///
    /// # Errors
    ///
    /// If the value is not allowed for that field.
    fn set(&mut self, _field: &str, _value: &Data) -> Result<(), Problem> {
        Ok(())
    }

    /// Supplies a field of the node with the id `node` to a property. As long as the field is
    /// unchanged, the host should return the same `Rc`.
    ///
    /// # Errors
    ///
    /// If the host cannot provide the field.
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

    /// Called when the program prints `text`.
    ///
    /// # Errors
    ///
    /// If the memory budget has no room for the text.
    fn print(&mut self, _text: &str) -> Result<(), Problem> {
        Ok(())
    }
}

/// The unit type is a host without methods or randomness, which discards printed text.
impl Host for () {}
