//! The parameters of gossip as types, and how they are read.

use bivouac_scenario::params::Fallback::{Required, Value};
use bivouac_scenario::params::Group::{Algorithm, Generals, Network};
use bivouac_scenario::params::{NODES, Param, SOME, SOME_TICKS, SWITCH, TICKS, choice, param};
use bivouac_scenario::{ParamReader, ParamType, choice};
use bivouac_sim::Tick;
use bivouac_sim::network::Normal;

/// The parameters of gossip.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct GossipConfig {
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
    /// When gossip ends.
    pub until: Tick,
}

/// What clients do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClientConfig {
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

impl Service {
    /// Whether peers gossip in rounds, each with one random peer. A payment is not sent on
    /// otherwise.
    pub(crate) fn has_rounds(self) -> bool {
        matches!(self, Self::UniformPush | Self::UniformPull | Self::UniformPushPull)
    }
}

impl GossipConfig {
    /// The round at a tick: 0 before the first.
    pub(crate) fn round_at(&self, tick: Tick) -> u64 {
        tick / self.pull_every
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

/// Reads the parameters.
pub(crate) fn configure(reader: &ParamReader) -> GossipConfig {
    GossipConfig {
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

/// The parameters of all protocols whose peers pass on payments.
#[rustfmt::skip]
pub(crate) const PAYMENTS: &[Param] = &[
    param("n", Generals, NODES, Required).unit("peers"),
    param("clients", Generals, ParamType::Int { min: 0, max: 100 }, Value("1")).unit("clients"),
    param("fanout", Algorithm, SOME, Value("3")).unit("peers")
        .needs(&[("gossip", &["push", "pull", "ranged", "push_pull"])]),
    param("ttl", Algorithm, ParamType::Int { min: 0, max: 100 }, Value("4")).unit("hops")
        .needs(&[("gossip", &["push", "push_pull"])]),
    param("pull_every", Algorithm, SOME_TICKS, Value("500000")).unit("ticks")
        .needs(&[("gossip", &["pull", "ranged", "push_pull", "uniform_push", "uniform_pull",
            "uniform_push_pull"])]),
    param("pull_after", Algorithm, TICKS, Value("200000")).unit("ticks")
        .needs(&[("gossip", &["pull", "ranged", "push_pull"])]),
    param("pull_after_sd", Algorithm, TICKS, Value("100000")).unit("ticks")
        .needs(&[("gossip", &["pull", "ranged", "push_pull"])]),
    param("known", Algorithm, choice(KnownMode::NAMES), Value("sent"))
        .needs(&[("gossip", &["pull", "push_pull"])]),
    param("client", Generals, choice(Client::NAMES), Value("conflicting")),
    param("ties", Generals, ParamType::Int { min: 1, max: 100 }, Value("6")).unit("draws"),
    param("produce_from", Generals, TICKS, Value("1000000")).unit("ticks"),
    param("produce_every", Generals, SOME_TICKS, Value("200000")).unit("ticks"),
    param("produce_count", Generals, ParamType::Int { min: 0, max: 65_535 }, Value("65535"))
        .unit("payments"),
    param("produce_fanout", Generals, SOME, Value("5")).unit("peers")
        .needs(&[("client", &["plain"])]),
    param("balance", Generals, ParamType::Int { min: 0, max: 1_000_000 }, Value("100"))
        .unit("coins").needs(&[("client", &["conflicting"])]),
    param("overdraft", Generals, choice(Overdraft::NAMES), Value("refused"))
        .needs(&[("client", &["conflicting"])]),
    param("ping_every", Network, SOME_TICKS, Value("500000")).unit("ticks")
        .needs(&[("hello", &["on"])]),
    param("silence", Network, SOME_TICKS, Value("3000000")).unit("ticks")
        .needs(&[("hello", &["on"])]),
];

/// What faulty peers may do.
const STRATEGIES: &[&str] = &["tamper", "silent", "honest"];

/// The parameters of gossip without a lottery from the start.
#[rustfmt::skip]
pub(crate) const PARAMS: &[Param] = &[
    param("adv", Generals, choice(STRATEGIES), Value("tamper")),
    param("gossip", Algorithm, choice(Service::NAMES), Value("pull")),
    param("hello", Network, choice(SWITCH), Value("on")),
    param("until", Network, SOME_TICKS, Value("5200000")).unit("ticks"),
];
