//! The trace as one buffer: a JSON header that names the columns, then the columns.
//!
//! The buffer begins with the eight bytes `BIVOUAC1`, the length of the header as a little-endian
//! u32, and the header. The columns start at the next multiple of eight. Their offsets count from
//! there and are multiples of eight, too. A number whose bits are all 1 stands for no value. Ticks
//! are u32, or f64 (exact up to 2^53) if the run is too long for that.

mod payments;

use crate::EVENT_NAMES;
use crate::payments::PaymentTerms;
use crate::program::{self, Handlers};
use crate::protocol::monitor::{PropertyInfo, VerdictEvent};
use crate::protocol::run::Run;
use crate::protocol::{Family, Scenario};
use bivouac_scenario::ValueName;
use bivouac_sim::fields::MessageKind;
use bivouac_sim::network::topology::Graph;
use bivouac_sim::trace::{
    CHANGE_NAMES, Changes, EventKind, NONE, OUTCOME_NAMES, RoundSpan, Texts, Ticks, Trace,
};
use bivouac_sim::{NodeId, Tick};
use payments::PaymentColumns;
use serde::Serialize;
use std::collections::BTreeMap;

/// The version of this format.
pub const VERSION: u32 = 2;
const MAGIC: &[u8; 8] = b"BIVOUAC1";

/// The header of the buffer.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Header {
    /// The version of the format.
    pub version: u32,
    /// The canonical text of the scenario.
    pub scenario: String,
    /// The value of every key that has one, as in the text, with the defaults filled in.
    #[cfg_attr(feature = "types", ts(as = "std::collections::BTreeMap<&'static str, String>"))]
    pub settings: BTreeMap<&'static str, String>,
    /// The names that the scenario gives to the first nodes.
    pub names: Vec<String>,
    /// The digest of the run, sixteen hexadecimal digits.
    pub digest: String,
    /// How many nodes.
    pub n: u32,
    /// The algorithm's name.
    pub algorithm: &'static str,
    /// The algorithm's family.
    pub family: Family,
    /// The optional handlers of the nodes' program, if they run one.
    pub program: Option<Handlers>,
    /// Whether everybody can reach everybody.
    pub complete: bool,
    /// Whether the messages are recorded. A large vote among neighbours has only its values.
    pub has_messages: bool,
    /// How many of the nodes are clients. They have the last ids.
    pub clients: u32,
    /// The ids of the nodes that count as faulty, ascending: those that are Byzantine at any time,
    /// and those that are crashed at the end.
    pub faulty: Vec<NodeId>,
    /// The Byzantine nodes at the start.
    pub byzantine: Vec<NodeId>,
    /// Details of the events of the fault schedule.
    pub schedule: Vec<bivouac_sim::trace::FaultDetail>,
    /// What each node holds at the start, by number; empty among generals.
    pub inputs: Vec<u8>,
    /// The pairs of nodes that can reach each other; empty where all can.
    pub edges: Vec<(NodeId, NodeId)>,
    /// The tick of the last event.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub ticks: Tick,
    /// How many rounds of messages.
    pub rounds: u32,
    /// The period of each round; empty if the run has no rounds.
    pub round_spans: Vec<RoundSpan>,
    /// The properties of the run.
    pub properties: Vec<PropertyInfo>,
    /// Each change of a verdict, by time.
    pub verdicts: Vec<VerdictEvent>,
    /// The names of the values, by number: letters, or literals of Python.
    pub values: Vec<ValueName>,
    /// How many of them the scenario has. A program computed the others.
    pub scenario_values: u8,
    /// The names of the kinds of event, by number.
    pub kinds: &'static [&'static str],
    /// The names of the outcomes of a message, by number.
    pub outcomes: &'static [&'static str],
    /// The kinds of message, by number.
    pub message_kinds: Vec<MessageKind>,
    /// The first message whose fields were not recorded, if the run has too many.
    pub fields_truncated: Option<u32>,
    /// The names of the kinds of change, by number.
    pub change_kinds: &'static [&'static str],
    /// The tick from which states and timers were not recorded, if the run has too many.
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub changes_truncated: Option<Tick>,
    /// The names of the regions; empty if all nodes are equally far apart.
    pub regions: Vec<String>,
    /// The region of each node; empty if there are none.
    pub region_of: Vec<u8>,
    /// The terms of payments, in gossip and in a lottery.
    pub payments: Option<PaymentTerms>,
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
    /// The width of its numbers: `u8`, `u16`, `u32` or `f64`.
    #[serde(rename = "type")]
    pub width: &'static str,
    /// Where it starts, in bytes from the start of the data.
    pub offset: usize,
}

/// Writes a run to a sink, piece by piece. The page does not have enough memory for a long trace
/// and its whole buffer.
///
/// # Panics
/// Never: a header is plain data.
pub fn encode(run: &Run, out: &mut impl Sink) {
    let (scenario, trace) = (run.scenario(), run.trace());
    let wide = trace.ticks() >= Tick::from(NONE);
    let (events, messages) = (trace.events(), trace.messages());
    let payments = PaymentColumns::of(scenario, trace);
    let mut columns = vec![
        ("events", "time", Data::Ticks(&events.time, wide)),
        ("events", "kind", Data::Bytes(&events.kind)),
        ("events", "node", Data::Nodes(&events.node)),
        ("events", "peer", Data::Nodes(&events.peer)),
        ("events", "message", Data::Numbers(&events.message)),
        ("events", "cause", Data::Numbers(&events.cause)),
        ("events", "value", Data::Bytes(&events.value)),
        ("events", "round", Data::Shorts(&events.round)),
        ("messages", "from", Data::Nodes(&messages.from)),
        ("messages", "to", Data::Nodes(&messages.to)),
        ("messages", "value", Data::Bytes(&messages.value)),
        ("messages", "held", Data::Bytes(&messages.held)),
        ("messages", "round", Data::Shorts(&messages.round)),
        ("messages", "phase", Data::Bytes(&messages.phase)),
        ("messages", "queued", Data::Ticks(&messages.queued, wide)),
        ("messages", "departed", Data::Ticks(&messages.departed, wide)),
        ("messages", "arrived", Data::Ticks(&messages.arrived, wide)),
        ("messages", "outcome", Data::Bytes(&messages.outcome)),
        ("messages", "cause", Data::Numbers(&messages.cause)),
        ("messages", "path", Data::Numbers(&messages.path)),
        ("messages", "kind", Data::Bytes(&trace.descriptions().kind)),
        ("hops", "node", Data::Shorts(trace.hops())),
    ];
    columns.extend(texts("fields", "fields_utf8", &trace.descriptions().fields));
    columns.extend(changes(trace.changes()));
    if trace.has_network_columns() {
        columns.extend(payments.columns(trace, wide));
    }
    let (signed, signers) = trace.signatures();
    if !signed.is_empty() {
        columns.push(("signatures", "message", Data::Numbers(signed)));
        columns.push(("signatures", "node", Data::Nodes(signers)));
    }
    let (tables, size) = layout(&columns);
    let header = serde_json::to_vec(&header(run, tables));
    join(&header.expect("a header is plain data"), &columns, size, out);
}

/// The columns of the changes. Their ticks are always wide: timers may fire after the last event.
fn changes(changes: &Changes) -> Vec<Named<'_>> {
    let mut columns = vec![
        ("changes", "time", Data::Ticks(&changes.time, true)),
        ("changes", "node", Data::Nodes(&changes.node)),
        ("changes", "kind", Data::Bytes(&changes.kind)),
    ];
    columns.extend(texts("change_names", "change_names_utf8", &changes.name));
    columns.extend(texts("change_values", "change_values_utf8", &changes.value));
    columns
}

fn header(run: &Run, tables: BTreeMap<&'static str, Table>) -> Header {
    let (scenario, trace) = (run.scenario(), run.trace());
    let regions = scenario.network.regions.as_ref();
    Header {
        version: VERSION,
        scenario: scenario.text(),
        settings: scenario.values_by_key(),
        names: scenario.names.clone(),
        digest: trace.digest(),
        n: scenario.nodes(),
        algorithm: scenario.algorithm_name(),
        clients: scenario.clients(),
        program: program::handlers(scenario),
        complete: scenario.graph == Graph::Complete,
        has_messages: trace.has_messages(),
        family: scenario.family(),
        faulty: faulty(scenario, trace),
        byzantine: scenario.faulty.clone(),
        schedule: trace.details().to_vec(),
        inputs: scenario.inputs.iter().map(|value| value.0).collect(),
        edges: edges(scenario),
        ticks: trace.ticks(),
        rounds: trace.tally().rounds.into(),
        round_spans: run.rounds(),
        properties: scenario.properties(),
        verdicts: run.judgement().events,
        values: run.value_names(),
        scenario_values: scenario.values,
        kinds: &EVENT_NAMES,
        outcomes: &OUTCOME_NAMES,
        message_kinds: trace.descriptions().kinds.clone(),
        fields_truncated: trace.descriptions().truncated,
        change_kinds: &CHANGE_NAMES,
        changes_truncated: trace.changes().truncated,
        regions: regions.map(|it| it.names.clone()).unwrap_or_default(),
        region_of: regions.map(|it| it.of.clone()).unwrap_or_default(),
        payments: crate::payments::terms(scenario),
        tables,
    }
}

/// The nodes that count as faulty: those at the start, and those that the schedule made
/// faulty.
fn faulty(scenario: &Scenario, trace: &Trace) -> Vec<NodeId> {
    if scenario.schedule.is_empty() {
        return scenario.faulty.clone();
    }
    let mut more = Vec::new();
    for (&kind, &node) in trace.events().kind.iter().zip(&trace.events().node) {
        if [EventKind::CORRUPT, EventKind::RESTORE, EventKind::CRASH].iter().any(|&it| it.0 == kind)
        {
            more.push(node);
        } else if kind == EventKind::RESTART.0 {
            more.remove(more.iter().rposition(|&id| id == node).expect("it has crashed"));
        }
    }
    scenario.with_faulty(&more).faulty
}

/// The edges of a graph in which not everybody reaches everybody.
fn edges(scenario: &Scenario) -> Vec<(NodeId, NodeId)> {
    if scenario.graph == Graph::Complete {
        return Vec::new();
    }
    let neighbours = scenario.neighbours().into_iter().enumerate();
    let upward = |(one, list): (usize, Vec<NodeId>)| {
        let one = one as NodeId;
        list.into_iter().filter(move |&two| two > one).map(move |two| (one, two))
    };
    neighbours.flat_map(upward).collect()
}

/// The most bytes that are written at a time.
const PIECE: usize = 1 << 16;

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

/// A column's numbers, and how wide each is written.
pub(super) enum Data<'a> {
    Bytes(&'a [u8]),
    Shorts(&'a [u16]),
    /// Ids of nodes, in 16 bits. No scenario has more nodes.
    Nodes(&'a [NodeId]),
    Numbers(&'a [u32]),
    /// Numbers that may be negative.
    Signed(&'a [i32]),
    /// Ticks, in 32 bits unless the run is too long for them.
    Ticks(&'a Ticks, bool),
}

impl Data<'_> {
    fn length(&self) -> usize {
        match self {
            Self::Bytes(values) => values.len(),
            Self::Shorts(values) => values.len(),
            Self::Nodes(values) | Self::Numbers(values) => values.len(),
            Self::Signed(values) => values.len(),
            Self::Ticks(values, _) => values.len(),
        }
    }

    /// The name of the width, and how many bytes that is.
    fn width(&self) -> (&'static str, usize) {
        match self {
            Self::Bytes(_) => ("u8", 1),
            Self::Shorts(_) | Self::Nodes(_) => ("u16", 2),
            Self::Numbers(_) | Self::Ticks(_, false) => ("u32", 4),
            Self::Signed(_) => ("i32", 4),
            Self::Ticks(_, true) => ("f64", 8),
        }
    }

    fn write(&self, out: &mut impl Sink) {
        match self {
            Self::Bytes(values) => out.write(values),
            Self::Shorts(values) => numbers(out, values.iter(), |&value| value.to_le_bytes()),
            Self::Nodes(values) => {
                numbers(out, values.iter(), |&value| (value as u16).to_le_bytes());
            }
            Self::Numbers(values) => numbers(out, values.iter(), |&value| value.to_le_bytes()),
            Self::Signed(values) => numbers(out, values.iter(), |&value| value.to_le_bytes()),
            Self::Ticks(values, false) => {
                numbers(out, values.iter(), |value| (value as u32).to_le_bytes());
            }
            Self::Ticks(values, true) => {
                numbers(out, values.iter(), |value| (value as f64).to_le_bytes());
            }
        }
    }
}

/// Writes numbers in pieces, so that no column is in memory twice.
fn numbers<T, const N: usize>(
    out: &mut impl Sink,
    values: impl Iterator<Item = T>,
    bytes: impl Fn(T) -> [u8; N],
) {
    let mut piece = Vec::with_capacity(PIECE);
    for value in values {
        piece.extend(bytes(value));
        if piece.len() + N > PIECE {
            out.write(&piece);
            piece.clear();
        }
    }
    out.write(&piece);
}

/// A column by table and name.
pub(super) type Named<'a> = (&'static str, &'static str, Data<'a>);

/// A column of texts as two tables: where each text starts and ends, and the bytes of all.
pub(super) fn texts<'a>(table: &'static str, utf8: &'static str, of: &'a Texts) -> [Named<'a>; 3] {
    [
        (table, "start", Data::Numbers(&of.start)),
        (table, "end", Data::Numbers(&of.end)),
        (utf8, "byte", Data::Bytes(of.joined.as_bytes())),
    ]
}

/// The place of each column, and the size of all columns in bytes.
pub(super) fn layout(columns: &[Named]) -> (BTreeMap<&'static str, Table>, usize) {
    let mut tables: BTreeMap<&'static str, Table> = BTreeMap::new();
    let mut offset = 0_usize;
    for (table, name, data) in columns {
        offset = offset.next_multiple_of(8);
        let (width, bytes) = data.width();
        let table = tables.entry(*table).or_default();
        table.length = data.length();
        table.columns.insert(name, Column { width, offset });
        offset += data.length() * bytes;
    }
    (tables, offset)
}

pub(super) fn join(header: &[u8], columns: &[Named], size: usize, out: &mut impl Sink) {
    let head = MAGIC.len() + 4 + header.len();
    let start = head.next_multiple_of(8);
    out.reserve(start + size);
    out.write(MAGIC);
    out.write(&(header.len() as u32).to_le_bytes());
    out.write(header);
    let mut written = head;
    for (_, _, data) in columns {
        let padding = written.next_multiple_of(8) - written;
        out.write(&[0; 8][..padding]);
        data.write(out);
        written += padding + data.length() * data.width().1;
    }
}
