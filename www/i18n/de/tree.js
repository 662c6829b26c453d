// The sentences of "Who told whom" in German.

import { number, plural } from './format.js';

/** @param {number} count */
const messages = (count) => plural(count, 'Nachricht', 'Nachrichten');

export const tree = {
  title: 'Wer sagte wem: jeder Pfad, auf dem eine Nachricht kam, und die Mehrheit auf jeder Stufe',
  keys: 'Die Pfeiltasten führen von Nachricht zu Nachricht.',
  none: 'Es gibt keinen General, der eine Nachricht bekommen könnte.',
  asking: 'Die Nachrichten werden geladen…',
  /** @param {string} who */
  of: (who) => `Was ${who} gehört hat`,
  choose: 'Wessen Nachrichten',
  fold: 'Die nächste Mehrheit bilden',
  unfold: 'Zurück zur letzten Stufe',
  /** @param {number} depth */
  folded: (depth) =>
    depth === 0 ? 'Mehrheiten bis zur Entscheidung' : `Mehrheiten bis Runde ${depth + 1}`,
  unfolded: 'noch keine Mehrheit',
  flat: 'Jede Nachricht',
  /** @param {number} a @param {number} r */
  votes: (a, r) => `${number(a)} A · ${number(r)} R`,
  /** @param {string} held @param {string} value */
  lie: (held, value) => `hörte ${held}, sagt ${value}`,
  commander: 'B',
  legend:
    'Fahne: was die Nachricht sagte. Kreis: die Mehrheit der Nachrichten darunter. Zahlen: ' +
    'die Stimmen.',
  /** @param {number} count @param {number} levels */
  icicle: (count, levels) =>
    `${messages(count)} in ${levels} Stufen. Die Farbe eines` +
    ' Feldes ist die Mehrheit der Felder darunter.',
  /** @param {number} count of reports @param {number} subtrees */
  pivotal: (count, subtrees) => {
    const framed =
      count === 0
        ? 'Wenn sich eine einzige Nachricht änderte, bliebe diese Entscheidung gleich.'
        : `Mit Rahmen: ${messages(count)}. Wenn sich eine davon änderte, änderte sich diese ` +
          'Entscheidung.';
    return subtrees === 0 ? framed : `${framed} Hervorgehoben: die Mehrheiten, die entscheiden.`;
  },
};
