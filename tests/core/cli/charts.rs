//! The charts of the page are sweeps: they have the command's table, and the command computes the
//! chart of a link.

use bivouac::REGISTRY;
use bivouac::scenario::escape;
use bivouac::sweep::{ChartGrid, RunSet, Totals, chart_table};
use serde_json::{Value, json};

use crate::support::command::call;
use crate::support::folder::Folder;

/// The output of a successful sweep.
fn swept(arguments: &[&str]) -> String {
    let answer = call(&[&["sweep"], arguments].concat(), "");
    assert_eq!(answer.code, 0, "{arguments:?}: {}", answer.err);
    answer.out
}

/// The totals of the runs up to the last of the `cuts`, from parts that arrive in reverse order.
fn totals(text: &str, fact: &str, cuts: &[u64]) -> Totals {
    let part = |ends: &[u64]| Totals::of(&REGISTRY, text, fact, ends[0]..ends[1]).to_text();
    Totals::from_texts(&Vec::from_iter(cuts.windows(2).rev().map(part)))
}

#[test]
fn a_chart_has_the_table_of_the_command_however_its_runs_are_split() {
    for (text, axes) in [
        ("alg=om&n=4&strategy=equivocate&faulty=random&seed=3", ["n=3,4", "t=1..4:3"]),
        ("alg=neighbours&n=9&graph=torus&rounds=5", ["noise=0..0.2:0.2", "counts=4..5"]),
        ("alg=lottery&n=2&t=1&strategy=private&blocks=8", ["head_start=0,2", "power=10%..40%:30%"]),
        ("alg=floodset&n=3&t=1", ["seed=1,2", "delay=5ms..1s:600ms"]),
    ] {
        let options = axes.map(|axis| format!("--vary={axis}"));
        let csv = swept(&[text, &options[0], &options[1], "--seeds=110", "--show=all=held"]);
        let axes = axes.map(String::from);
        let points = ChartGrid::new(&REGISTRY, text, &axes).expect("a grid").points;
        let [whole, split] = [&[0, 110][..], &[0, 1, 1, 37, 105, 110]].map(|cuts| {
            Vec::from_iter(points.iter().map(|it| vec![totals(&it.text, "all", cuts).to_text()]))
        });
        assert_eq!(whole, split, "{text}");
        let table = chart_table(&REGISTRY, text, &axes, "all=held", &split).expect("a table");
        assert_eq!(
            Vec::from_iter(table.iter().map(|row| row.join(","))),
            Vec::from_iter(csv.lines())
        );
    }
}

#[test]
fn a_point_has_the_share_the_mean_and_the_first_runs_of_the_command() {
    let text = "v=2&alg=ben-or&n=6&t=1&strategy=split&rounds=2";
    let json = |more: &str| swept(&[text, "--seeds=130", "--format=json", more]);
    let row = serde_json::from_str::<Value>(&json("--each=cell")).expect("a table")[0].take();
    let point = |fact, marked: Option<&str>| {
        totals(text, fact, &[0, 70, 130]).summary(&REGISTRY, text, fact, marked.map(Into::into))
    };
    let held = point("termination", Some("held"));
    let share = held.share.expect("a share");
    assert_eq!(
        (json!(share.count), share.of),
        (row["verdicts"]["termination_held"]["count"].clone(), 130)
    );
    for measure in ["tosses", "duration_ms"] {
        let expected = row["measures"][measure]["mean"].as_f64().expect("a mean");
        assert!((point(measure, None).mean.expect(measure) - expected).abs() < 1e-9, "{measure}");
    }
    let runs = json("--each=run");
    let runs = runs.lines().map(|line| serde_json::from_str::<Value>(line).expect("a row"));
    let run = |row: Value| (row["seed"].to_string(), row["termination"].as_str().unwrap().into());
    let runs: Vec<(String, String)> = runs.map(run).collect();
    assert_eq!(Vec::from_iter(held.seeds.into_iter().zip(held.values)), runs[..100]);
    assert_eq!(held.outcomes.len(), 2);
    for outcome in held.outcomes {
        assert_eq!(runs.iter().find(|run| run.1 == outcome.value).unwrap().0, outcome.seed);
    }
}

#[test]
fn a_stopped_chart_has_no_rows_for_the_points_that_it_has_not_reached() {
    let reached = [vec![totals("alg=om&n=4", "all", &[0, 3]).to_text()], vec![]];
    let table =
        chart_table(&REGISTRY, "alg=om", &["n=4,5".into()], "all=held", &reached).expect("a table");
    assert_eq!(Vec::from_iter(table.iter().map(|row| &row[0])), ["n", "4"]);
}

#[test]
fn show_adds_four_columns_and_changes_no_other() {
    let table = |more: &[&str]| -> Vec<Vec<String>> {
        let csv = swept(&[&["om", "n=4", "--vary=t=1,2", "--seeds=10"], more].concat());
        csv.lines().map(|line| line.split(',').map(String::from).collect()).collect()
    };
    let mut shown = table(&["--show=all=held"]);
    let added = Vec::from_iter(shown.iter_mut().map(|row| Vec::from_iter(row.drain(1..5))));
    assert_eq!(shown, table(&[]));
    assert_eq!(added[0], ["chart", "chart_value", "chart_low", "chart_high"]);
    // For n of n runs, Wilson's interval begins at n / (n + 1.96²).
    assert_eq!(added[1], ["all=held", "1.000000", "0.722467", "1.000000"]);
    let readable = swept(&["om", "n=4", "--seeds=10", "--show=all=held", "--format=table"]);
    assert!(readable.contains("1.000 (0.722 to 1.000)"), "{readable}");
}

#[test]
fn a_quantity_that_cannot_be_shown_is_refused_unless_a_link_names_it() {
    for show in ["nothing", "agreement", "agreement=yes", "rounds=held", "winner"] {
        let typed = call(&["sweep", RUN, "--seeds=1", "--show", show], "");
        let linked = call(&["sweep", &format!("{RUN}&against=n=4&runs=1&show={show}")], "");
        assert_eq!((typed.code, linked.code), (2, 0), "{show}");
        assert!(typed.err.contains(show) && linked.err.contains(show), "{}", linked.err);
    }
}

#[test]
fn a_chart_names_the_axis_or_the_point_that_is_wrong() {
    let grid = |axes: [&str; 2]| ChartGrid::new(&REGISTRY, "alg=om&n=4", &axes.map(String::from));
    for (axes, wrong) in [
        (["n=4..x", "t=1"], 0),
        (["n=4", "loss=0..1:0"], 1),
        (["n=4", "loss=0..1:0.001"], 1),
        (["n=1..100", "t=0..20"], 1),
    ] {
        assert_eq!(grid(axes).expect_err("no grid").axis, wrong, "{axes:?}");
    }
    let points = grid(["n=4,60", "t=1,9"]).expect("a grid").points;
    let codes = points.iter().map(|point| point.error.as_ref().map(|error| error.code));
    assert_eq!(Vec::from_iter(codes), [None, Some("E_VALUE"), None, Some("E_COST")]);
}

/// The numbers from 1 to n have the variance n(n + 1) / 12.
#[test]
fn the_interval_of_a_mean_follows_students_table() {
    let interval = |n: u32| {
        let runs = (1..=n).map(|it| it.to_string()).chain(["open".into()]);
        let runs = runs.map(|value| ("1".into(), value)).collect();
        RunSet::new(&REGISTRY, "alg=om&n=4", "rounds", None, runs).interval
    };
    for (n, student) in [(5, 2.776), (6, 2.571), (11, 2.228), (31, 2.042), (121, 1.980)] {
        let (low, high) = interval(n).expect("an interval");
        let error = (f64::from(n + 1) / 12.0).sqrt();
        assert!((low + high - f64::from(n + 1)).abs() < 1e-9);
        assert!(((high - low) / (2.0 * student * error) - 1.0).abs() < 0.003, "{n} runs");
    }
    assert_eq!(interval(4), None);
}

#[test]
fn a_range_with_a_step_is_the_list_of_its_values() {
    for (range, list) in [
        ("loss=0.1..0.45:0.15", "loss=0.1,0.25,0.4"),
        ("delay=10ms..1s:495ms", "delay=10ms,505ms,1s"),
        ("t=0..1:0.5", "t=0,0.5,1.0"),
    ] {
        let table = |axis| swept(&["om", "m=1", "--seeds=5", "--vary", axis]);
        assert_eq!(table(range), table(list));
    }
}

const RUN: &str = "v=2&alg=om&n=4&t=1&seed=77";
/// The same run in the form in which the page writes long links.
const PACKED: &str = "v=2&z=S8xJt83PVcuzNVErsTVUK05NTbE1NwcA";

#[test]
fn a_link_to_a_chart_is_the_sweep_of_that_chart() {
    let [against, changes] = ["loss=0..0.4:0.2", "seed=&strategy=flip"].map(escape);
    let chart = format!("show=all%3Dheld&against={against}&and=n%3D4,5&runs=7&with={changes}");
    let axes = ["--vary=n=4,5", "--vary=loss=0..0.4:0.2", "--each=run"];
    let expected = |more: &[&str]| swept(&[&["v=2&alg=om&t=1"], more, &axes].concat());
    let plain = expected(&["strategy=flip", "--seeds=7"]);
    let folder = Folder::new("chart-link");
    let file = folder.file("chart.bivouac");
    std::fs::write(&file, format!("{RUN}&{chart}\n")).expect("a file");
    let link = format!("https://example.org/bivouac/#{RUN}&{chart}");
    for scenario in [&link, &format!("https://example.org/?{chart}#{PACKED}"), &file] {
        assert_eq!(swept(&[scenario, "--each=run"]), plain, "{scenario}");
    }
    let overrides = ["strategy=split", "seed=5", "--seeds=3"];
    assert_eq!(swept(&[&[&link, "--each=run"], &overrides[..]].concat()), expected(&overrides));
    // With axes of its own, a sweep takes only the run from the link.
    assert_eq!(swept(&[&link, "--vary=loss=0.3"]), swept(&[RUN, "--vary=loss=0.3"]));
    assert_eq!(swept(&[&format!("{RUN}&against=loss=0.3")]), swept(&[RUN, "--vary=loss=0.3"]));
}

#[test]
fn a_wrong_chart_in_a_link_is_refused_with_what_is_allowed() {
    for (chart, said) in [
        ("against=n", "“n” is not allowed. Use a range"),
        ("against=n=4..9:0", "range with a step"),
        ("against=n=4&and=n=5", "“n” is not allowed"),
        ("against=n=4&runs=0", "runs: “0” is not allowed. Use a whole number from 1"),
        ("against=n=4&runs=%1Bmany", "runs: "),
        ("against=n=4&with=loss%3D7", "loss: “7” is not allowed"),
        ("against=n=4&with=traitors%3D1", "traitors: "),
    ] {
        let answer = call(&["sweep", &format!("{RUN}&{chart}")], "");
        assert_eq!((answer.code, answer.out.as_str()), (2, ""), "{chart}");
        assert!(answer.err.contains(said) && !answer.err.contains('\u{1b}'), "{}", answer.err);
    }
}
