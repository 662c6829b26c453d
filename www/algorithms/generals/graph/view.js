// Shows the execution graph, the diagram of who sent what to whom in each round. Below the diagram,
// the view lists the messages of the selected arrow or matrix square.

import { html, nothing } from 'lit';
import { t } from '../../../i18n/index.js';
import { memoizeLast } from '../../../trace/memoize.js';
import { messageName } from '../../../ui/names.js';
import { coloredText, valueText } from '../../../ui/values.js';
import {
  defineView,
  paint,
  pointerPosition,
  measurePictureArea,
  selectClicked,
  targetOfEvent,
  trackHover,
} from '../../../ui/view.js';
import { buildScene } from '../../../views/stage/scene.js';
import { falsehoodText, isSigned } from '../orders.js';
import { chainText, shownFate } from '../signatures.js';
import { bundleAt, drawGraph, graphFigure } from './draw.js';
import { layOutGraph } from './layout.js';
import {
  selectedBundle,
  endedMessages,
  executionGraph,
  messageOutcome,
  shortName,
} from './rounds.js';
import { FIGURE_SIZE } from '../../../ui/picture.js';

/** @import { Size } from '../../../draw/pen.js' */
/** @import { Store } from '../../../store/store.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Picture } from '../../../ui/picture.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { Bundle } from './rounds.js' */

/** The height of the hint line below the graph, in px. */
const HINT_HEIGHT = 32;

const layoutFor = memoizeLast(
  (/** @type {Run} */ run, /** @type {number} */ width, /** @type {number} */ height) =>
    layOutGraph(run, { width, height }),
);

/**
 * @param {Store} store
 * @param {Size} graphSpace
 */
function currentGraph(store, { width, height }) {
  const run = store.run();
  return run && { ...buildScene(run, store.state()), layout: layoutFor(run, width, height) };
}

/**
 * Returns a picture of the current run's execution graph, or null if there is no run.
 * @param {Store} store
 * @param {Size} graphSpace
 * @returns {Picture | null}
 */
export function picture(store, graphSpace) {
  const graph = currentGraph(store, graphSpace);
  return graph && { size: graph.layout.size, draw: (pen) => drawGraph(pen, graph) };
}

/**
 * Returns the execution graph as a printable figure.
 * @param {Scene} scene
 * @returns {Picture}
 */
export const figure = (scene) =>
  graphFigure({ ...scene, layout: layOutGraph(scene.run, FIGURE_SIZE) });

/**
 * Renders a message's relay path and value, as an item in the list below the execution graph.
 * @param {Scene} scene
 * @param {number} id
 */
export function messageItem(scene, id) {
  const { header, messages } = scene.trace;
  const stops = [...scene.index.relayPath(id), messages.to[id]];
  const remark = falsehoodText(scene, id);
  const kind = messageOutcome(scene, id) === 'lost' ? 'lost' : remark ? 'false' : 'honest';
  const isRejected = shownFate(scene, id) === 'rejected';
  const text = t(`graph-message.${isRejected ? 'rejected' : kind}`, {
    path: stops.map((node) => shortName(scene, node)).join(' › '),
    value: isSigned(scene) ? chainText(scene, id) : valueText(header, messages.value[id]),
    remark,
  });
  return html`<li><button class="plain" data-message=${id} aria-current=${scene.selection?.id === id}
    ><span>${coloredText(text)}</span></button></li>`;
}

/** @param {Scene | null} scene */
function messageList(scene) {
  const bundle = scene && selectedBundle(scene);
  const title = bundle
    ? html`<b>${t('graph-round', { number: bundle.round })}: ${messageName(scene.trace, bundle.ids[0])}</b>`
    : t('graph-hint');
  return html`<p role="status">${title}</p>
    <ul>${bundle ? endedMessages(scene, bundle).map((id) => messageItem(scene, id)) : nothing}</ul>`;
}

/**
 * Returns the bundle (the messages from one general to another in one round) that an arrow key
 * selects. Left and right step through all bundles; up and down keep the same sender.
 * @param {Scene} scene
 * @param {string} key an arrow key
 */
function bundleAfter(scene, key) {
  const drawnBundles = executionGraph(scene.run).bundles.filter(
    (one) => endedMessages(scene, one).length > 0,
  );
  if (['ArrowLeft', 'ArrowUp'].includes(key)) drawnBundles.reverse();
  const selected = selectedBundle(scene);
  const laterBundles = drawnBundles.slice(drawnBundles.findIndex((one) => one === selected) + 1);
  const isVertical = ['ArrowUp', 'ArrowDown'].includes(key);
  return (
    laterBundles.find(({ from }) => isVertical && from === selected?.from) ??
    laterBundles[0] ??
    selected
  );
}

export const mount = defineView((host) => {
  const { el, store, query } = host;
  trackHover(host);
  function graphSpace() {
    const { width, height, scale } = measurePictureArea(el);
    return { width, height: height - HINT_HEIGHT, scale };
  }
  /** @param {Bundle} [bundle] */
  const select = (bundle) =>
    store.dispatch({
      type: 'select',
      target: bundle ? { kind: 'message', id: bundle.ids[0] } : null,
    });

  /** @param {MouseEvent} event */
  function onClick(event) {
    if (targetOfEvent(event)) return selectClicked(store, event);
    const graph = currentGraph(store, graphSpace());
    if (graph) select(bundleAt(graph, pointerPosition(query('svg'), event, graphSpace().scale)));
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    const graph = currentGraph(store, graphSpace());
    if (!graph || !event.key.startsWith('Arrow') || event.altKey) return;
    event.preventDefault();
    select(bundleAfter(graph, event.key));
  }

  return {
    responsive: true,
    reads: ['now', 'selection', 'hover', store.run],
    render: () => html`<div class="graph" role="application" tabindex="0"
        aria-label=${t('graph-title')} @click=${onClick} @keydown=${onKey}
        ><svg class="diagram" role="img" aria-label=${t('generals-view-diagram')}></svg></div>
      <div class="graph-messages small"
        @click=${(/** @type {Event} */ event) => selectClicked(store, event)}
        >${messageList(currentGraph(store, graphSpace()))}</div>`,
    updated({ rules, now }, previous) {
      paint(query('svg'), picture(store, graphSpace()), graphSpace().scale);
      // When the Story ends, scroll down to the table of results, which may be out of view on
      // a small stage.
      const end = store.run()?.trace.header.ticks ?? Infinity;
      if (rules.followsStory && now >= end && (previous?.now ?? 0) < end)
        el.scrollTop = el.scrollHeight;
    },
  };
});
