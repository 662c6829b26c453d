//! Majority among neighbours: in each round every peer sends its value to its neighbours and takes
//! the most common value that they sent (local majority rule; Goles and Olivos 1980 for two values
//! at once). In the exercise of the course notebook, peers vote one after another within a round.
//!
//! The nodes must converge, and to a value that was among the most common ones at the start.
//! Clients send their values, but these do not count, and nobody waits for clients. A peer without
//! neighbours keeps its value.

pub mod evaluation;
mod params;
mod payment_votes;
mod properties;
mod report;
mod vote_counts;
mod voter;

pub(super) use params::ROUNDS_OF_VOTES;
pub use params::{NeighbourTie, Stop, Update, VoteRule, VotingConfig};
pub(super) use report::MEASURES;
pub use vote_counts::VoteCounts;
pub use voter::{Vote, Voter, slot, voters};

use crate::protocol::cost::Cost;
use crate::protocol::monitor::PropertyInfo;
use crate::protocol::run_result::RunResult;
use crate::protocol::{
    Algorithm, AlgorithmStep, Capabilities, Config, EngineRun, OF_A_MESSAGE, Participants,
    PaymentVotes, Protocol, ProtocolRun, STEP, Scenario, Speed,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::params::groups::{ANY_GRAPH, INPUTS};
use bivouac_scenario::{Alphabet, ParamReader};
use bivouac_sim::trace::{EventKind, Record};

/// A majority vote, among all or among neighbours.
pub struct MajorityVote {
    pub(super) algorithm: &'static Algorithm,
    /// The parameters that not all majority votes have.
    pub(super) params: &'static [&'static [Param]],
    /// Whether everybody votes with everybody.
    pub(super) among_all: bool,
}

/// Majority among neighbours.
pub static NEIGHBOURS: MajorityVote = MajorityVote {
    algorithm: &Algorithm {
        name: "neighbours",
        settings: &["n", "values", "adv", "topo", "update", "tie", "seed"],
        alphabet: Alphabet::Letters,
        capabilities: Capabilities { votes: true, observer: true, ..Capabilities::NONE },
        tolerance: None,
        speed: Speed::Fast,
        steps: STEPS,
        title: None,
        event_kinds: &[],
        measures: MEASURES,
    },
    params: &[params::PARAMS, ANY_GRAPH],
    among_all: false,
};

/// The steps of a majority vote.
pub(super) const STEPS: &[AlgorithmStep] = &[
    AlgorithmStep { name: "tell", kinds: OF_A_MESSAGE, ..STEP },
    AlgorithmStep {
        name: "choose",
        kinds: &[EventKind::HOLD, EventKind::TOSS],
        rounds: (1, u16::MAX),
        weight: 3,
        ..STEP
    },
    AlgorithmStep {
        name: "stop",
        kinds: &[EventKind::DECIDE, EventKind::UNANIMOUS],
        weight: 8,
        ..STEP
    },
];

impl Protocol for MajorityVote {
    fn algorithm(&self) -> &'static Algorithm {
        self.algorithm
    }

    fn params(&self) -> Vec<Param> {
        let shared = [params::MAJORITY_VOTES, ROUNDS_OF_VOTES, INPUTS].concat();
        [shared, self.params.concat()].concat()
    }

    fn properties(&self, scenario: &Scenario) -> Vec<PropertyInfo> {
        properties::list(scenario)
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        params::configure(reader, participants, self.among_all)
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::rounds(scenario.links(), scenario.config::<VotingConfig>().rounds.into())
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        let instance = scenario.instance().with_observer(voter::observer(scenario));
        let engine = scenario.engine(instance, voters(scenario), record);
        Box::new(EngineRun { engine, judge: properties::judge, report: report::report })
    }

    fn derived(&self, scenario: &Scenario, key: &str) -> Option<String> {
        (key == "order_seed").then(|| scenario.config::<VotingConfig>().order_seed.to_string())
    }

    fn capabilities(&self, scenario: &Scenario) -> Capabilities {
        let voting: &VotingConfig = scenario.config();
        Capabilities {
            synchronous: voting.update == Update::Sync,
            observer: voting.stop == Stop::Oracle,
            ..self.algorithm.capabilities
        }
    }

    fn evaluate(&self, scenario: &Scenario) -> Option<RunResult> {
        evaluation::evaluate(scenario).map(|vote| report::result(scenario, &vote))
    }

    fn payment_votes(&self) -> Option<&'static dyn PaymentVotes> {
        Some(if self.among_all {
            &payment_votes::AMONG_ALL
        } else {
            &payment_votes::AMONG_NEIGHBOURS
        })
    }
}
