// Turns a Markdown text, and the list of its errors, into templates. Unknown markup becomes plain
// text.

import { html, nothing } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { toString } from 'mdast-util-to-string';
import { t } from '../i18n/index.js';

/** @import { Nodes, Table, TableRow } from 'mdast' */
/** @import { Problem } from '../store/lesson-state.js' */
/** @import { MathElement } from './formulas.js' */
/** @import { Formula } from './parse.js' */

const MATHML_NAMESPACE = 'http://www.w3.org/1998/Math/MathML';

/**
 * Renders Markdown nodes as Lit templates.
 * @param {readonly Nodes[]} nodes
 * @returns {unknown[]}
 */
export const renderMarkdown = (nodes) => nodes.map(renderNode);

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
  return html`<div class="markdown-block" tabindex="0"><table>
    <thead><tr>${cells(head)}</tr></thead>
    <tbody>${body.map((row) => html`<tr>${cells(row)}</tr>`)}</tbody></table></div>`;
}

/**
 * Renders one Markdown node. The URLs of links and images are safe, because `parseMarkdown` has
 * validated them.
 * @param {Nodes | Formula} node
 * @returns {unknown}
 */
function renderNode(node) {
  const renderChildren = () => ('children' in node ? renderMarkdown(node.children) : '');
  switch (node.type) {
    case 'paragraph':
      return html`<p>${renderChildren()}</p>`;
    case 'strong':
      return html`<strong>${renderChildren()}</strong>`;
    case 'emphasis':
      return html`<em>${renderChildren()}</em>`;
    case 'inlineCode':
      return html`<code>${node.value}</code>`;
    case 'code':
      return html`<pre class="markdown-block" tabindex="0"><code>${node.value}</code></pre>`;
    case 'heading':
      return html`<h3>${renderChildren()}</h3>`;
    case 'blockquote':
      return html`<blockquote>${renderChildren()}</blockquote>`;
    case 'break':
      return html`<br>`;
    case 'thematicBreak':
      return html`<hr>`;
    case 'link':
      return html`<a href=${node.url} title=${node.url} target="_blank"
        rel="noopener noreferrer">${renderChildren()}</a>`;
    case 'image':
      return html`<img class="markdown-picture" src=${node.url} alt=${node.alt ?? ''}>`;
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
        ? html`<ol start=${node.start ?? 1}>${renderChildren()}</ol>`
        : html`<ul>${renderChildren()}</ul>`;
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
