//! Judges a run by the properties of its problem, and by those in Python.

pub(crate) mod custom_object;
pub(crate) mod judge;
pub(crate) mod problems;
