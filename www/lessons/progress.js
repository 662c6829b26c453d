// Remembers the user's progress in each lesson, and which lesson is open. Inside an iframe, it also
// reports the progress to the host page (docs/embedding.md).
//
// Progress is stored under the lesson's name and by the number of the step, so it depends neither on
// the lesson's wording nor on its parser. The steps of a built-in lesson must therefore keep their
// numbers. The name of a custom lesson is a hash of its text.

import { tryOrNull } from '../platform/browser.js';
import { readEarlierFormats } from './earlier-progress.js';

/** @import { Documents } from '../platform/documents.js' */
/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { Lesson } from './parse.js' */

/**
 * The user's answers in a worksheet.
 * @typedef {object} Sheet
 * @property {string | null} seed the seed of the exercise that they answer
 * @property {string[]} answers one for each blank so far
 * @property {string | null} guess the text in the input field, or the latest choice
 */
/**
 * What the user has entered in a lesson, by the index of the step.
 * @typedef {object} Work
 * @property {readonly (string | null)[]} seeds
 * @property {Record<number, string>} lines what was typed as the missing line of a program
 * @property {Record<number, Sheet | undefined>} sheets
 */
/**
 * @typedef {Work & { step: number, counted: number[], finished: boolean }} LessonProgress `step` is
 *   the index of the last open step. `counted` has the steps, from 1, that count towards finishing
 */
/**
 * The page around an iframe.
 * @typedef {object} Host
 * @property {(message: object) => unknown} [tell]
 * @property {number[]} [counted] the completed steps that it has on record
 * @property {Partial<Work>} [work] what it has on record, if it keeps the user's work
 */
/** @typedef {ReturnType<typeof createProgress>} Progress */

/**
 * The version of `LessonProgress`. To change the meaning or the type of a field, raise this number,
 * and convert the previous format in earlier-progress.js.
 */
const FORMAT = 3;

/** @type {LessonProgress} */
const NO_PROGRESS = { step: 0, counted: [], finished: false, seeds: [], lines: {}, sheets: {} };

/**
 * Parses the work that a host page has kept. It arrives in a URL, so its types are enforced.
 * @param {string} json
 * @returns {Partial<Work>} empty if the text is damaged
 */
export function parseWork(json) {
  /** @type {(record: object, convert: (value: any) => any) => Record<number, any>} */
  const mapValues = (record, convert) =>
    Object.fromEntries(Object.entries(record).map(([step, value]) => [step, convert(value)]));
  const toSeed = (/** @type {unknown} */ seed) => /^\d+$/.exec(String(seed))?.[0] ?? null;
  const work = tryOrNull(() => {
    const { seeds, lines = {}, sheets = {} } = JSON.parse(json);
    return {
      seeds: seeds.map(toSeed),
      lines: mapValues(lines, String),
      sheets: mapValues(sheets, ({ seed, answers, guess }) => ({
        seed: toSeed(seed),
        answers: answers.map(String),
        guess: String(guess ?? ''),
      })),
    };
  });
  return work ?? {};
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
 * @param {Host} [host] its records belong to the first lesson that is opened
 */
export function createProgress(documents, host = {}) {
  /** What was last saved, so that nothing is saved or told twice in a row. */
  let lastSaved = '';
  let hostRecords = host.counted && { counted: host.counted, ...host.work };
  /**
   * @param {Pick<LessonState, 'name'>} lesson
   * @returns {LessonProgress}
   */
  const read = ({ name }) => ({
    ...NO_PROGRESS,
    ...(documents.read('progress', `${FORMAT}/${name}`) ?? readEarlierFormats(documents, name)),
  });
  /**
   * @param {Pick<LessonState, 'name'>} lesson
   * @param {Partial<LessonProgress>} change
   */
  function update({ name }, change) {
    const progress = { ...read({ name }), ...change };
    documents.write('progress', `${FORMAT}/${name}`, progress);
    if (!host.work) return;
    const { seeds, lines, sheets } = progress;
    const work = JSON.stringify({ seeds, lines, sheets });
    host.tell?.({ type: 'bivouac:work', lesson: name, work });
  }
  const setOpen = (/** @type {string | null} */ open) => documents.write('visit', 'last', { open });

  return {
    read,
    /**
     * Returns the progress of a lesson that is being opened.
     * @param {Pick<LessonState, 'name'>} lesson
     */
    open(lesson) {
      if (hostRecords) update(lesson, hostRecords);
      hostRecords = undefined;
      lastSaved = '';
      return read(lesson);
    },
    /**
     * Saves what the user has entered in the current step.
     * @template {'lines' | 'sheets'} K
     * @param {LessonState} state
     * @param {K} key
     * @param {Work[K][number]} value
     */
    saveForStep: (state, key, value) =>
      update(state, { [key]: { ...read(state)[key], [state.step]: value } }),
    /**
     * Records that a step has opened, that it has a new exercise, or that it now counts.
     * @param {LessonState} state
     * @param {Lesson} lesson
     */
    save(state, lesson) {
      const { name, packed, seeds } = state;
      const step = state.step + 1;
      const required = requiredSteps(lesson);
      const counts = required.includes(step) && hasDoneTask(state);
      if (lastSaved === `${step} ${counts} ${seeds}`) return;
      lastSaved = `${step} ${counts} ${seeds}`;
      const steps = lesson.steps.length;
      host.tell?.({ type: 'bivouac:step', lesson: name, step, steps, required, counts });
      const before = read(state);
      const counted = [...new Set(before.counted.concat(counts ? step : []))];
      // A lesson stays finished when a later version adds steps to it.
      const finished = before.finished || required.every((one) => counted.includes(one));
      update(state, { step: state.step, counted, finished, seeds });
      // A custom lesson cannot be resumed, because its text exists only in its link.
      if (!packed) setOpen(name);
    },
    leave: () => setOpen(null),
  };
}
