// The templates that the tasks of lessons share.

import { html } from 'lit';
import * as icons from '../ui/icons.js';

/**
 * Renders one answer as a button in a list item.
 * @param {unknown} label
 * @param {{ value: string | number, isChosen: boolean, isRight?: boolean,
 *   disabled?: boolean }} state
 * @param {() => void} choose
 */
export const answerButton = (label, { value, isChosen, isRight, disabled }, choose) =>
  html`<li><button class="answer" data-answer=${value}
    ?data-right=${isRight} aria-pressed=${isChosen} ?disabled=${disabled}
    @click=${choose}>${label}</button></li>`;

/**
 * Renders the outcome of a task, marked as right or wrong.
 * @param {boolean} isRight
 * @param {string} heading
 * @param {unknown} body
 */
export const taskFeedback = (isRight, heading, body) =>
  html`<div class="outcome" ?data-wrong=${!isRight}>
    <p class="outcome-head">${icons.verdict[isRight ? 'held' : 'violated']}${heading}</p>
    ${body}</div>`;
