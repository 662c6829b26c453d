// Reloads a frame in another language and keeps its scenario and answers. They are in the name of
// the window: a sandbox allows no other storage, and the browser would restore a changed address
// when the page around the frame reloads.

import { LINK_MAX } from '../store/link.js';

/** @import { Results } from '../store/lesson-state.js' */

/** @typedef {{ lang: string, text: string, results?: Results }} Restart */

const MARK = 'bivouac:';

/** @param {Window} scope @param {Restart} restarted */
export function restart(scope, restarted) {
  scope.name = MARK + JSON.stringify(restarted);
  scope.location.reload();
}

/** Reads and removes what was stored. @param {Window} scope @returns {Restart | null} */
export function takeRestart(scope) {
  if (!scope.name.startsWith(MARK)) return null;
  const text = scope.name.slice(MARK.length);
  scope.name = '';
  try {
    const { lang, text: scenario, results } = JSON.parse(text);
    const sound =
      typeof lang === 'string' && typeof scenario === 'string' && scenario.length <= LINK_MAX;
    return sound ? { lang, text: scenario, results } : null;
  } catch {
    return null;
  }
}
