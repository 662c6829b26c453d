//! The list of protocols. To add one, declare its module here and put it into the list. Those
//! in Python need no entry: the build finds their folders.

pub mod benor;
pub mod consistency;
pub mod gossip;
pub mod lottery;
pub mod majority;
pub mod neighbours;
pub mod om;
pub mod program;

use crate::protocol::Protocol;
use std::sync::LazyLock;

/// Every protocol, in the order in which people choose between them.
pub(crate) static PROTOCOLS: LazyLock<Vec<&dyn Protocol>> = LazyLock::new(|| {
    let library = program::LIBRARY.iter().map(|protocol| protocol as &dyn Protocol);
    BUILT_IN.iter().copied().chain(library).collect()
});

static BUILT_IN: &[&dyn Protocol] = &[
    &om::OralMessages,
    &majority::MAJORITY,
    &neighbours::NEIGHBOURS,
    &consistency::Consistency,
    &benor::BenOr,
    &program::OWN_PROGRAM,
    &gossip::Gossip,
    &lottery::Lottery,
];

/// What the protocols declare: each item once, with the names of the protocols that declare it.
pub(crate) fn declared<T: PartialEq>(
    of: impl Fn(&dyn Protocol) -> Vec<T>,
) -> Vec<(T, &'static [&'static str])> {
    let mut items: Vec<(T, Vec<&'static str>)> = Vec::new();
    for protocol in PROTOCOLS.iter() {
        for item in of(*protocol) {
            match items.iter_mut().find(|(other, _)| *other == item) {
                Some((_, names)) => names.push(protocol.name()),
                None => items.push((item, vec![protocol.name()])),
            }
        }
    }
    items.into_iter().map(|(item, names)| (item, &*names.leak())).collect()
}
