//! Notices about settings of a lottery that will not do what the user probably expects.

use bivouac_protocol::Scenario;
use bivouac_scenario::Notice;

/// The keys that apply only to miners that are faulty at the start, not to those corrupted later.
const KEYS_ABOUT_FAULTY: [&str; 2] = ["leader", "gamma"];

/// The notices about a valid scenario.
pub(crate) fn notices(scenario: &Scenario) -> Vec<Notice> {
    unused_keys(scenario).collect()
}

fn unused_keys(scenario: &Scenario) -> impl Iterator<Item = Notice> {
    // With `t=random`, other seeds have faulty miners.
    let has_no_faulty = scenario.faulty.is_empty() && scenario.settings.word("t").is_none();
    let is_unused = move |key: &&str| has_no_faulty && scenario.settings.has(key);
    let notice = |key| Notice::Unused { key, needs: vec!["t>0".into(), "faulty".into()] };
    KEYS_ABOUT_FAULTY.into_iter().filter(is_unused).map(notice)
}
