//! The breadth-first search over the states of the whole system, for one set of Byzantine nodes.
//!
//! A state of the system has one [set of possible states](super::sets) for each node. As in the
//! engine, a round ends when no message is in transit. At the start of the run and at the end of
//! each round, the nodes run their handlers one after another.

use super::alphabet::Alphabet;
use super::sets::{EMPTY, Inbox, Move, Set, Sets, Times};
use super::transitions::{Label, Transitions};
use super::{Halt, Options, Reason, SLICE};
use bivouac_programs::InternTable;
use bivouac_programs::steps::{Act, Assessment, NodeView, Trigger};
use bivouac_scenario::model::Model;
use bivouac_sim::{NodeId, Round, Value};
use rustc_hash::FxHashMap;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

/// The maximum number of nodes in an exhaustive search.
pub(super) const NODES_MAX: usize = 16;
/// The maximum number of handlers that run in a row at the start or at the end of a round. It stops
/// nodes that keep sending messages to themselves.
const TURNS_MAX: u16 = 1_000;

/// The faults that one pass of the search allows.
#[derive(Clone, Debug)]
pub(super) struct Faults {
    pub(super) byzantine: Vec<NodeId>,
    /// The maximum number of crashes.
    pub(super) crashes: u32,
    pub(super) is_lossy: bool,
}

/// A state of the system.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct State {
    /// The interned id of everything that the properties can read in this state.
    observation: u32,
    /// How many rounds have ended, or are ending.
    round: Round,
    /// Once all nodes have finished, the number of the last round that the search still follows.
    /// `None` before that.
    last_round: Option<Round>,
    /// At the start of the run and at the end of a round, nodes run their handlers one after
    /// another, and this counts how far they have got. `None` while messages are being delivered.
    turn: Option<u16>,
    /// How many timers have fired.
    fired: u16,
    sets: [Set; NODES_MAX],
}

/// A transition between two states of the system.
#[derive(Clone, Copy, Debug)]
enum Step {
    /// A node takes a step that others can observe. If the last field is set, the node crashes just
    /// before the action with that index.
    Move(NodeId, Option<Trigger>, Move, Option<usize>),
    /// A node crashes between two handlers.
    Crash(NodeId),
    EndRound,
}

/// How one step of the system changes the set of possible states of a single node.
#[derive(Clone, Copy, Debug)]
pub(super) enum Change {
    Move(Option<Trigger>, Move, Option<usize>),
    Deliver(Inbox, bool),
    EndRound,
    Crash,
}

/// A run of the search that violates a property.
#[derive(Debug)]
pub(super) struct Path {
    pub(super) inputs: Vec<Value>,
    pub(super) changes: Vec<(NodeId, Change)>,
    /// True if this run violates only liveness: nothing more can happen, but some node is still
    /// waiting.
    pub(super) is_liveness: bool,
    /// True if this run ends only because it reached the search's limit on rounds.
    pub(super) is_cut: bool,
}

/// Which limits of the search, on timers or on rounds, have stopped at least one run early.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Cuts {
    pub(super) timers: bool,
    pub(super) rounds: bool,
}

/// The messages that one move sends, as an inbox for each receiver.
type Mail = Rc<[(NodeId, Inbox)]>;

#[derive(Debug)]
pub(super) struct System {
    pub(super) faults: Faults,
    pub(super) sets: Sets,
    pub(super) alphabet: Alphabet,
    pub(super) cuts: Cuts,
    /// If true, a run that ends while some node is still waiting is reported as a violation of
    /// liveness.
    pub(super) judges_termination: bool,
    n: usize,
    model: Arc<Model>,
    options: Options,
    /// The maximum number of rounds that the search follows while some node has not finished.
    rounds: Round,
    /// The input vector of each initial state.
    inputs: Vec<Vec<Value>>,
    /// For each assignment of inputs, the index of the first assignment that allows the same
    /// decisions. Such assignments are searched together.
    classes: Vec<u32>,
    states: InternTable<u32>,
    /// For each state, the state from which it was first reached. An initial state is its own
    /// parent.
    parents: Vec<u32>,
    /// The state that is being expanded.
    current: u32,
    /// How many successors of the current state have been computed, so that the search can resume
    /// after a pause.
    steps_done: usize,
    views: InternTable<NodeView>,
    /// The distinct combinations of what properties can read. Each is a pair of ids: one for the
    /// nodes' inputs, and one for the visible state of all nodes.
    observations: InternTable<u32>,
    judgements: Vec<Assessment>,
    mail: FxHashMap<(Label, Option<usize>), Mail>,
    lies: FxHashMap<(NodeId, Round), Inbox>,
    /// While a violating run is being reconstructed, collects what each of its steps does to each
    /// node. `None` during the search itself.
    changes: Option<Vec<(NodeId, Change)>>,
}

/// If a node crashes just before the action at index `cut`, some of the sends that follow directly
/// may still get out, at most one per receiver. Returns their indices in `acts`.
pub(super) fn last_messages(acts: &[Act], cut: usize) -> Vec<usize> {
    let receiver =
        |index| if let Act::Send(to, _) = acts[index] { Some((index, to)) } else { None };
    let mut receivers = BTreeSet::new();
    let sends = (cut..acts.len()).map_while(receiver);
    sends.filter(|&(_, to)| receivers.insert(to)).map(|(index, _)| index).collect()
}

/// Whether crashing before the action at `cut` can have an effect that crashing one action earlier
/// cannot.
fn is_new_crash(acts: &[Act], cut: usize) -> bool {
    let Act::Send(..) = acts[cut] else { return false };
    let Some(&Act::Send(before, _)) = acts[..cut].last() else { return true };
    let mut sends = acts[cut..].iter().take_while(|act| matches!(act, Act::Send(..)));
    sends.any(|act| matches!(act, Act::Send(to, _) if *to == before))
}

impl System {
    pub(super) fn new(
        transitions: &mut Transitions,
        model: Arc<Model>,
        options: Options,
        rounds: Round,
        faults: Faults,
        alphabet: Alphabet,
        inputs: Vec<Vec<Value>>,
    ) -> Self {
        let mut system = Self {
            judges_termination: !faults.is_lossy,
            faults,
            sets: Sets::new(options.merges_steps),
            alphabet,
            cuts: Cuts::default(),
            n: inputs[0].len(),
            model,
            options,
            rounds,
            inputs,
            classes: Vec::new(),
            states: InternTable::default(),
            parents: Vec::new(),
            current: 0,
            steps_done: 0,
            views: InternTable::default(),
            observations: InternTable::default(),
            judgements: Vec::new(),
            mail: FxHashMap::default(),
            lies: FxHashMap::default(),
            changes: None,
        };
        system.classes = system.classes(transitions);
        let mut first = State { turn: Some(0), ..State::default() };
        for node in (0..system.n as NodeId).filter(|it| !system.faults.byzantine.contains(it)) {
            first.sets[node as usize] = system.sets.single(node);
        }
        for index in 0..system.inputs.len() as u32 {
            first.observation =
                system.observe(transitions, index, &vec![NodeView::default(); system.n]);
            system.add(&first, index);
        }
        system
    }

    /// Groups the assignments of inputs by which decisions they allow, and returns the first member
    /// of each one's group. Once the nodes have started, the properties cannot tell the members of
    /// a group apart.
    fn classes(&self, transitions: &mut Transitions) -> Vec<u32> {
        let (values, mut firsts) = (transitions.steps.values().len() as u8, BTreeMap::new());
        let class = |(index, inputs): (u32, &Vec<Value>)| {
            let allows = |value| {
                let views =
                    vec![NodeView { decision: Some(Value(value)), ..NodeView::default() }; self.n];
                transitions.steps.judge(inputs, &self.faults.byzantine, false, &views).is_safe
            };
            if !self.options.merges_inputs {
                return index;
            }
            *firsts.entry((0..=values).map(allows).collect::<Vec<_>>()).or_insert(index)
        };
        (0..).zip(&self.inputs).map(class).collect()
    }

    pub(super) fn count(&self) -> u64 {
        self.states.count().into()
    }

    pub(super) fn bytes(&self) -> u64 {
        let tables = self.states.bytes() + self.views.bytes() + self.observations.bytes();
        let lists = 8 * self.parents.len() + 16 * self.judgements.len() + 160 * self.mail.len();
        self.sets.bytes() + tables + lists as u64
    }

    /// The decisions of the nodes in each state so far.
    pub(super) fn decisions(&self) -> impl Iterator<Item = Vec<Option<Value>>> {
        (0..self.views.count()).map(|it| self.views[it].iter().map(|view| view.decision).collect())
    }

    fn words(&self, state: &State) -> ([u32; NODES_MAX + 3], usize) {
        let pair = |low: u16, high: Option<u16>| {
            u32::from(low) << 16 | u32::from(high.unwrap_or(u16::MAX))
        };
        let mut words = [0; NODES_MAX + 3];
        words[0] = state.observation;
        (words[1], words[2]) = (pair(state.round, state.last_round), pair(state.fired, state.turn));
        words[3..].copy_from_slice(&state.sets);
        (words, self.n + 3)
    }

    fn state(&self, number: u32) -> State {
        let words = &self.states[number];
        let pair =
            |word: u32| ((word >> 16) as u16, Some(word as u16).filter(|&it| it != u16::MAX));
        let ((round, last_round), (fired, turn)) = (pair(words[1]), pair(words[2]));
        let mut sets = [EMPTY; NODES_MAX];
        sets[..self.n].copy_from_slice(&words[3..]);
        State { observation: words[0], round, last_round, turn, fired, sets }
    }

    fn add(&mut self, state: &State, parent: u32) {
        let (words, length) = self.words(state);
        if self.states.insert(&words[..length]).1 {
            self.parents.push(parent);
        }
    }

    fn observe(&mut self, transitions: &mut Transitions, inputs: u32, views: &[NodeView]) -> u32 {
        let (number, is_new) = self.observations.insert(&[inputs, self.views.number(views)]);
        if is_new {
            let Faults { byzantine, is_lossy, .. } = &self.faults;
            let inputs = &self.inputs[inputs as usize];
            // Assume that the network misbehaved if it is lossy, or asynchronous with timers. The
            // search does not track whether a timer really fired because a message was late.
            let is_disturbed =
                *is_lossy || (self.model.asynchronous && transitions.steps.has_timers());
            self.judgements.push(transitions.steps.judge(inputs, byzantine, is_disturbed, views));
        }
        number
    }

    fn inputs_of(&self, state: &State) -> u32 {
        self.observations[state.observation][0]
    }

    fn views_of(&self, state: &State) -> &[NodeView] {
        &self.views[self.observations[state.observation][1]]
    }

    /// Continues the breadth-first search until it finds a violating path, or returns `None` when
    /// all states are explored.
    pub(super) fn search(&mut self, transitions: &mut Transitions) -> Result<Option<Path>, Halt> {
        while self.current < self.states.count() {
            if transitions.work >= SLICE {
                return Err(Halt::Pause);
            }
            let number = self.current;
            let state = self.state(number);
            let steps = self.steps(transitions, &state)?;
            while let Some(&step) = steps.get(self.steps_done) {
                let after = self.apply(transitions, state, step)?;
                self.steps_done += 1;
                let Some(after) = after else { return self.path(transitions, number, Some(step)) };
                self.add(&after, number);
            }
            transitions.work += 1 + steps.len() as u32;
            self.current += 1;
            self.steps_done = 0;
            if self.is_blocked(transitions, &state) {
                return self.path(transitions, number, None);
            }
        }
        Ok(None)
    }

    /// The last round that ends in this search.
    fn last_round(&self, state: &State) -> Round {
        state.last_round.unwrap_or(self.rounds)
    }

    /// Whether the run can end in this state while a node is waiting.
    fn is_blocked(&mut self, transitions: &Transitions, state: &State) -> bool {
        if state.turn.is_some() || state.round < self.last_round(state) {
            return false;
        }
        self.cuts.rounds |= state.last_round.is_none() && state.round < transitions.steps.rounds();
        let can_rest = |&set: &Set| {
            let mut members = self.sets.members(set).iter();
            set == EMPTY || members.any(|&it| self.sets.is_at_rest(transitions, it))
        };
        self.judges_termination
            && self.judgements[state.observation as usize].is_waiting
            && state.sets[..self.n].iter().all(can_rest)
    }

    fn steps(&mut self, transitions: &mut Transitions, state: &State) -> Result<Vec<Step>, Halt> {
        let (mut steps, views) = (Vec::new(), self.views_of(state));
        let crashed = views.iter().filter(|view| view.crashed).count() as u32;
        // Without Python properties, a crash is only visible through the messages that are not
        // sent. On a lossy asynchronous network, message loss already covers that.
        let is_seen = transitions.steps.has_properties() || !self.options.omits_crashes;
        let is_covered = !is_seen && self.model.asynchronous && self.faults.is_lossy;
        let is_first = (state.round, state.turn) == (0, Some(0));
        let crashes_now = is_seen && (is_first || state.turn.is_none());
        for node in (0..self.n as NodeId).filter(|&node| state.sets[node as usize] != EMPTY) {
            let may_crash =
                !is_covered && crashed < self.faults.crashes && !self.model.trusted.contains(&node);
            steps.extend((may_crash && crashes_now).then_some(Step::Crash(node)));
            let trigger = match state.turn {
                None => None,
                Some(turn)
                    if self.next_turn(transitions, state, turn) % self.n != node as usize =>
                {
                    continue;
                }
                Some(turn) if self.next_turn(transitions, state, turn) >= self.n => {
                    Some(Trigger::Own)
                }
                Some(_) if state.round > 0 => Some(Trigger::EndRound(state.round)),
                Some(_) => {
                    Some(Trigger::Start(self.inputs[self.inputs_of(state) as usize][node as usize]))
                }
            };
            for &one in &*self.sets.moves(transitions, state.sets[node as usize], trigger)? {
                if one.is_timer && state.fired >= self.options.timers {
                    self.cuts.timers = true;
                    continue;
                }
                steps.push(Step::Move(node, trigger, one, None));
                let acts = &transitions.labels[one.label];
                let cuts = (0..acts.len()).filter(|&cut| may_crash && is_new_crash(acts, cut));
                steps.extend(cuts.map(|cut| Step::Move(node, trigger, one, Some(cut))));
            }
        }
        let can_end = |&set: &Set| set == EMPTY || self.sets.all_emptied(set) != EMPTY;
        if state.turn.is_none()
            && state.round < state.last_round.unwrap_or(self.rounds)
            && state.sets[..self.n].iter().all(can_end)
        {
            steps.push(Step::EndRound);
        }
        Ok(steps)
    }

    /// Nodes run their handlers in rotation at the start and at the end of a round. Returns the
    /// first position at or after `turn` whose node has something to do, or `usize::MAX` if there
    /// is none.
    fn next_turn(&self, transitions: &Transitions, state: &State, turn: u16) -> usize {
        let has_own = |&it: &u32| transitions.steps.has_own_messages(self.sets.local(it));
        let acts = |turn: &usize| {
            let members = self.sets.members(state.sets[turn % self.n]);
            !members.is_empty() && (*turn < self.n || members.iter().any(has_own))
        };
        (usize::from(turn)..usize::from(turn) + 2 * self.n).find(acts).unwrap_or(usize::MAX)
    }

    fn note(&mut self, node: NodeId, change: Change) {
        if let Some(changes) = &mut self.changes {
            changes.push((node, change));
        }
    }

    fn deliver(
        &mut self,
        transitions: &mut Transitions,
        state: &mut State,
        (node, mail): (NodeId, Inbox),
    ) -> Result<(), Halt> {
        let (set, closes) = (&mut state.sets[node as usize], state.turn.is_none());
        if *set != EMPTY {
            *set = self.sets.deliver(transitions, (*set, mail, closes))?;
            self.note(node, Change::Deliver(mail, closes));
        }
        Ok(())
    }

    /// The state after a step; `None` if the step violates safety.
    fn apply(
        &mut self,
        transitions: &mut Transitions,
        mut state: State,
        step: Step,
    ) -> Result<Option<State>, Halt> {
        match step {
            Step::EndRound => {
                for node in 0..self.n {
                    state.sets[node] = self.sets.all_emptied(state.sets[node]);
                    self.note(node as NodeId, Change::EndRound);
                }
                (state.round, state.turn) = (state.round + 1, Some(0));
            }
            Step::Crash(node) => {
                let mut view = NodeView { crashed: true, ..self.views_of(&state)[node as usize] };
                if state.turn.is_some() {
                    let input = self.inputs[self.inputs_of(&state) as usize][node as usize];
                    view.fields = transitions.fields_at_start(node, input)?;
                }
                state.sets[node as usize] = EMPTY;
                self.note(node, Change::Crash);
                if !self.show(transitions, &mut state, node, view) {
                    return Ok(None);
                }
            }
            Step::Move(node, trigger, one, cut) => {
                self.note(node, Change::Move(trigger, one, cut));
                if !self.show_all(transitions, &mut state, node, (one.label, cut)) {
                    return Ok(None);
                }
                state.turn =
                    state.turn.map(|it| self.next_turn(transitions, &state, it) as u16 + 1);
                state.fired += u16::from(one.is_timer);
                state.sets[node as usize] = if cut.is_some() { EMPTY } else { one.to };
                self.deliver(transitions, &mut state, (node, EMPTY))?;
                for &mail in &*self.mail(transitions, one.label, cut) {
                    self.deliver(transitions, &mut state, mail)?;
                }
            }
        }
        match state.turn {
            Some(TURNS_MAX..) => return Ok(None),
            Some(turn) if self.next_turn(transitions, &state, turn) == usize::MAX => {
                self.begin_round(transitions, &mut state)?;
            }
            _ => {}
        }
        Ok(Some(state))
    }

    /// Begins delivering the messages of a round, after all nodes have run their handlers for its
    /// start. Also adds every possible Byzantine message to each inbox.
    fn begin_round(
        &mut self,
        transitions: &mut Transitions,
        state: &mut State,
    ) -> Result<(), Halt> {
        let (class, views) =
            (self.classes[self.inputs_of(state) as usize], self.views_of(state).to_vec());
        (state.turn, state.observation) = (None, self.observe(transitions, class, &views));
        for node in 0..self.n as NodeId {
            let lies = self.lies(transitions, node, state.round + 1);
            self.deliver(transitions, state, (node, lies))?;
        }
        Ok(())
    }

    /// Evaluates the safety properties after each handler that `node` runs within one step, which
    /// includes handling its messages to itself. Returns whether they all hold.
    fn show_all(
        &mut self,
        transitions: &mut Transitions,
        state: &mut State,
        node: NodeId,
        (label, cut): (Label, Option<usize>),
    ) -> bool {
        let mut view = self.views_of(state)[node as usize];
        for index in 0..transitions.labels[label].len() {
            view.crashed |= Some(index) == cut;
            match transitions.labels[label][index] {
                Act::Decide(value) if !view.crashed => view.decision = Some(value),
                Act::Return(fields) => {
                    view.fields = fields;
                    let holds = self.show(transitions, state, node, view);
                    if !holds || view.crashed {
                        return holds;
                    }
                }
                Act::Fail => return false,
                _ => {}
            }
        }
        true
    }

    fn show(
        &mut self,
        transitions: &mut Transitions,
        state: &mut State,
        node: NodeId,
        view: NodeView,
    ) -> bool {
        if self.views_of(state)[node as usize] != view {
            let mut views = [NodeView::default(); NODES_MAX];
            views[..self.n].copy_from_slice(self.views_of(state));
            views[node as usize] = view;
            state.observation = self.observe(transitions, self.inputs_of(state), &views[..self.n]);
        }
        let Assessment { is_safe, rounds_left, .. } = self.judgements[state.observation as usize];
        if let (None, Some(left)) = (state.last_round, rounds_left) {
            state.last_round = Some(transitions.steps.rounds().min(state.round + left));
        }
        is_safe
    }

    /// The inbox entries that let any one of `messages` arrive repeatedly, as often as the search's
    /// limit on copies allows.
    fn repeated(&mut self, messages: &[u32]) -> Vec<super::sets::Item> {
        match self.options.repeats {
            Some(count) => vec![self.sets.item(messages, Times::AtMostOnce); count.into()],
            None => vec![self.sets.item(messages, Times::Any)],
        }
    }

    fn mail(&mut self, transitions: &Transitions, label: Label, cut: Option<usize>) -> Mail {
        if let Some(known) = self.mail.get(&(label, cut)) {
            return known.clone();
        }
        let (acts, mut items) = (&transitions.labels[label], BTreeMap::<_, Vec<_>>::new());
        let sure = (0..cut.unwrap_or(acts.len())).map(|index| (index, Times::Once));
        let last = cut.into_iter().flat_map(|cut| last_messages(acts, cut));
        for (index, times) in sure.chain(last.map(|index| (index, Times::AtMostOnce))) {
            let Act::Send(to, message) = acts[index] else { continue };
            if self.faults.is_lossy {
                items.entry(to).or_default().extend(self.repeated(&[message]));
            } else {
                items.entry(to).or_default().push(self.sets.item(&[message], times));
            }
        }
        let mail: Mail =
            items.into_iter().map(|(to, items)| (to, self.sets.inbox(items))).collect();
        self.mail.insert((label, cut), mail.clone());
        mail
    }

    /// The inbox of all messages that Byzantine nodes may send to the node `to` in `round`.
    fn lies(&mut self, transitions: &mut Transitions, to: NodeId, round: Round) -> Inbox {
        if let Some(&known) = self.lies.get(&(to, round)) {
            return known;
        }
        let (mut items, steps) = (Vec::new(), &mut transitions.steps);
        for liar in self.faults.byzantine.clone() {
            if steps.neighbours(liar).contains(&to) {
                let messages = self.alphabet.messages(liar, round).into_iter();
                items.extend(
                    self.repeated(&messages.map(|it| steps.number(it)).collect::<Vec<_>>()),
                );
            }
        }
        let inbox = self.sets.inbox(items);
        self.lies.insert((to, round), inbox);
        inbox
    }

    /// Reconstructs the path from an initial state to the state `end`, followed by `last`, the step
    /// that violates safety, if there is one.
    fn path(
        &mut self,
        transitions: &mut Transitions,
        end: u32,
        last: Option<Step>,
    ) -> Result<Option<Path>, Halt> {
        let parent = |&number: &u32| Some(self.parents[number as usize]).filter(|&it| it != number);
        let numbers: Vec<u32> = std::iter::successors(Some(end), parent).collect();
        let states: Vec<State> = numbers.iter().rev().map(|&number| self.state(number)).collect();
        // Every step on the path is already cached, so these calls never pause.
        let mut steps = Vec::new();
        for pair in states.windows(2) {
            let all = self.steps(transitions, &pair[0])?;
            let leads_there = |step: &Step| {
                self.apply(transitions, pair[0], *step).is_ok_and(|after| after == Some(pair[1]))
            };
            steps.push(all.into_iter().find(leads_there).ok_or(Reason::Unconfirmed)?);
        }
        self.changes = Some(Vec::new());
        for (&state, step) in states.iter().zip(steps.into_iter().chain(last)) {
            self.apply(transitions, state, step)?;
        }
        Ok(Some(Path {
            inputs: self.inputs[self.inputs_of(&states[0]) as usize].clone(),
            changes: self.changes.take().unwrap_or_default(),
            is_liveness: last.is_none(),
            is_cut: last.is_none() && self.state(end).round < transitions.steps.rounds(),
        }))
    }
}
