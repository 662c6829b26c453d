// Reads the colours and fonts for pictures from the page's design tokens (www/style/tokens.css).
// Drawing code refers only to token names. Without a DOM, the light theme's values are used.

/** @typedef {Record<string, string>} Palette */

/**
 * The light theme's tokens, which are also the fallback for tokens that the page does not define.
 * @type {Palette}
 */
export const LIGHT_PALETTE = Object.freeze({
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
  // The page does not define these, because faces and masks are the same in both themes.
  'figure-ink': '#211c30',
  'figure-white': '#fffdf9',
  skin: '#f7ead6',
  beard: '#84664f',
  brass: '#e6b64c',
  sans: 'system-ui, "Segoe UI", "Noto Sans", "DejaVu Sans", sans-serif',
  serif: '"Iowan Old Style", Palatino, Georgia, "DejaVu Serif", serif',
});

/**
 * The palette for exported figures. The colours of the first two values differ in lightness, so
 * that they survive greyscale printing. The fonts are widely installed, and no wider than the
 * page's.
 * @type {Palette}
 */
export const PRINT_PALETTE = Object.freeze({
  ...LIGHT_PALETTE,
  paper: '#ffffff',
  surface: '#ffffff',
  attack: '#d9730d',
  retreat: '#123a6b',
  sans: 'Arial, Helvetica, "Liberation Sans", sans-serif',
  serif: 'Georgia, "Liberation Serif", serif',
});

/** @type {Palette} */
let lastPalette = LIGHT_PALETTE;

/**
 * Reads the current palette from CSS custom properties.
 * @param {Pick<CSSStyleDeclaration, 'getPropertyValue'>} style  such as getComputedStyle(element)
 * @returns {Palette} the same object until a colour changes, which keeps cached bitmaps valid
 */
export function readPalette(style) {
  const palette = Object.fromEntries(
    Object.entries(LIGHT_PALETTE).map(([token, value]) => [
      token,
      style.getPropertyValue(`--${token}`).trim() || value,
    ]),
  );
  if (Object.keys(palette).some((token) => palette[token] !== lastPalette[token]))
    lastPalette = palette;
  return lastPalette;
}
