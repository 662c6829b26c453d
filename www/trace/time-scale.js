// Converts time to a height and back, in one of three ways: one step for each tick with an event,
// one step for each round, or proportional to the ticks. Each is a piecewise linear function that
// only grows.

import { upperBound } from './binary-search.js';

/** @import { Trace } from './decode.js' */
/** @import { Index } from './trace-index.js' */
/** @import { Numbers } from './binary-search.js' */

/** @typedef {'events' | 'rounds' | 'time'} TimeScaleKind */
/**
 * @typedef {Object} TimeScale
 * @property {number} length  the height of the whole run in steps
 * @property {(t: number) => number} height
 * @property {(height: number) => number} moment
 */

/** @type {readonly TimeScaleKind[]} */
export const TIME_SCALES = Object.freeze(['events', 'rounds', 'time']);
/** The height of the time before the first round and after the last one, in steps. */
const MARGIN = 0.12;

/** @type {WeakMap<Trace, Map<TimeScaleKind, TimeScale>>} */
const known = new WeakMap();

/**
 * @param {{trace: Trace, index: Index}} run
 * @param {TimeScaleKind} by
 * @returns {TimeScale}  the same object for the same run
 */
export function timeScaleOf({ trace, index }, by) {
  const scales = known.get(trace) ?? new Map();
  known.set(trace, scales);
  const found = scales.get(by) ?? make(trace, index, by);
  scales.set(by, found);
  return found;
}

/** @param {Trace} trace @param {Index} index @param {TimeScaleKind} by @returns {TimeScale} */
function make(trace, index, by) {
  const { ticks } = trace.header;
  if (by === 'events') {
    const times = eventTimes(trace.rows.time);
    if (times.length > 1)
      return linear(
        times,
        times.map((_, i) => i),
      );
  }
  if (by !== 'rounds') return linear([0, Math.max(ticks, 1)], [0, 1]);
  const knots = roundKnots(index.roundBands(), ticks);
  return linear(
    knots.map(([time]) => time),
    knots.map(([, height]) => height),
  );
}

/** @param {ArrayLike<number>} time  sorted @returns {Float64Array} without repetition */
function eventTimes(time) {
  const times = new Float64Array(time.length);
  let count = 0;
  for (let row = 0; row < time.length; row++) {
    if (count === 0 || time[row] > times[count - 1]) times[count++] = time[row];
  }
  return times.subarray(0, count);
}

/**
 * Each round has the same height.
 * @param {import('./timeline.js').Band[]} bands
 * @param {number} ticks
 * @returns {[number, number][]}  the times with their heights, both ascending
 */
function roundKnots(bands, ticks) {
  /** @type {[number, number][]} */
  const knots = [[0, 0]];
  const add = (/** @type {number} */ t, /** @type {number} */ step) => {
    const [time, height] = knots[knots.length - 1];
    if (t > time) knots.push([t, height + step]);
  };
  bands.forEach(({ from }, i) => add(from, i === 0 ? MARGIN : 1));
  add(Math.max(...bands.map(({ to }) => to)), 1);
  add(ticks, MARGIN);
  if (knots.length === 1) knots.push([1, 1]);
  return knots;
}

/** @param {Numbers} times @param {Numbers} heights @returns {TimeScale} linear between these */
function linear(times, heights) {
  /** @param {Numbers} from @param {Numbers} to @param {number} at */
  const across = (from, to, at) => {
    const i = Math.min(Math.max(upperBound(from, at), 1), from.length - 1);
    const u = (at - from[i - 1]) / (from[i] - from[i - 1]);
    return to[i - 1] + (to[i] - to[i - 1]) * Math.min(Math.max(u, 0), 1);
  };
  return {
    length: heights[heights.length - 1],
    height: (t) => across(times, heights, t),
    moment: (height) => across(heights, times, height),
  };
}

/** Stretches a scale so that some ticks have given heights. Of a tick with several, the last counts.
 * @param {TimeScale} scale @param {{ t: number, height: number }[]} marks both ascending
 * @param {number} after the height that follows the last mark @returns {TimeScale} */
export function stretched(scale, marks, after) {
  const outer = linear(
    [-1, ...marks.map(({ t }) => scale.height(t)), scale.length + 1],
    [0, ...marks.map(({ height }) => height), (marks.at(-1)?.height ?? 0) + after],
  );
  return {
    length: outer.length,
    height: (t) => outer.height(scale.height(t)),
    moment: (height) => scale.moment(outer.moment(height)),
  };
}
