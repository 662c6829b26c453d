// The execution graph in the page: one SVG that is updated whenever the state changes.

import { causalPastOf } from '../../trace/causal-past.js';
import { keepLast } from '../../trace/memoize.js';
import { mountSvg } from '../../ui/svg-view.js';
import { strings } from '../../i18n/strings.js';
import { drawGraph } from './draw.js';
import { layOutGraph } from './layout.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { GraphScene } from './draw.js' */
/** @import { Pick } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */

export const pictureSize = { width: 900, height: 940 };

const layoutFor = keepLast(
  (/** @type {Run} */ run, /** @type {number} */ width, /** @type {number} */ height) =>
    layOutGraph(run.trace, { width, height }),
);

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @returns {() => void} unmount
 */
export function mount(el, store) {
  return mountSvg(el, store, {
    title: strings.graph.title,
    size: sizeFor,
    draw: (pen, size) => {
      const run = store.run();
      if (!run || run.index.votes) return;
      drawGraph(pen, sceneOf(store, run), layoutFor(run, size.width, size.height));
    },
    listen: (svg, signal) => handle(svg, store, signal),
  });
}

/**
 * The graph as a picture for the export.
 * @param {Store} store
 * @param {Size} size
 * @returns {Picture | null}
 */
export function picture(store, size) {
  const run = store.run();
  if (!run || run.index.votes) return null;
  return { size, draw: (pen) => drawGraph(pen, sceneOf(store, run), layOutGraph(run.trace, size)) };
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

/**
 * @param {SVGElement} svg
 * @param {Store} store
 * @param {AbortSignal} signal
 */
function handle(svg, store, signal) {
  // If the graph was drawn anew during the click, the event's own target is the whole graph.
  svg.addEventListener(
    'click',
    ({ clientX, clientY }) =>
      store.dispatch({ type: 'select', pick: pickOf(document.elementFromPoint(clientX, clientY)) }),
    { signal },
  );
  svg.addEventListener(
    'pointermove',
    ({ target }) => store.dispatch({ type: 'hover', pick: pickOf(target) }),
    { signal },
  );
  svg.addEventListener('pointerleave', () => store.dispatch({ type: 'hover', pick: null }), {
    signal,
  });
}

/**
 * @param {EventTarget | null} target
 * @returns {Pick | null}
 */
function pickOf(target) {
  const part = target instanceof Element ? target.closest('[data-node], [data-message]') : null;
  if (!part) return null;
  const node = part.getAttribute('data-node');
  if (node !== null) return { kind: 'node', id: Number(node) };
  return { kind: 'message', id: Number(part.getAttribute('data-message')) };
}
