// Renders parsed Markdown, and the list of its errors, as Lit templates. Unknown markup becomes
// plain text.

import { html, nothing } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';
import { toString } from 'mdast-util-to-string';
import { t } from '../i18n/index.js';

/** @import { Image, Nodes, Table, TableRow } from 'mdast' */
/** @import { Problem } from '../store/lesson-state.js' */
/** @import { MathElement } from './formulas.js' */
/** @import { Formula } from './parse.js' */

const MATHML_NAMESPACE = 'http://www.w3.org/1998/Math/MathML';

/**
 * Renders Markdown nodes as Lit templates. A block in Hebrew or Arabic runs from right to left.
 * @param {readonly Nodes[]} nodes
 * @returns {unknown[]}
 */
export const renderMarkdown = (nodes) => nodes.map((node) => renderNode(node, 'auto'));

/**
 * @param {MathElement | string} node
 * @returns {Element | string}
 */
function mathElement(node) {
  if (typeof node === 'string') return node;
  const element = document.createElementNS(MATHML_NAMESPACE, node.tag);
  for (const [name, value] of Object.entries(node.attributes)) element.setAttribute(name, value);
  // In a browser without MathML, these elements have no `style` property.
  Object.assign(element.style ?? {}, node.style);
  element.append(...node.children.map(mathElement));
  return element;
}

/**
 * Shows an image once the browser has confirmed its size, and otherwise its description. The frame
 * of a GIF can be far larger than its header says, and a hidden image is not decoded.
 * @param {Image} image its `data.pixels` is the number of pixels that the file's header states
 */
function renderImage({ url, alt, data }) {
  /** @this {HTMLImageElement} */
  function reveal() {
    if (this.naturalWidth * this.naturalHeight > Object(data).pixels) this.removeAttribute('src');
    this.hidden = false;
  }
  return keyed(
    url,
    html`<img class="markdown-picture" src=${url} alt=${alt ?? ''} hidden @load=${reveal} @error=${reveal}>`,
  );
}

/** @param {Table} table */
function renderTable({ align, children: [head, ...body] }) {
  /** @param {TableRow} row */
  const cells = (row) =>
    row.children.slice(0, head.children.length).map(({ children }, column) => {
      const side = align?.[column] ?? nothing;
      const content = renderMarkdown(children);
      return row === head
        ? html`<th scope="col" data-align=${side}>${content}</th>`
        : html`<td data-align=${side}>${content}</td>`;
    });
  return html`<div class="markdown-block" tabindex="0" dir="auto"><table>
    <thead><tr>${cells(head)}</tr></thead>
    <tbody>${body.map((row) => html`<tr>${cells(row)}</tr>`)}</tbody></table></div>`;
}

/**
 * Renders one Markdown node. The URLs of links and images are safe, because `parseMarkdown` has
 * validated them.
 * @param {Nodes | Formula} node
 * @param {'auto' | typeof nothing} [dir] only an outermost block has one, because `auto` ignores the
 *   text of children that have their own
 * @returns {unknown}
 */
function renderNode(node, dir = nothing) {
  const renderChildren = () =>
    'children' in node ? node.children.map((child) => renderNode(child)) : '';
  switch (node.type) {
    case 'paragraph':
      return html`<p dir=${dir}>${renderChildren()}</p>`;
    case 'strong':
      return html`<strong>${renderChildren()}</strong>`;
    case 'emphasis':
      return html`<em>${renderChildren()}</em>`;
    case 'inlineCode':
      return html`<code dir="ltr">${node.value}</code>`;
    case 'code':
      return html`<pre class="markdown-block" tabindex="0"><code>${node.value}</code></pre>`;
    case 'heading':
      return html`<h3 dir=${dir}>${renderChildren()}</h3>`;
    case 'blockquote':
      return html`<blockquote dir=${dir}>${renderChildren()}</blockquote>`;
    case 'break':
      return html`<br>`;
    case 'thematicBreak':
      return html`<hr>`;
    case 'link':
      return html`<a href=${node.url} title=${node.url} target="_blank"
        rel="noopener noreferrer">${renderChildren()}</a>`;
    case 'image':
      return renderImage(node);
    case 'table':
      return renderTable(node);
    case 'formula': {
      const formula = guard([node.mathml], () => mathElement(node.mathml ?? node.value));
      return node.isDisplayed
        ? html`<span class="markdown-block" tabindex="0">${formula}</span>`
        : formula;
    }
    case 'list':
      return node.ordered
        ? html`<ol dir=${dir} start=${node.start ?? 1}>${renderChildren()}</ol>`
        : html`<ul dir=${dir}>${renderChildren()}</ul>`;
    case 'listItem':
      return html`<li>${renderChildren()}</li>`;
    case 'textDirective':
      return html`<b class="value value-${node.name}">${renderChildren()}</b>`;
    default:
      return toString(node);
  }
}

/**
 * Renders the errors of a lesson or task, with their line numbers.
 * @param {readonly Problem[]} problems
 */
export const problemList = (problems) =>
  html`<ul class="lesson-problems">${problems.map(
    ({ line, problem }) => html`<li>
    <b>${t('lesson-line', { line })}</b> ${problem}</li>`,
  )}</ul>`;
