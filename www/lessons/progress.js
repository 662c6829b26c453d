// How far the reader came in each lesson, and which one is open, for the next visit.

/** @import { Documents } from '../platform/documents.js' */
/** @import { LessonState, Result, Results } from '../store/lesson-state.js' */

/** @typedef {{ step: number, finished: boolean, results: Results,
 *   lines?: Record<string, string> }} LessonProgress `lines`: what is typed for each task */
/** @typedef {{ lesson: string, task: string, given?: string | null, line?: string }} Answer an
 *   entry in a file of answers */
/** @typedef {ReturnType<typeof createProgress>} Progress */

const FIRST = 'three-generals';

/** @param {string} lesson @param {LessonProgress} progress @returns {Answer[]} */
const answersOf = (lesson, { results, lines }) =>
  Object.keys({ ...results, ...lines }).map((task) => ({
    lesson,
    task,
    given: results[task]?.given,
    line: lines?.[task],
  }));

/** @param {string} json @returns {Answer[]} none if it is not a file of answers */
function answersIn(json) {
  try {
    return JSON.parse(json).filter((/** @type {Answer} */ { lesson, task, given, line }) =>
      [lesson, task, given ?? '', line ?? ''].every((text) => typeof text === 'string'),
    );
  } catch {
    return [];
  }
}

/** @param {Documents} documents */
export function createProgress(documents) {
  /** @param {string} name @returns {LessonProgress} */
  const of = (name) => ({
    step: 0,
    finished: false,
    results: {},
    ...documents.read('answers', name),
  });
  /** @param {string} name @param {Partial<LessonProgress>} change */
  const update = (name, change) => documents.write('answers', name, { ...of(name), ...change });
  /** @returns {{ open: string | null } | null} null at the first visit */
  const lastVisit = () => documents.read('visit', 'last');
  const setOpen = (/** @type {string | null} */ open) => documents.write('visit', 'last', { open });

  /** Stores the result of a task. Only the first answer counts, in whichever tab it was given.
   * @param {string} name @param {string} task @param {Result} result */
  function record(name, task, result) {
    const { results } = of(name);
    const first = results[task];
    const counts = !first || (first.right === null && first.given === result.given);
    update(name, { results: { ...results, [task]: counts ? result : first } });
  }
  /** @param {string} name @param {string} task @param {string} line */
  const saveLine = (name, task, line) =>
    update(name, { lines: { ...of(name).lines, [task]: line } });

  return {
    of,
    record,
    saveLine,
    /** @returns {string | null} a file with the answers that the browser did not store */
    unsavedAnswers() {
      const names = documents.unsavedIds('answers').sort();
      const answers = names.flatMap((name) => answersOf(name, of(name)));
      return answers.length > 0 ? JSON.stringify(answers) : null;
    },
    /** Adds the answers of such a file. The core marks them again.
     * @param {string} json @returns {boolean} whether it has any */
    addAnswers(json) {
      const answers = answersIn(json);
      for (const { lesson, task, given, line } of answers) {
        if (given !== undefined) record(lesson, task, { given, right: given ? null : false });
        if (line && !of(lesson).lines?.[task]) saveLine(lesson, task, line);
      }
      return answers.length > 0;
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
      setOpen(packed ? (lastVisit()?.open ?? null) : name);
    },
    /** Removes the answers to a lesson. @param {string} name */
    forget: (name) => documents.remove('answers', name),
    leave: () => setOpen(null),
    /** The lesson to begin a visit with: the first one, or the one that was left open. */
    current: () => (lastVisit() ?? { open: FIRST }).open,
  };
}
