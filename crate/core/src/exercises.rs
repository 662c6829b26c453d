//! Draws the settings of an exercise in a lesson, and solves the blanks of its worksheets.
//!
//! ```
//! use bivouac::{REGISTRY, exercises::ExerciseJob};
//!
//! let blanks = ["messages".to_owned()];
//! let mut job = ExerciseJob::new(&REGISTRY, "v=2&alg=om&m=2", "n=7", Some("1"), &blanks).unwrap();
//! let exercise = job.advance(1).unwrap().unwrap();
//! assert_eq!(exercise.solutions[0].working, [["6 + 6 × 5 + 6 × 5 × 4 = 156"]]);
//! ```

use crate::generals::exercises as generals;
use crate::lottery::exercises as lottery;
use crate::neighbours::exercises as neighbours;
use crate::plain_text;
use crate::sweep::Axis;
use bivouac_protocol::cost::{Band, Cost};
use bivouac_protocol::solution::{AnswerKind, Solution};
use bivouac_protocol::{Registry, Scenario};
use bivouac_scenario::{Allowed, InputError, Pairs, ParamType, Reason};
use bivouac_sim::NodeId;
use bivouac_sim::rng::{Purpose, below, draw};
use serde::Serialize;

/// How many draws are tried for one exercise.
const DRAWS_MAX: u64 = 1000;
/// The maximum number of values in all ranges of an exercise together.
const VALUES_MAX: usize = 200;

/// Solves a blank, given the node ids in its name.
type Solver = fn(&Scenario, &[NodeId]) -> Option<Solution>;

/// The name of each blank, in which `N` stands for the id of a node; the topic under which the page
/// explains what the blank requires of a scenario; and its solver.
const BLANKS: [(&str, &str, Solver); 13] = [
    ("reports to N in branch N", "votes", |it, ids| generals::reports(it, ids[0], ids[1])),
    ("votes of N", "votes", |it, ids| generals::votes(it, ids[0])),
    ("decision of N", "votes", |it, ids| generals::decision(it, ids[0])),
    ("messages in last round", "cost", |it, _| generals::last_round_messages(it)),
    ("messages", "cost", |it, _| generals::messages(it)),
    ("generals needed", "cost", |it, _| generals::generals_needed(it)),
    ("values after round 1", "round", |it, _| neighbours::first_round(it)),
    ("chance that a wins", "voter", |it, _| neighbours::chance_of_a(it)),
    ("changes until a is favourite", "voter", |it, _| neighbours::changes_for_a(it)),
    ("chance to gain blocks", "attack", |it, _| lottery::gain_chance(it)),
    ("chance of double spend", "attack", |it, _| lottery::double_spend_risk(it)),
    ("mean wait of N", "forks", |it, ids| lottery::mean_wait(it, ids[0])),
    ("chance of fork for N", "forks", |it, ids| lottery::fork_chance(it, ids[0])),
];

/// A drawn scenario with the solutions of its blanks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Exercise {
    /// The text of the scenario, with the drawn settings and seed.
    pub scenario: String,
    /// The solution of each blank, in the order of the request.
    pub solutions: Vec<Solution>,
}

/// Why there is no exercise. If several draws were tried, this describes the one that came closest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(tag = "code", rename_all = "snake_case")]
pub enum NoExercise {
    /// The scenario is invalid.
    Invalid {
        /// The errors in the scenario.
        errors: Vec<InputError>,
    },
    /// The run would need the user's confirmation.
    TooLarge,
    /// The name of a blank is unknown.
    UnknownBlank {
        /// The index of the blank.
        blank: usize,
        /// The names that exist.
        allowed: Vec<&'static str>,
    },
    /// The scenario does not meet the assumptions of a blank.
    UnfitBlank {
        /// The index of the blank.
        blank: usize,
        /// Selects the text that lists those assumptions.
        topic: &'static str,
    },
    /// All answers consist of the same letter, which would be easy to guess.
    SameLetter,
}

impl NoExercise {
    /// How far a draw got before it was rejected.
    fn progress(&self) -> usize {
        match self {
            Self::Invalid { .. } => 0,
            Self::TooLarge => 1,
            Self::UnknownBlank { blank, .. } | Self::UnfitBlank { blank, .. } => 2 + blank,
            Self::SameLetter => usize::MAX,
        }
    }
}

/// The search for an exercise, which proceeds a few draws at a time so that it can be stopped.
#[derive(Debug)]
pub struct ExerciseJob {
    registry: &'static Registry,
    scenario: Pairs,
    ranges: Vec<Axis>,
    /// `None` if the scenario is used as it is.
    seed: Option<u64>,
    blanks: Vec<String>,
    draws: u64,
    closest: Option<NoExercise>,
}

impl ExerciseJob {
    /// Begins to search for an exercise in which each of `blanks` has a solution. `ranges` are the
    /// axes of a sweep joined by `&`, such as `n=4..8&order=attack,retreat`. The same arguments always
    /// give the same exercise. Without a `seed`, nothing is drawn.
    ///
    /// # Errors
    ///
    /// If the seed or a range is malformed, or if a range has a value that its key never accepts.
    pub fn new(
        registry: &'static Registry,
        scenario: &str,
        ranges: &str,
        seed: Option<&str>,
        blanks: &[String],
    ) -> Result<Self, InputError> {
        let any_seed = Allowed::Type(ParamType::Int { min: 0, max: u64::MAX });
        let parse_seed =
            |text: &str| text.parse().map_err(|_| InputError::bad_value("seed", text, any_seed));
        let job = Self {
            registry,
            scenario: Pairs::of(&plain_text(registry, scenario)),
            ranges: read_ranges(registry, ranges)?,
            seed: seed.map(parse_seed).transpose()?,
            blanks: blanks.to_vec(),
            draws: 0,
            closest: None,
        };
        job.impossible_value().map_or(Ok(job), Err)
    }

    /// Tries at most `draws` more draws. Returns `None` until the result is known.
    pub fn advance(&mut self, draws: u32) -> Option<Result<Exercise, NoExercise>> {
        let draws_max = if self.seed.is_some() { DRAWS_MAX } else { 1 };
        for _ in 0..draws {
            match self.solve(self.next_scenario()) {
                Ok(exercise) => return Some(Ok(exercise)),
                Err(reason) => {
                    let reasons = self.closest.take().into_iter().chain([reason]);
                    self.closest = reasons.max_by_key(NoExercise::progress);
                }
            }
            self.draws += 1;
            if self.draws == draws_max {
                return self.closest.take().map(Err);
            }
        }
        None
    }

    /// The scenario in which the range number `i` has the value with the index `choose(i)`.
    fn scenario_with(&self, choose: impl Fn(usize) -> usize) -> Pairs {
        let settings = self.ranges.iter().enumerate().flat_map(|(i, it)| it.settings(choose(i)));
        self.scenario.clone().with(settings.collect())
    }

    fn next_scenario(&self) -> String {
        let Some(seed) = self.seed else { return self.scenario.to_string() };
        let bits = |counter: usize| draw(seed, Purpose::EXERCISE, &[self.draws, counter as u64]);
        let drawn = self
            .scenario_with(|i| below(self.ranges[i].value_count() as u64, bits(i + 1)) as usize);
        // A seed that the author has chosen stays.
        drawn.with_defaults(Pairs::of(&format!("seed={}", bits(0) as u32))).to_string()
    }

    /// Finds a value that is wrong whatever the other settings are, such as a misspelt strategy.
    /// Invalid draws are skipped, so the author would otherwise never learn of it.
    fn impossible_value(&self) -> Option<InputError> {
        let error_of = |range: usize, index: usize| {
            let text = self.scenario_with(|i| if i == range { index } else { 0 }).to_string();
            let errors = Scenario::parse(self.registry, &text).err()?;
            let is_impossible = |error: &InputError| {
                error.reason == Reason::Unknown
                    || matches!(
                        error.allowed,
                        Allowed::Type(_) | Allowed::Notation { .. } | Allowed::Percentage { .. }
                    )
            };
            errors.into_iter().find(is_impossible)
        };
        (0..self.ranges.len()).find_map(|range| {
            (0..self.ranges[range].value_count()).find_map(|index| error_of(range, index))
        })
    }

    fn solve(&self, text: String) -> Result<Exercise, NoExercise> {
        let scenario = Scenario::parse(self.registry, &text)
            .map_err(|errors| NoExercise::Invalid { errors })?;
        if !matches!(Cost::of(&scenario).band(), Band::Draw | Band::Run) {
            return Err(NoExercise::TooLarge);
        }
        let solve = |(blank, name): (usize, &String)| solve_blank(&scenario, blank, name);
        let solutions: Vec<_> =
            self.blanks.iter().enumerate().map(solve).collect::<Result<_, _>>()?;
        if self.seed.is_some() && repeats_one_letter(&solutions) {
            return Err(NoExercise::SameLetter);
        }
        Ok(Exercise { scenario: text, solutions })
    }
}

fn read_ranges(registry: &Registry, text: &str) -> Result<Vec<Axis>, InputError> {
    let mut ranges = Vec::new();
    let mut value_count = 0;
    for part in text.split('&').filter(|part| !part.is_empty()) {
        let range =
            Axis::read(registry, part).map_err(|it| InputError { key: "draw".into(), ..it })?;
        value_count += range.value_count();
        if value_count > VALUES_MAX {
            return Err(InputError::bad_value("draw", text, Allowed::Entries { max: VALUES_MAX }));
        }
        ranges.push(range);
    }
    Ok(ranges)
}

/// Solves the blank called `name`, which has the index `blank`.
fn solve_blank(scenario: &Scenario, blank: usize, name: &str) -> Result<Solution, NoExercise> {
    let (topic, solution) = BLANKS
        .iter()
        .find_map(|(pattern, topic, solve)| Some((topic, solve(scenario, &ids_in(name, pattern)?))))
        .ok_or_else(|| NoExercise::UnknownBlank { blank, allowed: BLANKS.map(|it| it.0).into() })?;
    solution.ok_or(NoExercise::UnfitBlank { blank, topic })
}

/// The numbers that `name` has in place of each `N` of `pattern`, if the two match.
fn ids_in(name: &str, pattern: &str) -> Option<Vec<NodeId>> {
    let mut words = name.split(' ');
    let mut ids = Vec::new();
    for expected in pattern.split(' ') {
        match words.next()? {
            word if expected == "N" => ids.push(word.parse().ok()?),
            word if word == expected => {}
            _ => return None,
        }
    }
    words.next().is_none().then_some(ids)
}

fn repeats_one_letter(solutions: &[Solution]) -> bool {
    let in_letters = solutions.iter().filter(|it| it.kind == AnswerKind::Letters);
    let letters: Vec<char> = in_letters.flat_map(|it| it.answer.chars()).collect();
    letters.len() > 1 && letters.iter().all(|&letter| letter == letters[0])
}
