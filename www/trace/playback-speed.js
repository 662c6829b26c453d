// Computes how fast a run plays at speed 1x. The aim is that a single message is slow enough to
// follow, and a whole run is short enough for a lesson. The initial period in which nodes only
// connect to each other plays faster.

import { bisectRight } from 'd3-array';
import { memoizeWeak } from './memoize.js';
import { fieldHistory, hasStates } from './node-state.js';
import { byKind } from './events-by-kind.js';
import { parseTime } from './time.js';

/** @import { Trace } from './decode.js' */
/** @import { Run } from './run.js' */

/**
 * A period of the run with a constant playback speed. `from` and `to` are ticks, and `pace` is in
 * ticks per real millisecond at 1x.
 * @typedef {{ from: number, to: number, pace: number }} PlaybackSection
 */

/** How long a message normally takes to cross the screen, in real time. */
const TRANSIT_MS = 1200;
/** Short runs are slowed down, but only until a message takes this long to cross the screen. */
const LONG_TRANSIT_MS = 3600;
const LEAST_MS = 6000;
const WHOLE_MS = 90000;
/** The maximum playing time of the initial period in which nodes only connect. */
const PRELUDE_MS = 4000;
/** The playing time of the first round in a run whose trace has no messages. */
const FIRST_ROUND_MS = 1500;
const SAMPLE = 2000;
/** The longest real time to wait for the next event while no message is in flight. */
const IDLE_MS = 700;
/** The longest real time to wait for the next event while only slow messages are in flight. */
const WAITING_MS = 2500;
/**
 * During periods without state changes, such as a series of heartbeats, playback is `speed` times
 * as fast. Such a period starts `after` message delays after one change, and ends `before` message
 * delays before the next.
 */
const ROUTINE = { speed: 3, after: 5, before: 3 };

/**
 * @param {Trace} trace
 * @param {number} from
 * @returns {number} the longest transit time, in ticks, among the first `SAMPLE` messages that
 *   depart after `from`
 */
function transitTicks({ messages }, from) {
  let longest = 1;
  let left = SAMPLE;
  for (let id = 0; id < messages.length && left > 0; id++) {
    if (messages.departed[id] < from) continue;
    left -= 1;
    const transit = messages.arrived[id] - messages.departed[id];
    if (transit < 0x7fffffff) longest = Math.max(longest, transit);
  }
  return longest;
}

/**
 * @param {Trace} trace
 * @param {number} from
 * @param {number} to
 * @returns {PlaybackSection}
 */
function section(trace, from, to) {
  const transit = transitTicks(trace, from);
  const span = Math.max(1, to - from);
  const usual = Math.max(transit / TRANSIT_MS, span / WHOLE_MS);
  return { from, to, pace: Math.min(usual, Math.max(span / LEAST_MS, transit / LONG_TRANSIT_MS)) };
}

/**
 * The playback sections of a large vote among neighbours. Regions of equal value grow quickly at
 * first and then ever more slowly, so playback accelerates: each section has as many rounds as all
 * earlier ones together, but takes only slightly longer than the previous one.
 * @param {Trace} trace
 */
function sectionsOfRounds({ header: { round_spans: spans } }) {
  /** @type {PlaybackSection[]} */
  const sections = [];
  let first = 0;
  while (first < spans.length) {
    const next = Math.max(1, 2 * first);
    const rounds = spans.slice(first, 2 * next > spans.length ? spans.length : next);
    const { from } = rounds[0];
    const { to } = rounds[rounds.length - 1];
    const ms = (FIRST_ROUND_MS * rounds.length) / Math.max(first, 1) ** (2 / 3);
    sections.push({ from, to, pace: Math.max(1, to - from) / ms });
    first += rounds.length;
  }
  return sections;
}

/** The typical delay of a message, in ticks. */
const delayOf = memoizeWeak((/** @type {Trace} */ trace) => {
  const { regions, settings } = trace.header;
  return (regions.length === 0 && parseTime(settings.delay)) || transitTicks(trace, 0);
});

/** Divides a run into consecutive sections, each with its own playback speed. */
export const playbackSections = memoizeWeak((/** @type {Trace} */ trace) => {
  const { ticks } = trace.header;
  if (!trace.header.has_messages) return sectionsOfRounds(trace);
  // A program with timers can run for any length of time, and a fault may change that length. So
  // the speed depends only on the message delay, and stays the same after an edit.
  if (trace.header.program?.wake) {
    return [{ from: 0, to: ticks, pace: delayOf(trace) / TRANSIT_MS }];
  }
  const main = section(trace, startOf(trace), ticks);
  const { from, pace } = main;
  const prelude = from > 0 ? [{ from: 0, to: from, pace: Math.max(pace, from / PRELUDE_MS) }] : [];
  return [...prelude, main];
});

/**
 * Finds where the interesting part of a run begins.
 * @param {Trace} trace
 * @returns {number} the tick of the first payment, before which nodes only connect to each other; 0
 *   if the run has no payments
 */
export function startOf(trace) {
  const first = trace.events.time[byKind(trace).events('produce')[0]] ?? 0;
  return first < trace.header.ticks ? first : 0;
}

/**
 * The playback speed at a tick, in ticks per real millisecond at 1x.
 * @param {Trace} trace
 * @param {number} tick
 * @returns {number}
 */
export function playbackSpeedAt(trace, tick) {
  const all = playbackSections(trace);
  return (all.find(({ to }) => tick < to) ?? all[all.length - 1]).pace;
}

/** The sorted ticks at which a node's state changes or a fault happens. */
const changeTicks = memoizeWeak((/** @type {Pick<Run, 'trace' | 'index'>} */ { trace, index }) =>
  Float64Array.from(
    [...fieldHistory(trace).values(), index.faults.all].flat(),
    ({ tick }) => tick,
  ).sort(),
);

/**
 * @param {Pick<Run, 'trace' | 'index'>} run
 * @param {number} tick
 */
function isRoutine(run, tick) {
  const ticks = changeTicks(run);
  const delay = delayOf(run.trace);
  const next = ticks[bisectRight(ticks, tick - ROUTINE.after * delay)] ?? Infinity;
  return hasStates(run.trace, tick) && next > tick + ROUTINE.before * delay;
}

/**
 * Advances the playhead by a span of real time. Idle periods, in which nodes only wait for a timer
 * or a block, are fast-forwarded.
 * @param {Pick<Run, 'trace' | 'index'>} run
 * @param {number} tick
 * @param {number} real the elapsed real time, in ms at speed 1x
 * @returns {number} the new tick
 */
export function playedFor(run, tick, real) {
  const { trace, index } = run;
  const { program, ticks } = trace.header;
  const ms = program?.wake && isRoutine(run, tick) ? ROUTINE.speed * real : real;
  const usual = tick + ms * playbackSpeedAt(trace, tick);
  const now = Math.floor(tick);
  const from = index.previousTick(now + 1) ?? 0;
  const to = index.nextTick(now) ?? ticks;
  const waiting = program?.wake ? WAITING_MS : Infinity;
  const longest = index.inFlight(now).length === 0 ? IDLE_MS : waiting;
  return Math.max(usual, Math.min(to, tick + (ms * (to - from)) / longest));
}
