// “Find a run that fails”, the button below the stage. It loads the checker when it is first needed.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { usableSettings } from '../store/state.js';
import { defineView } from '../ui/view.js';

/** @import { Commands } from '../store/commands/index.js' */

/**
 * One button starts and stops, so that it keeps the focus.
 * @type {import('../ui/view.js').Mount<Commands>}
 */
export const mount = defineView(({ store }, commands) => {
  async function toggle() {
    const { check, stopCheck } = await commands.programs();
    return store.state().check.isBusy ? stopCheck() : check();
  }

  return {
    reads: ['check', 'preview', 'lesson', 'phase', 'programs'],
    render(state) {
      // A search adds faults, and a run without messages can have none.
      const isTooLarge = store.run()?.trace.header.has_messages === false;
      if (state.lesson || !usableSettings(state) || isTooLarge || state.ui?.guaranteesNothing)
        return nothing;
      const view = state.programs?.checkView;
      return html`<div class="check-result" role="status">${view?.searchStatus(state)}</div>
        ${view?.progress(state.check)}
        <button class="plain link" data-action="find-failure" @click=${toggle}
          >${view?.buttonText(state, 'check-find') ?? t('check-find')}</button>`;
    },
  };
});
