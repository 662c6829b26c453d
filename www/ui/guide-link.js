// Links to the guides, which are files beside the page.

import { html, nothing } from 'lit';
import { isOneFile } from '../platform/browser.js';

/**
 * embed.html is copied and opened without the other files, so it has no such links.
 * @param {string} name of a guide in docs/, without the extension
 * @param {string} label
 */
export const guideLink = (name, label) =>
  isOneFile()
    ? nothing
    : html`<a href="./docs/${name}.html" target="_blank" rel="noopener">${label}</a>`;
