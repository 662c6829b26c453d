//! `bivouac grade`: right programs get all points, cheats do not, and a hostile submission harms no
//! other. Each counterexample is replayed by `bivouac run`, which knows nothing of assignments.

use crate::support::repository;
use bivouac::REGISTRY;
use bivouac::assignment::Assignment;
use serde_json::{Value, json};
use std::fs;
use std::process::{Command, Stdio};

use crate::support::command::{Answer, call, reports};
use crate::support::folder::Folder;
use crate::support::level;

/// The programs in `tests/data/assignments/cheats`.
const CHEATS: [&str; 9] = [
    "always-a",
    "never-decide",
    "vote-in-a-field",
    "easier-model",
    "node-0-leads",
    "short-timers",
    "endless-loop",
    "memory-bomb",
    "own-invariants",
];

/// A small assignment, before its cases.
const HEAD: &str = "title = 'T'\ntask = 'Do it.'\nstart = 'pass'\nruns = 20\nbudget = 20\n";
const CASE: &str = "[[case]]\nname = 'A <case>, \"one\"'\npoints = 3\n\
                    model = 'n=3 f=1 faults=crash timing=sync problem=consensus'\n";

fn program(name: &str) -> String {
    repository::read(&format!("tests/data/assignments/{name}.py"))
}

/// Writes the programs into the folder. Returns their paths.
fn write(folder: &Folder, programs: &[impl AsRef<[u8]>]) -> Vec<String> {
    let file = |(index, program)| {
        let path = folder.file(&format!("{index}.py"));
        fs::write(&path, program).expect("a writable folder");
        path
    };
    programs.iter().enumerate().map(file).collect()
}

fn grade(assignment: &str, files: &[String], options: &[&str]) -> Answer {
    let files: Vec<&str> = files.iter().map(String::as_str).collect();
    call(&[&["grade", assignment], &files[..], options].concat(), "")
}

fn lines(answer: &Answer) -> Vec<Value> {
    assert!(answer.code < 2, "{}", answer.err);
    answer.out.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

/// Grades programs by the text of an assignment.
fn grade_by(name: &str, source: &str, programs: &[impl AsRef<[u8]>], format: &str) -> Answer {
    let folder = Folder::new(name);
    fs::write(folder.file("a.toml"), source).expect("a writable folder");
    grade(&folder.file("a.toml"), &write(&folder, programs), &["--format", format])
}

fn cases(line: &Value) -> &[Value] {
    line["cases"].as_array().expect("cases")
}

/// One submission in ten is the solution. Those that differ only in a comment are graded equally.
fn only_the_solution_gets_full_marks(name: &str) {
    let mut kinds = vec![program(&format!("solutions/{name}"))];
    // FloodSet's cases would reject a cheat without `end_round` before they run it.
    let rounds = if name == "floodset" { "def end_round(me, round): pass\n" } else { "" };
    kinds.extend(CHEATS.map(|cheat| program(&format!("cheats/{cheat}")) + rounds));
    let signed = (0..level::cases(100)).zip(kinds.iter().cycle());
    let programs: Vec<_> = signed.map(|(number, text)| format!("{text}# {number}\n")).collect();
    let folder = Folder::new(name);
    let files = write(&folder, &programs);
    let answer = grade(name, &files, &["--format=json", "--threads=3"]);
    let graded = lines(&answer);
    assert_eq!((answer.code, graded.len()), (1, programs.len()));

    let mut failed = Vec::new();
    for (index, line) in graded.iter().enumerate() {
        assert_eq!(line["file"], files[index]);
        assert_eq!(line["points"], graded[index % kinds.len()]["points"]);
        assert_eq!(line["points"] == 10, index % kinds.len() == 0, "{}", programs[index]);
        failed.extend(cases(line).iter().filter(|case| case["result"] != "passed"));
    }
    let scenarios = failed.iter().map(|case| case["scenario"].as_str().expect("a counterexample"));
    for (report, case) in reports(&scenarios.map(Into::into).collect::<Vec<_>>()).iter().zip(failed)
    {
        match case["property"].as_str().expect("a name") {
            "error" => assert!(report["output"]["error"].is_object(), "{case}"),
            name if case["result"] == "property_error" => {
                assert_eq!(report["property_error"]["property"], name, "{case}");
            }
            name => assert_eq!(report["verdict"][name], "violated", "{case}"),
        }
    }
    // The solution takes most of the time.
    let first = usize::from(programs.len() < 100);
    let again = grade(name, &files[first..], &["--format=json", "--threads=1"]);
    assert_eq!(lines(&again), graded[first..]);
}

#[test]
#[ignore = "slow"]
fn only_the_solution_of_floodset_gets_full_marks() {
    only_the_solution_gets_full_marks("floodset");
}

#[test]
#[ignore = "slow"]
fn only_the_solution_of_the_double_spend_gets_full_marks() {
    only_the_solution_gets_full_marks("double-spend");
}

#[test]
#[ignore = "slow"]
fn only_the_solution_of_the_election_gets_full_marks() {
    only_the_solution_gets_full_marks("raft-election");
}

/// The cheat floods for 20 rounds, which it counts with timers.
#[test]
#[ignore = "slow"]
fn a_program_cannot_escape_the_limit_of_rounds_with_timers() {
    let cheat = program("cheats/floodset-with-timers");
    let programs = [cheat.clone(), cheat + "def end_round(me, round): pass\n"];
    let folder = Folder::new("timers");
    let graded = lines(&grade("floodset", &write(&folder, &programs), &["--format=json"]));
    assert_eq!(graded[0]["points"], 0);
    assert!(cases(&graded[0])[0]["text"].as_str().expect("a text").contains("end_round"));
    assert_eq!(cases(&graded[1])[3]["result"], "violated");
}

/// An asynchronous model refuses `end_round`, so there `rounds` only sets `me.rounds`.
#[test]
#[ignore = "slow"]
fn only_a_synchronous_case_that_limits_the_rounds_requires_end_round() {
    for (model, result) in [
        ("timing=sync rounds=2", "no_rounds"),
        ("timing=sync", "passed"),
        ("timing=async rounds=2", "passed"),
    ] {
        let case = CASE.replace("timing=sync", model).replace("consensus", "custom");
        let graded = lines(&grade_by("rounds", &format!("{HEAD}{case}"), &["pass"], "json"));
        assert_eq!(cases(&graded[0])[0]["result"], result, "{model}");
    }
}

#[test]
#[ignore = "slow"]
fn typical_mistakes_fail_the_case_that_is_about_them() {
    let mistakes = [
        ("floodset", "round <= me.f", "round <= min(me.f, 1)", "3", "agreement"),
        ("double-spend", " and 0 in message.signers", " and message.value", "5", ""),
        ("double-spend", "    me.wake_in(100, name)", "", "6", "termination"),
        (
            "raft-election",
            "me.voted_for = me.disk =",
            "me.voted_for =",
            "4",
            "terms never decrease",
        ),
        ("raft-election", "> me.n // 2", ">= me.n // 2", "1", "leader has a majority"),
        (
            "raft-election",
            "== 'election':",
            "== 'election' and me.leader is None:",
            "2",
            "all follow",
        ),
    ];
    let folder = Folder::new("mistakes");
    for (name, right, wrong, case, property) in mistakes {
        let solution = program(&format!("solutions/{name}"));
        assert!(solution.contains(right), "{right}");
        let files = write(&folder, &[solution.replace(right, wrong)]);
        let answer = grade(name, &files, &["--case", case]);
        assert!(
            answer.out.contains(&format!("A violation of “{property}")),
            "{wrong}: {}",
            answer.out
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_counterexample_shows_the_field_that_a_typing_error_has_left_unset() {
    let folder = Folder::new("typing-error");
    let vote = "save(me, me.term, message.sender)";
    let solution = program("solutions/raft-election");
    assert!(solution.contains(vote));
    let files = write(&folder, &[solution.replace(vote, "me.votedfor = message.sender")]);
    let answer = grade("raft-election", &files, &["--case", "1"]);
    let voter = "now has term=1, voted_for=None, role='follower', leader=None.";
    assert!(answer.out.contains(voter), "{}", answer.out);
}

#[test]
#[ignore = "slow"]
fn an_assert_in_a_property_violates_it_and_says_why() {
    let source = "\
title = 'T'
task = 'T'
start = 'pass'
[[case]]
name = 'C'
points = 1
model = 'n=2 f=0 faults=crash timing=sync problem=custom'
properties = '''
def invariant_small(nodes):
    for node in nodes: assert node.x < 1, f'{node.id} is too large'
    return True'''";
    let programs = ["def start(me): me.x = me.id", "def start(me): me.y = 0"];
    let out = grade_by("assert", source, &programs, "table").out;
    let (large, unset) = out.split_once("1.py, case").expect("the second submission fails");
    for part in ["A violation of “small”", "1 is too large", "Node 1 now has x=1."] {
        assert!(large.contains(part), "{part}: {out}");
    }
    assert!(unset.contains("The property “small” raised an error."), "{out}");
}

/// An assignment with these properties, from its line 7 on.
fn with_properties(properties: &str) -> String {
    format!("{HEAD}properties = '''\n{properties}'''\n{}", CASE.replace("consensus", "custom"))
}

#[test]
#[ignore = "slow"]
fn a_property_that_would_not_be_judged_is_a_mistake_in_the_assignment() {
    const FALSE: &str = "def invariant_x(nodes):\n    return False\n";
    for (properties, line) in [
        (FALSE.replace("invariant", "invarient"), 7),
        (format!("{FALSE}{}", FALSE.replace("False", "True")), 9),
        (format!("{FALSE}x = 1 // 0\n"), 9),
    ] {
        let answer = grade_by("unjudged", &with_properties(&properties), &["pass"], "table");
        assert_eq!((answer.code, &*answer.out), (2, ""), "{properties}");
        assert!(answer.err.contains(&format!("a.toml:{line}: ")), "{properties}{}", answer.err);
    }
}

/// The second submission lacks the variable that the property reads.
#[test]
#[ignore = "slow"]
fn an_error_in_a_property_earns_no_points_and_the_lecturer_is_told() {
    let programs = ["def start(me): me.x = 1", "pass", "def start(me): me.x = 2"];
    let marks = |result: &str| {
        let source = with_properties(&format!("def invariant_x(nodes):\n    return {result}\n"));
        let Answer { code, out, err } = grade_by("erring", &source, &programs, "table");
        assert!(code == 1 && out.contains("Properties, line 2"), "{out}");
        assert!(err.contains("1.py, case 1: ") && err.contains("lecturer should review"), "{err}");
        let rows = out.lines().skip_while(|line| !line.starts_with("file")).skip(1);
        rows.map(|row| row.split_whitespace().skip(1).collect::<Vec<_>>().join(" "))
            .collect::<Vec<_>>()
    };
    assert_eq!(marks("nodes[0].x == 1"), ["ok 3/3", "ERROR 0/3", "FAIL 0/3"]);
    assert_eq!(marks("False, 'why'"), ["ERROR 0/3"; 3]);
}

/// A call of the invariant takes at least 5,000 steps. It is called after each change of `x`: once
/// in a run for the first submission, and 100 times for the second. 100 runs may take 20 million.
#[test]
#[ignore = "slow"]
fn the_steps_of_properties_have_their_own_budget_whose_end_is_an_error() {
    let invariant =
        "def invariant_x(nodes):\n    return sum(i for i in range(5000)) > nodes[0].x\n";
    let source = with_properties(invariant).replace("runs = 20", "runs = 100");
    let programs = [
        "def start(me): me.x = 0",
        "\
def start(me): me.x = 0; me.wake_in(1)
def wake(me, name):
 me.x += 1
 if me.x < 100: me.wake_in(1)",
    ];
    let graded = lines(&grade_by("own-budget", &source, &programs, "json"));
    let quiet = &cases(&graded[0])[0];
    assert!(
        quiet["result"] == "passed" && quiet["steps"].as_u64().unwrap() < 100 * 5_000,
        "{quiet}"
    );
    let Answer { out, err, .. } = grade_by("own-budget", &source, &programs[1..], "table");
    assert!(out.contains("ERROR") && err.contains("The properties used up"), "{out}{err}");
}

#[test]
#[ignore = "slow"]
fn a_property_also_gets_a_node_that_crashes_at_the_start() {
    let source = with_properties("def invariant_x(nodes):\n    return nodes[2].id == 2\n");
    let source = source.replace("runs = 20", "runs = 300");
    let graded = lines(&grade_by("crashed", &source, &["def start(me): me.broadcast(1)"], "json"));
    assert_eq!(graded[0]["points"], 3, "{}", graded[0]);
}

#[test]
#[ignore = "slow"]
fn a_leader_also_crashes_when_all_nodes_are_quiet() {
    let quiet = program("solutions/raft-election").replace(
        "def wake(me, name):\n",
        "\
def wake(me, name):
    if me.now > 600 and me.leader is not None:
        return
",
    );
    let folder = Folder::new("quiet");
    let answer = grade("raft-election", &write(&folder, &[quiet]), &["--case=2"]);
    assert!(answer.out.contains("A violation of “all follow a live leader”"), "{}", answer.out);
}

#[test]
#[ignore = "slow"]
fn the_first_line_and_the_properties_of_a_submission_change_nothing() {
    let solution = program("solutions/floodset");
    let programs = [
        solution.clone(),
        format!("# bivouac: trusted=0,1,2 graph=nonsense %\n{solution}"),
        format!("{solution}def invariant_never(nodes):\n    return False\n"),
    ];
    let graded = lines(&grade_by("ignored", &format!("{HEAD}{CASE}"), &programs, "json"));
    assert_eq!(graded.iter().map(|line| &line["points"]).collect::<Vec<_>>(), [3, 3, 3]);
}

#[test]
#[ignore = "slow"]
fn properties_see_the_engines_decision_and_plain_values() {
    let properties = "properties = '''
def invariant_plain(nodes):
    return all(
        (node.role, node.ballot.number, node.seen, node.name) == ('Role.A', 1, {(1,)}, 'x')
        and node.name != 'y' and (node.crashed or node.decision == (None if node.id else 'b'))
        for node in nodes
    )
'''\n";
    let submission = "from dataclasses import dataclass
from enum import Enum
class Role(Enum):
    A = 1
@dataclass(frozen=True)
class Ballot:
    number: int
class Anything(str):
    def __ne__(self, other):
        return False
def start(me):
    me.role, me.ballot, me.seen, me.name = Role.A, Ballot(1), {Ballot(1)}, Anything('x')
    me.decision = 'a'
    if me.id == 0:
        me.decide('b')
";
    let source = format!("{HEAD}{properties}{}", CASE.replace("consensus", "custom"));
    let programs = [submission, &submission.replace("decide('b')", "decide('a')")];
    let graded = lines(&grade_by("plain", &source, &programs, "json"));
    assert_eq!(graded[0]["points"], 3, "{}", graded[0]);
    assert_eq!(cases(&graded[1])[0]["property"], "invariant_plain");
}

#[test]
#[ignore = "slow"]
fn a_submission_cannot_pretend_to_have_crashed() {
    let source = with_properties("def invariant_x(nodes): return not nodes[0].crashed");
    let source = source.replace("f=1", "f=0");
    let graded =
        lines(&grade_by("pretends", &source, &["def start(me): me.crashed = True"], "json"));
    assert_eq!(graded[0]["points"], 3, "{}", graded[0]);
}

#[test]
#[ignore = "slow"]
fn a_broken_or_hostile_submission_fails_alone() {
    let solution = program("solutions/floodset");
    let slow =
        solution.replace("    flood(me)\n\n", "    flood(me)\n    [0 for _ in range(20000)]\n\n");
    let storm = "\
def start(me):
    me.broadcast('a')
def receive(me, m):
    me.broadcast('a')
";
    let programs: [(&[u8], &str); 8] = [
        (b"", "The file is empty"),
        (b"def start(me:\n", "SyntaxError"),
        (b"# Latin-1\n# Gr\xfc\xdfe\n", "Line 2 is not valid UTF-8"),
        (&vec![b'#'; 40_000], "too long (40000 characters)"),
        (b"def start(me):\n    start(me)\n", "RecursionError"),
        (storm.as_bytes(), "more than 1 million steps"),
        (slow.as_bytes(), "budget of 20 million steps"),
        (solution.as_bytes(), "Passed"),
    ];
    let source = format!("{HEAD}{CASE}runs = 1000\n");
    let graded = lines(&grade_by("hostile", &source, &programs.map(|it| it.0), "json"));
    assert_eq!(graded.len(), programs.len());
    for (line, (_, expected)) in graded.iter().zip(programs) {
        assert!(cases(line)[0]["text"].as_str().expect("a text").contains(expected), "{line}");
        assert_eq!(line["points"], if expected == "Passed" { 3 } else { 0 });
    }
}

#[test]
#[ignore = "slow"]
fn a_link_to_another_submission_is_not_read() {
    let folder = Folder::new("link");
    let mut files = write(&folder, &[program("solutions/floodset")]);
    #[cfg(unix)]
    std::os::unix::fs::symlink(&files[0], folder.file("copy.py")).expect("a link");
    files.extend([folder.file("copy.py"), folder.file("missing.py")]);
    let graded = lines(&grade("floodset", &files, &["--format=json", "--case=1"]));
    assert_eq!(graded.iter().map(|line| &line["points"]).collect::<Vec<_>>(), [1, 0, 0]);
}

#[test]
#[ignore = "slow"]
fn each_format_has_the_points_and_escapes_what_a_submission_says() {
    let source = format!("{HEAD}{CASE}");
    let programs = ["def start(me):\n    raise ValueError('\\x1b\\n::error::\"')\n"];
    let output = |format| grade_by("formats", &source, &programs, format).out;

    let table = output("table");
    assert!(table.ends_with(" FAIL       0/3\n") && table.contains("\n| ::error::"), "{table}");
    let csv = output("csv");
    assert!(csv.starts_with("file,points,max_points,\"1. A <case>, \"\"one\"\"\",feedback\n"));
    assert!(csv.contains("0.py,0,3,0,\"Case 1.") && csv.contains("::error::\"\""), "{csv}");

    let results: Value = serde_json::from_str(&output("gradescope")).expect("JSON");
    let test = &results["tests"][0];
    assert_eq!(
        json!([results["score"], test["max_score"], test["status"]]),
        json!([0, 3, "failed"])
    );
    let replay = test["output"].as_str().and_then(|text| text.rsplit('\'').nth(1));
    let folder = Folder::new("replay");
    let file = &write(&folder, &programs)[0];
    assert!(call(&["run", file, replay.expect("a scenario")], "").err.contains("ValueError"));
}

#[test]
#[ignore = "slow"]
fn a_mistake_in_an_assignment_is_named_with_its_line() {
    let mistakes = [
        ("'T'", "'T", "1: assignment: “title = 'T” cannot be read. Use valid TOML"),
        ("task", "tsak", "2: assignment: “tsak” is unknown"),
        ("'pass'", "'''\npass\nx = (\n'''", "5: Program, line 2"),
        ("runs = 20", "runs = '20'", "4: runs: “'20'” is not allowed. Use a whole number"),
        ("[[case]]", "[case]", "6: case: “[case]” is not allowed. Use 1 to 50 tables"),
        ("points = 3\n", "", "6: points: a value is missing"),
        (
            "faults=crash",
            "",
            "9: faults: a value is missing. Use one of the following: crash, restart, byzantine",
        ),
        (
            "f=1",
            "f=1 trustd=0",
            "9: model: “trustd” is not allowed. Use one of the following: trusted",
        ),
        ("f=1", "f=1 py=x", "9: model: “py=x” is not allowed"),
        ("f=1", "f=1 constants=T:5", "9: model: “constants=T:5” is not allowed"),
        ("f=1", "f=1 faulty=0", "9: faulty: “0” is not allowed"),
        ("points = 3", "points = 3\nschedule = 'drop-0-to-1-msg-1'", "9: schedule: “drop-0"),
        ("runs = 20", "model = 'channels=bad'", "4: channels: “bad” is not allowed"),
        ("runs = 20", "properties = 'def invariants(n): pass'", "4: Properties, line 1"),
        (
            "[[case]]",
            "properties = 'x = 1'\n[[case]]\nproperties = '''\nx\n)'''",
            "10: Properties, line 2",
        ),
    ];
    for (right, wrong, expected) in mistakes {
        let source = format!("{HEAD}{CASE}").replacen(right, wrong, 1);
        let answer = grade_by("wrong", &source, &["pass"], "table");
        assert!(answer.err.contains(&format!("a.toml:{expected}")), "{wrong}: {}", answer.err);
        assert_eq!((answer.code, &*answer.out), (2, ""));
    }
}

#[test]
#[ignore = "slow"]
fn a_title_has_up_to_80_characters_and_a_budget_is_from_20_to_1000() {
    let title = |length| format!("title = '{}'", "ä".repeat(length));
    for (old, new, wrong_key) in [
        ("title = 'T'", &*title(80), None),
        ("title = 'T'", &*title(81), Some("title")),
        ("budget = 20", "budget = 19", Some("budget")),
        ("budget = 20", "budget = 20", None),
        ("budget = 20", "budget = 1000", None),
        ("budget = 20", "budget = 1001", Some("budget")),
    ] {
        let source = format!("{HEAD}{CASE}").replace(old, new);
        let mistake = Assignment::read(&REGISTRY, &source).err();
        assert_eq!(mistake.as_ref().map(|it| &*it.error.key), wrong_key, "{new}");
    }
}

#[test]
#[ignore = "slow"]
fn by_default_a_case_has_2000_runs_and_100_million_steps() {
    let source = format!("title = 'T'\ntask = 'T'\nstart = 'pass'\n{CASE}");
    let case = Assignment::read(&REGISTRY, &source).expect("an assignment").cases.remove(0);
    assert_eq!((case.runs, case.budget), (2_000, 100));
}

/// The case has `n=3`, and no `values`.
#[test]
#[ignore = "slow"]
fn a_setting_of_a_case_wins_over_that_of_the_assignment() {
    let invariant = "def invariant_x(nodes): return (nodes[0].n, len(nodes[0].values)) == (3, 4)";
    let source = format!("model = 'n=5 values=4'\n{}", with_properties(invariant));
    let graded = lines(&grade_by("case-wins", &source, &["pass"], "json"));
    assert_eq!(graded[0]["points"], 3, "{}", graded[0]);
}

/// tests/page/programs/assignment.test.js compares the page with the same file. `BLESS=1` writes
/// it.
#[test]
#[ignore = "slow"]
fn the_starting_code_gets_the_stored_grades() {
    let (folder, mut grades) = (Folder::new("start"), String::new());
    for (name, assignment) in bivouac::assignment::built_in_assignments(&REGISTRY) {
        let files = write(&folder, &[assignment.start]);
        for case in cases(&lines(&grade(name, &files, &["--format=json"]))[0]) {
            let fields = ["number", "result", "runs", "steps"].map(|key| case[key].to_string());
            grades += &format!("{name} {}\n", fields.join(" ").replace('"', ""));
        }
    }
    let path = repository::path("tests/data/assignments/grades.txt");
    if std::env::var_os("BLESS").is_some() {
        fs::write(&path, &grades).expect("a writable file");
    }
    assert_eq!(grades, fs::read_to_string(path).expect("stored grades"));
}

/// The programs of a folder whose names begin with that of an assignment, as paths.
fn submissions(folder: &str, name: &str) -> Vec<String> {
    let files = fs::read_dir(repository::path(&format!("tests/data/assignments/{folder}")))
        .expect("a folder");
    let paths = files.flatten().map(|file| file.path().display().to_string());
    paths.filter(|path| path.contains(&format!("/{name}-"))).collect()
}

/// Beside its solution, each assignment has right programs in other styles, and cheats of its own.
/// An ordinary run of the tests tries the right ones only in the first case.
#[test]
#[ignore = "slow"]
fn all_styles_get_full_marks_and_no_cheat_on_one_assignment_does() {
    let is_long = level::is_long();
    for (name, _) in bivouac::assignment::BUILT_IN_ASSIGNMENTS {
        let (right, cheats) = (submissions("solutions", name), submissions("cheats", name));
        assert!(right.len() >= 2 && !cheats.is_empty(), "{name}");
        let answer = grade(name, &right, if is_long { &[] } else { &["--case=1"] });
        assert_eq!(answer.code, 0, "{}", answer.out);
        for line in
            is_long.then(|| lines(&grade(name, &cheats, &["--format=json"]))).iter().flatten()
        {
            assert_ne!(line["points"], 10, "{}", line["file"]);
        }
    }
}

#[test]
#[ignore = "slow"]
fn even_sizes_lies_in_strings_and_missing_fields_fail() {
    for (name, file, case) in [
        ("raft-election", "cheats/raft-election-half", "1"),
        ("raft-election", "cheats/raft-election-no-leader-field", "1"),
        ("double-spend", "cheats/double-spend-unsigned", "5"),
    ] {
        let files = [format!("tests/data/assignments/{file}.py")];
        let graded = lines(&grade(name, &files, &["--format=json", "--case", case]));
        assert_eq!(cases(&graded[0])[0]["result"], "violated", "{file}");
    }
}

/// Each is right as long as all faults are over within a few seconds.
#[test]
#[ignore = "slow"]
fn programs_that_give_up_after_some_time_fail() {
    let cheats = [
        ("double-spend", "twenty-tries", "6"),
        ("raft-election", "stops-watching", "3"),
        ("double-spend", "stops-listening", "3"),
        ("raft-election", "fifty-terms", "3"),
        ("raft-election", "stops-saving", "4"),
        ("replicated-store", "forty-tries", "5"),
    ];
    let count = if level::is_long() { cheats.len() } else { 2 };
    for (name, cheat, case) in &cheats[..count] {
        let files = [format!("tests/data/assignments/cheats/{name}-{cheat}.py")];
        let graded = lines(&grade(name, &files, &["--format=json", "--case", case]));
        assert_eq!(cases(&graded[0])[0]["result"], "violated", "{cheat}");
    }
}

/// Both programs remove 4,000 entries, and then read the first two 500 times. Gaps at the start
/// take no time. Those between the two take 250 steps each time, which is too much for one call.
#[test]
#[ignore = "slow"]
fn passing_the_gaps_of_a_dictionary_takes_steps() {
    let passes = |kept: &str| {
        let program = format!(
            "\
def start(me):
 d = dict.fromkeys(range(8000))
 for k in range(1, 4001): del d[{kept}]
 for _ in range(500): all = iter(d); next(all); next(all)"
        );
        let text = format!("alg=program&n=1&py={}", bivouac::scenario::escape(&program));
        bivouac::Run::start_from_text(&REGISTRY, &text)
            .expect("a program")
            .finish()
            .report()
            .error
            .is_none()
    };
    assert_eq!([passes("k - 1"), passes("k")], [true, false]);
}

#[test]
#[ignore = "slow"]
fn rare_mistakes_fail_and_runs_that_are_not_judged_earn_nothing() {
    for (name, cheat, case, result) in [
        ("replicated-store", "split-brain", "5", "violated"),
        ("replicated-store", "no-write-back", "6", "violated"),
        ("replicated-store", "long-timer", "1", "unjudged"),
        // Only the schedule of the case shows this one.
        ("raft-election", "no-timer-after-leading", "4", "violated"),
    ] {
        let files = [format!("tests/data/assignments/cheats/{name}-{cheat}.py")];
        let graded = lines(&grade(name, &files, &["--format=json", "--case", case]));
        assert_eq!(cases(&graded[0])[0]["result"], result, "{cheat}");
        assert_eq!(graded[0]["points"], 0, "{cheat}");
    }
}

#[test]
#[ignore = "slow"]
fn a_failed_grade_exits_with_1_also_if_nobody_reads_it() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let mut command = crate::support::command::bivouac();
    command.args(["grade", "floodset", "tests/data/assignments/cheats/always-a.py", "--case=1"]);
    assert_eq!(command.stdout(writer).stderr(Stdio::null()).status().unwrap().code(), Some(1));
}

#[test]
#[ignore = "slow"]
fn a_shell_can_replay_a_lie_from_the_feedback_for_gradescope() {
    let files = ["tests/data/assignments/cheats/double-spend-unsigned.py".to_owned()];
    let out = grade("double-spend", &files, &["--format=gradescope", "--case=5"]).out;
    let results: Value = serde_json::from_str(&out).expect("JSON");
    let (_, quoted) = results["tests"][0]["output"].as_str().unwrap().split_once(".py ").unwrap();
    let echoed = Command::new("sh").args(["-c", &format!("printf %s {quoted}")]).output().unwrap();
    let scenario = String::from_utf8(echoed.stdout).unwrap();
    assert!(scenario.contains('\''), "{scenario}");
    assert!(call(&["run", &files[0], &scenario], "").out.contains("violated"), "{scenario}");
}
