// Draws a link as a QR code: dark squares on white, in every theme.

import { generate } from 'lean-qr';
import { html, svg } from 'lit';

/** The longest link with a QR code. Beyond it, the squares are too small for a phone's camera. */
export const QR_MAX = 1000;
/** The white margin that the QR standard requires, in squares. */
const MARGIN = 4;

/**
 * @param {string} text
 * @returns {{ size: number, path: string }} the number of squares on a side, and their SVG path
 */
export function qrPath(text) {
  const { size, get } = generate(text);
  let path = '';
  for (let y = 0; y < size; y += 1) {
    for (let x = 0; x < size; x += 1) {
      let run = 0;
      while (x + run < size && get(x + run, y)) run += 1;
      if (run > 0) path += `M${x} ${y}h${run}v1h-${run}z`;
      x += run;
    }
  }
  return { size, path };
}

/**
 * Renders a link as a QR code in SVG.
 * @param {string} link
 * @param {string} label
 */
export function qrPicture(link, label) {
  const { size, path } = qrPath(link);
  const side = size + 2 * MARGIN;
  return html`<svg class="qr" role="img" aria-label=${label}
    viewBox="${-MARGIN} ${-MARGIN} ${side} ${side}">
    ${svg`<rect class="qr-ground" x=${-MARGIN} y=${-MARGIN} width=${side} height=${side} />
      <path class="qr-squares" d=${path} />`}</svg>`;
}
