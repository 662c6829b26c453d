// Implements a worksheet on the tree of reports in OM(2). The user picks the majority of each
// branch in turn, and then the decision. algorithms/generals/tree-exercise.js supplies the blanks
// and the picture.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { renderMarkdown } from '../../markdown/render.js';
import { INITIAL_STATE } from '../../store/state.js';
import { clamp } from '../../trace/clamp.js';
import { memoizeLast } from '../../trace/memoize.js';
import { coloredText, plainText } from '../../ui/values.js';
import { defineView, measurePictureArea, paint } from '../../ui/view.js';
import { buildScene, withoutAnswers } from '../../views/stage/scene.js';
import { readAttributes } from '../directives.js';
import { DEFAULT_SHOW } from '../show.js';
import { answerButton, taskFeedback, taskText } from './templates.js';
import { startOverButton } from './worksheet.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { TreeExercise } from '../../store/algorithm-ui.js' */
/** @import { LessonState } from '../../store/lesson-state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Scene } from '../../views/stage/scene.js' */
/** @import { LessonController } from '../controller.js' */
/** @import { Task, TaskKind } from './kind.js' */

/** @typedef {Task & { node: number }} TreeTask `node` is the lieutenant whose tree is shown */

/** With more generals, a phone has no room for the letters of all messages. */
const GENERALS_MAX = 10;
/** A picture is made for a phone's stage, in px, and grows with the stage up to these limits. */
const PICTURE = { width: 390, height: 320, widthMax: 520, heightMax: 400, zoomMax: 1.4 };

/** @type {(run: Run) => Scene} the end of a run, whatever the user has selected */
const finalScene = (run) => ({
  ...buildScene(run, { ...INITIAL_STATE, now: run.trace.header.ticks }),
  storyNode: null,
  hasPeople: false,
});

/** @type {(node: number, run: Run) => TreeExercise | string | undefined} */
const makeExercise = memoizeLast((node, run) =>
  run.ui.lesson?.treeExercise?.(finalScene(run), node),
);

/**
 * The exercise on the page; null until its run is there.
 * @param {TreeTask} task
 * @param {LessonController} control
 */
function shownExercise({ node }, { store }) {
  const run = store.run();
  const exercise = run && makeExercise(node, run);
  return typeof exercise === 'object' ? exercise : null;
}

/**
 * The task's state. `firstChoices` has the user's first choice for each blank so far, or an empty
 * string if it was revealed. While `isExplained` is true, the last of them is being explained.
 * @type {(lesson: LessonState) => { firstChoices: string[], isExplained: boolean }}
 */
const sheetOf = ({ taskState }) => taskState;

/**
 * The index of the current blank.
 * @param {LessonState} lesson
 */
function positionOf(lesson) {
  const { firstChoices, isExplained } = sheetOf(lesson);
  return firstChoices.length - Number(isExplained);
}

/**
 * Checks the user's choice for the current blank. After a wrong choice, an explanation is shown
 * until the user picks the right answer.
 * @param {TreeTask} task
 * @param {LessonController} control
 * @param {string | null} guess null when a presenter reveals the answer or moves on from it
 */
export function fillBlank(task, control, guess) {
  const lesson = control.state();
  const blanks = shownExercise(task, control)?.blanks ?? [];
  const blank = blanks[positionOf(lesson)];
  const { firstChoices, isExplained } = sheetOf(lesson);
  if (!blank || (isExplained && guess !== null && guess !== blank.answer)) return;
  const taskState = isExplained
    ? { firstChoices, isExplained: false }
    : { firstChoices: [...firstChoices, guess ?? ''], isExplained: guess !== blank.answer };
  control.update({ taskState, guess: guess ?? lesson.guess });
  control.saveSheet(taskState.firstChoices);
  if (positionOf(control.state()) === blanks.length) control.finish();
}

/**
 * Restores the choices of an earlier visit.
 * @param {TreeTask} task
 * @param {LessonController} control
 */
function restoreChoices(task, control) {
  const blanks = shownExercise(task, control)?.blanks ?? [];
  const { answers = [], guess = null } = control.savedSheet() ?? {};
  const firstChoices = answers.slice(0, blanks.length);
  if (firstChoices.length === 0) return;
  const isExplained = guess !== blanks[firstChoices.length - 1].answer;
  control.update({ taskState: { firstChoices, isExplained }, guess });
  if (positionOf(control.state()) === blanks.length) control.finish();
}

/**
 * Lists the given values and the right values so far.
 * @param {TreeExercise} exercise
 * @param {number} position
 */
function valueList({ choices, given, blanks }, position) {
  const items = [...given, ...blanks].map(({ label, answer }, i) => {
    const choice = choices.find(({ value }) => value === answer);
    const isKnown = i < given.length + position;
    return html`<li aria-current=${i === given.length + position}
      >${label}: ${isKnown ? coloredText(choice?.short ?? '') : '?'}</li>`;
  });
  return html`<ol class="worksheet-values" aria-label=${t('worksheet-values')}>${items}</ol>`;
}

/**
 * @param {TreeTask} task
 * @param {LessonController} control
 */
function render(task, control) {
  const exercise = shownExercise(task, control);
  if (!exercise) return nothing;
  const lesson = control.state();
  const position = positionOf(lesson);
  const blank = exercise.blanks[position];
  if (!blank) return valueList(exercise, position);
  const { firstChoices, isExplained } = sheetOf(lesson);
  const buttons = exercise.choices.map(({ value, label }) => {
    const isRight = isExplained && value === blank.answer;
    const isChosen = value === firstChoices[position];
    const note = isRight ? t('worksheet-go-on') : isChosen && t('worksheet-your-answer');
    const choose = () => fillBlank(task, control, value);
    return answerButton(coloredText(label), { value, isChosen, isRight, note }, choose);
  });
  return html`${task.text.length > 0 ? taskText(task) : nothing}${valueList(exercise, position)}
    <p class="lesson-question" id="worksheet-question">${blank.question}</p>
    <ul class="answers worksheet" aria-labelledby="worksheet-question">${buttons}</ul>`;
}

/**
 * Renders the reason for a wrong answer. A screen reader also gets the next question, because the
 * focus stays on the answers.
 * @param {TreeTask} task
 * @param {LessonController} control
 */
function status(task, control) {
  const lesson = control.state();
  const position = positionOf(lesson);
  const blanks = shownExercise(task, control)?.blanks ?? [];
  const blank = blanks[position];
  if (!blank) return nothing;
  const { firstChoices, isExplained } = sheetOf(lesson);
  if (isExplained) {
    const verdict = firstChoices[position] && t('worksheet-wrong');
    return html`<p class="outcome"><span>${verdict} ${coloredText(blank.reason)}</span></p>`;
  }
  const wasRight = position > 0 && firstChoices[position - 1] === blanks[position - 1].answer;
  return html`${wasRight ? taskFeedback(true, t('worksheet-right'), nothing) : nothing}
    <p class="unseen">${plainText(blank.facts)} ${blank.question}</p>`;
}

/**
 * @param {TreeTask} task
 * @param {LessonController} control
 */
function outcome(task, control) {
  const lesson = control.state();
  const blanks = shownExercise(task, control)?.blanks;
  if (!blanks) return nothing;
  const { firstChoices } = sheetOf(lesson);
  const right = blanks.filter(({ answer }, i) => answer === firstChoices[i]).length;
  const score = t('worksheet-score', { right, count: blanks.length });
  const heading = lesson.guess === null ? t('lesson-answer-is') : score;
  return taskFeedback(right === blanks.length, heading, renderMarkdown(task.explanation));
}

/**
 * Returns the picture of the tree, with the branch for the current blank expanded.
 * @param {TreeTask} task
 * @param {LessonController} control
 * @param {Size} size
 * @param {Parameters<TreeExercise['picture']>[3]} query
 */
export function treeTaskPicture(task, control, size, query) {
  const exercise = shownExercise(task, control);
  if (!exercise) return null;
  const lesson = control.state();
  const scene = finalScene(/** @type {Run} */ (control.store.run()));
  const shownScene = lesson.phase === 'done' ? scene : withoutAnswers(scene);
  return exercise.picture(shownScene, positionOf(lesson), size, query);
}

/** @type {import('../../ui/view.js').Mount<LessonController>} */
const treeView = defineView(({ el, store, query, update }, control) => {
  const queryCore = control.commands.createCachedQuery(update);
  const task = () => /** @type {TreeTask} */ (control.step().task);
  return {
    responsive: true,
    reads: ['lesson', store.run],
    render() {
      const blank = shownExercise(task(), control)?.blanks[positionOf(control.state())];
      const label = blank ? plainText(blank.facts) : t('worksheet-solution');
      return html`<svg class="diagram" role="img" aria-label=${label}></svg>`;
    },
    updated() {
      const { width, height, scale } = measurePictureArea(el);
      const fit = Math.min(width / PICTURE.width, height / PICTURE.height);
      const zoom = clamp(fit, 1, PICTURE.zoomMax);
      const size = {
        width: Math.min(width / zoom, PICTURE.widthMax),
        height: Math.min(height / zoom, PICTURE.heightMax),
      };
      paint(query('svg'), treeTaskPicture(task(), control, size, queryCore), scale * zoom);
    },
  };
});

/** @type {TaskKind<{ node: number }>} */
export const tree = {
  directive: 'worksheet',
  accepts: ({ attributes }) => attributes?.ask !== undefined,
  parse(node, step, report) {
    const { attributes } = readAttributes(node, ['ask'], report);
    const [, id] = /^votes of (\d+)$/.exec(attributes.ask ?? '') ?? [];
    if (!id) report(node, t('worksheet-ask', { got: attributes.ask }));
    if (step.show.line > step.line || step.remarks.length > 0 || step.draw)
      report(node, t('worksheet-own-picture'));
    step.show = { ...DEFAULT_SHOW, view: 'worksheet' };
    return { node: Number(id) };
  },
  async checkScenario({ node, line }, { scenario }, core, report) {
    const { parsed } = await core.preview(scenario);
    const isSuitable =
      parsed?.values.rule === 'recursive' && parsed.m === 2 && parsed.n <= GENERALS_MAX;
    if (!isSuitable) return report(line, t('worksheet-no-tree', { max: GENERALS_MAX }));
    const [run] = await core.computeRuns([scenario]);
    const exercise = makeExercise(node, run);
    if (typeof exercise === 'string') report(line, exercise);
  },
  firstPhase: 'asking',
  initialState: { firstChoices: [], isExplained: false },
  view: treeView,
  rules: () => ({ isStill: true }),
  onOpen: restoreChoices,
  render,
  status,
  outcome,
  restartButton: (_, control) => startOverButton(control),
  async reveal(task, control) {
    const fill = () => fillBlank(task, control, null);
    // The blanks come from the run, and a presenter may press before it has arrived.
    return control.store.run() ? fill() : control.commands.afterRun(fill);
  },
  // After a wrong choice, the answer is known already.
  countsAfterReveal: ({ state }) => sheetOf(state()).isExplained,
};
