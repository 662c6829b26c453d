// The templates that lessons, games and the editor share. Markdown that they do not know becomes
// plain text.

import { html } from 'lit';
import { toString } from 'mdast-util-to-string';
import { t } from '../i18n/index.js';
import * as icons from '../ui/icons.js';

/** @import { Nodes } from 'mdast' */
/** @import { Problem } from '../store/lesson-state.js' */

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

/** The mistakes in the text of a lesson. @param {readonly Problem[]} problems */
export const problemList = (problems) =>
  html`<ul class="lesson-problems">${problems.map(
    ({ line, problem }) => html`<li>
    <b>${t('lesson-line', { line })}</b> ${problem}</li>`,
  )}</ul>`;

/**
 * An item in a list of `answers`.
 * @param {unknown} label
 * @param {{ value: string | number, isChosen: boolean, isRight?: boolean,
 *   disabled?: boolean }} state
 * @param {() => void} choose
 */
export const answerButton = (label, { value, isChosen, isRight, disabled = false }, choose) =>
  html`<li><button class="answer ${isChosen ? 'answer-chosen' : ''}" data-answer=${value}
    ?data-right=${isRight} aria-pressed=${isChosen} ?disabled=${disabled}
    @click=${choose}>${label}</button></li>`;

/** Says how a task ended. @param {boolean} isRight @param {string} heading @param {unknown} body */
export const outcome = (isRight, heading, body) =>
  html`<div class="outcome ${isRight ? 'outcome-right' : 'outcome-wrong'}">
    <p class="outcome-head">${icons.verdict[isRight ? 'held' : 'violated']}${heading}</p>
    ${body}</div>`;
