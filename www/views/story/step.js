// Steps through a run, to the next Story entry, the next round, or the next tick that has an event.

import { range, sort } from 'd3-array';
import { followedNode } from '../../store/followed-node.js';
import { longestRun, sideBySideRuns } from '../../store/state.js';
import { isLockstep } from '../../trace/lockstep.js';
import { playbackStart } from '../../trace/playback-speed.js';
import { eventAt } from './headline.js';
import { currentEntryIndex, displayedStory } from './displayed.js';

/** @import { Action, Stop } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * In a run with more rounds than this, Page Down stops only at story entries, not after every
 * round.
 */
const ROUND_STOPS_MAX = 20;
/** If up to this many nodes take turns, Page Down stops at each turn of the first round. */
const TURN_STOPS_MAX = 12;

/**
 * Returns the action that moves the playhead one step forward or back, to the nearest Story entry
 * or event.
 * @param {Store} store
 * @param {1 | -1} direction forward or back
 * @returns {Action}
 */
export function stepAction(store, direction) {
  const state = store.state();
  const run = longestRun(store);
  const { now, ticks } = state;
  if (!run) return { type: 'seek', now };
  const story = displayedStory(state, run);
  const index = adjacentEntry(state, story, direction);
  const next = Math.max(run.index.nextTick(now) ?? ticks, playbackStart(run.trace));
  const tick = direction === 1 ? next : (run.index.previousTick(now) ?? 0);
  const isEntryNearer = direction * story[index]?.tick <= direction * tick;
  if (isEntryNearer) return { type: 'seek', now: story[index].tick, entry: index };
  // An event would describe only one of several runs that are shown side by side.
  const hasEvent = sideBySideRuns(state).length === 0 && eventAt(run, tick) !== undefined;
  return { type: 'seek', now: tick, ...(hasEvent && { headline: 'event' }) };
}

/**
 * The ticks at which the rounds of a run end, if Page Down stops there. In lockstep it stops one
 * tick earlier, before the next round's messages leave, except for the decisions at the very end.
 * @param {Run} run
 */
function roundStops({ trace, index, ui }) {
  const { roundCount, roundEndTick } = index.votes;
  if (isLockstep(trace.header))
    return [
      0,
      ...range(1, roundCount).map((round) => roundEndTick(round) - 1),
      roundEndTick(roundCount),
    ];
  const { n, ticks, turn_ticks: turnTicks } = trace.header;
  const turns = turnTicks && n <= TURN_STOPS_MAX ? range(1, n + 1).map((i) => i * turnTicks) : [];
  const hasRoundStops = roundCount <= ROUND_STOPS_MAX && !ui.clock?.roundOf;
  const rounds = hasRoundStops ? range(1, roundCount + 1).map(roundEndTick) : [];
  return [...turns.filter((tick) => tick < ticks), ...rounds];
}

/**
 * Returns the action that plays the run up to `stop`. If the run is already playing, or `stop` is
 * not ahead of the playhead, the action jumps there instead.
 * @param {import('../../store/state.js').State} state
 * @param {Stop} stop
 * @returns {Action}
 */
export const stopAction = ({ now, playing }, stop) =>
  stop.now > now && !playing ? { type: 'play', on: true, stop } : { type: 'seek', ...stop };

/** @type {(state: import('../../store/state.js').State, run: Run) => number[]} */
const allStops = (state, run) => [
  ...roundStops(run),
  ...(isLockstep(run.trace.header) ? [] : run.ui.story(run, followedNode(state, run))).map(
    ({ tick }) => tick,
  ),
];

/**
 * Returns the position to which Page Down or Page Up moves the playhead: the nearest Story entry or
 * the end of a round. In a lockstep run, Story entries are skipped. When two runs are compared, the
 * playhead stops for both of them.
 * @param {Store} store
 * @param {1 | -1} direction forward or back
 * @returns {Stop | undefined} undefined at either end of the run
 */
export function nextStop(store, direction) {
  const state = store.state();
  const run = longestRun(store);
  if (!run) return undefined;
  const story = isLockstep(run.trace.header) ? [] : displayedStory(state, run);
  const stops = state.comparison?.runs.flatMap((one) => allStops(state, one)) ?? roundStops(run);
  const stopsAhead = sort([...stops, state.ticks]).filter(
    (tick) => direction * tick > direction * state.now,
  );
  const tick = stopsAhead.at(direction === 1 ? 0 : -1);
  const entry = adjacentEntry(state, story, direction);
  if (story[entry] && !(direction * story[entry].tick > direction * Number(tick)))
    return { now: story[entry].tick, entry };
  return tick === undefined ? undefined : { now: tick };
}

/**
 * @param {import('../../store/state.js').State} state
 * @param {import('./entries.js').Entry[]} story
 * @param {1 | -1} direction
 * @returns {number} the index of the entry after or before the playhead; it may be out of range
 */
function adjacentEntry(state, story, direction) {
  const latest = currentEntryIndex(state, story);
  return direction === -1 && story[latest]?.tick < state.now ? latest : latest + direction;
}
