// The chain view: a summary, the tree of blocks in a scrolling area, the selected block, and the
// merchant's ledger.

import { html } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { strings } from '../../i18n/strings.js';
import { upperBound } from '../../trace/binary-search.js';
import { keepLast } from '../../trace/memoize.js';
import { nodeName } from '../../ui/item-names.js';
import { defineView, isHovered, paint, selectClicked, trackHover } from '../../ui/view.js';
import { blockCard, blockList, summary } from './cards.js';
import { drawChain } from './draw.js';
import { layOutChain } from './layout.js';
import { book } from './ledger.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Chain } from '../../trace/chain.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */

export { tables } from './tables.js';

const words = strings.chain;
export const pictureSize = { width: 760, height: 1400 };
/** How far beyond the visible part the tree is painted, in px. */
const OVERSCAN = 60;

/** @param {State} state @param {Store} store @returns {Run | null} */
const ready = ({ phase }, store) => (phase === 'ready' ? store.run() : null);

/** @param {State} state @param {Chain} chain @param {number} top @param {number} bottom */
function sceneOf({ t, selection, hover, names }, chain, top, bottom) {
  const name = (/** @type {number} */ node) => nodeName(names, node);
  return { chain, t, selection, hover, words, top, bottom, name };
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
  const state = store.state();
  const { chain } = run?.index ?? {};
  if (!run || !chain) return null;
  const layout = layOutChain(chain, run.trace.header.ticks, size.width);
  const bottom = layout.y(state.t) + 24;
  const top = Math.max(0, bottom - size.height);
  const scene = sceneOf({ ...state, hover: null }, chain, top, bottom);
  return {
    size: { width: layout.size.width, height: bottom - top },
    draw: (pen) => pen.group({ y: -top }, () => drawChain(pen, scene, layout)),
  };
}

export const mount = defineView((host) => {
  const { store, query, update } = host;
  trackHover(host);
  return {
    responsive: true,
    render(state) {
      const run = ready(state, store);
      if (!run) return html`<p class="quiet pad">${strings.noRun}</p>`;
      const { chain } = run.index;
      if (!chain) return html`<p class="quiet pad">${words.none}</p>`;
      // The texts change with events, the tree with every tick.
      const inputs = [run, upperBound(run.trace.rows.time, state.t), state.selection];
      const details = () => [
        blockCard(state, run),
        book(state, store, run),
        blockList(state, chain),
      ];
      return html`<div @click=${(/** @type {Event} */ event) => selectClicked(store, event)}>
        <div class="table-section">${guard(inputs, () => summary(state, chain))}</div>
        <div class="chain-scroll" tabindex="0" role="region" aria-label=${words.heading}
          @scroll=${update}><svg class="diagram" role="img" aria-label=${words.title}></svg></div>
        <div class="table-section">${guard(inputs, details)}</div></div>`;
    },
    updated(state, previous) {
      const run = ready(state, store);
      const chain = run?.index.chain;
      const box = query('.chain-scroll');
      const layout = chain && layoutFor(run, box.clientWidth);
      if (!layout) return;
      const top = box.scrollTop - OVERSCAN;
      const scene = sceneOf(state, chain, top, top + box.clientHeight + 2 * OVERSCAN);
      paint(query('.diagram'), { size: layout.size, draw: (pen) => drawChain(pen, scene, layout) });
      const moved = state.t !== previous?.t || state.phase !== previous.phase;
      if (!moved || (previous && isHovered(box))) return;
      const y = layout.y(state.t);
      const position = (y - box.scrollTop) / Math.max(1, box.clientHeight);
      if (position > 0.95 || position < 0.45) box.scrollTop = y - 0.75 * box.clientHeight;
    },
  };
});
