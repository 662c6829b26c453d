// The words in the animation of the generals in German.

import { number, plural } from './format.js';

/** @param {number} count */
const messages = (count) => plural(count, 'Nachricht', 'Nachrichten');

export const stage = Object.freeze({
  stage: 'Animation: Die Pfeiltasten wählen einen General aus, Escape verlässt sie',
  city: 'die feindliche Stadt',
  commander: 'Befehlshaber',
  traitor: 'Verräter',
  crashed: 'ausgefallen',
  shop: 'Händler',
  applied: /** @type {Record<string, string>} */ ({
    drop: 'geht verloren',
    delay: 'verzögert',
    alter: 'geändert',
    duplicate: 'eine Kopie',
    inject: 'eingeschleust',
  }),
  values: /** @type {Record<string, string>} */ ({ a: 'Angriff', r: 'Rückzug' }),
  lie: 'eine Lüge: nicht das, was der General gehört hat',
  lieShort: 'eine Lüge',
  queued: 'wartet auf den Boten',
  home: 'reitet zurück',
  silence: 'fehlt',
  silenceLegend: 'eine fehlende Nachricht',
  heard: (/** @type {string} */ value) => `hörte ${value}`,
  plans: (/** @type {string} */ value) => `plant ${value}`,
  /** @param {string} held  what it heard or plans @param {string} value */
  says: (held, value) => `${held}, sagt ${value}`,
  /** @param {number} id @param {string | undefined} name */
  camp: (id, name) => name || `General ${id}`,
  /** @param {number} worth */
  brick: (worth) => `1 Block = ${messages(worth)}`,
  blocks: 'Blöcke: Nachrichten, dann Stimmen',
  /** @param {number} count */
  dots: (count) => `${messages(count)} unterwegs, jede ist ein Punkt`,
  /** @param {number} count */
  ribbons: (count) => `${messages(count)} unterwegs: Ein breiteres Band bedeutet mehr Nachrichten`,
  /** @param {number} count */
  matrix: (count) =>
    `${messages(count)} unterwegs: eine Zeile je Absender, eine Spalte je Empfänger`,
  /** @param {string[]} parts */
  spoken: (parts) => parts.join(', '),
  /** @param {string} value */
  holds: (value) => `hörte ${value}`,
  holdsNothing: 'hat noch nichts gehört',
  /** @param {string} value */
  decided: (value) => `entschieden: ${value}`,
  /** @param {number} count */
  waits: (count) => `${number(count)} warten auf seinen Boten`,
});
