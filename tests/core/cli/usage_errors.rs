//! Mistakes in calls of the command. Each is refused with a sentence that names it and with the
//! exit code that the help lists.

use bivouac::REGISTRY;
use bivouac::scenario::ParamType;
use std::fs;

use crate::support::command::{Answer, call};
use crate::support::folder::Folder;

const FOUR: &str = "v=2&alg=om&n=4&t=1";

fn refused(arguments: &[&str], code: i32, sentence: &str) {
    let answer = call(arguments, "");
    assert_eq!(answer.code, code, "{arguments:?}: {}{}", answer.out, answer.err);
    assert!(answer.err.contains(sentence), "{arguments:?}: {}", answer.err);
}

/// If the disk is full, every subcommand fails.
#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs /dev/full. Run it on Linux.")]
fn output_that_cannot_be_written_is_an_error() {
    use std::process::{Command, Stdio};
    for arguments in [&["describe"][..], &["run", FOUR], &["sweep", FOUR]] {
        let full = fs::File::options().write(true).open("/dev/full").expect("there is one");
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivouac"));
        let command = command.args(arguments).stdout(full).stderr(Stdio::piped());
        let output = command.output().expect("the command ends");
        let said = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(1), "{arguments:?}: {said}");
        assert!(said.contains("No space left"), "{arguments:?}: {said}");
    }
}

/// The text may be in the fragment of the address or in its query, which remains where tools remove
/// fragments.
#[test]
fn every_form_of_a_link_runs_as_its_text() {
    let plain = call(&["run", FOUR], "").out;
    for link in [
        "https://page.example/#v=2&alg=om&n=4&t=1",
        "#v=2&alg=om&n=4&t=1",
        "https://page.example/?s=v%3D2%26alg%3Dom%26n%3D4%26t%3D1",
        "https://page.example/?lang=de&s=v%3D2%26alg%3Dom%26n%3D4%26t%3D1&theme=dark",
        "https://page.example/?s=v=2&alg=om&n=4&t=1",
        "https://page.example/?s=v%3D2%26alg%3Dom%26n%3D9#v=2&alg=om&n=4&t=1",
    ] {
        let answer = call(&["run", link], "");
        assert_eq!((answer.code, &answer.out), (0, &plain), "{link}: {}", answer.err);
    }
    for link in ["https://page.example/?s=v%3D2%2", "https://page.example/?s=%ff%26"] {
        assert_eq!(call(&["run", link], "").code, 2, "{link}");
    }
}

/// A refused run does not overwrite an earlier file.
#[test]
fn a_refused_run_leaves_an_earlier_file_as_it_was() {
    let folder = Folder::new("careless-out");
    let path = folder.file("out.json");
    fs::write(&path, "earlier").expect("it can be written");
    let out = path.as_str();
    for format in ["text", "json", "csv"] {
        refused(&["run", "v=2&alg=om&n=0", "--format", format, "--out", out], 2, "n: “0”");
        assert_eq!(fs::read_to_string(&path).expect("it is there"), "earlier", "{format}");
    }
    assert_eq!(call(&["run", FOUR, "--format", "json", "--out", out], "").code, 0);
    assert!(fs::read_to_string(&path).expect("it is there").contains("digest"));
}

#[test]
fn a_table_with_gaps_says_how_many_and_why() {
    let Answer { code, err, .. } = call(&["sweep", FOUR, "--vary", "t=3..6", "--seeds", "3"], "");
    assert_eq!(code, 0, "{err}");
    let sentence =
        "6 of 12 runs were refused. The first was a run with t=5. t: “5” is not allowed. Use";
    assert!(err.contains(sentence), "{err}");
}

#[test]
fn the_error_about_a_number_names_its_bounds() {
    for (flag, value, sentence) in [
        ("--threads", "0", "1..=1024"),
        ("--threads", "100000", "1..=1024"),
        ("--seeds", "-1", "'-1' for '--seeds"),
        ("--seeds", "0", "from 1 to 1000000000"),
        ("--vary", "n=5..4", "Use a rising range"),
        ("--vary", "n=1..9999999", "at most 1000000 entries"),
    ] {
        refused(&["sweep", FOUR, flag, value], 2, sentence);
    }
}

/// Each value is within its range, so the range alone would not explain the error.
#[test]
fn a_number_with_too_many_decimals_is_refused_for_them() {
    for param in REGISTRY.params.all() {
        let (value, explanation) = match param.kind {
            ParamType::Time { .. } | ParamType::Times => ("0.0495ms", "in steps of 1us"),
            ParamType::Schedule => ("crash-1-at-0.0495ms", "multiples of 1us"),
            ParamType::Share { .. } | ParamType::Count { .. } => ("0.1000001", "in steps of 0.00"),
            ParamType::Weights => ("0.1000001", "up to six decimal places"),
            _ => continue,
        };
        let algorithm = param.algorithms.first().unwrap_or(&"om");
        refused(&["run", &format!("alg={algorithm}&n=4&{}={value}", param.key)], 2, explanation);
    }
}
