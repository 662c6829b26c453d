// The one list of views. Tabs, the export, links, the embed's parameters and the keyboard read it.
// A view is a folder: index.js declares it, and view.js draws it and is loaded when it is opened.

import { hasPart } from '../store/state.js';
import { strings } from '../i18n/strings.js';
import { algorithm } from './algorithm/index.js';
import { chain } from './chain/index.js';
import { compare } from './compare/index.js';
import { graph } from './graph/index.js';
import { inspector } from './inspector/index.js';
import { log } from './log/index.js';
import { logs } from './logs/index.js';
import { map } from './map/index.js';
import { editor } from './editor/index.js';
import { spacetime } from './spacetime/index.js';
import { stage } from './stage/index.js';
import { table } from './table/index.js';
import { tree } from './tree/index.js';
import { votes } from './votes/index.js';

/** @import { Preview, RunTraits } from '../pkg/types.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Size } from '../draw/pen.js' */
/** @import { GalleryEntry } from '../scenarios/gallery.js' */
/** @import { Cells } from '../trace/csv.js' */
/** @import { Picture } from '../ui/picture.js' */

/** @typedef {Pick<RunTraits, 'commander' | 'votes' | 'payments' | 'blocks'
 * | 'editable'>} ShownTraits */
/**
 * What a view declares.
 * @typedef {object} View
 * @property {string} name in links, in the embed's parameters and in the names of exported files
 * @property {(traits: ShownTraits, values: Record<string, string | undefined>) => boolean} applies
 *   whether it can show a run with these traits and settings
 * @property {() => Promise<ViewModule>} load
 * @property {string} [title] in English, as long as the languages have no name for it
 * @property {string} [key] its keyboard shortcut
 * @property {boolean} [isMain] it is the page's main picture and has no tab
 */
/**
 * What view.js exports.
 * @typedef {object} ViewModule
 * @property {(el: HTMLElement, store: Store, services: ViewServices) => () => void} mount shows the
 *   view in an element; the answer removes it
 * @property {(store: Store, size: Size) => Picture | null} [picture] the view as an exported
 *   picture, null if the run has none
 * @property {Size} [pictureSize] in px; where the height is 0, it follows from the content
 * @property {Size} [paperSize] the same when it is printed, if that is not the same
 * @property {(store: Store) => boolean} [hasPicture] whether the export offers the picture now;
 *   always, if it is missing
 * @property {(state: State) => string} [caption] under the picture, in place of the run's name
 * @property {Record<string, ExportTable>} [tables] what can be exported as CSV, by name
 * @property {(store: Store, run: Run) => Iterable<string>} [text] the view as plain text, in pieces
 */
/** @typedef {{ commands: Commands, galleryEntries: GalleryEntry[] }} ViewServices */
/** @typedef {{ has: (run: Run, state: State) => boolean,
 *   cells: (state: State, run: Run) => Cells }} ExportTable */

/** In the order of the tabs. @type {View[]} */
export const VIEWS = [
  stage,
  editor,
  logs,
  inspector,
  graph,
  votes,
  table,
  chain,
  spacetime,
  tree,
  compare,
  map,
  log,
  algorithm,
];

/** The views that there are before the core has read a scenario: those of generals. */
const FIRST_RUN = {
  commander: true,
  votes: false,
  payments: false,
  blocks: false,
  editable: false,
};

/** @typedef {{ preview: Preview | null, hiddenParts?: readonly string[] }} Shown */

/** @param {Shown} state @returns {View[]} the views of a run */
export function viewsOf({ preview, hiddenParts = [] }) {
  const traits = preview?.valid?.traits ?? FIRST_RUN;
  const values = preview?.valid?.values ?? {};
  return VIEWS.filter(
    (view) => hasPart({ hiddenParts }, view.name) && view.applies(traits, values),
  );
}

/** @param {Shown} state @returns {string[]} the names of a run's tabs */
export const tabsOf = (state) =>
  viewsOf(state)
    .filter(({ isMain }) => !isMain)
    .map(({ name }) => name);

/** @param {string} name @returns {boolean} */
export const isTab = (name) => VIEWS.some((view) => view.name === name && !view.isMain);

/** @param {string} name @returns {View} */
export const viewNamed = (name) => /** @type {View} */ (VIEWS.find((view) => view.name === name));

/** @param {string} name @returns {string} what the page calls a view */
export const viewTitle = (name) => strings.views[name] ?? viewNamed(name).title ?? name;
