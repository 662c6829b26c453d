// A chart by Observable Plot, with a radio button over each of its points, cells or bars. So the
// browser handles pointer, keyboard and screen reader, and the focus stays when the chart changes.

import { plot } from '@observablehq/plot';
import { html } from 'lit';
import { live } from 'lit/directives/live.js';

/** @import { PlotOptions } from '@observablehq/plot' */

/**
 * @typedef {object} Choice
 * @property {string} label
 * @property {boolean} isChosen
 * @property {(() => void) | null} choose null if it cannot be chosen
 */

/** The style sheet scales the chart, and leaves the same margins around the radio buttons. */
const FRAME = { width: 400, marginTop: 24, marginRight: 8, marginBottom: 44, marginLeft: 48 };

/**
 * @param {string} name of its group
 * @param {Choice} choice
 */
export const radio = (name, { label, isChosen, choose }) =>
  html`<input type="radio" name=${name} aria-label=${label} title=${label} ?disabled=${!choose}
    .checked=${live(isChosen)} @click=${choose}>`;

/**
 * A scale with equally wide steps. A mark for step `i` stands at `i`.
 * @param {string[]} labels of the steps
 * @param {string} label
 */
export const steps = (labels, label) => ({
  label,
  labelArrow: /** @type {const} */ (true),
  domain: [-0.5, labels.length - 0.5],
  ticks: [...labels.keys()].filter((i) => labels[i]),
  tickFormat: (/** @type {number} */ i) => labels[i],
  tickSize: 0,
  tickPadding: 6,
});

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
  return html`<div class="runs-figure">${chart}
    <div role="radiogroup" aria-label=${label} data-choices=${name}>
      ${rows.map((row) => html`<div>${row.map((choice) => radio(name, choice))}</div>`)}</div></div>`;
}
