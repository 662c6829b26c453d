//! `bivouac grade`: grades submissions by the cases of an assignment, on all cores.

mod formats;

use crate::error::{EXIT_VIOLATED, Error, Result, is_closed_pipe};
use crate::input::shell_quote;
use crate::interrupt::{self, is_interrupted};
use crate::output::Output;
use crate::text_file::{self, FILE_MAX};
use crate::texts::{self, one_line, strip_control_characters, translate};
use crate::threads::{Task, Threads};
use crate::{check, progress};
use bivouac::REGISTRY;
use bivouac::assignment::{
    Assignment, AssignmentCase, BUILT_IN_ASSIGNMENTS, Grade, GradeResult, Grader,
};
use bivouac::scenario::Pairs;
use clap::ValueEnum;
use serde_json::json;
use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::{fs, io, panic};

/// The meaning of the exit codes, for the help.
pub(crate) const EXIT_CODES: &str = "\
If a property raises an error, the test case is marked `ERROR` and earns no points.

Exit codes:
  0    All test cases passed
  1    A test case failed, or the output could not be written
  2    An option, the assignment or one of its properties is invalid
  130  Grading was interrupted with Ctrl+C (143 for SIGTERM, and 129 for SIGHUP). The
       grades so far are still written, but do not replace the file that `--out` names";

/// What to grade.
#[derive(clap::Args)]
pub(crate) struct GradeArguments {
    /// The assignment to grade against. Pass a TOML file or the name of a built-in assignment:
    /// `floodset`, `double-spend`, `raft-election` or `replicated-store`.
    assignment: String,
    /// The Python programs to grade.
    #[arg(required = true)]
    submissions: Vec<PathBuf>,
    /// Run only the test case with this number. Test cases are numbered from 1.
    #[arg(long)]
    case: Option<usize>,
    /// The output format.
    #[arg(long, value_enum, default_value_t = GradeFormat::Table)]
    format: GradeFormat,
    /// Write the grades to this file instead of standard output. Programs, assignments and
    /// write-protected files are never overwritten.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    #[command(flatten)]
    threads: Threads,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum GradeFormat {
    /// Feedback on each failed test case, followed by a table of points.
    Table,
    /// CSV with one row for each submission.
    Csv,
    /// One line of JSON for each submission.
    Json,
    /// A `results.json` file for Gradescope (one submission only).
    Gradescope,
}

/// A case with its number, from 1.
type NumberedCase<'a> = (usize, &'a AssignmentCase);

/// A submission with its results.
struct Submission<'a> {
    file: String,
    cases: Vec<GradedCase<'a>>,
}

struct GradedCase<'a> {
    number: usize,
    case: &'a AssignmentCase,
    grade: Grade,
    /// The text that explains the result to the student, including any counterexample.
    feedback: String,
}

/// Grades all submissions. Returns the exit code.
pub(crate) fn grade_submissions(arguments: &GradeArguments) -> Result<u8> {
    // Tasks may outlive this function.
    let assignment = Box::leak(Box::new(read_assignment(&arguments.assignment)?));
    let all = (1..).zip(&assignment.cases);
    let cases: Vec<NumberedCase> =
        all.filter(|(number, _)| arguments.case.is_none_or(|it| it == *number)).collect();
    if let Some(number) = arguments.case
        && cases.is_empty()
    {
        let count = assignment.cases.len();
        return Err(Error::Usage(format!(
            "--case {number}: there is no such test case. Choose a case from 1 to {count}."
        )));
    }
    let count = arguments.submissions.len();
    if arguments.format == GradeFormat::Gradescope && count > 1 {
        let error =
            format!("--format gradescope accepts only one submission, but {count} were given.");
        return Err(Error::Usage(error));
    }
    let mut inputs: Vec<&Path> = arguments.submissions.iter().map(PathBuf::as_path).collect();
    if !is_shipped(&arguments.assignment) {
        inputs.push(Path::new(&arguments.assignment));
    }
    interrupt::install_handlers(|| {})?;
    let mut out = Output::open(arguments.out.as_deref(), &inputs)?;
    arguments.threads.start()?;
    let submissions = grade_all(&arguments.submissions, &cases);
    if is_interrupted() {
        eprintln!(
            "bivouac: interrupted after grading {} of {count} submissions.",
            submissions.len()
        );
    }
    if submissions.is_empty() {
        return Ok(0);
    }
    if arguments.format == GradeFormat::Csv && arguments.out.is_some() {
        // Without a byte order mark, Excel would show Müller as MÃ¼ller.
        write!(out, "\u{feff}")?;
    }
    let write = match arguments.format {
        GradeFormat::Table => formats::write_table,
        GradeFormat::Csv => formats::write_csv,
        GradeFormat::Json => formats::write_json,
        GradeFormat::Gradescope => formats::write_gradescope,
    };
    // Ignore a closed output pipe, so that the exit code still reports the result.
    if let Err(error) = write(&submissions, &mut out).and_then(|()| out.finish())
        && !is_closed_pipe(&error)
    {
        return Err(error.into());
    }
    for submission in &submissions {
        for case in submission.failed().filter(|case| case.has_error()) {
            let head = case.feedback.lines().next().unwrap_or_default();
            eprintln!("bivouac: {}, case {}: {head}", submission.file, case.number);
        }
    }
    let has_failure = submissions.iter().any(|it| it.failed().next().is_some());
    Ok(if has_failure { EXIT_VIOLATED } else { 0 })
}

/// Whether `name` is one of the assignments that the CLI contains, and so does not name a file.
fn is_shipped(name: &str) -> bool {
    BUILT_IN_ASSIGNMENTS.iter().any(|(shipped, _)| *shipped == name)
}

fn read_assignment(name: &str) -> Result<Assignment> {
    let names = BUILT_IN_ASSIGNMENTS.map(|(name, _)| name);
    let path = Path::new(name);
    let source = if is_shipped(name) { Ok(name.into()) } else { text_file::read(path, FILE_MAX) };
    let source = source.map_err(|error| {
        if text_file::is_refusal(&error) {
            return Error::unreadable(path, &error);
        }
        Error::Usage(format!(
            "{name}: {error}. Use a TOML file or one of these built-in assignments: {}.",
            names.join(", ")
        ))
    })?;
    Assignment::read(&REGISTRY, &source).map_err(|invalid| {
        let sentence = strip_control_characters(&texts::error_message(&invalid.error));
        Error::Usage(format!("{name}:{}: {sentence}", invalid.line))
    })
}

/// Reads a student's file. Anything but a regular file is rejected, because a symbolic link could
/// point to another student's program or to a device that never ends.
fn read_submission(path: &Path) -> io::Result<String> {
    if !fs::symlink_metadata(path)?.is_file() {
        return Err(io::Error::other(
            "it is not a regular file (links, folders and devices are not accepted)",
        ));
    }
    text_file::read(path, FILE_MAX)
}

/// Grades all submissions in parallel. After a signal, returns only the submissions that are
/// finished.
fn grade_all(paths: &[PathBuf], cases: &[NumberedCase<'static>]) -> Vec<Submission<'static>> {
    let count = (paths.len() * cases.len()) as u64;
    let bar = progress::create_bar(count, "{wide_bar} {pos} of {len} cases, {eta} left");
    let start = |path: &PathBuf, case| {
        let (path, bar) = (path.clone(), bar.clone());
        Task::spawn(move || grade_one(&path, case).inspect(|_| bar.inc(1)))
    };
    let tasks: Vec<Vec<_>> =
        paths.iter().map(|path| cases.iter().map(|&case| start(path, case)).collect()).collect();
    let submission = |(path, tasks): (&PathBuf, Vec<Task<_>>)| {
        let cases = tasks.into_iter().map(|task| task.wait()?).collect::<Option<_>>()?;
        Some(Submission { file: one_line(&path.to_string_lossy()), cases })
    };
    let submissions = paths.iter().zip(tasks).filter_map(submission).collect();
    bar.finish_and_clear();
    submissions
}

/// Grades one submission on one case, or returns `None` after a signal. A panic is caught, so that a
/// bug in Bivouac only fails this case.
fn grade_one<'a>(path: &Path, (number, case): NumberedCase<'a>) -> Option<GradedCase<'a>> {
    if is_interrupted() {
        return None;
    }
    let program = read_submission(path).map_err(|error| {
        if text_file::is_refusal(&error) {
            return error.to_string();
        }
        format!("The file could not be read: {error}.")
    });
    let outcome = program.and_then(|program| {
        let attempt = panic::catch_unwind(|| {
            let mut grader = Grader::new(&REGISTRY, case, &program);
            while !grader.advance(1) && !is_interrupted() {}
            let grade = grader.grade();
            (format_feedback(case, &grade), grade)
        });
        attempt.map_err(|_| {
            "This program caused an internal error in Bivouac. Please report it as a bug."
                .to_owned()
        })
    });
    let (feedback, grade) = outcome.unwrap_or_else(|reason| (reason, Grade::refused(Vec::new())));
    (!is_interrupted()).then_some(GradedCase { number, case, grade, feedback })
}

fn format_feedback(case: &AssignmentCase, grade: &Grade) -> String {
    let report = grade.report.as_ref();
    let property = report.and_then(|it| it.property.as_deref()).map(texts::property_title);
    let placeholders = json!({ "runs": grade.runs, "unjudged": grade.unjudged, "budget": case.budget, "property": property });
    let head = translate("grade", json!(grade.result).as_str().expect("a word"), &placeholders);
    if let Some(text) =
        report.map(|report| strip_control_characters(&check::format_report(report, false)))
    {
        let (_, counterexample) = text.split_once('\n').expect("a result, and then the model");
        let is_error = grade.result == GradeResult::PropertyError;
        return if is_error { format!("{head}\n{counterexample}") } else { text };
    }
    grade.errors.iter().fold(head, |all, error| all + " " + &one_line(&texts::error_message(error)))
}

/// The English text, or else the first one.
fn english_or_first(texts: &BTreeMap<String, String>) -> &str {
    texts.get("en").or(texts.values().next()).map_or("", String::as_str)
}

impl Submission<'_> {
    fn points(&self) -> u32 {
        self.cases.iter().map(|it| it.grade.points).sum()
    }

    fn max_points(&self) -> u32 {
        self.cases.iter().map(|it| it.case.points).sum()
    }

    fn failed(&self) -> impl Iterator<Item = &GradedCase<'_>> {
        self.cases.iter().filter(|it| !it.has_passed())
    }
}

impl GradedCase<'_> {
    fn has_passed(&self) -> bool {
        self.grade.result == GradeResult::Passed
    }

    /// Whether the case failed because a property had an error or was too slow. Either the lecturer
    /// or the student may be at fault.
    fn has_error(&self) -> bool {
        matches!(self.grade.result, GradeResult::PropertyError | GradeResult::PropertiesTooSlow)
    }

    /// The case's number and English name, such as `2. Crashes`.
    fn title(&self) -> String {
        format!("{}. {}", self.number, english_or_first(&self.case.name))
    }

    /// The feedback, and the command that replays the counterexample.
    fn with_replay(&self) -> String {
        let scenario = self.grade.report.as_ref().and_then(|report| report.scenario.as_ref());
        let Some(scenario) = scenario else { return self.feedback.clone() };
        let pairs = Pairs::of(scenario).without(|key, _| key == "py");
        format!(
            "{}\nTo replay it: bivouac run PROGRAM.py {}",
            self.feedback,
            shell_quote(&pairs.to_string())
        )
    }
}
