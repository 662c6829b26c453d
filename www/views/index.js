// The list of views, and the five tabs that hold them. The panel, the parameters of a frame and the
// keyboard read it. CONTRIBUTING.md explains how to add a view.

import { t } from '../i18n/index.js';

/** @import { Preview, Valid } from '../pkg/types.js' */
/** @import { State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Mount } from '../ui/view.js' */

/** From left to right. */
export const TABS = /** @type {const} */ (['details', 'diagram', 'code', 'events', 'runs']);

/** @typedef {(typeof TABS)[number]} Tab */
/** @typedef {(valid: Partial<Valid>) => unknown}
 *   Condition is true if a view can show a run with this scenario */
/** @typedef {{ mount: Mount<any> }} ViewModule `mount` is made by `defineView`; its services are
 *   `ViewServices` */
/** @typedef {{ commands: Commands }} ViewServices */

/**
 * @param {string} name in links (`?view=name`) and in the id of its title (`view-name`)
 * @param {Tab | null} tab null for the animation, which is beside the tabs
 * @param {() => Promise<ViewModule>} load
 * @param {Condition} [applies]
 */
const view = (name, tab, load, applies = () => true) => ({ name, tab, load, applies });

/** A tab opens with the first of its views that applies. */
export const VIEWS = [
  view('stage', null, () => import('./stage/view.js')),
  view('inspector', 'details', () => import('./details/view.js')),
  view(
    'graph',
    'diagram',
    () => import('../families/generals/graph/view.js'),
    ({ algorithm }) => algorithm === 'om',
  ),
  view(
    'votes',
    'diagram',
    () => import('../families/votes/diagram.js'),
    ({ family }) => family === 'votes',
  ),
  view(
    'table',
    'diagram',
    () => import('../families/payments/table/view.js'),
    ({ family }) => family === 'payments',
  ),
  view(
    'spacetime',
    'diagram',
    () => import('./spacetime/view.js'),
    ({ family }) => family !== 'payments',
  ),
  view(
    'tree',
    'diagram',
    () => import('../families/generals/tree/view.js'),
    ({ algorithm }) => algorithm === 'om',
  ),
  view('code', 'code', () => import('./editor/view.js')),
  view('log', 'events', () => import('./events.js')),
  view('many-runs', 'runs', () => import('./many-runs/view.js')),
];

/** @typedef {ReturnType<typeof view>} ViewEntry */

/** The views of a run. Without a valid scenario they are those of generals.
 * @param {{ preview: Preview | null }} state */
export function viewsOf({ preview }) {
  return VIEWS.filter(({ applies }) => applies(preview?.valid ?? {}));
}

/** The view that a tab opens: the one that the reader chose last, or else its first one.
 * @param {State} state @param {Tab} tab @returns {ViewEntry | undefined} */
export function viewInTab(state, tab) {
  const views = viewsOf(state).filter((entry) => entry.tab === tab);
  const chosen = [state.view, ...state.recentViews].flatMap((name) =>
    views.filter((entry) => entry.name === name),
  );
  return chosen[0] ?? views[0];
}

/** The view in the panel. If the run lacks the chosen one, it is another one of the same tab.
 * @param {State} state @returns {ViewEntry} */
export function activeView(state) {
  const tab = VIEWS.find(({ name }) => name === state.view)?.tab ?? 'details';
  return viewInTab(state, tab) ?? viewNamed('inspector');
}

/** @param {Store} store @param {Tab} tab */
export function openTab(store, tab) {
  const entry = viewInTab(store.state(), tab);
  if (entry) store.dispatch({ type: 'view', view: entry.name });
}

/** @param {string} name */
export const viewNamed = (name) =>
  /** @type {ViewEntry} */ (VIEWS.find((entry) => entry.name === name));

/** @param {string} name */
export const viewTitle = (name) => t(`view-${name}`);
