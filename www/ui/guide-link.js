// Links to the guides, which are files beside the page.

import { html, nothing } from 'lit';
import { isSingleFileBuild } from '../platform/browser.js';

/**
 * Renders a link to a guide. Renders nothing in embed.html, which is distributed without the
 * guides.
 * @param {string} name the name of a guide in docs/, without the extension
 * @param {string} label
 * @param {string} [anchor] of a section, with its #
 */
export const guideLink = (name, label, anchor = '') =>
  isSingleFileBuild()
    ? nothing
    : html`<a href="./docs/${name}.html${anchor}" target="_blank" rel="noopener">${label}</a>`;
