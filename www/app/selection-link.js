// The button below the animation that leads to the details of the selection. Only narrow screens
// show it, because there the panel is below the visible part of the page.

import { html, nothing } from 'lit';
import * as icons from '../ui/icons.js';
import { fullName, messageName } from '../ui/names.js';
import { defineView } from '../ui/view.js';
import { scrollToPanel } from './panel.js';
import { t } from '../i18n/index.js';

/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */

/** @param {State} state @param {Run} run @returns {string | null} */
function nameOf(state, { trace }) {
  const { selection } = state;
  if (selection?.kind === 'node') return fullName(state, selection.id);
  if (selection?.kind !== 'message') return null;
  return messageName(trace, selection.id);
}

export const mount = defineView(({ store }) => {
  const go = () => {
    store.dispatch({ type: 'view', view: 'details' });
    scrollToPanel();
  };
  return {
    reads: ['selection', 'phase', 'scenario'],
    render: (state) => {
      const run = store.run();
      const name = run && state.phase === 'ready' ? nameOf(state, run) : null;
      return name === null
        ? nothing
        : html`<button data-action="closer" @click=${go}>
          ${t('header-selection', { name })} ${icons.chevron}</button>`;
    },
  };
});
