//! Reads values that were checked one by one, and refuses those that do not fit the others. A
//! refused value becomes an error and is removed, so that the rest is a valid scenario.

use crate::Alphabet;
use crate::allowed::Allowed;
use crate::error::InputError;
use crate::param_types::{ParamType, ParamValue};
use crate::settings::Settings;
use bivouac_sim::rng::{Purpose, Stream, below, draw};
use bivouac_sim::{MILLION, NodeId, Value};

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

    /// Refuses a key with this error.
    pub fn refuse_with(&mut self, key: &'static str, error: InputError) {
        self.errors.push(error);
        self.settings.forget(key);
    }

    /// Refuses a key's value.
    pub fn refuse(&mut self, key: &'static str, allowed: Allowed) {
        let got = self.settings.get(key).map_or_else(String::new, |setting| setting.plain());
        self.refuse_value(key, &got, allowed);
    }

    /// Refuses a key for this part of its value.
    pub fn refuse_value(&mut self, key: &'static str, got: &str, allowed: Allowed) {
        self.errors.push(InputError::value(key, got, allowed));
        self.settings.forget(key);
    }

    /// Refuses a number above a limit that follows from others, as `formula` says.
    pub fn at_most(&mut self, key: &'static str, min: u32, max: u32, formula: &'static str) {
        if self.settings.int(key).is_some_and(|number| number > u64::from(max)) {
            self.refuse(key, Allowed::IntUpTo { min, max, formula });
        }
    }

    /// Refuses a key that has a meaning only with one of `needs`, such as `problem=generals`.
    pub fn only_with(&mut self, key: &'static str, needs: &[String]) {
        if self.settings.has(key) {
            self.refuse(key, Allowed::OnlyWith { needs: needs.to_vec() });
        }
    }

    /// A weight for each of `count` things, as whole numbers; 1 for all unless given.
    pub fn weights(&mut self, key: &'static str, count: u32) -> Vec<u64> {
        let equal = vec![1; count as usize];
        let Some(ParamValue::Weights(weights)) = self.settings.get(key) else { return equal };
        if weights.len() != count as usize || weights.iter().all(|&weight| weight == 0) {
            self.refuse(key, Allowed::Shares { count });
            // A default of the algorithm must not come back when the valid part is read again.
            if self.settings.get(key).is_some() {
                self.settings.put(key, ParamValue::Weights(vec![MILLION; count as usize]));
            }
            return equal;
        }
        // They are millionths. Whole numbers become what they were in the text.
        let divides = |power: &u64| weights.iter().all(|weight| weight.is_multiple_of(*power));
        let unit = (0..=MILLION.ilog10()).map(|it| 10_u64.pow(it)).rfind(divides).unwrap_or(1);
        weights.iter().map(|weight| weight / unit).collect()
    }
}

/// The faulty nodes of which `t` says how many there are: random ones, or else the last.
pub(crate) fn chosen_ids(
    n: u32,
    t: Option<&ParamValue>,
    at_random: bool,
    seed: u64,
) -> Vec<NodeId> {
    let count = match t {
        None => 0,
        Some(&ParamValue::Int(t)) => t.min(n.into()),
        Some(&ParamValue::Share(share)) => u64::from(n) * share / MILLION,
        Some(_) => below(u64::from(n), draw(seed, Purpose::FAULTY_COUNT, &[])),
    };
    if at_random { random_ids(n, count as usize, seed) } else { (n - count as u32..n).collect() }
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
    /// How many nodes. If the number is missing or wrong, the rest of the scenario is read
    /// with four, the fewest that can tolerate a Byzantine node.
    pub fn node_count(&mut self) -> u32 {
        if let Some(n) = self.settings.int("n") {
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
        if self.settings.ids("faulty").is_some_and(|ids| ids.iter().any(|&id| id >= n)) {
            self.refuse("faulty", Allowed::IdsUpTo { max: n - 1 });
        }
        if self.settings.int("t").is_some_and(|t| t > u64::from(n)) {
            self.refuse("t", Allowed::Type(ParamType::Count { max: n }));
        }
        if let Some(ids) = self.settings.ids("faulty") {
            if self.settings.has("t") {
                self.refuse("t", Allowed::Either { one: "t", other: "faulty" });
            }
            return ids;
        }
        chosen_ids(n, self.settings.get("t").as_ref(), self.settings.has("faulty"), seed)
    }

    /// The names of the nodes.
    pub fn names(&mut self, nodes: u32) -> Vec<String> {
        if self.settings.strings("names").len() > nodes as usize {
            self.refuse("names", Allowed::Entries { max: nodes as usize });
        }
        self.settings.strings("names")
    }

    /// What each node holds at the start: as listed, or drawn by the shares.
    /// Empty where the protocol has no inputs.
    pub fn inputs(&mut self, n: u32, values: u8, seed: u64) -> Vec<Value> {
        if !self.settings.knows("inputs") {
            return Vec::new();
        }
        let shares = self.weights("shares", values.into());
        let drawn = |node: NodeId| pick(&shares, draw(seed, Purpose::INPUT, &[u64::from(node)]));
        self.listed_inputs(n, values).unwrap_or_else(|| (0..n).map(drawn).collect())
    }

    /// The letters that the key `inputs` lists. Refuses them unless there is one of the first `values`
    /// letters for each of `n` nodes.
    pub fn listed_inputs(&mut self, n: u32, values: u8) -> Option<Vec<Value>> {
        let listed = match self.settings.get("inputs")? {
            ParamValue::Values(listed) => listed,
            ParamValue::Text(text) => self.settings.table.python?.letters(&text)?,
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
fn pick(shares: &[u64], bits: u64) -> Value {
    let mut left = below(shares.iter().sum(), bits);
    let index = shares.iter().position(|&share| {
        let chosen = left < share;
        left = left.saturating_sub(share);
        chosen
    });
    Value(index.unwrap_or(0) as u8)
}
