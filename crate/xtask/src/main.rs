//! `cargo xtask`: the project's task runner. It calls other tools to build, serve, test and release
//! Bivouac.

mod areas;
mod bench;
mod bindings;
mod build;
mod notices;
mod out_folder;
mod package;
mod python;
mod release;
mod setup;
mod shell;
mod style;
mod tally;
mod test;

use std::process::ExitCode;

use anyhow::{Context, Result, bail};

use bindings::Profile;
use tally::Tally;

const HELP: &str = "\
cargo xtask build [--out DIR]    builds the site for a web host, in dist/ or in DIR
cargo xtask build --quick        builds a larger and slower site in dist/, in less time
cargo xtask dev [--port N]       serves the page on this machine, and reloads it after each change
cargo xtask format               formats Rust, JavaScript, CSS and Python
cargo xtask lint                 checks their format and their lints
cargo xtask test                 tests the core, the CLI, the package and the page, with a few cases
                 [AREA]          only generals, neighbours, lottery, programs or lessons
                 [--all]         adds cases, slow tests, lints, Firefox and WebKit; a skip is a failure
                 [--long]        tests all cases, the slow tests, the optimised site and a release
                 [--part=NAME]   only chromium-1, chromium-2 or the rest, for parallel jobs
cargo xtask wheel                builds the Python package for this machine, and says how to install it
cargo xtask links URL            points the links of the README and the guides at a published site
cargo xtask release              packs the site, the CLI and the wheel for Python into
                                 target/release-files/, and tests them as people install them
cargo xtask bench [--only NAME]  measures the speed on this machine, and writes docs/speed.md
cargo xtask pictures             takes the pictures of the README and the guides again
cargo xtask types                writes the types of the core's data, for `npm run typecheck`
cargo xtask sabotage             builds a core that fails on purpose, for the tests of recovery";

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    if let Err(error) = dispatch(&args.iter().map(String::as_str).collect::<Vec<_>>()) {
        eprintln!("{error:#}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn dispatch(args: &[&str]) -> Result<()> {
    match args {
        ["build"] => build::site(Profile::Full, None),
        ["build", "--out", folder] => build::site(Profile::Full, Some(folder)),
        ["build", "--quick"] => build::site(Profile::Preview, None),
        ["dev"] => build::dev(5173),
        ["dev", "--port", port] => build::dev(port.parse().context("--port takes 0 to 65535")?),
        ["format"] => style::format(),
        ["lint"] => run_steps(|tally| tally.parallel(style::of_rust, style::of_scripts)),
        ["test", flags @ ..] => {
            let options = test::Options::parse(flags)?;
            run_steps(|tally| test::run(tally, options))
        }
        ["wheel"] => build::site(Profile::Full, None).and_then(|()| package::local_wheel()),
        ["links", address] => shell::run(&["node", "crate/xtask/scripts/links.js", address]),
        ["release"] => build::site(Profile::Full, None)
            .and_then(|()| run_steps(|tally| release::make(tally, "all"))),
        ["bench"] => bench::all(None),
        ["bench", "--only", name] => bench::all(Some(name)),
        ["pictures"] => build::pictures(),
        ["sabotage"] => bindings::sabotaged(),
        ["types"] => bindings::types(),
        [] | ["help" | "--help"] => {
            println!("{HELP}");
            Ok(())
        }
        _ => bail!("there is no command \"{}\"\n{HELP}", args.join(" ")),
    }
}

/// Runs a set of checks or tests, and prints a summary of their results.
fn run_steps(steps: impl FnOnce(&mut Tally)) -> Result<()> {
    setup::ready()?;
    let mut tally = Tally::default();
    steps(&mut tally);
    tally.finish()
}
