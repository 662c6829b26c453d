//! Files as Windows, spreadsheets and word processors save them, and as people type them. Each gives
//! the same result as a plain file, or an error that names the real cause.

use bivouac::scenario::escape;
use std::fs;

use crate::support::command::{Answer, call, call_with};
use crate::support::folder::Folder;

const PROGRAM: &str = "# bivouac: n=3 f=1\n# Zählen\ndef start(me): me.decide('ä')\n";
const SCENARIO: &str = "alg=om&n=5&title=Zählen\n";
const ASSIGNMENT: &str = "task = 'T'\ntitle = 'T'\nstart = 'pass'\n[[case]]\nname = 'Zählen'\n\
    points = 1\nruns = 1\nmodel = 'n=2 f=0 faults=crash timing=sync problem=custom'\n";
const SUBMISSION: &str = "tests/data/assignments/cheats/always-a.py";

/// For each kind of input: a name, a text with an ä, and a command in which `FILE` is the file.
const INPUTS: [(&str, &str, &[&str]); 5] = [
    ("a.py", PROGRAM, &["run", "FILE", "--format=json"]),
    ("a.py", PROGRAM, &["grade", "double-spend", "FILE", "--case=1"]),
    ("a.bivouac", SCENARIO, &["run", "FILE"]),
    ("a.toml", ASSIGNMENT, &["grade", "FILE", SUBMISSION]),
    ("a.csv", "source,target\nAnn,Bob\nBob,Bärbel\n", &["run", "neighbours", "--edges", "FILE"]),
];

/// Saves a file and runs a command on it. `FILE` stands for its path, also in the answer.
fn call_on(folder: &Folder, name: &str, bytes: impl AsRef<[u8]>, command: &[&str]) -> Answer {
    let path = folder.file(name);
    fs::write(&path, bytes).expect("it can be written");
    let words: Vec<&str> =
        command.iter().map(|&it| if it == "FILE" { &path } else { it }).collect();
    let Answer { code, out, err } = call(&words, "");
    Answer { code, out: out.replace(&path, "FILE"), err: err.replace(&path, "FILE") }
}

/// A text in each Unicode encoding that Notepad offers, with the line ends of Windows.
fn unicode_encodings(text: &str) -> [Vec<u8>; 3] {
    let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let utf16 = |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect();
    [text.clone().into(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)]
}

#[test]
fn every_input_may_be_in_utf_16_and_have_the_extension_that_notepad_adds() {
    let folder = Folder::new("notepad");
    let words = |answer: Answer| answer.out.split_whitespace().collect::<Vec<_>>().join(" ");
    for (name, text, command) in INPUTS {
        let plain = words(call_on(&folder, name, text, command));
        assert!(!plain.is_empty(), "{command:?}");
        let names = [name.to_uppercase(), name.into(), format!("{name}.txt")];
        for (name, bytes) in names.iter().zip(unicode_encodings(text)) {
            assert_eq!(words(call_on(&folder, name, bytes, command)), plain, "{name} {command:?}");
        }
    }
    for bytes in unicode_encodings(&SCENARIO.repeat(2)) {
        assert_eq!(
            call_with(&["run", "-"], &bytes).out,
            call(&["run", "-"], &SCENARIO.repeat(2)).out
        );
    }
}

#[test]
fn every_input_that_is_not_unicode_text_is_refused_with_its_cause() {
    let folder = Folder::new("not-unicode");
    for (name, text, command) in INPUTS {
        let line = text.lines().position(|it| it.contains('ä')).expect("an umlaut") + 1;
        let windows_1252 = text.chars().map(|it| it as u8).collect();
        for (bytes, cause) in [
            (windows_1252, &*format!("Line {line} is not valid UTF-8, so the file probably uses")),
            (b"PK\x03\x04\x14\0\x06\0\xff".to_vec(), "not plain text"),
            (format!("{{\\rtf1\\ansi {text}}}").into(), "not plain text"),
        ] {
            let Answer { code, out, err } = call_on(&folder, name, bytes, command);
            assert!(code > 0 && format!("{out}{err}").contains(cause), "{command:?}: {out}{err}");
        }
    }
}

#[test]
fn a_comment_of_an_edge_list_may_have_any_encoding() {
    let (.., command) = INPUTS[4];
    let answer = call_on(&Folder::new("comment"), "a.txt", b"% J\xe9r\xf4me\n0 1\n", command);
    assert_eq!(answer.code, 0, "{}", answer.err);
}

#[test]
fn a_program_in_utf_16_is_not_overwritten() {
    let [_, bytes, _] = unicode_encodings(PROGRAM);
    let answer = call_on(&Folder::new("kept"), "a.txt", bytes, &["run", "om", "--out", "FILE"]);
    assert!(answer.err.contains("will not be overwritten"), "{}", answer.err);
}

#[test]
fn a_refusal_names_the_limit_that_was_exceeded() {
    let folder = Folder::new("limits");
    let said = |answer: Answer| answer.out + &answer.err;
    for (name, _, command) in INPUTS {
        let said = said(call_on(&folder, name, "#".repeat(10_000_001), command));
        assert!(said.contains("The file is too large. The limit is "), "{command:?}: {said}");
    }
    for (name, _, command) in &INPUTS[..2] {
        for length in [32_769, 400_000] {
            let said = said(call_on(&folder, name, "ä".repeat(length), command));
            let cause = format!("({length} characters). Use a program of at most 32768 characters");
            assert!(said.contains(&cause), "{command:?}: {said}");
        }
    }
    let keys =
        |count| (3..count).fold("v=2&alg=om&n=4".into(), |all, it| format!("{all}&x_{it}=1"));
    for (scenario, cause) in [
        (format!("alg=program&n=1&py={}", "x".repeat(32_769)), "too long (32769 characters)"),
        (keys(303), "too many keys (303). Use at most 256"),
        (keys(68), "“x_67” is unknown. Use at most 64 unknown keys"),
        (
            "alg=lottery&n=500&graph=complete&client=honest&payments=2000".into(),
            "are expected to send at most 10000000 messages",
        ),
    ] {
        let said = call(&["run", "-"], &scenario).err;
        assert!(said.contains(cause), "{cause}: {said}");
    }
}

#[test]
fn the_settings_of_a_file_may_be_anywhere_in_its_opening_comments() {
    let folder = Folder::new("opening-comments");
    let line = "# bivouac: n=3 values=['yes', 'no way'] problem=election\n";
    let code = "def start(me):\n    raise ValueError(f'{me.n} {sorted(me.values)}')\n";
    let comments = ["#!/usr/bin/env python3\n", "\n", "  # Sheet 2\n"];
    for above in 0..=comments.len() {
        let program = [&comments[..above], &[line], &comments[above..], &[code]].concat().concat();
        let said = call_on(&folder, "a.py", &program, &["run", "FILE"]).err;
        assert!(said.contains("line 6") && said.contains("3 ['no way', 'yes']"), "{program}{said}");
    }
}

/// The wrong problem is an error if it is read.
#[test]
fn the_program_of_a_link_has_its_settings_only_in_its_first_line() {
    for (start, is_read) in [
        ("# bivouac:", true),
        ("\u{feff}# bivouac:", true),
        ("# bivouac: values=[", true),
        ("# Sheet 2\n# bivouac:", false),
    ] {
        let program = escape(&format!("{start} problem=wrong ]\npass"));
        let said = call(&["run", &format!("alg=program&n=3&py={program}")], "").err;
        assert_eq!(said.contains("problem: “wrong”"), is_read, "{start}: {said}");
    }
}

#[test]
fn an_empty_file_does_not_run_the_default_program() {
    let answer = call_on(&Folder::new("empty"), "a.py", "\u{feff}\r\n", &["run", "FILE"]);
    assert!(answer.code == 2 && answer.err.contains("is empty"), "{}", answer.err);
}

#[test]
fn a_curly_quote_or_special_space_in_an_assignment_is_named() {
    let folder = Folder::new("word-processor");
    for (typed, code) in
        [("title =\u{a0}'T'", "U+00A0"), ("title = „T“", "U+201E"), ("title = 'T’", "U+2019")]
    {
        let text = ASSIGNMENT.replace("title = 'T'", typed);
        let said = call_on(&folder, "a.toml", text, INPUTS[3].2).err;
        assert!(said.contains("FILE:2: ") && said.contains(code), "{said}");
    }
}

/// Runs a vote on an edge list. Returns the scenario, which has the network, and the notice.
fn network_of(folder: &Folder, list: &str) -> (Option<String>, String) {
    let Answer { out, err, .. } = call_on(folder, "a.csv", list, INPUTS[4].2);
    (out.lines().next().map(String::from), err)
}

#[test]
fn a_title_above_the_header_of_an_edge_list_adds_no_nodes() {
    let folder = Folder::new("titles");
    for separator in [",", ";", "\t", " "] {
        let table =
            |header: &str| format!("{header}\nAnn,Bob\nBob,Cy\nCy,Di\n").replace(',', separator);
        let (plain, _) = network_of(&folder, &table("source,target"));
        for title in [
            "Friends, class 7b",
            "Friends",
            "Friends;\n;",
            "Who writes from home to whom\n\nSurvey of 2026",
            "\"Friends, class 7b\",",
        ] {
            let list = format!("{title}\n{}", table("Source,Target"));
            let (network, notice) = network_of(&folder, &list);
            assert!(network == plain && notice.contains("begin with a title"), "{list}{notice}");
        }
        for (list, line) in [
            (format!("Friends{separator}7b\n{}", table("Name,Friend")), 2),
            (format!("Ann{separator}Di\n{}", table("from,to")), 2),
            (table("source,target").repeat(2), 5),
            (table("node1,node2").repeat(2), 5),
        ] {
            let (network, error) = network_of(&folder, &list);
            let is_named =
                error.contains(&format!("Line {line} ")) && error.contains("not at the top");
            assert!(network.is_none() && is_named, "{list}{error}");
        }
    }
    for (list, line) in
        [("Friends\n\nfrom,to\nAnn,Bob\nCy\n", "5 (“Cy”)"), (",2\n2,3\n", "1 (“,2”)")]
    {
        let (_, error) = network_of(&folder, list);
        assert!(error.contains(&format!("Line {line}")), "{error}");
    }
}

#[test]
fn names_that_look_the_same_are_one_node_and_similar_ones_get_a_notice() {
    let folder = Folder::new("similar-names");
    let list = |one: &str, other: &str| format!("from,to\n{one},Bob\nCy,{other}\n");
    for (composed, decomposed) in [("Zoë", "Zoe\u{308}"), ("한", "\u{1112}\u{1161}\u{11ab}")] {
        let plain = network_of(&folder, &list(composed, composed));
        assert_eq!(network_of(&folder, &list(composed, decomposed)), plain);
        assert!(!plain.1.contains("differ only slightly"), "{}", plain.1);
    }
    for (one, other) in [
        ("Ann", "ann"),
        ("Zoë", "ZOË"),
        ("Ann Lee", "Ann\u{a0}Lee"),
        ("Ann", "Ann."),
        ("Ann", "Ａｎｎ"),
        ("1005", "1.005E+03"),
    ] {
        let (_, notice) = network_of(&folder, &list(one, other));
        assert!(notice.contains("4 nodes"), "{notice}");
        assert!(notice.contains(&format!("“{one}” and “{other}”, differ only")), "{notice}");
    }
}

/// Other systems leave this to their shell.
#[test]
#[cfg(windows)]
fn a_pattern_stands_for_the_files_that_match_it() {
    let folder = Folder::new("pattern");
    for name in ["a.py", "b.py"] {
        fs::write(folder.file(name), "pass").expect("it can be written");
    }
    let out = call(&["grade", "floodset", &folder.file("*.py"), "--case=1"], "").out;
    assert!(out.contains("a.py") && out.contains("b.py"), "{out}");
}
