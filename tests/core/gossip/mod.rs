//! The tests of gossip.

mod listed_ids;
mod reference_results;
