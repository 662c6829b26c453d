//! `--out` replaces an earlier result, but never an input, a program, an assignment or a scenario.

use std::fs::{self, File};
use std::process::{Command, Stdio};

use crate::support::folder::Folder;

const PROGRAM: &str = "def start(me):\n    me.decide(me.input)\n";
const ASSIGNMENT: &str = include_str!("../../../crate/checker/assignments/floodset.toml");
/// Neither its name nor its content shows that a file with this text is a submission.
const UNFINISHED: &str = "to do\n";

/// A new folder with these files, each given by its name and its text.
fn folder_with(name: &str, files: &[(&str, &str)]) -> Folder {
    let folder = Folder::new(&format!("overwriting-{name}"));
    for (name, text) in files {
        fs::write(folder.file(name), text).expect("the file can be written");
    }
    folder
}

/// Runs a command line in the folder, and returns its exit code and its standard error.
fn call_in(folder: &Folder, line: &str, input: Stdio) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivouac"));
    command.current_dir(folder.file("")).args(line.split(' ')).stdin(input);
    let output = command.output().expect("the command ends");
    (output.status.code(), String::from_utf8_lossy(&output.stderr).into_owned())
}

/// Asserts that the error names the file after `--out` and the remedy, and that no file changes.
fn assert_refused_with(folder: &Folder, line: &str, input: Stdio) {
    let files = || {
        let with_content = |name: String| (fs::read(folder.file(&name)).ok(), name);
        folder.names().into_iter().map(with_content).collect::<Vec<_>>()
    };
    let before = files();
    let (code, error) = call_in(folder, line, input);
    assert!(files() == before, "{line} has changed a file");
    assert_eq!(code, Some(2), "{line}: {error}");
    let out = line.split(' ').skip_while(|&word| word != "--out").nth(1).expect("a file");
    assert!(error.contains(out) && error.contains("Choose a different file"), "{line}: {error}");
}

fn assert_refused(folder: &Folder, line: &str) {
    assert_refused_with(folder, line, Stdio::null());
}

/// The shell turns `--out *.py` into `--out a.py b.py`, so the first file is not even an input.
#[test]
fn programs_assignments_and_scenarios_are_kept_even_if_they_are_not_inputs() {
    let files = [
        ("a.py", UNFINISHED),
        ("UPPER.PY", UNFINISHED),
        ("task.toml", UNFINISHED),
        ("run.bivouac", "v=2&alg=om&n=4"),
        ("program.txt", PROGRAM),
        ("task.txt", ASSIGNMENT),
    ];
    let folder = folder_with("sources", &files);
    fs::write(folder.file("b.py"), PROGRAM).expect("the file can be written");
    for (name, _) in files {
        assert_refused(&folder, &format!("grade floodset --case 1 --out {name} b.py"));
        assert_refused(&folder, &format!("run --out {name} b.py"));
        assert_refused(&folder, &format!("sweep --seeds 1 --out {name} b.py"));
    }
}

#[test]
fn an_input_is_kept_however_its_path_is_spelled() {
    let inline = "title.en = 'A'\ntask.en = 'B'\nstart = 'pass'\nmodel = 'faults=crash timing=sync problem=consensus'\n\
        case = [{ name.en = 'C', points = 1, model = 'n=2 f=0' }]";
    let folder = folder_with("spellings", &[("alice", UNFINISHED), ("task", inline)]);
    fs::create_dir(folder.file("sub")).expect("a folder can be made");
    fs::hard_link(folder.file("alice"), folder.file("hard.csv")).expect("a link can be made");
    for out in ["alice", "./alice", "sub/../alice", "hard.csv"] {
        assert_refused(&folder, &format!("grade floodset alice --out {out}"));
    }
    assert_refused(&folder, "grade task alice --out ./task");
}

#[test]
fn a_list_of_scenarios_on_standard_input_is_kept() {
    let folder = folder_with("list", &[("list.txt", "alg=om&n=4\n")]);
    let list = File::open(folder.file("list.txt")).expect("the file exists");
    assert_refused_with(&folder, "run - --out list.txt", list.into());
}

#[test]
#[cfg(unix)]
fn a_symbolic_link_does_not_hide_a_program() {
    let folder = folder_with("links", &[("a.py", UNFINISHED), ("draft", "x = 1\n")]);
    for (target, link) in [("a.py", "grades.csv"), ("draft", "link.py")] {
        std::os::unix::fs::symlink(target, folder.file(link)).expect("a link can be made");
    }
    assert_refused(&folder, "run om --out grades.csv");
    assert_refused(&folder, "run link.py --out draft");
    assert_refused(&folder, "sweep link.py --seeds 1 --out draft");
}

/// The program prints a line of its own source, which must not make a result look like a program.
#[test]
fn an_earlier_result_of_any_format_is_replaced() {
    let program = format!("{PROGRAM}    print('def start(me):')\n");
    let folder = folder_with("results", &[("a.py", &program)]);
    for (command, formats) in [
        ("run a.py", "text json csv states trace"),
        ("sweep a.py --seeds 1", "table csv json"),
        ("grade floodset a.py --case 1", "table csv json gradescope"),
    ] {
        for format in formats.split(' ') {
            let line = format!("{command} --format {format} --out result");
            let (code, error) = call_in(&folder, &line, Stdio::null());
            assert!(matches!(code, Some(0 | 1)), "{line}: {error}");
            assert_eq!(call_in(&folder, "run om --out result", Stdio::null()).0, Some(0), "{line}");
            let result = fs::read_to_string(folder.file("result")).expect("the file exists");
            assert!(result.contains("alg=om"), "{line}: {result}");
        }
    }
}
