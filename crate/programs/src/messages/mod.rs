//! The messages that programs send, and their signatures.

pub(crate) mod fault_text;
pub(crate) mod fields;
pub(crate) mod message;
pub(crate) mod signatures;
