//! Builds the table `groups` of an encoded trace, which shows how partitions divide the nodes. Each
//! row says that a node belongs to a group from a given tick on. A client that is exempt from
//! partitions belongs to no group.

use crate::encode::{Cells, NamedColumn, collect_column};
use crate::run::Run;
use bivouac_sim::trace::{EventKind, NONE};
use bivouac_sim::{NodeId, Tick};
use std::collections::BTreeMap;

/// The id of the group that contains all nodes while the network is not partitioned. A node is in
/// this group until a row of the table `groups` moves it.
const UNPARTITIONED_GROUP: u32 = 0;

struct Row {
    tick: Tick,
    node: NodeId,
    group: u32,
}

pub(crate) fn columns(run: &Run) -> [NamedColumn<'static>; 3] {
    let rows = compute_group_rows(run);
    [
        ("groups", "tick", Cells::from_ticks(rows.iter().map(|row| row.tick), run.trace())),
        ("groups", "node", Cells::Nodes(collect_column(&rows, |row| row.node))),
        ("groups", "group", Cells::U32(collect_column(&rows, |row| row.group))),
    ]
}

/// Computes which group of mutually reachable nodes each node is in over time. Each partition
/// splits every existing group in two, and a heal merges all groups again.
fn compute_group_rows(run: &Run) -> Vec<Row> {
    let trace = run.trace();
    let exempt =
        (0..run.scenario().node_and_client_count()).filter(|&node| run.faults().is_exempt(node));
    let mut rows: Vec<Row> = exempt.map(|node| Row { tick: 0, node, group: NONE }).collect();
    let mut groups = BTreeMap::<NodeId, u32>::new();
    let mut last_group = UNPARTITIONED_GROUP;
    for (kind, event) in trace.events_of(&[EventKind::PARTITION, EventKind::HEAL]) {
        let tick = trace.events().time.at(event);
        if kind == EventKind::HEAL {
            rows.extend(groups.keys().map(|&node| Row { tick, node, group: UNPARTITIONED_GROUP }));
            groups.clear();
            continue;
        }
        let detail = trace.fault_details().iter().find(|detail| detail.event as usize == event);
        let mut new_by_old = BTreeMap::new();
        for &node in detail.into_iter().flat_map(|detail| &detail.side) {
            let group = groups.entry(node).or_insert(UNPARTITIONED_GROUP);
            *group = *new_by_old.entry(*group).or_insert_with(|| {
                last_group += 1;
                last_group
            });
            rows.push(Row { tick, node, group: *group });
        }
    }
    rows
}
