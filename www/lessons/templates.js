// The templates that the tasks of lessons share.

import { html, nothing } from 'lit';
import { renderMarkdown } from '../markdown/render.js';
import * as icons from '../ui/icons.js';

/**
 * Renders one answer as a button in a list item.
 * @param {import('./parse.js').Choice['label']} label
 * @param {{ value: string | number, isChosen: boolean, isRight?: boolean,
 *   disabled?: boolean, note?: unknown }} state `note` is a small line below the label
 * @param {() => void} choose
 */
export const answerButton = (label, { value, isChosen, isRight, disabled, note }, choose) =>
  html`<li><button class="answer" data-answer=${value}
    ?data-right=${isRight} aria-pressed=${isChosen} ?disabled=${disabled}
    @click=${choose}><span dir="auto">${renderMarkdown(label)}</span>${note ? html` <small>${note}</small>` : nothing}</button></li>`;

/**
 * Renders the outcome of a task, with a tick if the user was right. A wrong guess gets no warning,
 * because the lesson has asked for it.
 * @param {boolean} isRight
 * @param {unknown} heading
 * @param {unknown} body
 */
export const taskFeedback = (isRight, heading, body) =>
  html`<div class="outcome" ?data-right=${isRight}>
    <p class="outcome-head">${isRight ? icons.verdict.held : nothing}<span>${heading}</span></p>
    ${body}</div>`;
