//! Parses, validates and writes the text of the fault schedule. An entry starts with a verb, and
//! keywords label its numbers, as in `drop-0-to-1-msg-3`. `docs/scenarios/faults.md` lists all
//! forms.

use crate::allowed::Allowed;
use crate::param_types::{ParamValue, parse_id, parse_int};
use crate::params::TICKS_MAX;
use crate::python::{Arguments, Python};
use crate::units::{parse_duration, time_text};
use crate::{Alphabet, ParamReader, labels};
use bivouac_sim::message_key::{HOPS_MAX, MessageKey, Path, StepKey};
use bivouac_sim::schedule::{
    Action, MessageFault, MessageFilter, MinerAction, ScheduleEntry, Selector,
};
use bivouac_sim::{NO_PROPOSAL, NodeId, Round, TAMPERED, Tick, Value};
use serde::Serialize;
use std::fmt::Display;

const SCHEDULE_KEY: &str = "schedule";
/// The maximum number of entries in a schedule.
const ENTRIES_MAX: usize = 20_000;
/// The maximum number of characters between the parentheses of an entry.
pub const PAYLOAD_MAX: usize = 4_096;

/// Each verb of the schedule, with example entries that error messages show.
const EXAMPLES_BY_VERB: [(&str, &str); 16] = [
    ("crash", "crash-2-at-5ms, crash-0-to-1-msg-1-reaching-2"),
    ("restart", "restart-2-at-9ms"),
    ("corrupt", "corrupt-2-at-5ms"),
    ("restore", "restore-2-at-9ms"),
    ("isolate", "isolate-0-1-at-60ms"),
    ("cut", "cut-0-from-1-at-60ms"),
    ("heal", "heal-at-90ms"),
    ("timeout", "timeout-2-at-5ms, timeout-2-at-5ms('election')"),
    ("request", "request-2-at-5ms('x')"),
    ("win", "win-3-at-5s"),
    ("publish", "publish-3-at-5s"),
    ("inject", "inject-3-to-1-round-2-says-a-at-5ms, inject-3-to-0-at-5ms(kind='vote')"),
    ("drop", "drop-0-to-1, drop-0-to-1-msg-3, drop-0-to-1-from-20ms-until-80ms"),
    ("delay", "delay-0-to-1-msg-3-by-5ms, delay-0-to-1-round-2-by-5ms"),
    ("duplicate", "duplicate-0-to-1-msg-3-by-5ms"),
    (
        "alter",
        "alter-3-to-1-round-2-says-a, alter-3-to-1-via-0-2-3-says-r, alter-0-to-1-msg-3(term=7)",
    ),
];

/// The nodes, values and messages that a scenario has, against which schedule entries are
/// validated.
pub struct Limits<'a> {
    /// How values are written: as orders or as letters.
    pub alphabet: Alphabet<'a>,
    /// True if a message may carry the value `u` ("no proposal"), as in Ben-Or's algorithm.
    pub proposals: bool,
    /// Checks whether the protocol has a message with the given key and receiver. Returns `None` if
    /// it does, and otherwise a description of what would be valid.
    pub message_error: &'a dyn Fn(&MessageKey, NodeId) -> Option<Allowed>,
    /// How many nodes there are, without clients.
    pub n: u32,
    /// How many nodes there are, with clients.
    pub nodes: u32,
    /// Nodes with an id below this number may be crashed or cut off by the schedule. It is `n`, or
    /// `nodes` if clients may fail too.
    pub fallible: u32,
    /// The number of different values in the scenario.
    pub values: u8,
}

impl ParamReader<'_> {
    /// Parses the fault schedule and returns its entries in sorted order. If an entry is invalid,
    /// this reports the first such entry and returns an empty schedule.
    pub fn read_schedule(&mut self, limits: &Limits) -> Vec<ScheduleEntry> {
        let Some(source) = self.settings.string(SCHEDULE_KEY) else { return Vec::new() };
        let alphabet = limits.alphabet;
        let mut schedule = Vec::new();
        for entry in split_entries(&source).map(str::trim) {
            let parsed =
                read(entry, alphabet, self.settings.table.python).ok_or_else(|| syntax_hint(entry));
            let allowed = match parsed
                .and_then(|parsed| limits.validation_error(&parsed).map_or(Ok(parsed), Err))
            {
                Ok(_) if schedule.len() == ENTRIES_MAX => Allowed::Entries { max: ENTRIES_MAX },
                Ok(parsed) => {
                    schedule.push(parsed);
                    continue;
                }
                Err(allowed) => allowed,
            };
            self.refuse_value(SCHEDULE_KEY, entry, allowed);
            return Vec::new();
        }
        // At tick 0, entries that direct a miner come last. They start the nodes, and all entries
        // that add attackers to the pool must have been applied by then.
        let starts_miner = |it: &_| matches!(it, &ScheduleEntry::At(0, Action::Miner(..)));
        schedule.sort_by_key(|entry| (entry.sort_key(), starts_miner(entry)));
        let texts: Vec<String> =
            schedule.iter().map(|parsed| format_entry(parsed, alphabet)).collect();
        self.settings.set(SCHEDULE_KEY, ParamValue::Schedule(texts.join(",")));
        schedule
    }
}

/// Splits a schedule at the commas that are outside parentheses.
fn split_entries(source: &str) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    let mut quote = None;
    let mut escaped = false;
    source.split(move |c| {
        match (quote, c) {
            _ if escaped => escaped = false,
            (Some(_), '\\') => escaped = true,
            (Some(open), _) if open == c => quote = None,
            (None, '\'' | '"') => quote = Some(c),
            (None, '(') => depth += 1,
            (None, ')') => depth -= 1,
            _ => {}
        }
        c == ',' && depth == 0
    })
}

/// The hint for an entry that cannot be parsed: examples for its verb, or else the list of all
/// verbs.
fn syntax_hint(entry: &str) -> Allowed {
    let known = |word| EXAMPLES_BY_VERB.iter().find(|(verb, _)| *verb == word);
    let found = entry.split(['-', '(']).find_map(known);
    let verbs = || Allowed::OneOf {
        values: EXAMPLES_BY_VERB.map(|(verb, _)| format!("{verb}-…")).to_vec(),
    };
    found.map_or_else(verbs, |&(_, form)| Allowed::Form { form })
}

/// The words of an entry that have not been read yet.
struct Words<'a>(&'a [&'a str]);

impl Words<'_> {
    /// Consumes the next word if `read` can parse it, and returns the result.
    fn take<T>(&mut self, read: impl FnOnce(&str) -> Option<T>) -> Option<T> {
        let (first, rest) = self.0.split_first()?;
        read(first).inspect(|_| self.0 = rest)
    }

    /// Consumes the keyword `word` and the value after it, such as `at` and `5ms`. Consumes nothing
    /// unless both match.
    fn take_value_after<T>(
        &mut self,
        word: &str,
        read: impl FnOnce(&str) -> Option<T>,
    ) -> Option<T> {
        let [first, second, rest @ ..] = self.0 else { return None };
        (*first == word).then(|| read(second))?.inspect(|_| self.0 = rest)
    }

    fn time(&mut self, word: &str) -> Option<Tick> {
        self.take_value_after(word, |text| parse_duration(text).filter(|&ticks| ticks <= TICKS_MAX))
    }

    fn count(&mut self, word: &str, max: u32) -> Option<u32> {
        self.take_value_after(word, |text| parse_int(text, 1, max.into())).map(|count| count as u32)
    }

    /// Returns `first` followed by all ids that come next, which are consumed.
    fn take_ids(&mut self, first: Option<NodeId>) -> Vec<NodeId> {
        std::iter::successors(first, |_| self.take(parse_id)).collect()
    }

    /// Like [`Self::take_ids`], but returns the ids in ascending order and without duplicates.
    fn sorted_ids(&mut self, first: Option<NodeId>) -> Vec<NodeId> {
        let mut ids = self.take_ids(first);
        ids.sort_unstable();
        ids.dedup();
        ids
    }

    /// Parses the words that select messages of `sender`: `msg`, `round`, `via`, or `from` and
    /// `until`.
    fn parse_message_filter(&mut self, sender: NodeId) -> Option<MessageFilter> {
        if let Some(number) = self.count("msg", u32::MAX) {
            return Some(MessageFilter::Number(number));
        }
        if let Some(round) = self.count("round", Round::MAX.into()) {
            let phase = self.count("phase", u8::MAX.into());
            return Some(MessageFilter::Round(round as Round, phase.map(|phase| phase as u8)));
        }
        if let Some(origin) = self.take_value_after("via", parse_id) {
            return parse_path(&self.take_ids(Some(origin)))
                .filter(|it| it.sender() == sender)
                .map(MessageFilter::Path);
        }
        let from = self.time("from").unwrap_or(0);
        let until = self.time("until").unwrap_or(Tick::MAX);
        (from < until).then_some(MessageFilter::Period(from, until))
    }
}

fn parse_path(hops: &[NodeId]) -> Option<Path> {
    let fits = hops.len() <= HOPS_MAX && hops.iter().all(|&hop| hop <= Path::HOP_MAX.into());
    let (&origin, relays) = hops.split_first().filter(|_| fits)?;
    Some(relays.iter().fold(Path::from_origin(origin), |path, &hop| path.then(hop)))
}

fn read(entry: &str, alphabet: Alphabet, python: Python) -> Option<ScheduleEntry> {
    let (head, arguments) = match entry.split_once('(') {
        Some((head, rest)) => (head, python?.parse_arguments(rest.strip_suffix(')')?)?),
        None => (entry, Arguments::default()),
    };
    labels::validate(&arguments.text, PAYLOAD_MAX)?;
    let tokens: Vec<&str> = head.split('-').collect();
    let verb = tokens[0];
    let words = &mut Words(&tokens[1..]);
    let node = words.take(parse_id);
    let entry = if let Some(to) = words.take_value_after("to", parse_id) {
        let selector = Selector { from: node?, to, which: words.parse_message_filter(node?)? };
        parse_link_entry(verb, selector, words, &arguments, alphabet)?
    } else {
        let action = parse_action(verb, node, words, &arguments)?;
        ScheduleEntry::At(words.time("at")?, action)
    };
    words.0.is_empty().then_some(entry)
}

fn parse_action(
    verb: &str,
    node: Option<NodeId>,
    words: &mut Words,
    arguments: &Arguments,
) -> Option<Action> {
    Some(match (verb, node, arguments.positional, arguments.named) {
        ("crash", Some(node), 0, 0) => Action::Crash(node),
        ("restart", Some(node), 0, 0) => Action::Restart(node),
        ("corrupt", Some(node), 0, 0) => Action::Corrupt(node),
        ("restore", Some(node), 0, 0) => Action::Restore(node),
        ("isolate", Some(_), 0, 0) => Action::Isolate(words.sorted_ids(node)),
        ("cut", Some(one), 0, 0) => {
            let other = words.take_value_after("from", parse_id)?;
            Action::Cut(one.min(other), one.max(other))
        }
        ("win", Some(node), 0, 0) => Action::Miner(node, MinerAction::Win),
        ("publish", Some(node), 0, 0) => Action::Miner(node, MinerAction::Publish),
        ("heal", None, 0, 0) => Action::Heal,
        ("timeout", Some(node), ..=1, 0) => Action::Timeout(node, arguments.text.clone()),
        ("request", Some(node), ..=1, 0) => Action::Request(node, arguments.text.clone()),
        _ => return None,
    })
}

fn parse_link_entry(
    verb: &str,
    selector: Selector,
    words: &mut Words,
    arguments: &Arguments,
    alphabet: Alphabet,
) -> Option<ScheduleEntry> {
    // An order that the generals lack passes as a value that no scenario has, so that the error can
    // list their orders.
    let unknown = (alphabet != Alphabet::Letters).then_some(TAMPERED);
    let says = words.take_value_after("says", |name| alphabet.value(name).or(unknown));
    let fields = (arguments.positional == 0).then(|| arguments.text.clone())?;
    let mut by = || words.time("by").filter(|&ticks| ticks > 0);
    let fault = match (verb, says.is_some() || !fields.is_empty()) {
        ("inject", _) => {
            let key = injected_key(selector, alphabet)?;
            let value = says.unwrap_or(NO_PROPOSAL);
            let action = Action::Inject(key, selector.to, value, fields);
            return Some(ScheduleEntry::At(words.time("at")?, action));
        }
        ("alter", true) => MessageFault::Alter(says, fields),
        ("drop", false) => MessageFault::Drop,
        ("delay", false) => MessageFault::Delay(by()?),
        ("duplicate", false) => MessageFault::Duplicate(by()?),
        ("crash", false) => {
            let first = words.take_value_after("reaching", parse_id);
            MessageFault::Crash(words.sorted_ids(first))
        }
        _ => return None,
    };
    Some(ScheduleEntry::On(selector, fault))
}

/// Builds the `MessageKey` of a message that the schedule injects, from the sender and the round or
/// relay path that the entry gives. Round and phase default to 1.
fn injected_key(Selector { from, which, .. }: Selector, alphabet: Alphabet) -> Option<MessageKey> {
    let which = if which == MessageFilter::ALL { MessageFilter::Round(1, None) } else { which };
    match (which, alphabet) {
        (MessageFilter::Path(path), _) => Some(MessageKey::Path(path)),
        // A message of OM(m) is identified by its relay path. The sender and the round determine
        // that path only in rounds 1 and 2, and only if it begins at general 0.
        (MessageFilter::Round(1, None), Alphabet::Orders(_)) => {
            parse_path(&[from]).map(MessageKey::Path)
        }
        (MessageFilter::Round(2, None), Alphabet::Orders(_)) => {
            parse_path(&[0, from]).map(MessageKey::Path)
        }
        (MessageFilter::Round(round, phase), Alphabet::Letters) => {
            Some(MessageKey::Step(StepKey { round, phase: phase.unwrap_or(1), from }))
        }
        _ => None,
    }
}

impl Limits<'_> {
    /// Validates `entry`. If it names a node, value or message that does not exist, returns what
    /// would be valid.
    fn validation_error(&self, entry: &ScheduleEntry) -> Option<Allowed> {
        match entry {
            ScheduleEntry::At(_, action) => self.action_error(action),
            &ScheduleEntry::On(Selector { from, to, which }, ref fault) => {
                let path_error = || match which {
                    MessageFilter::Path(path) => (self.message_error)(&MessageKey::Path(path), to),
                    _ => None,
                };
                self.pair_error(from, to).or_else(path_error).or_else(|| match fault {
                    MessageFault::Crash(receivers) => id_error(from, self.fallible)
                        .or_else(|| id_error(*receivers.last()?, self.nodes)),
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
            | Action::Timeout(node, _)
            | Action::Miner(node, _)
            | Action::Request(node, _) => id_error(node, self.fallible),
            Action::Corrupt(node) | Action::Restore(node) => id_error(node, self.n),
            Action::Isolate(ref side) => {
                let is_invalid =
                    side.len() as u32 == self.fallible || *side.last()? >= self.fallible;
                is_invalid.then_some(Allowed::NotAllIds { max: self.fallible - 1 })
            }
            Action::Cut(one, other) => self.pair_error(one, other),
            Action::Heal => None,
            Action::Inject(key, to, value, _) => self
                .pair_error(key.sender(), to)
                .or_else(|| (self.message_error)(&key, to))
                .or_else(|| self.value_error(value)),
        }
    }

    fn pair_error(&self, one: NodeId, other: NodeId) -> Option<Allowed> {
        let max = self.nodes - 1;
        (one == other || one.max(other) > max).then_some(Allowed::TwoIds { max })
    }

    fn value_error(&self, value: Value) -> Option<Allowed> {
        let is_known = value.0 < self.values || (value == NO_PROPOSAL && self.proposals);
        let says = |index| format!("says-{}", self.alphabet.code(Value(index)));
        (!is_known).then(|| match self.alphabet {
            Alphabet::Letters => {
                Allowed::ValuesUpTo { last: Alphabet::Letters.name(Value(self.values - 1)) }
            }
            Alphabet::Orders(_) => {
                Allowed::OneOf { values: (1..self.values).chain([0]).map(says).collect() }
            }
        })
    }
}

fn id_error(node: NodeId, nodes: u32) -> Option<Allowed> {
    (node >= nodes).then_some(Allowed::IdsUpTo { max: nodes - 1 })
}

/// The parts of a schedule entry that the page needs, so that it does not have to parse the text.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ParsedEntry {
    /// The entry as the scenario writes it.
    pub text: String,
    /// The entry's verb, such as `crash`.
    pub kind: String,
    /// The tick at which the entry applies, or `None` if it applies to messages.
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    pub tick: Option<Tick>,
    /// The nodes that the entry names. For a message, these are its sender and its receiver.
    pub nodes: Vec<NodeId>,
    /// The name of the messages that the entry selects, such as `0-to-1-msg-3`, if it selects any.
    pub target: Option<String>,
    /// The message in which a node lies, if the entry is a lie.
    pub lie: Option<Lie>,
}

impl ParsedEntry {
    /// Describes `entry`, whose values are written in `alphabet`.
    pub fn new(entry: &ScheduleEntry, alphabet: Alphabet) -> Self {
        let text = format_entry(entry, alphabet);
        let (tick, nodes, target) = match entry {
            ScheduleEntry::At(tick, action) => (Some(*tick), named_nodes(action), None),
            ScheduleEntry::On(it, _) => (None, vec![it.from, it.to], Some(link(*it).split_off(1))),
        };
        let kind = text.split('-').next().unwrap_or_default().into();
        Self { text, kind, tick, nodes, target, lie: Lie::in_entry(entry) }
    }
}

fn named_nodes(action: &Action) -> Vec<NodeId> {
    match *action {
        Action::Crash(node)
        | Action::Restart(node)
        | Action::Corrupt(node)
        | Action::Restore(node)
        | Action::Timeout(node, _)
        | Action::Request(node, _)
        | Action::Miner(node, _) => vec![node],
        Action::Isolate(ref side) => side.clone(),
        Action::Cut(one, other) => vec![one, other],
        Action::Inject(key, to, ..) => vec![key.sender(), to],
        Action::Heal => Vec::new(),
    }
}

/// A schedule entry is a lie if it drops a message or alters only its value, and identifies the
/// message by round or relay path, as in `alter-1-to-2-round-2-says-b`.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Lie {
    /// The sender of the message.
    pub from: NodeId,
    /// The name of the message in the schedule, such as `1-to-2-round-2`.
    pub target: String,
}

impl Lie {
    /// The lie that `entry` is, or `None` if it is another kind of fault.
    pub fn in_entry(entry: &ScheduleEntry) -> Option<Self> {
        let ScheduleEntry::On(selector, fault) = entry else { return None };
        let changes_value = match fault {
            MessageFault::Alter(_, fields) => fields.is_empty(),
            _ => matches!(fault, MessageFault::Drop),
        };
        (changes_value
            && matches!(selector.which, MessageFilter::Round(..) | MessageFilter::Path(_)))
        .then(|| Self { from: selector.from, target: link(*selector).split_off(1) })
    }
}

/// Formats a schedule entry as scenario text, such as `crash-2-at-5ms`, without percent-encoding.
pub fn format_entry(entry: &ScheduleEntry, alphabet: Alphabet) -> String {
    let says =
        |value: Option<Value>| keyword_and_value("says", value.map(|value| alphabet.code(value)));
    let (words, payload) = match entry {
        ScheduleEntry::At(tick, action) => {
            let (words, payload) = match action {
                Action::Crash(node) => (format!("crash-{node}"), ""),
                Action::Restart(node) => (format!("restart-{node}"), ""),
                Action::Corrupt(node) => (format!("corrupt-{node}"), ""),
                Action::Restore(node) => (format!("restore-{node}"), ""),
                Action::Isolate(side) => (format!("isolate{}", format_list(side)), ""),
                Action::Cut(one, other) => (format!("cut-{one}-from-{other}"), ""),
                Action::Miner(node, MinerAction::Win) => (format!("win-{node}"), ""),
                Action::Miner(node, MinerAction::Publish) => (format!("publish-{node}"), ""),
                Action::Heal => ("heal".into(), ""),
                Action::Timeout(node, name) => (format!("timeout-{node}"), &**name),
                Action::Request(node, command) => (format!("request-{node}"), &**command),
                Action::Inject(key, to, value, fields) => {
                    let link =
                        link(Selector { from: key.sender(), to: *to, which: selector_for(key) });
                    let value = Some(*value).filter(|&value| value != NO_PROPOSAL);
                    (format!("inject{link}{}", says(value)), &**fields)
                }
            };
            (format!("{words}-at-{}", time_text(*tick)), payload)
        }
        ScheduleEntry::On(selector, fault) => {
            let by = |ticks: &Tick| keyword_and_value("by", Some(time_text(*ticks)));
            let (verb, rest, payload) = match fault {
                MessageFault::Crash(ids) if ids.is_empty() => ("crash", String::new(), ""),
                MessageFault::Crash(ids) => ("crash", format!("-reaching{}", format_list(ids)), ""),
                MessageFault::Alter(value, fields) => ("alter", says(*value), &**fields),
                MessageFault::Duplicate(ticks) => ("duplicate", by(ticks), ""),
                MessageFault::Delay(ticks) => ("delay", by(ticks), ""),
                MessageFault::Drop => ("drop", String::new(), ""),
            };
            (format!("{verb}{}{rest}", link(*selector)), payload)
        }
    };
    if payload.is_empty() { words } else { format!("{words}({payload})") }
}

/// The shortest selector that identifies the message with `key`. This is the inverse of
/// [`injected_key`].
fn selector_for(key: &MessageKey) -> MessageFilter {
    match (*key, key.round(), key.phase()) {
        (MessageKey::Path(path), 2, _) if path.hops()[0] != 0 => MessageFilter::Path(path),
        (MessageKey::Path(path), 3.., _) => MessageFilter::Path(path),
        (_, 1, 1) => MessageFilter::ALL,
        (_, round, phase) => MessageFilter::Round(round, Some(phase).filter(|&phase| phase > 1)),
    }
}

fn link(Selector { from, to, which }: Selector) -> String {
    let time =
        |word, tick, default| keyword_and_value(word, (tick != default).then(|| time_text(tick)));
    let which = match which {
        MessageFilter::Number(number) => format!("-msg-{number}"),
        MessageFilter::Round(round, phase) => {
            format!("-round-{round}{}", keyword_and_value("phase", phase))
        }
        MessageFilter::Path(path) => format!("-via{}", format_list(path.hops())),
        MessageFilter::Period(from, until) => {
            time("from", from, 0) + &time("until", until, Tick::MAX)
        }
    };
    format!("-{from}-to-{to}{which}")
}

/// Formats `-word-value`, or returns an empty string if there is no value.
fn keyword_and_value(word: &str, value: Option<impl Display>) -> String {
    value.map_or_default(|value| format!("-{word}-{value}"))
}

fn format_list(ids: &[impl Display]) -> String {
    ids.iter().fold(String::new(), |text, id| format!("{text}-{id}"))
}
