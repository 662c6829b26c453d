// The chain view: a summary, the tree of blocks in a scrolling area, the selected block, and the
// merchant's ledger.

import { html, render } from 'lit';
import { mountSvg } from '../../ui/svg-view.js';
import { renderCells, listenToCells } from '../../ui/cell-view.js';
import { nodeName } from '../../ui/item-names.js';
import { strings } from '../../i18n/strings.js';
import { upperBound } from '../../trace/binary-search.js';
import { keepLast } from '../../trace/memoize.js';
import { book } from './ledger.js';
import { blockCard, blockList, summary } from './cards.js';
import { drawChain } from './draw.js';
import { layOutChain } from './layout.js';

export { tables } from './tables.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { ChainLayout } from './layout.js' */

const words = strings.chain;
export const pictureSize = { width: 760, height: 1400 };
/** The texts are drawn again when one of these changes. A change of time counts only if it brings a
 * new event. */
const READS = /** @type {(keyof State)[]} */ ([
  'selection',
  'names',
  'hideTraitors',
  'scenario',
  'playing',
]);

/** @param {State} state @param {Store} store @returns {Run | null} */
const ready = ({ phase }, store) => (phase === 'ready' ? store.run() : null);

/** @param {State} state @param {Store} store */
function above(state, store) {
  const run = ready(state, store);
  if (!run) return html`<p class="quiet pad">${strings.noRun}</p>`;
  if (!run.index.chain) return html`<p class="quiet pad">${words.none}</p>`;
  return html`<div class="table-section">${summary(state, run.index.chain)}</div>`;
}

/** @param {State} state @param {Store} store */
function below(state, store) {
  const run = ready(state, store);
  if (!run?.index.chain) return null;
  return html`<div class="table-section">${blockCard(state, run)}${book(state, store, run)}${blockList(
    state,
    run.index.chain,
  )}</div>`;
}

/** @param {State} state @param {Store} store */
function stamp({ t, phase }, store) {
  const run = store.run();
  return run && phase === 'ready' ? String(upperBound(run.trace.rows.time, t)) : phase;
}

const layoutFor = keepLast((/** @type {Run | null} */ run, /** @type {number} */ width) =>
  run?.index.chain && width > 0
    ? layOutChain(run.index.chain, run.trace.header.ticks, width)
    : null,
);

/**
 * The tree up to the moment shown; of a long tree, the last part.
 * @param {Store} store
 * @param {Size} size
 * @returns {Picture | null}
 */
export function picture(store, size) {
  const run = store.run();
  const { t, names, selection } = store.state();
  const { chain } = run?.index ?? {};
  if (!run || !chain) return null;
  const layout = layOutChain(chain, run.trace.header.ticks, size.width);
  const bottom = layout.y(t) + 24;
  const top = Math.max(0, bottom - size.height);
  const scene = {
    chain,
    t,
    selection,
    hover: null,
    words,
    top,
    bottom,
    name: (/** @type {number} */ node) => nodeName(names, node),
  };
  return {
    size: { width: layout.size.width, height: bottom - top },
    draw: (pen) => pen.group({ y: -top }, () => drawChain(pen, scene, layout)),
  };
}

/** Mounts the tree and draws only its visible part.
 * @param {HTMLElement} el @param {Store} store @returns {() => void} unmount */
function mountTree(el, store) {
  const layout = () => layoutFor(ready(store.state(), store), el.clientWidth);
  const unmount = mountSvg(el, store, {
    title: words.title,
    size: ({ clientWidth }) => layout()?.size ?? { width: clientWidth, height: 10 },
    draw: (pen) => {
      const state = store.state();
      const chain = ready(state, store)?.index.chain;
      const place = layout();
      if (!chain || !place) return;
      drawChain(
        pen,
        {
          chain,
          t: state.t,
          selection: state.selection,
          hover: state.hover,
          words,
          name: (node) => nodeName(state.names, node),
          top: el.scrollTop - 60,
          bottom: el.scrollTop + el.clientHeight + 60,
        },
        place,
      );
    },
    listen: (_, signal, paint) => el.addEventListener('scroll', paint, { passive: true, signal }),
  });
  const stops = [keepInSight(el, store, layout), listenToCells(el, store)];
  return () => {
    for (const stop of stops) stop();
    unmount();
  };
}

/** Scrolls along with the playhead, unless the pointer is over the tree: then the reader scrolls.
 * @param {HTMLElement} el @param {Store} store @param {() => ChainLayout | null} layout */
function keepInSight(el, store, layout) {
  let touched = false;
  const life = new AbortController();
  const { signal } = life;
  el.addEventListener(
    'pointerenter',
    () => {
      touched = true;
    },
    { signal },
  );
  el.addEventListener(
    'pointerleave',
    () => {
      touched = false;
    },
    { signal },
  );
  const show = () => {
    const place = layout();
    if (touched || !place) return;
    const y = place.y(store.state().t);
    const share = (y - el.scrollTop) / Math.max(1, el.clientHeight);
    if (share > 0.95 || share < 0.45) el.scrollTop = Math.max(0, y - 0.75 * el.clientHeight);
  };
  const stop = store.subscribe((state, before) => {
    if (state.t !== before.t || state.phase !== before.phase || state.preview !== before.preview)
      show();
  });
  show();
  return () => {
    stop();
    life.abort();
  };
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @returns {() => void} unmount
 */
export function mount(el, store) {
  render(
    html`<div></div><div class="chain-scroll" tabindex="0" role="region"
    aria-label=${words.heading}></div><div></div>`,
    el,
  );
  const [first, tree, last] = /** @type {HTMLElement[]} */ (Array.from(el.children));
  const leave = [
    renderCells(first, store, above, stamp, READS),
    mountTree(tree, store),
    renderCells(last, store, below, stamp, READS),
  ];
  return () => {
    for (const one of leave.toReversed()) one();
    render(null, el);
  };
}
