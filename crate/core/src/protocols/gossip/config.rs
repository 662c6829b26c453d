//! The parameters of gossip as types, and how they are read.

use super::params::OF_VOTES;
use crate::protocol::{Config, Participants, Protocol};
use crate::protocols::PROTOCOLS;
use crate::protocols::lottery::{self, Lottery, LotteryConfig};
use crate::scenario::{Normal, ParamReader, Strategy, choice};
use crate::terms::Tick;

/// The parameters of gossip.
#[derive(Clone, Debug, PartialEq)]
pub struct GossipConfig {
    /// How peers pass on payments.
    pub service: Service,
    /// To how many peers a payment is sent on, or how many are asked.
    pub fanout: u32,
    /// How many times a payment is sent on after its first hop.
    pub ttl: u32,
    /// How long a peer waits before it first asks, beyond one interval.
    pub pull_after: Normal,
    /// How often a peer asks.
    pub pull_every: Tick,
    /// What the list of a peer's payments contains when it arrives.
    pub known: KnownMode,
    /// Whether peers make links by a hello and check them by pings. Else the links are given.
    pub hello: bool,
    /// How often a peer checks its links.
    pub ping_every: Tick,
    /// After how long without a message a link is given up.
    pub silence: Tick,
    /// What clients do.
    pub client: ClientConfig,
    /// The lottery that is held from the start, if there is one.
    pub lottery: Option<LotteryConfig>,
    /// What decides about contested payments after gossip, if anything does.
    pub(crate) then: Option<Then>,
    /// What faulty peers do then.
    pub then_strategy: Strategy,
    /// When gossip ends.
    pub until: Tick,
}

/// What clients do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientConfig {
    /// Whether they make two versions of each payment.
    pub kind: Client,
    /// When they first pay.
    pub from: Tick,
    /// How often.
    pub every: Tick,
    /// How many times at most.
    pub count: u32,
    /// To how many neighbours a plain client sends a payment.
    pub fanout: u32,
    /// What they have at first.
    pub balance: u32,
    /// Whether they may overdraw their account.
    pub overdraft: Overdraft,
}

/// What decides about the payments that gossip left contested.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Then {
    /// A vote for each payment, by a protocol with its parameters.
    Votes(&'static dyn Protocol, Config),
    /// One lottery for all payments.
    Lottery(LotteryConfig),
}

impl Service {
    /// Whether peers gossip in rounds, each with one random peer. A payment is not sent on
    /// otherwise.
    pub fn has_rounds(self) -> bool {
        matches!(self, Self::UniformPush | Self::UniformPull | Self::UniformPushPull)
    }
}

impl GossipConfig {
    /// The round at a tick: 0 before the first.
    pub(super) fn round_at(&self, tick: Tick) -> u64 {
        tick / self.pull_every
    }

    /// The lottery that is held at some time, if there is one.
    pub fn any_lottery(&self) -> Option<&LotteryConfig> {
        match &self.then {
            Some(Then::Lottery(lottery)) => Some(lottery),
            _ => self.lottery.as_ref(),
        }
    }
}

choice! {
    /// How peers pass on payments.
    Service {
        /// Push: each copy is sent on to a few peers.
        Push = "push",
        /// Pull: each peer regularly asks a few others for payments that it does not have.
        Pull = "pull",
        /// Pull with ranges: a peer sends only the highest number of each client.
        Ranged = "ranged",
        /// Push and pull.
        PushPull = "push_pull",
        /// Flooding: a new payment is sent on to all neighbours.
        Flood = "flood",
        /// Nothing is sent on. Whoever makes something sends it to all neighbours.
        Direct = "direct",
        /// The textbook's push: in each round every peer sends what it has to a random peer.
        UniformPush = "uniform_push",
        /// The textbook's pull: in each round every peer asks a random peer for what it lacks.
        UniformPull = "uniform_pull",
        /// The textbook's push-pull: in each round every peer does both with a random peer.
        UniformPushPull = "uniform_push_pull",
    }
}

choice! {
    /// What clients do.
    Client {
        /// They cheat: half of the neighbours get another version of each payment.
        Conflicting = "conflicting",
        /// They send one version to a few neighbours.
        Plain = "plain",
    }
}

choice! {
    /// Whether a client may overdraw its account.
    Overdraft {
        /// A payment is made only if the account covers each of its versions.
        Refused = "refused",
        /// Only the first version is checked, as the course's client does.
        Original = "original",
    }
}

choice! {
    /// What the list of a peer's payments contains when it arrives.
    KnownMode {
        /// The payments that the peer had when it sent the list.
        Sent = "sent",
        /// Those that it has by then. In the course's network the list itself is passed, not a
        /// copy.
        Live = "live",
    }
}

/// Reads the parameters. There is no lottery from the start.
pub(crate) fn configure(reader: &mut ParamReader, participants: &Participants) -> GossipConfig {
    let then_strategy = reader.optional_word("then_adv").map_or(Strategy::Honest, Strategy::named);
    GossipConfig {
        lottery: None,
        then_strategy,
        then: then(reader, participants),
        service: Service::named(reader.word("gossip")),
        fanout: reader.int("fanout") as u32,
        ttl: reader.int("ttl") as u32,
        pull_after: reader.normal("pull_after", "pull_after_sd"),
        pull_every: reader.int("pull_every"),
        known: KnownMode::named(reader.word("known")),
        hello: reader.word("hello") == "on",
        ping_every: reader.int("ping_every"),
        silence: reader.int("silence"),
        client: ClientConfig {
            kind: Client::named(reader.word("client")),
            from: reader.int("produce_from"),
            every: reader.int("produce_every"),
            count: reader.int("produce_count") as u32,
            fanout: reader.int("produce_fanout") as u32,
            balance: reader.int("balance") as u32,
            overdraft: Overdraft::named(reader.word("overdraft")),
        },
        until: reader.int("until"),
    }
}

/// What follows gossip. Keys that need something else are refused.
fn then(reader: &mut ParamReader, participants: &Participants) -> Option<Then> {
    let then = reader.optional_word("then")?;
    let lottery = Lottery.name();
    if then != lottery {
        let needs = [format!("alg={lottery}"), format!("then={lottery}")];
        for param in lottery::PARAMS {
            reader.only_with(param.key, &needs);
        }
    }
    for (param, names) in OF_VOTES.iter().filter(|(_, names)| !names.contains(&then)) {
        let needs: Vec<String> = names.iter().map(|name| format!("then={name}")).collect();
        reader.only_with(param.key, &needs);
    }
    if then == lottery {
        return Some(Then::Lottery(lottery::configure(reader, participants)));
    }
    let &protocol = PROTOCOLS.iter().find(|protocol| protocol.name() == then)?;
    Some(Then::Votes(protocol, protocol.payment_votes()?.configure(reader, participants)))
}
