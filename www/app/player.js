// Playback: converts real time into ticks and dispatches `tick` in each frame while `state.playing`
// is set. This is the only code that moves the playhead without user input.
//
// The player also times the headline. Playback waits only for the remarks of a lesson.

import { HEADLINE_MS, playbackScale } from '../trace/playback-speed.js';
import { isReplaying, longestRun } from '../store/state.js';
import { plainText } from '../ui/values.js';
import { headlineOf, statusSince } from '../views/story/headline.js';
import { shownEntry, storyOf } from '../views/story/shown.js';

/** @import { Entry } from '../views/story/entries.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Scheduler } from './animation-frame.js' */

/**
 * The most real time that one frame can count for, so that the playhead does not jump after a pause
 * such as a hidden tab.
 */
const GAP_MAX_MS = 250;
/** With reduced motion, the playhead moves in discrete steps at this interval. */
const STEP_MS = 800;
/** The time to read one character of a remark at speed 1x. */
const CHARACTER_MS = 45;
/** The playing time of a quick replay. */
const REPLAY_MS = 2500;

/**
 * What the headline shows during playback.
 * @typedef {object} Reading
 * @property {Entry} [entry] the last entry of the Story that it has shown
 * @property {string} [status] the run's status, if that has replaced the entry
 * @property {number} left how much longer it stays, in ms
 */

/**
 * Whether playback waits while an entry is read. It does for a lesson's remark, unless the user has
 * changed the step's settings and wants to see the result.
 * @param {State} state
 * @param {Entry} [entry]
 */
const pausesFor = ({ lesson }, entry) =>
  entry?.isRemark && Object.keys(lesson?.settings ?? {}).length === 0;

/**
 * Replaces the headline once it has been read, or has become false. Entries tell of the past, so
 * only a status can become false.
 * @param {Reading} reading
 * @param {State} state
 * @param {Run} run
 * @returns {Reading}
 */
function nextReading(reading, state, run) {
  const entry = shownEntry(state, run);
  const isNew = entry?.tick !== reading.entry?.tick || entry?.text !== reading.entry?.text;
  if (isNew && entry?.isRemark) {
    const ms = Math.max(CHARACTER_MS * plainText(entry.text).length, HEADLINE_MS);
    return { entry, left: ms / state.speed };
  }
  if (reading.left > 0 && !reading.status) return reading;
  const status = statusSince(reading.entry, state, run);
  if (status === reading.status && (reading.left > 0 || !isNew)) return reading;
  return { entry, status: isNew ? undefined : status, left: HEADLINE_MS };
}

/**
 * Starts the loop that advances the playhead during playback.
 * @param {Store} store
 * @param {Pick<Scheduler, 'update'>} scheduler
 * @param {() => boolean} reducedMotion true where motion is to be reduced
 * @returns {() => void} unsubscribes from the store
 */
export function startPlayer(store, scheduler, reducedMotion) {
  /** The timestamp of the last frame that moved the playhead; 0 when playback has just started. */
  let last = 0;
  /** The playhead, not rounded to a tick. */
  let exact = 0;
  /** @type {Reading} */
  let reading = { left: 0 };

  /**
   * Moves the playhead for one frame.
   * @param {State} state
   * @param {Run} run
   * @param {number} ms the elapsed real time
   */
  function advance(state, run, ms) {
    reading.left -= ms;
    const ahead = storyOf(state, run).filter(({ tick }) => tick > exact);
    if (reading.left > 0 && pausesFor(state, reading.entry) && ahead.length > 0) return;
    const scale = playbackScale(run, state.ticks);
    const speed = Math.max(state.speed, isReplaying(state) ? scale.length / REPLAY_MS : 0);
    const played = scale.moment(scale.height(exact) + ms * speed);
    const wanted = reducedMotion()
      ? (run.index.nextTick(Math.ceil(played) - 1) ?? state.ticks)
      : played;
    const remark = ahead.find((entry) => pausesFor(state, entry));
    exact = Math.min(wanted, remark?.tick ?? Infinity);
    reading = nextReading(reading, { ...state, now: Math.round(exact), entry: null }, run);
    const headline = reading.status ? { text: reading.status } : headlineOf(reading.entry);
    store.dispatch({ type: 'tick', now: exact, headline });
  }

  /** @param {number} now */
  function update(now) {
    const state = store.state();
    const run = longestRun(store);
    if (!state.playing || !run) {
      last = 0;
      return;
    }
    if (last === 0 || Math.abs(exact - state.now) > 1) exact = state.now;
    last ||= now;
    const passed = now - last;
    if (passed >= (reducedMotion() ? STEP_MS : 1)) {
      last = now;
      advance(state, run, reducedMotion() ? STEP_MS : Math.min(passed, GAP_MAX_MS));
    }
    scheduler.update(update);
  }

  return store.subscribe((state, before) => {
    const run = store.run();
    const isSameRun = before.preview === state.preview;
    if (!run || !state.playing || (before.playing && isSameRun)) return;
    // The entry that was visible while the run was paused counts as already read.
    const isRead = isSameRun && before.lesson === state.lesson && before.now === state.now;
    reading = nextReading({ left: 0 }, state, run);
    if (isRead && before.phase === 'ready') reading.left = 0;
    scheduler.update(update);
  });
}
