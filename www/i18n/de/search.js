// The sentences of the search for the worst lie in German.

import { plural } from './format.js';

/** @param {number} count */
const lies = (count) => plural(count, 'Kombination', 'Kombinationen');

export const search = {
  /** @param {number} tried */
  stopped: (tried) => `Angehalten nach ${lies(tried)}.`,
  failed: 'Die Suche ist fehlgeschlagen. ',
  refused:
    'Die Seite kann diesen Lauf nicht durchsuchen. Es dürfen nur wenige Generäle sein, und ' +
    'keine Nachricht darf verloren gehen.',
};
