//! After SIGINT, SIGTERM or SIGHUP, a subcommand keeps the earlier file, saves what it has finished,
//! and dies of the signal. Most commands here would otherwise go on for minutes, or for ever.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::os::unix::fs::PermissionsExt;
use std::os::unix::process::ExitStatusExt;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use signal_hook::flag::register_conditional_default;

use crate::support::command::{bivouac, call};
use crate::support::folder::Folder;

const SOLUTION: &str = "tests/data/assignments/solutions/floodset.py";
const EARLIER: &str = "an earlier result\n";
const SHORT_RUN: &str = "alg=om&n=4";
/// A vote with billions of turns.
const LONG_RUN: &str = "alg=neighbours&n=90000&noise=0.1&rounds=50000";

const SIGNALS: [Signal; 3] = [Signal::SIGINT, Signal::SIGTERM, Signal::SIGHUP];

/// Calls `test` for each signal, on a thread that has the signal's name.
fn for_each_signal(test: impl Fn(Signal) + Sync) {
    // In the background or under `nohup`, the commands would inherit that a signal is ignored. They
    // do not inherit a handler, so give the tests one that acts like the default.
    for signal in SIGNALS {
        register_conditional_default(signal as i32, Arc::new(true.into())).unwrap();
    }
    thread::scope(|scope| {
        for signal in SIGNALS {
            let test = &test;
            let builder = thread::Builder::new().name(signal.to_string());
            builder.spawn_scoped(scope, move || test(signal)).unwrap();
        }
    });
}

/// A running command. Dropping it ends the process.
struct Process(Child);

impl Process {
    fn of(command: &mut Command) -> Self {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        Self(command.spawn().expect("the command starts"))
    }

    fn start(arguments: &[&str]) -> Self {
        Self::of(bivouac().args(arguments))
    }

    /// Starts a command as the Python package does, so that it prints its progress, and waits until
    /// it has done `units` of its work.
    fn after_work(units: u64, arguments: &[&str]) -> Self {
        let mut process = Self::start(&["--from-python"]);
        serde_json::to_writer(process.0.stdin.take().unwrap(), arguments).unwrap();
        let done = |line: &str| line.strip_prefix("progress ")?.split(' ').next()?.parse().ok();
        process.wait_for_line(|line| done(line) >= Some(units));
        process
    }

    /// Gives `run -` a short run, an invalid line and then `rest`. Returns once the error about the
    /// second line shows that the first has been run.
    fn after_first_run(mut self, rest: &str) -> Self {
        write!(self.0.stdin.as_mut().unwrap(), "{SHORT_RUN}\nalg=none\n{rest}").unwrap();
        self.wait_for_line(|line| line.contains("line 2"));
        self
    }

    fn wait_for_line(&mut self, is_wanted: impl Fn(&str) -> bool) {
        let lines = BufReader::with_capacity(1, self.0.stderr.as_mut().unwrap()).lines();
        lines.map(Result::unwrap).find(|line| is_wanted(line)).expect("the command makes progress");
    }

    fn send(&self, signal: Signal) {
        kill(Pid::from_raw(self.0.id().cast_signed()), signal).unwrap();
    }

    /// Sends `signal`, and then acts as [`Self::outputs`].
    fn stop(self, signal: Signal) -> [String; 2] {
        self.send(signal);
        self.outputs(signal)
    }

    /// Asserts that the command dies of `signal`, and returns the rest of its standard output and
    /// standard error. Standard input stays open until then.
    fn outputs(mut self, signal: Signal) -> [String; 2] {
        let [mut out, mut said] = [String::new(), String::new()];
        self.0.stdout.take().unwrap().read_to_string(&mut out).unwrap();
        if let Some(mut stderr) = self.0.stderr.take() {
            stderr.read_to_string(&mut said).unwrap();
        }
        assert_eq!(self.0.wait().unwrap().signal(), Some(signal as i32), "{said}");
        [out, said]
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

/// Calls `interrupt` with the path of a private earlier result, and asserts that this file stays as
/// it is. Returns the text of the new file beside it, if there is one.
fn partial_result(name: &str, signal: Signal, interrupt: impl Fn(&str)) -> Option<String> {
    let folder = Folder::new(&format!("{signal}-{name}"));
    let out = folder.file("out.csv");
    fs::write(&out, EARLIER).unwrap();
    fs::set_permissions(&out, fs::Permissions::from_mode(0o600)).unwrap();
    interrupt(&out);
    assert_eq!(fs::read_to_string(&out).unwrap(), EARLIER);
    let beside = match &folder.names()[..] {
        [_] => return None,
        [_, beside] if beside == "out.csv.incomplete-1" => folder.file(beside),
        names => panic!("{names:?}"),
    };
    assert_eq!(fs::metadata(&beside).unwrap().permissions().mode() & 0o777, 0o600);
    Some(fs::read_to_string(beside).unwrap())
}

#[test]
fn a_sweep_saves_its_finished_rows_without_waiting_for_a_long_run() {
    for each in ["--each=cell", "--each=run"] {
        let sweep = ["sweep", LONG_RUN, "--seeds=3", "--threads=2", each];
        let finished = call(&[&sweep[..], &["--vary=n-rounds=9-5,16-5"]].concat(), "").out;
        // The short cell after the long one is finished first.
        let cells = "--vary=n-rounds=9-5,16-5,90000-50000,25-5";
        for_each_signal(|signal| {
            let partial = partial_result("sweep", signal, |out| {
                let process =
                    Process::after_work(3, &[&sweep[..], &[cells, "--out", out]].concat());
                let [_, said] = process.stop(signal);
                assert!(said.contains("after 9 runs") && said.contains(".incomplete-1"), "{said}");
            });
            let partial = partial.expect("finished rows");
            let rest = partial.strip_prefix(&finished).unwrap_or_else(|| panic!("{partial}"));
            let count = if each == "--each=run" { 3 } else { 1 };
            assert_eq!(rest.matches("25,5,").count(), count, "{rest}");
            assert_eq!(rest.matches('\n').count(), count, "{rest}");
        });
    }
}

/// A closed terminal or a pipeline such as `2>&1 | tee log` takes standard error with it. `timeout`
/// sends its signal twice.
#[test]
fn a_sweep_saves_its_rows_without_standard_error_and_after_a_repeated_signal() {
    for_each_signal(|signal| {
        let partial = partial_result("unheard", signal, |out| {
            let cells = "--vary=n-rounds=9-5,90000-50000";
            let sweep = ["sweep", LONG_RUN, cells, "--seeds=1", "--threads=1", "--out", out];
            let mut process = Process::after_work(1, &sweep);
            process.0.stderr = None;
            process.send(signal);
            process.stop(signal);
        });
        assert!(partial.expect("a finished row").contains("\n9,5,1,"));
    });
}

#[test]
fn grade_saves_its_finished_rows() {
    for_each_signal(|signal| {
        let partial = partial_result("grade", signal, |out| {
            let grade =
                ["grade", "floodset", "--case=1", "--format=csv", "--threads=1", "--out", out];
            let [_, said] =
                Process::after_work(1, &[&grade[..], &[SOLUTION; 1_000]].concat()).stop(signal);
            assert!(said.contains("of 1000 submissions"), "{said}");
        });
        assert!(partial.expect("a finished row").contains("floodset.py,1,1,1,"));
    });
}

#[test]
fn check_prints_its_result_so_far_and_says_that_files_are_left() {
    for_each_signal(|signal| {
        let program = "crate/programs/library/floodset/program.py";
        let check = ["check", program, program, "--runs=10000000", "--threads=1"];
        let [out, said] = Process::after_work(1, &check).stop(signal);
        assert_eq!(out.matches("The search was stopped.").count(), 1, "{out}");
        assert!(said.contains("file 1 of 2"), "{said}");
    });
}

/// Before its search, a check measures several runs, which here have a million messages each.
#[test]
#[cfg(target_os = "linux")]
fn check_does_not_wait_for_long_runs() {
    let process = Process::start(&["check", "alg=ben-or&n=700&t=100"]);
    let handles_sigterm = || {
        let status = fs::read_to_string(format!("/proc/{}/status", process.0.id())).unwrap();
        let mask = status.lines().find_map(|line| line.strip_prefix("SigCgt:")).unwrap();
        u64::from_str_radix(mask.trim(), 16).unwrap() & (1 << (Signal::SIGTERM as u32 - 1)) != 0
    };
    while !handles_sigterm() {
        thread::sleep(Duration::from_millis(10));
    }
    let [out, said] = process.stop(Signal::SIGTERM);
    assert!(out.is_empty() && said.contains("No violation had been found"), "{out}{said}");
}

#[test]
fn a_long_run_is_given_up() {
    for_each_signal(|signal| {
        let partial = partial_result("run", signal, |out| {
            let mut process = Process::start(&["run", LONG_RUN, "--random-seed", "--out", out]);
            process.wait_for_line(|line| line.contains("seed="));
            let [_, said] = process.stop(signal);
            assert!(said.contains("Nothing was written"), "{said}");
        });
        assert_eq!(partial, None);
    });
}

#[test]
fn a_list_keeps_its_finished_runs_during_a_long_run_and_while_it_waits_for_input() {
    let first_run = call(&["run", SHORT_RUN], "").out;
    for rest in [&format!("{LONG_RUN}\n"), ""] {
        for_each_signal(|signal| {
            let partial = partial_result("list", signal, |out| {
                Process::start(&["run", "-", "--out", out]).after_first_run(rest).stop(signal);
            });
            assert_eq!(partial.as_ref(), Some(&first_run));
            let [out, _] = Process::start(&["run", "-"]).after_first_run(rest).stop(signal);
            assert_eq!(out, first_run);
        });
    }
}

/// The input ends right after the signal, as in a pipeline, and in the middle of a line. The
/// repetitions vary which of the two the command notices first.
#[test]
fn a_list_that_ends_because_of_the_signal_is_not_taken_for_complete() {
    let first_run = call(&["run", SHORT_RUN], "").out;
    for_each_signal(|signal| {
        for _ in 0..20 {
            let partial = partial_result("pipeline", signal, |out| {
                let mut process =
                    Process::start(&["run", "-", "--out", out]).after_first_run("alg=om&n=1");
                process.send(signal);
                process.0.stdin = None;
                process.outputs(signal);
            });
            assert_eq!(partial.as_ref(), Some(&first_run));
        }
    });
}

#[test]
#[ignore = "slow"]
fn a_list_saves_no_part_of_a_table() {
    let table = |scenario| call(&["run", scenario, "--format=csv"], "").out;
    let (first, large) = (table(SHORT_RUN), "alg=lottery&n=8&blocks=8000");
    let partial = partial_result("table", Signal::SIGTERM, |out| {
        let process = Process::start(&["run", "-", "--format=csv", "--out", out]);
        let process = process.after_first_run(&format!("{large}\n"));
        while fs::metadata(format!("{out}.incomplete-1")).unwrap().len() <= first.len() as u64 {
            thread::sleep(Duration::from_millis(10));
        }
        process.stop(Signal::SIGTERM);
    });
    let partial = partial.expect("a finished table");
    assert!(partial == first || partial == first + &table(large), "{} bytes", partial.len());
}

#[test]
fn a_command_under_nohup_survives_the_end_of_its_terminal() {
    let folder = Folder::new("nohup");
    let out = folder.file("out.txt");
    let mut command = Command::new("nohup");
    command.args([env!("CARGO_BIN_EXE_bivouac"), "run", "-", "--out", &out]);
    let mut process = Process::of(&mut command).after_first_run("");
    process.send(Signal::SIGHUP);
    writeln!(process.0.stdin.take().unwrap(), "{SHORT_RUN}").unwrap();
    assert_eq!(process.0.wait().unwrap().signal(), None);
    assert_eq!(fs::read_to_string(out).unwrap(), call(&["run", SHORT_RUN], "").out.repeat(2));
}
