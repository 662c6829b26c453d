// Implements the puzzle task, a variant of the goal task (goal.js). The user sets up a vote in a
// limited number of moves, and then plays the run.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { movesLeft } from '../../store/move-limit.js';
import { parseParams } from '../../scenario/text.js';
import { button } from '../../ui/buttons.js';
import { numberAttribute } from '../directives.js';
import { startTick } from '../settings.js';
import { goal } from './goal.js';
import { hasEnded, solutionButton, taskText } from './templates.js';

/** @import { MoveLimit } from '../../store/move-limit.js' */
/** @import { LessonController } from '../controller.js' */

/**
 * @typedef {import('./goal.js').GoalFields & Omit<MoveLimit, 'scenario'>} PuzzleFields
 */

/** On a phone, more nodes would be too small to press. */
const NODES_MAX = 25;

/** How long the end of a failed try at a puzzle stays on the stage. */
const FAILED_TRY_MS = 4000;

/**
 * Whether the end of an arrangement that misses the goal is on the stage, however it got there.
 * @param {LessonController} control
 */
const showsFailedTry = ({ store, state }) => state().phase === 'trying' && hasEnded(store.state());

/** The timer that brings the arrangement back, while a failed try is shown. */
let returnTimer = /** @type {ReturnType<typeof setTimeout> | null} */ (null);

/** @type {import('./kind.js').TaskKind<PuzzleFields>} */
export const puzzle = {
  ...goal,
  accepts: ({ attributes }) => Boolean(attributes?.change ?? attributes?.moves),
  parse: (node, step, report) => ({
    ...goal.parse(node, step, report),
    key: /** @type {MoveLimit['key']} */ (node.attributes?.change),
    moves: numberAttribute(node, 'moves', report),
  }),
  async checkScenario(task, { scenario }, { preview }, report) {
    const { key, moves, solution, line } = task;
    const { parsed } = await preview(scenario);
    const isSmallVote = parsed?.algorithm === 'neighbours' && parsed.n <= NODES_MAX;
    const setsOnlyKey = Object.keys(parseParams(solution)).join() === key;
    if (!['inputs', 'edges', 'faulty'].includes(key) || !isSmallVote)
      report(line, t('lesson-problem-puzzle', { max: NODES_MAX }));
    else if (!setsOnlyKey || movesLeft({ key, moves, scenario }, solution) < 0)
      report(line, t('lesson-problem-moves', { key, moves }));
  },
  rules: ({ key, moves }, { phase, answer }, { scenario }) => ({
    canMove: phase === 'trying' || phase === 'playing',
    gestures: [key],
    limit: { key, moves, scenario },
    editTick: startTick(scenario),
    // The run may name a strategy for the liar that is yet to be chosen.
    unusedKeys: ['strategy'],
    hidesFailures: answer === 'yes',
  }),
  onOpen: undefined,
  /** Shows the end of a failed try for a moment, and then the arrangement again. */
  onChange(_, control) {
    if (!showsFailedTry(control)) {
      clearTimeout(returnTimer ?? undefined);
      returnTimer = null;
    } else if (returnTimer === null) {
      const { store, step, update } = control;
      const current = step();
      returnTimer = setTimeout(() => {
        returnTimer = null;
        if (step() === current) store.dispatch({ type: 'seek', now: startTick(current.scenario) });
      }, FAILED_TRY_MS);
      update({ problem: t('lesson-puzzle.failed') });
    }
  },
  render(task, control) {
    const { phase, problem } = control.state();
    const { scenario } = control.step();
    const count = movesLeft({ ...task, scenario }, control.store.state().scenario || scenario);
    const row = html`<p class="lesson-row puzzle">
      ${button('try-moves', t('lesson-puzzle.play'), control.play, 'primary')}
      <span role="status">${t('lesson-puzzle', { count })}. ${problem}</span>
      ${solutionButton(control)}</p>`;
    return html`${taskText(task)}${phase === 'done' ? nothing : row}`;
  },
  status: undefined,
};
