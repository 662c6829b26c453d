//! Parses and formats durations and shares in the notation of scenarios: `10ms`, `0.05` and `5%`.

use bivouac_sim::{MILLION, MILLISECOND, Tick};

const SECOND: Tick = 1_000 * MILLISECOND;
/// The time units with their length in ticks. `us` and `ms` come before `s`, which is their suffix.
const TIME_UNITS: [(&str, Tick); 6] = [
    ("us", 1),
    ("ms", MILLISECOND),
    ("s", SECOND),
    ("min", 60 * SECOND),
    ("h", 3_600 * SECOND),
    ("d", 86_400 * SECOND),
];

/// Parses a duration such as `1.5s` into ticks. Returns `None` if the unit is missing, or if the
/// duration is not a whole number of microseconds.
pub fn parse_duration(text: &str) -> Option<Tick> {
    TIME_UNITS
        .into_iter()
        .find_map(|(unit, ticks)| parse_scaled(text.strip_suffix(unit)?.trim_end(), ticks))
}

/// Formats ticks as a duration: in seconds if it is at least one second and a whole number of
/// milliseconds, and otherwise in milliseconds.
pub fn time_text(ticks: Tick) -> String {
    if ticks >= SECOND && ticks.is_multiple_of(MILLISECOND) {
        format!("{}s", format_decimal(ticks, SECOND))
    } else {
        format!("{}ms", format_decimal(ticks, MILLISECOND))
    }
}

/// Parses a number such as `0.05`, `5%` or `30` into millionths. Returns `None` if it is not a
/// whole number of millionths.
pub fn parse_millionths(text: &str) -> Option<u64> {
    match text.strip_suffix('%') {
        Some(percent) => parse_scaled(percent.trim_end(), MILLION / 100),
        None => parse_scaled(text, MILLION),
    }
}

/// Formats millionths as a decimal number, for example 50,000 as `0.05`.
pub fn millionths_text(millionths: u64) -> String {
    format_decimal(millionths, MILLION)
}

/// Lists what a number may mean if it has grouped digits or a decimal comma, in the notation of
/// scenarios. For example, `1,500 ms` may be `1500ms` or `1.5ms`.
pub fn other_readings(text: &str) -> Vec<String> {
    let amount = text.trim_end_matches(|it: char| !it.is_ascii_digit());
    let unit = text[amount.len()..].trim();
    let separators = ['.', ',', '\'', '’', '_', ' ', '\u{a0}', '\u{202f}'];
    let is_digits = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    // The digits of a whole number, if one kind of separator groups them in threes.
    let ungrouped = |text: &str| {
        let separator = text.chars().find(|it| separators.contains(it))?;
        let (first, rest) = text.split_once(separator)?;
        let is_first = is_digits(first) && first.len() <= 3 && !first.starts_with('0');
        let is_grouped = rest.split(separator).all(|it| is_digits(it) && it.len() == 3);
        (is_first && is_grouped).then(|| text.replace(separator, ""))
    };
    let decimal = |separator: char| {
        let (whole, decimals) = amount.split_once(separator).filter(|it| is_digits(it.1))?;
        let is_plain = separator == ',' && is_digits(whole);
        let whole = if is_plain { whole.into() } else { ungrouped(whole)? };
        Some(format!("{whole}.{:0<1}", decimals.trim_end_matches('0')))
    };
    [ungrouped(amount), decimal(','), decimal('.')]
        .into_iter()
        .flatten()
        .map(|it| it + unit)
        .collect()
}

/// Parses the decimal number `text` and multiplies it by `factor`. Returns `None` unless the
/// product is an exact integer.
fn parse_scaled(text: &str, factor: u64) -> Option<u64> {
    let (integer_part, fraction) = text.split_once('.').unwrap_or((text, ""));
    let digits = [integer_part, fraction].concat();
    let digits: u64 = digits.parse().ok().filter(|_| !digits.starts_with('+'))?;
    let product = u128::from(digits) * u128::from(factor);
    let divisor = 10_u128.checked_pow(fraction.len() as u32)?;
    product.is_multiple_of(divisor).then(|| (product / divisor).try_into().ok())?
}

/// Formats `number / divisor` as a decimal without trailing zeros. `divisor` must be a power of
/// ten.
fn format_decimal(number: u64, divisor: u64) -> String {
    let places = divisor.ilog10() as usize;
    let text = format!("{}.{:0places$}", number / divisor, number % divisor);
    text.trim_end_matches('0').trim_end_matches('.').into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_is_a_decimal_number_or_a_percentage() {
        assert_eq!(["0.0005", "0.05%", ".0005"].map(parse_millionths), [Some(500); 3]);
        assert_eq!([500, 0, 30_000_000].map(millionths_text), ["0.0005", "0", "30"]);
        assert_eq!(["0.0000001", "0,5", "%", "1e-3"].map(parse_millionths), [None; 4]);
    }
}
