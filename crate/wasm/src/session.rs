//! The state of an instance: its run, and the run or search in progress. Short requests are
//! answered at once, a run or a search advances step by step.

use crate::messages::{Failure, RunAnswer, to_js};
use crate::trace_buffer::TraceBuffer;
use bivouac::Request;
use bivouac::assignment::{self, Assignment, Grader};
use bivouac::check::exhaustive::{Exhaustive, Options};
use bivouac::check::{Checker, Origin, Series, Shrinker};
use bivouac::generals::om;
use bivouac::programs;
use bivouac::questions;
use bivouac::trace::{Record, encode::encode};
use bivouac::{REGISTRY, Run, Scenario, Source, sweep};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;

thread_local! {
    /// The session of this instance.
    pub(crate) static SESSION: RefCell<Session> = const { RefCell::new(Session::new()) };
}

/// A run that needs more bytes than this is ended. The linker sets a higher maximum, so that there
/// is memory for the report.
const MEMORY_MAX: usize = 232 << 20;

/// The most memory of an exhaustive search. It leaves room for tables that are copied as they grow.
const EXHAUSTIVE_MEGABYTES: u32 = 150;

/// In the size of a step, one run of a search counts as so many events.
const EVENTS_PER_RUN: u32 = 64;

pub(crate) struct Session {
    /// The run in progress, or the last one. Requests such as `ReportTree` are about it.
    run: Option<Run>,
    work: Option<Work>,
    /// The last checker and its text, because a check comes in many requests.
    checker: Option<(String, Rc<Checker>)>,
}

/// The work in progress.
enum Work {
    Run,
    Grade(Box<Grader>),
    Check { checker: Rc<Checker>, series: Series },
    CheckAll { search: Box<Exhaustive>, runs: u32 },
    Shrink { checker: Rc<Checker>, shrinker: Box<Shrinker>, runs: u32 },
}

/// The result of a step.
pub(crate) enum SliceResult {
    /// How far the work has come.
    Progress(JsValue),
    /// The work is over, and this is the answer.
    Done(JsValue),
}

impl Session {
    const fn new() -> Self {
        Self { run: None, work: None, checker: None }
    }

    /// Answers a request. A run or a search begins in place of the work before it, and has no
    /// answer yet.
    pub(crate) fn begin(&mut self, request: Request) -> Result<Option<JsValue>, Failure> {
        Ok(Some(match request {
            Request::Run { text } => return self.begin_run(&text),
            Request::Check { text, from, to } => {
                self.stop();
                let checker = self.checker(text)?;
                let series = Series::new(from..to);
                self.work = Some(Work::Check { checker, series });
                return Ok(None);
            }
            Request::CheckReport { text, runs, found } => {
                return self.begin_report(text, runs, found);
            }
            Request::CheckAll { text, runs } => {
                self.stop();
                let options = Options { megabytes: EXHAUSTIVE_MEGABYTES, ..Options::DEFAULT };
                let search = Box::new(Exhaustive::new(&*self.checker(text)?, options));
                self.work = Some(Work::CheckAll { search, runs });
                return Ok(None);
            }
            Request::Assignments {} => to_js(&assignment::shipped(&REGISTRY)),
            Request::Assignment { source } => to_js(&Assignment::read(&REGISTRY, &source)),
            Request::Grade { source, case, program } => {
                return self.begin_grade(&source, case, &program);
            }
            Request::Describe {} => to_js(&bivouac::describe()),
            Request::Parse { text, file } => {
                let source = if file { Source::File } else { Source::Link };
                to_js(&bivouac::preview(&REGISTRY, &text, source))
            }
            Request::ReportTree { tick, node } => {
                let run = self.run()?;
                let tree = om::report_tree(run.scenario(), run.trace(), tick as u64, node);
                to_js(&tree.ok_or_else(no_general)?)
            }
            Request::ProgramCall { tick, node } => {
                to_js(&programs::last_call(self.run()?.scenario(), tick as u64, node))
            }
            Request::Cells { text, axes } => {
                let grid = sweep::Grid::new(&REGISTRY, &text, &axes, 1)?;
                to_js(&grid.cells().iter().map(sweep::Cell::text).collect::<Vec<_>>())
            }
            Request::Sample { text, fact, from, to } => {
                to_js(&sweep::sample(&REGISTRY, &text, &fact, from.into()..to.into()))
            }
            Request::RunSet { text, fact, marked, runs } => {
                to_js(&sweep::RunSet::new(&REGISTRY, &text, &fact, marked, runs))
            }
            Request::Question { question, text } => {
                to_js(&questions::answer(&REGISTRY, &question, &text)?)
            }
            Request::RandomSeed {} => {
                let seed = getrandom::u64().map_err(|error| Failure::misuse(&error.to_string()))?;
                to_js(&seed.to_string())
            }
        }))
    }

    fn begin_run(&mut self, text: &str) -> Result<Option<JsValue>, Failure> {
        // The last run is removed before, so that two traces are never in memory together.
        *self = Self::new();
        self.run = Some(Run::of(Scenario::parse(&REGISTRY, text)?, Record::Everything)?);
        self.work = Some(Work::Run);
        Ok(None)
    }

    fn checker(&mut self, text: String) -> Result<Rc<Checker>, Failure> {
        let checker = match self.checker.take() {
            Some((last, checker)) if last == text => checker,
            _ => Rc::new(Checker::new(&REGISTRY, &text)?),
        };
        self.checker = Some((text, Rc::clone(&checker)));
        Ok(checker)
    }

    fn begin_report(
        &mut self,
        text: String,
        runs: u32,
        found: Option<Origin>,
    ) -> Result<Option<JsValue>, Failure> {
        self.stop();
        let checker = self.checker(text)?;
        let Some(found) = found else { return Ok(Some(to_js(&checker.report(runs, None)?))) };
        let shrinker = Shrinker::new(&checker, checker.case(&found).0);
        let runs = found.run() + 1;
        let shrinker = shrinker.ok_or_else(|| Failure::misuse("this run violates nothing"))?;
        self.work = Some(Work::Shrink { checker, shrinker: Box::new(shrinker), runs });
        Ok(None)
    }

    fn begin_grade(
        &mut self,
        source: &str,
        index: usize,
        program: &str,
    ) -> Result<Option<JsValue>, Failure> {
        self.stop();
        let cases = Assignment::read(&REGISTRY, source).map_err(|wrong| wrong.error)?.cases;
        let case = cases.get(index).ok_or_else(|| Failure::misuse("there is no such case"))?;
        self.work = Some(Work::Grade(Box::new(Grader::new(&REGISTRY, case, program))));
        Ok(None)
    }

    /// Ends the work.
    pub(crate) fn stop(&mut self) {
        self.work = None;
    }

    /// Handles at most `amount` events of a run, or does about as much work of a search.
    pub(crate) fn advance(&mut self, amount: u32) -> Result<SliceResult, Failure> {
        let (progress, done) = match &mut self.work {
            Some(Work::Run) => {
                let run = self.run()?;
                #[cfg(feature = "sabotage")]
                crate::sabotage::fail_as_asked(&run.scenario().text());
                let progress = run.advance(amount);
                self.check_memory()?;
                (to_js(&progress), progress.done)
            }
            Some(Work::Check { checker, series }) => {
                let done = series.advance(checker, amount.div_ceil(EVENTS_PER_RUN));
                (to_js(series), done)
            }
            Some(Work::Shrink { checker, shrinker, .. }) => {
                (JsValue::NULL, shrinker.advance(checker, amount.div_ceil(EVENTS_PER_RUN)))
            }
            Some(Work::CheckAll { search, .. }) => {
                let done = search.advance(amount.div_ceil(EVENTS_PER_RUN));
                (to_js(&search.progress()), done)
            }
            Some(Work::Grade(grader)) => {
                let done = grader.advance(amount.div_ceil(EVENTS_PER_RUN));
                (to_js(&grader.runs()), done)
            }
            None => return Err(Failure::misuse("no run and no search is in progress")),
        };
        if done { self.finish() } else { Ok(SliceResult::Progress(progress)) }
    }

    fn finish(&mut self) -> Result<SliceResult, Failure> {
        Ok(SliceResult::Done(match self.work.take() {
            Some(Work::Check { series, .. }) => to_js(&series),
            Some(Work::Shrink { checker, shrinker, runs }) => {
                to_js(&checker.report(runs, Some(shrinker.case()))?)
            }
            Some(Work::CheckAll { mut search, runs }) => to_js(&search.conclude(runs)?),
            Some(Work::Grade(grader)) => to_js(&grader.grade()),
            _ => run_answer(self.run()?),
        }))
    }

    /// Ends a run that needs too much memory. The number of its messages was only an estimate.
    fn check_memory(&mut self) -> Result<(), Failure> {
        if memory_bytes() <= MEMORY_MAX {
            return Ok(());
        }
        *self = Self::new();
        Err(Failure::new("E_MEMORY", "the run needs more memory than a page may take"))
    }

    fn run(&mut self) -> Result<&mut Run, Failure> {
        self.run.as_mut().ok_or_else(|| Failure::misuse("no run has begun"))
    }
}

fn run_answer(run: &Run) -> JsValue {
    let mut trace = TraceBuffer::default();
    encode(run, &mut trace);
    to_js(&RunAnswer { buffer: trace.bytes.buffer(), report: run.report() })
}

fn no_general() -> Failure {
    Failure::misuse("the scenario has no such general")
}

/// How much memory the instance has taken.
fn memory_bytes() -> usize {
    #[cfg(target_arch = "wasm32")]
    return core::arch::wasm32::memory_size(0) << 16;
    #[cfg(not(target_arch = "wasm32"))]
    return 0;
}
