// The result for each item when peers decide between versions: who held which version before and
// after, and whether they agree. The counts are from the rows, the verdict is that of the core.

import { VERSION } from '../../trace/items.js';
import { settledBy } from '../../trace/network-counts.js';
import { settlementOf } from '../../trace/settlement.js';

/** @import { Item } from '../../trace/items.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Judged } from '../../trace/timeline.js' */

/** @typedef {Record<'a' | 'b' | 'tampered' | 'none', number>} Counts  of honest peers */
/**
 * @typedef {object} ItemResult
 * @property {Item} item
 * @property {Counts} before  what they held when the settlement began
 * @property {Counts} after   what they have decided at t; `none` counts those without a result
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

/**
 * @param {Run} run
 * @returns {number} the tick at which the settlement begins, or the end of the run
 */
const settlingFrom = ({ trace: { header } }) => header.network?.phase ?? header.ticks;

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

/** @param {Judged[]} judged the verdicts on an item @returns {ItemResult['state']} */
function stateOf(judged) {
  const reason = judged.find(({ violation }) => violation)?.violation?.reason;
  if (reason) return reason === 'undecided' ? 'undecided' : 'split';
  return judged.every(({ verdict }) => verdict === 'held') ? 'agreed' : 'open';
}

/** @param {Run} run @param {number} t @param {Item} item @returns {ItemResult} */
function resultOf(run, t, item) {
  const { items, network, verdict } = run.index;
  const loyal = network?.loyal ?? [];
  const settlement = settlementOf(run);
  const judged = settledBy(run).map((name) => verdict(t, name, item.id));
  // During a vote, the version that a peer holds is no decision yet.
  const isFinal =
    judged.at(-1)?.verdict === 'held' ||
    run.trace.header.network?.decisionsInReport ||
    !settlement?.contested(item.position);
  const values = loyal.map(
    (node) =>
      (isFinal
        ? settlement?.settled(t, node, item.position)?.value
        : network?.decided(t, node, item.id)) ?? null,
  );
  const before = count(
    loyal.map((node) => items?.held(settlingFrom(run), node, item.position)?.value ?? null),
  );
  const after = count(values);
  const state = stateOf(judged);
  const value = state === 'agreed' ? (values[0] ?? null) : null;
  const held = value === null ? null : shareOf(before, value);
  return { item, before, after, state, value, held };
}

/**
 * @param {Run} run @param {number} t
 * @returns {ItemResult[]}  for every item made before the settlement began; if that has no fixed
 *   moment, up to t. None if the program fails
 */
export function itemResults(run, t) {
  const { items } = run.index;
  if (!items || !settlementOf(run) || run.report.output?.fault) return [];
  const begin = settlingFrom(run);
  if (t < (run.trace.header.network?.phase ?? 0)) return [];
  return items.list
    .slice(0, items.madeBy(Math.min(t, begin)))
    .map((item) => resultOf(run, t, item));
}
