// The execution graph in the page: one SVG that is updated whenever the state changes.

import { html } from 'lit';
import { strings } from '../../i18n/strings.js';
import { causalPastOf } from '../../trace/causal-past.js';
import { keepLast } from '../../trace/memoize.js';
import { defineView, paint, selectionAt, trackHover } from '../../ui/view.js';
import { drawGraph } from './draw.js';
import { layOutGraph } from './layout.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { GraphScene } from './draw.js' */

export const pictureSize = { width: 900, height: 940 };

const layoutFor = keepLast(
  (/** @type {Run} */ run, /** @type {number} */ width, /** @type {number} */ height) =>
    layOutGraph(run.trace, { width, height }),
);

export const mount = defineView((host) => {
  const { el, store, query } = host;
  trackHover(host);
  // If the graph was painted during the click, the event's own target is the whole graph.
  const select = (/** @type {MouseEvent} */ { clientX, clientY }) => {
    const target = document.elementFromPoint(clientX, clientY);
    store.dispatch({ type: 'select', pick: target && selectionAt({ target }) });
  };
  return {
    responsive: true,
    render: () => html`<svg class="diagram graph" role="img" aria-label=${strings.graph.title}
      @click=${select}></svg>`,
    updated: () => paint(query('svg'), picture(store, sizeFor(el))),
  };
});

/**
 * The graph as a picture.
 * @param {Store} store
 * @param {Size} size
 * @returns {Picture | null}
 */
export function picture(store, size) {
  const run = store.run();
  if (!run || run.index.votes) return null;
  const layout = layoutFor(run, size.width, size.height);
  return { size, draw: (pen) => drawGraph(pen, sceneOf(store, run), layout) };
}

/** @param {Store} store @param {Run} run @returns {GraphScene} */
function sceneOf(store, run) {
  const { t, selection, hover, hideTraitors, names, why } = store.state();
  return {
    ...run,
    t,
    selection,
    hover,
    hideTraitors,
    names,
    past: causalPastOf(run, why),
    words: strings.graph,
  };
}

/**
 * As wide as the panel and not much higher, so that the caption stays near the picture.
 * @param {HTMLElement} el
 * @returns {Size}
 */
function sizeFor({ clientWidth, clientHeight }) {
  const height = Math.max(320, Math.min(clientHeight || Infinity, clientWidth * 1.25));
  return { width: clientWidth, height };
}
