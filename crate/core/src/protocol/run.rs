//! A run of any protocol, for the code that advances it.

use super::ProtocolReport;
use crate::analysis::monitor;
use crate::scenario::Scenario;
use crate::simulation::engine::{Engine, Nodes};
use crate::simulation::node::Node;
use crate::trace::VerdictLog;
use std::fmt;

/// A run in progress.
pub(crate) trait ProtocolRun {
    /// The engine that runs now.
    fn engine(&self) -> &Engine;
    /// Handles at most `budget` events and says whether the run is over.
    fn advance(&mut self, budget: u32) -> bool;
    /// The report on the run. The faulty of `scenario` are those of the whole run.
    fn report(&self, scenario: &Scenario) -> ProtocolReport;
    /// The verdicts along the run, with the same `scenario`.
    fn verdicts(&self, scenario: &Scenario) -> VerdictLog {
        monitor::verdicts(scenario, self.engine().trace())
    }
}

/// Most protocols need one engine and nothing else.
impl<N: Node + 'static> ProtocolRun for Engine<Nodes<N>> {
    fn engine(&self) -> &Engine {
        self
    }

    fn advance(&mut self, budget: u32) -> bool {
        let engine: &mut Engine = self;
        engine.advance(budget)
    }

    fn report(&self, scenario: &Scenario) -> ProtocolReport {
        scenario.protocol.report(scenario, self)
    }
}

impl fmt::Debug for dyn ProtocolRun {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        fmt::Debug::fmt(self.engine(), f)
    }
}
