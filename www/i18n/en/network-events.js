// What happens in a network in which payments are passed on, one sentence for every kind of row.

import { capital, number, plural } from './format.js';

/** @import { NetFacts } from '../../explain/network-facts.js' */

/** @typedef {{ name: (node: number) => string }} Who */

/** @param {number} t @returns {string} */
const ms = (t) => `${number(t >= 100_000 ? Math.round(t / 1000) : (t / 1000).toFixed(1))} ms`;
/** @param {NetFacts} facts @returns {string} such as version A */
const version = ({ letter }) =>
  letter === null || letter === 'u'
    ? 'no version'
    : letter === 't'
      ? 'a {t:forged} version'
      : `version {${letter}:${letter.toUpperCase()}}`;
/** @param {NetFacts} facts */
const payment = ({ item }) => (item === null ? 'a payment' : `payment ${item}`);
/** @param {NetFacts} facts */
const versionOf = (facts) => `${version(facts)} of ${payment(facts)}`;
/** A message to which a program gave a kind. @param {NetFacts} facts */
const named = (facts) =>
  `“${facts.messageKind}” about ${(facts.letter === 'u' ? payment : versionOf)(
    facts,
  )}${facts.fields ? ` (${facts.fields})` : ''}`;
/** @param {number} count */
const payments = (count) => plural(count, 'payment');
/** @param {NetFacts} facts @param {Who} who */
const block = ({ node, miner, height }, who) =>
  height === null || miner === null
    ? 'a block'
    : `block ${number(height)}${miner === node ? '' : ` of ${who.name(miner)}`}`;
/** @param {NetFacts} facts @param {Who} who */
const other = ({ peer }, who) => (peer === null ? 'nobody' : who.name(peer));

/** A sentence only mentions a wait that is at least this long, in ticks. */
const WAITED = 100;

/** What a message is, as a part of a sentence.
 * @type {Record<string, (facts: NetFacts, who: Who) => string>} */
const MESSAGES = {
  vote: (facts) => (facts.messageKind ? named(facts) : `the vote for ${versionOf(facts)}`),
  hello: () => 'a hello',
  ping: () => 'a ping',
  pong: () => 'a pong',
  bye: () => 'a goodbye',
  item: versionOf,
  known: ({ count }) => `a list of ${payments(count)}`,
  news: ({ count }) => `a list of ${plural(count, 'new payment')}`,
  request: ({ count }) => `a request for ${payments(count)}`,
  response: ({ count }) => `an answer with ${payments(count)}`,
  block,
  block_request: (facts, who) => `a request for ${block(facts, who)}`,
};
/** @param {NetFacts} facts @param {Who} who */
const message = (facts, who) => (MESSAGES[facts.type] ?? (() => 'a message'))(facts, who);

/** @type {Record<string, (facts: NetFacts, to: string, who: Who) => string>} */
const SENDS = {
  vote: (facts, to) =>
    facts.messageKind
      ? `sends ${named(facts)} to ${to}`
      : `votes for ${versionOf(facts)} and tells ${to}`,
  hello: (_, to) => `sends a hello to ${to}`,
  ping: (_, to) => `sends a ping to ${to}`,
  pong: (_, to) => `answers the ping of ${to}`,
  bye: (_, to) => `says goodbye to ${to}`,
  item: (facts, to) => `passes ${versionOf(facts)} on to ${to}`,
  known: ({ count }, to) =>
    count === 0
      ? `tells ${to} that it has no payments`
      : `sends ${to} a list of the ${payments(count)} that it has`,
  news: ({ count }, to) => `tells ${to} about ${plural(count, 'new payment')}`,
  request: ({ count }, to) => `asks ${to} for ${payments(count)}`,
  response: ({ count }, to) => `answers ${to} with ${payments(count)}`,
  block: (facts, to, who) => `passes ${block(facts, who)} on to ${to}`,
  block_request: (facts, to, who) => `asks ${to} for ${block(facts, who)}`,
};

/** @param {NetFacts} facts */
const lieNote = ({ lie, type }) =>
  !lie ? '' : type === 'vote' ? ' This is a lie.' : ' This message is forged.';

/** @param {NetFacts} facts @param {Who} who */
function produced(facts, who) {
  const { diffs, versions } = facts;
  const pays = (/** @type {number} */ i) =>
    `version {${'ab'[i]}:${'AB'[i]}} pays ${number(diffs[i])}`;
  return versions > 1
    ? `${who.name(facts.node)} cheats: it sends ${payment(facts)} in two versions. ${capital(
        pays(0),
      )}, ${pays(1)}.`
    : `${who.name(facts.node)} makes ${payment(facts)}${
        diffs[0] > 0 ? ` and pays ${number(diffs[0])}` : ''
      }.`;
}

/** @type {Record<string, (facts: NetFacts, who: Who) => string>} */
const EVENTS = {
  send: (facts, who) =>
    `${who.name(facts.node)} ${(SENDS[facts.type] ?? SENDS.hello)(
      facts,
      other(facts, who),
      who,
    )}.${lieNote(facts)}`,
  depart: (facts, who) => `${message(facts, who)} is on its way to ${other(facts, who)}.`,
  arrive: (facts, who) =>
    `${message(facts, who)} from ${other(facts, who)} arrives at ${who.name(facts.node)}.`,
  handle: (facts, who) =>
    `${who.name(facts.node)} reads ${message(facts, who)} from ${other(
      facts,
      who,
    )}${facts.waited >= WAITED ? `, ${ms(facts.waited)} after it arrived` : ''}.`,
  lose: (facts, who) =>
    `${message(facts, who)} from ${who.name(facts.node)} to ${other(facts, who)} is lost.`,
  refuse: (facts, who) =>
    `${who.name(facts.node)} is not connected to ${other(
      facts,
      who,
    )} and ignores ${message(facts, who)}.`,
  miss: (facts, who) =>
    `${who.name(facts.node)} is offline and misses ${message(
      facts,
      who,
    )} from ${other(facts, who)}.`,
  reject: (facts, who) =>
    `${who.name(facts.node)} rejects ${message(facts, who)} from ${other(
      facts,
      who,
    )}, because it is not valid.`,
  withhold: (facts, who) =>
    `${who.name(facts.node)} should send ${other(facts, who)} ${message(
      { ...facts, letter: facts.heldLetter },
      who,
    )}, but sends nothing.`,
  cut: (facts, who) =>
    `The run ends before ${message(facts, who)} from ${who.name(
      facts.node,
    )} arrives at ${other(facts, who)}.`,
  silence: (facts, who) =>
    `${who.name(facts.node)} notices that no message came from ${other(facts, who)}.`,
  crash: ({ node }, who) => `${who.name(node)} goes offline.`,
  return: ({ node }, who) => `${who.name(node)} is online again.`,
  link: (facts, who) => `${who.name(facts.node)} connects to ${other(facts, who)}.`,
  unlink: (facts, who) => `${who.name(facts.node)} ends its connection to ${other(facts, who)}.`,
  produce: produced,
  skip: ({ node }, who) => `${who.name(node)} does not pay, because it has too little money.`,
  store: (facts, who) =>
    `${who.name(facts.node)} keeps ${versionOf(facts)}${
      facts.peer === null || facts.peer === facts.node ? '' : ` from ${other(facts, who)}`
    }.`,
  mine: (facts, who) =>
    `${who.name(facts.node)} mines block ${number(facts.height ?? facts.round)}.`,
  head: (facts, who) => `The chain of ${who.name(facts.node)} now ends with ${block(facts, who)}.`,
  reorganise: ({ node, round }, who) =>
    `${who.name(node)} changes to a longer chain. ${plural(
      round,
      'block',
    )} of its old chain no longer ${round === 1 ? 'counts' : 'count'}.`,
  confirm: (facts, who) =>
    `For ${who.name(facts.node)} ${versionOf(facts)} is final after ${plural(
      facts.round,
      'confirmation',
    )}.`,
  reverse: (facts, who) =>
    `For ${who.name(facts.node)} ${versionOf(facts)} was final, but now it is reversed.`,
  ship: (facts, who) =>
    `The merchant (${who.name(facts.node)}) delivers the goods for ${versionOf(facts)}.`,
  phase: ({ then }) => `Gossip is over and all peers are online. Now they decide with ${then}.`,
  part: () => 'The network is split. No message can pass from one part to the other.',
  join: () => 'The two parts of the network are connected again.',
  decide: (facts, who) =>
    facts.item === null
      ? `${who.name(facts.node)} has decided about all payments.`
      : `${who.name(facts.node)} decides ${versionOf(facts)}.`,
  hold: (facts, who) => `${who.name(facts.node)} changes to ${versionOf(facts)}.`,
  toss: (facts, who) =>
    `${who.name(facts.node)} tosses a coin about ${payment(facts)}. The result ` +
    `is ${version(facts)}.`,
  unanimous: (facts) => `All honest peers have ${versionOf(facts)}.`,
};

export const networkEvents = Object.freeze({
  /** @param {NetFacts} facts @param {Who} who */
  event: (facts, who) => capital(EVENTS[facts.kind]?.(facts, who) ?? facts.kind),
});
