// Saves the user's progress in each lesson, and which lesson is open, for the next visit. In a frame,
// it also tells the page around it what happens (docs/embedding.md).

/** @import { Documents } from '../platform/documents.js' */
/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { Lesson } from './parse.js' */

/**
 * @typedef {{ step: number, counted: number[], finished: boolean, lines: Record<number, string> }}
 *   LessonProgress `counted`: the steps, from 1, that count towards finishing. `lines`: what the user has typed as the missing line of a program, by step
 */
/** @typedef {ReturnType<typeof createProgress>} Progress */

/**
 * The steps, from 1, that must count before a lesson is finished: those with a task, or else the last.
 * @param {Lesson} lesson
 */
function requiredSteps({ steps }) {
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
 */
export function createProgress(documents, tellHost) {
  /** What was last saved, so that nothing is saved or told twice in a row. */
  let lastSaved = '';
  /**
   * @param {string} name
   * @returns {LessonProgress}
   */
  const read = (name) => ({
    step: 0,
    counted: [],
    finished: false,
    lines: {},
    ...documents.read('answers', name),
  });
  /**
   * @param {string} name
   * @param {Partial<LessonProgress>} change
   */
  const update = (name, change) => documents.write('answers', name, { ...read(name), ...change });
  const setOpen = (/** @type {string | null} */ open) => documents.write('visit', 'last', { open });

  return {
    read,
    /**
     * @param {string} name
     * @param {number} step
     * @param {string} line
     */
    saveLine: (name, step, line) => update(name, { lines: { ...read(name).lines, [step]: line } }),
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
      // Custom lessons are not saved: they exist only in their link, which also holds the step.
      if (packed) return;
      const before = read(name);
      const counted = [...new Set(before.counted.concat(counts ? step : []))];
      const finished = before.finished || required.every((one) => counted.includes(one));
      update(name, { step: state.step, counted, finished });
      setOpen(name);
    },
    leave() {
      lastSaved = '';
      setOpen(null);
    },
  };
}
