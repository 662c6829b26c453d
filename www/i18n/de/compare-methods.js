// The sentences of the comparison of algorithms that decide between two versions, in German.

import { number, perCent, plural } from './format.js';

export const methodsDialog = Object.freeze({
  title: 'Wege zu einer Entscheidung',
  intro:
    'Nach dem Gossip haben die Peers verschiedene Versionen einiger Zahlungen. Hier kannst du ' +
    'Algorithmen vergleichen, die entscheiden, welche Version zählt. Alle beginnen mit ' +
    'denselben Versionen.',
  notHere:
    'Öffne zuerst ein Gossip-Szenario. In diesem gibt es keine Zahlungen, über die man ' +
    'entscheiden könnte.',
  runs: 'Läufe je Algorithmus',
  run: 'Vergleichen',
  stop: 'Anhalten',
  noRuns: (/** @type {number} */ most) => `Wähle 1 bis ${number(most)} Läufe je Algorithmus.`,
  left: (/** @type {number} */ left) => `Noch ${plural(left, 'Algorithmus', 'Algorithmen')}.`,
  failed: 'Die Läufe sind fehlgeschlagen. ',
  stopped: 'Angehalten. ',
  caption: 'Ergebnisse',
  columns: {
    way: 'Algorithmus',
    items: 'Übereinstimmung',
    valid: 'Übereinstimmung und Gültigkeit',
    runs: 'Läufe mit voller Übereinstimmung',
    rounds: 'Runden',
    messages: 'Nötige Nachrichten',
  },
  way: /** @type {Record<string, string>} */ ({
    majority: 'Mehrheit aller Peers',
    neighbours: 'Mehrheit der Nachbarn',
    benor: 'Ben-Or-Algorithmus',
    om: 'Mündliche Nachrichten (OM)',
    lottery: 'Blockchain',
    program: 'Dein eigener Algorithmus',
  }),
  open: (/** @type {string} */ way) => `Einen Lauf zeigen mit: ${way}`,
  ofAll: (/** @type {number} */ count, /** @type {number} */ all) =>
    `${number(count)} von ${number(all)}`,
  interval: (/** @type {{ share: number, low: number, high: number }} */ { share, low, high }) =>
    `${perCent(share)} (${perCent(low)} bis ${perCent(high)})`,
  note: 'In Klammern: In diesem Bereich liegt der wahre Anteil mit 95 % Sicherheit.',
  height: 'Blöcke',
  number: (/** @type {number} */ value) =>
    number(value >= 100 ? Math.round(value) : Math.round(value * 10) / 10),
  refused: 'nicht möglich',
  sure: /** @type {Record<string, string>} */ ({
    neighbours: 'Es gibt keinen Satz darüber. Das Ergebnis hängt von den Verbindungen ab.',
  }),
});
