//! Random agreement: Ben-Or, "Another advantage of free choice", PODC 1983, protocols A and B.
//!
//! A round has two phases. Phase 1: send your value, wait for n - f messages, and propose the value
//! that enough of them have, or none. Phase 2: send your proposal and wait for n - f messages. If
//! enough of them propose the same value, adopt it; if many do, decide it; if too few do, toss a
//! coin. Protocol B tolerates f traitors if n > 5f, protocol A with f crashes if n > 2f. The
//! notebook's cell is a third mode with fixed thresholds.
//!
//! A decision is valid if it is the value that all loyal peers start with, if they start with one.
//! In protocol A all peers count, because a peer is sincere until it crashes.

mod params;
mod payment_votes;
mod peer;

pub use params::{BenOrConfig, Coin, Mode};
pub use peer::{Peer, peers};

use crate::protocol::cost::Cost;
use crate::protocol::properties::{Condition, Validity, deciders, keeps_unanimous_input};
use crate::protocol::report::{Measure, measure};
use crate::protocol::{
    Algorithm, AlgorithmStep, Analyses, Capabilities, Config, OF_A_MESSAGE, Participants,
    PaymentVotes, Protocol, ProtocolReport, ProtocolRun, STEP, Scenario, Speed, ValidDecision,
};
use bivouac_scenario::params::Param;
use bivouac_scenario::{Alphabet, ParamReader};
use bivouac_sim::Value;
use bivouac_sim::engine::Engine;
use bivouac_sim::trace::{EventKind, Record};

/// Random agreement.
pub struct BenOr;

const STEPS: &[AlgorithmStep] = &[
    AlgorithmStep { name: "report", kinds: OF_A_MESSAGE, phase: 1, ..STEP },
    AlgorithmStep { name: "propose", kinds: OF_A_MESSAGE, phase: 2, ..STEP },
    AlgorithmStep {
        name: "adopt",
        kinds: &[EventKind::HOLD],
        rounds: (1, u16::MAX),
        weight: 4,
        ..STEP
    },
    AlgorithmStep { name: "toss", kinds: &[EventKind::TOSS], weight: 6, ..STEP },
    AlgorithmStep { name: "decide", kinds: &[EventKind::DECIDE], weight: 9, ..STEP },
];

static ALGORITHM: Algorithm = Algorithm {
    name: "benor",
    settings: &["n", "f", "adv", "mode", "coin", "seed"],
    alphabet: Alphabet::Letters,
    capabilities: Capabilities {
        votes: true,
        proposals: true,
        valid: ValidDecision::Unanimous,
        ..Capabilities::NONE
    },
    tolerance: Some("f"),
    speed: Speed::Medium,
    steps: STEPS,
    analyses: Analyses::NONE,
};

impl Protocol for BenOr {
    fn algorithm(&self) -> &'static Algorithm {
        &ALGORITHM
    }

    fn params(&self) -> Vec<Param> {
        params::params()
    }

    fn measures(&self) -> &'static [Measure] {
        const { &[measure("tosses", "coins")] }
    }

    fn configure(&self, reader: &mut ParamReader, participants: &Participants) -> Config {
        params::configure(reader, participants)
    }

    fn cost(&self, scenario: &Scenario) -> Cost {
        let n = u128::from(scenario.n);
        Cost::rounds(2 * n * (n - 1), scenario.config::<BenOrConfig>().rounds.into())
    }

    fn start(&self, scenario: &Scenario, record: Record) -> Box<dyn ProtocolRun> {
        let mut engine = scenario.engine(scenario.instance(), peers(scenario), record);
        if scenario.config::<BenOrConfig>().mode == Mode::Seed {
            Engine::end_when_all_decided(&mut *engine, scenario.n);
        }
        engine
    }

    fn report(&self, scenario: &Scenario, engine: &Engine) -> ProtocolReport {
        let mut report = ProtocolReport::of_trace(scenario, engine.trace());
        let tosses = &engine.trace().tally().tosses;
        let tosses = deciders(scenario).map(|node| u64::from(tosses[node as usize])).sum();
        report.measures.insert("tosses", tosses);
        report
    }

    fn validity(&self, scenario: &Scenario, decisions: &[Option<Value>]) -> Validity {
        let all_count = scenario.config::<BenOrConfig>().mode == Mode::A;
        let inputs = scenario.inputs.iter().zip(0..);
        let inputs = inputs.filter(|&(_, node)| all_count || scenario.is_honest(node));
        keeps_unanimous_input(scenario, decisions, inputs.map(|(&input, _)| input))
    }

    fn default_model(&self, scenario: &Scenario) -> &'static [(&'static str, &'static str)] {
        match scenario.config::<BenOrConfig>().mode {
            Mode::A => &[("faults", "crash"), ("timing", "async")],
            Mode::B | Mode::Seed => &[("faults", "byzantine"), ("timing", "async")],
        }
    }

    fn conditions(&self, scenario: &Scenario) -> Vec<Condition> {
        let ben_or: &BenOrConfig = scenario.config();
        let (n, f) = (u64::from(scenario.n), u64::from(ben_or.f));
        let enough = match ben_or.mode {
            Mode::A => Condition::at_least("n>=2f+1", n, 2 * f + 1),
            Mode::B | Mode::Seed => Condition::at_least("n>=5f+1", n, 5 * f + 1),
        };
        vec![enough, Condition::at_least("f>=faulty", f, scenario.faulty.len() as u64)]
    }

    fn derived(&self, scenario: &Scenario, key: &str) -> Option<String> {
        (key == "f").then(|| scenario.config::<BenOrConfig>().f.to_string())
    }

    fn payment_votes(&self) -> Option<&'static dyn PaymentVotes> {
        Some(&payment_votes::Votes)
    }
}
