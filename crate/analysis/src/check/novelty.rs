//! What the runs of a series have done, and where the next run forks from (Go-Explore; Ecoffet et al.
//! 2021). A novelty is a kind of step of an honest node: a path through the program, or a change of a
//! variable. Steps after different numbers of decisions are of different kinds.

use super::random::Random;
use super::{Fork, Origin};
use bivouac_interpreter::Gauge;
use bivouac_programs::{LastHandler, last_handler};
use bivouac_protocol::ProtocolRun;
use bivouac_sim::rng::DrawState;
use bivouac_sim::{NodeId, Tick};
use std::collections::BTreeMap;
use std::ops::Range;

/// The most forks of a run. Each run repeats all that was before its last fork.
const FORKS_MAX: usize = 8;
/// The most novelties that are remembered.
const NOVELTIES_MAX: usize = 20_000;
/// The weight of a visit, in forks. Rare novelties so get more forks.
const VISIT_WEIGHT: u32 = 8;
/// Of so many random novelties the least visited is taken.
const CANDIDATES: usize = 32;

/// How often a run forks from a first decision. That is no rare step, but most violations of safety
/// contradict one.
const DECISION_PERCENT: u64 = 25;
/// How often any other run forks from the run just before it. So a rare step meets a second one.
const LAST_RUN_PERCENT: u64 = 30;
/// Of so many random steps of that run the least visited is taken. The second step may be a usual one.
const LAST_RUN_CANDIDATES: usize = 3;

/// A node is far ahead if a gauge is higher by so much than at another node: the other has missed a
/// whole term or view. Greater differences are those of hashes.
const FAR_AHEAD: Range<i64> = 2..1_000;

/// A handler in a run.
#[derive(Clone, Copy, Debug)]
struct Moment {
    tick: Tick,
    node: NodeId,
}

/// The steps of one run.
#[derive(Debug, Default)]
pub(super) struct Sightings {
    /// Whether timers may fire early in the run. Such a run cannot show that a program is too slow, so
    /// it must not take the novelties of other runs.
    has_early_timers: bool,
    /// The gauges of each node after its last handler.
    gauges: BTreeMap<NodeId, Vec<Gauge>>,
    /// When each kind of step has happened first, by its hash.
    first: BTreeMap<u64, Moment>,
    first_decision: Option<Moment>,
}

impl Sightings {
    pub(super) fn new(has_early_timers: bool) -> Self {
        Self { has_early_timers, ..Self::default() }
    }

    /// Notes the last handler of `run`. After the last decision no step counts.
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

    /// The kind of a change: which gauge has moved in which direction, and how it now compares with
    /// those of other nodes. `None` if it is new, or has the same level in `before`.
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

/// A moment of an earlier run.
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
    /// Where it has happened in the latest of the runs with the fewest forks.
    place: Place,
    /// How many runs have forked from it, and [`VISIT_WEIGHT`] for each further run that has had it.
    visits: u32,
}

/// The places from which runs can fork.
#[derive(Debug, Default)]
pub(super) struct Archive {
    novelties: Vec<Novelty>,
    /// Their indices, by the hash of their kind.
    indices: BTreeMap<u64, usize>,
    /// The first decision of the latest run without forks.
    decision: Option<Place>,
    /// The steps of the last run after its last fork, each with the index of its novelty.
    last_run: Vec<(usize, Place)>,
}

impl Archive {
    /// The origin of the run with the number `run`, as a fork. `None` if there is no place for one.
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

    /// Adds what the run of `origin` has done after its last fork.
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
