// The words of the execution graph in German.

import { number } from './format.js';

export const graph = Object.freeze({
  commander: 'B',
  title: 'Ausführungsgraph: ein Pfeil je Nachricht',
  /** @param {number} sent @param {number} all */
  each: (sent, all) =>
    `${number(sent)} von ${number(all)} Nachrichten gesendet. Jede Beschriftung zeigt Runde und ` +
    'Wert.',
  /** @param {number} sent @param {number} all */
  bundled: (sent, all) =>
    `${number(sent)} von ${number(all)} Nachrichten gesendet. Jeder Pfeil ` +
    'steht für alle Nachrichten von einem General an einen anderen.',
  /** @param {number} sent @param {number} all */
  uncounted: (sent, all) =>
    `${number(sent)} von ${number(all)} Nachrichten gesendet. Wähle einen ` +
    'General aus, um zu sehen, wie viele er gesendet hat.',
});
