//! The messages between a page and its worker, as types in Rust and in TypeScript.

use bivouac::{InputError, Request};
use js_sys::ArrayBuffer;
use serde::{Deserialize, Serialize};
use serde_wasm_bindgen::{Serializer, preserve};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A message from the page to the worker.
#[derive(Deserialize)]
pub(crate) struct PageMessage {
    /// The id of the request, which the worker repeats in its responses.
    pub(crate) id: u32,
    /// The request, or `None` to cancel the job that has this `id`.
    pub(crate) request: Option<Request>,
}

/// The signature of `call`, and the messages that hold JavaScript values. ts-rs declares the rest.
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
import type { Description, InputError, Preview, ProgramCall, Progress, QuestionAnswer,
  RunReport, ReportTree, Request, Series, CheckReport } from './types.js';

import type { Assignment, AssignmentError, Grade, HashedBlock, Hashing, RunSet } from './types.js';
import type { Counterexample, EdgeList, EdgeListError, Exercise, NoExercise } from './types.js';
import type { ChartError, ChartGrid } from './types.js';

export type { Request };

/** The answer to each request. */
export interface Answers {
  describe: Description;
  parse: Preview;
  edge_list: { Ok: EdgeList } | { Err: EdgeListError };
  run: RunAnswer;
  check_plan: Series[];
  check_series: Series;
  check: CheckReport;
  assignments: [string, Assignment][];
  assignment: { Ok: Assignment } | { Err: AssignmentError };
  grade: Grade;
  report_tree: ReportTree;
  block_hashes: Hashing;
  hash_block: HashedBlock;
  program_call: ProgramCall | null;
  counterexample: Counterexample | null;
  chart_grid: { Ok: ChartGrid } | { Err: ChartError };
  chart_runs: [totals: string, ms: number];
  chart_point: [totals: string, runs: RunSet];
  chart_table: string[][];
  question: QuestionAnswer;
  exercise: { Ok: Exercise } | { Err: NoExercise };
  /** 64 random bits, as text. */
  random_seed: string;
}

/** What a request of this type is answered with. */
export type AnswerTo<R> = R extends unknown ? Answers[keyof R & keyof Answers] : never;

/** The trace, see www/trace/decode.js, and the report. */
export type RunAnswer = { buffer: ArrayBuffer, report: RunReport };

/** `errors` says what is wrong with a scenario's text, if that is the reason. */
export type EngineFailure = { code: string, message: string, errors: InputError[] };

/** A message with `null` stops the run or the search with this id. */
export type Message = { id: number, request: Request | null };

export type Response =
  | { type: 'ready' }
  | { type: 'progress', id: number, value: Progress | Series | boolean | number | null }
  | { type: 'answer', id: number, value: Answers[keyof Answers] }
  | { type: 'failure', id: number, error: EngineFailure };

/** Answers a request and returns when a run or a search is over. Throws an `EngineFailure`. */
export function call<R extends Request>(request: R): AnswerTo<R>;
"#;

/// A message from the worker to the page.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum Response {
    /// The worker has started and accepts requests.
    Ready,
    /// How far a run or a search has come.
    Progress {
        id: u32,
        #[serde(serialize_with = "preserve::serialize")]
        value: JsValue,
    },
    /// The answer to a request.
    Answer {
        id: u32,
        #[serde(serialize_with = "preserve::serialize")]
        value: JsValue,
    },
    /// The request `id` failed or was cancelled.
    Failure { id: u32, error: Failure },
}

/// The answer to a `run` request: the encoded trace and the report.
#[derive(Serialize)]
pub(crate) struct RunAnswer<R> {
    #[serde(serialize_with = "preserve::serialize")]
    pub(crate) buffer: ArrayBuffer,
    pub(crate) report: R,
}

/// The reason why a request failed, with an error code and any errors in the scenario.
#[derive(Serialize)]
pub(crate) struct Failure {
    code: &'static str,
    message: String,
    errors: Vec<InputError>,
}

impl Failure {
    pub(crate) fn new(code: &'static str, message: &str) -> Self {
        Self { code, message: message.into(), errors: Vec::new() }
    }

    /// Creates the failure for a bug in the calling code, as opposed to an error in a scenario.
    pub(crate) fn misuse(message: &str) -> Self {
        Self::new("E_CALL", message)
    }
}

impl From<Vec<InputError>> for Failure {
    fn from(errors: Vec<InputError>) -> Self {
        let code = errors.first().map_or("E_VALUE", |error| error.code);
        let parts =
            errors.iter().map(|error| format!("{} {}={}", error.code, error.key, error.got));
        Self { code, message: parts.collect::<Vec<_>>().join(", "), errors }
    }
}

impl From<InputError> for Failure {
    fn from(error: InputError) -> Self {
        vec![error].into()
    }
}

/// Converts `value` to a plain JavaScript object, with `null` for `None` and maps as objects. The
/// core's types already serialize numbers above 2^53 as strings.
pub(crate) fn to_js(value: &impl Serialize) -> JsValue {
    value.serialize(&Serializer::json_compatible()).expect("the core's types have plain forms")
}
