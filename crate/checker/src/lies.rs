//! Generates the lies of Byzantine nodes in the random search. They may alter values and fields,
//! duplicate or delay messages, resend messages from this or another run, send a message back to
//! its sender, use messages of a second copy of themselves (a twin), or stay silent.
//!
//! A lie keeps the field names and types of an honest message of its kind. A program therefore need
//! not validate types, but it must validate everything else.

use crate::TICKS_MAX;
use crate::random::Random;
use crate::{Case, Checker};
use bivouac_interpreter::Data;
use bivouac_programs::{MessageContent, ProgramConfig, write_fields};
use bivouac_protocol::Family;
use bivouac_scenario::schedule::PAYLOAD_MAX;
use bivouac_sim::engine::{Outgoing, Twin};
use bivouac_sim::message_key::{MessageKey, StepKey};
use bivouac_sim::schedule::{Action, MessageFault, MessageId, ScheduleEntry};
use bivouac_sim::{NO_PROPOSAL, NOTHING, NodeId, Round, Tick, Value};
use std::sync::Arc;

/// The maximum number of a run's messages that liars remember for replaying.
const SEEN_MAX: usize = 32;
/// The fields that a liar never changes when it nests one of its own messages inside another.
const PROTECTED_FIELDS: [&str; 4] = ["sender", "signers", "round", "phase"];

// Each of the following arrays lists possible probabilities in per cent. At the start of a run, and
// again wherever it diverges from an earlier run, one entry of each array is drawn. Every array
// contains zeros, because an honest node that rejects one lie never looks at a second lie in the
// same message.

/// Possible probabilities (%) that a liar changes a message's value. Equivocation is the basic
/// attack, so this is usually enabled.
const VALUE_LIE_PERCENT_CHOICES: [u64; 5] = [0, 0, 20, 60, 100];
/// Possible probabilities (%) that a liar changes a field. Each further field of the same message
/// is half as likely to change.
const FIELD_LIE_PERCENT_CHOICES: [u64; 4] = [0, 0, 20, 60];
/// Possible probabilities (%) that a liar sends a message n times. The copies look like a quorum to
/// a program that counts messages instead of distinct senders.
const REPEAT_PERCENT_CHOICES: [u64; 5] = [0, 0, 0, 20, 60];
/// Possible probabilities (%) that a liar sends a message late, so that the receiver has no time to
/// pass it on.
const LATE_PERCENT_CHOICES: [u64; 4] = [0, 0, 20, 60];
/// Possible probabilities (%) that a liar withholds a message. Crashes and network faults have much
/// the same effect, so this is usually disabled.
const WITHHOLD_PERCENT_CHOICES: [u64; 5] = [0, 0, 0, 20, 60];
/// Possible probabilities (%) that a liar also replays an earlier message of any node. Most
/// programs ignore such messages, so this is rarely enabled.
const REPLAY_PERCENT_CHOICES: [u64; 4] = [0, 0, 0, 20];
/// The probability (%) that a message's value is changed, in parts of a run where that is the only
/// kind of lie. Some messages stay true, so that the run makes progress.
const ONLY_VALUES: u64 = 60;
/// Possible probabilities (%) that a field is changed, in parts of a run where that is the only
/// kind of lie. The first gives about one changed field per message, and the second several.
const ONLY_FIELDS: [u64; 2] = [40, 80];

/// The probability (%) that the liars of a program are "coherent", which means that they claim the
/// same value wherever they can. Independent lies rarely fit together well enough to form a false
/// certificate.
pub(crate) const COHERENT_PERCENT: u64 = 20;
/// The probability (%) that all liars claim the same false value when a run continues with
/// `ForkKind::Freeze`. New messages then arrive on time, so the false claim can pass through all
/// phases.
pub(crate) const FROZEN_COHERENT_PERCENT: u64 = 80;
/// The probability (%) that liars who all claim the same false value also send each honest message
/// back to its sender as their own. Their program would not vote for the claimed value by itself.
const ECHO_PERCENT: u64 = 80;
/// The probability (%) that each Byzantine node of a Python program gets a twin, unless the liars
/// all claim one false value. A twin is a second copy of the node, so its lies are always
/// well-formed.
const TWINS_PERCENT: u64 = 60;
/// The probability (%) that liars start out knowing messages that honest nodes send in other runs.
/// Few programs need this to fail.
const VOCABULARY_PERCENT: u64 = 10;
/// The probability (%) that a liar resends a remembered message, if it starts out knowing messages
/// from other runs. It is high, because messages of the current run soon displace those in its
/// memory.
const VOCABULARY_REPLAY: u64 = 80;
/// `WORDS_PERCENT` is the probability (%) that liars use the program's own [string
/// constants](words) in their lies at all. If they do, each string that they may change in a
/// message is replaced with the probability `WORD_PERCENT`.
const WORDS_PERCENT: u64 = 10;
const WORD_PERCENT: u64 = 50;

/// The longest string constant of a program that liars may use. Longer ones are probably docstrings
/// or log messages.
const WORD_BYTES_MAX: usize = 40;

/// The probability (%) that liars remember a message for resending later. The first constant
/// applies until their memory is half full, and the lower second one afterwards, so that the memory
/// spans several phases.
const REMEMBER_EARLY_PERCENT: u64 = 70;
const REMEMBER_LATE_PERCENT: u64 = 25;

/// The probability (%) that a changed value becomes "no value". Most programs treat that like
/// silence.
const NO_VALUE_PERCENT: u64 = 15;
/// The probability (%) that a changed field is copied from an earlier message. Such contents pass
/// more of the receiver's checks than invented ones.
const EARLIER_FIELD_PERCENT: u64 = 30;
/// When a liar changes an integer that is also one of the scenario's values, the probability (%)
/// that it adds an offset instead of picking another value. The integer might be a counter.
const AS_NUMBER_PERCENT: u64 = 30;
/// The offsets that liars add to a number, besides n. Most faulty comparisons are off by one.
const NUMBER_OFFSETS: [i64; 5] = [-1, -1, 1, 1, 2];
/// The probability (%) that a liar rearranges a list instead of changing its items. This is the
/// rarer case, because a wrong length is easy to detect.
const REARRANGE_PERCENT: u64 = 30;
/// The probability (%) that a liar removes an item from a set or dictionary. It is low, because
/// silence has the same effect.
const REMOVE_PERCENT: u64 = 15;
/// The probability (%) that a liar changes a field of its own message when that is nested in
/// another message. The nested message's value is always changed.
const INNER_FIELD_PERCENT: u64 = 25;
/// Possible probabilities (%) that a liar changes each item of a collection that it does not
/// rearrange or shorten: some of the items, or all.
const ITEM_LIE_PERCENT_CHOICES: [u64; 2] = [40, 100];

/// How coherent liars, which all claim the same false value, back up their claim.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Proof {
    /// The lie keeps the other fields of the true message.
    #[default]
    Current,
    /// The lie uses the fields of an earlier message of the same kind, but keeps its current
    /// integer fields.
    Stale,
    /// The lie contains certificates that are filled with copies of the liar's own signed message.
    Own,
}

/// For how long a receiver hears only one of a Byzantine node's two copies (the node itself or its
/// twin): until the run's faults are next redrawn, or for one round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Split {
    Period,
    Round,
}

/// The probability of each kind of lie, in per cent, for one part of a run. Each field is drawn
/// from the constant array of the same name.
#[derive(Clone, Debug, Default)]
struct LieRates {
    value: u64,
    field: u64,
    repeat: u64,
    late: u64,
    silence: u64,
    replay: u64,
}

impl LieRates {
    /// Draws the probabilities of the kinds of lie for one part of a run. In three cases out of
    /// eight only one kind is enabled, because a mix of lies may keep a run from getting far.
    fn new(random: &mut Random) -> Self {
        match random.below(8) {
            0 => Self { value: ONLY_VALUES, ..Self::default() },
            1 | 2 => Self { field: random.one_of(&ONLY_FIELDS), ..Self::default() },
            _ => Self {
                value: random.one_of(&VALUE_LIE_PERCENT_CHOICES),
                field: random.one_of(&FIELD_LIE_PERCENT_CHOICES),
                repeat: random.one_of(&REPEAT_PERCENT_CHOICES),
                late: random.one_of(&LATE_PERCENT_CHOICES),
                silence: random.one_of(&WITHHOLD_PERCENT_CHOICES),
                replay: random.one_of(&REPLAY_PERCENT_CHOICES),
            },
        }
    }
}

/// Generates the lies of all Byzantine nodes for one part of a random run (a `Period`), during
/// which the probabilities of faults stay the same.
#[derive(Clone, Debug)]
pub(crate) struct Liars {
    random: Random,
    seed: u64,
    nodes: Vec<NodeId>,
    n: u32,
    pub(crate) twins: Vec<Twin>,
    /// If set, each receiver hears either a Byzantine node or that node's second copy (its twin),
    /// for the given duration. With `None`, all receivers hear both.
    split: Option<Split>,
    rates: LieRates,
    /// If the liars all tell the same story, the value that they claim wherever they can, including
    /// in nested messages.
    claimed: Option<Data>,
    proof: Proof,
    /// Whether liars answer each message from an honest node by sending the same message back.
    echoes: bool,
    /// The values of the scenario.
    values: Vec<Data>,
    /// The program's [string constants](words) that liars may put into messages. In most runs this
    /// list is empty.
    words: Arc<[Data]>,
    /// Whether a message may carry "no proposal" instead of a value.
    proposals: bool,
    /// The maximum delay of a late message, in ticks.
    latest: Tick,
    /// About how long a round takes.
    round_length: Tick,
    /// For a program with an `end_round` handler, the round f + 1, which is the last in which a
    /// late signed message is worth sending. Otherwise 0.
    last_round: u32,
    seen: Vec<MessageContent>,
}

impl Liars {
    /// Creates the liars for the Byzantine nodes of `case`. For a Python program,
    /// `coherent_percent` is the probability that they all claim the same false value instead of
    /// lying independently.
    pub(crate) fn new(checker: &Checker, case: &Case, seed: u64, coherent_percent: u64) -> Self {
        let base = &checker.base;
        let mut random = Random::new(seed, &[]);
        let mut coherence = Random::new(seed, &[0]);
        let is_coherent = checker.is_program() && coherence.chance(coherent_percent);
        let has_twins = checker.is_program() && random.chance(TWINS_PERCENT) && !is_coherent;
        let twin = |&node: &NodeId| {
            let other = 1 + random.below(u64::from(base.values) - 1);
            let input = (u64::from(case.inputs[node as usize].0) + other) % u64::from(base.values);
            let role =
                if random.toss_coin() { node } else { random.below(base.n.into()) as NodeId };
            Twin { node, role, input: Value(input as u8) }
        };
        let twins = case.byzantine.iter().filter(|_| has_twins).map(twin).collect();
        let says_words =
            !case.byzantine.is_empty() && Random::new(seed, &[2]).chance(WORDS_PERCENT);
        let mut rates = LieRates::new(&mut random);
        // Switch off independent random lies if the liars already follow a built-in strategy, or
        // all claim the same false value.
        if case.strategy != "honest" || is_coherent {
            rates = LieRates::default();
        } else if base.family() == Family::Payments {
            rates.value = 0;
        }
        let mut known = Vec::new();
        if checker.is_program() && Random::new(seed, &[1]).chance(VOCABULARY_PERCENT) {
            known.extend(checker.vocabulary.messages().into_iter().cycle().take(SEEN_MAX));
            rates.replay = VOCABULARY_REPLAY;
        }
        let values = scenario_values(checker);
        let proof = coherence.one_of(&[Proof::Current, Proof::Stale, Proof::Own]);
        let splits = has_twins && random.toss_coin();
        let split = if random.toss_coin() { Split::Round } else { Split::Period };
        Self {
            seed,
            nodes: case.byzantine.clone(),
            n: base.n,
            twins,
            split: splits.then_some(split),
            rates,
            claimed: is_coherent.then(|| coherence.one_of(&values)),
            proof: if is_coherent { proof } else { Proof::Current },
            echoes: is_coherent && coherence.chance(ECHO_PERCENT),
            values,
            words: if says_words { checker.words.clone() } else { Arc::default() },
            proposals: base.protocol.algorithm().proposals,
            // Late messages are late by up to a round trip, or by up to the length of a whole run.
            latest: random.one_of(&[2 * base.network.delay, checker.scale.usual]),
            round_length: base.network.delay.max(1),
            last_round: checker
                .program_config()
                .filter(|it| it.has_rounds())
                .map_or(0, |it| it.f + 1),
            seen: known,
            random,
        }
    }

    /// Takes over the twins and remembered messages of the liars from the `earlier` part of the
    /// same run. Liars who all claim one value switch to the value that they have seen least, which
    /// is likely to contradict a decision.
    pub(crate) fn inherit(&mut self, earlier: Self) {
        self.split = self.split.filter(|_| !earlier.twins.is_empty());
        self.twins = earlier.twins;
        self.seen.extend(earlier.seen.into_iter().take(SEEN_MAX - self.seen.len()));
        if self.claimed.is_some() {
            let mentions = |value| self.seen.iter().filter(|seen| has_value(seen, value)).count();
            self.claimed = self.values.iter().min_by_key(|&value| mentions(value)).cloned();
        }
    }

    pub(crate) fn may_replace_strings(&self) -> bool {
        !self.words.is_empty()
    }

    /// Called for every message that any node sends. Returns the schedule entries with the lies
    /// that replace or accompany it.
    pub(crate) fn on_send(&mut self, message: &Outgoing) -> Vec<ScheduleEntry> {
        if self.nodes.is_empty() {
            return Vec::new();
        }
        self.remember(message);
        let on = |fault| ScheduleEntry::On(message.id.into(), fault);
        if !self.nodes.contains(&message.id.from) {
            return Vec::from_iter(self.echo_entry(message));
        } else if self.is_withheld(message, false) {
            return vec![on(MessageFault::Drop)];
        }
        let mut entries = Vec::new();
        if let Some(truth) = MessageContent::of(message.message) {
            if !self.seen.is_empty() && self.random.chance(self.rates.replay) {
                let other = self.random.one_of(&self.seen);
                entries = self.inject(message, other, 0);
            }
            // To make a message late, drop it and inject a copy later. A mere delay would not work,
            // because a round waits for its delayed messages.
            let delay = self.lateness();
            // Also inject a copy if the liar wants to add signatures, because altering the original
            // message cannot add any.
            if delay > 0 || (!truth.signers.is_empty() && self.random.chance(self.rates.repeat)) {
                entries.extend(self.inject(message, truth, delay));
                entries.push(on(MessageFault::Drop));
                return entries;
            }
            entries.extend(self.alter(&truth).map(on));
        } else if message.view.value != NOTHING && self.random.chance(self.rates.value) {
            let value = Value(self.random.index(self.values.len()) as u8);
            let is_none = self.proposals && self.random.chance(NO_VALUE_PERCENT);
            let value = if is_none { NO_PROPOSAL } else { value };
            entries.push(on(MessageFault::Alter(Some(value), String::new())));
        }
        entries.extend(vec![on(MessageFault::Duplicate(1)); self.copies() - 1]);
        entries
    }

    /// Called when a twin (the second copy of a Byzantine node) sends `message`. Returns the
    /// schedule entries that inject it into the run after the network's `delay`.
    pub(crate) fn on_twin_send(&mut self, message: &Outgoing, delay: Tick) -> Vec<ScheduleEntry> {
        if self.is_withheld(message, true) {
            return Vec::new();
        }
        let delay = delay + self.lateness();
        MessageContent::of(message.message)
            .map_or_else(Vec::new, |content| self.inject(message, content, delay))
    }

    fn remember(&mut self, message: &Outgoing) {
        let is_early = self.seen.len() < SEEN_MAX / 2;
        let percent = if is_early { REMEMBER_EARLY_PERCENT } else { REMEMBER_LATE_PERCENT };
        if self.random.chance(percent) {
            if self.seen.len() == SEEN_MAX {
                self.seen.swap_remove(self.random.index(SEEN_MAX));
            }
            self.seen.extend(MessageContent::of(message.message));
        }
    }

    fn is_withheld(&mut self, message: &Outgoing, of_twin: bool) -> bool {
        let round = if self.split == Some(Split::Round) { message.view.key.round() } else { 0 };
        let gets_twin = Random::new(self.seed, &[message.id.to.into(), round.into()]).toss_coin();
        (self.split.is_some() && gets_twin != of_twin) || self.random.chance(self.rates.silence)
    }

    fn lateness(&mut self) -> Tick {
        if self.random.chance(self.rates.late) { self.random.below(self.latest) } else { 0 }
    }

    fn copies(&mut self) -> usize {
        if self.random.chance(self.rates.repeat) { self.n as usize } else { 1 }
    }

    fn alter(&mut self, truth: &MessageContent) -> Option<MessageFault> {
        let MessageContent { value, mut fields, .. } = self.apply_random_lies(truth.clone());
        fields.retain(|field| !truth.fields.contains(field));
        let value =
            (value != truth.value).then(|| self.nameable_value(value, &mut fields)).flatten();
        let fields = format_fields(fields)?;
        (value.is_some() || !fields.is_empty()).then_some(MessageFault::Alter(value, fields))
    }

    /// Schedule entries that send an extra message with an altered `content`. It goes to the
    /// receiver of the message `beside`, `delay` ticks later.
    fn inject(
        &mut self,
        beside: &Outgoing,
        content: MessageContent,
        delay: Tick,
    ) -> Vec<ScheduleEntry> {
        let mut content = self.apply_random_lies(content);
        // A liar can sign as often as it likes.
        if !content.signers.is_empty() && self.random.chance(self.rates.repeat) {
            let max = if self.random.toss_coin() { self.nodes.len() } else { 2 * self.n as usize };
            content.signers.extend(vec![beside.id.from; 1 + self.random.index(max)]);
        }
        let mut key = beside.view.key;
        if let MessageKey::Step(step) = &mut key
            && delay > 0
            && self.random.toss_coin()
        {
            step.round = step.round.saturating_add(1);
        }
        let tick = beside.now + 1 + delay;
        let timely = self.signed_for_round(beside, &content, delay);
        let timely = timely.and_then(|(key, it)| self.injection_entry(tick, key, beside.id.to, it));
        let entry = self.injection_entry(tick, key, beside.id.to, content);
        let mut entries = entry.map_or_else(Vec::new, |entry| vec![entry; self.copies()]);
        entries.extend(timely);
        entries
    }

    /// A version of the signed `content` that looks timely although it is sent `delay` ticks after
    /// the message `beside`. It claims the round r in which it will probably arrive, and has the r
    /// signatures that such a message usually needs (Dolev, Strong 1983), because the liar repeats
    /// its own.
    ///
    /// Each extra message slows the search. So the result is `None` unless the message goes to an
    /// honest node, is at least one round late, lacks signatures, and can arrive by round f + 1.
    fn signed_for_round(
        &self,
        beside: &Outgoing,
        content: &MessageContent,
        delay: Tick,
    ) -> Option<(MessageKey, MessageContent)> {
        let MessageKey::Step(step) = beside.view.key else { return None };
        let round = Round::try_from(u64::from(step.round) + delay / self.round_length).ok()?;
        let is_useful = round > step.round
            && u32::from(round) <= self.last_round
            && (1..round.into()).contains(&content.signers.len())
            && !self.nodes.contains(&beside.id.to);
        is_useful.then(|| {
            let mut content = content.clone();
            content.signers.resize(round.into(), beside.id.from);
            (MessageKey::Step(StepKey { round, ..step }), content)
        })
    }

    /// If echoing is enabled and `message` goes to a liar, returns the entry by which the liar
    /// sends it back in its own name. Each honest node thus gets the liars' votes for whatever it
    /// proposes.
    fn echo_entry(&self, message: &Outgoing) -> Option<ScheduleEntry> {
        let MessageId { from: honest, to: liar, .. } = message.id;
        if !self.echoes || !self.nodes.contains(&liar) {
            return None;
        }
        let MessageKey::Step(step) = message.view.key else { return None };
        let mut content = MessageContent::of(message.message)?;
        if let Some(signer) = content.signers.last_mut().filter(|signer| **signer == honest) {
            *signer = liar;
        }
        let key = MessageKey::Step(StepKey { from: liar, ..step });
        self.injection_entry(message.now + 1, key, honest, content)
    }

    /// The entry that sends `content` at `tick`; `None` if it is too long or too late for a
    /// schedule.
    fn injection_entry(
        &self,
        tick: Tick,
        key: MessageKey,
        to: NodeId,
        content: MessageContent,
    ) -> Option<ScheduleEntry> {
        let MessageContent { value, signers, mut fields } = content;
        let value = self.nameable_value(value, &mut fields).unwrap_or(NO_PROPOSAL);
        if !signers.is_empty() {
            let signers = signers.into_iter().map(Data::from).collect();
            fields.push(("signers".into(), Data::List(signers)));
        }
        let action = Action::Inject(key, to, value, format_fields(fields)?);
        (tick <= TICKS_MAX).then_some(ScheduleEntry::At(tick, action))
    }

    /// Converts a message's `value` for a schedule entry, which can name values only by letter. If
    /// there is no letter for it, this adds it to `fields` under the name `value` and returns
    /// `None`.
    fn nameable_value(&self, value: Data, fields: &mut Vec<(String, Data)>) -> Option<Value> {
        let mut named = self.values.iter().take(bivouac_sim::VALUES_MAX.into());
        let index = named.position(|known| *known == value).map(|index| Value(index as u8));
        let name = index.or((value == Data::None).then_some(NO_PROPOSAL));
        if name.is_none() {
            fields.push(("value".into(), value));
        }
        name
    }

    /// Whether `data` looks like a tag that names the kind of a message or tuple, such as
    /// `'prepare'`. Liars mostly leave tags alone.
    fn is_tag(&self, data: &Data) -> bool {
        match data {
            Data::Text(text) => {
                !self.values.contains(data)
                    && !text.split(is_separator).any(|word| self.values.contains(&word.into()))
            }
            _ => matches!(data, Data::Name(_)),
        }
    }

    /// Returns `text` with every word that is one of the scenario's values replaced by `value`.
    fn replace_values_in_text(&self, text: &str, value: &Data) -> String {
        let piece = |piece: &str| match piece.trim_end_matches(is_separator) {
            word if self.values.contains(&word.into()) => piece.replacen(word, &value.to_text(), 1),
            _ => piece.into(),
        };
        text.split_inclusive(is_separator).map(piece).collect()
    }

    /// Picks a random remembered message of the same kind as `content`, that is, with the same
    /// field names and the same labels such as `'prepare'`.
    fn pick_similar_message(&mut self, content: &MessageContent) -> Option<MessageContent> {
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

    /// Applies random lies to `content`, changing its value and fields with the currently drawn
    /// probabilities.
    fn apply_random_lies(&mut self, mut content: MessageContent) -> MessageContent {
        let can_sign = content.signers.iter().all(|node| self.nodes.contains(node));
        if self.proof == Proof::Stale
            && let Some(earlier) = self.pick_similar_message(&content)
        {
            let pairs = content.fields.iter_mut().zip(earlier.fields);
            for (field, old) in pairs.filter(|(field, _)| !matches!(field.1, Data::Int(_))) {
                *field = old;
            }
        }
        if let Some(claimed) = &self.claimed {
            let fields = content.fields.iter_mut().map(|(_, data)| data);
            for data in fields.chain(can_sign.then_some(&mut content.value)) {
                self.replace_values(claimed, data);
            }
        }
        if let Some((_, data)) = content.fields.iter_mut().find(|(name, _)| name == "value") {
            if self.random.chance(self.rates.value) {
                self.mutate(data);
            }
        } else if can_sign && self.random.chance(self.rates.value) {
            if content.value == Data::None {
                content.value =
                    self.pick_similar_message(&content).map_or(Data::None, |other| other.value);
            }
            if self.random.chance(NO_VALUE_PERCENT) {
                content.value = Data::None;
            } else {
                self.mutate(&mut content.value);
            }
        }
        self.change_fields(&mut content);
        self.change_members(&mut content.fields);
        if can_sign && self.may_replace_strings() {
            for word in words_in(&mut content, &self.values) {
                if self.random.chance(WORD_PERCENT) {
                    *word = self.random.one_of(&self.words);
                }
            }
        }
        content
    }

    /// Randomly changes some fields of `content`, except those that name the kind of message.
    fn change_fields(&mut self, content: &mut MessageContent) {
        let mut open: Vec<usize> = (0..content.fields.len()).collect();
        open.retain(|&index| {
            let (name, data) = &content.fields[index];
            !(self.is_tag(data) || (matches!(data, Data::Text(_)) && names_kind(name)))
        });
        let mut likely = self.rates.field;
        while !open.is_empty() && self.random.chance(likely) {
            let index = open.swap_remove(self.random.index(open.len()));
            let is_earlier = self.random.chance(EARLIER_FIELD_PERCENT);
            let other = if is_earlier { self.pick_similar_message(content) } else { None };
            let changes = other.is_none() || self.random.toss_coin();
            if let Some(mut other) = other {
                content.fields[index] = other.fields.swap_remove(index);
            }
            if changes {
                self.mutate(&mut content.fields[index].1);
            }
            likely /= 2;
        }
    }

    /// Replaces each of the scenario's values inside `data` with `value`. Nested messages that an
    /// honest node has sent or signed are left alone, because liars cannot forge them.
    fn replace_values(&self, value: &Data, data: &mut Data) {
        match data {
            _ if self.values.contains(data) => data.clone_from(value),
            Data::Record(_, fields) if self.is_own(fields) => {
                let open = fields
                    .iter_mut()
                    .filter(|(name, _)| !PROTECTED_FIELDS.contains(&name.as_str()));
                open.for_each(|(_, data)| self.replace_values(value, data));
            }
            Data::Record(..) => {}
            Data::List(items) if self.proof == Proof::Own && is_certificate(items) => {
                let mut own =
                    self.with_liar_as_sender(&items[(self.seed % items.len() as u64) as usize]);
                self.replace_values(value, &mut own);
                items.fill(own);
            }
            _ => data.parts_mut().into_iter().for_each(|part| self.replace_values(value, part)),
        }
    }

    /// Randomly replaces enum members in `fields` with members that earlier messages had in a field
    /// of the same name.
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
                && self.random.chance(self.rates.field)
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

    /// Mutates `data` into a similar value of the same type.
    fn mutate(&mut self, data: &mut Data) {
        let is_value = self.values.contains(data);
        match data {
            Data::Int(int) if !is_value || self.random.chance(AS_NUMBER_PERCENT) => {
                // Besides small offsets, try adding n: with rotating leaders, that gives a ballot
                // or view number with the same leader.
                let offset =
                    NUMBER_OFFSETS.get(self.random.index(NUMBER_OFFSETS.len() + 1)).copied();
                *int = int.saturating_add(offset.unwrap_or(self.n.into()));
            }
            _ if is_value => *data = self.random.one_of(&self.values),
            Data::Bool(truth) => *truth = !*truth,
            Data::Float(number) => *number += self.random.one_of(&[-1.0, 1.0]),
            Data::Text(text) => {
                let value = self.random.one_of(&self.values);
                *text = self.replace_values_in_text(text, &value);
            }
            // Only lists are rearranged, never tuples, because the length of a tuple is part of its
            // type.
            Data::List(items) if is_certificate(items) => {
                self.rearrange(items);
                for item in items {
                    self.mutate(item);
                }
            }
            Data::List(items) if !items.is_empty() && self.random.chance(REARRANGE_PERCENT) => {
                self.rearrange(items);
            }
            Data::Set(items) if !items.is_empty() && self.random.chance(REMOVE_PERCENT) => {
                items.remove(self.random.index(items.len()));
            }
            Data::Dict(pairs) if !pairs.is_empty() && self.random.chance(REMOVE_PERCENT) => {
                pairs.remove(self.random.index(pairs.len()));
            }
            Data::Record(_, fields) if self.is_own(fields) => {
                for (name, data) in fields {
                    let is_fixed = PROTECTED_FIELDS.contains(&name.as_str());
                    if name == "value" || (!is_fixed && self.random.chance(INNER_FIELD_PERCENT)) {
                        self.mutate(data);
                    }
                }
            }
            Data::Record(..) => {}
            _ => {
                let share = self.random.one_of(&ITEM_LIE_PERCENT_CHOICES);
                for part in data.parts_mut() {
                    if self.random.chance(share) {
                        self.mutate(part);
                    }
                }
            }
        }
    }

    /// Drops, reorders or repeats the items of a list. That is all that a liar can do with items
    /// that honest nodes have signed.
    fn rearrange(&mut self, items: &mut Vec<Data>) {
        let index = self.random.index(items.len());
        let item = items[index].clone();
        match self.random.below(6) {
            0 => items.truncate(index),
            1 => _ = items.remove(index),
            2 => items.swap(0, index),
            3 => items.insert(index, item),
            4 => items.fill(item),
            _ => items.fill(self.with_liar_as_sender(&item)),
        }
    }

    /// A copy of the signed record `item` in which the first Byzantine node is the sender and every
    /// signer.
    fn with_liar_as_sender(&self, item: &Data) -> Data {
        let mut item = item.clone();
        let liar = Data::from(self.nodes[0]);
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

    /// Whether the nested message with these `fields` was sent and signed only by Byzantine nodes,
    /// so that liars are able to change it.
    fn is_own(&self, fields: &[(String, Data)]) -> bool {
        let is_liar = |id: i64| self.nodes.iter().any(|&node| i64::from(node) == id);
        let is_honest = |data: &Data| matches!(*data, Data::Int(id) if !is_liar(id));
        let mut ids = fields.iter().filter(|(name, _)| name == "sender" || name == "signers");
        !ids.any(|(_, data)| data.any(&is_honest))
    }
}

/// The values of the scenario.
fn scenario_values(checker: &Checker) -> Vec<Data> {
    let base = &checker.base;
    let table = bivouac_programs::value_table(base);
    (0..base.values).map(|index| table.data(Value(index))).collect()
}

/// The string constants of the program that liars may use. Empty if the program's messages have no
/// string in which to put one.
pub(crate) fn string_constants(checker: &Checker) -> Vec<Data> {
    let values = scenario_values(checker);
    let mut messages = checker.vocabulary.messages();
    let has_place = messages.iter_mut().any(|content| !words_in(content, &values).is_empty());
    let strings = checker
        .program_config()
        .filter(|_| has_place)
        .into_iter()
        .flat_map(ProgramConfig::string_literals);
    strings.filter(|text| text.len() <= WORD_BYTES_MAX).map(Data::from).collect()
}

/// The strings in a message that a liar may replace with other strings of the program: its value
/// and fields, unless they name the message's kind or are among `values`.
fn words_in<'a>(content: &'a mut MessageContent, values: &[Data]) -> Vec<&'a mut Data> {
    let fields = content.fields.iter_mut().filter(|(name, _)| !names_kind(name));
    let all = fields.map(|(_, data)| data).chain([&mut content.value]);
    all.filter(|data| matches!(data, Data::Text(_)) && !values.contains(data)).collect()
}

/// Whether `value` is anywhere within `content`.
fn has_value(content: &MessageContent, value: &Data) -> bool {
    let fields = content.fields.iter().map(|(_, data)| data);
    fields.chain([&content.value]).any(|data| data.any(&|part| part == value))
}

/// Whether `items` is a certificate: a non-empty list of messages or signed values.
fn is_certificate(items: &[Data]) -> bool {
    !items.is_empty() && items.iter().all(|item| matches!(item, Data::Record(..)))
}

/// Whether a field called `name` probably identifies the kind of its message, as `kind` or
/// `msg_type` would.
fn names_kind(name: &str) -> bool {
    ["kind", "type", "tag"].iter().any(|word| name.ends_with(word))
}

/// Formats `fields` as the arguments of a schedule entry. Returns `None` if the text is too long.
fn format_fields(fields: Vec<(String, Data)>) -> Option<String> {
    Some(write_fields(fields)).filter(|text| text.len() <= PAYLOAD_MAX)
}

/// Whether `letter` is a character that separates words in a string.
fn is_separator(letter: char) -> bool {
    !letter.is_alphanumeric() && letter != '_'
}
