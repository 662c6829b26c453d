// Defines the `Run` type, which is what views read. It combines the trace of a finished run, an
// index for querying that trace, the core's report, and the algorithm's UI. This file also has
// helpers for the network graph.

import { range } from 'd3-array';

/** @import { RunReport } from '../pkg/types.js' */
/** @import { AlgorithmUi } from '../store/algorithm-ui.js' */
/** @import { Trace } from './decode.js' */
/** @import { Index } from './trace-index.js' */

/** @typedef {{ trace: Trace, index: Index, report: RunReport, ui: AlgorithmUi }} Run */

/**
 * Lists the nodes to which a node has a link in the network graph.
 * @param {Trace['header']} header
 * @param {number} node
 * @returns {number[]} the ids of the node's neighbours, ascending
 */
export function listNeighbours({ complete, edges, n }, node) {
  if (complete) return range(n).filter((other) => other !== node);
  const incidentEdges = edges.filter((edge) => edge.includes(node));
  return incidentEdges.map(([one, other]) => (one === node ? other : one));
}

/**
 * Chooses the node to show when the user has not selected one. It looks for a node that is not
 * faulty and receives messages. The `preferred` nodes are tried first, and the fallback is node 0.
 * @param {Pick<Run, 'trace' | 'index'>} run
 * @param {number[]} [preferred]
 */
export function defaultNode({ trace: { header }, index }, preferred = []) {
  const isCorrectReceiver = (/** @type {number} */ id) =>
    id < header.n && !header.faulty.includes(id) && index.arrivals(Infinity, id).length > 0;
  return [...preferred, ...range(header.n)].find(isCorrectReceiver) ?? 0;
}

/**
 * All edges of the network, each with its lower id first. For a complete graph they are generated.
 * @param {import('../pkg/types.js').Header} header
 * @returns {number[][]}
 */
export function listEdges({ n, complete, edges }) {
  if (!complete) return edges;
  return range(n).flatMap((a) => range(a + 1, n).map((b) => [a, b]));
}

/**
 * The last tick of the longest of several runs.
 * @param {readonly Run[]} runs
 */
export const maxEndTick = (runs) => Math.max(...runs.map(({ trace }) => trace.header.ticks));
