//! Collects the messages that a program sends in runs without faults. A Byzantine node knows the
//! program, so it can also send messages that honest nodes would only send with other inputs.

use bivouac_interpreter::Data;
use bivouac_programs::MessageContent;
use bivouac_protocol::scenario::FaultSourceFactory;
use bivouac_sim::engine::{FaultSource, Outgoing};
use bivouac_sim::schedule::ScheduleEntry;
use std::sync::{Arc, Mutex};

/// How many new messages are taken from one run.
const NEW_MAX: usize = 8;
const NO_PANIC: &str = "no code panics while it holds the lock";

/// The distinct messages of some runs, in the order in which they were first sent. It implements
/// [`FaultSource`] only to listen, and causes no faults.
#[derive(Clone, Debug, Default)]
pub(crate) struct Vocabulary {
    known: Arc<Mutex<Vec<MessageContent>>>,
    /// The number of messages that this clone has added to the shared list.
    added: usize,
}

impl Vocabulary {
    /// Creates a fault source that causes no faults, and only adds the messages of its run to this
    /// shared collection.
    pub(crate) fn recording_fault_source(&self) -> FaultSourceFactory {
        let shared = self.clone();
        FaultSourceFactory(Arc::new(move || Box::new(shared.clone())))
    }

    pub(crate) fn messages(&self) -> Vec<MessageContent> {
        self.known.lock().expect(NO_PANIC).clone()
    }
}

impl FaultSource for Vocabulary {
    fn on_send(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        let mut known = self.known.lock().expect(NO_PANIC);
        let is_signed = |data: &Data| data.any(&|part| matches!(part, Data::Record(..)));
        // Skip signed messages, because signatures from one run would be forgeries in another.
        if self.added < NEW_MAX
            && let Some(content) = MessageContent::of(message.message)
            && content.signers.is_empty()
            && !content.fields.iter().any(|(_, data)| is_signed(data))
            && !known.contains(&content)
        {
            known.push(content);
            self.added += 1;
        }
        Vec::new()
    }
}
