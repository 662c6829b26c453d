//! `cargo xtask release`: makes and tests the files that people download. These are the site as a
//! zip for any web host, embed.html, the CLI and the wheel for this platform, checksums and notes.

use std::path::PathBuf;

use anyhow::Result;

use crate::shell::{self, text};
use crate::tally::{self, Tally};
use crate::test::at_level;
use crate::{package, setup};

/// Makes a release of the site in `dist/`, and tests it. `level` is a value of `TEST_LEVEL`.
pub(crate) fn make(tally: &mut Tally, level: &str) {
    tally.check("the files of a release", pack);
    let python = || Ok(at_level(package::installed(&folder()?)?, level));
    package::test(tally, &[], python);
    package::test_figures(tally, python);
    let name = "the release as people use it";
    match setup::browser("chromium") {
        Err(reason) => tally.skip(name, &reason),
        Ok(chromium) => tally.count(name, || {
            let mut test = python()?;
            tally::printed(test.arg("test_release.py").env("CHROMIUM", chromium), tally::unittest)
        }),
    }
}

fn folder() -> Result<PathBuf> {
    Ok(shell::target_dir()?.join("release-files"))
}

fn pack() -> Result<()> {
    let wheel = package::wheel(package::Audience::Release, &folder()?)?;
    shell::run(&["node", "crate/xtask/scripts/release.js", text(&wheel)?, &shell::platform()?])
}
