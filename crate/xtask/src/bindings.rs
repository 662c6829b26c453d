//! Compiles the core to WebAssembly and writes the module and its JavaScript bindings to `www/pkg`.
//! The TypeScript types are generated in a separate step, because the page runs without them.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

use crate::{setup, shell};

/// The Cargo profile of a build.
#[derive(Clone, Copy)]
pub(crate) enum Profile {
    /// A quick build for local development and tests.
    Preview,
    /// An optimised build for publishing, which is small to download and fast.
    Full,
}

/// The maximum memory of a WebAssembly instance, in bytes. Phones do not give a page more.
const MEMORY_MAX: u32 = 256 << 20;

/// The file names of the two WebAssembly builds: the full core, and the small one without Python,
/// the checker and sweeps.
pub(crate) const WHOLE: &str = "bivouac_wasm";
pub(crate) const SMALL: &str = "bivouac_small";

/// The last two flags make the compressed download smaller: Rust has already inlined what is worth
/// it, and functions with similar names have similar code, which gzip finds only if it is nearby.
const WASM_OPT_FLAGS: &[&str] = &[
    "-O2",
    "--strip-debug",
    "--strip-producers",
    "--skip-pass=inlining-optimizing",
    "--reorder-functions-by-name",
];

/// Writes a compiled module and its JavaScript into `www/pkg`.
pub(crate) fn generate(compiled: &Path, profile: Profile, name: &str) -> Result<()> {
    bind(compiled, &shell::root().join("www/pkg"), name, profile)?;
    if matches!(profile, Profile::Full) {
        let module = format!("www/pkg/{name}_bg.wasm");
        let shrink = ["node", "node_modules/binaryen/bin/wasm-opt", &module, "-o", &module];
        shell::run(&[&shrink[..], WASM_OPT_FLAGS].concat())?;
    }
    Ok(())
}

/// Writes `www/pkg/types.d.ts`. It uses the same build of the core as `cargo test`.
pub(crate) fn types() -> Result<()> {
    let words = ["cargo", "run", "--quiet", "--profile", "test", "--example", "types"];
    let package = shell::root().join("www/pkg");
    fs::create_dir_all(&package).context("cannot create www/pkg")?;
    fs::write(package.join("types.d.ts"), shell::capture(&words)?)
        .context("cannot write www/pkg/types.d.ts")
}

/// Builds a WebAssembly module that fails on request, to test how the page recovers. The page's
/// normal bindings load it, so it must not differ from the real module in any other way.
pub(crate) fn sabotaged() -> Result<()> {
    let compiled = compile(Profile::Preview, &["--features", "sabotage"])?;
    bind(&compiled, &shell::target_dir()?.join("sabotage"), WHOLE, Profile::Preview)
}

/// Compiles the core to WebAssembly, passing `features` as extra arguments to Cargo. Returns the
/// path of the module.
pub(crate) fn compile(profile: Profile, features: &[&str]) -> Result<PathBuf> {
    let profile = match profile {
        Profile::Preview => "preview",
        Profile::Full if features.contains(&"small") => "wasm-small",
        Profile::Full => "wasm",
    };
    let mut flags = [remaps(), vec![format!("-Clink-arg=--max-memory={MEMORY_MAX}")]].concat();
    // A preview goes without this flag, so that its two modules can share their compiled crates.
    flags.extend((profile == "wasm-small").then(|| "--cfg=small_core".into()));
    let flags = format!("target.{}.rustflags={flags:?}", setup::TARGET);
    let words = ["cargo", "build", "--package", "bivouac-wasm", "--target", setup::TARGET];
    shell::run(&[&words[..], &["--profile", profile, "--config", &flags], features].concat())
        .context("the core does not build for wasm")?;
    Ok(shell::target_dir()?.join(setup::TARGET).join(profile).join("bivouac_wasm.wasm"))
}

/// The compiler flags that replace the local paths of libraries in panic messages. The module is
/// then the same on every machine, and reveals no local paths.
pub(crate) fn remaps() -> Vec<String> {
    let cargo = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let cargo = cargo.or_else(|| Some(std::env::home_dir()?.join(".cargo"))).unwrap_or_default();
    let sources = fs::read_dir(cargo.join("registry/src")).into_iter().flatten().flatten();
    sources.map(|entry| format!("--remap-path-prefix={}=crates", entry.path().display())).collect()
}

/// Writes a compiled module, and its JavaScript, into `folder`.
fn bind(compiled: &Path, folder: &Path, name: &str, profile: Profile) -> Result<()> {
    Bindgen::new()
        .input_path(compiled)
        .out_name(name)
        .web(true)?
        .typescript(true)
        // The names of functions would double the size of a preview, which each browser test loads.
        // A full build keeps them until wasm-opt has sorted its functions.
        .remove_name_section(matches!(profile, Profile::Preview))
        // Generate no default URL for the `.wasm` file. The page passes the module explicitly,
        // because a worker that is created from a Blob cannot resolve relative paths.
        .omit_default_module_path(true)
        .generate(folder)
        .context("cannot generate the bindings of the core")
}
