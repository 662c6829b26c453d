//! TypeScript declarations of the data that the page gets, generated from the types in Rust.

use bivouac_algorithms::generals;
use bivouac_algorithms::{gossip, lottery};
use bivouac_programs as programs;
use bivouac_protocol::{self as protocol, encode, preview};
use bivouac_sim::trace::{CHANGE_NAMES, NO_VALUE, OUTCOME_NAMES};
use bivouac_sim::{NO_PROPOSAL, TAMPERED};
use ts_rs::{Config, TS};

/// Adds the declarations of some types to a text.
macro_rules! declare {
    ($text:ident, $($type:ty),+ $(,)?) => {
        $( $text.push(format!("export {}", <$type>::decl(&Config::default().with_large_int("number")))); )+
    };
}

/// The declarations of all types that the page gets.
pub fn declarations() -> String {
    let mut text = Vec::new();
    scenarios(&mut text);
    results(&mut text);
    checks(&mut text);
    assignments(&mut text);
    extensions(&mut text);
    codes(&mut text);
    text.join("\n\n") + "\n"
}

/// The names and the special values in a trace, as literal types. So the type check of the page
/// rejects a misspelt name, or a constant that differs from the core's.
fn codes(text: &mut Vec<String>) {
    text.extend([
        format!("export type EventName = {:?}[number];", crate::REGISTRY.event_names),
        format!("export type OutcomeName = {OUTCOME_NAMES:?}[number];"),
        format!("export type ChangeName = {CHANGE_NAMES:?}[number];"),
        format!("export type NoValue = {NO_VALUE};"),
        format!("export type NoProposal = {};", NO_PROPOSAL.0),
        format!("export type Tampered = {};", TAMPERED.0),
    ]);
}

/// The extensions of the shared types, and these types with all extensions that the page may find
/// in them. The page asks for [`generals::OmReport`] by itself.
fn extensions(text: &mut Vec<String>) {
    declare!(text, generals::GeneralsPreview, generals::ResultWithoutRun);
    declare!(text, gossip::PaymentsExtension, gossip::PaymentsHeader, lottery::LotteryPreview);
    declare!(text, programs::ProgramExtension, programs::ProgramHeader, programs::ProgramPreview);
    declare!(text, generals::GeneralsAssumption, lottery::LotteryAssumption);
    text.extend([
        "export type Assumption = SharedAssumption | GeneralsAssumption | LotteryAssumption;".into(),
        "export type Valid = SharedValid & Partial<GeneralsPreview & LotteryPreview & ProgramPreview>;".into(),
        "export type Report = SharedReport & Partial<PaymentsExtension & ProgramExtension>;".into(),
        "export type Header = SharedHeader & Partial<PaymentsHeader & ProgramHeader>;".into(),
    ]);
}

/// What is known before a run.
fn scenarios(text: &mut Vec<String>) {
    declare!(
        text,
        bivouac_scenario::InputError,
        bivouac_scenario::Reason,
        bivouac_scenario::Allowed,
        bivouac_scenario::Notice,
        bivouac_scenario::ParamType,
        bivouac_scenario::params::Param,
        bivouac_scenario::params::Fallback,
        bivouac_scenario::params::Role,
        protocol::cost::Band,
        protocol::Algorithm,
        protocol::AlgorithmStep,
        protocol::Family,
        programs::Handlers,
        protocol::Speed,
        crate::describe::Description,
        crate::Request,
        preview::Preview,
        preview::Valid,
        preview::CostPreview,
        preview::Nearest,
        protocol::conditions::Condition,
        generals::Forecast,
        generals::HeardCounts,
        generals::LoyalDecisions,
    );
}

/// The results of the checker.
fn checks(text: &mut Vec<String>) {
    use crate::check::exhaustive::{ExhaustiveReport, Progress, Reason};
    use crate::check::{
        CheckProgress, CheckReport, CheckResult, ModelReport, Origin, Series, StoryStep,
    };
    declare!(text, ExhaustiveReport, Progress, Reason);
    declare!(text, CheckProgress, CheckReport, CheckResult, ModelReport, Origin, Series, StoryStep);
}

/// Assignments and their grades.
fn assignments(text: &mut Vec<String>) {
    use crate::assignment::{Assignment, AssignmentCase, AssignmentError, Grade, GradeResult};
    declare!(text, Assignment, AssignmentCase, AssignmentError, Grade, GradeResult);
}

/// The types of results.
fn results(text: &mut Vec<String>) {
    declare!(
        text,
        protocol::report::Report,
        protocol::violation::Violation,
        protocol::violation::NodeFields,
        protocol::violation::ViolationReason,
        protocol::violation::RunEnd,
        protocol::limit::Limit,
        protocol::assumptions::Assumption,
        protocol::monitor::PropertyKind,
        protocol::monitor::PropertyInfo,
        protocol::monitor::Verdict,
        protocol::monitor::VerdictEvent,
        protocol::report::MessageCounts,
        protocol::report::NodeReport,
        generals::OmReport,
        gossip::PaymentReport,
        gossip::Settlement,
        protocol::report::FaultReport,
        bivouac_sim::trace::FaultDetail,
        bivouac_sim::trace::Missed,
        bivouac_sim::trace::RoundSpan,
        protocol::report::Measure,
        generals::RuleOutcome,
        programs::Output,
        programs::Command,
        programs::Printed,
        protocol::report::RunError,
        protocol::run::Progress,
        bivouac_interpreter::Problem,
        bivouac_interpreter::TracebackEntry,
        programs::ProgramCall,
        programs::Variable,
        generals::ReportTree,
        generals::Level,
        bivouac_analysis::questions::QuestionAnswer,
        bivouac_analysis::sweep::RunSet,
        lottery::formulas::Formula,
        bivouac_analysis::sweep::Share,
        crate::MessageKind,
        encode::Header,
        encode::Table,
        encode::Column,
        gossip::PaymentTerms,
    );
}
