// Lit templates that are shared by the different kinds of lesson task.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { renderMarkdown } from '../../markdown/render.js';
import { nextActionTick } from '../../store/rules.js';
import { showsMove } from '../../store/scenario-sources.js';
import { linkButton } from '../../ui/buttons.js';
import * as icons from '../../ui/icons.js';

/** @import { State } from '../../store/state.js' */

/** @param {import('./kind.js').Task} task */
export const taskText = ({ text }) =>
  html`<div class="lesson-question" id="lesson-question">${renderMarkdown(text)}</div>`;

/**
 * Renders one answer as a button in a list item.
 * @param {unknown} label
 * @param {{ value: string | number, isChosen?: boolean, isRight?: boolean, note?: unknown }}
 *   state `note` is a small line below the label
 * @param {(event: MouseEvent) => unknown} choose
 */
export const answerButton = (label, { value, isChosen, isRight, note }, choose) =>
  html`<li><button class="answer" data-answer=${value}
    ?data-right=${isRight} aria-pressed=${isChosen ?? nothing}
    @click=${choose}><span dir="auto">${label}</span>${note ? html` <small>${note}</small>` : nothing}</button></li>`;

/**
 * Renders the outcome of a task, with a check mark if the user was right. A wrong answer gets no
 * warning sign, because the lesson invited the user to guess.
 * @param {boolean} isRight
 * @param {unknown} heading
 * @param {unknown} body
 */
export const taskFeedback = (isRight, heading, body) =>
  html`<div class="outcome" tabindex="-1" ?data-right=${isRight}>
    <p class="outcome-head">${isRight ? icons.verdict.held : nothing}<span>${heading}</span></p>
    ${body}</div>`;

/** @param {import('../controller.js').LessonController} control */
export const solutionButton = ({ reveal }) => linkButton('solution', t('lesson-solution'), reveal);

/** @param {State} state */
export const hasEnded = ({ phase, now, ticks }) => phase === 'ready' && now >= ticks;

/**
 * Whether playback has paused for the user to act.
 * @param {State} state
 */
export const isWaiting = (state) => state.phase === 'ready' && nextActionTick(state) === state.now;

export const checkingProgress = (text = t('lesson-checking')) =>
  html`<label class="working">${text}<progress></progress></label>`;

/**
 * Renders the prompt to watch the run. If the run ends before the answer has been computed, renders
 * a progress bar instead.
 * @param {import('../controller.js').LessonController} control
 */
export function watchPart({ store, jumpToEnd }) {
  if (hasEnded(store.state())) return checkingProgress();
  return html`<p class="lesson-row"><span class="quiet">${t('lesson-watch')}</span>
    ${linkButton('to-end', t('lesson-to-end'), jumpToEnd)}</p>`;
}

/**
 * Whether the user has finished an attempt on the stage. An attempt is not finished until the run
 * ends, because the user can still add actions.
 * @param {State} state
 */
export const hasEndedMove = (state) => showsMove(state) && hasEnded(state);
