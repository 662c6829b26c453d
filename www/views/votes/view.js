// The votes of a poll: the chart and the strip in one drawing. A click goes to that moment, and in
// the strip it also selects a peer.

import { mountSvg } from '../../ui/svg-view.js';
import { strings } from '../../i18n/strings.js';
import { keepLast } from '../../trace/memoize.js';
import { drawChart } from './chart.js';
import { layOutVotes, votesAt } from './layout.js';
import { drawStrip } from './strip.js';

export { tables } from './tables.js';

/** @import { Size, Pen } from '../../draw/pen.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { VotesLayout } from './layout.js' */

export const pictureSize = { width: 1000, height: 700 };

const layoutFor = keepLast((/** @type {Run | null} */ run, /** @type {number} */ width) =>
  run?.index.votes ? layOutVotes(run.trace, run.index.votes, width) : null,
);

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @returns {() => void} unmount
 */
export function mount(el, store) {
  const layout = () => layoutFor(store.run(), el.clientWidth);
  return mountSvg(el, store, {
    title: strings.votesChart.title,
    size: ({ clientWidth }) => layout()?.size ?? { width: clientWidth, height: 10 },
    draw: (pen) => {
      const run = store.run();
      const place = layout();
      if (!run?.index.votes || !place) return;
      drawVotes(pen, store, run, place);
    },
    listen: (svg, signal) => listen(svg, store, layout, signal),
  });
}

/** @param {Pen} pen @param {Store} store @param {Run} run @param {VotesLayout} place */
function drawVotes(pen, store, run, place) {
  const { votes } = run.index;
  if (!votes) return;
  const { t, selection, hover, hideTraitors } = store.state();
  const scene = { ...run, votes, t, selection, hover, hideTraitors, words: strings.votesChart };
  drawStrip(pen, scene, place);
  drawChart(pen, scene, place);
}

/**
 * The picture of the votes for an export.
 * @param {Store} store
 * @param {Size} size  of which the width counts
 * @returns {Picture | null}
 */
export function picture(store, { width }) {
  const run = store.run();
  if (!run?.index.votes) return null;
  const place = layOutVotes(run.trace, run.index.votes, width);
  return { size: place.size, draw: (pen) => drawVotes(pen, store, run, place) };
}

/**
 * @param {SVGElement} svg
 * @param {Store} store
 * @param {() => VotesLayout | null} layout
 * @param {AbortSignal} signal
 */
function listen(svg, store, layout, signal) {
  /** @param {MouseEvent} event */
  const under = (event) => {
    const place = layout();
    const { left, top } = svg.getBoundingClientRect();
    return place && votesAt(place, event.clientX - left, event.clientY - top);
  };
  svg.addEventListener(
    'click',
    (event) => {
      const found = under(event);
      if (!found) return;
      store.dispatch({ type: 'seek', t: found.t });
      const { node } = found;
      if (node !== null) store.dispatch({ type: 'select', pick: { kind: 'node', id: node } });
    },
    { signal },
  );
  svg.addEventListener(
    'pointermove',
    (event) => {
      const found = under(event);
      if (!found) return;
      const { node, t } = found;
      store.dispatch({ type: 'hover', pick: node === null ? null : { kind: 'node', id: node } });
      if (event.buttons & 1) store.dispatch({ type: 'seek', t });
    },
    { signal },
  );
  svg.addEventListener('pointerleave', () => store.dispatch({ type: 'hover', pick: null }), {
    signal,
  });
}
