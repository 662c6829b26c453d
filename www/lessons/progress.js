// How far the user came in each lesson, and which one is open, for the next visit.

/** @import { Documents } from '../platform/documents.js' */
/** @import { LessonState } from '../store/lesson-state.js' */

/**
 * @typedef {{ step: number, finished: boolean, lines: Record<number, string> }} LessonProgress
 *   `lines`: what the user has typed as the missing line of a program, by step
 */
/** @typedef {ReturnType<typeof createProgress>} Progress */

/** @param {Documents} documents */
export function createProgress(documents) {
  /**
   * @param {string} name
   * @returns {LessonProgress}
   */
  const of = (name) => ({
    step: 0,
    finished: false,
    lines: {},
    ...documents.read('answers', name),
  });
  /**
   * @param {string} name
   * @param {Partial<LessonProgress>} change
   */
  const update = (name, change) => documents.write('answers', name, { ...of(name), ...change });
  const setOpen = (/** @type {string | null} */ open) => documents.write('visit', 'last', { open });

  return {
    of,
    /**
     * @param {string} name
     * @param {number} step
     * @param {string} line
     */
    saveLine: (name, step, line) => update(name, { lines: { ...of(name).lines, [step]: line } }),
    /**
     * @param {LessonState} lesson
     * @param {number} steps how many it has
     */
    save({ name, packed, step, phase }, steps) {
      // A lesson that is not one of the page's is only in its link, which also has its step.
      if (packed) return;
      const finished = of(name).finished || (phase === 'done' && step === steps - 1);
      update(name, { step, finished });
      setOpen(name);
    },
    leave: () => setOpen(null),
  };
}
