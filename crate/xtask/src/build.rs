//! `cargo xtask build`: compiles the core, lets `www/build/site.js` bundle the page around
//! it, and adds the guides, the version and the licences of what the site contains.

use std::fs::{self, File};
use std::path::Path;

use anyhow::{Context, Result};

use crate::bindings::{self, Profile};
use crate::{notices, out_folder, package, setup, shell};

/// Builds the site into `out`, which is relative to the current directory, or by default into
/// `dist/`.
pub(crate) fn site(profile: Profile, out: Option<&str>) -> Result<()> {
    build_site(profile, out, true)
}

/// Builds the site in `dist/` for the quick tests. It lacks the guides, because compiling mdBook
/// would make the first run of these tests a tenth slower.
pub(crate) fn site_without_guides() -> Result<()> {
    build_site(Profile::Preview, None, false)
}

fn build_site(profile: Profile, out: Option<&str>, has_guides: bool) -> Result<()> {
    // The bundler empties its output folder, so never give it the user's folder. Build elsewhere
    // and copy.
    let folder = match out {
        Some(_) => shell::target_dir()?.join("site"),
        None => shell::root().join("dist"),
    };
    let _lock = lock()?;
    core(profile)?;
    let small = bindings::compile(profile, &["--features", "small"])?;
    bindings::generate(&small, profile, bindings::SMALL)?;
    println!("Bundling the page");
    shell::run(&["node", "www/build/site.js", shell::text(&folder)?])?;
    if has_guides {
        println!("Building the guides");
        let docs = folder.join("docs");
        shell::run(&["cargo", "run", "--package=bivouac-book", shell::text(&docs)?])?;
    }
    notices::of_site(&folder)?;
    fs::write(folder.join("version.txt"), version()).context("cannot write version.txt")?;
    if let Some(out) = out {
        out_folder::update(Path::new(out), &folder)
            .with_context(|| format!("cannot put the site into {out}"))?;
    }
    println!("The site is in {}", out.unwrap_or(shell::text(&folder)?));
    Ok(())
}

/// `cargo xtask dev`: builds the files that the page imports, then serves the page from its sources
/// and watches them for changes until the command is stopped.
pub(crate) fn dev(port: u16) -> Result<()> {
    let lock = lock()?;
    core(Profile::Preview)?;
    shell::run(&["node", "www/build/site.js"])?;
    drop(lock);
    shell::run(&["node", "www/build/dev.js", &port.to_string()])
}

/// `cargo xtask pictures`: takes the pictures of the README and the guides from a new site.
pub(crate) fn pictures() -> Result<()> {
    site(Profile::Preview, None)?;
    shell::run(&["cargo", "build", "--bin=bivouac"])?;
    let mut python = package::from_sources()?;
    python.env("BIVOUAC_BROWSER", setup::browser("chromium")?).current_dir(shell::root());
    shell::complete(python.arg("crate/xtask/scripts/pictures.py"))?;
    shell::run(&["node", "crate/xtask/scripts/pictures.js"])
}

/// Builds the full WebAssembly core into `www/pkg`. npm installs its packages in parallel while
/// Rust compiles.
fn core(profile: Profile) -> Result<()> {
    println!("Compiling the simulation");
    setup::target()?;
    let compiled = std::thread::scope(|scope| {
        let packages = scope.spawn(setup::packages);
        let compiled = bindings::compile(profile, &[]);
        packages.join().expect("npm is started without a panic").and(compiled)
    })?;
    bindings::generate(&compiled, profile, bindings::WHOLE)
}

/// Takes the build lock, which is held until the returned file is closed. Two builds at once would
/// overwrite each other's files.
fn lock() -> Result<File> {
    let path = shell::target_dir()?.join("site.lock");
    let file = File::create(path).context("cannot create the build's lock file")?;
    file.lock().context("cannot lock the build")?;
    Ok(file)
}

/// Name, version and, in a checkout, the commit that the site was built from.
fn version() -> String {
    let commit = shell::capture(&["git", "describe", "--always", "--dirty"]).unwrap_or_default();
    format!("bivouac {}\n{commit}", env!("CARGO_PKG_VERSION"))
}
