// What an embedded page should show: from its address, from its meta element (srcdoc), or from the
// time before it was reloaded in another language.

import { askedFor, metaOf } from './address.js';
import { takeRestart } from './restart.js';

/** @import { Asked } from './address.js' */

/** @param {Window} scope @returns {Asked} */
export function readRequest(scope) {
  const request = askedFor(scope.location.href, metaOf(scope.document));
  const restarted = takeRestart(scope);
  if (!restarted) return request;
  request.query.set('lang', restarted.lang);
  return { ...request, text: restarted.text, results: restarted.results };
}
