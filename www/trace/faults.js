// The faults in a run: who changed sides or crashed, which links were cut, and what happened
// to messages in transit. Each fault is an event of the trace.

import { present } from './decode.js';
import { groupBy } from './binary-search.js';

/** @import { Trace } from './decode.js' */
/** @import { Kind, EventsByKind } from './events-by-kind.js' */

/**
 * @typedef {{event: number, tick: number, kind: Kind, node: number, peer: number | null, message:
 *   number | null}} AppliedFault
 */
/**
 * @typedef {Object} Faults
 * @property {AppliedFault[]} all  in order
 * @property {(event: number) => { side: number[], payload: string } | undefined} detail
 * @property {(tick: number, node: number) => boolean} faulty  at a moment
 * @property {(tick: number, node: number) => boolean} byzantine  a faulty node that does more than
 *   crash
 * @property {(node: number) => boolean} everFaulty
 * @property {(tick: number, node: number) => boolean} crashed  it has crashed and not restarted
 * @property {(tick: number, node: number) => boolean} offline  it has crashed, or is away for a
 *   while
 * @property {(tick: number) => [number, number][]} cutLinks  the cut links to draw
 * @property {(tick: number) => boolean} partitioned  whether a partition or a cut is in force
 * @property {(tick: number, one: number, two: number) => boolean} isCut
 * @property {(tick: number) => number[][]} groups  into which partitions divide the nodes, the
 *   largest first
 * @property {(message: number) => boolean} isExtra  it is a duplicate or injected
 * @property {(message: number) => AppliedFault[]} to  what happened to a message
 */

/** @type {Kind[]} */
const KINDS = [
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
];
/** How many links of a partition are drawn at most. */
const LINKS_MAX = 300;

/**
 * @param {Trace} trace
 * @param {EventsByKind} kinds
 * @returns {Faults}
 */
export function faultsOf({ header, events, messages }, kinds) {
  const all = Array.from(kinds.events(...KINDS), (event) => ({
    event,
    kind: /** @type {Kind} */ (header.kinds[events.kind[event]]),
    tick: events.time[event],
    node: events.node[event],
    peer: present(events.peer, event),
    message: present(events.message, event),
  }));
  const details = new Map(header.schedule.map(({ event, ...detail }) => [event, detail]));
  const crashes = groupBy(
    all.filter(({ kind }) => kind === 'crash' || kind === 'restart'),
    ({ node }) => node,
  );
  const extra = new Set([...kinds.messages('duplicate'), ...kinds.messages('inject')]);
  const sides = groupBy(
    all.filter(({ kind }) => kind === 'corrupt' || kind === 'restore'),
    ({ node }) => node,
  );
  const traitors = new Set(header.byzantine);
  /** @type {Faults['faulty']} */
  const faulty = (tick, node) => {
    const last = sides.get(node)?.findLast((fault) => fault.tick <= tick);
    return last ? last.kind === 'corrupt' : traitors.has(node);
  };
  // A node that is set to crash is Byzantine only if its messages are altered as well.
  const liars =
    header.settings.strategy === 'crash'
      ? new Set(messages.from.filter((_, id) => messages.value[id] !== messages.held[id]))
      : null;
  const ever = new Set([...header.byzantine, ...sides.keys()]);
  const outages = groupBy(kinds.events('offline', 'online'), (event) => events.node[event]);
  /** @type {Faults['crashed']} */
  const crashed = (tick, node) =>
    crashes.get(node)?.findLast((one) => one.tick <= tick)?.kind === 'crash';
  /** @type {Faults['offline']} */
  function offline(tick, node) {
    const last = outages.get(node)?.findLast((event) => events.time[event] <= tick);
    return header.kinds[events.kind[last ?? -1]] === 'offline' || crashed(tick, node);
  }
  return {
    all,
    detail: (event) => details.get(event),
    faulty,
    byzantine: (tick, node) => faulty(tick, node) && (liars?.has(node) ?? true),
    everFaulty: (node) => ever.has(node),
    crashed,
    offline,
    ...cutsOf(header, all, (event) => details.get(event)?.side ?? []),
    isExtra: (message) => extra.has(message),
    to: (message) => all.filter((fault) => fault.message === message),
  };
}

/**
 * @param {Trace['header']} header
 * @param {AppliedFault[]} all
 * @param {(event: number) => number[]} sideOf
 * @returns {Pick<Faults, 'partitioned' | 'isCut' | 'groups' | 'cutLinks'>}
 */
function cutsOf({ n, edges }, all, sideOf) {
  const heals = all.filter(({ kind }) => kind === 'heal');
  const cuts = all
    .filter(({ kind }) => kind === 'cut_link' || kind === 'partition')
    .map((cut) => {
      const side = new Set(sideOf(cut.event));
      /** @type {(one: number, two: number) => boolean} */
      const separates = (one, two) =>
        cut.peer === null
          ? side.has(one) !== side.has(two)
          : Math.min(one, two) === cut.node && Math.max(one, two) === cut.peer;
      /** @type {[number, number][]} */
      const links =
        cut.peer === null ? edges.filter((edge) => separates(...edge)) : [[cut.node, cut.peer]];
      for (const one of edges.length === 0 ? side : []) {
        for (let two = 0; two < n && links.length < LINKS_MAX; two++) {
          if (!side.has(two)) links.push([one, two]);
        }
      }
      const until = heals.find(({ event }) => event > cut.event)?.tick ?? Infinity;
      return { from: cut.tick, until, side, separates, links: links.slice(0, LINKS_MAX) };
    });
  const at = (/** @type {number} */ tick) =>
    cuts.filter(({ from, until }) => from <= tick && tick < until);
  return {
    partitioned: (tick) => at(tick).length > 0,
    isCut: (tick, one, two) => at(tick).some(({ separates }) => separates(one, two)),
    groups: (tick) => {
      const now = at(tick);
      const sidesOf = (/** @type {number} */ node) => now.map(({ side }) => side.has(node)).join();
      return [...groupBy(Array(n).keys(), sidesOf).values()].sort((a, b) => b.length - a.length);
    },
    cutLinks: (tick) => at(tick).flatMap(({ links }) => links),
  };
}
