// Renders the "Find a run that fails" button below the stage. The checker is loaded when the button
// is first used.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { usableSettings } from '../store/state.js';
import { linkButton } from '../ui/buttons.js';
import { defineView } from '../ui/view.js';

/** @import { Commands } from '../store/commands/index.js' */

/**
 * Mounts the button that starts the checker's search for a failing run. The same button stops the
 * search and later opens its result, which saves space and keeps the keyboard focus in place.
 * @type {import('../ui/view.js').Mount<{ commands: Commands }>}
 */
export const mount = defineView(({ store, query }, { commands }) => {
  async function toggle() {
    const { check, stopCheck } = await commands.programs();
    return store.state().check.isBusy ? stopCheck() : check();
  }

  function searchAgain() {
    query('[data-action=find-failure]').focus();
    return toggle();
  }

  return {
    reads: ['check', 'preview', 'rules', 'phase', 'programs', store.run],
    render(state, run) {
      // The search works by adding faults, which is impossible in a run that is too large to
      // simulate message by message.
      const isTooLarge = state.phase === 'refused' || run?.trace.header.has_messages === false;
      const parsed = usableSettings(state);
      if (state.rules.isLesson || !parsed || isTooLarge) return nothing;
      const search = state.ui?.search;
      if (search === false || search?.isPointless?.(parsed)) return nothing;
      const view = state.programs?.checkView;
      const result = view?.searchResult(state);
      const hasFailed = Boolean(run?.report.violations.length);
      // An earlier “No failure found” would contradict a run that the user has since made fail.
      const isFoundRun = result && state.check.report?.violation;
      if (hasFailed && !isFoundRun && !state.check.isBusy) return nothing;
      const label = view?.buttonText(state, 'check-find') ?? t('check-find');
      const popover = html`<div id="search-result" popover><p>${result?.sentences}</p>
        ${hasFailed ? nothing : linkButton('search-again', label, searchAgain)}</div>`;
      return html`${view?.progress(state.check)}
        <div role="status"><button class="plain link" data-action="find-failure"
          popovertarget=${result ? 'search-result' : nothing} @click=${result ? nothing : toggle}
          >${result?.summary ?? label}</button></div>
        ${result ? popover : nothing}`;
    },
  };
});
