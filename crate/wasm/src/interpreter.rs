//! Marks where `crate/split` divides the compiled core, and connects the two modules again.

use wasm_bindgen::prelude::wasm_bindgen;

/// Lets the core run programs. The module of the interpreter must be instantiated before.
#[wasm_bindgen]
pub fn install_interpreter() {
    #[cfg(not(feature = "split"))]
    bivouac::protocols::install_interpreter();
    #[cfg(feature = "split")]
    {
        use std::task::{Context, Waker};
        // The macro makes `install` asynchronous, but the module is there, so nothing waits.
        let mut installing = std::pin::pin!(install());
        while installing.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_pending() {}
    }
}

#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(interpreter)]
fn install() {
    bivouac::protocols::install_interpreter();
}
