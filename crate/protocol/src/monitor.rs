//! Evaluates the properties of a run. A property has a name and a predicate, and must hold always
//! (safety) or eventually (liveness). A [`Monitor`] is shown each state of the run and records
//! every change of a verdict. It knows no protocol, and cannot change the run.
//!
//! This is the only place where verdicts are made: badges, sweeps, lessons, the checker and the
//! grader all read its results. For a built-in algorithm, the states are replayed from the trace
//! after the run. For a Python program they are shown after each handler, because its properties
//! read the program's variables.

use crate::limit::Limit;
use crate::violation::{RunEnd, Violation};
use bivouac_sim::sorting::sort_by_number;
use bivouac_sim::{SubjectId, Tick};
use serde::{Serialize, Serializer};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

/// The name of a property. A property written in Python is named after its function.
pub type Name = Cow<'static, str>;

/// The verdict on a property at some point of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Verdict {
    /// The property holds.
    Held,
    /// The property is violated. This verdict is final.
    Violated,
    /// The property demands nothing of this run, for example because its premise is false.
    Vacuous,
    /// The verdict is not known yet. It stays open if the run ends with an error, or is stopped by
    /// a technical limit such as the maximum number of messages.
    Open,
}

impl Verdict {
    /// All verdicts.
    pub const ALL: [Self; 4] = [Self::Held, Self::Violated, Self::Vacuous, Self::Open];

    /// The name of the verdict in reports, such as `held`.
    pub fn name(self) -> &'static str {
        ["held", "violated", "vacuous", "open"][self as usize]
    }
}

/// Whether a property is a safety or a liveness property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum PropertyKind {
    /// A safety property, which must hold in every state.
    Always,
    /// A liveness property, which must hold at the [`RunEnd`] of the run.
    Eventually,
}

/// The name, kind and definition of a property, without the predicate that evaluates it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PropertyInfo {
    /// The name of the property, which is unique within a run.
    pub name: Name,
    /// Whether this is a safety or a liveness property.
    pub kind: PropertyKind,
    /// Selects the UI text that defines the property. The name is not enough, because `validity`,
    /// for example, means different things in different problems. It is `python` for a property
    /// written in Python.
    pub definition: &'static str,
}

/// The result of evaluating a property's predicate on one state.
pub enum Finding {
    /// The property holds.
    Held,
    /// The property demands nothing of this state.
    Vacuous,
    /// The result depends on later states.
    Open,
    /// The property does not hold. The predicate describes the violation, and the monitor then adds
    /// the property's name, the tick, and how the run ended.
    Fails(Box<Violation>),
}

impl From<Violation> for Finding {
    fn from(violation: Violation) -> Self {
        Self::Fails(Box::new(violation))
    }
}

/// Evaluates a property on one state. The `bool` is `true` if the run has reached its [`RunEnd`].
type Predicate<S> = Box<dyn Fn(&S, bool) -> Finding>;

/// A property of runs whose states have the type `S`.
pub struct Property<S> {
    info: PropertyInfo,
    predicate: Predicate<S>,
}

impl<S> Property<S> {
    /// A safety property: it is violated as soon as `predicate` fails for a state. See
    /// [`PropertyInfo`] for `name` and `definition`.
    pub fn always(
        name: impl Into<Name>,
        definition: &'static str,
        predicate: impl Fn(&S, bool) -> Finding + 'static,
    ) -> Self {
        let info = PropertyInfo { name: name.into(), kind: PropertyKind::Always, definition };
        Self { info, predicate: Box::new(predicate) }
    }

    /// A liveness property: it is violated only if `predicate` fails at the [`RunEnd`] of the run.
    pub fn eventually(
        name: impl Into<Name>,
        definition: &'static str,
        predicate: impl Fn(&S, bool) -> Finding + 'static,
    ) -> Self {
        let info = PropertyInfo { name: name.into(), kind: PropertyKind::Eventually, definition };
        Self { info, predicate: Box::new(predicate) }
    }
}

/// Returns the name, kind and definition of each property, without the function that evaluates it.
pub fn property_infos<S>(properties: Vec<Property<S>>) -> Vec<PropertyInfo> {
    properties.into_iter().map(|property| property.info).collect()
}

/// A change of a property's verdict during a run. Until its first change, a property has the
/// verdict `open`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct VerdictEvent {
    /// The tick of the change. The verdict takes all events up to this tick into account.
    pub tick: Tick,
    /// The name of the property.
    #[cfg_attr(feature = "types", ts(type = "string"))]
    pub property: Name,
    /// The subject, such as a payment, that the verdict is about, or `None` for the whole run.
    pub subject: Option<SubjectId>,
    /// The new verdict.
    pub verdict: Verdict,
    /// The details of the violation, if the new verdict is `violated`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub violation: Option<Box<Violation>>,
}

/// The verdict on each property of a run, in the order in which the properties are declared.
/// Serialized as a JSON object from name to verdict.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdicts(pub Vec<(Name, Verdict)>);

impl Verdicts {
    /// The verdict on the property `name`, or `None` if the run has no such property.
    pub fn get(&self, name: &str) -> Option<Verdict> {
        self.0.iter().find(|(known, _)| known == name).map(|&(_, verdict)| verdict)
    }
}

impl std::ops::Index<&str> for Verdicts {
    type Output = Verdict;

    fn index(&self, name: &str) -> &Verdict {
        let found = self.0.iter().find(|(known, _)| known == name);
        &found.unwrap_or_else(|| panic!("{name} is not among {self:?}")).1
    }
}

impl Serialize for Verdicts {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_map(self.0.iter().map(|(name, verdict)| (name, verdict)))
    }
}

/// The result of monitoring a run: the verdicts, their history, and any error.
#[derive(Clone, Debug, Default)]
pub struct Judgement {
    /// The latest verdict on each property.
    pub verdicts: Verdicts,
    /// Each change of a verdict, in chronological order. At one tick, a property changes at most
    /// once for the whole run and once for each item, such as a payment, that is judged separately.
    pub events: Vec<VerdictEvent>,
    /// The latest verdicts on each item that is judged separately, such as a payment, keyed by its
    /// id.
    pub subjects: BTreeMap<SubjectId, Verdicts>,
    /// Whether all liveness properties are met.
    pub terminated: bool,
    /// The error that the nodes' Python program raised or, if it raised none, the error that a
    /// property written in Python raised.
    pub error: Option<Violation>,
    /// The limit that ended the run, for protocols that only find this out while judging the run.
    pub limit: Option<Limit>,
}

impl Judgement {
    /// The violations of the run's properties, the earliest first.
    pub fn violations(&self) -> impl Iterator<Item = &Violation> {
        let whole_run_events = self.events.iter().filter(|event| event.subject.is_none());
        whole_run_events.filter_map(|event| event.violation.as_deref())
    }

    /// The failure that the checker reports: the first safety violation, or else an error, or else
    /// the first liveness violation.
    pub fn failure(&self) -> Option<&Violation> {
        let safety_violation = self.violations().find(|it| !it.is_liveness());
        safety_violation.or(self.error.as_ref()).or_else(|| self.violations().next())
    }

    /// Merges in `other`, the judgement on further properties of the same run.
    #[must_use]
    pub fn merged_with(mut self, other: Self) -> Self {
        self.verdicts.0.extend(other.verdicts.0);
        self.terminated &= other.terminated;
        self.events.extend(other.events);
        sort_by_number(&mut self.events, |event| event.tick);
        self
    }

    /// Adds the judgements on individual subjects, such as payments. They do not affect the
    /// verdicts on the run as a whole.
    #[must_use]
    pub fn with_subjects(mut self, parts: Vec<(SubjectId, Self)>) -> Self {
        for (id, part) in parts {
            let about = |event| VerdictEvent { subject: Some(id), ..event };
            self.events.extend(part.events.into_iter().map(about));
            self.subjects.entry(id).or_default().0.extend(part.verdicts.0);
        }
        sort_by_number(&mut self.events, |event| event.tick);
        self
    }

    /// Combines the judgements on individual items (`parts`), such as payments, into one on the
    /// whole run. Each property gets its worst verdict among the items: violated, then open, held,
    /// vacuous.
    pub fn of_all(properties: Vec<PropertyInfo>, parts: Vec<(SubjectId, Self)>) -> Self {
        let open = properties.into_iter().map(|property| (property.name, Verdict::Open));
        let terminated = parts.iter().all(|(_, part)| part.terminated);
        let mut all = Self { verdicts: Verdicts(open.collect()), terminated, ..Self::default() };
        for index in 0..all.verdicts.0.len() {
            all.record_worst_verdicts(index, &parts);
        }
        all.with_subjects(parts)
    }

    /// Records how the verdict on the property at `index` changes over time for the whole run. At
    /// each moment it is the worst verdict among the individual items in `parts`, such as payments.
    fn record_worst_verdicts(&mut self, index: usize, parts: &[(SubjectId, Self)]) {
        const WORST_FIRST: [Verdict; 3] = [Verdict::Violated, Verdict::Open, Verdict::Held];
        if parts.is_empty() {
            return self.set_verdict(0, index, Verdict::Vacuous, None);
        }
        let name = &self.verdicts.0[index].0;
        let mut events = Vec::new();
        for (part, (_, judgement)) in parts.iter().enumerate() {
            let property_events = judgement.events.iter().filter(|event| event.property == *name);
            events.extend(property_events.map(|event| (part, event)));
        }
        sort_by_number(&mut events, |(_, event)| event.tick);

        // Track the current verdict on each item, such as a payment, and how many items have each
        // verdict.
        let mut current = vec![Verdict::Open; parts.len()];
        let mut counts = [0; Verdict::ALL.len()];
        counts[Verdict::Open as usize] = parts.len();
        for (part, event) in events {
            counts[current[part] as usize] -= 1;
            counts[event.verdict as usize] += 1;
            current[part] = event.verdict;
            let worst = WORST_FIRST.into_iter().find(|&verdict| counts[verdict as usize] > 0);
            let worst = worst.unwrap_or(Verdict::Vacuous);
            let mut violation = event.violation.clone();
            if let Some(violation) = &mut violation {
                violation.item = Some(part as u32 + 1);
            }
            self.set_verdict(event.tick, index, worst, violation);
        }
    }

    /// Changes the verdict on `name` from held to open, because the run ended at `tick`, too early
    /// to be sure.
    pub fn leave_open(&mut self, name: &str, tick: Tick) {
        let has_held = |(known, verdict): &(Name, _)| known == name && *verdict == Verdict::Held;
        if let Some(index) = self.verdicts.0.iter().position(has_held) {
            self.set_verdict(tick, index, Verdict::Open, None);
        }
    }

    /// Records that the program failed with `error`. Earlier violations remain, and all other
    /// verdicts become open.
    pub fn record_program_error(&mut self, error: Violation) {
        let tick = self.events.last().map_or(error.tick, |last| last.tick.max(error.tick));
        for index in 0..self.verdicts.0.len() {
            if self.verdicts.0[index].1 != Verdict::Violated {
                self.set_verdict(tick, index, Verdict::Open, None);
            }
        }
        self.error = Some(error);
        self.terminated = false;
    }

    /// Sets the verdict of the property at `index`. An earlier change at the same `tick` is
    /// replaced.
    fn set_verdict(
        &mut self,
        tick: Tick,
        index: usize,
        verdict: Verdict,
        violation: Option<Box<Violation>>,
    ) {
        let (property, current) = &mut self.verdicts.0[index];
        let mut before = std::mem::replace(current, verdict);
        if before == verdict {
            return;
        }
        let is_same_property =
            |event: &VerdictEvent| event.property == *property && event.subject.is_none();
        if let Some(last) = self.events.iter().rposition(is_same_property)
            && self.events[last].tick == tick
        {
            self.events.remove(last);
            before = self
                .events
                .iter()
                .rfind(|it| is_same_property(it))
                .map_or(Verdict::Open, |it| it.verdict);
        }
        if before != verdict {
            let property = property.clone();
            self.events.push(VerdictEvent { tick, property, subject: None, verdict, violation });
        }
    }
}

/// Judges the states of one run, in the order of time.
pub struct Monitor<S> {
    properties: Vec<Property<S>>,
    /// The verdicts and their history so far.
    pub judgement: Judgement,
}

impl<S> Monitor<S> {
    /// A monitor that has seen no state. All verdicts are open.
    pub fn new(properties: Vec<Property<S>>) -> Self {
        let open = properties.iter().map(|it| (it.info.name.clone(), Verdict::Open));
        let judgement = Judgement { verdicts: Verdicts(open.collect()), ..Judgement::default() };
        Self { properties, judgement }
    }

    /// Evaluates all properties on the `state` at `tick`. Pass `end` only with the last state, and
    /// only if the run reached a `RunEnd`. Liveness properties can be violated only then.
    pub fn observe(&mut self, tick: Tick, state: &S, end: Option<RunEnd>) {
        for (index, Property { info, predicate }) in self.properties.iter().enumerate() {
            if self.judgement.verdicts.0[index].1 == Verdict::Violated {
                continue;
            }
            let (verdict, violation) = match predicate(state, end.is_some()) {
                Finding::Held => (Verdict::Held, None),
                Finding::Vacuous => (Verdict::Vacuous, None),
                Finding::Fails(mut violation)
                    if info.kind == PropertyKind::Always || end.is_some() =>
                {
                    violation.property.clone_from(&info.name);
                    violation.tick = tick;
                    violation.end = end.filter(|_| info.kind == PropertyKind::Eventually);
                    (Verdict::Violated, Some(violation))
                }
                Finding::Fails(_) | Finding::Open => (Verdict::Open, None),
            };
            self.judgement.set_verdict(tick, index, verdict, violation);
        }
        let is_met = |verdict| matches!(verdict, Verdict::Held | Verdict::Vacuous);
        let terminated = self.verdicts(PropertyKind::Eventually).all(is_met);
        self.judgement.terminated = terminated;
    }

    /// The verdicts so far on the properties of one kind.
    pub fn verdicts(&self, kind: PropertyKind) -> impl Iterator<Item = Verdict> {
        let all = self.properties.iter().zip(&self.judgement.verdicts.0);
        all.filter(move |(property, _)| property.info.kind == kind).map(|(_, it)| it.1)
    }
}

impl<S> fmt::Debug for Monitor<S> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.judgement.fmt(f)
    }
}
