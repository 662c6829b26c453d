// The state of the page as one plain value: its type, its first value, and the actions that change
// it. reducer.js says what each action changes.

import { NO_HISTORY } from './history.js';
import { decodeValue } from '../trace/scenario.js';

/** @import { CheckReport, InputError, Preview, Progress, Reply, Description, ReportTree } from '../pkg/types.js' */
/** @import { Assignment, Grade } from '../pkg/types.js' */
/** @import { FaultEdit } from './fault-schedule.js' */
/** @import { LessonState } from './lesson-state.js' */
/** @import { History } from './history.js' */

/** @typedef {'starting' | 'running' | 'ready' | 'asking' | 'refused' | 'stopped'
 *   | 'failed'} Phase */
/** @typedef {{ kind: 'node' | 'message' | 'item', id: number }} Target what is selected or
 *   hovered */
/** @typedef {{ folded: number | null }} ViewSettings how many levels of a report tree are folded */
/** @typedef {'auto' | 'light' | 'dark'} Theme */
/** @typedef {'settings' | 'help' | 'share' | 'lessons' | 'drafts' | 'glossary' | `term-${string}`
 *   | null} DialogName a term is the glossary, opened at this entry */
/** @typedef {'blocks' | 'network'} Layout how the stage shows a lottery */
/** @typedef {{ answers?: Reply, reportTree?: ReportTree }} Details
 *   see commands/queries.js */
/** @typedef {{ code: string, key: string | null, message: string, detail?: string }} Notice */

/**
 * The scenario that was opened last.
 * @typedef {object} Opened
 * @property {string} text as it was written
 * @property {'link' | 'example' | 'controls' | 'settings' | 'faults' | 'payment' | 'history'
 *   | 'file' | 'lesson'} from
 * @property {boolean} play start playing as soon as the run is ready
 * @property {FaultEdit | null} edit of the faults that made it
 */

/**
 * @typedef {object} EditedProgram
 * @property {string} text
 * @property {boolean} isRestored it comes from a draft, and the reader has not run it since
 * @property {InputError | null} error why it cannot run
 * @property {OpenAssignment | null} assignment the one that was read last
 */
/** @typedef {{ address: string, content: Assignment }} OpenAssignment see assignment.js */

/**
 * What the table of peers and items shows.
 * @typedef {object} TableSettings
 * @property {'versions' | 'balances' | 'stores'} show
 * @property {'before' | 'after' | null} stage before or after versions were settled; null: by time
 * @property {[number, number] | null} stores the two peers whose stores are compared
 * @property {number} column @property {number} row where a table begins that is too large to show
 * @property {{ node: number, item: number } | null} cell that is selected
 */
/**
 * The check of an algorithm, or of the cases of an assignment: its progress and its result.
 * @typedef {object} Check
 * @property {string} text the scenario that is checked
 * @property {boolean} isBusy @property {number | null} done the share of the work, if it is known
 * @property {string} message what it does now, or why it has ended early
 * @property {CheckReport | null} report
 * @property {(Grade | null)[]} grades of each case; null until it is known
 * @property {number} step of the counterexample that the reader chose last
 * @property {{ scenario: string, base: string } | null} opened the counterexample that was opened
 *   last, and the scenario that it replaced
 */

/**
 * @typedef {object} State
 * @property {Phase} phase
 * @property {Opened | null} opened
 * @property {string} scenario canonical text of what is shown, without the playhead
 * @property {Preview | null} preview the result of parsing it
 * @property {import('./family.js').Family | null} family of its algorithm
 * @property {string[]} names given names of the nodes, may be shorter than n
 * @property {number} n @property {number[]} faulty ids of the traitors
 * @property {number} t the playhead, a tick @property {number} ticks the last tick
 * @property {boolean} playing @property {number} speed
 * @property {boolean} notStarted nothing was played yet: the big Play button is shown
 * @property {Target | null} selection @property {Target | null} hover
 * @property {readonly import('./lesson-state.js').Unplaced[]} unplaced
 * @property {number | null} followedItem the item whose spread the stage shows
 * @property {Layout} layout
 * @property {number | null} why the row whose causes are shown
 * @property {ViewSettings} viewSettings
 * @property {string} view the name of the view that was chosen; a run may lack it (`activeView`)
 * @property {string[]} recentViews those that were chosen before, the latest first
 * @property {Theme} theme @property {DialogName} dialog
 * @property {Description | null} description the parameter table
 * @property {Progress | null} progress of the run that is computed
 * @property {Reply | null} answers how the selected general would vote now
 * @property {EditedProgram} program what the editor for programs holds
 * @property {ReportTree | null} reportTree what a general heard, and from whom
 * @property {Notice[]} notices
 * @property {TableSettings} table
 * @property {Check} check
 * @property {History} history what was opened or made here, step by step
 * @property {LessonState | null} lesson the one that is open
 */

/**
 * @typedef {({ type: 'open', text: string, from: Opened['from'], step?: number }
 *     & Partial<Opened>)
 *   | { type: 'parsed', preview: Preview, scenario: string, notices: Notice[],
 *       family?: State['family'] }
 *   | { type: 'running' } | { type: 'asking' } | { type: 'refused' } | { type: 'stop' }
 *   | { type: 'progress', progress: Progress }
 *   | { type: 'ready', ticks: number, n: number, faulty: number[], at: number, messages?: number }
 *   | { type: 'failed', notice: Notice }
 *   | { type: 'descriptionLoaded', description: Description }
 *   | { type: 'editProgram', change: Partial<EditedProgram> }
 *   | { type: 'detailsLoaded', change: Details }
 *   | { type: 'tick', t: number } | { type: 'seek', t: number }
 *   | { type: 'play', on: boolean } | { type: 'speed', speed: number }
 *   | { type: 'select', target: Target | null } | { type: 'hover', target: Target | null }
 *   | { type: 'followItem', item: number | null } | { type: 'layout', layout: Layout }
 *   | { type: 'unplaced', remarks: State['unplaced'] }
 *   | { type: 'why', row: number | null }
 *   | { type: 'viewSettings', change: Partial<ViewSettings> }
 *   | { type: 'view', view: string } | { type: 'theme', theme: Theme }
 *   | { type: 'dialog', dialog: DialogName }
 *   | { type: 'table', change: Partial<TableSettings> }
 *   | { type: 'check', change: Partial<Check> }
 *   | { type: 'lesson', change: Partial<LessonState> | null }
 *   | { type: 'notice', notice: Notice }
 *   | { type: 'dismiss', notice: Notice }} Action
 */

export const SPEEDS = Object.freeze([0.25, 1, 4]);

/** @type {TableSettings} */
export const DEFAULT_TABLE = Object.freeze({
  show: 'versions',
  stage: null,
  stores: null,
  column: 0,
  row: 0,
  cell: null,
});

/** @type {Check} */
export const NO_CHECK = Object.freeze({
  text: '',
  isBusy: false,
  done: null,
  report: null,
  grades: [],
  step: 0,
  opened: null,
  message: '',
});

/** @type {ViewSettings} */
const DEFAULT_VIEW_SETTINGS = Object.freeze({ folded: null });

/** What is known of a run; a new run begins with these values. */
export const NO_RUN = Object.freeze({
  t: 0,
  ticks: 0,
  n: 0,
  faulty: [],
  playing: false,
  notStarted: true,
  selection: null,
  hover: null,
  unplaced: [],
  followedItem: null,
  why: null,
  answers: null,
  reportTree: null,
  progress: null,
});

/** @type {State} */
export const INITIAL_STATE = Object.freeze({
  ...NO_RUN,
  faulty: [],
  phase: 'starting',
  opened: null,
  scenario: '',
  preview: null,
  family: null,
  names: [],
  speed: 1,
  layout: 'blocks',
  viewSettings: DEFAULT_VIEW_SETTINGS,
  view: 'inspector',
  recentViews: [],
  theme: 'auto',
  dialog: null,
  description: null,
  notices: [],
  history: NO_HISTORY,
  program: { text: '', isRestored: false, error: null, assignment: null },
  table: DEFAULT_TABLE,
  check: NO_CHECK,
  lesson: null,
});

/** @param {{ preview: Preview | null }} state
 * @returns {string} the program of the run, empty if it has none */
export const programOf = ({ preview }) =>
  preview?.valid?.has_program ? decodeValue(preview.valid.values.py ?? '') : '';

/** @param {string} code @param {string} message @returns {Action} shows a notice above the run */
export const showNotice = (code, message) => ({
  type: 'notice',
  notice: { code, key: null, message },
});

/** @param {Target | null} a @param {Target | null} b */
export function sameTarget(a, b) {
  return a === b || (a !== null && b !== null && a.kind === b.kind && a.id === b.id);
}

/**
 * @param {State} state @param {number} t
 * @returns {number} t as a tick of the run
 */
export function clampTick(state, t) {
  return Math.min(Math.max(Math.round(t), 0), state.ticks);
}
