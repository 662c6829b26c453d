// The header and the footer of the lesson panel, with the buttons that lead to other steps.

import { html, nothing } from 'lit';
import { t } from '../i18n/index.js';
import { button, iconButton } from '../ui/buttons.js';
import * as icons from '../ui/icons.js';
import { openPractice, PRACTISED_BLANKS } from './practice.js';
import { requiredSteps } from './progress.js';
import { hasEndedMove } from './tasks/templates.js';

/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { LessonController } from './controller.js' */
/** @import { Lesson } from './parse.js' */

/**
 * Renders a numbered link to each step. A step that is needed to finish the lesson has an outline,
 * which is filled once the step counts.
 * @param {LessonState} lesson
 * @param {Lesson} text
 * @param {LessonController} control
 */
export function stepLinks(lesson, text, { progress, go }) {
  const { counted } = progress.read(lesson);
  const required = requiredSteps(text);
  const links = text.steps.map((_, index) => {
    const step = index + 1;
    const taskCredit = counted.includes(step) ? 'earned' : 'open';
    const credit = required.includes(step) ? taskCredit : 'none';
    const label = t('lesson-step-link', { step, steps: text.steps.length, credit });
    const isCurrent = index === lesson.step;
    return html`<button class="plain lesson-mark" data-credit=${credit} aria-label=${label}
      title=${label} aria-current=${isCurrent ? 'step' : nothing}
      @click=${() => isCurrent || go(index)}><span>${step}</span></button>`;
  });
  return html`<nav class="lesson-position" aria-label=${t('lesson-steps')}>${links}</nav>`;
}

/**
 * @param {string} title
 * @param {unknown} links
 * @param {LessonController} control
 */
export const lessonHeader = (title, links, control) => html`<header class="lesson-head">
    <p class="kicker" dir="auto">${title}</p>${links}
    ${iconButton('close-lesson', icons.close, t('lesson-close'), control.close, {
      className: 'plain tool',
    })}</header>`;

/**
 * @param {LessonState} lesson
 * @param {number} steps
 * @param {LessonController} control
 */
export function lessonFooter({ name, step, phase }, steps, control) {
  const next = control.next();
  const isLastStep = step === steps - 1;
  const go = isLastStep ? () => next && control.open(next, 0) : () => control.go(step + 1);
  const isDone = phase === 'done';
  const text = t(isLastStep ? 'lesson-next-lesson' : isDone ? 'lesson-next' : 'lesson-skip');
  const back = button('lesson-back', t('lesson-back'), () => control.go(step - 1), 'ghost');
  const again = button('lesson-again', t('lesson-again'), control.playAgain, 'ghost');
  const style = `${isDone ? 'primary' : 'ghost'} ${isLastStep ? 'next-lesson' : ''}`;
  const forward = button('lesson-next', text, go, style);
  const { task, draw } = control.step();
  const another = button('another', t('lesson-another'), control.drawAnother, 'ghost');
  const state = control.store.state();
  const restart =
    task?.kind.restartButton?.(task, control) ??
    ((state.rules.limit || hasEndedMove(state)) && again);
  const blank = isLastStep && isDone && PRACTISED_BLANKS[name];
  return html`<footer class="lesson-foot" data-prompt=${t('lesson-scroll')}
    >${step > 0 ? back : nothing}${restart || nothing}${draw ? another : nothing}
    ${blank ? button('practise', t('lesson-practise'), () => openPractice(control, blank), 'ghost') : nothing}
    ${isLastStep && !next ? nothing : forward}</footer>`;
}
