// Every sentence of the page in German. {a} and {r} stand for the values Angriff and Rückzug in
// their colours; {a:den Angriff} gives them another wording in the same colour.

import { drafts } from './drafts.js';
import { interventions } from './interventions.js';
import { settingsPanel } from './settings.js';
import { errors } from './errors.js';
import { network } from './network.js';
import { search } from './search.js';
import { votesSettings } from './votes-settings.js';
import { number } from './format.js';
/** @import { Strings } from '../strings.js' */

/** @type {Strings} */
export const de = Object.freeze({
  number,
  interventions,
  network,
  search,
  votesSettings,
  drafts,
  ...settingsPanel,
  ...errors,
  close: 'Schließen',
  helpTitle: 'Tastenkürzel',
});
