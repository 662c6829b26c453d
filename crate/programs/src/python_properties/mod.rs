//! Properties written in Python: the program's functions `invariant_…` and `eventually_…`, or those
//! that the scenario supplies instead. This module also calls the functions `measure_…`, and
//! `operation` and `apply`, which specify custom clients.
//!
//! They run in a separate interpreter with its own budget, so they cannot change the run and the
//! program cannot reach them. They receive the nodes as empty records, and a field is copied when
//! it is first read (`copies.rs`). Results are cached, and invalidated when a field that the
//! property read changes (`calls.rs`).

pub(crate) mod calls;
pub(crate) mod copies;
pub(crate) mod module;
