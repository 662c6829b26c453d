//! `cargo xtask fuzz`: libFuzzer gives random bytes to the code that reads links, files, messages
//! and programs, and to small runs. The ordinary tests repeat some of these inputs.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use serde_json::{Map, Value};

use crate::{setup, shell};

/// The crate of the fuzz targets.
const FOLDER: &str = "tests/fuzz";
/// The fuzz targets. Each one is a file in `tests/fuzz/fuzz_targets`.
const TARGETS: [&str; 6] = ["link", "file", "message", "run", "python", "statements"];
/// The tool that builds and runs them.
const TOOL: (&str, &str) = ("cargo-fuzz", "0.13.2");
/// The inputs that the ordinary tests repeat.
const KEPT: &str = "tests/hostile/fuzzed.json";
/// The longest input that is kept, in bytes, and the most inputs of one target.
const KEPT_MAX: (usize, usize) = (600, 150);

/// Fuzzes every target for this many seconds, and keeps inputs that cover new code.
pub(crate) fn all(seconds: u32) -> Result<()> {
    let tool = setup::cargo_tool(TOOL)?;
    for target in TARGETS {
        seed(target)?;
        let time = format!("-max_total_time={seconds}");
        let memory = format!("-rss_limit_mb={}", memory(target));
        let how = [&time, "-max_len=4096", "-timeout=10", &memory, "-print_final_stats=1"];
        cargo_fuzz(&tool, &[&["run", target, "--"], &how[..]].concat())?;
        cargo_fuzz(&tool, &["cmin", target])?;
    }
    keep()
}

/// How much memory a target may take, in MB, with what the fuzzer itself needs.
fn memory(target: &str) -> u32 {
    if ["python", "statements"].contains(&target) { 256 } else { 1_024 }
}

/// Without a sanitizer, no nightly compiler is needed. The core has no unsafe code that a sanitizer
/// could check.
fn cargo_fuzz(tool: &Path, words: &[&str]) -> Result<()> {
    let (verb, rest) = words.split_first().context("a verb")?;
    let tool = shell::text(tool)?;
    shell::run(&[&[tool, verb, "--fuzz-dir", FOLDER, "--sanitizer", "none"], rest].concat())
}

/// Writes the first inputs: the golden links, the hostile ones, and those that were kept before.
fn seed(target: &str) -> Result<()> {
    let folder = corpus(target);
    fs::create_dir_all(&folder).context("cannot create the fuzzer's corpus")?;
    for (index, text) in seeds(target)?.iter().enumerate() {
        fs::write(folder.join(format!("seed-{index}")), text).context("cannot write a seed")?;
    }
    Ok(())
}

fn corpus(target: &str) -> PathBuf {
    shell::root().join(FOLDER).join("corpus").join(target)
}

fn read(path: &str) -> Result<String> {
    fs::read_to_string(shell::root().join(path)).with_context(|| format!("cannot read {path}"))
}

fn seeds(target: &str) -> Result<Vec<String>> {
    let kept: Map<String, Value> = serde_json::from_str(&read(KEPT)?).context("not JSON")?;
    let strings = |value: &Value| value.as_str().map(str::to_owned);
    let mut seeds: Vec<String> = kept
        .get(target)
        .and_then(Value::as_array)
        .into_iter()
        .flatten()
        .filter_map(strings)
        .collect();
    if target == "python" {
        for file in ["expressions.txt", "blocks.txt"] {
            let snippets = read(&format!("tests/program/{file}"))?;
            let between = if file == "blocks.txt" { "---\n" } else { "\n" };
            seeds.extend(snippets.split(between).map(str::to_owned));
        }
        for section in read("tests/program/features.txt")?.split("---\n") {
            let mut parts = section.split("\n>>> ");
            let setup = parts.next().unwrap_or_default();
            seeds.extend(parts.map(|line| format!("{setup}\n{line}")));
        }
    } else if target == "statements" {
        seeds.push("any bytes will do".into());
    } else if target == "message" {
        // A tick and a node in twelve bytes, and the axes of a grid.
        let known = ["\0\0\0\0\0\0\0\0\u{1}\0\0\0", r#"["n=4..9","t=0..3"]"#];
        seeds.extend(known.map(str::to_owned));
    } else {
        let links = read("tests/golden/links.tsv")?;
        seeds.extend(links.lines().filter_map(|line| line.split('\t').next()).map(str::to_owned));
        let hostile: Vec<Value> = serde_json::from_str(&read("tests/hostile/links.json")?)?;
        seeds.extend(hostile.iter().filter_map(|case| strings(&case["input"])));
    }
    Ok(seeds)
}

/// Keeps some texts of every length for the ordinary tests.
fn keep() -> Result<()> {
    let mut kept = Map::new();
    for target in TARGETS {
        let mut texts: Vec<String> = Vec::new();
        for entry in fs::read_dir(corpus(target)).context("the fuzzer left no corpus")? {
            texts.extend(String::from_utf8(fs::read(entry?.path())?));
        }
        texts.retain(|text| text.len() <= KEPT_MAX.0);
        texts.sort_by_key(|text| (text.len(), text.clone()));
        texts.dedup();
        ensure!(!texts.is_empty(), "nothing is left of the corpus of {target}");
        let found = texts.len();
        let texts = evenly_chosen(texts, KEPT_MAX.1);
        println!("{target}: {} of {found} texts are kept in {KEPT}", texts.len());
        kept.insert(target.into(), texts.into());
    }
    let text = serde_json::to_string_pretty(&kept).context("texts are JSON")?;
    fs::write(shell::root().join(KEPT), text + "\n").with_context(|| format!("cannot write {KEPT}"))
}

/// At most this many items of a list, at equal distances from the first to the last.
fn evenly_chosen<T>(list: Vec<T>, most: usize) -> Vec<T> {
    let (length, kept) = (list.len(), most.min(list.len()));
    let index = |nth: usize| nth * length.saturating_sub(1) / kept.saturating_sub(1).max(1);
    let indices: Vec<usize> = (0..kept).map(index).collect();
    let all = list.into_iter().enumerate();
    all.filter(|(at, _)| indices.binary_search(at).is_ok()).map(|(_, one)| one).collect()
}

#[cfg(test)]
mod tests {
    use super::evenly_chosen;

    #[test]
    fn the_first_and_the_last_item_are_among_the_chosen() {
        assert_eq!(evenly_chosen((0..9).collect(), 5), [0, 2, 4, 6, 8]);
        assert_eq!(evenly_chosen((0..1_000).collect(), 4), [0, 333, 666, 999]);
        assert_eq!(evenly_chosen(vec![7, 8], 150), [7, 8]);
        assert_eq!(evenly_chosen(vec![7, 8], 1), [7]);
        assert!(evenly_chosen(Vec::<u8>::new(), 3).is_empty());
    }
}
