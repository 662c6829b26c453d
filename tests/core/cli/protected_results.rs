//! Who can read and write the file that `--out` names, and what happens on a full disk.

use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt};

use crate::support::command::call;
use crate::support::folder::Folder;

const EARLIER: &str = "an earlier result\n";
/// A quick call of each subcommand that has `--out`.
const WRITERS: [&[&str]; 4] = [
    &["run", "om"],
    &["run", "om", "--format=csv"],
    &["sweep", "om", "--seeds=1"],
    &["grade", "floodset", "tests/data/assignments/cheats/always-a.py", "--case=1"],
];

/// The owner, the group and any access list belong to the inode.
#[test]
fn a_new_result_is_written_into_the_earlier_file_and_so_has_its_permissions() {
    let folder = Folder::new("permissions");
    let out = folder.file("out.csv");
    let identity = || fs::metadata(&out).map(|it| (it.ino(), it.mode())).unwrap();
    for (writer, mode) in WRITERS.into_iter().zip([0o640, 0o664, 0o606, 0o600]) {
        fs::write(&out, EARLIER.repeat(10_000)).unwrap();
        fs::set_permissions(&out, fs::Permissions::from_mode(mode)).unwrap();
        let before = identity();
        call(&[writer, &["--out", &out]].concat(), "");
        assert_eq!(fs::read_to_string(&out).unwrap(), call(writer, "").out, "{writer:?}");
        assert_eq!(identity(), before, "{writer:?}");
        assert_eq!(folder.names(), ["out.csv"], "{writer:?}");
    }
}

#[test]
fn a_write_protected_file_is_kept() {
    let folder = Folder::new("write-protected");
    let (out, link) = (folder.file("out.csv"), folder.file("link.csv"));
    fs::write(&out, EARLIER).unwrap();
    std::os::unix::fs::symlink(&out, &link).unwrap();
    for (mode, path) in [(0o444, &out), (0o400, &link)] {
        fs::set_permissions(&out, fs::Permissions::from_mode(mode)).unwrap();
        for writer in WRITERS {
            let answer = call(&[writer, &["--out", path]].concat(), "");
            assert_eq!(fs::read_to_string(&out).unwrap(), EARLIER, "{writer:?}");
            assert!(answer.code == 2 && answer.err.contains("write-protected"), "{answer:?}");
            assert_eq!(folder.names(), ["link.csv", "out.csv"], "{writer:?}");
        }
    }
}

#[test]
#[cfg(target_os = "linux")]
fn the_error_about_a_full_disk_names_the_file() {
    for writer in WRITERS {
        let answer = call(&[writer, &["--out=/dev/full"]].concat(), "");
        assert_eq!(answer.code, 1);
        assert!(answer.err.contains("/dev/full: No space left"), "{writer:?}: {}", answer.err);
    }
}
