//! The three browsers of the tests, and the other programs that the tests start. They must be on
//! the path. On Debian, as root, missing ones are installed. Elsewhere an error says what to
//! install.

use std::env;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::shell;

/// A program with its possible names, and the Debian package that contains it.
pub(crate) struct Program {
    names: &'static [&'static str],
    package: &'static str,
}

/// The headless shell has no window around a page, and so opens one in less than half the time.
pub(crate) const CHROMIUM: Program = Program {
    names: &["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"],
    package: "chromium-headless-shell",
};
pub(crate) const FIREFOX: Program =
    Program { names: &["firefox-esr", "firefox"], package: "firefox-esr" };
pub(crate) const WEBKIT: Program =
    Program { names: &["WebKitWebDriver"], package: "webkit2gtk-driver" };
/// The last browser needs a display. This gives it one, with the help of `xauth`.
pub(crate) const XVFB: Program = Program { names: &["xvfb-run"], package: "xvfb" };
const XAUTH: Program = Program { names: &["xauth"], package: "xauth" };
/// It opens the pictures that the page exports.
const RSVG: Program = Program { names: &["rsvg-convert"], package: "librsvg2-bin" };

impl Program {
    /// Where it is. The error says how to get it.
    pub(crate) fn path(&self) -> Result<PathBuf> {
        let folders: Vec<_> = env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect();
        let mut paths =
            self.names.iter().flat_map(|name| folders.iter().map(move |it| it.join(name)));
        let name = self.names[0];
        let package = self.package;
        let advice = format!("{name} is not on the path. On Debian: apt-get install {package}");
        paths.find(|path| path.is_file()).context(advice)
    }
}

/// Installs what is missing, if this is Debian and the user is root.
pub(crate) fn install() -> Result<()> {
    let all = [CHROMIUM, FIREFOX, WEBKIT, XVFB, XAUTH, RSVG];
    let missing: Vec<_> = all.iter().filter(|it| it.path().is_err()).map(|it| it.package).collect();
    let is_debian = Path::new("/etc/debian_version").exists();
    if missing.is_empty() || !is_debian || shell::capture(&["id", "-u"])?.trim() != "0" {
        return Ok(());
    }
    let apt = ["env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "--quiet", "--yes"];
    shell::run(&[&apt[..], &["update"]].concat())?;
    shell::run(&[&apt[..], &["install", "--no-install-recommends"], &missing].concat())
}
