// Answers queries about the timeline of a run: which ticks have events, when the rounds take place,
// and what the verdict on each property is at a tick.

import { bisectRight, group } from 'd3-array';
import { tickOf } from './time.js';

/** @import { Trace } from './decode.js' */

/** @typedef {import('../pkg/types.js').RoundSpan} Band */
/**
 * @typedef {Object} Timeline
 * @property {(tick: number) => number | null} nextTick the next tick with an event
 * @property {(tick: number) => number | null} previousTick the previous tick with an event
 * @property {() => Band[]} roundSpans the rounds, if there are any
 * @property {(tick: number, property: string, subject?: number | null) => VerdictAtTick} verdict
 *   the verdict on a property as of the tick. `subject` restricts it to one item, such as a
 *   payment; without it, the verdict is about the whole run
 */
/**
 * @typedef {Pick<import('../pkg/types.js').VerdictEvent, 'verdict' | 'violation'>} VerdictAtTick
 */

/** @type {VerdictAtTick} */
const OPEN_VERDICT = { verdict: 'open' };

/**
 * Converts a time given in the run's report to a tick of the run. Some times, such as deadlines,
 * lie after the last event. These count as the end of the run, because the playhead can go no
 * further.
 * @param {{ ticks: number }} header
 * @param {{ ms: number }} moment
 */
export const tickInRun = ({ ticks }, moment) => Math.min(tickOf(moment), ticks);

/**
 * Builds the part of `run.index` that answers queries about ticks, rounds and verdicts.
 * @param {Trace} trace
 * @returns {Timeline}
 */
export function indexTimeline({ header, events }) {
  const spans = header.round_spans.filter(({ earliest, to }) => earliest < to);
  const verdicts = group(header.verdicts, ({ property, subject }) => `${property} ${subject}`);
  return {
    nextTick: (tick) => events.time[bisectRight(events.time, tick)] ?? null,
    previousTick: (tick) => events.time[bisectRight(events.time, tick - 1) - 1] ?? null,
    roundSpans: () => spans,
    verdict: (tick, property, subject = null) =>
      verdicts
        .get(`${property} ${subject}`)
        ?.findLast((event) => Math.min(event.tick, header.ticks) <= tick) ?? OPEN_VERDICT,
  };
}
