// What can go wrong, in English. What the core says is in core.json.

import { number } from './format.js';

export const errors = Object.freeze({
  dismiss: 'Close',
  replayDiffers: (/** @type {string} */ expected, /** @type {string} */ got) =>
    `This run is not the same as the shared one. The link has digest ${expected}, this run has ` +
    `${got}.`,
  moduleMissing:
    'A part of the page could not be downloaded. You are offline, or the site has a ' +
    'new version. Reload the page when you are online.',
  linkTooLong: (/** @type {number} */ max) =>
    `This link has more than ${number(max)} characters. The page did not open it.`,
  /** @param {string} code @param {string} detail */
  engineTrouble: (code, detail) =>
    ({
      NO_CORE:
        'The simulation could not be downloaded. Check your connection and reload the page. ' +
        'Your scenario is kept.',
      NO_START:
        'The simulation did not start within 20 seconds. Perhaps this page may not start a ' +
        'web worker.',
      SILENT:
        'The simulation did not answer for 20 seconds. The page started it again. Your ' +
        'scenario is kept.',
      E_MEMORY:
        'This run needs more memory than a page may use. Your scenario is kept. You can run ' +
        'it with the bivouac command.',
      CRASH: 'The simulation crashed. The page started it again. Your scenario is kept.',
    })[code] ?? `The run failed: ${detail}. Your scenario is kept.`,
});
