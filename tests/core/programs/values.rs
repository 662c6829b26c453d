//! The values of programs and of their messages. Expected texts are those of Python.

use bivouac::check::{Checker, complete_scenario_text};
use bivouac::gossip::PaymentReport;
use bivouac::programs::Output;
use bivouac::scenario::escape;
use bivouac::{REGISTRY, Run, RunReport, Scenario, Verdict};

use crate::support::program::scenario;
use crate::support::search;

fn run(text: &str) -> Run {
    Run::start_from_text(&REGISTRY, text)
        .unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
        .finish()
}

/// The report of a program that runs this line at the start, and prints what others send.
fn report(line: &str, settings: &str) -> RunReport {
    let receive = "def receive(me, m):\n if m.sender != me.id: print(repr(m.value))";
    run(&scenario(
        &format!(
            "\
def start(me):
 {line}
{receive}"
        ),
        settings,
    ))
    .report()
}

fn printed(report: &RunReport) -> Vec<String> {
    assert_eq!(report.error, None);
    Output::in_report(report).unwrap().printed.iter().map(|line| line.text.clone()).collect()
}

fn decisions(report: &RunReport) -> Vec<&str> {
    report.decisions.iter().map(|name| name.as_deref().unwrap_or("-")).collect()
}

#[test]
fn inputs_reach_the_program_the_report_and_the_link() {
    for (settings, values, names) in [
        ("inputs=10,-7,5", "[-7, 5, 10]", ["10", "-7", "5"]),
        ("inputs=[(1,'x'),'a',2.5]", "[2.5, 'a', (1, 'x')]", ["(1, 'x')", "a", "2.5"]),
        ("inputs=['u',1,'1']", "[1, '1', 'u']", ["'u'", "1", "'1'"]),
        ("inputs=1,1,1", "[0, 1]", ["1"; 3]),
        ("inputs=['b','b','b']", "['a', 'b']", ["b"; 3]),
        ("values=['yes','no']&shares=0,1", "['yes', 'no']", ["'no'"; 3]),
        ("values=9,8&inputs=8,2,1", "[9, 8, 1, 2]", ["8", "2", "1"]),
    ] {
        let report = report("print(me.values)\n me.decide(me.input)", &format!("n=3&{settings}"));
        assert_eq!(decisions(&report), names);
        assert_eq!(decisions(&run(&report.scenario).report()), names);
        assert_eq!(printed(&report)[0], values);
    }
}

#[test]
fn shuffled_inputs_repeat_beyond_250() {
    let report = report("print(me.input)", "n=251&inputs=shuffled");
    let mut inputs: Vec<u32> = printed(&report).iter().map(|it| it.parse().unwrap()).collect();
    assert_eq!(inputs.len(), 251);
    assert!(!inputs.is_sorted());
    inputs.sort_unstable();
    inputs.dedup();
    assert!(inputs.into_iter().eq(1..=250));
}

#[test]
fn wrong_inputs_and_lies_are_refused() {
    let many = (0..251).map(|number| number.to_string()).collect::<Vec<_>>().join(",");
    for wrong in ["1,2,3", "a,1", "A,B", "a,c", "[None,1]", "[[1],2]", "[x,y]", "[1,2],3", &many] {
        let n = if wrong == many { 251 } else { 2 };
        let errors = Scenario::parse(&REGISTRY, &format!("alg=chang-roberts&n={n}&inputs={wrong}"));
        assert_eq!(errors.expect_err(wrong)[0].key, "inputs");
    }
    for (algorithm, value) in [("program", "c"), ("majority", "v9")] {
        let errors = Scenario::parse(
            &REGISTRY,
            &format!(
                "alg={algorithm}&n=4&faulty=3&schedule=alter-3-to-0-round-1-phase-1-says-{value}"
            ),
        );
        assert_eq!(errors.expect_err(algorithm)[0].key, "schedule");
    }
}

#[test]
fn equal_values_agree_and_keep_their_types_in_messages() {
    let agreement =
        |list: &str| report(&format!("me.decide({list}[me.id])"), "n=2").verdict["agreement"];
    assert_eq!(agreement("[(1, -0.0), (True, 0)]"), Verdict::Held);
    assert_eq!(agreement("[1, '1']"), Verdict::Violated);
    assert_eq!(
        agreement("[{1: [2], 3: {.5, 4}}, {3: frozenset([4, .5]), 1: [2.0]}]"),
        Verdict::Held
    );
    assert_eq!(agreement("[[1], (1,)]"), Verdict::Violated);
    assert_eq!(agreement("[None, None]"), Verdict::Held);
    assert_eq!(agreement("[None, 'a']"), Verdict::Violated);
    assert_eq!(agreement("[2**53 + 1, float(2**53)]"), Verdict::Violated);
    let sent = report("for one in (1, 1.0, True): me.send(0, one)", "n=2&jitter=0");
    assert_eq!(printed(&sent), ["1", "1.0", "True"]);
}

#[test]
fn among_letters_another_decision_is_invalid_where_any_value_is_valid() {
    for value in ["'A'", "1", "'c'"] {
        let program = format!("def start(me): me.decide({value})");
        let mistaken = run(&scenario(&program, "n=2&inputs=a,b&problem=agreement"));
        assert_eq!(mistaken.report().verdict["validity"], Verdict::Violated);
        assert_ne!(mistaken.report().violations[0].nodes, [] as [u32; 0]);
        let meant = run(&scenario(&program, "n=2&inputs=a,a&problem=custom"));
        assert_eq!(meant.report().verdict.get("validity"), None);
    }
    let validity = |line| report(line, "n=2&inputs=7,7").verdict["validity"];
    assert_eq!(validity("me.decide(7.0)"), Verdict::Held);
    assert_eq!(validity("import enum; me.decide(enum.IntEnum('N', {'A': 7}).A)"), Verdict::Held);
    assert_eq!(validity("me.decide(8)"), Verdict::Violated);
}

#[test]
fn values_have_limits_and_visible_names() {
    let many =
        report("for i in range(300): me.send(0, i)\n me.decide(-1)", "n=2&jitter=0&stop=quiet");
    assert_eq!(decisions(&many), ["-1"; 2]);
    assert_eq!(printed(&many), (0..300).map(|number| number.to_string()).collect::<Vec<_>>());
    for (line, problem) in [
        ("for i in range(249): me.value = i", "TooManyValues"),
        ("me.decide('x' * 199)", "ValueType"),
        ("me.decide([me.sign(1)])", "ValueType"),
    ] {
        assert!(crate::support::program::problem(&report(line, "n=2")).contains(problem), "{line}");
    }
    assert_eq!(decisions(&report(r"me.decide('x\u202e\n')", "n=2"))[0], r"'x\u202e\n'");
}

#[test]
fn liars_and_faults_change_values() {
    for (faults, values) in [
        ("faulty=1&strategy=flip", &["4"][..]),
        ("faulty=1&schedule=alter-1-to-0-round-1-phase-1-says-v10", &["10"]),
        ("schedule=alter-1-to-0-msg-1-says-v9", &["9"]),
        ("schedule=alter-1-to-0-msg-1(value=2.5)", &["2.5"]),
        ("schedule=inject-1-to-0-round-1-phase-2-at-9ms(value=99)", &["3", "99"]),
    ] {
        let settings = format!("n=2&values=1,2,3,4,5,6,7,8,9,10&inputs=3,3&{faults}");
        let report = report("me.send(0, me.input)", &settings);
        assert!(values.iter().all(|&value| report.nodes[0].heard[value] == 1), "{faults}");
        assert_eq!(printed(&report), values);
    }
}

/// Node 1 sends this value to node 0, which prints it.
fn received(value: &str, settings: &str) -> Vec<String> {
    let program = format!(
        "import dataclasses, enum
@dataclasses.dataclass
class Vote: term: int; choice: str
class Seen(enum.Flag): ECHO = 1; READY = 2
def start(me):
    if me.id == 1: me.send(0, {value})
def receive(me, message): print(repr(message.value))"
    );
    printed(&run(&scenario(&program, &format!("n=2&{settings}"))).report())
}

#[test]
fn the_value_of_a_message_is_any_data() {
    for value in [
        "['a', 1]",
        "{'b'}",
        "frozenset({1})",
        "{1: (None, True)}",
        "Vote(term=1, choice='a')",
        "range(0, 3)",
        "170141183460469231731687303715884105727",
        &format!("'{}'", "x".repeat(300)),
    ] {
        assert_eq!(received(value, ""), [value]);
    }
    assert_eq!(received("Seen.ECHO | Seen.READY", ""), ["<Seen.ECHO|READY: 3>"]);
    assert_eq!(received("me.sign(['a'])", ""), ["['a']"]);
}

#[test]
fn liars_change_the_values_within_data() {
    for (value, faults, lie) in [
        ("Vote(1, 'a')", "faulty=1&strategy=flip", "Vote(term=1, choice='b')"),
        ("('echo', ['b'])", "faulty=1&strategy=flip", "('echo', ['a'])"),
        ("[1, 2]", "faulty=1&strategy=flip", "[1, 2]"),
        ("{'a', 'b'}", "schedule=alter-1-to-0-msg-1-says-b", "{'b'}"),
        ("[1, 2]", "schedule=alter-1-to-0-msg-1(value=[3])", "[3]"),
        ("[1, 2]", "schedule=alter-1-to-0-msg-1(value='b')", "'b'"),
        ("'a'", "schedule=alter-1-to-0-msg-1(value=(2.5, 'x'))", "(2.5, 'x')"),
    ] {
        assert_eq!(received(value, faults), [lie], "{value} {faults}");
    }
    assert_eq!(
        received("[1]", "schedule=inject-1-to-0-round-1-phase-2-at-50ms(value={2})"),
        ["[1]", "{2}"]
    );
}

#[test]
fn a_run_records_the_lie_within_data() {
    for faults in [
        "faulty=1&strategy=flip",
        "schedule=alter-1-to-0-msg-1-says-b",
        "schedule=alter-1-to-0-msg-1(value=['b'])",
    ] {
        let report = report("if me.id == 1: me.send(0, ['a'])", &format!("n=2&{faults}"));
        assert_eq!(
            Output::in_report(&report).unwrap().message_fields_json,
            [r#"{"value":["b"]}"#],
            "{faults}"
        );
    }
}

#[test]
fn the_checker_lies_within_data_and_keeps_its_type() {
    let breaks = |claim: &str| {
        let program = format!(
            "# bivouac: n=3 t=1 faults=byzantine timing=sync problem=consensus
def start(me): me.broadcast({{'term': 1}})
def receive(me, message): assert {claim}
def end_round(me, round): me.decide(me.input)"
        );
        let text = format!("alg=program&inputs=a,a,a&py={}", escape(&program));
        search::best(&Checker::new(&REGISTRY, &text).unwrap(), 200).is_some()
    };
    assert!(breaks("message.value.get('term', 1) == 1"));
    assert!(!breaks("isinstance(message.value.get('term', 1), int)"));
}

#[test]
fn a_wrong_program_keeps_the_settings_of_its_first_line() {
    let program = "# bivouac: n=3 t=1 faults=crash timing=sync problem=consensus\nunknown()";
    let errors = Scenario::parse(
        &REGISTRY,
        &complete_scenario_text(&REGISTRY, &format!("alg=program&py={}", escape(program))),
    );
    assert_eq!(errors.unwrap_err().iter().map(|error| &*error.key).collect::<Vec<_>>(), ["py"]);
}

#[test]
fn the_clock_and_identifiers_come_from_the_simulation() {
    let program = "import random, time, uuid
def start(me):
    random.seed(1)
    me.wake_in(1500, uuid.uuid4())
def wake(me, name): print(time.time(), str(name)[14], name)";
    let lines = printed(&run(&scenario(program, "n=2")).report());
    assert!(
        lines[0] != lines[1] && lines.iter().all(|line| line.starts_with("1.5 4 ")),
        "{lines:?}"
    );
}

#[test]
fn after_random_seed_the_numbers_depend_only_on_its_argument() {
    let draw = |argument: u32, seed: u32| {
        let line = format!("import random; random.seed({argument}); print(random.random())");
        printed(&report(&line, &format!("n=2&seed={seed}")))
    };
    let of_nodes = draw(5, 1);
    assert_eq!(of_nodes[0], of_nodes[1]);
    assert_eq!(of_nodes, draw(5, 2));
    assert_ne!(of_nodes, draw(6, 1));
}

#[test]
fn secrets_draws_from_the_seed_separately_for_each_node() {
    let line = "import secrets; print(secrets.randbits(60))";
    let draw = |seed: u32| printed(&report(line, &format!("n=2&seed={seed}")));
    let of_nodes = draw(1);
    assert_ne!(of_nodes[0], of_nodes[1]);
    assert_eq!(of_nodes, draw(1));
    assert_ne!(of_nodes, draw(2));
}

#[test]
fn the_name_of_the_module_is_program() {
    assert_eq!(printed(&report("print(__name__)", "n=1")), ["program"]);
}

#[test]
fn the_library_runs_with_numbers_as_with_letters() {
    // The two generals have values of their own.
    for name in bivouac::describe().library.keys().filter(|name| **name != "two-generals") {
        let digest = |inputs| {
            run(&format!("alg={name}&n=6&faulty=0&rounds=20&inputs={inputs}")).report().digest
        };
        assert_eq!(digest("0,1,0,0,1,1"), digest("a,b,a,a,b,b"), "{name}");
    }
}

/// Chang and Roberts count n(n + 1)/2 messages for descending identifiers. Here n more announce it.
#[test]
fn a_ring_elects_the_greatest_number() {
    let worst = run("alg=chang-roberts&n=12&inputs=12,11,10,9,8,7,6,5,4,3,2,1").report();
    assert_eq!((decisions(&worst), worst.messages.sent), (vec!["12"; 12], 78 + 12));
    assert_eq!(decisions(&run("alg=chang-roberts&n=100").report()), ["100"; 100]);
}

#[test]
fn algorithms_of_the_library_settle_a_double_spend() {
    for name in ["floodset", "phase-king"] {
        let gossip = run("alg=gossip&n=7&t=1&strategy=honest&client=conflicting").report();
        let text = PaymentReport::all_in_report(&gossip)[0].decide["program"]
            .replace("=program", &format!("={name}"));
        let report = run(&format!("{text}&strategy=silent")).report();
        assert_eq!(report.error, None, "{name}");
        let verdicts = ["agreement", "termination"].map(|name| report.verdict[name]);
        assert_eq!(verdicts, [Verdict::Held; 2], "{name}");
    }
}

/// Many programs cancel a timer by giving the next one a new name.
#[test]
fn a_node_can_use_thousands_of_names_for_timers() {
    let program = "\
def start(me): wake(me, ('tick', 0))
def wake(me, name): me.wake_in(1, ('tick', name[1] + 1)) if name[1] < 3000 else me.decide('a')";
    let run = bivouac::Run::start_from_text(
        &REGISTRY,
        &format!("alg=program&n=1&py={}", escape(program)),
    )
    .unwrap();
    assert!(run.finish().judgement().terminated);
}
