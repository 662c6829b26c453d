// Renders the placeholder that replaces the stage while there is no run. It shows a progress bar, a
// button to continue, or the computed result of a run that is too large to simulate.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { isScenarioError } from '../store/state.js';
import { parseParams } from '../scenario/text.js';
import { button } from '../ui/buttons.js';
import { defineView, paint, measurePictureArea } from '../ui/view.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { State } from '../store/state.js' */
/** @import { Mount } from '../ui/view.js' */

/**
 * Renders the note that a tab shows when there is no run. Renders nothing while the page is
 * starting or a run is being computed.
 * @param {State} state
 */
export const noRunNote = ({ phase }) =>
  ['starting', 'running'].includes(phase)
    ? nothing
    : html`<p class="quiet pad">${t('panel-no-run')}</p>`;

/**
 * @param {State} state
 * @param {Commands} commands
 */
function progressBar({ progress }, commands) {
  const { sent = 0, expected = null, prepared } = progress ?? {};
  const id = expected ? 'narration-progress' : 'narration-progress.open';
  return html`<div class="working">
    <progress value=${prepared ?? (expected ? sent / expected : nothing)}></progress>
    <span>${t(prepared === undefined ? id : 'narration-progress.layout', { sent, all: expected || sent })}</span>
    ${button('stop', t('notice-stop'), commands.stopRun)}
  </div>`;
}

/**
 * Some scenarios have too many messages to simulate, but their result can be computed directly.
 * Returns that result, or null for any other scenario.
 * @param {State} state
 */
export function resultWithoutRun({ phase, preview, ui }) {
  if (phase !== 'refused' || !preview?.parsed) return null;
  if (preview.errors.some(isScenarioError)) return null;
  return ui?.resultWithoutRun?.(preview.parsed) ?? null;
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store, query }, { commands }) => ({
  reads: ['phase', 'progress', 'preview'],
  responsive: true,
  updated(state) {
    const result = resultWithoutRun(state);
    if (!result) return;
    const svg = query('.known-result');
    const room = measurePictureArea(svg);
    paint(svg, result.picture(room), room.scale);
  },
  render(state) {
    const { phase } = state;
    if (['starting', 'ready', 'invalid'].includes(phase)) return nothing;
    if (phase === 'running') return progressBar(state, commands);
    if (phase === 'refused') {
      const result =
        resultWithoutRun(state) && html`<svg class="known-result" aria-hidden="true"></svg>`;
      const repair = () => store.dispatch({ type: 'dialog', dialog: 'settings' });
      return [result, button('repair', t('settings-repair'), repair, 'primary')];
    }
    const runAgain = () => {
      const { scenario, opened, comparison } = store.state();
      // A link that names a moment still opens there. Other runs play from the start.
      if (opened?.from === 'link' && parseParams(opened.text).at)
        commands.openRun(opened.text, {
          from: 'link',
          compare: comparison?.scenario,
          look: opened.look,
          confirmed: true,
        });
      else
        commands.openRun(scenario || (opened?.text ?? ''), { from: 'settings', confirmed: true });
    };
    const label = t(phase === 'asking' ? 'settings-run-anyway' : 'settings-run-again');
    return button('again', label, runAgain, 'primary');
  },
}));
