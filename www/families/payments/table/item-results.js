// The result for each item of a lottery: who held which version before and
// after, and whether they agree. The counts are from the events, the verdict is that of the core.

import { VERSION } from '../payments.js';
import { madeBy, settlementOf } from '../counts.js';
import { readersOf } from '../readers.js';

/** @import { Item } from '../payments.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Judged } from '../../../trace/timeline.js' */

/** @typedef {Record<'a' | 'b' | 'tampered' | 'none', number>} Counts  of honest peers */
/**
 * @typedef {object} ItemResult
 * @property {Item} item
 * @property {Counts} before  what they received first
 * @property {Counts} after   what they have decided at the tick; `none` counts those without a result
 * @property {'agreed' | 'split' | 'undecided' | 'open'} state  undecided: some never get a result
 * @property {number | null} value  the version that they agree on
 * @property {'nobody' | 'most' | 'few' | null} held  how many held that version before
 */

/** Their names by number. @type {Map<number, keyof Counts>} */
const NAMES = new Map([
  [VERSION.a, 'a'],
  [VERSION.b, 'b'],
  [VERSION.tampered, 'tampered'],
]);

/** @param {(number | null)[]} values @returns {Counts} */
function count(values) {
  const counts = { a: 0, b: 0, tampered: 0, none: 0 };
  for (const value of values) counts[NAMES.get(value ?? VERSION.none) ?? 'none'] += 1;
  return counts;
}

/** @param {Counts} before @param {number} value @returns {ItemResult['held']} */
function shareOf(before, value) {
  const name = NAMES.get(value);
  if (!name || before[name] === 0) return 'nobody';
  const others = [before.a, before.b, before.tampered].filter((other) => other > before[name]);
  return others.length === 0 ? 'most' : 'few';
}

/** @param {Judged} judged the verdict on an item @returns {ItemResult['state']} */
function stateOf({ verdict, violation }) {
  if (violation) return violation.reason === 'undecided' ? 'undecided' : 'split';
  return verdict === 'held' ? 'agreed' : 'open';
}

/** @param {Run} run @param {number} tick @param {Item} item @returns {ItemResult} */
function resultOf(run, tick, item) {
  const { items, network } = readersOf(run);
  const { loyal } = network;
  const values = loyal.map((node) => network.decided(tick, node, item.id));
  const before = count(
    loyal.map((node) => items.held(Infinity, node, item.position)?.value ?? null),
  );
  const after = count(values);
  const state = stateOf(run.index.verdict(tick, 'confirmation', item.id));
  const value = state === 'agreed' ? (values[0] ?? null) : null;
  const held = value === null ? null : shareOf(before, value);
  return { item, before, after, state, value, held };
}

/**
 * @param {Run} run @param {number} tick
 * @returns {ItemResult[]}  for every item made up to the tick
 */
export const itemResults = (run, tick) =>
  settlementOf(run) ? madeBy(run, tick).map((item) => resultOf(run, tick, item)) : [];
