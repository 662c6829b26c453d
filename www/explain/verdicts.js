// The three verdicts according to the rows up to t. The decisions come from the trace; this only
// compares them, as an observer would.

import { voteVerdictsAt } from './vote-verdicts.js';

/** @import { Run } from '../app/store.js' */

/**
 * @typedef {object} Verdicts
 * @property {'held' | 'violated' | 'undecided'} agreement
 * @property {'held' | 'violated' | 'vacuous' | 'undecided'} validity
 * @property {'reached' | 'capped' | 'undecided'} termination
 * @property {number} decided the number of loyal generals or honest peers that have decided
 * @property {number} loyal the number of all of them
 */

/** @param {Run} run @returns {number[]} the loyal generals that decide. The commander is one of
 * them only if it waits for receipts */
export function loyalDeciders({ trace: { header }, report: { decisions } }) {
  const bad = new Set(header.bad);
  return decisions.flatMap((decision, id) =>
    ((id === header.commander && decision === null) || bad.has(id) ? [] : [id]));
}

/**
 * @param {Run} run
 * @param {number} t
 * @returns {Verdicts}
 */
export function verdictsAt(run, t) {
  const { trace, index, report } = run;
  const { commander } = trace.header;
  if (commander === null) return voteVerdictsAt(run, t);
  const loyal = loyalDeciders(run);
  const values = loyal.map((id) => index.decision(t, id)).filter((value) => value !== null);
  const count = { decided: values.length, loyal: loyal.length };
  if (report.verdict && t >= trace.header.ticks) return { ...report.verdict, ...count };
  const all = values.length === loyal.length;
  const order = index.valueHeld(0, commander);
  const disobeyed = values.some((value) => value !== order);
  return {
    agreement: new Set(values).size > 1 ? 'violated' : all ? 'held' : 'undecided',
    validity: trace.header.bad.includes(commander) ? 'vacuous'
      : disobeyed ? 'violated' : all ? 'held' : 'undecided',
    termination: all ? 'reached' : 'undecided',
    ...count,
  };
}
