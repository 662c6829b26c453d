//! `split COMPILED CORE INTERPRETER` divides the compiled core into two modules and writes them.
//!
//! `cargo xtask build` calls it. It is a separate crate, so `cargo xtask serve` need not compile
//! the library wasm-split.

use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

use wasm_split_cli_support::{Options, transform};

fn main() -> Result<(), Box<dyn Error>> {
    let paths: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [compiled, core, interpreter] = &paths[..] else {
        return Err(format!("expected COMPILED CORE INTERPRETER, got {paths:?}").into());
    };
    let bytes = fs::read(compiled)?;
    let mut options = Options::new(&bytes);
    options.main_out_path = core;
    options.output_dir = core.parent().ok_or("CORE is not a file")?;
    // The JavaScript of the core imports this file from www/pkg. wasm-split writes its own loader
    // to target/split/engine. The page does not use it, because its workers cannot download.
    options.link_name = "../engine/link-interpreter.js";
    fs::create_dir_all(options.output_dir.join("../engine"))?;
    let modules = transform(options)?.split_modules;
    let [module] = &modules[..] else {
        return Err(format!("expected one module beside the core, got {modules:?}").into());
    };
    fs::copy(module, interpreter)?;
    Ok(())
}
