// Draws many messages at once as bars along each lifeline: how many of each value a node received
// in each period.

import { shownOrder } from '../../draw/values.js';
import { upperBoundBy } from '../../trace/binary-search.js';

/** @import { Pen } from '../../draw/pen.js' */
/** @import { CausalPast } from '../../trace/causal-past.js' */
/** @import { Index } from '../../trace/trace-index.js' */
/** @import { SpacetimeScene } from './draw.js' */
/** @import { SpacetimeLayout } from './layout.js' */

const BIN = 7;
/** If columns would be narrower, several nodes share one. */
const COLUMN_MIN = 5;
const LIES_WIDE = 10;

/** @typedef {ReturnType<typeof countReceived>} Counted */
/** @typedef {{x: number, y: number, width: number}} Bar */

/**
 * @param {Pen} pen
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
export function drawDensity(pen, scene, layout) {
  const counted = cachedCounts(scene, layout);
  const { values } = scene.trace.header;
  const begun = counted.bins.filter(({ from }) => from <= scene.t).length;
  const bars = barsOf(counted, shownOrder(values));
  for (const later of [false, true]) {
    pen.group({ opacity: later ? 0.3 : 1 }, () => {
      bars.forEach((list, value) => {
        const drawn = list.filter(({ bin }) => bin >= begun === later);
        for (const { x, y, width } of drawn) pen.rect(x, y, width, BIN - 1);
        if (drawn.length > 0) pen.paint(`brick.${values[value]}`);
      });
    });
  }
  drawLies(pen, scene, layout, counted.bins);
}

/**
 * The bars of one period, side by side in the middle of the lane.
 * @param {Counted} counted
 * @param {number[]} order  of the values
 * @returns {(Bar & {bin: number})[][]}  by value
 */
function barsOf({ columns, bins, most }, order) {
  /** @type {(Bar & {bin: number})[][]} */
  const bars = order.map(() => []);
  for (const { x, width, heard } of columns) {
    for (const [bin, counts] of heard.entries()) {
      const all = counts.reduce((sum, count) => sum + count, 0);
      if (all === 0) continue;
      const wide = Math.max(1, (width - 2) * Math.sqrt(all / most));
      let at = x - wide / 2;
      for (const value of order) {
        const share = (wide * counts[value]) / all;
        if (share > 0) bars[value].push({ bin, x: at, y: bins[bin].y, width: share });
        at += share;
      }
    }
  }
  return bars;
}

/** @type {WeakMap<Index, {key: string, counted: Counted}>}  the window counted last */
const windows = new WeakMap();

/** The counts stay the same while only the playhead moves. @param {SpacetimeScene} scene @param
 * {SpacetimeLayout} layout
 * @returns {Counted} */
function cachedCounts(scene, layout) {
  const { size, from, until, tall } = layout;
  const key = [size.width, size.height, from, until, tall, scene.past?.row].join(' ');
  const found = windows.get(scene.index);
  if (found?.key === key) return found.counted;
  const counted = countReceived(scene, layout);
  windows.set(scene.index, { key, counted });
  return counted;
}

/**
 * @param {SpacetimeScene} scene
 * @param {SpacetimeLayout} layout
 */
function countReceived(scene, layout) {
  const { header } = scene.trace;
  const receivedBy = receivedIn(scene);
  const together = Math.max(1, Math.ceil(COLUMN_MIN / layout.lane));
  const bins = binsOf(layout);
  const edges = [...bins.map(({ from }) => from), bins.at(-1)?.until ?? layout.until];
  let most = 1;
  const columns = [];
  for (let first = 0; first < header.n; first += together) {
    const nodes = Array.from({ length: Math.min(together, header.n - first) }, (_, i) => first + i);
    const running = edges.map((t) => sumOver(nodes, (node) => receivedBy(t, node)));
    const heard = bins.map((_, i) =>
      running[i + 1].map((count, value) => count - running[i][value]),
    );
    for (const counts of heard) {
      most = Math.max(
        most,
        counts.reduce((sum, count) => sum + count, 0),
      );
    }
    const width = layout.lane * nodes.length;
    columns.push({ x: layout.x(first) - layout.lane / 2 + width / 2, width, heard });
  }
  return { columns, bins, most };
}

/** @type {WeakMap<CausalPast, Index['heard']>} */
const known = new WeakMap();

/**
 * What each node received. If the reader asked for the causes of an event, only the causes.
 * @param {SpacetimeScene} scene
 * @returns {Index['heard']}
 */
function receivedIn({ trace: { header, rows }, index, past }) {
  if (!past) return index.heard;
  const found = known.get(past);
  if (found) return found;
  const lists = Array.from({ length: header.n }, (_, node) => {
    const mine = index.arrivals(header.ticks, node).filter((row) => past.rows[row]);
    return header.values.map((_, value) => mine.filter((row) => rows.value[row] === value));
  });
  /** @type {Index['heard']} */
  const heard = (t, node) => lists[node].map((list) => upperBoundBy(list, rows.time, t));
  known.set(past, heard);
  return heard;
}

/** @param {number[]} nodes @param {(node: number) => number[]} counts @returns {number[]} */
function sumOver(nodes, counts) {
  const sum = counts(nodes[0]).slice();
  for (const node of nodes.slice(1))
    counts(node).forEach((count, i) => {
      sum[i] += count;
    });
  return sum;
}

/** @param {SpacetimeLayout} layout @returns {{y: number, from: number, until: number}[]} */
function binsOf({ head, foot, size, moment }) {
  const count = Math.max(1, Math.floor((size.height - head - foot) / BIN));
  return Array.from({ length: count }, (_, i) => {
    const y = head + i * BIN;
    return { y, from: moment(y), until: moment(y + BIN) };
  });
}

/** Draws a red edge beside periods with lies; its length shows how many. @param {Pen} pen
 * @param {SpacetimeScene} scene @param {SpacetimeLayout} layout @param {ReturnType<typeof binsOf>} bins */
function drawLies(pen, { trace: { messages }, index }, layout, bins) {
  const before = (/** @type {number} */ t) => upperBoundBy(index.lies, messages.departed, t);
  const counts = bins.map(({ from, until }) => before(until) - before(from));
  const most = Math.max(1, ...counts);
  counts.forEach((count, i) => {
    if (count === 0) return;
    const wide = Math.max(2, LIES_WIDE * (count / most));
    pen.rect(layout.size.width - wide, bins[i].y, wide, BIN - 1).paint('lie-bar');
  });
}
