// Implements the trial task, in which the user tries each choice in turn and sees its effect on all
// of the step's side-by-side runs.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { renderMarkdown } from '../../markdown/render.js';
import { parseParams } from '../../scenario/text.js';
import * as icons from '../../ui/icons.js';
import { firstViolatedProperty } from '../worlds.js';
import { playToNextRemark } from '../clicker.js';
import { parseChoices, textBeforeList } from '../directives.js';
import { answerButton, hasEnded, taskFeedback, taskText, watchPart } from './templates.js';

/** @import { LessonController } from '../controller.js' */
/** @import { Choice } from '../directives.js' */
/** @import { Task, TaskKind } from './kind.js' */

/** @typedef {Task & { choices: Choice[] }} Trial */

/**
 * The task's state: for the value of each choice that has been tried, whether it failed in each world.
 * @type {(control: LessonController) => Record<string, boolean[]>}
 */
const resultsOf = ({ state }) => state().taskState;

/** @param {LessonController} control */
const isPlayingChoice = ({ state, store }) =>
  state().phase === 'trying' && !hasEnded(store.state());

/** @type {TaskKind<{ choices: Choice[] }>} */
export const trial = {
  directive: 'try',
  parse(node, { show }, report) {
    const choices = parseChoices(node, report);
    if (choices.length === 0) report(node, t('lesson-problem-settings'));
    if (show.worlds.length === 0) report(node, t('lesson-problem-no-worlds'));
    return { text: textBeforeList(node), choices };
  },
  variants: ({ choices }) => choices.map(({ value }) => parseParams(value)),
  firstPhase: 'asking',
  initialState: {},
  render,
  outcome: ({ explanation }) => taskFeedback(true, t('lesson-trial'), renderMarkdown(explanation)),
  /** Plays on if a choice is being tried, and else tries the next one. */
  async reveal(task, control) {
    if (isPlayingChoice(control)) return playToNextRemark(control.store);
    const next = task.choices.find(({ value }) => !resultsOf(control)[value]);
    // A presenter who keeps pressing must not restart the choice that is being computed.
    return next && next.value !== control.state().guess && tryChoice(task, control, next);
  },
  countsAfterReveal: isPlayingChoice,
};

/**
 * Plays the side-by-side runs with one choice. The step is done once all choices have been tried.
 * @param {Trial} task
 * @param {LessonController} control
 * @param {Choice} choice
 */
export async function tryChoice({ choices }, control, { value }) {
  const { state, update } = control;
  const hasMovedOn = control.begin({ settings: parseParams(value), guess: value });
  if (state().phase === 'asking') update({ phase: 'trying' });
  if (!(await control.showRun(control.step().scenario, true)) || hasMovedOn()) return;
  const fails = state().runs.map((run) => firstViolatedProperty(run, Infinity) !== null);
  const taskState = { ...resultsOf(control), [value]: fails };
  const isLast = state().phase === 'trying' && choices.every((one) => taskState[one.value]);
  update(isLast ? { taskState, phase: 'playing', answer: 'yes' } : { taskState });
}

/**
 * The mark of one world beside a choice of a trial. It repeats the choice's note at a glance.
 * @param {boolean} hasFailed
 * @param {number} index
 */
function worldMark(hasFailed, index) {
  const verdict = hasFailed ? 'violated' : 'held';
  return html`<b class="world-${verdict}" aria-hidden="true">${index + 1}${icons.verdict[verdict]}</b>`;
}

/**
 * Renders a button for each choice, which names the runs in which it fails. The latest result
 * appears only when its runs have played to the end.
 * @param {Trial} task
 * @param {LessonController} control
 * @param {unknown} tools
 */
function render(task, control, tools) {
  const { guess } = control.state();
  const results = resultsOf(control);
  const isOver = hasEnded(control.store.state());
  const choiceButton = (/** @type {Choice} */ choice) => {
    const { value, label } = choice;
    const isKnown = value !== guess || isOver;
    const fails = isKnown ? results[value] : undefined;
    const worlds = fails?.flatMap((hasFailed, i) => (hasFailed ? i + 1 : []));
    const note =
      worlds &&
      html`<span class=${worlds.length > 0 ? 'lie' : ''}
      >${t('lesson-trial.result', { count: worlds.length, worlds: worlds.join(', ') })}</span>
      ${fails?.map(worldMark)}`;
    return answerButton(renderMarkdown(label), { value, isChosen: value === guess, note }, () =>
      tryChoice(task, control, choice),
    );
  };
  return html`${taskText(task)}${tools}
    <ul class="answers trial" aria-labelledby="lesson-question">${task.choices.map(choiceButton)}</ul>
    ${guess && results[guess] && !isOver ? watchPart(control) : nothing}`;
}
