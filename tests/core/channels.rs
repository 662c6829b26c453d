//! The simulated network that a scenario describes: delays, missed messages, downtimes and graphs.

use bivouac::topology::Neighbours;
use bivouac::{
    MessageKey, Network, NodeId, Omissions, Path, Route, Run, Scenario, Step, Tick, Transfer,
};

fn order() -> MessageKey {
    MessageKey::Path(Path::from_origin(0))
}

fn route_message(network: &mut Network, now: Tick, to: NodeId) -> Route {
    let transfer = Transfer { from: 0, to, bytes: 0, instance: 0 };
    network.route_message(now, &order(), to, &transfer)
}

fn network(text: &str) -> Network {
    Scenario::parse(text).expect("a valid scenario").network()
}

/// Seed row 9.
#[test]
fn a_messenger_comes_back_before_he_takes_the_next_message() {
    let mut network = network("alg=om&n=4&jitter_pm=0&delay=1000");
    let first = route_message(&mut network, 0, 2);
    let second = route_message(&mut network, 0, 1);
    assert_eq!(first, Route { departs: 0, arrives: 1_000, lost: false });
    assert_eq!(second, Route { departs: 2_000, arrives: 2_707, lost: false });
}

#[test]
fn a_messenger_for_each_message_departs_at_once() {
    let mut network = network("alg=om&n=4&jitter_pm=0&delay=1000&messengers=each");
    route_message(&mut network, 5, 2);
    assert_eq!(route_message(&mut network, 5, 1).departs, 5);
}

/// Seed row 58.
#[test]
fn a_receiver_misses_exactly_as_many_messages_of_a_phase_as_asked_for() {
    let omissions = Scenario::parse("alg=benor&n=11&miss=3").expect("a scenario").omissions();
    for round in 1..50 {
        let key = |from| MessageKey::Step(Step { round, phase: 2, from });
        let missed = (0..11).filter(|&from| omissions.misses(&key(from), 4)).count();
        assert_eq!(missed, 3);
    }
}

#[test]
fn jitter_stays_within_its_limits_and_depends_on_the_message() {
    let mut network = network("alg=om&n=9&jitter_pm=200&delay=100000&messengers=each");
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

fn downtimes(keys: &str) -> Omissions {
    let scenario = Scenario::parse(&format!("alg=gossip&n=25{keys}")).expect("a valid scenario");
    scenario.omissions()
}

#[test]
fn a_listed_peer_is_offline_from_its_first_tick_to_before_its_last() {
    let downtimes = downtimes("&downtime=list&down_list=3-100-200.3-400-500");
    let offline = [99, 100, 199, 200, 399, 450, 500].map(|now| !downtimes.online(3, now));
    assert_eq!(offline, [false, true, true, false, false, true, false]);
    assert!(downtimes.online(4, 150));
}

/// Seed row 30.
#[test]
fn by_chance_only_loyal_peers_crash_and_for_a_fifth_of_the_time() {
    let downtimes = downtimes("&downtime=random&t=5&until=100000000");
    let times = (20_000..1_000_000).map(|step| step * 100);
    let mut offline = 0_u32;
    for now in times.step_by(997) {
        offline += (0..20).filter(|&node| !downtimes.online(node, now)).count() as u32;
        assert!((20..26).all(|node| downtimes.online(node, now)), "the faulty and the client");
    }
    let all = 20.0 * (980_000.0_f64 / 997.0).ceil();
    let share = f64::from(offline) / all;
    assert!((share - 0.2).abs() < 0.01, "{share}");
}

fn graph(keys: &str) -> Neighbours {
    let text = format!("alg=neighbours&{keys}");
    Scenario::parse(&text).unwrap_or_else(|errors| panic!("{text}: {errors:?}")).neighbours()
}

fn edge_count(graph: &Neighbours) -> usize {
    graph.iter().map(Vec::len).sum::<usize>() / 2
}

#[test]
fn each_graph_has_the_edges_its_model_gives_it() {
    for (keys, edges) in [
        ("n=7&topo=complete", 21),
        ("n=7&topo=ring", 7),
        ("n=7&topo=star", 6),
        ("n=9&topo=grid", 12),
        ("n=7&topo=grid", 8),
        ("n=30&topo=gnm&links=50", 50),
        ("n=30&topo=ws&degree=4&rewire_pm=500", 60),
        ("n=30&topo=ba&attach=2", 56),
        ("n=30&topo=regular&degree=3", 45),
        ("n=4&topo=edges&edges=0-1.1-2", 2),
        ("n=25&p_pm=0", 0),
        ("n=25&p_pm=1000", 300),
    ] {
        assert_eq!(edge_count(&graph(keys)), edges, "{keys}");
    }
}

#[test]
fn neighbours_are_mutual_and_ascending_and_nobody_is_its_own() {
    for topo in ["er", "gnm", "ws", "ba", "regular", "ring", "grid", "star", "complete"] {
        for seed in 0..20 {
            let graph = graph(&format!("n=12&clients=2&topo={topo}&seed={seed}"));
            for (node, list) in graph.iter().enumerate() {
                assert!(list.is_sorted_by(|one, two| one < two), "{topo} {seed}");
                let back = |&other: &NodeId| graph[other as usize].contains(&(node as NodeId));
                assert!(list.iter().all(back), "{topo} {seed}");
                assert!(!list.contains(&(node as NodeId)), "{topo} {seed}");
            }
            assert!(graph[12..].iter().all(|list| list.len() == 1), "one edge for each client");
        }
    }
}

#[test]
fn every_node_of_a_regular_graph_has_its_degree_however_dense() {
    for (n, degree) in [(6, 3), (6, 5), (7, 4), (10, 9), (20, 11), (40, 38), (3, 0)] {
        for seed in 0..30 {
            let graph = graph(&format!("n={n}&topo=regular&degree={degree}&seed={seed}"));
            let fits = graph.iter().all(|list| list.len() == degree);
            assert!(fits, "n={n} degree={degree} seed={seed}");
        }
    }
}

#[test]
fn a_graph_has_a_seed_of_its_own() {
    let keys = "n=25&topo_seed=3";
    assert_eq!(graph(keys), graph(&format!("{keys}&seed=77")));
    assert_ne!(graph(keys), graph("n=25&topo_seed=4"));
}

/// Seed row 28.
#[test]
fn random_edges_are_as_likely_as_asked_for() {
    let edges: usize = (0..200).map(|seed| edge_count(&graph(&format!("n=25&seed={seed}")))).sum();
    // 200 graphs of 300 pairs at 0.4: a mean of 24,000, four standard deviations are 480.
    assert!(edges.abs_diff(24_000) < 480, "{edges}");
}

fn groups_of(keys: &str) -> Option<Vec<Vec<NodeId>>> {
    let text = format!("alg=neighbours&{keys}");
    Scenario::parse(&text).expect("a valid scenario").groups()
}

#[test]
fn peers_are_in_a_group_if_there_is_a_path_between_them() {
    let separate = groups_of("n=6&topo=edges&edges=0-4.4-2.1-5");
    assert_eq!(separate, Some(vec![vec![0, 2, 4], vec![1, 5], vec![3]]));
    assert_eq!(groups_of("n=4&topo=ring"), Some(vec![vec![0, 1, 2, 3]]));
}

/// Neither graph has a connection, but the second has half a million pairs to draw.
#[test]
fn a_graph_with_too_many_draws_is_not_examined() {
    assert!(groups_of("n=100&topo=er&p_pm=0").is_some());
    assert_eq!(groups_of("n=1000&topo=er&p_pm=0"), None);
}

#[test]
fn healing_ends_a_partition_of_the_settings_like_its_own_end() {
    let messages = |keys: &str| {
        let run = Run::begin(&format!("alg=gossip&n=8&topo=complete&part=0.1.2&{keys}"));
        let counts = run.expect("a valid scenario").finish().report().messages;
        (counts.sent, counts.dropped)
    };
    assert_eq!(messages("part_to=4000000&do=1700001-heal"), messages("part_to=1700001"));
    assert_ne!(messages("part_to=4000000"), messages("part_to=1700001"));
}
