//! Prints a run: its result as text for people, or its trace as CSV.

use crate::sentences::{self, visible};
use bivouac::trace::{CHANGE_NAMES, Changes, EVENT_NAMES, NO_VALUE, NONE};
use bivouac::{Answer, Generals, NodeReport, Preview, Printed, Report, Run, Value, Verdict};
use std::io::{self, Write};

/// Prints a finished run below a heading. If its program failed, there is only what that printed.
pub(crate) fn text(
    heading: &str,
    report: &Report,
    run: &Run,
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(out, "{heading}")?;
    for Printed { node, t, text } in report.output.iter().flat_map(|output| &output.printed) {
        writeln!(out, "node {node}, tick {t}: {}", visible(text))?;
    }
    let Some(verdict) = report.verdict else { return Ok(()) };
    match &report.generals {
        Some(generals) => of_generals(report, generals, out)?,
        None => of_voters(report, verdict, run, out)?,
    }
    for one in report.interventions.iter().filter(|one| one.missed.is_none()) {
        let (row, tick) = (one.row.unwrap_or(0), one.tick.unwrap_or(0));
        writeln!(out, "{} done at tick {tick}, row {row}", one.text)?;
    }
    if let Some(violation) = &report.violation {
        let (property, how) = (sentences::property(violation), sentences::violation(violation));
        writeln!(out, "{property} is violated. {}", visible(&how))?;
    }
    writeln!(out, "ends at tick {}, digest {}", report.ticks, report.digest)
}

/// A count with its noun.
fn counted(count: u64, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

fn of_generals(report: &Report, generals: &Generals, out: &mut dyn Write) -> io::Result<()> {
    let total = |value: &str| report.nodes.iter().map(|node| node.heard[value]).sum::<u32>();
    writeln!(
        out,
        "plan {}, heard {} attack and {} retreat, {} sent, {} delivered, {}",
        order_name(generals.plan),
        total("a"),
        total("r"),
        counted(report.messages.sent.into(), "message", "messages"),
        report.messages.delivered,
        counted(report.rounds.into(), "round", "rounds"),
    )?;
    writeln!(out, "general  loyal    attack  retreat  decides  OM(m)    flat")?;
    for node in &report.nodes {
        let index = node.id as usize;
        writeln!(
            out,
            "{:>7}  {:<7}  {:>6}  {:>7}  {:<7}  {:<7}  {}",
            node.id,
            loyalty(node),
            node.heard["a"],
            node.heard["r"],
            order_name(node.decision.as_deref()),
            order_name(generals.recursive.decisions[index]),
            order_name(generals.flat.decisions[index]),
        )?;
    }
    answer("OM(m)", &generals.recursive, out)?;
    answer("flat count", &generals.flat, out)
}

fn of_voters(report: &Report, verdict: Verdict, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    // The rounds of a network have no periods in the trace, but its report counts them.
    let is_network = run.scenario().capabilities().payments;
    let has_rounds = if is_network { report.rounds > 0 } else { !run.rounds().is_empty() };
    let rounds = counted(report.rounds.into(), "round, ", "rounds, ");
    let plain = |verdict: String| verdict.to_lowercase();
    writeln!(
        out,
        "agreement {}, validity {}, termination {}, {}{} sent, {} delivered",
        plain(format!("{:?}", verdict.agreement)),
        plain(format!("{:?}", verdict.validity)),
        plain(format!("{:?}", verdict.termination)),
        if has_rounds { &rounds } else { "" },
        counted(report.messages.sent.into(), "message", "messages"),
        report.messages.delivered
    )?;
    for (name, value) in &report.measures {
        writeln!(out, "{name} {value}")?;
    }
    writeln!(out, "node  loyal    decides  heard")?;
    for node in &report.nodes {
        let heard = node.heard.iter().map(|(value, count)| {
            format!(
                "{value}{} {count}",
                if value.starts_with(char::is_lowercase) { "" } else { ":" }
            )
        });
        let heard = heard.collect::<Vec<_>>().join(", ");
        let decision = node.decision.as_deref().unwrap_or("-");
        writeln!(out, "{:>4}  {:<7}  {decision:<7}  {heard}", node.id, loyalty(node))?;
    }
    Ok(())
}

fn loyalty(node: &NodeReport) -> &'static str {
    if node.loyal { "loyal" } else { "faulty" }
}

fn answer(rule: &str, answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    let plain = |verdict: String| verdict.to_lowercase();
    let agreement = plain(format!("{:?}", answer.agreement));
    let validity = plain(format!("{:?}", answer.validity));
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
