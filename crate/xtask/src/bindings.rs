//! Compiles the core for the page into `www/pkg`: the module, its JavaScript, and the TypeScript
//! types of its data.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

use crate::{setup, shell};

/// The Cargo profile of a build.
#[derive(Clone, Copy)]
pub(crate) enum Profile {
    /// For this machine only, so it is built quickly.
    Preview,
    /// For readers, who download it, so it is small and fast.
    Full,
}

/// The most memory of an instance, in bytes. A phone does not give more to a page.
const MEMORY_MAX: u32 = 256 << 20;

/// The file that holds the core, in the folder that its bindings are written into.
const MODULE: &str = "bivouac_wasm_bg.wasm";

/// Generates everything in `www/pkg` that comes from Rust.
pub(crate) fn generate(profile: Profile) -> Result<()> {
    let package = shell::root().join("www/pkg");
    let name = match profile {
        Profile::Preview => "preview",
        Profile::Full => "wasm",
    };
    compile(&["--profile", name])?;
    bind(&compiled(name)?, &package)?;
    if matches!(profile, Profile::Full) {
        shrink(&package.join(MODULE))?;
    }
    fs::write(package.join("types.d.ts"), bivouac::types::declarations())
        .context("cannot write www/pkg/types.d.ts")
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
    let words = ["cargo", "build", "--package", "bivouac-wasm", "--target", setup::TARGET];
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
        // The page passes the module, because a worker that is made from a Blob has no relative
        // paths.
        .omit_default_module_path(true)
        .generate(folder)
        .context("cannot generate the bindings of the core")
}

fn shrink(wasm: &Path) -> Result<()> {
    let path = shell::text(wasm)?;
    let tool = "node_modules/binaryen/bin/wasm-opt";
    shell::run(&["node", tool, path, "-o", path, "-O2", "--strip-debug", "--strip-producers"])
}
