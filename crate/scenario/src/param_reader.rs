//! Reads values that were checked one by one, and refuses those that do not fit the others. A
//! refused value becomes an error and is removed, so that the rest is a valid scenario.

use crate::allowed::Allowed;
use crate::choices::Pick;
use crate::error::InputError;
use crate::param_types::{ParamType, ParamValue};
use crate::script::{self, LIES_MAX, Lie};
use crate::settings::Settings;
use crate::value_table::{letters_of, parse_list};
use crate::{Alphabet, network};
use bivouac_sim::adversary::Script;
use bivouac_sim::network::topology::Graph;
use bivouac_sim::network::{Channels, Messengers, Normal};
use bivouac_sim::rng::{Purpose, Stream, below, draw};
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::{NodeId, Value};

/// The values of a text, and the errors found so far.
pub struct ParamReader<'a> {
    /// The values.
    pub settings: &'a mut Settings,
    /// The errors.
    pub errors: &'a mut Vec<InputError>,
}

impl ParamReader<'_> {
    /// A number that the table has a default for.
    ///
    /// # Panics
    /// If it has none.
    pub fn int(&self, key: &str) -> u64 {
        self.settings.int(key).expect("the table has a default")
    }

    /// A choice that the table has a default for.
    ///
    /// # Panics
    /// If it has none.
    pub fn word(&self, key: &str) -> &'static str {
        self.settings.word(key).expect("the table has a default")
    }

    /// A choice, given or by default, if the protocol has the key.
    pub fn optional_word(&self, key: &str) -> Option<&'static str> {
        self.settings.word(key)
    }

    /// A number, given or by default, if there is one.
    pub fn optional_int(&self, key: &str) -> Option<u64> {
        self.settings.int(key)
    }

    /// A list of numbers, if there is one.
    pub(crate) fn optional_numbers(&self, key: &str) -> Option<Vec<u32>> {
        match self.settings.get(key) {
            Some(ParamValue::Numbers(numbers)) => Some(numbers),
            _ => None,
        }
    }

    /// A text, if there is one.
    pub fn text(&self, key: &str) -> Option<String> {
        self.settings.string(key)
    }

    /// Removes a key that changes nothing.
    pub fn remove(&mut self, key: &'static str) {
        self.settings.forget(key);
    }

    /// Changes to an algorithm with the same keys. Every key keeps its value.
    pub fn change_algorithm(&mut self, algorithm: &'static str) {
        self.settings.change_algorithm(algorithm);
    }

    /// Refuses a key with this error.
    pub fn refuse_with(&mut self, key: &'static str, error: InputError) {
        self.errors.push(error);
        self.settings.forget(key);
    }

    /// A time and its deviation, by the two keys for them.
    pub fn normal(&self, mean: &str, sd: &str) -> Normal {
        Normal { mean: self.int(mean), sd: self.int(sd) }
    }

    /// Whether a key was given.
    pub fn has(&self, key: &str) -> bool {
        self.settings.has(key)
    }

    /// Refuses a key's value.
    pub(crate) fn refuse(&mut self, key: &'static str, allowed: Allowed) {
        let got = self.settings.get(key).map_or_else(String::new, |setting| setting.text());
        self.refuse_value(key, &got, allowed);
    }

    /// Refuses a key for this part of its value.
    pub fn refuse_value(&mut self, key: &'static str, got: &str, allowed: Allowed) {
        self.errors.push(InputError::value(key, got, allowed));
        self.settings.forget(key);
    }

    /// Refuses a number above a limit that follows from others, as `formula` says.
    pub fn at_most(&mut self, key: &'static str, (min, max): (u32, u32), formula: &'static str) {
        if self.settings.int(key).is_some_and(|number| number > u64::from(max)) {
            self.refuse(key, Allowed::IntUpTo { min, max, formula });
        }
    }

    /// Refuses a key that has a meaning only with one of `needs`, such as `then=om`.
    pub fn only_with(&mut self, key: &'static str, needs: &[String]) {
        if self.has(key) {
            self.refuse(key, Allowed::OnlyWith { needs: needs.to_vec() });
        }
    }

    /// A share for each of `count` nodes; 1 for all unless given.
    pub fn shares(&mut self, key: &'static str, count: u32) -> Vec<u32> {
        let equal = vec![1; count as usize];
        let Some(shares) = self.optional_numbers(key) else { return equal };
        let total: u64 = shares.iter().map(|&share| u64::from(share)).sum();
        if shares.len() != count as usize || total == 0 {
            self.refuse(key, Allowed::Shares { count });
            return equal;
        }
        shares
    }

    /// The ids given.
    pub(super) fn ids(&self, key: &str) -> Option<Vec<NodeId>> {
        self.settings.ids(key)
    }
}

/// So many ids, drawn from a seed, in ascending order.
pub fn random_ids(n: u32, count: usize, seed: u64) -> Vec<NodeId> {
    let mut ids: Vec<NodeId> = (0..n).collect();
    Stream::new(seed, Purpose::FAULTY_IDS).shuffle(&mut ids);
    ids.truncate(count);
    ids.sort_unstable();
    ids
}

impl ParamReader<'_> {
    /// The graph of `n` peers.
    pub fn graph(&mut self, n: u32) -> Graph {
        network::graph(self, n)
    }

    /// How many participants. If the number is missing or wrong, the rest of the scenario is read
    /// with four, the fewest that can tolerate a traitor.
    pub fn participants(&mut self) -> u32 {
        if let Some(n) = self.optional_int("n") {
            return n as u32;
        }
        if self.errors.iter().all(|error| error.key != "n") {
            self.refuse("n", self.settings.allowed("n"));
        }
        self.settings.put("n", ParamValue::Int(4));
        4
    }

    /// The ids of the faulty: as listed, or as many as were asked for.
    pub fn faulty(&mut self, n: u32, seed: u64) -> Vec<NodeId> {
        for (key, other) in [("t", "bad"), ("t_pm", "bad"), ("t_pm", "t")] {
            if self.has(key) && self.has(other) {
                self.refuse(key, Allowed::Either { one: key, other });
            }
        }
        if self.ids("bad").is_some_and(|ids| ids.iter().any(|&id| id >= n)) {
            self.refuse("bad", Allowed::IdsUpTo { max: n - 1 });
        }
        if self.optional_int("t").is_some_and(|t| t > u64::from(n)) {
            let allowed = ParamType::IntOr { min: 0, max: n.into(), word: "random" };
            self.refuse("t", Allowed::Type(allowed));
        }
        if let Some(ids) = self.ids("bad") {
            return ids;
        }
        let share = self.optional_int("t_pm").map(|pm| u64::from(n) * pm / 1_000);
        let count = match self.settings.get("t") {
            Some(ParamValue::Int(t)) => t,
            Some(_) => below(u64::from(n), draw(seed, Purpose::FAULTY_COUNT, &[])),
            None => share.unwrap_or(0),
        };
        match Pick::named(self.word("pick")) {
            Pick::Last => (n - count as u32..n).collect(),
            Pick::Random => random_ids(n, count as usize, seed),
        }
    }

    /// The values of single messages of the faulty.
    pub fn script(
        &mut self,
        lie_error: &dyn Fn(&Lie) -> Option<Allowed>,
        faulty: Faulty,
    ) -> Script {
        let Some(ParamValue::Script(lies)) = self.settings.get("say") else {
            return Script::new();
        };

        script_of(&lies, lie_error, faulty).unwrap_or_else(|(got, allowed)| {
            self.refuse_value("say", &got, allowed);
            Script::new()
        })
    }

    /// How messages travel among `n` nodes.
    pub fn network(&mut self, n: u32) -> Channels {
        self.at_most("miss", (0, n), "n");
        Channels {
            messengers: self
                .settings
                .word("messengers")
                .filter(|&it| it != "none")
                .map(|name| if name == "own" { Messengers::Own } else { Messengers::Each }),
            delay: self.int("delay"),
            jitter_pm: self.int("jitter_pm"),
            loss_pm: self.int("loss_pm"),
            miss: self.optional_int("miss").unwrap_or(0) as u32,
            timeout: self.optional_int("timeout"),
        }
    }

    /// The names of the nodes.
    pub fn names(&mut self, nodes: u32) -> Vec<String> {
        if self.settings.strings("names").len() > nodes as usize {
            self.refuse("names", Allowed::Entries { max: nodes as usize });
        }
        self.settings.strings("names")
    }
}

/// Who is faulty at the start, and the interventions that make others faulty.
type Faulty<'a> = (&'a [NodeId], &'a [ScheduleEntry]);

/// A script as a table. The first lie that is not possible is returned with what would be allowed.
fn script_of(
    lies: &[Lie],
    lie_error: impl Fn(&Lie) -> Option<Allowed>,
    (faulty, schedule): Faulty,
) -> Result<Script, (String, Allowed)> {
    if lies.len() > LIES_MAX {
        return Err((lies.len().to_string(), Allowed::Entries { max: LIES_MAX }));
    }
    let mut script = Script::new();
    for lie in lies {
        let sender = lie.key.sender();
        let changes_side = schedule.iter().any(
            |one| matches!(one, ScheduleEntry::At(_, Action::ToggleFaulty(id)) if *id == sender),
        );
        let loyal = faulty.binary_search(&sender).is_err() && !changes_side;
        let error = lie_error(lie).or(loyal.then_some(Allowed::OfTheFaulty { sender }));
        error.map_or(Ok(()), |allowed| Err((script::text(lie), allowed)))?;
        if script.insert((lie.key, lie.to), lie.says).is_some() {
            return Err((script::text(lie), Allowed::Once));
        }
    }
    Ok(script)
}

impl ParamReader<'_> {
    /// What each participant and client holds at the start: as listed, or drawn by the shares.
    /// Empty where the protocol has no inputs.
    pub fn inputs(&mut self, n: u32, clients: u32, values: u8, seed: u64) -> Vec<Value> {
        if !self.settings.knows("inputs") {
            return Vec::new();
        }
        let shares = self.shares("share_pm", values.into());
        let drawn = |node: NodeId| pick(&shares, draw(seed, Purpose::INPUT, &[u64::from(node)]));
        let listed = self.listed_inputs(n, values);
        let peers = listed.unwrap_or_else(|| (0..n).map(drawn).collect());
        peers.into_iter().chain((n..n + clients).map(drawn)).collect()
    }

    pub(crate) fn listed_inputs(&mut self, n: u32, values: u8) -> Option<Vec<Value>> {
        let listed = match self.settings.get("inputs")? {
            ParamValue::Values(listed) => listed,
            ParamValue::Text(text) => letters_of(&parse_list(&text)?)?,
            _ => return None,
        };
        let fits = listed.len() == n as usize && listed.iter().all(|value| value.0 < values);
        if !fits {
            let last = Alphabet::Letters.name(Value(values - 1)).into();
            self.refuse("inputs", Allowed::OneEach { count: n, first: "a".into(), last });
            return None;
        }
        Some(listed)
    }
}

/// The value that a draw chooses when each value has its share.
fn pick(shares: &[u32], bits: u64) -> Value {
    let mut left = below(shares.iter().map(|&share| u64::from(share)).sum(), bits);
    let index = shares.iter().position(|&share| {
        let chosen = left < u64::from(share);
        left = left.saturating_sub(u64::from(share));
        chosen
    });
    Value(index.unwrap_or(0) as u8)
}
