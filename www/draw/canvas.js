// Implements the `Pen` interface for a canvas.

import { resolveStyle } from './styles.js';
import { memoize, memoizeWeak } from '../trace/memoize.js';

/** @import { Palette } from './palette.js' */
/** @import { StyleOverrides, Pen, Box } from './pen.js' */
/** @import { Style } from './styles.js' */

/**
 * Creates a pen that draws on a canvas context, in the colours of a palette.
 * @param {CanvasRenderingContext2D} context
 * @param {Palette} palette
 * @returns {Pen}
 */
export function canvasPen(context, palette) {
  context.beginPath();
  context.lineCap = 'round';
  context.lineJoin = 'round';
  let startX = 0;
  let startY = 0;
  let currentFont = '';
  /**
   * Path2D outlines that are painted together with the current path.
   * @type {Path2D[]}
   */
  let shapes = [];
  /** @type {Pen} */
  const pen = {
    move: (x, y) => {
      startX = x;
      startY = y;
      context.moveTo(x, y);
      return pen;
    },
    line: (x, y) => (context.lineTo(x, y), pen),
    curve: (x1, y1, x2, y2, x, y) => (context.bezierCurveTo(x1, y1, x2, y2, x, y), pen),
    bend: (x1, y1, x, y) => (context.quadraticCurveTo(x1, y1, x, y), pen),
    ellipse: (x, y, rx, ry = rx) => {
      context.moveTo(x + rx, y);
      // The layout of a hidden or tiny stage can have a negative radius, for which canvas throws.
      context.ellipse(x, y, Math.max(0, rx), Math.max(0, ry), 0, 0, 2 * Math.PI);
      return pen;
    },
    rect: (x, y, width, height) => (context.rect(x, y, width, height), pen),
    // With round joins and caps a line to the start looks the same as `closePath`, which is ten
    // times slower.
    close: () => (context.lineTo(startX, startY), pen),
    shape: (outline) => (shapes.push(parseOutline(outline)), pen),
    paint: (name, overrides) => {
      paint(context, palette, resolveStyle(name), overrides, shapes);
      if (shapes.length > 0) shapes = [];
      context.beginPath();
    },
    text: (text, x, y, name, overrides) => {
      const style = resolveStyle(name);
      const font = cssFont(style, palette, overrides);
      // Setting the font costs as much as drawing the text, so this sets it only when it changes.
      if (font !== currentFont) context.font = currentFont = font;
      drawText(context, palette, overrides ? { ...style, ...overrides } : style, { text, x, y });
    },
    group: ({ x = 0, y = 0, scale = 1, flip = false, opacity = 1 }, body) => {
      context.save();
      context.translate(x, y);
      context.scale(flip ? -scale : scale, scale);
      context.globalAlpha *= opacity;
      const outerFont = currentFont;
      body(pen);
      context.restore();
      currentFont = outerFont;
    },
    cached: (key, box, body) => {
      if (!tryDrawCached(context, palette, { key, box }, body)) body(pen);
    },
  };
  return pen;
}

/** Parses an outline into a path. Each outline is parsed only once. */
const parseOutline = memoize((/** @type {string} */ outline) => new Path2D(outline));

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Palette} palette
 * @param {Style} style
 * @param {StyleOverrides | undefined} overrides
 * @param {Path2D[]} shapes to paint after the path
 */
function paint(context, palette, style, overrides, shapes) {
  const alpha = context.globalAlpha;
  context.globalAlpha = alpha * (style.opacity ?? 1);
  if (style.fill) {
    context.fillStyle = palette[style.fill];
    context.fill();
    for (const shape of shapes) context.fill(shape);
  }
  if (style.stroke) {
    context.strokeStyle = palette[style.stroke];
    context.lineWidth = overrides?.width ?? style.width ?? 1;
    context.setLineDash(style.dash ?? []);
    context.stroke();
    for (const shape of shapes) context.stroke(shape);
  }
  context.globalAlpha = alpha;
}

/**
 * @param {Style} style
 * @param {Palette} palette
 * @param {StyleOverrides} [overrides]
 * @returns {string}
 */
function cssFont({ italic, weight = 400, size = 12, face = 'sans' }, palette, overrides) {
  return `${italic ? 'italic ' : ''}${weight} ${overrides?.size ?? size}px ${palette[face]}`;
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Palette} palette
 * @param {Style} style
 * @param {{text: string, x: number, y: number}} what
 */
function drawText(context, palette, style, { text, x, y }) {
  context.textAlign = style.anchor === 'middle' ? 'center' : (style.anchor ?? 'start');
  if (style.halo) {
    context.strokeStyle = palette[style.halo];
    context.lineWidth = 3.5;
    context.setLineDash([]);
    context.strokeText(text, x, y);
  }
  context.fillStyle = palette[style.fill ?? 'ink'];
  context.fillText(text, x, y);
}

/**
 * The limits of the bitmap cache: 24 MB of pixels, and a number of canvases that browsers can hold.
 */
const CACHED_PIXELS_MAX = 6_000_000;
const CACHED_BITMAPS_MAX = 600;
/**
 * A cached bitmap is drawn for one of this many sub-pixel offsets per axis. Positions are thus
 * rounded to half a pixel, and a moving figure needs only a few bitmaps.
 */
const SUBPIXEL_STEPS = 2;

/** @typedef {{bitmaps: Map<string, HTMLCanvasElement>, pixels: number}} BitmapCache */

/** @type {(palette: Palette) => BitmapCache} */
const cacheFor = memoizeWeak(() => ({ bitmaps: new Map(), pixels: 0 }));

/**
 * Draws one figure of a picture from a cached bitmap, creating the bitmap on first use. For
 * example, drawing a general's camp takes a dozen paths, whereas copying its bitmap takes one call.
 * @param {CanvasRenderingContext2D} context
 * @param {Palette} palette
 * @param {{key: string, box: Box}} part
 * @param {(pen: Pen) => void} draw
 * @returns {boolean}  false if no bitmap is possible; then nothing was drawn
 */
function tryDrawCached(context, palette, { key, box }, draw) {
  const ownerDocument = context.canvas?.ownerDocument;
  const matrix = context.getTransform?.();
  // A pen never rotates, so the matrix only scales, mirrors and moves.
  if (!ownerDocument || !matrix || matrix.a === 0 || matrix.d <= 0) return false;
  const { a, d, e, f } = matrix;
  const exactLeft = e + (a < 0 ? box.x + box.width : box.x) * a;
  const exactTop = f + box.y * d;
  const left = Math.floor(exactLeft);
  const top = Math.floor(exactTop);
  // Use integers in the cache key, because formatting a fraction takes longer than copying the
  // bitmap.
  const x = Math.round((exactLeft - left) * SUBPIXEL_STEPS);
  const y = Math.round((exactTop - top) * SUBPIXEL_STEPS);
  const bitmapKey = `${key} ${Math.round(4096 * a)} ${x} ${y}`;
  const cache = cacheFor(palette);
  let bitmap = cache.bitmaps.get(bitmapKey);
  if (!bitmap) {
    bitmap = ownerDocument.createElement('canvas');
    bitmap.width = Math.ceil(box.width * Math.abs(a)) + 2;
    bitmap.height = Math.ceil(box.height * d) + 2;
    const bitmapContext = bitmap.getContext('2d');
    if (!bitmapContext) return false;
    bitmapContext.setTransform(
      a,
      0,
      0,
      d,
      e - exactLeft + x / SUBPIXEL_STEPS,
      f - exactTop + y / SUBPIXEL_STEPS,
    );
    draw(canvasPen(bitmapContext, palette));
    addToCache(cache, bitmapKey, bitmap);
  }
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.drawImage(bitmap, left, top);
  context.setTransform(a, 0, 0, d, e, f);
  return true;
}

/**
 * Adds a bitmap to the cache. A full cache is simply cleared, since bitmaps are cheap to recreate.
 * @param {BitmapCache} cache
 * @param {string} bitmapKey
 * @param {HTMLCanvasElement} bitmap
 */
function addToCache(cache, bitmapKey, bitmap) {
  const size = bitmap.width * bitmap.height;
  if (cache.pixels + size > CACHED_PIXELS_MAX || cache.bitmaps.size >= CACHED_BITMAPS_MAX) {
    cache.bitmaps.clear();
    cache.pixels = 0;
  }
  cache.bitmaps.set(bitmapKey, bitmap);
  cache.pixels += size;
}
