// The timeline of a run: its ticks, the period of each round, and its important moments. The
// timeline view and the narration use it.

import { absent } from './decode.js';
import { upperBound } from './binary-search.js';

/** @import { Trace } from './decode.js' */
/** @import { Kinds } from './rows-by-kind.js' */
/** @import { VoteHistory } from './votes.js' */

/** @typedef {import('../pkg/types.js').RoundSpan} Band */
/**
 * @typedef {Object} Milestone
 * @property {'first-lie' | 'first-silence' | 'first-decision' | 'first-wrong-decision'
 *   | 'first-unanimous' | 'last-decision' | 'first-item' | 'first-tampered' | 'first-crash'
 *   | 'part' | 'join' | 'phase' | 'first-block' | 'first-reorganise' | 'first-confirm' | 'ship'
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
 * @property {() => Band[]} roundBands  none if the run has no rounds
 * @property {() => Milestone[]} milestones  by time
 */

/**
 * @param {Trace} trace
 * @param {Kinds} kinds
 * @param {Uint32Array} lies  messages, by departure
 * @param {VoteHistory | null} votes  if peers vote
 * @returns {Timeline}
 */
export function timeline(trace, kinds, lies, votes) {
  const { time } = trace.rows;
  const bands = trace.header.round_spans.filter(({ earliest, to }) => earliest < to);
  const found = milestonesOf(trace, kinds, lies, votes);
  return {
    nextTick: (t) => time[upperBound(time, t)] ?? null,
    previousTick: (t) => time[upperBound(time, t - 1) - 1] ?? null,
    roundBands: () => bands,
    milestones: () => found,
  };
}

/**
 * @param {Trace} trace
 * @param {Kinds} kinds
 * @param {Uint32Array} lies
 * @param {VoteHistory | null} votes  if peers vote, only the decisions of honest ones become
 *   milestones
 * @returns {Milestone[]}
 */
function milestonesOf(trace, kinds, lies, votes) {
  const { header, rows, messages } = trace;
  const decided = kinds
    .rows('decide')
    .filter(
      (row) =>
        rows.value[row] !== absent(rows.value) && !(votes && header.bad.includes(rows.node[row])),
    );
  /** @param {Milestone['kind']} kind @param {number | undefined} row @returns {Milestone[]} */
  const at = (kind, row) =>
    row === undefined
      ? []
      : [
          {
            kind,
            t: rows.time[row],
            node: rows.node[row] === absent(rows.node) ? null : rows.node[row],
            message: rows.message[row] === absent(rows.message) ? null : rows.message[row],
            value: rows.value[row] === absent(rows.value) ? null : rows.value[row],
          },
        ];
  /** @type {Milestone[]} */
  const lied = Array.from(lies.subarray(0, 1), (id) => ({
    kind: 'first-lie',
    t: messages.departed[id],
    node: messages.from[id],
    message: id,
    value: messages.value[id],
  }));
  return [
    ...lied,
    ...at('first-silence', kinds.rows('withhold')[0]),
    ...at('first-unanimous', kinds.rows('unanimous')[0]),
    ...at('first-decision', decided[0]),
    ...at('first-wrong-decision', firstWrong(trace, decided)),
    ...at('last-decision', decided[decided.length - 1]),
  ].sort((a, b) => a.t - b.t);
}

/**
 * The decision with which the core first finds a property violated.
 * @param {Trace} trace
 * @param {Uint32Array} decided  rows
 * @returns {number | undefined}  a row
 */
function firstWrong({ header, rows }, decided) {
  const first = header.verdicts.find(({ status }) => status === 'violated');
  return decided.findLast(
    (row) => rows.time[row] === first?.t && first.nodes.includes(rows.node[row]),
  );
}
