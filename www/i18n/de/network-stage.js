// The words in the animation of a network in German. They replace those of the generals.

import { stage } from './stage.js';
import { number, plural, signedBy } from './format.js';

/** @param {number} ms @returns {string} */
const millis = (ms) =>
  ms >= 10 ? number(Math.round(ms)) : number(String(Math.round(ms * 10) / 10));
/** @param {string} place @returns {string} some have only numbers */
const placeName = (place) => (/^\d+$/.test(place) ? `Ort ${place}` : place);
/** @param {number} count */
const connections = (count) => plural(count, 'Verbindung', 'Verbindungen');
/** @param {number} count */
const messages = (count) => plural(count, 'Nachricht', 'Nachrichten');
/** @param {number} count */
const atHonest = (count) => plural(count, 'ehrlichen Peer', 'ehrlichen Peers');

export const networkStage = Object.freeze({
  ...stage,
  stage: 'Animation: Die Pfeiltasten wählen einen Peer aus, Escape verlässt sie',
  values: /** @type {Record<string, string>} */ ({}),
  traitor: 'fehlerhaft',
  lie: 'eine Lüge: nicht das, was der Peer sagen müsste',
  faulty: 'fehlerhaft',
  client: 'Client, stimmt nicht ab',
  decidedLegend: 'entschieden',
  /** @param {number} id @param {string | undefined} name */
  camp: (id, name) => `Peer ${name || id}`,
  lieText: (/** @type {string} */ held, /** @type {string} */ value) =>
    `müsste ${held} sagen, sagt ${value}`,
  signed: signedBy,
  signatures: 'Signaturen',
  /** @param {number} loyal */
  tally: (loyal) => `Werte von ${atHonest(loyal)}`,
  /** @param {number} peers */
  tallyConcealed: (peers) => `Werte von ${plural(peers, 'Peer', 'Peers')}`,
  /** @param {number} nodes */
  field: (nodes) => `${number(nodes)} Peers, jeder ist ein Quadrat`,
  /** @param {number} edges @param {number} flight  messages in flight */
  hidden: (edges, flight) =>
    `nicht gezeichnet: ${[
      ...(edges > 0 ? [connections(edges)] : []),
      ...(flight > 0 ? [messages(flight)] : []),
    ].join(', ')}`,
  /** @param {number} count */
  ties: (count) => `${connections(count)}: Wähle einen Peer aus, um seine zu sehen`,
  /** @param {string} value */
  holds: (value) => `hält ${value}`,
  holdsNothing: 'hält noch keinen Wert',
});

/** Where payments are passed on. */
export const gossipStage = Object.freeze({
  ...networkStage,
  client: 'Client',
  /** @param {number} lost  what it delivered for and is not paid */
  robbed: (lost) => `verliert ${number(lost)}`,
  tampered: 'gefälscht',
  asks: 'verbindet sich oder fragt',
  block: 'Block',
  undeliveredNames: 'verloren, ignoriert oder verpasst',
  undeliveredShort: 'verloren, verpasst',
  offline: 'offline',
  cut: 'Netz geteilt',
  final: 'endgültig',
  behind: 'andere Kette als die meisten',
  pie: 'wie viele Zahlungen er hat',
  high: 'Länge seiner Kette',
  whole: 'alle Peers sind mit allen verbunden',
  /** @param {number} count */
  hops: (count) => plural(count, 'Hop', 'Hops'),
  /** @param {number} ms */
  transit: (ms) => `${millis(ms)} ms`,
  place: placeName,
  /** @param {string} place @param {number} ms  a message inside */
  region: (place, ms) => `${placeName(place)} · innen ${millis(ms)} ms`,
  /** @param {number} ms */
  after: (ms) => `${millis(ms)} ms`,
  /** @param {string} item */
  race: (item) => `Zeit, bis Zahlung ${item} jeden Peer erreichte`,
  never: 'nie',
  /** @param {string} item @param {number} loyal */
  tallyItem: (item, loyal) => `${item} bei ${atHonest(loyal)}`,
  /** @param {number} loyal */
  tallyAll: (loyal) => `alle Zahlungen bei ${atHonest(loyal)}`,
  /** @param {number} loyal */
  tallyHeads: (loyal) => `letzter Block von ${plural(loyal, 'Kette', 'Ketten')}`,
  none: 'keine',
  /** @param {number} height @param {number} count */
  heads: (height, count) => `Block ${number(height)}: ${plural(count, 'Peer', 'Peers')}`,
  /** @param {string} item */
  coverageOf: (item) => `${item} im Lauf der Zeit`,
  coverageAll: 'alle Zahlungen im Lauf der Zeit',
  headsOver: 'Ketten mit gleichem letzten Block',
  headsBriefly: 'gleiche Ketten',
  /** @param {number} count @param {string} bytes */
  meter: (count, bytes) => `${messages(count)}/s · ${bytes}/s`,
  flow: /** @type {Record<string, string>} */ ({
    carry: 'Daten',
    ask: 'Anfragen',
    upkeep: 'Verbindungen',
  }),
});
