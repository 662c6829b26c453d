//! The bodies of the fuzz targets. Ordinary tests run them over the inputs that fuzzing kept. For
//! any bytes, none of them may panic, run without end or use much more memory than the input.
//! `tests/fuzz` includes this file and `written.rs`, so they use no other support of the tests.

use bivouac::edge_list::EdgeList;
use bivouac::generals;
use bivouac::scenario::checksum;
use bivouac::sweep::Grid;
use bivouac::trace::Record;
use bivouac::trace::encode::encode;
use bivouac::{Notice, REGISTRY, Run, Scenario, Source, preview};
use std::fmt::Write;

use super::written;

/// Scenarios with more messages are not run.
const MESSAGES_MAX: u128 = 2_000;
/// Runs with more events are left unfinished. A vote without messages can still have many rounds.
const EVENTS_MAX: u32 = 20_000;

/// Reads a link. Its valid part must be the same after it is written and read again.
pub(crate) fn link(bytes: &[u8]) {
    read(bytes, Source::Link);
}

/// The same for a file, which need not name its version.
pub(crate) fn file(bytes: &[u8]) {
    read(bytes, Source::File);
}

fn read(bytes: &[u8], source: Source) {
    let Ok(text) = std::str::from_utf8(bytes) else { return };
    let seen = preview(&REGISTRY, text, source);
    assert!(seen.errors.iter().all(|error| error.got.chars().count() <= 60), "{text:?}");
    let Some(scenario) = Scenario::read(&REGISTRY, text, source).scenario else { return };
    let canonical = scenario.canonical_text();
    let rest = canonical.strip_prefix("v=2&").expect("a version");
    let signed = format!("v=2&c={}&{rest}", checksum(rest));
    for written in [canonical.as_str(), &signed] {
        if written.len() > bivouac::TEXT_MAX {
            continue;
        }
        let again = Scenario::read(&REGISTRY, written, Source::File);
        assert!(again.errors.is_empty(), "{text:?} {:?}", again.errors);
        assert!(
            again.notices.iter().all(|notice| matches!(
                notice,
                Notice::Unknown { .. } | Notice::Misspelt { .. } | Notice::DecimalComma { .. }
            )),
            "{text:?}"
        );
        assert_eq!(
            again.scenario.map(|same| same.canonical_text()).as_ref(),
            Some(&canonical),
            "{text:?}"
        );
    }
}

/// Reads an edge list. Its settings must be valid, and its own edges must need no cleaning.
pub(crate) fn edge_list(bytes: &[u8]) {
    let Ok(EdgeList { settings, counts, .. }) = EdgeList::parse(&String::from_utf8_lossy(bytes))
    else {
        return;
    };
    let seen = preview(&REGISTRY, &format!("alg=neighbours&rounds=1&{settings}"), Source::File);
    assert!(seen.ok, "{settings} {:?}", seen.errors);
    let parsed = seen.parsed.expect("it is valid");
    assert_eq!(parsed.n, counts.n);
    let lines = parsed.values["edges"].replace(',', "\n").replace('-', " ");
    let again = EdgeList::parse(&format!("source target\n{lines}")).expect("it has edges").counts;
    assert_eq!((again.edges, again.loops, again.repeats), (counts.edges, 0, 0), "{settings}");
}

/// Reads the other messages of a page: a moment of a run, or the axes of a sweep.
pub(crate) fn message(bytes: &[u8]) {
    if let Some((t, node)) = moment(bytes) {
        let run = Run::start_from_text(&REGISTRY, "alg=om&n=4&m=1&faulty=3")
            .expect("a valid scenario")
            .finish();
        assert_eq!(generals::report_tree(run.scenario(), run.trace(), t, node).is_some(), node < 4);
    }
    let Ok(text) = std::str::from_utf8(bytes) else { return };
    // A grid of a million cells is allowed but slow. So long ranges and many values are skipped.
    let long = text.split(|c: char| !c.is_ascii_digit()).any(|number| number.len() > 3)
        || text.matches("..").count() > 1
        || text.matches(',').count() > 12;
    if let Some(axes) = serde_json::from_str::<Vec<String>>(text).ok().filter(|_| !long) {
        let grid = Grid::new(&REGISTRY, "alg=om&n=4&m=1", &axes, 3);
        assert!(grid.err().is_none_or(|error| !error.key.is_empty()));
    }
}

/// A time in ticks and the id of a node, from the first bytes.
fn moment(bytes: &[u8]) -> Option<(u64, u32)> {
    let (t, rest) = bytes.split_first_chunk()?;
    Some((u64::from_le_bytes(*t), u32::from_le_bytes(*rest.first_chunk()?)))
}

/// Runs a small scenario. Its digest must not depend on slices or on whether a trace is kept.
pub(crate) fn run(bytes: &[u8]) {
    let Ok(text) = std::str::from_utf8(bytes) else { return };
    let Some(scenario) = Scenario::read(&REGISTRY, text, Source::File).scenario else { return };
    let cost = bivouac::scenario::cost::Cost::of(&scenario);
    if scenario.node_and_client_count() > 40 || cost.messages.is_none_or(|all| all > MESSAGES_MAX) {
        return;
    }
    let Ok(mut whole) = Run::start(scenario.clone(), Record::Everything) else { return };
    if !whole.advance(EVENTS_MAX).done {
        return;
    }
    let report = whole.report();
    let mut sliced = Run::start(scenario, Record::Totals).expect("what ran with its trace");
    while !sliced.advance(7).done {}
    assert_eq!(sliced.report().digest, report.digest, "{text:?}");
    let mut buffer = Vec::new();
    encode(&whole, &mut buffer);
    assert!(buffer.starts_with(b"BIVOUAC1"), "{text:?}");
}

/// Runs a program that a reader wrote. It may fail, but not panic.
pub(crate) fn python(bytes: &[u8]) {
    let Ok(text) = std::str::from_utf8(bytes) else { return };
    let mut scenario = "alg=program&n=3&faulty=2&py=".to_owned();
    for byte in text.bytes() {
        write!(scenario, "%{byte:02X}").expect("a string takes all");
    }
    if let Ok(mut run) = Run::start_from_text(&REGISTRY, &scenario) {
        run.advance(20);
        assert_ne!(run.report().digest, "");
    }
}

/// Runs a program whose statements are chosen by these bytes, so most of them are valid.
pub(crate) fn statements(bytes: &[u8]) {
    let lines = written::lines(bytes, 4);
    let functions = "def receive(me, x):\n    y, z = x.x, me.seen\n";
    let start = "\
def start(me):
    x, y, z = 1, [2, 0, 1], {'a': 3}
    me.seen = []
";
    python(
        format!("{start}{lines}\n    me.broadcast(me.input, x=x)\n{functions}{lines}").as_bytes(),
    );
}
