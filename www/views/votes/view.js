// The votes of a poll: the chart and the strip in one drawing. A click goes to that moment, and in
// the strip it also selects a peer.

import { strings } from '../../i18n/strings.js';
import { keepLast } from '../../trace/memoize.js';
import { drawChart } from './chart.js';
import { layOutVotes, votesAt } from './layout.js';
import { drawStrip } from './strip.js';
import { defineView, paint, trackHover } from '../../ui/view.js';
import { html } from 'lit';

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

export const mount = defineView((host) => {
  const { el, store, query } = host;
  /** @param {MouseEvent} event */
  function hitTest({ clientX, clientY }) {
    const layout = layoutFor(store.run(), el.clientWidth);
    const { left, top } = query('svg').getBoundingClientRect();
    return layout && votesAt(layout, clientX - left, clientY - top);
  }
  /** @param {MouseEvent} event */
  function onClick(event) {
    const hit = hitTest(event);
    if (!hit) return;
    store.dispatch({ type: 'seek', t: hit.t });
    if (hit.node !== null) store.dispatch({ type: 'select', pick: { kind: 'node', id: hit.node } });
  }
  /** @param {MouseEvent} event */
  function onDrag(event) {
    const hit = event.buttons & 1 && hitTest(event);
    if (hit) store.dispatch({ type: 'seek', t: hit.t });
  }
  trackHover(host, (event) => {
    const id = hitTest(event)?.node ?? null;
    return id === null ? null : { kind: 'node', id };
  });
  return {
    responsive: true,
    render: () => html`<svg class="diagram" role="img" aria-label=${strings.votesChart.title}
      @click=${onClick} @pointermove=${onDrag}></svg>`,
    updated: () => paint(query('svg'), picture(store, { width: el.clientWidth, height: 0 })),
  };
});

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
 * The picture of the votes.
 * @param {Store} store
 * @param {Size} size  of which the width counts
 * @returns {Picture | null}
 */
export function picture(store, { width }) {
  const run = store.run();
  const place = layoutFor(run, width);
  if (!run || !place) return null;
  return { size: place.size, draw: (pen) => drawVotes(pen, store, run, place) };
}
