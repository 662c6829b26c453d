//! The formats, limits and counts of edge lists.

use bivouac::edge_list::{EdgeCounts, EdgeList, EdgeListError, FILE_MAX};
use bivouac::{Draws, Purpose, TEXT_MAX, below};

use crate::support::fuzzed;

fn parse(text: &str) -> Result<EdgeList, EdgeListError> {
    EdgeList::parse(text.as_bytes())
}

fn joined(lines: impl Iterator<Item = String>) -> String {
    lines.collect::<Vec<_>>().join("\n")
}

#[test]
fn each_format_gives_the_same_path() {
    for (text, names, notice) in [
        ("# From\tTo\n2\t1\n\n0\t1\n", "", "size"),
        ("% sym\n 1 2\t1 99\n2  3\t1 98", "1,2,3", "size named columns"),
        ("0 1 {}\r1 2 {}", "", "size"),
        ("z y {'a': 1, 'b': 2}\ny x", "z,y,x", "size named columns"),
        ("(0, 1) y {}\ny x {}", "%280%2C%201%29,y,x", "size named"),
        ("\u{feff}Source,TARGET,Weight\r\n100, 20,\r\n20,-3,\r\n", "-3,20,100", "size named"),
        ("\"from\",\"to\"\n\"a,\"\"b\",c d\nc d,e", "a%2C%22b,c%20d,e", "size named"),
        ("a, b\tfrom\nfrom\tto", "a%2C%20b,from,to", "size named"),
        ("x 1e1\n1e1 2.5", "2.5,1e1,x", "size named"),
        (
            "x 9007199254740993\n9007199254740993 9007199254740992",
            "9007199254740992,9007199254740993,x",
            "size named",
        ),
        ("a b\nb abcdefghijklmnopqrstuvwxy", "", "size unnamed"),
    ] {
        let list = parse(text).expect(text);
        assert_eq!(list.settings, format!("n=3&edges=0-1,1-2&names={names}"), "{text}");
        assert_eq!(list.notice.join(" "), notice, "{text}");
        fuzzed::edge_list(text.as_bytes());
    }
}

#[test]
fn an_error_gives_the_line_or_the_limit() {
    let star = |n| joined((1..n).map(|id| format!("0 {id}")));
    let dense = joined((0..160_000).map(|at| format!("{} {}", at / 400, 400 + at % 400)));
    assert!(parse(&star(10_000)).is_ok());
    for (text, error) in [
        ("# none\n1 1", EdgeListError::NoEdges),
        ("# one\r\n\r\n1 2\r\n3", EdgeListError::NoPair { line: 4, got: "3".into() }),
        ("a,,b", EdgeListError::NoPair { line: 1, got: "a,,b".into() }),
        ("1 2\n3 \0", EdgeListError::NotText { line: 2 }),
        (&star(10_001), EdgeListError::TooManyNodes { max: 10_000 }),
        (&dense, EdgeListError::TooManyEdges { edges: 160_000, max: TEXT_MAX }),
        (&" ".repeat(FILE_MAX + 1), EdgeListError::TooManyBytes { max: FILE_MAX }),
    ] {
        assert_eq!(parse(text), Err(error));
    }
}

#[test]
fn names_that_would_overfill_the_scenario_are_dropped() {
    let list = parse(&joined((1..9_000).map(|id| format!("0 {id:ä>24}")))).expect("it fits");
    assert_eq!(list.notice, ["size", "unnamed"]);
}

/// The second method fills an adjacency matrix, and merges components by relabelling them.
#[test]
fn the_counts_of_random_lists_agree_with_a_second_method() {
    const SIZE: usize = 12;
    for seed in 0..500 {
        let mut draws = Draws::new(seed, Purpose::CLIENT_LINKS, &[]);
        let mut pick = |count: usize| below(count as u64, draws.next_u64()) as usize;
        let mut counts = EdgeCounts { n: 0, edges: 0, parts: 0, loops: 0, repeats: 0, columns: 0 };
        let mut linked = [[false; SIZE]; SIZE];
        let mut part: [usize; SIZE] = std::array::from_fn(|node| node);
        let text = joined((0..pick(30)).map(|_| {
            let [one, two, more] = [SIZE, SIZE, 3].map(&mut pick);
            counts.loops += usize::from(one == two);
            counts.repeats += usize::from(one != two && linked[one][two]);
            counts.edges += usize::from(one != two && !linked[one][two]);
            counts.columns += usize::from(more > 0);
            linked[one][two] = true;
            linked[two][one] = true;
            part = part.map(|it| if it == part[one] { part[two] } else { it });
            [one, two, 1, 2].map(|it| (7 * it).to_string())[..2 + more]
                .join([" ", "\t", ","][pick(3)])
        }));
        let nodes = (0..SIZE).filter(|&node| linked[node].contains(&true));
        counts.n = nodes.clone().count() as u32;
        counts.parts = nodes.filter(|&node| part[node] == node).count();
        let expected = (counts.edges > 0).then_some(counts);
        assert_eq!(parse(&text).ok().map(|list| list.counts), expected, "{text}");
    }
}
