// The timeline of a network's run: its phases instead of rounds, and its important moments.

import { absent } from './decode.js';
import { upperBound } from './binary-search.js';
import { TAMPERED } from './votes.js';

/** @import { Trace } from './decode.js' */
/** @import { Network } from './network.js' */
/** @import { Kind, Kinds } from './rows-by-kind.js' */
/** @import { Milestone, Timeline } from './timeline.js' */

/**
 * A milestone is the first row of one of these kinds; the second value is its name.
 * @type {[Kind, Milestone['kind']][]}
 */
const FIRSTS = [
  ['produce', 'first-item'],
  ['crash', 'first-crash'],
  ['part', 'part'],
  ['join', 'join'],
  ['mine', 'first-block'],
  ['reorganise', 'first-reorganise'],
  ['confirm', 'first-confirm'],
  ['ship', 'ship'],
  ['reverse', 'first-reverse'],
  ['decide', 'first-decision'],
];

/**
 * @param {Trace} trace
 * @param {Kinds} kinds
 * @param {Network} net
 * @returns {Timeline}
 */
export function networkTimeline(trace, kinds, { info }) {
  const {
    header: { ticks },
    rows: { time },
  } = trace;
  const turn = kinds.rows('phase')[0];
  const second = turn === undefined ? info.phase : time[turn];
  const phases =
    second === null || second >= ticks
      ? [{ round: 1, from: 0, to: ticks }]
      : [
          { round: 1, from: 0, to: second },
          { round: 2, from: second, to: ticks },
        ];
  const bands = phases.map((phase) => ({ ...phase, earliest: phase.from }));
  const found = milestonesOf(trace, kinds);
  return {
    nextTick: (t) => time[upperBound(time, t)] ?? null,
    previousTick: (t) => time[upperBound(time, t - 1) - 1] ?? null,
    roundBands: () => bands,
    milestones: () => found,
  };
}

/** @param {Trace} trace @param {Kinds} kinds @returns {Milestone[]} */
function milestonesOf({ rows }, kinds) {
  const present = (
    /** @type {import('./decode.js').Column} */ column,
    /** @type {number} */ row,
  ) => (column[row] === absent(column) ? null : column[row]);
  /** @param {Milestone['kind']} kind @param {number | undefined} row @returns {Milestone[]} */
  const at = (kind, row) =>
    row === undefined
      ? []
      : [
          {
            kind,
            t: rows.time[row],
            node: present(rows.node, row),
            message: present(rows.message, row),
            value: present(rows.value, row),
          },
        ];
  const tampered = kinds.rows('store').find((row) => rows.value[row] === TAMPERED);
  return [
    ...FIRSTS.flatMap(([name, kind]) => at(kind, kinds.rows(name)[0])),
    ...at('first-tampered', tampered),
  ].sort((one, other) => one.t - other.t);
}
