//! Compiles the core for the page into `www/pkg`: the module, its JavaScript, and the TypeScript
//! types of its data.

use std::fs;
use std::num::NonZeroU64;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

use crate::{setup, shell};

/// The purpose of a build.
#[derive(Clone, Copy)]
pub(crate) enum Effort {
    /// For this machine only, so it is built quickly.
    Preview,
    /// For readers, who download it, so it is small and fast.
    Full,
}

/// The most memory of an instance, in bytes. A phone does not give more to a page.
const MEMORY_MAX: u32 = 256 << 20;

/// The file that holds the core, in the folder that its bindings are written into.
const MODULE: &str = "bivouac_wasm_bg.wasm";
/// The file that holds the interpreter for programs. It uses the memory and functions of the core.
const INTERPRETER: &str = "interpreter.wasm";
/// A valid module that contains nothing.
const EMPTY: &[u8] = b"\0asm\x01\0\0\0";
/// The Cargo profile of what readers download.
const PROFILE: &str = "wasm";
/// The Cargo profile of a page that only this machine shows.
const PREVIEW: &str = "preview";

/// Generates everything in `www/pkg` that comes from Rust.
pub(crate) fn generate(effort: Effort) -> Result<()> {
    let package = shell::root().join("www/pkg");
    match effort {
        Effort::Preview => preview(&package)?,
        Effort::Full => full(&package)?,
    }
    fs::write(package.join("types.d.ts"), bivouac::types::declarations())
        .context("cannot write www/pkg/types.d.ts")
}

/// Leaves the interpreter in the core, which is quicker to build.
fn preview(package: &Path) -> Result<()> {
    compile(&["--profile", PREVIEW])?;
    bind(&compiled(PREVIEW)?, package)?;
    fs::write(package.join(INTERPRETER), EMPTY).context("cannot write the interpreter")?;
    [MODULE, INTERPRETER].iter().try_for_each(|name| pack(&package.join(name), 1))
}

/// Moves the interpreter into a module of its own, which the page downloads only for programs.
fn full(package: &Path) -> Result<()> {
    // Relocations tell crate/split which functions and data refer to each other.
    compile(&["--profile", PROFILE, "--features", "split", "--", "-Clink-arg=--emit-relocs"])?;
    fs::create_dir_all(package).context("cannot create www/pkg")?;
    let core = shell::target_dir()?.join("split/pkg/bivouac_wasm.wasm");
    let (whole, interpreter) = (compiled(PROFILE)?, package.join(INTERPRETER));
    let paths = [text(&whole)?, text(&core)?, text(&interpreter)?];
    shell::run(&[&["cargo", "run", "--package", "split", "--"], &paths[..]].concat())?;
    bind(&core, package)?;
    [package.join(MODULE), interpreter].iter().try_for_each(|module| {
        shrink(module)?;
        pack(module, 10)
    })
}

/// Writes a compressed copy of a module, for the page in one file. Zopfli's files are smaller than
/// those of other compressors, and smaller still after more rounds.
fn pack(module: &Path, rounds: u64) -> Result<()> {
    let options = zopfli::Options {
        iteration_count: NonZeroU64::new(rounds).context("one round is the least")?,
        ..zopfli::Options::default()
    };
    let packed = fs::File::create(module.with_extension("wasm.gz"))?;
    zopfli::compress(options, zopfli::Format::Gzip, fs::File::open(module)?, packed)
        .with_context(|| format!("cannot compress {}", module.display()))
}

/// Builds a module that fails if a scenario asks for it, to test how the page recovers. Returns its
/// path. The page's own script loads it, so it must not differ in anything else.
pub(crate) fn sabotaged() -> Result<PathBuf> {
    let folder = shell::target_dir()?.join("sabotage");
    compile(&["--features", "sabotage"])?;
    bind(&compiled("debug")?, &folder)?;
    Ok(folder.join(MODULE))
}

fn compile(how: &[&str]) -> Result<()> {
    let flags = [remaps(), vec![format!("-Clink-arg=--max-memory={MEMORY_MAX}")]].concat();
    let flags = format!("target.{}.rustflags={flags:?}", setup::TARGET);
    let words = ["cargo", "rustc", "--package", "bivouac-wasm", "--target", setup::TARGET];
    shell::run(&[&words[..], &["--config", &flags], how].concat())
        .context("the core does not build for wasm")
}

/// Replaces the paths of libraries in panic messages. So the module is the same on every machine
/// and does not contain paths of this one.
pub(crate) fn remaps() -> Vec<String> {
    let cargo = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let cargo = cargo.or_else(|| Some(std::env::home_dir()?.join(".cargo"))).unwrap_or_default();
    let sources = fs::read_dir(cargo.join("registry/src")).into_iter().flatten().flatten();
    sources.map(|entry| format!("--remap-path-prefix={}=crates", entry.path().display())).collect()
}

/// Where Cargo writes the module that is compiled with a profile.
fn compiled(profile: &str) -> Result<PathBuf> {
    Ok(shell::target_dir()?.join(setup::TARGET).join(profile).join("bivouac_wasm.wasm"))
}

/// Writes a compiled module, and its JavaScript, into `folder`.
fn bind(compiled: &Path, folder: &Path) -> Result<()> {
    Bindgen::new()
        .input_path(compiled)
        .web(true)?
        .typescript(true)
        // The interpreter imports the table of functions.
        .keep_lld_exports(true)
        // The page passes the module, because a worker that is made from a Blob has no relative
        // paths.
        .omit_default_module_path(true)
        .generate(folder)
        .context("cannot generate the bindings of the core")
}

fn shrink(wasm: &Path) -> Result<()> {
    let path = text(wasm)?;
    let tool = "node_modules/binaryen/bin/wasm-opt";
    // Functions with similar names have similar code, which compresses better side by side. Large
    // functions are not inlined, so that they can be sorted, too.
    let passes = ["-O2", "--one-caller-inline-max-function-size=40", "--reorder-functions-by-name"];
    let strip = ["--strip-debug", "--strip-producers"];
    shell::run(&[&["node", tool, path, "-o", path], &passes[..], &strip].concat())
}

fn text(path: &Path) -> Result<&str> {
    path.to_str().context("the path of the repository is not text")
}
