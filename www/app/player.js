// Playback: converts real time into ticks and dispatches `tick` in each frame while `state.playing`
// is set. This is the only code that moves the playhead without user input.
//
// Playback slows down where necessary, so that the user has time to read each story entry before
// the next one appears.

import { playedFor, startOf } from '../trace/playback-speed.js';
import { longestRun } from '../store/state.js';
import { sentences } from '../ui/events.js';
import { plainText } from '../ui/values.js';
import { currentEntry, storyOf } from '../views/story/shown.js';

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
/** The reading time of a story entry at speed 1x: the time per character, and the minimum. */
const CHARACTER_MS = 45;
const ENTRY_MS_MIN = 2000;

/**
 * The time to read a story entry, in ms at speed 1x.
 * @param {Entry | undefined} entry
 * @returns {number}
 */
function readingTime(entry) {
  if (!entry) return 0;
  const { length } = plainText(sentences(entry.text, entry.wrong));
  return Math.max(CHARACTER_MS * length, ENTRY_MS_MIN);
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
  /**
   * The index of the Story entry that is shown above the stage, and the time that the user has left
   * to read it, in ms at speed 1x.
   */
  let reading = { index: -1, left: 0 };

  /**
   * Moves the playhead for one frame.
   * @param {State} state
   * @param {Run} run
   * @param {number} ms the elapsed real time, multiplied by the playback speed
   */
  function advance(state, run, ms) {
    const story = storyOf(state, run);
    const index = currentEntry(state, story);
    const entry = story[index];
    const next = story[index + 1];
    // A new entry first appears in this frame, so the elapsed time does not count as reading time.
    const left = index === reading.index ? reading.left : readingTime(entry) + ms;
    reading = { index, left: left - ms };
    if (reading.left > 0 && entry?.isRemark && next) return;
    const played = playedFor(run, Math.max(exact, startOf(run.trace)), ms);
    const wanted = reducedMotion() ? (run.index.nextTick(played - 1) ?? state.ticks) : played;
    if (next && reading.left <= 0 && wanted > next.tick - 1) {
      exact = next.tick;
      store.dispatch({ type: 'tick', now: exact, entry: index + 1 });
      return;
    }
    const distance = next ? Math.max(next.tick - 1 - exact, 0) : Infinity;
    // With reduced motion the playhead jumps from event to event, so it waits instead of slowing
    // down.
    if (reducedMotion() && wanted > exact + distance) return;
    const share = reading.left > 0 && !reducedMotion() ? ms / left : 1;
    exact = Math.min(wanted, exact + distance * share);
    // Once the user has had time to read the Story entry, stop setting `state.entry`, so that the
    // sentence above the stage can show the run's current status instead.
    const isShown = next && (reading.left > 0 || exact < entry?.tick + 1);
    store.dispatch({ type: 'tick', now: exact, entry: isShown ? index : undefined });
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
      const ms = reducedMotion() ? STEP_MS : Math.min(passed, GAP_MAX_MS);
      advance(state, run, ms * state.speed);
    }
    scheduler.update(update);
  }

  return store.subscribe((state, before) => {
    if (!state.playing || before.playing) return;
    // The entry that was visible while the run was paused counts as already read.
    const isRead = before.scenario === state.scenario && before.lesson === state.lesson;
    reading = { index: isRead ? currentEntry(before, storyOf(before, store.run())) : -1, left: 0 };
    scheduler.update(update);
  });
}
