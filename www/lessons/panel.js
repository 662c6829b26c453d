// The lesson panel next to the run. It shows one step at a time, with the step's text, program and
// task.

import { html, nothing } from 'lit';
import { until } from 'lit/directives/until.js';
import { t } from '../i18n/index.js';
import { renderMarkdown, problemList } from '../markdown/render.js';
import { byId } from '../platform/browser.js';
import { withRetry } from '../platform/loading.js';
import { programIn } from '../programs/library.js';
import { isWaiting, stepShowsPart } from '../store/lesson-state.js';
import { button, iconButton, linkButton } from '../ui/buttons.js';
import { lessonButtons } from '../ui/fault-menus.js';
import * as icons from '../ui/icons.js';
import { defineView } from '../ui/view.js';
import { PRACTICE, PRACTICE_STEPS } from './practice.js';
import { requiredSteps } from './progress.js';
import { checkingProgress, hasEnded, hasEndedMove } from './tasks/templates.js';

/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { Mount } from '../ui/view.js' */
/** @import { LessonController } from './controller.js' */
/** @import { Lesson } from './parse.js' */
/** @import { Task } from './tasks/kind.js' */

/** A program with more lines than this is collapsed, so that the task stays visible. */
const EXPANDED_LINES_MAX = 25;

/** @param {string} program */
function programListing(program) {
  if (!program) return nothing;
  const listing = html`<pre class="lesson-program">${program}</pre>`;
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
  const { task, draw } = control.step();
  const another = button('another', t('lesson-another'), control.drawAnother, 'ghost');
  const restart =
    task?.kind.restartButton?.(task, control) ??
    ((rules.limit || hasEndedMove(control.store.state())) && again);
  const exercise = isLastStep && isDone ? PRACTICE_STEPS.get(name) : undefined;
  const practise = () => control.open(PRACTICE, exercise ?? 0);
  return html`<footer class="lesson-foot" data-prompt=${t('lesson-scroll')}
    >${step > 0 ? back : nothing}${restart || nothing}${draw ? another : nothing}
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

/**
 * Renders a task with its feedback. Until it is done, style.css keeps it in view above the footer.
 * @param {Task} task
 * @param {LessonController} control
 * @param {unknown} tools
 */
function taskPart(task, control, tools) {
  const lesson = control.state();
  const feedback = task.kind[lesson.phase === 'done' ? 'outcome' : 'status']?.(task, control);
  return html`${task.kind.material?.(task, control)}
    <div class="lesson-bar" data-prompt=${t('lesson-scroll')}>
      <div class="lesson-task">${task.kind.render(task, control, tools)}
      <div role="status">${feedback}${creditNote(lesson, control)}</div></div></div>`;
}

/**
 * Scrolls to the top of the picture. This has an effect only on a phone, where the picture and the
 * text scroll as one page.
 */
const scrollToPicture = () => scrollTo(0, byId('header').offsetHeight);

/**
 * Scrolls as little as possible to show the feedback. If it does not fit, its beginning matters most.
 * @param {HTMLElement} el
 */
function scrollToFeedback(el) {
  scrollToPicture();
  // If the text has no scroll bar of its own, scrolling far would move the picture out of view.
  const hasScrollBar = el.scrollHeight > el.clientHeight;
  const parts = `.outcome-head ${hasScrollBar ? ', .lesson-bar, .outcome' : ''}`;
  for (const part of el.querySelectorAll(parts)) part.scrollIntoView({ block: 'nearest' });
}

/**
 * Scrolls the solution of a worksheet's blank to the top, and gives it the focus, so that a screen
 * reader reads it and a phone closes its keyboard. `scrollIntoView` would also scroll a page that
 * embeds the lesson.
 * @param {HTMLElement} el
 * @param {HTMLElement} solution
 */
function showSolution(el, solution) {
  solution.focus({ preventScroll: true });
  const { top } = solution.getBoundingClientRect();
  if (el.scrollHeight > el.clientHeight) el.scrollBy(0, top - el.getBoundingClientRect().top);
  else scrollBy(0, top);
}

/**
 * Whether the step still waits for its exercise, or has got an error instead.
 * @param {LessonState} lesson
 * @param {LessonController} control
 */
const isDrawing = ({ phase }, { step }) => phase === 'checking' && !step().task;

/** @param {LessonState} lesson */
const drawingStatus = ({ problem }) =>
  problem ? html`<p role="alert">${problem}</p>` : checkingProgress(t('lesson-drawing'));

/** @type {Mount<LessonController>} */
export const mount = defineView(({ el, store, query }, control) => {
  let shownStep = '';
  const actions = Object.assign(document.createElement('div'), { className: 'lesson-moves' });
  const unmountActions = lessonButtons(actions, store, control.commands);
  const endMark = Object.assign(document.createElement('div'), { className: 'lesson-end' });
  new IntersectionObserver(
    (entries) => el.toggleAttribute('data-more', !entries.at(-1)?.isIntersecting),
    { root: document },
  ).observe(endMark);
  // While Bivouac starts, the header may be rendered after the lesson.
  new ResizeObserver(() => shownStep && scrollToPicture()).observe(byId('header'));
  // Some browsers shrink the window for their on-screen keyboard, which must not hide the question.
  addEventListener('resize', () =>
    query('.lesson-task:has(.typed-answer input:focus)')?.scrollIntoView({ block: 'nearest' }),
  );
  const template = (/** @type {State} */ state) => {
    const { lesson } = state;
    const text = control.lesson();
    if (lesson && lesson.problems.length > 0) {
      return html`<div class="lesson-inner">${lessonHeader(t('lesson-own-lesson'), nothing, control)}
        <p class="lesson-text" role="alert">${t('lesson-cannot-open')}</p>
        ${problemList(lesson.problems)}</div>`;
    }
    if (!lesson) return nothing;
    if (!text) {
      return html`<div class="lesson-inner">${lessonHeader('', nothing, control)}
        ${checkingProgress(t('lesson-opening'))}</div>`;
    }
    const { heading, text: body, scenario, task } = control.step();
    const hasButtons = stepShowsPart(state, 'timeouts') || stepShowsPart(state, 'winners');
    const tools = hasButtons ? actions : nothing;
    return html`<div class="lesson-inner" ?data-done=${lesson.phase === 'done'}>
      <h2 id="lesson-heading" tabindex="-1" dir="auto">${heading}</h2>
      <div class="lesson-text">${renderMarkdown(body)}</div>
      ${stepShowsPart(state, 'program') ? programListing(programIn(scenario)) : nothing}
      ${isDrawing(lesson, control) ? drawingStatus(lesson) : task ? taskPart(task, control, tools) : tools}
      ${stepShowsPart(state, 'chart') ? nothing : runsPart(lesson.runSets, state, control)}
      ${endMark}${lessonFooter(lesson, text.steps.length, control)}
      ${lessonHeader(text.title, stepLinks(lesson, text, control), control)}</div>`;
  };
  return {
    reads: ['lesson', 'preview', 'phase', 'playing', hasEnded, isWaiting],
    render: template,
    dispose: unmountActions,
    updated: ({ lesson, playing }, before) => {
      if (lesson && (!control.lesson() || isDrawing(lesson, control))) return;
      const step = lesson ? `${lesson.name} ${lesson.step} ${lesson.seed}` : '';
      const previousStep = shownStep;
      shownStep = step;
      if (!lesson) return;
      if (step !== previousStep) {
        el.scrollTo(0, 0);
        scrollToPicture();
        // When a lesson first opens, the focus stays where it is.
        if (previousStep) query('h2')?.focus({ preventScroll: true });
        return;
      }
      if (playing && !before?.playing) scrollToPicture();
      const { phase, taskState } = before?.lesson ?? {};
      if (lesson.phase === phase && lesson.taskState === taskState) return;
      const newest = query('[data-newest]');
      if (newest) return showSolution(el, newest);
      scrollToFeedback(el);
      // The button that was pressed may be gone, or may have lost its use.
      const lostFocus = lesson.phase === 'done' ? 'body, #actions, #actions *' : 'body';
      if (document.hasFocus() && document.activeElement?.matches(lostFocus))
        query('.lesson-guess, .outcome')?.focus({ preventScroll: true });
    },
  };
});
