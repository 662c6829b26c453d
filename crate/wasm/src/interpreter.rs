//! Marks where `crate/split` divides the compiled core, and connects the two modules again.

use wasm_bindgen::prelude::wasm_bindgen;

/// Lets the core run programs. Instantiate the interpreter's module first.
///
/// # Panics
/// If `www/engine/link-interpreter.js` does not answer at once.
#[wasm_bindgen]
pub fn install_interpreter() {
    #[cfg(not(feature = "split"))]
    bivouac::protocols::install_interpreter();
    #[cfg(feature = "split")]
    {
        use std::task::{Context, Waker};
        // The macro makes `install` asynchronous. The first poll asks JavaScript for the module,
        // and the second one finds the answer.
        let mut installing = std::pin::pin!(install());
        let mut context = Context::from_waker(Waker::noop());
        let is_installed = (0..2).any(|_| installing.as_mut().poll(&mut context).is_ready());
        assert!(is_installed, "the interpreter is not linked");
    }
}

#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(interpreter)]
fn install() {
    bivouac::protocols::install_interpreter();
}
