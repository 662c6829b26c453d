// A chart by Observable Plot, with a radio button over each of its points, cells or bars. So the
// browser handles pointer, keyboard and screen reader, and the focus stays when the chart changes.

import { plot } from '@observablehq/plot';
import { html } from 'lit';
import { live } from 'lit/directives/live.js';
import { PAPER } from '../../draw/palette.js';
import { branch } from '../../draw/svg.js';
import { TEXT_MIN } from '../../draw/text-layout.js';

/** @import { PlotOptions } from '@observablehq/plot' */
/** @import { Tree } from '../../draw/svg.js' */
/** @import { Picture } from '../../ui/picture.js' */

/**
 * @typedef {object} Choice
 * @property {string} label
 * @property {boolean} isChosen
 * @property {(() => void) | null} choose null if it cannot be chosen
 */

/** The style sheet scales the chart, and leaves the same margins around the radio buttons. */
const FRAME = { width: 400, marginTop: 24, marginRight: 8, marginBottom: 44, marginLeft: 48 };
const SAVED_WIDTH = 560;
/** About so many characters fit along an axis. */
const AXIS_CHARACTERS = 52;

/**
 * @param {string} name of its group
 * @param {Choice} choice
 */
export const radio = (name, { label, isChosen, choose }, style = '') =>
  html`<input type="radio" .style=${style} name=${name} aria-label=${label} title=${label} ?disabled=${!choose}
    .checked=${live(isChosen)} @click=${choose}>`;

/**
 * Marks stand at the index of their step, and this scale moves them to its place. A step reaches
 * halfway to its neighbours. A label is left out if it would overlap the next one.
 * @param {string[]} labels of the steps
 * @param {string} label
 * @param {number[]} places of the steps, from 0 to the last index
 */
export function steps(labels, label, places = [...labels.keys()]) {
  /** @param {number} place */
  const tickFormat = (place) => labels[places.indexOf(place)];
  /** @param {number} place */
  const reach = (place) => widthOf(`${tickFormat(place)} `, labels.length) / 2;
  /** @type {number[]} */
  const ticks = [];
  for (const place of places.toReversed())
    if (ticks.every((tick) => place + reach(place) <= tick - reach(tick))) ticks.push(place);
  return {
    label,
    labelArrow: /** @type {const} */ (true),
    domain: [-0.5, labels.length - 0.5],
    /** @param {number} i the outer edges have no neighbour, and stay where they are */
    transform: (i) => (1 - (i % 1)) * places[Math.floor(i)] + (i % 1) * places[Math.ceil(i)] || i,
    ticks,
    tickFormat,
    tickSize: 0,
    tickPadding: 6,
  };
}

/**
 * @param {string} text
 * @param {number} count of the steps of an axis
 * @returns {number} the width of the text, in steps of equal width
 */
export const widthOf = (text, count) => (text.length * count) / AXIS_CHARACTERS;

/**
 * @param {PlotOptions['x']} scale
 * @param {number} step
 * @returns {number} its width, in steps of equal width
 */
export function extentOf(scale, step) {
  const place = scale?.transform ?? Number;
  return place(step + 0.5) - place(step - 0.5);
}

/**
 * @param {PlotOptions} options
 * @param {string} name of the group of radio buttons
 * @param {string} label
 * @param {Choice[][]} rows from the bottom to the top
 */
export function figure(options, name, label, rows) {
  const chart = plot({ ...FRAME, ...options });
  // The content security policy allows no style element.
  chart.querySelector('style')?.remove();
  chart.setAttribute('aria-hidden', 'true');
  /** @type {(row: Choice[], y: number) => unknown} */
  const rowOf = (row, y) =>
    html`<div .style=${`flex-grow: ${extentOf(options.y, y)}`}>${row.map((choice, x) =>
      radio(name, choice, `flex-grow: ${extentOf(options.x, x)}`),
    )}</div>`;
  return html`<div class="runs-figure">${chart}
    <div role="radiogroup" aria-label=${label} data-choices=${name}>
      ${rows.map(rowOf)}</div></div>`;
}

/**
 * A part of a chart in the colours for paper. Other programs do not know the page's tokens.
 * @param {Node} node
 * @returns {Tree | string}
 */
function treeOf(node) {
  if (!(node instanceof Element)) return node.textContent ?? '';
  const attributes = Array.from(node.attributes, ({ name, value }) => [
    name,
    value.replace(/var\(--(.+)\)|currentColor/, (_, token = 'ink') => PAPER[token]),
  ]);
  return branch(node.tagName, Object.fromEntries(attributes), [...node.childNodes].map(treeOf));
}

/**
 * @param {PlotOptions} options with a height
 * @returns {Picture} the chart for a file
 */
export function savedChart(options) {
  const size = { width: SAVED_WIDTH, height: Number(options.height) };
  const marks = plot({ ...FRAME, ...options, ...size }).querySelectorAll(':scope > :not(style)');
  const attributes = {
    fill: PAPER.ink,
    'font-family': PAPER.sans,
    'font-size': String(TEXT_MIN),
    'text-anchor': 'middle',
  };
  return { size, draw() {}, chart: branch('g', attributes, [...marks].map(treeOf)) };
}
