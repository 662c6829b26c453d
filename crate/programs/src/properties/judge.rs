//! Watches the run of a Python program. After each handler it evaluates the properties on the new
//! state, lets the client of a replicated log make its next request, and updates the time at which
//! the run ends.
//!
//! A violation never ends a run; only the scenario's settings do. The checker's fault model affects
//! neither the verdicts nor the end of the run.

use crate::clients::log_client::LogClient;
use crate::commands::linearizability::Linearizability;
use crate::config::{ProgramConfig, Stop};
use crate::node::shared::Shared;
use crate::properties::problems::{RunState, problem_properties};
use crate::python_properties::calls::PythonProperties;
use bivouac_protocol::Scenario;
use bivouac_protocol::limit::Limit;
use bivouac_protocol::monitor::{Judgement, Monitor, PropertyKind, Verdict};
use bivouac_protocol::properties::FaultStatus;
use bivouac_protocol::report::Measures;
use bivouac_protocol::violation::{RunEnd, Violation};
use bivouac_scenario::model::ProblemKind;
use bivouac_sim::engine::{Engine, Supervisor};
use bivouac_sim::{NodeId, Round, Tick};
use std::cell::RefCell;
use std::rc::Rc;

/// The default time limit of a program that may never stop, in message delays.
pub const USUAL_DELAYS: Tick = 2_000;
/// If the scenario has a `deadline`, a run continues for this many rounds after all liveness
/// properties are met, so that late violations can still show.
const GRACE_ROUNDS: Round = 2;
/// A run without rounds continues for a while after all liveness properties are met. That time is
/// its `deadline` divided by this number.
const GRACE_DIVISOR: Tick = 100;
/// A deadline or default time limit starts counting only at this multiple of the tick at which the
/// last fault ended (the global stabilisation time).
const STABILISATION_FACTOR: Tick = 4;

/// For how many ticks a run with this `deadline` continues after all liveness properties are met,
/// so that late violations can still show.
pub fn grace_period(deadline: Tick) -> Tick {
    deadline.div_ceil(GRACE_DIVISOR)
}

/// Evaluates the properties of a Python program's run after each handler, and decides when the run
/// ends.
#[derive(Debug)]
pub(crate) struct Judge {
    config: Rc<ProgramConfig>,
    monitor: Monitor<RunState>,
    state: RunState,
    /// The fault status of each node before the run starts.
    first_roles: Vec<FaultStatus>,
    client: Option<LogClient>,
    /// The key `until`, if the scenario has it.
    until: Option<Tick>,
    /// The default time limit, if the run may never end and the scenario sets no limit.
    usual_time: Option<Tick>,
    /// The time of the first decision of any node.
    first_decision: Option<Tick>,
    /// The tick since which all liveness properties have held, with no restart, heal or client
    /// command outstanding. Always `None` if there are no liveness properties.
    pub(crate) terminated: Option<Tick>,
    has_begun: bool,
    /// The values of the measures written in Python. They are computed when the run is over.
    pub(crate) measures: Measures,
}

/// The shared reference through which the engine calls a [`Judge`] after each step.
#[derive(Debug)]
pub(crate) struct JudgeHandle(pub(crate) Rc<RefCell<Judge>>);

impl Supervisor for JudgeHandle {
    fn observe(&mut self, engine: &mut Engine, node: Option<NodeId>) {
        let mut judge = self.0.borrow_mut();
        judge.state.shared.borrow_mut().recorder.record_trace_length(engine.trace());
        if judge.state.shared.borrow().has_failed() {
            return;
        }
        if judge.update(engine, node) {
            judge.show(engine, None);
            if judge.has_failed() {
                judge.state.shared.borrow_mut().recorder.end_history();
            }
        }
        if engine.is_sending_allowed() {
            judge.request(engine);
            judge.set_end(engine);
        }
    }
}

impl Judge {
    pub(crate) fn new(scenario: &Scenario, shared: &Rc<RefCell<Shared>>) -> Self {
        let config = shared.borrow().config.clone();
        let state = RunState::new(scenario, shared);
        let has_timers = config.program.defines("wake") && !config.has_rounds();
        let may_be_endless = has_timers || config.has_log_client || config.workload.is_some();
        let is_limited = scenario.until.is_some() || config.deadline.is_some();
        Self {
            monitor: Monitor::new(problem_properties(scenario)),
            first_roles: state.decisions.roles.clone(),
            state,
            client: config.has_log_client.then(|| LogClient::new(scenario)),
            until: scenario.until.filter(|_| scenario.settings.has("until")),
            usual_time: (may_be_endless && !is_limited)
                .then(|| USUAL_DELAYS * scenario.network.delay),
            first_decision: None,
            terminated: None,
            has_begun: false,
            measures: Measures::new(),
            config,
        }
    }

    /// Whether safety is violated, or there is an error.
    pub(crate) fn has_failed(&self) -> bool {
        self.monitor.judgement.error.is_some()
            || self.state.shared.borrow().has_failed()
            || self.monitor.verdicts(PropertyKind::Always).any(|it| it == Verdict::Violated)
    }

    /// Whether the run has neither failed nor reached its goal. A replicated log without requests
    /// has no liveness property, so its goal is to commit any entry.
    pub(crate) fn is_unfinished(&self) -> bool {
        let has_empty_logs = self.config.problem == ProblemKind::Log
            && self.state.shared.borrow().logs.iter().all(|log| log.committed_entries().is_empty());
        !self.has_failed() && (!self.monitor.judgement.terminated || has_empty_logs)
    }

    /// Whether the search for a linearization has run out of steps.
    pub(crate) fn is_linearizability_unknown(&self) -> bool {
        self.state.linearizability == Linearizability::Unknown
    }

    pub(crate) fn judgement(&self) -> Judgement {
        let mut judgement = self.monitor.judgement.clone();
        if let Some(error) = self.state.shared.borrow().error() {
            judgement.record_program_error(error.clone().into());
        }
        judgement
    }

    /// Copies what the last step changed into the state that properties are evaluated on, for
    /// `node` or, with `None`, for all nodes. Returns whether anything changed.
    fn update(&mut self, engine: &Engine, node: Option<NodeId>) -> bool {
        let mut has_changed = std::mem::take(&mut self.state.shared.borrow_mut().has_changed);
        let n = self.first_roles.len() as NodeId;
        if node.is_some_and(|node| node >= n) {
            self.state.judge_answers();
            return has_changed;
        }
        let ids = match node.filter(|_| std::mem::replace(&mut self.has_begun, true)) {
            Some(node) => node..node + 1,
            None => 0..n,
        };
        for id in ids {
            has_changed |= self.update_node(engine, id);
        }
        let RunState { log, shared, decisions, crashed, .. } = &mut self.state;
        // Skip a node that crashed in this handler, because it is unknown whether it committed
        // before the crash.
        if let Some(id) =
            node.filter(|_| self.config.problem == ProblemKind::Log).map(|node| node as usize)
            && decisions.roles[id] != FaultStatus::Byzantine
            && !crashed[id]
        {
            let Shared { logs, commands, .. } = &mut *shared.borrow_mut();
            log.update(id as NodeId, &mut logs[id], commands, engine);
        }
        has_changed
    }

    fn update_node(&mut self, engine: &Engine, node: NodeId) -> bool {
        let RunState { decisions, crashed, sent, shared, .. } = &mut self.state;
        let id = node as usize;
        let has_sent = std::mem::replace(&mut sent[id], engine.sent_by(node)) != sent[id];
        let is_noticed =
            has_sent && shared.borrow().python.as_ref().is_some_and(PythonProperties::reads_sent);
        let faults = engine.faults();
        let before = (decisions.roles[id], decisions.values[id], crashed[id]);
        crashed[id] = faults.is_crashed(node);
        decisions.values[id] = engine.trace().tally().decisions[id].map(|(value, _)| value);
        decisions.roles[id] = match self.first_roles[id] {
            _ if faults.was_corrupted_or_restored(node) => FaultStatus::Byzantine,
            FaultStatus::Correct if !faults.is_correct(node) => FaultStatus::Crashed,
            FaultStatus::Correct if crashed[id] || before.0 != FaultStatus::Correct => {
                FaultStatus::Restarted
            }
            first => first,
        };
        if decisions.values[id].is_some() && decisions.roles[id] != FaultStatus::Byzantine {
            self.first_decision.get_or_insert(engine.now());
        }
        is_noticed || before != (decisions.roles[id], decisions.values[id], crashed[id])
    }

    fn show(&mut self, engine: &Engine, end: Option<RunEnd>) {
        self.state.is_disturbed =
            engine.faults().has_any_fault() || engine.trace().tally().dropped > 0;
        self.monitor.observe(engine.now(), &self.state, end);
        if self.note_property_error(engine) {
            // A Python property has just raised an error, which leaves all Python properties open.
            // Evaluate again, so that this also applies to those that were evaluated before it.
            self.monitor.observe(engine.now(), &self.state, end);
        }
    }

    /// Copies the first error of a Python property into the judgement. Returns whether it is new.
    fn note_property_error(&mut self, engine: &Engine) -> bool {
        if self.monitor.judgement.error.is_some() {
            return false;
        }
        let Some(error) = self.state.property_error() else { return false };
        self.monitor.judgement.error = Some(Violation { tick: engine.now(), ..error });
        true
    }

    fn request(&mut self, engine: &mut Engine) {
        if let Some(client) = self.client.as_mut().filter(|_| !engine.faults().awaits_request()) {
            let is_open = |command: &str| !self.state.is_committed(command);
            if let Some(entry) = client.next_request_entry(engine.now(), is_open) {
                engine.add_schedule_entry(entry);
            }
        }
    }

    /// The tick at which a time limit of `ticks` expires, counting from `STABILISATION_FACTOR`
    /// times the end of the last fault. The factor allows for timeouts that grew by exponential
    /// backoff during the faults.
    fn expiry_tick(&self, ticks: Tick, engine: &Engine) -> Tick {
        // In reliable broadcast, a faulty sender may begin at any time, so count the limit from the
        // first decision.
        let is_free =
            self.config.problem == ProblemKind::ReliableBroadcast && self.state.has_faulty_sender();
        let begin = self.first_decision.filter(|_| is_free).unwrap_or(0);
        STABILISATION_FACTOR * engine.faults().stabilisation_tick().max(begin) + ticks
    }

    fn set_end(&mut self, engine: &mut Engine) {
        let is_done = self.monitor.judgement.terminated
            && self.monitor.verdicts(PropertyKind::Eventually).next().is_some()
            && !engine.faults().awaits_recovery()
            && self.state.shared.borrow().history.busy_clients == 0;
        let has_open_commands =
            self.state.shared.borrow().history.unanswered_indices().next().is_some();
        self.terminated = is_done.then(|| self.terminated.unwrap_or(engine.now()));
        // An `eventually_` property must still hold after all faults are over, so the run may not
        // end early.
        let done = self.terminated.filter(|_| !self.config.has_eventually());
        // If some client command is unanswered, keep running until the last fault is over, because
        // a delayed request or reply may still arrive.
        let late = if has_open_commands { engine.faults().stabilisation_tick() } else { 0 };
        let end = match (self.config.deadline, done) {
            (Some(deadline), Some(tick)) => {
                engine.limit_rounds(GRACE_ROUNDS);
                tick.max(late) + grace_period(deadline)
            }
            (Some(deadline), None) => self.expiry_tick(deadline, engine),
            (None, Some(_))
                if self.config.serves_commands()
                    && self.config.stop == Stop::Decided
                    && !has_open_commands =>
            {
                return engine.halt();
            }
            (None, _) => match self.usual_time {
                Some(ticks) => self.expiry_tick(ticks, engine),
                None => return,
            },
        };
        engine.end_before(end.min(self.until.unwrap_or(end)));
    }

    /// The limit of rounds or the default limit of time, if it has ended the run. [`Limit::of`]
    /// reports the other limits.
    pub(crate) fn reached_limit(&self, engine: &Engine) -> Option<Limit> {
        // After an error, the engine keeps counting rounds although no node acts, so report no
        // limit.
        if self.state.shared.borrow().has_failed() {
            return None;
        }
        let rounds = self.config.rounds;
        let ended = engine.observation().map_or(engine.rounds_ended(), |seen| seen.rounds);
        if ended >= rounds && !self.monitor.judgement.terminated {
            return Some(Limit::Rounds { rounds });
        }
        let tick = self.expiry_tick(self.usual_time?, engine);
        (engine.now() >= tick).then_some(Limit::Until { tick })
    }

    /// Judges the last state of the run.
    pub(crate) fn finish(&mut self, engine: &Engine) {
        if self.state.shared.borrow().has_failed() {
            return;
        }
        self.update(engine, None);
        // With `stop=agreed`, once all nodes hold the same value, that value counts as their
        // decision.
        if engine.observation().is_some_and(|seen| seen.goal_round.is_some()) {
            let values = self.state.decisions.values.iter_mut().zip(engine.held_values());
            values.for_each(|(decision, held)| *decision = decision.or(held));
        }
        self.show(engine, self.run_end(engine));
        self.measures = self.state.evaluate_measures();
        self.note_property_error(engine);
    }

    /// How the run ended, for judging liveness. `None` if it was stopped by a limit that is not a
    /// deadline.
    fn run_end(&self, engine: &Engine) -> Option<RunEnd> {
        let faults = engine.faults();
        let chance = self.state.shared.borrow().uses_chance;
        let last_round = RunEnd::Rounds { rounds: self.config.rounds, chance };
        if let Some(seen) = engine.observation() {
            let is_last = seen.rounds >= self.config.rounds;
            return seen.goal_round.map(|_| RunEnd::Stop).or(is_last.then_some(last_round));
        }
        let due = self.config.deadline.map(|deadline| self.expiry_tick(deadline, engine));
        let due = due.filter(|&due| self.until.is_none_or(|until| due <= until));
        if engine.is_sending_allowed() && !faults.awaits_request() && !faults.awaits_recovery() {
            Some(if engine.announces_rounds() { last_round } else { RunEnd::Quiescent })
        } else if due.is_some_and(|due| engine.is_sending_allowed() || due <= engine.now()) {
            Some(RunEnd::Deadline { chance })
        } else {
            let has_goal = self.monitor.verdicts(PropertyKind::Eventually).next().is_some();
            (has_goal && self.monitor.judgement.terminated).then_some(RunEnd::Stop)
        }
    }
}
