//! Runs the commands of README.md and the guides, in order and in one folder, and compares their
//! output with the documented one. `cargo xtask wheel` runs the Python code of the documentation.
#![cfg(unix)]

#[path = "support/folder.rs"]
mod folder;

use folder::Folder;
use std::fs;
use std::path::Path;
use std::process::Command;

/// The code blocks of a page in these languages.
fn blocks<'a>(page: &'a str, languages: &[&str]) -> Vec<(&'a str, &'a str)> {
    let fenced = page.split("```").skip(1).step_by(2);
    let parts = fenced.filter_map(|block| block.split_once('\n'));
    parts.filter(|(language, _)| languages.contains(language)).collect()
}

/// The output of shell commands that are run in this folder.
fn printed(folder: &Folder, commands: &str) -> String {
    let programs = Path::new(env!("CARGO_BIN_EXE_bivouac")).parent().expect("a folder");
    let path = format!("{}:{}", programs.display(), std::env::var("PATH").expect("a path"));
    let mut shell = Command::new("sh");
    shell.args(["-ec", commands]).current_dir(folder.file("")).env("PATH", &path);
    let output = shell.output().expect("there is a shell");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{commands}{errors}");
    String::from_utf8(output.stdout).expect("text")
}

#[test]
fn the_commands_of_the_guides_print_their_output() {
    for guide in [include_str!("../docs/sweeps.md"), include_str!("../docs/command.md")] {
        let (folder, mut output) = (Folder::new("docs"), String::new());
        let blocks = blocks(guide, &["sh", "text"]);
        assert!(blocks.iter().any(|(language, _)| *language == "text"));
        for (language, block) in blocks {
            if language == "text" {
                assert!(output.starts_with(block), "said:\n{block}printed:\n{output}");
            } else {
                output = printed(&folder, block);
            }
        }
    }
}

#[test]
fn the_commands_of_the_readme_run() {
    let folder = Folder::new("readme");
    let blocks = blocks(include_str!("../README.md"), &["sh"]);
    assert!(!blocks.is_empty());
    for (_, block) in blocks {
        let commands = block.replace("cargo run --release --", "bivouac");
        assert_eq!(commands.lines().count(), commands.matches("bivouac ").count(), "{commands}");
        assert!(!printed(&folder, &commands).is_empty());
    }
}

#[test]
fn the_programs_of_the_guide_run_with_its_command() {
    let guide = include_str!("../docs/programs.md");
    let folder = Folder::new("programs");
    let (_, command) = blocks(guide, &["sh"])[0];
    let programs = blocks(guide, &["python"]);
    assert!(programs.len() >= 2);
    for (_, program) in programs {
        fs::write(folder.file("my-algorithm.py"), program).expect("a writable folder");
        assert!(printed(&folder, command).contains("digest"));
    }
}

#[test]
fn the_guide_to_the_checker_prints_its_counterexample() {
    let (guide, folder) = (include_str!("../docs/check.md"), Folder::new("check"));
    fs::write(folder.file("minimum.py"), blocks(guide, &["python"])[0].1).expect("a folder");
    let commands = blocks(guide, &["sh"]);
    assert_eq!(printed(&folder, commands[0].1), blocks(guide, &["text"])[0].1);
    assert_eq!(printed(&folder, commands[1].1), blocks(guide, &["text"])[1].1);
    assert!(printed(&folder, commands[2].1).contains("no proof"));
}

#[test]
fn the_guide_to_assignments_grades_its_starting_code() {
    let (guide, folder) = (include_str!("../docs/assignments.md"), Folder::new("assignments"));
    let source = blocks(guide, &["toml"])[0].1;
    let start = bivouac::assignment::Assignment::read(source).expect("a valid example").start;
    fs::write(folder.file("minimum.toml"), source).expect("a folder");
    fs::create_dir(folder.file("submissions")).expect("a folder");
    fs::write(folder.file("submissions/start.py"), start).expect("a folder");
    assert_eq!(printed(&folder, blocks(guide, &["sh"])[0].1), blocks(guide, &["text"])[0].1);
}
