//! Scenarios of programs that readers write.

use std::fmt::Write;

/// The scenario of a program with some settings.
pub(crate) fn scenario(program: &str, settings: &str) -> String {
    let escaped = program.bytes().fold(String::new(), |mut text, byte| {
        write!(text, "%{byte:02X}").expect("a string takes all");
        text
    });
    format!("v=2&alg=program&{settings}&py={escaped}")
}

/// The interpreter's problem that has ended a run, as `Debug` prints it.
pub(crate) fn problem(report: &bivouac::RunReport) -> String {
    format!("{:?}", report.error.as_ref().and_then(|it| bivouac::programs::problem_of(&it.error)))
}
