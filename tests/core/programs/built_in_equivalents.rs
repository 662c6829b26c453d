//! An algorithm that is written as a program does the same as the built-in one. The digests of the
//! programs are kept, for Node and the browsers must find the same.
//!
//! A digest covers all events with their times. Each test says which settings it leaves out.

use crate::support::repository::{path, read};
use bivouac::trace::EventKind;
use bivouac::{Draws, Purpose, REGISTRY, Run};
use std::collections::BTreeSet;

use crate::support::level;
use crate::support::program::scenario;

/// How many digests each golden file has.
const DIGESTS: u32 = 1_000;

/// The seeds to run. `BLESS=1` rewrites whole files, so it runs all of them.
fn seeds() -> std::ops::Range<u32> {
    0..if std::env::var_os("BLESS").is_some() { DIGESTS } else { level::cases(DIGESTS) }
}

/// A program without its comments, for which a link has no room.
fn program(name: &str) -> String {
    let text = read(&format!("tests/data/program/{name}.py"));
    text.lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .fold(String::new(), |program, line| program + line + "\n")
}

/// Compares digests, each with the settings that led to it, with those that are kept.
fn check_digests(name: &str, found: &[String]) {
    let table = format!("tests/data/golden/programs/{name}.tsv");
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(path(&table), found.join("\n") + "\n").expect("the file can be written");
    }
    let kept = read(&table);
    assert_eq!(kept.lines().count(), DIGESTS as usize, "{table}");
    let changed = found.iter().zip(kept.lines()).find(|(found, kept)| found != kept);
    assert_eq!(changed, None, "run with BLESS=1 if the change is meant");
}

/// A run of a scenario to its end.
fn run(text: &str) -> Run {
    let run = Run::start_from_text(&REGISTRY, text)
        .unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
        .finish();
    let error = run.report().error;
    assert_eq!(error, None, "{text}");
    run
}

/// Checks that a program has the digest of a built-in algorithm. Returns the line to keep.
fn same_digest(program: &str, settings: &str, built_in: &str) -> String {
    let digest = run(&scenario(program, settings)).report().digest;
    assert_eq!(digest, run(built_in).report().digest, "{built_in}");
    format!("{digest}\t{settings}")
}

#[test]
fn ben_or_as_a_program_has_the_digest_of_the_built_in_algorithm() {
    let program = program("ben-or");
    let strategies = ["honest", "random", "equivocate", "flip", "split", "crash", "silent"];
    let mut digests = Vec::new();
    for seed in seeds() {
        let (n, t) = (4 + seed % 9, seed % 3);
        let strategy = strategies[seed as usize % strategies.len()];
        let settings =
            format!("n={n}&t={t}&faulty=random&strategy={strategy}&rounds=40&seed={seed}");
        let own = format!("{settings}&stop=quiet");
        digests.push(same_digest(&program, &own, &format!("v=2&alg=ben-or&{settings}")));
    }
    check_digests("ben-or", &digests);
}

/// Random generals, traitors, messengers and lies: as settings of a program, and as a scenario of
/// OM(1). In OM, a message's random numbers depend on its path. In a program, they depend on its
/// round. So each lie is listed, and there is no jitter.
fn generals(seed: u32, with_silence: bool) -> (String, String) {
    let mut draws = Draws::new(seed.into(), Purpose::LIE, &[]);
    let mut below = |limit: usize| (draws.next_u64() >> 40) as usize % limit;
    let (n, order) = (3 + below(7), below(2));
    let faulty = BTreeSet::from([below(n), below(n)]);
    let (mut lies, mut reports) = (Vec::new(), Vec::new());
    for &from in &faulty {
        let round = if from == 0 { 1 } else { 2 };
        for to in (1..n).filter(|&to| to != from) {
            let lie = below(if with_silence { 3 } else { 2 });
            let entry = |phase, values: [&str; 2]| match values.get(lie) {
                Some(value) => format!("alter-{from}-to-{to}-round-{round}{phase}-says-{value}"),
                None => format!("drop-{from}-to-{to}-round-{round}{phase}"),
            };
            lies.push(entry("-phase-1", ["a", "b"]));
            reports.push(entry("", ["r", "a"]));
        }
    }
    let faulty = faulty.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    let (messengers, delay) = (["own", "each"][below(2)], 1 + below(50_000));
    let both = format!(
        "n={n}&faulty={faulty}&strategy=honest&messengers={messengers}&delay={delay}us&jitter=0"
    );
    let inputs = vec![["a", "b"][order]; n].join(",");
    (
        format!("{both}&problem=generals&inputs={inputs}&schedule={}", lies.join(",")),
        format!(
            "v=2&alg=om&m=1&order={}&{both}&schedule={}",
            ["retreat", "attack"][order],
            reports.join(",")
        ),
    )
}

#[test]
fn om_1_as_a_program_has_the_digest_of_the_built_in_algorithm() {
    let program = program("oral-messages");
    let cases = seeds().map(|seed| generals(seed, false));
    let digests = cases.map(|(own, built_in)| same_digest(&program, &own, &built_in));
    check_digests("oral-messages", &digests.collect::<Vec<_>>());
}

/// To notice silence a program needs `end_round`, and then its messages wait for their round. A
/// built-in general passes an order on at once. So the times differ, but the loyal generals decide
/// the same, and the verdicts are the same.
#[test]
fn om_1_as_a_program_treats_silence_as_the_built_in_algorithm_does() {
    let program = "\
def start(me):
    me.heard = dict.fromkeys(me.neighbours, 'a')
    if me.id == 0:
        tell(me, me.input)
def tell(me, order):
    for other in me.neighbours:
        if other != 0:
            me.send(other, order)
def receive(me, message):
    me.heard[message.sender] = message.value
def end_round(me, round):
    votes = list(me.heard.values())
    if me.id != 0 and round == 1:
        tell(me, me.heard[0])
    if me.id != 0 and round == 2:
        me.decide('b' if 2 * votes.count('b') > len(votes) else 'a')
";
    let outcome = |text: &str| {
        let run = run(text);
        let events = run.trace().events();
        let decided = (0..events.kind.len()).filter(|&at| {
            events.kind[at] == EventKind::DECIDE.0 && run.scenario().is_honest(events.node[at])
        });
        let decisions: BTreeSet<_> =
            decided.map(|at| (events.node[at], events.value[at])).collect();
        (decisions, run.report().verdict)
    };
    for seed in seeds() {
        let (own, built_in) = generals(seed, true);
        assert_eq!(outcome(&scenario(program, &own)), outcome(&built_in), "{built_in}");
    }
}

/// Some messages get lost. Without loss, the built-in vote ends early if its values repeat. A
/// program goes on, because its other variables may have changed.
#[test]
fn majority_as_a_program_has_the_digest_of_the_built_in_algorithm() {
    let program = program("majority");
    let strategies = ["honest", "same", "random", "equivocate", "flip", "split", "crash", "silent"];
    let mut digests = Vec::new();
    for seed in seeds() {
        let (n, t, values, loss) = (4 + seed % 7, seed % 3, 2 + seed % 5, 1 + seed * 37 % 400);
        let strategy = strategies[seed as usize % strategies.len()];
        let settings = format!(
            "n={n}&t={t}&faulty=random&strategy={strategy}&values={values}&rounds=15&loss=0.{loss:03}\
             &seed={seed}"
        );
        let own = format!("{settings}&stop=agreed");
        digests.push(same_digest(&program, &own, &format!("v=2&alg=majority&{settings}")));
    }
    check_digests("majority", &digests);
}
