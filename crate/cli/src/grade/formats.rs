//! Writes grades: for people, for spreadsheets, and for the systems that courses use. There is at
//! least one submission, and all have the same cases.

use super::{GradedCase, Submission, english_or_first};
use crate::csv_writer::CsvWriter;
use bivouac::assignment::GradeResult;
use serde_json::{Value, json};
use std::io::{Result, Write};

/// Writes the feedback on failed cases, then the table of points. The table comes last so that it
/// stays visible in a terminal.
pub(super) fn write_table(submissions: &[Submission], out: &mut dyn Write) -> Result<()> {
    for submission in submissions {
        for case in submission.failed() {
            writeln!(out, "{}, case {}", submission.file, case.title())?;
            // Prefix each line with `|`, so that text printed by a student's program cannot be
            // mistaken for the grader's output, or for a command to a CI system.
            case.feedback.lines().try_for_each(|line| writeln!(out, "| {line}"))?;
            writeln!(out)?;
        }
    }
    let cases = &submissions[0].cases;
    for case in cases {
        writeln!(out, "Case {} (points: {})", case.title(), case.case.points)?;
    }
    let width = submissions.iter().map(|it| it.file.chars().count()).fold(4, usize::max);
    let has_error = submissions.iter().flat_map(|it| &it.cases).any(GradedCase::has_error);
    let cell_width = if has_error { "ERROR" } else { "FAIL" }.len();
    let mut row = |file: &str, cells: Vec<String>, points: &str| {
        write!(out, "{file:width$}")?;
        cells.iter().try_for_each(|cell| write!(out, " {cell:>cell_width$}"))?;
        writeln!(out, " {points:>9}")
    };
    row("file", cases.iter().map(|it| it.number.to_string()).collect(), "points")?;
    for submission in submissions {
        let cell = |it: &GradedCase| match it.grade.result {
            GradeResult::Passed => "ok".into(),
            _ if it.has_error() => "ERROR".into(),
            _ => "FAIL".into(),
        };
        let points = format!("{}/{}", submission.points(), submission.max_points());
        row(&submission.file, submission.cases.iter().map(cell).collect(), &points)?;
    }
    Ok(())
}

pub(super) fn write_csv(submissions: &[Submission], out: &mut dyn Write) -> Result<()> {
    // Keep each row readable in a spreadsheet that splits at semicolons, and so ignores the quotes.
    let plain = |text: &str| text.replace(';', ",").replace(['\n', '\r'], " ");
    let mut csv = CsvWriter::new(out);
    let mut header = ["file", "points", "max_points"].map(String::from).to_vec();
    header.extend(submissions[0].cases.iter().map(|case| plain(&case.title())));
    header.push("feedback".into());
    csv.write_row(header)?;
    for it in submissions {
        let failed = it.failed().map(|case| format!("Case {}: {}", case.title(), case.feedback));
        let mut row = vec![plain(&it.file), it.points().to_string(), it.max_points().to_string()];
        row.extend(it.cases.iter().map(|case| case.grade.points.to_string()));
        row.push(plain(&failed.collect::<Vec<_>>().join(" ")));
        csv.write_row(row)?;
    }
    csv.finish()
}

pub(super) fn write_json(submissions: &[Submission], out: &mut dyn Write) -> Result<()> {
    let case = |it: &GradedCase| {
        let report = it.grade.report.as_ref();
        json!({
            "number": it.number,
            "name": english_or_first(&it.case.name),
            "result": it.grade.result,
            "points": it.grade.points,
            "max_points": it.case.points,
            "runs": it.grade.runs,
            "unjudged": it.grade.unjudged,
            "steps": it.grade.steps,
            "property": report.map(|report| &report.property),
            "scenario": report.map(|report| &report.scenario),
            "text": it.feedback,
        })
    };
    for it in submissions {
        let cases: Vec<Value> = it.cases.iter().map(case).collect();
        let file = &it.file;
        let points = it.points();
        let max = it.max_points();
        let line = json!({ "file": file, "points": points, "max_points": max, "cases": cases });
        writeln!(out, "{line}")?;
    }
    Ok(())
}

pub(super) fn write_gradescope(submissions: &[Submission], out: &mut dyn Write) -> Result<()> {
    let test = |it: &GradedCase| {
        json!({
            "number": it.number.to_string(),
            "name": english_or_first(&it.case.name),
            "score": it.grade.points,
            "max_score": it.case.points,
            "status": if it.has_passed() { "passed" } else { "failed" },
            "output": it.with_replay(),
            "output_format": "text",
        })
    };
    let tests: Vec<Value> = submissions[0].cases.iter().map(test).collect();
    writeln!(out, "{:#}", json!({ "score": submissions[0].points(), "tests": tests }))
}
