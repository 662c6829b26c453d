// Draws the parsed text of a lesson as templates. Unknown parts become plain text.

import { html } from 'lit';
import { toString } from 'mdast-util-to-string';

/** @import { Nodes } from 'mdast' */

/** The values that a sentence can show in their colour: `:a[attack]`. */
const VALUE = /^[a-hr]$/;

/** @param {readonly Nodes[]} nodes @returns {unknown[]} */
export const drawText = (nodes) => nodes.map(drawNode);

/** @param {Nodes} node @returns {unknown} */
function drawNode(node) {
  const inner = () => ('children' in node ? drawText(node.children) : '');
  switch (node.type) {
    case 'paragraph':
      return html`<p>${inner()}</p>`;
    case 'strong':
      return html`<strong>${inner()}</strong>`;
    case 'emphasis':
      return html`<em>${inner()}</em>`;
    case 'inlineCode':
      return html`<code>${node.value}</code>`;
    case 'list':
      return node.ordered ? html`<ol>${inner()}</ol>` : html`<ul>${inner()}</ul>`;
    case 'listItem':
      return html`<li>${inner()}</li>`;
    // A colon inside a sentence looks like a directive, too.
    case 'textDirective':
      return VALUE.test(node.name)
        ? html`<b class="value value-${node.name}">${inner()}</b>`
        : [`:${node.name}`, inner()];
    default:
      return toString(node);
  }
}
