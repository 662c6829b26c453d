//! Slices of texts, lists and tuples.

use super::Evaluator;
use crate::fault::{Outcome, Problem, unsupported};
use crate::heap::Object;
use crate::value::Value;

impl Evaluator<'_> {
    /// `of[first:end:step]`.
    pub(super) fn slice(&mut self, of: Value, ends: &[Value]) -> Outcome<Value> {
        let Some(length) = self.length(of) else { return self.wrong_type("[:]", of) };
        if self.kind(of) == "range" {
            return Err(unsupported("range(…)[:]").into());
        }
        let places = self.slice_places(ends, length)?;
        self.spend(places.len())?;
        let Value::Object(handle) = of else { return self.wrong_type("[:]", of) };
        let object = match self.heap.get(handle) {
            Object::Text(text) => {
                let letters: Vec<char> = text.chars().collect();
                self.spend(letters.len() / 8)?;
                return self.text(places.iter().map(|&place| letters[place]).collect::<String>());
            }
            Object::List(items) => Object::List(places.iter().map(|&at| items[at]).collect()),
            Object::Tuple(items) => Object::Tuple(places.iter().map(|&at| items[at]).collect()),
            _ => return self.wrong_type("[:]", of),
        };
        Ok(self.add(object))
    }

    fn slice_places(&mut self, ends: &[Value], length: u64) -> Outcome<Vec<usize>> {
        let mut wholes = [None; 3];
        for (whole, &end) in wholes.iter_mut().zip(ends) {
            *whole = end.whole();
            if end != Value::None && whole.is_none() {
                return self.wrong_type("[:]", end);
            }
        }
        let [first, end, step] = wholes;
        let (step, length) = (step.unwrap_or(1), length as i64);
        if step == 0 {
            return Err(Problem::Range { name: "[::0]".into(), least: 1, most: u32::MAX }.into());
        }
        let from_end = |place: i64| if place < 0 { place.saturating_add(length) } else { place };
        let (low, high) = if step > 0 { (0, length) } else { (-1, length - 1) };
        let (start, after) = if step > 0 { (low, high) } else { (high, low) };
        let first = first.map_or(start, |place| from_end(place).clamp(low, high));
        let end = end.map_or(after, |place| from_end(place).clamp(low, high));
        let before_end = |&place: &i64| if step > 0 { place < end } else { place > end };
        let next = |&place: &i64| place.checked_add(step);
        let places = std::iter::successors(Some(first), next).take_while(before_end);
        Ok(places.map(|place| place as usize).collect())
    }
}
