//! Encodes a trace into the single buffer that the page reads: a JSON header that lists the
//! columns, followed by the columns.
//!
//! The buffer begins with the eight bytes `BIVOUAC1`, the length of the header as a little-endian
//! u32, and the header. The column data starts at the next multiple of eight. Column offsets count
//! from there, and are multiples of eight too. A number with all bits set means "no value". Ticks
//! are u32, or f64 (exact up to 2^53) if the run is too long for 32 bits.
//!
//! Besides events and messages, a protocol can add tables with facts that follow from its rules,
//! such as the votes that each general counted. The page only looks these up, so it never has to
//! reimplement an algorithm.
//!
//! The page's build finds out which columns exist by running each algorithm with its default
//! settings. An algorithm must therefore write all its columns in that run, even empty ones.

use crate::monitor::{PropertyInfo, VerdictEvent};
use crate::run::Run;
use crate::theorem::broken_assumptions;
use crate::{Family, Scenario};
use bivouac_scenario::{Extension, ValueName};
use bivouac_sim::fields::MessageKind;
use bivouac_sim::network::topology::Graph;
use bivouac_sim::schedule::ScheduleEntry;
use bivouac_sim::trace::{
    CHANGE_NAMES, Changes, EventKind, NONE, OUTCOME_NAMES, RoundSpan, Texts, Ticks, Trace,
};
use bivouac_sim::{NodeId, Tick};
use serde::Serialize;
use std::borrow::Cow::{self, Borrowed};
use std::collections::BTreeMap;

/// The version of this format.
pub const FORMAT_VERSION: u32 = 2;
const MAGIC: &[u8; 8] = b"BIVOUAC1";
/// Columns start at multiples of this many bytes, as a `Float64Array` must.
const ALIGNMENT: usize = 8;

/// The header of the buffer.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "SharedHeader"))]
pub struct Header {
    /// The version of the format.
    pub version: u32,
    /// The text of the scenario in its standard form, with keys in a fixed order and defaults
    /// omitted.
    pub scenario: String,
    /// The value of each setting as text, including the settings that the scenario leaves at their
    /// defaults.
    #[cfg_attr(feature = "types", ts(as = "std::collections::BTreeMap<&'static str, String>"))]
    pub settings: BTreeMap<&'static str, String>,
    /// The display names that the scenario gives to nodes, indexed by node id. The list may be
    /// shorter than the number of nodes.
    pub names: Vec<String>,
    /// The digest of the run, sixteen hexadecimal digits.
    pub digest: String,
    /// The number of nodes, including clients.
    pub n: u32,
    /// The algorithm's name.
    pub algorithm: &'static str,
    /// The group of algorithms that selects the page's UI for this run.
    pub family: Family,
    /// Whether the graph is complete, so that every node is linked to every other.
    pub complete: bool,
    /// True if the trace has a row for each message. It is false for a very large vote among
    /// neighbours, whose trace records only how the nodes' values change.
    pub has_messages: bool,
    /// Whether nodes go offline at random times, or an entry of the schedule names a time or a
    /// duration. The moments of such a run cannot be named by rounds alone.
    pub has_timed_faults: bool,
    /// How many of the nodes are clients. They have the last ids.
    pub clients: u32,
    /// The ids of the nodes that count as faulty, ascending: those that are Byzantine at any time,
    /// and those that are crashed at the end.
    pub faulty: Vec<NodeId>,
    /// The Byzantine nodes at the start.
    pub byzantine: Vec<NodeId>,
    /// Extra data for events that the fault schedule caused, such as the nodes on one side of a
    /// partition.
    pub schedule: Vec<bivouac_sim::trace::FaultDetail>,
    /// The input of each node, as an index into `values`. Empty if the algorithm has no inputs.
    pub inputs: Vec<u8>,
    /// The edges of the graph in ascending order, each with the lower id first. Empty if the graph
    /// is complete.
    pub edges: Vec<(NodeId, NodeId)>,
    /// The tick of the last event.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub ticks: Tick,
    /// The number of rounds in which messages were sent.
    pub rounds: u32,
    /// The time span of each round. Empty if the run has no rounds.
    pub round_spans: Vec<RoundSpan>,
    /// If nodes take turns, the ticks from one turn to the next, and before the first.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional, as = "Option<u32>"))]
    pub turn_ticks: Option<Tick>,
    /// The properties, such as agreement, by which the run is judged.
    pub properties: Vec<PropertyInfo>,
    /// Each change of a verdict, by time.
    pub verdicts: Vec<VerdictEvent>,
    /// The assumptions of the algorithm that the run had broken by its last violation, such as "no
    /// message is lost". Without a violation, generals list those of the whole run, and others none.
    #[cfg_attr(feature = "types", ts(type = "Assumption[]"))]
    pub broken_assumptions: Vec<Extension>,
    /// The name of each value, indexed by its number: a letter, a name that the scenario has
    /// chosen, or a Python literal.
    pub values: Vec<ValueName>,
    /// How many of `values` come from the scenario. The rest were computed by a Python program.
    pub scenario_values: u8,
    /// The names of the kinds of event, by number.
    #[cfg_attr(feature = "types", ts(type = "EventName[]"))]
    pub kinds: &'static [&'static str],
    /// The names of the outcomes of a message, by number.
    #[cfg_attr(feature = "types", ts(type = "OutcomeName[]"))]
    pub outcomes: &'static [&'static str],
    /// The kinds of message, by number.
    pub message_kinds: Vec<MessageKind>,
    /// If the memory budget for message fields ran out, the first message without recorded fields.
    pub fields_truncated: Option<u32>,
    /// The names of the ways in which a node's state or timers can change, such as `timer_set`,
    /// indexed by the number in the table `changes`.
    #[cfg_attr(feature = "types", ts(type = "ChangeName[]"))]
    pub change_kinds: &'static [&'static str],
    /// If the memory budget for node states and timers ran out, the tick at which their recording
    /// stopped.
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub changes_truncated: Option<Tick>,
    /// The names of the regions; empty if all nodes are equally far apart.
    pub regions: Vec<String>,
    /// The region of each node; empty if there are none.
    pub region_of: Vec<u8>,
    /// Protocol-specific fields, which are flattened into the header's JSON.
    #[serde(flatten)]
    #[cfg_attr(feature = "types", ts(skip))]
    pub extension: Extension,
    /// The tables by name, such as `events` and `messages`.
    #[cfg_attr(feature = "types", ts(as = "std::collections::BTreeMap<&'static str, Table>"))]
    pub tables: BTreeMap<&'static str, Table>,
}

/// One table of the buffer.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Table {
    /// How many entries each column has.
    pub length: usize,
    /// The columns by name.
    #[cfg_attr(feature = "types", ts(as = "std::collections::BTreeMap<&'static str, Column>"))]
    pub columns: BTreeMap<&'static str, Column>,
}

/// One column of a table.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Column {
    /// The element type: `u8`, `u16`, `u32`, `i32` or `f64`.
    #[serde(rename = "type")]
    #[cfg_attr(feature = "types", ts(type = "'u8' | 'u16' | 'u32' | 'i32' | 'f64'"))]
    pub width: &'static str,
    /// The offset of the column in bytes, from the start of the column data.
    pub offset: usize,
}

/// The protocol-specific part of a [`Header`].
#[derive(Debug, Default)]
pub struct ProtocolHeader {
    /// The time span of each round. Empty if the algorithm has no rounds, or if they overlap in
    /// time.
    pub rounds: Vec<RoundSpan>,
    /// See [`Header::turn_ticks`].
    pub turn_ticks: Option<Tick>,
    /// The protocol's own fields of the header.
    pub extension: Extension,
}

/// Encodes `run` and streams the buffer to `out` in pieces, because the page's WebAssembly memory
/// cannot hold both a long trace and its whole buffer.
///
/// # Panics
///
/// Only if the header cannot be serialized, which does not happen with plain data.
pub fn encode(run: &Run, out: &mut impl Sink) {
    let mut columns = shared_columns(run.trace());
    columns.extend(crate::partitions::columns(run));
    columns.extend(run.columns());
    let (tables, size) = compute_layout(&columns);
    let header = serde_json::to_vec(&build_header(run, tables));
    write_buffer(&header.expect("a header is plain data"), &columns, size, out);
}

/// The columns that every run has, whatever its protocol.
fn shared_columns(trace: &Trace) -> Vec<NamedColumn<'_>> {
    let events = trace.events();
    let messages = trace.messages();
    let ticks = |ticks| Cells::from_tick_column(Borrowed(ticks), trace);
    let mut columns = vec![
        ("events", "time", ticks(&events.time)),
        ("events", "kind", Cells::U8(Borrowed(&events.kind))),
        ("events", "node", Cells::Nodes(Borrowed(&events.node))),
        ("events", "peer", Cells::Nodes(Borrowed(&events.peer))),
        ("events", "message", Cells::U32(Borrowed(&events.message))),
        ("events", "cause", Cells::U32(Borrowed(&events.cause))),
        ("events", "value", Cells::U8(Borrowed(&events.value))),
        ("events", "round", Cells::U16(Borrowed(&events.round))),
        ("messages", "from", Cells::Nodes(Borrowed(&messages.from))),
        ("messages", "to", Cells::Nodes(Borrowed(&messages.to))),
        ("messages", "value", Cells::U8(Borrowed(&messages.value))),
        ("messages", "held", Cells::U8(Borrowed(&messages.held))),
        ("messages", "round", Cells::U16(Borrowed(&messages.round))),
        ("messages", "phase", Cells::U8(Borrowed(&messages.phase))),
        ("messages", "queued", ticks(&messages.queued)),
        ("messages", "departed", ticks(&messages.departed)),
        ("messages", "arrived", ticks(&messages.arrived)),
        ("messages", "outcome", Cells::U8(Borrowed(&messages.outcome))),
        ("messages", "cause", Cells::U32(Borrowed(&messages.cause))),
        ("messages", "path", Cells::U32(Borrowed(&messages.path))),
        ("messages", "kind", Cells::U8(Borrowed(&trace.descriptions().kind))),
        ("hops", "node", Cells::U16(Borrowed(trace.hops()))),
    ];
    columns.extend(text_columns("fields", "fields_utf8", &trace.descriptions().fields));
    columns.extend(change_columns(trace.changes()));
    if trace.has_network_columns() {
        let details = &messages.details;
        columns.extend([
            ("events", "about", Cells::U32(Borrowed(&events.subject_id))),
            ("messages", "about", Cells::U32(Borrowed(&details.subject_id))),
            ("messages", "bytes", Cells::U32(Borrowed(&details.bytes))),
            ("messages", "handled", ticks(&details.handled)),
            ("messages", "contents", Cells::U32(Borrowed(&details.contents))),
            ("messages", "count", Cells::U16(Borrowed(&details.count))),
        ]);
    }
    let (signed, signers) = trace.signatures();
    columns.push(("signatures", "message", Cells::U32(Borrowed(signed))));
    columns.push(("signatures", "node", Cells::Nodes(Borrowed(signers))));
    columns
}

/// The columns of the table of state and timer changes. Their ticks are always f64, because a timer
/// may fire after the last event, whose tick decides the width of the other tick columns.
fn change_columns(changes: &Changes) -> Vec<NamedColumn<'_>> {
    let mut columns = vec![
        ("changes", "time", Cells::WideTicks(Borrowed(&changes.time))),
        ("changes", "node", Cells::Nodes(Borrowed(&changes.node))),
        ("changes", "kind", Cells::U8(Borrowed(&changes.kind))),
    ];
    columns.extend(text_columns("change_names", "change_names_utf8", &changes.name));
    columns.extend(text_columns("change_values", "change_values_utf8", &changes.value));
    columns
}

fn build_header(run: &Run, tables: BTreeMap<&'static str, Table>) -> Header {
    let scenario = run.scenario();
    let trace = run.trace();
    let regions = scenario.network.regions.as_ref();
    let judgement = run.judgement();
    let last_violation = judgement.violations().map(|violation| violation.tick).max();
    let broken = last_violation
        .or((scenario.family() == Family::Generals).then_some(trace.last_tick()))
        .map(|tick| broken_assumptions(scenario, trace, tick));
    let ProtocolHeader { rounds, turn_ticks, extension } =
        scenario.protocol.header(scenario, trace);
    Header {
        version: FORMAT_VERSION,
        scenario: scenario.canonical_text(),
        settings: scenario.values_by_key(),
        names: scenario.names.clone(),
        digest: trace.digest(),
        n: scenario.node_and_client_count(),
        algorithm: scenario.algorithm_name(),
        clients: scenario.client_count(),
        complete: scenario.graph == Graph::Complete,
        has_messages: trace.has_messages(),
        has_timed_faults: scenario.network.churn.is_some()
            || scenario.schedule.iter().any(ScheduleEntry::is_timed),
        family: scenario.family(),
        faulty: faulty_nodes(scenario, trace),
        byzantine: scenario.faulty.clone(),
        schedule: trace.fault_details().to_vec(),
        inputs: scenario.inputs.iter().map(|value| value.0).collect(),
        edges: graph_edges(scenario),
        ticks: trace.last_tick(),
        rounds: trace.tally().rounds.into(),
        round_spans: rounds,
        turn_ticks,
        properties: scenario.properties(),
        verdicts: judgement.events,
        broken_assumptions: broken.unwrap_or_default(),
        values: run.value_names(),
        scenario_values: scenario.values,
        kinds: &scenario.registry.event_names,
        outcomes: &OUTCOME_NAMES,
        message_kinds: trace.descriptions().kinds.clone(),
        fields_truncated: trace.descriptions().truncated,
        change_kinds: &CHANGE_NAMES,
        changes_truncated: trace.changes().truncated,
        regions: regions.map_or_default(|it| it.names.clone()),
        region_of: regions.map_or_default(|it| it.of.clone()),
        extension,
        tables,
    }
}

/// The nodes that count as faulty: those at the start, and those that the schedule made
/// faulty.
fn faulty_nodes(scenario: &Scenario, trace: &Trace) -> Vec<NodeId> {
    if scenario.schedule.is_empty() {
        return scenario.faulty.clone();
    }
    let mut made_faulty = Vec::new();
    for (&kind, &node) in trace.events().kind.iter().zip(&trace.events().node) {
        if [EventKind::CORRUPT, EventKind::RESTORE, EventKind::CRASH].iter().any(|&it| it.0 == kind)
        {
            made_faulty.push(node);
        } else if kind == EventKind::RESTART.0 {
            made_faulty
                .remove(made_faulty.iter().rposition(|&id| id == node).expect("it has crashed"));
        }
    }
    scenario.with_faulty(&made_faulty).faulty
}

/// The edges of the scenario's graph, or an empty list if the graph is complete.
fn graph_edges(scenario: &Scenario) -> Vec<(NodeId, NodeId)> {
    if scenario.graph == Graph::Complete {
        return Vec::new();
    }
    let neighbours = scenario.neighbours().into_iter().enumerate();
    let edges_to_higher_ids = |(one, list): (usize, Vec<NodeId>)| {
        let one = one as NodeId;
        list.into_iter().filter(move |&other| other > one).map(move |other| (one, other))
    };
    neighbours.flat_map(edges_to_higher_ids).collect()
}

/// The size in bytes of the pieces in which numeric columns are written to the sink.
const CHUNK_BYTES: usize = 1 << 16;

/// Receives a buffer piece by piece.
pub trait Sink {
    /// Reserves memory for all bytes that will come.
    fn reserve(&mut self, bytes: usize);
    /// Writes the next bytes.
    fn write(&mut self, bytes: &[u8]);
}

impl Sink for Vec<u8> {
    fn reserve(&mut self, bytes: usize) {
        self.reserve_exact(bytes);
    }

    fn write(&mut self, bytes: &[u8]) {
        self.extend_from_slice(bytes);
    }
}

/// The contents of one column. The variant determines the element type in the buffer.
pub enum Cells<'a> {
    /// Written as u8.
    U8(Cow<'a, [u8]>),
    /// Written as u16.
    U16(Cow<'a, [u16]>),
    /// Ids of nodes, written as u16. The ids of every scenario fit into 16 bits.
    Nodes(Cow<'a, [NodeId]>),
    /// Written as u32.
    U32(Cow<'a, [u32]>),
    /// Written as i32.
    I32(Cow<'a, [i32]>),
    /// Ticks, written as u32.
    Ticks(Cow<'a, Ticks>),
    /// Ticks, written as f64.
    WideTicks(Cow<'a, Ticks>),
}

impl<'a> Cells<'a> {
    /// Wraps a column of ticks, which is written as u32, or as f64 if `trace` is too long for 32
    /// bits.
    fn from_tick_column(ticks: Cow<'a, Ticks>, trace: &Trace) -> Self {
        if trace.last_tick() < Tick::from(NONE) {
            Self::Ticks(ticks)
        } else {
            Self::WideTicks(ticks)
        }
    }

    /// Builds a column of ticks. Ticks after the last event are clamped to it, because the page
    /// cannot play beyond that.
    pub fn from_ticks(ticks: impl IntoIterator<Item = Tick>, trace: &Trace) -> Self {
        let mut column = Ticks::default();
        for tick in ticks {
            column.push(tick.min(trace.last_tick()));
        }
        Self::from_tick_column(Cow::Owned(column), trace)
    }

    fn length(&self) -> usize {
        match self {
            Self::U8(values) => values.len(),
            Self::U16(values) => values.len(),
            Self::Nodes(values) | Self::U32(values) => values.len(),
            Self::I32(values) => values.len(),
            Self::Ticks(values) | Self::WideTicks(values) => values.len(),
        }
    }

    /// The name of the element type, and its size in bytes.
    fn element_type(&self) -> (&'static str, usize) {
        match self {
            Self::U8(_) => ("u8", 1),
            Self::U16(_) | Self::Nodes(_) => ("u16", 2),
            Self::U32(_) | Self::Ticks(_) => ("u32", 4),
            Self::I32(_) => ("i32", 4),
            Self::WideTicks(_) => ("f64", 8),
        }
    }

    fn write(&self, out: &mut impl Sink) {
        match self {
            Self::U8(values) => out.write(values),
            Self::U16(values) => write_numbers(out, values.iter(), |&value| value.to_le_bytes()),
            Self::Nodes(values) => {
                write_numbers(out, values.iter(), |&value| (value as u16).to_le_bytes());
            }
            Self::U32(values) => write_numbers(out, values.iter(), |&value| value.to_le_bytes()),
            Self::I32(values) => write_numbers(out, values.iter(), |&value| value.to_le_bytes()),
            Self::Ticks(values) => {
                write_numbers(out, values.iter(), |value| (value as u32).to_le_bytes());
            }
            Self::WideTicks(values) => {
                write_numbers(out, values.iter(), |value| (value as f64).to_le_bytes());
            }
        }
    }
}

/// Writes numbers in pieces, so that no column is in memory twice.
fn write_numbers<T, const N: usize>(
    out: &mut impl Sink,
    values: impl Iterator<Item = T>,
    bytes: impl Fn(T) -> [u8; N],
) {
    let mut chunk = Vec::with_capacity(CHUNK_BYTES);
    for value in values {
        chunk.extend(bytes(value));
        if chunk.len() + N > CHUNK_BYTES {
            out.write(&chunk);
            chunk.clear();
        }
    }
    out.write(&chunk);
}

/// A column of the buffer, as `(table name, column name, contents)`.
pub type NamedColumn<'a> = (&'static str, &'static str, Cells<'a>);

/// Builds the contents of a column by applying `cell` to each row.
pub fn collect_column<Row, T: Clone>(rows: &[Row], cell: impl Fn(&Row) -> T) -> Cow<'static, [T]> {
    rows.iter().map(cell).collect()
}

/// Encodes a column of strings as two tables: `table` with each string's start and end offset, and
/// `utf8` with the bytes of all strings.
fn text_columns<'a>(
    table: &'static str,
    utf8: &'static str,
    texts: &'a Texts,
) -> [NamedColumn<'a>; 3] {
    [
        (table, "start", Cells::U32(Borrowed(&texts.start))),
        (table, "end", Cells::U32(Borrowed(&texts.end))),
        (utf8, "byte", Cells::U8(Borrowed(texts.joined.as_bytes()))),
    ]
}

/// Computes the offset of each column in the buffer, and the total size of the columns in bytes.
fn compute_layout(columns: &[NamedColumn]) -> (BTreeMap<&'static str, Table>, usize) {
    let mut tables: BTreeMap<&'static str, Table> = BTreeMap::new();
    let mut offset = 0_usize;
    for (table, name, cells) in columns {
        offset = offset.next_multiple_of(ALIGNMENT);
        let (width, bytes) = cells.element_type();
        let table = tables.entry(*table).or_default();
        table.length = cells.length();
        table.columns.insert(name, Column { width, offset });
        offset += cells.length() * bytes;
    }
    (tables, offset)
}

fn write_buffer(header: &[u8], columns: &[NamedColumn], size: usize, out: &mut impl Sink) {
    let head = MAGIC.len() + size_of::<u32>() + header.len();
    let start = head.next_multiple_of(ALIGNMENT);
    out.reserve(start + size);
    out.write(MAGIC);
    out.write(&(header.len() as u32).to_le_bytes());
    out.write(header);
    let mut written = head;
    for (_, _, cells) in columns {
        let padding = written.next_multiple_of(ALIGNMENT) - written;
        out.write(&[0; ALIGNMENT][..padding]);
        cells.write(out);
        written += padding + cells.length() * cells.element_type().1;
    }
}
