//! Guides the random search towards rare behaviour. It records the kinds of step that the runs of a
//! series have taken, and lets later runs fork from the rare ones (Go-Explore; Ecoffet et al.
//! 2021).
//!
//! A "novelty" is a kind of step of an honest node: a path through the program, or a way in which a
//! variable changes. Steps that follow different numbers of decisions count as different kinds. A
//! "gauge" is a number that summarises one variable of a node.

use super::random::Random;
use super::{Fork, Origin};
use bivouac_interpreter::Gauge;
use bivouac_programs::{LastHandler, last_handler};
use bivouac_protocol::ProtocolRun;
use bivouac_sim::rng::DrawState;
use bivouac_sim::{NodeId, Tick};
use std::collections::BTreeMap;
use std::ops::Range;

/// The maximum number of forks in a run's ancestry. Each run must repeat everything before its last
/// fork.
const FORKS_MAX: usize = 8;
/// The maximum number of novelties (kinds of step) that a series remembers.
const NOVELTIES_MAX: usize = 20_000;
/// Each run that reaches a known kind of step counts as this many forks from it. Rare kinds
/// therefore get more forks.
const VISIT_WEIGHT: u32 = 8;
/// To choose a fork point, this many novelties are sampled and the least visited one is taken.
const CANDIDATES: usize = 32;

/// The probability (%) that a run forks from the first decision of an earlier run. That step is not
/// rare, but most safety violations contradict a decision.
const DECISION_PERCENT: u64 = 25;
/// The probability (%) that any other run forks from the run just before it, so that one rare step
/// can be combined with a second.
const LAST_RUN_PERCENT: u64 = 30;
/// To fork from the previous run, this many of its steps are sampled and the least visited one is
/// taken. The sample is small, because the second step may well be a common one.
const LAST_RUN_CANDIDATES: usize = 3;

/// The range of differences at which a node's variable counts as far ahead of another node's, which
/// has then missed a whole term or view. Larger differences come from hashes.
const FAR_AHEAD: Range<i64> = 2..1_000;

/// The tick and node of one handler call in a run.
#[derive(Clone, Copy, Debug)]
struct Moment {
    tick: Tick,
    node: NodeId,
}

/// The kinds of step that were observed in one run.
#[derive(Debug, Default)]
pub(super) struct Sightings {
    /// Whether timers may fire early in this run. Such a run cannot show that a program is too
    /// slow, so its steps count as separate kinds and do not displace those of other runs.
    has_early_timers: bool,
    /// For each node, the gauges (numeric summaries of its variables) after its last handler.
    gauges: BTreeMap<NodeId, Vec<Gauge>>,
    /// The first occurrence of each kind of step, keyed by the hash of the kind.
    first: BTreeMap<u64, Moment>,
    first_decision: Option<Moment>,
}

impl Sightings {
    pub(super) fn new(has_early_timers: bool) -> Self {
        Self { has_early_timers, ..Self::default() }
    }

    /// Records the kinds of step that the latest handler of `run` took. Nothing is recorded once
    /// all honest nodes have decided.
    pub(super) fn note(&mut self, run: &dyn ProtocolRun) {
        let Some(LastHandler { node, lines, gauges }) = last_handler(run) else { return };
        let engine = run.engine();
        let decisions = (0..).zip(&engine.trace().tally().decided);
        let honest = decisions.filter(|&(id, _)| !engine.faults().lies(id));
        let decided = honest.clone().filter(|(_, decision)| decision.is_some()).count();
        if decided == honest.count() || engine.faults().lies(node) {
            return;
        }
        let moment = Moment { tick: engine.now(), node };
        if decided > 0 {
            self.first_decision.get_or_insert(moment);
        }
        let context = DrawState::new(decided as u64, self.has_early_timers.into());
        let path = lines.iter().fold(context, |hash, &line| hash.by(&[line.into()]));
        self.first.entry(path.bits()).or_insert(moment);

        let before = self.gauges.remove(&node).unwrap_or_default();
        for (index, gauge) in gauges.iter().enumerate() {
            if before.get(index) != Some(gauge)
                && let Some(change) = self.change(&before, gauge)
            {
                self.first.entry(context.by(&change).bits()).or_insert(moment);
            }
        }
        self.gauges.insert(node, gauges);
    }

    /// Classifies a change of `gauge`: which variable moved in which direction, and how it now
    /// compares with the same variable at other nodes. Returns `None` if the gauge is new or
    /// unchanged from `before`.
    fn change(&self, before: &[Gauge], gauge: &Gauge) -> Option<[u64; 5]> {
        let lead = |others: &[Gauge]| {
            let other = others.iter().find(|other| other.path == gauge.path)?;
            Some(gauge.level.saturating_sub(other.level))
        };
        let rise = lead(before).filter(|&rise| rise != 0)?;
        let leads: Vec<i64> = self.gauges.values().filter_map(|others| lead(others)).collect();
        let is_ahead = leads.iter().any(|&lead| lead > 0);
        let is_far_ahead = leads.iter().any(|lead| FAR_AHEAD.contains(lead));
        let is_behind = leads.iter().any(|&lead| lead < 0);
        Some([
            gauge.path,
            (rise > 0).into(),
            is_ahead.into(),
            is_far_ahead.into(),
            is_behind.into(),
        ])
    }
}

/// A point in an earlier run from which a new run can fork.
#[derive(Clone, Debug)]
struct Place {
    origin: Origin,
    moment: Moment,
}

impl Place {
    /// The origin of the run with the number `run`, which forks here.
    fn fork(&self, run: u32) -> Origin {
        let mut origin = self.origin.clone();
        origin.forks.push(Fork { tick: self.moment.tick, actor: self.moment.node, run });
        origin
    }
}

#[derive(Debug)]
struct Novelty {
    /// Where this kind of step occurred, in the most recent of the runs with the fewest forks.
    place: Place,
    /// How well explored this novelty is: 1 for each fork from it, plus [`VISIT_WEIGHT`] for each
    /// further run that reached it.
    visits: u32,
}

/// The places from which runs can fork.
#[derive(Debug, Default)]
pub(super) struct Archive {
    novelties: Vec<Novelty>,
    /// The index in `novelties` of each kind of step, keyed by its hash.
    indices: BTreeMap<u64, usize>,
    /// The first decision of the latest run without forks.
    decision: Option<Place>,
    /// The steps of the last run after its last fork, each with the index of its novelty.
    last_run: Vec<(usize, Place)>,
}

impl Archive {
    /// Chooses a point in an earlier run from which the run numbered `run` forks. Returns `None` if
    /// no such point is known yet.
    pub(super) fn fork(&mut self, run: u32, random: &mut Random) -> Option<Origin> {
        if let Some(decision) = &self.decision
            && random.chance(DECISION_PERCENT)
        {
            return Some(decision.fork(run));
        }
        let visits = |index: usize| self.novelties[index].visits;
        let (index, origin) = if !self.last_run.is_empty() && random.chance(LAST_RUN_PERCENT) {
            let steps = (0..LAST_RUN_CANDIDATES).map(|_| random.index(self.last_run.len()));
            let steps = steps.map(|step| &self.last_run[step]);
            let (index, place) = steps.min_by_key(|(index, _)| visits(*index))?;
            (*index, place.fork(run))
        } else if self.novelties.is_empty() {
            return None;
        } else {
            let candidates = (0..CANDIDATES).map(|_| random.index(self.novelties.len()));
            let index = candidates.min_by_key(|&index| visits(index))?;
            (index, self.novelties[index].place.fork(run))
        };
        self.novelties[index].visits += 1;
        Some(origin)
    }

    /// Adds the steps that the run `origin` took after its last fork to the archive.
    pub(super) fn remember(&mut self, origin: &Origin, sightings: Sightings) {
        let place = |moment| Place { origin: origin.clone(), moment };
        if origin.forks.is_empty() && sightings.first_decision.is_some() {
            self.decision = sightings.first_decision.map(place);
        }
        self.last_run.clear();
        let start = origin.forks.last().map_or(0, |fork| fork.tick);
        let may_fork = origin.forks.len() < FORKS_MAX;
        for (kind, moment) in sightings.first.into_iter().filter(|(_, moment)| moment.tick > start)
        {
            if let Some(&index) = self.indices.get(&kind) {
                let known = &mut self.novelties[index];
                known.visits += VISIT_WEIGHT;
                if origin.forks.len() <= known.place.origin.forks.len() {
                    known.place = place(moment);
                }
                if may_fork {
                    self.last_run.push((index, place(moment)));
                }
            } else if may_fork && self.novelties.len() < NOVELTIES_MAX {
                self.indices.insert(kind, self.novelties.len());
                self.novelties.push(Novelty { place: place(moment), visits: 0 });
            }
        }
    }
}
