//! The tests of the text of a scenario, and of links.

mod decimal_commas;
mod edge_lists;
mod formats;
mod hostile_links;
mod round_trips;
mod stored_links;
mod syntax;
mod typed_numbers;
