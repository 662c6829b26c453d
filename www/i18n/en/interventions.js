// What a reader can change in a run, what was changed, and the branches that this makes, in
// English.

import { capital, number, plural } from './format.js';

/** @import { Facts } from '../../explain/event-facts.js' */
/** @import { NodeNames } from './index.js' */

/** @typedef {(value: string) => string} Said a value's name as a word of a sentence */

/** @param {number} from @param {number | null} to @param {NodeNames} nodes */
const way = (from, to, nodes) => `from ${nodes.name(from)} to ${nodes.name(to ?? 0)}`;
/** Generals are loyal or traitors, peers are honest or faulty.
 * @param {boolean} traitor @param {NodeNames} nodes */
const becomes = (traitor, nodes) =>
  `becomes ${
    nodes.commander === null ? (traitor ? 'faulty' : 'honest') : traitor ? 'a traitor' : 'loyal'
  }`;
/** @param {string | undefined} payload */
const detail = (payload) => (payload ? ` (${payload})` : '');

/** What happened, as a sentence of the log. @type {Record<string, (facts: Facts, nodes: NodeNames,
 *   said: string) => string>} */
const EVENTS = {
  corrupt: ({ node }, nodes) => `${nodes.name(node)} ${becomes(true, nodes)}.`,
  restore: ({ node }, nodes) => `${nodes.name(node)} ${becomes(false, nodes)}.`,
  crash_stop: ({ node }, nodes) => `${nodes.name(node)} crashes.`,
  restart: ({ node }, nodes) => `${nodes.name(node)} restarts.`,
  partition: ({ side = [] }, nodes) =>
    `A partition separates ${side.map(nodes.name).join(', ')} from all others.`,
  heal: () => 'The connections that were cut work again.',
  fire_early: ({ node, payload }, nodes) =>
    `A timer of ${nodes.name(node)} fires early${detail(payload)}.`,
  request: ({ node, payload }, nodes) => `${nodes.name(node)} gets a request${detail(payload)}.`,
  duplicate: ({ node, peer }, nodes) => `The message ${way(node, peer, nodes)} is duplicated.`,
  inject: ({ node, peer, payload }, nodes) =>
    `A message ${way(node, peer, nodes)} is injected${detail(payload)}.`,
  cut_link: ({ node, peer }, nodes) =>
    `${nodes.name(node)} and ${nodes.name(peer ?? 0)} lose their connection.`,
  drop: ({ node, peer }, nodes) => `The message ${way(node, peer, nodes)} will be lost.`,
  delay: ({ node, peer }, nodes) => `The message ${way(node, peer, nodes)} is delayed.`,
  alter: ({ node, peer }, nodes, said) =>
    `The message ${way(node, peer, nodes)} is changed: ` + `${said}.`,
};

export const interventions = Object.freeze({
  events: EVENTS,
  /** @param {Facts} facts @param {NodeNames} nodes */
  missedBy: ({ node, peer }, nodes) =>
    capital(
      `${nodes.name(node)} has crashed and misses the message from ${nodes.name(peer ?? 0)}.`,
    ),
  /** @param {Facts} facts @param {NodeNames} nodes @param {string} said */
  event: (facts, nodes, said) => capital(EVENTS[facts.kind]?.(facts, nodes, said) ?? ''),
  saysNow: (/** @type {string} */ value) => `it says ${value} now`,
  title: 'Change this run',
  happened: 'Your change',
  intro: 'The change begins at the moment shown. Earlier events do not change.',
  full: 'There are too many changes for one run. Undo some of them first.',
  over: 'Nothing happens after this moment. Go back in time to change something.',
  turn: {
    traitor: 'Make it a traitor now',
    loyal: 'Make it loyal now',
    traitorStart: 'Make it a traitor',
    loyalStart: 'Make it loyal',
  },
  faulty: {
    traitor: 'Make it faulty now',
    loyal: 'Make it honest now',
    traitorStart: 'Make it faulty',
    loyalStart: 'Make it honest',
  },
  crash: 'Let it crash now',
  crashed: 'It has crashed.',
  restart: 'Restart it now',
  partition: 'Separate it from all others',
  heal: 'Restore all connections',
  fire: 'Fire its next timer',
  command: 'Request of a client',
  request: 'Send',
  duplicate: 'Duplicate it',
  cutTo: 'End its connection to',
  cut: 'End',
  drop: 'Lose this message',
  delayBy: 'Delay it by',
  ticks: 'ticks',
  delay: 'Delay',
  sayInstead: 'Let it say',
  silence: 'nothing',
  noProposal: 'no proposal',
  order: (/** @type {number} */ value) => ['retreat', 'attack'][value] ?? '—',
  notUnderWay: 'It is not on its way at this moment.',
  toSending: 'Go to the moment when it was sent',
  noValue: 'This message has no value that you could change.',
  /** What was done to a message, in the words of its card. @type {Record<string, string>} */
  applied: {
    drop: 'You let this message be lost.',
    duplicate: 'This is a copy. Its sender sent the message only once.',
    inject: 'This message was injected. The algorithm did not send it.',
    delay: 'You delayed this message.',
    alter: 'You changed this message. Its sender did not lie.',
  },
  underWay: 'Messages on their way',
  underWayTo: (/** @type {string} */ who) => `to ${who}`,
  underWayFrom: (/** @type {string} */ who) => `from ${who}`,
  more: (/** @type {number} */ count) => `and ${number(count)} more`,

  hand: 'Choose what it says',
  handIntro: 'You can choose every message that it has not sent yet.',
  handNone: 'It sends no message after this moment.',
  handRest: (/** @type {number} */ count) =>
    `${plural(count, 'later message')} not shown. Go forward in time to see them.`,
  strategy: 'automatic',
  /** @param {string} value */
  strategySays: (value) => `automatic: ${value}`,
  toAll: 'To all',
  theOrder: 'The order',
  aboutOrder: 'What the commander said',
  saidBy: (/** @type {string} */ who) => `What ${who} said`,
  /** @param {string[]} who first who said it, the commander last */
  aboutReport: ([first, ...others]) =>
    others.length === 1
      ? `What ${first} heard from ` + `${others[0]}`
      : `What ${first} heard (${others.reverse().join(' › ')})`,
  /** @param {number} round @param {number | null} phase */
  voteOf: (round, phase) => `Round ${round}${phase === null ? '' : `, phase ${phase}`}`,

  branches: 'Versions of this run',
  undo: 'Undo',
  redo: 'Redo',
  trunk: 'Without changes',
  hidden: 'A hidden change',
  compare: (/** @type {string} */ name) => `Compare with “${name}”`,
  /** @param {string} what @param {number} t */
  at: (what, t) => (t === 0 ? `${what}, from the start` : `${what}, tick ${number(t)}`),
  done: 'Changes in this run',
  takeBack: 'Undo',
});
