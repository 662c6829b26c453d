//! The commands that programs serve, and the conditions on their results: linearizability for a
//! store, and agreement for a log.

pub(crate) mod encoding;
pub(crate) mod history;
pub mod linearizability;
pub(crate) mod log;
pub mod store;
