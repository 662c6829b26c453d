// How far the reader came in each lesson, and which one is open, for the next visit.

/** @import { Documents } from '../platform/documents.js' */
/** @import { LessonState, Result, Results } from './state.js' */

/** @typedef {{ step: number, finished: boolean, results: Results }} LessonProgress */
/** @typedef {ReturnType<typeof createProgress>} Progress */

const FIRST = 'three-generals';

/** @param {Documents} documents */
export function createProgress(documents) {
  /** @param {string} name @returns {LessonProgress} */
  const of = (name) =>
    ({ step: 0, finished: false, results: {}, ...documents.read('answers', name) });
  /** @param {string} name @param {Partial<LessonProgress>} change */
  const update = (name, change) => documents.write('answers', name, { ...of(name), ...change });
  /** @returns {{ open: string | null } | null} null at the first visit */
  const lastVisit = () => documents.read('visit', 'last');
  const setOpen = (/** @type {string | null} */ open) => documents.write('visit', 'last', { open });

  return {
    of,
    /** Stores the result of a task. Only the first answer counts, in whichever tab it was given.
     * @param {string} name @param {string} task @param {Result} result */
    record(name, task, result) {
      const { results } = of(name);
      const first = results[task];
      const counts = !first || (first.right === null && first.given === result.given);
      update(name, { results: { ...results, [task]: counts ? result : first } });
    },
    /** Stores results that are older than those here.
     * @param {string} name @param {Results} results */
    restore: (name, results) => update(name, { results: { ...of(name).results, ...results } }),
    subscribe: documents.subscribe,
    /** @param {LessonState} lesson @param {number} steps how many it has */
    save({ name, packed, step, phase }, steps) {
      const finished = of(name).finished || (phase === 'done' && step === steps - 1);
      update(name, { step, finished });
      // The text of another lesson is only in its own link.
      setOpen(packed ? lastVisit()?.open ?? null : name);
    },
    /** Removes the answers to a lesson. @param {string} name */
    forget: (name) => documents.remove('answers', name),
    leave: () => setOpen(null),
    /** The lesson to begin a visit with: the first one, or the one that was left open. */
    current: () => (lastVisit() ?? { open: FIRST }).open,
  };
}
