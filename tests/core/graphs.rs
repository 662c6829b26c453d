//! The graphs `random`, `torus`, `scale_free` and `small_world`. The tests of the Python package
//! compare the last three with those of networkx.

use bivouac::scenario::Allowed;
use bivouac::{NodeId, Purpose, REGISTRY, Scenario, Verdict, below, draw};
use std::collections::BTreeMap;

use crate::support::level;
use crate::support::scenarios::{Pick, finish, parse, refusal};

/// The neighbours of each node. They must be sorted and mutual, without loops or double edges.
fn graph(settings: &str) -> Vec<Vec<NodeId>> {
    let graph = parse(&format!("alg=neighbours&{settings}")).neighbours();
    for (linked, node) in graph.iter().zip(0..) {
        let is_mutual = |&other: &NodeId| graph[other as usize].binary_search(&node).is_ok();
        assert!(linked.is_sorted_by(|one, next| one < next), "{settings}");
        assert!(!linked.contains(&node) && linked.iter().all(is_mutual), "{settings}");
    }
    graph
}

fn edge_count(settings: &str) -> usize {
    graph(settings).concat().len() / 2
}

#[test]
fn a_random_graph_links_each_pair_by_a_draw_of_its_own() {
    for seed in level::seeds(1_000) {
        let pick = &mut Pick::new(seed);
        let n = pick.between(1, 120);
        let p = pick.between(0, 999_999) >> pick.between(0, 8);
        let is_linked = |one: NodeId, other: NodeId| {
            let pair = [one.min(other), one.max(other)].map(u64::from);
            one != other && below(1_000_000, draw(seed, Purpose::TOPOLOGY, &pair)) < p.into()
        };
        let linked = |one| Vec::from_iter((0..n).filter(|&other| is_linked(one, other)));
        let settings = format!("n={n}&graph=random&p=0.{p:06}&seed={seed}");
        assert_eq!(graph(&settings), Vec::from_iter((0..n).map(linked)), "{settings}");
    }
}

#[test]
fn a_torus_is_the_grid_with_its_borders_joined() {
    for (columns, rows) in [(3, 3), (4, 3), (4, 4), (8, 7), (100, 100)] {
        let n = columns * rows;
        let [torus, grid] = ["torus", "grid"].map(|kind| graph(&format!("n={n}&graph={kind}")));
        for node in 0..n {
            let (x, y) = (node % columns, node / columns);
            let steps = [(1, 0), (columns - 1, 0), (0, 1), (0, rows - 1)];
            let mut expected =
                steps.map(|(right, down)| (x + right) % columns + (y + down) % rows * columns);
            expected.sort_unstable();
            assert_eq!(torus[node as usize], expected, "node {node} of {n}");
            assert!(grid[node as usize].iter().all(|other| expected.contains(other)));
        }
    }
}

#[test]
fn an_impossible_torus_or_degree_is_refused_with_what_is_possible() {
    let text = |settings: &str| format!("alg=neighbours&{settings}");
    let is_valid =
        |n: &u32| Scenario::parse(&REGISTRY, &text(&format!("n={n}&graph=torus"))).is_ok();
    assert_eq!((1..=42).filter(is_valid).collect::<Vec<_>>(), [9, 12, 16, 20, 25, 30, 36, 42]);
    for (n, nearest) in [(1, "n=9"), (15, "n=12 n=16"), (9_999, "n=9900 n=10000")] {
        let allowed = Allowed::Torus { nearest: nearest.split(' ').map(Into::into).collect() };
        assert_eq!(refusal(&text(&format!("n={n}&graph=torus"))), ("graph".into(), allowed));
    }
    for kind in ["scale_free", "small_world"] {
        for (n, degree, max) in [(9, 3, 8), (9, 10, 8), (8, 8, 6), (2, 2, 0)] {
            let refused = refusal(&text(&format!("n={n}&graph={kind}&degree={degree}")));
            assert_eq!(refused, ("degree".into(), Allowed::EvenUpTo { max }));
        }
    }
}

#[test]
fn every_allowed_degree_gives_the_number_of_edges_in_the_papers() {
    let small = (1..=12).flat_map(|n| (0..n).step_by(2).map(move |degree| (n, degree)));
    let dense = level::choose(100, 200, 2_000);
    for (n, degree) in small.chain([(10_000, 2), (dense, dense - 2), (dense + 1, dense)]) {
        let (size, links) = (format!("n={n}&degree={degree}&seed={n}"), degree / 2);
        assert_eq!(edge_count(&format!("{size}&graph=scale_free")), (n - links) * links, "{size}");
        for p in ["0.5", "1"] {
            assert_eq!(edge_count(&format!("{size}&graph=small_world&p={p}")), n * links, "{size}");
        }
    }
    assert_eq!(
        [1, 2, 3, 4, 5].map(|n| edge_count(&format!("n={n}&graph=small_world"))),
        [0, 0, 3, 4, 10]
    );
}

/// Dorogovtsev, Mendes and Samukhin (2000): 2m(m + 1) / (k(k + 1)(k + 2)) of the nodes have degree k.
#[test]
fn the_degrees_of_a_scale_free_graph_follow_the_power_law() {
    let graph = graph("n=10000&graph=scale_free&degree=4");
    for k in 2..=10 {
        let count = graph.iter().filter(|linked| linked.len() == k).count() as f64;
        let expected = 10_000.0 * 12.0 / (k * (k + 1) * (k + 2)) as f64;
        assert!((count - expected).abs() < 3.29 * expected.sqrt(), "{count} nodes of degree {k}");
    }
}

#[test]
fn a_small_world_moves_a_tenth_of_its_edges_to_uniformly_random_nodes() {
    let mut lengths = BTreeMap::<_, u32>::new();
    for (linked, node) in graph("n=10000&graph=small_world&degree=10").iter().zip(0..) {
        for other in linked.iter().filter(|&&other| other > node) {
            let length = (other - node).min(10_000 + node - other);
            *lengths.entry((length > 5).then_some((length - 1) / 1_000)).or_default() += 1;
        }
    }
    // Of 50,000 edges, 5,000 move, and these spread over five ranges of lengths.
    assert!(lengths.remove(&None).unwrap().abs_diff(45_000) < 220);
    assert!(
        lengths.len() == 5 && lengths.values().all(|it| it.abs_diff(1_000) < 105),
        "{lengths:?}"
    );
    assert_eq!(graph("n=7&graph=small_world&degree=2&p=0"), graph("n=7&graph=ring"));
}

#[test]
fn the_graph_seed_fixes_a_random_graph_and_p_keeps_its_value_in_a_link() {
    for kind in ["scale_free", "small_world"] {
        let with = |seeds| graph(&format!("n=50&graph={kind}&{seeds}"));
        assert_eq!(with("graph_seed=2&seed=5"), with("seed=2"));
        assert_ne!(with("seed=5"), with("seed=2"));
    }
    let text = "v=2&alg=neighbours&n=9&graph=small_world";
    let written = |p| parse(&format!("{text}&p={p}")).canonical_text();
    assert_eq!((written("0.1"), written("0.4")), (text.into(), format!("{text}&p=0.4")));
}

#[test]
fn gossip_the_lottery_and_programs_send_along_the_edges() {
    for kind in ["torus", "scale_free", "small_world"] {
        for algorithm in ["gossip&gossip=flood", "lottery", "program"] {
            let text = format!("alg={algorithm}&n=16&graph={kind}");
            let (run, graph) = (finish(&text), graph(&format!("n=16&graph={kind}")));
            let messages = run.trace().messages();
            let mut pairs = messages.from.iter().zip(&messages.to).filter(|it| *it.0 < 16);
            assert!(messages.from.len() >= 16, "{text}");
            assert!(pairs.all(|(&from, to)| graph[from as usize].contains(to)), "{text}");
            let holds = run.report().verdict.0.iter().all(|it| it.1 == Verdict::Held);
            assert!(holds || algorithm == "program", "{text}");
        }
    }
}
