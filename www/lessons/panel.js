// The lesson panel next to the run. It shows one step at a time, with the step's text, program and
// task.

import { html, nothing } from 'lit';
import { until } from 'lit/directives/until.js';
import { t } from '../i18n/index.js';
import { renderMarkdown, problemList } from '../markdown/render.js';
import { withRetry } from '../platform/loading.js';
import { programIn } from '../programs/library.js';
import { stepShowsPart } from '../store/lesson-state.js';
import { button, iconButton, linkButton } from '../ui/buttons.js';
import { lessonButtons } from '../ui/fault-menus.js';
import * as icons from '../ui/icons.js';
import { defineView } from '../ui/view.js';
import { PRACTICE, PRACTICE_STEPS } from './practice.js';
import { requiredSteps } from './progress.js';
import { isWaiting } from './tasks/goal.js';
import { codeBlock, hasEnded, hasEndedMove } from './tasks/templates.js';

/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { Mount } from '../ui/view.js' */
/** @import { LessonController } from './controller.js' */
/** @import { Lesson } from './parse.js' */

/** A program with more lines than this is collapsed, so that the task stays visible. */
const EXPANDED_LINES_MAX = 25;

/** @param {string} program */
function programListing(program) {
  if (!program) return nothing;
  const listing = html`<div class="lesson-program">${codeBlock(program)}</div>`;
  return program.split('\n').length <= EXPANDED_LINES_MAX
    ? listing
    : html`<details><summary>${t('lesson-program')}</summary>${listing}</details>`;
}

/**
 * Renders a numbered link to each step. A step that is needed to finish the lesson has an outline,
 * which is filled once the step counts.
 * @param {LessonState} lesson
 * @param {Lesson} text
 * @param {LessonController} control
 */
function stepLinks(lesson, text, { progress, go }) {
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
const lessonHeader = (title, links, control) => html`<header class="lesson-head">
    <p class="kicker" dir="auto">${title}</p>${links}
    ${iconButton('close-lesson', icons.close, t('lesson-close'), control.close, {
      className: 'plain tool',
    })}</header>`;

/**
 * If an answer was given away, says that the step does not count yet, and offers to start it again.
 * @param {LessonState} lesson
 * @param {LessonController} control
 */
function creditNote(lesson, { progress, go }) {
  if (!lesson.isRevealed || progress.read(lesson).counted.includes(lesson.step + 1)) return nothing;
  function retry() {
    document.getElementById('lesson-heading')?.focus();
    return go(lesson.step);
  }
  return html`<p class="lesson-credit small">${t('lesson-no-credit')}
    ${linkButton('earn-credit', t('lesson-no-credit.retry'), retry)}</p>`;
}

/**
 * @param {LessonState} lesson
 * @param {number} steps
 * @param {LessonController} control
 */
function lessonFooter({ name, step, phase, rules }, steps, control) {
  const next = control.next();
  const isLastStep = step === steps - 1;
  const go = isLastStep ? () => next && control.open(next, 0) : () => control.go(step + 1);
  const isDone = phase === 'done';
  const text = t(isLastStep ? 'lesson-next-lesson' : isDone ? 'lesson-next' : 'lesson-skip');
  const back = button('lesson-back', t('lesson-back'), () => control.go(step - 1), 'ghost');
  const again = button('lesson-again', t('lesson-again'), control.playAgain, 'ghost');
  const style = `${isDone ? 'primary' : 'ghost'} ${isLastStep ? 'next-lesson' : ''}`;
  const forward = button('lesson-next', text, go, style);
  const { task } = control.step();
  const restart =
    task?.kind.restartButton?.(task, control) ??
    ((rules.limit || hasEndedMove(control.store.state())) && again);
  const exercise = isLastStep && isDone ? PRACTICE_STEPS.get(name) : undefined;
  const practise = () => control.open(PRACTICE, exercise ?? 0);
  return html`<footer class="lesson-foot">${step > 0 ? back : nothing}${restart || nothing}
    ${exercise === undefined ? nothing : button('practise', t('lesson-practise'), practise, 'ghost')}
    ${isLastStep && !next ? nothing : forward}</footer>`;
}

/**
 * If a lesson's question is about many runs, renders the chart of those runs. The chart code is
 * loaded lazily.
 * @param {LessonState['runSets']} sets
 * @param {State} state
 * @param {LessonController} control
 */
function runsPart([runs], { opened }, { showRun }) {
  if (!runs) return nothing;
  const part = withRetry(() => import('../views/many-runs/runs.js')).then((view) =>
    view.runsPart('', runs, {
      openedScenario: opened?.text ?? '',
      open: (text) => showRun(text, true),
    }),
  );
  return html`<div class="lesson-runs">${until(part)}</div>`;
}

/** @type {Mount<LessonController>} */
export const mount = defineView(({ el, store, query }, control) => {
  let shownStep = '';
  const actions = document.createElement('div');
  const unmountActions = lessonButtons(actions, store, control.commands);
  const endMark = document.createElement('div');
  new IntersectionObserver(
    (entries) => el.toggleAttribute('data-more', !entries.at(-1)?.isIntersecting),
    { root: el, rootMargin: '24px' },
  ).observe(endMark);
  const template = (/** @type {State} */ state) => {
    const { lesson } = state;
    const text = control.lesson();
    if (lesson && lesson.problems.length > 0) {
      return html`<div class="lesson-inner">${lessonHeader(t('lesson-own-lesson'), nothing, control)}
        <p class="lesson-text" role="alert">${t('lesson-cannot-open')}</p>
        ${problemList(lesson.problems)}</div>${endMark}`;
    }
    if (!lesson || !text) return nothing;
    const { heading, text: body, scenario, task } = control.step();
    const hasButtons = stepShowsPart(state, 'timeouts') || stepShowsPart(state, 'winners');
    const tools = [
      hasButtons ? actions : nothing,
      stepShowsPart(state, 'program') ? programListing(programIn(scenario)) : nothing,
    ];
    return html`<div class="lesson-inner">
      <h2 id="lesson-heading" tabindex="-1" dir="auto">${heading}</h2>
      <div class="lesson-text">${renderMarkdown(body)}</div>
      ${task ? task.kind.render(task, control, tools) : tools}
      ${task && html`<div role="status">${creditNote(lesson, control)}${task.kind[lesson.phase === 'done' ? 'outcome' : 'status']?.(task, control)}</div>`}
      ${stepShowsPart(state, 'chart') ? nothing : runsPart(lesson.runSets, state, control)}
      ${lessonFooter(lesson, text.steps.length, control)}
      ${lessonHeader(text.title, stepLinks(lesson, text, control), control)}</div>${endMark}`;
  };
  return {
    reads: ['lesson', 'preview', 'phase', hasEnded, isWaiting],
    render: template,
    dispose: unmountActions,
    updated: ({ lesson }, before) => {
      const step = lesson ? `${lesson.name} ${lesson.step}` : '';
      // When the step changes, move the focus to the new heading, but not when the lesson first
      // opens.
      if (step && shownStep && step !== shownStep) {
        el.scrollTo(0, 0);
        // On a small screen the whole page scrolls, so reset that too, or the stage would hide the
        // heading.
        document.scrollingElement?.scrollTo(0, 0);
        document.getElementById('lesson-heading')?.focus();
      }
      // The button that has finished a task may be gone, or may have lost its use.
      const isFinished =
        step === shownStep && lesson?.phase === 'done' && before?.lesson?.phase !== 'done';
      if (
        isFinished &&
        document.hasFocus() &&
        document.activeElement?.matches('body, #actions, #actions *')
      )
        query('.outcome')?.focus({ preventScroll: true });
      shownStep = step;
      if (lesson?.runSets.length && lesson === before?.lesson) return;
      // The link that ends the run must be in view, or a paused run would seem to be stuck. Scroll
      // only if the panel has its own scroll bar, because scrolling the page would move the stage.
      if (el.scrollHeight > el.clientHeight)
        el.querySelector('.lesson-row, .lesson-runs')?.scrollIntoView({ block: 'nearest' });
      // Scroll to the outcome when the step is done, or after a typed line of code or a move,
      // whose feedback is below the program or the buttons.
      if (lesson?.phase !== 'done' && !el.querySelector('.missing-line, .winners, .worksheet'))
        return;
      // If the outcome is higher than the panel, its beginning matters most.
      for (const part of el.querySelectorAll('.outcome, .outcome-head, .lesson-credit'))
        part.scrollIntoView({ block: 'nearest' });
    },
  };
});
