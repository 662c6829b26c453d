//! What Byzantine nodes send: other values and fields, copies, late messages, messages that others
//! sent here or in another run, those of a twin, or nothing.
//!
//! A lie has the field names and types of an honest message of its kind. So a program need not
//! check types, but it must check all else.

use super::swarm::Random;
use super::{Case, Checker};
use bivouac_interpreter::Data;
use bivouac_programs::{MessageContent, write_fields};
use bivouac_protocol::Family;
use bivouac_scenario::ValueTable;
use bivouac_scenario::params::TICKS_MAX;
use bivouac_scenario::schedule::PAYLOAD_MAX;
use bivouac_sim::engine::{Outgoing, Twin};
use bivouac_sim::message_key::MessageKey;
use bivouac_sim::schedule::{Action, MessageFault, ScheduleEntry};
use bivouac_sim::{NO_PROPOSAL, NOTHING, NodeId, Tick, Value};

/// How many messages of a run are remembered.
const SEEN_MAX: usize = 32;
/// The fields of its own message that a liar does not change when it sends it inside another one.
const FIXED: [&str; 4] = ["sender", "signers", "round", "phase"];

/// How likely each kind of lie is in one run.
#[derive(Clone, Debug, Default)]
struct Strengths {
    value: u64,
    field: u64,
    repeat: u64,
    late: u64,
    silence: u64,
    replay: u64,
    /// That a message has the contents of an earlier one of its kind, but its own numbers.
    stale: u64,
    /// Whether liars that claim a value fill each certificate with their own word.
    repeats_own: bool,
}

impl Strengths {
    /// Some runs have only one kind of lie, because the others may keep a run from getting far.
    fn new(random: &mut Random) -> Self {
        match random.below(8) {
            0 => Self { value: 60, ..Self::default() },
            1 | 2 => Self { field: random.one_of(&[40, 80]), ..Self::default() },
            _ => Self {
                value: random.one_of(&[0, 0, 20, 60, 100]),
                field: random.one_of(&[0, 0, 20, 60]),
                repeat: random.one_of(&[0, 0, 0, 20, 60]),
                late: random.one_of(&[0, 0, 20, 60]),
                silence: random.one_of(&[0, 0, 0, 20, 60]),
                replay: random.one_of(&[0, 0, 0, 20]),
                ..Self::default()
            },
        }
    }
}

/// The Byzantine nodes of a run.
#[derive(Clone, Debug)]
pub(super) struct Liars {
    random: Random,
    seed: u64,
    nodes: Vec<NodeId>,
    n: u32,
    pub(super) twins: Vec<Twin>,
    /// Whether each receiver gets only the messages of a node, or only those of its twin.
    splits: bool,
    /// Whether this differs from round to round.
    splits_by_round: bool,
    strengths: Strengths,
    /// The value that they claim wherever they can, also in messages inside messages. Independent
    /// lies seldom fit together so well that a certificate seems to prove something false.
    claimed: Option<Data>,
    /// The values of the scenario.
    values: Vec<Data>,
    /// Whether a message may have none of them.
    proposals: bool,
    /// How late a message is at most.
    latest: Tick,
    seen: Vec<MessageContent>,
}

impl Liars {
    pub(super) fn new(checker: &Checker, case: &Case, seed: u64) -> Self {
        let (base, mut random) = (&checker.base, Random::new(seed, &[]));
        let mut choice = Random::new(seed, &[0]);
        let is_coherent = checker.is_program() && choice.chance(20);
        let has_twins = checker.is_program() && random.chance(60) && !is_coherent;
        let twin = |&node: &NodeId| {
            let other = 1 + random.below(u64::from(base.values) - 1);
            let input = (u64::from(case.inputs[node as usize].0) + other) % u64::from(base.values);
            let role = if random.chance(50) { node } else { random.below(base.n.into()) as NodeId };
            Twin { node, role, input: Value(input as u8) }
        };
        let twins = case.byzantine.iter().filter(|_| has_twins).map(twin).collect();
        let table = base.domain.as_deref().cloned();
        let table = table.unwrap_or_else(|| ValueTable::letters(base.values));
        let mut strengths = Strengths::new(&mut random);
        // A strategy lies by itself.
        if case.strategy != "honest" {
            strengths = Strengths::default();
        } else if base.family() == Family::Payments {
            strengths.value = 0;
        } else if is_coherent {
            let (stale, repeats_own) = (choice.one_of(&[0, 100]), choice.chance(50));
            strengths = Strengths { stale, repeats_own, ..Strengths::default() };
        }
        // Some liars begin with what honest nodes say in other runs.
        let mut known = Vec::new();
        if checker.is_program() && Random::new(seed, &[1]).chance(10) {
            known.extend(checker.vocabulary.messages().into_iter().cycle().take(SEEN_MAX));
            strengths.replay = 80;
        }
        let values: Vec<Data> = (0..base.values).map(|index| table.data(Value(index))).collect();
        Self {
            seed,
            nodes: case.byzantine.clone(),
            n: base.n,
            twins,
            splits: has_twins && random.chance(50),
            splits_by_round: random.chance(50),
            strengths,
            claimed: is_coherent.then(|| choice.one_of(&values)),
            values,
            proposals: base.protocol.algorithm().proposals,
            latest: random.one_of(&[2 * base.network.delay, checker.scale.usual]),
            seen: known,
            random,
        }
    }

    /// Takes over from the liars of the same run so far.
    pub(super) fn inherit(&mut self, earlier: Self) {
        self.splits &= !earlier.twins.is_empty();
        self.twins = earlier.twins;
        self.seen.extend(earlier.seen.into_iter().take(SEEN_MAX - self.seen.len()));
    }

    /// The lies in place of a message of any node.
    pub(super) fn on_send(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        if self.nodes.is_empty() {
            return Vec::new();
        }
        self.remember(message);
        let on = |fault| ScheduleEntry::On(message.id.into(), fault);
        if !self.nodes.contains(&message.id.from) {
            return Vec::new();
        } else if self.is_withheld(message, false) {
            return vec![on(MessageFault::Drop)];
        }
        let mut entries = Vec::new();
        if let Some(truth) = MessageContent::of(message.message) {
            if !self.seen.is_empty() && self.random.chance(self.strengths.replay) {
                let other = self.random.one_of(&self.seen);
                entries = self.inject(message, other, 0);
            }
            // A round would wait for a message that is only delayed.
            if let delay @ 1.. = self.lateness() {
                entries.extend(self.inject(message, truth, delay));
                entries.push(on(MessageFault::Drop));
                return entries;
            }
            entries.extend(self.alter(&truth).map(on));
        } else if message.view.value != NOTHING && self.random.chance(self.strengths.value) {
            let value = Value(self.random.index(self.values.len()) as u8);
            let value = if self.proposals && self.random.chance(15) { NO_PROPOSAL } else { value };
            entries.push(on(MessageFault::Alter(Some(value), String::new())));
        }
        entries.extend(vec![on(MessageFault::Duplicate(1)); self.copies() - 1]);
        entries
    }

    /// The entries for a message of a twin, which the network holds up for some ticks.
    pub(super) fn on_twin_send(&mut self, message: &Outgoing, delay: Tick) -> Vec<ScheduleEntry> {
        if self.is_withheld(message, true) {
            return Vec::new();
        }
        let delay = delay + self.lateness();
        MessageContent::of(message.message)
            .map_or_else(Vec::new, |it| self.inject(message, it, delay))
    }

    fn remember(&mut self, message: &Outgoing) {
        if self.random.chance(if self.seen.len() < SEEN_MAX / 2 { 70 } else { 25 }) {
            if self.seen.len() == SEEN_MAX {
                self.seen.swap_remove(self.random.index(SEEN_MAX));
            }
            self.seen.extend(MessageContent::of(message.message));
        }
    }

    fn is_withheld(&mut self, message: &Outgoing, of_twin: bool) -> bool {
        let round = if self.splits_by_round { message.view.key.round() } else { 0 };
        let gets_twin = Random::new(self.seed, &[message.id.to.into(), round.into()]).chance(50);
        (self.splits && gets_twin != of_twin) || self.random.chance(self.strengths.silence)
    }

    fn lateness(&mut self) -> Tick {
        if self.random.chance(self.strengths.late) { self.random.below(self.latest) } else { 0 }
    }

    fn copies(&mut self) -> usize {
        if self.random.chance(self.strengths.repeat) { self.n as usize } else { 1 }
    }

    fn alter(&mut self, truth: &MessageContent) -> Option<MessageFault> {
        let MessageContent { value, mut fields, .. } = self.distort(truth.clone());
        fields.retain(|field| !truth.fields.contains(field));
        let value = (value != truth.value).then(|| self.name(value, &mut fields)).flatten();
        let fields = payload(fields)?;
        (value.is_some() || !fields.is_empty()).then_some(MessageFault::Alter(value, fields))
    }

    fn inject(
        &mut self,
        beside: &Outgoing,
        content: MessageContent,
        delay: Tick,
    ) -> Vec<ScheduleEntry> {
        let MessageContent { value, mut signers, mut fields } = self.distort(content);
        // A liar can sign as often as it likes.
        if !signers.is_empty() && self.random.chance(self.strengths.repeat) {
            signers.extend(vec![beside.id.from; 1 + self.random.index(self.nodes.len())]);
        }
        let value = self.name(value, &mut fields).unwrap_or(NO_PROPOSAL);
        if !signers.is_empty() {
            fields.push((
                "signers".into(),
                Data::List(signers.into_iter().map(Data::from).collect()),
            ));
        }
        let (mut key, tick) = (beside.view.key, beside.now + 1 + delay);
        if let MessageKey::Step(step) = &mut key
            && delay > 0
            && self.random.chance(50)
        {
            step.round = step.round.saturating_add(1);
        }
        let Some(fields) = payload(fields).filter(|_| tick <= TICKS_MAX) else { return Vec::new() };
        vec![
            ScheduleEntry::At(tick, Action::Inject(key, beside.id.to, value, fields));
            self.copies()
        ]
    }

    /// A value that an entry can name by a letter. Any other one is added to the fields.
    fn name(&self, value: Data, fields: &mut Vec<(String, Data)>) -> Option<Value> {
        let mut named = self.values.iter().take(bivouac_sim::VALUES_MAX.into());
        let index = named.position(|known| *known == value).map(|index| Value(index as u8));
        let name = index.or((value == Data::None).then_some(NO_PROPOSAL));
        if name.is_none() {
            fields.push(("value".into(), value));
        }
        name
    }

    /// Whether it may say what kind of message or tuple this is.
    fn is_tag(&self, data: &Data) -> bool {
        match data {
            Data::Text(text) => {
                !self.values.contains(data)
                    && !text.split(is_separator).any(|it| self.values.contains(&it.into()))
            }
            _ => matches!(data, Data::Name(_)),
        }
    }

    /// The text with one value in place of each word that is a value.
    fn reworded(&self, text: &str, value: &Data) -> String {
        let piece = |piece: &str| match piece.trim_end_matches(is_separator) {
            word if self.values.contains(&word.into()) => piece.replacen(word, &value.to_text(), 1),
            _ => piece.into(),
        };
        text.split_inclusive(is_separator).map(piece).collect()
    }

    /// A random earlier message of the same kind.
    fn alike(&mut self, content: &MessageContent) -> Option<MessageContent> {
        let is_alike = |other: &&MessageContent| {
            let same_tag = |one, two| one == two || !(self.is_tag(one) || self.is_tag(two));
            let mut pairs = content.fields.iter().zip(&other.fields);
            content.fields.len() == other.fields.len()
                && same_tag(&content.value, &other.value)
                && pairs.all(|(one, two)| one.0 == two.0 && same_tag(&one.1, &two.1))
        };
        let all: Vec<&MessageContent> = self.seen.iter().filter(is_alike).collect();
        all.get(self.random.index(all.len())).map(|&content| content.clone())
    }

    /// Perhaps changes the value, and perhaps some fields.
    fn distort(&mut self, mut content: MessageContent) -> MessageContent {
        let can_sign = content.signers.iter().all(|node| self.nodes.contains(node));
        if self.random.chance(self.strengths.stale)
            && let Some(earlier) = self.alike(&content)
        {
            let pairs = content.fields.iter_mut().zip(earlier.fields);
            pairs
                .filter(|(field, _)| !matches!(field.1, Data::Int(_)))
                .for_each(|(it, old)| *it = old);
        }
        if let Some(claimed) = &self.claimed {
            let fields = content.fields.iter_mut().map(|(_, data)| data);
            for data in fields.chain(can_sign.then_some(&mut content.value)) {
                self.claim(claimed, data);
            }
        }
        if let Some((_, data)) = content.fields.iter_mut().find(|(name, _)| name == "value") {
            if self.random.chance(self.strengths.value) {
                self.change(data);
            }
        } else if can_sign && self.random.chance(self.strengths.value) {
            if content.value == Data::None {
                content.value = self.alike(&content).map_or(Data::None, |other| other.value);
            }
            if self.random.chance(15) {
                content.value = Data::None;
            } else {
                self.change(&mut content.value);
            }
        }
        let mut open: Vec<usize> = (0..content.fields.len()).collect();
        open.retain(|&index| {
            let (name, data) = &content.fields[index];
            !(self.is_tag(data) || (matches!(data, Data::Text(_)) && names_kind(name)))
        });
        let mut likely = self.strengths.field;
        while !open.is_empty() && self.random.chance(likely) {
            let index = open.swap_remove(self.random.index(open.len()));
            let other = self.random.chance(30).then(|| self.alike(&content)).flatten();
            let changes = other.is_none() || self.random.chance(50);
            if let Some(mut other) = other {
                content.fields[index] = other.fields.swap_remove(index);
            }
            if changes {
                self.change(&mut content.fields[index].1);
            }
            likely /= 2;
        }
        self.change_members(&mut content.fields);
        content
    }

    /// Puts a value in place of all others that no honest node has signed.
    fn claim(&self, value: &Data, data: &mut Data) {
        match data {
            _ if self.values.contains(data) => data.clone_from(value),
            Data::Record(_, fields) if self.is_own(fields) => {
                let open = fields.iter_mut().filter(|(name, _)| !FIXED.contains(&name.as_str()));
                open.for_each(|(_, data)| self.claim(value, data));
            }
            Data::Record(..) => {}
            Data::List(items) if self.strengths.repeats_own && is_certificate(items) => {
                let mut own = self.adopted(&items[0]);
                self.claim(value, &mut own);
                items.fill(own);
            }
            _ => data.parts_mut().into_iter().for_each(|part| self.claim(value, part)),
        }
    }

    /// Perhaps replaces members of enumerations by ones that earlier messages had under that name.
    fn change_members(&mut self, fields: &mut [(String, Data)]) {
        fn collect(fields: &[(String, Data)], wanted: &str, found: &mut Vec<Data>) {
            for (name, data) in fields {
                match data {
                    Data::Instance(_, state) => collect(&state.named, wanted, found),
                    Data::Name(member) if name == wanted && member.contains('.') => {
                        found.push(data.clone());
                    }
                    _ => {}
                }
            }
        }
        for (name, data) in fields {
            if let Data::Instance(_, state) = data {
                self.change_members(&mut state.named);
            } else if matches!(data, Data::Name(_))
                && !names_kind(name)
                && self.random.chance(self.strengths.field)
            {
                let mut found = Vec::new();
                for earlier in &self.seen {
                    collect(&earlier.fields, name, &mut found);
                }
                if !found.is_empty() {
                    *data = self.random.one_of(&found);
                }
            }
        }
    }

    /// Makes it a nearby value of the same type.
    fn change(&mut self, data: &mut Data) {
        let is_value = self.values.contains(data);
        match data {
            Data::Int(int) if !is_value || self.random.chance(30) => {
                *int = int.saturating_add(self.random.one_of(&[-1, -1, 1, 1, 2, self.n.into()]));
            }
            _ if is_value => *data = self.random.one_of(&self.values),
            Data::Bool(truth) => *truth = !*truth,
            Data::Float(number) => *number += self.random.one_of(&[-1.0, 1.0]),
            Data::Text(text) => {
                let value = self.random.one_of(&self.values);
                *text = self.reworded(text, &value);
            }
            // The length of a tuple is part of its type.
            Data::List(items) if is_certificate(items) => {
                self.rearrange(items);
                for item in items {
                    self.change(item);
                }
            }
            Data::List(items) if !items.is_empty() && self.random.chance(30) => {
                self.rearrange(items);
            }
            Data::Set(items) if !items.is_empty() && self.random.chance(15) => {
                items.remove(self.random.index(items.len()));
            }
            Data::Dict(pairs) if !pairs.is_empty() && self.random.chance(15) => {
                pairs.remove(self.random.index(pairs.len()));
            }
            Data::Record(_, fields) if self.is_own(fields) => {
                for (name, data) in fields {
                    let is_fixed = FIXED.contains(&name.as_str());
                    if name == "value" || (!is_fixed && self.random.chance(25)) {
                        self.change(data);
                    }
                }
            }
            Data::Record(..) => {}
            _ => {
                let share = self.random.one_of(&[40, 100]);
                for part in data.parts_mut() {
                    if self.random.chance(share) {
                        self.change(part);
                    }
                }
            }
        }
    }

    /// Leaves out, reorders or repeats the parts of a collection. With what honest nodes have
    /// signed, a liar can do nothing else.
    fn rearrange(&mut self, items: &mut Vec<Data>) {
        let index = self.random.index(items.len());
        let item = items[index].clone();
        match self.random.below(6) {
            0 => items.truncate(index),
            1 => _ = items.remove(index),
            2 => items.swap(0, index),
            3 => items.insert(index, item),
            4 => items.fill(item),
            _ => items.fill(self.adopted(&item)),
        }
    }

    /// The same as the first liar would have sent and signed it.
    fn adopted(&self, item: &Data) -> Data {
        let (mut item, liar) = (item.clone(), Data::from(self.nodes[0]));
        let Data::Record(_, fields) = &mut item else { return item };
        for (name, data) in fields {
            match (name.as_str(), data) {
                ("sender", data) => data.clone_from(&liar),
                ("signers", Data::List(ids)) => ids.fill(liar.clone()),
                _ => {}
            }
        }
        item
    }

    /// Whether only Byzantine nodes have sent and signed a record.
    fn is_own(&self, fields: &[(String, Data)]) -> bool {
        let is_honest = |data: &Data| matches!(data, Data::Int(id) if self.nodes.iter().all(|&node| i64::from(node) != *id));
        let mut ids = fields.iter().filter(|(name, _)| name == "sender" || name == "signers");
        !ids.any(|(_, data)| data.any(&is_honest))
    }
}

/// Whether these are messages or signed values.
fn is_certificate(items: &[Data]) -> bool {
    !items.is_empty() && items.iter().all(|item| matches!(item, Data::Record(..)))
}

/// Whether a field with this name says what kind of message it is in.
fn names_kind(name: &str) -> bool {
    ["kind", "type", "tag"].iter().any(|word| name.ends_with(word))
}

/// Fields as an entry writes them; `None` if they are too long.
fn payload(fields: Vec<(String, Data)>) -> Option<String> {
    Some(write_fields(fields)).filter(|text| text.len() <= PAYLOAD_MAX)
}

/// Whether `letter` stands between the words of a string.
fn is_separator(letter: char) -> bool {
    !letter.is_alphanumeric() && letter != '_'
}
