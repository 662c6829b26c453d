// The sentences of the space-time view in German.

import { number, plural } from './format.js';

/** @param {number} count */
const messages = (count) => plural(count, 'Nachricht', 'Nachrichten');

export const spacetime = {
  title: 'Raum-Zeit: eine Linie je Knoten, ein Pfeil je Nachricht, die Zeit von oben nach unten',
  by: 'Zeit zeigen in',
  ways: { events: 'Ereignissen', rounds: 'Runden', time: 'Ticks' },
  closer: 'Vergrößern',
  further: 'Verkleinern',
  whole: 'Der ganze Lauf',
  keys: 'Auf und ab führen von Nachricht zu Nachricht. Plus und Minus ändern die Größe.',
  /** @param {number} seen @param {number} all */
  each: (seen, all) => `${number(seen)} von ${messages(all)} gezeigt`,
  /** @param {number} seen */
  dense: (seen) =>
    `Etwa ${messages(seen)}. Balken zeigen, wie viele Nachrichten jeder Knoten ` +
    'bekommt, rot zeigt Lügen. Vergrößere, um Pfeile zu sehen.',
  /** @param {number} seen */
  lanes: (seen) =>
    `Etwa ${messages(seen)}, zu viele Knoten für einzelne Linien. Balken zeigen, ` +
    'wie viele Nachrichten ankommen.',
  failures: /** @type {Record<string, string>} */ ({
    lost: 'verloren',
    cut: 'zu spät',
    refused: 'ignoriert',
    missed: 'verpasst, Empfänger offline',
    rejected: 'nicht gültig',
  }),
  /** @param {string} held @param {string} value */
  lie: (held, value) => `müsste ${held} sagen, sagt ${value}`,
  /** @param {number} t */
  now: (t) => `Tick ${number(t)}`,
};
