// Remembers the user's progress in each lesson, and which lesson is open. Inside an iframe, it also
// reports the progress to the host page (docs/embedding.md).

import { toString } from 'mdast-util-to-string';
import { fnv1a } from '../store/share-link.js';

/** @import { Documents } from '../platform/documents.js' */
/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { Lesson } from './parse.js' */

/**
 * @typedef {{ step: number, counted: number[], finished: boolean, lines: Record<number, string>,
 *   sheets: Record<number, Partial<LessonState> | null> }} LessonProgress `counted` has the steps, from
 *   1, that count towards finishing. By the index of the step, `lines` has what the user has typed as
 *   the missing line of a program, and `sheets` the answers in a worksheet
 */
/** @typedef {Pick<LessonState, 'name' | 'fingerprint'>} LessonKey */
/** @typedef {ReturnType<typeof createProgress>} Progress */

/**
 * Returns a hash of a lesson's tasks, their runs and their step numbers. Progress is stored by step
 * number, so saved progress becomes invalid when this hash changes.
 * @param {Lesson} lesson
 * @param {boolean} [isCustom] true to hash the wording of the tasks too, since rewording can change
 *   what a question asks. Pass false for built-in lessons, whose hash must be the same in all
 *   languages
 */
export function taskFingerprint({ steps }, isCustom = false) {
  const tasks = steps.map(
    ({ task, scenario, draw }) =>
      task && { ...task, kind: task.kind.directive, scenario: scenario + draw },
  );
  const json = JSON.stringify(tasks, (key, value) => {
    if (key === 'line' || key === 'explanation') return undefined;
    if (key === 'text' || key === 'label') return isCustom ? toString(value) : undefined;
    return value;
  });
  return fnv1a(json).toString(36);
}

/**
 * Returns the numbers (from 1) of the steps that the user must complete to finish a lesson. These
 * are the steps with a task, or the last step if there are no tasks.
 * @param {Lesson} lesson
 */
export function requiredSteps({ steps }) {
  const withTask = steps.flatMap(({ task }, index) => (task ? index + 1 : []));
  return withTask.length > 0 ? withTask : [steps.length];
}

/**
 * Whether the user has done the step's task, rightly or wrongly. The task counts even while the
 * run that shows its answer is still playing.
 * @param {LessonState} lesson
 */
const hasDoneTask = ({ phase, guess, answer, isRevealed }) =>
  !isRevealed && (phase === 'done' || (phase === 'playing' && (guess ?? answer) !== null));

/**
 * Creates the functions that read and save lesson progress.
 * @param {Documents} documents
 * @param {(message: object) => unknown} [tellHost]
 * @param {number[]} [countedByHost] the completed steps that the host page has on record. They are
 *   credited to the first lesson that is opened
 */
export function createProgress(documents, tellHost, countedByHost = []) {
  /** What was last saved, so that nothing is saved or told twice in a row. */
  let lastSaved = '';
  const documentId = (/** @type {LessonKey} */ { name, fingerprint }) => `${name}/${fingerprint}`;
  /**
   * @param {LessonKey} key
   * @returns {LessonProgress}
   */
  const read = (key) => ({
    step: 0,
    counted: [],
    finished: false,
    lines: {},
    sheets: {},
    ...documents.read('answers', documentId(key)),
  });
  /**
   * @param {LessonKey} key
   * @param {Partial<LessonProgress>} change
   */
  const update = (key, change) =>
    documents.write('answers', documentId(key), { ...read(key), ...change });
  const setOpen = (/** @type {string | null} */ open) => documents.write('visit', 'last', { open });

  return {
    read,
    /**
     * Saves what the user has typed in the current step.
     * @template {'lines' | 'sheets'} K
     * @param {LessonState} state
     * @param {K} key
     * @param {LessonProgress[K][number]} value
     */
    saveForStep: (state, key, value) =>
      update(state, { [key]: { ...read(state)[key], [state.step]: value } }),
    /**
     * Records that a step has opened, or that it now counts.
     * @param {LessonState} state
     * @param {Lesson} lesson
     */
    save(state, lesson) {
      const { name, packed } = state;
      const step = state.step + 1;
      const required = requiredSteps(lesson);
      const counts = required.includes(step) && hasDoneTask(state);
      if (lastSaved === `${name} ${step} ${counts}`) return;
      lastSaved = `${name} ${step} ${counts}`;
      const steps = lesson.steps.length;
      tellHost?.({ type: 'bivouac:step', lesson: name, step, steps, required, counts });
      const counted = [...new Set(read(state).counted.concat(countedByHost, counts ? step : []))];
      countedByHost = [];
      const finished = required.every((one) => counted.includes(one));
      update(state, { step: state.step, counted, finished });
      // A custom lesson cannot be resumed, because its text exists only in its link.
      if (!packed) setOpen(name);
    },
    leave() {
      lastSaved = '';
      setOpen(null);
    },
  };
}
