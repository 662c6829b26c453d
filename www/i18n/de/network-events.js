// What happens in a network in which payments are passed on, one sentence for every kind of row, in
// German.

import { byCount, capital, number, plural } from './format.js';

/** @import { NetFacts } from '../../explain/network-facts.js' */

/** @typedef {{ name: (node: number) => string }} Who */

/** @param {number} t @returns {string} */
const ms = (t) => `${number(t >= 100_000 ? Math.round(t / 1000) : (t / 1000).toFixed(1))} ms`;
/** The grammatical case of this text does not show, so it fits into every sentence.
 * @param {NetFacts} facts @returns {string} such as Version A */
const version = ({ letter }) =>
  letter === null || letter === 'u'
    ? 'keine Version'
    : letter === 't'
      ? 'eine {t:gefälschte} Version'
      : `Version {${letter}:${letter.toUpperCase()}}`;
/** @param {NetFacts} facts */
const payment = ({ item }) => (item === null ? 'einer Zahlung' : `der Zahlung ${item}`);
/** @param {NetFacts} facts */
const versionOf = (facts) => `${version(facts)} ${payment(facts)}`;
/** A message to which a program gave a kind. @param {NetFacts} facts */
const named = (facts) =>
  `„${facts.messageKind}“ zu ${(facts.letter === 'u' ? payment : versionOf)(
    facts,
  )}${facts.fields ? ` (${facts.fields})` : ''}`;
/** @param {number} count */
const payments = (count) => plural(count, 'Zahlung', 'Zahlungen');
/** @param {NetFacts} facts @param {Who} who */
const block = ({ node, miner, height }, who) =>
  height === null || miner === null
    ? 'ein Block'
    : `Block ${number(height)}${miner === node ? '' : ` von ${who.name(miner)}`}`;
/** @param {NetFacts} facts @param {Who} who */
const other = ({ peer }, who) => (peer === null ? 'niemandem' : who.name(peer));

/** A sentence only mentions a wait that is at least this long, in ticks. */
const WAITED = 100;

/** What a message contains. It stands in brackets, where its grammatical case does not show.
 * @type {Record<string, (facts: NetFacts, who: Who) => string>} */
const MESSAGES = {
  vote: (facts) => (facts.messageKind ? named(facts) : `Stimme für ${versionOf(facts)}`),
  hello: () => 'Hello',
  ping: () => 'Ping',
  pong: () => 'Pong',
  bye: () => 'Abschied',
  item: versionOf,
  known: ({ count }) => `Liste mit ${payments(count)}`,
  news: ({ count }) => `Liste mit ${plural(count, 'neuer Zahlung', 'neuen Zahlungen')}`,
  request: ({ count }) => `Bitte um ${payments(count)}`,
  response: ({ count }) => `Antwort mit ${payments(count)}`,
  block,
  block_request: (facts, who) => `Bitte um ${block(facts, who)}`,
};
/** @param {NetFacts} facts @param {Who} who */
const message = (facts, who) =>
  `die Nachricht (${(MESSAGES[facts.type] ?? (() => 'ohne Inhalt'))(facts, who)})`;

/** @type {Record<string, (facts: NetFacts, to: string, who: Who) => string>} */
const SENDS = {
  vote: (facts, to) =>
    facts.messageKind
      ? `sendet ${named(facts)} an ${to}`
      : `stimmt für ${versionOf(facts)} und sagt es ${to}`,
  hello: (_, to) => `sendet ein Hello an ${to}`,
  ping: (_, to) => `sendet einen Ping an ${to}`,
  pong: (_, to) => `antwortet auf den Ping von ${to}`,
  bye: (_, to) => `verabschiedet sich von ${to}`,
  item: (facts, to) => `gibt ${versionOf(facts)} an ${to} weiter`,
  known: ({ count }, to) =>
    count === 0
      ? `sagt ${to}, dass er keine Zahlungen hat`
      : `sendet ${to} eine Liste der ${payments(count)}, die er hat`,
  news: ({ count }, to) =>
    `informiert ${to} über ` + `${plural(count, 'neue Zahlung', 'neue Zahlungen')}`,
  request: ({ count }, to) => `bittet ${to} um ${payments(count)}`,
  response: ({ count }, to) => `antwortet ${to} mit ${payments(count)}`,
  block: (facts, to, who) => `gibt ${block(facts, who)} an ${to} weiter`,
  block_request: (facts, to, who) => `bittet ${to} um ${block(facts, who)}`,
};

/** @param {NetFacts} facts */
const lieNote = ({ lie, type }) =>
  !lie ? '' : type === 'vote' ? ' Das ist eine Lüge.' : ' Diese Nachricht ist gefälscht.';

/** @param {NetFacts} facts @param {Who} who */
function produced(facts, who) {
  const { diffs, versions } = facts;
  const name = facts.item === null ? 'eine Zahlung' : `Zahlung ${facts.item}`;
  const pays = (/** @type {number} */ i) =>
    `Version {${'ab'[i]}:${'AB'[i]}} zahlt ${number(diffs[i])}`;
  return versions > 1
    ? `${who.name(facts.node)} betrügt: Er sendet ${name} in zwei Versionen. ${pays(0)}, ` +
        `${pays(1)}.`
    : `${who.name(facts.node)} macht ${name}${
        diffs[0] > 0 ? ` und zahlt ${number(diffs[0])}` : ''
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
  depart: (facts, who) => `${message(facts, who)} ist unterwegs zu ${other(facts, who)}.`,
  arrive: (facts, who) =>
    `${message(facts, who)} von ${other(facts, who)} kommt bei ${who.name(facts.node)} an.`,
  handle: (facts, who) =>
    `${who.name(facts.node)} liest ${message(facts, who)} von ${other(
      facts,
      who,
    )}${facts.waited >= WAITED ? `, ${ms(facts.waited)} nach der Ankunft` : ''}.`,
  lose: (facts, who) =>
    `${message(facts, who)} von ${who.name(facts.node)} an ${other(facts, who)} geht verloren.`,
  refuse: (facts, who) =>
    `${who.name(facts.node)} ist nicht mit ${other(
      facts,
      who,
    )} verbunden und ignoriert ${message(facts, who)}.`,
  miss: (facts, who) =>
    `${who.name(facts.node)} ist offline und verpasst ${message(
      facts,
      who,
    )} von ${other(facts, who)}.`,
  reject: (facts, who) =>
    `${who.name(facts.node)} lehnt ${message(facts, who)} von ${other(
      facts,
      who,
    )} ab, weil sie nicht gültig ist.`,
  withhold: (facts, who) =>
    `${who.name(facts.node)} müsste ${other(facts, who)} ${message(
      { ...facts, letter: facts.heldLetter },
      who,
    )} senden, sendet aber nichts.`,
  cut: (facts, who) =>
    `Der Lauf endet, bevor ${message(facts, who)} von ${who.name(
      facts.node,
    )} bei ${other(facts, who)} ankommt.`,
  silence: (facts, who) =>
    `${who.name(facts.node)} bemerkt, dass von ${other(facts, who)} keine Nachricht kam.`,
  crash: ({ node }, who) => `${who.name(node)} geht offline.`,
  return: ({ node }, who) => `${who.name(node)} ist wieder online.`,
  link: (facts, who) => `${who.name(facts.node)} verbindet sich mit ${other(facts, who)}.`,
  unlink: (facts, who) => `${who.name(facts.node)} beendet die Verbindung zu ${other(facts, who)}.`,
  produce: produced,
  skip: ({ node }, who) => `${who.name(node)} zahlt nicht, weil er zu wenig Geld hat.`,
  store: (facts, who) =>
    `${who.name(facts.node)} behält ${versionOf(facts)}${
      facts.peer === null || facts.peer === facts.node ? '' : ` von ${other(facts, who)}`
    }.`,
  mine: (facts, who) =>
    `${who.name(facts.node)} schürft Block ${number(facts.height ?? facts.round)}.`,
  head: (facts, who) =>
    `Die Kette von ${who.name(facts.node)} endet jetzt so: ${block(facts, who)}.`,
  reorganise: ({ node, round }, who) =>
    `${who.name(node)} wechselt zu einer längeren Kette. ${plural(
      round,
      'Block',
      'Blöcke',
    )} seiner alten Kette ${byCount(round, 'zählt', 'zählen')} nicht mehr.`,
  confirm: (facts, who) =>
    `Für ${who.name(facts.node)} ist ${versionOf(facts)} nach ${plural(
      facts.round,
      'Bestätigung',
      'Bestätigungen',
    )} endgültig.`,
  reverse: (facts, who) =>
    `Für ${who.name(facts.node)} war ${versionOf(
      facts,
    )} endgültig, aber jetzt wird sie rückgängig gemacht.`,
  ship: (facts, who) =>
    `Der Händler (${who.name(facts.node)}) liefert die Ware für ${versionOf(facts)}.`,
  phase: ({ then }) =>
    `Gossip ist vorbei, und alle Peers sind online. Jetzt entscheiden sie so: ${then}.`,
  part: () => 'Das Netz ist geteilt. Keine Nachricht kommt von einem Teil in den anderen.',
  join: () => 'Die zwei Teile des Netzes sind wieder verbunden.',
  decide: (facts, who) =>
    facts.item === null
      ? `${who.name(facts.node)} hat über alle Zahlungen entschieden.`
      : `${who.name(facts.node)} entscheidet sich für ${versionOf(facts)}.`,
  hold: (facts, who) => `${who.name(facts.node)} wechselt zu ${versionOf(facts)}.`,
  toss: (facts, who) =>
    `${who.name(facts.node)} wirft wegen ${payment(facts)} eine Münze. Das ` +
    `Ergebnis ist ${version(facts)}.`,
  unanimous: (facts) => `Alle ehrlichen Peers haben ${versionOf(facts)}.`,
};

export const networkEvents = Object.freeze({
  /** @param {NetFacts} facts @param {Who} who */
  event: (facts, who) => capital(EVENTS[facts.kind]?.(facts, who) ?? facts.kind),
});
