//! The registry of the protocols that a scenario may name, with the tables that are derived from
//! them.

use crate::Protocol;
use crate::report::{MISSED_ENTRIES, Measure};
use bivouac_scenario::params::{Param, ParamTable};
use bivouac_scenario::python::Python;
use bivouac_sim::trace::EventKind;
use std::fmt;

/// The list of protocols that scenarios may name. Parsing a scenario requires a registry, and each
/// [`Scenario`](crate::Scenario) keeps a reference to it.
///
/// A registry leaks its lists of names, so create it once and keep it in a `static`.
pub struct Registry {
    /// Every protocol, in the order in which they are offered to the user.
    pub protocols: Vec<&'static dyn Protocol>,
    /// The parameters of all protocols.
    pub params: ParamTable,
    /// The names of all kinds of event, by number: those of the engine and of the protocols.
    pub event_names: Vec<&'static str>,
    /// Every algorithm-specific number (measure) that a report may contain, such as the count of
    /// forks.
    pub measures: Vec<Measure>,
}

impl Registry {
    /// Builds the registry from the `main` protocols followed by the `library`. Error messages
    /// suggest only the `main` ones. Without `python`, scenarios that contain Python are rejected.
    ///
    /// # Panics
    ///
    /// If two event kinds have the same number, or if a default is not a valid value of its
    /// parameter's type.
    pub fn new(
        main: &[&'static dyn Protocol],
        library: &[&'static dyn Protocol],
        python: Python,
    ) -> Self {
        let protocols = [main, library].concat();
        Self {
            params: ParamTable::new(
                params(&protocols),
                names(&protocols).leak(),
                names(main),
                python,
            ),
            event_names: event_names(&protocols),
            measures: measures(&protocols),
            protocols,
        }
    }

    /// Returns the protocol called `name`. Panics if there is none, so pass only a value of `alg`
    /// that the scenario parser has accepted.
    pub(crate) fn protocol(&self, name: &str) -> &'static dyn Protocol {
        *self.protocols.iter().find(|protocol| protocol.name() == name).expect("a known name")
    }
}

impl fmt::Debug for Registry {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.debug_list().entries(&self.protocols).finish()
    }
}

/// A registry equals only itself.
impl PartialEq for Registry {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Eq for Registry {}

fn names(protocols: &[&'static dyn Protocol]) -> Vec<&'static str> {
    protocols.iter().map(|protocol| protocol.name()).collect()
}

fn params(protocols: &[&'static dyn Protocol]) -> Vec<Param> {
    let all = merge_declarations(protocols, Protocol::params);
    all.into_iter().map(|(param, algorithms)| Param { algorithms, ..param }).collect()
}

fn measures(protocols: &[&'static dyn Protocol]) -> Vec<Measure> {
    let mut all = merge_declarations(protocols, |protocol| protocol.algorithm().measures.concat());
    all.extend(merge_declarations(protocols, |_| vec![MISSED_ENTRIES]));
    all.into_iter().map(|(measure, algorithms)| Measure { algorithms, ..measure }).collect()
}

fn event_names(protocols: &[&'static dyn Protocol]) -> Vec<&'static str> {
    let protocol_kinds =
        merge_declarations(protocols, |protocol| protocol.algorithm().event_kinds.to_vec());
    let mut names = Vec::new();
    for &(kind, name) in protocol_kinds.iter().map(|(kind, _)| kind).chain(EventKind::EVENT_KINDS) {
        let number = usize::from(kind.0);
        names.resize(names.len().max(number + 1), "");
        assert!(names[number].is_empty(), "{name} has the number of {}", names[number]);
        names[number] = name;
    }
    names
}

/// Collects the items, such as parameters, that `items_of` returns for each protocol. Each distinct
/// item is listed once, with the names of all protocols that declare it.
fn merge_declarations<T: PartialEq>(
    protocols: &[&'static dyn Protocol],
    items_of: impl Fn(&'static dyn Protocol) -> Vec<T>,
) -> Vec<(T, &'static [&'static str])> {
    let mut items: Vec<(T, Vec<&'static str>)> = Vec::new();
    for &protocol in protocols {
        for item in items_of(protocol) {
            match items.iter_mut().find(|(other, _)| *other == item) {
                Some((_, names)) => names.push(protocol.name()),
                None => items.push((item, vec![protocol.name()])),
            }
        }
    }
    items.into_iter().map(|(item, names)| (item, &*names.leak())).collect()
}
