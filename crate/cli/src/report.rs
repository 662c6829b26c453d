//! Prints a run: its result as human-readable text, or its trace as CSV.

use crate::csv_writer::CsvWriter;
use crate::input::shell_quote;
use crate::style::{self, BAD, BOLD, DIM, GOOD, WARNING, paint};
use crate::texts::{self, strip_control_characters};
use bivouac::Family;
use bivouac::generals::{self, GeneralsExtension, GeneralsPreview, NodeVector};
use bivouac::generals::{RuleOutcome, SignedExtension};
use bivouac::gossip::{PaymentReport, ledger};
use bivouac::lottery::proof_of_work::{BlockHashes, HEIGHT_MAX, HashedBlock, Hashing};
use bivouac::programs::{Command, Output, Printed};
use bivouac::trace::{CHANGE_NAMES, Changes, EventKind, NO_VALUE, NONE};
use bivouac::{
    FaultReport, NodeReport, Preview, REGISTRY, Run, RunReport, Value, Verdict, to_milliseconds,
};
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

/// The most characters of a value in the table of nodes.
const VALUE_MAX: usize = 200;

/// Prints a finished run below a heading. If its program failed, there are no tables.
pub(crate) fn print_run(
    heading: &str,
    report: &RunReport,
    run: &Run,
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(out, "{}", paint(BOLD, heading))?;
    for Printed { node, tick, text } in
        Output::in_report(report).into_iter().flat_map(|output| &output.printed)
    {
        writeln!(
            out,
            "node {node}, {} ms: {}",
            to_milliseconds(*tick),
            strip_control_characters(text)
        )?;
    }
    if report.error.is_none() {
        print_tables(report, run, out)?;
    }
    let all = report.verdict.0.iter().map(|(name, verdict)| (&**name, *verdict));
    writeln!(out)?;
    if !report.verdict.0.is_empty() {
        writeln!(out, "{}", format_verdicts(all))?;
    }
    if let Some(GeneralsExtension { recursive, flat, .. }) = GeneralsExtension::of(report)
        && recursive.decisions != flat.decisions
    {
        print_rule_verdicts("with OM(m)", recursive, out)?;
        print_rule_verdicts("with a flat count", flat, out)?;
    }
    for violation in &report.violations {
        let head =
            format!("The property “{}” was violated.", texts::property_title(&violation.property));
        writeln!(out, "{} {}", paint(BAD, head), texts::violation_message(violation))?;
    }
    let conditions = bivouac::conditions(run.scenario(), &run.faults().made_faulty());
    if let Some(broken) = conditions.iter().find(|it| it.name == "f>=faulty" && !it.holds) {
        let sentence =
            format!("The number of faulty nodes ({}) exceeds f={}.", broken.right, broken.left);
        writeln!(out, "{}", paint(WARNING, sentence))?;
    }
    if let Some(limit) = report.limit {
        writeln!(out, "{}", paint(WARNING, texts::limit_message(limit)))?;
    }
    if let Some(Output { timeout_constants: timeouts, .. }) = Output::in_report(report)
        && !timeouts.is_empty()
    {
        writeln!(
            out,
            "{}",
            texts::translate("hint", "timeouts", &json!({ "timeouts": timeouts }))
        )?;
    }
    writeln!(out, "{}", paint(DIM, format_totals(report, run)))
}

fn print_tables(report: &RunReport, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    print_faults(report, out)?;
    match generals::commander_order(run.scenario()) {
        Some(_) => return print_generals(report, run, out),
        None if generals::config(run.scenario()).is_some() => {
            return print_vectors(report, run, out);
        }
        None if run.scenario().family() == Family::Payments => print_payments(report, out)?,
        None if run.trace().has_messages() => print_nodes(report, run, out)?,
        None => print_holders(report, out)?,
    }
    print_history(report, out)?;
    let declared = REGISTRY.measures.iter().filter_map(|it| {
        Some(vec![it.name.into(), format_quantity(*report.measures.get(it.name)?, it)])
    });
    let extra = run.scenario().extra_measures.clone().into_iter();
    let extra = extra
        .filter_map(|name| Some(vec![name.to_string(), report.measures.get(&name)?.to_string()]));
    style::write_table(&["measure", "value"], &declared.chain(extra).collect::<Vec<_>>(), out)
}

/// Prints the table of client commands, with their times and results.
fn print_history(report: &RunReport, out: &mut dyn Write) -> io::Result<()> {
    let time = |tick| format!("{} ms", to_milliseconds(tick));
    let row = |command: &Command| {
        let result = command.answered.map(|_| command.result.to_string());
        vec![
            command.client.to_string(),
            texts::one_line(&command.operation.to_string()),
            time(command.requested),
            command.answered.map_or_default(time),
            texts::one_line(&result.unwrap_or_default()),
        ]
    };
    let rows: Vec<_> = Command::history_in(report).iter().map(row).collect();
    style::write_table(&["client", "operation", "requested", "answered", "result"], &rows, out)
}

/// Formats the summary line of a run: rounds, messages, duration and digest.
fn format_totals(report: &RunReport, run: &Run) -> String {
    // For a Python program, show the number of rounds only if the run really has rounds. For a
    // built-in algorithm, rely on the report, because OM(m) counts rounds but has no time spans for
    // them.
    let has_rounds =
        if run.scenario().has_program() { !run.rounds().is_empty() } else { report.rounds > 0 };
    let rounds = pluralize(report.rounds.into(), "round, ", "rounds, ");
    let delivered = report.messages.delivered.map(|count| format!("{count} delivered, "));
    format!(
        "{}{} sent, {}{} ms, digest {}",
        if has_rounds { &rounds } else { "" },
        pluralize(report.messages.sent, "message", "messages"),
        delivered.unwrap_or_default(),
        to_milliseconds(report.duration),
        report.digest,
    )
}

/// Formats a count with the singular or plural noun, such as `1 round` or `3 rounds`.
fn pluralize(count: u64, singular: &str, plural: &str) -> String {
    format!("{count} {}", if count == 1 { singular } else { plural })
}

/// Formats the value of a measure with its unit. A plain count gets no unit, because the measure's
/// name says what it counts.
fn format_quantity(value: u64, measure: &bivouac::Measure) -> String {
    if let Some(letter) = measure.letter(value) {
        return letter.into();
    }
    match measure.unit {
        "milliseconds" => format!("{value} ms"),
        "per_mille" => format!("{} %", value as f64 / 10.0),
        "thousandths" => (value as f64 / 1e3).to_string(),
        _ => value.to_string(),
    }
}

/// Formats verdicts as in `agreement held, validity violated`, each in its colour.
fn format_verdicts<'a>(verdicts: impl IntoIterator<Item = (&'a str, Verdict)>) -> String {
    let named = |(name, verdict): (&str, Verdict)| {
        let style = match verdict {
            Verdict::Held => GOOD,
            Verdict::Violated => BAD,
            Verdict::Vacuous => DIM,
            Verdict::Open => WARNING,
        };
        format!("{name} {}", paint(style, verdict.name()))
    };
    verdicts.into_iter().map(named).collect::<Vec<_>>().join(", ")
}

/// Prints the table of the schedule entries that had an effect.
fn print_faults(report: &RunReport, out: &mut dyn Write) -> io::Result<()> {
    let applied = report.schedule.iter().filter(|it| it.missed.is_none());
    let time = |entry: &FaultReport| format!("{} ms", to_milliseconds(entry.tick.unwrap_or(0)));
    let rows = applied.map(|it| vec![time(it), strip_control_characters(&it.text)]);
    style::write_table(&["time", "schedule"], &rows.collect::<Vec<_>>(), out)
}

fn print_generals(report: &RunReport, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    let mut values = run.value_names();
    // The default value comes last.
    values.rotate_left(1);
    let signed = report.extension.get::<SignedExtension>();
    let row = |node: &NodeReport| {
        let role = match (node.id, node.correct) {
            (0, true) => "commander".into(),
            (0, false) => paint(BAD, "commander, faulty"),
            _ => fault_label(node),
        };
        let heard = match signed.map(|it| &it.orders[node.id as usize]) {
            None => values.iter().map(|it| node.heard.get(it).unwrap_or(&0).to_string()).collect(),
            Some(_) if node.id == 0 => vec!["-".into()],
            Some(orders) => {
                let names: Vec<_> = orders.iter().rev().map(|&it| order_name(Some(it))).collect();
                vec![format!("{{{}}}", names.join(", "))]
            }
        };
        let decision = order_name(node.decision.as_deref()).into();
        [vec![node.id.to_string(), role], heard, vec![decision]].concat()
    };
    let counts: Vec<_> = values.iter().map(|it| format!("heard {}", generals::word(it))).collect();
    let heard = match signed {
        Some(_) => vec!["valid orders V"],
        None => counts.iter().map(String::as_str).collect(),
    };
    let heading = [&["general", "role"], &heard[..], &["decides"]].concat();
    style::write_table(&heading, &report.nodes.iter().map(row).collect::<Vec<_>>(), out)
}

/// Prints the table of generals who all observe. With `default=unknown` it has no plans, because a
/// majority of observations such as troop strengths means nothing.
fn print_vectors(report: &RunReport, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    let names = run.value_names();
    let columns = if names[0] == generals::UNKNOWN { 4 } else { 5 };
    let row = |(node, input): (&NodeReport, &Value)| {
        let vector = node.extension.get::<NodeVector>().and_then(|it| it.vector.as_ref());
        let words = vector.map(|it| it.iter().map(|name| generals::word(name)).collect::<Vec<_>>());
        let cells = [
            node.id.to_string(),
            fault_label(node),
            generals::word(&names[usize::from(input.0)]).into(),
            words.map_or("-".into(), |words| format!("({})", words.join(", "))),
            order_name(node.decision.as_deref()).into(),
        ];
        cells[..columns].to_vec()
    };
    let rows: Vec<_> = report.nodes.iter().zip(&run.scenario().inputs).map(row).collect();
    style::write_table(&["general", "role", "observes", "vector", "plan"][..columns], &rows, out)
}

fn print_nodes(report: &RunReport, run: &Run, out: &mut dyn Write) -> io::Result<()> {
    let row = |(node, state): (&NodeReport, String)| {
        let heard = node.heard.iter().map(|(value, &count)| (&**value, count));
        let decision = node.decision.as_deref().unwrap_or_default();
        let holds = node.holds.as_deref().unwrap_or_default();
        vec![
            node.id.to_string(),
            fault_label(node),
            format_counts(heard),
            holds.into(),
            decision.into(),
            state,
        ]
    };
    let rows: Vec<_> = report
        .nodes
        .iter()
        .take(run.scenario().n as usize)
        .zip(last_states(run))
        .map(row)
        .collect();
    style::write_table(&["node", "role", "heard", "holds", "decides", "last state"], &rows, out)?;
    if run.scenario().has_program() && run.trace().changes().truncated.is_some() {
        writeln!(
            out,
            "\nBecause this run is so large, the table omits the last states. To see them, use \
             `--format states`."
        )?;
    }
    Ok(())
}

/// Prints how many correct nodes hold each value, for a run that is too large for a table of nodes.
fn print_holders(report: &RunReport, out: &mut dyn Write) -> io::Result<()> {
    let mut holders = BTreeMap::<&str, u32>::new();
    for value in report.nodes.iter().filter(|node| node.correct).flat_map(|node| &node.holds) {
        *holders.entry(value).or_default() += 1;
    }
    let row = |(value, count): (&str, u32)| vec![value.into(), count.to_string()];
    let rows: Vec<_> = holders.into_iter().map(row).collect();
    style::write_table(&["value", "correct nodes that hold it"], &rows, out)?;
    writeln!(out, "\nBecause this vote is so large, the table omits the individual nodes.")
}

/// The final displayed state of each node of a program, such as `role='leader', term=2`. All are
/// empty if the run has no program, or if the trace stopped recording changes early.
fn last_states(run: &Run) -> impl Iterator<Item = String> {
    let changes = run.trace().changes();
    let is_known = run.scenario().has_program() && changes.truncated.is_none();
    let is_field = |&index: &usize| CHANGE_NAMES[usize::from(changes.kind[index])] == "field";
    let mut states =
        vec![Vec::<(&str, &str)>::new(); run.scenario().node_and_client_count() as usize];
    for index in (0..changes.kind.len()).filter(|_| is_known).filter(is_field) {
        let state = &mut states[changes.node[index] as usize];
        let name = changes.name.at(index);
        match (state.iter().position(|field| field.0 == name), changes.value.at(index)) {
            (Some(position), "") => drop(state.remove(position)),
            (Some(position), value) => state[position].1 = value,
            (None, value) => state.push((name, value)),
        }
    }
    let field = |(name, json): (&str, &str)| {
        let mut value =
            serde_json::from_str(json).map_or("…".into(), |json| python_literal(&json));
        if let Some((end, _)) = value.char_indices().nth(VALUE_MAX) {
            value.replace_range(end.., "…");
        }
        texts::one_line(&format!("{name}={value}"))
    };
    states.into_iter().map(move |state| state.into_iter().map(field).collect::<Vec<_>>().join(", "))
}

/// Formats the JSON of a trace field as a Python literal. For example, `{"tuple":[1,2]}` becomes
/// `(1, 2)`.
fn python_literal(value: &Json) -> String {
    let list = |items: &Json, item: fn(&Json) -> String| {
        items.as_array().into_iter().flatten().map(item).collect::<Vec<_>>().join(", ")
    };
    let entry = |pair: &Json| format!("{}: {}", python_literal(&pair[0]), python_literal(&pair[1]));
    match value {
        Json::Null => "None".into(),
        Json::Bool(true) => "True".into(),
        Json::Bool(false) => "False".into(),
        Json::Number(number) => number.to_string(),
        Json::String(text) => format!("'{text}'"),
        Json::Array(_) => format!("[{}]", list(value, python_literal)),
        Json::Object(_) => {
            let form = |name| value.get(name);
            let tuple = |items: &Json| {
                let comma = if items.as_array().is_some_and(|it| it.len() == 1) { "," } else { "" };
                format!("({}{comma})", list(items, python_literal))
            };
            let text = (form("tuple").map(tuple))
                .or(form("set").map(|items| format!("{{{}}}", list(items, python_literal))))
                .or(form("dict").or(form("record")).map(|it| format!("{{{}}}", list(it, entry))));
            text.unwrap_or_else(|| value["repr"].as_str().unwrap_or_default().into())
        }
    }
}

/// Prints how many honest nodes end with each version of each payment.
fn print_payments(report: &RunReport, out: &mut dyn Write) -> io::Result<()> {
    let honest: BTreeSet<usize> =
        report.nodes.iter().filter(|node| node.correct).map(|node| node.id as usize).collect();
    let row = |payment: &PaymentReport| {
        let mut holders = BTreeMap::new();
        for version in honest.iter().filter_map(|&node| *payment.decisions.get(node)?) {
            *holders.entry(version).or_default() += 1;
        }
        let all = payment.verdict.0.iter().map(|(name, verdict)| (&**name, *verdict));
        vec![payment.id.clone(), format_counts(holders), format_verdicts(all)]
    };
    let rows: Vec<_> = PaymentReport::all_in_report(report).iter().map(row).collect();
    style::write_table(&["payment", "honest nodes by version", "verdicts"], &rows, out)?;
    let contested = PaymentReport::all_in_report(report)
        .iter()
        .find_map(|it| Some((&it.id, it.decide.get("ben-or")?)));
    let Some((id, scenario)) = contested else { return Ok(()) };
    writeln!(
        out,
        "\nTo decide payment {id} with Ben-Or's algorithm: bivouac run {}",
        shell_quote(scenario)
    )?;
    writeln!(
        out,
        "For other payments and algorithms, see the `decide` field in the output of `--format \
         json`."
    )
}

/// Formats the non-zero counts by value, as in `a: 3, b: 1`.
fn format_counts<'a>(counts: impl IntoIterator<Item = (&'a str, u32)>) -> String {
    let counts = counts.into_iter().filter(|(_, count)| *count > 0);
    counts.map(|(value, count)| format!("{value}: {count}")).collect::<Vec<_>>().join(", ")
}

fn fault_label(node: &NodeReport) -> String {
    if node.correct { String::new() } else { paint(BAD, "faulty") }
}

fn print_rule_verdicts(rule: &str, answer: &RuleOutcome, out: &mut dyn Write) -> io::Result<()> {
    let both = [("agreement", answer.agreement), ("validity", answer.validity)];
    writeln!(out, "{rule}: {}", format_verdicts(both))
}

/// Prints how a run that has too many messages would end, if there is a formula for it.
pub(crate) fn print_forecast(preview: &Preview, out: &mut dyn Write) -> io::Result<()> {
    let Some(parsed) = &preview.parsed else { return Ok(()) };
    let Some(GeneralsPreview { forecast: Some(forecast), .. }) = parsed.extension.get() else {
        return Ok(());
    };
    writeln!(out, "{}", parsed.scenario)?;
    writeln!(out, "The run was not simulated. These results were calculated with a formula:")?;
    let rows = forecast.heard.iter().enumerate().map(|(id, heard)| {
        let flat = order_name(heard.decision);
        let recursive = order_name(forecast.recursive.decisions[id]);
        vec![id.to_string(), heard.a.clone(), heard.r.clone(), flat.into(), recursive.into()]
    });
    let heading = ["general", "heard attack", "heard retreat", "by flat count", "by OM(m)"];
    style::write_table(&heading, &rows.collect::<Vec<_>>(), out)?;
    writeln!(out)?;
    print_rule_verdicts("OM(m)", &forecast.recursive, out)?;
    print_rule_verdicts("flat count", &forecast.flat, out)
}

fn order_name(value: Option<&str>) -> &str {
    value.map_or("-", generals::word)
}

/// Writes the header and every event, with names instead of numbers. Missing values are empty.
/// `docs/command-line.md` explains the last four columns.
pub(crate) fn write_events_csv(run: &Run, out: &mut dyn Write) -> io::Result<()> {
    let header = "row,ms,kind,node,peer,message,cause,value,round,message_kind,fields,held,path,subject,parent";
    let mut csv = CsvWriter::new(out);
    csv.write_row(header.split(','))?;
    let trace = run.trace();
    let names = run.value_names();
    let events = trace.events();
    let silences: BTreeMap<_, _> = trace.silences().iter().copied().collect();
    let parents: BTreeMap<_, _> = ledger::blocks_in_trace(trace)
        .into_iter()
        .map(|(_, block)| (block.id, block.parent))
        .collect();
    let value_name =
        |&value: &u8| (value != NO_VALUE).then(|| run.scenario().value_name(&names, Value(value)));
    let subject_name = |&id: &u32| (id < ledger::GENESIS_BLOCK).then(|| ledger::display_name(id));
    let number = |number: u32| if number == NONE { String::new() } else { number.to_string() };
    for event in 0..events.time.len() {
        let message = events.message[event];
        let held = trace.messages().held.get(message as usize);
        let path = match silences.get(&(event as u32)) {
            Some(path) => path.hops(),
            None if message == NONE || trace.hops().is_empty() => &[],
            None => trace.path(message),
        };
        let subject = events.subject_id.get(event);
        let is_about_block = [ledger::MINE, ledger::HEAD, ledger::REORGANISE]
            .contains(&EventKind(events.kind[event]));
        let parent = subject.filter(|_| is_about_block).and_then(|block| parents.get(block));
        csv.write_row([
            event.to_string().as_str(),
            &to_milliseconds(events.time.at(event)).to_string(),
            REGISTRY.event_names[usize::from(events.kind[event])],
            &number(events.node[event]),
            &number(events.peer[event]),
            &number(message),
            &number(events.cause[event]),
            &value_name(&events.value[event]).unwrap_or_default(),
            &events.round[event].to_string(),
            trace.descriptions().kind(message as usize),
            trace.descriptions().fields.at(message as usize),
            &held.and_then(value_name).unwrap_or_default(),
            &path.iter().map(u16::to_string).collect::<Vec<_>>().join("-"),
            &subject.and_then(subject_name).unwrap_or_default(),
            &parent.and_then(subject_name).unwrap_or_default(),
        ])?;
    }
    csv.finish()
}

/// Writes the blocks of a lottery with their hashes as CSV, in the order of mining. Returns a
/// sentence that says which blocks it omits, if any.
pub(crate) fn write_blocks_csv(run: &Run, out: &mut dyn Write) -> io::Result<Option<String>> {
    let mut csv = CsvWriter::new(out);
    csv.write_row(["block", "height", "line", "hash"])?;
    let mut hashes = BlockHashes::new(run.trace());
    let mut omitted = 0;
    for (_, block) in ledger::blocks_in_trace(run.trace()) {
        // The parent is older and has its hash, so one call suffices.
        if let Hashing::Done { blocks } = hashes.advance(&[block.id]) {
            let HashedBlock { line, hash, .. } = &blocks[0];
            csv.write_row([
                &ledger::display_name(block.id),
                &block.height.to_string(),
                line,
                hash,
            ])?;
        } else {
            omitted += 1;
        }
    }
    csv.finish()?;
    let blocks = pluralize(omitted, "block", "blocks");
    Ok((omitted > 0).then(|| {
        format!("hashes are only computed up to height {HEIGHT_MAX}, so the output omits {blocks}.")
    }))
}

/// Writes every change of a node's state or timers as CSV, with a header. For a timer that is set,
/// the value is the time at which it is due. If the trace stopped recording changes early, a final
/// line says so.
pub(crate) fn write_changes_csv(changes: &Changes, out: &mut dyn Write) -> io::Result<()> {
    let ms = |tick| to_milliseconds(tick).to_string();
    let mut csv = CsvWriter::new(out);
    csv.write_row(["ms", "node", "kind", "name", "value"])?;
    for (index, time) in changes.time.iter().enumerate() {
        let node = changes.node[index].to_string();
        let kind = CHANGE_NAMES[usize::from(changes.kind[index])];
        let value = changes.value.at(index);
        let due = value.parse().ok().filter(|_| kind == "timer_set").map(ms);
        let value = due.as_deref().unwrap_or(value);
        csv.write_row([&ms(time), &node, kind, changes.name.at(index), value])?;
    }
    if let Some(time) = changes.truncated {
        csv.write_row([&ms(time), "", "truncated", "", ""])?;
    }
    csv.finish()
}
