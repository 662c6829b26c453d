// Answers queries about the faults in a run: which nodes are faulty or crashed, which links are
// cut, and what happened to messages in transit. Each fault is an event of the trace.

import { group, sort } from 'd3-array';
import { eventKind, readCell, recordedOutcome } from './decode.js';
import { memoizeLast } from './memoize.js';
import { groupItems, lastUpTo, rowsByNode } from './binary-search.js';

/** @import { EventName } from '../pkg/types.js' */
/** @import { Trace } from './decode.js' */
/** @import { EventsByKind } from './events-by-kind.js' */

/**
 * @typedef {{event: number, tick: number, kind: EventName, node: number, peer: number | null, message:
 *   number | null}} AppliedFault
 */
/**
 * @typedef {Object} Faults
 * @property {AppliedFault[]} all all faults, in chronological order
 * @property {(event: number) => { side: number[], payload: string } | undefined} detail additional
 *   data of a fault event: the nodes on one side of a partition, or the payload of a request
 * @property {(tick: number, node: number) => boolean} isFaulty
 * @property {(tick: number, node: number) => boolean} isByzantine whether the node is faulty and
 *   does more than crash
 * @property {boolean} hasCrash whether any node of the run crashes
 * @property {(node: number) => boolean} isEverFaulty
 * @property {(tick: number, node: number) => boolean} isCrashed whether the node has crashed and
 *   not restarted
 * @property {(tick: number, node: number) => boolean} isOffline whether the node is crashed or
 *   temporarily offline
 * @property {(tick: number) => [number, number][]} cutLinks the individually cut links, apart from
 *   those between the groups of a partition
 * @property {(tick: number) => boolean} isPartitioned whether a partition or a cut is in force
 * @property {(tick: number, one: number, two: number) => boolean} isCut
 * @property {(tick: number) => number[][]} partitionGroups the groups into which partitions divide
 *   the nodes, the largest first
 * @property {(message: number) => boolean} isDuplicateOrInjected whether the message is a duplicate
 *   or was injected
 * @property {(message: number) => AppliedFault[]} appliedTo the faults that were applied to a
 *   message
 */

/** @type {EventName[]} */
const FAULT_KINDS = [
  'corrupt',
  'restore',
  'cut_link',
  'crash',
  'drop',
  'delay',
  'alter',
  'restart',
  'partition',
  'heal',
  'duplicate',
  'inject',
  'fire_early',
  'request',
  'win',
  'publish',
];

/**
 * Builds the part of `run.index` that answers queries about faults.
 * @param {Trace} trace
 * @param {EventsByKind} kinds
 * @returns {Faults}
 */
export function indexFaults(trace, kinds) {
  const { header, events, messages } = trace;
  const all = Array.from(kinds.events(...FAULT_KINDS), (event) => ({
    event,
    kind: eventKind(trace, event),
    tick: events.time[event],
    node: events.node[event],
    peer: readCell(events.peer, event),
    message: readCell(events.message, event),
  }));
  const details = new Map(header.schedule.map((detail) => [detail.event, detail]));
  const extraMessages = new Set([...kinds.messages('duplicate'), ...kinds.messages('inject')]);
  /**
   * @param {...EventName} names
   * @returns {(tick: number, node: number) => EventName | null} a function that gives the kind of a
   *   node's last such event up to a tick
   */
  function indexLastEvent(...names) {
    const byNode = groupItems(kinds.events(...names), events.node, header.n);
    return (tick, node) => {
      const event = lastUpTo(byNode, node, events.time, tick);
      return event === undefined ? null : eventKind(trace, event);
    };
  }
  const lastCorruption = indexLastEvent('corrupt', 'restore');
  const lastCrash = indexLastEvent('crash', 'restart');
  const lastOutage = indexLastEvent('offline', 'online');
  const initiallyByzantine = new Set(header.byzantine);
  /** @type {Faults['isFaulty']} */
  const isFaulty = (tick, node) => {
    const last = lastCorruption(tick, node);
    return last ? last === 'corrupt' : initiallyByzantine.has(node);
  };
  // With the strategy `crash`, faulty nodes only crash. Such a node counts as Byzantine only if one
  // of its messages carries another value than an honest sender would have sent. A withheld message
  // carries no value.
  const isLie = (/** @type {number} */ id) =>
    messages.value[id] !== messages.held[id] && recordedOutcome(trace, id) !== 'withheld';
  const crashStrategyLiars =
    header.settings.strategy === 'crash'
      ? new Set(messages.from.filter((_, id) => isLie(id)))
      : null;
  /** @type {Faults['isCrashed']} */
  const isCrashed = (tick, node) => lastCrash(tick, node) === 'crash';
  return {
    all,
    detail: (event) => details.get(event),
    isFaulty,
    isByzantine: (tick, node) => isFaulty(tick, node) && (crashStrategyLiars?.has(node) ?? true),
    isEverFaulty: (node) => initiallyByzantine.has(node) || lastCorruption(Infinity, node) !== null,
    hasCrash: kinds.has('crash'),
    isCrashed,
    isOffline: (tick, node) => lastOutage(tick, node) === 'offline' || isCrashed(tick, node),
    ...indexCuts(trace, all),
    isDuplicateOrInjected: (message) => extraMessages.has(message),
    appliedTo: (message) => all.filter((fault) => fault.message === message),
  };
}

/**
 * @param {Trace} trace
 * @param {AppliedFault[]} all
 * @returns {Pick<Faults, 'isPartitioned' | 'isCut' | 'partitionGroups' | 'cutLinks'>}
 */
function indexCuts({ header: { n }, groups: table }, all) {
  const rows = rowsByNode(table, n);
  /** @type {(tick: number, node: number) => number | null} */
  function groupOf(tick, node) {
    const row = lastUpTo(rows, node, table.tick, tick);
    return row === undefined ? 0 : readCell(table.group, row);
  }
  const changes = all.filter(({ kind }) => ['cut_link', 'partition', 'heal'].includes(kind));
  const activeCuts = memoizeLast((/** @type {number} */ tick) => {
    const past = changes.filter((change) => change.tick <= tick);
    return past.slice(past.findLastIndex(({ kind }) => kind === 'heal') + 1);
  });
  /** @type {Faults['isCut']} whether two nodes are in different groups */
  function areApart(tick, one, other) {
    const ends = [groupOf(tick, one), groupOf(tick, other)];
    return ends[0] !== ends[1] && !ends.includes(null);
  }

  /** @type {Faults['isCut']} */
  function isCut(tick, one, other) {
    if (activeCuts(tick).length === 0) return false;
    if (areApart(tick, one, other)) return true;
    return activeCuts(tick).some(
      ({ node, peer }) => node === Math.min(one, other) && peer === Math.max(one, other),
    );
  }
  /** @type {Faults['partitionGroups']} */
  function partitionGroups(tick) {
    const byGroup = group(Array(n).keys(), (node) => groupOf(tick, node));
    byGroup.delete(null);
    return sort(byGroup.values(), ({ length }) => -length);
  }
  /** @type {Faults['cutLinks']} */
  function cutLinks(tick) {
    return activeCuts(tick).flatMap(({ node, peer }) =>
      peer === null || areApart(tick, node, peer) ? [] : [[node, peer]],
    );
  }
  return { isPartitioned: (tick) => activeCuts(tick).length > 0, isCut, partitionGroups, cutLinks };
}
