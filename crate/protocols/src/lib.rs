//! The list of protocols. To add one, declare its module here and put it into the list. Those
//! in Python need no entry: the build finds their folders.

pub mod ben_or;
pub mod gossip;
pub mod lottery;
pub mod majority;
pub mod neighbours;
pub mod om;
pub mod payments;
pub mod program;

pub mod encode;
pub mod ledger;
pub mod preview;
pub mod protocol;

use crate::protocol::Protocol;
use crate::protocol::report::{Measure, measure};
use bivouac_scenario::params::{Param, ParamTable};
use bivouac_sim::trace::EventKind;
use std::sync::LazyLock;

/// Every protocol, in the order in which people choose between them.
pub static PROTOCOLS: LazyLock<Vec<&dyn Protocol>> = LazyLock::new(|| {
    let library = program::LIBRARY.iter().map(|protocol| protocol as &dyn Protocol);
    BUILT_IN.iter().copied().chain(library).collect()
});

static BUILT_IN: &[&dyn Protocol] = &[
    &om::OralMessages,
    &majority::MAJORITY,
    &neighbours::NEIGHBOURS,
    &ben_or::BenOr,
    &program::OWN_PROGRAM,
    &payments::Gossip,
    &payments::Lottery,
];

/// What the protocols declare: each item once, with the names of the protocols that declare it.
pub(crate) fn declared<T: PartialEq>(
    of: impl Fn(&'static dyn Protocol) -> Vec<T>,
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

/// The protocol with a name that the table of parameters has accepted.
pub(crate) fn named(name: &str) -> &'static dyn Protocol {
    *PROTOCOLS.iter().find(|protocol| protocol.name() == name).expect("a known name")
}

/// The parameters of all protocols.
pub static PARAMS: LazyLock<ParamTable> = LazyLock::new(|| {
    let own = declared(Protocol::params).into_iter();
    let own = own.map(|(param, algorithms)| Param { algorithms, ..param }).collect();
    let names =
        |list: &[&'static dyn Protocol]| list.iter().map(|it| it.name()).collect::<Vec<_>>();
    ParamTable::new(own, names(&PROTOCOLS).leak(), names(BUILT_IN))
});

/// The names of all kinds of event, by number: those of the engine and of the protocols.
pub static EVENT_NAMES: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let own = declared(|protocol| protocol.algorithm().event_kinds.to_vec());
    let mut names = Vec::new();
    for &(kind, name) in own.iter().map(|(kind, _)| kind).chain(EventKind::EVENT_KINDS) {
        let number = usize::from(kind.0);
        names.resize(names.len().max(number + 1), "");
        assert!(names[number].is_empty(), "{name} has the number of {}", names[number]);
        names[number] = name;
    }
    names
});

/// The measure that every algorithm has.
const MISSED_ENTRIES: Measure = measure("missed_entries", "entries");

/// Every measure that a report may have.
pub static MEASURES: LazyLock<Vec<Measure>> = LazyLock::new(|| {
    let mut all = declared(|protocol| protocol.algorithm().measures.concat());
    all.extend(declared(|_| vec![MISSED_ENTRIES]));
    all.into_iter().map(|(measure, algorithms)| Measure { algorithms, ..measure }).collect()
});

/// The major version of Bivouac. From 1.0 on, results change only together with it.
pub const MAJOR_VERSION: u32 = match u32::from_str_radix(env!("CARGO_PKG_VERSION_MAJOR"), 10) {
    Ok(version) => version,
    Err(_) => panic!("Cargo's versions are numbers"),
};
