//! Links to the page, which hold a scenario together with the parameters of the page.

use crate::pairs::Pairs;
use crate::text::{unescape, without_inner_damage};

/// The keys of a link that configure the page and are not part of the scenario. The type check of
/// the page fails if its copy in `www/platform/link.js` differs.
pub const PAGE_KEYS: [&str; 24] = [
    "controls",
    "autoplay",
    "slide",
    "exits",
    "counted",
    "resume",
    "theme",
    "lang",
    "view",
    "layout",
    "follow",
    "around",
    "branch",
    "form",
    "node",
    "message",
    "entry",
    "counterexample",
    "show",
    "against",
    "and",
    "runs",
    "with",
    "point",
];

/// The key that holds the earlier run of a comparison.
const COMPARE_KEY: &str = "compare";

/// The two parts of a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Link {
    /// The scenario of the main run, or else the lesson or assignment.
    pub text: String,
    /// How the page shows it, including the earlier run of a comparison.
    pub page: Pairs,
}

impl Link {
    /// Reads a URL, or a scenario that may have been copied from one. The scenario is the part after
    /// `#` or, for tools that strip that part, the value of `?s=`. The page's parameters may be on
    /// either side of the `#`, and those after it win. Tracking parameters are dropped.
    pub fn read(link: &str) -> Self {
        let (address, fragment) = match link.split_once('#') {
            Some((address, _)) if address.contains('=') && !is_address(address) => ("", link),
            Some(parts) => parts,
            None if is_address(link) => (link, ""),
            None => ("", link),
        };
        let query = address.split_once('?').map_or("", |(_, query)| query);
        // The scenario is repaired later, and only if it has errors, because a program may need any character.
        let parts = [fragment, &scenario_in_query(query), query].map(|text| Self {
            text: Self::split(text).text,
            page: without_punctuation(&Self::split(&without_inner_damage(text)).page),
        });
        let [fragment, in_query, query] = parts;
        let text = if fragment.text.is_empty() { in_query.text } else { fragment.text };
        Self { text, page: fragment.page.with_defaults(in_query.page).with_defaults(query.page) }
    }

    /// Sorts the pairs of a fragment or query into the two parts.
    pub(crate) fn split(text: &str) -> Self {
        let is_for_page = |key: &str| PAGE_KEYS.contains(&key) || key == COMPARE_KEY;
        let is_tracking = |key: &str| key.starts_with("utm_") || ["fbclid", "gclid"].contains(&key);
        // Some tools append their parameters with a `?`, even to a fragment.
        let pieces = text.split('?').enumerate().map(|(index, piece)| match index {
            0 => piece.into(),
            _ if piece.split_once('=').is_some_and(|it| is_tracking(it.0)) => format!("&{piece}"),
            _ => format!("?{piece}"),
        });
        let pairs = Pairs::of(&pieces.collect::<String>());
        Self {
            text: pairs.clone().without(|key, _| is_for_page(key) || is_tracking(key)).to_string(),
            page: pairs.without(|key, _| !is_for_page(key)),
        }
    }

    /// Whether the link opens a lesson or an assignment, and so has no run of its own.
    pub fn is_for_page_only(&self) -> bool {
        let starts_with = |key| self.text.split_once('=').is_some_and(|it| it.0 == key);
        let is_assignment = starts_with("assignment") && !self.text.contains('&');
        is_assignment || starts_with("lesson") || starts_with("lesson-text")
    }
}

/// Removes the end of a sentence, which can stick to the last parameter of a link. A closing bracket
/// stays if the parameter has an opening one.
fn without_punctuation(page: &Pairs) -> Pairs {
    let pairs = page.iter().map(|(key, value)| {
        let is_stray = |mark| match mark {
            ')' => !value.contains('('),
            ']' => !value.contains('['),
            _ => ".,;:!?".contains(mark),
        };
        format!("{key}={}", value.trim_end_matches(is_stray))
    });
    Pairs::of(&pairs.collect::<Vec<_>>().join("&"))
}

/// Whether `text` begins like a URL, which may be relative, and not like a setting.
fn is_address(text: &str) -> bool {
    let start = text.split('=').next().unwrap_or_default();
    start.contains("://") || start.contains('?')
}

/// The scenario in the parameter `s` of a query, or else an empty text. The scenario may be
/// percent-encoded as a whole; if not, the pairs after `s` belong to it too.
fn scenario_in_query(query: &str) -> String {
    let start = query.strip_prefix("s=").or_else(|| Some(query.split_once("&s=")?.1));
    let start = start.unwrap_or_default();
    let value = start.split_once('&').map_or(start, |(value, _)| value);
    let is_escaped = value.contains("%26") || Link::split(start).text == value;
    if is_escaped { unescape(value).unwrap_or(value.into()) } else { start.into() }
}
