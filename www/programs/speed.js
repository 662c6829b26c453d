// Fast-forwards playback while no node changes its state, for example during a series of
// heartbeats.

import { bisectRight } from 'd3-array';
import { memoizeWeak } from '../trace/memoize.js';
import { fieldHistory, hasRecordedStates } from '../trace/node-state.js';
import { baseSpeed, transitTicks } from '../trace/playback-speed.js';

/**
 * Such a period plays `speed` times as fast. It starts `after` message delays after one change, and
 * ends `before` message delays before the next.
 */
const QUIET_PERIOD = { speed: 3, after: 5, before: 3 };

/** The sorted ticks at which a node's state changes or a fault happens. */
const changeTicks = memoizeWeak((/** @type {import('../trace/run.js').Run} */ { trace, index }) =>
  Float64Array.from(
    [...fieldHistory(trace).values(), index.faults.all].flat(),
    ({ tick }) => tick,
  ).sort(),
);

/** @type {import('../store/algorithm-ui.js').SpeedAt} */
export function speedAt(run, tick) {
  const { trace } = run;
  if (!trace.header.program?.wake || !hasRecordedStates(trace, tick)) return false;
  const ticks = changeTicks(run);
  const delay = transitTicks(trace);
  const next = ticks[bisectRight(ticks, tick - QUIET_PERIOD.after * delay)] ?? Infinity;
  return next > tick + QUIET_PERIOD.before * delay && QUIET_PERIOD.speed * baseSpeed(trace);
}
