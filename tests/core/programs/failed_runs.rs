//! An error leaves all verdicts open, except for what was violated before it. Most programs here
//! fail after all nodes have decided the same value, so that the run would look like a success.

use bivouac::REGISTRY;
use bivouac::questions::answer;
use bivouac::scenario::escape;
use serde_json::Value;

use crate::support::command::{Answer, call, reports};

const ALWAYS: &str = "\
def start(me):
    print(1)
    me.decide('a')
    1//0
";
const DECIDES: &str = "def start(me):\n    me.decide(me.input)\n";
const MODEL: &str = "&faults=crash&timing=sync&problem=consensus";

fn alone(program: &str) -> String {
    format!("alg=program&n=1&py={}", escape(program))
}

/// It fails if the input is `b`.
fn sometimes() -> String {
    alone(&format!("{DECIDES}    assert me.input == 'a'\n"))
}

#[test]
fn the_command_prints_the_output_and_then_the_error() {
    let run = call(&["run", &alone(ALWAYS)], "");
    assert_eq!(run.code, 1);
    let verdicts = "agreement open, validity open, termination open";
    assert_eq!(run.out.lines().collect::<Vec<_>>()[1..4], ["node 0, 0 ms: 1", "", verdicts]);
    assert!(run.err.contains("fails on node 0") && run.err.contains("line 4"), "{}", run.err);
    assert_eq!(call(&["run", &alone(ALWAYS), "--format=csv"], "").code, 1);
}

#[test]
fn no_part_of_a_report_says_that_a_property_held() {
    let report = reports(&[format!("alg=program&n=1&py={}", escape(ALWAYS))]).remove(0);
    assert!(report["output"]["error"].is_object(), "{report}");
    assert!(!report.to_string().contains("\"held\""), "{report}");
}

/// A second program, which does not fail, tells which runs have the input `b`.
#[test]
fn a_sweep_counts_errors_and_judges_the_other_runs() {
    let sweep = |more: &[&str]| call(&[&["sweep", &sometimes()], more].concat(), "");
    let each = sweep(&["--each=run", "--format=json"]);
    let rows: Vec<Value> = each.out.lines().map(|it| serde_json::from_str(it).unwrap()).collect();
    let texts: Vec<_> =
        rows.iter().map(|row| format!("{}&seed={}", alone(DECIDES), row["seed"])).collect();
    let mut seeds = Vec::new();
    for (row, report) in rows.iter().zip(reports(&texts)) {
        let fails = report["decisions"][0] == "b";
        assert!(row["error"] == fails && row["messages"].is_null() == fails, "{row}");
        assert_eq!(row["agreement"], if fails { "open" } else { "held" }, "{row}");
        seeds.extend(fails.then(|| row["seed"].to_string()));
    }
    let (errors, others) = (seeds.len(), 100 - seeds.len());
    let cells = sweep(&["--measures=agreement_held"]);
    assert!(
        cells.out.starts_with("runs,refused,errors,at_limit,agreement_held,agreement_held_of,")
    );
    assert!(cells.out.contains(&format!("\n100,0,{errors},0,{others},100,")), "{}", cells.out);
    let said = format!(
        "{errors} of 100 runs raised an error. The first was the run with seed={}. At 0 ms",
        seeds[0]
    );
    assert!(cells.err.contains(&said) && each.err == cells.err, "{}", cells.err);
    assert!(sweep(&["--format=table"]).out.starts_with("runs  errors"));
    assert_eq!((cells.code, each.code), (1, 1));

    let runs = bivouac::sweep::sample(&REGISTRY, &sometimes(), "agreement", 0..100).into_iter();
    let failed = runs.filter_map(|(seed, value)| (value == "error").then_some(seed));
    assert_eq!(failed.collect::<Vec<_>>(), seeds);
}

#[test]
fn no_goal_of_a_lesson_is_reached_and_the_failed_run_is_shown() {
    for (goal, text) in [
        ("agreement is held", alone(ALWAYS)),
        ("decision of 0 is a", alone(ALWAYS)),
        ("messages is at most 5", alone(ALWAYS)),
        ("messages is less with inputs=b", sometimes() + "&inputs=a"),
        ("same messages to 0 with seed=2", alone(ALWAYS)),
        ("percent of 20 runs where agreement=violated is 0", sometimes()),
        ("greatest messages in 20 runs is 0", sometimes()),
        ("breaks in 20 tries", sometimes() + MODEL),
        ("breaks in 20 tries is no", sometimes() + MODEL),
    ] {
        let found = answer(&REGISTRY, goal, &text).expect(goal);
        assert_ne!(found.answer, "yes", "{goal}");
        assert_eq!(call(&["run", &found.scenario.expect(goal)], "").code, 1, "{goal}");
    }
}

#[test]
fn a_violation_before_an_error_is_still_counted_and_answered() {
    let text = alone(
        "def start(me): me.wake_in(1, 'x')
def wake(me, name): 1//0
def invariant_never(nodes): return False",
    );
    let ask = |question| answer(&REGISTRY, question, &text).expect(question).answer;
    assert_eq!(["invariant_never", "agreement", "rounds"].map(ask), ["violated", "error", "error"]);
    assert!(answer(&REGISTRY, "invariant_nevr", &text).is_err());
    let cells = call(&["sweep", &text, "--seeds=3", "--measures=invariant_never_violated"], "");
    assert!(cells.out.contains("\n3,0,3,0,3,3,"), "{}", cells.out);
}

#[test]
fn an_error_in_a_property_names_its_line_and_is_no_error_of_the_program() {
    let text =
        alone(&format!("{DECIDES}def invariant_second_node(nodes):\n    return nodes[1].id\n"));
    for words in [&["run", &text][..], &["sweep", &text], &["check", &(text.clone() + MODEL)]] {
        let Answer { code, out, err } = call(words, "");
        let said = out + &err;
        assert!(code == 1 && !said.contains("program fails"), "{said}");
        assert!(
            said.contains("“second node” raises an error") && said.contains("line 4"),
            "{said}"
        );
    }
    let verdicts = "agreement held, validity held, termination held, invariant_second_node open";
    assert!(call(&["run", &text], "").out.contains(verdicts));
    assert_eq!(
        answer(&REGISTRY, "invariant_second_node", &text).expect("a question").answer,
        "error"
    );
}
