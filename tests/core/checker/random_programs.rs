//! The checker on small random programs. These read the round, the phase and the sender of
//! messages: directly, through helpers, and from stored messages.

use bivouac::check::Checker;
use bivouac::scenario::escape;
use bivouac::{REGISTRY, Run};
use rayon::prelude::*;

use crate::support::level;
use crate::support::scenarios::Pick;
use crate::support::search;

/// The random runs of each program.
const RUNS: u32 = 300;

/// What all programs share. A node sends only a few times, so its runs end.
const HELPERS: &str = "\
def part(message, name):
    return getattr(message, name)

def latest(me):
    return me.last

def tell(me, to, value):
    if me.left:
        me.left -= 1
        me.broadcast(value) if to is None else me.send(to % me.n, value)

def choose(me, value):
    if me.chosen is None and value in me.values:
        me.chosen = value
        me.decide(value)
";

/// Writes one program.
struct Writer {
    pick: Pick,
    has_rounds: bool,
}

impl Writer {
    fn chance(&mut self, percent: u32) -> bool {
        self.pick.between(1, 100) <= percent
    }

    /// A comparison of one field of `message`, which is an expression.
    fn field_test(&mut self, message: &str) -> String {
        let name = self.pick.one_of(&["round", "phase", "sender", "value"]);
        let field = match self.pick.between(0, 2) {
            0 => format!("{message}.{name}"),
            1 => format!("part({message}, '{name}')"),
            _ => format!("(lambda it: it.{name})({message})"),
        };
        let operator = self.pick.one_of(&["==", "==", "!=", ">"]);
        match name {
            "value" => format!("{field} == {}", self.pick.one_of(&["'a'", "'b'"])),
            "sender" => format!("{field} {operator} {}", self.pick.between(0, 1)),
            _ => format!("{field} {operator} {}", self.pick.between(1, 2)),
        }
    }

    /// A test of a message that `node` has stored.
    fn stored_test(&mut self, node: &str) -> String {
        let stored = self.pick.one_of(&["N.last", "latest(N)", "N.from_node.get(0)"]);
        let stored = stored.replace('N', node);
        format!("({stored} is not None and {})", self.field_test(&stored))
    }

    /// A condition in `handler`.
    fn condition(&mut self, handler: &str) -> String {
        match self.pick.between(0, 7) {
            0..=2 if handler == "receive" => self.field_test("message"),
            0 if handler == "end_round" => format!("round == {}", self.pick.between(1, 2)),
            1 if handler == "end_round" => "me.silent(round)".into(),
            0..=4 => self.stored_test("me"),
            5 => format!("me.x == {}", self.pick.between(0, 2)),
            6 => format!("me.id == {}", self.pick.between(0, 1)),
            _ => "me.input == 'a'".into(),
        }
    }

    fn send(&mut self) -> String {
        let to = self.pick.one_of(&["None", "0", "me.id + 1"]);
        format!("tell(me, {to}, {})", self.pick.one_of(&["me.input", "'a'", "'b'"]))
    }

    fn action(&mut self, handler: &str) -> String {
        match self.pick.between(0, 9) {
            0..=2 => self.send(),
            3 if !self.has_rounds => "me.round = 2".into(),
            3..=5 => format!("me.x = {}", self.pick.one_of(&["1", "2", "min(me.x + 1, 3)"])),
            6 if handler == "receive" => "choose(me, message.value)".into(),
            6 | 7 => format!("choose(me, {})", self.pick.one_of(&["me.input", "'a'", "'b'"])),
            _ => format!("assert not ({})", self.condition(handler)),
        }
    }

    /// The body of `handler`: some actions under conditions.
    fn body(&mut self, handler: &str) -> String {
        let statement = |_| {
            let count = self.pick.between(1, 2);
            let conditions: Vec<_> = (0..count).map(|_| self.condition(handler)).collect();
            format!("    if {}: {}\n", conditions.join(" and "), self.action(handler))
        };
        (0..2).map(statement).collect()
    }

    fn invariant(&mut self) -> String {
        let test = |_| match self.pick.between(0, 4) {
            0 => "node.crashed".into(),
            1 => format!("node.x == {}", self.pick.between(1, 3)),
            2 => format!("nodes[0].x == {}", self.pick.between(0, 2)),
            _ => self.stored_test("node"),
        };
        let tests: Vec<String> = (0..2).map(test).collect();
        let tests = tests.join(" and ");
        format!("def invariant_never(nodes):\n    return not any({tests} for node in nodes)\n")
    }

    fn program(&mut self) -> String {
        let timing = if self.has_rounds { "sync rounds=2" } else { "async" };
        let problem = ["custom", "custom", "custom", "agreement", "broadcast", "commit"];
        let mut lines = vec![
            format!(
                "# bivouac: n={} f={} faults={} timing={timing} channels={} problem={}\n{HELPERS}",
                self.pick.one_of(&["2", "2", "3"]),
                self.pick.one_of(&["0", "1", "1"]),
                self.pick.one_of(&["crash", "crash", "byzantine"]),
                self.pick.one_of(&["reliable", "reliable", "lossy"]),
                self.pick.one_of(&problem),
            ),
            "def start(me):".into(),
            "    me.x, me.left, me.chosen, me.last, me.from_node = 0, 2, None, None, {}".into(),
            format!("    {}", self.send()),
        ];
        if self.chance(30) {
            lines.push(format!("    {}", self.send()));
        }
        if !self.has_rounds && self.chance(30) {
            lines.push("    me.wake_in(15, 'once')\ndef wake(me, name):".into());
            lines.push(self.body("wake"));
        }
        lines.push("def receive(me, message):".into());
        lines.push(self.body("receive"));
        let store = ["me.last = message", "me.last = me.from_node[message.sender] = message"];
        lines.push(format!("    {}", self.pick.one_of(&store)));
        if self.has_rounds {
            lines.push("def end_round(me, round):".into());
            lines.push(self.body("end_round"));
        }
        if self.chance(50) {
            lines.push(self.invariant());
        }
        lines.join("\n")
    }
}

/// Whether the checker finds a counterexample to the program with this number. Asserts that the
/// counterexample is within the model, and fails in the same way without the checker.
fn is_broken(number: u64) -> bool {
    let mut pick = Pick::new(number);
    let has_rounds = pick.between(0, 1) == 1;
    let program = Writer { pick, has_rounds }.program();
    let checker = Checker::new(&REGISTRY, &format!("alg=program&py={}", escape(&program)));
    let checker = checker.unwrap_or_else(|errors| panic!("{errors:?}\n{program}"));
    let Some(origin) = search::first(&checker, RUNS) else { return false };
    let (case, violation) = checker.execute_random_run(&origin);
    assert!(checker.model().allows(&case.byzantine, &case.schedule), "{case:?}\n{program}");
    let text = checker.replay_scenario(&case).unwrap().canonical_text();
    let replayed =
        Run::start_from_text(&REGISTRY, &text).unwrap().finish().judgement().failure().cloned();
    assert_eq!(replayed.map(|it| it.property), violation.map(|it| it.property), "{text}");
    true
}

#[test]
fn a_counterexample_to_a_random_program_is_within_the_model_and_replays() {
    let count = level::choose(4, 40, 2_000);
    let broken = (0..count).into_par_iter().filter(|&number| is_broken(number)).count() as u64;
    // Programs that all fail, or all pass, would show nothing.
    let is_mixed = broken > count / 5 && count - broken > count / 5;
    assert!(is_mixed || level::is_quick(), "{broken} of {count}");
}
