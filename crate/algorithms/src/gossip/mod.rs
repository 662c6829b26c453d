//! Gossip among nodes: a node that receives a payment sends it on to a few neighbours (push), or
//! regularly asks a few neighbours for payments that it does not have (pull; Demers et al.,
//! "Epidemic algorithms for replicated database maintenance", PODC 1987). The network of p2psimpy
//! has push, pull, pull with ranges, and push with pull. There are also flooding, and no sending on
//! at all.
//!
//! A node keeps the first version of a payment that it receives. Clients make payments and receive
//! nothing. Where nodes hold different versions in the end, another run may decide on one.

pub(crate) mod config;
mod cost;
mod follow_up;
pub mod ledger;
mod links;
pub(crate) mod measures;
mod message;
mod node;
mod params;
mod properties;
mod protocol;
mod report;
mod run;
mod store;
mod trace_tables;
mod wallet;

pub(crate) use message::{Content, GossipMessage};
pub(crate) use node::{BlockProducer, GossipNode, WIN, nodes};
pub(crate) use params::{
    BALANCE, Client, GossipConfig, PAY_EVERY, PAYMENTS, PING_EVERY, Service, configure,
};
pub(crate) use store::{Store, StoredPayment};

pub(crate) use protocol::MESSAGE_STEPS;
pub use protocol::{PaymentProtocol, PaymentTerms, PaymentsHeader, PaymentsPreview};
pub use report::{PaymentReport, PaymentsPart, Settlement};

use bivouac_protocol::{Algorithm, AlgorithmStep, Family, STEP, Speed};
use bivouac_scenario::Alphabet;

/// Gossip among nodes.
pub static GOSSIP: PaymentProtocol = PaymentProtocol {
    algorithm: &ALGORITHM,
    params: params::PARAMS,
    configure: |reader, _members| config::configure(reader, None),
};

static ALGORITHM: Algorithm = Algorithm {
    name: "gossip",
    alphabet: Alphabet::Letters,
    family: Family::Payments,
    has_program: false,
    proposals: false,
    tolerance: None,
    speed: Speed::Slow,
    steps: STEPS,
    title: None,
    event_kinds: ledger::EVENT_KINDS,
    measures: &[measures::OF_PAYMENTS],
};

const STEPS: &[AlgorithmStep] = &[
    AlgorithmStep { name: "make", kinds: &["produce", "skip"], weight: 5, ..STEP },
    AlgorithmStep { name: "keep", kinds: &["store", "reject"], ..STEP },
    AlgorithmStep { name: "link", kinds: &["link", "unlink"], ..STEP },
    MESSAGE_STEPS[0],
    MESSAGE_STEPS[1],
    MESSAGE_STEPS[2],
    MESSAGE_STEPS[3],
];
