//! The family of votes: each node has an input, and the nodes vote on their values in rounds.

pub mod ben_or;
pub mod majority;
pub mod neighbours;
