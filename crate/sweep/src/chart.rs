//! A sweep as the page computes it for a chart. Its workers share no memory, so the totals of some
//! runs travel between them as text. They have the same seeds and sums as `bivouac sweep`.

use crate::axis::Axis;
use crate::sample::{Outcome, RunSet, charted_result, single_cell_grid};
use crate::{Columns, Grid, Quantity, Row, SeedBlock, Sums, run_block};
use bivouac_protocol::preview::preview;
use bivouac_protocol::rewriting::is_constant;
use bivouac_protocol::run::too_many_messages_error;
use bivouac_protocol::{Registry, Scenario};
use bivouac_scenario::params::Role;
use bivouac_scenario::{Allowed, InputError, Notice, Source};
use bivouac_sim::trace::Record;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Range;

/// The most values on each axis of a chart. With more, a point could not be told from the next.
const AXIS_VALUES_MAX: usize = 101;
/// The most points of a chart.
const POINTS_MAX: usize = 1_111;
/// A point lists this many of its runs one by one.
const LISTED_RUNS: u64 = 100;

/// The points of a chart.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ChartGrid {
    /// For each axis, the values of its first key, as the user wrote them or a range expands.
    pub axes: Vec<Vec<String>>,
    /// Every combination of the values. The last axis changes fastest.
    pub points: Vec<ChartPoint>,
}

/// One combination of settings in a chart.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ChartPoint {
    /// Its scenario. The seeds of its runs derive from that of this text.
    pub text: String,
    /// The value of each setting except code, including defaults, and of each constant of a program
    /// that an axis varies. Empty if there is an `error`.
    pub values: BTreeMap<String, String>,
    /// Why the scenario is invalid or too large.
    pub error: Option<InputError>,
    /// Warnings, such as that a setting has no effect.
    pub notices: Vec<Notice>,
}

/// Why a chart has no points.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ChartError {
    /// The index of the axis that is malformed or too long.
    pub axis: usize,
    /// What is wrong with it.
    pub error: InputError,
}

impl ChartGrid {
    /// Lists the points of the scenario `text` along `axes`, which are in the syntax of `--vary`.
    ///
    /// # Errors
    ///
    /// If an axis is malformed, or there are too many points.
    pub fn new(
        registry: &'static Registry,
        text: &str,
        axes: &[String],
    ) -> Result<Self, Box<ChartError>> {
        let mut others = 1;
        let mut values = Vec::new();
        for (axis, given) in axes.iter().enumerate() {
            let fail = |error| Box::new(ChartError { axis, error });
            let read = Axis::read(registry, given).map_err(fail)?;
            let max = AXIS_VALUES_MAX.min(POINTS_MAX / others);
            if read.value_count() > max {
                let allowed = if max == AXIS_VALUES_MAX {
                    Allowed::ChartAxis { max }
                } else {
                    Allowed::ChartPoints { max, others, points: POINTS_MAX }
                };
                return Err(fail(InputError::bad_value("vary", given, allowed)));
            }
            others *= read.value_count();
            values.push(read.values.into_iter().map(|mut all| all.swap_remove(0)).collect());
        }
        let grid = Grid::new(registry, text, axes, 1)
            .map_err(|error| Box::new(ChartError { axis: 0, error }))?;
        let point = |cell: crate::Cell| ChartPoint::new(&grid, cell.values);
        Ok(Self { axes: values, points: grid.cells().map(point).collect() })
    }
}

impl ChartPoint {
    fn new(grid: &Grid, varied: Vec<(String, String)>) -> Self {
        let (registry, text) = (grid.registry, grid.text_with(&varied));
        let preview = preview(registry, &text, Source::File);
        // A run that is too large to trace may still be computed without a trace.
        let error = preview.errors.first().and_then(|first| {
            Scenario::parse(registry, &text).map_or_else(
                |_| Some(first.clone()),
                |scenario| too_many_messages_error(&scenario, Record::Totals),
            )
        });
        let values = preview.parsed.filter(|_| error.is_none()).map_or_default(|parsed| {
            let settings = parsed.values.into_iter().map(|(key, value)| (key.to_owned(), value));
            let settings =
                settings.filter(|(key, _)| registry.params.role(key) != Some(Role::Code));
            let constants = varied.into_iter().filter(|(key, _)| is_constant(registry, key));
            settings.chain(constants).collect()
        });
        Self { text, values, error, notices: preview.notices }
    }
}

/// What some runs of one point add up to.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Totals {
    sums: Sums,
    /// The charted results of the first runs, by run number.
    listed: BTreeMap<u64, String>,
}

impl Totals {
    /// Executes the runs numbered `runs` of the scenario `text`. The chart shows their result `fact`.
    pub fn of(registry: &'static Registry, text: &str, fact: &str, runs: Range<u64>) -> Self {
        let grid = single_cell_grid(registry, text).showing(Quantity::read(fact));
        let block = SeedBlock { cell: 0, seeds: runs.clone() };
        let mut totals = Self::default();
        for (index, result) in runs.zip(run_block(&grid, &block)) {
            totals.sums.add(&grid, index, result.as_ref());
            if let Some(result) = result.filter(|_| index < LISTED_RUNS) {
                totals.listed.insert(index, charted_result(registry, &result, fact));
            }
        }
        totals
    }

    /// Adds up the totals of different runs, each as [`Self::to_text`] wrote it.
    ///
    /// # Panics
    ///
    /// If a text has another origin.
    pub fn from_texts(parts: &[String]) -> Self {
        let mut all = Self::default();
        for text in parts {
            let part: Self = serde_json::from_str(text).expect("the core wrote these totals");
            all.sums.merge(&part.sums);
            all.listed.extend(part.listed);
        }
        all
    }

    /// The totals as a text that only [`Self::from_texts`] reads.
    #[expect(clippy::missing_panics_doc, reason = "numbers and strings always have a JSON form")]
    pub fn to_text(&self) -> String {
        serde_json::to_string(self).expect("the totals are numbers and strings")
    }

    /// Summarises the runs: as the share with the result `marked`, or else as their mean.
    pub fn summary(
        self,
        registry: &'static Registry,
        text: &str,
        fact: &str,
        marked: Option<String>,
    ) -> RunSet {
        let grid = single_cell_grid(registry, text);
        let cell = grid.cell(0);
        let seed = |index| grid.seed(&cell, index).to_string();
        let outcome =
            |(value, (count, first))| Outcome { value, count: count as u32, seed: seed(first) };
        let outcomes = self.sums.outcomes.into_iter().map(outcome).collect();
        let listed = self.listed.into_iter().map(|(index, value)| (seed(index), value));
        RunSet::of_outcomes(registry, text, fact, marked, outcomes).listing(listed.collect())
    }
}

/// The header and the rows that `bivouac sweep --show` writes as CSV. For each point, `totals` has
/// the totals of its finished runs.
///
/// # Errors
///
/// If an axis is malformed.
pub fn chart_table(
    registry: &'static Registry,
    text: &str,
    axes: &[String],
    show: &str,
    totals: &[Vec<String>],
) -> Result<Vec<Vec<String>>, InputError> {
    let grid = Grid::new(registry, text, axes, 1)?.showing(Quantity::read(show));
    let sums: Vec<Sums> = totals.iter().map(|parts| Totals::from_texts(parts).sums).collect();
    let rows = sums.iter().enumerate().map(|(cell, sums)| Row::new(&grid, cell, sums));
    let mut rows: Vec<Row> = rows.collect();
    // Like an interrupted sweep, a stopped chart has no rows for the points that it has not reached.
    rows.retain(|row| row.runs + row.refused > 0);
    let columns = Columns::of(&grid, &rows);
    Ok(std::iter::once(columns.names()).chain(rows.iter().map(|row| columns.fields(row))).collect())
}
