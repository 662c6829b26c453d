//! Rounds percentages and other shares for display, so that "nearly all" never appears as "all",
//! and "a few" never as "none".

/// Computes `part / total` as a rounded integer from 0 to `scale`, such as 100 for per cent. The
/// result is 0 only if `part` is 0, and `scale` only if `part` equals `total`.
pub fn scaled_ratio(part: u64, total: u64, scale: u64) -> u64 {
    match part {
        0 => 0,
        _ if part == total => scale,
        _ => ((2 * scale * part + total) / (2 * total)).clamp(1, scale - 1),
    }
}

/// Formats `number` with `places` decimal places. More places are used if rounding would otherwise
/// turn it into one of the extreme values in `extremes`, such as 0 or 100.
pub fn format_decimal(number: f64, places: usize, extremes: &[f64]) -> String {
    let text = format!("{number:.places$}");
    let misleads =
        !extremes.contains(&number) && text.parse().is_ok_and(|read| extremes.contains(&read));
    if misleads { format_decimal(number, places + 1, extremes) } else { text }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_all_is_all_and_only_none_is_none() {
        let per_mille = [0, 1, 2_503, 4_999, 5_000].map(|part| scaled_ratio(part, 5_000, 1_000));
        assert_eq!(per_mille, [0, 1, 501, 999, 1_000]);
        let texts = [0.0, 0.02, 49.7, 99.86, 100.0].map(|it| format_decimal(it, 0, &[0.0, 100.0]));
        assert_eq!(texts, ["0", "0.02", "50", "99.9", "100"]);
    }
}
