// Renders links to the guides, which are HTML files in the site's docs folder.

import { html, nothing } from 'lit';
import { isSingleFileBuild } from '../platform/browser.js';

/**
 * Renders a link to a guide. Renders nothing in embed.html, which is distributed without the
 * guides.
 * @param {string} name the name of a guide in docs/, without the extension
 * @param {string} label
 */
export const guideLink = (name, label) =>
  isSingleFileBuild()
    ? nothing
    : html`<a href="./docs/${name}.html" target="_blank" rel="noopener">${label}</a>`;
