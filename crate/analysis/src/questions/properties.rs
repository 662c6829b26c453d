//! The properties of a run beside agreement and validity: those of a built-in algorithm, and those
//! that a fault model checks in a program.

use super::ERROR;
use bivouac_protocols::protocol::Scenario;
use bivouac_protocols::protocol::run::Run;
use bivouac_protocols::protocol::violation::{PropertyKind, Violation};
use bivouac_scenario::{Allowed, InputError};
use bivouac_sim::trace::{Record, Status};

/// The names of the properties that the runs of a scenario have.
pub(super) fn names(scenario: &Scenario) -> Vec<String> {
    let built_in = scenario.protocol.properties(scenario).iter();
    let built_in = built_in.filter_map(|&(.., name)| name.map(String::from));
    built_in.chain(scenario.protocol.monitored_properties(scenario)).collect()
}

/// Whether a property has `held`, is `violated`, `undecided` or `vacuous` at the end of the run.
/// `None` if it is none of [`names`].
///
/// # Errors
/// If the run costs too much, or if it needs a fault model and has none.
pub(super) fn status(scenario: &Scenario, name: &str) -> Result<Option<&'static str>, InputError> {
    let mut built_in = scenario.protocol.properties(scenario).iter();
    if let Some(&(verdict, ..)) = built_in.find(|&&(.., own)| own == Some(name)) {
        let run = Run::of(scenario.clone(), Record::Everything)?.finish();
        return Ok(Some(last_verdict(&run, verdict)));
    }
    if !scenario.protocol.monitored_properties(scenario).iter().any(|it| it == name) {
        return Ok(None);
    }
    if scenario.model.is_some() {
        let report = Run::of(scenario.clone(), Record::SumsOnly)?.finish().report();
        return Ok(Some(report.violation.map_or("held", |it| beside(&it, name))));
    }
    // Without a model, termination is the verdict on the decisions.
    if name == "termination" {
        return Ok(None);
    }
    let needs = ["faults=…", "timing=…", "problem=…"].map(String::from).into();
    Err(InputError::value("question", name, Allowed::OnlyWith { needs }))
}

fn last_verdict(run: &Run, verdict: &str) -> &'static str {
    if run.report().verdict.is_none() {
        return ERROR;
    }
    let last =
        run.verdicts().into_iter().rfind(|it| it.property == verdict && it.subject.is_none());
    match last.map_or(Status::Undecided, |it| it.status) {
        Status::Held | Status::Reached => "held",
        Status::Violated | Status::Capped => "violated",
        Status::Undecided => "undecided",
        Status::Vacuous => "vacuous",
    }
}

/// What the first violation of a run says about a property. A violation of safety ends the run, so
/// all else is undecided. At the deadline, safety has held, and termination is judged first.
fn beside(violation: &Violation, name: &str) -> &'static str {
    let own = |prefix: &str| name.strip_prefix(prefix) == violation.name.as_deref();
    match violation.property {
        PropertyKind::Error => ERROR,
        PropertyKind::Integrity if name == "integrity" => "violated",
        PropertyKind::LogAgreement if name == "log_agreement" => "violated",
        PropertyKind::Invariant if own("invariant_") => "violated",
        PropertyKind::Termination => match (&violation.name, name.starts_with("eventually_")) {
            (None, false) if name == "termination" => "violated",
            (Some(_), true) if own("eventually_") => "violated",
            (_, true) => "undecided",
            (_, false) => "held",
        },
        _ => "undecided",
    }
}
