// Renders a chart with Observable Plot, and places a radio button over each point, cell or bar. The
// buttons make the chart work with a pointer, a keyboard and a screen reader, and they keep the
// focus when the chart is redrawn.

import { plot } from '@observablehq/plot';
import { html } from 'lit';
import { live } from 'lit/directives/live.js';
import { PRINT_PALETTE } from '../../draw/palette.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { svgElement } from '../../draw/svg.js';
import { FONT_SIZE_MIN } from '../../draw/text-layout.js';

/** @import { PlotOptions } from '@observablehq/plot' */
/** @import { Tree } from '../../draw/svg.js' */
/** @import { Picture } from '../../ui/picture.js' */

/**
 * @typedef {object} Choice
 * @property {string} label
 * @property {boolean} isChosen
 * @property {(() => void) | null} choose called when the user selects this point, cell or bar; null
 *   if it cannot be selected
 */

/**
 * The chart's width and margins in px. The style sheet scales the chart, and uses the same margins
 * for the radio buttons.
 */
const CHART_DIMENSIONS = {
  width: 400,
  marginTop: 24,
  marginRight: 8,
  marginBottom: 44,
  marginLeft: 48,
};
const EXPORT_WIDTH = 560;
const AXIS_LENGTH =
  CHART_DIMENSIONS.width - CHART_DIMENSIONS.marginLeft - CHART_DIMENSIONS.marginRight;
/** The font size of the labels in a narrow chart, where the style sheet enlarges them. */
const LABEL_SIZE_MAX = 1.125 * FONT_SIZE_MIN;

/**
 * Renders the radio button through which the user selects one point, cell or bar of a chart.
 * @param {string} name the name of the radio group
 * @param {Choice} choice
 */
export const radio = (name, { label, isChosen, choose }, style = '') =>
  html`<input type="radio" .style=${style} name=${name} aria-label=${label} title=${label} ?disabled=${!choose}
    .checked=${live(isChosen)} @click=${choose}>`;

/**
 * Returns the Observable Plot scale for an axis with a few discrete values, called steps. The data
 * refers to steps by index, and step `i` is drawn at `places[i]`. Labels that would overlap are
 * omitted.
 * @param {string[]} labels one for each step
 * @param {string} label the title of the axis
 * @param {number[]} places the position of each step, from 0 to the last index
 */
export function discreteScale(labels, label, places = [...labels.keys()]) {
  /** @param {number} place */
  const tickFormat = (place) => labels[places.indexOf(place)];
  /** @param {number} place */
  const halfLabelWidth = (place) => labelWidth(`${tickFormat(place)} `, labels.length) / 2;
  /** @type {number[]} */
  const ticks = [];
  for (const place of places.toReversed())
    if (ticks.every((tick) => place + halfLabelWidth(place) <= tick - halfLabelWidth(tick)))
      ticks.push(place);
  return {
    label,
    labelArrow: /** @type {const} */ (true),
    domain: [-0.5, labels.length - 0.5],
    /**
     * Maps a possibly fractional index to a position. The outer edges of the axis are left
     * unchanged.
     * @param {number} i
     */
    transform: (i) => (1 - (i % 1)) * places[Math.floor(i)] + (i % 1) * places[Math.ceil(i)] || i,
    ticks,
    tickFormat,
    tickSize: 0,
    tickPadding: 6,
  };
}

/**
 * Estimates the width of a label on a chart's axis, measured in steps of that axis. For example, 2
 * means that the label is twice as wide as an average step.
 * @param {string} text
 * @param {number} count the number of steps on the axis
 * @returns {number}
 */
export const labelWidth = (text, count) =>
  (estimateTextWidth(text, LABEL_SIZE_MAX) * count) / AXIS_LENGTH;

/**
 * Returns the width of one step on a chart's axis. If the steps are evenly spaced, each has a width
 * of 1.
 * @param {PlotOptions['x']} scale
 * @param {number} step
 * @returns {number}
 */
export function stepWidth(scale, step) {
  const place = scale?.transform ?? Number;
  return place(step + 0.5) - place(step - 0.5);
}

/**
 * Renders a chart with a grid of radio buttons over it.
 * @param {PlotOptions} options
 * @param {string} name the name of the radio group
 * @param {string} label
 * @param {Choice[][]} rows the choices, row by row from bottom to top
 */
export function selectableChart(options, name, label, rows) {
  const chart = plot({ ...CHART_DIMENSIONS, ...options });
  // Remove Plot's inline style element, which the content security policy forbids.
  chart.querySelector('style')?.remove();
  // A size in the style sheet would grow with the page, and then once more with the chart.
  chart.setAttribute('font-size', String(FONT_SIZE_MIN));
  chart.setAttribute('aria-hidden', 'true');
  /** @type {(row: Choice[], y: number) => unknown} */
  const renderRow = (row, y) =>
    html`<div .style=${`flex-grow: ${stepWidth(options.y, y)}`}>${row.map((choice, x) =>
      radio(name, choice, `flex-grow: ${stepWidth(options.x, x)}`),
    )}</div>`;
  const ratio = CHART_DIMENSIONS.width / Number(options.height);
  return html`<div class="runs-figure" .style=${`--ratio: ${ratio}`}>${chart}
    <div role="radiogroup" aria-label=${label} data-choices=${name}>
      ${rows.map(renderRow)}</div></div>`;
}

/**
 * Converts a DOM node of a chart to an SVG tree, replacing CSS variables with the print colours,
 * because an exported file cannot refer to the page's variables.
 * @param {Node} node
 * @returns {Tree | string}
 */
function toSvgTree(node) {
  if (!(node instanceof Element)) return node.textContent ?? '';
  const attributes = Array.from(node.attributes, ({ name, value }) => [
    name,
    value.replace(/var\(--(.+)\)|currentColor/, (_, token = 'ink') => PRINT_PALETTE[token]),
  ]);
  return svgElement(
    node.tagName,
    Object.fromEntries(attributes),
    [...node.childNodes].map(toSvgTree),
  );
}

/**
 * Converts a chart to a picture for export.
 * @param {PlotOptions} options must include `height`
 * @returns {Picture}
 */
export function chartPicture(options) {
  const size = { width: EXPORT_WIDTH, height: Number(options.height) };
  const marks = plot({ ...CHART_DIMENSIONS, ...options, ...size }).querySelectorAll(
    ':scope > :not(style)',
  );
  const attributes = {
    fill: PRINT_PALETTE.ink,
    'font-family': PRINT_PALETTE.sans,
    'font-size': String(FONT_SIZE_MIN),
    'text-anchor': 'middle',
  };
  return { size, draw() {}, chart: svgElement('g', attributes, [...marks].map(toSvgTree)) };
}
