// Turns real time into ticks while the state says "playing". The only place that moves the
// playhead by itself; every picture then follows from the tick.

import { shownRemark } from '../store/lesson-state.js';
import { playedFor, startOf } from '../trace/playback-speed.js';

/** @import { Store } from '../store/store.js' */
/** @import { Scheduler } from './animation-frame.js' */

/** After a longer gap between frames, for example in a hidden tab, time does not jump. */
const GAP_MAX_MS = 250;
/** With reduced motion, pictures stand still this long. */
const STEP_MS = 800;
/** The run waits while the reader reads a new remark of a lesson: so long for each character. */
const CHARACTER_MS = 45;

/**
 * @param {Store} store
 * @param {Scheduler} scheduler
 * @param {() => boolean} reducedMotion true where motion is to be reduced
 * @returns {() => void} stop
 */
export function startPlayer(store, scheduler, reducedMotion) {
  let last = 0;
  let exact = 0;
  let reading = { text: '', until: 0 };

  /** @param {number} now */
  function update(now) {
    const state = store.state();
    const run = store.run();
    if (!state.playing || !run) {
      last = 0;
      return;
    }
    if (last === 0 || Math.abs(exact - state.now) > 1) exact = state.now || startOf(run.trace);
    const passed = last === 0 ? 0 : now - last;
    const text = shownRemark(state, run)?.text ?? '';
    if (text !== reading.text)
      reading = { text, until: now + (CHARACTER_MS * text.length) / state.speed };
    if (now < reading.until) {
      last = now;
    } else if (!reducedMotion()) {
      last = now;
      exact = playedFor(run, exact, Math.min(passed, GAP_MAX_MS) * state.speed);
      store.dispatch({ type: 'tick', now: exact });
    } else if (last === 0) {
      last = now;
    } else if (passed >= STEP_MS) {
      last = now;
      exact = run.index.nextTick(playedFor(run, exact, STEP_MS * state.speed) - 1) ?? state.ticks;
      store.dispatch({ type: 'tick', now: exact });
    }
    scheduler.update(update);
  }

  return store.subscribe((state, before) => {
    if (state.playing && !before.playing) scheduler.update(update);
  });
}
