// Reads what a frame should show: from its address, or, if it has none (srcdoc), from a meta
// element in its head.

import { readLink } from '../store/link.js';

/** @import { Results } from '../store/lesson-state.js' */

/** @typedef {{ query: URLSearchParams, text: string, tooLong: boolean, results?: Results }}
 *   Asked */

/** @param {Document} page @returns {string} what such an element says */
export const metaOf = (page) =>
  page.querySelector('meta[name="bivouac"]')?.getAttribute('content') ?? '';

/**
 * @param {string} href
 * @param {string} meta the content of the element, such as `controls=basic#v=1&alg=om&n=4`
 * @returns {Asked} parameters in the address replace those in the element
 */
export function askedFor(href, meta) {
  const cut = meta.indexOf('#');
  const before = cut < 0 ? meta : meta.slice(0, cut);
  const after = cut < 0 ? '' : meta.slice(cut + 1);
  const own = href.startsWith('about:') ? '' : href;
  const search = own.split('#', 1)[0].split('?').slice(1).join('?');
  const pairs = [before, search].flatMap((text) => [...new URLSearchParams(text)]);
  const query = new URLSearchParams(pairs);
  const { text, tooLong } = readLink(own);
  if (text || tooLong) return { query, text, tooLong };
  return { query, ...readLink(`#${after}`) };
}

/**
 * The address of the whole page, for links out of a frame. It is the file of the frame without its
 * parameters, because other files beside it may not be this site.
 * @param {string} href the frame's own
 * @returns {string | null} null if the frame has no address that others could open
 */
export const homeOf = (href) =>
  ['http:', 'https:', 'file:'].includes(new URL(href).protocol) ? href.split(/[?#]/, 1)[0] : null;
