// The timeline of a run: its ticks, its rounds, its milestones, and the verdicts that the
// core gave on the way.

import { upperBound, groupBy } from './binary-search.js';
import { TAMPERED } from './votes.js';
import { present } from './decode.js';
import { tickOf } from './time.js';

/** @import { Trace } from './decode.js' */
/** @import { RowsByKind } from './rows-by-kind.js' */

/** @typedef {import('../pkg/types.js').RoundSpan} Band */
/**
 * @typedef {Object} Milestone
 * @property {'first-lie' | 'first-silence' | 'first-decision' | 'first-wrong-decision'
 *   | 'first-unanimous' | 'last-decision' | 'first-item' | 'first-tampered' | 'first-crash'
 *   | 'partition' | 'heal' | 'first-block' | 'first-reorganise' | 'first-confirm' | 'ship'
 *   | 'first-reverse'} kind
 * @property {number} t
 * @property {number | null} node  the node that lied, sent nothing or decided; null for what
 *   concerns all nodes
 * @property {number | null} message
 * @property {number | null} value
 */
/**
 * @typedef {Object} Timeline
 * @property {(t: number) => number | null} nextTick      the next tick with a row
 * @property {(t: number) => number | null} previousTick  the last tick before t with a row
 * @property {() => Band[]} roundBands  the rounds, if there are any; a network has one band
 * @property {() => Milestone[]} milestones  by time
 * @property {(t: number, property: string, subject?: number | null) => Judged} verdict  the
 *   subject is the id of a payment; without one, the verdict is about the whole run
 */
/** @typedef {Pick<import('../pkg/types.js').VerdictEvent, 'verdict' | 'violation'>} Judged */
/** @typedef {[Milestone['kind'], number | undefined][]} MilestoneRows */

/** @type {Judged} */
const OPEN = { verdict: 'open' };

/** A deadline may come after the last event. The playhead stops at that event.
 * @param {{ ticks: number }} header @param {{ ms: number }} moment @param {number} t */
export const hasCome = ({ ticks }, moment, t) => Math.min(tickOf(moment), ticks) <= t;

/**
 * @param {Trace} trace
 * @param {RowsByKind} kinds
 * @param {Uint32Array} lies  messages, by departure
 * @returns {Timeline}
 */
export function timeline(trace, kinds, lies) {
  const { header, rows } = trace;
  const bands = bandsOf(header);
  const milestones = (header.payments ? paymentRows : decisionRows)(trace, kinds, lies)
    .flatMap(([kind, row]) => (row === undefined ? [] : milestoneAt(rows, kind, row)))
    .sort((a, b) => a.t - b.t);
  const verdicts = groupBy(header.verdicts, ({ property, subject }) => `${property} ${subject}`);
  return {
    nextTick: (t) => rows.time[upperBound(rows.time, t)] ?? null,
    previousTick: (t) => rows.time[upperBound(rows.time, t - 1) - 1] ?? null,
    roundBands: () => bands,
    milestones: () => milestones,
    verdict: (t, property, subject = null) =>
      verdicts
        .get(`${property} ${subject}`)
        ?.findLast((event) => Math.min(event.t, header.ticks) <= t) ?? OPEN,
  };
}

/** @param {Trace['header']} header @returns {Band[]} */
function bandsOf({ payments, round_spans: rounds, ticks }) {
  if (payments) return [{ round: 1, from: 0, to: ticks, earliest: 0 }];
  return rounds.filter(({ earliest, to }) => earliest < to);
}

/** @param {Trace['rows']} rows @param {Milestone['kind']} kind @param {number} row */
const milestoneAt = (rows, kind, row) => ({
  kind,
  t: rows.time[row],
  node: present(rows.node, row),
  message: present(rows.message, row),
  value: present(rows.value, row),
});

/** @param {Trace} trace @param {RowsByKind} kinds @param {Uint32Array} lies
 * @returns {MilestoneRows} */
function decisionRows({ header, rows }, kinds, lies) {
  const ignored = new Set(header.commander === null ? header.faulty : []);
  const decisions = kinds
    .rows('decide')
    .filter((row) => present(rows.value, row) !== null && !ignored.has(rows.node[row]));
  const violation = header.verdicts.find((event) => event.violation?.end === null)?.violation;
  const wrong = decisions.findLast(
    (row) =>
      violation && rows.time[row] === tickOf(violation) && violation.nodes.includes(rows.node[row]),
  );
  return [
    ['first-lie', kinds.rows('depart')[kinds.messages('depart').indexOf(lies[0])]],
    ['first-silence', kinds.rows('withhold')[0]],
    ['first-unanimous', kinds.rows('unanimous')[0]],
    ['first-decision', decisions[0]],
    ['first-wrong-decision', wrong],
    ['last-decision', decisions.at(-1)],
  ];
}

/** @type {typeof decisionRows} */
function paymentRows({ rows }, kinds) {
  return [
    ['first-item', kinds.rows('produce')[0]],
    ['first-crash', kinds.rows('offline')[0]],
    ['partition', kinds.rows('partition')[0]],
    ['heal', kinds.rows('heal')[0]],
    ['first-block', kinds.rows('mine')[0]],
    ['first-reorganise', kinds.rows('reorganise')[0]],
    ['first-confirm', kinds.rows('confirm')[0]],
    ['ship', kinds.rows('ship')[0]],
    ['first-reverse', kinds.rows('reverse')[0]],
    ['first-decision', kinds.rows('decide')[0]],
    ['first-tampered', kinds.rows('store').find((row) => rows.value[row] === TAMPERED)],
  ];
}
