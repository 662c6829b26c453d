//! The one judge of a run. A [`Monitor`] has the list of its properties, is shown each state, and
//! notes each change of a verdict. It knows no protocol, and it cannot change the run.

use crate::limit::Limit;
use crate::violation::{RunEnd, Violation};
use bivouac_sim::{SubjectId, Tick};
use serde::{Serialize, Serializer};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

/// The name of a property. One in Python has the name of its function.
pub type Name = Cow<'static, str>;

/// What is known about a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Verdict {
    /// It holds.
    Held,
    /// It does not. This verdict never changes again.
    Violated,
    /// It demands nothing of this run.
    Vacuous,
    /// It is not known yet. A run that ends at a mere limit, or with an error, leaves it so.
    Open,
}

impl Verdict {
    /// All verdicts.
    pub const ALL: [Self; 4] = [Self::Held, Self::Violated, Self::Vacuous, Self::Open];

    /// Its word in reports.
    pub fn name(self) -> &'static str {
        ["held", "violated", "vacuous", "open"][self as usize]
    }
}

/// When a property must hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum PropertyKind {
    /// At each moment: safety.
    Always,
    /// At the [`RunEnd`] of the run: liveness.
    Eventually,
}

/// A property without its predicate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PropertyInfo {
    /// No other property of the run has it.
    pub name: Name,
    /// When it must hold.
    pub kind: PropertyKind,
    /// The code of the sentence that defines it, because problems differ in what is valid. It is
    /// `python` for a function in Python.
    pub definition: &'static str,
}

/// What a predicate says about one state.
pub enum Finding {
    /// The property holds.
    Held,
    /// The property demands nothing of this state.
    Vacuous,
    /// Only a later state can tell.
    Open,
    /// The property does not hold. The monitor fills in the property, the tick and the end.
    Fails(Box<Violation>),
}

impl From<Violation> for Finding {
    fn from(violation: Violation) -> Self {
        Self::Fails(Box::new(violation))
    }
}

/// Judges a state. The flag says whether the run has come to its [`RunEnd`].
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

/// These properties without their predicates.
pub fn listed<S>(properties: Vec<Property<S>>) -> Vec<PropertyInfo> {
    properties.into_iter().map(|property| property.info).collect()
}

/// A verdict changes. Before its first event a property is open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct VerdictEvent {
    /// The verdict counts all events up to this tick.
    pub tick: Tick,
    /// The name of the property.
    #[cfg_attr(feature = "types", ts(type = "string"))]
    pub property: Name,
    /// The subject that it is about, such as a payment; `None` for the whole run.
    pub subject: Option<SubjectId>,
    /// The new verdict.
    pub verdict: Verdict,
    /// The nodes and the reason, if it is `violated`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub violation: Option<Box<Violation>>,
}

/// The verdict on each property of a run, in the order of its list. As JSON it is an object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdicts(pub Vec<(Name, Verdict)>);

impl Verdicts {
    /// `None` if the run has no such property.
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

/// All that the monitor has found in a run.
#[derive(Clone, Debug, Default)]
pub struct Judgement {
    /// The last verdicts.
    pub verdicts: Verdicts,
    /// Each change of a verdict, by time. A property has at most one for each subject and tick.
    pub events: Vec<VerdictEvent>,
    /// The last verdicts on each subject.
    pub subjects: BTreeMap<SubjectId, Verdicts>,
    /// Whether all liveness properties are met.
    pub terminated: bool,
    /// The error of the program or, if it has none, of a property in Python.
    pub error: Option<Violation>,
    /// The limit that ended the run, where the protocol learns that only while it judges.
    pub limit: Option<Limit>,
}

impl Judgement {
    /// The violations of the run's properties, the earliest first.
    pub fn violations(&self) -> impl Iterator<Item = &Violation> {
        let of_run = self.events.iter().filter(|event| event.subject.is_none());
        of_run.filter_map(|event| event.violation.as_deref())
    }

    /// What a checker reports: a violation of safety, or else an error, or else one of liveness.
    pub fn failure(&self) -> Option<&Violation> {
        let of_safety = self.violations().find(|it| !it.is_liveness());
        of_safety.or(self.error.as_ref()).or_else(|| self.violations().next())
    }

    /// Adds the judgement on further properties of the same run.
    #[must_use]
    pub fn and(mut self, other: Self) -> Self {
        self.verdicts.0.extend(other.verdicts.0);
        self.terminated &= other.terminated;
        self.events.extend(other.events);
        self.events.sort_by_key(|event| event.tick);
        self
    }

    /// Adds the judgements on some subjects. They are no verdicts on the run.
    #[must_use]
    pub fn with_subjects(mut self, parts: Vec<(SubjectId, Self)>) -> Self {
        for (id, part) in parts {
            let about = |event| VerdictEvent { subject: Some(id), ..event };
            self.events.extend(part.events.into_iter().map(about));
            self.subjects.entry(id).or_default().0.extend(part.verdicts.0);
        }
        self.events.sort_by_key(|event| event.tick);
        self
    }

    /// The judgement on a run whose properties must hold for each subject. A property gets its
    /// worst verdict among the subjects in `parts`. From worst to best: violated, open, held,
    /// vacuous.
    pub fn of_all(properties: Vec<PropertyInfo>, parts: Vec<(SubjectId, Self)>) -> Self {
        let open = properties.into_iter().map(|property| (property.name, Verdict::Open));
        let terminated = parts.iter().all(|(_, part)| part.terminated);
        let mut all = Self { verdicts: Verdicts(open.collect()), terminated, ..Self::default() };
        for index in 0..all.verdicts.0.len() {
            all.note_worst(index, &parts);
        }
        all.with_subjects(parts)
    }

    /// Notes, for the property at `index`, each change of the worst verdict among `parts`.
    fn note_worst(&mut self, index: usize, parts: &[(SubjectId, Self)]) {
        const WORST_FIRST: [Verdict; 3] = [Verdict::Violated, Verdict::Open, Verdict::Held];
        if parts.is_empty() {
            return self.note(0, index, Verdict::Vacuous, None);
        }
        let name = &self.verdicts.0[index].0;
        let mut events = Vec::new();
        for (part, (_, judgement)) in parts.iter().enumerate() {
            let own = judgement.events.iter().filter(|event| event.property == *name);
            events.extend(own.map(|event| (part, event)));
        }
        events.sort_by_key(|(_, event)| event.tick);

        // The verdict of each part, and how many parts have each verdict.
        let mut current = vec![Verdict::Open; parts.len()];
        let mut counts = [0; Verdict::ALL.len()];
        counts[Verdict::Open as usize] = parts.len();
        for (part, event) in events {
            counts[current[part] as usize] -= 1;
            counts[event.verdict as usize] += 1;
            current[part] = event.verdict;
            let worst = WORST_FIRST.into_iter().find(|&verdict| counts[verdict as usize] > 0);
            let worst = worst.unwrap_or(Verdict::Vacuous);
            self.note(event.tick, index, worst, event.violation.clone());
        }
    }

    /// The run has ended at `tick`, too early to say that the property `name` holds.
    pub fn leave_open(&mut self, name: &str, tick: Tick) {
        let has_held = |(known, verdict): &(Name, _)| known == name && *verdict == Verdict::Held;
        if let Some(index) = self.verdicts.0.iter().position(has_held) {
            self.note(tick, index, Verdict::Open, None);
        }
    }

    /// The program has failed. What was violated before that counts, and all else is unknown.
    pub fn abandon(&mut self, error: Violation) {
        let tick = self.events.last().map_or(error.tick, |last| last.tick.max(error.tick));
        for index in 0..self.verdicts.0.len() {
            if self.verdicts.0[index].1 != Verdict::Violated {
                self.note(tick, index, Verdict::Open, None);
            }
        }
        self.error = Some(error);
        self.terminated = false;
    }

    /// Sets the verdict of the property at `index`. An earlier change at the same `tick` is
    /// replaced.
    fn note(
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
        let is_own = |event: &VerdictEvent| event.property == *property && event.subject.is_none();
        if let Some(last) = self.events.iter().rposition(is_own)
            && self.events[last].tick == tick
        {
            self.events.remove(last);
            before =
                self.events.iter().rfind(|it| is_own(it)).map_or(Verdict::Open, |it| it.verdict);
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
    /// What it has found so far.
    pub judgement: Judgement,
}

impl<S> Monitor<S> {
    /// A monitor that has seen no state. All verdicts are open.
    pub fn new(properties: Vec<Property<S>>) -> Self {
        let open = properties.iter().map(|it| (it.info.name.clone(), Verdict::Open));
        let judgement = Judgement { verdicts: Verdicts(open.collect()), ..Judgement::default() };
        Self { properties, judgement }
    }

    /// Judges the state at a tick. `end` is `Some` only for the last state, and only if the run
    /// came to a `RunEnd`, not to a limit of time or messages.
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
            self.judgement.note(tick, index, verdict, violation);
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
