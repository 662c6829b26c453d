// The sentences of the dialog that runs many scenarios, in German.

import { number, perCent, plural, rounded } from './format.js';

export const sweepDialog = {
  button: 'Viele Läufe',
  title: 'Viele Läufe',
  intro:
    'Starte dieses Szenario viele Male mit anderen Zahlen. Jeder Fall hat eine Zahl von ' +
    'Teilnehmern und eine Zahl von fehlerhaften. Jeder Lauf hat einen anderen Seed.',
  cases: 'Fälle: Teilnehmer, fehlerhaft; nächster Fall',
  runs: 'Läufe je Fall',
  run: 'Starten',
  stop: 'Anhalten',
  /** @param {number} most */
  noCases: (most) => `Schreibe Fälle wie 9,3; 4,2. Höchstens ${number(most)} sind möglich.`,
  /** @param {number} most */
  noRuns: (most) => `Wähle 1 bis ${number(most)} Läufe je Fall.`,
  /** @param {number} left */
  left: (left) => `Noch ${plural(left, 'Fall', 'Fälle')}.`,
  failed: 'Die Läufe sind fehlgeschlagen. ',
  stopped: 'Angehalten. ',
  caption: 'Ergebnisse',
  /** @param {{ n: string, t: string }} one */
  caseName: ({ n, t }) => `${n}, ${t}`,
  /** @param {{ n: string, t: string }} one */
  open: ({ n, t }) => `Einen Lauf mit ${n} Teilnehmern zeigen, davon ${t} fehlerhaft`,
  columns: {
    case: 'n, fehlerhaft',
    runs: 'Läufe',
    plan: 'Entscheidung',
    heard: 'Gehört A / R',
    om: 'Gültig mit OM',
    flat: 'Gültig, wenn jede Nachricht zählt',
    agreed: 'Übereinstimmung',
    wrong: 'Übereinstimmung, aber keine Gültigkeit',
    undecided: 'Nicht entschieden',
    rounds: 'Runden: Durchschnitt, p90, max.',
  },
  errors: 'Programmfehler',
  refused: 'nicht möglich',
  none: 'keiner',
  /** @param {{ count: number, share: number, low: number, high: number } | undefined} share */
  share: (share) => (share ? perCent(share.share) : perCent(0)),
  /** @param {number} of how many runs could be judged */
  judged: (of) => `von ${plural(of, 'Lauf', 'Läufen')}`,
  note: 'In manchen Läufen verspricht die Gültigkeit nichts. Solche Läufe zählen nicht mit.',
  /** How many are honest, where there are too few to disagree. */
  few: ['niemand ist ehrlich', 'nur einer ist ehrlich'],
  others: 'Wenn sie etwas anderes tun, können die Ergebnisse schlechter sein.',
  /** @param {{ low: number, high: number } | undefined} share */
  interval: (share) =>
    share ? `mit 95 % Sicherheit ${perCent(share.low)} bis ${perCent(share.high)}` : '',
  /** @param {number} value */
  number: (value) => number(rounded(value, 2)),
};
