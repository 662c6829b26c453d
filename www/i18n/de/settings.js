// The settings of a scenario: those of the generals, and how many messages a run needs, in German.

import { said } from './events.js';
import { number, plural } from './format.js';

/** @param {string} count */
const messages = (count) => plural(count, 'Nachricht', 'Nachrichten');

export const settingsPanel = Object.freeze({
  settingsPanel: 'Einstellungen',
  draftText: 'Als Text',
  run: 'Starten',
  runAnyway: 'Trotzdem starten',
  roll: 'Neuer zufälliger Seed',
  more: 'Weitere Einstellungen',
  settingGroup: {
    generals: 'Teilnehmer',
    algorithm: 'Algorithmus',
    network: 'Netz',
    run: 'Lauf',
  },
  label: {
    n: 'Generäle',
    m: 'Tiefe m',
    order: 'Befehl',
    rule: 'Entscheiden durch',
    tie: 'Nach einem Gleichstand',
    adv: 'Verräter',
    messengers: 'Boten',
    delay: 'Laufzeit',
    jitter_pm: 'Schwankung',
    loss_pm: 'Verlorene Nachrichten',
    timeout: 'Zeitlimit',
    seed: 'Seed',
    title: 'Titel',
    names: 'Namen',
    bad: 'Verräter',
    t: 'Zahl der Verräter',
    t_pm: 'Anteil der Verräter',
    say: 'Liste der Lügen',
    pick: 'Verräter sind',
    receipts: 'Quittungen',
  },
  option: {
    a: 'Angriff',
    r: 'Rückzug',
    random: 'zufällig',
    recursive: 'OM',
    flat: 'jede Nachricht zählt',
    first: 'der gehörte Befehl',
    retreat: 'Rückzug',
    attack: 'Angriff',
    honest: 'bleiben ehrlich',
    flip: 'sagen das Gegenteil',
    alternate: 'jedem Zweiten das Gegenteil',
    split: 'Angriff an gerade, Rückzug an ungerade',
    silent: 'schweigen',
    scripted: 'sagen, was in der Liste steht',
    own: 'einer je General',
    each: 'einer je Nachricht',
    last: 'die letzten Generäle',
  },
  advOption: {
    retreat: 'sagen immer Rückzug',
    attack: 'sagen immer Angriff',
    random: 'sagen zufällige Werte',
  },
  traitorsAre: 'Wer ist ein Verräter?',
  traitorsHidden: 'Wer lügt, ist verborgen.',
  isTraitor: (/** @type {string} */ who) => `${who} ist ein Verräter`,
  exactly: (/** @type {string} */ count) => `Genau ${messages(count)}.`,
  about: (/** @type {string} */ count) => `Meist etwa ${messages(count)}.`,
  beyond: 'Das sind zu viele Nachrichten für diese Seite.',
  nearest: 'Das würde gehen:',
  /** @param {string} key @param {string} value @param {string} count */
  nearestValue: (key, value, count) => `${key} = ${value}: ${messages(count)}`,
  askFirst: 'Das kann einige Sekunden dauern und viel Speicher brauchen.',
  /** @param {string} a @param {string} r @param {number | null} d */
  forecastText: (a, r, d) =>
    `Eine Formel liefert das Ergebnis. Ein loyaler General würde ${number(
      a,
    )}-mal Angriff und ${number(r)}-mal Rückzug hören. Wenn jede Nachricht als Stimme zählte, ` +
    `wäre seine Entscheidung ${said(d)}.`,
  forecastFold: (/** @type {number} */ d) => `Mit OM wäre sie ${said(d)}.`,
  /** Where the theorem about OM says nothing. */
  noTheorem: 'Hier zählt jede Nachricht als eine Stimme. Die Regel n ≥ 3m + 1 gilt nur für OM.',
  condition: {
    bound: {
      holds: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${n} Generäle reichen für OM: n ≥ 3m + 1 = ${need}.`,
      broken: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${n} Generäle sind zu wenige: 3m + 1 = ${need}. Nichts ist garantiert.`,
    },
    traitors: {
      holds: (/** @type {string} */ t, /** @type {string} */ m) =>
        `OM(${m}) wird mit ${plural(t, 'Verräter', 'Verrätern')} fertig.`,
      broken: (/** @type {string} */ t, /** @type {string} */ m) =>
        `OM(${m}) wird mit ${plural(t, 'Verräter', 'Verrätern')} nicht fertig. Nichts ist ` +
        'garantiert.',
    },
  },
});
