// Holds the text of the open lesson, and is the one place that changes the lesson's state.
//
// Each step has an `AbortSignal`, and so has each new attempt at its task. It stops the core's work
// when the user moves on: to another attempt, to another step, or out of the lesson.

import { memoizeLast } from '../trace/memoize.js';
import { isExercise, withExercise } from './exercise.js';
import { rulesFor } from './rules.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { Core } from './check.js' */
/** @import { Lesson, Step } from './parse.js' */

/**
 * @typedef {object} Services
 * @property {Commands} commands
 * @property {import('./progress.js').Progress} progress
 * @property {() => boolean} mayAutoplay
 * @property {(name: string) => Promise<Lesson>} loadLesson
 * @property {boolean} [isSlide]
 * @property {readonly string[]} names the built-in lessons, in order
 * @property {string} firstRun the scenario to show when no lesson or run is open
 */
/** @typedef {ReturnType<typeof createSession>} Session */

/** A fresh seed has only this many digits, so that a link is easy to pass on. */
const SEED_DIGITS = 6;

/**
 * The part of the state with which every step begins.
 * @satisfies {Partial<LessonState>}
 */
export const NEW_STEP = {
  exercise: null,
  guess: null,
  answer: null,
  isRevealed: false,
  revealTicks: [],
  runSets: [],
  settings: {},
  problem: '',
  allowed: {},
  runs: [],
};

/**
 * The state of a lesson that is still being read.
 * @type {LessonState}
 */
export const NEW_LESSON = {
  ...NEW_STEP,
  name: '',
  title: '',
  fingerprint: '',
  packed: '',
  problems: [],
  step: 0,
  seed: null,
  seeds: [],
  phase: 'checking',
  remarks: [],
  taskState: null,
};

/**
 * Returns a step as it is shown. Until its exercise is drawn, it has only its heading.
 * @type {(step: Step, exercise: LessonState['exercise']) => Step}
 */
const shownStep = memoizeLast((step, exercise) => {
  if (exercise) return withExercise(step, exercise);
  return isExercise(step) ? { ...step, text: [], task: null } : step;
});

/**
 * @param {import('../store/store.js').Store} store
 * @param {Services} services
 */
export function createSession(store, services) {
  const { commands } = services;
  /** @type {Lesson | null} null while the lesson is being read, or if its text has errors */
  let text = null;
  let attempt = new AbortController();
  const state = () => /** @type {LessonState} */ (store.state().lesson);
  /** @param {LessonState | null} lesson */
  const stepAt = (lesson) => text && lesson && shownStep(text.steps[lesson.step], lesson.exercise);
  store.subscribe(() => state() || attempt.abort());

  /** @param {Partial<LessonState>} change */
  function update(change) {
    const lesson = { ...state(), ...change };
    store.dispatch({ type: 'lesson', lesson, rules: rulesFor(lesson, stepAt(lesson)) });
  }

  /** Returns a function that says whether the user has since moved on, so that a result is stale. */
  function watchForMovingOn() {
    const { signal } = attempt;
    // The store tells its listeners of a closed lesson only in the next frame.
    return () => signal.aborted || !state();
  }

  /**
   * Begins a step, or a new attempt at its task, and aborts the previous one.
   * @param {Partial<LessonState>} change
   * @returns see `watchForMovingOn`
   */
  function begin(change) {
    attempt.abort();
    attempt = new AbortController();
    update(change);
    return watchForMovingOn();
  }

  /**
   * The functions of the core, whose work stops when the user moves on from the current attempt.
   * @returns {Omit<Core, 'ask'> & Pick<Commands, 'ask'>}
   */
  function core() {
    const { signal } = attempt;
    return {
      preview: commands.preview,
      ask: (question, scenario) => commands.ask(question, scenario, signal),
      findExercise: (request) => commands.findExercise(request, signal),
      computeRuns: (scenarios) => commands.computeRuns(scenarios, signal),
    };
  }

  return {
    ...services,
    store,
    core,
    state,
    update,
    begin,
    watchForMovingOn,
    lesson: () => text,
    setLesson: (/** @type {Lesson | null} */ next) => (text = next),
    /** The current step as it is shown; null unless a lesson is open and has been read. */
    step: () => /** @type {Step} */ (stepAt(state())),
    freshSeed: async () => String(+(await commands.randomSeed()).slice(-SEED_DIGITS)),
  };
}
