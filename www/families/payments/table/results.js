// The result for each payment of a lottery: who held which version before and
// after, and whether they agree. The counts are from the events, the verdict is that of the core.

import { VERSION } from '../payments.js';
import { madeBy, settlementOf } from '../counts.js';
import { readersOf } from '../readers.js';

/** @import { Payment } from '../payments.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Judged } from '../../../trace/timeline.js' */

/** @typedef {Record<'a' | 'b' | 'tampered' | 'none', number>} Counts  of honest nodes */
/**
 * @typedef {object} PaymentResult
 * @property {Payment} payment
 * @property {Counts} before  what they received first
 * @property {Counts} after   what they have decided at the tick; `none` counts those without a
 *   result
 * @property {'agreed' | 'split' | 'undecided' | 'open'} state  undecided: some never get a result
 * @property {number | null} value  the version that they agree on
 * @property {'nobody' | 'most' | 'few' | null} held  how many held that version before
 */

/**
 * Their names by number.
 * @type {Map<number, keyof Counts>}
 */
const NAMES = new Map([
  [VERSION.a, 'a'],
  [VERSION.b, 'b'],
  [VERSION.tampered, 'tampered'],
]);

/**
 * @param {(number | null)[]} values
 * @returns {Counts}
 */
function count(values) {
  const counts = { a: 0, b: 0, tampered: 0, none: 0 };
  for (const value of values) counts[NAMES.get(value ?? VERSION.none) ?? 'none'] += 1;
  return counts;
}

/**
 * @param {Counts} before
 * @param {number} value
 * @returns {PaymentResult['held']}
 */
function shareOf(before, value) {
  const name = NAMES.get(value);
  if (!name || before[name] === 0) return 'nobody';
  const others = [before.a, before.b, before.tampered].filter((other) => other > before[name]);
  return others.length === 0 ? 'most' : 'few';
}

/**
 * @param {Judged} judged the verdict on a payment
 * @returns {PaymentResult['state']}
 */
function stateOf({ verdict, violation }) {
  if (violation) return violation.reason === 'undecided' ? 'undecided' : 'split';
  return verdict === 'held' ? 'agreed' : 'open';
}

/**
 * @param {Run} run
 * @param {number} tick
 * @param {Payment} payment
 * @returns {PaymentResult}
 */
function resultOf(run, tick, payment) {
  const { payments, network } = readersOf(run);
  const { correct } = network;
  const values = correct.map((node) => network.decided(tick, node, payment.id));
  const before = count(
    correct.map((node) => payments.held(Infinity, node, payment.position)?.value ?? null),
  );
  const after = count(values);
  const state = stateOf(run.index.verdict(tick, 'confirmation', payment.id));
  const value = state === 'agreed' ? (values[0] ?? null) : null;
  const held = value === null ? null : shareOf(before, value);
  return { payment, before, after, state, value, held };
}

/**
 * @param {Run} run
 * @param {number} tick
 * @returns {PaymentResult[]} for every payment made up to the tick
 */
export const paymentResults = (run, tick) =>
  settlementOf(run) ? madeBy(run, tick).map((payment) => resultOf(run, tick, payment)) : [];
