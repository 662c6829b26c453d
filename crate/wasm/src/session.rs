//! The state of an instance: its run, and the run or search in progress. Short requests are
//! answered at once, a run or a search advances step by step.

use crate::messages::{Failure, RunAnswer, to_js};
use crate::trace_buffer::TraceBuffer;
use bivouac::Request;
use bivouac::assignment::{self, Assignment, Grader};
use bivouac::check::{self, Checker, Job, Series};
use bivouac::generals;
use bivouac::programs;
use bivouac::questions::Inquiry;
use bivouac::trace::{Record, encode::encode};
use bivouac::{REGISTRY, REGISTRY_WITHOUT_PROGRAMS, Registry, Run, Scenario, Source, sweep};
use std::cell::RefCell;
use wasm_bindgen::JsValue;

thread_local! {
    /// The session of this instance.
    pub(crate) static SESSION: RefCell<Session> = const { RefCell::new(Session::new()) };
}

/// In the small core, the match arms after a guard with this constant are dead code.
const IS_SMALL: bool = cfg!(feature = "small");

/// A run that needs more bytes than this is ended. The linker sets a higher maximum, so that there
/// is memory for the report.
const MEMORY_MAX: usize = 232 << 20;

/// In the size of a step, one run of a search counts as so many events.
const EVENTS_PER_RUN: u32 = 64;

pub(crate) struct Session {
    /// The run in progress, or the last one. Requests such as `ReportTree` are about it.
    run: Option<Run>,
    work: Option<Work>,
    /// The last checker and its text, because a check comes in many requests.
    checker: Option<(String, Checker)>,
}

/// The work in progress.
enum Work {
    Run,
    Grade(Box<Grader>),
    Series { checker: Box<Checker>, series: Series },
    Check(Box<Job>),
    Question(Box<Inquiry>),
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
            Request::Describe {} => to_js(&bivouac::Description::of(registry())),
            Request::Parse { text, file } => {
                let source = if file { Source::File } else { Source::Link };
                to_js(&bivouac::preview(registry(), &text, source))
            }
            Request::ReportTree { tick, node } => {
                let run = self.run()?;
                let tree = generals::report_tree(run.scenario(), run.trace(), tick as u64, node);
                to_js(&tree.ok_or_else(no_general)?)
            }
            Request::RandomSeed {} => {
                let seed = getrandom::u64().map_err(|error| Failure::misuse(&error.to_string()))?;
                to_js(&seed.to_string())
            }
            _ if IS_SMALL => return Err(needs_whole_core()),
            Request::CheckPlan { from } => {
                to_js(&Series::all(from..from.saturating_add(check::RUNS)))
            }
            Request::CheckSeries { text, series } => {
                self.work = Some(Work::Series { checker: Box::new(self.checker(text)?), series });
                return Ok(None);
            }
            Request::Check { text, series, is_stopped } => {
                let mut job = Job::new(self.checker(text)?, series, Some(check::EXHAUSTIVE));
                if is_stopped {
                    job.stop();
                }
                self.work = Some(Work::Check(Box::new(job)));
                return Ok(None);
            }
            Request::Assignments {} => to_js(&assignment::shipped(&REGISTRY)),
            Request::Assignment { source } => to_js(&Assignment::read(&REGISTRY, &source)),
            Request::Grade { source, case, program } => {
                return self.begin_grade(&source, case, &program);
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
                let inquiry = Inquiry::new(&REGISTRY, &question, &text);
                self.work = Some(Work::Question(Box::new(inquiry)));
                return Ok(None);
            }
        }))
    }

    fn begin_run(&mut self, text: &str) -> Result<Option<JsValue>, Failure> {
        // The last run is removed before, so that two traces are never in memory together.
        *self = Self::new();
        self.run = Some(Run::of(Scenario::parse(registry(), text)?, Record::Everything)?);
        self.work = Some(Work::Run);
        Ok(None)
    }

    fn checker(&mut self, text: String) -> Result<Checker, Failure> {
        let checker = match self.checker.take() {
            Some((last, checker)) if last == text => checker,
            _ => Checker::new(&REGISTRY, &text)?,
        };
        self.checker = Some((text, checker.clone()));
        Ok(checker)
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
        let slices = amount.div_ceil(EVENTS_PER_RUN);
        let (progress, answer) = match &mut self.work {
            Some(Work::Run) => {
                let run = self.run()?;
                #[cfg(feature = "sabotage")]
                crate::sabotage::fail_as_asked(&run.scenario().text());
                let progress = run.advance(amount);
                self.check_memory()?;
                let run = self.run()?;
                (to_js(&progress), progress.done.then(|| Ok(run_answer(run))))
            }
            Some(_) if IS_SMALL => return Err(needs_whole_core()),
            Some(Work::Series { checker, series }) => {
                let answer = series.advance(checker, slices).then(|| Ok(to_js(series)));
                (to_js(series), answer)
            }
            Some(Work::Check(job)) => {
                let report = job.advance(slices).then(|| job.finish());
                (to_js(&job.progress()), report.map(|report| report.map(|it| to_js(&it))))
            }
            Some(Work::Question(inquiry)) => {
                (JsValue::NULL, inquiry.advance(slices).map(|answer| answer.map(|it| to_js(&it))))
            }
            Some(Work::Grade(grader)) => {
                let answer = grader.advance(slices).then(|| Ok(to_js(&grader.grade())));
                (to_js(&grader.runs()), answer)
            }
            None => return Err(Failure::misuse("no run and no search is in progress")),
        };
        let Some(answer) = answer else { return Ok(SliceResult::Progress(progress)) };
        self.stop();
        Ok(SliceResult::Done(answer?))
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

fn registry() -> &'static Registry {
    if IS_SMALL { &REGISTRY_WITHOUT_PROGRAMS } else { &REGISTRY }
}

fn needs_whole_core() -> Failure {
    Failure::misuse("the small core only parses and runs scenarios")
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
