//! The judge of `problem=store` against stateright's `LinearizabilityTester`, on random histories.

use bivouac::programs::Command;
use bivouac::programs::linearizability::{self, Interval, Linearizability, Specification};
use bivouac::programs::store::judge_key;
use bivouac::{Draws, Purpose, below};
use bivouac_interpreter::Data;
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};
use std::collections::BTreeMap;

use crate::support::level;

/// The whole store, for stateright. A write returns `None`.
#[derive(Clone, Debug, Default)]
struct Store(BTreeMap<String, String>);

impl SequentialSpec for Store {
    type Op = Vec<String>;
    type Ret = Option<String>;

    fn invoke(&mut self, words: &Self::Op) -> Self::Ret {
        let key = words[1].clone();
        match words[0].as_str() {
            "get" => return self.0.get(&key).cloned(),
            "put" => _ = self.0.insert(key, words[2].clone()),
            _ => self.0.entry(key).or_default().push_str(&words[2]),
        }
        None
    }
}

fn words(command: &Command) -> Vec<String> {
    let Data::Tuple(items) = &command.operation else { panic!("{command:?}") };
    items.iter().map(Data::to_text).collect()
}

/// Two to eight commands, of which some are open. A real store executes them, but now and then
/// outside their intervals, twice or never. Few different texts make reads ambiguous.
fn random_history(seed: u32) -> Vec<Command> {
    let mut draws = Draws::new(seed.into(), Purpose::SEARCH, &[]);
    let mut random = |limit: u64| below(limit, draws.next_u64());
    let mut history = Vec::new();
    let mut effects = Vec::new();
    for index in 0..2 + random(7) as usize {
        let kind = ["get", "get", "put", "append"][random(4) as usize];
        let key = ["x", "x", "x", "y"][random(4) as usize];
        let text = ["a", "b", "c", "ab"][random(4) as usize];
        let items = [kind, key, text].into_iter().take(if kind == "get" { 2 } else { 3 });
        let requested = random(30);
        let length = 1 + random(12);
        for _ in 0..[1, 1, 1, 1, 1, 1, 0, 2][random(8) as usize] {
            let moment = if random(5) == 0 { random(42) } else { requested + random(length) };
            effects.push((moment, index));
        }
        history.push(Command {
            client: index as u32,
            number: 1,
            operation: Data::Tuple(items.map(Data::from).collect()),
            requested,
            answered: (random(5) > 0).then_some(requested + length),
            answered_by: None,
            result: Data::None,
        });
    }
    effects.sort_unstable();
    let mut store = Store::default();
    for (_, index) in effects {
        let command = &mut history[index];
        let result = store.invoke(&words(command)).filter(|_| command.answered.is_some());
        command.result = result.map_or(Data::None, Data::Text);
    }
    history
}

/// At one tick, requests come before answers. So such commands overlap.
fn stateright_accepts(history: &[Command]) -> bool {
    let mut events = Vec::new();
    for (index, command) in history.iter().enumerate() {
        events.push((command.requested, false, index));
        events.extend(command.answered.map(|tick| (tick, true, index)));
    }
    events.sort_unstable();
    let mut tester = LinearizabilityTester::new(Store::default());
    for (_, is_answer, index) in events {
        let command = &history[index];
        if is_answer {
            let result = (command.result != Data::None).then(|| command.result.to_text());
            tester.on_return(index, result).expect("it was invoked");
        } else {
            tester.on_invoke(index, words(command)).expect("each thread has one command");
        }
    }
    tester.is_consistent()
}

/// stateright also confirms each explanation: the named commands alone have no order, even if all
/// others are open.
#[test]
fn the_verdict_on_random_histories_is_that_of_stateright() {
    let histories = level::cases(5_000);
    let mut violated = 0;
    let mut with_open = 0;
    for seed in 0..histories {
        let history = random_history(seed);
        let named = (0..history.len()).find_map(|index| match judge_key(&history, index) {
            Linearizability::Holds => None,
            Linearizability::Violated(named) => Some(named),
            Linearizability::Unknown => panic!("{history:#?}"),
        });
        assert_eq!(named.is_none(), stateright_accepts(&history), "{history:#?}");
        with_open += u32::from(history.iter().any(|it| it.answered.is_none()));
        let Some(named) = named else { continue };
        violated += 1;
        let mut relaxed = history.clone();
        for index in (0..history.len()).filter(|index| !named.contains(index)) {
            relaxed[index].answered = None;
        }
        assert!(!stateright_accepts(&relaxed), "{named:?} of {history:#?}");
    }
    println!("{histories} histories, {violated} not linearizable, {with_open} with open commands");
    for count in [violated, with_open] {
        assert!((histories / 20..histories * 9 / 10).contains(&count), "{count} of {histories}");
    }
}

/// An object in which each order of the calls has another state, and whose last call always fails.
struct EveryOrderDiffers {
    last: usize,
}

impl Specification for EveryOrderDiffers {
    type State = u128;

    fn initial_state(&self) -> u128 {
        1
    }

    fn apply_call(&mut self, state: u128, index: usize, _: bool) -> Option<u128> {
        (index != self.last).then(|| state * (self.last as u128 + 1) + index as u128)
    }
}

#[test]
fn a_search_that_uses_up_its_steps_says_nothing() {
    let judge = |count: usize| {
        let calls = vec![Interval { start: 0, end: Some(1) }; count];
        linearizability::judge(&mut EveryOrderDiffers { last: count - 1 }, &calls)
    };
    assert_eq!(judge(4), Linearizability::Violated(vec![3]));
    assert_eq!(judge(16), Linearizability::Unknown);
}
