// The sentences of the comparison of two runs in German.

import { byCount, capital, number, plural } from './format.js';
import { OM } from './glossary.js';

/** @param {number} count */
const messages = (count) => plural(count, 'Nachricht', 'Nachrichten');

export const comparison = {
  intro: 'Vergleiche diesen Lauf mit einem zweiten. Was soll anders sein?',
  presets: {
    rule: 'Anders zählen',
    loyal: 'Niemand ist fehlerhaft',
    order: 'Der andere Befehl',
    seed: 'Ein anderer Seed',
    commander: 'Der Befehlshaber ist der Verräter',
    updates: 'Andere Reihenfolge der Stimmen',
  },
  gallery: 'Eines der Szenarien',
  choose: 'Auswählen…',
  link: 'Ein Link oder ein Szenario',
  compare: 'Vergleichen',
  running: 'Der andere Lauf wird berechnet…',
  tooLarge: 'Der andere Lauf ist zu groß.',
  /** @param {string} why */
  failed: (why) => `Der andere Lauf ist fehlgeschlagen: ${why}`,
  other: 'Der andere Lauf',
  close: 'Vergleich schließen',
  open: 'Den anderen Lauf öffnen',
  first: 'Erster Unterschied',
  same: 'Alle Ereignisse sind in beiden Läufen gleich.',
  /** @param {number} m */
  sameCounted: (m) =>
    'Beide Läufe haben dieselben Nachrichten und dieselben Entscheidungen. Nur ' +
    'die Zählung ist verschieden. In einem Lauf zählt jede Nachricht als eine Stimme. Im anderen ' +
    `verwenden die Generäle OM(${m}). ${OM}`,
  /** @param {number} t */
  at: (t) => `Tick ${number(t)}`,
  here: 'Dieser Lauf',
  there: 'Der andere Lauf',
  over: 'nichts geschieht mehr',
  view: 'Kann er einen Unterschied sehen?',
  whose: 'Wer',
  /** @param {string} who @param {number} count */
  alike: (who, count) =>
    count === 0
      ? `${capital(who)} hat in beiden Läufen nichts bekommen.`
      : `${capital(who)} hat in beiden Läufen ${byCount(count, 'dieselbe', 'dieselben')} ${messages(
          count,
        )} bekommen. Er kann also nicht wissen, in welchem Lauf er ist.`,
  /** @param {string} who @param {number} count @param {number} all */
  unlike: (who, count, all) =>
    `${capital(who)} hat ${messages(all)} bekommen. ${number(count)} ${byCount(
      count,
      'ist',
      'sind',
    )} im anderen Lauf anders.`,
  holds: 'Wert: dieser Lauf · der andere Lauf',
  way: 'Pfad',
  round: 'Runde',
  nothing: 'nichts',
  more: (/** @type {number} */ count) =>
    `und ${plural(count, 'frühere Nachricht', 'frühere Nachrichten')}`,
  table: 'Was er in jedem Lauf bekommen hat',
};
