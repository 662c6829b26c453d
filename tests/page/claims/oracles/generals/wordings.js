// The English texts that the oracles of follow.js expect. A list has the wordings of one text from
// long to short, and the stage may use any of them.

import { countOf, letterOf } from '../oracle.js';
import { actionOf, wordOf } from './chains.js';
import { allObserve, defaultOf, hasNames, isCommander, valueAfter } from './votes.js';

/** @import { RunRecord } from '../../record.js' */

/** @param {RunRecord} run */
export const wordsFor = (run) => ({
  ...WORDS,
  ...valueWords(run),
  ...(allObserve(run) ? OBSERVING_WORDS : {}),
  /** @param {number} id */
  names: (id) => (isCommander(run, id) ? ['Commander', 'C'] : [`General ${id}`, `${id}`]),
  /** @param {number} id */
  spokenName: (id) => (isCommander(run, id) ? 'The commander' : `General ${id}`),
});

/**
 * The texts that depend on the values of a run.
 * @param {RunRecord} run
 */
function valueWords(run) {
  const fallback = defaultOf(run);
  const withoutMajority = hasNames(run) ? `${letterOf(run, fallback)} if none` : 'R in a tie';
  return {
    majorities: [
      `the majority of each column (${withoutMajority})`,
      `majority (${withoutMajority})`,
    ],
    /** @param {string[]} votes */
    count(votes) {
      const [a, r] = ['a', 'r'].map((value) => countOf(value, votes));
      if (!hasNames(run)) return [`${a} for attack, ${r} for retreat`, `${a} × A, ${r} × R`];
      const counted = [fallback, ...run.valueNames].filter((value) => votes.includes(value));
      return [counted.map((value) => `${wordOf(value)} ×${countOf(value, votes)}`).join(' · ')];
    },
    /** @type {(value: string, isTie: boolean) => string[]} */
    conclusion: (value, isTie) => [
      ...(isTie ? [`${hasNames(run) ? 'no majority' : 'a tie'}, so it ${actionOf(value)}`] : []),
      `so it ${actionOf(value)}`,
      wordOf(value),
    ],
    missingCounts: `missing, counts as ${wordOf(fallback)}`,
    /**
     * @param {string} correction empty for a true report
     * @param {string} value what the report says now
     */
    flip(correction, value) {
      const next = hasNames(run) ? wordOf(valueAfter(run, value)) : 'the opposite';
      if (correction) return `${correction}. Press to make the traitor say ${next}.`;
      return hasNames(run) ? `Say ${next} instead` : `Say ${next}`;
    },
  };
}

const WORDS = {
  // The headings of the inbox.
  claims: ['the order each general claims to have received', 'order claimed by'],
  order: ['the commander’s order', 'the order'],
  votes: ['one vote for each general', 'one vote each'],
  votesRow: 'Votes',
  totals: ['Each message is one vote.', 'one vote per message'],
  rows: 'reported by',

  // The results.
  undecided: ['no decision', 'undecided'],
  traitor: ['A traitor can do anything.', 'Traitor'],
  /** @param {boolean} isComplete */
  vector: (isComplete) =>
    isComplete
      ? ['The vector is complete.', 'vector complete']
      : ['The vector is incomplete.', 'vector incomplete'],

  // The legend.
  each: 'Every lieutenant counts its own reports in the same way.',
  missing: 'missing',
  passing: 'riding to another general',
  load: 'number of reports',
  majority: 'majority of all copies of a report',
  firstHand: 'heard first-hand',
  /** @param {number} id */
  blind: (id) => `General ${id} cannot see which messages are lies.`,
  /** @param {number} count */
  omitted: (count) =>
    count === 1
      ? '1 more message goes to another general'
      : `${count.toLocaleString('en')} more messages go to other generals`,
  /** @param {number} count */
  traffic: (count) => `${count.toLocaleString('en')} messages, bundled into arrows`,

  // The hints.
  /** @param {string} held */
  correction: (held) => `should have been ${wordOf(held)}`,

  // The table for screen readers.
  /** @param {number} id */
  inbox: (id) => `Inbox of General ${id}`,
  /** @param {number} id */
  claim: (id) => `the order that General ${id} claims to have received`,
  unknown: 'not yet known',

  // How to recognise entries of the Story. The oracles of story.js check their whole sentences.
  lieEntry: / lied\b/,
  silenceEntry: /sent nothing/,
  /** @param {string} value */
  decisionEntry: (value) => new RegExp(String.raw`so it decided (to|on) ${wordOf(value)}\.`),
  /** @param {number} id */
  receiver: (id) => new RegExp(String.raw`(told|to) General ${id}\b`),
};

/** What differs if every general observes. */
const OBSERVING_WORDS = {
  claims: ['what each general claims to have observed', 'observed by'],
  order: ['what it claims to have observed', 'observation'],
  votes: ['its vector: one entry for each general', 'its vector'],
  votesRow: 'Vector',
  each: 'Every general finds its own vector in the same way.',
  /** @param {number} id */
  claim: (id) => `what General ${id} claims to have observed`,
  decisionEntry: () => /computed the vector/,
};
