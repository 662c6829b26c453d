//! Reads, checks and writes the fault schedule, the value of `do`. `docs/faults.md` has its forms.

use crate::allowed::Allowed;
use crate::param_types::{ParamType, ParamValue, id, number};
use crate::script::{self, Lie};
use crate::{Alphabet, ParamReader, labels};
use bivouac_interpreter::Arguments;
use bivouac_sim::schedule::{Action, MessageFault, MessageId, ScheduleEntry};
use bivouac_sim::{NO_PROPOSAL, NodeId, Tick, Value};

const KEY: &str = "do";
/// The most entries.
const ENTRIES_MAX: usize = 4_096;
/// The most characters in the parentheses of an entry.
pub const PAYLOAD_MAX: usize = 4_096;
/// The last tick, and the longest delay.
pub const TICKS_MAX: Tick = 1_000_000_000_000;

/// Each verb with the form of its entries.
const FORMS: [(&str, &str); 13] = [
    ("crash", "TICK-crash-NODE, crash-FROM-TO-COUNT, crash-FROM-TO-COUNT-NODE-NODE"),
    ("restart", "TICK-restart-NODE"),
    ("turn", "TICK-turn-NODE"),
    ("partition", "TICK-partition-NODE-NODE"),
    ("cut", "TICK-cut-NODE-NODE"),
    ("heal", "TICK-heal"),
    ("inject", "TICK-inject-ROUND-PHASE-FROM-TO-VALUE(term=3), TICK-inject-PATH-TO-VALUE"),
    ("fire", "TICK-fire-NODE, TICK-fire-NODE('name')"),
    ("request", "TICK-request-NODE('command')"),
    ("drop", "drop-FROM-TO-COUNT"),
    ("delay", "delay-FROM-TO-COUNT-TICKS"),
    ("duplicate", "duplicate-FROM-TO-COUNT-TICKS"),
    ("alter", "alter-FROM-TO-COUNT-VALUE, alter-FROM-TO-COUNT(term=3)"),
];

/// What the entries of a scenario may name.
pub struct Limits<'a> {
    /// The names of the values.
    pub alphabet: Alphabet,
    /// Whether a message may carry no proposal.
    pub proposals: bool,
    /// What would be allowed in place of a message that the protocol does not have.
    pub lie_error: &'a dyn Fn(&Lie) -> Option<Allowed>,
    /// How many nodes there are, without clients.
    pub n: u32,
    /// The same with clients.
    pub nodes: u32,
    /// How many values there are.
    pub values: u8,
}

impl ParamReader<'_> {
    /// The fault schedule, sorted. Its first bad entry becomes an error.
    pub fn schedule(&mut self, limits: &Limits) -> Vec<ScheduleEntry> {
        let Some(whole) = self.text(KEY) else { return Vec::new() };
        let alphabet = limits.alphabet;
        let mut all = Vec::new();
        for entry in entries(&whole) {
            let one = read(entry, alphabet).ok_or_else(|| form_of(entry));
            let allowed = match one.and_then(|one| limits.error(&one).map_or(Ok(one), Err)) {
                Ok(_) if all.len() == ENTRIES_MAX => Allowed::Entries { max: ENTRIES_MAX },
                Ok(one) => {
                    all.push(one);
                    continue;
                }
                Err(allowed) => allowed,
            };
            self.refuse_value(KEY, entry, allowed);
            return Vec::new();
        }
        all.sort_by_key(ScheduleEntry::order);
        let texts: Vec<String> = all.iter().map(|one| text(one, alphabet)).collect();
        self.settings.put(KEY, ParamValue::Text(texts.join(".")));
        all
    }
}

/// Splits a schedule at the dots that are outside parentheses.
fn entries(whole: &str) -> impl Iterator<Item = &str> {
    let (mut depth, mut quote, mut escaped) = (0, None, false);
    whole.split(move |c| {
        match (quote, c) {
            _ if escaped => escaped = false,
            (Some(_), '\\') => escaped = true,
            (Some(open), _) if open == c => quote = None,
            (None, '\'' | '"') => quote = Some(c),
            (None, '(') => depth += 1,
            (None, ')') => depth -= 1,
            _ => {}
        }
        c == '.' && depth == 0
    })
}

/// What would be allowed in place of an entry that cannot be read.
fn form_of(entry: &str) -> Allowed {
    let known = |word| FORMS.iter().find(|(verb, _)| *verb == word);
    let found = entry.split(['-', '(']).find_map(known);
    found.map_or(Allowed::Type(ParamType::Interventions), |&(_, form)| Allowed::Form { form })
}

fn read(entry: &str, alphabet: Alphabet) -> Option<ScheduleEntry> {
    let (head, arguments) = match entry.split_once('(') {
        Some((head, rest)) => (head, Arguments::parse(rest.strip_suffix(')')?)?),
        None => (entry, Arguments::default()),
    };
    labels::checked(&arguments.to_string(), PAYLOAD_MAX)?;
    let words: Vec<&str> = head.split('-').collect();
    if let Some(tick) = number(words[0], 0, TICKS_MAX) {
        return Some(ScheduleEntry::At(tick, action(&words[1..], &arguments, alphabet)?));
    }
    let [verb, from, to, count, rest @ ..] = words.as_slice() else { return None };
    let count = number(count, 1, u32::MAX.into())? as u32;
    let fault = match (*verb, rest, arguments.values.len(), arguments.named.len()) {
        ("crash", receivers, 0, 0) => MessageFault::Crash(ids(receivers)?),
        ("drop", [], 0, 0) => MessageFault::Drop,
        ("delay", [ticks], 0, 0) => MessageFault::Delay(number(ticks, 1, TICKS_MAX)?),
        ("duplicate", [ticks], 0, 0) => MessageFault::Duplicate(number(ticks, 1, TICKS_MAX)?),
        ("alter", [], 0, 1..) => MessageFault::Alter(None, arguments.to_string()),
        ("alter", [value], 0, _) => {
            MessageFault::Alter(Some(alphabet.value(value)?), arguments.to_string())
        }
        _ => return None,
    };
    Some(ScheduleEntry::On(MessageId { from: id(from)?, to: id(to)?, count }, fault))
}

fn action(words: &[&str], arguments: &Arguments, alphabet: Alphabet) -> Option<Action> {
    let payload = arguments.to_string();
    Some(match (words, arguments.values.len(), arguments.named.len()) {
        (["crash", node], 0, 0) => Action::Crash(id(node)?),
        (["restart", node], 0, 0) => Action::Restart(id(node)?),
        (["turn", node], 0, 0) => Action::ToggleFaulty(id(node)?),
        (["partition", side @ ..], 0, 0) if !side.is_empty() => Action::Partition(ids(side)?),
        (["cut", one, two], 0, 0) => {
            let (one, two) = (id(one)?, id(two)?);
            Action::Cut(one.min(two), one.max(two))
        }
        (["heal"], 0, 0) => Action::Heal,
        (["inject", message @ ..], 0, _) => {
            let read = if alphabet == Alphabet::Orders { script::report } else { script::vote };
            let Lie { key, to, says } = read(&message.join("-"))?;
            Action::Inject(key, to, says?, payload)
        }
        (["fire", node], ..=1, 0) => Action::Fire(id(node)?, payload),
        (["request", node], ..=1, 0) => Action::Request(id(node)?, payload),
        _ => return None,
    })
}

/// These ids, ascending and each once.
fn ids(words: &[&str]) -> Option<Vec<NodeId>> {
    let mut ids = words.iter().map(|word| id(word)).collect::<Option<Vec<_>>>()?;
    ids.sort_unstable();
    ids.dedup();
    Some(ids)
}

impl Limits<'_> {
    /// What would be allowed in place of an entry that names a node or value that does not exist.
    fn error(&self, entry: &ScheduleEntry) -> Option<Allowed> {
        match entry {
            ScheduleEntry::At(_, action) => self.action_error(action),
            ScheduleEntry::On(message, fault) => {
                self.pair_error(message.from, message.to).or_else(|| match fault {
                    MessageFault::Crash(receivers) => id_error(*receivers.last()?, self.nodes),
                    MessageFault::Alter(value, _) => self.value_error((*value)?),
                    _ => None,
                })
            }
        }
    }

    fn action_error(&self, action: &Action) -> Option<Allowed> {
        match *action {
            Action::Crash(node)
            | Action::Restart(node)
            | Action::Fire(node, _)
            | Action::Request(node, _) => id_error(node, self.nodes),
            Action::ToggleFaulty(node) => id_error(node, self.n),
            Action::Partition(ref side) => {
                let wrong = side.len() as u32 == self.nodes || *side.last()? >= self.nodes;
                wrong.then_some(Allowed::NotAllIds { max: self.nodes - 1 })
            }
            Action::Cut(one, two) => self.pair_error(one, two),
            Action::Heal => None,
            Action::Inject(key, to, value, _) => self
                .value_error(value)
                .or_else(|| (self.lie_error)(&Lie { key, to, says: Some(value) })),
        }
    }

    fn pair_error(&self, one: NodeId, two: NodeId) -> Option<Allowed> {
        let max = self.nodes - 1;
        (one == two || one.max(two) > max).then_some(Allowed::TwoIds { max })
    }

    fn value_error(&self, value: Value) -> Option<Allowed> {
        let known = value.0 < self.values || (value == NO_PROPOSAL && self.proposals);
        let last = self.alphabet.name(Value(self.values - 1));
        (!known).then_some(Allowed::ValuesUpTo { last })
    }
}

fn id_error(node: NodeId, nodes: u32) -> Option<Allowed> {
    (node >= nodes).then_some(Allowed::IdsUpTo { max: nodes - 1 })
}

/// An entry as a scenario writes it, before it is escaped.
pub fn text(entry: &ScheduleEntry, alphabet: Alphabet) -> String {
    let list = |ids: &[NodeId]| ids.iter().fold(String::new(), |text, id| format!("{text}-{id}"));
    let with =
        |payload: &str| if payload.is_empty() { String::new() } else { format!("({payload})") };
    match entry {
        ScheduleEntry::At(tick, action) => match action {
            Action::Crash(node) => format!("{tick}-crash-{node}"),
            Action::Restart(node) => format!("{tick}-restart-{node}"),
            Action::ToggleFaulty(node) => format!("{tick}-turn-{node}"),
            Action::Partition(side) => format!("{tick}-partition{}", list(side)),
            Action::Cut(one, two) => format!("{tick}-cut-{one}-{two}"),
            Action::Heal => format!("{tick}-heal"),
            Action::Inject(key, to, value, fields) => {
                let message = script::text(&Lie { key: *key, to: *to, says: Some(*value) });
                format!("{tick}-inject-{message}{}", with(fields))
            }
            Action::Fire(node, name) => format!("{tick}-fire-{node}{}", with(name)),
            Action::Request(node, command) => format!("{tick}-request-{node}{}", with(command)),
        },
        ScheduleEntry::On(MessageId { from, to, count }, fault) => {
            let (verb, rest) = match fault {
                MessageFault::Crash(receivers) => ("crash", list(receivers)),
                MessageFault::Alter(None, fields) => ("alter", with(fields)),
                MessageFault::Alter(Some(value), fields) => {
                    ("alter", format!("-{}{}", alphabet.name(*value), with(fields)))
                }
                MessageFault::Duplicate(ticks) => ("duplicate", format!("-{ticks}")),
                MessageFault::Delay(ticks) => ("delay", format!("-{ticks}")),
                MessageFault::Drop => ("drop", String::new()),
            };
            format!("{verb}-{from}-{to}-{count}{rest}")
        }
    }
}
