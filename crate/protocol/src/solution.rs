//! The solution of one blank in a lesson's worksheet. Each algorithm that has such blanks solves them
//! in its `exercises.rs`.

use bivouac_sim::NodeId;
use serde::Serialize;
use std::fmt::Display;

/// What a student types into a blank.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum AnswerKind {
    /// The letters of one or more values, such as `ARA`.
    Letters,
    /// A whole number.
    Count,
    /// A number from 0 to 1.
    Probability,
    /// A time in seconds.
    Seconds,
}

/// An answer, and how to work it out by hand.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Solution {
    /// The form of the answer.
    pub kind: AnswerKind,
    /// Capital letters without spaces, or a number that is not rounded.
    pub answer: String,
    /// The rows of a table. They contain only numbers, letters and operators, so they need no
    /// translation. An answer in letters has one row for each letter.
    pub working: Vec<Vec<String>>,
}

impl Solution {
    /// An answer in letters, from the cells that lead to each letter.
    pub fn letters(rows: impl IntoIterator<Item = (Vec<String>, char)>) -> Self {
        let with_result = |(cells, letter): (Vec<String>, char)| {
            (letter, [cells, vec![format!("⇒ {letter}")]].concat())
        };
        let (answer, working) = rows.into_iter().map(with_result).unzip();
        Self { kind: AnswerKind::Letters, answer, working }
    }

    /// A whole number that is the value of `term`, after the rows `steps`.
    pub fn count(steps: Vec<Vec<String>>, term: &str, count: u64) -> Self {
        Self::number(AnswerKind::Count, count as f64, steps, format!("{term} = {count}"))
    }

    /// A probability that is the value of `term`, after the rows `steps`.
    pub fn probability(steps: Vec<Vec<String>>, term: &str, chance: f64) -> Self {
        Self::number(AnswerKind::Probability, chance, steps, percent_equation(term, chance, 3))
    }

    /// A time that is the value of `term`.
    pub fn seconds(term: &str, seconds: f64) -> Self {
        let result = format!("{} s", equation(term, seconds, 4));
        Self::number(AnswerKind::Seconds, seconds, Vec::new(), result)
    }

    fn number(kind: AnswerKind, value: f64, steps: Vec<Vec<String>>, result: String) -> Self {
        Self { kind, answer: value.to_string(), working: [steps, vec![vec![result]]].concat() }
    }
}

/// Rounds a number to `digits` significant digits.
pub fn significant(number: f64, digits: usize) -> f64 {
    format!("{number:.*e}", digits - 1).parse().unwrap_or(number)
}

/// Writes `term = value`, with the value rounded to `digits` significant digits. If that changes the
/// value, the sign is `≈`.
fn equation(term: &str, value: f64, digits: usize) -> String {
    let rounded = significant(value, digits);
    let is_exact = (rounded - value).abs() <= 1e-9 * value;
    format!("{term} {} {rounded}", if is_exact { '=' } else { '≈' })
}

/// Writes `term = 20.8 %` for the `chance` 0.208, rounded to `digits` significant digits.
pub fn percent_equation(term: &str, chance: f64, digits: usize) -> String {
    format!("{} %", equation(term, 100.0 * chance, digits))
}

/// Writes how many nodes say `letter`, and which ones, as in `2 × A (1, 4)`.
pub fn tally(letter: char, nodes: impl IntoIterator<Item = NodeId>) -> String {
    match Vec::from_iter(nodes) {
        nodes if nodes.is_empty() => format!("0 × {letter}"),
        nodes => format!("{} × {letter} ({})", nodes.len(), joined(nodes, ", ")),
    }
}

/// Writes the items with `separator` between them, as in `6 × 5 × 4`.
pub fn joined(items: impl IntoIterator<Item = impl Display>, separator: &str) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(separator)
}
