// The interface between the lesson player and a kind of task. trial.js is a short example.
//
// A new kind is listed in index.js, and described in docs/lessons.md and in the translation
// `lesson-problem-unknown`. It starts each attempt with `control.begin`, which aborts the previous one.

/** @import { Directives } from 'mdast-util-directive' */
/** @import { RootContent } from 'mdast' */
/** @import { ReportProblem } from '../../markdown/parse.js' */
/** @import { LessonState } from '../../store/lesson-state.js' */
/** @import { Rules } from '../../store/rules.js' */
/** @import { Core, ReportLine } from '../check.js' */
/** @import { LessonController } from '../controller.js' */
/** @import { Step } from '../parse.js' */

/**
 * What all tasks have. Each kind adds what its `parse` returns.
 * @typedef {object} Task
 * @property {TaskKind<any>} kind
 * @property {number} line
 * @property {RootContent[]} text what the user is asked
 * @property {RootContent[]} explanation what is shown when the task is done
 */

/**
 * A task keeps its progress in the store's `LessonState`, so that a step can be resumed. It finishes
 * by setting the phase to `done`. If the user should see the run first, it sets the phase to
 * `playing` and gives `answer` a value, and the step is done once the run has ended.
 * @template T the fields of a task of this kind
 * @typedef {object} TaskKind
 * @property {string} directive the name after `:::`
 * @property {(node: Directives, step: Step) => boolean} [accepts] needed if several kinds share
 *   the directive
 * @property {(node: Directives, step: Step, report: ReportProblem) => T} parse may replace `text`,
 *   which otherwise ends at the line `---`
 * @property {(task: Task & T, step: Step, core: Core, report: ReportLine) =>
 *   Promise<unknown>} [checkScenario] finds the mistakes that need no run, whenever a custom lesson is
 *   opened
 * @property {(task: Task & T) => Record<string, string>[]} [variants] the settings with which the
 *   step's side-by-side runs must be valid too
 * @property {(task: Task & T, scenario: string, core: Core) => Promise<string | null>} [checkAnswer]
 *   finds a mistake in the author's answer, when a lesson is opened from a file
 * @property {(task: Task & T) => import('../directives.js').Choice[]} [blanks] what the core must
 *   solve before the task is shown. The solutions are then in the state's `exercise`
 * @property {LessonState['phase']} firstPhase `asking` hides everything that tells the answer
 * @property {unknown} [initialState] the value of `taskState` when the step opens
 * @property {import('../../ui/view.js').Mount<LessonController>} [view] the task's own
 *   picture, which replaces the stage
 * @property {(task: Task & T, lesson: LessonState, step: Step) => Partial<Rules>} [rules] what the
 *   step shows and allows, where that differs from what its `::show` implies
 * @property {(task: Task & T, control: LessonController) => Promise<boolean>} [openRun] shows the
 *   step's run, if the task must prepare something first; false if none is shown
 * @property {(task: Task & T, control: LessonController) => unknown} [onOpen] runs when the step's
 *   run has first been shown
 * @property {(task: Task & T, control: LessonController) => unknown} [onMove] runs when the user has
 *   changed the run on the stage
 * @property {(task: Task & T, control: LessonController) => unknown} [onChange] runs after each change
 *   of the state
 * @property {(task: Task & T, control: LessonController) => unknown} [material] renders what the
 *   user must read for the task. It scrolls with the step's text
 * @property {(task: Task & T, control: LessonController, tools: unknown) => unknown} render the task's
 *   text and controls, which stay in view. `tools` are the step's buttons for faults
 * @property {(task: Task & T, control: LessonController) => unknown} [status] renders what a screen
 *   reader announces until the task is done
 * @property {(task: Task & T, control: LessonController) => unknown} outcome takes the place of `status`
 *   when the task is done
 * @property {(task: Task & T, control: LessonController) => unknown} [restartButton] takes the place
 *   of "Start over"
 * @property {(task: Task & T, control: LessonController) => Promise<unknown>} reveal gives the answer
 *   or the next part of it, for a presenter
 * @property {(control: LessonController) => boolean} [countsAfterReveal] called before `reveal` if
 *   the user has made an attempt. True if the task still counts towards finishing the lesson
 */

export {};
