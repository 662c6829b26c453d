// Sets the playback speed of a vote. Turns in which a node changes its value play slowly, and the
// others play quickly.

import { bisectRight } from 'd3-array';
import { memoizeWeak } from '../../trace/memoize.js';
import { baseSpeed, TRANSIT_PLAY_MS, transitTicks } from '../../trace/playback-speed.js';
import { valueChanges } from '../../trace/votes.js';

/**
 * Turns that change nothing play at least `speed` times as fast, and a series of them within `ms`.
 */
const UNCHANGED_TURNS = { speed: 3, ms: 2000 };
/** The playing time of the first round in a run whose trace has no messages. */
const FIRST_ROUND_MS = 1500;

const changeTicks = memoizeWeak((/** @type {import('../../trace/run.js').Run} */ run) =>
  Array.from(valueChanges(run), (event) => run.trace.events.time[event]),
);

/** @type {import('../../store/algorithm-ui.js').SpeedAt} */
export function speedAt(run, tick) {
  const { trace } = run;
  const { votes } = run.index;
  // In a large vote, regions grow quickly at first and then ever more slowly.
  if (!trace.header.has_messages)
    return (votes.roundEndTick(1) * votes.roundContaining(tick + 1) ** (2 / 3)) / FIRST_ROUND_MS;
  const ticks = changeTicks(run);
  const next = bisectRight(ticks, tick);
  const slowSpeed = Math.min(baseSpeed(trace), transitTicks(trace) / TRANSIT_PLAY_MS);
  if (ticks[next] - tick <= transitTicks(trace)) return slowSpeed;
  const unchangedTicks = (ticks[next] ?? trace.header.ticks) - (ticks[next - 1] ?? 0);
  return Math.max(UNCHANGED_TURNS.speed * slowSpeed, unchangedTicks / UNCHANGED_TURNS.ms);
}
