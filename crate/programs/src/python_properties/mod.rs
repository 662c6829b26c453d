//! Properties in Python: the functions `invariant_…` and `eventually_…` of the program, or those that
//! the scenario gives in their place. They run in a machine of their own, with a budget of its own,
//! and get copies of the nodes. So they cannot change the run, and the program cannot reach them.
//! Measures run there, too, and so do `operation` and `apply` for clients.

pub(crate) mod calls;
pub(crate) mod copies;
pub(crate) mod module;
