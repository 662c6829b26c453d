//! Runs the commands of the guides, in order and in one folder, and compares their output with the
//! documented one. `cargo xtask release` runs the Python code of the guides.

use bivouac::REGISTRY;
use std::fs;
use std::path::Path;
use std::process::Command;

use crate::support::command::call;
use crate::support::folder::Folder;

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

/// Follows a guide as a reader does. Each block of Python is saved under the file name that the
/// guide's commands use, and each block of text must be the start of the previous command's output.
fn follow(name: &str, guide: &str) {
    let (folder, mut output) = (Folder::new(name), String::new());
    let blocks = blocks(guide, &["python", "sh", "text"]);
    assert!(blocks.iter().any(|(language, _)| *language == "sh"), "{name}");
    let commands = blocks.iter().filter(|(language, _)| *language == "sh");
    let mut words = commands.flat_map(|(_, block)| block.split_whitespace());
    let program = words.find(|word| word.contains(".py")).unwrap_or("unused.py");
    for (language, block) in blocks {
        match language {
            "python" => fs::write(folder.file(program), block).expect("a writable folder"),
            "text" => assert!(output.starts_with(block), "said:\n{block}printed:\n{output}"),
            // A check that finds a violation exits with 1.
            _ if block.starts_with("bivouac check") => {
                output = printed(&folder, &format!("{} || test $? = 1", block.trim_end()));
            }
            // `open` never ends, and takes the same arguments as `run`.
            _ => output = printed(&folder, &block.replace("bivouac open", "bivouac run")),
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_commands_of_the_guides_print_their_output() {
    follow("tutorial", include_str!("../../../docs/tutorial.md"));
    follow("check", include_str!("../../../docs/check.md"));
    follow("clients", include_str!("../../../docs/clients.md"));
    follow("sweeps", include_str!("../../../docs/sweeps.md"));
    follow("origins", include_str!("../../../docs/origins.md"));
    follow("command-line", include_str!("../../../docs/command-line.md"));
    follow("neighbours", include_str!("../../../docs/scenarios/neighbours.md"));
    follow("lottery", include_str!("../../../docs/scenarios/lottery.md"));
    follow("faults", include_str!("../../../docs/scenarios/faults.md"));
}

#[test]
#[ignore = "slow"]
fn the_programs_of_the_guide_run_with_its_command() {
    let guide = include_str!("../../../docs/programs.md");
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
#[ignore = "slow"]
fn a_program_meets_the_limits_that_its_guide_states() {
    let (_, limits) = include_str!("../../../docs/programs.md").split_once("### Limits").unwrap();
    let limits = limits.replace(',', "");
    let folder = Folder::new("limits");
    let keeps = "me.kept.append(TEXT + str(me.now))";
    for (line, n, limit) in [
        ("while True: pass", "n=1", "100000 steps"),
        (keeps, "n=1", "4 MB"),
        (keeps, "n=40", "128 MB"),
        ("setattr(me, f'at{int(me.now)}', 0)", "n=1", "256 attributes"),
        ("for i in range(20_000): pass", "n=1", "50 million steps"),
        ("me.value = me.now", "n=1", "250 different values"),
        ("me.value = TEXT", "n=1", "200 characters"),
    ] {
        let start = "\
def start(me):
    me.kept = []
    me.wake_in(1)
";
        let wake = format!(
            "\
def wake(me, name):
    me.wake_in(1)
    {line}
"
        );
        let file = folder.file("program.py");
        fs::write(&file, format!("TEXT = 'x' * 50_000\n{start}{wake}")).expect("a writable folder");
        let error = call(&["run", &file, n], "").err;
        assert!(limits.contains(limit) && error.contains(limit), "{limit}: {error}");
    }
}

#[test]
#[ignore = "slow"]
fn the_guide_to_assignments_grades_its_starting_code() {
    let (guide, folder) =
        (include_str!("../../../docs/assignments.md"), Folder::new("assignments"));
    let source = blocks(guide, &["toml"])[0].1;
    let start =
        bivouac::assignment::Assignment::read(&REGISTRY, source).expect("a valid example").start;
    fs::write(folder.file("minimum.toml"), source).expect("a folder");
    fs::create_dir(folder.file("submissions")).expect("a folder");
    fs::write(folder.file("submissions/start.py"), start).expect("a folder");
    // Grading exits with 1 if a case fails.
    let command = format!("{} || test $? = 1", blocks(guide, &["sh"])[0].1.trim_end());
    assert_eq!(printed(&folder, &command), blocks(guide, &["text"])[0].1);
}
