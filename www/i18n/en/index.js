// Every sentence of the page in English. {a} and {r} stand for the values Attack and Retreat in
// their colours; {a:attack} gives them another wording in the same colour.

import { drafts } from './drafts.js';
import { interventions } from './interventions.js';
import { settingsPanel } from './settings.js';
import { errors } from './errors.js';
import { network } from './network.js';
import { search } from './search.js';
import { votesSettings } from './votes-settings.js';
import { number } from './format.js';
/** @typedef {{ name: (node: number) => string, commander: number | null }} NodeNames who is who */

export const en = Object.freeze({
  number,
  interventions,
  network,
  search,
  votesSettings,
  drafts,
  ...settingsPanel,
  ...errors,
  close: 'Close',
  helpTitle: 'Keyboard shortcuts',
});
