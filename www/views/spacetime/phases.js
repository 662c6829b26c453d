// Divides a run into phases for the space-time diagram. A phase is a burst of messages with the
// same kind and epoch (term, view or ballot). Only Python programs give kinds to their messages;
// other runs have rounds instead.

import { group, sort } from 'd3-array';
import { KIND_LENGTH_MAX } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { isClient } from '../../trace/client-commands.js';
import { truncate, programMessageKind } from '../../trace/fields.js';
import { memoizeWeak } from '../../trace/memoize.js';

/** @import { Trace } from '../../trace/decode.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {object} Phase
 * @property {string} name
 * @property {number} from the departure tick of its median message
 * @property {number} until the arrival tick of its median message
 * @property {number[]} [ids] its messages
 * @property {boolean} [isInLowerHalf] true if only the nodes with the higher half of the ids take
 *   part
 */

/**
 * Splits messages into bursts. A new burst begins when all earlier messages have arrived.
 * @param {Trace} trace
 * @param {number[]} ids by departure
 * @returns {number[][]}
 */
function splitIntoBursts({ messages: { departed, arrived } }, ids) {
  /** @type {number[][]} */
  const bursts = [];
  let lastArrival = -1;
  for (const id of ids) {
    if (departed[id] >= lastArrival) bursts.push([]);
    bursts[bursts.length - 1].push(id);
    lastArrival = Math.max(lastArrival, arrived[id]);
  }
  return bursts;
}

/**
 * Builds a phase from its messages. It uses their median times, so that one early or slow message
 * does not shift the phase.
 * @param {Trace} trace
 * @param {string} name
 * @param {number[]} ids
 * @returns {Phase}
 */
function buildPhase({ header, messages }, name, ids) {
  const { from, to, departed, arrived, outcome } = messages;
  const delivered = ids.filter((id) => header.outcomes[outcome[id]] === 'delivered');
  const nodes = [...ids.map((id) => from[id]), ...delivered.map((id) => to[id])];
  const isInLowerHalf = nodes.every((node) => 2 * node >= header.n - 1);
  const median = (/** @type {ArrayLike<number>} */ ticks) =>
    sort(ids.map((id) => ticks[id]))[(ids.length - 1) >> 1];
  return { name, from: median(departed), until: median(arrived), ids, isInLowerHalf };
}

/**
 * The kind and epoch of each program message that has a kind, excluding client traffic. Of several
 * messages with the same sender, receiver and departure, only the first is listed, because they are
 * drawn as one arrow.
 */
const messageKinds = memoizeWeak((/** @type {Run} */ { trace, index, ui }) => {
  const { spacetime } = ui;
  if (!spacetime) return [];
  const { from, to, departed } = trace.messages;
  const ids = index
    .inFlightDuring(0, Infinity)
    .filter(
      (id) => programMessageKind(trace, id) && !isClient(trace.header, Math.max(from[id], to[id])),
    );
  const byArrow = group(ids, (id) => `${from[id]} ${to[id]} ${departed[id]}`);
  return [...byArrow.values()].map(([id]) => ({
    id,
    kind: truncate(programMessageKind(trace, id), KIND_LENGTH_MAX),
    epoch: spacetime.messageOf(trace, id).epoch,
  }));
});

/**
 * Returns true if a run has more than one epoch (term, view or ballot). In that case, the name of
 * each phase includes its epoch.
 */
export const hasSeveralEpochs = memoizeWeak(
  (/** @type {Run} */ run) =>
    new Set(messageKinds(run).flatMap(({ epoch }) => epoch ?? [])).size > 1,
);

/**
 * Returns the phases of a run, sorted by time.
 * @type {(run: Run) => Phase[]}
 */
export const findPhases = memoizeWeak((run) => {
  const byName = group(messageKinds(run), ({ kind, epoch }) =>
    hasSeveralEpochs(run) && epoch !== null ? `${kind} ${epoch}` : kind,
  );
  const phases = [...byName].flatMap(([name, messages]) => {
    const ids = messages.map(({ id }) => id);
    return splitIntoBursts(run.trace, ids).map((burst) => buildPhase(run.trace, name, burst));
  });
  return sort(phases, (phase) => phase.from);
});

/**
 * Returns the periods that the diagram draws as shaded bands: the run's phases, or its rounds if it
 * has no phases.
 * @type {(run: Run) => Phase[]}
 */
export const shadedBands = memoizeWeak((run) => {
  if (findPhases(run).length > 0) return findPhases(run);
  return run.index.roundSpans().map(({ round, from, to }, i, all) => ({
    name: t('spacetime-round', { round }),
    from,
    until: Math.max(from, all[i + 1]?.from ?? to),
  }));
});
