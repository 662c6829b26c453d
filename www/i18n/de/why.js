// The sentences of "Why did General 3 decide that?" in German. {a} and {r} are values in their
// colours.

import { capital, number, plural } from './format.js';

export const why = {
  title: 'Warum?',
  /** @param {string} who @param {string} value as it is marked in a sentence */
  decides: (who, value) => `Warum entscheidet sich ${who} für ${value}?`,
  /** @param {string} who @param {string} value */
  holds: (who, value) => `Warum hält ${who} ${value}?`,
  short: 'Warum?',
  leave: 'Wieder alle Nachrichten zeigen',
  escape: 'Esc',
  /** @param {number} past @param {number} all */
  past: (past, all) =>
    past === 0
      ? 'Keine Nachricht hat zu dieser Entscheidung geführt.'
      : `${number(past)} von ${plural(all, 'Nachricht', 'Nachrichten')} ${
          past === 1 ? 'hat' : 'haben'
        } zu dieser Entscheidung geführt. Jede Ansicht hebt sie hervor.`,
  turns: 'Welche Nachrichten sind wichtig?',
  /** @param {number} count @param {boolean} over the run has come to the decision */
  pivots: (count, over) => {
    const what = over ? 'die Entscheidung' : 'das bisherige Ergebnis';
    return count === 0
      ? `Wenn sich eine einzige Nachricht änderte, bliebe ${what} gleich.`
      : `${plural(count, 'Nachricht', 'Nachrichten')}: Wenn sich eine davon änderte, änderte sich ` +
          `${what}.`;
  },
  /** @param {string[]} way from the commander to the one who decides @param {string} value */
  report: (way, value) => `${capital(way.join(' › '))}: ${value}`,
  more: (/** @type {number} */ count) =>
    `und ${number(count)} weitere, mit einem Rahmen in „Wer sagte wem“`,
};
