// Saves the user's progress in each lesson, and which lesson is open, for the next visit.

/** @import { Documents } from '../platform/documents.js' */
/** @import { LessonState } from '../store/lesson-state.js' */

/**
 * @typedef {{ step: number, finished: boolean, lines: Record<number, string> }} LessonProgress
 *   `lines`: what the user has typed as the missing line of a program, by step
 */
/** @typedef {ReturnType<typeof createProgress>} Progress */

/**
 * Creates the functions that read and save lesson progress.
 * @param {Documents} documents
 */
export function createProgress(documents) {
  /**
   * @param {string} name
   * @returns {LessonProgress}
   */
  const read = (name) => ({
    step: 0,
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
     * @param {LessonState} lesson
     * @param {number} steps the number of steps in the lesson
     */
    save({ name, packed, step, phase }, steps) {
      // Custom lessons are not saved: they exist only in their link, which also holds the step.
      if (packed) return;
      const finished = read(name).finished || (phase === 'done' && step === steps - 1);
      update(name, { step, finished });
      setOpen(name);
    },
    leave: () => setOpen(null),
  };
}
