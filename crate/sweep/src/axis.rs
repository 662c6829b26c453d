//! The syntax of a sweep's axes, as in `--vary n=4..16`: ranges, lists and keys that vary together.

use crate::grid::{CELL_LIMIT, CELLS_MAX};
use crate::misread_numbers;
use bivouac_protocol::Registry;
use bivouac_protocol::rewriting::is_constant;
use bivouac_scenario::units::{millionths_text, parse_duration, parse_millionths, time_text};
use bivouac_scenario::{Allowed, InputError, ParamType};
use bivouac_sim::MILLION;

/// One dimension of a sweep: one or more keys that vary together, and the list of values that they
/// take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Axis {
    pub(crate) keys: Vec<String>,
    pub(crate) values: Vec<Vec<String>>,
}

impl Axis {
    /// Parses an axis such as `n=4..16`, `loss=0..0.5:0.1`, `n=4,7,10`,
    /// `faulty=[0,1],[5,6]` or `n-t=9-3,4-2`.
    ///
    /// # Errors
    ///
    /// If the text is malformed or ambiguous, or its range is too long.
    pub fn read(registry: &Registry, text: &str) -> Result<Self, InputError> {
        let invalid = || InputError::bad_value("vary", text, Allowed::Axis);
        let (keys, values) = text.split_once('=').ok_or_else(invalid)?;
        let keys: Vec<String> = keys.split('-').map(ToString::to_string).collect();
        // Validate the keys before the values, so that a long range is not expanded for a key that
        // cannot exist.
        let is_lower_case =
            |key: &String| key.bytes().all(|b| matches!(b, b'a'..=b'z' | b'0'..=b'9' | b'_'));
        if !keys
            .iter()
            .all(|key| is_constant(registry, key) || (!key.is_empty() && is_lower_case(key)))
            || values.contains('&')
        {
            return Err(invalid());
        }
        let mut params = registry.params.all().iter();
        let counts_nodes =
            params.any(|it| it.key == keys[0] && matches!(it.kind, ParamType::Count { .. }));
        let decimals = if counts_nodes { SHARES_OF_NODES } else { DECIMALS };
        let refused = |allowed| InputError::bad_value("vary", text, allowed);
        let range = values.split_once("..").filter(|_| !values.contains(['[', '(']));
        let cells = if let Some((low, rest)) = range {
            let (high, step) = rest.split_once(':').unwrap_or((rest, "1"));
            let parts = [low, high, step].map(str::trim);
            misread_numbers::in_range(registry, &keys[0], parts).map_err(refused)?;
            expand_range(parts, rest.contains(':'), decimals).map_err(refused)?
        } else {
            let items = split_outside_brackets(values, ',').ok_or_else(invalid)?;
            if let [key] = &keys[..] {
                misread_numbers::in_list(registry, key, &items).map_err(refused)?;
            }
            let has_one = items.iter().any(|item| item.trim() == "1");
            if counts_nodes && keys.len() == 1 && has_one && values.contains('.') {
                return Err(refused(Allowed::CountsOrShares));
            }
            items
        };
        let value = |text: &String| {
            let list = text.trim().strip_prefix('[').and_then(|it| it.strip_suffix(']'));
            (!text.trim().is_empty()).then(|| list.unwrap_or(text.trim()).to_owned())
        };
        let split_values = |cell: String| {
            let texts =
                if keys.len() == 1 { vec![cell] } else { split_outside_brackets(&cell, '-')? };
            (texts.len() == keys.len()).then(|| texts.iter().map(value).collect())?
        };
        let values =
            cells.into_iter().map(split_values).collect::<Option<_>>().ok_or_else(invalid)?;
        Ok(Self { keys, values })
    }

    /// The number of values that the keys take.
    pub fn value_count(&self) -> usize {
        self.values.len()
    }

    /// Each key with its value number `index`.
    pub fn settings(&self, index: usize) -> impl Iterator<Item = (String, String)> {
        self.keys.iter().cloned().zip(self.values[index].iter().cloned())
    }
}

/// Splits `text` at each `separator` outside brackets and parentheses. Returns `None` if they are
/// unbalanced. Brackets inside a quoted string are ignored.
fn split_outside_brackets(text: &str, separator: char) -> Option<Vec<String>> {
    let mut pieces = vec![String::new()];
    let mut depth = 0_usize;
    let mut is_quoted = false;
    for character in text.chars() {
        match character {
            '\'' if depth > 0 => is_quoted = !is_quoted,
            '[' | '(' if !is_quoted => depth += 1,
            ']' | ')' if !is_quoted => depth = depth.checked_sub(1)?,
            _ if character == separator && depth == 0 => {
                pieces.push(String::new());
                continue;
            }
            _ => {}
        }
        pieces.last_mut()?.push(character);
    }
    (depth == 0).then_some(pieces)
}

/// A way to write numbers: a function that reads one as a whole number of some unit, and its inverse.
type Notation = (fn(&str) -> Option<u64>, fn(u64) -> String);

const INTEGERS: Notation = (|text| text.parse().ok(), |number| number.to_string());
const DECIMALS: Notation = (parse_millionths, millionths_text);
/// Here `1.0` keeps its point, because `t=1.0` means all nodes and `t=1` one node.
const SHARES_OF_NODES: Notation = (parse_millionths, |millionths| {
    let is_whole = millionths > 0 && millionths.is_multiple_of(MILLION);
    millionths_text(millionths) + if is_whole { ".0" } else { "" }
});
/// Percentages keep their sign, because `t=100%` and `t=1` differ.
const PERCENTAGES: Notation = (
    |text| parse_millionths(text.strip_suffix('%').unwrap_or(text).trim_end()),
    |millionths| millionths_text(millionths) + "%",
);
const TIMES: Notation =
    (|text| if text == "0" { Some(0) } else { parse_duration(text) }, time_text);

/// Lists the values of a range, whose `parts` are its start, its end and its step. The end is included
/// if a step hits it. Only integers may omit the step.
fn expand_range(
    parts: [&str; 3],
    has_step: bool,
    decimals: Notation,
) -> Result<Vec<String>, Allowed> {
    let notations: &[Notation] = match parts {
        _ if !has_step => &[INTEGERS],
        _ if parts.iter().all(|part| *part == "0" || part.ends_with('%')) => &[PERCENTAGES],
        _ => &[INTEGERS, decimals, TIMES],
    };
    let read = |&(read, write): &Notation| {
        let [low, high, step] = parts.map(read);
        Some((low?, high?, step?, write))
    };
    let (low, high, step, write) = notations.iter().find_map(read).ok_or(Allowed::SteppedRange)?;
    match high.checked_sub(low).and_then(|length| length.checked_div(step)) {
        None => Err(Allowed::SteppedRange),
        Some(steps) if steps >= CELLS_MAX as u64 => Err(CELL_LIMIT),
        Some(steps) => Ok((0..=steps).map(|index| write(low + index * step)).collect()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::REGISTRY;

    #[test]
    fn a_step_is_exact_and_includes_the_end_only_if_it_hits_it() {
        let values = |text| Axis::read(&REGISTRY, text).ok().map(|it| it.values.concat().join(" "));
        for (axis, expected) in [
            ("n=4..10:3", "4 7 10"),
            ("n=4 .. 11 : 3", "4 7 10"),
            ("power=0.1..0.3:0.05", "0.1 0.15 0.2 0.25 0.3"),
            ("loss=0..1:0.3", "0 0.3 0.6 0.9"),
            ("t=0..100%:50%", "0% 50% 100%"),
            ("t=0..1:0.5", "0 0.5 1.0"),
            ("loss=0..1:0.5", "0 0.5 1"),
            ("loss=0.1..20%:5%", "0.1 0.15 0.2"),
            ("delay=500ms..1.5s:0.5s", "500ms 1s 1.5s"),
            ("until=0..2ms:1ms", "0ms 1ms 2ms"),
        ] {
            assert_eq!(values(axis).as_deref(), Some(expected));
        }
        for axis in
            ["n=1..5:0", "loss=0..0.5", "delay=1ms..5ms:1", "n-t=1..4:1", "n=1..4:", "n=5..4:1"]
        {
            assert_eq!(values(axis), None, "{axis}");
        }
    }
}
