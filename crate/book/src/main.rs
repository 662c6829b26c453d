//! Builds the guides in `docs/` with mdBook, and writes them to the folder that its argument names.
//! That folder must be directly inside the built site. `cargo xtask build` runs this program in the
//! root of the repository.
//!
//! It is a separate program because mdBook takes about a minute to compile, and `cargo xtask dev`
//! should not wait for that.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use mdbook_driver::MDBook;
use mdbook_driver::config::Config;
use serde_json::Value;

/// The files that replace mdBook's own icon and fonts, each with its path in mdBook's theme folder.
const THEME_FILES: &[(&str, &str)] = &[
    ("www/icon.svg", "favicon.svg"),
    ("crate/book/theme/fonts.css", "fonts/fonts.css"),
    (
        "node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2",
        "fonts/inter.woff2",
    ),
    (
        "node_modules/@fontsource-variable/source-serif-4/files/source-serif-4-latin-wght-normal.woff2",
        "fonts/serif.woff2",
    ),
];

fn main() -> Result<()> {
    let folder = std::env::args().nth(1).context("name the folder to write the book to")?;
    let theme = tempfile::tempdir()?;
    fs::create_dir(theme.path().join("fonts"))?;
    for (from, to) in THEME_FILES {
        fs::copy(from, theme.path().join(to)).with_context(|| format!("cannot copy {from}"))?;
    }
    let mut config = Config::from_disk("crate/book/book.toml")?;
    config.build.build_dir = folder.into();
    config.set("output.html.theme", theme.path())?;

    let manifest: Value = serde_json::from_slice(&fs::read("package.json")?)?;
    let homepage = manifest["homepage"].as_str().context("package.json has no homepage")?;
    let mut guides = MDBook::load_with_config(std::env::current_dir()?, config)?;
    guides.book.for_each_chapter_mut(|chapter| {
        if let Some(path) = &chapter.path {
            chapter.content = with_relative_links(&chapter.content, path, homepage);
        }
    });
    guides.build()
}

/// Replaces `homepage` in the links of a guide by the relative path to the site, so that the book
/// works on any host. `path` is the guide's path within `docs/`. A URL in the prose is left alone.
fn with_relative_links(markdown: &str, path: &Path, homepage: &str) -> String {
    let site = "../".repeat(path.components().count());
    ["](", "]: "].iter().fold(markdown.into(), |text, opening| {
        text.replace(&format!("{opening}{homepage}decks/"), &format!("{opening}{site}decks/"))
            .replace(&format!("{opening}{homepage}"), &format!("{opening}{site}index.html"))
    })
}
