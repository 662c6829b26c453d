// Single steps through a run: to the next entry of its story, or to the next tick with an event.

import { longestRun } from '../../store/state.js';
import { upperBound } from '../../trace/binary-search.js';
import { startOf } from '../../trace/playback-speed.js';
import { currentEntry, storyOf } from './shown.js';

/** @import { Action } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */

/** Of the events of one tick, these kinds are told before all others: the first before the rest. */
const TOLD_FIRST = ['decide', 'mine', 'reorganise', 'hold', 'toss', 'lose', 'arrive', 'depart'];

/**
 * @param {Store} store
 * @param {1 | -1} by forward or back
 * @returns {Action}
 */
export function stepFrom(store, by) {
  const state = store.state();
  const run = longestRun(store);
  const { now, ticks } = state;
  if (!run) return { type: 'seek', now };
  const story = storyOf(state, run);
  const latest = currentEntry(state, story);
  const index = by === -1 && story[latest]?.tick < now ? latest : latest + by;
  const next = Math.max(run.index.nextTick(now) ?? ticks, startOf(run.trace));
  const tick = by === 1 ? next : (run.index.previousTick(now) ?? 0);
  const isEntryNearer = by * story[index]?.tick <= by * tick;
  if (isEntryNearer) return { type: 'seek', now: story[index].tick, entry: index };
  return { type: 'seek', now: tick, isStep: true };
}

/**
 * @param {Run} run
 * @param {number} tick
 * @returns {number | undefined} the event that is told after a step to this tick
 */
export function eventAt({ trace: { header, events } }, tick) {
  const from = upperBound(events.time, tick - 1);
  const kinds = events.kind.subarray(from, upperBound(events.time, tick));
  if (kinds.length === 0) return undefined;
  const found = TOLD_FIRST.map((kind) => kinds.indexOf(header.kinds.indexOf(kind)));
  return from + (found.find((index) => index >= 0) ?? 0);
}
