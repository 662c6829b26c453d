// Opens a lesson, either one of the page's lessons or another text, and goes to its steps.

import { pack } from '../address/packed-text.js';
import { checksum } from '../address/share-link.js';
import { fewestLies, readLesson, solutionOf } from './check.js';
import { loadLesson } from './texts.js';

export { LESSONS } from './texts.js';

/** @import { Store } from '../app/store.js' */
/** @import { Commands } from '../commands/index.js' */
/** @import { Lesson } from './parse.js' */
/** @import { Progress } from './progress.js' */
/** @import { LessonState } from './state.js' */

/** @typedef {{ commands: Commands, language: string, progress: Progress }} Services */
/** @typedef {ReturnType<typeof createOpener>} Opener */

/** @param {Lesson} lesson @returns {number[]} */
const tasksOf = ({ steps }) =>
  steps.flatMap(({ question, goal }, place) => (question ?? goal ? [place] : []));

/** @param {Store} store @param {Services} services */
export function createOpener(store, { commands, language, progress }) {
  /** @type {Lesson | null} null: the text has mistakes */
  let lesson = null;
  let text = '';

  /** Shows a step of the open lesson, with its run at the start. @param {number} at
   * @param {Partial<LessonState>} [change] */
  async function go(at, change = {}) {
    if (!lesson) return;
    const place = Math.min(at, lesson.steps.length - 1);
    const { question, goal, accusation, scenario } = lesson.steps[place];
    store.dispatch({ type: 'lesson', change: { ...change, step: place, guess: null, answer: null,
      settings: {}, problem: '', tasks: tasksOf(lesson),
      phase: question ? 'asking' : goal ? 'trying' : accusation ? 'accusing' : 'done' } });
    progress.save(/** @type {LessonState} */ (store.state().lesson), lesson.steps.length);
    await commands.openRun(scenario, { from: 'lesson' });
    if (!goal?.against) return;
    const { answer } = await commands.ask(fewestLies(goal.against), scenario);
    if (lesson?.steps[store.state().lesson?.step ?? -1]?.goal === goal) {
      store.dispatch({ type: 'lesson', change: { answer } });
    }
  }

  /** Opens one of the page's lessons. @param {string} name @param {number} at */
  async function open(name, at) {
    lesson = await loadLesson(language, name);
    await go(at, { name, packed: '', problems: [], results: progress.of(name).results });
  }

  /** Opens a text, or shows what is wrong with it. If it is a draft with mistakes, the lesson on
   * the page does not change.
   * @param {string} next @param {number} [at] @param {boolean} [isDraft] */
  async function openText(next, at = 0, isDraft = false) {
    const found = await readLesson(next, commands);
    const { problems } = found;
    if (isDraft && problems.length > 0) return problems;
    text = next;
    ({ lesson } = found);
    const name = `text-${checksum(text)}`;
    const own = { name, packed: await pack(text), problems,
      results: progress.of(name).results };
    if (lesson) await go(at, own);
    else store.dispatch({ type: 'lesson', change: { ...own, step: 0, phase: 'done' } });
    return problems;
  }

  /** The settings that reach the goal of the current step.
   * @returns {Promise<Record<string, string>>} */
  async function solution() {
    const { goal, scenario = '' } = lesson?.steps[store.state().lesson?.step ?? 0] ?? {};
    return goal ? solutionOf(goal, scenario, commands) : {};
  }

  /** Forgets the answers, for the next student at the same computer. */
  function startAgain() {
    progress.forget(store.state().lesson?.name ?? '');
    return go(0, { results: {} });
  }

  return { open, openText, solution, go, startAgain, lesson: () => lesson, text: () => text };
}
