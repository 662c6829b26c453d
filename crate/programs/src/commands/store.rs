//! The key-value store of `problem=store`: the operations that its clients draw, and what their
//! results must be. Linearizability is local (Herlihy, Wing 1990), so each key is judged by itself.

use crate::commands::history::Command;
use crate::commands::linearizability::{self, Linearizability, Specification};
use bivouac_interpreter::Data;
use bivouac_scenario::choice;
use bivouac_sim::rng::{Draws, below};

choice! {
    /// What an operation does to its key.
    OperationKind {
        /// Returns the key's text, or `None` before the first write.
        Get = "get",
        /// Replaces the key's text.
        Put = "put",
        /// Appends to the key's text.
        Append = "append",
    }
}

/// The keys of the key-value store that clients draw from. `x` is listed three times, because most
/// bugs need several operations on the same key.
const KEYS: [&str; 4] = ["x", "x", "x", "y"];
/// The number of random letters from a to z in a written text.
const VALUE_LETTERS: usize = 3;
const ALPHABET: u64 = 26;

/// A random operation of one of `kinds`, such as `('put', 'x', 'kqz')`. If reads are allowed, about
/// half of all operations are reads, because only they show a mistake.
pub(crate) fn draw_operation(kinds: &[OperationKind], draws: &mut Draws) -> Data {
    let mut index = |length: usize| below(length as u64, draws.next_u64()) as usize;
    let writes: Vec<_> = kinds.iter().filter(|&&kind| kind != OperationKind::Get).collect();
    let reads = kinds.contains(&OperationKind::Get) && (writes.is_empty() || index(2) == 0);
    let kind = if reads { OperationKind::Get } else { *writes[index(writes.len())] };
    let mut items =
        vec![OperationKind::NAMES[kind as usize].into(), KEYS[index(KEYS.len())].into()];
    if !reads {
        let letter = |_| char::from(b'a' + index(ALPHABET as usize) as u8);
        items.push(Data::Text((0..VALUE_LETTERS).map(letter).collect()));
    }
    Data::Tuple(items)
}

/// A client's command to the key-value store, with its result.
#[derive(Clone, Copy)]
struct StoreCall<'a> {
    kind: OperationKind,
    key: &'a str,
    /// The text that the command writes. Empty for a read.
    value: &'a str,
    result: &'a Data,
}

impl<'a> StoreCall<'a> {
    fn of(command: &'a Command) -> Self {
        let text = |index: usize| match &command.operation {
            Data::Tuple(items) if let Some(Data::Text(text)) = items.get(index) => text.as_str(),
            _ => "",
        };
        let kind = OperationKind::from_name(text(0));
        Self { kind, key: text(1), value: text(2), result: &command.result }
    }

    /// The text that this call read, if it is a read that returned a text.
    fn read_text(&self) -> Option<&'a str> {
        match self.result {
            Data::Text(text) if self.kind == OperationKind::Get => Some(text),
            _ => None,
        }
    }
}

/// The state of one key in the linearizability search.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Content<'a> {
    Unwritten,
    /// The key holds this text, which is a prefix of what some read in the history returned.
    Text(&'a str),
    /// The key holds a text that no read in the history returned, even as a prefix. The search need
    /// not tell such texts apart, so they are one state.
    Unread,
}

/// The calls on one key.
struct Register<'a>(Vec<StoreCall<'a>>);

impl<'a> Register<'a> {
    /// The state of the key after writing `front` followed by `back`.
    fn concatenate(&self, front: &str, back: &str) -> Content<'a> {
        let mut texts = self.0.iter().filter_map(StoreCall::read_text);
        let found = texts.find(|it| it.strip_prefix(front).is_some_and(|it| it.starts_with(back)));
        found.map_or(Content::Unread, |text| Content::Text(&text[..front.len() + back.len()]))
    }
}

impl<'a> Specification for Register<'a> {
    type State = Content<'a>;

    fn initial_state(&self) -> Content<'a> {
        Content::Unwritten
    }

    fn apply_call(
        &mut self,
        state: Content<'a>,
        index: usize,
        is_open: bool,
    ) -> Option<Content<'a>> {
        let call = self.0[index];
        let next = match (call.kind, state) {
            (OperationKind::Get, Content::Unwritten) if *call.result == Data::None => state,
            (OperationKind::Get, Content::Text(text)) if call.read_text() == Some(text) => state,
            (OperationKind::Get, _) => return None,
            (OperationKind::Put, _) | (_, Content::Unwritten) => self.concatenate("", call.value),
            (OperationKind::Append, Content::Text(text)) => self.concatenate(text, call.value),
            (OperationKind::Append, Content::Unread) => Content::Unread,
        };
        (!is_open || next != Content::Unread).then_some(next)
    }
}

/// Whether `command` is a read. Only the answer to a read can break linearizability, because a
/// write may return anything and may take effect last.
pub(crate) fn is_read(command: &Command) -> bool {
    StoreCall::of(command).kind == OperationKind::Get
}

/// Checks the linearizability of the commands in `history` that use the same key as the command at
/// `index`. A violation lists indices into `history`: the commands whose results no order explains,
/// and each write whose text appears last, or twice, in what one of them read.
pub fn judge_key(history: &[Command], index: usize) -> Linearizability {
    let call = |index: usize| StoreCall::of(&history[index]);
    let key = call(index).key;
    let indices: Vec<usize> = (0..history.len()).filter(|&it| call(it).key == key).collect();
    let intervals: Vec<_> = indices.iter().map(|&it| history[it].interval()).collect();
    let mut register = Register(indices.iter().map(|&it| call(it)).collect());
    let unexplained = match linearizability::judge(&mut register, &intervals) {
        Linearizability::Violated(unexplained) => unexplained,
        other => return other,
    };
    let calls = &register.0;
    let is_named = |&place: &usize| {
        let mut texts = unexplained.iter().filter_map(|&read| calls[read].read_text());
        let value = calls[place].value;
        let shows_it = |text: &str| text.ends_with(value) || text.matches(value).count() > 1;
        let is_write = calls[place].kind != OperationKind::Get;
        unexplained.contains(&place) || (is_write && texts.any(shows_it))
    };
    Linearizability::Violated((0..calls.len()).filter(is_named).map(|it| indices[it]).collect())
}
