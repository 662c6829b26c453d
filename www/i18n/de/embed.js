// What an embedded page says, in German.

import { number, plural } from './format.js';

/** @import { Misfit } from '../en/embed.js' */

export const embedFrame = {
  /** @param {Misfit} misfit */
  badValue: ({ key, got, allowed, used }) =>
    `${key} kann nicht „${got}“ sein. Erlaubt: ${allowed}.` +
    (used === null ? '' : ` Die Seite verwendet ${used}.`),
  /** @param {string} key @param {string} value */
  unbuilt: (key, value) =>
    `${key} ${value ? `kann noch nicht „${value}“ sein` : 'ist noch nicht möglich'}. Es hat keine ` +
    'Wirkung.',
  anOrigin: 'ein Ursprung wie https://example.org',
  /** @param {number} least @param {number | null} [most] */
  aNumber: (least, most = null) =>
    most === null
      ? `eine ganze Zahl ab ${number(least)}`
      : `eine ganze Zahl von ${number(least)} bis ${number(most)}`,
  open: 'Ganze Seite öffnen',
  openTitle: 'Diesen Lauf in einem eigenen Fenster öffnen',
  poster: 'Es gibt nicht genug Platz, um diesen Lauf zu zeigen.',
  noDownload:
    ' Wenn es keine Datei gibt, öffne den Lauf in einem eigenen Fenster und versuche es ' +
    'noch einmal.',
  // What a command may get for an answer.
  noRun: 'Noch gibt es keinen Lauf.',
  unsound: 'Die Seite kennt diesen Befehl nicht, oder ein Wert darin ist falsch.',
  tooLong: (/** @type {number} */ max) => `Ein Befehl hat mehr als ${number(max)} Byte.`,
  tooMany: (/** @type {number} */ max) => `Es gab mehr als ${max} Befehle in einer Sekunde.`,
  tooLarge: (/** @type {number} */ max) =>
    `Das Bild hat mehr als ${number(max)} Byte, darum sendet die Seite es nicht.`,
  superseded: 'Ein anderes Szenario wurde geöffnet, bevor dieses fertig war.',
  notOpened: 'Das Szenario konnte nicht geöffnet werden.',
  costs: (/** @type {string} */ count) =>
    `Der Lauf sendet bis zu ${plural(
      count,
      'Nachricht',
      'Nachrichten',
    )}. Der Leser muss ihn bestätigen, oder er wird ` + 'abgelehnt.',
  stopped: 'Der Lauf wurde angehalten.',
};
