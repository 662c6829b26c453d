//! The trace: one row for each event of a run, with the row that caused it.
//!
//! It is the only record of a run. Verdicts, answers and all pictures are read from it. If only
//! sums are asked for, it keeps the digest, the sums, and the messages that are on their way.

mod changes;
mod columns;
mod descriptions;
mod digest;
pub mod encode;
mod interventions;
mod rounds;
mod row_kinds;
mod ticks;
mod totals;
mod verdicts;
mod write;

pub use changes::{CHANGE_NAMES, Changes};
pub(crate) use changes::{Change, Owner};
pub use columns::{MessageDetails, Messages, Rows, Texts};
pub use descriptions::Descriptions;
pub use interventions::InterventionDetail;
pub use rounds::RoundSpan;
pub use row_kinds::{Missed, OUTCOME_NAMES, Outcome, ROW_KIND_NAMES, RowKind};
pub use ticks::Ticks;
pub use totals::Tally;
pub(crate) use verdicts::VerdictLog;
pub use verdicts::{Status, VerdictEvent};
use write::Event;
pub(crate) use write::Sent;

use crate::simulation::ledger::{Block, Item};
use crate::simulation::path::Path;
use crate::terms::{NodeId, SubjectId, Tick, Value};
use digest::Digest;
use std::rc::Rc;

/// Stands for no value in a column of numbers.
pub const NONE: u32 = u32::MAX;
/// Stands for no value in a column of bytes.
pub const NO_VALUE: u8 = u8::MAX;

/// How much of a run is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Record {
    /// Every row and every message, and all that only describes the run to a reader.
    Everything,
    /// Every row and every message.
    Rows,
    /// The digest and the sums.
    Sums,
    /// The sums. This is the fastest, for sweeps.
    SumsOnly,
}

/// The record of a run.
#[derive(Debug)]
pub struct Trace {
    record: Record,
    /// How many rows there are, and the tick of the last one.
    length: u32,
    ticks: Tick,
    interventions: Vec<InterventionDetail>,
    /// How many messages were sent, and how many with those that were withheld.
    sent: u32,
    numbered: u32,
    /// The sums of each instance, and the instance to which the next rows belong.
    tallies: Vec<Tally>,
    at: usize,
    /// What the rows of this instance are about, or [`NONE`].
    subject_id: u32,
    /// Whether there are details of messages, payments and blocks.
    network_columns: bool,
    /// The paths of all messages, one after another. A path equal to the one before it is not
    /// written again.
    hops: Vec<u16>,
    last_path: usize,
    rows: Rows,
    messages: Messages,
    /// The rows in which a node noticed silence, and the path whose report is missing.
    silences: Vec<(u32, Path)>,
    /// The payments in messages that can contain several, one message after another.
    contents: Vec<(SubjectId, Value)>,
    /// The messages that are signed, and who signed them, in the order of signing.
    signatures: (Vec<u32>, Vec<NodeId>),
    descriptions: Descriptions,
    changes: Changes,
    items: Vec<Item>,
    blocks: Vec<(Tick, Rc<Block>)>,
    /// When the nodes were told that each round is over.
    announced_ends: Vec<Tick>,
    digest: Digest,
}

impl Trace {
    /// An empty trace.
    pub fn new(record: Record, nodes: u32) -> Self {
        Self {
            record,
            length: 0,
            ticks: 0,
            interventions: Vec::new(),
            sent: 0,
            numbered: 0,
            tallies: vec![Tally::new(nodes)],
            at: 0,
            subject_id: NONE,
            network_columns: false,
            hops: Vec::new(),
            last_path: 0,
            rows: Rows::default(),
            messages: Messages::default(),
            silences: Vec::new(),
            contents: Vec::new(),
            signatures: Default::default(),
            descriptions: Descriptions::default(),
            changes: Changes::default(),
            items: Vec::new(),
            blocks: Vec::new(),
            announced_ends: Vec::new(),
            digest: Digest::new(),
        }
    }

    /// The same, with details of messages, payments and blocks.
    pub(crate) fn with_network_columns(mut self) -> Self {
        self.network_columns = true;
        self
    }

    /// The next rows belong to this instance. They are about `subject_id`, unless a row has its
    /// own.
    pub(crate) fn enter(&mut self, instance: usize, subject_id: u32) {
        while self.tallies.len() <= instance {
            let nodes = self.tallies[0].decided.len() as u32;
            self.tallies.push(Tally::new(nodes));
        }
        self.at = instance;
        self.subject_id = subject_id;
    }

    /// The same, with memory for this many messages. Without that, a table that doubles its size
    /// would for a moment need three times as much.
    pub(crate) fn with_room(mut self, messages: usize) -> Self {
        if self.keeps_all() {
            self.rows.reserve(3 * messages + self.tallies[0].decided.len());
            self.messages.reserve(messages);
        }
        self
    }

    /// The rows so far.
    pub fn rows(&self) -> &Rows {
        &self.rows
    }

    /// The kind and the index of each row that has one of these kinds.
    pub(crate) fn rows_of(&self, kinds: &[RowKind]) -> impl Iterator<Item = (RowKind, usize)> {
        let wanted = |number: u8| kinds.iter().copied().find(|&kind| kind as u8 == number);
        self.rows.kind.iter().enumerate().filter_map(move |(row, &kind)| Some((wanted(kind)?, row)))
    }

    /// The messages so far.
    pub fn messages(&self) -> &Messages {
        &self.messages
    }

    /// The rows in which a node noticed silence, and the path whose report is missing.
    pub fn silences(&self) -> &[(u32, Path)] {
        &self.silences
    }

    /// The paths of all messages, one after another.
    pub fn hops(&self) -> &[u16] {
        &self.hops
    }

    /// The path of a message.
    pub fn path(&self, message: u32) -> &[u16] {
        let place = message as usize;
        let start = self.messages.path[place] as usize;
        &self.hops[start..start + usize::from(self.messages.round[place])]
    }

    /// The sums so far, of the first instance if there are several.
    pub fn tally(&self) -> &Tally {
        &self.tallies[0]
    }

    /// The sums so far, one for each instance.
    pub fn tallies(&self) -> &[Tally] {
        &self.tallies
    }

    /// How many messages were sent, of all instances.
    pub fn sent(&self) -> u32 {
        self.sent
    }

    /// The payments in messages that can contain several, one message after another.
    pub fn contents(&self) -> &[(SubjectId, Value)] {
        &self.contents
    }

    /// The messages that are signed, and who signed them, in the order of signing.
    pub fn signatures(&self) -> (&[u32], &[NodeId]) {
        (&self.signatures.0, &self.signatures.1)
    }

    /// The payments that clients made.
    pub fn items(&self) -> &[Item] {
        &self.items
    }

    /// The blocks that were made, and when.
    pub fn blocks(&self) -> &[(Tick, Rc<Block>)] {
        &self.blocks
    }

    /// How many messages there are, including those that were withheld.
    pub(crate) fn numbered(&self) -> u32 {
        self.numbered
    }

    /// Whether every row and message is kept.
    pub(crate) fn keeps_all(&self) -> bool {
        matches!(self.record, Record::Everything | Record::Rows)
    }

    /// Whether it also keeps what only describes the run to a reader.
    pub(crate) fn observes(&self) -> bool {
        self.record == Record::Everything
    }

    /// Whether there are details of messages, payments and blocks.
    pub fn has_network_columns(&self) -> bool {
        self.network_columns
    }

    /// How many rows there are.
    pub fn length(&self) -> u32 {
        self.length
    }

    /// The tick of the last event.
    pub fn ticks(&self) -> Tick {
        self.ticks
    }

    /// The digest of all rows so far, as sixteen hexadecimal digits.
    pub fn digest(&self) -> String {
        self.digest.text()
    }
}
