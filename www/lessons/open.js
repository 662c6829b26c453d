// Opens a lesson, either one of the page's lessons or another text, and goes to its steps.

import { withoutMoment } from '../trace/scenario.js';
import { pack } from '../platform/packed-text.js';
import { fewestLies, readLesson, solutionOf } from './check.js';
import { withoutNotes } from './source.js';
import { isRight, lessonId, tasksOf } from './tasks.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Lesson } from './parse.js' */
/** @import { Progress } from './progress.js' */
/** @import { LessonState, Results } from '../store/lesson-state.js' */

/** @typedef {{ commands: Commands, progress: Progress,
 *   loadLesson: (name: string) => Promise<Lesson> }} Services */
/** @typedef {ReturnType<typeof createOpener>} Opener */

/** Keeps the results in the state equal to the stored ones, which other tabs change too.
 * @param {Store} store @param {Services} services @param {() => Lesson | null} current */
function followResults(store, { commands, progress }, current) {
  progress.subscribe(() => {
    const { lesson } = store.state();
    if (!lesson) return;
    const { results } = progress.of(lesson.name);
    if (JSON.stringify(results) === JSON.stringify(lesson.results)) return;
    store.dispatch({ type: 'lesson', change: { results } });
  });

  /** Marks the answers that the core has not marked yet, for example because the page closed. */
  async function markPending() {
    const { name = '', tasks = [] } = store.state().lesson ?? {};
    const steps = current()?.steps ?? [];
    for (const { id, step } of tasks) {
      const { given, right } = progress.of(name).results[id] ?? {};
      if (right !== null || !given) continue;
      progress.record(name, id, { given, right: await isRight(steps[step], given, commands) });
    }
  }

  /** Takes the results of an earlier visit. @param {Results} results */
  async function restore(results) {
    const { lesson } = store.state();
    if (lesson) progress.restore(lesson.name, results);
    await markPending();
  }
  return { markPending, restore };
}

/** @param {Store} store @param {Services} services */
export function createOpener(store, services) {
  const { commands, loadLesson, progress } = services;
  /** @type {Lesson | null} null: the text has mistakes */
  let lesson = null;
  let text = '';
  const { markPending, restore } = followResults(store, services, () => lesson);

  /** Shows a step of the open lesson, with its run at the start. @param {number} at
   * @param {Partial<LessonState>} [change] */
  async function go(at, change = {}) {
    if (!lesson) return;
    const place = Math.min(at, lesson.steps.length - 1);
    const { question, goal, accusation, scenario } = lesson.steps[place];
    store.dispatch({
      type: 'lesson',
      change: {
        ...change,
        step: place,
        guess: null,
        answer: null,
        settings: {},
        problem: '',
        phase: question ? 'asking' : goal ? 'trying' : accusation ? 'accusing' : 'done',
      },
    });
    progress.save(/** @type {LessonState} */ (store.state().lesson), lesson.steps.length);
    await commands.openRun(scenario, { from: 'lesson' });
    markPending();
    if (!goal?.against) return;
    const { answer } = await commands.ask(fewestLies(goal.against), withoutMoment(scenario).plain);
    if (lesson?.steps[store.state().lesson?.step ?? -1]?.goal === goal) {
      store.dispatch({ type: 'lesson', change: { answer } });
    }
  }

  /** Opens one of the page's lessons. @param {string} name @param {number} at */
  async function open(name, at) {
    lesson = await loadLesson(name);
    await go(at, {
      name,
      packed: '',
      problems: [],
      tasks: tasksOf(lesson),
      results: progress.of(name).results,
    });
  }

  /** Opens a text, or shows what is wrong with it. If it is a draft with mistakes, the lesson on
   * the page does not change. Nor does it if the editor has closed in the meantime.
   * @param {string} next @param {number} [at] @param {boolean} [isDraft] */
  async function openText(next, at = 0, isDraft = false) {
    const found = await readLesson(next, commands);
    const { problems } = found;
    if (isDraft && (problems.length > 0 || !store.state().lesson?.editing)) return problems;
    text = next;
    ({ lesson } = found);
    const name = lesson ? lessonId(lesson) : 'text';
    const own = {
      name,
      packed: pack(withoutNotes(text)),
      problems,
      tasks: lesson ? tasksOf(lesson) : [],
      results: progress.of(name).results,
    };
    if (lesson) await go(at, own);
    else store.dispatch({ type: 'lesson', change: { ...own, step: 0, phase: 'done' } });
    return problems;
  }

  /** The settings that reach the goal of the current step.
   * @returns {Promise<Record<string, string>>} */
  async function solution() {
    const { goal, scenario = '' } = lesson?.steps[store.state().lesson?.step ?? 0] ?? {};
    return goal ? solutionOf(goal, withoutMoment(scenario).plain, commands) : {};
  }

  /** Forgets the answers, for the next student at the same computer. */
  function startAgain() {
    progress.forget(store.state().lesson?.name ?? '');
    return go(0);
  }

  return {
    open,
    openText,
    solution,
    go,
    startAgain,
    markPending,
    restore,
    lesson: () => lesson,
    text: () => text,
  };
}
