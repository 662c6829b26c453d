// Defines the page's icons as SVG, because some machines have no font with the necessary glyphs.

import { html, svg } from 'lit';

/** @param {import('lit').TemplateResult} paths */
const icon = (paths) =>
  html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true">${paths}</svg>`;

/**
 * An icon that consists of one path.
 * @param {string} outline the path data
 * @param {string} [className] a class for a path that is not drawn as a thin line, such as `solid`
 */
const pathIcon = (outline, className = '') => icon(svg`<path class=${className} d=${outline} />`);

export const play = pathIcon('M4 2.5v11l9.5-5.5z', 'solid');
export const pause = pathIcon('M3.5 2.5h3v11h-3zM9.5 2.5h3v11h-3z', 'solid');
export const stepBack = pathIcon('M12 3v10h-1.8V3zM8.8 3v10L2.5 8z', 'solid');
export const stepForward = pathIcon('M4 3v10h1.8V3zM7.2 3v10l6.3-5z', 'solid');
export const toEnd = pathIcon('M1.5 3.5v9L7 8zM7 3.5v9L12.5 8zM12.5 3v10h1.8V3z', 'solid');
export const undo = pathIcon('M6.5 3 3 6.5 6.5 10M3 6.5h6a3.5 3.5 0 0 1 0 7H6');
export const redo = pathIcon('M9.5 3 13 6.5 9.5 10M13 6.5H7a3.5 3.5 0 0 0 0 7h3');
export const close = pathIcon('m4 4 8 8m0-8-8 8');
export const external = pathIcon('m3 13 10-10M6 3h7v7');
export const enlarge = pathIcon('M9 2h5v5m0-5L9.5 6.5M7 14H2V9m0 5 4.5-4.5');
export const pencil = pathIcon('m2.5 13.5.8-3.3L11 2.5 13.5 5l-7.7 7.7zM9.3 4.2l2.5 2.5');
export const plus = pathIcon('M8 3v10M3 8h10');
export const minus = pathIcon('M3 8h10');
export const fit = pathIcon('M8 2.5v11M5.5 5 8 2.5 10.5 5m-5 6L8 13.5l2.5-2.5');
export const dice = icon(svg`<rect x="2.5" y="2.5" width="11" height="11" rx="2.5"/>
  <path class="dots" d="M5.5 5.5h.01M10.5 5.5h.01M8 8h.01M5.5 10.5h.01M10.5 10.5h.01"/>`);
export const dots = pathIcon('M3 8h.01M8 8h.01M13 8h.01', 'dots');
export const chevron = pathIcon('m4 6 4 4 4-4');
export const mask = icon(svg`<path d="M2 4c4-1.5 8-1.5 12 0 .4 5-2 9-6 9S1.6 9 2 4z"/>
  <path d="M4.7 7.2c.8-.8 1.8-.8 2.5 0m1.6 0c.8-.8 1.8-.8 2.5 0M6 10.9c1.3-.9 2.7-.9 4 0"/>`);
export const crown = pathIcon('m2 5 3 3 3-4.5L11 8l3-3-1.2 7.5H3.2z', 'solid');

/** The icon for each verdict of a property. */
export const verdict = {
  held: icon(svg`<circle cx="8" cy="8" r="6.2"/><path d="m5.2 8.2 2 2 3.6-4"/>`),
  violated: pathIcon('M8 2 14.4 13.4H1.6zM8 6.4v3.2m0 1.9v.01'),
  open: icon(svg`<circle class="dotted" cx="8" cy="8" r="6.2"/>`),
  vacuous: icon(svg`<circle cx="8" cy="8" r="6.2"/><path d="M5 8h6"/>`),
};

/** The Bivouac logo: a tent with a flag. */
export const logo = html`<svg class="logo" viewBox="0 0 32 32" aria-hidden="true">
  <path class="logo-flag" d="M16 7V2l5 2.2L17 6z"/>
  <path class="logo-tent" d="M16 6.5 29 28H3zM16 7v9"/>
  <path d="m16 14-4.6 14m4.6-14 4.6 14M16 14v14"/></svg>`;
