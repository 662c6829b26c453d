//! Scenarios for the property tests, drawn from a seed or written out exhaustively.

use bivouac::scenario::{Allowed, ParamType};
use bivouac::trace::encode::encode;
use bivouac::{Purpose, REGISTRY, Run, Scenario, below, draw};

/// The scenario of a text that must be valid.
pub(crate) fn parse(text: &str) -> Scenario {
    Scenario::parse(&REGISTRY, text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
}

/// The key and the allowed values in the only error of a text.
pub(crate) fn refusal(text: &str) -> (String, Allowed) {
    let errors = Scenario::parse(&REGISTRY, text).err().unwrap_or_default();
    let [error] = &errors[..] else { panic!("{text}: {errors:?}") };
    (error.key.clone(), error.allowed.clone())
}

/// The finished run of a text that must be valid.
pub(crate) fn finish(text: &str) -> Run {
    Run::start_from_text(&REGISTRY, text)
        .unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
        .finish()
}

/// The values that `algorithm` declares for the choice `key`, such as all its strategies.
pub(crate) fn choices(algorithm: &str, key: &str) -> &'static [&'static str] {
    match REGISTRY.params.find(key, algorithm).map(|param| param.kind) {
        Some(ParamType::Choice { values } | ParamType::ChoiceOrValue { values }) => values,
        _ => panic!("{algorithm} has no choice {key}"),
    }
}

/// The key of a setting such as `n=4`.
pub(crate) fn key_of(setting: &str) -> &str {
    setting.split_once('=').map_or(setting, |(key, _)| key)
}

/// `text` with `settings`, such as `n=4&t=1`, in place of the keys that they replace.
pub(crate) fn with(text: &str, settings: &str) -> String {
    let subject = |setting| match key_of(setting) {
        "faulty" => "t",
        "edges" => "graph",
        key => key,
    };
    let kept =
        text.split('&').filter(|old| settings.split('&').all(|new| subject(new) != subject(old)));
    kept.chain([settings]).collect::<Vec<_>>().join("&")
}

/// Picks random values, always the same ones for the same seed.
pub(crate) struct Pick {
    seed: u64,
    picked: u64,
}

impl Pick {
    pub(crate) fn new(seed: u64) -> Self {
        Self { seed, picked: 0 }
    }

    /// A whole number from `low` to `high`, both included.
    pub(crate) fn between(&mut self, low: u32, high: u32) -> u32 {
        self.picked += 1;
        let bits = draw(self.seed, Purpose::LIE, &[self.picked]);
        low + below(u64::from(high - low) + 1, bits) as u32
    }

    pub(crate) fn one_of<'a>(&mut self, choices: &[&'a str]) -> &'a str {
        choices[self.between(0, choices.len() as u32 - 1) as usize]
    }

    /// This many different ids below n, sorted and with commas between them, as in a scenario's
    /// text.
    pub(crate) fn ids(&mut self, n: u32, count: u32) -> String {
        let mut left: Vec<u32> = (0..n).collect();
        let mut ids: Vec<u32> = (0..count)
            .map(|_| left.remove(self.between(0, left.len() as u32 - 1) as usize))
            .collect();
        ids.sort_unstable();
        ids.iter().map(u32::to_string).collect::<Vec<_>>().join(",")
    }
}

/// Any small scenario of generals.
pub(crate) fn random_scenario(pick: &mut Pick) -> String {
    let n = pick.between(1, 7);
    let m = pick.between(0, n.saturating_sub(2).min(3));
    let traitors = pick.between(0, n);
    let faulty = pick.ids(n, traitors);
    let strategy = pick.one_of(choices("om", "strategy"));
    let order = pick.one_of(&["attack", "retreat"]);
    let (rule, tie) = (pick.one_of(&["flat", "recursive"]), pick.one_of(&["first", "retreat"]));
    let seed = pick.between(0, 1_000);
    format!(
        "alg=om&n={n}&faulty={faulty}&m={m}&order={order}&rule={rule}&tie={tie}&strategy={strategy}&seed={seed}"
    )
}

/// Every message of OM(m) that a traitor sends, as a schedule names it.
fn traitor_messages(n: u32, m: u32, faulty: &[u32]) -> Vec<String> {
    let mut messages = Vec::new();
    let mut paths = vec![vec![0]];
    for _ in 0..=m {
        for path in &paths {
            let liar = path.last().expect("a path has a sender");
            let hops: Vec<String> = path.iter().map(u32::to_string).collect();
            let others = (0..n).filter(|to| !path.contains(to) && faulty.contains(liar));
            messages.extend(others.map(|to| format!("{liar}-to-{to}-via-{}", hops.join("-"))));
        }
        let extend = |path: &Vec<u32>| -> Vec<Vec<u32>> {
            let free = (0..n).filter(|hop| !path.contains(hop));
            free.map(|hop| path.iter().copied().chain([hop]).collect()).collect()
        };
        paths = paths.iter().flat_map(extend).collect();
    }
    messages
}

/// The entry by which a message says a value; `x` stands for silence.
pub(crate) fn lie(message: &str, value: &str) -> String {
    if value == "x" { format!("drop-{message}") } else { format!("alter-{message}-says-{value}") }
}

fn scripted(n: u32, m: u32, faulty: &str, order: &str, lies: &[String]) -> String {
    let say = lies.join(",");
    format!("alg=om&n={n}&faulty={faulty}&m={m}&order={order}&strategy=honest&schedule={say}")
}

/// Every traitor's message with a value or silence at random.
pub(crate) fn random_script(pick: &mut Pick, n: u32, m: u32, faulty: &str) -> String {
    let ids: Vec<u32> = faulty.split(',').filter_map(|id| id.parse().ok()).collect();
    let messages = traitor_messages(n, m, &ids);
    let lies: Vec<String> =
        messages.iter().map(|key| lie(key, pick.one_of(&["a", "r", "x"]))).collect();
    scripted(n, m, faulty, pick.one_of(&["attack", "retreat"]), &lies)
}

/// All tables of one traitor of OM(1) over the given values, for each traitor and both orders.
fn tables(n: u32, values: &[&str]) -> Vec<String> {
    let mut texts = Vec::new();
    for faulty in 0..n {
        let messages = traitor_messages(n, 1, &[faulty]);
        for table in 0..values.len().pow(messages.len() as u32) {
            let value =
                |index: usize| values[table / values.len().pow(index as u32) % values.len()];
            let lies: Vec<String> =
                messages.iter().enumerate().map(|(index, key)| lie(key, value(index))).collect();
            texts.extend(
                ["attack", "retreat"]
                    .map(|order| scripted(n, 1, &faulty.to_string(), order, &lies)),
            );
        }
    }
    texts
}

/// Every table of one traitor, silence included.
pub(crate) fn exhaustive_tables(n: u32) -> Vec<String> {
    tables(n, &["a", "r", "x"])
}

/// Every table of one traitor who always says something.
pub(crate) fn tables_without_silence(n: u32) -> Vec<String> {
    tables(n, &["a", "r"])
}

/// The trace of a run as the page gets it.
pub(crate) fn buffer(run: &Run) -> Vec<u8> {
    let mut buffer = Vec::new();
    encode(run, &mut buffer);
    buffer
}
