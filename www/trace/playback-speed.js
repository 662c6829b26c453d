// How fast a run plays at speed 1x. One message is slow enough to follow, and a whole run is short
// enough for a lesson. The time in which nodes only connect has a speed of its own, so that the
// reader does not wait long.

import { upperBound } from './binary-search.js';
import { memoizeWeak } from './memoize.js';
import { fieldHistory, hasStates } from './node-state.js';
import { byKind } from './events-by-kind.js';
import { parseTime } from './time.js';

/** @import { Trace } from './decode.js' */
/** @import { Run } from './run.js' */

/**
 * `from` and `to` are ticks, `pace` is in ticks per millisecond at 1x.
 * @typedef {{ from: number, to: number, pace: number }} PlaybackSection
 */

/** How long a message is usually on its way. */
const TRANSIT_MS = 1200;
/** Short runs play more slowly, but no message takes longer than this. */
const LONG_TRANSIT_MS = 3600;
const LEAST_MS = 6000;
const WHOLE_MS = 90000;
/** The length of the time in which nodes only connect. */
const PRELUDE_MS = 4000;
/** The length of the first round of a run without messages. */
const FIRST_ROUND_MS = 1500;
const SAMPLE = 2000;
/** The longest wait for the next event if no message is on its way. */
const IDLE_MS = 700;
/** The longest wait if only late messages are on their way. */
const WAITING_MS = 2500;
/** Messages that change no state, such as heartbeats, play `speed` times as fast. That begins and
 * ends so many usual delays after and before a change. */
const ROUTINE = { speed: 3, after: 5, before: 3 };

/**
 * @param {Trace} trace
 * @param {number} from
 * @returns {number} the longest way in ticks among the first messages that depart after `from`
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
 * Regions grow fast at first, and then ever more slowly. So each section has as many rounds as all
 * before it, and takes little longer than the one before. The last one also has the rounds that
 * are left.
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

/** The ticks that a message usually needs. */
const delayOf = memoizeWeak((/** @type {Trace} */ trace) => {
  const { regions, settings } = trace.header;
  return (regions.length === 0 && parseTime(settings.delay)) || transitTicks(trace, 0);
});

/** The sections of a run, from 0 to the end. */
export const playbackSections = memoizeWeak((/** @type {Trace} */ trace) => {
  const { ticks } = trace.header;
  if (!trace.header.has_messages) return sectionsOfRounds(trace);
  // Timers may go on for any time, and a fault may change that time. The speed must not change.
  if (trace.header.program?.wake) {
    return [{ from: 0, to: ticks, pace: delayOf(trace) / TRANSIT_MS }];
  }
  const main = section(trace, startOf(trace), ticks);
  const { from, pace } = main;
  const prelude = from > 0 ? [{ from: 0, to: from, pace: Math.max(pace, from / PRELUDE_MS) }] : [];
  return [...prelude, main];
});

/**
 * @param {Trace} trace
 * @returns {number} the tick at which something happens first: before a client acts, nodes only
 *   connect
 */
export function startOf(trace) {
  const first = trace.events.time[byKind(trace).events('produce')[0]] ?? 0;
  return first < trace.header.ticks ? first : 0;
}

/**
 * @param {Trace} trace
 * @param {number} tick
 * @returns {PlaybackSection} the section at the tick
 */
function playbackSectionAt(trace, tick) {
  const all = playbackSections(trace);
  return all.find(({ to }) => tick < to) ?? all[all.length - 1];
}

/**
 * @param {Trace} trace
 * @param {number} tick
 * @returns {number} ticks per millisecond at 1x
 */
export const playbackSpeedAt = (trace, tick) => playbackSectionAt(trace, tick).pace;

/** When the state of a node changes or a fault happens, ascending. */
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
  const next = ticks[upperBound(ticks, tick - ROUTINE.after * delay)] ?? Infinity;
  return hasStates(run.trace, tick) && next > tick + ROUTINE.before * delay;
}

/**
 * Plays a run for some time. Where nodes only wait, as for a timer or a block, it hurries
 * to the next event.
 * @param {Pick<Run, 'trace' | 'index'>} run
 * @param {number} tick
 * @param {number} real in ms at 1x
 * @returns {number} the tick afterwards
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
