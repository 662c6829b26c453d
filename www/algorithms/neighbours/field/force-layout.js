// Positions the nodes of a large network with a force layout. This takes seconds, so the work is
// split into short time slices before the run is shown. The result is cached until the graph
// changes. A small world keeps the shape of its ring instead.

import { range } from 'd3-array';
import { forceLink, forceManyBody, forceSimulation, forceX, forceY } from 'd3-force';
import { memoizeWeak } from '../../../trace/memoize.js';
import { arrangeAsBand, normalizePositions } from '../../../views/stage/dots/arrangements.js';

/** @import { Point } from '../../../draw/pen.js' */
/** @import { Header } from '../../../pkg/types.js' */

const STEPS = 120;
/** How long a slice may keep the page busy before its last step, in ms. */
const SLICE_MS = 15;
/** A comparison shows two graphs. */
const KEPT_LAYOUTS = 2;

let layoutCount = 0;
/** @type {ReturnType<typeof startLayout>[]} the most recently used first */
let recentLayouts = [];

/**
 * There is no force against collisions, which would spread the nodes evenly and hide communities.
 * @param {Header} header
 */
function startLayout({ n, edges, settings }) {
  const isRing = settings.graph === 'small_world';
  // The simulation replaces NaN with its own initial positions.
  const nodes = isRing ? arrangeAsBand(n) : range(n).map(() => ({ x: NaN, y: NaN }));
  const simulation = forceSimulation(nodes).stop();
  simulation
    .alphaDecay(1 - simulation.alphaMin() ** (1 / STEPS))
    .velocityDecay(0.25)
    .force('link', forceLink(edges.map(([source, target]) => ({ source, target }))))
    .force('charge', forceManyBody())
    .force('x', forceX().strength(0.06))
    .force('y', forceY().strength(0.06));
  return { id: layoutCount++, nodes, edges, simulation, steps: isRing ? STEPS : 0 };
}

const layoutOf = memoizeWeak((/** @type {Header} */ header) => {
  const layout =
    recentLayouts.find(
      ({ nodes, edges }) =>
        nodes.length === header.n &&
        edges.length === header.edges.length &&
        edges.every(
          ([one, other], i) => one === header.edges[i][0] && other === header.edges[i][1],
        ),
    ) ?? startLayout(header);
  recentLayouts = [...new Set([layout, ...recentLayouts])].slice(0, KEPT_LAYOUTS);
  return layout;
});

/**
 * Runs the remaining steps of a graph's layout, and yields after each time slice.
 * @param {Header} header
 * @returns {Generator<number>} the progress after each slice, from 0 to 1
 */
export function* layOutInSlices(header) {
  let start = performance.now();
  const layout = layoutOf(header);
  while (layout.steps < STEPS) {
    if (performance.now() - start > SLICE_MS) {
      yield layout.steps / STEPS;
      start = performance.now();
    } else {
      layout.simulation.tick();
      layout.steps += 1;
    }
  }
}

/**
 * Returns the layout of a graph. If it is not finished yet, the remaining steps run synchronously.
 * @param {Header} header
 * @returns {{ id: number, points: Point[] }} an id for the layout, and coordinates from -1 to 1
 */
export function forceLayout(header) {
  Array.from(layOutInSlices(header));
  const { id, nodes } = layoutOf(header);
  return { id, points: normalizePositions(nodes) };
}
