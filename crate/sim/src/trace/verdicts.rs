//! The changes of verdicts along a run. They only observe it, so they are not part of the digest.

use crate::{NodeId, SubjectId, Tick};
use serde::Serialize;
use std::collections::BTreeMap;

/// The verdict on a property at a moment. The names are those of the report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Status {
    /// It is not known yet.
    Undecided,
    /// The property holds.
    Held,
    /// It does not.
    Violated,
    /// It demands nothing of this run.
    Vacuous,
    /// What must happen eventually has happened.
    Reached,
    /// The run ended before that.
    Capped,
}

impl Status {
    /// Whether the property is violated, or was not reached.
    pub fn is_failure(self) -> bool {
        matches!(self, Self::Violated | Self::Capped)
    }
}

/// A verdict changes. Before its first event a property is undecided.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct VerdictEvent {
    /// The verdict counts all rows up to this tick.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub t: Tick,
    /// `agreement`, `validity`, `termination`, or a property of the protocol.
    pub property: &'static str,
    /// What it is about; `None` for the whole run.
    pub subject: Option<SubjectId>,
    /// The new verdict.
    pub status: Status,
    /// The nodes that show it, if it is `violated` or `capped`.
    pub nodes: Vec<NodeId>,
}

/// Collects verdicts and keeps their changes, at most one for each subject, property and tick.
#[derive(Debug, Default)]
pub struct VerdictLog(BTreeMap<(Option<SubjectId>, &'static str), Vec<VerdictEvent>>);

impl VerdictLog {
    /// Notes a verdict. The ticks of one subject and property must not decrease.
    pub fn note(
        &mut self,
        t: Tick,
        (property, subject): (&'static str, Option<SubjectId>),
        status: Status,
        nodes: impl FnOnce() -> Vec<NodeId>,
    ) {
        let events = self.0.entry((subject, property)).or_default();
        events.pop_if(|last| last.t == t);
        if events.last().map_or(Status::Undecided, |last| last.status) != status {
            let nodes = if status.is_failure() { nodes() } else { Vec::new() };
            // Most verdicts change once, and a run may have very many subjects.
            events.reserve_exact(usize::from(events.is_empty()));
            events.push(VerdictEvent { t, property, subject, status, nodes });
        }
    }

    /// The nodes that show the failure of a property at `t`, for the first subject where it fails.
    pub fn nodes_at(&self, t: Tick, property: &str) -> Vec<NodeId> {
        let lists = self.0.iter().filter(|(key, _)| key.1 == property);
        let mut current = lists.filter_map(|(_, events)| events.iter().rfind(|it| it.t <= t));
        current.find(|it| it.status.is_failure()).map(|it| it.nodes.clone()).unwrap_or_default()
    }

    /// Adds a log about other subjects.
    pub fn append(&mut self, mut other: Self) {
        self.0.append(&mut other.0);
    }

    /// All changes, by time.
    pub fn into_events(self) -> Vec<VerdictEvent> {
        let mut events: Vec<_> = self.0.into_values().flatten().collect();
        events.sort_by_cached_key(|event| event.t);
        events
    }
}
