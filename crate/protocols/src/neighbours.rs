//! Majority among neighbours: in each round every node sends its value to its neighbours and takes
//! the most common value that they sent (local majority rule; Goles and Olivos 1980 for two values
//! at once). In the exercise of the course, nodes vote one after another within a round.
//!
//! The nodes must converge, and to a value that was among the most common ones at the start.
//! A node without neighbours keeps its value.

pub mod evaluation;
mod params;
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
    Algorithm, AlgorithmStep, Config, EngineRun, Family, Members, OF_A_MESSAGE, Protocol,
    ProtocolRun, STEP, Scenario, Speed,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::params::groups::{GRAPH_DETAILS, INPUTS};
use bivouac_scenario::{Alphabet, ParamReader};
use bivouac_sim::engine::{Engine, Setup};
use bivouac_sim::trace::{EventKind, Record};
use bivouac_sim::trace::{RoundSpan, Trace};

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
        alphabet: Alphabet::Letters,
        family: Family::Votes,
        has_program: false,
        proposals: false,
        tolerance: None,
        speed: Speed::Fast,
        steps: STEPS,
        title: None,
        event_kinds: &[],
        measures: &[MEASURES],
    },
    params: &[params::PARAMS, GRAPH_DETAILS],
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

    fn configure(&self, reader: &mut ParamReader, _members: &Members) -> Config {
        params::configure(reader, self.among_all)
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        Cost::rounds(scenario.links(), scenario.config::<VotingConfig>().rounds.into())
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        let setup = Setup { observer: Some(voter::observer(scenario)), ..scenario.setup(record) };
        let engine = Engine::new(setup, voters(scenario));
        Box::new(EngineRun { engine, judge: properties::judge, report: report::report })
    }

    fn rounds(&self, scenario: &Scenario, trace: &Trace) -> Vec<RoundSpan> {
        trace.rounds_of_nodes(scenario.config::<VotingConfig>().update != Update::Sync)
    }

    fn evaluate(&self, scenario: &Scenario) -> Option<RunResult> {
        evaluation::evaluate(scenario).map(|vote| report::result(scenario, &vote))
    }
}
