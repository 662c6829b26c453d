//! Runs `match` statements (PEP 634).

use super::Evaluator;
use crate::ast::{Case, Comparison, Expression, ExpressionKind, Pattern};
use crate::error::{At, Result, raise};
use crate::heap::{Handle, Object};
use crate::value::{Builtin, Value};
use std::sync::Arc;

/// An attempt to match a `case`. Captured values are collected here, and assigned only if the whole
/// pattern matches.
struct Attempt<'p> {
    frame: Handle,
    captures: Vec<(&'p Expression, Value)>,
}

impl Evaluator<'_> {
    /// The index of the first case that matches, or the number of cases.
    pub(super) fn matching_case(
        &mut self,
        subject: &Expression,
        cases: &[Case],
        frame: Handle,
    ) -> Result<usize> {
        let subject = self.eval(subject, frame)?;
        for (index, Case { pattern, guard, .. }) in cases.iter().enumerate() {
            let mut attempt = Attempt { frame, captures: Vec::new() };
            if self.matches(pattern, subject, &mut attempt)? {
                for (target, value) in attempt.captures {
                    self.assign(target, value, frame)?;
                }
                if guard.as_ref().map_or(Ok(true), |guard| self.is_condition_true(guard, frame))? {
                    return Ok(index);
                }
            }
        }
        Ok(cases.len())
    }

    fn matches<'p>(
        &mut self,
        pattern: &'p Pattern,
        subject: Value,
        attempt: &mut Attempt<'p>,
    ) -> Result<bool> {
        self.spend(1)?;
        self.nested(|inner| match pattern {
            Pattern::Wildcard => Ok(true),
            Pattern::Value(Expression {
                kind: ExpressionKind::Value(singleton @ (Value::None | Value::False | Value::True)),
                ..
            }) => Ok(subject == *singleton),
            Pattern::Value(value) => {
                let value = inner.eval(value, attempt.frame)?;
                inner.compare(Comparison::Equal, subject, value)
            }
            Pattern::As(pattern, target) => {
                attempt.captures.push((target, subject));
                inner.matches(pattern, subject, attempt)
            }
            Pattern::Or(choices) => {
                let before = attempt.captures.len();
                for choice in choices {
                    if inner.matches(choice, subject, attempt)? {
                        return Ok(true);
                    }
                    attempt.captures.truncate(before);
                }
                Ok(false)
            }
            Pattern::Sequence(items, star) => {
                inner.matches_sequence(items, *star, subject, attempt)
            }
            Pattern::Mapping(entries, rest) => {
                inner.matches_mapping(entries, rest.as_ref(), subject, attempt)
            }
            Pattern::Class(class, arguments) => inner
                .matches_class(class, arguments, subject, attempt)
                .with_default_location(class.location),
        })
    }

    fn matches_sequence<'p>(
        &mut self,
        patterns: &'p [Pattern],
        star: Option<usize>,
        subject: Value,
        attempt: &mut Attempt<'p>,
    ) -> Result<bool> {
        if !["list", "tuple", "range"].contains(&self.type_name(self.underlying_builtin(subject)))
            && self.lookup_special_method(subject, "_is_sequence_").is_none()
        {
            return Ok(false);
        }
        let mut items = self.collect_items(subject)?;
        if !self.gather_starred(&mut items, patterns.len(), star) {
            return Ok(false);
        }
        for (pattern, item) in patterns.iter().zip(items) {
            if !self.matches(pattern, item, attempt)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn matches_mapping<'p>(
        &mut self,
        entries: &'p [(Expression, Pattern)],
        rest: Option<&'p Expression>,
        subject: Value,
        attempt: &mut Attempt<'p>,
    ) -> Result<bool> {
        let subject = self.plain_mapping(subject)?;
        let (Value::Object(dict), Some(Object::Dict(_))) = (subject, self.as_object(subject))
        else {
            return Ok(false);
        };
        let remaining = self.copy_dict(dict)?;
        for (key, pattern) in entries {
            let key = self.eval(key, attempt.frame)?;
            match self.remove(remaining, key)? {
                Some(value) if self.matches(pattern, value, attempt)? => {}
                _ => return Ok(false),
            }
        }
        attempt.captures.extend(rest.map(|target| (target, Value::Object(remaining))));
        Ok(true)
    }

    fn matches_class<'p>(
        &mut self,
        class: &Expression,
        arguments: &'p [(Option<Arc<str>>, Pattern)],
        subject: Value,
        attempt: &mut Attempt<'p>,
    ) -> Result<bool> {
        let class = self.eval(class, attempt.frame)?;
        if !self.is_instance(subject, class)? {
            return Ok(false);
        }
        let names = self
            .lookup_in_class(class, "__match_args__")
            .map_or(Ok(Vec::new()), |names| self.collect_items(names))?;
        for (index, (keyword, pattern)) in arguments.iter().enumerate() {
            let value = match (keyword, names.get(index)) {
                (Some(name), _) => self.optional_attribute(subject, name)?,
                (None, Some(&name)) => self.optional_attribute(
                    subject,
                    &self.validate_identifier("__match_args__", name)?,
                )?,
                _ if index == 0 && self.native_type(class) != Some(Builtin::Object) => {
                    Some(subject)
                }
                _ => return raise("TypeError", "too many positional sub-patterns"),
            };
            if !value.map_or(Ok(false), |value| self.matches(pattern, value, attempt))? {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
