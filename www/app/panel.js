// The panel beside the animation: five tabs, the choice between the views of a tab, and the view.
// A view is loaded when it is first opened.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { defineView } from '../ui/view.js';
import { whyBar } from '../ui/why.js';
import { activeView, openTab, TABS, viewsOf, viewTitle } from '../views/index.js';

/** @import { Store } from '../store/store.js' */
/** @import { Mount } from '../ui/view.js' */
/** @import { ViewEntry, ViewServices } from '../views/index.js' */

/** On a narrow screen the panel is below the visible part of the page. */
export function scrollToPanel() {
  document.getElementById('panel')?.scrollIntoView({ block: 'start' });
  document.getElementById('panel-body')?.focus({ preventScroll: true });
}

/** Moves from tab to tab with the arrow keys. @param {KeyboardEvent} event */
function moveFocus(event) {
  const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key] ?? 0;
  if (step === 0) return;
  event.stopPropagation();
  const list = /** @type {Element} */ (event.currentTarget);
  const tabs = [...list.querySelectorAll('button')];
  const next = tabs.at((tabs.findIndex((tab) => tab === event.target) + step) % tabs.length);
  next?.focus();
  next?.click();
}

/** @param {Store} store @param {ViewEntry} active */
function tabList(store, active) {
  return html`<div class="tabs" role="tablist" aria-label=${t('panel-tabs')} @keydown=${moveFocus}>
    ${TABS.map(
      (tab) => html`<button role="tab" id="tab-${tab}" aria-controls="tab-panel"
        aria-selected=${tab === active.tab} tabindex=${tab === active.tab ? 0 : -1}
        @click=${() => openTab(store, tab)}>${t(`tab-${tab}`)}</button>`,
    )}</div>`;
}

/** @param {Store} store @param {ViewEntry} active */
function viewChoice(store, active) {
  const views = viewsOf(store.state()).filter(({ tab }) => tab === active.tab);
  if (views.length < 2) return nothing;
  return html`<div class="view-choice" role="group" aria-labelledby="tab-${active.tab}">
    ${views.map(
      ({ name }) => html`<button id="view-${name}" aria-pressed=${name === active.name}
        @click=${() => store.dispatch({ type: 'view', view: name })}>${viewTitle(name)}</button>`,
    )}</div>`;
}

const mountFailure = defineView(() => ({
  render: () => html`<p class="quiet pad" role="alert">${t('panel-load-failed')}</p>`,
}));

/** @type {Mount<ViewServices>} */
export const mount = defineView(({ store }, services) => {
  const body = Object.assign(document.createElement('div'), { id: 'panel-body', tabIndex: 0 });
  /** @type {{ view: ViewEntry, unmount?: () => void } | null} */
  let current = null;

  /** @param {ViewEntry} view */
  async function open(view) {
    current?.unmount?.();
    if (current) body.scrollTo(0, 0);
    const request = { view };
    current = request;
    body.className = `panel-body panel-${view.name}`;
    body.setAttribute('role', 'group');
    body.setAttribute('aria-label', viewTitle(view.name));
    try {
      const module = await view.load();
      if (current === request) current.unmount = module.mount(body, store, services);
    } catch (error) {
      if (current === request) current.unmount = mountFailure(body, store);
      console.error(error);
    }
  }

  return {
    reads: ['view', 'preview', 'why'],
    render(state) {
      const active = activeView(state);
      return html`<div class="why-container">${whyBar(store)}</div>${tabList(store, active)}
        <div id="tab-panel" class="tab-panel" role="tabpanel" aria-labelledby="tab-${active.tab}">
          ${viewChoice(store, active)}${body}</div>`;
    },
    updated(state) {
      const active = activeView(state);
      if (active !== current?.view) open(active);
    },
    dispose: () => current?.unmount?.(),
  };
});
