//! The definition of a sweep: a scenario, the settings that vary, and how many seeds are run for
//! each combination of their values. Such a combination is called a cell.

use crate::DURATION_MEASURE;
use crate::axis::Axis;
use crate::quantity::Quantity;
use bivouac_protocol::Registry;
use bivouac_protocol::monitor::Name;
use bivouac_protocol::rewriting::{plain_text, with_constants};
use bivouac_protocol::{Algorithm, Scenario, Speed};
use bivouac_scenario::Pairs;
use bivouac_scenario::{Allowed, InputError, ParamType, Source};
use bivouac_sim::rng::{Purpose, draw};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::OnceLock;

/// The definition of a sweep: a base scenario, the settings that vary, and the number of seeds to
/// run for each combination of their values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grid {
    /// The list of algorithms with which the sweep's scenarios are parsed.
    pub(crate) registry: &'static Registry,
    /// The text of the base scenario, in which the varied settings are replaced for each
    /// combination of values.
    scenario: String,
    /// The keys that vary, with their values; keys that vary together share an axis.
    axes: Vec<Axis>,
    /// The number of runs, each with its own seed, for each combination of settings.
    seeds: u64,
    /// If true, the sweep reports the simulated duration of every run, so no run may be computed by
    /// the faster methods that skip the engine.
    pub needs_duration: bool,
    /// What the sweep's chart shows, if it has one. See [`Self::showing`].
    pub(crate) shown: Option<Quantity>,
    cell_count: usize,
    /// The names of the properties and of the scenarios' own measures, once they are needed.
    names: OnceLock<(Vec<Name>, Vec<Name>)>,
}

/// One cell of a sweep's grid: a combination of one value for each key that varies. Cells are
/// built on demand, because a sweep may have a million of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The varied keys with their values in this combination, in the order in which the sweep lists
    /// the keys.
    pub values: Vec<(String, String)>,
    /// The text of the scenario with this combination of settings, without a seed.
    text: String,
    /// The scenario's seed, from which those of the runs derive, once it is needed.
    seed: OnceLock<u64>,
}

/// A unit of work in a sweep: a range of the runs for one combination of settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeedBlock {
    /// The index of the combination of settings for [`Grid::cell`].
    pub cell: usize,
    /// The numbers of the runs within that combination of settings. Each run's seed is derived from
    /// its number.
    pub seeds: Range<u64>,
}

/// The number of runs in one unit of work (`SeedBlock`) of a sweep.
const RUNS_PER_BLOCK: u64 = 64;
/// The maximum number of combinations of settings in a sweep.
pub(crate) const CELLS_MAX: usize = 1_000_000;
/// The maximum number of runs for each combination of settings.
pub const SEEDS_MAX: u64 = 1_000_000_000;
pub(crate) const CELL_LIMIT: Allowed = Allowed::Entries { max: CELLS_MAX };

impl Grid {
    /// Defines a sweep from a scenario, the settings to vary (`axes`), and the number of seeds for
    /// each combination of values. An axis is a text such as `n=4..16` or `strategy=flip,split` or,
    /// for keys that vary together, `n-t=9-3,4-2`.
    ///
    /// # Errors
    ///
    /// If an axis is malformed, or there are too many combinations or seeds.
    pub fn new(
        registry: &'static Registry,
        scenario: &str,
        axes: &[String],
        seeds: u64,
    ) -> Result<Self, InputError> {
        let axes =
            axes.iter().map(|axis| Axis::read(registry, axis)).collect::<Result<Vec<_>, _>>()?;
        let scenario = plain_text(registry, scenario);
        Self {
            registry,
            scenario,
            axes,
            seeds,
            needs_duration: false,
            shown: None,
            cell_count: 0,
            names: OnceLock::new(),
        }
        .validated()
    }

    /// Makes this the sweep of a chart, whose table begins with the estimate of `quantity`.
    #[must_use]
    pub fn showing(mut self, quantity: Quantity) -> Self {
        self.needs_duration |= quantity.fact == DURATION_MEASURE.name;
        self.shown = Some(quantity);
        self
    }

    fn validated(mut self) -> Result<Self, InputError> {
        if !(1..=SEEDS_MAX).contains(&self.seeds) {
            let allowed = Allowed::Type(ParamType::Int { min: 1, max: SEEDS_MAX });
            return Err(InputError::bad_value("seeds", &self.seeds.to_string(), allowed));
        }
        let mut seen = BTreeSet::new();
        if let Some(key) = self.keys().find(|key| !seen.insert(*key)) {
            return Err(InputError::bad_value("vary", key, Allowed::Once));
        }
        let lengths = self.axes.iter().map(|axis| axis.values.len() as u128);
        let count = lengths.fold(1, u128::saturating_mul);
        if count > CELLS_MAX as u128 {
            return Err(InputError::bad_value("vary", &count.to_string(), CELL_LIMIT));
        }
        self.cell_count = count as usize;
        Ok(self)
    }

    /// Every combination of the varied settings, ordered so that the last setting changes fastest.
    pub fn cells(&self) -> impl ExactSizeIterator<Item = Cell> {
        (0..self.cell_count).map(|index| self.cell(index))
    }

    /// Builds the cell at position `index` of [`Self::cells`].
    pub fn cell(&self, index: usize) -> Cell {
        let mut stride = self.cell_count;
        let mut values = Vec::new();
        for axis in &self.axes {
            stride /= axis.value_count();
            values.extend(axis.settings(index / stride % axis.value_count()));
        }
        let pairs = Pairs::of(&self.text_with(&values)).without(|key, _| key == "seed");
        Cell { values, text: pairs.to_string(), seed: OnceLock::new() }
    }

    /// The keys that vary, in the order of the axes.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.axes.iter().flat_map(|axis| &axis.keys).map(String::as_str)
    }

    /// The keys that vary, in the order of the axes, each with its values.
    pub fn varied_keys(&self) -> Vec<(&str, Vec<&str>)> {
        let mut keys = Vec::new();
        for axis in &self.axes {
            for (index, key) in axis.keys.iter().enumerate() {
                let values = axis.values.iter().map(|values| values[index].as_str());
                keys.push((key.as_str(), values.collect()));
            }
        }
        keys
    }

    /// The names of the algorithms that occur in the sweep. There are several if `alg` is one of
    /// the varied settings.
    pub fn algorithm_names(&self) -> BTreeSet<String> {
        let algorithm = |cell: &Cell| Pairs::of(&cell.text).get("alg").map(String::from);
        self.cells().filter_map(|cell| algorithm(&cell)).collect()
    }

    /// Whether the sweep reports the simulated duration of this algorithm's runs. By default it
    /// does not for fast algorithms, whose results are computed without simulating time.
    pub fn has_duration(&self, algorithm: &Algorithm) -> bool {
        self.needs_duration || algorithm.speed != Speed::Fast
    }

    /// The distinct names of the properties in all scenarios of the sweep, in the order of their
    /// first occurrence.
    pub fn property_names(&self) -> impl Iterator<Item = &str> {
        self.names().0.iter().map(|name| &**name)
    }

    /// The distinct names of the measures that the sweep's scenarios define themselves, in addition
    /// to those of their algorithms.
    pub fn extra_measures(&self) -> impl Iterator<Item = &str> {
        self.names().1.iter().map(|name| &**name)
    }

    /// The distinct names of the properties and of the extra measures. An invalid cell counts too,
    /// because it may be valid with other seeds.
    fn names(&self) -> &(Vec<Name>, Vec<Name>) {
        self.names.get_or_init(|| {
            let mut all = (Vec::new(), Vec::new());
            let add = |names: &mut Vec<Name>, name| {
                if !names.contains(&name) {
                    names.push(name);
                }
            };
            for cell in self.cells() {
                let text = self.text_with(&cell.values);
                let Some(scenario) = Scenario::read(self.registry, &text, Source::File).scenario
                else {
                    continue;
                };
                scenario.properties().into_iter().for_each(|it| add(&mut all.0, it.name));
                scenario.extra_measures.into_iter().for_each(|name| add(&mut all.1, name));
            }
            all
        })
    }

    /// All units of work of the sweep in order. Together they cover every seed of every combination
    /// of settings.
    pub fn blocks(&self) -> impl Iterator<Item = SeedBlock> + '_ {
        (0..self.block_count()).map(|number| self.block(number))
    }

    /// The number of units of work (`SeedBlock`) into which the sweep is divided.
    pub fn block_count(&self) -> u64 {
        self.cell_count as u64 * self.seeds.div_ceil(RUNS_PER_BLOCK)
    }

    /// The block with the index `number`, which must be less than [`Self::block_count`].
    pub fn block(&self, number: u64) -> SeedBlock {
        let blocks_per_cell = self.seeds.div_ceil(RUNS_PER_BLOCK);
        let start = number % blocks_per_cell * RUNS_PER_BLOCK;
        let seeds = start..(start + RUNS_PER_BLOCK).min(self.seeds);
        SeedBlock { cell: (number / blocks_per_cell) as usize, seeds }
    }

    /// The scenarios of the runs numbered `seeds` for the combination of settings at index `cell`,
    /// with `None` for each invalid one. If the combination is valid, its text is parsed only once.
    pub(crate) fn scenarios(
        &self,
        cell: usize,
        seeds: Range<u64>,
    ) -> impl Iterator<Item = Option<Scenario>> {
        let cell = self.cell(cell);
        let template = self.read(&cell);
        cell.seed.get_or_init(|| template.as_ref().map_or(1, |it| it.seed));
        seeds.map(move |index| {
            let cell = &cell;
            let reseeded =
                template.as_ref().and_then(|template| template.with_seed(self.seed(cell, index)));
            reseeded.or_else(|| Scenario::parse(self.registry, &self.run_text(cell, index)).ok())
        })
    }

    /// The scenario text, including the seed, of run number `index` for the combination of settings
    /// `cell`.
    pub fn run_text(&self, cell: &Cell, index: u64) -> String {
        format!("{}&seed={}", cell.text, self.seed(cell, index))
    }

    /// The seed of run number `index` for the combination of settings `cell`.
    pub fn seed(&self, cell: &Cell, index: u64) -> u64 {
        draw(
            *cell.seed.get_or_init(|| self.read(cell).map_or(1, |it| it.seed)),
            Purpose::SWEEP,
            &[index],
        )
    }

    /// Parses the scenario of `cell` with the base seed. Returns `None` if it is invalid.
    fn read(&self, cell: &Cell) -> Option<Scenario> {
        Scenario::parse(self.registry, &self.text_with(&cell.values)).ok()
    }

    /// The text of the base scenario, with the keys in `values` set to the given values.
    pub(crate) fn text_with(&self, values: &[(String, String)]) -> String {
        let pairs = Pairs::of(&self.scenario).with(values.iter().cloned().collect());
        with_constants(self.registry, pairs.to_string())
    }
}

impl Cell {
    /// The text of the scenario with this combination of settings, without a seed.
    pub fn text(&self) -> &str {
        &self.text
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::REGISTRY;

    fn grid(axes: &[&str], seeds: u64) -> Result<Grid, InputError> {
        let axes: Vec<String> = axes.iter().map(ToString::to_string).collect();
        Grid::new(&REGISTRY, "v=2&alg=om&n=4&t=1&seed=9", &axes, seeds)
    }

    #[test]
    fn the_last_axis_varies_fastest_and_joined_keys_vary_together() {
        let cells = |axes: &[&str]| -> Vec<String> {
            let grid = grid(axes, 1).expect("a valid grid");
            grid.cells().map(|cell| cell.text().to_owned()).collect()
        };
        assert_eq!(cells(&["n=4..5", "t=0,1"]).len(), 4);
        assert_eq!(cells(&["n=4..5", "t=0,1"])[1], "v=2&alg=om&n=4&t=1");
        assert_eq!(cells(&["n-t=9-3,4-2"]), ["v=2&alg=om&n=9&t=3", "v=2&alg=om&n=4&t=2"]);
    }

    #[test]
    fn commas_separate_values_and_a_list_has_brackets() {
        for (axis, values) in [
            ("loss=0.1", &["0.1"][..]),
            ("delay=1.5ms, 2ms", &["1.5ms", "2ms"]),
            ("faulty=[0,1],[],3", &["0,1", "", "3"]),
            ("inputs=[[1,2]]", &["[1,2]"]),
            ("schedule=x('a,]'),[y(a=1,b='..'),z]", &["x('a,]')", "y(a=1,b='..'),z"]),
            ("edges-n=[0-1,1-2]-3,[0-1]-2", &["0-1,1-2", "0-1"]),
        ] {
            assert_eq!(grid(&[axis], 1).expect(axis).varied_keys()[0].1, values);
        }
    }

    #[test]
    fn blocks_cover_every_seed_of_every_cell_once() {
        let grid = grid(&["t=0..2"], 130).expect("a valid grid");
        let blocks: Vec<SeedBlock> = grid.blocks().collect();
        assert_eq!(blocks.len(), 9);
        assert_eq!(blocks[2], SeedBlock { cell: 0, seeds: 128..130 });
        assert_eq!((grid.block_count(), grid.block(8)), (9, blocks[8].clone()));
    }

    /// A sweep changes the seed of a parsed scenario instead of parsing each run's text, and both
    /// must give the same scenario. In these cases the seed decides the number and ids of the
    /// traitors, the order, the inputs, and whether a lie is possible.
    #[test]
    fn the_scenarios_of_a_cell_are_those_of_its_texts() {
        for text in [
            "v=2&alg=om&n=7&t=2&strategy=equivocate&faulty=random&order=random",
            "v=2&alg=om&n=9&t=random&m=2",
            "v=2&alg=om&n=7&faulty=1,3&seed=5&title=two",
            "v=2&alg=om&n=5&t=2&faulty=random&schedule=alter-3-to-1-round-2-says-r",
            "v=2&alg=om&n=6&t=0.4&faulty=random&rule=flat&schedule=drop-0-to-1-msg-1",
            "v=2&alg=neighbours&n=9&graph=random&t=2&faulty=random&values=3&shares=1,2,3",
            "v=2&alg=ben-or&n=8&t=random",
            "v=2&alg=lottery&n=8&t=1&faulty=random",
            "v=2&alg=om&n=3&t=4",
        ] {
            let grid = Grid::new(&REGISTRY, text, &[], 40).expect("a grid");
            let read =
                |index| Scenario::parse(&REGISTRY, &grid.run_text(&grid.cell(0), index)).ok();
            let blocks_per_cell: Vec<_> = (0..40).map(read).collect();
            assert_eq!(
                blocks_per_cell.iter().any(Option::is_some),
                !text.ends_with("t=4"),
                "{text}"
            );
            assert_eq!(grid.scenarios(0, 0..40).collect::<Vec<_>>(), blocks_per_cell, "{text}");
        }
    }

    /// For each combination of settings, valid or not, the sweep's scenarios must equal those that
    /// come from parsing the complete text.
    #[test]
    fn the_runs_of_a_cell_do_not_depend_on_the_form_of_its_text() {
        let packed = "v=2&z=S8xJt83PVcuzNVErsTVUK05NTbE1NwcA";
        let checked = "alg=om&n=4&t=1&seed=8";
        let checked = format!("v=2&c={}&{checked}", bivouac_scenario::checksum(checked));
        let mut cells = 0;
        let mut invalid = 0;
        for (text, axes) in [
            ("v=2&alg=om&n=4&t=1&seed=9", vec!["n=2..9", "t=0..5"]),
            ("v=2&alg=om&n=4&seed=9&title=two&t=1", vec!["seed=1,-2,7,x", "strategy=flip,nothing"]),
            ("seed=5&v=2&alg=om&n=4", vec!["t=0..2"]),
            ("v=2&alg=om&n=4&seed=3&seed=4", vec!["t=0..2"]),
            (checked.as_str(), vec!["n=4..6"]),
            (packed, vec!["n=4..6"]),
            ("v=2&alg=gossip&n=9", vec!["alg=gossip,lottery,om,none", "until=1ms,x"]),
            ("nonsense", vec!["n=4..5"]),
        ] {
            let axes: Vec<String> = axes.iter().map(ToString::to_string).collect();
            let grid = Grid::new(&REGISTRY, text, &axes, 3).expect("a grid");
            for (index, cell) in grid.cells().enumerate() {
                let cell = &cell;
                let (whole, plain) = pair_by_pair(&plain_text(&REGISTRY, text), &cell.values);
                let seed = Scenario::parse(&REGISTRY, &whole).map_or(1, |scenario| scenario.seed);
                let run = |index| format!("{plain}&seed={}", draw(seed, Purpose::SWEEP, &[index]));
                let texts: Vec<String> = (0..3).map(run).collect();
                let read: Vec<_> =
                    texts.iter().map(|text| Scenario::parse(&REGISTRY, text).ok()).collect();
                // The result must not depend on which method of a fresh grid is called first.
                let reseeded = Grid::new(&REGISTRY, text, &axes, 3).expect("a grid");
                assert_eq!(reseeded.scenarios(index, 0..3).collect::<Vec<_>>(), read, "{whole}");
                assert_eq!((0..3).map(|i| grid.run_text(cell, i)).collect::<Vec<_>>(), texts);
                assert_eq!(grid.scenarios(index, 0..3).collect::<Vec<_>>(), read, "{whole}");
                cells += 1;
                invalid += usize::from(read[0].is_none());
            }
        }
        assert!(invalid > 10 && cells - invalid > 30, "{invalid} of {cells} are invalid");
    }

    /// A simple reference implementation for building the text of one combination of settings.
    /// Returns the text with and without the scenario's seed.
    fn pair_by_pair(scenario: &str, values: &[(String, String)]) -> (String, String) {
        let key = |pair: &&str| pair.split('=').next().unwrap_or_default().to_owned();
        let varied = |pair: &&str| values.iter().any(|(other, _)| *other == key(pair));
        let stored = scenario.split('&').filter(|pair| !key(pair).is_empty() && !varied(pair));
        let stored = stored.map(ToString::to_string);
        let set = values.iter().map(|(key, value)| format!("{key}={value}"));
        let pairs: Vec<String> = stored.chain(set).collect();
        let plain: Vec<String> =
            pairs.iter().filter(|pair| !pair.starts_with("seed=")).cloned().collect();
        (pairs.join("&"), plain.join("&"))
    }

    #[test]
    fn an_invalid_axis_is_refused_with_its_text() {
        for axis in ["n", "n=5..4", "n=", "n-t=9-3,4", "n=1..99999999999", "n=4,", "t=[1", "t=1]"] {
            let error = grid(&[axis], 1).expect_err("no axis");
            assert_eq!((error.key.as_str(), error.got.as_str()), ("vary", axis));
        }
        assert!(grid(&["n=4..5"], 0).is_err());
        let twice = grid(&["n-t=9-3,4-2", "t=0..2"], 1).expect_err("two axes of t");
        assert_eq!((twice.got.as_str(), twice.allowed), ("t", Allowed::Once));
    }
}
