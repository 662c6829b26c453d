// Implements playback. While `state.playing` is set, it converts real time into ticks and
// dispatches `tick` in each frame. This is the only code that moves the playhead without user
// input.
//
// The player also decides how long each headline is shown. Playback waits for the user to read a
// lesson's remarks, but not for other headlines.

import { HEADLINE_DURATION_MS, playbackScale } from '../trace/playback-speed.js';
import { longestRun } from '../store/state.js';
import { plainText } from '../ui/values.js';
import { entryHeadline, statusSince } from '../views/story/headline.js';
import { shownEntry, displayedStory } from '../views/story/displayed.js';

/** @import { Entry } from '../views/story/entries.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Scheduler } from './animation-frame.js' */

/**
 * The most real time that one frame can count for, so that the playhead does not jump after a pause
 * such as a hidden tab.
 */
const FRAME_MS_MAX = 250;
/** With reduced motion, the playhead moves in discrete steps at this interval. */
const REDUCED_MOTION_STEP_MS = 800;
/** The time to read one character of a remark at speed 1x. */
const READING_MS_PER_CHARACTER = 45;

/**
 * What the headline shows during playback.
 * @typedef {object} HeadlineState
 * @property {Entry} [entry] the last Story entry that the headline has shown
 * @property {string} [status] the run's status, if that has replaced the entry
 * @property {number} remainingMs how much longer the headline is shown, in ms
 */

/**
 * Replaces the headline once it has been read, or has become false. Story entries describe the
 * past, so only a status can become false.
 * @param {HeadlineState} headlineState
 * @param {State} state
 * @param {Run} run
 * @returns {HeadlineState}
 */
function nextHeadlineState(headlineState, state, run) {
  const entry = shownEntry(state, run);
  const isNew =
    entry?.tick !== headlineState.entry?.tick || entry?.text !== headlineState.entry?.text;
  if (isNew && entry?.isRemark) {
    const ms = Math.max(
      READING_MS_PER_CHARACTER * plainText(entry.text).length,
      HEADLINE_DURATION_MS,
    );
    return { entry, remainingMs: ms / state.speed };
  }
  if (headlineState.remainingMs > 0 && !headlineState.status) return headlineState;
  const status = statusSince(headlineState.entry, state, run);
  if (status === headlineState.status && (headlineState.remainingMs > 0 || !isNew))
    return headlineState;
  return { entry, status: isNew ? undefined : status, remainingMs: HEADLINE_DURATION_MS };
}

/**
 * Starts the loop that advances the playhead during playback.
 * @param {Store} store
 * @param {Pick<Scheduler, 'update'>} scheduler
 * @param {() => boolean} isMotionReduced whether the user prefers reduced motion
 * @returns {() => void} unsubscribes from the store
 */
export function startPlayer(store, scheduler, isMotionReduced) {
  /** The timestamp of the last frame that moved the playhead; 0 when playback has just started. */
  let lastFrameTime = 0;
  /** The playhead, not rounded to a tick. */
  let exactTick = 0;
  /** @type {HeadlineState} */
  let headlineState = { remainingMs: 0 };

  /**
   * Moves the playhead for one frame.
   * @param {State} state
   * @param {Run} run
   * @param {number} ms the elapsed real time
   */
  function advance(state, run, ms) {
    headlineState.remainingMs -= ms;
    const entriesAhead = displayedStory(state, run).filter(({ tick }) => tick > exactTick);
    const { pausesAtRemarks } = state.rules;
    const remark = entriesAhead.find((entry) => pausesAtRemarks && entry.isRemark);
    let lastTick = remark?.tick ?? Infinity;
    const { remainingMs, entry } = headlineState;
    if (remainingMs > 0 && pausesAtRemarks && entry?.isRemark && entriesAhead.length > 0) {
      if (entry?.tick !== 0) return;
      // An opening remark says what is about to happen, so the run may play up to the next one.
      lastTick = Math.min(lastTick, state.ticks) - 1;
    }
    const scale = playbackScale(run, state.ticks);
    const playedTick = scale.tickAt(scale.position(exactTick) + ms * state.speed);
    const targetTick = isMotionReduced()
      ? (run.index.nextTick(Math.ceil(playedTick) - 1) ?? state.ticks)
      : playedTick;
    exactTick = Math.min(targetTick, lastTick);
    headlineState = nextHeadlineState(
      headlineState,
      { ...state, now: Math.round(exactTick), entry: null },
      run,
    );
    const headline = headlineState.status
      ? { text: headlineState.status }
      : entryHeadline(headlineState.entry);
    store.dispatch({ type: 'tick', now: exactTick, headline });
  }

  /** @param {number} now */
  function update(now) {
    const state = store.state();
    const run = longestRun(store);
    if (!state.playing || !run) {
      lastFrameTime = 0;
      return;
    }
    if (lastFrameTime === 0 || Math.abs(exactTick - state.now) > 1) exactTick = state.now;
    lastFrameTime ||= now;
    const elapsedMs = now - lastFrameTime;
    if (elapsedMs >= (isMotionReduced() ? REDUCED_MOTION_STEP_MS : 1)) {
      lastFrameTime = now;
      advance(
        state,
        run,
        isMotionReduced() ? REDUCED_MOTION_STEP_MS : Math.min(elapsedMs, FRAME_MS_MAX),
      );
    }
    scheduler.update(update);
  }

  return store.subscribe((state, before) => {
    const run = store.run();
    const isSameRun = before.preview === state.preview;
    if (!run || !state.playing || (before.playing && isSameRun)) return;
    // The entry that was visible while the run was paused counts as already read.
    const isRead = isSameRun && before.rules === state.rules && before.now === state.now;
    headlineState = nextHeadlineState({ remainingMs: 0 }, state, run);
    if (isRead && before.phase === 'ready') headlineState.remainingMs = 0;
    scheduler.update(update);
  });
}
