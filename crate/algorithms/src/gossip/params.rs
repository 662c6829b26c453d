//! The parameters of gossip as types, and how they are read.

use bivouac_protocol::{Clients, Scenario};
use bivouac_scenario::params::Fallback::{Derived, Value};
use bivouac_scenario::params::Role::{Algorithm, Model, Size};
use bivouac_scenario::params::groups::{N, UNTIL, graph, strategy};
use bivouac_scenario::params::{DURATION, Param, SOME, SWITCH, TICKS_MAX, choice, names, param};
use bivouac_scenario::{P2PSIMPY, ParamReader, ParamType, choice};
use bivouac_sim::Tick;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::network::{Normal, Validation};

/// How long a node waits before it first asks, beyond one interval.
pub(crate) const PULL_AFTER: Normal = Normal { mean: 200_000, sd: 100_000 };
/// How often a node of p2psimpy's network checks its links, and after how long without a message it
/// gives one up.
pub(crate) const PING_EVERY: Tick = 500_000;
pub(crate) const SILENCE: Tick = 3_000_000;
/// How often the client pays, and what it has at first.
pub(crate) const PAY_EVERY: Tick = 200_000;
pub(crate) const BALANCE: u32 = 100;
/// To how many of its neighbours an honest client sends a payment.
pub(crate) const CLIENT_FANOUT: u32 = 5;
/// The most messages of a run. It may send more than was estimated, up to this limit.
const MESSAGES_MAX: u128 = 4_000_000;
/// Without `until`, periodic gossip goes on for at most so many intervals after the last payment.
const INTERVALS_MAX: Tick = 200;

/// The parameters of gossip.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct GossipConfig {
    /// How nodes pass on payments.
    pub service: Service,
    /// To how many nodes a payment or block is sent on, or how many are asked.
    pub fanout: u32,
    /// How many times it is sent on after its first hop.
    pub ttl: u32,
    /// How often a node asks, or how long a round takes.
    pub interval: Tick,
    /// Whether nodes behave as in p2psimpy's network. They make links by a hello and check them by
    /// pings. A list of payments in a message still grows on its way, because it is no copy.
    pub is_p2psimpy: bool,
    /// Whether nodes go on pinging a neighbour whose link they have given up, and link to it again.
    /// Miners do. In p2psimpy's gossip a link that was given up is lost for good.
    pub restores_links: bool,
    /// What receivers check.
    pub validation: Validation,
    /// What the client does.
    pub client: ClientConfig,
    /// Whether the run ends as soon as all correct nodes have all payments.
    pub ends_when_delivered: bool,
}

/// What the client does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClientConfig {
    /// Whether it makes two versions of each payment.
    pub kind: Client,
    /// To how many nodes it is linked at most; 0 if there is no client.
    pub links: u32,
    /// When it first pays.
    pub from: Tick,
    /// How many times at most.
    pub count: u32,
    /// Whether a payment that its account does not cover counts, too. Else it tries until the end.
    pub counts_skips: bool,
    /// Whether its account must cover only the first version of a payment, as in the conflicts
    /// notebook.
    pub may_overdraw: bool,
}

impl Service {
    /// Whether nodes gossip in rounds, each with one random node. A payment is not sent on
    /// otherwise.
    pub(crate) fn has_rounds(self) -> bool {
        matches!(self, Self::UniformPush | Self::UniformPull | Self::UniformPushPull)
    }

    /// Whether nodes act again and again, so that a run never comes to rest.
    pub(crate) fn is_periodic(self) -> bool {
        !matches!(self, Self::Push | Self::Flood | Self::Direct)
    }
}

impl GossipConfig {
    /// The round at a tick: 0 before the first.
    pub(crate) fn round_at(&self, tick: Tick) -> u64 {
        tick / self.interval
    }

    /// The client as a part of the graph, if there is one.
    pub(crate) fn clients(&self) -> Clients {
        Clients { count: u32::from(self.client.links > 0), links: self.client.links }
    }

    /// The default of `until`. Without intervals, a run comes to rest by itself.
    pub(super) fn time_limit(&self) -> Tick {
        let last_payment = self.client.from + Tick::from(self.client.count) * PAY_EVERY;
        if self.service.is_periodic() {
            last_payment + INTERVALS_MAX * self.interval
        } else {
            TICKS_MAX
        }
    }
}

choice! {
    /// How nodes pass on payments.
    Service {
        /// Push: each copy is sent on to a few nodes.
        Push = "push",
        /// Pull: each node regularly asks a few others for payments that it does not have.
        Pull = "pull",
        /// Pull with ranges: a node sends only the highest number of each client.
        Ranged = "ranged",
        /// Push and pull.
        PushPull = "push_pull",
        /// Flooding: a new payment is sent on to all neighbours.
        Flood = "flood",
        /// Nothing is sent on. Whoever makes something sends it to all neighbours.
        Direct = "direct",
        /// The textbook's push: in each round every node sends what it has to a random node.
        UniformPush = "uniform_push",
        /// The textbook's pull: in each round every node asks a random node for what it lacks.
        UniformPull = "uniform_pull",
        /// The textbook's push-pull: in each round every node does both with a random node.
        UniformPushPull = "uniform_push_pull",
    }
}

choice! {
    /// What the client does.
    Client {
        /// There is none.
        None = "none",
        /// It makes one version of each payment.
        Honest = "honest",
        /// It cheats: half of its neighbours get another version of each payment.
        Conflicting = "conflicting",
    }
}

/// Sets the limits of a run with payments, and what its receivers check. `time_limit` applies
/// unless the scenario has the key `until`.
pub(crate) fn adjust(scenario: &mut Scenario, validation: Validation, time_limit: Tick) {
    scenario.until.get_or_insert(time_limit.min(TICKS_MAX));
    scenario.network.validation = Some(validation);
    scenario.message_limit = MESSAGES_MAX;
}

/// The tick before which a run with payments ends.
pub(crate) fn until(scenario: &Scenario) -> Tick {
    scenario.until.expect("`adjust` has set a limit")
}

/// Reads the parameters. In an ideal network the client pays at once, and each version of a payment
/// begins at one node.
pub(crate) fn configure(reader: &ParamReader) -> GossipConfig {
    let is_p2psimpy = reader.word("network") == P2PSIMPY;
    let kind = Client::named(reader.word("client"));
    let rejects = reader.settings.word("signatures") != Some("off");
    let service = Service::named(reader.word("gossip"));
    let has_limit = reader.settings.time("until").is_some();
    GossipConfig {
        service,
        ends_when_delivered: !has_limit && service.is_periodic(),
        fanout: reader.int("fanout") as u32,
        ttl: reader.int("ttl") as u32,
        interval: reader.settings.time("interval").expect("the table has a default"),
        is_p2psimpy,
        restores_links: false,
        validation: Validation { rejects, takes_time: is_p2psimpy },
        client: ClientConfig {
            kind,
            links: match kind {
                Client::None => 0,
                _ if is_p2psimpy => 6,
                Client::Honest => 1,
                Client::Conflicting => 2,
            },
            from: if is_p2psimpy { 1_000_000 } else { 0 },
            count: if kind == Client::None { 0 } else { reader.int("payments") as u32 },
            counts_skips: !has_limit,
            may_overdraw: is_p2psimpy,
        },
    }
}

/// The parameters of all protocols whose nodes pass on payments.
#[rustfmt::skip]
pub(crate) const PAYMENTS: &[Param] = &[
    N,
    param("payments", Size, ParamType::Int { min: 0, max: 65_535 }, Value("1")).unit("payments")
        .defaults_with(&[("network", P2PSIMPY, "21")])
        .needs(&[("client", &["honest", "conflicting"])]),
    param("interval", Algorithm, DURATION, Value("100ms"))
        .defaults_with(&[("network", P2PSIMPY, "500ms")])
        .needs(&[("gossip", &["pull", "ranged", "push_pull", "uniform_push", "uniform_pull",
            "uniform_push_pull"])]),
    graph("complete").defaults_with(&[("network", P2PSIMPY, "random")]),
];

/// The strategies of Byzantine nodes, by their names in links.
pub(super) const STRATEGIES: [(&str, Strategy); 3] =
    [("tamper", Strategy::Tamper), ("silent", Strategy::Silent), ("honest", Strategy::Honest)];

/// The parameters of gossip without a lottery.
#[rustfmt::skip]
pub(crate) const PARAMS: &[Param] = &[
    strategy(&names(&STRATEGIES), "tamper"),
    param("gossip", Algorithm, choice(Service::NAMES), Value("uniform_push"))
        .defaults_with(&[("network", P2PSIMPY, "pull")]).prominent(),
    param("fanout", Size, SOME, Value("3")).unit("nodes")
        .needs(&[("gossip", &["push", "pull", "ranged", "push_pull"])]),
    param("ttl", Size, ParamType::Int { min: 0, max: 100 }, Value("4")).unit("hops")
        .needs(&[("gossip", &["push", "push_pull"])]),
    param("client", Algorithm, choice(Client::NAMES), Value("honest")).prominent(),
    param("signatures", Model, choice(SWITCH), Value("on"))
        .defaults_with(&[("network", P2PSIMPY, "off")]),
    Param { default: Derived("the last payment + 200ms + 200 * interval"), ..UNTIL }
        .defaults_with(&[("network", P2PSIMPY, "5.2s")]),
];
