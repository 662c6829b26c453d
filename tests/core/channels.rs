//! The simulated network that a scenario describes: delays, missed messages, regions, churn and
//! graphs.

use bivouac::topology::Neighbours;
use bivouac::trace::EventKind;
use bivouac::{
    MessageKey, Network, NodeId, Omissions, Path, REGISTRY, Route, Run, Scenario, StepKey, Tick,
};

fn order() -> MessageKey {
    MessageKey::Path(Path::from_origin(0))
}

fn route_message(network: &mut Network, now: Tick, to: NodeId) -> Route {
    network.route_message(now, &order(), to)
}

fn network(text: &str) -> Network {
    Scenario::parse(&REGISTRY, text).expect("a valid scenario").build_network()
}

#[test]
fn a_messenger_comes_back_before_he_takes_the_next_message() {
    let mut network = network("alg=om&n=4&jitter=0&delay=1ms");
    let first = route_message(&mut network, 0, 2);
    let second = route_message(&mut network, 0, 1);
    assert_eq!(first, Route { departs: 0, arrives: 1_000, lost: false });
    assert_eq!(second, Route { departs: 2_000, arrives: 2_707, lost: false });
}

#[test]
fn a_messenger_for_each_message_departs_at_once() {
    let mut network = network("alg=om&n=4&jitter=0&delay=1ms&messengers=each");
    route_message(&mut network, 5, 2);
    assert_eq!(route_message(&mut network, 5, 1).departs, 5);
}

#[test]
fn a_receiver_misses_exactly_as_many_messages_of_a_phase_as_asked_for() {
    let scenario = Scenario::parse(&REGISTRY, "alg=ben-or&n=11&miss=3").expect("a scenario");
    let omissions = Omissions::new(&scenario.network, 11, &[], 1);
    for round in 1..50 {
        let key = |from| MessageKey::Step(StepKey { round, phase: 2, from });
        let missed = (0..11).filter(|&from| omissions.misses(&key(from), 4)).count();
        assert_eq!(missed, 3);
    }
}

#[test]
fn jitter_stays_within_its_limits_and_depends_on_the_message() {
    let mut network = network("alg=om&n=9&jitter=0.2&delay=100ms&messengers=each");
    let times: Vec<Tick> = (1..9).map(|to| route_message(&mut network, 0, to).arrives).collect();
    for (index, &travel_time) in times.iter().enumerate() {
        let chord =
            (1e5 * libm::sin(std::f64::consts::PI * (index + 1) as f64 / 9.0)).round() as Tick;
        assert!(
            travel_time * 10 >= chord * 8 - 10 && travel_time * 10 <= chord * 12,
            "{travel_time} of {chord}"
        );
    }
    assert_eq!(route_message(&mut network, 0, 3).arrives, times[2]);
}

#[test]
fn a_message_takes_the_time_from_its_senders_region_to_its_receivers() {
    let mut network = network("alg=majority&n=3&jitter=0&regions=1,0,1&latency=1ms,2ms,30ms,4ms");
    assert_eq!([1, 2].map(|to| route_message(&mut network, 0, to).arrives), [30_000, 4_000]);
}

#[test]
fn only_honest_nodes_go_offline_and_for_the_share_of_the_time_that_is_asked_for() {
    for (network, churn, from) in [("p2psimpy", 0.2, 2_300_000), ("ideal", 0.6, 0)] {
        let text =
            format!("alg=gossip&n=25&t=5&network={network}&churn={churn}&until=60s&payments=0");
        let run = Run::start_from_text(&REGISTRY, &text).expect("a valid scenario").finish();
        let (events, end) = (run.trace().events(), run.trace().last_tick());
        let mut offline = 0.0;
        for (kind, event) in run.trace().events_of(&[EventKind::OFFLINE, EventKind::ONLINE]) {
            assert!(events.node[event] < 20, "the faulty and the client stay online: {text}");
            let left = (end - events.time.at(event)) as f64;
            offline += if kind == EventKind::OFFLINE { left } else { -left };
        }
        let share = offline / (20.0 * (end - from) as f64);
        assert!((share - churn).abs() < 0.015, "{text}: {share}");
    }
}

#[test]
fn churn_that_would_never_end_stops_the_run_without_a_verdict() {
    // Without the crash, the run's length would be known, and it would be refused.
    let text = "alg=gossip&n=9&churn=0.5&delay=1us&interval=1000s&schedule=crash-1-at-9s&seed=2";
    let report = Run::start_from_text(&REGISTRY, text).expect("a valid scenario").finish().report();
    assert_eq!(report.verdict["delivery"], bivouac::Verdict::Open);
    assert_eq!(report.limit, Some(bivouac::Limit::Churn));
    assert_eq!(report.messages.sent, 1, "an ideal network has no greetings");
}

fn graph(keys: &str) -> Neighbours {
    let text = format!("alg=neighbours&{keys}");
    Scenario::parse(&REGISTRY, &text)
        .unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
        .neighbours()
}

fn edge_count(graph: &Neighbours) -> usize {
    graph.iter().map(Vec::len).sum::<usize>() / 2
}

#[test]
fn each_graph_has_the_edges_its_model_gives_it() {
    for (keys, edges) in [
        ("n=7&graph=complete", 21),
        ("n=7&graph=ring", 7),
        ("n=9&graph=grid", 12),
        ("n=7&graph=grid", 8),
        ("n=30&graph=regular&degree=3", 45),
        ("n=4&edges=0-1,1-2", 2),
        ("n=25&graph=random&p=0", 0),
        ("n=25&graph=random&p=1.0", 300),
    ] {
        assert_eq!(edge_count(&graph(keys)), edges, "{keys}");
    }
}

#[test]
fn neighbours_are_mutual_and_ascending_and_nobody_is_its_own() {
    for kind in ["random", "regular", "ring", "grid", "complete", "star"] {
        for seed in 0..20 {
            let graph = graph(&format!("n=12&graph={kind}&seed={seed}"));
            for (node, list) in graph.iter().enumerate() {
                assert!(list.is_sorted_by(|one, two| one < two), "{kind} {seed}");
                let back = |&other: &NodeId| graph[other as usize].contains(&(node as NodeId));
                assert!(list.iter().all(back), "{kind} {seed}");
                assert!(!list.contains(&(node as NodeId)), "{kind} {seed}");
            }
        }
    }
}

#[test]
fn every_node_of_a_regular_graph_has_its_degree_however_dense() {
    for (n, degree) in [(6, 3), (6, 5), (7, 4), (10, 9), (20, 11), (40, 38), (3, 0)] {
        for seed in 0..30 {
            let graph = graph(&format!("n={n}&graph=regular&degree={degree}&seed={seed}"));
            let fits = graph.iter().all(|list| list.len() == degree);
            assert!(fits, "n={n} degree={degree} seed={seed}");
        }
    }
}

#[test]
fn a_graph_has_a_seed_of_its_own() {
    let keys = "n=25&graph=random&graph_seed=3";
    assert_eq!(graph(keys), graph(&format!("{keys}&seed=77")));
    assert_ne!(graph(keys), graph("n=25&graph=random&graph_seed=4"));
}

#[test]
fn random_edges_are_as_likely_as_asked_for() {
    let edges: usize =
        (0..200).map(|seed| edge_count(&graph(&format!("n=25&graph=random&seed={seed}")))).sum();
    // 200 graphs of 300 pairs at 0.4: a mean of 24,000, four standard deviations are 480.
    assert!(edges.abs_diff(24_000) < 480, "{edges}");
}

fn groups_of(keys: &str) -> Option<Vec<Vec<NodeId>>> {
    let text = format!("alg=neighbours&{keys}");
    Scenario::parse(&REGISTRY, &text).expect("a valid scenario").connected_components()
}

#[test]
fn nodes_are_in_a_group_if_there_is_a_path_between_them() {
    let separate = groups_of("n=6&edges=0-4,4-2,1-5");
    assert_eq!(separate, Some(vec![vec![0, 2, 4], vec![1, 5], vec![3]]));
    assert_eq!(groups_of("n=4&graph=ring"), Some(vec![vec![0, 1, 2, 3]]));
}

/// Neither graph has a connection, but the second has half a million pairs to draw.
#[test]
fn a_graph_with_too_many_draws_is_not_examined() {
    assert!(groups_of("n=100&graph=random&p=0").is_some());
    assert_eq!(groups_of("n=1000&graph=random&p=0"), None);
}

#[test]
fn a_client_has_a_link_for_each_version_of_its_payments() {
    for seed in 0..50 {
        let links = |client: &str| {
            let text = format!("alg=gossip&n=3&client={client}&seed={seed}");
            Scenario::parse(&REGISTRY, &text)
                .expect("a valid scenario")
                .neighbours()
                .get(3)
                .map(Vec::len)
        };
        assert_eq!(["none", "honest", "conflicting"].map(links), [None, Some(1), Some(2)]);
    }
}
