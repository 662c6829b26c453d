// What the execution graph shows: the messages of each round, by sender and receiver.

import { t } from '../../../i18n/index.js';
import { groupBy, upperBoundBy } from '../../../trace/binary-search.js';
import { memoizeLast, memoizeWeak } from '../../../trace/memoize.js';
import { COMMANDER, isOral } from '../orders.js';

/** @import { Run } from '../../../trace/run.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/**
 * The messages of one round from one general to another, in the order in which they end.
 * @typedef {{ round: number, from: number, to: number, ids: Uint32Array }} Bundle
 */
/** @typedef {{ number: number, senders: number[], bundles: Bundle[], end: number }} Round */

/** Of more generals, the graph has only so many. At most half of these are traitors. */
const GENERALS_MAX = 40;
/** The longest name that is written in place of an id. */
const LETTERS_MAX = 2;

/** @param {Run} run */
function shownGenerals({ trace: { header } }) {
  const wanted = [
    COMMANDER,
    ...header.faulty.slice(0, GENERALS_MAX / 2),
    ...Array(header.n).keys(),
  ];
  return [...new Set(wanted)].slice(0, GENERALS_MAX).sort((a, b) => a - b);
}

export const graphOf = memoizeWeak((/** @type {Run} */ run) => {
  const { header, messages } = run.trace;
  const { from, to, round } = messages;
  const generals = shownGenerals(run);
  const shown = new Set(generals);
  /** When each message has arrived, or is lost. */
  const ends = messages.arrived.map((tick) => Math.min(tick, header.ticks));
  const ids = Uint32Array.from(from.keys())
    .filter((id) => shown.has(from[id]) && shown.has(to[id]))
    .sort((a, b) => ends[a] - ends[b]);
  const byPair = groupBy(ids, (id) => (round[id] * header.n + to[id]) * header.n + from[id]);
  /** @type {Bundle[]} */
  const bundles = [...byPair]
    .sort(([a], [b]) => a - b)
    .map(([, all]) => ({
      round: round[all[0]],
      from: from[all[0]],
      to: to[all[0]],
      ids: Uint32Array.from(all),
    }));
  const planned = isOral(run) ? Number(header.settings.m) + 1 : 1;
  const numbers = new Set([
    ...Array.from({ length: planned }, (_, i) => i + 1),
    ...bundles.map((one) => one.round),
  ]);
  /** @type {Round[]} */
  const rounds = Array.from(numbers, (number) => {
    const own = bundles.filter((one) => one.round === number);
    const isDue = (/** @type {number} */ id) => (id === COMMANDER) === (number === 1);
    return {
      number,
      bundles: own,
      senders: generals.filter((id) => isDue(id) || own.some((one) => one.from === id)),
      end: ends[ids.findLast((id) => round[id] === number) ?? -1] ?? header.ticks,
    };
  });
  const receivers = generals.filter(
    (id) => id !== COMMANDER || bundles.some((one) => one.to === id),
  );
  return { generals, receivers, rounds, bundles, ends };
});

/**
 * @param {Scene} scene
 * @param {Bundle} bundle
 * @returns {number[]} its messages that have arrived by now, or are lost
 */
export const endedIn = ({ run, now }, { ids }) => [
  ...ids.subarray(0, upperBoundBy(ids, graphOf(run).ends, now)),
];

/**
 * @param {Pick<Run, 'trace'>} run
 * @param {number} id a message
 * @returns {string} its order, or `lost` if it did not arrive or was not sent
 */
export function outcomeOf({ trace: { header, messages } }, id) {
  if (header.outcomes[messages.outcome[id]] !== 'delivered') return 'lost';
  return header.values[messages.value[id]] === 'a' ? 'a' : 'r';
}

/** A bundle can have hundreds of messages, and most frames add none to it. */
const summaries = memoizeWeak((/** @type {Bundle} */ { ids }) =>
  memoizeLast((/** @type {Run} */ run, /** @type {number} */ count) => ({
    byOutcome: groupBy(ids.subarray(0, count), (id) => outcomeOf(run, id)),
    hasFalse: ids.subarray(0, count).some(run.index.isFalse),
  })),
);

/**
 * The messages of a bundle so far by their outcome, and whether one is false.
 * @param {Scene} scene
 * @param {Bundle} bundle
 */
export const summaryOf = ({ run, now }, bundle) =>
  summaries(bundle)(run, upperBoundBy(bundle.ids, graphOf(run).ends, now));

/**
 * @param {Scene} scene
 * @returns {Bundle | undefined} that of the selected message
 */
export const chosenBundle = ({ run, selection }) =>
  selection?.kind === 'message'
    ? graphOf(run).bundles.find(({ ids }) => ids.includes(selection.id))
    : undefined;

/**
 * A given name if it is short; else C for the commander, and the id for the others.
 * @param {Pick<Scene, 'names'>} scene
 * @param {number} id
 */
export function shortName({ names }, id) {
  if (names[id] && names[id].length <= LETTERS_MAX) return names[id];
  return id === COMMANDER ? t('graph-commander') : String(id);
}
