// Draws on a canvas of the page with the resolution of the screen and the colours of the page, and
// reports when one of them changes.

import { canvasPen } from '../draw/canvas.js';
import { readPalette } from '../draw/palette.js';

/** @import { Size, Pen } from '../draw/pen.js' */

/** How many pixels a canvas needs for one of the page. A deck of slides enlarges its frames, and a
 * frame cannot see by how much. @param {Window} view @returns {number} */
export const pixelRatio = ({ devicePixelRatio, document }) =>
  devicePixelRatio * ('inDeck' in document.documentElement.dataset ? 2 : 1);

/**
 * @param {HTMLCanvasElement} canvas
 * @param {Size} size
 * @param {(pen: Pen) => void} draw
 */
export function paintCanvasView(canvas, size, draw) {
  const view = canvas.ownerDocument.defaultView;
  const context = canvas.getContext('2d');
  if (!view || !context) return;
  const [width, height] = [size.width, size.height].map((side) =>
    Math.max(1, Math.round(side * pixelRatio(view))),
  );
  if (canvas.width !== width || canvas.height !== height) {
    canvas.width = width;
    canvas.height = height;
  }
  context.setTransform(width / size.width, 0, 0, height / size.height, 0, 0);
  context.clearRect(0, 0, size.width, size.height);
  draw(canvasPen(context, readPalette(view.getComputedStyle(canvas))));
}

/**
 * Calls a function when the resolution changes: the window moved to another screen, or the page was
 * zoomed.
 * @param {Pick<Window, 'devicePixelRatio' | 'matchMedia'>} view @param {() => void} changed
 * @returns {() => void} stops watching
 */
export function watchSharpness(view, changed) {
  const watch = () => view.matchMedia(`(resolution: ${view.devicePixelRatio}dppx)`);
  let query = watch();
  const follow = () => {
    query.removeEventListener('change', follow);
    query = watch();
    query.addEventListener('change', follow);
    changed();
  };
  query.addEventListener('change', follow);
  return () => query.removeEventListener('change', follow);
}

/**
 * @param {HTMLElement} el
 * @param {() => void} changed  called when the size, its own or its canvas's, or the colours may
 *   have changed
 * @returns {() => void}  stops watching
 */
export function watchAppearance(el, changed) {
  const view = el.ownerDocument.defaultView;
  const resized = new ResizeObserver(changed);
  for (const part of [el, ...el.querySelectorAll('canvas')]) resized.observe(part);
  const themed = new MutationObserver(changed);
  themed.observe(el.ownerDocument.documentElement, { attributes: true });
  const queries = ['(prefers-color-scheme: dark)', '(forced-colors: active)'].map((query) =>
    view?.matchMedia(query),
  );
  for (const query of queries) query?.addEventListener('change', changed);
  const forgetScreen = view ? watchSharpness(view, changed) : () => {};
  return () => {
    forgetScreen();
    resized.disconnect();
    themed.disconnect();
    for (const query of queries) query?.removeEventListener('change', changed);
  };
}
