// The English texts that the oracles of follow.js expect. A list has the wordings of one text from
// long to short, and the stage may use any of them.

import { wordOf } from './chains.js';
import { COMMANDER } from './votes.js';

export const WORDS = {
  // The headings of the inbox, and the names of its rows and columns.
  claims: ['the order each general claims to have received', 'order claimed by'],
  order: ['the commander’s order', 'the order'],
  majorities: ['the majority of each column (R in a tie)', 'majority (R in a tie)'],
  votes: ['one vote for each general', 'one vote each'],
  totals: ['Each message is one vote.', 'one vote per message'],
  rows: 'reported by',
  /** @param {number} id */
  names: (id) => (id === COMMANDER ? ['Commander', 'C'] : [`General ${id}`, `${id}`]),

  // The results.
  /** @type {(a: number, r: number) => string[]} */
  count: (a, r) => [`${a} for attack, ${r} for retreat`, `${a} × A, ${r} × R`],
  /** @type {(value: string, isTie: boolean) => string[]} */
  conclusion: (value, isTie) =>
    (isTie ? ['a tie, so', 'so'] : ['so']).map((start) => `${start} it ${wordOf(value)}s`),
  undecided: ['no decision'],
  traitor: ['A traitor can do anything.', 'Traitor'],
  /** @type {(id: number, value: string) => string[]} */
  action: (id, value) => [
    `General ${id} ${wordOf(value)}s`,
    `${id}: ${wordOf(value)}`,
    `${id}: ${value.toUpperCase()}`,
  ],

  // The legend.
  each: [
    'Every lieutenant fills in its own table in the same way.',
    'Each lieutenant has its own table.',
  ],
  missing: 'missing',
  missingCounts: 'missing, counts as retreat',
  passing: 'riding to another general',
  load: 'number of reports',
  majority: 'majority of all copies of a report',
  firstHand: 'heard first-hand',
  /** @param {number} id */
  blind: (id) => `General ${id} cannot tell who is lying.`,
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
  /** @param {string} correction empty for a true report */
  flip: (correction) =>
    correction ? `${correction}. Press to make the traitor say the opposite.` : 'Say the opposite',

  // The table for screen readers.
  /** @param {number} id */
  inbox: (id) => `Inbox of General ${id}`,
  /** @param {number} id */
  claim: (id) => `the order that General ${id} claims to have received`,
  /** @param {number} id */
  spokenName: (id) => (id === COMMANDER ? 'The commander' : `General ${id}`),
  unknown: 'not yet known',

  // How to recognise entries of the Story. The oracles of story.js check their whole sentences.
  lieEntry: / lied\b/,
  silenceEntry: /sent nothing/,
  /** @param {string} value */
  decisionEntry: (value) => new RegExp(`so it decided to ${wordOf(value)}`),
  /** @param {number} id */
  receiver: (id) => new RegExp(String.raw`(told|to) General ${id}\b`),
};
