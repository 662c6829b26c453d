//! Prints a run: its result as text for people, or its trace as CSV.

use crate::sentences::{self, milliseconds, visible};
use crate::style::{self, BAD, BOLD, DIM, GOOD, OPEN, paint};
use bivouac::scenario::model::ProblemKind;
use bivouac::trace::{CHANGE_NAMES, Changes, EVENT_NAMES, NO_VALUE, NONE};
use bivouac::{Answer, Generals, MEASURES, NodeReport, Preview, Printed, Report, Run, Value};
use serde::Serialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

/// Prints a finished run below a heading. If its program failed, there is only what that printed.
pub(crate) fn text(
    heading: &str,
    report: &Report,
    run: &Run,
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(out, "{}", paint(BOLD, heading))?;
    for Printed { node, t, text } in report.output.iter().flat_map(|output| &output.printed) {
        writeln!(out, "node {node}, {} ms: {}", milliseconds(*t), visible(text))?;
    }
    let Some(verdict) = report.verdict else { return Ok(()) };
    faults(report, run, out)?;
    match &report.generals {
        Some(_) => generals(report, out)?,
        None if run.scenario().capabilities().payments => payments(report, out)?,
        None => nodes(report, out)?,
    }
    let measures = MEASURES.iter().filter(|_| report.generals.is_none());
    let row = |it: &bivouac::Measure| {
        Some(vec![it.name.into(), quantity(*report.measures.get(it.name)?, it.unit)])
    };
    style::table(&["measure", "value"], &measures.filter_map(row).collect::<Vec<_>>(), out)?;
    let [agreement, validity] = [word(verdict.agreement), word(verdict.validity)];
    let termination = word(verdict.termination);
    writeln!(out, "\nagreement {agreement}, validity {validity}, termination {termination}")?;
    if let Some(Generals { recursive, flat, .. }) = &report.generals
        && recursive.decisions != flat.decisions
    {
        answer("by OM(m)", recursive, out)?;
        answer("by a flat count", flat, out)?;
    }
    if let Some(violation) = &report.violation {
        let property = paint(BAD, sentences::property(violation) + " is violated.");
        writeln!(out, "{property} {}", visible(&sentences::violation(violation)))?;
    }
    writeln!(out, "{}", paint(DIM, totals(report, run)))
}

/// The rounds, the messages, the duration and the digest.
fn totals(report: &Report, run: &Run) -> String {
    // The rounds of a network have no periods in the trace, but its report counts them.
    let is_network = run.scenario().capabilities().payments;
    let has_rounds = if is_network { report.rounds > 0 } else { !run.rounds().is_empty() };
    let rounds = counted(report.rounds.into(), "round, ", "rounds, ");
    format!(
        "{}{} sent, {} delivered, {} ms, digest {}",
        if has_rounds { &rounds } else { "" },
        counted(report.messages.sent.into(), "message", "messages"),
        report.messages.delivered,
        milliseconds(report.ticks),
        report.digest,
    )
}

/// A count with its noun.
fn counted(count: u64, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

/// The value of a measure. A count needs no unit: the name of its measure says what it counts.
fn quantity(value: u64, unit: &str) -> String {
    match unit {
        "ticks" => format!("{} ms", milliseconds(value)),
        "per_mille" => format!("{} %", value as f64 / 10.0),
        "thousandths" => (value as f64 / 1e3).to_string(),
        _ => value.to_string(),
    }
}

/// A verdict, in its colour.
fn word(verdict: impl Serialize) -> String {
    let word = json!(verdict);
    let word = word.as_str().expect("a verdict is a word");
    let style = match word {
        "held" | "reached" => GOOD,
        "violated" => BAD,
        "vacuous" => DIM,
        _ => OPEN,
    };
    paint(style, word)
}

/// The entries of the schedule that had an effect. The requests of a model's client are none.
fn faults(report: &Report, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    let problem = run.scenario().model.as_ref().and_then(|model| model.problem);
    let is_shown = |text: &str| problem != Some(ProblemKind::Log) || !text.contains("-request-");
    let done = report.interventions.iter().filter(|it| it.missed.is_none() && is_shown(&it.text));
    let rows = done.map(|it| vec![quantity(it.tick.unwrap_or(0), "ticks"), visible(&it.text)]);
    style::table(&["time", "schedule"], &rows.collect::<Vec<_>>(), out)
}

fn generals(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    let row = |node: &NodeReport| {
        let role = match (node.id, node.loyal) {
            (0, true) => "commander".into(),
            (0, false) => paint(BAD, "commander, faulty"),
            _ => fault(node),
        };
        let [attack, retreat] = ["a", "r"].map(|value| node.heard[value].to_string());
        vec![
            node.id.to_string(),
            role,
            attack,
            retreat,
            order_name(node.decision.as_deref()).into(),
        ]
    };
    let heading = ["general", "role", "heard attack", "heard retreat", "decides"];
    style::table(&heading, &report.nodes.iter().map(row).collect::<Vec<_>>(), out)
}

fn nodes(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    let row = |node: &NodeReport| {
        let heard = node.heard.iter().map(|(value, &count)| (&**value, count));
        let decision = node.decision.as_deref().unwrap_or_default();
        vec![node.id.to_string(), fault(node), counts(heard), decision.into()]
    };
    let rows: Vec<_> = report.nodes.iter().map(row).collect();
    style::table(&["node", "role", "heard", "decides"], &rows, out)
}

/// How many honest nodes end with each version of each payment.
fn payments(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    let honest: BTreeSet<usize> =
        report.nodes.iter().filter(|node| node.loyal).map(|node| node.id as usize).collect();
    let row = |payment: &bivouac::InstanceReport| {
        let mut holders = BTreeMap::new();
        for version in honest.iter().filter_map(|&node| *payment.decisions.get(node)?) {
            *holders.entry(version).or_default() += 1;
        }
        let agreement = payment.verdict.map(|verdict| word(verdict.agreement));
        vec![payment.id.clone(), counts(holders), agreement.unwrap_or_default()]
    };
    let rows: Vec<_> = report.instances.iter().map(row).collect();
    style::table(&["payment", "honest nodes by version", "agreement"], &rows, out)
}

/// Such as `a: 3, b: 1`.
fn counts<'a>(counts: impl IntoIterator<Item = (&'a str, u32)>) -> String {
    let counts = counts.into_iter().filter(|(_, count)| *count > 0);
    counts.map(|(value, count)| format!("{value}: {count}")).collect::<Vec<_>>().join(", ")
}

fn fault(node: &NodeReport) -> String {
    if node.loyal { String::new() } else { paint(BAD, "faulty") }
}

fn answer(rule: &str, answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    let [agreement, validity] = [word(answer.agreement), word(answer.validity)];
    writeln!(out, "{rule}: agreement {agreement}, validity {validity}")
}

/// Prints how a run that has too many messages would end, if there is a formula for it.
pub(crate) fn forecast(preview: &Preview, out: &mut dyn Write) -> io::Result<()> {
    let Some((valid, forecast)) =
        preview.valid.as_ref().and_then(|valid| Some((valid, valid.forecast.as_ref()?)))
    else {
        return Ok(());
    };
    writeln!(out, "{}", valid.scenario)?;
    writeln!(out, "not run; by the closed form:")?;
    writeln!(out, "general  attack, retreat heard; flat count; OM(m)")?;
    for (id, heard) in forecast.heard.iter().enumerate() {
        let (flat, recursive) =
            (order_name(heard.decision), order_name(forecast.recursive.decisions[id]));
        writeln!(out, "{id:>7}  {}, {}; {flat}; {recursive}", heard.a, heard.r)?;
    }
    answer("OM(m)", &forecast.recursive, out)?;
    answer("flat count", &forecast.flat, out)
}

fn order_name(value: Option<&str>) -> &'static str {
    match value {
        Some("a") => "attack",
        Some(_) => "retreat",
        None => "-",
    }
}

/// Writes the header and every event, with names instead of numbers. Missing values are empty.
pub(crate) fn events_csv(run: &Run, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "row,time,kind,node,peer,message,cause,value,round,message_kind,fields")?;
    let (trace, names) = (run.trace(), run.value_names());
    let rows = trace.rows();
    let number = |number: u32| if number == NONE { String::new() } else { number.to_string() };
    for row in 0..rows.time.len() {
        let value = rows.value[row];
        let known =
            (value != NO_VALUE).then(|| cell(&run.scenario().value_name(&names, Value(value))));
        writeln!(
            out,
            "{row},{},{},{},{},{},{},{},{},{},{}",
            rows.time.at(row),
            EVENT_NAMES[usize::from(rows.kind[row])],
            number(rows.node[row]),
            number(rows.peer[row]),
            number(rows.message[row]),
            number(rows.cause[row]),
            known.unwrap_or_default(),
            rows.round[row],
            cell(trace.descriptions().kind(rows.message[row] as usize)),
            cell(trace.descriptions().fields.at(rows.message[row] as usize)),
        )?;
    }
    Ok(())
}

/// Writes the header and every change of a state or a timer. A last line says if more are missing.
pub(crate) fn changes_csv(changes: &Changes, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "time,node,instance,kind,name,value")?;
    for (index, time) in changes.time.iter().enumerate() {
        let (node, instance) = (changes.node[index], changes.instance[index]);
        let kind = CHANGE_NAMES[usize::from(changes.kind[index])];
        let (name, value) = (cell(changes.name.at(index)), cell(changes.value.at(index)));
        writeln!(out, "{time},{node},{instance},{kind},{name},{value}")?;
    }
    changes.truncated.map_or(Ok(()), |time| writeln!(out, "{time},,,truncated,,"))
}

/// A text of a program as a cell. One that a spreadsheet would take for a formula gets an
/// apostrophe in front, and control characters are escaped.
fn cell(text: &str) -> String {
    let formula = text.starts_with(['=', '+', '-', '@']) && text.parse::<f64>().is_err();
    let mut cell = String::from(if formula { "'" } else { "" });
    for character in text.chars() {
        match character {
            '"' => cell.push_str("\"\""),
            _ if character.is_control() => {
                cell.extend(format!("\\u{:04x}", character as u32).chars());
            }
            _ => cell.push(character),
        }
    }
    if cell.contains(['"', ',']) { format!("\"{cell}\"") } else { cell }
}
