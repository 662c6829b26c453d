//! The parameters of gossip, and the configuration that is built from them.

use bivouac_protocol::{Clients, Scenario};
use bivouac_scenario::params::Fallback::{Derived, Value};
use bivouac_scenario::params::Role::{Algorithm, Model, Size};
use bivouac_scenario::params::groups::{N, UNTIL, graph_param, strategy_param};
use bivouac_scenario::params::{
    DURATION, ON_OFF_CHOICES, POSITIVE_COUNT, Param, TICKS_MAX, choice, choice_names, param,
};
use bivouac_scenario::{P2PSIMPY, ParamReader, ParamType, choice};
use bivouac_sim::Tick;
use bivouac_sim::byzantine_strategies::Strategy;
use bivouac_sim::network::{Normal, Validation};

/// A node first pulls (asks its neighbours for payments) after one gossip `interval` plus this
/// random delay, in ticks.
pub(crate) const PULL_AFTER: Normal = Normal { mean: 200_000, sd: 100_000 };
/// In the p2psimpy network, a node checks its links every `PING_EVERY` ticks, and drops a link
/// after `LINK_TIMEOUT` ticks without a message.
pub(crate) const PING_EVERY: Tick = 500_000;
pub(crate) const LINK_TIMEOUT: Tick = 3_000_000;
/// The time between two payments of the client in ticks, and its starting balance in coins.
pub(crate) const PAY_EVERY: Tick = 200_000;
pub(crate) const BALANCE: u32 = 100;
/// To how many of its neighbours an honest client sends a payment.
pub(crate) const CLIENT_FANOUT: u32 = 5;
/// The message limit for gossip and the lottery. It is higher than for other algorithms, because
/// their number of messages can only be estimated in advance, and a run may exceed the estimate.
const MESSAGES_MAX: u128 = 4_000_000;
/// If `until` is not set, periodic gossip continues for at most this many intervals after the last
/// payment.
const INTERVALS_MAX: Tick = 200;

/// The parameters of gossip.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct GossipConfig {
    /// How nodes pass on payments.
    pub service: GossipVariant,
    /// The number of neighbours to which a payment or block is forwarded, or from which a node
    /// pulls.
    pub fanout: u32,
    /// The time to live: how many times a payment or block is forwarded after its first hop.
    pub ttl: u32,
    /// The time between two pulls, or the length of a round of uniform gossip, in ticks.
    pub interval: Tick,
    /// If true, nodes behave as in the simulator p2psimpy (`docs/origins.md`). They create links
    /// with a hello and check them with pings, and a list of payment ids in a message keeps growing
    /// while the message is in transit.
    pub is_p2psimpy: bool,
    /// If true, nodes keep pinging a neighbour whose link they have dropped, and link to it again
    /// when it answers. Miners do this. If false, a dropped link is lost for good.
    pub restores_links: bool,
    /// Whether receivers reject invalid messages, and whether validation takes time.
    pub validation: Validation,
    /// The behaviour of the client that makes the payments.
    pub client: ClientConfig,
    /// Whether the run ends as soon as all correct nodes have all payments.
    pub ends_when_delivered: bool,
}

/// The behaviour of the client that makes the payments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClientConfig {
    /// Whether the client is honest, makes two conflicting versions of each payment, or is absent.
    pub kind: Client,
    /// The maximum number of nodes that the client is linked to, or 0 if there is no client.
    pub links: u32,
    /// The tick of the client's first payment.
    pub from: Tick,
    /// The maximum number of payments.
    pub count: u32,
    /// If true, an attempt to pay that the client's balance does not cover still counts towards
    /// `count`. If false, the client keeps trying until the run ends.
    pub counts_skips: bool,
    /// If true, the client's balance only has to cover the first version of a payment, so paying
    /// the second version can overdraw the account.
    pub may_overdraw: bool,
}

impl ClientConfig {
    /// The tick at which the client is due to make the last of its `count` payments.
    pub(crate) fn last_periodic_payment(&self) -> Tick {
        self.from + Tick::from(self.count.saturating_sub(1)) * PAY_EVERY
    }
}

impl GossipVariant {
    /// Whether this is uniform gossip, where payments spread only in rounds, with one random
    /// partner per node.
    pub(crate) fn has_rounds(self) -> bool {
        matches!(self, Self::UniformPush | Self::UniformPull | Self::UniformPushPull)
    }

    /// Whether nodes act on a repeating timer, so that the run never comes to rest by itself.
    pub(crate) fn is_periodic(self) -> bool {
        !matches!(self, Self::Push | Self::Flood | Self::Direct)
    }
}

impl GossipConfig {
    /// The round of uniform gossip at `tick`, which is 0 before the first round.
    pub(crate) fn round_at(&self, tick: Tick) -> u64 {
        tick / self.interval
    }

    /// Describes the client for building the network graph: whether there is one, and to how many
    /// nodes it is linked.
    pub(crate) fn clients(&self) -> Clients {
        Clients { count: u32::from(self.client.links > 0), links: self.client.links }
    }

    /// The default time limit (`until`) in ticks. Variants of gossip without a repeating timer run
    /// out of events by themselves, so they get the largest possible limit.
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
    /// The values of the key `gossip`: how nodes spread payments.
    GossipVariant {
        /// Push: a node forwards each copy that it receives to a few random neighbours.
        Push = "push",
        /// Pull: each node regularly asks a few others for payments that it does not have.
        Pull = "pull",
        /// Pull with ranges: a node lists only its highest payment number, not every id.
        Ranged = "ranged",
        /// Push and pull.
        PushPull = "push_pull",
        /// Flooding: a node forwards each new payment to all its neighbours.
        Flood = "flood",
        /// No forwarding. A payment or block reaches only the nodes to which its creator sends it.
        Direct = "direct",
        /// Uniform push, as in textbooks: in each round, every node sends its payments to one
        /// random neighbour.
        UniformPush = "uniform_push",
        /// Uniform pull, as in textbooks: in each round, every node asks one random neighbour for
        /// the payments that it lacks.
        UniformPull = "uniform_pull",
        /// Uniform push-pull, as in textbooks: in each round, every node sends its payments to one
        /// random neighbour and asks it for missing ones.
        UniformPushPull = "uniform_push_pull",
    }
}

choice! {
    /// The values of the key `client`: how the client that makes payments behaves.
    Client {
        /// The run has no client, and so no payments.
        None = "none",
        /// The client makes one version of each payment.
        Honest = "honest",
        /// The client double-spends: half of its neighbours get a different version of each
        /// payment.
        Conflicting = "conflicting",
    }
}

/// Completes a gossip or lottery `scenario` with its message limit and the way in which receivers
/// validate messages. `time_limit` becomes its time limit unless the scenario sets `until`.
pub(crate) fn adjust_scenario(scenario: &mut Scenario, validation: Validation, time_limit: Tick) {
    scenario.until.get_or_insert(time_limit.min(TICKS_MAX));
    scenario.network.validation = Some(validation);
    scenario.message_limit = MESSAGES_MAX;
}

/// The time limit of a gossip or lottery run, in ticks. Such a scenario always has one, because
/// `adjust` fills in a default.
pub(crate) fn run_time_limit(scenario: &Scenario) -> Tick {
    scenario.until.expect("`adjust` has set a limit")
}

/// Builds a [`GossipConfig`] from the settings. With `network=ideal`, the client starts paying at
/// once, and sends each version of a payment to a single node.
pub(crate) fn configure(reader: &ParamReader) -> GossipConfig {
    let is_p2psimpy = reader.choice("network") == P2PSIMPY;
    let kind = Client::from_name(reader.choice("client"));
    let rejects = reader.settings.choice("signatures") != Some("off");
    let service = GossipVariant::from_name(reader.choice("gossip"));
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
pub(crate) const PAYMENT_PARAMS: &[Param] = &[
    N,
    param("payments", Size, ParamType::Int { min: 0, max: 65_535 }, Value("1")).unit("payments")
        .defaults_with(&[("network", P2PSIMPY, "21")])
        .needs(&[("client", &["honest", "conflicting"])]),
    param("interval", Algorithm, DURATION, Value("100ms"))
        .defaults_with(&[("network", P2PSIMPY, "500ms")])
        .needs(&[("gossip", &["pull", "ranged", "push_pull", "uniform_push", "uniform_pull",
            "uniform_push_pull"])]),
    graph_param("complete").defaults_with(&[("network", P2PSIMPY, "random")]),
];

/// The strategies of Byzantine nodes, by their names in links.
pub(super) const STRATEGIES: [(&str, Strategy); 3] =
    [("tamper", Strategy::Tamper), ("silent", Strategy::Silent), ("honest", Strategy::Honest)];

/// The parameters of gossip without a lottery.
#[rustfmt::skip]
pub(crate) const PARAMS: &[Param] = &[
    strategy_param(&choice_names(&STRATEGIES), "tamper"),
    param("gossip", Algorithm, choice(GossipVariant::NAMES), Value("uniform_push"))
        .defaults_with(&[("network", P2PSIMPY, "pull")]).prominent(),
    param("fanout", Size, POSITIVE_COUNT, Value("3")).unit("nodes")
        .needs(&[("gossip", &["push", "pull", "ranged", "push_pull"])]),
    param("ttl", Size, ParamType::Int { min: 0, max: 100 }, Value("4")).unit("hops")
        .needs(&[("gossip", &["push", "push_pull"])]),
    param("client", Algorithm, choice(Client::NAMES), Value("honest")).prominent(),
    param("signatures", Model, choice(ON_OFF_CHOICES), Value("on"))
        .defaults_with(&[("network", P2PSIMPY, "off")]),
    Param { default: Derived("the last payment + 200ms + 200 * interval"), ..UNTIL }
        .defaults_with(&[("network", P2PSIMPY, "5.2s")]),
];
