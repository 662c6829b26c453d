//! Lies that a scenario lists: the values of single messages. A report is named by its path, a vote
//! by its round, phase and sender.

use crate::Alphabet;
use crate::allowed::Allowed;
use crate::param_types::{ParamType, id, number};
use bivouac_sim::message_key::{HOPS_MAX, MessageKey, Path, Step};
use bivouac_sim::{NO_PROPOSAL, NodeId, Round, VALUES_MAX, Value};

/// The most lies in one script.
pub(crate) const LIES_MAX: usize = 20_000;

/// The most phases of a round of votes.
const PHASES_OF_VOTES: u8 = 2;

/// One lie: the message with this key to `to` carries `says`, or is not sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lie {
    /// Which of its sender's messages it is.
    pub key: MessageKey,
    /// The receiver.
    pub to: NodeId,
    /// The value, or `None` for silence.
    pub says: Option<Value>,
}

/// Reads a lie about a report, `hops-receiver-value`.
pub(crate) fn report(text: &str) -> Option<Lie> {
    let pieces: Vec<&str> = text.split('-').collect();
    let [hops @ .., to, says] = pieces.as_slice() else { return None };
    let [origin, relays @ ..] = hops else { return None };
    if relays.len() >= HOPS_MAX {
        return None;
    }
    let hop = |text: &str| number(text, 0, u64::from(Path::HOP_MAX)).map(|id| id as NodeId);
    let start = Path::from_origin(hop(origin)?);
    let path = relays.iter().try_fold(start, |path, text| Some(path.then(hop(text)?)))?;
    Some(Lie { key: MessageKey::Path(path), to: id(to)?, says: value(says, Alphabet::Orders)? })
}

/// Reads a lie about a vote, `round-phase-from-to-value`.
pub(crate) fn vote(text: &str) -> Option<Lie> {
    let pieces: Vec<&str> = text.split('-').collect();
    let [round, phase, from, to, says] = pieces.as_slice() else { return None };
    let round = number(round, 1, u64::from(Round::MAX))? as Round;
    let phase = number(phase, 1, u64::from(u8::MAX))? as u8;
    let key = MessageKey::Step(Step { round, phase, from: id(from)? });
    Some(Lie { key, to: id(to)?, says: value(says, Alphabet::Letters)? })
}

/// Reads the value of a lie. The inner `None` stands for silence, `x`.
#[allow(clippy::option_option, reason = "a text that cannot be read is not a lie that is silent")]
fn value(text: &str, alphabet: Alphabet) -> Option<Option<Value>> {
    if text == "x" { Some(None) } else { alphabet.value(text).map(Some) }
}

/// What would be allowed in place of a lie that no vote among `n` peers can carry. `proposals` says
/// whether a vote may propose no value.
pub fn vote_lie_error(lie: &Lie, n: u32, proposals: bool) -> Option<Allowed> {
    let too_late = matches!(&lie.key, MessageKey::Step(step) if step.phase > PHASES_OF_VOTES);
    if too_late { Some(Allowed::Type(ParamType::Steps)) } else { step_lie_error(lie, n, proposals) }
}

/// The same among nodes whose rounds have any number of phases.
pub fn step_lie_error(lie: &Lie, n: u32, proposals: bool) -> Option<Allowed> {
    let MessageKey::Step(step) = &lie.key else { return Some(Allowed::Type(ParamType::Steps)) };
    if lie.says == Some(NO_PROPOSAL) && !proposals {
        return Some(Allowed::ValuesUpTo { last: Alphabet::Letters.name(Value(VALUES_MAX - 1)) });
    }
    (step.from >= n || lie.to >= n || step.from == lie.to).then_some(Allowed::TwoIds { max: n - 1 })
}

/// A lie as a scenario writes it.
pub(crate) fn text(lie: &Lie) -> String {
    let (mut pieces, alphabet): (Vec<String>, Alphabet) = match lie.key {
        MessageKey::Path(path) => {
            (path.hops().iter().map(ToString::to_string).collect(), Alphabet::Orders)
        }
        MessageKey::Step(step) => {
            let index = [u32::from(step.round), u32::from(step.phase), step.from];
            (index.iter().map(ToString::to_string).collect(), Alphabet::Letters)
        }
        MessageKey::Sequence(_) => unreachable!("no lie is about a message of gossip"),
    };
    pieces.push(lie.to.to_string());
    pieces.push(lie.says.map_or("x", |value| alphabet.name(value)).into());
    pieces.join("-")
}
