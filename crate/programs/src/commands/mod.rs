//! The client commands that Python programs serve, and the checks on their results: linearizability
//! for a key-value store, and agreement for a replicated log.

pub(crate) mod encoding;
pub(crate) mod history;
pub mod linearizability;
pub(crate) mod log;
pub mod store;
