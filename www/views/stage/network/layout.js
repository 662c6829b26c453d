// Chooses and computes the layout of a network: by its links, by place, by hops, or as a race. The
// layout depends on the run and the chosen item, never on the moment.

import { NODES_MAX, placeNodes, planNetwork, planOf } from '../../../draw/node-layout.js';
import { byHops, byPlace, byRace, hopsFrom, roomOf } from '../../../draw/network-layouts.js';
import { settingOf } from '../../../programs/index.js';
import { oncePer } from '../../../trace/memoize.js';
import { FOOT, footOf } from './scene.js';

/** @import { Size } from '../../../draw/pen.js' */
/** @import { Room } from '../../../draw/network-layouts.js' */
/** @import { Network as Drawn, Plan } from '../../../draw/node-layout.js' */
/** @import { Layout } from '../../../store/state.js' */
/** @import { Trace } from '../../../trace/decode.js' */
/** @import { Network } from '../../../trace/network.js' */

/** @typedef {{net: Network, layout: Layout, item: number | null}} Choice */

/** @type {Record<string, Drawn['shape']>}  everything else is laid out by force */
const SHAPES = { grid: 'lattice', ring: 'circle', ws: 'circle', complete: 'circle' };

/** The nodes' places in a square of side 1. */
const placed = oncePer((/** @type {Trace} */ trace) => {
  const { n, edges, scenario } = trace.header;
  const topology = settingOf(scenario, 'topo') ?? (edges.length === 0 ? 'complete' : 'er');
  /** @type {Drawn} */
  const network = { n, edges, shape: SHAPES[topology] ?? 'force' };
  return { network, unit: n > NODES_MAX ? [] : placeNodes(network) };
});

/** The layouts that answer a question about this run.
 * @param {Trace['header']} header @param {Network} net @returns {Layout[]} */
export function layoutsOf(header, net) {
  if (header.n > NODES_MAX) return ['force'];
  return [
    ...(net.info.places.length > 0 ? /** @type {const} */ (['place']) : []),
    'force',
    'hops',
    ...(net.list.length > 0 ? /** @type {const} */ (['race']) : []),
  ];
}

/** @param {Trace['header']} header @param {Network} net @param {Layout} requested @returns
 * {Layout} */
export function layoutShown(header, net, requested) {
  const layouts = layoutsOf(header, net);
  return layouts.includes(requested) ? requested : layouts[0];
}

/**
 * @param {Trace} trace
 * @param {Size} size
 * @param {Choice | null} [choice]  for networks that pass items on
 * @param {boolean} [bare]  without the footer
 * @returns {Plan}
 */
export function layOutNetwork(trace, size, choice = null, bare = false) {
  const { network, unit } = placed(trace);
  const rim = network.n > NODES_MAX ? 18 : 0;
  // The number of the lowest peer stands above the footer's text, not beside it.
  const foot = footOf(size.height, choice !== null).height + (choice ? 0 : 12);
  const edges = {
    top: FOOT.caption + rim / 2,
    right: rim,
    left: rim,
    bottom: (bare ? 8 : foot) + rim / 2,
  };
  const layout = choice && layoutShown(trace.header, choice.net, choice.layout);
  if (!choice || layout === 'force') return planNetwork(network, unit, size, edges);
  const room = roomOf(size, edges);
  const middle = { x: room.x + room.width / 2, y: room.y + room.height / 2 };
  return planOf(size, edges, middle, {
    ...placingOf(trace, choice, layout, inner(room)),
    field: false,
  });
}

/** The margin leaves room for names and captions. @param {Room} room @returns {Room} */
function inner({ x, y, width, height }) {
  return { x: x + 12, y: y + 6, width: width - 24, height: height - 22 };
}

/**
 * @param {Trace} trace @param {Choice} choice @param {Layout | null} layout
 * @param {Room} room
 */
function placingOf({ header }, { net, item }, layout, room) {
  const { info } = net;
  if (layout === 'place') return byPlace(info.place, info.places.length, room);
  const wave = net.wave(item ?? net.list[0]?.id ?? -1);
  if (layout === 'race' && wave) {
    const ids = Array.from({ length: header.n }, (_, id) => id);
    return byRace(
      ids.map((id) => wave.by[id]?.t ?? null),
      room,
    );
  }
  const clients = Array.from({ length: header.clients }, (_, i) => net.peers + i);
  const sources = wave && item !== null ? [wave.client] : clients.length > 0 ? clients : [0];
  return byHops(hopsFrom(header.n, header.edges, sources), room);
}
