//! Named values and generals who all observe, compared with OM(m) written as the paper states it.

use bivouac::check::Checker;
use bivouac::{REGISTRY, Scenario};
use serde_json::{Value, json};
use std::collections::BTreeMap;

use crate::support::command::{call, error_of};
use crate::support::scenarios::{Pick, finish, parse};
use crate::support::sweeps::cell;
use crate::support::{level, search};

type Name = &'static str;

/// An army with its traitors' lies. It shares no code with the core.
struct Army {
    n: u32,
    m: u32,
    /// The values in the order in which `flip` steps through them. The last is the default.
    values: Vec<Name>,
    traitors: Vec<u32>,
    strategy: &'static str,
    /// What a traitor says in place of its strategy, by the path up to the receiver. `None` is silence.
    lies: BTreeMap<Vec<u32>, Option<Name>>,
    /// The scenario, without its algorithm and without what the generals order or observe.
    text: String,
}

impl Army {
    fn random(pick: &mut Pick, has_commander: bool) -> Self {
        let n = pick.between(2, 7);
        let m = pick.between(0, (n - 2).min(3));
        // Small letters such as `u` and `t` are markers in other algorithms.
        let pool = ["x", "1", "u", "t", "Yes", "007", "A", "b"];
        let named = &pool[..[0, 0, 0, 2, 3, 3, 5, 8][pick.between(0, 7) as usize]];
        let default = if named.is_empty() { "r" } else { pick.one_of(&["r", "unknown"]) };
        let values = [if named.is_empty() { &["a"] } else { named }, &[default]].concat();
        let count = pick.between(0, n.min(3));
        let faulty = pick.ids(n, count);
        let traitors = faulty.split(',').filter_map(|id| id.parse().ok()).collect();
        let strategy =
            pick.one_of(&["honest", "retreat", "attack", "flip", "alternate", "split", "silent"]);
        let mut army =
            Self { n, m, values, traitors, strategy, lies: BTreeMap::new(), text: String::new() };
        for origin in 0..if has_commander { 1 } else { n } {
            army.add_lies(pick, &[origin]);
        }
        let entries: Vec<_> = army.lies.iter().map(|(path, &lie)| entry(path, lie)).collect();
        army.text = format!(
            "n={n}&m={m}&faulty={faulty}&strategy={strategy}&values={}&default={}&schedule={}",
            named.join(","),
            if default == "r" { "retreat" } else { default },
            entries.join(","),
        );
        army
    }

    fn add_lies(&mut self, pick: &mut Pick, path: &[u32]) {
        let may_lie = self.strategy == "honest" && self.traitors.contains(&path[path.len() - 1]);
        for to in (0..self.n).filter(|id| !path.contains(id)) {
            let longer = [path, &[to]].concat();
            if may_lie && pick.between(0, 2) > 0 {
                let lie = self.values.get(pick.between(0, self.values.len() as u32) as usize);
                self.lies.insert(longer.clone(), lie.copied());
            }
            if path.len() as u32 <= self.m {
                self.add_lies(pick, &longer);
            }
        }
    }

    fn default(&self) -> Name {
        self.values[self.values.len() - 1]
    }

    fn is_loyal(&self, id: u32) -> bool {
        !self.traitors.contains(&id)
    }

    /// What `to` takes from the last general of `path`, who should send `value`.
    fn received(&self, path: &[u32], to: u32, value: Name) -> Name {
        if self.is_loyal(path[path.len() - 1]) {
            return value;
        }
        let position = self.values.iter().position(|&it| it == value).expect("a value");
        let next = self.values[(position + 1) % self.values.len()];
        match self.strategy {
            "retreat" | "silent" => self.default(),
            "attack" => self.values[0],
            "flip" => next,
            "alternate" => [value, next][to as usize % 2],
            "split" => self.values[to as usize % 2],
            _ => match self.lies.get(&[path, &[to]].concat()) {
                Some(lie) => lie.unwrap_or(self.default()),
                None => value,
            },
        }
    }

    fn majority(&self, votes: &[Name]) -> Name {
        let has_majority =
            |value: &&Name| 2 * votes.iter().filter(|vote| vote == value).count() > votes.len();
        votes.iter().find(has_majority).copied().unwrap_or(self.default())
    }

    /// OM(m) with the last general of `path` as commander: the value that each lieutenant uses.
    fn om(&self, m: u32, path: &[u32], value: Name) -> BTreeMap<u32, Name> {
        let lieutenants = (0..self.n).filter(|id| !path.contains(id));
        let received: BTreeMap<_, _> =
            lieutenants.map(|id| (id, self.received(path, id, value))).collect();
        if m == 0 {
            return received;
        }
        let relayed: BTreeMap<_, _> = received
            .iter()
            .map(|(&id, &value)| (id, self.om(m - 1, &[path, &[id]].concat(), value)))
            .collect();
        let decide = |me: u32| {
            let vote =
                |&other: &u32| if other == me { received[&me] } else { relayed[&other][&me] };
            self.majority(&received.keys().map(vote).collect::<Vec<_>>())
        };
        received.keys().map(|&me| (me, decide(me))).collect()
    }
}

/// The schedule entry for a lie along a path that ends with the receiver.
fn entry(path: &[u32], lie: Option<Name>) -> String {
    let [.., from, to] = path else { panic!("a path has a sender and a receiver") };
    let via: Vec<_> = path[..path.len() - 1].iter().map(u32::to_string).collect();
    let message = format!("{from}-to-{to}-via-{}", via.join("-"));
    match lie {
        Some("unknown") => format!("alter-{message}-says-r"),
        Some(name) => format!("alter-{message}-says-{name}"),
        None => format!("drop-{message}"),
    }
}

fn report_of(text: &str) -> Value {
    json!(finish(text).report())
}

fn verdict(applies: bool, holds: bool) -> &'static str {
    match (applies, holds) {
        (false, _) => "vacuous",
        (true, true) => "held",
        (true, false) => "violated",
    }
}

fn are_equal<T: PartialEq>(items: &[T]) -> bool {
    items.windows(2).all(|pair| pair[0] == pair[1])
}

#[test]
fn vectors_plans_and_verdicts_are_those_of_the_recursive_algorithm() {
    for seed in level::seeds(2_000) {
        let mut pick = Pick::new(seed);
        let army = Army::random(&mut pick, false);
        let inputs: Vec<_> = (0..army.n).map(|_| pick.one_of(&army.values)).collect();
        let text = format!("v=2&alg=om-all&{}&inputs={}", army.text, inputs.join(","));
        let runs: Vec<_> =
            (0..army.n).map(|id| army.om(army.m, &[id], inputs[id as usize])).collect();
        let vector_of = |me: u32| -> Vec<Name> {
            runs.iter().zip(&inputs).map(|(run, &own)| *run.get(&me).unwrap_or(&own)).collect()
        };
        let report = report_of(&text);
        assert_eq!(report["inputs"], json!(inputs), "{text}");
        for id in 0..army.n {
            let node = &report["nodes"][id as usize];
            assert_eq!(node["vector"], json!(vector_of(id)), "general {id} of {text}");
            assert_eq!(node["decision"], army.majority(&vector_of(id)), "general {id} of {text}");
        }

        let loyal: Vec<_> = (0..army.n).filter(|&id| army.is_loyal(id)).collect();
        let vectors: Vec<_> = loyal.iter().map(|&id| vector_of(id)).collect();
        let is_true =
            |vector: &Vec<Name>| loyal.iter().all(|&id| vector[id as usize] == inputs[id as usize]);
        let expected = json!({
            "agreement": verdict(!loyal.is_empty(), are_equal(&vectors)),
            "validity": verdict(!loyal.is_empty(), vectors.iter().all(is_true)),
            "termination": verdict(!loyal.is_empty(), true),
        });
        assert_eq!(report["verdict"], expected, "{text}");
        let plans: Vec<_> = vectors.iter().map(|vector| army.majority(vector)).collect();
        assert_eq!(report["plan"], json!(plans.first().filter(|_| are_equal(&plans))), "{text}");
        assert_eq!(report["measures"]["heard_attack"].is_null(), army.values[0] != "a", "{text}");
    }
}

#[test]
fn with_a_commander_the_decisions_and_verdicts_are_those_of_the_recursive_algorithm() {
    for seed in level::seeds(2_000) {
        let mut pick = Pick::new(seed);
        let army = Army::random(&mut pick, true);
        let order = pick.one_of(&army.values);
        let messengers = pick.one_of(&["own", "each", "lockstep"]);
        let word = match order {
            "a" => "attack",
            "r" => "retreat",
            name => name,
        };
        let text = format!("v=2&alg=om&{}&order={word}&messengers={messengers}", army.text);
        let decisions = army.om(army.m, &[0], order);
        let report = report_of(&text);
        assert_eq!(report["order"], order, "{text}");
        for (&id, &decision) in &decisions {
            assert_eq!(report["decisions"][id as usize], decision, "general {id} of {text}");
        }

        let loyal = decisions.iter().filter(|&(&id, _)| army.is_loyal(id));
        let loyal: Vec<_> = loyal.map(|(_, &decision)| decision).collect();
        let is_obeyed = loyal.iter().all(|&decision| decision == order);
        let expected = json!({
            "agreement": verdict(!loyal.is_empty(), are_equal(&loyal)),
            "validity": verdict(!loyal.is_empty() && army.is_loyal(0), is_obeyed),
            "termination": verdict(!loyal.is_empty(), true),
        });
        assert_eq!(report["verdict"], expected, "{text}");
        assert_eq!(report["flat"].is_null(), army.values[0] != "a", "{text}");
    }
}

#[test]
fn a_general_that_has_crashed_has_no_vector_and_its_entry_may_be_anything() {
    let report = report_of("alg=om-all&n=4&m=1&inputs=a,a,a,a&schedule=crash-3-at-0ms");
    assert_eq!(report["nodes"][0]["vector"], json!(["a", "a", "a", "r"]));
    assert_eq!(report["nodes"][3].get("vector"), Some(&Value::Null));
    assert_eq!(report["verdict"]["validity"], "held");
}

#[test]
fn the_checker_defeats_three_generals_with_one_traitor_but_not_four() {
    let variants = [
        "om-all",
        "om-all&values=1,2,3,4,5,6,7,8&default=unknown",
        "om&values=x,y,z&messengers=lockstep",
    ];
    for variant in variants {
        let check = |n| {
            let text = format!("v=2&alg={variant}&n={n}&t=1");
            json!(search::random(&Checker::new(&REGISTRY, &text).expect("a model"), 1_000))
        };
        assert_eq!(check(4)["result"], "not_found", "{variant}");
        let found = check(3);
        let replay = report_of(found["scenario"].as_str().expect("a counterexample"));
        let property = found["violation"]["property"].as_str().expect("a property");
        assert_eq!(replay["verdict"][property], "violated", "{found}");
    }
}

#[test]
fn the_checker_and_the_seed_vary_observations_and_orders() {
    let checker = Checker::new(&REGISTRY, "v=2&alg=om-all&n=4&t=1&values=x,y,z").expect("a model");
    let mut inputs: Vec<_> = (0..50)
        .map(|run| checker.execute_random_run(&bivouac::check::Origin::fresh(run)).0)
        .map(|case| checker.replay_scenario(&case).expect("a scenario").settings.strings("inputs"))
        .collect();
    inputs.sort();
    inputs.dedup();
    assert!(inputs.len() > 20, "{inputs:?}");
    for (text, key) in [("alg=om&order=random", "/order"), ("alg=om-all", "/inputs/2")] {
        let drawn = |seed| report_of(&format!("{text}&n=4&values=x,y,z&seed={seed}"));
        let mut names: Vec<_> =
            (0..40).map(|seed| drawn(seed).pointer(key).expect("a name").to_string()).collect();
        names.sort();
        names.dedup();
        assert_eq!(names, [r#""x""#, r#""y""#, r#""z""#], "{text}");
    }
}

#[test]
fn sweeps_of_both_variants_fail_only_beyond_the_bound() {
    for variant in ["om-all", "om&values=x,y,z&order=random"] {
        for (n, fails) in [(3, true), (4, false)] {
            let row = cell(&format!("alg={variant}&n={n}&t=1&strategy=equivocate"), 100);
            assert_eq!(row["verdicts"]["validity_held"]["count"] != 100, fails, "{variant}: {row}");
        }
    }
}

#[test]
fn lists_as_people_type_them_mean_the_same() {
    for (clean, typed) in [
        ("inputs=attack,retreat,attack", "inputs=A,%20R,%20Attack"),
        ("inputs=attack,retreat,attack", "inputs=['a',%20'r',%20'a']"),
        ("values=1,2&inputs=1,2,2", "values=[1,%202]&inputs=1%20,2,%202"),
    ] {
        let canonical = |keys| parse(&format!("alg=om-all&n=3&{keys}")).canonical_text();
        assert_eq!(canonical(typed), format!("v=2&alg=om-all&n=3&{clean}"));
    }
}

#[test]
fn an_injected_report_keeps_its_origin() {
    let entry = "inject-3-to-0-via-1-3-says-a-at-15ms";
    assert!(
        parse(&format!("alg=om-all&n=4&m=1&schedule={entry}")).canonical_text().contains(entry)
    );
}

#[test]
fn what_a_variant_does_not_support_is_refused_with_the_reason() {
    for (keys, key, reason) in [
        ("om&values=3", "values", "2 to 8 different names"),
        ("om&values=x,x", "values", "different names"),
        ("om&values=a,b", "values", "must not be a, r or R"),
        ("om&values=left,right", "values", "up to 3"),
        ("om&values=1,2,3,4,5,6,7,8,9", "values", "2 to 8"),
        ("om&values=x,y&rule=flat", "values", "rule=recursive"),
        ("om&default=unknown", "default", "together with values"),
        ("om&values=x,y&order=attack", "order", "x, y, retreat, random"),
        ("om&order=x", "order", "attack, retreat, random"),
        ("om&values=x,y&schedule=alter-0-to-1-says-z", "schedule", "says-x, says-y, says-r"),
        ("om&inputs=a,a,a,a", "inputs", "alg=om-all"),
        ("sm&values=x,y", "values", "alg=om"),
        ("sm&default=unknown", "default", "alg=om"),
        ("om-all&inputs=attack,retreat", "inputs", "a list of 4 values"),
        ("om-all&values=x,y&inputs=x,y,x,attack", "inputs", "x, y, retreat"),
        ("om-all&order=attack", "order", "alg=om"),
        ("om-all&rule=flat", "rule", "alg=om"),
        ("om-all&messengers=own", "messengers", "lockstep"),
    ] {
        let text = format!("v=2&alg={keys}&n=4");
        let error = error_of(&text);
        assert_eq!(error["key"], key, "{text}");
        assert!(error["message"].as_str().expect("a message").contains(reason), "{text}: {error}");
    }
    for text in ["alg=om-all&n=4&t=1", "alg=om&n=4&t=1&values=x,y"] {
        let scenario: Scenario = parse(text);
        assert!(bivouac::generals::exercises::messages(&scenario).is_none(), "{text}");
    }
}

#[test]
fn the_command_prints_vectors_and_leaves_out_a_meaningless_plan() {
    let printed =
        |keys: &str| call(&["run", "om-all", "n=4", "t=1", "strategy=silent", keys], "").out;
    let plans = printed("inputs=attack,attack,retreat,attack");
    assert!(
        plans.contains("(attack, attack, retreat, retreat)") && plans.contains("plan"),
        "{plans}"
    );
    let strengths = printed("values=1,2,3,4&default=unknown&inputs=1,2,3,4");
    assert!(strengths.contains("(1, 2, 3, unknown)") && !strengths.contains("plan"), "{strengths}");
}
