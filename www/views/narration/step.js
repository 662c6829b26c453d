// Finds the next or the previous moment at which the sentence above the animation changes.

import { startOf } from '../../trace/playback-speed.js';
import { programOf } from '../../store/state.js';
import { narrationOf } from './view.js';

/** @import { Store } from '../../store/store.js' */

/** After so many ticks without anything new, a step stops all the same. */
const TICKS_MAX = 2000;

/** @param {Store} store @param {1 | -1} by forward or back @returns {number} a tick */
export function stepFrom(store, by) {
  const [state, run] = [store.state(), store.run()];
  if (!run) return state.now;
  const { nextTick, previousTick } = run.index;
  /** @type {Map<number, string>} */
  const known = new Map();
  const sentenceAt = (/** @type {number} */ tick) => {
    const sentence =
      known.get(tick) ?? narrationOf({ ...state, now: tick, playing: false }, run, null);
    known.set(tick, sentence);
    return sentence;
  };
  // Beside the editor every event of the program is a step, because it runs other lines.
  const isEditing = state.view === 'code' && programOf(state) !== '';
  // The sentence above worlds tells no events.
  const isNews = (/** @type {number} */ tick) =>
    Boolean(state.lesson?.runs.length) ||
    isEditing ||
    tick === 0 ||
    tick === state.ticks ||
    sentenceAt(tick) !== sentenceAt(previousTick(tick) ?? 0);
  const onward = (/** @type {number} */ tick) =>
    by === 1 ? (nextTick(tick) ?? state.ticks) : (previousTick(tick) ?? 0);
  const start = startOf(run.trace);
  if (by === 1 && state.now < start) return start;
  let tick = onward(state.now);
  for (let count = 1; count < TICKS_MAX && !isNews(tick); count++) tick = onward(tick);
  return tick;
}
