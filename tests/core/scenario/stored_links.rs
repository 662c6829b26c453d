//! Links that people have shared must always open with the same run. Each line of
//! tests/data/golden/links.tsv has a link, its canonical text, its digest and its verdicts as
//! JSON. This test checks them natively, and the tests of the page in WebAssembly. Existing
//! lines change only with the major version.
//! `LINKS=FILE cargo test --test core stored_links::every` appends the new links of a
//! file with one link in each line.

use crate::support::repository;
use bivouac::scenario::Allowed;
use bivouac::scenario::checksum;
use bivouac::trace::Record;
use bivouac::{InputError, Notice, REGISTRY, Run, Scenario, Source, preview};
use std::collections::BTreeSet;
use std::fs::{self, OpenOptions};
use std::io::Write;
use std::path::PathBuf;

/// Stands for the digest and the verdicts of a run that is refused for its cost.
const REFUSED: &str = "-";

fn path() -> PathBuf {
    repository::path("tests/data/golden/links.tsv")
}

fn lines() -> Vec<String> {
    let old = fs::read_to_string(path()).expect("tests/data/golden/links.tsv");
    old.lines().map(str::to_owned).collect()
}

fn scenario(link: &str) -> Scenario {
    let reading = Scenario::read(&REGISTRY, link, Source::Link);
    assert!(reading.errors.is_empty(), "{link}: {:?}", reading.errors);
    let cut = reading.notices.contains(&Notice::Cut);
    assert!(!cut, "{link}: its checksum does not fit");
    reading.scenario.expect("a valid scenario")
}

/// The line of the table for a link, by the present engine.
fn line(link: &str) -> String {
    let scenario = scenario(link);
    let text = scenario.canonical_text();
    let (digest, verdict) = match Run::start(scenario, Record::Everything) {
        Ok(run) => {
            let report = run.finish().report();
            (report.digest, serde_json::to_string(&report.verdict).expect("plain data"))
        }
        Err(error) if error.code == "E_COST" => (REFUSED.into(), REFUSED.into()),
        Err(error) => panic!("{link}: {error:?}"),
    };
    format!("{link}\t{text}\t{digest}\t{verdict}")
}

fn append(new: &str) {
    let known: BTreeSet<String> =
        lines().iter().filter_map(|line| Some(line.split_once('\t')?.0.to_owned())).collect();
    let mut out = OpenOptions::new().append(true).open(path()).expect("the table");
    for link in new.lines().filter(|link| !link.is_empty() && !known.contains(*link)) {
        writeln!(out, "{}", line(link)).expect("the table can be written");
    }
}

#[test]
fn every_link_has_the_same_text_and_run_as_before() {
    if let Some(file) = std::env::var_os("LINKS") {
        append(&fs::read_to_string(file).expect("the file of new links"));
    }
    let table = lines();
    assert!(table.len() >= 50, "{} links", table.len());
    let links: BTreeSet<&str> =
        table.iter().filter_map(|golden| golden.split('\t').next()).collect();
    assert_eq!(links.len(), table.len(), "a link is in the table twice");
    for golden in &table {
        let link = golden.split('\t').next().expect("a link");
        assert_eq!(&line(link), golden);
    }
}

#[test]
fn canonical_texts_do_not_change_when_read_and_written() {
    for golden in lines() {
        let text = golden.split('\t').nth(1).expect("a canonical text");
        assert_eq!(scenario(text).canonical_text(), text);
    }
}

#[test]
fn the_table_has_every_algorithm_and_every_verdict() {
    let lines = lines();
    for algorithm in ["om", "majority", "neighbours", "ben-or", "gossip", "lottery"] {
        let key = format!("alg={algorithm}&");
        let count = lines.iter().filter(|line| line.contains(&key)).count();
        assert!(count >= 5, "{algorithm}: {count}");
    }
    for verdict in ["\"held\"", "\"violated\"", "\"vacuous\"", "\t-\t-"] {
        assert!(lines.iter().any(|line| line.contains(verdict)), "{verdict}");
    }
}

/// A chat tool may cut a link anywhere. With a checksum, each cut is noticed.
fn assert_cuts_are_flagged(link: &str) {
    for length in 0..link.len() {
        let opened = preview(&REGISTRY, &link[..length], Source::Link);
        let noticed = opened.notices.contains(&Notice::Cut);
        let refused = opened.errors.iter().any(|error| error.code != "E_COST");
        assert!(noticed || refused, "{}", &link[..length]);
    }
}

#[test]
#[ignore = "slow"]
fn a_link_that_was_cut_is_flagged_at_every_length() {
    for golden in lines() {
        let mut columns = golden.split('\t');
        let (link, text) = (columns.next().expect("a link"), columns.next().expect("a text"));
        let rest = text.strip_prefix("v=2&").expect("a version");
        let signed = format!("v=2&c={}&{rest}", checksum(rest));
        assert_eq!(scenario(&signed).canonical_text(), text);
        assert_cuts_are_flagged(&signed);
        if link.contains("&c=") {
            assert_cuts_are_flagged(link);
        }
    }
}

const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

fn base64url(bytes: &[u8]) -> String {
    let group = |three: &[u8]| {
        let bits = three.iter().fold(0, |bits, &byte| bits << 8 | usize::from(byte));
        let bits = bits << (8 * (3 - three.len()));
        (0..=three.len()).map(|at| char::from(LETTERS[bits >> (18 - 6 * at) & 63])).collect()
    };
    bytes.chunks(3).map(group).collect::<Vec<String>>().concat()
}

/// A deflate stream that stores its bytes as they are.
fn stored(text: &[u8]) -> Vec<u8> {
    let count = text.len().div_ceil(60_000);
    let block = |(index, bytes): (usize, &[u8])| {
        let length = bytes.len() as u16;
        let head = [vec![u8::from(index + 1 == count)], length.to_le_bytes().to_vec()].concat();
        [head, (!length).to_le_bytes().to_vec(), bytes.to_vec()].concat()
    };
    text.chunks(60_000).enumerate().flat_map(block).collect()
}

fn packed(text: &str) -> String {
    base64url(&stored(text.as_bytes()))
}

/// The only error of a text.
fn only_error(text: &str) -> InputError {
    let mut errors = Scenario::read(&REGISTRY, text, Source::File).errors;
    assert_eq!(errors.len(), 1, "{text}: {errors:?}");
    errors.remove(0)
}

#[test]
fn a_packed_link_equals_its_text() {
    for golden in lines() {
        let text = golden.split('\t').nth(1).expect("a canonical text");
        let rest = text.strip_prefix("v=2&").expect("a version");
        let link = format!("v=2&c={}&z={}", checksum(rest), packed(rest));
        assert_eq!(scenario(&link).canonical_text(), text);
    }
}

#[test]
fn an_error_says_why_a_link_cannot_be_unpacked() {
    let whole = packed("alg=om&n=4&t=1");
    let cut = &whole[..whole.len() - 2];
    let longer = base64url(&[stored(b"alg=om&n=4"), vec![0]].concat());
    for (z, allowed) in [
        ("A", Allowed::WholeLink),
        ("a+bc", Allowed::WholeLink),
        ("", Allowed::WholeLink),
        (cut, Allowed::WholeLink),
        (&longer, Allowed::WholeLink),
        (&base64url(&stored(b"n=\xff")), Allowed::Utf8),
        (&packed(&format!("alg=om&n=4&z={whole}")), Allowed::UnpackedKeys),
        (&packed("alg=om&n=4&c=0000"), Allowed::UnpackedKeys),
    ] {
        let error = only_error(&format!("v=2&z={z}"));
        assert_eq!((error.code, error.allowed), ("E_ZIP", allowed), "{z}");
    }
    let beside = only_error(&format!("v=2&alg=om&n=4&z={whole}"));
    assert_eq!((beside.got.as_str(), beside.allowed), ("alg", Allowed::UnpackedKeys));
    let twice = only_error(&format!("v=2&z={whole}&z={whole}"));
    assert_eq!((twice.code, twice.allowed), ("E_VALUE", Allowed::Once));
}
