// Provides the scales that map ticks to positions on a time axis and back. There are three kinds:
// `events` gives one step to each tick with an event, `rounds` gives one step to each round, and
// `time` is proportional to the ticks. Each scale is piecewise linear and monotonic.

import { bisectRight } from 'd3-array';
import { memoizeWeak } from './memoize.js';
import { clamp } from './clamp.js';

/** @import { Trace } from './decode.js' */
/** @import { Index } from './trace-index.js' */
/** @import { Numbers } from './binary-search.js' */

/** @typedef {'events' | 'rounds' | 'time'} TimeScaleKind */
/**
 * @typedef {Object} TimeScale
 * @property {number} length the length of the whole run on this scale, in steps
 * @property {(tick: number) => number} position the position of a tick on the time axis, in steps
 * @property {(height: number) => number} tickAt the tick at a position on the time axis; the
 *   inverse of `position`
 */

/** @type {readonly TimeScaleKind[]} */
export const TIME_SCALES = Object.freeze(['events', 'rounds', 'time']);
/**
 * On the time axis that gives one step to each round, the periods before the first round and after
 * the last each get this fraction of a step.
 */
const OUTSIDE_ROUNDS_STEP = 0.12;

/** @type {(trace: Trace) => Partial<Record<TimeScaleKind, TimeScale>>} */
const scaleCache = memoizeWeak(() => ({}));

/**
 * The time scale of the given kind for a run.
 * @param {{trace: Trace, index: Index}} run
 * @param {TimeScaleKind} kind
 * @returns {TimeScale} cached per run and kind
 */
export const cachedTimeScale = ({ trace, index }, kind) =>
  (scaleCache(trace)[kind] ??= buildScale(trace, index, kind));

/**
 * @param {Trace} trace
 * @param {Index} index
 * @param {TimeScaleKind} kind
 * @returns {TimeScale}
 */
function buildScale(trace, index, kind) {
  const { ticks } = trace.header;
  if (kind === 'rounds') return roundScale(index.roundSpans(), ticks);
  const end = Math.max(ticks, 1);
  const eventTicks =
    kind === 'events'
      ? trace.events.time.filter((tick, event, all) => tick > (all[event - 1] ?? 0) && tick < end)
      : [];
  // The run starts at tick 0 even if its first event is later.
  const times = [0, ...eventTicks, end];
  return linearScale(times, [...times.keys()]);
}

/**
 * A scale on which each round has the same height.
 * @param {import('./timeline.js').Band[]} spans
 * @param {number} ticks
 */
function roundScale(spans, ticks) {
  const times = [0];
  const positions = [0];
  const addPoint = (/** @type {number} */ tick, /** @type {number} */ step) => {
    if (tick <= times[times.length - 1]) return;
    times.push(tick);
    positions.push(positions[positions.length - 1] + step);
  };
  spans.forEach(({ from }, i) => addPoint(from, i === 0 ? OUTSIDE_ROUNDS_STEP : 1));
  addPoint(Math.max(...spans.map(({ to }) => to)), 1);
  addPoint(ticks, OUTSIDE_ROUNDS_STEP);
  return times.length > 1 ? linearScale(times, positions) : linearScale([0, 1], [0, 1]);
}

/**
 * Returns the scale that maps each of `times` to the corresponding entry of `positions`, and
 * interpolates linearly in between.
 * @param {Numbers} times
 * @param {Numbers} positions
 * @returns {TimeScale}
 */
export function linearScale(times, positions) {
  /**
   * @param {Numbers} from
   * @param {Numbers} to
   * @param {number} at
   */
  const interpolate = (from, to, at) => {
    const i = clamp(bisectRight(from, at), 1, from.length - 1);
    const fraction = (at - from[i - 1]) / (from[i] - from[i - 1]);
    return to[i - 1] + (to[i] - to[i - 1]) * clamp(fraction, 0, 1);
  };
  return {
    length: positions[positions.length - 1],
    position: (tick) => interpolate(times, positions, tick),
    tickAt: (height) => interpolate(positions, times, height),
  };
}

/**
 * Returns the scale for the timeline slider, which runs from 0 to 1. To separate ticks that lie
 * close together, it averages two scales: one is proportional to time, and the other spaces the
 * given ticks evenly.
 * @param {number[]} ticks ascending
 * @param {number} end the last tick
 * @returns {TimeScale}
 */
export function sliderScale(ticks, end) {
  const times = [...new Set([0, ...ticks, Math.max(end, 1)])];
  const last = times.length - 1;
  return linearScale(
    times,
    times.map((tick, i) => (tick / times[last] + i / last) / 2),
  );
}

/**
 * Stretches a scale so that the marked ticks are at given heights. If several marks have the same
 * tick, the last one applies.
 * @param {TimeScale} scale
 * @param {{ tick: number, height: number }[]} marks ascending in both tick and height
 * @param {number} after the height to add after the last mark
 * @returns {TimeScale}
 */
export function stretchScale(scale, marks, after) {
  const outer = linearScale(
    [-1, ...marks.map(({ tick }) => scale.position(tick)), scale.length + 1],
    [0, ...marks.map(({ height }) => height), (marks.at(-1)?.height ?? 0) + after],
  );
  return {
    length: outer.length,
    position: (tick) => outer.position(scale.position(tick)),
    tickAt: (height) => scale.tickAt(outer.tickAt(height)),
  };
}
