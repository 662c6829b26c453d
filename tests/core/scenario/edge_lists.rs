//! The formats, limits and counts of edge lists.

use std::collections::BTreeSet;

use bivouac::edge_list::{EdgeCounts, EdgeList, EdgeListError, FILE_MAX, Line};
use bivouac::{Draws, Purpose, TEXT_MAX, below};

use crate::support::fuzzed;

fn parse(text: &str) -> Result<EdgeList, EdgeListError> {
    EdgeList::parse(text)
}

fn joined(lines: impl Iterator<Item = String>) -> String {
    lines.collect::<Vec<_>>().join("\n")
}

#[test]
fn each_format_gives_the_same_path() {
    for (text, names, notice) in [
        ("# From\tTo\n2\t1\n\n0\t1\n", "", "size comments"),
        ("% sym\n 1 2\t1 99\n2  3\t1 98", "1,2,3", "size named columns comments"),
        ("0 1 {}\r1 2 {}", "", "size"),
        ("z y {'a': 1, 'b': 2}\ny x", "z,y,x", "size named columns"),
        ("(0, 1) y {}\ny x {}", "%280%2C%201%29,y,x", "size named"),
        ("Source,TARGET,Weight\r\n100, 20,\r\n20,-3,\r\n", "-3,20,100", "size named header"),
        ("\"from\",\"to\"\n\"a,\"\"b\",c d\nc d,e", "a%2C%22b,c%20d,e", "size named header"),
        ("a, b\tfrom\nfrom\tto", "a%2C%20b,from,to", "size named"),
        ("x 1e1\n1e1 2.5", "2.5,1e1,x", "size named"),
        (
            "x 9007199254740993\n9007199254740993 9007199254740992",
            "9007199254740992,9007199254740993,x",
            "size named",
        ),
        (
            "a b\nb abcdefghijklmnopqrstuvwxy",
            "a,b,abcdefghijklmnopqrstuvw%E2%80%A6",
            "size named shortened",
        ),
        ("node_1,node_2\n0,1\n1,2", "", "size header"),
        ("node_1,node_2\nx,y\ny,z", "x,y,z", "size named header"),
        ("node_1,node_2\nnode_2,node_3", "node_1,node_2,node_3", "size named"),
        ("Name,Friend\nx,y\ny,z", "x,y,z", "size named header"),
        ("who whom\n0 1\n1 2", "", "size header"),
        ("who,whom,calls\nx,y,3\ny,z,4", "x,y,z", "size named header columns"),
        ("id,source,target\n1,x,y\n2,y,z", "x,y,z", "size named header columns"),
        (",source,target\n0,x,y\n1,y,z", "x,y,z", "size named header columns"),
        (
            "\"V1\" \"V2\"\n\"1\" \"x\" \"y\"\n\"2\" \"y\" \"z\"",
            "x,y,z",
            "size named header columns",
        ),
        ("Source;Target\nx;y\n;\ny;z", "x,y,z", "size named header"),
        ("0;1;0,5\n1;2;0,5", "", "size columns"),
        ("x y 0,5\ny z 0,5", "x,y,z", "size named columns"),
        ("x,y,a;b\ny,z,a;c", "x,y,z", "size named columns"),
        ("x y\ny\tz # a remark", "x,y,z", "size named"),
        ("\"x\", \"y\"\n\"y\", \"z, 1\"", "x,y,z%2C%201", "size named"),
        ("from,to,text\nx,y,\"a,\nb,c\"\ny,z,d", "x,y,z", "size named header columns"),
        ("source,target\n#x,y\ny,z", "%23x,y,z", "size named header"),
        ("x #y\n#y z", "x,%23y,z", "size named"),
        ("#who whom\n0 1\n#0 2\n1 2", "", "size comments"),
        ("#my network\nx y\ny z", "x,y,z", "size named comments"),
        ("from,to\nDE,NA\nNA,ZA", "DE,NA,ZA", "size named header"),
        ("u,v\n0,1.0\n1,2.0", "", "size header"),
        ("0 1 2\n1 2 0", "", "size columns zeros"),
    ] {
        let list = parse(text).expect(text);
        assert_eq!(list.settings, format!("n=3&edges=0-1,1-2&names={names}"), "{text}");
        let remarks = list.notice.iter().filter(|code| !code.starts_with("first_"));
        assert_eq!(remarks.copied().collect::<Vec<_>>().join(" "), notice, "{text}");
        fuzzed::edge_list(text.as_bytes());
    }
}

#[test]
fn an_error_gives_the_line_or_the_limit() {
    let line = |line, got: &str| Line { line, got: got.into() };
    let star = |n| joined((1..n).map(|id| format!("0 {id}")));
    let dense = joined((0..160_000).map(|at| format!("{} {}", at / 400, 400 + at % 400)));
    assert!(parse(&star(10_000)).is_ok());
    for (text, error) in [
        ("# none\n1 1", EdgeListError::NoEdges),
        ("# one\r\n\r\n1 2\r\n3", EdgeListError::NoPair(line(4, "3"))),
        ("a,,b", EdgeListError::NoPair(line(1, "a,,b"))),
        ("a,b\n\nb c\nc,d", EdgeListError::NoPair(line(3, "b c"))),
        ("Rome Paris\nRome New York", EdgeListError::Uneven(line(2, "Rome New York"))),
        ("from,to\nDoe, J,x", EdgeListError::Uneven(line(2, "Doe, J,x"))),
        ("a,b,\"c\nb,c,d", EdgeListError::OpenQuote(line(1, "a,b,\"c"))),
        ("hero,comic\nx,p\ny,p\ny,q", EdgeListError::UnclearHeader(line(1, "hero,comic"))),
        ("hero,comic\nx,y\ny,z\nz,x", EdgeListError::UnclearHeader(line(1, "hero,comic"))),
        ("4 3\n0 1\n1 2\n2 3", EdgeListError::UnclearHeader(line(1, "4 3"))),
        ("0,x,y\n1,y,z", EdgeListError::UnclearColumns(line(1, "0,x,y"))),
        ("x-y 4\nx-z 5", EdgeListError::UnclearColumns(line(1, "x-y 4"))),
        ("0 1 1 2 2 3", EdgeListError::UnclearColumns(line(1, "0 1 1 2 2 3"))),
        ("from to\n1 1 2\n2 1 3", EdgeListError::Uneven(line(2, "1 1 2"))),
        ("from,to\nx,y\nz,NA", EdgeListError::MissingValue(line(3, "z,NA"))),
        ("from,to\nx,#N/A", EdgeListError::MissingValue(line(2, "x,#N/A"))),
        ("1,2\nn/a,2", EdgeListError::MissingValue(line(2, "n/a,2"))),
        ("x knows y\ny likes z", EdgeListError::UnclearColumns(line(1, "x knows y"))),
        ("no,name\n1,x\n2,y\n3,z", EdgeListError::UnclearColumns(line(1, "no,name"))),
        ("time,i,j\n1,1,2\n1,2,3", EdgeListError::UnclearColumns(line(1, "time,i,j"))),
        ("#x y\ny z", EdgeListError::UnclearComment(line(1, "#x y"))),
        (&"\n".repeat(2_000_001), EdgeListError::TooManyLines { max: 2_000_000 }),
        ("1 2\n3 \0", EdgeListError::NotText { line: 2 }),
        (&star(10_001), EdgeListError::TooManyNodes { max: 10_000 }),
        (&dense, EdgeListError::TooManyEdges { edges: 160_000, max: TEXT_MAX }),
        (&" ".repeat(FILE_MAX + 1), EdgeListError::TooManyBytes { max: FILE_MAX }),
    ] {
        assert_eq!(parse(text), Err(error));
    }
}

/// `crate/python/tests/test_network_files.py` tries the formats that networkx and pandas write.
#[test]
fn other_formats_are_refused() {
    for (text, code) in [
        ("id1,id2,id3\n0,1,1\n1,0,1\n1,1,0", "matrix"),
        ("0 1 1\n1 0 1\n1 1 0", "matrix"),
        (";a;b\na;;x\nb;x;", "matrix"),
        ("% bip unweighted\n1 1\n1 2\n2 1", "bipartite"),
        ("*Vertices 2\n1 \"x\"\n2 \"y\"\n*Edges 1\n1 2", "other_format"),
        ("%%MatrixMarket matrix coordinate\n3 3 2\n2 1\n3 2", "other_format"),
        ("Creator \"x\"\ngraph\n[\nnode\n[\nid 1\n]\n]", "no_pair"),
        ("a b c d\nb c", "uneven"),
        ("0 1 2 3\n1 2", "uneven"),
        ("a,b,c,d\nb,c,,", "unclear_columns"),
        ("0: 1 2\n1: 0 2\n2: 0 1", "unclear_columns"),
        ("x -> y\ny -> z", "unclear_columns"),
        ("3 4\n0 1\n1 0\n1 2\n2 1", "unclear_header"),
        ("4 4\n2 3 4\n1 3\n1 2\n1", "unclear_header"),
        ("DL n=2\nformat = edgelist1\ndata:\n1 2", "no_pair"),
        ("# a\nb 1\nc 2\n# b\nc 3", "other_format"),
        ("1 a\n2 b\n#\n1 2", "other_format"),
        ("| from | to |\n|--|--|\n| a | b |", "other_format"),
        ("<svg xmlns=\"x\">\n<g a=\"b\"/></svg>", "other_format"),
        ("a,b;c\nb,c;d", "unclear_separator"),
    ] {
        let error = serde_json::json!(parse(text).expect_err(text));
        assert_eq!(error["code"], code, "{text}: {error}");
    }
}

#[test]
fn a_table_of_nodes_is_refused() {
    for table in [
        "Id,Label\nn1,Ann\nn2,Ben\nn3,Cem",
        "Id,Label\nAnn,Ann",
        "Id,Label,timeset\n0,Ann,\n1,Ben,",
        "\"id\",\"name\"\n1,Ann\n2,Ben\n3,Cem",
        ",ID,Name\n0,n1,Ann\n1,n2,Ben",
    ] {
        for text in [",", ";", "\t"].map(|separator| table.replace(',', separator)) {
            assert!(matches!(parse(&text), Err(EdgeListError::NodeTable(_))), "{text}");
        }
    }
    assert_eq!(parse("Id,Label,Source,Target\ne1,x,n1,n2").unwrap().counts.n, 2);
}

#[test]
fn the_notice_points_out_labels_that_differ_only_in_quotation_marks() {
    for [label, twin] in [
        ["Ann", "“Ann”"],
        ["Ann", "„Ann“"],
        ["Ann", "'Ann'"],
        ["Ann", "« Ann »"],
        ["O'Neil", "O’Neil"],
    ] {
        let quotes = parse(&format!("{label},Ben\nBen,Cem\nCem,{twin}")).expect(twin).quotes;
        assert_eq!([quotes.label, quotes.twin], [label, twin]);
    }
}

/// Each table has three people and three columns of bits, in one of the ways to write it.
#[test]
fn a_table_of_bits_is_not_read_as_the_nodes_0_and_1() {
    for table in [
        ",c1,c2,c3\nAda,0,1,1\nBob,1,0,0\nCy,0,0,1",
        "Unnamed: 0,c1,c2,c3\nAda,0,1,1\nBob,1,0,0\nCy,0,0,1",
        ",c1,c2,c3\nAda,0.0,1.0,1.0\nBob,1.0,0.0,0.0\nCy,0.0,0.0,1.0",
        ",c1,c2,age\nAda,0,1,36\nBob,1,0,41\nCy,0,0,29",
        "c1,c2\n0,1\n1,0\n0,0",
        "0,1\n1,0\n0,0",
    ] {
        for text in [",", ";", "\t"].map(|separator| table.replace(',', separator)) {
            assert!(matches!(parse(&text), Err(EdgeListError::Matrix(_))), "{text}");
        }
    }
    for text in ["0,1\n1,0", "source,target\n0,1\n1,0\n0,0", "1,2\n2,1\n1,1"] {
        assert_eq!(parse(text).expect(text).counts.edges, 1, "{text}");
    }
}

/// Tries all pairs of lengths. An edge has up to three fields, so a longer row among shorter ones
/// is a group of nodes.
#[test]
fn groups_of_different_sizes_are_not_read_as_edges() {
    for (one, other) in (2..=6).flat_map(|one| (2..=6).map(move |other| (one, other))) {
        let rows =
            [&["1", "2", "3", "4", "5", "6"][..one], &["1", "7", "8", "9", "5", "6"][..other]];
        let are_groups = one != other && one.max(other) > 3;
        for separator in [",", ";", "\t", " "] {
            let [first, second] = rows.map(|row| row.join(separator));
            let text = format!("{first}\n{second}\n{first}");
            assert_eq!(parse(&text).is_err(), are_groups, "{text}");
            let named = ["source", "target", "a", "b", "c", "d"].join(separator);
            assert!(parse(&format!("{named}\n{text}")).is_ok(), "{text}");
        }
    }
    let second_line = |got: &str| Err(EdgeListError::Uneven(Line { line: 2, got: got.into() }));
    assert_eq!(parse("1,2,3,4\n1,5,6"), second_line("1,5,6"));
    assert_eq!(parse("1,2,3,4\n1,5,6,"), second_line("1,5,6,"));
    for text in [
        "Ada,Bob,2\nBob,Cy",
        "Ada,Bob,2,\nBob,Cy,,\nBob,Ada,2,",
        "Ada,Bob,2,# old friends\nBob,Cy,3,\nBob,Ada,2,",
        "Ada Bob 2 # old friends\nBob Cy",
        "Ada Bob {'weight': 2, 'since': 1990}\nBob Cy {}",
        "Ada Bob {'weight': 2} 1990\nBob Cy {}",
    ] {
        assert_eq!(parse(text).expect(text).settings, "n=3&edges=0-1,1-2&names=Ada,Bob,Cy");
    }
}

#[test]
fn an_isolated_first_edge_and_a_weighted_star_are_edges() {
    for (text, settings) in [
        ("a,b\nc,d\nd,e\nf,g", "n=7&edges=0-1,2-3,3-4,5-6&names=a,b,c,d,e,f,g"),
        ("u,v,w\n0,1,2\n0,2,2\n0,3,2\n0,4,2", "n=5&edges=0-1,0-2,0-3,0-4&names="),
    ] {
        assert_eq!(parse(text).expect(text).settings, settings);
    }
}

#[test]
fn only_exact_names_choose_columns() {
    for names in ["from_date,to_date", "source_year,target_year", "src_port,dst_port", "t1,t2"] {
        let text = format!("employee,manager,{names}\nx,y,1990,1995\ny,z,1995,1999");
        assert_eq!(parse(&text).expect(&text).settings, "n=3&edges=0-1,1-2&names=x,y,z", "{text}");
    }
    for text in [
        "p1,p2,from,to\nx,y,1990,1995\ny,z,1990,1999",
        "day,FromId,kind,ToId\n5,0,a,1\n5,1,a,2",
        "calls,from_id,to_id\n1,0,1\n1,1,2",
    ] {
        assert!(matches!(parse(text), Err(EdgeListError::UnclearColumns(_))), "{text}");
    }
}

#[test]
fn the_notice_warns_of_edges_with_a_zero_but_not_of_an_index() {
    for (text, warns) in [
        ("ego,alter,tie\n1,2,1\n1,3,0\n2,3,0", true),
        ("x y 0.0\ny z 0.5", true),
        ("weight,source,target\n0,x,y", true),
        (",source,target\n0,0,1", false),
        ("Source,Target,Type,Id,Weight\n0,1,Directed,0,1", false),
    ] {
        assert_eq!(parse(text).expect(text).notice.contains(&"zeros"), warns, "{text}");
    }
}

#[test]
fn shortened_names_differ_from_all_others() {
    let prefix = "x".repeat(23);
    let text = joined((0..200).map(|id| format!("{prefix}long{id} {prefix}…")));
    let list = parse(&text).expect("it is a star");
    let names: Vec<_> = list.settings.split_once("names=").expect("names").1.split(',').collect();
    assert_eq!(names[1], format!("{prefix}%E2%80%A6"), "a label that fits keeps its name");
    assert_eq!((BTreeSet::from_iter(names).len(), list.counts.shortened), (201, 200));
    fuzzed::edge_list(text.as_bytes());
}

#[test]
fn names_that_would_overfill_the_scenario_are_dropped() {
    let list = parse(&joined((1..9_000).map(|id| format!("0 {id:ä>24}")))).expect("it fits");
    assert_eq!(list.notice[..2], ["size", "unnamed"]);
}

/// The second method fills an adjacency matrix, and merges components by relabelling them.
#[test]
fn the_counts_of_random_lists_agree_with_a_second_method() {
    const SIZE: usize = 12;
    for seed in 0..500 {
        let mut draws = Draws::new(seed, Purpose::CLIENT_LINKS, &[]);
        let mut pick = |count: usize| below(count as u64, draws.next_u64()) as usize;
        let mut counts = EdgeCounts::default();
        let separators = [[" ", "\t"], [",", ", "], [";", ";"]][pick(3)];
        let more = pick(3);
        let mut linked = [[false; SIZE]; SIZE];
        let mut part: [usize; SIZE] = std::array::from_fn(|node| node);
        let text = joined((0..pick(30)).map(|_| {
            let [one, two] = [SIZE, SIZE].map(&mut pick);
            counts.loops += usize::from(one == two);
            counts.repeats += usize::from(one != two && linked[one][two]);
            counts.edges += usize::from(one != two && !linked[one][two]);
            counts.columns += usize::from(more > 0);
            linked[one][two] = true;
            linked[two][one] = true;
            part = part.map(|it| if it == part[one] { part[two] } else { it });
            [one, two, 1, 2].map(|it| (7 * it).to_string())[..2 + more].join(separators[pick(2)])
        }));
        let nodes = (0..SIZE).filter(|&node| linked[node].contains(&true));
        counts.n = nodes.clone().count() as u32;
        counts.parts = nodes.filter(|&node| part[node] == node).count();
        let expected = (counts.edges > 0).then_some(counts);
        assert_eq!(parse(&text).ok().map(|list| list.counts), expected, "{text}");
    }
}
