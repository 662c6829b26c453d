//! When a lottery ends, and what it leaves open: everybody mines until then, nodes catch up after
//! faults, and no limit changes what happens before it.

use bivouac::Verdict::{Held, Open, Vacuous, Violated};
use bivouac::gossip::ledger::{self, Block, BlockId};
use bivouac::{Limit, NodeId, REGISTRY, Run, RunReport, Tick};
use std::collections::BTreeMap;

use crate::support::level;
use crate::support::scenarios::Pick;

const SECOND: Tick = 1_000_000;

fn finish(keys: &str) -> Run {
    let run = Run::start_from_text(&REGISTRY, &format!("v=2&alg=lottery&{keys}"));
    run.unwrap_or_else(|errors| panic!("{keys}: {errors:?}")).finish()
}

fn report(keys: &str) -> RunReport {
    finish(keys).report()
}

/// The ids of the blocks in the chain of `node` at `tick`, the oldest first.
fn chain(run: &Run, node: NodeId, tick: Tick) -> Vec<BlockId> {
    let trace = run.trace();
    let events = trace.events();
    let blocks: BTreeMap<BlockId, &Block> =
        ledger::blocks_in_trace(trace).into_iter().map(|(_, block)| (block.id, block)).collect();
    let changes = trace.events_of(&[ledger::HEAD, ledger::REORGANISE]).map(|(_, event)| event);
    let own = changes.filter(|&event| events.node[event] == node && events.time.at(event) <= tick);
    let head = own.last().map(|event| blocks[&events.subject_id[event]]);
    let back = std::iter::successors(head, |block| blocks.get(&block.parent).copied());
    let mut ids: Vec<BlockId> = back.map(|block| block.id).collect();
    ids.reverse();
    ids
}

/// The tick of each block that `node` has mined.
fn mined_by(run: &Run, node: NodeId) -> Vec<Tick> {
    let events = run.trace().events();
    let mined = run.trace().events_of(&[ledger::MINE]).map(|(_, event)| event);
    mined.filter(|&event| events.node[event] == node).map(|event| events.time.at(event)).collect()
}

/// Node 0 has its 20 blocks long before the partition heals.
#[test]
fn an_isolated_node_takes_the_longer_chain_however_late_the_partition_heals() {
    // The second time is beyond 100 times the time of 20 blocks.
    for heal in [30, 3_000] {
        let keys = format!("n=2&power=1,0&schedule=isolate-1-at-1s,heal-at-{heal}s");
        let run = finish(&keys);
        let at_heal = chain(&run, 0, heal * SECOND);
        let at_end = chain(&run, 1, Tick::MAX);
        assert!(at_heal.len() > 20 && at_end.starts_with(&at_heal), "{keys}");
        assert!(at_end.len() >= at_heal.len() + 6, "{keys}: six confirmations after the heal");
        assert_eq!(run.report().verdict["same_chain"], Held, "{keys}");
    }
}

/// The kinds of gossip that pass blocks on.
const PASSING_ON: &[&str] = &[
    "flood",
    "push",
    "pull",
    "ranged",
    "push_pull",
    "uniform_push",
    "uniform_pull",
    "uniform_push_pull",
];
/// Faults last up to twice as long as the 20 blocks of a run without them.
const FAULT_MS_MAX: u32 = 40_000;

/// A connected network of `n` miners. Some may have no power.
fn random_network(pick: &mut Pick, n: u32) -> String {
    let gossip = pick.one_of(PASSING_ON);
    let graph = pick.one_of(&["complete", "ring"]);
    let network = pick.one_of(&["ideal", "p2psimpy"]);
    let draw = pick.one_of(&["exponential", "slots"]);
    let others: Vec<String> = (1..n).map(|_| pick.between(0, 3).to_string()).collect();
    let power = others.join(",");
    let seed = pick.between(0, 1_000_000);
    // With the default fanout, a push sends each block hundreds of times.
    let fanout = if gossip == "flood" { "" } else { "&fanout=2" };
    format!(
        "n={n}&power=2,{power}&gossip={gossip}{fanout}&graph={graph}&network={network}&draw={draw}&seed={seed}"
    )
}

/// A partition that heals and a crash with a restart. They may overlap.
fn random_faults(pick: &mut Pick, n: u32) -> String {
    let count = pick.between(1, n - 1);
    let side = pick.ids(n, count).replace(',', "-");
    let split = pick.between(0, FAULT_MS_MAX);
    let heal = split + pick.between(1, FAULT_MS_MAX);
    let node = pick.between(0, n - 1);
    let crash = pick.between(0, FAULT_MS_MAX);
    let restart = crash + pick.between(1, FAULT_MS_MAX);
    format!(
        "schedule=isolate-{side}-at-{split}ms,heal-at-{heal}ms,crash-{node}-at-{crash}ms,restart-{node}-at-{restart}ms"
    )
}

/// The chains are read from the trace, beside the verdict.
#[test]
fn honest_miners_have_the_same_confirmed_chain_after_partitions_and_restarts() {
    const CONFIRMATIONS: usize = 6;
    for seed in 0..level::cases(200) {
        let pick = &mut Pick::new(seed.into());
        let n = pick.between(2, 7);
        let run = finish(&format!("{}&{}", random_network(pick, n), random_faults(pick, n)));
        let report = run.report();
        let text = &report.scenario;
        assert_eq!((report.verdict["same_chain"], report.limit), (Held, None), "{text}");
        let faults = report.schedule.iter().map(|entry| entry.tick.expect(text));
        let last_fault = faults.max().expect("four faults");
        let longest_at = |tick| (0..n).map(|node| chain(&run, node, tick)).max_by_key(Vec::len);
        let longest = longest_at(Tick::MAX).expect("a node");
        let before = longest_at(last_fault).expect("a node");
        assert!(longest.len() >= before.len() + CONFIRMATIONS, "{text}");
        let confirmed = &longest[..=longest.len() - CONFIRMATIONS];
        for node in 0..n {
            assert!(chain(&run, node, Tick::MAX).starts_with(confirmed), "node {node} of {text}");
        }
    }
}

/// One answer has all missed blocks. If each took a request of its own, the gap would grow faster
/// than it closes.
#[test]
fn nodes_catch_up_although_messages_are_lost() {
    for seed in 0..level::cases(50) {
        let keys = format!("n=2&loss=0.3&schedule=isolate-0-at-0ms,heal-at-200s&seed={seed}");
        let run = finish(&format!("{keys}&until=260s"));
        let at_heal = chain(&run, 0, 200 * SECOND).len().min(chain(&run, 1, 200 * SECOND).len());
        let [one, two] = [0, 1].map(|node| chain(&run, node, Tick::MAX));
        assert_eq!(one[..at_heal], two[..at_heal], "{keys}");
    }
}

/// Each event before `tick`, with all that the trace says about it.
fn events_before(run: &Run, tick: Tick) -> Vec<(Tick, u8, [u32; 5])> {
    let it = run.trace().events();
    let event = |at: usize| {
        let numbers = [it.node[at], it.peer[at], it.message[at], it.cause[at], it.subject_id[at]];
        (it.time.at(at), it.kind[at], numbers)
    };
    (0..it.kind.len()).map(event).take_while(|event| event.0 < tick).collect()
}

#[test]
fn raising_blocks_or_until_changes_nothing_before_the_old_end() {
    const OTHERS: &[&str] = &[
        "client=none",
        "client=conflicting&payments=30",
        "t=1&strategy=private",
        "t=1&strategy=selfish",
        "t=1&strategy=withhold&loss=0.1",
        "t=1&strategy=silent&churn=0.2",
    ];
    for seed in 0..level::cases(200) {
        let pick = &mut Pick::new(seed.into());
        let n = pick.between(2, 5);
        let mut keys = format!("{}&{}", random_network(pick, n), pick.one_of(OTHERS));
        keys += &match pick.between(0, 1) {
            0 => format!("&{}", random_faults(pick, n)),
            _ => format!("&schedule=isolate-0-at-{}ms", pick.between(0, 5_000)),
        };
        let blocks = pick.between(1, 20);
        let seconds = pick.between(1, 60);
        for (low, high) in [
            (format!("blocks={blocks}"), format!("blocks={}", blocks + 10)),
            (format!("until={seconds}s"), format!("until={}s", seconds + 10)),
            (format!("blocks={blocks}"), format!("blocks={blocks}&until=100000s")),
        ] {
            let short = finish(&format!("{keys}&{low}"));
            let long = finish(&format!("{keys}&{high}"));
            let end = short.trace().last_tick();
            let is_same = events_before(&short, end) == events_before(&long, end);
            assert!(is_same, "{} with {high}", short.scenario().canonical_text());
        }
    }
}

/// Node 0 is isolated, honest or attacks. Each block that is found is its own with the probability
/// of its power, so the count is binomial.
#[test]
fn a_miner_finds_its_share_of_all_blocks_also_with_most_of_the_power() {
    /// 99.99 % of a normal distribution lie within this many standard deviations of its mean.
    const Z: f64 = 3.89;
    for keys in [
        "",
        "&schedule=isolate-0-at-0ms",
        "&faulty=0&strategy=selfish",
        "&faulty=0&strategy=withhold",
        "&faulty=0&strategy=private",
    ] {
        for percent in [10, 40, 60, 90] {
            let keys = format!("n=2&power={percent},{}&blocks=50{keys}", 100 - percent);
            let mut own = 0.0;
            let mut all = 0.0;
            for seed in 0..level::cases(50) {
                let run = finish(&format!("{keys}&seed={seed}"));
                // A private chain has one block from the start.
                let found = |node| mined_by(&run, node).iter().filter(|&&tick| tick > 0).count();
                own += found(0) as f64;
                all += (found(0) + found(1)) as f64;
            }
            let power = f64::from(percent) / 100.0;
            let error = (power * (1.0 - power) / all).sqrt();
            assert!((own / all - power).abs() < Z * error, "{keys}: {own} of {all}");
        }
    }
}

/// Its timer expires during the crash in nearly every run.
#[test]
fn a_miner_finds_no_block_for_the_time_of_its_crash() {
    let run = finish("n=2&schedule=crash-1-at-1s,restart-1-at-30s");
    let mined = mined_by(&run, 1);
    assert!(mined.iter().all(|tick| !(SECOND + 1..=30 * SECOND).contains(tick)), "{mined:?}");
    assert!(mined.last() > Some(&(30 * SECOND)), "it mines again");
}

/// With 70 % of the power, the attacker makes up the 100 blocks that it has missed.
#[test]
fn a_private_chain_is_not_given_up_however_far_it_is_behind() {
    let attack = "n=2&faulty=1&strategy=private&power=0.7&blocks=400";
    let report = report(&format!("{attack}&schedule=crash-1-at-1s,restart-1-at-330s"));
    assert_eq!(report.verdict["no_double_spend"], Violated);
}

/// In each scenario the last node has no power, and no block reaches it.
#[test]
fn a_run_does_not_wait_for_a_node_that_can_never_get_a_block() {
    for keys in [
        "power=1,1,0&schedule=isolate-2-at-0ms",
        "power=1,1,0&schedule=cut-0-from-2-at-0ms,cut-1-from-2-at-0ms",
        "power=1,1,0&schedule=drop-0-to-2,drop-1-to-2",
        "power=1,1,0&edges=0-1",
        "power=1,0,0&loss=1",
        "power=1,1,0&edges=0-1,1-2&schedule=crash-1-at-0ms",
        "power=1,1,0&edges=0-1,1-2&schedule=crash-1-to-2",
        "power=1,1,0&edges=0-1,1-2&faulty=1&strategy=silent",
        "power=1,0,0&edges=0-1,1-2&gossip=direct",
        "power=1,0,0&edges=0-1,1-2&gossip=push&ttl=0",
        "power=1,1,0&edges=0-1,1-2&gossip=direct&faulty=1&strategy=withhold",
    ] {
        let report = report(&format!("n=3&{keys}"));
        assert_eq!((report.verdict["same_chain"], report.limit), (Violated, None), "{keys}");
        assert_eq!(report.measures["height"], 20, "{keys}");
    }
}

/// Node 1 needs ten seconds for a block. It need not reach the 100 blocks that the others have.
#[test]
fn after_a_fault_a_node_is_measured_by_the_chains_that_it_can_reach() {
    let run = finish("n=3&power=8,1,1&blocks=5&schedule=isolate-1-at-0ms,crash-2-at-100s");
    assert_eq!(chain(&run, 1, Tick::MAX).len(), chain(&run, 1, 100 * SECOND).len() + 6);
}

/// The chance to make up z blocks is (q/p)^z for q < p, and else 1 (Nakamoto 2008, section 11).
#[test]
fn a_race_is_open_while_the_attacker_has_a_chance_above_one_in_a_thousand() {
    let mut seen = Vec::new();
    for power in [0.3_f64, 0.4, 0.51] {
        for seed in 0..40 {
            let keys = format!("n=2&faulty=1&strategy=private&power={power}&seed={seed}");
            let run = finish(&format!("{keys}&block_time=10min"));
            let report = run.report();
            let needed = report.measures["height"] as f64 + 1.0 - mined_by(&run, 1).len() as f64;
            let expected = if report.measures["faulty_blocks"] > 0 {
                (Violated, None)
            } else if power > 0.5 || libm::pow(power / (1.0 - power), needed) > 0.001 {
                (Open, Some(Limit::Race))
            } else {
                (Held, None)
            };
            assert_eq!((report.verdict["no_double_spend"], report.limit), expected, "{keys}");
            assert_eq!(report.verdict["finality"], expected.0, "{keys}");
            seen.push(expected.0);
        }
    }
    assert!([Held, Open, Violated].iter().all(|verdict| seen.contains(verdict)));
}

/// With 90 % of the power its lead only grows, so it never has to publish its whole chain.
#[test]
fn finality_is_open_while_a_selfish_miner_can_replace_confirmed_blocks() {
    let report = report("n=3&t=1&strategy=selfish&power=0.9");
    assert_eq!((report.verdict["finality"], report.limit), (Open, Some(Limit::Race)));
    assert!(report.measures["faulty_blocks"] > 95, "with a majority it gets nearly all blocks");
}

#[test]
fn without_an_honest_node_all_properties_are_vacuous() {
    for strategy in ["selfish", "private", "withhold", "silent", "honest"] {
        let report = report(&format!("n=3&t=3&strategy={strategy}"));
        assert!(report.verdict.0.iter().all(|it| it.1 == Vacuous), "{strategy}: {report:?}");
    }
}

#[test]
fn until_leaves_different_chains_open() {
    let report = report("n=4&until=30s&schedule=isolate-0-1-at-0ms,heal-at-40s");
    assert_eq!(report.verdict["same_chain"], Open);
    assert_eq!(report.limit, Some(Limit::Until { tick: 30 * SECOND }));
}

/// Each node has mined its ten blocks before the first block of the other one arrives.
#[test]
fn blocks_leaves_different_chains_open_if_the_nodes_are_connected() {
    let report = report("n=2&blocks=10&block_time=1ms&delay=1s");
    assert_eq!((report.verdict["same_chain"], report.limit), (Open, Some(Limit::Blocks)));
}

/// These runs send no messages that would count. In the first a miner uses up the 65,535 ids of its
/// blocks, in the second its thousandth of the 4,000,000 draws.
#[test]
fn a_run_ends_and_says_so_when_a_miner_cannot_go_on() {
    let alone = format!("power=1{}", ",0".repeat(999));
    for (keys, blocks) in
        [("n=3&faulty=2&power=1,0,1000000&blocks=2", 65_535), (&format!("n=1000&{alone}"), 4_000)]
    {
        let report = report(&format!("{keys}&edges=0-1&block_time=1ms&until=100s"));
        assert_eq!((report.measures["blocks"], report.limit), (blocks, Some(Limit::Draws)));
    }
}

#[test]
fn an_attacker_goes_on_after_its_published_chain_is_overtaken() {
    let report = report("n=8&t=1&strategy=private&power=0.6&block_time=10ms&seed=26");
    assert_eq!(report.verdict["no_double_spend"], Violated);
}

/// Forks slow the honest chain, so less than half of the power can catch up.
#[test]
fn an_attack_that_has_failed_with_long_delays_stays_so_with_ten_times_the_blocks() {
    let verdict = |keys: &str| report(keys).verdict["no_double_spend"];
    assert_eq!(verdict("n=8&t=1&strategy=private&power=0.3&delay=3s&seed=33"), Open);
    let attacks = (0..).map(|seed: usize| {
        let power = [0.15, 0.2, 0.25, 0.3, 0.35][seed % 5];
        let delay = ["500ms", "1s", "2s", "3s"][seed % 4];
        format!("n=8&t=1&strategy=private&power={power}&delay={delay}&seed={seed}")
    });
    let count = level::choose(5, 20, 2_000);
    let held = attacks.filter(|keys| verdict(&format!("{keys}&blocks=40")) == Held).take(count);
    let wrong: Vec<_> =
        held.filter(|keys| verdict(&format!("{keys}&blocks=400")) == Violated).collect();
    println!("{} of {count} are violated later", wrong.len());
    assert!(wrong.len() <= count / 200, "{wrong:?}");
}

/// Each miner wins every slot, and so never leaves its own chain.
#[test]
fn miners_that_confirm_different_blocks_violate_finality() {
    assert_eq!(report("n=4&draw=slots&winners=4").verdict["finality"], Violated);
    assert_eq!(report("n=4&draw=slots&winners=4&blocks=5").verdict["finality"], Held);
}

/// Node 2 has no power of its own. It gets that of node 1 while both are faulty.
#[test]
fn a_miner_joins_and_leaves_the_pool_during_a_run() {
    let pool = "n=3&faulty=2&power=1,1,0&strategy=selfish&until=60s";
    for leaving in [1, 2] {
        let run = finish(&format!("{pool}&schedule=corrupt-1-at-20s,restore-{leaving}-at-40s"));
        let thirds = |node| {
            let mut thirds: Vec<_> =
                mined_by(&run, node).iter().map(|it| it / (20 * SECOND)).collect();
            thirds.dedup();
            thirds
        };
        assert_eq!((thirds(1), thirds(2)), (vec![0, 2], vec![1]), "{leaving} leaves");
    }
}

/// Bitcoin has a block every ten minutes, which makes 52,560 in a year.
#[test]
fn a_year_of_blocks_runs_to_its_end() {
    let year = crate::support::scenarios::parse("alg=lottery&n=3&block_time=10min&blocks=52560");
    let result = bivouac::sweep::RunResult::of(year).expect("a run that is allowed");
    assert_eq!((result.limit, result.measures["height"]), (None, 52_560));
    // The sum of 52,560 waiting times has a standard deviation of 1.6 days.
    let days = result.duration.expect("a duration") / 86_400_000_000;
    assert!((358..372).contains(&days), "{days} days");
}
