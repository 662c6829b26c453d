// Places the report tree: with the root on top if the leaves fit side by side, else with the root
// at the left. Of a very large tree, only the number of reports is shown.

/** @import { Size } from '../../../draw/pen.js' */
/** @import { ReportTree } from '../../../pkg/types.js' */

/** @typedef {{x: number, y: number}} Point */
/**
 * @typedef {Object} TreeLayout
 * @property {Size} size
 * @property {'down' | 'right' | 'count'} form
 * @property {(depth: number, position: number) => Point} at   the middle of a node
 * @property {number} r         of a node
 * @property {number} step      from a leaf to the next
 * @property {number} foot      where the counts begin
 * @property {Counts} counts
 */
/** @typedef {number[]} Counts  how many nodes each level has */

export const NODES_MAX = 200;
const LEAF_DOWN = 24;
const LEAF_RIGHT = 17;
const FOOT = 104;
const HEAD = 40;
const SIDE = 30;
/** The height of the words that stand for a large tree. */
const COUNT = 52;

/** @param {Pick<ReportTree, 'levels'>} reportTree @returns {Counts} */
function countsOf({ levels }) {
  return levels.map(({ from }) => from.length);
}

/**
 * @param {Pick<ReportTree, 'levels'>} reportTree
 * @param {Size} available  the size of the panel; the tree may be higher
 * @returns {TreeLayout}
 */
export function layOutTree(reportTree, available) {
  const counts = countsOf(reportTree);
  const nodes = counts.reduce((sum, count) => sum + count, 0);
  const widest = Math.max(1, ...counts);
  const levels = Math.max(counts.length, 1);
  const shape = { counts, levels, widest };
  if (nodes > NODES_MAX) return countOnly(available, shape);
  if (widest * LEAF_DOWN <= available.width - 2 * SIDE) return down(available, shape);
  return right(available, shape);
}

/** @typedef {{counts: Counts, levels: number, widest: number}} Shape */

/** The position of a node in its level, from 0 to 1. @param {Counts} counts @param {number} depth
 * @param {number} position */
const share = (counts, depth, position) => (position + 0.5) / Math.max(counts[depth], 1);

/** @param {Size} available @param {Shape} shape @returns {TreeLayout} */
function down({ width, height }, { counts, levels, widest }) {
  const foot = Math.max(height, HEAD + 90 * levels + FOOT) - FOOT;
  const row = Math.min(250, (foot - HEAD - 30) / levels);
  const step = (width - 2 * SIDE) / widest;
  return {
    size: { width, height: foot + FOOT },
    form: 'down',
    counts,
    foot,
    step,
    r: Math.min(13, step * 0.36, row * 0.2),
    at: (depth, position) => ({
      x: SIDE + share(counts, depth, position) * (width - 2 * SIDE),
      y: HEAD + 12 + depth * row,
    }),
  };
}

/** @param {Size} available @param {Shape} shape @returns {TreeLayout} */
function right({ width, height }, { counts, levels, widest }) {
  const step = Math.max(LEAF_RIGHT, (height - HEAD - FOOT) / widest);
  const foot = HEAD + step * widest;
  const column = Math.min(190, (width - SIDE - 44) / Math.max(levels - 1, 1));
  return {
    size: { width, height: foot + FOOT },
    form: 'right',
    counts,
    foot,
    step,
    r: Math.min(12, step * 0.4),
    at: (depth, position) => ({
      x: SIDE + depth * column,
      y: HEAD + share(counts, depth, position) * step * widest,
    }),
  };
}

/** @param {Size} available @param {Shape} shape @returns {TreeLayout} */
function countOnly({ width }, { counts }) {
  const size = { width, height: COUNT + FOOT };
  return { size, form: 'count', counts, foot: COUNT, step: 0, r: 0, at: () => ({ x: 0, y: 0 }) };
}

/**
 * Finds the node at a point of the picture.
 * @param {TreeLayout} layout
 * @param {number} x
 * @param {number} y
 * @returns {{depth: number, position: number} | null}
 */
export function nodeAt({ form, counts, at, r }, x, y) {
  if (form === 'count') return null;
  for (const [depth, count] of counts.entries()) {
    for (let position = 0; position < count; position++) {
      const treeNode = at(depth, position);
      if (Math.hypot(treeNode.x - x, treeNode.y - y) <= Math.max(r + 3, 8))
        return { depth, position };
    }
  }
  return null;
}
