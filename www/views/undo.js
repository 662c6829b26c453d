// The buttons that undo and redo the user's changes, and Compare.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { comparableStep, current, redoStep, undoStep } from '../store/history.js';
import { iconButton } from '../ui/buttons.js';
import * as icons from '../ui/icons.js';
import { defineView } from '../ui/view.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { Mount } from '../ui/view.js' */

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView((_, { commands }) => ({
  reads: ['history', 'comparison'],
  render({ history, comparison }) {
    const compare = html`<button data-action="compare" aria-pressed=${comparison !== null}
      @click=${commands.toggleComparison}>${t('comparison-toggle')}</button>`;
    // Show the buttons only once the user has made an edit. The keyboard shortcut can also undo
    // opening a scenario.
    const hasChanges = current(history)?.madeHere || redoStep(history);
    /** @type {(action: 'undo' | 'redo', step: unknown, keys: string) => unknown} */
    const move = (action, step, keys) =>
      iconButton(action, icons[action], t(`history-${action}`), commands[action], {
        disabled: !step,
        keys,
      });
    const steps = [
      move('undo', undoStep(history), 'Control+Z'),
      move('redo', redoStep(history), 'Control+Shift+Z'),
    ];
    return html`${comparison || comparableStep(history) ? compare : nothing}${hasChanges ? steps : nothing}`;
  },
}));
