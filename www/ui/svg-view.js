// A drawing in the page as SVG. It is updated when the state, its size or the theme changes.

import { adoptDefaults } from '../draw/default-styles.js';
import { readPalette } from '../draw/palette.js';
import { show, svgPen } from '../draw/svg.js';

/** @import { Size, Pen } from '../draw/pen.js' */
/** @import { Store } from '../store/store.js' */

const SPACE = 'http://www.w3.org/2000/svg';

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {object} figure
 * @param {string} figure.title for screen readers
 * @param {(el: HTMLElement) => Size} figure.size
 * @param {(pen: Pen, size: Size) => void} figure.draw
 * @param {(svg: SVGElement, signal: AbortSignal, paint: () => void) => void} figure.listen
 * @returns {() => void} unmount
 */
export function mountSvg(el, store, { title, size, draw, listen }) {
  const view = el.ownerDocument.defaultView;
  const svg = el.ownerDocument.createElementNS(SPACE, 'svg');
  svg.setAttribute('role', 'img');
  svg.setAttribute('aria-label', title);
  svg.setAttribute('class', 'graph');
  adoptDefaults(el.ownerDocument);
  el.append(svg);
  const paint = () => {
    const room = size(el);
    if (!view || room.width === 0) return;
    const { pen, tree } = svgPen(room, readPalette(view.getComputedStyle(el)));
    draw(pen, room);
    show(svg, tree);
  };
  const life = new AbortController();
  listen(svg, life.signal, paint);
  const resized = new ResizeObserver(paint);
  resized.observe(el);
  const themed = new MutationObserver(paint);
  themed.observe(el.ownerDocument.documentElement, { attributes: true });
  const stop = store.subscribe(paint);
  paint();
  return () => {
    life.abort();
    stop();
    resized.disconnect();
    themed.disconnect();
    svg.remove();
  };
}
