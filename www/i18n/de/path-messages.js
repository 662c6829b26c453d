// The sentences about runs that are too large to send, in German.

import { number, plural } from './format.js';

export const pathMessages = {
  /** @param {number} paths @param {string} messages */
  settled: (paths, messages) =>
    `Es wurde keine Nachricht gesendet. Nur ${plural(paths, 'Pfad', 'Pfade')} von ${number(
      messages,
    )} können ändern, wie die loyalen Generäle ` +
    'entscheiden (Lemma 1). Darum kann die Seite das Ergebnis berechnen.',
  general: 'General',
  decides: 'Entscheidet',
  traitor: 'Verräter',
  title: 'Nachrichten',
  intro: 'Du kannst trotzdem jede Nachricht ansehen. Die Seite berechnet sie, wenn du sie öffnest.',
  begin: 'Die Nachrichten des Befehlshabers zeigen',
  trail: 'Pfad',
  /** @param {string} name @param {string} heard */
  teller: (name, heard) => `${name} hat ${heard} gehört und sagt:`,
  /** @param {string} name */
  tellerInTheDark: (name) => `${name} hat auf diesem Pfad nichts gehört und sagt:`,
  to: 'An',
  says: 'Sagt',
  silence: 'nichts',
  lie: 'eine Lüge',
  /** @param {string} name */
  on: (name) => `Was ${name} weitergibt`,
  /** @param {string} first @param {number} count @param {string} messages @param {number} round */
  place: (first, count, messages, round) =>
    `Nachrichten ${number(first)} bis ${number(
      BigInt(first) + BigInt(count - 1),
    )} von ${number(messages)} in Runde ${round}.`,
};
