//! Numbers as people type them, in every setting that takes a number and on the axes of a sweep.
//! `tests/data/typed-numbers.json` says what each means to a writer of English and of German.

use bivouac::scenario::params::Param;
use bivouac::scenario::{Allowed, Notice, ParamType, ParamValue};
use bivouac::sweep::Axis;
use bivouac::{REGISTRY, Source, preview};
use serde::Deserialize;

use crate::support::command::call;

#[derive(Deserialize)]
struct Typed {
    text: String,
    en: Option<f64>,
    de: Option<f64>,
}

/// Each setting that takes one number, with each unit that it may have.
fn numeric_params() -> impl Iterator<Item = (&'static Param, &'static str)> {
    REGISTRY.params.all().iter().filter(|param| param.key != "v").flat_map(|param| {
        let units: &[&str] = match param.kind {
            ParamType::Int { .. } => &[""],
            ParamType::Time { .. } => &["ms", " s"],
            ParamType::Share { .. } | ParamType::Count { .. } => &["", "%"],
            _ => &[],
        };
        units.iter().map(move |&unit| (param, unit))
    })
}

fn table() -> Vec<Typed> {
    serde_json::from_str(include_str!("../../data/typed-numbers.json")).expect("a list of cases")
}

/// A value as the same number, whether it is written as a count or as a share.
fn read(param: &Param, text: &str) -> Option<u128> {
    match param.kind.read(param.key, text, None).ok()? {
        ParamValue::Int(number) => Some(u128::from(number) * 1_000_000),
        ParamValue::Time(amount) | ParamValue::Share(amount) => Some(amount.into()),
        other => panic!("{text} is read as {other:?}"),
    }
}

/// The valid values that a text may stand for, from numbers as Rust prints them.
fn meanings(typed: &Typed, param: &Param, unit: &str) -> Vec<u128> {
    let mut numbers: Vec<f64> = [typed.en, typed.de].into_iter().flatten().collect();
    // Nobody gives a whole number three decimal places.
    if matches!(param.kind, ParamType::Int { .. }) {
        numbers = Vec::from_iter(numbers.into_iter().reduce(f64::max));
    }
    let mut all: Vec<_> =
        numbers.iter().filter_map(|it| read(param, &format!("{it}{unit}"))).collect();
    all.dedup();
    all
}

#[test]
fn a_setting_reads_a_typed_number_rightly_or_says_how_to_write_it() {
    let algorithms = bivouac::describe().algorithms;
    for (param, unit) in numeric_params() {
        let algorithm = algorithms.iter().find(|it| param.belongs_to(it.name)).expect("one").name;
        for typed in table() {
            let text = format!("{}{unit}", typed.text.trim_end());
            let scenario = format!("alg={algorithm}&{}={}", param.key, text.replace('%', "%25"));
            let meanings = meanings(&typed, param, unit);
            match param.kind.read(param.key, &text, None) {
                Ok(_) => {
                    assert!(meanings.contains(&read(param, &text).expect("a value")), "{scenario}");
                    let notices = preview(&REGISTRY, &scenario, Source::File).notices;
                    let warns = notices.iter().any(|it| matches!(it, Notice::DecimalPoint { .. }));
                    assert_eq!(warns, meanings.len() > 1, "{scenario}");
                    assert!(!notices.contains(&Notice::Repaired), "{scenario}");
                }
                Err(error) if text.contains([',', '\'', '\u{a0}']) && !meanings.is_empty() => {
                    let Allowed::Notation { meant } = error.allowed else { panic!("{error}") };
                    let offered: Vec<_> = meant.iter().filter_map(|it| read(param, it)).collect();
                    assert!(
                        meanings.iter().all(|it| offered.contains(it)),
                        "{scenario}: {meant:?}"
                    );
                }
                Err(_) => {}
            }
        }
    }
}

#[test]
fn a_space_after_a_number_is_no_damage() {
    for last in ["n=4%20", "n=4&delay=5ms%20", "n=4&loss=5%25%20", "n=4%20&t=1%20"] {
        let preview = preview(&REGISTRY, &format!("alg=om&{last}"), Source::File);
        assert_eq!((preview.errors, preview.notices), (vec![], vec![]), "{last}");
    }
}

/// An axis may keep an invalid value, because each cell then reports it.
#[test]
fn an_axis_never_splits_a_typed_number_into_values_that_run() {
    for (param, unit) in numeric_params() {
        for typed in table().iter().filter(|it| !meanings(it, param, unit).is_empty()) {
            let key = param.key;
            let number = format!("{}{unit}", typed.text.trim());
            for axis in [format!("{key}=0{unit}, {number}"), format!("{key}={number},{number}")] {
                let Ok(values) = Axis::read(&REGISTRY, &axis) else { continue };
                assert_eq!(values.value_count(), 2, "{axis}");
            }
        }
    }
}

#[test]
fn a_refused_axis_names_its_cause() {
    for (scenario, axis, cause) in [
        ("om", "n=500, 1,500", "If “1,500” is one number"),
        ("om", "n=1,200,2,400", "If “1,200” is one number"),
        ("om", "n=500,1,000", "without the comma: 1000"),
        ("neighbours", "noise=0,5%", "without the comma: 0.5%"),
        ("om", "loss=0,1,0,2", "without the comma: 0.1"),
        ("om", "delay=1,5ms", "without the comma: 1.5ms"),
        ("om", "t=0,0.5,1", "write 1.0 or 100%"),
        ("om", "loss=0..0.3", "range with a step"),
        ("om", "loss=0..1:0.0000001", "six decimal places"),
        ("om", "loss=0..0,5:0,1", "a point before decimals"),
        ("om", "n=1.000..2.000:500", "no separator between thousands: 1000"),
        ("om", "loss=10,20,30", "write 10%"),
        ("alg=lottery&t=1", "power=10,20,30", "write 10%"),
    ] {
        let answer = call(&["sweep", scenario, "n=4", "--vary", axis, "--seeds", "1"], "");
        assert!(answer.code != 0 && answer.err.contains(cause), "{axis}: {answer:?}");
    }
}

#[test]
fn an_ordinary_list_stays_a_list() {
    for axis in [
        "n=4,7,10",
        "n=10,100,1000",
        "n=400,200,100",
        "n=1, 500, 2",
        "n=4,4,5",
        "t=2,0,1",
        "t=0,0.5,1.0",
        "loss=0,0.5,1",
        "noise=0, 5%, 10%",
        "noise=0%,5%,10%",
        "delay=1ms,500ms,1s",
    ] {
        assert_eq!(Axis::read(&REGISTRY, axis).map(|it| it.value_count()), Ok(3), "{axis}");
    }
}
