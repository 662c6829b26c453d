// The phases of a run. A phase is a series of messages of one kind and one epoch that follow each
// other without a pause. Only programs give kinds to their messages; other runs have rounds.

import { KIND_MAX } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { groupBy } from '../../trace/binary-search.js';
import { isClient } from '../../trace/clients.js';
import { clipped, programKindOf } from '../../trace/fields.js';
import { memoizeWeak } from '../../trace/memoize.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Phase
 * @property {string} name
 * @property {number} from a tick
 * @property {number} until a tick
 * @property {number[]} [ids] its messages
 * @property {boolean} [isLow] only nodes in the second half of the lanes take part
 */

/**
 * Splits messages where none of them is in flight.
 * @param {Trace} trace
 * @param {number[]} ids by departure
 * @returns {number[][]}
 */
function seriesOf({ messages: { departed, arrived } }, ids) {
  /** @type {number[][]} */
  const series = [];
  let lastArrival = -1;
  for (const id of ids) {
    if (departed[id] >= lastArrival) series.push([]);
    series[series.length - 1].push(id);
    lastArrival = Math.max(lastArrival, arrived[id]);
  }
  return series;
}

/**
 * A phase has the time of its median message, so that an early or a slow one does not move it.
 * @param {Trace} trace
 * @param {string} name
 * @param {number[]} ids
 * @returns {Phase}
 */
function phaseOf({ header, messages }, name, ids) {
  const { from, to, departed, arrived, outcome } = messages;
  const delivered = ids.filter((id) => header.outcomes[outcome[id]] === 'delivered');
  const nodes = [...ids.map((id) => from[id]), ...delivered.map((id) => to[id])];
  const isLow = nodes.every((node) => 2 * node >= header.n - 1);
  const median = (/** @type {ArrayLike<number>} */ ticks) =>
    ids.map((id) => ticks[id]).sort((a, b) => a - b)[(ids.length - 1) >> 1];
  return { name, from: median(departed), until: median(arrived), ids, isLow };
}

/** The kind and the epoch of the messages with a kind, without requests and replies. Of those that a
 * node sends to another at one tick, only the first counts: their arrows start as one. */
const kindsOf = memoizeWeak((/** @type {Run} */ { trace, index, ui }) => {
  const { spacetime } = ui;
  if (!spacetime) return [];
  const { from, to, departed } = trace.messages;
  const ids = index
    .inFlightDuring(0, Infinity)
    .filter(
      (id) => programKindOf(trace, id) && !isClient(trace.header, Math.max(from[id], to[id])),
    );
  const byArrow = groupBy(ids, (id) => `${from[id]} ${to[id]} ${departed[id]}`);
  return [...byArrow.values()].map(([id]) => ({
    id,
    kind: clipped(programKindOf(trace, id), KIND_MAX),
    epoch: spacetime.messageOf(trace, id).epoch,
  }));
});

/** Whether the names of phases end in their epoch. They do if a run has several. */
export const namesEpochs = memoizeWeak(
  (/** @type {Run} */ run) => new Set(kindsOf(run).flatMap(({ epoch }) => epoch ?? [])).size > 1,
);

/** @type {(run: Run) => Phase[]} by time */
export const phasesOf = memoizeWeak((run) => {
  const byName = groupBy(kindsOf(run), ({ kind, epoch }) =>
    namesEpochs(run) && epoch !== null ? `${kind} ${epoch}` : kind,
  );
  const phases = [...byName].flatMap(([name, messages]) => {
    const ids = messages.map(({ id }) => id);
    return seriesOf(run.trace, ids).map((series) => phaseOf(run.trace, name, series));
  });
  return phases.sort((a, b) => a.from - b.from);
});

/**
 * The phases of a run, or else its rounds.
 * @type {(run: Run) => Phase[]}
 */
export const bandsOf = memoizeWeak((run) => {
  if (phasesOf(run).length > 0) return phasesOf(run);
  return run.index.roundBands().map(({ round, from, to }, i, all) => ({
    name: t('spacetime-round', { round }),
    from,
    until: Math.max(from, all[i + 1]?.from ?? to),
  }));
});
