//! Guides the random search towards rare behaviour. It records which kinds of step the runs of a
//! batch have taken. Later runs then fork from the rare ones: they repeat an earlier run up to that
//! step, and continue with new faults (Go-Explore; Ecoffet et al. 2021).
//!
//! A "novelty" is a kind of step of an honest node: a path through the program, or a way in which a
//! variable changes. Steps that follow different numbers of decisions count as different kinds. A
//! "gauge" is a number that summarises one variable of a node.
//!
//! A path is identified by its line numbers, so adding a comment to a program can change which runs
//! are tried, just as another seed would.

use crate::random::Random;
use crate::{Fork, Origin};
use bivouac_interpreter::Gauge;
use bivouac_programs::{LastHandler, last_handler};
use bivouac_protocol::SimulatedRun;
use bivouac_sim::rng::DrawState;
use bivouac_sim::{NodeId, Tick};
use std::collections::BTreeMap;
use std::ops::Range;

/// The maximum number of times that one run may branch off from the earlier runs that it repeats.
/// Each run must replay everything before its last branching point.
const FORKS_MAX: usize = 8;
/// The maximum number of distinct kinds of handler step, such as paths through the program, that
/// one batch of runs remembers.
const NOVELTIES_MAX: usize = 20_000;
/// New runs branch off from the kinds of step with the lowest score. Branching off adds 1 to the
/// score, and a run that reaches the step again adds this weight, so rare steps are preferred.
const VISIT_WEIGHT: u32 = 8;
/// To choose where a new run branches off from an earlier one, this many known kinds of step are
/// sampled, and the least explored is taken.
const FORK_CANDIDATE_COUNT: usize = 32;

/// The probability (%) that a new run repeats an earlier run up to its first decision, and then
/// gets new faults. That step is not rare, but most safety violations contradict a decision.
const DECISION_PERCENT: u64 = 25;
/// The probability (%) that a new run branches off from the run just before it, unless it already
/// branches at a decision. This lets one rare step be combined with a second.
const LAST_RUN_PERCENT: u64 = 30;
/// To choose where a new run branches off from the previous run, this many of that run's steps are
/// sampled, and the least explored is taken. The sample is small, because the right step may well
/// be a common one.
const LAST_RUN_CANDIDATES: usize = 3;

/// A node's variable counts as far ahead of the same variable at another node if their difference
/// is in this range. The other node has then missed a whole term or view. Larger differences
/// usually come from hashes.
const FAR_AHEAD: Range<i64> = 2..1_000;

/// The tick and node of one handler call in a run.
#[derive(Clone, Copy, Debug)]
struct Moment {
    tick: Tick,
    node: NodeId,
}

/// The kinds of step that were observed in one run.
#[derive(Debug, Default)]
pub(crate) struct Sightings {
    /// True if timers may fire early in this run. Such a run cannot prove that a program misses its
    /// deadline, so its steps are counted separately and do not displace those of other runs.
    has_early_timers: bool,
    /// For each node, the gauges (numeric summaries of its variables) after its last handler.
    gauges: BTreeMap<NodeId, Vec<Gauge>>,
    /// The first occurrence of each kind of step, keyed by the hash of the kind.
    first: BTreeMap<u64, Moment>,
    first_decision: Option<Moment>,
}

impl Sightings {
    pub(crate) fn new(has_early_timers: bool) -> Self {
        Self { has_early_timers, ..Self::default() }
    }

    /// Records the kinds of step that the latest handler of `run` took. Nothing is recorded once
    /// all honest nodes have decided.
    pub(crate) fn record_step_kinds(&mut self, run: &dyn SimulatedRun) {
        let Some(LastHandler { node, lines, gauges }) = last_handler(run) else { return };
        let engine = run.engine();
        let decisions = (0..).zip(&engine.trace().tally().decisions);
        let honest = decisions.filter(|&(id, _)| !engine.faults().was_ever_byzantine(id));
        let decided = honest.clone().filter(|(_, decision)| decision.is_some()).count();
        if decided == honest.count() || engine.faults().was_ever_byzantine(node) {
            return;
        }
        let moment = Moment { tick: engine.now(), node };
        if decided > 0 {
            self.first_decision.get_or_insert(moment);
        }
        let context = DrawState::new(decided as u64, self.has_early_timers.into());
        let path = lines.iter().fold(context, |hash, &line| hash.then_all(&[line.into()]));
        self.first.entry(path.bits()).or_insert(moment);

        let before = self.gauges.remove(&node).unwrap_or_default();
        for (index, gauge) in gauges.iter().enumerate() {
            if before.get(index) != Some(gauge)
                && let Some(change) = self.classify_change(&before, gauge)
            {
                self.first.entry(context.then_all(&change).bits()).or_insert(moment);
            }
        }
        self.gauges.insert(node, gauges);
    }

    /// Classifies a change of `gauge`, a number that summarises one variable of a node: which
    /// variable moved in which direction, and how it now compares with the same variable at other
    /// nodes. Returns `None` if the variable is new, or unchanged from `before`.
    fn classify_change(&self, before: &[Gauge], gauge: &Gauge) -> Option<[u64; 5]> {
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

/// A moment in an earlier run. A new run can repeat that run up to this moment, and then continue
/// with different faults.
#[derive(Clone, Debug)]
struct Place {
    origin: Origin,
    moment: Moment,
}

impl Place {
    /// Identifies the new run numbered `run`, which repeats the earlier run up to this moment and
    /// then gets its own faults.
    fn forked_origin(&self, run: u32) -> Origin {
        let mut origin = self.origin.clone();
        origin.forks.push(Fork { tick: self.moment.tick, actor: self.moment.node, run });
        origin
    }
}

#[derive(Debug)]
struct Novelty {
    /// The run and moment at which this kind of step occurred. Among several, the most recent of
    /// the runs with the fewest branching points is kept.
    place: Place,
    /// How well explored this kind of step is: 1 for each run that branched off from it, plus
    /// [`VISIT_WEIGHT`] for each further run that reached it.
    visits: u32,
}

/// The interesting moments of earlier runs. A new run can repeat one of those runs up to such a
/// moment, and then continue with different faults.
#[derive(Debug, Default)]
pub(crate) struct Archive {
    novelties: Vec<Novelty>,
    /// The index in `novelties` of each kind of step, keyed by its hash.
    indices: BTreeMap<u64, usize>,
    /// The moment of the first decision in the latest run that started from scratch.
    decision: Option<Place>,
    /// The steps that the previous run took after it last branched off, each with the index of its
    /// kind in `novelties`.
    last_run: Vec<(usize, Place)>,
}

impl Archive {
    /// Chooses a moment of an earlier run, up to which the new run numbered `run` repeats it before
    /// getting new faults. Returns `None` if no such moment is known yet.
    pub(crate) fn fork(&mut self, run: u32, random: &mut Random) -> Option<Origin> {
        if let Some(decision) = &self.decision
            && random.chance(DECISION_PERCENT)
        {
            return Some(decision.forked_origin(run));
        }
        let visits = |index: usize| self.novelties[index].visits;
        let (index, origin) = if !self.last_run.is_empty() && random.chance(LAST_RUN_PERCENT) {
            let steps = (0..LAST_RUN_CANDIDATES).map(|_| random.index(self.last_run.len()));
            let steps = steps.map(|step| &self.last_run[step]);
            let (index, place) = steps.min_by_key(|(index, _)| visits(*index))?;
            (*index, place.forked_origin(run))
        } else if self.novelties.is_empty() {
            return None;
        } else {
            let candidates = (0..FORK_CANDIDATE_COUNT).map(|_| random.index(self.novelties.len()));
            let index = candidates.min_by_key(|&index| visits(index))?;
            (index, self.novelties[index].place.forked_origin(run))
        };
        self.novelties[index].visits += 1;
        Some(origin)
    }

    /// Remembers the kinds of step that the run `origin` took after it last branched off, so that
    /// later runs can branch off from them.
    pub(crate) fn remember(&mut self, origin: &Origin, sightings: Sightings) {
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
