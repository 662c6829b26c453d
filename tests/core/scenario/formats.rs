//! The core and the page both read links and times. `tests/page/formats.test.js` tries the same
//! cases of `tests/data/formats.json` on the page.

use bivouac::scenario::units::{parse_duration, time_text};
use bivouac::scenario::{Link, unescape};
use serde_json::{Value, json};

fn cases(kind: &str) -> Vec<Value> {
    let table: Value = serde_json::from_str(include_str!("../../data/formats.json")).unwrap();
    table[kind].as_array().unwrap().clone()
}

#[test]
fn a_link_is_split_as_on_the_page() {
    for case in cases("links") {
        let Link { text, page } = Link::read(case["link"].as_str().unwrap());
        let options: Value = page.iter().map(|(key, it)| (key, unescape(it).unwrap())).collect();
        assert_eq!(json!({ "link": case["link"], "text": text, "options": options }), case);
    }
}

#[test]
fn a_time_is_read_and_written_as_on_the_page() {
    for case in cases("times") {
        let ticks = parse_duration(case["text"].as_str().unwrap());
        let written = ticks.map(time_text);
        assert_eq!(json!({ "text": case["text"], "ticks": ticks, "written": written }), case);
    }
}
