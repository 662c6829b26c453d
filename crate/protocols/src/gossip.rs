//! Gossip among nodes: a node that receives a payment sends it on to a few neighbours (push), or
//! regularly asks a few neighbours for payments that it does not have (pull; Demers et al.,
//! "Epidemic algorithms for replicated database maintenance", PODC 1987). The course's network of
//! 2020 has push, pull, pull with ranges, and push with pull. There are also flooding, and no
//! sending on at all.
//!
//! A node keeps the first version of a payment that it receives. Clients make payments and receive
//! nothing. Where nodes hold different versions in the end, another run may decide on one.

mod config;
mod links;
mod message;
mod node;
mod store;
mod wallet;

pub(crate) use config::{
    BALANCE, Client, GossipConfig, PARAMS, PAY_EVERY, PAYMENTS, PING_EVERY, Service, configure,
};
pub(crate) use message::{Content, GossipMessage};
pub(crate) use node::{BlockProducer, GossipNode, WIN, nodes};
pub(crate) use store::{Store, StoredPayment};
