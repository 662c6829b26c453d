// The execution graph: a circle for each general, and an arrow for each pair and round, with the
// round and the values. Messages that are not sent yet are faint.

import { html } from 'lit';
import { crown } from '../../../draw/figures.js';
import { wrapText } from '../../../draw/text-layout.js';
import { shownOrder, valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { upperBoundBy } from '../../../trace/binary-search.js';
import { memoizeLast } from '../../../trace/memoize.js';
import { defineView, paint, selectionAt, trackHover } from '../../../ui/view.js';
import { sceneOf } from '../../../views/stage/scene.js';
import { COMMANDER, orderHeld } from '../orders.js';
import { LABEL_SIZE, layOutGraph, layOutLabels } from './layout.js';

/** @import { Pen, Size } from '../../../draw/pen.js' */
/** @import { Target } from '../../../store/state.js' */
/** @import { Store } from '../../../store/store.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Picture } from '../../../ui/picture.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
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
  if (!run) return null;
  const layout = layoutFor(run, size.width, size.height);
  return { size, draw: (pen) => drawGraph(pen, sceneOf(run, store.state()), layout) };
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

/** With more arrows, only those of the selection have labels. */
const LABELS_MAX = 30;
/** The longest name that is written in a node's circle in place of its id. */
const LETTERS_MAX = 2;

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {GraphLayout} layout
 */
export function drawGraph(pen, scene, layout) {
  const { messages } = scene.trace;
  const relayPath = relayPathOf(scene);
  const arcs = layout.arcs.map((arc) => ({ arc, style: arcStyle(scene, arc, relayPath) }));
  const rank = (/** @type {string} */ style) => ['arc-faint', 'arc', 'arc-lie'].indexOf(style);
  arcs.sort((a, b) => (rank(a.style) + 1 || 9) - (rank(b.style) + 1 || 9));
  for (const { arc, style } of arcs) drawArc(pen, scene, arc, style);
  drawNodes(pen, scene, layout);
  drawLabels(pen, scene, layout, relayPath);
  const sent = scene.index.counts(scene.now).departed;
  const caption = layout.arcs.length <= LABELS_MAX || focus(scene) ? 'labelled' : 'unlabelled';
  drawCaption(pen, t(`graph-caption.${caption}`, { sent, all: messages.length }), layout.size);
}

/**
 * What the pointer is over comes before what is selected.
 * @param {Scene} scene
 * @returns {Target | null}
 */
function focus({ hover, selection }) {
  return hover ?? selection;
}

/**
 * @param {Scene} scene
 * @returns {Set<number>}  the selected message, and those that it passes on
 */
function relayPathOf(scene) {
  const target = focus(scene);
  const { events, messages } = scene.trace;
  const found = new Set();
  let id = target?.kind === 'message' ? target.id : Infinity;
  for (; id < messages.length && !found.has(id); id = events.message[messages.cause[id]])
    found.add(id);
  return found;
}

/**
 * @param {Scene} scene
 * @param {Arc} arc
 * @returns {number}  how many of its messages departed by now, the first ones
 */
function sentOn({ trace: { messages }, now }, arc) {
  return upperBoundBy(arc.messages, messages.departed, now);
}

/**
 * @param {Scene} scene
 * @param {Arc} arc
 * @returns {boolean}  a lie was sent by now
 */
function liesOn(scene, arc) {
  if (!scene.index.faults.everFaulty(arc.from)) return false;
  const first = arc.messages.findIndex(scene.index.isLie);
  return first >= 0 && first < sentOn(scene, arc);
}

/**
 * @param {Scene} scene
 * @param {Arc} arc
 * @param {Set<number>} relayPath
 * @returns {string}
 */
function arcStyle(scene, arc, relayPath) {
  if (relayPath.size > 0 && arc.messages.some((id) => relayPath.has(id))) return 'arc-strong';
  const target = focus(scene);
  const aside = target?.kind === 'node' && arc.from !== target.id && arc.to !== target.id;
  if (aside || sentOn(scene, arc) === 0) return 'arc-faint';
  return liesOn(scene, arc) ? 'arc-lie' : 'arc';
}

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Arc} arc
 * @param {string} style
 */
function drawArc(pen, scene, arc, style) {
  const { start, bend, end } = arc;
  const isSingle = arc.messages.length === 1;
  const width = isSingle ? undefined : 0.6 + Math.log2(1 + sentOn(scene, arc)) * 0.45;
  pen.group(dataOf(arc), () => {
    pen.move(start.x, start.y).bend(bend.x, bend.y, end.x, end.y).paint(style, { width });
    const angle = Math.atan2(end.y - bend.y, end.x - bend.x);
    const wing = (/** @type {number} */ turn) =>
      pen.line(end.x - 9 * Math.cos(angle + turn), end.y - 9 * Math.sin(angle + turn));
    pen.move(end.x, end.y);
    wing(0.38);
    wing(-0.38).close().paint(`${style}-head`);
    if (!isSingle) return;
    pen.move(start.x, start.y).bend(bend.x, bend.y, end.x, end.y).paint('arc-hit');
  });
}

/**
 * An arrow for one message selects it.
 * @param {Arc} arc
 */
const dataOf = ({ messages }) => (messages.length === 1 ? { data: { message: messages[0] } } : {});

/**
 * Given names that fit into a circle. Without them: C for the commander, numbers for the others.
 * @param {Scene} scene
 * @returns {string[]}  by id
 */
export function graphNames({ trace: { header }, names }) {
  return Array.from({ length: header.n }, (_, id) => {
    const given = names[id] ?? '';
    if (given !== '' && given.length <= LETTERS_MAX) return given;
    return id === COMMANDER ? t('graph-commander') : String(id);
  });
}

/**
 * @param {Pen} pen
 * @param {Scene} scene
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
    const traitor = scene.index.faults.faulty(scene.now, id);
    const held = orderHeld(scene, scene.now, id);
    pen.group({ data: { node: id } }, () => {
      if (isHighlighted) pen.ellipse(x, y, radius + 7).paint('selected');
      if (traitor) pen.ellipse(x, y, radius + 3.5).paint('byzantine-ring');
      const style = held === null ? 'node' : `node-held.${header.values[held]}`;
      pen.ellipse(x, y, radius).paint(style);
      if (radius >= 8) pen.text(names[id], x, y + size * 0.36, 'node-text', { size });
      if (id === COMMANDER) {
        pen.group({ x, y: y - radius - 5, scale: 0.85 }, () => crown(pen));
      }
    });
  });
}

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {GraphLayout} layout
 * @param {Set<number>} relayPath
 */
function drawLabels(pen, scene, layout, relayPath) {
  const target = focus(scene);
  const near = (/** @type {Arc} */ arc) =>
    target?.kind === 'node'
      ? arc.from === target.id || arc.to === target.id
      : arc.messages.some((id) => relayPath.has(id));
  const wanted = layout.arcs.length <= LABELS_MAX ? layout.arcs : layout.arcs.filter(near);
  const textOf = (/** @type {Arc} */ arc) => labelOf(scene, arc);
  for (const [arc, box] of layOutLabels(layout, wanted, textOf)) {
    const faint = arcStyle(scene, arc, relayPath) === 'arc-faint';
    const value = scene.trace.header.values[scene.trace.messages.value[arc.messages[0]]];
    const isSingle = arc.messages.length === 1;
    const style = faint ? 'arc-label-faint' : isSingle ? `arc-label.${value ?? 'u'}` : 'arc-count';
    pen.group(dataOf(arc), () => {
      pen.rect(box.x, box.y, box.width, box.height).paint('label-ground');
      pen.text(textOf(arc), box.x + box.width / 2, box.y + LABEL_SIZE - 1, style);
    });
  }
}

const ROMAN_UNITS = ['', 'I', 'II', 'III', 'IV', 'V', 'VI', 'VII', 'VIII', 'IX'];

/**
 * In digits, a round would look like the number of a general.
 * @param {number} round
 */
const romanNumeral = (round) => 'X'.repeat(round / 10) + ROMAN_UNITS[round % 10];

/**
 * The round and the value, such as "II: R", or how often each value is sent: "III: A×1 R×3".
 * @param {Scene} scene
 * @param {Arc} arc
 */
function labelOf({ trace: { header, messages } }, { messages: ids }) {
  const values = shownOrder(header.values).flatMap((value) => {
    const count = ids.filter((id) => messages.value[id] === value).length;
    const { letter } = valueStyle(header.values[value]);
    return count === 0 ? [] : ids.length === 1 ? letter : `${letter}×${count}`;
  });
  return `${romanNumeral(messages.round[ids[0]])}: ${values.join(' ') || '–'}`;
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
