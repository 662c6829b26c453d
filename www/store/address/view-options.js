// How the page shows a run, as parameters in the query of an address: the open view, the layout of
// a network, and the item that the stage follows. They do not change the run.

import { START } from '../state.js';

/** @import { Layout, State } from '../state.js' */

/** @typedef {{ view?: string, layout?: string, follow?: string }} ViewOptions */
export const VIEW_OPTIONS = /** @type {const} */ (['view', 'layout', 'follow']);

/** @type {readonly Layout[]} */
const LAYOUTS = ['place', 'force', 'hops', 'race'];
/** @param {string} name @returns {name is Layout} */
const isLayout = (name) => LAYOUTS.includes(/** @type {Layout} */ (name));

/** @param {State} state @returns {ViewOptions} the options that differ from the default */
export function viewOptionsOf({ view, layout, followedItem }) {
  return {
    ...(view === START.view ? {} : { view }),
    ...(layout === START.layout ? {} : { layout }),
    ...(followedItem === null ? {} : { follow: String(followedItem) }),
  };
}

/** @param {string} href @returns {Partial<State>} the options in an address */
export function readViewOptions(href) {
  const asked = new URL(href).searchParams;
  const [view, layout, follow] = VIEW_OPTIONS.map((key) => asked.get(key) ?? '');
  return {
    ...(/^[a-z-]{1,40}$/.test(view) ? { view } : {}),
    ...(isLayout(layout) ? { layout } : {}),
    ...(/^\d{1,9}$/.test(follow) ? { followedItem: Number(follow) } : {}),
  };
}
