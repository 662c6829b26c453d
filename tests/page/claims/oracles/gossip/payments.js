// What the record of a gossip run says about payments.

/** @import { RunRecord } from '../../record.js' */

/**
 * The names of the payments that have been made up to a tick, in their order.
 * @type {(run: RunRecord, tick: number) => string[]}
 */
export const paymentsAt = (run, tick) => run.upTo(tick, 'produce').map(({ subject }) => subject);

/**
 * For each payment so far, the versions that some nodes have. A node without it adds nothing.
 * @type {(run: RunRecord, tick: number, nodes: number[]) => string[][]}
 */
export function versionsAt(run, tick, nodes) {
  const stored = run.upTo(tick, 'store').filter(({ node }) => nodes.includes(node));
  return paymentsAt(run, tick).map((payment) =>
    stored.filter(({ subject }) => subject === payment).map(({ value }) => value),
  );
}

/** @param {string} word `A`, `B` or `forged` */
export const letterOf = (word) => (word === 'forged' ? 't' : word.toLowerCase());
