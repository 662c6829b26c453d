//! Scenarios and edge lists that the CLI reads from files.

use std::fs;

use crate::support::command::call;
use crate::support::folder::Folder;

fn write(folder: &Folder, name: &str, bytes: impl AsRef<[u8]>) -> String {
    let path = folder.file(name);
    fs::write(&path, bytes).expect("it can be written");
    path
}

/// The padding makes the file longer than an argument may be.
#[test]
fn a_file_runs_as_the_scenario_in_it() {
    let folder = Folder::new("scenario-file");
    let path = write(&folder, "four.txt", format!("\u{feff}alg=om{}n=4\r\n", "&".repeat(140_000)));
    for verb in [&["run"][..], &["sweep", "--seeds=2"], &["check", "--runs=5", "faults=crash"]] {
        let [file, text] =
            [&path, "alg=om&n=4"].map(|it| call(&[&[verb[0], it, "m=1"], &verb[1..]].concat(), ""));
        assert_eq!((file.code, file.out), (0, text.out), "{}", file.err);
    }
    assert_eq!(call(&["run", &path, "--out", &path], "").code, 2);
}

#[test]
fn an_edge_list_replaces_the_network() {
    let folder = Folder::new("edge-list");
    let path = write(&folder, "path.txt", "x y\ny z\nz y\n");
    for (first, input) in
        [("neighbours-ring", ""), ("gossip", ""), ("-", "alg=lottery\nalg=gossip")]
    {
        let answer = call(&["run", first, "--edges", &path, "--format=json"], input);
        assert_eq!(answer.code, 0, "{}", answer.err);
        assert!(["n=3&", "edges=0-1,1-2", "names=x,y,z"].iter().all(|it| answer.out.contains(it)));
        assert_eq!(answer.err.matches("One duplicate or reversed edge was removed.").count(), 1);
    }
    let sweep = |network: [&str; 2]| call(&[["sweep", "neighbours"], network].concat(), "").out;
    assert_eq!(sweep(["--edges", &path]), sweep(["n=3", "edges=0-1,1-2"]));
    for wrong in ["n=5", "graph=ring", "alg=om", &format!("--out={path}")] {
        assert_eq!(call(&["run", "neighbours", wrong, "--edges", &path], "").code, 2, "{wrong}");
    }
}

#[test]
fn empty_binary_and_huge_files_are_refused() {
    let folder = Folder::new("no-edge-list");
    let huge = folder.file("huge");
    fs::File::create(&huge).and_then(|it| it.set_len(100_000_000)).expect("it can be written");
    for (path, sentence, as_scenario) in [
        (write(&folder, "empty", ""), "There are no edges", "is empty"),
        (write(&folder, "binary", b"\x1f\x8b\x08\0"), "unpack it", "unpack it"),
        (huge, "The limit is 10000000 bytes", "use `--edges"),
    ] {
        for verb in ["run", "sweep", "check", "open"] {
            let answer = call(&[verb, "neighbours", "--edges", &path], "");
            assert!(answer.code == 2 && answer.err.contains(sentence), "{}", answer.err);
            assert!(call(&[verb, &path], "").err.contains(as_scenario), "{verb} {path}");
        }
    }
}
