//! Runs a majority vote that has too many nodes to simulate message by message. It is computed
//! round by round instead, and the trace records the changes of values but no messages. Above
//! 10,000 nodes, the trace holds only the final values.

use super::fast_evaluation::VoteEvaluation;
use super::{properties, report, trace_tables};
use bivouac_protocol::encode::NamedColumn;
use bivouac_protocol::monitor::Judgement;
use bivouac_protocol::{ProtocolReport, RunBackend, Scenario};
use bivouac_sim::engine::Faults;
use bivouac_sim::trace::Trace;

/// A large vote in progress, which is computed round by round without the engine.
pub(super) struct LargeRun {
    vote: VoteEvaluation,
    /// An empty fault schedule, which `RunBackend::faults` has to return. A run with scheduled
    /// faults is simulated in the engine instead.
    faults: Faults,
    /// The empty trace of a huge vote, until that is over.
    unused_trace: Option<Trace>,
}

impl LargeRun {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let mut trace = Some(Trace::without_messages(scenario.n));
        let unused_trace = trace.take_if(|_| super::is_huge(scenario));
        Self { vote: VoteEvaluation::new(scenario, trace), faults: Faults::default(), unused_trace }
    }
}

impl RunBackend for LargeRun {
    fn trace(&self) -> &Trace {
        self.vote.trace.as_ref().or(self.unused_trace.as_ref()).expect("it was made with a trace")
    }

    fn faults(&self) -> &Faults {
        &self.faults
    }

    /// Converts `budget` from events to rounds, counting each round as one event per node.
    fn advance(&mut self, budget: u32) -> bool {
        let rounds = budget.div_ceil(self.vote.decisions.len() as u32);
        let is_over = (0..rounds).any(|_| self.vote.next_round());
        if let Some(trace) = self.unused_trace.take_if(|_| is_over) {
            self.vote.record_final_state(trace);
        }
        is_over
    }

    fn judge(&self, scenario: &Scenario) -> Judgement {
        properties::judge_trace(scenario, self.trace(), self.vote.observation())
    }

    fn report(&self, scenario: &Scenario, _: &Judgement) -> ProtocolReport {
        let held_values = self.trace().tally().held_values.clone();
        ProtocolReport { held_values, ..report::from_evaluation(scenario, &self.vote) }
    }

    fn columns(&self, scenario: &Scenario) -> Vec<NamedColumn<'static>> {
        trace_tables::turn_columns(scenario, &Vec::from_iter(&self.vote.turns), self.trace())
    }
}
