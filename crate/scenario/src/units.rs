//! Numbers with units, such as `delay=10ms` and `loss=5%`. The canonical text has only whole numbers.

use crate::allowed::Allowed;
use crate::error::InputError;
use crate::param_types::{ParamType, ParamValue};
use crate::params::Param;

/// The units of time, and how many ticks each has. Of two with the same end, the longer is first.
const TIMES: [(&str, u64); 4] = [("us", 1), ("ms", 1_000), ("s", 1_000_000), ("min", 60_000_000)];

/// The number of a percentage. Its sign may be escaped.
pub(crate) fn percentage(raw: &str) -> Option<&str> {
    raw.strip_suffix("%25").or_else(|| raw.strip_suffix('%'))
}

/// Reads the text after `key=`. `None` if it has no unit, or the parameter takes none.
///
/// # Errors
/// The unit is unknown, or the value is out of range or not a whole number of the parameter's unit.
pub(crate) fn read(param: &Param, key: &str, raw: &str) -> Option<Result<ParamValue, InputError>> {
    let ParamType::Int { min, max } = param.kind else { return None };
    let (number, allowed) = match param.unit {
        "ticks" if raw.ends_with(char::is_alphabetic) => {
            let time = |(unit, ticks)| scaled(raw.strip_suffix(unit)?, ticks);
            (TIMES.into_iter().find_map(time), Allowed::Time { min, max: max.to_string() })
        }
        "per_mille" | "per_million" => {
            let factor = if param.unit == "per_mille" { 10 } else { 10_000 };
            let [min, max, step] = [min, max, 1].map(|it| (it as f64 / factor as f64).to_string());
            (scaled(percentage(raw)?, factor), Allowed::Percentage { min, max, step })
        }
        _ => return None,
    };
    let number = number.filter(|number| (min..=max).contains(number));
    Some(number.map(ParamValue::Int).ok_or_else(|| InputError::value(key, raw, allowed)))
}

/// A decimal number times a factor, if that is a whole number.
fn scaled(text: &str, factor: u64) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let digits = [whole, fraction].concat();
    let digits: u64 = digits.parse().ok().filter(|_| !digits.starts_with('+'))?;
    let (product, divisor) =
        (digits.checked_mul(factor)?, 10_u64.checked_pow(fraction.len() as u32)?);
    product.is_multiple_of(divisor).then_some(product / divisor)
}
