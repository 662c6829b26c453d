// Computes how fast a run plays at speed 1x. A single message should be slow enough to follow, the
// main events should be far enough apart to read about them, and the whole run should be short.

import { bisectRight, cumsum, pairs, range, sort, sum } from 'd3-array';
import { eventsByKind } from './events-by-kind.js';
import { memoizeLast, memoizeWeak } from './memoize.js';
import { linearScale, cachedTimeScale } from './time-scale.js';
import { parseTime } from './time.js';

/** @import { Trace } from './decode.js' */
/** @import { Run } from './run.js' */

/** How long a message normally takes to cross the screen, in ms of real time. */
export const TRANSIT_PLAY_MS = 1200;
/** Playback is never so slow that a message takes longer than this. */
const TRANSIT_PLAY_MS_MAX = 3600;
/** The playing time of a run at its base speed, before any part of it is fast-forwarded. */
const BASE_DURATION_MS = { min: 8000, max: 90_000 };
/** The longest playing time of a run, unless it is a program with timers. */
const TOTAL_MS_MAX = 24_000;
/**
 * How long a headline should stay visible. Playback slows down to keep the Story's entries this far
 * apart.
 */
export const HEADLINE_DURATION_MS = 2000;
/** The longest wait for the next event while no message is in flight. */
const IDLE_WAIT_MS_MAX = 700;
/** The longest wait for the next event of a program with timers while messages are in flight. */
const BUSY_WAIT_MS_MAX = 2500;
/** How many messages and events of a large run are examined. */
const SAMPLE_SIZES = { messages: 2000, events: 10_000 };

/**
 * Finds where the interesting part of a run begins.
 * @param {Trace} trace
 * @returns {number} the tick of the first payment, before which nodes only connect to each other; 0
 *   if the run has no payments
 */
export function playbackStart(trace) {
  const first = trace.events.time[eventsByKind(trace).events('produce')[0]] ?? 0;
  return first < trace.header.ticks ? first : 0;
}

/**
 * Estimates how many ticks a typical message is in flight, by taking the slowest of the run's early
 * messages. For a Python program with timers, the `delay` setting is used instead, so that adding a
 * fault does not change the result.
 */
export const transitTicks = memoizeWeak((/** @type {Trace} */ trace) => {
  const { messages, header } = trace;
  const delay = parseTime(header.settings.delay);
  if (delay && header.program?.wake && header.regions.length === 0) return delay;
  const start = playbackStart(trace);
  let longest = 1;
  let samplesLeft = SAMPLE_SIZES.messages;
  for (let id = 0; id < messages.length && samplesLeft > 0; id++) {
    if (messages.departed[id] < start) continue;
    samplesLeft -= 1;
    const transit = messages.arrived[id] - messages.departed[id];
    if (transit < 0x7fffffff) longest = Math.max(longest, transit);
  }
  return longest;
});

/**
 * Returns the base playback speed of a run, in ticks per millisecond of real time. Renderers use
 * this speed to time short effects, which therefore speed up when the run is fast-forwarded.
 */
export const baseSpeed = memoizeWeak((/** @type {Trace} */ trace) => {
  const transit = transitTicks(trace);
  // A fault can change the length of a program with timers, but should not change its speed.
  if (trace.header.program?.wake) return transit / TRANSIT_PLAY_MS;
  const span = Math.max(1, trace.header.ticks - playbackStart(trace));
  const preferredSpeed = Math.max(transit / TRANSIT_PLAY_MS, span / BASE_DURATION_MS.max);
  return Math.min(
    preferredSpeed,
    Math.max(span / BASE_DURATION_MS.min, transit / TRANSIT_PLAY_MS_MAX),
  );
});

/**
 * The playing time of a period. Waiting for a timer or a block is fast-forwarded.
 * @param {Run} run
 * @param {number[]} period its first and last tick
 * @param {number} steps the number of ticks with events in the period
 */
function playingTime(run, [from, to], steps) {
  const { trace, index, ui } = run;
  const middle = Math.floor((from + to) / 2);
  const ms = (to - from) / baseSpeed(trace);
  const isWait =
    ms > steps * IDLE_WAIT_MS_MAX && trace.header.has_messages && to <= trace.header.ticks;
  const busyWaitMax = trace.header.program?.wake ? BUSY_WAIT_MS_MAX : Infinity;
  const waitMax = isWait && index.inFlight(middle).length === 0 ? IDLE_WAIT_MS_MAX : busyWaitMax;
  const speed = ui.clock?.speedAt?.(run, middle) || baseSpeed(trace);
  return (Math.min(ms, steps * waitMax) * baseSpeed(trace)) / speed;
}

/**
 * Shortens all playing times by one factor, if their sum is too long.
 * @param {number[]} times
 */
function scaleToMaxTotal(times) {
  const factor = Math.min(1, TOTAL_MS_MAX / sum(times));
  return times.map((ms) => ms * factor);
}

/**
 * Returns the scale that maps the ticks of a run to playback time in ms, starting at
 * `playbackStart`.
 * @type {(run: Run, end: number) => import('./time-scale.js').TimeScale} `end` is the last tick
 *   that the playhead can reach
 */
export const playbackScale = memoizeLast((run, end) => {
  const { trace } = run;
  const events = cachedTimeScale(run, 'events');
  const steps = Math.ceil(events.length / SAMPLE_SIZES.events);
  const storyTicks = [...run.ui.story(run).map(({ tick }) => tick), Math.max(end, 1)];
  const all = new Set([...range(0, events.length, steps).map(events.tickAt), ...storyTicks]);
  const ticks = sort(all).filter((tick) => tick >= playbackStart(trace));
  const periods = pairs(ticks);
  const baseTimes = periods.map((period) => playingTime(run, period, steps));
  // The user intervenes in a program with timers while it runs, which needs a steady speed.
  if (trace.header.program?.wake) return linearScale(ticks, cumsum([0, ...baseTimes]));
  const slowestSpeed = transitTicks(trace) / TRANSIT_PLAY_MS_MAX;
  const readableTimes = scaleToMaxTotal(baseTimes).map((ms, i) => {
    const [from, to] = periods[i];
    const next = bisectRight(storyTicks, from);
    const readableSpeed = (storyTicks[next] - storyTicks[next - 1]) / HEADLINE_DURATION_MS;
    return Math.max(ms, (to - from) / Math.max(readableSpeed, slowestSpeed));
  });
  return linearScale(ticks, cumsum([0, ...scaleToMaxTotal(readableTimes)]));
});
