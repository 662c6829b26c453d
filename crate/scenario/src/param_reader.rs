//! The second stage of validation: checks settings against each other, for example that `t` is at
//! most `n`. A rejected value is reported as an error and removed, so the rest is a valid scenario.

use crate::Alphabet;
use crate::allowed::Allowed;
use crate::error::InputError;
use crate::param_types::{ParamType, ParamValue};
use crate::params::NODES_MAX;
use crate::settings::Settings;
use bivouac_sim::rng::{Purpose, Stream, below, draw};
use bivouac_sim::{MILLION, NodeId, Value};

/// Reads typed values from a scenario's settings, and collects errors about values that conflict.
pub struct ParamReader<'a> {
    /// The settings being read. Rejected keys are removed from them.
    pub settings: &'a mut Settings,
    /// The errors found so far.
    pub errors: &'a mut Vec<InputError>,
}

impl ParamReader<'_> {
    /// The integer value of `key`, or its default.
    ///
    /// # Panics
    ///
    /// If the key is not set and the parameter table has no default for it.
    pub fn int(&self, key: &str) -> u64 {
        self.settings.int(key).expect("the table has a default")
    }

    /// The name chosen for `key`, or its default.
    ///
    /// # Panics
    ///
    /// If the key is not set and the parameter table has no default for it.
    pub fn choice(&self, key: &str) -> &'static str {
        self.settings.choice(key).expect("the table has a default")
    }

    /// Reports `error` and removes `key`, so that it falls back to its default.
    pub fn refuse_with(&mut self, key: &'static str, error: InputError) {
        self.errors.push(error);
        self.settings.remove(key);
    }

    /// Reports the value of `key` as invalid and removes it. `allowed` says what would be valid.
    pub fn reject_value(&mut self, key: &'static str, allowed: Allowed) {
        let got =
            self.settings.get(key).map_or_else(String::new, |setting| setting.to_display_text());
        self.refuse_value(key, &got, allowed);
    }

    /// Like [`Self::reject_value`], but the error quotes only `got`, the offending part of the
    /// value.
    pub fn refuse_value(&mut self, key: &'static str, got: &str, allowed: Allowed) {
        self.errors.push(InputError::bad_value(key, got, allowed));
        self.settings.remove(key);
    }

    /// Rejects `key` if its value exceeds `max`. `min` and `formula` (how `max` is derived, such as
    /// `n - 1`) only appear in the error message.
    pub fn at_most(&mut self, key: &'static str, min: u32, max: u32, formula: &'static str) {
        if self.settings.int(key).is_some_and(|number| number > u64::from(max)) {
            self.reject_value(key, Allowed::IntUpTo { min, max, formula });
        }
    }

    /// Rejects `key` if it is set, with the hint that it requires one of `needs`, such as
    /// `problem=generals`. Call this when none of them holds.
    pub fn only_with(&mut self, key: &'static str, needs: &[String]) {
        if self.settings.has(key) {
            self.reject_value(key, Allowed::OnlyWith { needs: needs.to_vec() });
        }
    }

    /// Reads `key` as a list of `count` integer weights. If the key is missing or invalid, every
    /// weight is 1.
    pub fn read_weights(&mut self, key: &'static str, count: u32) -> Vec<u64> {
        let equal = vec![1; count as usize];
        let Some(ParamValue::Weights(weights)) = self.settings.get(key) else { return equal };
        if weights.len() != count as usize || weights.iter().all(|&weight| weight == 0) {
            self.reject_value(key, Allowed::Shares { count });
            // Removing the invalid weights made the key fall back to the algorithm's default, if
            // there is one. Set equal weights explicitly, so that the scenario's text matches the
            // weights returned here.
            if self.settings.get(key).is_some() {
                self.settings.set(key, ParamValue::Weights(vec![MILLION; count as usize]));
            }
            return equal;
        }
        // Weights are stored in millionths. Divide by the largest common power of ten, so that
        // `3,1` in the text becomes 3 and 1 again.
        let divides = |power: &u64| weights.iter().all(|weight| weight.is_multiple_of(*power));
        let unit = (0..=MILLION.ilog10()).map(|it| 10_u64.pow(it)).rfind(divides).unwrap_or(1);
        weights.iter().map(|weight| weight / unit).collect()
    }
}

/// Chooses the ids of the faulty nodes from the setting `t`, which is a count, a share or `random`.
/// The ids are drawn from `seed` if `at_random` is set, and are otherwise the highest ones.
fn choose_faulty_ids(n: u32, t: Option<&ParamValue>, at_random: bool, seed: u64) -> Vec<NodeId> {
    let count = match t {
        None => 0,
        Some(&ParamValue::Int(t)) => t.min(n.into()),
        Some(&ParamValue::Share(share)) => u64::from(n) * share / MILLION,
        Some(_) => below(u64::from(n), draw(seed, Purpose::FAULTY_COUNT, &[])),
    };
    if at_random { random_ids(n, count as usize, seed) } else { (n - count as u32..n).collect() }
}

/// Draws `count` distinct ids below `n` from `seed`, and returns them in ascending order.
pub fn random_ids(n: u32, count: usize, seed: u64) -> Vec<NodeId> {
    let mut ids: Vec<NodeId> = (0..n).collect();
    Stream::new(seed, Purpose::FAULTY_IDS).shuffle(&mut ids);
    ids.truncate(count);
    ids.sort_unstable();
    ids
}

impl ParamReader<'_> {
    /// Reads `n`, the number of nodes. If it is missing or invalid, this reports an error and
    /// returns 4, the fewest nodes that tolerate a Byzantine one, so that the other keys can still
    /// be checked.
    pub fn node_count(&mut self) -> u32 {
        if cfg!(target_family = "wasm") && self.settings.int("n").is_some_and(|n| n > NODES_MAX) {
            self.reject_value("n", Allowed::PageNodes { max: NODES_MAX as u32 });
        }
        if let Some(n) = self.settings.int("n") {
            return n as u32;
        }
        if self.errors.iter().all(|error| error.key != "n") {
            self.reject_value("n", self.settings.allowed_values("n"));
        }
        self.settings.set("n", ParamValue::Int(4));
        4
    }

    /// Reads the ids of the faulty nodes, either from the list `faulty` or from the count `t`.
    pub fn read_faulty(&mut self, n: u32, seed: u64) -> Vec<NodeId> {
        if self.settings.ids("faulty").is_some_and(|ids| ids.iter().any(|&id| id >= n)) {
            self.reject_value("faulty", Allowed::IdsUpTo { max: n - 1 });
        }
        if self.settings.int("t").is_some_and(|t| t > u64::from(n)) {
            self.reject_value("t", Allowed::Type(ParamType::Count { max: n }));
        }
        if let Some(ids) = self.settings.ids("faulty") {
            if self.settings.has("t") {
                self.reject_value("t", Allowed::Either { one: "t", other: "faulty" });
            }
            return ids;
        }
        choose_faulty_ids(n, self.settings.get("t").as_ref(), self.settings.has("faulty"), seed)
    }

    /// Reads the display names of the nodes. More than `nodes` names are an error.
    pub fn read_names(&mut self, nodes: u32) -> Vec<String> {
        if self.settings.strings("names").len() > nodes as usize {
            self.reject_value("names", Allowed::Entries { max: nodes as usize });
        }
        self.settings.strings("names")
    }

    /// Reads each node's input value from `inputs` or `counts`, or draws it at random with the
    /// weights in `shares`. Returns an empty list if the protocol has no inputs.
    pub fn read_inputs(&mut self, n: u32, values: u8, seed: u64) -> Vec<Value> {
        if !self.settings.has_param("inputs") {
            return Vec::new();
        }
        let shares = self.read_weights("shares", values.into());
        let random_input =
            |node: NodeId| pick_value(&shares, draw(seed, Purpose::INPUT, &[u64::from(node)]));
        let counted = self.counted_inputs(n, values, seed);
        let given = counted.or_else(|| self.listed_inputs(n, values));
        given.unwrap_or_else(|| (0..n).map(random_input).collect())
    }

    /// Places as many of each value at random as `counts` says. A single number is the count of the
    /// first value. The others then share the rest, and earlier ones get any remainder.
    fn counted_inputs(&mut self, n: u32, values: u8, seed: u64) -> Option<Vec<Value>> {
        let ParamValue::Numbers(mut counts) = self.settings.get("counts")? else { return None };
        if let Some(other) = ["inputs", "shares"].into_iter().find(|key| self.settings.has(key)) {
            self.reject_value("counts", Allowed::Either { one: "counts", other });
            return None;
        }
        if let [first] = counts[..] {
            let (rest, others) = (n.saturating_sub(first), u32::from(values) - 1);
            counts
                .extend((0..others).map(|index| rest / others + u32::from(index < rest % others)));
        }
        if counts.len() != usize::from(values) || counts.iter().sum::<u32>() != n {
            self.reject_value("counts", Allowed::Counts { count: values.into(), total: n });
            return None;
        }
        let repeat = |(value, count)| std::iter::repeat_n(Value(value), count as usize);
        let mut inputs: Vec<Value> = (0..values).zip(counts).flat_map(repeat).collect();
        Stream::new(seed, Purpose::INPUT).shuffle(&mut inputs);
        Some(inputs)
    }

    /// Reads the nodes' starting values from a setting such as `inputs=a,b,a`. The list must have
    /// exactly `n` letters. If the argument `values` is 3, the allowed letters are a, b and c.
    pub fn listed_inputs(&mut self, n: u32, values: u8) -> Option<Vec<Value>> {
        let listed = match self.settings.get("inputs")? {
            ParamValue::Values(listed) => listed,
            ParamValue::Text(text) => self.settings.table.python?.parse_letters(&text)?,
            _ => return None,
        };
        let fits = listed.len() == n as usize && listed.iter().all(|value| value.0 < values);
        if !fits {
            let last = Alphabet::Letters.name(Value(values - 1)).into();
            self.reject_value("inputs", Allowed::OneEach { count: n, first: "a".into(), last });
            return None;
        }
        Some(listed)
    }
}

/// Uses the random `bits` to pick a value, with probabilities proportional to `shares`.
fn pick_value(shares: &[u64], bits: u64) -> Value {
    let point = below(shares.iter().sum(), bits);
    // Count the shares that end before the point. A search would mispredict half of its branches.
    let mut end = 0;
    let passed = shares.iter().filter(|&&share| {
        end += share;
        end <= point
    });
    let index = Some(passed.count()).filter(|&index| index < shares.len());
    Value(index.unwrap_or(0) as u8)
}
