//! TypeScript declarations of the data that the page gets, generated from the types in Rust.

use crate::{assignment, check};
use bivouac_algorithms::{generals, gossip, lottery};
use bivouac_programs as programs;
use bivouac_protocol::{self as protocol, encode, preview};
use bivouac_sim::trace::{CHANGE_NAMES, NO_VALUE, OUTCOME_NAMES};
use bivouac_sim::{NO_PROPOSAL, TAMPERED};
use std::collections::BTreeSet;
use ts_rs::{Config, TS, TypeVisitor};

/// Collects the declaration of each type that it visits, and those of all types that it contains.
struct Declarations(BTreeSet<String>);

impl TypeVisitor for Declarations {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        let config = Config::default().with_large_int("number");
        // Primitive types and containers have no path, and need no declaration.
        if T::output_path().is_some() && self.0.insert(format!("export {}", T::decl(&config))) {
            T::visit_dependencies(self);
        }
    }
}

/// The top-level types that the page sends or receives. The types of their fields are found
/// automatically.
type Roots = (
    (crate::Request, crate::describe::Description, preview::Preview, encode::Header),
    (protocol::report::RunReport, protocol::run::Progress, programs::ProgramCall),
    (generals::GeneralsExtension, generals::ReportTree, check::CheckReport),
    (assignment::Assignment, assignment::AssignmentError, assignment::Grade),
    (crate::questions::QuestionAnswer, bivouac_interpreter::Problem),
    (bivouac_interpreter::TracebackEntry, protocol::theorem::Assumption),
    (
        preview::ParsedScenario,
        lottery::proof_of_work::Hashing,
        crate::sweep::ChartGrid,
        crate::sweep::ChartError,
    ),
    (crate::edge_list::EdgeList, crate::edge_list::EdgeListError),
    (crate::exercises::Exercise, crate::exercises::NoExercise, check::Counterexample),
    Extensions,
);

/// The types of the extra fields that algorithms add to shared types such as `RunReport`.
/// `EXTENDED` declares which shared type each one extends.
type Extensions = (
    (generals::GeneralsPreview, lottery::LotteryPreview, programs::ProgramPreview),
    (gossip::PaymentsExtension, programs::ProgramExtension),
    (gossip::PaymentsHeader, programs::ProgramHeader),
    (generals::GeneralsAssumption, lottery::LotteryAssumption),
);

const EXTENDED: [&str; 4] = [
    "export type ParsedScenario = SharedParsedScenario & Partial<GeneralsPreview & LotteryPreview & ProgramPreview>;",
    "export type RunReport = SharedRunReport & Partial<PaymentsExtension & ProgramExtension>;",
    "export type Header = SharedHeader & Partial<PaymentsHeader & ProgramHeader>;",
    "export type Assumption = SharedAssumption | GeneralsAssumption | LotteryAssumption;",
];

/// The declarations of all types that the page gets.
pub fn declarations() -> String {
    let mut declarations = Declarations(BTreeSet::new());
    Roots::visit_generics(&mut declarations);
    let mut text = Vec::from_iter(declarations.0);
    add_literal_types(&mut text);
    text.extend(EXTENDED.map(String::from));
    text.join("\n\n") + "\n"
}

/// Declares the names and special values that occur in a trace as TypeScript literal types. The
/// page's type check then rejects a misspelt name, or a constant that differs from the core's.
fn add_literal_types(text: &mut Vec<String>) {
    text.extend([
        format!("export type EventName = {:?}[number];", crate::REGISTRY.event_names),
        format!("export type OutcomeName = {OUTCOME_NAMES:?}[number];"),
        format!("export type ChangeName = {CHANGE_NAMES:?}[number];"),
        format!("export type PageKeys = {:?};", crate::scenario::PAGE_KEYS),
        format!("export type NoValue = {NO_VALUE};"),
        format!("export type NoProposal = {};", NO_PROPOSAL.0),
        format!("export type Tampered = {};", TAMPERED.0),
    ]);
}
