// A worksheet: the user computes a part of a run by hand, one blank after the other. The algorithm's
// UI supplies the blanks and the picture (`algorithms/*/worksheet.js`), from the run's trace.

import { html, nothing } from 'lit';
import { requestErrorText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { renderMarkdown } from '../../markdown/render.js';
import { DEFAULT_SHOW } from '../../store/lesson-state.js';
import { INITIAL_STATE } from '../../store/state.js';
import { clamp } from '../../trace/clamp.js';
import { memoizeLast } from '../../trace/memoize.js';
import { parseParams, splitNamedMoment, withParams } from '../../trace/scenario.js';
import { button } from '../../ui/buttons.js';
import { coloredText, plainText } from '../../ui/values.js';
import { defineView, measurePictureArea, paint } from '../../ui/view.js';
import { buildScene, withoutAnswers } from '../../views/stage/scene.js';
import { readAttributes } from '../directives.js';
import { answerButton, taskFeedback, taskText } from './templates.js';

/** @import { Size } from '../../draw/pen.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { LessonState } from '../../store/lesson-state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Scene } from '../../views/stage/scene.js' */
/** @import { Core } from '../check.js' */
/** @import { LessonController } from '../controller.js' */
/** @import { Task, TaskKind } from './kind.js' */

/**
 * The texts of a blank may have the markup of `coloredText`.
 * @typedef {object} Blank
 * @property {string} label its short name in the list of values
 * @property {string} question
 * @property {string} facts what the picture shows about it, for screen readers
 * @property {string} answer the `value` of the right choice
 * @property {string} reason one sentence with this run's numbers
 */
/**
 * @typedef {object} Exercise
 * @property {{ value: string, label: string, short: string }[]} choices the same for all blanks
 * @property {Pick<Blank, 'label' | 'answer'>[]} given values that are listed before the blanks
 * @property {Blank[]} blanks
 * @property {(scene: Scene, position: number, size: Size,
 *   query: ReturnType<Commands['createCachedQuery']>) => Picture | null} picture for the blank at
 *   `position`. After the last one, `scene.hasAnswers` is true
 */
/**
 * Makes an exercise from the end of a run, or says why that would be no fair question. `node` is the
 * number at the end of a query such as `votes of 2`.
 * @typedef {(scene: Scene, node: number) => Exercise | string} MakeExercise
 */
/** @typedef {{ query: string, hasNewSeeds: boolean }} WorksheetFields */
/** @typedef {Task & WorksheetFields} Worksheet */

/** The queries. `N` stands for the id of a node. */
const QUERIES = ['decisions', 'votes of N', 'values after round 1', 'stale blocks'];
/** With more blanks, the list of values would push the answers out of a phone's screen. */
const BLANKS_MAX = 12;
/** How many seeds are tried for one exercise. */
const SEEDS_MAX = 50;
/** A picture is made for a phone's stage, in px, and grows with the stage up to these limits. */
const PICTURE = { width: 390, height: 320, widthMax: 520, heightMax: 400, zoomMax: 1.4 };

/** @param {string} query */
const queryName = (query) => query.replace(/(?<=of )\d+$/, 'N');

/** @type {(run: Run) => Scene} the end of a run, whatever the user has selected */
const finalScene = (run) => ({
  ...buildScene(run, { ...INITIAL_STATE, now: run.trace.header.ticks }),
  storyNode: null,
  isWorksheet: true,
  hasPeople: false,
});

/** @type {(query: string, run: Run) => Exercise | string} */
export const makeExercise = memoizeLast((query, run) => {
  const make = run.ui.lesson?.worksheets?.[queryName(query)];
  const exercise = make?.(finalScene(run), Number(query.split(' ').at(-1)));
  if (typeof exercise !== 'object') return exercise ?? t('worksheet-unfit', { query });
  const count = exercise.blanks.length;
  const fits = count > 0 && count <= BLANKS_MAX;
  return fits ? exercise : t('worksheet-blanks', { count, most: BLANKS_MAX });
});

/**
 * Finds the run of a worksheet. With new seeds, that is the first from `firstSeed` on whose blanks
 * make a fair question and do not all have the same answer.
 * @param {Worksheet} task
 * @param {string} text the step's scenario
 * @param {Pick<Core, 'computeRuns'>} core
 * @param {string | null} [firstSeed] by default that of the scenario
 * @returns {Promise<{ scenario: string, seed: string | null } | string>} or why there is none
 */
export async function findExercise({ query, hasNewSeeds }, text, { computeRuns }, firstSeed) {
  const { plain } = splitNamedMoment(text);
  let seed = hasNewSeeds ? (firstSeed ?? parseParams(plain).seed ?? '1') : null;
  for (let tries = 1; ; tries++) {
    const scenario = seed === null ? plain : withParams(plain, { seed });
    const [run] = await computeRuns([scenario]);
    const exercise = makeExercise(query, run);
    if (seed === null) return typeof exercise === 'string' ? exercise : { scenario, seed };
    const answers = typeof exercise === 'string' ? [] : exercise.blanks.map(({ answer }) => answer);
    if (new Set(answers).size > 1) return { scenario, seed };
    const reason = typeof exercise === 'string' ? exercise : t('worksheet-no-seed.same');
    if (tries === SEEDS_MAX) return t('worksheet-no-seed', { tries, reason });
    seed = String(BigInt.asUintN(64, BigInt(seed) + 1n));
  }
}

/**
 * The exercise on the page; null until its run is there.
 * @param {Worksheet} task
 * @param {LessonController} control
 */
function shownExercise({ query }, { store }) {
  const run = store.run();
  const exercise = run && makeExercise(query, run);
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
 * Judges a choice for the current blank. A wrong one is explained, until the user takes the right one.
 * @param {Worksheet} task
 * @param {LessonController} control
 * @param {string | null} guess null if a presenter reveals the answer, or goes on after that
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
  if (positionOf(control.state()) === blanks.length) control.finish();
}

/**
 * Lists the given values and the right values so far.
 * @param {Exercise} exercise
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
 * @param {Worksheet} task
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
    return answerButton(coloredText(label), { value, isChosen, isRight, note }, () =>
      fillBlank(task, control, value),
    );
  });
  return html`${task.text.length > 0 ? taskText(task) : nothing}${valueList(exercise, position)}
    <p class="lesson-question" id="worksheet-question">${blank.question}</p>
    <ul class="answers worksheet" aria-labelledby="worksheet-question">${buttons}</ul>`;
}

/**
 * Renders the reason for a wrong answer. A screen reader also gets the next question, because the
 * focus stays on the answers.
 * @param {Worksheet} task
 * @param {LessonController} control
 */
function status(task, control) {
  const lesson = control.state();
  const position = positionOf(lesson);
  const blanks = shownExercise(task, control)?.blanks ?? [];
  const blank = blanks[position];
  if (!blank) return lesson.problem;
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
 * @param {Worksheet} task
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
 * The picture of the current blank.
 * @param {Worksheet} task
 * @param {LessonController} control
 * @param {Size} size
 * @param {Parameters<Exercise['picture']>[3]} query
 */
export function worksheetPicture(task, control, size, query) {
  const exercise = shownExercise(task, control);
  if (!exercise) return null;
  const lesson = control.state();
  const scene = finalScene(/** @type {Run} */ (control.store.run()));
  const shownScene = lesson.phase === 'done' ? scene : withoutAnswers(scene);
  return exercise.picture(shownScene, positionOf(lesson), size, query);
}

/** @type {import('../../ui/view.js').Mount<{ control: LessonController }>} */
const worksheetView = defineView(({ el, store, query, update }, { control }) => {
  const queryCore = control.commands.createCachedQuery(update);
  const task = () => /** @type {Worksheet} */ (control.step().task);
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
      paint(query('svg'), worksheetPicture(task(), control, size, queryCore), scale * zoom);
    },
  };
});

/** @param {LessonController} control */
async function openAnother({ commands, go, state }) {
  document.getElementById('lesson-heading')?.focus();
  const { step } = state();
  await go(step, { seed: await commands.randomSeed() });
}

/** @type {TaskKind<WorksheetFields>} */
export const worksheet = {
  directive: 'worksheet',
  parse(node, step, report) {
    const { attributes, oneOf } = readAttributes(node, ['ask', 'seeds'], report);
    const query = attributes.ask ?? '';
    oneOf('ask', queryName(query), QUERIES);
    if (step.show.line > step.line || step.remarks.length > 0)
      report(node, t('worksheet-own-picture'));
    step.show = { ...DEFAULT_SHOW, view: 'worksheet' };
    const hasNewSeeds = Boolean(attributes.seeds && oneOf('seeds', attributes.seeds, ['new']));
    return { query, hasNewSeeds };
  },
  async checkScenario(task, { scenario, runLine }, core, report) {
    const { parsed } = await core.preview(scenario);
    if (parsed?.cost.band !== 'draw') return report(runLine, t('lesson-problem-large-run'));
    const found = await findExercise(task, scenario, core).catch(requestErrorText);
    if (typeof found === 'string') report(task.line, found);
  },
  firstPhase: 'asking',
  initialState: { firstChoices: [], isExplained: false },
  view: worksheetView,
  rules: () => ({ isStill: true }),
  async openRun(task, { commands, state, step, update, showRun, watchForMovingOn }) {
    const hasMovedOn = watchForMovingOn();
    const finding = findExercise(task, step().scenario, commands, state().seed);
    const found = await finding.catch(requestErrorText);
    if (hasMovedOn()) return false;
    update(typeof found === 'string' ? { problem: found } : { seed: found.seed });
    return typeof found !== 'string' && showRun(found.scenario, false);
  },
  render,
  status,
  outcome,
  restartButton: ({ hasNewSeeds }, control) =>
    hasNewSeeds && button('another', t('worksheet-another'), () => openAnother(control), 'ghost'),
  reveal: async (task, control) => fillBlank(task, control, null),
  // After a wrong choice, the answer is known already.
  countsAfterReveal: ({ state }) => sheetOf(state()).isExplained,
};
