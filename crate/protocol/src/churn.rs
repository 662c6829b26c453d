//! Tells in advance whether churn would end a run early. A run can have only [`CHANGES_MAX`] moments
//! at which a node goes offline or comes back, and a slow algorithm on a fast network needs more.
//!
//! A run that cannot finish in time is refused, and one that may not finish gets a notice.

use crate::Scenario;
use bivouac_scenario::params::groups::DELAY_MAX;
use bivouac_scenario::units::time_text;
use bivouac_scenario::{Allowed, InputError, Notice, Reason};
use bivouac_sim::Tick;
use bivouac_sim::omissions::CHANGES_MAX;

/// The factor by which the time of the last allowed change can differ from its estimate.
const TOLERANCE: f64 = 1.1;

/// Bounds on how long a run takes if no limit but `until` stops it, in ticks.
#[derive(Clone, Copy, Debug)]
pub struct DurationBounds {
    /// The run lasts at least this long, except for at most one seed in a billion.
    pub shortest: Tick,
    /// A generous estimate, which few runs exceed.
    pub longest: Tick,
}

/// About when churn reaches its limit, in ticks, if each of its cycles takes `extra_ticks` more than
/// the mean. `None` without churn.
fn limit_tick(scenario: &Scenario, extra_ticks: Tick) -> Option<f64> {
    let churn = scenario.network.churn?;
    let cycles = f64::from(CHANGES_MAX / 2) / (scenario.n as usize - scenario.faulty.len()) as f64;
    let cycle = churn.up.mean + churn.down.mean + extra_ticks;
    Some(churn.warm_up.map_or(0.0, |it| it.mean as f64) + cycles * cycle as f64)
}

/// The error for a scenario whose run is certain to reach the limit.
pub(crate) fn error(scenario: &Scenario) -> Option<InputError> {
    // A period of less than a tick is rounded up.
    let latest = limit_tick(scenario, 1)? * TOLERANCE;
    let shortest = within_time_limit(scenario, scenario.protocol.duration(scenario).shortest);
    let values = remedies(scenario).filter(|_| shortest > latest)?;
    let got = scenario.settings.get("churn")?.to_display_text();
    Some(InputError::new(Reason::TooMuchChurn, "churn", &got, Allowed::OneOf { values }))
}

/// The notice for a scenario whose run may reach the limit.
pub(crate) fn notice(scenario: &Scenario) -> Option<Notice> {
    remedies(scenario).map(|remedies| Notice::MuchChurn { remedies })
}

/// Settings such as `delay=500ms`, each of which keeps the run within the limit. `None` if it needs
/// none.
fn remedies(scenario: &Scenario) -> Option<Vec<String>> {
    let earliest = limit_tick(scenario, 0)? / TOLERANCE;
    let longest = within_time_limit(scenario, scenario.protocol.duration(scenario).longest);
    (longest > earliest).then(|| {
        // A cycle takes a fixed number of delays, unless the network has regions.
        let delay = (scenario.network.delay as f64 * longest / earliest) as Tick;
        let delay = Some(with_one_digit(delay, 1))
            .filter(|&delay| delay <= DELAY_MAX && scenario.network.regions.is_none());
        let delay = delay.map(|delay| format!("delay={}", time_text(delay)));
        let until = format!("until={}", time_text(with_one_digit(earliest as Tick, 0)));
        delay.into_iter().chain([until]).collect()
    })
}

fn within_time_limit(scenario: &Scenario, ticks: Tick) -> f64 {
    ticks.min(scenario.until.unwrap_or(Tick::MAX)) as f64
}

/// Keeps only the first digit of `ticks`, and adds `increment` to that digit.
fn with_one_digit(ticks: Tick, increment: Tick) -> Tick {
    let unit = Tick::pow(10, ticks.max(1).ilog10());
    (ticks / unit + increment).saturating_mul(unit)
}
