//! Builds a few runs with a fixed schedule, in which one link or a group of nodes is cut off for a
//! long time while both sides get requests. They catch programs that mistake silence for a crash or
//! for agreement.

use crate::late::{self, NODES_MAX};
use crate::period::UNIT_MAX;
use crate::random::{Random, Stream};
use crate::setup::DEADLINE_SLOWEST;
use crate::{Case, Checker, random_faults};
use bivouac_programs::LOG_COMMANDS;
use bivouac_scenario::model::FaultKind;
use bivouac_sim::schedule::{Action, ScheduleEntry};
use bivouac_sim::{NodeId, Tick};

/// The first run number that the search reserves for runs with a long network cut. The numbers
/// before it belong to the runs of the module [`late`].
const FIRST_RUN: u32 = late::FIRST_RUN + NODES_MAX + 1;

/// The number of different network cuts that are tried for each entry of `CUT_VARIANTS`. With three
/// nodes, that is enough to cut off each node and each link once.
const CUTS_PER_VARIANT: u32 = 6;

/// For a program that serves client commands, the minimum duration of a network cut in message
/// delays (30 s by default). Such a program can time out by counting client retries, so its timers
/// do not reveal how long it waits.
const SERVING_DELAYS: Tick = 3_000;

/// One way to stage a long network cut: when it begins, and which client requests and crashes
/// accompany it.
#[derive(Clone, Copy)]
struct Variant {
    /// If true, the network cut begins while the nodes are already working. If false, it exists
    /// from the start.
    is_later: bool,
    /// If true, both sides of the network cut get client requests until it ends. If false, clients
    /// go to whichever node answers.
    loads_both_sides: bool,
    /// If true, a node that is cut off crashes just before the network heals, losing whatever only
    /// it knows.
    crashes: bool,
}

/// The ways in which a long network cut is staged. A program that serves no client commands is
/// tested only with the first.
const CUT_VARIANTS: [Variant; 4] = [
    Variant { is_later: true, loads_both_sides: false, crashes: false },
    Variant { is_later: false, loads_both_sides: true, crashes: false },
    Variant { is_later: true, loads_both_sides: true, crashes: false },
    Variant { is_later: true, loads_both_sides: true, crashes: true },
];

/// Builds the run with a long network cut for the run number `run`. Returns `None` if that number
/// is not reserved for such a run.
pub(crate) fn long_cut_case(checker: &Checker, run: u32) -> Option<Case> {
    let index = run.checked_sub(FIRST_RUN)?;
    let n = checker.base.n;
    let has_log_client = checker.program_config()?.has_log_client;
    let serves = has_log_client || checker.client_count() > 0;
    let variants = if serves { &CUT_VARIANTS[..] } else { &CUT_VARIANTS[..1] };
    let variant = variants
        .get((index / CUTS_PER_VARIANT) as usize)
        .filter(|_| (2..=NODES_MAX).contains(&n))?;
    let mut random = Random::of_run(checker.base.seed, run, Stream::Cut);
    let [near, far] = cut_sides(n, index, &mut random);
    let victim = near[0];

    let min = if serves { SERVING_DELAYS * checker.base.network.delay } else { 0 };
    let length = DEADLINE_SLOWEST * checker.scale.slowest.max(min / DEADLINE_SLOWEST).min(UNIT_MAX);
    let start = if variant.is_later { random.below(checker.scale.usual.min(UNIT_MAX)) } else { 0 };
    let end = start + length;
    let mut links = links_between(&near, &far);
    let mut schedule = Vec::new();
    if variant.loads_both_sides {
        if has_log_client {
            schedule.extend(requests(n, [start, end - length / 4]));
        }
        // Let the first client reach only the nodes in `near`, and the other clients only the
        // remaining nodes.
        let rest: Vec<NodeId> = (0..n).filter(|node| !near.contains(node)).collect();
        let clients: Vec<NodeId> = (n..n + checker.client_count()).collect();
        if let [first, others @ ..] = &clients[..] {
            links.extend(links_between(&[*first], &rest));
            links.extend(links_between(others, &near));
        }
    }
    schedule.extend(late::outage_entries(checker, links, start..end)?);
    let model = checker.model();
    let may_crash = model.t > 0 && model.faults != FaultKind::Byzantine;
    if variant.crashes && may_crash && !model.trusted.contains(&victim) {
        schedule.push(ScheduleEntry::At(end - 1, Action::Crash(victim)));
    }
    schedule.sort_by_key(ScheduleEntry::sort_key);
    Some(Case { schedule, ..random_faults::draw_fault_free_case(checker, run) })
}

/// The two groups of nodes that network cut number `index` separates: the ends of one link for an
/// even index, and otherwise a group of at most half the nodes and the rest.
fn cut_sides(n: u32, index: u32, random: &mut Random) -> [Vec<NodeId>; 2] {
    let first = index / 2 % n;
    let mut near: Vec<NodeId> = (first..n).chain(0..first).collect();
    if index.is_multiple_of(2) {
        return [vec![near[0]], vec![near[1]]];
    }
    let far = near.split_off(1 + random.index(n as usize / 2));
    [near, far]
}

/// All directed links between a node in `some` and a node in `others`, in both directions.
fn links_between(some: &[NodeId], others: &[NodeId]) -> Vec<(NodeId, NodeId)> {
    let both = |&one| others.iter().flat_map(move |&other| [(one, other), (other, one)]);
    some.iter().flat_map(both).collect()
}

/// Schedules a log request at every node at each of the `ticks`. Nodes with adjacent ids get
/// different commands.
fn requests(n: u32, ticks: [Tick; 2]) -> impl Iterator<Item = ScheduleEntry> {
    ticks.into_iter().enumerate().flat_map(move |(shift, tick)| {
        let commands = LOG_COMMANDS.iter().cycle().skip(shift);
        let request = move |(node, command)| Action::Request(node, format!("'{command}'"));
        (0..n).zip(commands).map(move |pair| ScheduleEntry::At(tick, request(pair)))
    })
}
