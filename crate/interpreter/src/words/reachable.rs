//! Which fields of `me` the properties of a program can read. They are copied after each handler,
//! and the invariants run only if one has changed. So leaving out the others saves most of the time.

use super::is_separator;
use std::collections::{BTreeMap, BTreeSet};

/// With these, code can read a field without naming it.
const REFLECTION: [&str; 9] =
    ["getattr", "hasattr", "vars", "dir", "__dict__", "attrgetter", "format", "str", "repr"];

/// All words in the code that the functions with these prefixes can reach, and `id`. `None` if that
/// code may read fields that it does not name.
pub fn words_reached(text: &str, prefixes: &[&str]) -> Option<BTreeSet<String>> {
    // The words of each function and global variable. Those of classes and other statements have the empty name.
    let mut bodies: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    let mut function = "";
    for line in text.lines() {
        // Without a call, `str` is the name of a type.
        let counts = |word: &&str| !word.is_empty() && (*word != "str" || line.contains('('));
        let words = line.split(is_separator).filter(counts);
        if line.starts_with("def ") {
            function = words.clone().nth(1).unwrap_or_default();
        } else if line.starts_with(|it: char| it != '#' && !it.is_whitespace()) {
            function = line.split_once(" = ").map_or("", |(name, _)| name);
            function = if function.contains(is_separator) { "" } else { function };
        }
        // A decorator can keep a function under any name.
        if line.starts_with('@') {
            return None;
        }
        let is_comment = line.trim_start().starts_with('#');
        bodies.entry(function).or_default().extend(words.filter(|_| !is_comment));
    }
    let is_property = |name: &&str| prefixes.iter().any(|prefix| name.starts_with(prefix));
    let mut open: Vec<&str> = bodies.keys().copied().filter(is_property).collect();
    open.extend(["", "id"]);
    let mut reached = BTreeSet::new();
    while let Some(word) = open.pop() {
        if reached.insert(word.to_owned()) {
            open.extend(bodies.get(word).into_iter().flatten());
        }
    }
    REFLECTION.iter().all(|word| !reached.contains(*word)).then_some(reached)
}

#[cfg(test)]
mod tests {
    use super::words_reached;

    #[test]
    fn a_field_is_read_through_helpers_or_by_reflection() {
        let program = "def start(me):\n me.votes = 0\n\
            def term(me):\n return me.ballot\n\
            def invariant_a(nodes):\n return term(nodes[0]) or nodes[0].log\n";
        let read = |text: &str| {
            let words = words_reached(text, &["invariant_", "eventually_"]);
            words.map(|words| ["votes", "ballot", "log", "id"].map(|it| words.contains(it)))
        };
        assert_eq!(read(program), Some([false, true, true, true]));
        assert_eq!(read(&format!("{program}all.append(start)\n")), Some([true; 4]));
        let table = format!("{program}ALL = [start]\nclass A:\n name: str\n");
        assert_eq!(read(&table), read(program));
        assert_eq!(read(&table.replace("me.ballot", "ALL[0](me).ballot")), Some([true; 4]));
        assert_eq!(read(&program.replace("me.ballot", "vars(me)")), None);
    }
}
