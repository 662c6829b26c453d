//! The clients that send commands to the nodes.

pub(crate) mod client;
pub(crate) mod log_client;
