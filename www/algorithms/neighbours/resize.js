// Chooses the initial values for nodes that are added to a vote. If the user has drawn the network
// by hand, it also chooses their positions.

import { cross, cumsum, maxIndex, min, range } from 'd3-array';
import { distanceBetween } from '../../draw/points.js';
import { fnv1a } from '../../store/share-link.js';
import { splitList } from '../../scenario/text.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */

/**
 * A value of a vote that depends only on the seed and the node.
 * @param {ParsedScenario} parsed
 * @param {number} id
 */
function randomInput({ seed, values }, id) {
  // One pass of this hash leaves patterns among consecutive ids.
  const fraction = fnv1a(String(fnv1a(`${id} ${seed}`))) / 2 ** 32;
  return 'abcdefgh'[Math.floor(fraction * Number(values.values ?? 2))];
}

/**
 * Keeps the nodes of a drawn network in place, and puts each added one where there is most room.
 * @param {string} positions x and y of each node, from 0 to 1000
 * @param {number} n
 */
function resizedPositions(positions, n) {
  const numbers = splitList(positions).map(Number);
  const points = range(0, numbers.length, 2).map((i) => ({ x: numbers[i], y: numbers[i + 1] }));
  const grid = cross(range(0, 1001, 50), range(0, 1001, 50), (x, y) => ({ x, y }));
  while (points.length < n)
    points.push(grid[maxIndex(grid, (at) => min(points, (other) => distanceBetween(at, other)))]);
  return points.slice(0, n).flatMap(({ x, y }) => [x, y]);
}

/**
 * Scales the numbers of initial values to another number of nodes. Rounding their running totals
 * keeps the sum of a full list equal to that number.
 * @param {string} counts
 * @param {number} factor
 */
function scaledCounts(counts, factor) {
  const totals = Array.from(cumsum(splitList(counts), Number), (total) =>
    Math.round(total * factor),
  );
  return totals.map((total, i) => total - (totals[i - 1] ?? 0));
}

/** @type {NonNullable<import('../../store/algorithm-ui.js').Editing['changesWithSize']>} */
export function changesWithSize(parsed, n) {
  const { inputs, counts, positions } = parsed.values;
  const oldInputs = splitList(inputs);
  return {
    inputs: inputs && range(n).map((id) => oldInputs[id] ?? randomInput(parsed, id)),
    counts: counts && scaledCounts(counts, n / parsed.n),
    positions: positions && resizedPositions(positions, n),
  };
}
