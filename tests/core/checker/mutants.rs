//! Mutation testing of the checker. A mutant is a program of the library with one small change: a
//! comparison is changed, or a condition or a statement is left out. The checker must find a
//! violation in each, unless `tests/data/surviving-mutants.txt` says why there is none.

use crate::support::repository;
use bivouac::check::{Checker, complete_scenario_text};
use bivouac::scenario::escape;
use bivouac::trace::Record;
use bivouac::{REGISTRY, Run, Scenario};
use rayon::prelude::*;
use std::collections::BTreeSet;
use std::ops::Range;

use crate::support::level;
use crate::support::search::first;

/// Within so many runs a harmful mutant must be found.
const RUNS: u32 = 200_000;
/// So many runs test the claim that a mutant is harmless.
const HARMLESS_RUNS: u32 = 500;

/// Each operator, and what takes its place.
const COMPARISONS: [(&str, &str); 8] = [
    (" < ", " <= "),
    (" <= ", " < "),
    (" > ", " >= "),
    (" >= ", " > "),
    (" == ", " <= "),
    (" == ", " >= "),
    (" != ", " < "),
    (" != ", " > "),
];
/// What stands between the conditions of a line, and around them.
const SEPARATORS: [&str; 10] =
    [" and ", " or ", " if ", " elif ", " else ", " for ", " return ", " = ", ", ", ":"];

struct Mutant {
    /// The function, the line and its change, such as `wake: if [not me.chosen -> True]:`.
    name: String,
    program: String,
}

/// The lines without comments. One that goes on within brackets is joined with the next.
fn logical_lines(program: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for line in program.lines().filter(|line| !line.trim_start().starts_with('#')) {
        let is_open =
            |it: &str| it.matches(['(', '[', '{']).count() > it.matches([')', ']', '}']).count();
        match lines.last_mut() {
            Some(last) if is_open(last) => *last += &format!(" {}", line.trim_start()),
            _ => lines.push(line.into()),
        }
    }
    lines
}

/// The operands of `and` and `or`, and what follows `if`, each with the value that disables it.
fn conditions(line: &str) -> Vec<(Range<usize>, &'static str)> {
    let mut found = Vec::new();
    // For each open bracket: where its current operand begins, and the separator before that.
    let mut open = vec![(0, "")];
    for (index, rest) in (0..=line.len()).map(|index| (index, &line[index..])) {
        let separator = SEPARATORS.into_iter().find(|it| rest.starts_with(it));
        if rest.starts_with(['(', '[', '{']) {
            open.push((index + 1, ""));
        } else if separator.is_some() || rest.is_empty() || rest.starts_with([')', ']', '}']) {
            let ((start, before), after) = (open.pop().unwrap(), separator.unwrap_or_default());
            if [before, after].contains(&" or ") {
                found.push((start..index, "False"));
            } else if [" and ", " if ", " elif "].contains(&before) || after == " and " {
                found.push((start..index, "True"));
            }
            open.extend(separator.map(|it| (index + it.len(), it)));
        }
    }
    found
}

/// The parts of a line that can be replaced, and by what.
fn changes(line: &str) -> Vec<(Range<usize>, &'static str)> {
    let mut all = conditions(line);
    for (old, new) in COMPARISONS {
        // The order of names means nothing.
        let places = line.match_indices(old).map(|(index, _)| index + 1..index + old.len() - 1);
        all.extend(
            places.filter(|it| !line[it.end..].starts_with(" '")).map(|it| (it, new.trim())),
        );
    }
    if !line.ends_with(':') {
        all.push((line.len() - line.trim_start().len()..line.len(), "pass"));
    }
    all
}

/// The mutants of a program. Its properties and `show` stay as they are.
fn mutants(program: &str) -> Vec<Mutant> {
    let (model, lines) = (program.lines().next().unwrap(), logical_lines(program));
    let (mut all, mut function) = (Vec::<Mutant>::new(), "");
    for (index, line) in lines.iter().enumerate() {
        if let Some(head) = line.strip_prefix("def ") {
            function = head.split('(').next().unwrap();
        }
        if !line.starts_with(' ') || function == "show" || function.starts_with("invariant_") {
            continue;
        }
        for (range, new) in changes(line) {
            let (before, old, after) =
                (&line[..range.start], &line[range.clone()], &line[range.end..]);
            let mut name = format!("{function}: {}[{old} -> {new}]{after}", before.trim_start());
            while all.iter().any(|other| other.name == name) {
                name += " (again)";
            }
            let mut lines = lines.clone();
            lines[index].replace_range(range, new);
            all.push(Mutant { name, program: format!("{model}\n{}\n", lines.join("\n")) });
        }
    }
    all
}

/// The names of a program's harmless mutants. In the file, they follow its name and their reason.
fn harmless(name: &str) -> BTreeSet<String> {
    let file = repository::read("tests/data/surviving-mutants.txt");
    let section = file.split("\n== ").find_map(|it| it.strip_prefix(name)).unwrap();
    section.lines().filter_map(|line| line.strip_prefix("    ")).map(Into::into).collect()
}

/// The number of the first run that violates any property.
fn first_finding(program: &str, runs: u32) -> Option<u32> {
    let text = complete_scenario_text(&REGISTRY, &format!("alg=program&py={}", escape(program)));
    let scenario = match Scenario::parse(&REGISTRY, &text) {
        Ok(scenario) => scenario,
        // The only assignment of a variable, or the only call of a function, is left out.
        Err(errors) if errors.iter().any(|it| it.code == "E_PROGRAM") => return Some(0),
        Err(errors) => panic!("{program}: {errors:?}"),
    };
    // Most mutants fail without any fault. This one run is quicker than the checker's preparation.
    if Run::start(scenario, Record::Events).unwrap().finish().judgement().failure().is_some() {
        return Some(0);
    }
    let checker = Checker::new(&REGISTRY, &text).unwrap();
    first(&checker, runs).map(|found| found.run())
}

/// An ordinary run of the tests tries every tenth mutant.
fn only_harmless_mutants_survive(name: &str) {
    let mutants = mutants(&repository::read(&format!("crate/programs/library/{name}/program.py")));
    let harmless = harmless(name);
    for listed in &harmless {
        assert!(mutants.iter().any(|it| it.name == *listed), "{name} has no mutant {listed}");
    }
    let tried = mutants.par_iter().step_by(if level::is_long() { 1 } else { 10 }).with_max_len(1);
    let wrong = tried.filter_map(|Mutant { name, program }| {
        let is_harmless = harmless.contains(name);
        let found =
            first_finding(program, if is_harmless { level::cases(HARMLESS_RUNS) } else { RUNS });
        println!("{found:?}\t{name}");
        (found.is_some() == is_harmless).then(|| format!("{name}: finding {found:?}"))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[ignore = "slow"]
fn only_harmless_mutants_of_raft_survive() {
    only_harmless_mutants_survive("raft");
}

#[test]
#[ignore = "slow"]
fn only_harmless_mutants_of_paxos_survive() {
    only_harmless_mutants_survive("paxos");
}

#[test]
#[ignore = "slow"]
fn only_harmless_mutants_of_pbft_survive() {
    only_harmless_mutants_survive("pbft");
}

#[test]
#[ignore = "slow"]
fn a_mutant_changes_a_comparison_or_leaves_out_a_condition_or_a_statement() {
    let program = "\
# model
def f(a):
    if a > 1 and g(a or b,
        c):
        h()
";
    let names: Vec<String> = mutants(program).into_iter().map(|it| it.name).collect();
    let expected = [
        "f: if [a > 1 -> True] and g(a or b, c):",
        "f: if a > 1 and g([a -> False] or b, c):",
        "f: if a > 1 and g(a or [b -> False], c):",
        "f: if a > 1 and [g(a or b, c) -> True]:",
        "f: if a [> -> >=] 1 and g(a or b, c):",
        "f: [h() -> pass]",
    ];
    assert_eq!(names, expected);
    assert_eq!(
        mutants(program)[5].program,
        "\
# model
def f(a):
    if a > 1 and g(a or b, c):
        pass
"
    );
}
