//! Builds the set of messages that Byzantine nodes may send in the exhaustive search, by
//! recombining what honest nodes have been seen to send.
//!
//! Two messages are of the same kind if they have the same field names and the same strings,
//! ignoring strings that are values of the scenario. Within a kind, the observed contents of the
//! fields are combined in all possible ways.

use bivouac_interpreter::Data;
use bivouac_programs::steps::{InternedMessage, Steps};
use bivouac_programs::write_fields;
use bivouac_sim::message_key::StepKey;
use bivouac_sim::{NodeId, Round};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of different Byzantine messages.
pub(super) const LIES_MAX: usize = 2_000;

/// If a field is seen with one boolean value, Byzantine nodes may also send the other.
static TRUTHS: [Data; 2] = [Data::Bool(false), Data::Bool(true)];

/// The contents of a message as named values: first its value, under the name `value`, then its
/// fields.
type Contents = Vec<(String, Data)>;

/// Identifies a kind of message by the names of its fields. A field that holds a fixed label, such
/// as `'prepare'`, is paired with that label, and any other field with an empty string.
type Kind<'a> = Vec<(&'a str, String)>;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Alphabet {
    contents: Vec<Contents>,
    /// The rounds that a lie may claim: those of honest messages, and the next ones. Like `phases`,
    /// this is empty unless the program reads the round or phase of messages.
    pub(super) rounds: BTreeSet<Round>,
    pub(super) phases: BTreeSet<u8>,
}

impl Alphabet {
    /// Builds the set of possible lies from the messages that honest nodes have sent. Returns
    /// `None` if there would be too many.
    pub(super) fn learn(steps: &Steps) -> Option<Self> {
        let (values, mut alphabet) = (steps.values(), Self::default());
        let is_tag =
            |it: &Data| matches!(it, Data::Text(_) | Data::Name(_)) && !values.contains(it);
        // For each kind of message and each field, the values seen, keyed by their text.
        let mut kinds: BTreeMap<Kind, Vec<BTreeMap<String, &Data>>> = BTreeMap::new();
        for InternedMessage { step, value, fields } in
            steps.sent.iter().map(|&it| steps.message(it))
        {
            let named = fields.iter().map(|(name, data)| (name.as_str(), data));
            let all: Vec<_> = [("value", value)].into_iter().chain(named).collect();
            let tag = |data: &Data| if is_tag(data) { data.to_string() } else { String::new() };
            let kind = all.iter().map(|&(name, data)| (name, tag(data))).collect();
            let seen = kinds.entry(kind).or_insert_with(|| vec![BTreeMap::new(); all.len()]);
            seen[0].insert(format!("{:?}", Data::None), &Data::None);
            for (seen, (_, data)) in seen.iter_mut().zip(all) {
                let alike = values.iter().filter(|_| values.contains(data));
                let truths = TRUTHS.iter().filter(|_| TRUTHS.contains(data));
                seen.extend(alike.chain(truths).chain([data]).map(|it| (format!("{it:?}"), it)));
            }
            if steps.reads_stamps() {
                alphabet.rounds.extend([step.round, step.round.saturating_add(1)]);
                alphabet.phases.insert(step.phase);
            }
        }
        let stamps = (alphabet.rounds.len() * alphabet.phases.len()).max(1);
        for (kind, seen) in kinds {
            let mut all: Vec<Contents> = vec![Vec::new()];
            for ((name, _), seen) in kind.into_iter().zip(seen) {
                if (alphabet.contents.len() + all.len() * seen.len()) * stamps > LIES_MAX {
                    return None;
                }
                let with = |start: &Contents, data: &Data| {
                    start.iter().cloned().chain([(name.to_owned(), data.clone())]).collect()
                };
                all = all.iter().flat_map(|it| seen.values().map(|data| with(it, data))).collect();
            }
            alphabet.contents.extend(all);
        }
        Some(alphabet)
    }

    /// Every message that the Byzantine node `from` may send in `round`.
    pub(super) fn messages(&self, from: NodeId, round: Round) -> Vec<InternedMessage> {
        let (rounds, phases) = (&self.rounds | &[round].into(), &self.phases | &[1].into());
        let step = |round| phases.iter().map(move |&phase| StepKey { round, phase, from });
        let message = |step, contents: &Contents| InternedMessage {
            step,
            value: contents[0].1.clone(),
            fields: contents[1..].to_vec(),
        };
        let steps = rounds.into_iter().flat_map(step);
        steps.flat_map(|step| self.contents.iter().map(move |it| message(step, it))).collect()
    }

    /// Formats each possible lie like the arguments of `me.send`, without round and phase.
    pub(super) fn texts(&self) -> Vec<String> {
        self.contents
            .iter()
            .map(|contents| format!("({})", write_fields(contents.clone())))
            .collect()
    }
}
