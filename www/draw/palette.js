// The colours and typefaces of a picture, read from the design tokens of the page. Drawings name
// only tokens. Without a page, the tokens of the light theme are used.

/** @typedef {Record<string, string>} Palette */

/** @type {Palette} */
export const LIGHT = Object.freeze({
  paper: '#faf7f1',
  surface: '#fffdf9',
  sunken: '#f2ece1',
  ink: '#211c30',
  'ink-2': '#5d566e',
  line: '#ddd4c5',
  'line-2': '#c9bda9',
  accent: '#5b2a86',
  gold: '#9a6b12',
  attack: '#b4500a',
  'attack-soft': '#f6c38a',
  retreat: '#1d5c9e',
  'value-c': '#0c7a4d',
  'value-d': '#96358a',
  'value-e': '#6b5b00',
  'value-f': '#46424f',
  'value-g': '#077587',
  'value-h': '#7d4a2e',
  violated: '#b3202a',
  held: '#0d6b62',
  sans: 'system-ui, "Segoe UI", "Noto Sans", "DejaVu Sans", sans-serif',
  serif: '"Iowan Old Style", Palatino, Georgia, "DejaVu Serif", serif',
});

/**
 * For saved figures. The first two values differ in lightness, so that they can be printed in grey.
 * The fonts are common, and no wider than those of the page.
 * @type {Palette}
 */
export const PAPER = Object.freeze({
  ...LIGHT,
  paper: '#ffffff',
  surface: '#ffffff',
  attack: '#d9730d',
  retreat: '#123a6b',
  sans: 'Arial, Helvetica, "Liberation Sans", sans-serif',
  serif: 'Georgia, "Liberation Serif", serif',
});

/** @type {Palette} */
let last = LIGHT;

/**
 * @param {Pick<CSSStyleDeclaration, 'getPropertyValue'>} style  such as getComputedStyle(element)
 * @returns {Palette}  the same object until a colour changes, so that cached bitmaps stay
 */
export function readPalette(style) {
  const palette = Object.fromEntries(
    Object.entries(LIGHT).map(([token, value]) => [
      token,
      style.getPropertyValue(`--${token}`).trim() || value,
    ]),
  );
  if (Object.keys(palette).some((token) => palette[token] !== last[token])) last = palette;
  return last;
}
