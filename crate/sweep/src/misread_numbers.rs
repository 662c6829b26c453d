//! Finds the numbers on an axis that would silently be read as something else. A comma separates the
//! values of an axis, but people also write it in `1,500` and `0,5%`.

use bivouac_protocol::Registry;
use bivouac_scenario::Allowed;
use bivouac_scenario::units::other_readings;
use std::collections::BTreeSet;

/// Whether some algorithm accepts `text` for `key`. A program's constant accepts any number.
fn accepts(registry: &Registry, key: &str, text: &str) -> bool {
    let mut params = registry.params.all().iter().filter(|param| param.key == key).peekable();
    params.peek().is_none() || params.any(|param| param.kind.read(key, text, None).is_ok())
}

/// The values of `key` that `text` stands for if it has a decimal comma or grouped digits.
fn valid_readings(registry: &Registry, key: &str, text: &str) -> Vec<String> {
    other_readings(text).into_iter().filter(|it| accepts(registry, key, it)).collect()
}

/// Checks the start, the end and the step of a range.
pub(crate) fn in_range(registry: &Registry, key: &str, parts: [&str; 3]) -> Result<(), Allowed> {
    let invalid = parts.into_iter().filter(|part| !accepts(registry, key, part));
    let mut readings = invalid.map(|part| valid_readings(registry, key, part));
    readings.find(|it| !it.is_empty()).map_or(Ok(()), |meant| Err(Allowed::Notation { meant }))
}

/// Checks the `items` of a list, each with the spaces around it. Two items that could be one number
/// are refused only if the list also has one of these signs of a mistake:
///
/// | sign | example |
/// |---|---|
/// | other commas have a space | `500, 1,500` |
/// | a value comes back later | `500,1,500` |
/// | they look like thousands, in a list that is not sorted | `1,200,2,400` |
/// | one of the two is no value by itself | `1,000`, `loss=0,5` |
/// | only the second has a unit | `0,5%` |
pub(crate) fn in_list(registry: &Registry, key: &str, items: &[String]) -> Result<(), Allowed> {
    let has_spaces = items.iter().skip(1).any(|item| item.starts_with(' '));
    let mut values: Vec<&str> = items.iter().map(|item| item.trim()).collect();
    values.dedup();
    let has_repeats = BTreeSet::from_iter(&values).len() < values.len();
    let numbers: Vec<f64> = values.iter().filter_map(|it| it.parse().ok()).collect();
    let is_sorted = numbers.is_sorted() || numbers.iter().rev().is_sorted();
    for [first, second] in items.array_windows().filter(|[_, second]| !second.starts_with(' ')) {
        let [first, second] = [first.trim(), second.trim()];
        let got = format!("{first},{second}");
        let mut meant = valid_readings(registry, key, &got);
        let has_leading_zero = matches!(second.as_bytes(), [b'0', b'0'..=b'9', ..]);
        if has_leading_zero && meant.is_empty() {
            // These may be only two of the groups of a number such as `1,000,000ms`.
            meant = other_readings(&got);
        }
        let has_unit = !second.ends_with(|it: char| it.is_ascii_digit());
        let are_values = || accepts(registry, key, first) && accepts(registry, key, second);
        let is_suspect_list = has_spaces || has_repeats || (!is_sorted && second.len() == 3);
        if !meant.is_empty() && (is_suspect_list || has_leading_zero || has_unit || !are_values()) {
            return Err(Allowed::OneNumberOrTwo { got, meant });
        }
    }
    Ok(())
}
