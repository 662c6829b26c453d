// The lesson panel next to the run. It shows one step at a time, with the step's text, program and
// task.

import { html, nothing } from 'lit';
import { until } from 'lit/directives/until.js';
import { t } from '../i18n/index.js';
import { renderMarkdown, problemList } from '../markdown/render.js';
import { withRetry } from '../platform/loading.js';
import { programIn } from '../programs/library.js';
import { disclosure, linkButton } from '../ui/buttons.js';
import { createMenuContext, timeoutButtons } from '../ui/fault-menus.js';
import { defineView } from '../ui/view.js';
import { lessonFooter, lessonHeader, stepLinks } from './navigation.js';
import { createReaderGuide } from './scrolling.js';
import { checkingProgress, hasEnded, isWaiting } from './tasks/templates.js';

/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { Mount } from '../ui/view.js' */
/** @import { LessonController } from './controller.js' */
/** @import { Task } from './tasks/kind.js' */

/** A program with more lines than this is collapsed, so that the task stays visible. */
const EXPANDED_LINES_MAX = 25;

/** @param {string} program */
function programListing(program) {
  if (!program) return nothing;
  const listing = html`<pre class="lesson-program">${program}</pre>`;
  return program.split('\n').length <= EXPANDED_LINES_MAX
    ? listing
    : disclosure(t('lesson-program'), listing);
}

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
 * Whether the step still waits for its exercise, or has got an error instead.
 * @param {LessonState} lesson
 * @param {LessonController} control
 */
const isDrawing = ({ phase }, { step }) => phase === 'checking' && !step().task;

/** @param {LessonState} lesson */
const drawingStatus = ({ problem }) =>
  problem ? html`<p role="alert">${problem}</p>` : checkingProgress(t('lesson-drawing'));

/**
 * The buttons of a step in which the user fires the nodes' timers or chooses the lottery's winners.
 * @type {Mount<LessonController>}
 */
const moveButtons = defineView(({ store }, { commands }) => ({
  reads: ['rules', 'now', store.run],
  render({ rules: { canMove, parts } }) {
    const menu = canMove && createMenuContext(store, commands);
    if (menu && parts.includes('winners')) return menu.run.ui.lesson?.winnerButtons?.(menu);
    return menu && parts.includes('timeouts') ? timeoutButtons(menu) : nothing;
  },
}));

/** @type {Mount<LessonController>} */
export const mount = defineView((host, control) => {
  const { el, store } = host;
  const actions = Object.assign(document.createElement('div'), { className: 'lesson-moves' });
  const unmountActions = moveButtons(actions, store, control);
  const endMark = Object.assign(document.createElement('div'), { className: 'lesson-end' });
  new IntersectionObserver(
    (entries) => el.toggleAttribute('data-more', !entries.at(-1)?.isIntersecting),
    { root: document },
  ).observe(endMark);
  const guideReader = createReaderGuide(host);
  const template = (/** @type {State} */ state) => {
    const { lesson } = state;
    const { parts } = state.rules;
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
    const hasButtons = parts.includes('timeouts') || parts.includes('winners');
    const tools = hasButtons ? actions : nothing;
    return html`<div class="lesson-inner" ?data-done=${lesson.phase === 'done'}>
      <h2 id="lesson-heading" tabindex="-1" dir="auto">${heading}</h2>
      <div class="lesson-text">${renderMarkdown(body)}</div>
      ${parts.includes('program') ? programListing(programIn(scenario)) : nothing}
      ${isDrawing(lesson, control) ? drawingStatus(lesson) : task ? taskPart(task, control, tools) : tools}
      ${parts.includes('chart') ? nothing : runsPart(lesson.runSets, state, control)}
      ${endMark}${lessonFooter(lesson, text.steps.length, control)}
      ${lessonHeader(text.title, stepLinks(lesson, text, control), control)}</div>`;
  };
  return {
    reads: ['lesson', 'preview', 'phase', 'playing', hasEnded, isWaiting],
    render: template,
    dispose: unmountActions,
    updated: (state, before) => {
      if (state.lesson && (!control.lesson() || isDrawing(state.lesson, control))) return;
      guideReader(state, before);
    },
  };
});
