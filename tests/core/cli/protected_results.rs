//! What `--out` leaves behind after Ctrl+C or on a full disk, and who can read it.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::os::unix::fs::PermissionsExt;
use std::process::{Child, Stdio};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::support::command::{bivouac, call};
use crate::support::folder::Folder;

const SOLUTION: &str = "tests/data/assignments/solutions/floodset.py";
const EARLIER: &str = "an earlier result\n";
/// A quick call of each subcommand that has `--out`.
const WRITERS: [&[&str]; 4] = [
    &["run", "om"],
    &["run", "om", "--format=csv"],
    &["sweep", "om", "--seeds=1"],
    &["grade", "floodset", "tests/data/assignments/cheats/always-a.py", "--case=1"],
];

fn start(arguments: &[&str]) -> Child {
    let mut command = bivouac();
    command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped());
    command.spawn().expect("the command starts")
}

/// Sends Ctrl+C after a line of standard error for which `is_far_enough` holds, and closes standard
/// input. Returns the exit code and the rest of standard error.
fn interrupt(mut child: Child, is_far_enough: impl Fn(&str) -> bool) -> (Option<i32>, String) {
    let mut lines = BufReader::new(child.stderr.take().unwrap()).lines().map(Result::unwrap);
    lines.find(|line| is_far_enough(line)).expect("the command makes progress");
    kill(Pid::from_raw(child.id().cast_signed()), Signal::SIGINT).unwrap();
    let code = child.wait().unwrap().code();
    (code, lines.collect())
}

/// Interrupts a command once it has done `units` of its work. It is called as by the Python package,
/// so that it prints its progress.
fn interrupt_after(units: u64, arguments: &[&str]) -> (Option<i32>, String) {
    let mut child = start(&["--from-python"]);
    serde_json::to_writer(child.stdin.take().unwrap(), arguments).unwrap();
    let done = |line: &str| line.strip_prefix("progress ")?.split(' ').next()?.parse().ok();
    interrupt(child, |line| done(line) >= Some(units))
}

/// Calls `interrupt` with the path of a private earlier result. Asserts that this file is unchanged,
/// and returns the text of the one new file, which the message must name.
fn partial_result(name: &str, interrupt: impl Fn(&str) -> (Option<i32>, String)) -> String {
    let folder = Folder::new(&format!("interrupted-{name}"));
    let out = folder.file("out.csv");
    fs::write(&out, EARLIER).unwrap();
    fs::set_permissions(&out, fs::Permissions::from_mode(0o600)).unwrap();
    let (code, said) = interrupt(&out);
    assert_eq!(code, Some(130), "{said}");
    assert_eq!(fs::read_to_string(&out).unwrap(), EARLIER);
    let [_, beside] = &folder.names()[..] else { panic!("{:?}", folder.names()) };
    assert!(said.contains(beside), "{said}");
    assert_eq!(mode_of(&folder.file(beside)), 0o600);
    fs::read_to_string(folder.file(beside)).unwrap()
}

fn mode_of(path: &str) -> u32 {
    fs::metadata(path).unwrap().permissions().mode() & 0o777
}

#[test]
fn an_interrupted_sweep_keeps_the_earlier_file_and_its_finished_rows() {
    for each in ["--each=cell", "--each=run"] {
        let sweep = ["sweep", "om", "t=1", "--seeds=6400", "--threads=1", each];
        let partial = partial_result("sweep", |out| {
            interrupt_after(100, &[&sweep[..], &["--vary=n=4..1000", "--out", out]].concat())
        });
        let first_cell = call(&[&sweep[..], &["--vary=n=4"]].concat(), "").out;
        assert!(partial.starts_with(&first_cell) && partial.ends_with('\n'), "{each}");
        assert!(!partial.contains("n=1000"), "{each} has a row without runs");
    }
}

#[test]
fn an_interrupted_grade_keeps_the_earlier_file_and_its_finished_rows() {
    let partial = partial_result("grade", |out| {
        let grade = ["grade", "floodset", "--case=1", "--format=csv", "--threads=1", "--out", out];
        interrupt_after(1, &[&grade[..], &[SOLUTION; 1_000]].concat())
    });
    assert!(partial.contains("floodset.py,1,1,1,"), "{partial}");
}

/// The error about the second line shows that the first has been run. The input ends right after
/// Ctrl+C, as in a pipeline, and the repetitions vary which of the two the command notices first.
#[test]
fn an_interrupted_list_of_runs_keeps_the_earlier_file_and_its_finished_runs() {
    let first_run = call(&["run", "alg=om&n=4"], "").out;
    for _ in 0..50 {
        let partial = partial_result("list", |out| {
            let mut child = start(&["run", "-", "--out", out]);
            child.stdin.as_mut().unwrap().write_all(b"alg=om&n=4\nalg=none\n").unwrap();
            interrupt(child, |line| line.contains("line 2"))
        });
        assert_eq!(partial, first_run);
    }
}

#[test]
fn a_new_result_has_the_permissions_of_the_one_that_it_replaces() {
    let folder = Folder::new("permissions");
    let out = folder.file("out.csv");
    for (writer, mode) in WRITERS.into_iter().zip([0o640, 0o664, 0o400, 0o600]) {
        fs::write(&out, EARLIER).unwrap();
        fs::set_permissions(&out, fs::Permissions::from_mode(mode)).unwrap();
        call(&[writer, &["--out", &out]].concat(), "");
        assert_ne!(fs::read_to_string(&out).unwrap(), EARLIER, "{writer:?}");
        assert_eq!(mode_of(&out), mode, "{writer:?}");
        fs::remove_file(&out).unwrap();
    }
}

#[test]
#[cfg(target_os = "linux")]
fn the_error_about_a_full_disk_names_the_file() {
    for writer in WRITERS {
        let answer = call(&[writer, &["--out=/dev/full"]].concat(), "");
        assert_eq!(answer.code, 1);
        assert!(answer.err.contains("/dev/full: No space left"), "{writer:?}: {}", answer.err);
    }
}
