//! The table with one row for each run. Each row can be replayed, and the rows of a cell add up to
//! its row in the table of cells.

use bivouac::REGISTRY;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use crate::support::command::{self, call, reports};
use crate::support::folder::Folder;

const GENERALS: &str = "v=2&alg=om&n=4&strategy=equivocate&faulty=random&order=random";

fn sweep(scenario: &str, more: &[&str]) -> command::Answer {
    let answer = call(&[&["sweep", scenario, "--each", "run"], more].concat(), "");
    assert_eq!(answer.code, 0, "{scenario} {more:?}: {}", answer.err);
    answer
}

fn rows(scenario: &str, more: &[&str]) -> Vec<Value> {
    let out = sweep(scenario, &[more, &["--format", "json"]].concat()).out;
    out.lines().map(|line| serde_json::from_str(line).expect("a row")).collect()
}

/// Most of these rows are computed without the engine, and the reports by the engine. Both agree in
/// every column.
#[test]
fn every_row_equals_the_report_of_its_scenario_and_seed() {
    for (scenario, vary, seeds) in [
        (GENERALS, "n-t=3-1,6-2,7-3", "8"),
        ("v=2&alg=majority&n=9&t=2&values=3", "strategy=equivocate,crash,same", "8"),
        ("v=2&alg=neighbours&n=20&graph=random&t=3&stop=decided", "update=sync,in_place", "8"),
        ("v=2&alg=ben-or&n=6&strategy=split", "t=0..1", "8"),
        ("v=2&alg=lottery&n=9&client=conflicting&until=4s", "delay=1ms,50ms", "2"),
        ("v=2&alg=lottery&n=5", "blocks=3,5", "2"),
    ] {
        let rows = rows(scenario, &["--vary", vary, "--seeds", seeds]);
        let text =
            |row: &Value| format!("{}&seed={}", row["scenario"].as_str().unwrap(), row["seed"]);
        let texts: Vec<String> = rows.iter().map(text).collect();
        for (row, report) in rows.iter().zip(reports(&texts)) {
            let said = format!("{row}\n{report}");
            assert_eq!(row["refused"], false, "{said}");
            for (name, verdict) in report["verdict"].as_object().expect("verdicts") {
                assert_eq!(&row[name], verdict, "{name} of {said}");
            }
            assert_eq!(row["messages"], report["messages"]["sent"], "{said}");
            assert_eq!(row["limit"], report["limit"]["code"], "{said}");
            assert_eq!(row["rounds"], report["rounds"], "{said}");
            if let Some(duration) = row["duration_ms"].as_f64() {
                assert!(
                    (duration - report["duration_ms"].as_f64().unwrap()).abs() <= 0.5,
                    "{said}"
                );
            }
            for (name, value) in report["measures"].as_object().expect("measures") {
                assert_eq!(&row[name], value, "{name} of {said}");
            }
        }
    }
}

#[test]
fn the_rows_of_a_cell_add_up_to_its_row() {
    let grid = ["--vary", "t=0..3", "--seeds", "150"];
    let cells = call(&[&["sweep", GENERALS, "--format", "json"], grid.as_slice()].concat(), "").out;
    let cells: Vec<Value> = serde_json::from_str(&cells).expect("a table");
    let rows = rows(GENERALS, &grid);
    assert_eq!(rows.len(), 600);
    for (number, cell) in cells.iter().enumerate() {
        let of_cell = || rows.iter().filter(|row| row["cell"] == number);
        for property in ["agreement", "validity", "termination"] {
            let count = |word: &str| of_cell().filter(|row| row[property] == word).count();
            for word in ["held", "violated", "open"] {
                let share = &cell["verdicts"][format!("{property}_{word}")];
                let expected = json!([count(word), 150 - count("vacuous")]);
                let is_right = json!([share["count"], share["of"]]) == expected;
                assert!(is_right || (share.is_null() && count(word) == 0), "{property}: {cell}");
            }
        }
        let mut heard = BTreeMap::new();
        for row in of_cell() {
            *heard.entry(row["heard_attack"].to_string()).or_insert(0) += 1;
        }
        let expected = &cell["measures"]["heard_attack"]["histogram"];
        assert_eq!(&serde_json::to_value(&heard).expect("counts"), expected);
    }
}

/// The grid has 18 blocks, so some of 25 shards are empty.
#[test]
fn the_shards_in_their_order_are_the_table_of_runs() {
    let grid = ["--vary", "n-t=3-1,6-2", "--vary", "strategy=flip,random,silent", "--seeds", "150"];
    for (format, shards) in [("csv", 4), ("csv", 25), ("json", 4)] {
        let arguments = [&["sweep", GENERALS, "--format", format], &grid[..]].concat();
        let with = |more: &str| call(&[&arguments[..], &[more]].concat(), "").out;
        let joined: String =
            (1..=shards).map(|it| with(&format!("--shard={it}/{shards}"))).collect();
        assert_eq!(joined.lines().count(), 900 + usize::from(format == "csv"));
        assert!(joined == with("--each=run"), "{shards} shards as {format}");
    }
}

/// Each shard has one of the two cells, and the cells have different properties.
#[test]
fn all_shards_have_a_column_for_each_property_of_any_cell() {
    let (scenario, grid) = ("v=2&alg=om&n=4", ["--vary=alg=om,majority", "--seeds=1"]);
    let head = sweep(scenario, &grid).out;
    assert!(head.contains(",refused,agreement,validity,termination,convergence,rounds,"), "{head}");
    for (shard, own, other) in [
        ("--shard=1/2", "termination", "convergence"),
        ("--shard=2/2", "convergence", "termination"),
    ] {
        let row = rows(scenario, &[&grid[..], &[shard]].concat()).remove(0);
        assert_eq!((&row[own], row.get(other)), (&json!("held"), Some(&Value::Null)), "{row}");
    }
}

/// A cell with an invalid scenario has rows, too, so each cell has the same number. A shard may
/// consist of such rows alone.
#[test]
fn a_run_of_an_invalid_scenario_is_a_row_marked_as_refused() {
    let rows = rows("v=2&alg=om&n=3", &["--vary", "t=3..4", "--seeds", "2"]);
    let refused: Vec<&Value> = rows.iter().map(|row| &row["refused"]).collect();
    assert_eq!(refused, [false, false, true, true]);
    assert!(rows[2]["agreement"].is_null() && rows[2]["messages"].is_null());
    assert!(rows[2]["seed"].is_u64());
    let shard = ["--vary", "t=3..4", "--seeds", "2", "--shard", "2/2"];
    assert_eq!(self::rows("v=2&alg=om&n=3", &shard), rows[2..]);
    assert_eq!(call(&[&["sweep", "v=2&alg=om&n=0"], &shard[..]].concat(), "").code, 2);
}

#[test]
fn a_file_is_only_replaced_by_a_complete_one() {
    let folder = Folder::new("atomic");
    let path = folder.file("table");
    fs::write(&path, "old").expect("it can be written");
    let none = call(&["sweep", "v=2&alg=om&n=0", "--seeds", "5", "--out", &path], "");
    assert_eq!((none.code, fs::read_to_string(&path).unwrap().as_str()), (2, "old"));
    assert_eq!(call(&["sweep", "v=2&alg=om&n=3", "--seeds", "5", "--out", &path], "").code, 0);
    assert!(fs::read_to_string(&path).unwrap().starts_with("runs,refused,"));
    assert_eq!(folder.names(), ["table"]);
    let nowhere = folder.file("none/table");
    let answer = call(&["run", "alg=om&n=4", "--out", &nowhere], "");
    assert_eq!(answer.code, 1);
    assert!(answer.err.contains(&nowhere), "{}", answer.err);
}

#[test]
#[cfg_attr(windows, ignore = "it needs /dev/null. Run it in WSL.")]
fn a_device_is_not_replaced_by_a_file() {
    assert_eq!(call(&["run", "alg=om&n=4", "--out", "/dev/null"], "").code, 0);
    assert!(!fs::metadata("/dev/null").expect("it is still there").is_file());
}

#[test]
fn tables_have_the_columns_that_describe_names() {
    let described: Value = serde_json::from_str(&call(&["describe"], "").out).expect("JSON");
    let list = |table: &str| described["columns"][table].as_array().expect("a list").clone();
    let text = |value: &Value| value.as_str().expect("text").to_owned();
    let run: BTreeSet<String> = list("run").iter().map(|column| text(&column["name"])).collect();
    let family = |family: &Value| {
        let ends = family["ends"].as_array().expect("ends").iter();
        ends.map(|end| text(&family["name"]) + &text(end)).collect::<Vec<_>>()
    };
    let cell = list("cell");
    let cell: BTreeSet<String> = cell.iter().flat_map(family).collect();
    for alg in ["om&n=4", "majority&n=4", "neighbours&n=9&t=1", "ben-or&n=4", "gossip&n=4"] {
        let scenario = format!("v=2&alg={alg}");
        for (each, known) in [("run", &run), ("cell", &cell)] {
            let answer = call(&["sweep", &scenario, "--seeds", "1", "--each", each], "");
            let head = answer.out.lines().next().expect("a head").to_owned();
            let properties =
                bivouac::Scenario::parse(&REGISTRY, &scenario).expect("valid").properties();
            let is_known = |name: &str| {
                let mut general = properties.iter().map(|it| name.replace(&*it.name, "PROPERTY"));
                known.contains(name) || general.any(|name| known.contains(&name))
            };
            let unknown = head.split(',').find(|name| !is_known(name));
            assert_eq!(unknown, None, "{scenario}, {each}");
        }
    }
    for column in list("run").iter().chain(&list("cell")) {
        assert!(column["help"].as_str().is_some_and(|help| help.ends_with('.')), "{column}");
    }
}

/// A table of runs has columns for the measures of its algorithms only. So each measure must name
/// every algorithm that has it.
#[test]
fn measures_name_every_algorithm_that_has_them() {
    let goldens = include_str!("../../data/golden/digests.tsv").lines();
    let texts: Vec<String> = goldens
        .filter(|line| !line.contains("\t-\t"))
        .filter_map(|line| line.split('\t').find(|field| field.starts_with("v=2&")))
        .map(ToOwned::to_owned)
        .collect();
    assert!(texts.len() > 20);
    for (text, report) in texts.iter().zip(reports(&texts)) {
        let alg = text.split('&').find_map(|pair| pair.strip_prefix("alg=")).expect("an algorithm");
        for name in report["measures"].as_object().expect("measures").keys() {
            let measure = REGISTRY.measures.iter().find(|measure| measure.name == name);
            let measure = measure.unwrap_or_else(|| panic!("{name} is not described"));
            assert!(measure.algorithms.contains(&alg), "{name} of {text}");
        }
    }
}

#[test]
fn contradicting_arguments_are_refused() {
    for (more, said) in [
        (&["--shard", "1/2", "--each", "cell"][..], "“--shard” always writes one row per run"),
        (&["--vary", "n=4..5", "--vary", "n=6..7"], "vary: “n” is not allowed"),
        (&["--each", "block"], "cell"),
    ] {
        let answer = call(&[&["sweep", "v=2&alg=om&n=4"], more].concat(), "");
        assert_eq!(answer.code, 2, "{more:?}");
        assert!(answer.err.contains(said), "{more:?}: {}", answer.err);
    }
    let noticed = call(&["sweep", "v=2&alg=om&n=4", "--vary", "colour=red,blue"], "");
    assert!(noticed.err.contains("colour: this key is unknown"), "{}", noticed.err);
}

/// A shared link can be swept as it is: packed, with a checksum, and with the address of the page.
#[test]
fn a_share_link_is_swept_like_its_text() {
    let grid = ["--vary", "t=1..2", "--seeds", "5"];
    let table = |text: &str| call(&[&["sweep", text], grid.as_slice()].concat(), "");
    let plain = table("v=2&alg=om&n=7&strategy=flip&seed=42");
    let rest = "alg=om&n=7&strategy=flip&seed=42";
    let signed = format!("v=2&c={}&{rest}", bivouac::scenario::checksum(rest));
    for link in [signed.clone(), format!("https://host.example/page/?lang=en#{signed}")] {
        let answer = table(&link);
        assert_eq!((answer.out, answer.err.as_str()), (plain.out.clone(), ""), "{link}");
    }
    let golden = include_str!("../../data/golden/links.tsv").lines();
    let packed = golden.filter_map(|line| line.split('\t').find(|text| text.contains("&z=")));
    let mut swept = 0;
    for link in packed.filter(|link| bivouac::preview(&REGISTRY, link, bivouac::Source::Link).ok) {
        let answer = call(&["sweep", link, "--vary", "seed=1..2", "--seeds", "1"], "");
        assert_eq!((answer.code, answer.err.as_str()), (0, ""), "{link}");
        swept += 1;
    }
    assert!(swept > 0, "no packed link among the golden ones");
}

/// Each row repeats a program that has 90 kB in a scenario, so the table has 180 MB.
#[test]
#[cfg(target_os = "linux")]
fn the_rows_of_a_long_scenario_do_not_wait_in_memory() {
    use std::io::{BufRead, BufReader};
    let scenario =
        format!("alg=program&n=1&py=def%20start(me):%20pass%20%23{}", "%21".repeat(30_000));
    for format in ["--format=csv", "--format=json"] {
        let mut command = crate::support::command::bivouac();
        command.args(["sweep", &scenario, "--each=run", "--seeds=2000", "--threads=2", format]);
        let mut child = command.stdout(std::process::Stdio::piped()).spawn().unwrap();
        let mut rows = BufReader::new(child.stdout.take().unwrap());
        // The last rows do not fit into the pipe, so the command is still there.
        let bytes: usize = (0..1_990).map(|_| rows.skip_until(b'\n').unwrap()).sum();
        let status = std::fs::read_to_string(format!("/proc/{}/status", child.id())).unwrap();
        drop(rows);
        child.wait().unwrap();
        let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap();
        let kilobytes: usize = peak.trim_end_matches("kB").trim().parse().unwrap();
        assert!(bytes > 170_000_000 && kilobytes < 80_000, "{kilobytes} kB for {bytes} bytes");
    }
}
