//! The family of generals: node 0 is a commander, whose order the others must agree on.

pub mod om;
