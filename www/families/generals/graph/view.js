// The execution graph: a circle for each general, and an arrow for each message with its round and
// its value. Messages that are not sent yet are faint.

import { html } from 'lit';
import { crown } from '../../../draw/figures.js';
import { wrapText } from '../../../draw/text-layout.js';
import { countedValue, shownOrder, valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { upperBoundBy } from '../../../trace/binary-search.js';
import { causalPastOf } from '../../../trace/causal-past.js';
import { memoizeLast } from '../../../trace/memoize.js';
import { defineView, paint, selectionAt, trackHover } from '../../../ui/view.js';
import { LABEL_SIZE, layOutGraph, layOutLabels } from './layout.js';
import { valueName, valueNames, literalOf } from '../../../trace/votes.js';

/** @import { Pen, Size } from '../../../draw/pen.js' */
/** @import { Target } from '../../../store/state.js' */
/** @import { Store } from '../../../store/store.js' */
/** @import { CausalPast } from '../../../trace/causal-past.js' */
/** @import { Trace } from '../../../trace/decode.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Index } from '../../../trace/trace-index.js' */
/** @import { Picture } from '../../../ui/picture.js' */
/** @import { Arc, GraphLayout } from './layout.js' */

const layoutFor = memoizeLast(
  (/** @type {Run} */ run, /** @type {number} */ width, /** @type {number} */ height) =>
    layOutGraph(run.trace, { width, height }),
);

export const mount = defineView((host) => {
  const { el, store, query } = host;
  trackHover(host);
  // If the graph was painted during the click, the event's own target is the whole graph.
  const select = (/** @type {MouseEvent} */ { clientX, clientY }) => {
    const target = document.elementFromPoint(clientX, clientY);
    store.dispatch({ type: 'select', target: target && selectionAt({ target }) });
  };
  return {
    responsive: true,
    render: () => html`<svg class="diagram graph" role="img" aria-label=${t('graph-title')}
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
  const { t: tick, selection, hover, names, why } = store.state();
  return {
    ...run,
    t: tick,
    selection,
    hover,
    names,
    past: causalPastOf(run, why),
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
 * @typedef {Object} GraphScene
 * @property {Trace} trace
 * @property {Index} index
 * @property {number} t
 * @property {Target | null} selection
 * @property {Target | null} hover
 * @property {string[]} names given ones, by id
 * @property {CausalPast | null} [past]  the causes of an event, if the reader asked for them
 */

const BUNDLE_LABELS_MAX = 30;
/** Of a given name in a circle. */
const LETTERS_MAX = 2;

/**
 * @param {Pen} pen
 * @param {GraphScene} scene
 * @param {GraphLayout} layout
 */
export function drawGraph(pen, scene, layout) {
  const { messages } = scene.trace;
  const relayPath = relayPathOf(scene);
  const arcs = layout.arcs.map((arc) => ({ arc, style: arcStyle(scene, arc, relayPath) }));
  const rank = (/** @type {string} */ style) => ['arc-faint', 'arc', 'arc-lie'].indexOf(style);
  arcs.sort((a, b) => (rank(a.style) + 1 || 9) - (rank(b.style) + 1 || 9));
  for (const { arc, style } of arcs) drawArc(pen, scene, layout, arc, style);
  drawNodes(pen, scene, layout);
  drawLabels(pen, scene, layout, relayPath);
  const sent = scene.index.counts(scene.t).departed;
  const counted = layout.arcs.length <= BUNDLE_LABELS_MAX || focus(scene) !== null;
  const caption = !layout.bundled ? 'each' : counted ? 'bundled' : 'uncounted';
  drawCaption(pen, t(`graph-caption.${caption}`, { sent, all: messages.length }), layout.size);
}

/**
 * What the pointer is over comes before what is selected.
 * @param {GraphScene} scene
 * @returns {Target | null}
 */
function focus({ hover, selection }) {
  return hover ?? selection;
}

/**
 * @param {GraphScene} scene
 * @returns {Set<number>}  the path of the selected message, as pairs from * n + to
 */
function relayPathOf(scene) {
  const target = focus(scene);
  const { header, messages } = scene.trace;
  if (target?.kind !== 'message' || target.id >= messages.length) return new Set();
  const stops = [...scene.index.path(target.id), messages.to[target.id]];
  return new Set(
    stops
      .slice(1)
      .map(
        (to, i) => messageOn(scene, stops.slice(0, i + 1), to) ?? -1 - (stops[i] * header.n + to),
      ),
  );
}

/**
 * @param {GraphScene} scene
 * @param {number[]} path
 * @param {number} to
 * @returns {number | null}  the message that came along the path
 */
function messageOn({ trace: { messages }, index }, path, to) {
  const sender = path[path.length - 1];
  for (let id = 0; id < messages.length; id++) {
    if (messages.round[id] !== path.length || messages.to[id] !== to) continue;
    if (messages.from[id] !== sender) continue;
    if (index.path(id).every((node, i) => node === path[i])) return id;
  }
  return null;
}

/**
 * @param {GraphScene} scene
 * @param {Arc} arc
 * @returns {number}  how many of its messages departed by now, the first ones
 */
function sentOn({ trace: { messages }, t: tick }, arc) {
  return upperBoundBy(arc.messages, messages.departed, tick);
}

/**
 * @param {GraphScene} scene
 * @param {Arc} arc
 * @returns {boolean}  a lie that may be shown was sent by now
 */
function liesOn(scene, arc) {
  if (!scene.index.faults.everTraitor(arc.from)) return false;
  const first = arc.messages.findIndex(scene.index.isLie);
  return first >= 0 && first < sentOn(scene, arc);
}

/**
 * @param {GraphScene} scene
 * @param {Arc} arc
 * @param {Set<number>} relayPath
 * @returns {string}
 */
function arcStyle(scene, arc, relayPath) {
  if (relayPath.size > 0 && arc.messages.some((id) => relayPath.has(id))) return 'arc-strong';
  const { past } = scene;
  if (past && !arc.messages.some((id) => past.messages[id])) return 'arc-faint';
  const target = focus(scene);
  const aside = !past && target?.kind === 'node' && arc.from !== target.id && arc.to !== target.id;
  if (aside || sentOn(scene, arc) === 0) return 'arc-faint';
  return liesOn(scene, arc) ? 'arc-lie' : 'arc';
}

/**
 * @param {Pen} pen
 * @param {GraphScene} scene
 * @param {GraphLayout} layout
 * @param {Arc} arc
 * @param {string} style
 */
function drawArc(pen, scene, layout, arc, style) {
  const { start, bend, end } = arc;
  const width = layout.bundled ? 0.6 + Math.log2(1 + sentOn(scene, arc)) * 0.45 : undefined;
  const data = { message: arc.messages[arc.messages.length - 1] };
  pen.group(layout.bundled ? {} : { data }, () => {
    pen.move(start.x, start.y).bend(bend.x, bend.y, end.x, end.y).paint(style, { width });
    const angle = Math.atan2(end.y - bend.y, end.x - bend.x);
    const wing = (/** @type {number} */ turn) =>
      pen.line(end.x - 9 * Math.cos(angle + turn), end.y - 9 * Math.sin(angle + turn));
    pen.move(end.x, end.y);
    wing(0.38);
    wing(-0.38).close().paint(`${style}-head`);
    if (layout.bundled) return;
    pen.move(start.x, start.y).bend(bend.x, bend.y, end.x, end.y).paint('arc-hit');
  });
}

/**
 * Given names that fit into a circle. Without them: C for the commander, numbers for the others.
 * @param {GraphScene} scene
 * @returns {string[]}  by id
 */
export function graphNames({ trace: { header }, names }) {
  return Array.from({ length: header.n }, (_, id) => {
    const given = names[id] ?? '';
    if (given !== '' && given.length <= LETTERS_MAX) return given;
    return id === header.commander ? t('graph-commander') : String(id);
  });
}

/**
 * @param {Pen} pen
 * @param {GraphScene} scene
 * @param {GraphLayout} layout
 */
function drawNodes(pen, scene, { nodes, radius }) {
  const { header } = scene.trace;
  const names = graphNames(scene);
  const size = Math.max(8, Math.min(14, radius * 0.78));
  nodes.forEach(({ x, y }, id) => {
    const isHighlighted = [scene.selection, scene.hover].some(
      (one) => one?.kind === 'node' && one.id === id,
    );
    const traitor = scene.index.faults.traitor(scene.t, id);
    const held = scene.index.valueHeld(scene.t, id);
    const opacity = scene.past && !scene.past.nodes[id] ? 0.3 : 1;
    pen.group({ opacity, data: { node: id } }, () => {
      if (isHighlighted) pen.ellipse(x, y, radius + 7).paint('selected');
      if (traitor) pen.ellipse(x, y, radius + 3.5).paint('traitor-ring');
      const style = held === null ? 'node' : `node-held.${valueName(header, held)}`;
      pen.ellipse(x, y, radius).paint(style);
      if (radius >= 8) pen.text(names[id], x, y + size * 0.36, 'node-text', { size });
      if (id === header.commander) {
        pen.group({ x, y: y - radius - 5, scale: 0.85 }, () => crown(pen));
      }
    });
  });
}

/**
 * @param {Pen} pen
 * @param {GraphScene} scene
 * @param {GraphLayout} layout
 * @param {Set<number>} relayPath
 */
function drawLabels(pen, scene, layout, relayPath) {
  const target = focus(scene);
  const near = (/** @type {Arc} */ arc) =>
    target?.kind === 'node'
      ? arc.from === target.id || arc.to === target.id
      : arc.messages.some((id) => relayPath.has(id));
  const wanted = layout.bundled
    ? layout.arcs.filter((arc) => near(arc) || layout.arcs.length <= BUNDLE_LABELS_MAX)
    : layout.arcs;
  const textOf = (/** @type {Arc} */ arc) =>
    layout.bundled ? tally(scene, arc) : single(scene, arc.messages[0]);
  for (const [arc, box] of layOutLabels(layout, wanted, textOf)) {
    const faint = arcStyle(scene, arc, relayPath) === 'arc-faint';
    const value = valueNames(scene.trace.header)[scene.trace.messages.value[arc.messages[0]]];
    const style = faint ? 'arc-label-faint' : layout.bundled ? 'arc-count' : `arc-label.${value}`;
    pen.group(layout.bundled ? {} : { data: { message: arc.messages[0] } }, () => {
      pen.rect(box.x, box.y, box.width, box.height).paint('label-ground');
      pen.text(textOf(arc), box.x + box.width / 2, box.y + LABEL_SIZE - 1, style);
    });
  }
}

/**
 * @param {GraphScene} scene
 * @param {number} id
 * @returns {string}  level and value, such as "2 R"
 */
function single({ trace: { header, messages } }, id) {
  const value = valueNames(header)[messages.value[id]];
  return `${messages.round[id]} ${value === undefined ? '–' : valueStyle(value).letter}`;
}

/**
 * @param {GraphScene} scene
 * @param {Arc} arc
 * @returns {string}  how often each value was sent so far, such as "A3 R5"
 */
function tally(scene, arc) {
  const { header, messages } = scene.trace;
  const sent = arc.messages.slice(0, sentOn(scene, arc));
  return shownOrder(header.values)
    .flatMap((value) => {
      const count = sent.filter((id) => messages.value[id] === value).length;
      const name = valueName(header, value) ?? '';
      if (literalOf(name)) return count > 0 ? countedValue(name, count) : [];
      return `${valueStyle(name).letter}${count}`;
    })
    .join(' ');
}

/**
 * @param {Pen} pen
 * @param {string} text
 * @param {{width: number, height: number}} size
 */
function drawCaption(pen, text, { width, height }) {
  const lines = wrapText(text, width - 16, 12);
  lines.forEach((line, i) =>
    pen.text(line, width / 2, height - 8 - (lines.length - 1 - i) * 15, 'graph-caption'),
  );
}
