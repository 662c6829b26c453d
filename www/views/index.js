// Lists all views of the side panel, and the five tabs that contain them. The panel, the embedding
// parameters, lessons and the keyboard shortcuts all look up views here.

import { loadWithTranslations, tFor } from '../i18n/index.js';
import { programSource } from '../store/state.js';
import { switchView } from '../ui/view.js';
import * as story from './story/list.js';

/** @import { View } from '../store/algorithm-ui.js' */
/** @import { State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Mount } from '../ui/view.js' */

/** @typedef {{ commands: import('../store/commands/index.js').Commands }} ViewServices */

/** The tabs, from left to right. Each is named after one of its views. */
export const TABS = ['story', 'details', 'diagram', 'many-runs', 'code'];

/**
 * Creates a view whose code is loaded when it is first opened. The translations in the `later`
 * group are loaded along with it.
 * @template Services
 * @param {(state: State) => Promise<{ mount: Mount<Services> }>} load
 * @returns {Mount<Services>}
 */
export const lazyView = (load) => (el, store, services) => {
  /** @type {(() => void) | null} */
  let unmount = () => {};
  loadWithTranslations(() => load(store.state()), 'later').then(
    ({ mount }) => unmount && (unmount = mount(el, store, services)),
  );
  return () => {
    unmount?.();
    unmount = null;
  };
};

const spacetime = lazyView(() => import('./spacetime/view.js'));
const howItWorks = lazyView(() => import('./how-it-works/view.js'));
const editor = lazyView(({ programs }) =>
  /** @type {NonNullable<State['programs']>} */ (programs).loadEditor(),
);
const lazyWorlds = lazyView(() => import('./worlds.js'));

/**
 * The view that replaces the stage while the user compares two runs.
 */
export const worlds = switchView(({ rules, comparison }) =>
  !rules.isLesson && comparison ? lazyWorlds : null,
);

/**
 * Returns the algorithm's own view for the "Diagram" tab.
 * @param {Pick<Store, 'run'>} store
 * @returns {View | null} null if the algorithm has no diagram for the current run
 */
export function algorithmDiagram(store) {
  const run = store.run();
  return run?.ui.views?.diagram?.(run) ?? null;
}

/** @type {View} */
const diagram = switchView((_, store) => algorithmDiagram(store) ?? spacetime);

/**
 * All views of the side panel, by name. The name appears in URLs (`?view=name`) and in the key of
 * the UI text for the view's title (`view-name`).
 * @type {Record<string, { tab: string, mount: View }>}
 */
export const VIEWS = {
  story: { tab: 'story', mount: story.mount },
  details: { tab: 'details', mount: lazyView(() => import('./details/view.js')) },
  diagram: { tab: 'diagram', mount: diagram },
  blocks: {
    tab: 'diagram',
    mount: switchView(({ ui }, store) => (store.run()?.ui ?? ui)?.views?.blocks ?? (ui && diagram)),
  },
  spacetime: { tab: 'diagram', mount: spacetime },
  events: { tab: 'story', mount: lazyView(() => import('./events.js')) },
  'many-runs': { tab: 'many-runs', mount: lazyView(() => import('./many-runs/view.js')) },
  code: { tab: 'code', mount: switchView((state) => (programSource(state) ? editor : howItWorks)) },
};

/**
 * Returns the name of the view that a tab shows when it is opened.
 * @type {(state: Pick<State, 'ui'>, tab: string) => string}
 */
export const firstView = ({ ui }, tab) => (tab === 'diagram' && ui?.views?.blocks ? 'blocks' : tab);

/** The valid values of the URL parameter `view`. */
export const VIEW_NAMES = ['stage', ...Object.keys(VIEWS)];

/**
 * Lists the views that are available for the current run, by name. Not every algorithm has blocks
 * or a diagram of its own.
 * @param {Pick<Store, 'run'>} store
 */
export function availableViews(store) {
  /** @type {Record<string, unknown>} */
  const isMissing = { blocks: !store.run()?.ui.views?.blocks, diagram: !algorithmDiagram(store) };
  return Object.keys(VIEWS).filter((name) => !isMissing[name]);
}

/**
 * Returns the name of the view to show when `name` is requested. If that view is not available for
 * this run, the fallback is the algorithm's own diagram, or else the space-time diagram.
 * @param {Pick<Store, 'run'>} store
 * @param {string} name
 */
export function shownView(store, name) {
  const names = availableViews(store);
  return [name, 'diagram'].find((candidate) => names.includes(candidate)) ?? 'spacetime';
}

/**
 * The name of the view that the panel shows. Falls back to the story if the URL names the stage or
 * an unknown view.
 * @param {Pick<State, 'view'>} state
 */
export const activeView = ({ view }) => (Object.hasOwn(VIEWS, view) ? view : 'story');

/**
 * Returns the name under which the title of a tab or view is translated. This is normally `name`
 * itself. A built-in algorithm has a description instead of code, so its `code` tab uses the name
 * `algorithm`.
 * @param {Pick<State, 'preview'>} state
 * @param {string} name
 */
export const titleKey = (state, name) =>
  name === 'code' && !programSource(state) ? 'algorithm' : name;

/**
 * The translated title of a view.
 * @param {Pick<State, 'preview'>} state
 * @param {string} name
 */
export const viewTitle = (state, name) =>
  tFor(state.preview?.parsed, `view-${titleKey(state, name)}`);
