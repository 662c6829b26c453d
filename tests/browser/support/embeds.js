// Shared by the tests of embed.html in all browsers: a run, and the ways to open the file.

import { readFileSync } from 'node:fs';
import { escapeXml } from '../../../www/draw/svg.js';
import { goldens } from '../../page/support/scenarios.js';

/** Four generals, two of them traitors. */
export const FOUR = 'v=2&alg=om&n=4&t=2&rule=flat&tie=first';

/** The stored digest of that run. */
export const FOUR_DIGEST = goldens().find(({ name }) => name === 'notebook-4-2')?.digest ?? '';

/**
 * @param {string} name of a file of the built site
 * @returns {string} its address on the disk
 */
export const fileOf = (name) => new URL(`../../../dist/${name}`, import.meta.url).href;

/**
 * A frame that may only run scripts.
 * @param {string} address
 */
export const sandbox = (address) =>
  `<iframe sandbox="allow-scripts" width="1200" height="680" src="${escapeXml(address)}"></iframe>`;

/**
 * A frame that contains the page, as in a notebook.
 * @param {string} request query and fragment
 */
export const srcdoc = (request) =>
  `<iframe sandbox="allow-scripts" width="720" height="480" name="${escapeXml(request)}"
    srcdoc="${escapeXml(readFileSync(new URL(fileOf('embed.html')), 'utf8'))}"></iframe>`;

/**
 * Notes with frames of the three algorithms, with different parameters. Most are out of sight.
 * @param {string} site its address
 */
export const eightFrames = (site) =>
  [
    'controls=basic&v=2&alg=om&n=4&t=1&at=first-lie',
    'controls=none&v=2&alg=neighbours&n=16',
    'controls=basic&theme=dark&v=2&alg=lottery&n=4&at=60s',
    'controls=basic&view=diagram&v=2&alg=om&n=7&t=2&at=last-decision',
    'controls=basic&autoplay=on&v=2&alg=neighbours&n=9&graph=ring',
    'controls=none&theme=light&v=2&alg=lottery&n=4&at=20s',
    'controls=basic&view=spacetime&v=2&alg=om&n=4',
    'controls=basic&lang=de&v=2&alg=om&n=3&t=1&at=last-decision',
  ]
    .map(
      (fragment) => `<p><iframe sandbox="allow-scripts allow-same-origin" width="720" height="480"
        style="max-width: 100%" src="${site}#${escapeXml(fragment)}"></iframe></p>`,
    )
    .join('');
