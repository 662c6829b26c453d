//! The fast evaluation of OM(m) has the same results as the engine, for every scenario that it
//! accepts.
//!
//! A failure prints the text of its scenario, which can be pasted into the page.

use bivouac::generals::fast_evaluation::{Evaluator, decisions, evaluate};
use bivouac::generals::{self, GeneralsExtension, OmConfig};
use bivouac::sweep::RunResult;
use bivouac::trace::Record;
use bivouac::{REGISTRY, Run, RunReport, Scenario, Value};
use serde_json::json;

use crate::support::level;
use crate::support::scenarios::{Pick, choices, parse, random_scenario, with};

fn report(text: &str) -> RunReport {
    Run::start_from_text(&REGISTRY, text)
        .unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
        .finish()
        .report()
}

fn named(scenario: &Scenario, values: &[Option<Value>]) -> Vec<Option<&'static str>> {
    let alphabet = scenario.protocol.algorithm().alphabet;
    values.iter().map(|value| value.map(|value| alphabet.name(value))).collect()
}

/// A random scenario of generals that is small enough for the engine, with random traitors.
fn generals(pick: &mut Pick) -> String {
    let m = pick.between(0, 4);
    let most = [40, 24, 12, 9, 8][m as usize];
    let n = pick.between((m + 2).min(most), most).max(if m == 0 { 1 } else { m + 2 });
    let most = pick.one_of(&["few", "any"]);
    let traitors = pick.between(0, if most == "few" { n.min(m + 1) } else { n });
    let faulty = pick.ids(n, traitors);
    let (order, tie) = (pick.one_of(&["attack", "retreat"]), pick.one_of(&["first", "retreat"]));
    let (rule, strategy) =
        (pick.one_of(&["flat", "recursive"]), pick.one_of(choices("om", "strategy")));
    let network = pick.one_of(&["", "", "&network=p2psimpy", "&latency=1ms,9ms,50ms,2ms"]);
    let seed = pick.between(0, 100_000);
    format!(
        "alg=om&n={n}&faulty={faulty}&m={m}&order={order}&rule={rule}&tie={tie}&strategy={strategy}&seed={seed}"
    ) + network
}

/// One of both kinds of scenarios.
fn any_generals(seed: u64) -> String {
    let mut pick = Pick::new(seed);
    match seed % 4 {
        0 => random_scenario(&mut pick),
        _ => generals(&mut pick),
    }
}

/// The evaluated decisions if the scenario `text` has this `rule`.
fn under(rule: &str, text: &str) -> Vec<Option<Value>> {
    let scenario = parse(&with(text, &format!("rule={rule}")));
    evaluate(&scenario).unwrap_or_else(|| panic!("not accepted: {text}")).decisions
}

#[test]
fn an_evaluation_of_generals_equals_a_run_with_messages() {
    for seed in level::seeds(24_000) {
        let text = any_generals(seed);
        let scenario = parse(&text);
        let evaluation = evaluate(&scenario).unwrap_or_else(|| panic!("not accepted: {text}"));
        let run = report(&text);
        let generals = GeneralsExtension::of(&run).expect("generals");
        assert_eq!(
            named(&scenario, &under("recursive", &text)),
            generals.recursive.decisions,
            "{text}"
        );
        assert_eq!(named(&scenario, &under("flat", &text)), generals.flat.decisions, "{text}");
        let decisions: Vec<_> = run.decisions.iter().map(Option::as_deref).collect();
        assert_eq!(named(&scenario, &evaluation.decisions), decisions, "{text}");
        let sent = (evaluation.sent, evaluation.rounds);
        assert_eq!(sent, (run.messages.sent, run.rounds), "{text}");
        let by_engine = RunResult::by_engine(scenario.clone());
        assert_eq!(
            RunResult::of(scenario),
            by_engine.map(|it| RunResult { duration: None, ..it }),
            "{text}"
        );
        for (heard, node) in evaluation.heard_counts.iter().zip(&run.nodes) {
            let reports = [u64::from(node.heard["r"]), u64::from(node.heard["a"])];
            assert_eq!(*heard, reports, "general {} of {text}", node.id);
        }
    }
}

/// A random army with up to 130 generals, six named values and 200,000 messages. It has a commander,
/// or every general observes.
fn army(seed: u64) -> String {
    let pick = &mut Pick::new(seed);
    let algorithm = pick.one_of(&["om", "om", "om-all"]);
    let m = [0, 1, 1, 1, 2, 2, 3, 4, 5][pick.between(0, 8) as usize];
    let fits = |&n: &u32| {
        let each = generals::message_count(n.into(), m.into()).expect("a count");
        if algorithm == "om" {
            each <= 200_000
        } else {
            n <= 100 && each * u128::from(n) <= 200_000
        }
    };
    let largest = (1..=130).rfind(fits).expect("one general sends nothing");
    let n = pick.between(if m == 0 { 1 } else { m + 2 }, largest);
    // Majorities are close if about half of the generals are traitors.
    let (least, most) =
        [(0, n.min(m + 1)), (n / 3, n - n / 3), (0, n)][pick.between(0, 2) as usize];
    let traitors = pick.between(least, most);
    let faulty = pick.ids(n, traitors);
    let strategy = pick.one_of(choices(algorithm, "strategy"));
    let values = pick.one_of(&["", "", "x,y", "x,y,z", "w,x,y,z", "v,w,x,y,z", "u,v,w,x,y,z"]);
    let default = if values.is_empty() { "retreat" } else { pick.one_of(&["retreat", "unknown"]) };
    let commander = match (algorithm, values) {
        ("om", "") => pick.one_of(&[
            "&order=random",
            "&order=random&rule=flat",
            "&order=random&rule=flat&tie=first",
        ]),
        ("om", _) => pick.one_of(&["&order=random", "&order=random&messengers=lockstep"]),
        _ => "",
    };
    let network = pick.one_of(&[
        "",
        "&jitter=0.9",
        "&delay=3ms&jitter=0",
        "&network=p2psimpy",
        "&latency=1ms,9ms,50ms,2ms",
    ]);
    format!(
        "alg={algorithm}&n={n}&faulty={faulty}&m={m}&strategy={strategy}&values={values}&default={default}&seed={seed}{commander}{network}"
    )
}

#[test]
fn large_armies_named_values_and_observations_are_evaluated_as_the_engine_runs_them() {
    for text in level::seeds(2_000).map(army) {
        let scenario = parse(&text);
        let evaluation = evaluate(&scenario).unwrap_or_else(|| panic!("not accepted: {text}"));
        let om: &OmConfig = scenario.config();
        let names = scenario.value_names();
        let name = |value: &Value| &names[usize::from(value.0)];
        let run = Run::start(scenario.clone(), Record::TotalsWithoutDigest).expect("a small run");
        let run = json!(run.finish().report());
        let mut by_engine = RunResult::by_engine(scenario.clone()).expect("a small run");
        if om.has_commander() {
            let decisions = evaluation.decisions.iter().map(|it| it.as_ref().map(name));
            assert_eq!(json!(Vec::from_iter(decisions)), run["decisions"], "{text}");
            by_engine.duration = None;
        }
        for (id, vector) in evaluation.vectors(&om.observations).iter().enumerate() {
            let vector = json!(Vec::from_iter(vector.iter().map(name)));
            assert_eq!(vector, run["nodes"][id]["vector"], "general {id} of {text}");
        }
        assert_eq!(scenario.protocol.evaluate(&scenario), Some(by_engine), "{text}");
    }
}

/// The decisions of the loyal lieutenants if every message is evaluated.
fn of_the_loyal(scenario: &Scenario) -> Vec<Option<Value>> {
    let all = under("recursive", &scenario.canonical_text());
    let loyal =
        |(id, value): (usize, Option<Value>)| value.filter(|_| scenario.is_honest(id as u32));
    all.into_iter().enumerate().map(loyal).collect()
}

/// Tries m = 1..=5 and n = m + 2..=16, with up to m + 1 traitors, with and without the commander
/// among them.
#[test]
fn paths_skipped_by_lemma_1_do_not_change_decisions_of_loyal_generals() {
    for m in 1..=5 {
        for n in m + 2..=16 {
            let messages = generals::message_count(n.into(), m.into()).expect("a count");
            for seed in 0..if messages > 300_000 { 3 } else { 24 } {
                let mut pick = Pick::new(u64::from(1_000 * m + 50 * n + seed));
                let faulty = pick.between(0, m + 1);
                let faulty = pick.ids(n, faulty);
                let strategies = choices("om", "strategy");
                let strategy = strategies[seed as usize % strategies.len()];
                let order = pick.one_of(&["attack", "retreat"]);
                let text =
                    format!("alg=om&n={n}&m={m}&faulty={faulty}&strategy={strategy}&order={order}");
                let scenario = parse(&text);
                let decisions = decisions(&scenario, u128::MAX);
                assert_eq!(decisions, Some(of_the_loyal(&scenario)), "{text}");
            }
        }
    }
}

#[test]
fn the_pruned_evaluation_decides_any_scenario_as_the_engine_does() {
    for seed in level::seeds(24_000) {
        let text = any_generals(seed);
        let scenario = parse(&text);
        assert_eq!(decisions(&scenario, u128::MAX), Some(of_the_loyal(&scenario)), "{text}");
    }
    let paths = |scenario| Some(Evaluator::new(scenario)?.paths_to_visit());
    let large = parse("alg=om&n=64&t=5&m=11&strategy=equivocate");
    assert!(paths(&large).is_some_and(|paths| paths == 1), "a loyal commander is obeyed");
    let traitor = parse("alg=om&n=16&faulty=0,12,13,14,15&m=5&strategy=equivocate");
    assert_eq!(paths(&traitor), Some(1 + 4 + 12 + 24 + 24), "paths of traitors alone");
}

#[test]
fn a_scenario_that_cannot_be_evaluated_is_not_accepted() {
    for text in [
        "alg=om&n=4&m=1&loss=0.001",
        "alg=om&n=4&m=1&until=0.005ms",
        "alg=om&n=4&m=1&churn=0.1",
        "alg=om&n=4&m=1&schedule=drop-0-to-1",
        "alg=om-all&n=4&m=1&loss=0.001",
        "alg=om&n=1000&m=3",
        "alg=om&n=64&m=11",
    ] {
        assert!(evaluate(&parse(text)).is_none(), "{text}");
    }
}
