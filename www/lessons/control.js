// What a reader can do in a lesson: open a step, answer a question, change a setting. This opens
// the run of each step, and asks the core for the answers.

import { reasonOf } from './check.js';
import { settingsText, withSettings } from './settings.js';

/** @import { Store } from '../app/store.js' */
/** @import { State } from '../app/state.js' */
/** @import { Commands } from '../commands/index.js' */
/** @import { Opener } from './open.js' */
/** @import { Step } from './parse.js' */
/** @import { Progress } from './progress.js' */
/** @import { LessonState } from './state.js' */

/** @typedef {ReturnType<typeof createControl>} LessonControl */

/** @param {Store} store */
function replay(store) {
  store.dispatch({ type: 'seek', t: 0 });
  store.dispatch({ type: 'play', on: true });
}

/** Whether the run that shows the answer has ended, or cannot be shown. @param {State} state */
const isShown = ({ lesson, phase, t, ticks }) => lesson?.phase === 'playing'
  && lesson.answer !== null && (phase !== 'ready' || t >= ticks);

/** Whether the reader went to the end of the run. @param {State} state @param {number} from */
const hasSkipped = ({ t, ticks }, from) => t !== from && t >= ticks;

/** The results with that of the current step. For a question only the first answer counts.
 * @param {LessonState} lesson @param {boolean} isGoal */
function resultsOf({ step, guess, answer, settings, isGiven, results }, isGoal) {
  if (isGoal && isGiven) return results;
  if (isGoal) return { ...results, [step]: { given: settingsText(settings), right: true } };
  if (guess === null || results[step]) return results;
  return { ...results, [step]: { given: guess, right: guess === answer } };
}

/** Shows the solution of a goal, unless the reader has left or changed the step in the meantime.
 * @param {Store} store @param {Opener} opener
 * @param {(changes: Record<string, string>, isGiven: boolean) => Promise<void>} change */
async function solve(store, opener, change) {
  const settings = store.state().lesson?.settings;
  const solution = await opener.solution();
  if (store.state().lesson?.settings === settings) await change(solution, true);
}

/**
 * @param {Store} store
 * @param {object} services
 * @param {Commands} services.commands @param {Progress} services.progress
 * @param {Opener} services.opener
 * @param {readonly string[]} services.names of the page's lessons, in order
 * @param {string} services.firstRun the run to show if there is no lesson and no run
 */
export function createControl(store, { commands, progress, opener, names, firstRun }) {
  const state = () => /** @type {LessonState} */ (store.state().lesson);
  const step = () => /** @type {Step} */ (opener.lesson()?.steps[state().step]);
  /** @param {Partial<LessonState> | null} change */
  const update = (change) => store.dispatch({ type: 'lesson', change });
  /** @param {string} scenario @param {boolean} play */
  const showRun = (scenario, play) => commands.openRun(scenario, { from: 'lesson', play });

  function finishStep() {
    update({ phase: 'done', results: resultsOf(state(), step().goal !== null) });
    progress.save(state(), opener.lesson()?.steps.length ?? 0);
  }

  /** Keeps the guess, and then plays the run that shows the answer.
   * @param {string | null} guess null: the audience has guessed */
  async function answer(guess) {
    const { question, scenario } = step();
    if (!question || state().phase !== 'asking') return;
    update({ guess, phase: 'playing' });
    const { lesson: asked, t } = store.state();
    const found = await commands.ask(question.ask, scenario);
    // The reader may have closed the lesson or opened another step in the meantime.
    if (state() !== asked) return;
    // If the reader answers before the run is ready, it is opened again.
    const isOpen = found.scenario === scenario && store.state().phase === 'ready';
    if (!isOpen && found.scenario !== null) await showRun(found.scenario, true);
    else if (isOpen && !hasSkipped(store.state(), t)) replay(store);
    if (state() !== asked) return;
    update({ answer: found.answer });
    if (found.scenario === null) finishStep();
  }

  /** Runs the step with changed settings.
   * @param {Record<string, string>} changes @param {boolean} [isGiven] by the page */
  async function change(changes, isGiven = false) {
    const { goal, scenario } = step();
    if (!goal) return;
    const settings = { ...state().settings, ...changes };
    // A run that plays now has older settings.
    update({ settings, isGiven, problem: '',
      ...(state().phase === 'playing' ? { phase: 'trying' } : {}) });
    const changed = withSettings(scenario, settings);
    const found = await commands.ask(goal.want, changed).catch(reasonOf);
    if (store.state().lesson?.settings !== settings) return;
    // The line of the reader may have errors.
    if (typeof found === 'string') return update({ phase: 'trying', problem: found });
    const isReached = found.answer === 'yes';
    if (!isReached) update({ phase: 'trying' });
    await showRun(found.scenario ?? changed, true);
    if (!isReached || store.state().lesson?.settings !== settings) return;
    update({ phase: 'playing', answer: state().answer ?? found.answer });
  }

  store.subscribe((now, before) => {
    if (before.lesson && !now.lesson) progress.leave();
    if (isShown(now)) finishStep();
  });

  return {
    ...opener, answer, change, playAgain: () => replay(store),
    showSolution: () => solve(store, opener, change),
    /** @returns {string | null} */
    next: () => (state().packed ? null : names[names.indexOf(state().name) + 1] ?? null),
    /** Closes the lesson. Its run stays on the page. */
    close() {
      const { scenario, lesson } = store.state();
      update(null);
      if (!scenario && lesson?.problems.length) commands.openRun(firstRun);
    },
  };
}
