//! The areas of `cargo xtask test AREA`, and which tests belong to each.

/// A part of the project that can be tested by itself.
pub(crate) struct Area {
    /// The name of the area's folders in `tests`.
    pub(crate) name: &'static str,
    /// A test in Rust, Python or the browser belongs to the area if its path or its title contains
    /// one of these words.
    pub(crate) words: &'static [&'static str],
    /// The files of `tests/page` that run in addition to the area's folder, without `.test.js`.
    pub(crate) shared_files: &'static [&'static str],
}

/// The tests of claims read the variable `AREA`, and leave out the other algorithms.
const OF_ALGORITHMS: &[&str] =
    &["claims", "fluent", "many-runs-claims", "pictures", "scenario-keys", "settings"];

pub(crate) const AREAS: &[Area] = &[
    Area {
        name: "generals",
        words: &["general", "traitor", "commander", "oral_messages", "lies::", "determinism::"],
        shared_files: OF_ALGORITHMS,
    },
    Area {
        name: "neighbours",
        words: &["neighbour", "vote", "majority", "edges", "lies::", "determinism::"],
        shared_files: OF_ALGORITHMS,
    },
    Area {
        name: "lottery",
        words: &["lottery", "miner", "merchant", "attacker", "double_spend", "determinism::"],
        shared_files: OF_ALGORITHMS,
    },
    Area {
        name: "programs",
        words: &["program", "Program"],
        shared_files: &["fluent", "scenario-keys", "settings"],
    },
    Area { name: "lessons", words: &["lesson", "question"], shared_files: &["fluent", "slides"] },
];
