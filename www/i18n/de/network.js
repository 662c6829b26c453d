// Every sentence about gossip and blockchains in German. {a:A} stands for a version in its colour;
// t is a forged one.

import { networkEvents } from './network-events.js';
import { networkVerdicts } from './network-verdicts.js';
import { byCount, capital, number, perCent, plural } from './format.js';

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
  letter === null ? 'nichts' : `{${letter}:${letter === 'u' ? '?' : letter.toUpperCase()}}`;
/** @param {Count[]} counts */
const several = (counts) =>
  counts
    .filter(({ count }) => count > 0)
    .map(({ letter, count }) => `${version(letter)} ${number(count)}`)
    .join(' · ');

/** @param {number} count */
const peers = (count) => plural(count, 'Peer', 'Peers');
/** @param {number} count */
const blocks = (count) => plural(count, 'Block', 'Blöcken');
/** @param {number} count @param {number} bad */
const crowd = (count, bad) =>
  `${peers(count)}, ${
    bad === 0 ? 'keiner davon ist fehlerhaft' : `davon ${number(bad)} fehlerhaft`
  }`;

/** How the peers decide after gossip. @type {Record<string, string>} */
const THEN = {
  program: 'eigener Algorithmus',
  majority: 'Mehrheit aller Peers',
  neighbours: 'Mehrheit der Nachbarn',
  benor: 'Ben-Or-Algorithmus',
  om: 'mündliche Nachrichten',
  lottery: 'Blockchain',
};

/** @type {Record<string, string>} */
const TYPE_NAMES = {
  vote: 'Stimmen',
  hello: 'Hello',
  ping: 'Ping',
  pong: 'Pong',
  bye: 'Abschied',
  item: 'Zahlungen',
  known: 'Listen von Zahlungen',
  news: 'Listen von neuen',
  request: 'Anfragen',
  response: 'Antworten',
  block: 'Blöcke',
  block_request: 'Anfragen nach Blöcken',
};
/** @type {Record<string, string>} */
const TYPES = {
  vote: 'Eine Stimme',
  hello: 'Ein Hello: öffnet eine Verbindung',
  ping: 'Ein Ping: Bist du online?',
  pong: 'Ein Pong: die Antwort auf einen Ping',
  bye: 'Ein Abschied: beendet eine Verbindung',
  item: 'Eine Zahlung',
  known: 'Eine Liste der Zahlungen, die der Absender hat',
  news: 'Eine Liste von Zahlungen, die der Empfänger nicht hat',
  request: 'Eine Anfrage nach Zahlungen',
  response: 'Eine Antwort mit Zahlungen',
  block: 'Ein Block',
  block_request: 'Eine Anfrage nach einem Block',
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
  peer: (/** @type {string | number} */ name) => `Peer ${name}`,
  client: (/** @type {string | number} */ name) => `Client ${name}`,

  // In the animation.
  layouts: 'Die Peers anordnen',
  layout: { place: 'Orte', force: 'Verbindungen', hops: 'Hops', race: 'Ankunft' },
  layoutHelp: {
    place: 'Nach Orten: Wie weit sind die Peers voneinander entfernt?',
    force: 'Nach Verbindungen: Welche Peers sind verbunden?',
    hops: 'Nach Hops: Wie viele Hops ist jeder Peer vom Client entfernt?',
    race: 'Nach Ankunft: Welcher Peer hat die Zahlung zuerst bekommen?',
  },
  follow: 'Zeigen',
  everyItem: 'alle Zahlungen',
  itemBefore: 'Vorige Zahlung',
  itemAfter: 'Nächste Zahlung',
  messageTypes: TYPE_NAMES,

  // The sentence that says what happens, the timeline and the line of figures.
  /** @param {string} what @param {number} t @param {number} offline */
  kicker: (what, t, offline) =>
    `${what} · ${ms(t)}${offline > 0 ? ` · ${number(offline)} offline` : ''}`,
  gossip: 'Gossip',
  lottery: 'Blockchain',
  then: (/** @type {string} */ name) => capital(THEN[name] ?? name),
  thenLow: (/** @type {string} */ name) => THEN[name] ?? name,
  start: 'Anfang des Laufs',
  /** @param {number} count @param {number} bad @param {number} clients
   * @param {boolean} conflict */
  gossipIntroduction: (count, bad, clients, conflict) =>
    `${crowd(count, bad)}. ${
      clients === 0
        ? ''
        : `${plural(clients, 'Client macht', 'Clients machen')} Zahlungen${
            conflict ? ' in zwei Versionen, {a:A} und {b:B}' : ''
          }. `
    }Welche Version bekommt jeder Peer?`,
  lotteryIntroduction: (/** @type {number} */ count, /** @type {number} */ bad) =>
    `${crowd(count, bad)}. Der Zufall entscheidet, welcher Peer den nächsten Block schürft. ` +
    'Bekommen alle Peers dieselbe Kette?',
  /** @param {string} item @param {number} got @param {number} all @param {Count[]} counts */
  tellWave: (item, got, all, counts) =>
    got === 0
      ? `Zahlung ${item} hat noch keinen Peer erreicht.`
      : `Zahlung ${item} hat ${number(got)} von ${peers(all)} erreicht: ${several(counts)}.`,
  /** @param {Count[]} counts */
  tellSettled: (counts) =>
    counts.length === 0 ? '' : ` Die ehrlichen Peers haben sich entschieden: ${several(counts)}.`,
  tellBefore: (/** @type {string} */ item) => `Der Client hat Zahlung ${item} noch nicht gemacht.`,
  tellQuiet: (/** @type {number} */ links) =>
    links > 0
      ? 'Die Peers verbinden sich miteinander. Es gibt noch keine Zahlungen.'
      : 'Es gibt noch keine Zahlungen.',
  /** @param {number} same @param {number} all @param {number} height */
  tellHeads: (same, all, height) =>
    same === all
      ? `Alle ${number(all)} ehrlichen Peers haben dieselbe Kette mit ${blocks(height)}.`
      : `${number(same)} von ${number(all)} ehrlichen Peers haben dieselbe Kette mit ${blocks(
          height,
        )}. Die anderen haben eine andere.`,
  /** While the faulty peers are hidden. @param {number} same @param {number} all
   * @param {number} height */
  tellHeadsHidden: (same, all, height) =>
    `${number(same)} von ${number(all)} Peers haben dieselbe Kette mit ${blocks(height)}.`,
  /** @param {number} cells @param {number} all @param {number} unanimous @param {number} count */
  endGossip: (cells, all, unanimous, count) =>
    count === 0
      ? 'Es gab keine Zahlungen.'
      : `Die ehrlichen Peers haben ${percent(cells, all)} der Zahlungen bekommen. Sie waren sich ` +
        `bei ${number(unanimous)} von ${plural(count, 'Zahlung', 'Zahlungen')} einig.`,
  /** @param {string} then @param {number} agreed @param {number} count */
  endThen: (then, agreed, count) =>
    ` Dann haben sie abgestimmt (${THEN[then] ?? then}). Jetzt ` +
    `sind sie sich bei ${number(agreed)} von ${plural(count, 'Zahlung', 'Zahlungen')} einig.`,
  /** @param {number} same @param {number} all @param {number} height */
  endLottery: (same, all, height) =>
    `${
      same === all ? `Alle ${number(all)}` : `${number(same)} von ${number(all)}`
    } ehrlichen Peers haben dieselbe Kette mit ${blocks(height)}.`,
  /** @param {number} final @param {number} count @param {number} reversed */
  endFinal: (final, count, reversed) =>
    count === 0
      ? ''
      : ` ${number(final)} von ${plural(count, 'Zahlung', 'Zahlungen')} ${byCount(
          final,
          'ist',
          'sind',
        )} für alle endgültig.${
          reversed === 0
            ? ''
            : ` ${plural(reversed, 'endgültige Zahlung wurde', 'endgültige Zahlungen wurden')} ` +
              'rückgängig gemacht.'
        }`,
  /** @param {number} payments */
  endTwice: (payments) =>
    payments === 0
      ? ''
      : ` Aber die Kette enthält beide Versionen von ${plural(payments, 'Zahlung', 'Zahlungen')}.`,
  /** @param {number} lost */
  endShop: (lost) =>
    lost === 0
      ? ''
      : ' Der Händler hat die Ware geliefert, aber die Kette enthält die andere Version der Zahlung. ' +
        `Der Händler verliert Ware für ${number(lost)}.`,
  mark: {
    'first-item': 'erste Zahlung',
    'first-tampered': 'erste gefälschte Zahlung',
    'first-crash': 'erster Peer offline',
    part: 'Netz geteilt',
    join: 'Netz verbunden',
    phase: 'Entscheidung',
    'first-block': 'erster Block',
    'first-reorganise': 'erste Reorganisation',
    'first-confirm': 'erste endgültige Zahlung',
    ship: 'Ware geliefert',
    'first-reverse': 'erste Zahlung rückgängig',
  },
  tick: (/** @type {number} */ t, /** @type {number} */ ticks) => `${ms(t)} von ${ms(ticks)}`,
  at: ms,
  computing: 'Der Lauf wird berechnet…',

  // The card of the run.
  hintSelect: 'Wähle einen Peer oder eine Nachricht aus, um Details zu sehen.',
  messagesSent: 'Gesendete Nachrichten',
  typeHead: 'Art',
  messagesHead: 'Anzahl',
  bytesHead: 'Bytes',
  secondHead: 'Letzte Sekunde',
  allTypes: 'Alle',
  countsNow: 'Gezählt bis zum gezeigten Zeitpunkt.',
  itemsMade: 'Gemachte Zahlungen',
  online: 'Online',
  offlineNow: 'Offline',
  blocksMined: 'Geschürfte Blöcke',
  tip: 'Länge der Kette',
  coverage: 'Bekommene Zahlungen',
  hideTraitors: 'Fehlerhafte Peers verbergen',
  onlineOf: (/** @type {number} */ online, /** @type {number} */ all) =>
    `${number(online)} von ${number(all)}`,
  peersHead: 'Peers',
  holdsHead: 'Zahlungen',
  height: 'Kette',
  more: (/** @type {number} */ count) =>
    `und ${plural(count, 'weiterer Peer', 'weitere Peers')}. Wähle einen in der Animation aus.`,

  // The card of a peer.
  role: { loyal: 'Peer', faulty: 'Fehlerhafter Peer', client: 'Client', shop: 'Peer, Händler' },
  place: 'Ort',
  state: 'Zustand',
  stateOnline: 'online',
  stateOffline: (/** @type {number} */ from, /** @type {number} */ to) =>
    `offline seit ${ms(from)}${Number.isFinite(to) ? `, wieder online bei ${ms(to)}` : ''}`,
  crashes: 'War offline',
  crashesOf: (/** @type {number} */ times, /** @type {number} */ ticks) =>
    times === 0 ? 'nie' : `${number(times)}-mal, insgesamt ${ms(ticks)}`,
  listens: 'Verbunden mit',
  listensNobody: 'niemandem',
  waiting: 'Ungelesene Nachrichten',
  waitingNone: 'keine',
  holds: 'Zahlungen',
  holdsOf: (/** @type {number} */ count, /** @type {number} */ made) =>
    `${number(count)} von ${number(made)}`,
  holdsItem: (/** @type {string} */ item) => `Version von ${item}`,
  got: 'Bekommen',
  gotFrom: (/** @type {string} */ who, /** @type {number} */ t, /** @type {number} */ hop) =>
    `von ${who} bei ${ms(t)}, nach ${plural(hop, 'Hop', 'Hops')}`,
  madeIt: 'selbst gemacht',
  decided: 'Entschieden',
  head: 'Kette',
  headOf: (/** @type {number} */ height, /** @type {boolean} */ behind) =>
    `${plural(height, 'Block', 'Blöcke')}${behind ? ', nicht die Kette der meisten Peers' : ''}`,
  faultyNote: 'Dieser Peer ist fehlerhaft. Er kann Nachrichten fälschen oder nichts senden.',
  partNote: (/** @type {number} */ from, /** @type {number} */ to) =>
    `Von ${ms(from)} bis ${ms(to)} ist er im getrennten Teil des Netzes.`,

  // The card of a payment.
  itemOf: (/** @type {string} */ name) => `Zahlung ${name}`,
  madeAt: 'Gemacht bei',
  madeBy: 'Gemacht von',
  recorded: 'Version des Clients',
  versionPays: (/** @type {number} */ diff, /** @type {number} */ left) =>
    `zahlt ${number(diff)}, ${
      left < 0 ? `überzieht um ${number(-left)}` : `neues Guthaben ${number(left)}`
    }`,
  heldBy: 'Bekommen von',
  heldByOf: (/** @type {number} */ got, /** @type {number} */ all) =>
    `${number(got)} von ${peers(all)}`,
  who: 'Wer sie wann bekommen hat',
  gotAt: (/** @type {string} */ who, /** @type {number} */ t, /** @type {number} */ hop) =>
    `${who} · nach ${ms(t)} · ${plural(hop, 'Hop', 'Hops')}`,

  // The card of a message.
  messageType: (/** @type {string} */ type) => TYPES[type] ?? type,
  about: 'Zahlung',
  carries: 'Enthält',
  lists: 'Listet auf',
  bytes: 'Größe',
  hop: 'Hop',
  hopOf: (/** @type {number} */ hop) => number(hop),
  block: (/** @type {string} */ miner, /** @type {number} */ height) =>
    `Block ${number(height)} von ${miner}`,
  timesHeading: 'Ihre Zeiten',
  sentAt: 'Gesendet',
  arrivedAt: 'Angekommen',
  takenUp: 'Gelesen',
  onItsWay: (/** @type {number} */ ticks) => `${ms(ticks)} unterwegs`,
  waited: (/** @type {number} */ ticks) => `${ms(ticks)} bis zum Lesen`,
  /** @type {Record<string, (to: string) => string>} */
  outcome: {
    delivered: (to) => `${capital(to)} hat sie gelesen.`,
    lost: () => 'Sie ging unterwegs verloren.',
    withheld: () => 'Sie wurde nie gesendet: Der fehlerhafte Peer schweigt.',
    cut: () => 'Der Lauf endete, bevor sie ankam.',
    refused: (to) => `${capital(to)} ist nicht mit dem Absender verbunden und hat sie ignoriert.`,
    missed: (to) => `${capital(to)} war offline und hat sie verpasst.`,
    rejected: (to) => `${capital(to)} hat sie abgelehnt, weil sie nicht gültig ist.`,
    pending: () => 'Sie war noch unterwegs, als der Lauf endete.',
  },
  outcomeOpen: (/** @type {string} */ to) => `Sie ist unterwegs zu ${to}.`,
  outcomeWaits: (/** @type {string} */ to) =>
    `Sie ist angekommen. ${capital(to)} hat sie noch nicht gelesen.`,
  tampered: 'Gefälscht',
  tamperedText: 'Ein Peer hat geändert, was der Client gesendet hat.',
});
