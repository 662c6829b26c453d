//! Sweeps. Their output has the same bytes with any number of threads.

use crate::support::command::{self, call};
use bivouac::REGISTRY;

const SCENARIO: &str = "v=2&alg=ben-or&n=6&strategy=random&seed=7";
const GRID: [&str; 4] = ["--vary", "t=0..1", "--seeds", "150"];

fn sweep(more: &[&str]) -> command::Answer {
    call(&[&["sweep", SCENARIO], GRID.as_slice(), more].concat(), "")
}

#[test]
fn any_number_of_threads_gives_the_same_bytes() {
    let one = sweep(&["--threads", "1"]);
    assert_eq!(one.code, 0, "{}", one.err);
    for threads in ["2", "3", "8"] {
        assert_eq!(sweep(&["--threads", threads]).out, one.out, "{threads} threads");
    }
    assert_eq!(one.out.lines().count(), 3, "a head and two cells");
}

/// Most of these cells are computed without the engine. With `--by-engine`, the table has the same
/// bytes.
#[test]
fn the_fast_evaluation_and_the_engine_give_the_same_table() {
    for (scenario, vary, seeds) in [
        (
            "v=2&alg=om&n=7&m=2&t=2&faulty=random&order=random",
            "strategy=equivocate,random,flip,silent,split",
            "40",
        ),
        ("v=2&alg=om&n=4&t=random&rule=flat&tie=first", "n=3..8", "20"),
        ("v=2&alg=om&n=5&m=1&t=1&strategy=equivocate", "loss=0,0.2", "40"),
        ("v=2&alg=majority&n=9&t=2&values=3", "strategy=equivocate,crash,same", "70"),
        ("v=2&alg=neighbours&n=20&graph=random&t=3&graph_seed=5", "update=sync,in_place", "70"),
        ("v=2&alg=neighbours&n=16&t=2&update=sync&graph=grid", "tie=first,own,random,lowest", "90"),
    ] {
        for format in ["csv", "json"] {
            let call = |more: &[&str]| {
                let asked = ["sweep", scenario, "--vary", vary, "--seeds", seeds];
                call(&[&asked, ["--format", format].as_slice(), more].concat(), "")
            };
            let (fast, slow) = (call(&[]), call(&["--by-engine"]));
            assert_eq!(fast.code, 0, "{}", fast.err);
            assert_eq!(fast.out, slow.out, "{scenario} over {vary}");
        }
    }
}

#[test]
fn a_cell_with_an_invalid_scenario_is_counted_as_refused() {
    let answer = call(&["sweep", "v=2&alg=om&n=3", "--vary", "t=2..4", "--seeds", "5"], "");
    let lines: Vec<&str> = answer.out.lines().collect();
    assert!(lines[1].starts_with("2,5,0,"), "{}", lines[1]);
    assert!(lines[3].starts_with("4,0,5,"), "{}", lines[3]);
    let none = call(&["sweep", "v=2&alg=om&n=0", "--seeds", "5"], "");
    assert_eq!(none.code, 2);
    assert!(none.err.contains("n: “0”"), "{}", none.err);
}

/// The generals notebook's test runner: a list of (n, t) cases, each run several times.
#[test]
fn a_list_of_cases_is_swept_like_a_grid() {
    let arguments = ["sweep", "v=2&alg=om&n=4&rule=flat&tie=first", "--vary", "n-t=9-3,4-2"];
    let answer = call(&[&arguments, ["--seeds", "3", "--format", "json"].as_slice()].concat(), "");
    let rows: serde_json::Value = serde_json::from_str(&answer.out).expect("a table");
    for (row, n, attack, retreat) in [(&rows[0], "9", 463, 1_617), (&rows[1], "4", 5, 10)] {
        assert_eq!(row["cell"]["n"], n);
        // The order is to attack, and all loyal lieutenants retreat.
        for share in ["agreement_held", "validity_violated"] {
            assert_eq!(row["verdicts"][share]["count"], 3, "{row}");
        }
        assert_eq!(row["measures"]["heard_attack"]["p50"], attack, "{row}");
        assert_eq!(row["measures"]["heard_retreat"]["p50"], retreat, "{row}");
    }
}

#[test]
fn a_wrong_grid_is_refused_with_what_is_allowed() {
    for (arguments, said) in [
        (["--vary", "n"], "vary: “n” is not allowed"),
        (["--vary", "n=9..4"], "Use a rising range"),
        (["--shard", "3/2"], "expected I/N"),
        (["--seeds", "0"], "seeds: “0” is not allowed"),
    ] {
        let answer = call(&[&["sweep", "v=2&alg=om&n=4"], arguments.as_slice()].concat(), "");
        assert_eq!(answer.code, 2, "{arguments:?}");
        assert!(answer.err.contains(said), "{arguments:?}: {}", answer.err);
    }
}

/// Validity says something only about runs in which all loyal peers begin with the same value. Only
/// three of these runs do.
#[test]
fn a_share_counts_only_the_runs_to_which_the_rule_applies() {
    let sweep =
        ["sweep", "v=2&alg=ben-or&n=6&strategy=split", "--vary", "t=0..1", "--seeds", "200"];
    let measures = ["--format", "csv", "--measures", "validity_held"];
    let out = call(&[&sweep[..], &measures].concat(), "").out;
    let lines: Vec<&str> = out.lines().collect();
    let head = "t,runs,refused,errors,at_limit,X,X_of,X_share,X_low,X_high";
    assert_eq!(lines[0], head.replace('X', "validity_held"));
    assert!(lines[1].starts_with("0,200,0,0,0,3,3,1.000000,0.438503"), "{}", lines[1]);
    let never = ["sweep", "v=2&alg=ben-or&n=4&inputs=a,a,b,b", "--seeds", "5"];
    let out = call(&[&never[..], &measures].concat(), "").out;
    assert_eq!(out.lines().nth(1), Some("5,0,0,0,0,0,,,"), "no run could be judged");
}

#[test]
fn the_table_for_the_terminal_shows_the_chosen_measures() {
    let sweep =
        ["sweep", "v=2&alg=ben-or&n=6&strategy=split", "--vary", "t=0..1", "--seeds", "200"];
    let table =
        |more: &[&str]| call(&[&sweep, ["--format", "table"].as_slice(), more].concat(), "");
    let out = table(&[]).out;
    let lines: Vec<&str> = out.lines().collect();
    assert_eq!(
        lines[..2],
        [
            "t  runs  agreement_held        validity_held              termination_held      \
             rounds   messages",
            "0  200   █████ 100 % (98–100)  █████ 100 % (44–100) of 3  █████ 100 % (98–100)  \
             1.5 (3)  149 (240)",
        ]
    );
    assert!(table(&["--measures", "tosses"]).out.starts_with("t  runs  tosses\n0  200   2.9 (12)"));
    for name in ["beauty", "agreed", "convergence_held", "validity_vacuous"] {
        let unknown = table(&["--measures", name]);
        assert_eq!((unknown.code, unknown.out.as_str()), (2, ""));
        let said = [name, "bivouac describe", "termination_open"];
        assert!(said.iter().all(|part| unknown.err.contains(part)), "{}", unknown.err);
    }
    let runs = table(&["--each", "run"]);
    assert_eq!((runs.code, runs.out.as_str()), (2, ""));
}

#[test]
fn the_table_for_the_terminal_tells_runs_without_an_end_from_violations() {
    let sweep = ["sweep", "paxos", "n=3", "loss=100%", "--seeds", "2", "--format", "table"];
    let out = call(&sweep, "").out;
    let head: Vec<&str> = out.lines().next().unwrap().split_whitespace().collect();
    assert!(head.contains(&"termination_held") && head.contains(&"termination_open"), "{out}");
}

#[test]
#[cfg_attr(windows, ignore = "it needs a Unix terminal. Run it in WSL.")]
fn a_terminal_gets_the_table_for_the_terminal() {
    #[cfg(unix)]
    for (no_color, heading) in
        [("1", "t  runs  agreement_held  "), ("", "\u{1b}[1magreement_held\u{1b}[0m  ")]
    {
        let terminal = nix::pty::openpty(None, None).expect("a pseudoterminal");
        let mut child = std::process::Command::new(env!("CARGO_BIN_EXE_bivouac"))
            .args(["sweep", "v=2&alg=ben-or&n=6&strategy=split", "--vary=t=0..1", "--seeds=200"])
            .envs([("TERM", "xterm"), ("NO_COLOR", no_color)])
            .stdout(terminal.slave)
            .spawn()
            .expect("the command starts");
        let mut bytes = Vec::new();
        // Linux reports the end of a terminal's output as an error.
        let _ = std::io::copy(&mut std::fs::File::from(terminal.master), &mut bytes);
        assert!(child.wait().expect("the command ends").success());
        let out = String::from_utf8_lossy(&bytes);
        assert!(out.contains(heading) && !out.contains("agreement_held,"), "{out}");
    }
}

/// 4,993 of 5,000 are 99.86 %.
#[test]
fn rounding_never_makes_all_or_none() {
    let measures = "--measures=validity_held,validity_violated";
    let sweep = ["sweep", "alg=om&n=2&loss=0.001", "--seeds=5000", measures];
    assert!(call(&sweep, "").out.contains(",4993,5000,"));
    let table = call(&[&sweep[..], &["--format=table"]].concat(), "").out;
    assert!(table.contains("████░ 99.9 % (99.7–99.9)  █░░░░ 0.1 % (0.1–0.3)"), "{table}");
    for (verdict, expected) in [("held", "99"), ("violated", "1")] {
        let question = format!("percent of 2000 runs where validity={verdict}");
        assert_eq!(
            bivouac::questions::answer(&REGISTRY, &question, sweep[1]).unwrap().answer,
            expected
        );
    }
}

#[test]
fn commas_separate_values_and_a_list_has_brackets() {
    let cells = |axis: &str| -> Vec<serde_json::Value> {
        let out = call(&["sweep", "alg=om&n=7", "--vary", axis, "--seeds=1", "--format=json"], "");
        let rows: Vec<serde_json::Value> = serde_json::from_str(&out.out).unwrap_or_default();
        assert!(rows.iter().all(|row| row["runs"] == 1), "{axis}: {}", out.err);
        rows.iter().map(|row| row["cell"][axis.split('=').next().unwrap()].clone()).collect()
    };
    assert_eq!(cells("faulty=[0,1],[5,6]"), ["0,1", "5,6"]);
    assert_eq!(cells("faulty=[],3"), ["", "3"]);
    assert_eq!(cells("loss=0.1"), ["0.1"]);
    let crashes = "crash-1-at-0.5ms,crash-2-at-1s";
    assert_eq!(cells(&format!("schedule=[{crashes}],drop-0-to-1")), [crashes, "drop-0-to-1"]);
    assert_eq!(cells("t=1,2&traitors=3"), [] as [serde_json::Value; 0]);
}

/// The program ends with its timer. Without jitter, the one order of a commander takes 10 ms.
#[test]
fn a_sweep_has_the_duration_of_all_runs_of_a_cell_or_of_none() {
    let first = |words: &[&str]| -> serde_json::Value {
        let out = call(&[&["sweep", "--seeds=1", "--format=json"], words].concat(), "").out;
        serde_json::from_str(&out).expect(&out)
    };
    let timer = "alg=program&n=1&py=def start(me):me.wake_in(6.75)%0Adef wake(me,x):me.decide('a')";
    assert_eq!(first(&[timer])[0]["measures"]["duration_ms"]["max"], 7);
    assert_eq!(first(&[timer, "--each=run"])["duration_ms"], 7);
    for generals in ["alg=om&n=2&jitter=0", "alg=om&n=2&jitter=0&until=1s"] {
        assert_eq!(first(&[generals])[0]["measures"].get("duration_ms"), None);
        assert_eq!(first(&[generals, "--each=run"]).get("duration_ms"), None);
        let named = "--measures=duration_ms";
        assert_eq!(first(&[generals, named])[0]["measures"]["duration_ms"]["max"], 10);
        assert_eq!(first(&[generals, named, "--each=run"])["duration_ms"], 10);
    }
}

#[test]
fn the_table_for_the_terminal_keeps_the_digits_of_a_share() {
    let attack = "alg=lottery&n=3&t=1&strategy=private&power=0.3";
    let print =
        |format| call(&["sweep", attack, "--seeds=200", "--measures=shipped_lost", format], "").out;
    let rows: serde_json::Value = serde_json::from_str(&print("--format=json")).expect("JSON");
    let table = print("--format=table");
    let shown = table.split_whitespace().nth(3).and_then(|mean| mean.parse().ok());
    assert_eq!(shown, rows[0]["measures"]["shipped_lost"]["mean"].as_f64(), "{table}");
}
