//! The WebAssembly interface between the core and JavaScript. Requests and answers are plain
//! objects, and the trace of a run is one `ArrayBuffer`. [`serve`](worker::serve) answers requests
//! in a web worker, and [`call`] answers them synchronously.
//!
//! The site ships two builds of this crate. The feature `small` leaves out Python programs, the
//! checker and sweeps, and the page uses that build until a request needs the full one.

pub mod browser;
mod messages;
#[cfg(feature = "sabotage")]
mod sabotage;
mod session;
mod trace_buffer;
pub mod worker;

use bivouac::Request;
use js_sys::{Error, Object};
use messages::{Failure, to_js};
use session::{SESSION, Session, SliceResult};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

/// How many events [`call`] simulates at a time.
const EVENTS_PER_SLICE: u32 = 100_000;

/// Answers a request synchronously, blocking until a run or a search is over. This is for scripts
/// that have no worker.
///
/// # Errors
///
/// Throws an `Error` with the properties of `EngineFailure`.
#[wasm_bindgen(skip_typescript)]
pub fn call(request: JsValue) -> Result<JsValue, JsValue> {
    let request = serde_wasm_bindgen::from_value(request)?;
    SESSION.with_borrow_mut(|session| answer(session, request)).map_err(|failure| {
        let error = Error::new("");
        Object::assign(&error, to_js(&failure).unchecked_ref()).into()
    })
}

fn answer(session: &mut Session, request: Request) -> Result<JsValue, Failure> {
    if let Some(answer) = session.begin(request)? {
        return Ok(answer);
    }
    loop {
        if let SliceResult::Done(answer) = session.advance(EVENTS_PER_SLICE)? {
            return Ok(answer);
        }
    }
}
