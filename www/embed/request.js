// Reads what a frame should show: from its address, from a meta element if it has none (srcdoc), or
// from the time before it was reloaded in another language.

import { LINK_MAX, readLink } from '../store/link.js';

/** @import { Results } from '../store/lesson-state.js' */

/** @typedef {{ query: URLSearchParams, text: string, tooLong: boolean, results?: Results }}
 *   FrameRequest */

/** @param {Document} page @returns {string} what such an element says */
const metaOf = (page) => page.querySelector('meta[name="bivouac"]')?.getAttribute('content') ?? '';

/**
 * @param {string} href
 * @param {string} meta the content of the element, such as `controls=basic#v=1&alg=om&n=4`
 * @returns {FrameRequest} parameters in the address replace those in the element
 */
export function parseRequest(href, meta) {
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

// Reloads a frame in another language and keeps its scenario and answers. They are in the name of
// the window: a sandbox allows no other storage, and the browser would restore a changed address
// when the page around the frame reloads.

/** @typedef {{ lang: string, text: string, results?: Results }} Restart */

const MARK = 'bivouac:';

/** @param {Window} scope @param {Restart} restarted */
export function restart(scope, restarted) {
  scope.name = MARK + JSON.stringify(restarted);
  scope.location.reload();
}

/** Reads and removes what was stored. @param {Window} scope @returns {Restart | null} */
function takeRestart(scope) {
  if (!scope.name.startsWith(MARK)) return null;
  const text = scope.name.slice(MARK.length);
  scope.name = '';
  try {
    const { lang, text: scenario, results } = JSON.parse(text);
    const isValid =
      typeof lang === 'string' && typeof scenario === 'string' && scenario.length <= LINK_MAX;
    return isValid ? { lang, text: scenario, results } : null;
  } catch {
    return null;
  }
}

/** @param {Window} scope @returns {FrameRequest} */
export function readRequest(scope) {
  const request = parseRequest(scope.location.href, metaOf(scope.document));
  const restarted = takeRestart(scope);
  if (!restarted) return request;
  request.query.set('lang', restarted.lang);
  return { ...request, text: restarted.text, results: restarted.results };
}
