//! The values that a text gives, checked one by one, and their canonical text.

use crate::allowed::{Allowed, nearest};
use crate::error::{InputError, Notice, Reason};
use crate::packed;
use crate::param_types::ParamValue;
use crate::params::{Fallback, Param, ParamTable};
use crate::text::{self, Pair, Source, checksum, escaped_again};
use crate::units;
use bivouac_sim::NodeId;
use std::collections::BTreeMap;

/// The values that a text gives. Unknown keys are kept as they are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    table: &'static ParamTable,
    algorithm: &'static str,
    given: BTreeMap<&'static str, ParamValue>,
    unknown: Vec<(String, String)>,
}

/// Lists that must not be empty: without an entry their key has no meaning.
const NEVER_EMPTY: [&str; 5] = ["part", "lat", "places", "down_list", "power"];

impl Settings {
    /// Reads a text. `None` if no part of it may be used; then `errors` says why.
    pub fn parse(
        table: &'static ParamTable,
        text: &str,
        source: Source,
        errors: &mut Vec<InputError>,
        notices: &mut Vec<Notice>,
    ) -> Option<Self> {
        let mut pairs = text::split(text, errors);
        if errors.iter().any(InputError::refuses_all) {
            return None;
        }
        // Early links have `e`, a version of the rules. It only counts for their checksum.
        let rules = pairs.iter().position(|(key, _)| *key == "e").map(|at| pairs.remove(at).1);
        let unpacked = packed::take(&mut pairs, errors);
        if let Some(inner) = &unpacked {
            pairs.extend(packed::pairs(inner, errors));
        } else if packed::hides_all(&pairs, errors) {
            return None;
        }
        if source == Source::Link && pairs.iter().all(|(key, _)| *key != "v") {
            errors.push(InputError::value("v", "", Allowed::First));
        }
        let settings = Self::read(table, &pairs, errors, notices);
        if errors.iter().any(InputError::refuses_all) {
            return None;
        }
        if settings.as_ref().is_some_and(|settings| !settings.checksum_fits(rules)) {
            notices.push(Notice::Cut);
        }
        settings
    }

    /// Reads the pairs by the table of their algorithm; `None` if that is missing or unknown. A
    /// wrong value becomes an error, and its key is left out.
    fn read(
        table: &'static ParamTable,
        pairs: &[Pair],
        errors: &mut Vec<InputError>,
        notices: &mut Vec<Notice>,
    ) -> Option<Self> {
        let algorithm = algorithm(table, pairs, errors)?;
        let mut settings = Self { table, algorithm, given: BTreeMap::new(), unknown: Vec::new() };
        for (index, &(key, raw)) in pairs.iter().enumerate() {
            match settings.take(index, key, raw) {
                Ok(None) => {}
                Ok(Some(notice)) => notices.push(notice),
                Err(error) => errors.push(error),
            }
        }
        Some(settings)
    }

    /// The algorithm by name.
    pub fn algorithm(&self) -> &'static str {
        self.algorithm
    }

    /// Changes to an algorithm with the same keys. Defaults that it does not share become given.
    pub fn change_algorithm(&mut self, algorithm: &'static str) {
        for Param { key, default, .. } in self.params() {
            let differs =
                self.table.find(key, algorithm).is_some_and(|new| new.default != *default);
            if let Some(value) = self.get(key).filter(|_| differs) {
                self.put(key, value);
            }
        }
        self.algorithm = algorithm;
        self.put("alg", ParamValue::Word(algorithm));
    }

    /// Whether the algorithm has a key.
    pub fn knows(&self, key: &str) -> bool {
        self.table.find(key, self.algorithm).is_some()
    }

    fn take(&mut self, index: usize, key: &str, raw: &str) -> Result<Option<Notice>, InputError> {
        let Some(param) = self.table.find(self.table.key_of(key, raw), self.algorithm) else {
            return self.take_unknown(key, raw);
        };
        if self.has(param.key) {
            return Err(InputError::value(key, raw, Allowed::Once));
        }
        if key == "v" && index != 0 {
            return Err(InputError::value(key, raw, Allowed::First));
        }
        let newer = || InputError::new(Reason::Newer, key, raw, param.kind.allowed(""));
        let setting = units::read(param, key, raw).unwrap_or_else(|| param.kind.read(key, raw));
        let setting = setting.map_err(|error| match key {
            "v" if is_number(raw) => newer(),
            _ => error,
        })?;
        if key == "req" {
            return Err(newer());
        }
        if setting.is_empty() && NEVER_EMPTY.contains(&key) {
            return Err(InputError::value(key, "", param.kind.allowed("")));
        }
        if !setting.is_empty() {
            self.given.insert(param.key, setting);
        }
        Ok(None)
    }

    /// Keeps an unknown key. A key of another algorithm is an error.
    fn take_unknown(&mut self, key: &str, raw: &str) -> Result<Option<Notice>, InputError> {
        if let Some(algorithms) = self.table.algorithms_for(key) {
            let needs = algorithms.iter().map(|name| format!("alg={name}")).collect();
            return Err(InputError::value(key, raw, Allowed::OnlyWith { needs }));
        }
        let value = escaped_again(raw)
            .ok_or_else(|| InputError::new(Reason::Unreadable, key, raw, Allowed::Utf8))?;
        self.unknown.push((key.into(), value));
        let notice = || Notice::Unknown { key: key.into(), nearest: self.nearest_key(key) };
        Ok((!key.starts_with("x_")).then(notice))
    }

    /// The key that was probably meant: one that was written out, as in `peers=4`, one without its
    /// end, as in `loss=5`, or else the one with the nearest spelling.
    fn nearest_key(&self, unknown: &str) -> &'static str {
        let keys = || self.params().map(|param| param.key);
        let continues =
            |key: &&str| key.strip_prefix(unknown).is_some_and(|it| it.starts_with('_'));
        match unknown {
            "nodes" | "peers" | "generals" => "n",
            "faulty" | "traitors" | "byzantine" => "t",
            _ => keys().find(continues).unwrap_or_else(|| nearest(unknown, keys())),
        }
    }

    /// What the table allows for one of the algorithm's keys.
    pub(crate) fn allowed(&self, key: &str) -> Allowed {
        self.table.find(key, self.algorithm).expect("a key of the algorithm").kind.allowed("")
    }

    /// Sets a key in place of what was given.
    pub fn put(&mut self, key: &'static str, setting: ParamValue) {
        self.given.insert(key, setting);
    }

    /// Removes a key, so that it has its default.
    pub fn forget(&mut self, key: &'static str) {
        self.given.remove(key);
    }

    /// Whether the key was given.
    pub fn has(&self, key: &str) -> bool {
        self.given.contains_key(key)
    }

    /// The known keys that were given, in any order.
    pub fn given(&self) -> impl Iterator<Item = &'static str> {
        self.given.keys().copied()
    }

    /// The known keys that were given, in the table's order.
    pub fn keys(&self) -> Vec<&'static str> {
        self.params().map(|param| param.key).filter(|key| self.has(key)).collect()
    }

    /// The value that was given for the key, or its default.
    pub fn get(&self, key: &str) -> Option<ParamValue> {
        if let Some(setting) = self.given.get(key) {
            return Some(setting.clone());
        }
        self.table.default(key, self.algorithm).cloned()
    }

    /// A whole number, given or by default.
    pub fn int(&self, key: &str) -> Option<u64> {
        match self.get(key) {
            Some(ParamValue::Int(number)) => Some(number),
            _ => None,
        }
    }

    /// A name of a choice, given or by default.
    pub fn word(&self, key: &str) -> Option<&'static str> {
        match self.get(key) {
            Some(ParamValue::Word(word)) => Some(word),
            _ => None,
        }
    }

    /// The ids given.
    pub fn ids(&self, key: &str) -> Option<Vec<NodeId>> {
        match self.get(key) {
            Some(ParamValue::Ids(ids)) => Some(ids),
            _ => None,
        }
    }

    /// Plain text given.
    pub fn string(&self, key: &str) -> Option<String> {
        match self.get(key) {
            Some(ParamValue::Text(text)) => Some(text),
            _ => None,
        }
    }

    /// Labels given.
    pub(crate) fn strings(&self, key: &str) -> Vec<String> {
        match self.get(key) {
            Some(ParamValue::Texts(texts)) => texts,
            _ => Vec::new(),
        }
    }

    /// The canonical text: `v=1`, then the table's order, defaults and checksum omitted, unknown
    /// keys last.
    pub fn canonical(&self) -> String {
        let rest = self.pairs();
        if rest.is_empty() { "v=1".into() } else { format!("v=1&{rest}") }
    }

    /// Whether the checksum, if there is one, fits the rest. `rules` is the value of `e`, if given.
    pub(crate) fn checksum_fits(&self, rules: Option<&str>) -> bool {
        let Some(given) = self.string("c") else { return true };
        let pairs = self.pairs();
        given == checksum(&pairs)
            || rules.is_some_and(|e| given == checksum(&format!("e={e}&{pairs}")))
    }

    /// The parameters of the algorithm, in the table's order.
    pub fn params(&self) -> impl Iterator<Item = &'static Param> + use<> {
        let algorithm = self.algorithm;
        self.table.all().iter().filter(move |param| param.belongs_to(algorithm))
    }

    fn pairs(&self) -> String {
        let known = self.params().filter(|param| !matches!(param.key, "v" | "c")).filter_map(|p| {
            let text = self.given.get(p.key)?.text();
            let plain = matches!(p.default, Fallback::Value(default) if default == text);
            (!plain).then(|| format!("{}={text}", p.key))
        });
        let unknown = self.unknown.iter().map(|(key, raw)| format!("{key}={raw}"));
        known.chain(unknown).collect::<Vec<_>>().join("&")
    }
}

/// The algorithm that the pairs name.
fn algorithm(
    table: &ParamTable,
    pairs: &[Pair],
    errors: &mut Vec<InputError>,
) -> Option<&'static str> {
    let raw = pairs.iter().find(|(key, _)| *key == "alg").map_or("", |(_, raw)| raw);
    let param = table.find("alg", "").expect("every scenario has an algorithm");
    match param.kind.read("alg", raw) {
        Ok(ParamValue::Word(name)) => Some(name),
        Ok(_) => None,
        Err(error) => {
            errors.push(error);
            None
        }
    }
}

/// Whether a version that the table does not allow is a number, so that a newer program may know
/// it.
fn is_number(raw: &str) -> bool {
    !raw.starts_with('0') && !raw.is_empty() && raw.bytes().all(|byte| byte.is_ascii_digit())
}
