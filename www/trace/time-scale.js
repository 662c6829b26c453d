// Converts time to a height and back, in one of three ways: one step for each tick with an event,
// one step for each round, or proportional to the ticks. Each is a piecewise linear function that
// only grows.

import { upperBound } from './binary-search.js';

/** @import { Trace } from './decode.js' */
/** @import { Index } from './trace-index.js' */

/** @typedef {'events' | 'rounds' | 'time'} By */
/**
 * @typedef {Object} TimeScale
 * @property {number} length  the height of the whole run in steps
 * @property {(t: number) => number} height
 * @property {(height: number) => number} moment
 */

/** @type {readonly By[]} */
export const TIME_SCALES = Object.freeze(['events', 'rounds', 'time']);
/** The height of the time before the first round and after the last one, in steps. */
const MARGIN = 0.12;

/** @type {WeakMap<Trace, Map<By, TimeScale>>} */
const known = new WeakMap();

/**
 * @param {{trace: Trace, index: Index}} run
 * @param {By} by
 * @returns {TimeScale}  the same object for the same run
 */
export function timeScaleOf({ trace, index }, by) {
  const scales = known.get(trace) ?? new Map();
  known.set(trace, scales);
  const found = scales.get(by) ?? make(trace, index, by);
  scales.set(by, found);
  return found;
}

/** @param {Trace} trace @param {Index} index @param {By} by @returns {TimeScale} */
function make(trace, index, by) {
  const { ticks } = trace.header;
  if (by === 'events') return stepped(eventTimes(trace.rows.time));
  if (by === 'rounds') return chain(roundKnots(index.roundBands(), ticks));
  return chain([
    [0, 0],
    [Math.max(ticks, 1), 1],
  ]);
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
 * Each time is one step further than the one before it.
 * @param {Float64Array} times
 * @returns {TimeScale}
 */
function stepped(times) {
  const last = times.length - 1;
  const between = (/** @type {number} */ from, /** @type {number} */ to, /** @type {number} */ u) =>
    from + (to - from) * u;
  return {
    length: Math.max(last, 1),
    height: (t) => {
      const place = upperBound(times, t) - 1;
      if (place < 0) return 0;
      if (place >= last) return Math.max(last, 0);
      return place + (t - times[place]) / (times[place + 1] - times[place]);
    },
    moment: (height) => {
      const place = Math.min(Math.max(Math.floor(height), 0), Math.max(last, 0));
      if (place >= last) return times[last] ?? 0;
      return between(times[place], times[place + 1], Math.max(height - place, 0));
    },
  };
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

/** @param {[number, number][]} knots @returns {TimeScale} */
function chain(knots) {
  const times = knots.map(([time]) => time);
  const heights = knots.map(([, height]) => height);
  /** @param {number[]} from @param {number[]} to @param {number} at */
  const across = (from, to, at) => {
    const place = Math.min(Math.max(upperBound(from, at), 1), from.length - 1);
    const u = (at - from[place - 1]) / (from[place] - from[place - 1]);
    return to[place - 1] + (to[place] - to[place - 1]) * Math.min(Math.max(u, 0), 1);
  };
  return {
    length: heights[heights.length - 1],
    height: (t) => across(times, heights, t),
    moment: (height) => across(heights, times, height),
  };
}
