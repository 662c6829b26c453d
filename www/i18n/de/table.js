// Every sentence of the table of peers and payments in German. {a:A} stands for a version in its
// colour.

import { number, plural } from './format.js';

/** @typedef {{ a: number, b: number, tampered: number, none: number }} Counts */

/** @param {string | null} letter @returns {string} a version as a coloured letter */
const said = (letter) => (letter === null ? 'keine' : `{${letter}:${letter.toUpperCase()}}`);

/** @param {number} ticks @returns {string} in milliseconds, with a decimal below 10 ms; in seconds
 * from 10 s on */
const time = (ticks) => {
  const ms = ticks / 1000;
  if (ms >= 10_000) return `${number((ms / 1000).toFixed(ms < 100_000 ? 2 : 1))} s`;
  return `${number(ms >= 10 || ms === 0 ? Math.round(ms) : Math.round(ms * 10) / 10)} ms`;
};

/** @param {number} count @returns {string} with a minus sign where it is below 0 */
const coins = (count) => `${count < 0 ? '−' : ''}${number(Math.abs(count))}`;

/** @param {Counts} counts */
function several({ a, b, tampered, none }) {
  const parts = [`${said('a')} ${number(a)}`, `${said('b')} ${number(b)}`];
  if (tampered > 0) parts.push(`${said('t')} ${number(tampered)}`);
  if (none > 0) parts.push(`keine ${number(none)}`);
  return parts.join(' · ');
}

/** @param {number} count */
const payments = (count) => plural(count, 'Zahlung', 'Zahlungen');

export const table = Object.freeze({
  said,
  time,
  several,
  coins,
  title: 'Welcher Peer hat welche Version?',
  none: 'In diesem Lauf gibt es keine Zahlungen.',
  showLegend: 'Was die Tabelle zeigt',
  show: {
    versions: 'Versionen',
    delays: 'Laufzeiten',
    balances: 'Guthaben',
    order: 'Reihenfolge',
    stores: 'Zwei Peers',
  },
  stageLegend: 'Vor oder nach der Entscheidung',
  stage: { before: 'Nach dem Gossip', after: 'Nach der Entscheidung' },
  legend: {
    versions:
      'Wahr: Der Peer hat dieselbe Version wie der Client. Falsch: Er hat eine andere ' +
      'Version. Leer: Er hat die Zahlung nicht.',
    delays:
      'Millisekunden, bis die Zahlung den Peer erreichte. Ein dunkleres Feld bedeutet eine ' +
      'längere Zeit.',
    balances:
      'Wie viel Geld der Client nach jeder Zahlung noch hat, wenn die Versionen dieses ' +
      'Peers stimmen.',
    order:
      'Die Reihenfolge, in der die Zahlungen beim Peer ankamen. Mit Zeichen: Sie kam nach ' +
      'einer späteren Zahlung desselben Clients an.',
    stores: 'Die Zahlungen zweier Peers in der Reihenfolge, in der sie ankamen.',
  },
  after: 'Die Version, für die sich jeder Peer entschieden hat.',
  caption: (/** @type {string} */ what) => `Peers und Zahlungen: ${what}`,
  peer: 'Peer',
  falses: 'Falsch',
  record: 'Version des Clients',
  balance: 'Guthaben',
  sumFalse: 'Falsch',
  sumNone: 'Keine',
  share: 'Keine, in Prozent',
  true_: 'Wahr',
  false_: 'Falsch',
  tampered: 'Falsch, gefälscht',
  empty: 'Keine',
  trueKey: 'Wahr',
  falseKey: 'Falsch',
  emptyKey: 'noch keine',
  faulty: 'fehlerhaft',
  lateMark: 'nicht in der Reihenfolge',
  overdraftMark: 'überzogen',
  falseAll: (
    /** @type {number} */ falses,
    /** @type {number} */ cells,
    /** @type {number} */ nones,
  ) =>
    `Von ${number(cells)} Feldern ${
      falses === 1 ? 'ist' : 'sind'
    } ${number(falses)} falsch und ${number(nones)} leer.`,
  page: (
    /** @type {string} */ what,
    /** @type {number} */ from,
    /** @type {number} */ to,
    /** @type {number} */ all,
  ) => `${what} ${number(from)} bis ${number(to)} von ${number(all)}`,
  items: 'Zahlungen',
  peers: 'Peers',
  earlier: 'Vorige',
  later: 'Nächste',

  // What is selected.
  item: (/** @type {string} */ name, /** @type {number} */ t) =>
    `Zahlung ${name}, gemacht bei ${time(t)}`,
  version: (
    /** @type {string} */ letter,
    /** @type {number} */ diff,
    /** @type {number} */ balance,
    /** @type {string} */ hash,
  ) =>
    `Version ${said(letter)} zahlt ${number(diff)}, neues Guthaben ${coins(balance)}${
      hash ? `, Hash ${hash}` : ''
    }`,
  recorded: 'die Version des Clients',
  overdrawn: 'überzogen',
  oneVersion: 'Es gibt nur eine Version.',
  cellHolds: (
    /** @type {string} */ who,
    /** @type {string} */ item,
    /** @type {string | null} */ letter,
    /** @type {number} */ since,
    /** @type {number} */ delay,
    /** @type {string | null} */ from,
  ) =>
    `${who} hat Version ${said(letter)} der Zahlung ${item}${
      from === null ? '' : ` von ${from}`
    } bei ${time(since)} bekommen. Das war ${time(delay)}, nachdem der Client sie gemacht hatte.`,
  cellNone: (/** @type {string} */ who, /** @type {string} */ item) =>
    `${who} hat die Zahlung ${item} noch nicht.`,
  cellSettled: (
    /** @type {string} */ who,
    /** @type {string} */ item,
    /** @type {string | null} */ letter,
    /** @type {number} */ since,
  ) =>
    `${who} hat sich bei ${time(since)} für Version ${said(letter)} der Zahlung ${item} ` +
    'entschieden.',
  node: (/** @type {string} */ name) => `Peer ${name}`,
  clientNode: (/** @type {string} */ name) => `Client ${name}`,

  // Two stores.
  left: 'Erster Peer',
  right: 'Zweiter Peer',
  storeOf: (/** @type {string} */ name) => `Peer ${name}`,
  otherVersion: 'Version',
  missing: 'fehlt',
  elsewhere: (/** @type {number} */ rank) => `Platz ${number(rank)}`,
  same: 'gleich',
  marks: 'Anderer Peer',
  versionHead: 'Version',
  since: 'Seit',
  storesSum: (
    /** @type {number} */ both,
    /** @type {number} */ versions,
    /** @type {number} */ places,
    /** @type {number} */ missing,
  ) =>
    `Beide Peers haben ${payments(both)}: ${number(versions)} in verschiedenen Versionen, ${number(
      places,
    )} in anderer Reihenfolge. Nur einer von beiden hat ${payments(missing)}.`,
  balances: (
    /** @type {string} */ one,
    /** @type {number} */ left,
    /** @type {string} */ other,
    /** @type {number} */ right,
  ) =>
    `Für Peer ${one} hat der Client noch ${coins(left)}, für Peer ${
      other
    } ${left === right ? 'ebenso viel' : `noch ${coins(right)}`}.`,
  emptyStores: 'Beide Peers haben noch keine Zahlungen.',

  // What was decided about each payment.
  verdicts: 'Die Entscheidung über jede Zahlung',
  verdictColumns: { item: 'Zahlung', before: 'Nach dem Gossip', verdict: 'Entscheidung' },
  verdictSum: (
    /** @type {number} */ agreed,
    /** @type {number} */ all,
    /** @type {number} */ good,
    /** @type {number} */ open,
  ) =>
    `Die Peers sind sich bei ${number(agreed)} von ${payments(
      all,
    )} einig, bei ${number(good)} davon in der Version des Clients.${
      open > 0 ? ` Über ${number(open)} ist noch nicht entschieden.` : ''
    }`,
  agreed: (
    /** @type {string | null} */ letter,
    /** @type {number} */ loyal,
    /** @type {boolean} */ record,
  ) =>
    `Alle ${number(loyal)} haben sich für Version ${said(letter)} entschieden, ${
      record ? 'die Version des Clients' : 'nicht die Version des Clients'
    }`,
  heldBy: {
    most: '.',
    nobody: '. Kein Peer hatte diese Version vorher.',
    few: '. Weniger Peers hatten diese Version vorher.',
  },
  split: (/** @type {string} */ counts) => `Keine Übereinstimmung: ${counts}.`,
  open: (/** @type {number} */ left) =>
    `${plural(left, 'Peer hat', 'Peers haben')} sich noch ` + 'nicht entschieden.',
  endOpen: (/** @type {number} */ left) =>
    `Keine Übereinstimmung: ${plural(left, 'Peer hat', 'Peers haben')} sich nicht entschieden.`,
  compare: 'Wege zu einer Entscheidung vergleichen',
});
