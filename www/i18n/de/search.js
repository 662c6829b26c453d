// The sentences of the search for the worst lie in German.

import { plural } from './format.js';

/** @param {number} count */
const generals = (count) => plural(count, 'loyaler General', 'loyale Generäle');
/** @param {number} count */
const lies = (count) => plural(count, 'Kombination', 'Kombinationen');

export const search = {
  title: 'Die schlimmsten Lügen',
  intro:
    'Die Seite kann Lügen dieser Verräter suchen, die Übereinstimmung oder Gültigkeit ' +
    'verletzen.',
  /** What lies can be searched for. */
  goals: {
    most: 'Die schlimmsten Lügen suchen',
    agreement: 'Wenigste Lügen gegen Übereinstimmung',
    validity: 'Wenigste Lügen gegen Gültigkeit',
  },
  further: 'Länger suchen',
  stop: 'Anhalten',
  open: 'Diesen Lauf zeigen',
  /** @param {number} tried @param {number} harm */
  progress: (tried, harm) =>
    `${lies(tried)} von Lügen probiert. ${
      harm === 0
        ? 'Bisher schadet keine.'
        : `Die schlimmste schadet so: ${generals(harm)} ${
            harm === 1 ? 'entscheidet' : 'entscheiden'
          } falsch.`
    }`,
  opened: 'Das ist der gezeigte Lauf.',
  /** @param {number} tried */
  stopped: (tried) => `Angehalten nach ${lies(tried)}.`,
  failed: 'Die Suche ist fehlgeschlagen. ',
  refused:
    'Die Seite kann diesen Lauf nicht durchsuchen. Es dürfen nur wenige Generäle sein, und ' +
    'keine Nachricht darf verloren gehen.',
};
