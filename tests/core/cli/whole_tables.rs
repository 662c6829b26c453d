//! Each table of `bivouac run` is complete, or says what it omits.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::support::command::{Answer, call};
use crate::support::folder::Folder;

type Row = BTreeMap<String, String>;

/// The rows of a run's table, and what the command said about it.
fn table(scenario: &str, format: &str) -> (Vec<Row>, String) {
    let Answer { code, out, err } = call(&["run", scenario, "--format", format], "");
    assert_eq!(code, 0, "{scenario}: {err}");
    (csv::Reader::from_reader(out.as_bytes()).deserialize().map(Result::unwrap).collect(), err)
}

fn of_kind<'a>(rows: &'a [Row], kind: &str) -> Vec<&'a Row> {
    rows.iter().filter(|row| row["kind"] == kind).collect()
}

fn report(scenario: &str) -> Value {
    serde_json::from_str(&call(&["run", scenario, "--format=json"], "").out).expect(scenario)
}

/// It exceeds what the page keeps of a run: the length of a field, the total size of the fields and
/// of the states, the number of kinds, and the number of printed lines.
const LARGE_PROGRAM: &str = "# bivouac: n=2 problem=custom
def start(me):
    if me.id == 0:
        wake(me, 0)
def wake(me, name):
    me.count = getattr(me, 'count', 0) + 1
    me.text = 'x' * (30000 + 7 * me.count)
    me.send(1, kind=f'k{me.count}', text=me.text)
    for line in range(4):
        print(line)
    if me.count < 300:
        me.wake_in(1)
def receive(me, message):
    pass
def show(me):
    return {'text': me.text} if me.id == 0 else {}
";

#[test]
fn the_tables_of_a_program_have_all_its_messages_and_states() {
    let folder = Folder::new("whole-tables");
    let program = folder.file("large.py");
    std::fs::write(&program, LARGE_PROGRAM).unwrap();
    let text = |count: usize| "x".repeat(30_000 + 7 * count);

    let (events, said) = table(&program, "csv");
    let sends = of_kind(&events, "send");
    assert_eq!((sends.len(), &*said), (300, ""));
    for (count, send) in (1..).zip(sends) {
        let fields = json!({ "kind": format!("k{count}"), "text": text(count) });
        assert_eq!(send["message_kind"], format!("k{count}"));
        assert!(send["fields"].parse::<Value>().is_ok_and(|it| it == fields), "message {count}");
    }

    let (changes, said) = table(&program, "states");
    let values: Vec<_> = of_kind(&changes, "field").iter().map(|row| &row["value"]).collect();
    assert_eq!((values.len(), &*said), (300, ""));
    assert!((1..).zip(values).all(|(count, value)| value.trim_matches('"') == text(count)));

    let summary = call(&["run", &program], "");
    assert!(summary.out.contains("omits the last states"));
    assert!(summary.err.contains("printed after its first 1000 lines"), "{}", summary.err);
    let output = &report(&program)["output"];
    assert_eq!(output["fields_omitted_from"], output["fields"].as_array().unwrap().len());
}

#[test]
#[ignore = "slow"]
fn every_message_of_a_long_lottery_names_its_block() {
    let scenario = "alg=lottery&n=8&blocks=1500";
    let (events, said) = table(scenario, "csv");
    let sends = of_kind(&events, "send");
    assert_eq!((json!(sends.len()), &*said), (report(scenario)["messages"]["sent"].take(), ""));
    let names_block = |row: &&Row| row["fields"].contains(&format!("\"{}\"", row["subject"]));
    assert!(sends.iter().all(names_block));
}

/// The report on such a vote is computed without messages, so it is a second method.
#[test]
fn a_large_vote_lists_its_messages_and_states() {
    for settings in [
        "n=257&rounds=1",
        "n=300&graph=ring&update=sync&rounds=3",
        "n=300&update=random&sample=1&rounds=2",
        "n=300&t=30&strategy=silent&noise=0.1&rounds=2",
        "n=10001&graph=ring&update=sync&rounds=1",
    ] {
        let scenario = format!("alg=neighbours&{settings}");
        let report = report(&scenario);
        let (events, said) = table(&scenario, "csv");
        assert_eq!(report["messages"]["sent"], of_kind(&events, "send").len(), "{scenario}");
        assert_eq!(said, "", "{scenario}");
        let holds = of_kind(&events, "hold").into_iter();
        let last: BTreeMap<_, _> = holds.map(|row| (&row["node"], &row["value"])).collect();
        for node in report["nodes"].as_array().unwrap().iter().filter(|it| it["correct"] == true) {
            assert_eq!(node["holds"], **last[&node["id"].to_string()], "{scenario}");
        }
    }
    assert!(of_kind(&table("alg=neighbours&n=257&rounds=1", "states").0, "field").len() >= 257);
}

#[test]
fn a_vote_beyond_the_limit_on_messages_says_what_it_omits_and_has_the_rest() {
    for (n, omitted) in [(2_000, "the messages, because"), (10_001, "all values but the final")] {
        let scenario = format!("alg=neighbours&n={n}&graph=complete&sample=1&rounds=1");
        let (events, said) = table(&scenario, "csv");
        assert!(said.contains("the table omits") && said.contains(omitted), "{scenario}: {said}");
        assert!(of_kind(&events, "hold").len() >= n, "{scenario}");
        assert!(table(&scenario, "states").1.contains("the table omits all states"), "{scenario}");
        assert!(call(&["run", &scenario], "").out.contains("the table omits"), "{scenario}");
    }
}
