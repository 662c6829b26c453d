//! Random texts of every algorithm. Their keys come from the table of parameters, so tests cover
//! new keys without a change here. Most texts are valid. Of most others, a part is.

use super::scenarios::Pick;
use bivouac::REGISTRY;
use bivouac::describe;
use bivouac::scenario::ParamType;
use bivouac::scenario::params::Param;

/// Names with empty, accented, invisible and other difficult characters, escaped.
const WORDS: [&str; 8] =
    ["", "Ding", "a%20b%2C.", "%C3%89", "E%CC%81", "%F0%9F%8F%95", "%3Cb%3E", "x%E2%80%AEy"];

/// A text with few or many of the keys of its algorithm.
pub(crate) fn random_text(pick: &mut Pick) -> String {
    let bivouac::Description { mut algorithms, library, .. } = describe();
    // One stands for the library, so that a new folder does not change the texts.
    algorithms.retain(|it| it.name == "two-phase-commit" || !library.contains_key(it.name));
    let algorithm = algorithms[pick.between(0, algorithms.len() as u32 - 1) as usize].name;
    let n = pick.between(1, 12);
    let mut pairs = vec![format!("alg={algorithm}"), format!("n={n}")];
    let seldom = pick.between(1, 20);
    let skipped = ["v", "c", "alg", "n"];
    for param in REGISTRY.params.all().iter().filter(|param| param.belongs_to(algorithm)) {
        if !skipped.contains(&param.key) && pick.between(0, seldom) == 0 {
            pairs.push(format!("{}={}", param.key, value(pick, param, n)));
        }
    }
    for key in ["x_room", "colour"] {
        if pick.between(0, 9) == 0 {
            pairs.push(format!("{key}={}", list(pick, |pick| pick.one_of(&WORDS).into())));
        }
    }
    for last in (1..pairs.len()).rev() {
        pairs.swap(last, pick.between(0, last as u32) as usize);
    }
    format!("v=2&{}", pairs.join("&"))
}

/// The same text with one byte changed, added or removed.
pub(crate) fn with_typing_error(pick: &mut Pick, text: &str) -> String {
    let mut bytes = text.as_bytes().to_vec();
    let index = pick.between(0, bytes.len() as u32 - 1) as usize;
    let byte = b"&=%.,-_~0aA/ <\"'"[pick.between(0, 15) as usize];
    match pick.between(0, 2) {
        0 => bytes[index] = byte,
        1 => bytes.insert(index, byte),
        _ => drop(bytes.remove(index)),
    }
    String::from_utf8(bytes).expect("texts are ASCII")
}

fn value(pick: &mut Pick, param: &Param, n: u32) -> String {
    let id = |pick: &mut Pick| pick.between(0, n).to_string();
    let small = |pick: &mut Pick| pick.between(0, 40).to_string();
    match param.kind {
        ParamType::Int { min, max } => number(pick, min, max),
        ParamType::Time { min, max } => {
            number(pick, min, max) + pick.one_of(&["us", "us", "ms", ".5s"])
        }
        ParamType::Share { .. } => {
            pick.one_of(&["0", "0.25", "5%", "0.1%25", "1", "0.0005"]).into()
        }
        ParamType::Count { .. } => pick.one_of(&["0", "1", "0.3", "0%", "100%", "random"]).into(),
        ParamType::IdsOrRandom if pick.between(0, 3) == 0 => "random".into(),
        ParamType::ChoiceOrValue { .. } if pick.between(0, 3) == 0 => "x".into(),
        ParamType::Choice { values } | ParamType::ChoiceOrValue { values } => {
            pick.one_of(values).into()
        }
        ParamType::ValueNames => {
            pick.one_of(&["x,y", "1,%202,u,t", "['x','Y']", "3", "x,x"]).into()
        }
        ParamType::Observations => list(pick, |pick| pick.one_of(&["attack", "R", "x"]).into()),
        ParamType::Ids | ParamType::IdsOrRandom => list(pick, id),
        ParamType::Numbers { .. } => list(pick, small),
        ParamType::Values => list(pick, |pick| pick.one_of(&["a", "b", "c"]).into()),
        ParamType::Literals | ParamType::CountOrLiterals => pick
            .one_of(&["3", "a,b,a,b", "3,%207,5,-1", "shuffled", "[(1,'x'),2.5,'y',True]"])
            .into(),
        ParamType::Edges => list(pick, |pick| format!("{}-{}", id(pick), id(pick))),
        ParamType::Times => list(pick, |pick| format!("{}ms", small(pick))),
        ParamType::Weights => list(pick, |pick| pick.one_of(&["0", "0.3", "35", "20%"]).into()),
        ParamType::Schedule => list(pick, |pick| {
            let forms = [
                "crash-#-at-5us",
                "drop-0-to-#-from-1ms",
                "alter-0-to-#-round-1-says-a",
                "inject-0-to-#-round-1-phase-1-says-a-at-1ms",
                "request-#-at-7ms(',', 1)",
                "timeout-#-at-7s(-.5)",
            ];
            pick.one_of(&forms).replace('#', &id(pick))
        }),
        ParamType::Checksum => "9f3a".into(),
        ParamType::Digest => "0123456789abcdef".into(),
        ParamType::Labels { .. } => list(pick, |pick| pick.one_of(&WORDS).into()),
        _ => pick.one_of(&WORDS).into(),
    }
}

fn number(pick: &mut Pick, min: u64, max: u64) -> String {
    let near = min + u64::from(pick.between(0, 9));
    let far = [near, near, near, max, max.saturating_add(1)];
    far[pick.between(0, 4) as usize].to_string()
}

fn list(pick: &mut Pick, item: impl Fn(&mut Pick) -> String) -> String {
    let count = pick.between(0, 3);
    (0..count).map(|_| item(pick)).collect::<Vec<_>>().join(",")
}
