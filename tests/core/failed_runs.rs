//! A run whose program fails has no verdict. The programs here fail after all nodes have decided
//! the same value, so that the run would look like a success.

use bivouac::questions::answer;
use bivouac::scenario::escape;
use serde_json::Value;

use crate::support::command::{call, reports};

const ALWAYS: &str = "def start(me):\n    print(1)\n    me.decide('a')\n    1//0\n";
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
    assert_eq!(run.out.lines().skip(1).collect::<Vec<_>>(), ["node 0, 0 ms: 1"]);
    assert!(run.err.contains("node 0, tick 0: ") && run.err.contains("line 4"), "{}", run.err);
    assert_eq!(call(&["run", &alone(ALWAYS), "--format=csv"], "").code, 1);
}

#[test]
fn no_part_of_a_report_has_a_verdict() {
    for settings in ["alg=program&n=1", "alg=gossip&n=7&produce_count=1&then=program"] {
        let report = reports(&[format!("{settings}&py={}", escape(ALWAYS))]).remove(0);
        assert!(report["output"]["fault"].is_object(), "{report}");
        let text = report.to_string();
        assert!(!text.contains("agreement") && !text.contains("settled"), "{text}");
    }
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
        assert!(row["error"] == fails && row["agreement"].is_null() == fails, "{row}");
        seeds.extend(fails.then(|| row["seed"].to_string()));
    }
    let (errors, others) = (seeds.len(), 100 - seeds.len());
    let cells = sweep(&["--measures=agreed"]);
    assert!(cells.out.starts_with("runs,refused,errors,agreed,agreed_of,"));
    assert!(cells.out.contains(&format!("\n100,0,{errors},{others},{others},")), "{}", cells.out);
    let said = format!("in {errors} of 100 runs; first: seed={}, node 0, tick 0: ", seeds[0]);
    assert!(cells.err.contains(&said) && each.err == cells.err, "{}", cells.err);
    assert!(sweep(&["--format=table"]).out.starts_with("runs  errors"));
    assert_eq!((cells.code, each.code), (1, 1));

    let parts = [50..100, 0..50].map(|runs| bivouac::sweep::sample(&sometimes(), runs));
    let outcome = bivouac::sweep::outcome(&sometimes(), &parts);
    assert_eq!((outcome.errors, &outcome.seeds["error"]), (errors as u64, &seeds[0]));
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
        let found = answer(goal, &text).expect(goal);
        assert_ne!(found.answer, "yes", "{goal}");
        assert_eq!(call(&["run", &found.scenario.expect(goal)], "").code, 1, "{goal}");
    }
}
