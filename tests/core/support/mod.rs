//! What several tests need.

pub(crate) mod command;
pub(crate) mod folder;
pub(crate) mod fuzzed;
pub(crate) mod level;
pub(crate) mod program;
pub(crate) mod repository;
pub(crate) mod reworded;
pub(crate) mod scenarios;
pub(crate) mod search;
pub(crate) mod statistics;
pub(crate) mod sweeps;
pub(crate) mod texts;
pub(crate) mod world;
pub(crate) mod written;
