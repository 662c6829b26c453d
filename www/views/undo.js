// Renders the "Undo" and "Redo" buttons for the user's changes to the scenario, and the "Compare"
// button, which shows the runs before and after the last change side by side.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { comparableStep, currentStep, reachableStep } from '../store/history.js';
import { iconButton } from '../ui/buttons.js';
import * as icons from '../ui/icons.js';
import { defineView } from '../ui/view.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { Mount } from '../ui/view.js' */

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView((_, { commands }) => ({
  reads: ['history', 'comparison', 'rules', 'opened'],
  render(state) {
    const { history, comparison, rules } = state;
    const previous = reachableStep(state, -1);
    const next = reachableStep(state, 1);
    const compare = html`<button data-action="compare" aria-pressed=${comparison !== null}
      @click=${commands.toggleComparison}>${t('comparison-toggle')}</button>`;
    // Show the undo and redo buttons only once the user has edited a scenario. Opening a scenario
    // can be undone too, but only with the keyboard shortcut.
    const hasChanges = currentStep(history)?.isUserAuthored || next;
    /** @type {(action: 'undo' | 'redo', step: unknown, keys: string) => unknown} */
    const historyButton = (action, step, keys) =>
      iconButton(action, icons[action], t(`history-${action}`), commands[action], {
        disabled: !step,
        keys,
      });
    const historyButtons = [
      historyButton('undo', previous, 'Control+Z'),
      historyButton('redo', next, 'Control+Shift+Z'),
    ];
    // Lies and chosen winners have their own ways back, and a phone has room for one button.
    if (rules.isLesson)
      return previous && rules.parts.includes('actions') ? historyButtons[0] : nothing;
    return html`${comparison || comparableStep(history) ? compare : nothing}${hasChanges ? historyButtons : nothing}`;
  },
}));
