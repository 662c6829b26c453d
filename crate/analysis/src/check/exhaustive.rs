//! The exhaustive search: tries every run of a program that its fault model allows, within bounds.
//! `docs/check.md` says what its results mean.
//!
//! The search runs no engine. It executes single steps of the same nodes, and compares their states
//! as bytes. Everything that a program can read must therefore be in these bytes, or be withheld so
//! that reading it is noticed (reduction 2 below). Keep that in mind when you give programs a new
//! field or function.
//!
//! The search has three layers, each with its own module: the steps of single nodes
//! ([`transitions`]), the sets of states that a node may be in ([`sets`]), and the states of all
//! nodes together ([`system`]). It covers every run of the engine and possibly more, so a violation
//! counts only if a [`replay`] in the engine confirms it.
//!
//! # Reductions
//!
//! The result `holds` relies on the following reductions being sound. Each leaves out only runs for
//! which another run that is searched violates at least the same properties. [`Options`] can switch
//! off the first four. `tests/core/checker/exhaustive.rs` does that, and compares the results with
//! those of the model checker stateright.
//!
//! 1. **Silent steps** ([`sets`]; a partial-order reduction). A step that sends nothing and changes
//!    nothing that a property reads is not ordered against the steps of other nodes. It commutes
//!    with all of them: it changes only its own node, and they can only add to that node's inbox.
//!    No state of the node is lost, because its set has all that such steps lead to.
//! 2. **Unread state** (`bivouac_programs::steps`). States leave out what neither the program nor a
//!    property has read so far, such as the phase of a message. It is withheld from the code, so
//!    each read of it is noticed, and the search begins again with it. So in a search that
//!    finishes, no step and no verdict depends on what was left out.
//! 3. **Equivalent inputs** (`System::classes`). After the start, the nodes have what they still
//!    need of their inputs, and only validity reads the vector. For each problem but `election` it
//!    reads one fact: the value that all honest nodes have, that of the sender, or whether all are
//!    for a commit. The decisions that it allows in a run without crashes determine this fact. So
//!    vectors that allow the same ones are merged. For the same reason only an election tries
//!    several inputs of a Byzantine node, which runs no program here. A lieutenant has no input.
//! 4. **Crashes that show only in what is not sent** (`System::steps`). This applies only without
//!    properties in Python, which could read `node.crashed`. A node then crashes only just before
//!    it sends. Other nodes cannot tell an earlier crash from that one, nor a crash after its last
//!    message from none. Meanwhile it can only decide more or fail, and no built-in property asks
//!    more of a run because a node has crashed. If channels are lossy and asynchronous, no node
//!    crashes at all: its further messages may be lost instead, and termination is not judged.
//! 5. **Crashes within a handler** (`is_new_crash`). A crash lets any of the next messages get out,
//!    one for each receiver. So a crash before a message covers the crash just after it, unless
//!    another of those messages has the same receiver.
//! 6. **Messages without effect** (`Sets::edges`). If a message need not arrive, and changes and
//!    sends nothing, it is not delivered. The configuration in which it is still on its way can do
//!    the same.
//!
//! Everything else that limits the search is a bound, and the report names it: the number of timers
//! that fire, of rounds and of copies of a message, and the set of possible lies ([`alphabet`]).
//! What the search cannot decide is not judged, and the report says so. Its guesses, such as that
//! the states grow without end, only ever lead to the result `not_found`.

mod alphabet;
mod replay;
mod sets;
mod system;
mod transitions;

use super::{Case, CheckReport, CheckResult, Checker};
use alphabet::{Alphabet, LIES_MAX};
use bivouac_programs::GRACE_ROUNDS;
use bivouac_programs::SHUFFLED;
use bivouac_programs::steps::{KnownReads, Refusal, Steps};
use bivouac_protocol::monitor::PropertyKind;
use bivouac_scenario::model::{FaultKind, ProblemKind};
use bivouac_sim::network::Messengers;
use bivouac_sim::{NodeId, Round, Value};
use replay::Confirmed;
use serde::Serialize;
use std::collections::BTreeSet;
use system::{Cuts, Faults, NODES_MAX, Path, System};
use transitions::Transitions;

/// How much work the exhaustive search does before it pauses and returns to its caller, counted in
/// visited states. This takes about a millisecond.
const SLICE: u32 = 2_048;
/// The maximum number of different assignments of inputs to nodes that the exhaustive search tries.
const INPUTS_MAX: usize = 5_040;
/// The exhaustive search gives up after finding this many violations that could not be reproduced
/// in the engine.
const UNCONFIRMED_MAX: u32 = 20;
/// If the state space grows without end because a message may arrive any number of times, the
/// search retries with a limit on the copies of each message. That limit is raised up to this
/// value.
const REPEATS_MAX: u8 = 3;
/// The largest bound on rounds that a scenario can request.
const ROUNDS_MAX: Round = 60_000;
/// The memory limit for cached copies of nodes, in bytes. A larger cache would only overflow the
/// processor's cache.
const CACHE_BYTES: u64 = 64 << 20;
/// The codes in `ExhaustiveReport::sentences` whose UI text describes a limit of the search, such
/// as the maximum number of rounds.
const BOUNDS: [&str; 6] = ["rounds", "grace", "timers", "lies", "no_lies", "repeats"];

/// The limits of an exhaustive search, and switches for its reductions, which are optimisations
/// that skip equivalent runs. Tests switch the reductions off to verify that they do not change the
/// result.
#[derive(Clone, Copy, Debug)]
#[allow(clippy::struct_excessive_bools, reason = "each is one reduction")]
pub struct Options {
    /// How many timers may fire in a run, at all nodes together.
    pub timers: u16,
    /// How many messages a Byzantine node may send to a node in a round, and how often a message
    /// may arrive on a lossy channel. `None` for any number.
    pub repeats: Option<u8>,
    /// The memory limit of the search, in megabytes.
    pub megabytes: u32,
    /// If true, states of a node are merged into one set when they differ only by steps that no
    /// other node or property can observe (reduction 1 in the module documentation).
    pub merges_steps: bool,
    /// If true, assignments of inputs that allow the same decisions are searched together
    /// (reduction 3 in the module documentation).
    pub merges_inputs: bool,
    /// If true, states are merged when they differ only in data that the program never reads
    /// (reduction 2 in the module documentation).
    pub merges_unread: bool,
    /// If true, a crash is not tried when other runs already cover its effect (reduction 4 in the
    /// module documentation).
    pub omits_crashes: bool,
}

impl Options {
    /// The default bounds, with all reductions switched on.
    pub const DEFAULT: Self = Self {
        timers: 2,
        repeats: None,
        megabytes: 1_000,
        merges_steps: true,
        merges_inputs: true,
        merges_unread: true,
        omits_crashes: true,
    };
}

/// The reason why an exhaustive search ended without either finding a counterexample or covering
/// all runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", rename_all = "snake_case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ExhaustiveReason"))]
pub enum Reason {
    /// The algorithm is built in. Only Python programs can be searched exhaustively.
    BuiltIn,
    /// The network graph is random and `graph_seed` does not fix it, so there is no single graph to
    /// search.
    RandomGraph,
    /// The program or the scenario has something that the search does not model.
    Uses {
        /// The name of the feature as the program or scenario writes it, such as `faults=restart`.
        name: &'static str,
    },
    /// The program sets timers in a synchronous fault model. Their durations then matter, but the
    /// exhaustive search has no clock.
    SyncTimers,
    /// There are too many nodes or vectors of inputs.
    TooLarge,
    /// Byzantine nodes could send too many different messages.
    TooManyLies {
        /// The maximum number of different Byzantine messages.
        most: u32,
    },
    /// Each further copy of a message leads to a new state, so the state space appears to be
    /// infinite.
    Grows,
    /// The memory is used up.
    Memory {
        /// The memory limit in megabytes.
        megabytes: u32,
    },
    /// The search found a violating order of events, but could not reproduce it as a run of the
    /// engine.
    Unconfirmed,
}

/// Why a part of the search returns early.
#[derive(Clone, Copy, Debug)]
enum Halt {
    /// The work allowed before returning to the caller is used up. Repeating the same call resumes
    /// the search.
    Pause,
    /// Further copies of a message keep producing new states, so the search must restart with a
    /// limit on the number of copies.
    Grows,
    /// The search must restart, because the program read data, such as a message's phase, that the
    /// search had omitted from its states as unused.
    Inexact,
    End(Reason),
}

impl From<Reason> for Halt {
    fn from(reason: Reason) -> Self {
        Self::End(reason)
    }
}

impl From<Refusal> for Halt {
    fn from(refusal: Refusal) -> Self {
        match refusal {
            Refusal::Uses(name) => Reason::Uses { name }.into(),
            Refusal::Inexact => Self::Inexact,
        }
    }
}

/// How many states an exhaustive search has visited.
#[derive(Clone, Copy, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ExhaustiveProgress"))]
pub struct Progress {
    /// The number of visited states of the whole system. Each of them combines one set of possible
    /// states for every node.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub states: u64,
    /// The number of distinct states of single nodes.
    pub node_states: u32,
}

/// What an exhaustive search has covered. The fields after `variable` are empty unless the result
/// is `holds`.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ExhaustiveReport {
    /// The number of states that the search visited.
    #[serde(flatten)]
    pub progress: Progress,
    /// The codes of the UI texts that explain the result. The other fields of this struct fill in
    /// their placeholders.
    pub sentences: Vec<&'static str>,
    /// Why the result is `not_found`.
    pub reason: Option<Reason>,
    /// If there were too many states, the node variable (`me.…`) that took the most distinct
    /// values, as a hint at the cause.
    pub variable: Option<String>,
    /// Whether the scenario has a liveness property that the search could not judge.
    pub is_safety_only: bool,
    /// True if the scenario has no properties, so that the search only looked for runs in which the
    /// program raises an error.
    pub is_errors_only: bool,
    /// Whether a bound limited the search, so that `holds` only applies within that bound.
    pub is_bounded: bool,
    /// The names of the properties that the search checked. The list also contains `error`, which
    /// stands for "the program raises no error".
    pub properties: Vec<String>,
    /// The values from which the inputs were chosen, as Python literals.
    pub values: Vec<String>,
    /// The maximum number of rounds that the search followed, or `None` if no run reached that
    /// limit.
    pub rounds: Option<Round>,
    /// For how many more rounds the search follows a run after all nodes have finished, to catch
    /// late violations.
    pub grace: Round,
    /// The maximum number of timers that could fire in one run, or `None` if no run reached that
    /// limit.
    pub timers: Option<u16>,
    /// The maximum number of times that a duplicated or Byzantine message could arrive, or `None`
    /// if that was unlimited.
    pub repeats: Option<u8>,
    /// Every message that Byzantine nodes could send in the search.
    pub lies: Vec<String>,
    /// The rounds that Byzantine messages could claim besides the current one. Empty unless the
    /// program reads the round of a message.
    pub lie_rounds: Vec<Round>,
    /// The phases that Byzantine messages could claim. Empty unless the program reads the phase of
    /// a message.
    pub lie_phases: Vec<u8>,
    /// The lines inside the program's functions that were never executed in the search.
    pub unused_lines: Vec<u32>,
}

/// One pass of the exhaustive search, for one choice of Byzantine nodes and faults.
#[derive(Debug)]
struct Pass {
    faults: Faults,
    /// The set of possible Byzantine messages with which this pass was completed, or `None` until
    /// it is done. The pass is repeated if that set grows.
    searched: Option<Alphabet>,
}

impl Pass {
    fn has_liars(&self) -> bool {
        !self.faults.byzantine.is_empty()
    }
}

/// How many violations the exhaustive search found that could not be reproduced in the engine.
#[derive(Debug, Default)]
struct Unconfirmed {
    safety: u32,
    liveness: u32,
}

/// An exhaustive search in progress. Call [`Self::advance`] until it returns `true`.
#[derive(Debug)]
pub struct Exhaustive {
    checker: Checker,
    options: Options,
    /// True if the search had to limit the copies of each message (`options.repeats`) by itself,
    /// because the states kept growing. The result can then no longer be `holds`.
    has_grown: bool,
    transitions: Option<Transitions>,
    passes: Vec<Pass>,
    /// The index in `passes` of the choice of Byzantine nodes and faults that is being searched
    /// now.
    pass: usize,
    /// The states explored for the current choice of Byzantine nodes and faults. `None` between two
    /// such choices.
    system: Option<System>,
    /// The total number of states that were visited for the choices of Byzantine nodes that are
    /// already finished.
    states: u64,
    cuts: Cuts,
    decisions: BTreeSet<Vec<Option<Value>>>,
    unconfirmed: Unconfirmed,
    reason: Option<Reason>,
    found: Option<Confirmed>,
    is_searching: bool,
}

impl Exhaustive {
    /// Starts an exhaustive search of the fault model of `checker`.
    pub fn new(checker: &Checker, options: Options) -> Self {
        let mut search = Self {
            checker: checker.clone(),
            options,
            has_grown: false,
            transitions: None,
            passes: Vec::new(),
            pass: 0,
            system: None,
            states: 0,
            cuts: Cuts::default(),
            decisions: BTreeSet::new(),
            unconfirmed: Unconfirmed::default(),
            reason: None,
            found: None,
            is_searching: true,
        };
        if let Err(reason) = search.begin() {
            search.end(Some(reason));
        }
        search
    }

    /// Starts or restarts the search from scratch, keeping only a counterexample and the knowledge
    /// of what the program reads.
    fn begin(&mut self) -> Result<(), Reason> {
        let (base, model) = (&self.checker.base, self.checker.model());
        let refused = [
            (model.faults == FaultKind::Restart, "faults=restart"),
            (base.settings.word("signatures") == Some("on"), "signatures=on"),
            (self.checker.problem() == Some(ProblemKind::Log), "problem=log"),
            (base.settings.word("requests") == Some("on"), "requests=on"),
            (base.clients() > 0, "clients"),
            (base.network.fifo, "channels=fifo"),
            (base.network.regions.is_some(), "regions"),
            (base.network.messengers == Some(Messengers::Own), "messengers=own"),
        ];
        if !self.checker.is_program() {
            return Err(Reason::BuiltIn);
        } else if let Some(&(_, name)) = refused.iter().find(|(applies, _)| *applies) {
            return Err(Reason::Uses { name });
        } else if self.checker.varies_graph() {
            return Err(Reason::RandomGraph);
        } else if base.n as usize > NODES_MAX {
            return Err(Reason::TooLarge);
        }
        let cache = CACHE_BYTES.min(u64::from(self.options.megabytes) * 1_000_000 / 4);
        let reads = match &self.transitions {
            Some(earlier) => earlier.steps.reads(),
            None if self.options.merges_unread => KnownReads::default(),
            None => KnownReads::assumed(),
        };
        let steps = Steps::new(base, reads, cache);
        let steps = steps.map_err(|name| Reason::Uses { name })?;
        self.transitions = Some(Transitions::new(steps, model.asynchronous));
        self.passes =
            self.all_faults().into_iter().map(|faults| Pass { faults, searched: None }).collect();
        self.pass = 0;
        self.system = None;
        Ok(())
    }

    /// Lists the fault configurations that are searched one after another: one for every allowed
    /// set of Byzantine nodes, smallest first.
    fn all_faults(&self) -> Vec<Faults> {
        let (n, model) = (self.checker.base.n, self.checker.model());
        let (liars, crashes) =
            if model.faults == FaultKind::Byzantine { (model.t, 0) } else { (0, model.t) };
        let members = |bits: u32| (0..n).filter(|node| bits >> node & 1 == 1).collect::<Vec<_>>();
        let mut sets: Vec<_> =
            (0..1_u32 << n).filter(|it| it.count_ones() <= liars).map(members).collect();
        sets.retain(|set| !set.iter().any(|node| model.trusted.contains(node)));
        sets.sort_by_key(Vec::len);
        // Atomic commit is allowed to abort after a message is lost, and the search does not track
        // whether that happened. So also search without losses, where an unjustified abort is
        // detected.
        let needs_reliable = model.lossy && self.checker.problem() == Some(ProblemKind::Commit);
        let reliable = Faults { byzantine: Vec::new(), crashes: 0, is_lossy: false };
        let others =
            sets.into_iter().map(|byzantine| Faults { byzantine, crashes, is_lossy: model.lossy });
        needs_reliable.then_some(reliable).into_iter().chain(others).collect()
    }

    /// Lists every assignment of inputs to nodes that the search must try. A node whose input
    /// cannot matter, such as a lieutenant, gets only one value.
    fn all_inputs(&self, byzantine: &[NodeId]) -> Result<Vec<Vec<Value>>, Reason> {
        let base = &self.checker.base;
        let given = &base.inputs[..base.n as usize];
        let is_shuffled = base.settings.string("inputs").is_some_and(|text| text == SHUFFLED);
        if base.settings.has("inputs") && !is_shuffled {
            return Ok(vec![given.to_vec()]);
        }
        let mut all = vec![Vec::new()];
        for node in 0..base.n {
            let is_lieutenant = self.checker.problem() == Some(ProblemKind::Generals) && node > 0;
            let is_election = self.checker.problem() == Some(ProblemKind::Election);
            let is_unused = is_lieutenant || (byzantine.contains(&node) && !is_election);
            let count = if is_unused { 1 } else { base.values };
            let next = |start: &Vec<Value>| -> Vec<Vec<Value>> {
                let values =
                    if is_shuffled { given.to_vec() } else { (0..count).map(Value).collect() };
                let values = values.into_iter().filter(|it| !(is_shuffled && start.contains(it)));
                values.map(|value| [start, &[value][..]].concat()).collect()
            };
            all = all.iter().flat_map(next).collect();
            if all.len() > INPUTS_MAX || all.is_empty() {
                return Err(Reason::TooLarge);
            }
        }
        Ok(all)
    }

    /// The maximum number of rounds that the search follows while some node has not finished.
    fn rounds(&self, steps: &Steps) -> Round {
        let base = &self.checker.base;
        let most = if base.settings.has("rounds") { ROUNDS_MAX } else { 4 * (base.n as Round + 1) };
        steps.rounds().min(most)
    }

    /// Works for at most `slices` slices of about a millisecond each. Returns `true` when the
    /// search is over.
    pub fn advance(&mut self, slices: u32) -> bool {
        for _ in 0..slices {
            if !self.is_searching {
                break;
            }
            let restart = match self.search() {
                Ok(()) | Err(Halt::Pause) => continue,
                Err(Halt::End(reason)) => Err(reason),
                Err(Halt::Inexact) => {
                    self.states = 0;
                    self.begin()
                }
                Err(Halt::Grows) => {
                    self.has_grown = true;
                    self.options.repeats = Some(1);
                    self.begin()
                }
            };
            if let Err(reason) = restart {
                self.end(Some(reason));
            }
        }
        !self.is_searching
    }

    fn end(&mut self, reason: Option<Reason>) {
        self.is_searching = false;
        self.reason = reason.or(self.reason);
    }

    /// Performs about a millisecond of the search.
    fn search(&mut self) -> Result<(), Halt> {
        let (Some(transitions), Some(system)) = (&mut self.transitions, &mut self.system) else {
            return self.next_pass();
        };
        let megabytes = self.options.megabytes;
        if transitions.bytes() + system.bytes() > u64::from(megabytes) * 1_000_000 {
            return Err(Reason::Memory { megabytes }.into());
        }
        transitions.work = 0;
        system.judges_termination &=
            self.found.is_none() && self.unconfirmed.liveness < UNCONFIRMED_MAX;
        let path = system.search(transitions);
        transitions.steps.check_reads()?;
        if let Some(path) = path? {
            let byzantine = &system.faults.byzantine;
            let found =
                replay::confirm(&self.checker, &path, byzantine, &mut system.sets, transitions)?;
            return self.record(&path, found);
        }
        self.states += system.count();
        self.cuts.timers |= system.cuts.timers;
        self.cuts.rounds |= system.cuts.rounds;
        self.decisions.extend(system.decisions());
        self.passes[self.pass].searched = self.system.take().map(|system| system.alphabet);
        Ok(())
    }

    /// Handles a `path` on which the search found a violation. `found` is its reproduction in the
    /// engine, if that succeeded. A safety violation ends the search; a liveness violation is kept
    /// while the search goes on to look for a safety violation.
    fn record(&mut self, path: &Path, found: Option<Confirmed>) -> Result<(), Halt> {
        let is_unsafe = found.as_ref().is_some_and(|it| !it.is_liveness);
        if found.is_none() || !(path.is_liveness || is_unsafe) {
            if path.is_liveness {
                self.unconfirmed.liveness += 1;
            } else {
                self.unconfirmed.safety += 1;
            }
            self.reason = self.reason.or((!path.is_cut).then_some(Reason::Unconfirmed));
        }
        if is_unsafe || self.found.is_none() {
            self.found = found;
        }
        if is_unsafe {
            self.end(None);
        }
        if self.unconfirmed.safety < UNCONFIRMED_MAX {
            Ok(())
        } else {
            Err(Reason::Unconfirmed.into())
        }
    }

    /// Starts searching with the next choice of Byzantine nodes. Possible lies are learned from
    /// what honest nodes send, and lies can make them send new messages. So choices with Byzantine
    /// nodes are searched again until the set of lies stops growing.
    fn next_pass(&mut self) -> Result<(), Halt> {
        let Some(Transitions { steps, .. }) = &self.transitions else { return Ok(()) };
        let has_liars = self.passes.iter().any(Pass::has_liars);
        let alphabet = if has_liars { Alphabet::learn(steps) } else { Some(Alphabet::default()) };
        let alphabet = alphabet.ok_or(Reason::TooManyLies { most: LIES_MAX as u32 })?;
        let is_due = |index: &usize| {
            let pass = &self.passes[*index];
            pass.searched.as_ref().is_none_or(|lies| pass.has_liars() && *lies != alphabet)
        };
        let Some(index) = (self.pass..self.passes.len()).chain(0..self.pass).find(is_due) else {
            return self.finish();
        };
        let faults = self.passes[index].faults.clone();
        let inputs = self.all_inputs(&faults.byzantine)?;
        // Do not merge assignments of inputs in a leader election, because there it also matters
        // which node has which input.
        let merges_inputs =
            self.options.merges_inputs && self.checker.problem() != Some(ProblemKind::Election);
        let options = Options { merges_inputs, ..self.options };
        let model = self.checker.model().clone();
        let rounds = self.rounds(steps);
        let begin = |it| System::new(it, model, options, rounds, faults, alphabet, inputs);
        self.system = self.transitions.as_mut().map(begin);
        self.pass = index;
        Ok(())
    }

    /// Called when every choice of Byzantine nodes has been searched. Ends the search or, if it had
    /// to limit the copies of each message by itself, tries again with a higher limit.
    fn finish(&mut self) -> Result<(), Halt> {
        match self.options.repeats.filter(|_| self.has_grown) {
            None => self.end(None),
            Some(REPEATS_MAX..) => return Err(Reason::Grows.into()),
            Some(repeats) => {
                self.options.repeats = Some(repeats + 1);
                self.passes.iter_mut().for_each(|pass| pass.searched = None);
            }
        }
        Ok(())
    }

    /// The number of states visited so far.
    pub fn progress(&self) -> Progress {
        Progress {
            states: self.states + self.system.as_ref().map_or(0, System::count),
            node_states: self.transitions.as_ref().map_or(0, |it| it.steps.count()),
        }
    }

    /// Every vector of node decisions that occurred in some state of the finished passes. Tests
    /// compare this with another model checker.
    pub fn decisions(&self) -> &BTreeSet<Vec<Option<Value>>> {
        &self.decisions
    }

    /// Whether the search has covered every run within its bounds and found no violation.
    pub fn holds(&self) -> bool {
        !self.is_searching && self.reason.is_none() && self.found.is_none()
    }

    /// The counterexample that the search found, if any, together with the `Checker` whose settings
    /// are needed to reproduce it.
    pub(super) fn counterexample(&self) -> Option<(&Checker, &Case)> {
        self.found.as_ref().map(|found| (&found.checker, &found.case))
    }

    /// Adds the result of a search that is over, or has a counterexample, to `report`.
    pub(super) fn complete(&self, report: &mut CheckReport) {
        let own = ExhaustiveReport { progress: self.progress(), ..ExhaustiveReport::default() };
        let own = report.exhaustive.insert(own);
        if self.found.is_some() {
            return;
        }
        if let Some(reason) = self.reason {
            let is_large = matches!(reason, Reason::Memory { .. } | Reason::Grows);
            let transitions = self.transitions.as_ref().filter(|_| is_large);
            own.variable = transitions.and_then(|it| it.steps.largest_variable());
            own.sentences.extend(own.variable.as_ref().map(|_| "variable"));
            own.reason = Some(if is_large && self.has_grown { Reason::Grows } else { reason });
        } else if let Some(transitions) = &self.transitions {
            // The exhaustive search has no clock and uses its own bound on rounds, so remove those
            // from the reported model.
            let model = &mut report.model;
            model.deadline = None;
            model.grace = None;
            model.uses_chance = false;
            model.rounds = model.rounds.filter(|_| self.checker.base.settings.has("rounds"));
            report.result = CheckResult::Holds;
            self.describe(transitions, own);
        }
    }

    /// Fills `own` with the properties that were shown to hold, and with the bounds within which
    /// they hold.
    fn describe(&self, transitions: &Transitions, own: &mut ExhaustiveReport) {
        let (steps, model) = (&transitions.steps, self.checker.model());
        let properties = self.checker.base.properties();
        own.is_errors_only = properties.is_empty();
        let has_goal = properties.iter().any(|it| it.kind == PropertyKind::Eventually);
        let obstacles = [
            (model.lossy, "unjudged_lossy"),
            (self.cuts.timers || self.cuts.rounds, "unjudged_cut"),
            (has_goal && !model.lossy && transitions.may_be_endless(), "unjudged_endless"),
        ];
        let obstacle = obstacles.into_iter().find_map(|(applies, code)| applies.then_some(code));
        let judged = properties
            .into_iter()
            .filter(|it| it.kind == PropertyKind::Always || obstacle.is_none());
        // Atomic commit is allowed to abort after a fault, and a timer that fires early counts as
        // one. So with asynchronous timers, the validity property cannot be judged.
        let may_abort = self.checker.problem() == Some(ProblemKind::Commit)
            && model.asynchronous
            && steps.has_timers();
        let judged = judged.filter(|it| !(may_abort && it.name == "validity"));
        own.properties = judged.map(|it| it.name.into()).chain(["error".into()]).collect();
        own.is_safety_only = has_goal && obstacle.is_some();
        own.values = steps.values().iter().map(ToString::to_string).collect();
        own.rounds = self.cuts.rounds.then(|| self.rounds(steps));
        own.grace = GRACE_ROUNDS;
        own.timers = self.cuts.timers.then_some(self.options.timers);
        let liars = self.passes.last().filter(|pass| pass.has_liars());
        if let Some(alphabet) = liars.and_then(|pass| pass.searched.as_ref()) {
            own.lies = alphabet.texts();
            own.lie_rounds.extend(&alphabet.rounds);
            own.lie_phases.extend(&alphabet.phases);
        }
        own.repeats = self.options.repeats.filter(|_| liars.is_some() || model.lossy);
        own.unused_lines = steps.unused_lines();
        let sentences = [
            (true, "properties"),
            (own.is_safety_only, obstacle.unwrap_or_default()),
            (may_abort, "unjudged_abort"),
            (true, "covered"),
            (!self.checker.base.settings.has("inputs"), "values"),
            (own.rounds.is_some(), "rounds"),
            (has_goal && steps.rounds() > 0, "grace"),
            (own.timers.is_some(), "timers"),
            (liars.is_some(), if own.lies.is_empty() { "no_lies" } else { "lies" }),
            (!own.lie_rounds.is_empty(), "stamps"),
            (own.repeats.is_some(), "repeats"),
            (true, "assumed"),
            (!own.unused_lines.is_empty(), "unused_lines"),
        ];
        own.sentences =
            sentences.into_iter().filter_map(|(applies, code)| applies.then_some(code)).collect();
        own.is_bounded = own.sentences.iter().any(|code| BOUNDS.contains(code));
    }
}
