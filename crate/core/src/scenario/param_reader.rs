//! Reads values that were checked one by one, and refuses those that do not fit the others. A
//! refused value becomes an error and is removed, so that the rest is a valid scenario.

use super::allowed::Allowed;
use super::error::InputError;
use super::network_config::Normal;
use super::param_types::ParamValue;
use super::settings::Settings;
use crate::terms::NodeId;

/// The values of a text, and the errors found so far.
pub(crate) struct ParamReader<'a> {
    pub(super) settings: &'a mut Settings,
    pub(super) errors: &'a mut Vec<InputError>,
}

impl ParamReader<'_> {
    /// A number that the table has a default for.
    pub(crate) fn int(&self, key: &str) -> u64 {
        self.settings.int(key).expect("the table has a default")
    }

    /// A choice that the table has a default for.
    pub(crate) fn word(&self, key: &str) -> &'static str {
        self.settings.word(key).expect("the table has a default")
    }

    /// A choice, given or by default, if the protocol has the key.
    pub(crate) fn optional_word(&self, key: &str) -> Option<&'static str> {
        self.settings.word(key)
    }

    /// A number, given or by default, if there is one.
    pub(crate) fn optional_int(&self, key: &str) -> Option<u64> {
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
    pub(crate) fn text(&self, key: &str) -> Option<String> {
        self.settings.string(key)
    }

    /// Removes a key that changes nothing.
    pub(crate) fn remove(&mut self, key: &'static str) {
        self.settings.forget(key);
    }

    /// Changes to an algorithm with the same keys. Every key keeps its value.
    pub(crate) fn change_algorithm(&mut self, algorithm: &'static str) {
        self.settings.change_algorithm(algorithm);
    }

    /// Refuses a key with this error.
    pub(crate) fn refuse_with(&mut self, key: &'static str, error: InputError) {
        self.errors.push(error);
        self.settings.forget(key);
    }

    /// A time and its deviation, by the two keys for them.
    pub(crate) fn normal(&self, mean: &str, sd: &str) -> Normal {
        Normal { mean: self.int(mean), sd: self.int(sd) }
    }

    /// Whether a key was given.
    pub(crate) fn has(&self, key: &str) -> bool {
        self.settings.has(key)
    }

    /// Refuses a key's value.
    pub(crate) fn refuse(&mut self, key: &'static str, allowed: Allowed) {
        let got = self.settings.get(key).map_or_else(String::new, |setting| setting.text());
        self.refuse_value(key, &got, allowed);
    }

    /// Refuses a key for this part of its value.
    pub(crate) fn refuse_value(&mut self, key: &'static str, got: &str, allowed: Allowed) {
        self.errors.push(InputError::value(key, got, allowed));
        self.settings.forget(key);
    }

    /// Refuses a number above a limit that follows from others, as `formula` says.
    pub(crate) fn at_most(
        &mut self,
        key: &'static str,
        (min, max): (u32, u32),
        formula: &'static str,
    ) {
        if self.settings.int(key).is_some_and(|number| number > u64::from(max)) {
            self.refuse(key, Allowed::IntUpTo { min, max, formula });
        }
    }

    /// Refuses a key that has a meaning only with one of `needs`, such as `then=om`.
    pub(crate) fn only_with(&mut self, key: &'static str, needs: &[String]) {
        if self.has(key) {
            self.refuse(key, Allowed::OnlyWith { needs: needs.to_vec() });
        }
    }

    /// A share for each of `count` nodes; 1 for all unless given.
    pub(crate) fn shares(&mut self, key: &'static str, count: u32) -> Vec<u32> {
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
