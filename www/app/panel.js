// The panel next to the stage, with its five tabs and the active view. It also has buttons to
// switch between the algorithm's own diagrams and the space-time diagram.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { enlargeButton } from '../ui/enlarge.js';
import { DIAGRAM_VIEWS } from '../store/address.js';
import { defineView, switchView } from '../ui/view.js';
import {
  activeView,
  availableViews,
  firstView,
  shownView,
  TABS,
  titleKey,
  VIEWS,
  viewTitle,
} from '../views/index.js';

/** @import { Store } from '../store/store.js' */
/** @import { View } from '../store/algorithm-ui.js' */

/** Scrolls the panel into view and focuses it. On a narrow screen the panel is below the fold. */
export function scrollToPanel() {
  document.getElementById('panel')?.scrollIntoView({ block: 'start' });
  document.getElementById('panel-body')?.focus({ preventScroll: true });
}

/**
 * Moves from tab to tab with the arrow keys.
 * @param {KeyboardEvent} event
 */
function moveTabFocus(event) {
  const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key] ?? 0;
  if (step === 0) return;
  event.stopPropagation();
  const list = /** @type {Element} */ (event.currentTarget);
  const tabs = [...list.querySelectorAll('button')];
  const next = tabs.at((tabs.findIndex((tab) => tab === event.target) + step) % tabs.length);
  next?.focus();
  next?.click();
}

/**
 * @param {Store} store
 * @param {string} active
 */
function tabList(store, active) {
  /** @param {string} view */
  function openTab(view) {
    store.dispatch({ type: 'view', view });
    // On a small screen, the content of the tab is below the fold.
    document.getElementById('panel')?.scrollIntoView({ block: 'nearest' });
  }
  return html`<div class="tabs" role="tablist" aria-label=${t('panel-tabs')} @keydown=${moveTabFocus}>
    ${TABS.map(
      (tab) => html`<button role="tab" id="tab-${tab}" aria-controls="tab-panel"
        aria-selected=${tab === active} tabindex=${tab === active ? 0 : -1}
        @click=${() => openTab(firstView(store.state(), tab))}>${t(`tab-${titleKey(store.state(), tab)}`)}</button>`,
    )}</div>`;
}

/**
 * @param {Store} store
 * @param {string} active
 */
function diagramButtons(store, active) {
  if (VIEWS[active].tab !== 'diagram') return nothing;
  const names = DIAGRAM_VIEWS.filter((name) => availableViews(store).includes(name));
  return html`<div class="view-choice" role="group" aria-labelledby="tab-diagram">
    ${(names.length > 1 ? names : []).map(
      (name) => html`<button id="view-${name}" aria-pressed=${name === shownView(store, active)}
        @click=${() => store.dispatch({ type: 'view', view: name })}>${viewTitle(store.state(), name)}</button>`,
    )}${enlargeButton()}</div>`;
}

/** @type {View} */
const mountActiveView = switchView((state) => VIEWS[activeView(state)].mount);

/** @type {View} */
export const mount = defineView(({ store }, services) => {
  const body = Object.assign(document.createElement('div'), {
    id: 'panel-body',
    tabIndex: 0,
    role: 'group',
  });
  /** @type {(() => void) | undefined} */
  let unmount;
  return {
    reads: ['view', 'preview', store.run],
    render(state) {
      const active = activeView(state);
      const { tab } = VIEWS[active];
      return html`${tabList(store, tab)}
        <div id="tab-panel" class="tab-panel" role="tabpanel" aria-labelledby="tab-${tab}">
          ${diagramButtons(store, active)}${body}</div>`;
    },
    updated(state, previous) {
      body.className = `panel-body panel-${activeView(state)}`;
      body.ariaLabel = viewTitle(state, activeView(state));
      if (previous && state.view !== previous.view) body.scrollTo(0, 0);
      // Views measure themselves, so the body must be in the page first.
      unmount ??= mountActiveView(body, store, services);
    },
    dispose: () => unmount?.(),
  };
});
