// Shows the execution graph, the diagram of who sent what to whom in each round. Below the diagram,
// the view lists the messages of the selected arrow or matrix square.

import { html, nothing } from 'lit';
import { t } from '../../../i18n/index.js';
import { isFigure } from '../../../platform/browser.js';
import { memoizeLast } from '../../../trace/memoize.js';
import { messageName } from '../../../ui/names.js';
import { choiceButtons } from '../../../ui/setting-fields.js';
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
import { formOf, hasBothForms } from './form.js';
import { layOutGraph } from './layout.js';
import { selectedBundle, endedMessages, messageOutcome, shortName } from './rounds.js';
import { FIGURE_SIZE } from '../../../ui/picture.js';

/** @import { Size } from '../../../draw/pen.js' */
/** @import { Store } from '../../../store/store.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Picture } from '../../../ui/picture.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { Graph } from './draw.js' */
/** @import { Bundle } from './rounds.js' */

/** The height of the hint and the switch below the graph, in px. */
const HINT_HEIGHT = 40;
/** A narrower figure, in px, shrinks the graph, so that two rounds fit side by side. */
const FIGURE_WIDTH_MIN = 420;

/** @type {(run: Run, width: number, height: number, isMatrix: boolean, focus: number | null) => Graph['layout']} */
const layoutFor = memoizeLast((run, width, height, isMatrix, focus) =>
  layOutGraph(run, { width, height }, { isMatrix, focus }),
);

/**
 * @param {Store} store
 * @param {Size} graphSpace
 */
export function currentGraph(store, { width, height }) {
  const run = store.run();
  if (!run) return null;
  const scene = buildScene(run, store.state());
  const { isMatrix, focus } = formOf(scene);
  return { ...scene, layout: layoutFor(run, width, height, isMatrix, focus) };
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
  graphFigure({ ...scene, layout: layOutGraph(scene.run, FIGURE_SIZE, formOf(scene)) });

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

/**
 * Renders the switch between arrows and the matrix, if the run can be drawn in both forms.
 * @param {Graph | null} graph
 * @param {Store} store
 */
const formSwitch = (graph, store) =>
  graph && hasBothForms(graph.run) && !graph.rules.isLesson
    ? choiceButtons(
        t('graph-form'),
        ['arrows', 'matrix'],
        graph.layout.isMatrix ? 'matrix' : 'arrows',
        (form) => t(`graph-form.${form}`),
        (form) => store.dispatch({ type: 'stage', options: { form } }),
      )
    : nothing;

/**
 * Says what the user can choose in the graph. Empty until it shows a message.
 * @param {Graph} scene
 */
export function hintText(scene) {
  if (!scene.layout.bundles.some((one) => endedMessages(scene, one).length > 0)) return '';
  if (scene.layout.isMatrix) return t('graph-hint.matrix');
  return t(hasBothForms(scene.run) ? 'graph-hint.focus' : 'graph-hint.arrows');
}

/**
 * @param {Graph | null} scene
 * @param {Store} store
 */
function messageList(scene, store) {
  const bundle = scene && selectedBundle(scene);
  const title = bundle
    ? html`<b>${t('graph-round', { number: bundle.round })}: ${messageName(scene.trace, bundle.ids[0])}</b>`
    : scene && hintText(scene);
  return html`<div class="graph-bar"><p role="status">${title}</p>${formSwitch(scene, store)}</div>
    <ul>${bundle ? endedMessages(scene, bundle).map((id) => messageItem(scene, id)) : nothing}</ul>`;
}

/**
 * Returns the bundle (the messages from one general to another in one round) that an arrow key
 * selects. Left and right step through all bundles; up and down keep the same sender.
 * @param {Graph} scene
 * @param {string} key an arrow key
 */
function bundleAfter(scene, key) {
  const drawnBundles = scene.layout.bundles.filter((one) => endedMessages(scene, one).length > 0);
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
    if (!isFigure()) return { width, height: height - HINT_HEIGHT, scale };
    const shrink = Math.min(1, width / FIGURE_WIDTH_MIN);
    return { width: width / shrink, height: height / shrink, scale: scale * shrink };
  }
  /** Keeps the graph limited to the same lieutenant when one of its messages is selected. */
  function keepFocus() {
    const around = currentGraph(store, graphSpace())?.layout.focus?.toString();
    if (around !== store.state().stage.around)
      store.dispatch({ type: 'stage', options: { around } });
  }
  /** @param {Bundle} [bundle] */
  const select = (bundle) =>
    store.dispatch({
      type: 'select',
      target: bundle ? { kind: 'message', id: bundle.ids[0] } : null,
    });

  /** @param {MouseEvent} event */
  function onClick(event) {
    keepFocus();
    if (targetOfEvent(event)) return selectClicked(store, event);
    const graph = currentGraph(store, graphSpace());
    if (graph) select(bundleAt(graph, pointerPosition(query('svg'), event, graphSpace().scale)));
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    const graph = currentGraph(store, graphSpace());
    if (!graph || !event.key.startsWith('Arrow') || event.altKey) return;
    event.preventDefault();
    keepFocus();
    select(bundleAfter(graph, event.key));
  }

  return {
    responsive: true,
    reads: ['now', 'selection', 'hover', 'stage', store.run],
    render: () => html`<div class="graph" role="application" tabindex="0"
        aria-label=${t('graph-title')} @click=${onClick} @keydown=${onKey}
        ><svg class="diagram" role="img" aria-label=${t('generals-view-diagram')}></svg></div>
      <div class="graph-messages small"
        @click=${(/** @type {Event} */ event) => targetOfEvent(event) && selectClicked(store, event)}
        >${messageList(currentGraph(store, graphSpace()), store)}</div>`,
    updated({ rules, now }, previous) {
      const space = graphSpace();
      paint(query('svg'), picture(store, space), space.scale);
      // A figure cannot be scrolled, so it shows the round at the playhead. A lesson scrolls once, to
      // the table of results, which may be out of view on a small stage.
      const end = store.run()?.trace.header.ticks ?? Infinity;
      const layout = currentGraph(store, space)?.layout;
      const panel = layout?.panels.find(({ round }) => !round || now < round.end);
      if (
        layout &&
        panel &&
        (isFigure() || (rules.isLesson && now >= end && (previous?.now ?? 0) < end))
      )
        el.scrollTop = (panel.y - layout.headingHeight) * space.scale;
    },
  };
});
