// The buttons that undo and redo the user's changes, and Compare.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { comparableStep, current, redoStep, undoStep } from '../store/history.js';
import * as icons from '../ui/icons.js';
import { defineView } from '../ui/view.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { Mount } from '../ui/view.js' */

/**
 * @param {'undo' | 'redo'} action
 * @param {boolean} enabled
 * @param {() => void} onClick
 * @param {string} keys
 */
function button(action, enabled, onClick, keys) {
  const label = t(`history-${action}`);
  return html`<button class="tool" data-action=${action} aria-label=${label} title=${label}
    aria-keyshortcuts=${keys} ?disabled=${!enabled} @click=${onClick}>${icons[action]}</button>`;
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView((_, { commands }) => ({
  reads: ['history', 'comparison'],
  render({ history, comparison }) {
    const compare = html`<button data-action="compare" aria-pressed=${comparison !== null}
      @click=${commands.toggleComparison}>${t('comparison-toggle')}</button>`;
    // Shown once the user has changed something. The keyboard also undoes opening a scenario.
    const hasChanges = current(history)?.madeHere || redoStep(history);
    const steps = html`${button('undo', undoStep(history) !== null, commands.undo, 'Control+Z')}
      ${button('redo', redoStep(history) !== null, commands.redo, 'Control+Shift+Z')}`;
    return html`${comparison || comparableStep(history) ? compare : nothing}${hasChanges ? steps : nothing}`;
  },
}));
