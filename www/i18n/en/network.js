// Every sentence about gossip and blockchains in English. {a:A} stands for a version in its colour;
// t is a forged one.

import { networkEvents } from './network-events.js';
import { networkVerdicts } from './network-verdicts.js';
import { capital, number, perCent, plural } from './format.js';

/** @typedef {{ letter: string, count: number }} Count how many hold a version */

/** @param {number} t a tick, a microsecond @returns {string} in milliseconds */
export const ms = (t) => {
  const whole = t / 1000;
  const text = whole >= 100 || Number.isInteger(whole) ? Math.round(whole) : whole.toFixed(1);
  return `${number(text)} ms`;
};
/** @param {number} bytes */
const size = (bytes) =>
  bytes < 10_000
    ? `${number(Math.round(bytes))} B`
    : bytes < 10_000_000
      ? `${number(Math.round(bytes / 1000))} kB`
      : `${number(Math.round(bytes / 1_000_000))} MB`;
/** @param {number} part @param {number} whole */
const percent = (part, whole) => (whole === 0 ? '–' : perCent(part / whole));
/** @param {string | null} letter @returns {string} the version as a coloured letter */
export const version = (letter) =>
  letter === null ? 'nothing' : `{${letter}:${letter === 'u' ? '?' : letter.toUpperCase()}}`;
/** @param {Count[]} counts */
const several = (counts) =>
  counts
    .filter(({ count }) => count > 0)
    .map(({ letter, count }) => `${version(letter)} ${number(count)}`)
    .join(' · ');

/** @param {number} peers @param {number} bad */
const crowd = (peers, bad) =>
  `${plural(peers, 'peer')}, ${
    bad === 0 ? 'none of them faulty' : `${number(bad)} of them faulty`
  }`;

/** How the peers decide after gossip. @type {Record<string, string>} */
const THEN = {
  program: 'your own algorithm',
  majority: 'a majority of all peers',
  neighbours: 'a majority of neighbours',
  benor: 'Ben-Or’s algorithm',
  om: 'oral messages',
  lottery: 'a blockchain',
};

/** @type {Record<string, string>} */
const TYPE_NAMES = {
  vote: 'votes',
  hello: 'hello',
  ping: 'ping',
  pong: 'pong',
  bye: 'goodbye',
  item: 'payments',
  known: 'lists of payments',
  news: 'lists of new ones',
  request: 'requests',
  response: 'answers',
  block: 'blocks',
  block_request: 'requests for blocks',
};
/** @type {Record<string, string>} */
const TYPES = {
  vote: 'A vote',
  hello: 'A hello: it opens a connection',
  ping: 'A ping: are you online?',
  pong: 'A pong: the answer to a ping',
  bye: 'A goodbye: it ends a connection',
  item: 'A payment',
  known: 'A list of the payments that the sender has',
  news: 'A list of payments that the receiver does not have',
  request: 'A request for payments',
  response: 'An answer with payments',
  block: 'A block',
  block_request: 'A request for a block',
};

export const network = Object.freeze({
  ms,
  size,
  percent,
  version,
  several,
  capital,
  ...networkEvents,
  ...networkVerdicts,
  peer: (/** @type {string | number} */ name) => `peer ${name}`,
  client: (/** @type {string | number} */ name) => `client ${name}`,

  // In the animation.
  layouts: 'Arrange the peers',
  layout: { place: 'Places', force: 'Connections', hops: 'Hops', race: 'Arrival' },
  layoutHelp: {
    place: 'By place: how far are the peers from each other?',
    force: 'By connection: which peers are connected?',
    hops: 'By hops: how many hops is each peer from the client?',
    race: 'By arrival: which peer received the payment first?',
  },
  follow: 'Show',
  everyItem: 'all payments',
  itemBefore: 'Previous payment',
  itemAfter: 'Next payment',
  messageTypes: TYPE_NAMES,

  // The sentence that says what happens, the timeline and the line of figures.
  /** @param {string} what @param {number} t @param {number} offline */
  kicker: (what, t, offline) =>
    `${what} · ${ms(t)}${offline > 0 ? ` · ${number(offline)} offline` : ''}`,
  gossip: 'Gossip',
  lottery: 'Blockchain',
  then: (/** @type {string} */ name) => capital((THEN[name] ?? name).replace(/^a /, '')),
  thenLow: (/** @type {string} */ name) => THEN[name] ?? name,
  start: 'Start of the run',
  /** @param {number} peers @param {number} bad @param {number} clients @param {boolean} conflict */
  gossipIntroduction: (peers, bad, clients, conflict) =>
    `${crowd(peers, bad)}. ${
      clients === 0
        ? ''
        : `${plural(clients, 'client')} ${clients === 1 ? 'makes' : 'make'} payments${
            conflict ? ' in two versions, {a:A} and {b:B}' : ''
          }. `
    }Watch which version each peer gets.`,
  lotteryIntroduction: (/** @type {number} */ peers, /** @type {number} */ bad) =>
    `${crowd(peers, bad)}. Chance decides which peer mines the next block. Watch whether all peers ` +
    'get the same chain.',
  /** @param {string} item @param {number} got @param {number} peers @param {Count[]} counts */
  tellWave: (item, got, peers, counts) =>
    got === 0
      ? `Payment ${item} has reached no peer yet.`
      : `Payment ${item} has reached ${number(got)} of ${plural(peers, 'peer')}: ` +
        `${several(counts)}.`,
  /** @param {Count[]} counts */
  tellSettled: (counts) =>
    counts.length === 0 ? '' : ` The honest peers have decided: ${several(counts)}.`,
  tellBefore: (/** @type {string} */ item) => `The client has not made payment ${item} yet.`,
  tellQuiet: (/** @type {number} */ links) =>
    links > 0
      ? 'The peers connect to each other. There are no payments yet.'
      : 'There are no payments yet.',
  /** @param {number} same @param {number} peers @param {number} height */
  tellHeads: (same, peers, height) =>
    same === peers
      ? `All ${number(peers)} honest peers have the same chain of ${plural(height, 'block')}.`
      : `${number(same)} of ${number(peers)} honest peers have the same chain of ${plural(
          height,
          'block',
        )}. The others have another one.`,
  /** While the faulty peers are hidden. @param {number} same @param {number} peers
   * @param {number} height */
  tellHeadsHidden: (same, peers, height) =>
    `${number(same)} of ${number(peers)} peers have the same chain of ${plural(height, 'block')}.`,
  /** @param {number} cells @param {number} all @param {number} unanimous @param {number} items */
  endGossip: (cells, all, unanimous, items) =>
    items === 0
      ? 'There were no payments.'
      : `The honest peers received ${percent(cells, all)} of the payments. They agreed on ${number(
          unanimous,
        )} of ${plural(items, 'payment')}.`,
  /** @param {string} then @param {number} agreed @param {number} items */
  endThen: (then, agreed, items) =>
    ` Then they used ${THEN[then] ?? then}. Now they agree ` +
    `on ${number(agreed)} of ${plural(items, 'payment')}.`,
  /** @param {number} same @param {number} peers @param {number} height */
  endLottery: (same, peers, height) =>
    `${
      same === peers ? `All ${number(peers)}` : `${number(same)} of ${number(peers)}`
    } honest peers have the same chain of ${plural(height, 'block')}.`,
  /** @param {number} final @param {number} items @param {number} reversed */
  endFinal: (final, items, reversed) =>
    items === 0
      ? ''
      : ` ${number(final)} of ${plural(items, 'payment')} ${
          final === 1 ? 'is' : 'are'
        } final for all of them.${
          reversed === 0
            ? ''
            : ` ${plural(reversed, 'final payment')} ${reversed === 1 ? 'was' : 'were'} reversed.`
        }`,
  /** @param {number} payments */
  endTwice: (payments) =>
    payments === 0
      ? ''
      : ` But the chain contains both versions of ${plural(payments, 'payment')}.`,
  /** @param {number} lost */
  endShop: (lost) =>
    lost === 0
      ? ''
      : ' The merchant delivered the goods, but the chain contains the other version of the payment. ' +
        `The merchant loses goods for ${number(lost)}.`,
  mark: {
    'first-item': 'first payment',
    'first-tampered': 'first forged payment',
    'first-crash': 'first peer offline',
    part: 'network split',
    join: 'network connected',
    phase: 'decision',
    'first-block': 'first block',
    'first-reorganise': 'first reorganisation',
    'first-confirm': 'first final payment',
    ship: 'goods delivered',
    'first-reverse': 'first reversal',
  },
  tick: (/** @type {number} */ t, /** @type {number} */ ticks) => `${ms(t)} of ${ms(ticks)}`,
  at: ms,
  computing: 'The run is being computed…',

  // The card of the run.
  hintSelect: 'Select a peer or a message to see its details.',
  messagesSent: 'Messages sent',
  typeHead: 'Type',
  messagesHead: 'Messages',
  bytesHead: 'Bytes',
  secondHead: 'Last second',
  allTypes: 'All',
  countsNow: 'Counts up to the moment shown.',
  itemsMade: 'Payments made',
  online: 'Online',
  offlineNow: 'Offline',
  blocksMined: 'Blocks mined',
  tip: 'Length of the chain',
  coverage: 'Payments received',
  hideTraitors: 'Hide the faulty peers',
  onlineOf: (/** @type {number} */ online, /** @type {number} */ all) =>
    `${number(online)} of ${number(all)}`,
  peersHead: 'Peers',
  holdsHead: 'Payments',
  height: 'Chain',
  more: (/** @type {number} */ count) =>
    `and ${plural(count, 'more peer')}. Select one in the animation.`,

  // The card of a peer.
  role: { loyal: 'Peer', faulty: 'Faulty peer', client: 'Client', shop: 'Peer, merchant' },
  place: 'Place',
  state: 'State',
  stateOnline: 'online',
  stateOffline: (/** @type {number} */ from, /** @type {number} */ to) =>
    `offline since ${ms(from)}${Number.isFinite(to) ? `, online again at ${ms(to)}` : ''}`,
  crashes: 'Was offline',
  crashesOf: (/** @type {number} */ times, /** @type {number} */ ticks) =>
    times === 0 ? 'never' : `${plural(times, 'time')}, ${ms(ticks)} in all`,
  listens: 'Connected to',
  listensNobody: 'nobody',
  waiting: 'Unread messages',
  waitingNone: 'none',
  holds: 'Payments',
  holdsOf: (/** @type {number} */ count, /** @type {number} */ made) =>
    `${number(count)} of ${number(made)}`,
  holdsItem: (/** @type {string} */ item) => `Version of ${item}`,
  got: 'Received',
  gotFrom: (/** @type {string} */ who, /** @type {number} */ t, /** @type {number} */ hop) =>
    `from ${who} at ${ms(t)}, after ${plural(hop, 'hop')}`,
  madeIt: 'made it itself',
  decided: 'Decided',
  head: 'Chain',
  headOf: (/** @type {number} */ height, /** @type {boolean} */ behind) =>
    `${plural(height, 'block')}${behind ? ', not the chain of most peers' : ''}`,
  faultyNote: 'This peer is faulty. It may forge messages or send nothing.',
  partNote: (/** @type {number} */ from, /** @type {number} */ to) =>
    `From ${ms(from)} to ${ms(to)} it is in the separate part of the network.`,

  // The card of a payment.
  itemOf: (/** @type {string} */ name) => `Payment ${name}`,
  madeAt: 'Made at',
  madeBy: 'Made by',
  recorded: 'Client’s version',
  versionPays: (/** @type {number} */ diff, /** @type {number} */ left) =>
    `pays ${number(diff)}, ${
      left < 0 ? `overdraft of ${number(-left)}` : `new balance ${number(left)}`
    }`,
  heldBy: 'Received by',
  heldByOf: (/** @type {number} */ got, /** @type {number} */ all) =>
    `${number(got)} of ${plural(all, 'peer')}`,
  who: 'Who received it when',
  gotAt: (/** @type {string} */ who, /** @type {number} */ t, /** @type {number} */ hop) =>
    `${who} · after ${ms(t)} · ${plural(hop, 'hop')}`,

  // The card of a message.
  messageType: (/** @type {string} */ type) => TYPES[type] ?? type,
  about: 'Payment',
  carries: 'Contains',
  lists: 'Lists',
  bytes: 'Size',
  hop: 'Hop',
  hopOf: (/** @type {number} */ hop) => number(hop),
  block: (/** @type {string} */ miner, /** @type {number} */ height) =>
    `block ${number(height)} of ${miner}`,
  timesHeading: 'Its times',
  sentAt: 'Sent',
  arrivedAt: 'Arrived',
  takenUp: 'Read',
  onItsWay: (/** @type {number} */ ticks) => `${ms(ticks)} on its way`,
  waited: (/** @type {number} */ ticks) => `${ms(ticks)} until it was read`,
  /** @type {Record<string, (to: string) => string>} */
  outcome: {
    delivered: (to) => `${capital(to)} has read it.`,
    lost: () => 'It was lost on the way.',
    withheld: () => 'It was never sent: the faulty peer is silent.',
    cut: () => 'The run ended before it arrived.',
    refused: (to) => `${capital(to)} is not connected to the sender and ignored it.`,
    missed: (to) => `${capital(to)} was offline and missed it.`,
    rejected: (to) => `${capital(to)} rejected it, because it is not valid.`,
    pending: () => 'It was still on its way when the run ended.',
  },
  outcomeOpen: (/** @type {string} */ to) => `It is on its way to ${to}.`,
  outcomeWaits: (/** @type {string} */ to) => `It has arrived. ${capital(to)} has not read it yet.`,
  tampered: 'Forged',
  tamperedText: 'A peer has changed what the client sent.',
});
