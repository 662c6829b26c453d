//! Programs in the subset of Python print the same as in Python, or are refused with the name of
//! what the subset lacks. The snippets are in tests/data/program, with the output of Python 3, so
//! this test needs no Python. `BLESS=1` stores that output again. The tests whose names end in
//! `installed_python` need a version that the interpreter follows (`crate/xtask/src/python.rs`).
//! Without one, `cargo xtask test` lists them as skipped.

use crate::support::repository;
use bivouac_interpreter::{Budget, Error, Host, Machine, Problem, Program};
use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use crate::support::level;
use crate::support::written;

fn path(name: &str) -> PathBuf {
    repository::path("tests/data/program").join(name)
}

fn read(name: &str) -> String {
    fs::read_to_string(path(name)).expect("a readable file")
}

/// All snippets: expressions, whose value is printed, and programs.
fn snippets() -> Vec<String> {
    let expressions = read("expressions.txt");
    let lines = expressions.lines().filter(|line| !line.starts_with('#'));
    let expressions = lines.map(|line| format!("print(({line}))\n"));
    let blocks = read("blocks.txt");
    let blocks = blocks.split("---\n").map(String::from);
    features().into_iter().chain(expressions).chain(blocks).collect()
}

/// The snippets that must not be refused.
fn features() -> Vec<String> {
    let mut snippets = Vec::new();
    for section in read("features.txt").split("---\n") {
        let mut parts = section.split("\n>>> ");
        let setup = parts.next().unwrap_or_default();
        for line in parts {
            let (statements, value) = line.trim().rsplit_once("; ").unwrap_or(("", line.trim()));
            snippets.push(format!("{setup}\n{statements}\nprint({value})\n"));
        }
    }
    snippets
}

/// Keeps what a program prints.
#[derive(Default)]
struct Printer(String);

impl Host for Printer {
    fn print(&mut self, text: &str) -> Result<(), Problem> {
        self.0 += text;
        self.0.push('\n');
        Ok(())
    }
}

fn output(snippet: &str) -> Result<String, Error> {
    let mut printer = Printer::default();
    Machine::new(Program::parse(snippet)?.into(), &[], Budget::default(), &mut printer)?;
    Ok(printer.0)
}

/// What Python prints for each snippet, or the name of its exception. The variable `PYTHON` names
/// its command, if that is not `python3`.
fn of_python(snippets: &[String]) -> Vec<Result<String, String>> {
    let mut python = Command::new(std::env::var_os("PYTHON").unwrap_or("python3".into()));
    python.arg(path("run.py")).stdin(Stdio::piped()).stdout(Stdio::piped());
    // Use the default encoding of Windows everywhere, so that run.py cannot rely on UTF-8.
    python.env("PYTHONIOENCODING", "cp1252");
    let mut python = python.env("PYTHONHASHSEED", "0").spawn().expect("Python is installed");
    let input = serde_json::to_vec(snippets).expect("texts are JSON");
    python.stdin.take().expect("a pipe").write_all(&input).expect("Python reads");
    let answer = python.wait_with_output().expect("Python ends");
    assert!(answer.status.success(), "run.py failed: {}", answer.status);
    let results: Vec<_> = serde_json::from_slice(&answer.stdout).expect("run.py prints JSON");
    assert_eq!(results.len(), snippets.len(), "run.py answers each snippet");
    results
}

fn stored() -> Vec<Result<String, String>> {
    serde_json::from_str(&read("results.json")).expect("a list of outputs")
}

/// Whether a problem names something that the subset lacks.
fn refuses(problem: &Problem) -> bool {
    matches!(
        problem,
        Problem::Unsupported { .. }
            | Problem::UnknownModule { .. }
            | Problem::UnknownExport { .. }
            | Problem::Identity
            | Problem::Changed
            | Problem::NotCalled { .. }
            | Problem::UnknownName { .. }
            | Problem::SimilarName { .. }
            | Problem::TooLarge
    )
}

#[test]
fn snippets_give_the_same_as_in_python_or_are_refused_by_name() {
    let snippets = snippets();
    if std::env::var_os("BLESS").is_some() {
        let results = of_python(&snippets);
        let text = results.iter().map(|result| serde_json::json!(result).to_string());
        let text = format!("[\n{}\n]", text.collect::<Vec<_>>().join(",\n"));
        fs::write(path("results.json"), text + "\n").expect("a writable file");
    }
    let results = stored();
    assert_eq!(snippets.len(), results.len(), "run with BLESS=1 after adding a snippet");
    assert!(snippets.len() >= 500, "{} snippets", snippets.len());
    let (mut refused, mut wrong) = (0, Vec::new());
    let required = features().len();
    for (index, (snippet, expected)) in snippets.iter().zip(&results).enumerate() {
        match (output(snippet), expected) {
            (Ok(got), Ok(expected)) if got == *expected => {}
            (Err(error), Err(name)) if error.problem.exception_name() == Some(name) => {}
            (Err(error), _) if index >= required && refuses(&error.problem) => refused += 1,
            (got, expected) => wrong.push(format!("{snippet}{got:?}\nPython: {expected:?}\n")),
        }
    }
    assert!(wrong.is_empty(), "{} differ:\n{}", wrong.len(), wrong.join("\n"));
    assert!(refused * 10 < snippets.len(), "{refused} are refused");
}

#[test]
fn the_stored_results_are_those_of_the_installed_python() {
    let snippets = snippets();
    let mut wrong = Vec::new();
    for ((snippet, stored), installed) in snippets.iter().zip(stored()).zip(of_python(&snippets)) {
        if stored != installed {
            wrong.push(format!("{snippet}stored: {stored:?}\ninstalled: {installed:?}\n"));
        }
    }
    assert!(wrong.is_empty(), "{} differ:\n{}", wrong.len(), wrong.join("\n"));
}

/// The last digit of a power of floats depends on the C library, as docs/programs.md says.
fn twelve_decimals(text: &str) -> String {
    let cut = |(index, part): (usize, &str)| {
        let digits = part.bytes().take_while(|byte| index > 0 && byte.is_ascii_digit()).count();
        [&part[..digits.min(12)], &part[digits..]].concat()
    };
    text.split('.').enumerate().map(cut).collect::<Vec<_>>().join(".")
}

/// A random program that runs here to its end prints the same in Python.
#[test]
fn random_programs_print_the_same_as_in_the_installed_python() {
    let count = level::choose(400, 2_000, 20_000);
    let mut number = 1_u64;
    let mut byte = || {
        number = number.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (number >> 56) as u8
    };
    let mut program = || {
        // Of short programs, more run to their end.
        let length = 4 + byte() % 16;
        let bytes: Vec<u8> = (0..length).map(|_| byte()).collect();
        format!("x, y, z = 1, [2, 0, 1], {{'a': 3}}\n{}", written::lines(&bytes, 0))
    };
    let programs: Vec<String> = (0..count).map(|_| program()).collect();
    let ends = |program: String| output(&program).ok().map(|printed| (program, printed));
    let (programs, outputs): (Vec<_>, Vec<_>) = programs.into_iter().filter_map(ends).unzip();
    assert!(programs.len() > count / 20, "{} programs end", programs.len());
    let results = of_python(&programs);
    let (mut wrong, mut same) = (Vec::new(), Vec::new());
    for ((program, printed), expected) in programs.iter().zip(outputs).zip(results) {
        // Python has another order of sets, so with them only the characters must be the same.
        let may_have_sets = program.contains("set(") || program.matches('{').count() > 1;
        let normal = |text: &str| {
            let text = if program.contains(" ** ") { twelve_decimals(text) } else { text.into() };
            let mut chars: Vec<char> = text.chars().collect();
            if may_have_sets {
                chars.sort_unstable();
            }
            String::from_iter(chars)
        };
        if expected.as_deref().map(normal) != Ok(normal(&printed)) {
            wrong.push(format!("{program}{printed}Python: {expected:?}\n"));
        } else if expected.as_ref() == Ok(&printed) && same.len() < 200 {
            same.push(serde_json::json!([program, printed]).to_string());
        }
    }
    assert!(wrong.is_empty(), "{} differ:\n{}", wrong.len(), wrong.join("\n"));
    // tests/page/programs/mistakes.test.js runs these in WebAssembly.
    if std::env::var_os("BLESS").is_some() {
        let text = format!("[\n{}\n]\n", same.join(",\n"));
        fs::write(path("generated.json"), text).expect("a writable file");
    }
}
