//! Parses the expected answer after `is` in a lesson's question, as in `agreement is held`. An
//! impossible answer is rejected, because the question would then always be answered with no.

use super::{ERROR_PLACEHOLDER, NO_ANSWER};
use bivouac_protocol::Scenario;
use bivouac_protocol::monitor::Verdict;
use bivouac_protocol::report::WINNER;
use bivouac_scenario::{Allowed, InputError};

/// The expected answer of a question, which follows the word `is`.
pub(super) enum Expected {
    Exactly(String),
    AtLeast(f64),
    AtMost(f64),
    /// The number must be lower than it is without the settings that follow `with` in the question.
    Less,
}

/// The answers that are possible for the part of a question before `is`, apart from `error`.
pub(super) enum Answers {
    Words(Vec<String>),
    /// Integers from 0, with an optional maximum.
    Numbers(Option<u32>),
    /// Any answer is possible, because a Python program may decide whatever it computes.
    Any,
}

impl Answers {
    /// The possible answers to `subject`, the part of a question before `is`. The subject must be
    /// valid for `scenario`.
    pub(super) fn of(subject: &str, scenario: &Scenario) -> Self {
        let words = |words: &[&str]| Self::Words(words.iter().map(ToString::to_string).collect());
        match subject.split(' ').next() {
            Some("percent") => Self::Numbers(Some(100)),
            Some("breaks") => words(&["yes", "no"]),
            Some("decision") if scenario.has_program() => Self::Any,
            Some("decision") => {
                let values = scenario.value_names();
                Self::Words(
                    values.iter().map(ToString::to_string).chain([NO_ANSWER.into()]).collect(),
                )
            }
            _ if subject == WINNER.name => {
                let letters = (0..scenario.values).filter_map(|value| WINNER.letter(value.into()));
                Self::Words(letters.map(String::from).collect())
            }
            _ if scenario.properties().iter().any(|it| it.name == subject) => {
                words(&Verdict::ALL.map(Verdict::name))
            }
            _ => Self::Numbers(None),
        }
    }

    /// Parses `text`, the part of a question after `is`, as an exact answer or a comparison.
    pub(super) fn parse_expected(&self, text: &str) -> Result<Expected, Vec<InputError>> {
        let is_ordered = !matches!(self, Self::Words(_));
        let bound = |text: &str| self.number_in_range(text);
        let expected = match text.splitn(3, ' ').collect::<Vec<_>>()[..] {
            ["less"] if is_ordered => Some(Expected::Less),
            ["at", "least", min] => bound(min).map(Expected::AtLeast),
            ["at", "most", max] => bound(max).map(Expected::AtMost),
            _ => self.parse_exact_answer(text).ok().map(Expected::Exactly),
        };
        let comparisons: &[&str] = &["at least 2.5", "at most 2.5", "less"];
        expected
            .ok_or_else(|| self.invalid_answer(text, if is_ordered { comparisons } else { &[] }))
    }

    /// Validates `text` as one of the possible answers.
    pub(super) fn parse_exact_answer(&self, text: &str) -> Result<String, Vec<InputError>> {
        let answer = match self {
            _ if text == ERROR_PLACEHOLDER => Some(text.into()),
            Self::Any => Some(text.into()),
            Self::Words(words) => words.iter().find(|word| *word == text).cloned(),
            Self::Numbers(_) => {
                self.number_in_range(text).map(|it| it.to_string()).filter(|it| !it.contains('.'))
            }
        };
        answer.ok_or_else(|| self.invalid_answer(text, &[]))
    }

    /// Parses `text` as a number within the range of possible answers.
    fn number_in_range(&self, text: &str) -> Option<f64> {
        parse_number(text).filter(|&number| match self {
            Self::Words(_) => false,
            Self::Numbers(max) => {
                number.is_sign_positive() && max.is_none_or(|max| number <= f64::from(max))
            }
            Self::Any => true,
        })
    }

    fn invalid_answer(&self, got: &str, more: &[&str]) -> Vec<InputError> {
        let mut values = match self {
            Self::Words(words) => words.clone(),
            _ => ["0", "1", "2", "…"].map(String::from).into(),
        };
        if let Self::Numbers(Some(max)) = self {
            values.push(max.to_string());
        }
        values.extend(more.iter().map(ToString::to_string));
        vec![InputError::bad_value("question", got, Allowed::OneOf { values })]
    }
}

/// An answer as a number, if it is one.
pub(super) fn parse_number(answer: &str) -> Option<f64> {
    answer.parse().ok().filter(|number: &f64| number.is_finite())
}
