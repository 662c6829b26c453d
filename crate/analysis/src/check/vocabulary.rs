//! Messages that a program sends in runs without faults. A liar knows the program, so it can also
//! send what honest nodes would send only with other inputs.

use bivouac_interpreter::Data;
use bivouac_protocols::program::Content;
use bivouac_protocols::protocol::scenario::SourceFactory;
use bivouac_sim::engine::{FaultSource, Outgoing, Twin};
use bivouac_sim::schedule::ScheduleEntry;
use bivouac_sim::{NodeId, Tick};
use std::sync::{Arc, Mutex};

/// How many new messages are taken from one run.
const NEW_MAX: usize = 8;
const NO_PANIC: &str = "no code panics while it holds the lock";

/// The different messages of some runs, in the order in which they were first sent.
#[derive(Clone, Debug, Default)]
pub(super) struct Vocabulary(Arc<Mutex<Vec<Content>>>);

/// A source that causes no fault.
#[derive(Debug)]
struct Listener {
    vocabulary: Vocabulary,
    left: usize,
}

impl Vocabulary {
    /// A source that adds the messages of its run.
    pub(super) fn listener(&self) -> SourceFactory {
        let shared = self.clone();
        let listener = move || Listener { vocabulary: shared.clone(), left: NEW_MAX };
        SourceFactory(Arc::new(move || Box::new(listener())))
    }

    pub(super) fn messages(&self) -> Vec<Content> {
        self.0.lock().expect(NO_PANIC).clone()
    }
}

impl FaultSource for Listener {
    fn on_send(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        let mut known = self.vocabulary.0.lock().expect(NO_PANIC);
        let is_signed = |data: &Data| data.any(&|part| matches!(part, Data::Record(..)));
        // The signatures of one run are forgeries in another.
        if self.left > 0
            && let Some(content) = Content::of(message.message)
            && content.signers.is_empty()
            && !content.fields.iter().any(|(_, data)| is_signed(data))
            && !known.contains(&content)
        {
            known.push(content);
            self.left -= 1;
        }
        Vec::new()
    }

    fn twins(&mut self) -> Vec<Twin> {
        Vec::new()
    }

    fn on_twin_send(&mut self, _: &Outgoing) -> Vec<ScheduleEntry> {
        Vec::new()
    }

    fn on_decide(&mut self, _: Tick, _: NodeId) {}

    fn on_handler(&mut self, _: Tick, _: NodeId) -> Vec<ScheduleEntry> {
        Vec::new()
    }
}
