// How far the reader came in each lesson, and which one is open, for the next visit.

/** @import { Documents } from '../platform/documents.js' */
/** @import { LessonState, Results } from './state.js' */

/** @typedef {{ step: number, finished: boolean, results: Results }} LessonProgress */
/** @typedef {ReturnType<typeof createProgress>} Progress */

const FIRST = 'three-generals';

/** The results of both. Where they have different answers to a task, the stored one came first.
 * @param {Results} stored @param {Results} results @returns {Results} */
function merged(stored, results) {
  const given = new Map(Object.entries(results).map(([task, one]) => [task, one.given]));
  const first = Object.entries(stored).filter(([task, one]) => one.given !== given.get(task));
  return { ...results, ...Object.fromEntries(first) };
}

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
    /** Never removes an answer: another tab may have given it.
     * @param {LessonState} lesson @param {number} steps how many it has */
    save({ name, packed, step, phase, results }, steps) {
      const stored = of(name);
      const finished = stored.finished || (phase === 'done' && step === steps - 1);
      update(name, { step, finished, results: merged(stored.results, results) });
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
