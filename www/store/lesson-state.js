// The types of the part of the state that describes the open lesson. It belongs to the lesson player.
// Addresses, the browser's history and the header read it too, and all other code reads the rules.

/** @import { Run } from '../trace/run.js' */
/** @import { Remark, Rules } from './rules.js' */

/**
 * @typedef {{ line: number, problem: string }} Problem an error in the Markdown source of a lesson
 */

/**
 * What the core has drawn and solved for a step (lessons/exercise.js).
 * @typedef {object} Exercise
 * @property {string} scenario
 * @property {import('../pkg/types.js').Header} header that of the scenario's trace
 * @property {Record<string, import('../pkg/types.js').Solution>} solutions by the name of the blank
 */

/**
 * @typedef {object} LessonState
 * @property {string} name the file name of a built-in lesson, or the id of a custom one
 * @property {string} title
 * @property {string} fingerprint identifies the lesson in a homework package; empty until it has opened
 * @property {string} packed the compressed text of a custom lesson, for the URL; empty for a
 *   built-in lesson
 * @property {readonly Problem[]} problems errors in the lesson's source. A lesson with errors has
 *   no steps
 * @property {number} step the index of the current step, from 0
 * @property {string | null} seed determines the settings that the step draws; null if no step of the
 *   lesson draws any
 * @property {readonly (string | null)[]} seeds the `seed` of each step
 * @property {Exercise | null} exercise null until it is drawn, and in a step that needs none
 * @property {'asking' | 'checking' | 'playing' | 'trying' | 'done'} phase `asking`: waiting for the
 *   user's first choice; `checking`: the core is checking the lesson, drawing an exercise, or
 *   finding out whether new settings reach the goal; `playing`: the run that decides the answer is playing; `trying`: the goal is not reached yet; `done`: the
 *   task is finished, or the step has none
 * @property {string | null} guess
 * @property {string | null} answer the correct answer, computed by the core
 * @property {number[]} revealTicks where the playhead was at each request to reveal the answer
 * @property {boolean} isRevealed true if the answer or a part of it was given away, so that the task
 *   does not count as done
 * @property {readonly import('../pkg/types.js').RunSet[]} runSets the runs behind the answer, if
 *   the question is about many runs
 * @property {Record<string, string>} settings the settings that the user has changed to solve the
 *   step's task
 * @property {string} problem the error to show if the core could not answer the step's question, or
 *   if a typed answer cannot be read; otherwise empty
 * @property {readonly Remark[]} remarks the lesson's comments that apply to the displayed run
 * @property {Partial<Rules>} allowed the rules that the task has added since it saw the step's run
 * @property {readonly Run[]} runs the step's side-by-side runs, once they are computed
 * @property {any} taskState what the step's task must remember. Only its kind reads or changes it
 */

/** The lesson with which a first visit begins. */
export const FIRST_LESSON = 'three-generals';
