//! The named fields of a message, and the memory that they take.

use bivouac_interpreter::{Budget, Data, Problem};
use std::rc::Rc;

/// About how much memory an event takes while it waits in the queue.
pub(crate) const QUEUED_BYTES: u64 = 96;
/// The name of the field that carries a message's value if that value has no index in the run's
/// `ValueTable`, as for most lists.
pub(crate) const VALUE_FIELD: &str = "value";
/// The built-in fields of a message that a program may not override. It may override `round` and
/// `phase`.
pub(crate) const OWN_FIELDS: [&str; 3] = ["sender", "value", "signers"];

/// The named fields that a program put into a message. All receivers of a broadcast share one copy,
/// which counts against the run's memory budget until the last of them has read it.
#[derive(Debug)]
pub(crate) struct MessageFields {
    pub(crate) named: Vec<(String, Data)>,
    pub(crate) budget: Budget,
    bytes: u64,
}

impl MessageFields {
    pub(crate) fn new(
        mut named: Vec<(String, Data)>,
        receivers: usize,
        budget: Budget,
    ) -> Result<Rc<Self>, Problem> {
        named.shrink_to_fit();
        let bytes = Data::bytes_of_fields(&named) + QUEUED_BYTES * (1 + receivers as u64);
        budget.allocate(bytes)?;
        Ok(Rc::new(Self { named, budget, bytes }))
    }
}

impl Drop for MessageFields {
    fn drop(&mut self) {
        self.budget.free(self.bytes);
    }
}

pub(crate) fn take_field(named: &mut Vec<(String, Data)>, name: &str) -> Option<Data> {
    named.iter().position(|(known, _)| known == name).map(|index| named.remove(index).1)
}
