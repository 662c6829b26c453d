// The panel at the right: one view in a tab, or two side by side where the page is wide. A view is
// loaded when its tab is opened first.

import { html, nothing, render } from 'lit';
import { strings } from '../i18n/strings.js';
import * as icons from '../ui/icons.js';
import { whyBar } from '../ui/why.js';
import { tabsOf, viewNamed, viewTitle } from '../views/index.js';

/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */
/** @import { ViewServices } from '../views/index.js' */

/** @typedef {'tab' | 'secondTab'} Side the state's names of the two places for a view */
/** @typedef {{ matches: boolean, addEventListener: MediaQueryList['addEventListener'],
 *   removeEventListener: MediaQueryList['removeEventListener'] }} Query */
/** @typedef {{ wide: Query, wider: Query }} Room whether two views fit: `wide` without the settings
 *   panel, `wider` beside it */

/** The ids of each place's elements, and its label. */
const PLACES = {
  tab: { prefix: 'tab', body: 'panel-body', label: strings.panel },
  secondTab: { prefix: 'beside', body: 'beside-body', label: strings.beside },
};

/** On a narrow screen the panel is below the visible part of the page. */
export function scrollToPanel() {
  document.getElementById('panel')?.scrollIntoView({ block: 'start' });
  document.getElementById('panel-body')?.focus({ preventScroll: true });
}

/** @param {State} state @param {Room} room @returns {boolean} */
const hasRoom = ({ settingsOpen }, { wide, wider }) => (settingsOpen ? wider : wide).matches;

/** Moves from tab to tab with the arrow keys.
 * @param {Store} store @param {Side} side @param {KeyboardEvent} event */
function moveFocus(store, side, event) {
  const direction = document.documentElement.dir === 'rtl' ? -1 : 1;
  const step = direction * ({ ArrowRight: 1, ArrowLeft: -1 }[event.key] ?? 0);
  if (step === 0) return;
  event.stopPropagation();
  const state = store.state();
  const tabs = tabsOf(state);
  const at = tabs.indexOf(state[side] ?? tabs[0]);
  const next = tabs[(at + step + tabs.length) % tabs.length];
  store.dispatch({ type: side, tab: next });
  const list = /** @type {HTMLElement} */ (event.currentTarget);
  /** @type {HTMLElement | null} */ (
    list.querySelector(`#${PLACES[side].prefix}-${next}`)
  )?.focus();
}

/** @param {Store} store @param {Side} side @param {string} shown @param {unknown} [tool] */
function pane(store, side, shown, tool = null) {
  const { prefix, body, label } = PLACES[side];
  return html`<div class="pane pane-${prefix}"><div class="tab-row">
    <div class="tabs" role="tablist" aria-label=${label}
      @keydown=${(/** @type {KeyboardEvent} */ event) => moveFocus(store, side, event)}>
      ${tabsOf(store.state()).map(
        (name) => html`<button role="tab" id="${prefix}-${name}"
        aria-controls=${body}
        aria-selected=${name === shown ? 'true' : 'false'} tabindex=${name === shown ? 0 : -1}
        @click=${() => store.dispatch({ type: side, tab: name })}>${viewTitle(name)}</button>`,
      )}
    </div>${tool}</div>
    <div id=${body} role="tabpanel" aria-labelledby="${prefix}-${shown}"
      class="panel-body panel-${shown}" tabindex="0"></div></div>`;
}

/** The button that opens or closes the second view. @param {Store} store @param {boolean} two */
function splitButton(store, two) {
  const label = two ? strings.oneView : strings.twoViews;
  return html`<button class="ghost icon-only split" aria-pressed=${two ? 'true' : 'false'}
    aria-label=${label} title=${label}
    @click=${() => store.dispatch({ type: 'split', on: !two })}>${icons.split}</button>`;
}

/**
 * Loads a view and mounts it, unless another one has replaced it in the meantime.
 * @param {string} name @param {HTMLElement} body @param {Store} store
 * @param {ViewServices} services
 * @returns {() => void} removes the view
 */
function mountView(name, body, store, services) {
  let removed = false;
  let unmount = () => {};
  viewNamed(name)
    .load()
    .then((view) => {
      if (!removed) unmount = view.mount(body, store, services);
    })
    .catch((error) => {
      if (removed) return;
      render(html`<p class="quiet pad" role="alert">${strings.viewFailed}</p>`, body);
      unmount = () => render(null, body);
      console.error(error);
    });
  return () => {
    removed = true;
    unmount();
  };
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {ViewServices} services
 * @param {Room} room
 * @returns {() => void} unmount
 */
export function mount(el, store, services, room) {
  /** @type {Record<Side, { name: string | null, unmount: () => void }>} */
  const shown = { tab: { name: null, unmount() {} }, secondTab: { name: null, unmount() {} } };

  /** Puts a view into its place, if it is not there yet.
   * @param {Side} side @param {string | null} name */
  function fill(side, name) {
    if (shown[side].name === name) return;
    shown[side].unmount();
    const body = /** @type {HTMLElement | null} */ (el.querySelector(`#${PLACES[side].body}`));
    if (shown[side].name) body?.scrollTo(0, 0);
    shown[side] = {
      name,
      unmount: name && body ? mountView(name, body, store, services) : () => {},
    };
  }

  function draw() {
    const state = store.state();
    const fits = hasRoom(state, room);
    const second = fits ? state.secondTab : null;
    if (second === null) fill('secondTab', null);
    // The map may fill the whole page, until one of its runs is opened.
    const fullWidth = state.map.fullWidth && state.tab === 'map';
    el.parentElement?.classList.toggle('page-map', fullWidth);
    render(
      html`<div class="why-place">${whyBar(store)}</div>
      <div class="panes ${second ? 'panes-two' : ''}">
        ${pane(store, 'tab', state.tab, fits ? splitButton(store, second !== null) : nothing)}
        ${second ? pane(store, 'secondTab', second) : nothing}</div>`,
      el,
    );
    fill('tab', state.tab);
    fill('secondTab', second);
  }

  draw();
  const stop = store.subscribe((state, before) => {
    const reads = /** @type {const} */ (['tab', 'secondTab', 'settingsOpen', 'preview', 'why']);
    const changed = reads.some((key) => state[key] !== before[key]);
    if (changed || state.map.fullWidth !== before.map.fullWidth) draw();
  });
  room.wide.addEventListener('change', draw);
  room.wider.addEventListener('change', draw);
  return () => {
    room.wide.removeEventListener('change', draw);
    room.wider.removeEventListener('change', draw);
    stop();
    shown.tab.unmount();
    shown.secondTab.unmount();
    render(null, el);
  };
}
