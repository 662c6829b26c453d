// The words in the animation of a network in English. They replace those of the generals.

import { stage } from './stage.js';
import { number, plural, signedBy } from './format.js';

/** @param {number} ms @returns {string} */
const millis = (ms) => (ms >= 10 ? number(Math.round(ms)) : String(Math.round(ms * 10) / 10));

/** @param {string} place @returns {string} some have only numbers */
const placeName = (place) => (/^\d+$/.test(place) ? `place ${place}` : place);

export const networkStage = Object.freeze({
  ...stage,
  stage: 'Animation: the arrow keys select a peer, Escape leaves it',
  values: /** @type {Record<string, string>} */ ({}),
  traitor: 'faulty',
  lie: 'a lie: not what the peer should say',
  faulty: 'faulty',
  client: 'client, does not vote',
  decidedLegend: 'decided',
  /** @param {number} id @param {string | undefined} name */
  camp: (id, name) => `Peer ${name || id}`,
  lieText: (/** @type {string} */ held, /** @type {string} */ value) =>
    `should say ${held}, says ${value}`,
  signed: signedBy,
  signatures: 'signatures',
  /** @param {number} loyal */
  tally: (loyal) => `values of the ${plural(loyal, 'honest peer')}`,
  /** @param {number} peers */
  tallyConcealed: (peers) => `values of the ${plural(peers, 'peer')}`,
  /** @param {number} nodes */
  field: (nodes) => `${number(nodes)} peers, one square each`,
  /** @param {number} edges @param {number} flight  messages in flight */
  hidden: (edges, flight) =>
    `not drawn: ${[
      ...(edges > 0 ? [plural(edges, 'connection')] : []),
      ...(flight > 0 ? [plural(flight, 'message')] : []),
    ].join(', ')}`,
  /** @param {number} count */
  ties: (count) => `${number(count)} connections: select a peer to see its own`,
  /** @param {string} value */
  holds: (value) => `holds ${value}`,
  holdsNothing: 'holds no value yet',
});

/** Where payments are passed on. */
export const gossipStage = Object.freeze({
  ...networkStage,
  client: 'client',
  /** @param {number} lost  what it delivered for and is not paid */
  robbed: (lost) => `loses ${number(lost)}`,
  tampered: 'forged',
  asks: 'connects or asks',
  block: 'block',
  undeliveredNames: 'lost, ignored or missed',
  undeliveredShort: 'lost, missed',
  offline: 'offline',
  cut: 'network split',
  final: 'final',
  behind: 'another chain than most',
  pie: 'how many payments it has',
  high: 'length of its chain',
  whole: 'all peers are connected to all',
  /** @param {number} count */
  hops: (count) => plural(count, 'hop'),
  /** @param {number} ms */
  transit: (ms) => `${millis(ms)} ms`,
  place: placeName,
  /** @param {string} place @param {number} ms  a message inside */
  region: (place, ms) => `${placeName(place)} · ${millis(ms)} ms inside`,
  /** @param {number} ms */
  after: (ms) => `${millis(ms)} ms`,
  /** @param {string} item */
  race: (item) => `time until payment ${item} reached each peer`,
  never: 'never',
  /** @param {string} item @param {number} loyal */
  tallyItem: (item, loyal) => `${item} at ${plural(loyal, 'honest peer')}`,
  /** @param {number} loyal */
  tallyAll: (loyal) => `all payments at ${plural(loyal, 'honest peer')}`,
  /** @param {number} loyal */
  tallyHeads: (loyal) => `last block of ${plural(loyal, 'chain')}`,
  none: 'none',
  /** @param {number} height @param {number} count */
  heads: (height, count) => `block ${number(height)}: ${plural(count, 'peer')}`,
  /** @param {string} item */
  coverageOf: (item) => `${item} over time`,
  coverageAll: 'all payments over time',
  headsOver: 'chains with the same last block, over time',
  headsBriefly: 'equal chains',
  /** @param {number} messages @param {string} bytes */
  meter: (messages, bytes) => `${plural(messages, 'message')}/s · ${bytes}/s`,
  flow: /** @type {Record<string, string>} */ ({
    carry: 'data',
    ask: 'requests',
    upkeep: 'connections',
  }),
});
