//! TypeScript declarations of the data that the page gets, generated from the types in Rust.

use crate::analysis::{conditions, forecast, map, measures, moment, report, search, sweep};
use crate::scenario::preview;
use crate::{describe, protocol, run, scenario, trace};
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
    text.join("\n\n") + "\n"
}

/// What is known before a run.
fn scenarios(text: &mut Vec<String>) {
    declare!(
        text,
        scenario::InputError,
        scenario::Reason,
        scenario::Allowed,
        scenario::Notice,
        scenario::ParamType,
        scenario::params::Param,
        scenario::params::Fallback,
        scenario::params::Group,
        scenario::cost::Band,
        protocol::Algorithm,
        protocol::AlgorithmStep,
        protocol::RunTraits,
        protocol::Speed,
        protocol::ValidDecision,
        crate::Request,
        describe::Description,
        preview::Preview,
        preview::Valid,
        preview::Cost,
        preview::Nearest,
        conditions::Condition,
        forecast::Forecast,
        forecast::HeardCounts,
        forecast::LoyalDecisions,
        forecast::PathMessages,
        forecast::PathMessage,
    );
}

/// The types of results.
fn results(text: &mut Vec<String>) {
    declare!(
        text,
        report::Report,
        report::Counts,
        report::Verdict,
        report::NodeReport,
        report::Generals,
        report::InstanceReport,
        report::InterventionReport,
        trace::InterventionDetail,
        trace::Missed,
        trace::RoundSpan,
        trace::Status,
        trace::VerdictEvent,
        measures::Measure,
        report::Answer,
        report::Output,
        report::Pair,
        report::Printed,
        report::RunFault,
        crate::analysis::checks::Agreement,
        crate::analysis::checks::Validity,
        crate::analysis::checks::Termination,
        run::Progress,
        bivouac_interpreter::Problem,
        moment::Reply,
        moment::ProgramCall,
        moment::LineMoment,
        moment::Variable,
        moment::Tally,
        moment::ReportTree,
        moment::Level,
        moment::Count,
        map::Ground,
        map::Finding,
        map::Judgement,
        crate::questions::QuestionAnswer,
        sweep::Outcome,
        sweep::Distribution,
        sweep::Bin,
        sweep::Share,
        search::SearchProgress,
        search::SearchReport,
        search::Goal,
        crate::MessageKind,
        trace::encode::Header,
        trace::encode::Table,
        trace::encode::Column,
        trace::encode::Network,
    );
}
