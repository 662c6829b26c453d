// The button “Find a run that fails” below the stage. It loads the checker on first use.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { usableSettings } from '../store/state.js';
import { linkButton } from '../ui/buttons.js';
import { defineView } from '../ui/view.js';

/** @import { Commands } from '../store/commands/index.js' */

/**
 * One button both starts and stops the checker's search for a failing run, so that the keyboard
 * focus is not lost when the search starts.
 * @type {import('../ui/view.js').Mount<{ commands: Commands }>}
 */
export const mount = defineView(({ store }, { commands }) => {
  async function toggle() {
    const { check, stopCheck } = await commands.programs();
    return store.state().check.isBusy ? stopCheck() : check();
  }

  return {
    reads: ['check', 'preview', 'lesson', 'phase', 'programs'],
    render(state, run) {
      // The search works by adding faults, which is impossible in a large run that is computed
      // without messages.
      const isTooLarge = run?.trace.header.has_messages === false;
      const parsed = usableSettings(state);
      if (state.lesson || !parsed || isTooLarge || state.ui?.guaranteesNothing) return nothing;
      const view = state.programs?.checkView;
      const label = view?.buttonText(state, 'check-find') ?? t('check-find');
      return html`<div class="check-result" role="status">${view?.searchStatus(state)}</div>
        ${view?.progress(state.check)}
        ${linkButton('find-failure', label, toggle)}`;
    },
  };
});
