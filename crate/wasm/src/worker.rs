//! The web worker's message loop. A run or a search is computed a few milliseconds at a time (a
//! slice), so that the worker can handle other messages, such as a cancellation, in between.

use crate::messages::{Failure, PageMessage, Response, to_js};
use crate::session::{SESSION, SliceResult};
use bivouac::Request;
use js_sys::{Array, Function, Reflect};
use std::cell::RefCell;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageChannel, MessageEvent, MessagePort, Performance};

/// For how many milliseconds the worker aims to compute before it checks for messages: long enough
/// to be efficient, and short enough to cancel promptly.
const SLICE_MS: f64 = 8.0;
/// The time between two reports of progress.
const PROGRESS_MS: f64 = 40.0;
/// How many events the worker simulates before it first checks for messages. Later amounts are
/// derived from the measured speed.
const FIRST_SLICE_EVENTS: f64 = 500.0;
const SLICE_EVENTS_MIN: f64 = 64.0;

thread_local! {
    /// The state of this worker. It is `None` until [`serve`] is called.
    static WORKER: RefCell<Option<Worker>> = const { RefCell::new(None) };
}

struct Worker {
    scope: DedicatedWorkerGlobalScope,
    clock: Performance,
    /// Posting to this port schedules the next piece of work on the current job, behind any
    /// messages from the page that are already waiting.
    next_slice: MessagePort,
    work: Option<Slicing>,
}

/// The scheduling state of the job in progress.
#[derive(Clone, Copy)]
struct Slicing {
    id: u32,
    /// How many events to simulate before the worker next checks for messages.
    events: f64,
    /// The time of the last progress report, in milliseconds on the worker's clock.
    reported_at: f64,
}

/// Starts answering messages from the page. The caller passes in this module's own exports
/// [`on_message`] and [`compute_slice`], because Rust closures would get different names in every
/// build.
///
/// # Panics
///
/// If it is called outside a worker.
#[wasm_bindgen]
pub fn serve(on_message: &Function, compute_slice: &Function) {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let channel = MessageChannel::new().expect("a worker has channels");
    scope.set_onmessage(Some(on_message));
    channel.port1().set_onmessage(Some(compute_slice));
    let worker = Worker {
        clock: scope.performance().expect("a worker has a clock"),
        next_slice: channel.port2(),
        work: None,
        scope,
    };
    worker.post(&Response::Ready);
    WORKER.set(Some(worker));
}

/// Handles a message from the page.
///
/// # Panics
///
/// If [`serve`] has not been called, or if the message is malformed.
#[wasm_bindgen]
pub fn on_message(event: &MessageEvent) {
    let message: PageMessage =
        serde_wasm_bindgen::from_value(event.data()).expect("a page sends messages of this type");
    with_worker(|worker| worker.on_message(message));
}

/// Computes the next slice of the run or the search in progress.
///
/// # Panics
///
/// If [`serve`] has not been called.
#[wasm_bindgen]
pub fn compute_slice() {
    with_worker(Worker::slice);
}

fn with_worker(act: impl FnOnce(&mut Worker)) {
    WORKER.with_borrow_mut(|worker| act(worker.as_mut().expect("`serve` comes first")));
}

impl Worker {
    fn on_message(&mut self, message: PageMessage) {
        let PageMessage { id, request } = message;
        if let Some(request) = request {
            self.answer(id, request);
        } else if self.work.is_some_and(|work| work.id == id) {
            self.stop();
        }
    }

    fn answer(&mut self, id: u32, request: Request) {
        if matches!(
            request,
            Request::Run { .. }
                | Request::Grade { .. }
                | Request::CheckSeries { .. }
                | Request::Check { .. }
                | Request::Question { .. }
                | Request::Exercise { .. }
        ) {
            self.stop();
        }
        match SESSION.with_borrow_mut(|session| session.begin(request)) {
            Ok(Some(value)) => self.post(&Response::Answer { id, value }),
            Ok(None) => {
                self.work =
                    Some(Slicing { id, events: FIRST_SLICE_EVENTS, reported_at: self.clock.now() });
                self.schedule_slice();
            }
            Err(error) => self.post(&Response::Failure { id, error }),
        }
    }

    /// Ends the work in progress, if there is any.
    fn stop(&mut self) {
        if let Some(Slicing { id, .. }) = self.work.take() {
            SESSION.with_borrow_mut(crate::Session::stop);
            let error = Failure::new("STOPPED", "Stopped.");
            self.post(&Response::Failure { id, error });
        }
    }

    fn slice(&mut self) {
        let Some(mut work) = self.work.take() else { return };
        let start = self.clock.now();
        let step = SESSION.with_borrow_mut(|session| session.advance(work.events as u32));
        let id = work.id;
        match step {
            Ok(SliceResult::Done(value)) => self.post(&Response::Answer { id, value }),
            Err(error) => self.post(&Response::Failure { id, error }),
            Ok(SliceResult::Progress(value)) => {
                let now = self.clock.now();
                let speedup = SLICE_MS / (now - start).max(0.1);
                work.events = (work.events * speedup.clamp(0.25, 4.0)).max(SLICE_EVENTS_MIN);
                if now - work.reported_at >= PROGRESS_MS {
                    work.reported_at = now;
                    self.post(&Response::Progress { id, value });
                }
                self.work = Some(work);
                self.schedule_slice();
            }
        }
    }

    fn schedule_slice(&self) {
        self.next_slice.post_message(&JsValue::NULL).expect("nothing can be cloned");
    }

    /// Sends a response. The buffer of a trace is transferred, not copied.
    fn post(&self, response: &Response) {
        let buffer = match response {
            Response::Answer { value, .. } => Reflect::get(value, &"buffer".into()).ok(),
            _ => None,
        };
        let transfer: Array = buffer.filter(JsValue::is_object).into_iter().collect();
        let posted = self.scope.post_message_with_transfer(&to_js(response), &transfer);
        posted.expect("plain objects can be cloned");
    }
}
