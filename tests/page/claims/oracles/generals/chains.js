// Signatures and sets of orders in SM(m), computed from the events as in Lamport, Shostak and Pease
// (1982), section 4. The core's own `forged_signer` and `add_order` are not used.

import { letterOf } from '../oracle.js';

/** @import { Message, RunRecord } from '../../record.js' */

/** @param {RunRecord} run */
export const isSigned = ({ algorithm }) => algorithm === 'sm';

/** @param {string} value */
export const wordOf = (value) => ({ a: 'attack', r: 'retreat' })[value] ?? value;

/** @type {(value: string) => string} such as "attacks" or "chooses x" */
export const actionOf = (value) =>
  ['a', 'r'].includes(value) ? `${wordOf(value)}s` : `chooses ${value}`;

/** @param {{ value: string, path: number[] }} message */
export const chainOf = ({ value, path }) => [wordOf(value), ...path].join(':');

/**
 * Whether a general has been a traitor before an event.
 * @type {(run: RunRecord, row: number, node: number) => boolean}
 */
export const hasBetrayed = (run, row, node) =>
  run.faultyAtStart.includes(node) ||
  run.all('corrupt').some((one) => one.node === node && one.row < row);

/**
 * The first loyal signer of a message that has not signed its order with that part of its chain.
 * @type {(run: RunRecord, message: Message) => number | undefined}
 */
export function forgedIn(run, { path, value, outcome, events: [{ row }] }) {
  if (!isSigned(run) || outcome === 'withhold') return undefined;
  const isGenuine = (/** @type {number[]} */ part) =>
    run.messages.some(
      (one) =>
        one.from === part.at(-1) &&
        one.events[0].row <= row &&
        one.held === value &&
        !one.faults.includes('inject') &&
        String(one.path) === String(part),
    );
  return path.find((id, i) => !hasBetrayed(run, row, id) && !isGenuine(path.slice(0, i + 1)));
}

/**
 * The messages of some kinds of events of a lieutenant, in the order of the events.
 * @type {(run: RunRecord, tick: number, node: number, ...kinds: string[]) => Message[]}
 */
export const messagesAt = (run, tick, node, ...kinds) =>
  run.upTo(tick, ...kinds).flatMap((one) => (one.node === node ? run.messages[one.message] : []));

/**
 * The messages that have brought a lieutenant a new order. Only the first of each chain counts.
 * @type {(run: RunRecord, tick: number, node: number) => Message[]}
 */
export const acceptedBy = (run, tick, node) =>
  messagesAt(run, tick, node, 'arrive')
    .filter((one, i, all) => all.findIndex(({ path }) => String(path) === String(one.path)) === i)
    .filter((one, i, all) => all.findIndex(({ value }) => value === one.value) === i);

/** @type {(run: RunRecord, tick: number, node: number) => string[]} the set V */
export const setOf = (run, tick, node) =>
  acceptedBy(run, tick, node)
    .map(({ value }) => value)
    .sort();

/**
 * The orders in a text such as "V = {attack, retreat}" or "V = {A}".
 * @returns {string[]}
 */
export const setIn = (text = '') =>
  (text.match(/\b(attack|retreat|A|R)\b/g) ?? []).map((word) => word[0].toLowerCase());

/**
 * The texts that are true as the tag of a message that has ended.
 * @type {(run: RunRecord, message: Message) => string[]}
 */
export function tagsOf(run, { value, path, outcome, isLate }) {
  if (isLate) return ['too late'];
  if (outcome === 'withhold') return ['missing'];
  if (!['arrive', 'reject'].includes(outcome)) return ['lost'];
  const signers = isSigned(run) ? path : [];
  const [long, short] = [wordOf(value), letterOf(run, value)].map((order) =>
    [order, ...signers].join(':'),
  );
  return outcome === 'arrive' ? [long, short] : [`${long} rejected`, `${short} ×`];
}
