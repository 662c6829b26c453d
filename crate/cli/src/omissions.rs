//! Says what a table of `bivouac run` leaves out. A trace has limits that suit the page's memory, so
//! this module first lifts them for the table that is asked for.

use bivouac::programs::Output;
use bivouac::scenario::cost::MESSAGES_MAX;
use bivouac::scenario::params::NODES_MAX;
use bivouac::trace::{Record, Table};
use bivouac::{Limit, Run, RunReport, to_milliseconds, too_large_for_engine};

/// Repeats a large vote, which was computed without its messages, message by message. Returns `None`
/// for any other `run`, and for a vote that exceeds the limit on messages.
pub(crate) fn repeat_with_messages(run: &Run) -> Option<Run> {
    if run.trace().has_messages()
        || u128::from(run.trace().sent_count()) > MESSAGES_MAX
        || too_large_for_engine(run.scenario(), Record::Everything).is_some()
    {
        return None;
    }
    let repeated = Run::start_in_engine_unchecked(run.scenario().clone(), Record::Everything);
    let repeated = repeated.finish();
    // Withheld messages count towards the limit, but not as sent.
    (!matches!(repeated.report().limit, Some(Limit::Messages { .. }))).then_some(repeated)
}

/// A sentence that says what is missing from this `table` of `run`, if anything is. The Python
/// package recognises it by its first two words.
pub(crate) fn in_table(run: &Run, table: Table) -> Option<String> {
    let trace = run.trace();
    if !trace.has_messages() {
        let is_huge = u64::from(run.scenario().n) > NODES_MAX;
        let missing = match table {
            Table::Fields if is_huge => "the messages, and all values but the final ones",
            Table::Fields => "the messages",
            Table::Changes => "all states",
        };
        return Some(format!(
            "the table omits {missing}, because this vote has more than {MESSAGES_MAX} messages."
        ));
    }
    let missing = match table {
        Table::Fields => format!("fields from message {}", trace.descriptions().truncated?),
        Table::Changes => format!("states from {} ms", to_milliseconds(trace.changes().truncated?)),
    };
    Some(format!("the table omits the {missing} on, because they would need too much memory."))
}

/// A sentence that says that `report` lacks some of the lines that a program printed, if it does.
pub(crate) fn in_printed_lines(report: &RunReport) -> Option<String> {
    let kept = Output::in_report(report)?.printed_before_cut()?;
    Some(format!("the output omits what the program printed after its first {kept} lines."))
}
