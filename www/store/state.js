// Defines the state of the page, which is one immutable value. This file has its type, its initial
// value, the action types and some selectors. reducer.js defines what each action changes.
//
// The state holds only what a link contains and what several views read. Everything else is local
// to one view.

import { greatest } from 'd3-array';
import { NO_HISTORY, withPlayhead } from './history.js';
import { FREE_PLAY } from './rules.js';
import { decodeValue } from '../scenario/text.js';
import { clamp } from '../trace/clamp.js';

/** @import { CheckReport, InputError, Preview, Progress, Description } from '../pkg/types.js' */
/** @import { Assignment, Grade, ParsedScenario } from '../pkg/types.js' */
/** @import { FaultEdit } from '../scenario/edit.js' */
/** @import { LessonState } from './lesson-state.js' */
/** @import { Rules } from './rules.js' */
/** @import { History } from './history.js' */

/**
 * @typedef {'starting' | 'running' | 'ready' | 'asking' | 'refused' | 'stopped' | 'failed' |
 *   'invalid'} Phase the status of the current scenario. `asking`: an expensive run awaits
 *   confirmation; `refused`: the run is too large or the scenario is unusable; `invalid`: the
 *   Python program has an error
 */
/**
 * @typedef {{ kind: 'node' | 'message', id: number, block?: string, branch?: string }} Target what is
 *   selected or hovered. `block` is the name of the block through which the user points at its miner,
 *   and `branch` is the branch of a general's tree that selecting it opens
 */
/**
 * @typedef {{ now: number, entry?: number }} Stop where playback should pause: a tick, and
 *   optionally the index of a story entry at that tick
 */
/**
 * @typedef {{ text: string, failure?: string }} Headline the sentence above the stage; a failure is
 *   shown in red
 */
/** @typedef {'auto' | 'light' | 'dark'} Theme */
/**
 * @typedef {'settings' | 'help' | 'share' | 'lessons' | 'drafts' | 'glossary' | `term-${string}` |
 *   null} DialogName the open dialog. `term-<name>` is the glossary, opened at that term
 */
/**
 * How the user has chosen to look at the run. A link saves these options.
 * @typedef {object} StageOptions
 * @property {string} [layout] `nodes`, `spacetime` or `ring`, if the user has switched the stage from its
 *   default picture
 * @property {string} [follow] the id of the payment whose spread the stage shows, or of the lieutenant
 *   that it follows
 * @property {string} [around] the name of the block that is selected in the view "Blocks", or the id of
 *   the lieutenant whose messages the execution graph shows while one of them is selected
 * @property {string} [form] `arrows` or `matrix`, if the user has chosen a form of the execution graph
 * @property {string} [excerpt] set by a view that shows something other than the run, such as an edited
 *   copy. While playback is paused, the UI text with this key replaces the headline and the badges
 * @property {string} [branch] the selected branch of a general's tree, such as `0-6`
 * @property {string} [point] the index of the point that is selected in the chart of "Many runs"
 */
/**
 * An edit that the stage shows before it is made.
 * @typedef {object} EditPreview
 * @property {{ nodes: number[], value: string }} [stroke] the nodes over which the user is dragging
 *   the brush, and the initial value that they will get
 * @property {import('../draw/arrow.js').Path} [edge] the edge that the user is drawing
 * @property {number[]} [clickedEdge] the ends of the edge that the toolbar offers to remove
 */
/**
 * @typedef {{ code: string, key?: string | null, message: string, detail?: string,
 *   offerLabel?: string }} Notice `offerLabel` names the button that accepts `Editing.offer`
 */

/**
 * The scenario that was opened last. Its run may not be shown yet.
 * @typedef {object} Opened
 * @property {string} text the scenario before parsing
 * @property {import('./scenario-sources.js').SourceName} from
 * @property {number | null} at the tick at which the playhead starts; Infinity for the end, or null
 *   to use the scenario's own `at`
 * @property {boolean} play true if playback starts as soon as the run is ready
 * @property {FaultEdit | null} edit the fault edit that produced the scenario
 * @property {History} [baseHistory] see `OpenRequest`
 * @property {import('./address.js').Look} [look] see `OpenRequest`
 * @property {State['chart']} [chart] see `OpenRequest`
 * @property {string} [earlierView] the view that was open when the scenario began to open
 */
/**
 * @typedef {object} OpenRequest
 * @property {boolean} [play]
 * @property {FaultEdit | null} [edit]
 * @property {number} [step] for undo and redo, the index of the step in the undo history to go to
 * @property {History} [baseHistory] the undo history to add the scenario to, in place of the
 *   current one
 * @property {import('./address.js').Look} [look] how a link wants its run to be shown
 * @property {State['chart']} [chart] the chart to which the run belongs, and which stays as it is;
 *   null for the opening chart
 * @property {string | null} [compare] the scenario to show beside this one; null ends a comparison
 * @property {boolean} [prefersReducedMotion] true if the user has asked the operating system for
 *   less animation
 */

/**
 * An earlier run that is shown beside the run on the page.
 * @typedef {object} Comparison
 * @property {string} scenario the scenario of the earlier run
 * @property {ParsedScenario} [parsed] the earlier run's settings, once the core has parsed them
 * @property {import('../trace/run.js').Run[]} runs the earlier run and the run on the page, as far
 *   as they are computed
 */

/**
 * @typedef {object} EditedProgram
 * @property {string} text
 * @property {boolean} [isReplacement] true if the text has replaced the whole program, and has not
 *   been run since
 * @property {InputError} [error] the error that prevents the program from running
 * @property {OpenAssignment | null} assignment the most recently loaded assignment
 */
/**
 * @typedef {{ address: string, content: Assignment, isFromFile?: boolean }} OpenAssignment a loaded
 *   programming assignment, and where it came from
 */

/**
 * The check of an algorithm, or of the cases of an assignment: its progress and its result.
 * @typedef {object} Check
 * @property {string} text the scenario that is checked
 * @property {boolean} isBusy
 * @property {boolean} triesOtherFaulty true if the search has gone on to choose the faulty nodes
 *   itself, which it keeps at first (see `AlgorithmUi.searchKeeps`)
 * @property {number | null} progress the completed fraction of the work, if known
 * @property {string} message the current activity, or why the check ended early
 * @property {CheckReport | null} report
 * @property {import('../pkg/types.js').Counterexample | null} linked the steps of a counterexample
 *   that was opened from a link, and so has no report
 * @property {(Grade | null)[]} grades one for each case of an assignment; null until the case is
 *   graded
 * @property {{ scenario: string, base: string } | null} opened the scenario of the last violating
 *   run from the checker that was opened, and (`base`) the user's scenario that it replaced
 */

/**
 * @typedef {object} State
 * @property {Phase} phase
 * @property {Opened | null} opened
 * @property {boolean} isOpening true from the moment a scenario is opened until its run is ready.
 *   Meanwhile `now` may still refer to the previous run
 * @property {string} scenario the normalised text of the displayed scenario, without the playhead
 *   position (`at`)
 * @property {FaultEdit | null} edit the fault edit that produced `scenario`
 * @property {Preview | null} preview the result of parsing `scenario`
 * @property {import('./algorithm-ui.js').AlgorithmUi | null} ui the UI of the scenario's algorithm
 * @property {number} now the playhead, in ticks (microseconds of simulated time)
 * @property {number} ticks the last tick that the playhead can reach
 * @property {number | null} entry the index of the chosen story entry, which matters when several
 *   share the playhead's tick
 * @property {Headline | 'event' | null} headline replaces the headline of the playhead's tick: a headline
 *   that playback keeps until it can be read, or `event` if the user has stepped to an event
 * @property {boolean} playing
 * @property {Stop | null} stop where playing pauses, for example after Page Down
 * @property {number} speed
 * @property {Target | null} selection
 * @property {Target | null} hover
 * @property {number[] | null} picked the nodes that the user is picking for an action, such as a
 *   partition. The first is the node on which the action was started
 * @property {StageOptions} stage
 * @property {number | null} brush the code of the value that a drag paints; null if it paints nothing
 * @property {EditPreview | null} editPreview
 * @property {string} view the name of the view that is open in the side panel, such as `story`
 * @property {import('./chart.js').Chart | null} chart the user's chart in the tab "Many runs"; null
 *   for the opening chart
 * @property {Theme} theme
 * @property {DialogName} dialog
 * @property {Description | null} description the core's description of all algorithms and their
 *   settings, once loaded
 * @property {(Partial<Progress> & { prepared?: number }) | null} progress the progress of the run
 *   being computed, or the fraction of its layout that is `prepared`
 * @property {import('./commands/index.js').Programs | null} programs the services for Python
 *   programs, once they are loaded
 * @property {EditedProgram} program what the editor for programs holds
 * @property {Notice[]} notices
 * @property {Check} check
 * @property {History} history the undo history
 * @property {LessonState | null} lesson the open lesson, or null
 * @property {Rules} rules what the page shows and allows
 * @property {Comparison | null} comparison
 */

/**
 * @typedef {({ type: 'open', text: string, from: Opened['from'] } & OpenRequest)
 *   | { type: 'record', scenario: string, at: number }
 *   | { type: 'parsed', preview: Preview, scenario: string, notices: Notice[],
 *       ui?: State['ui'], comparison?: State['comparison'] }
 *   | { type: 'phase', phase: 'starting' | 'running' | 'asking' | 'refused' | 'invalid' }
 *   | { type: 'stop' }
 *   | { type: 'progress', progress: State['progress'] }
 *   | { type: 'ready', ticks: number, at: number, n: number, messages?: number,
 *       moment?: string | null, comparison?: State['comparison'], pause?: number | null }
 *   | { type: 'failed', notice: Notice }
 *   | { type: 'descriptionLoaded', description: Description }
 *   | { type: 'programsLoaded', programs: State['programs'] }
 *   | { type: 'editProgram', change: Partial<EditedProgram> }
 *   | { type: 'tick', now: number, headline?: Headline }
 *   | { type: 'seek', now: number, entry?: number, headline?: 'event' }
 *   | { type: 'play', on: boolean, stop?: Stop } | { type: 'speed', speed: number }
 *   | { type: 'select', target: Target | null, isOnStage?: boolean }
 *   | { type: 'pick', node: number | null }
 *   | { type: 'hover', target: Target | null }
 *   | { type: 'stage', options?: StageOptions } | { type: 'brush', brush: State['brush'] }
 *   | { type: 'previewEdit', editPreview: State['editPreview'] }
 *   | { type: 'view', view: string } | { type: 'theme', theme: Theme }
 *   | { type: 'chart', chart: State['chart'] }
 *   | { type: 'dialog', dialog: DialogName }
 *   | { type: 'check', change: Partial<Check> }
 *   | { type: 'lesson', lesson: LessonState, rules: Rules } | { type: 'freePlay' }
 *   | { type: 'refuseMove', problem: string }
 *   | { type: 'notice', notice: Notice }
 *   | { type: 'dismiss', notice: Notice }} Action
 */

/** The playback speeds that the user can choose, as multiples of the normal speed. */
export const SPEEDS = Object.freeze([0.25, 1, 4]);

/**
 * The state of the checker before any check.
 * @type {Check}
 */
export const NO_CHECK = Object.freeze({
  text: '',
  isBusy: false,
  triesOtherFaulty: false,
  progress: null,
  report: null,
  linked: null,
  grades: [],
  opened: null,
  message: '',
});

/** The parts of the state that are reset for each new run. */
export const RUN_STATE_DEFAULTS = Object.freeze({
  now: 0,
  ticks: 0,
  entry: null,
  playing: false,
  headline: null,
  stop: null,
  selection: null,
  hover: null,
  picked: null,
  editPreview: null,
  progress: null,
});

/** @type {State} */
export const INITIAL_STATE = Object.freeze({
  ...RUN_STATE_DEFAULTS,
  phase: 'starting',
  opened: null,
  isOpening: false,
  scenario: '',
  edit: null,
  preview: null,
  ui: null,
  speed: 1,
  stage: {},
  brush: 0,
  view: 'story',
  chart: null,
  theme: 'auto',
  dialog: null,
  description: null,
  notices: [],
  history: NO_HISTORY,
  programs: null,
  program: { text: '', assignment: null },
  check: NO_CHECK,
  lesson: null,
  rules: FREE_PLAY,
  comparison: null,
});

/**
 * Returns the runs that are shown side by side, in a lesson step or because the user compares two
 * runs. Otherwise the array is empty.
 * @param {State} state
 * @returns
 */
export const sideBySideRuns = ({ rules, comparison }) =>
  !rules.isLesson && comparison?.runs.length === 2 ? comparison.runs : rules.runs;

/**
 * The longest of the displayed runs, which determines the playback speed.
 * @param {Pick<import('./store.js').Store, 'state' | 'run'>} store
 * @returns
 */
export const longestRun = (store) =>
  greatest(
    [store.run(), ...sideBySideRuns(store.state())],
    (run) => run?.trace.header.ticks ?? 0,
  ) ?? null;

/**
 * Returns the undo history with the playhead recorded in its current step, so that Undo can return
 * to that tick.
 * @param {State} state
 */
export const historyWithPlayhead = (state) =>
  state.isOpening ? state.history : withPlayhead(state.history, state.now);

/**
 * The Python source of the current scenario; empty if it has no program.
 * @param {{ preview: Preview | null }} state
 * @returns {string}
 */
export const programSource = ({ preview }) =>
  preview?.parsed?.has_program ? decodeValue(preview.parsed.values.py ?? '') : '';

/**
 * Whether the editor's text differs from the program of the displayed run.
 * @param {State} state
 */
export const hasUnrunEdit = (state) => ![state.program.text, ''].includes(programSource(state));

/**
 * Returns the validated settings of the current scenario, for the controls and other views.
 * @param {Pick<State, 'phase' | 'preview'>} state
 * @returns null if the scenario is unusable, or if its Python program has an error (the core then
 *   reports only default settings)
 */
export const usableSettings = ({ phase, preview }) =>
  (phase !== 'invalid' && preview?.parsed) || null;

/**
 * Creates the action that shows a notice above the run.
 * @param {string} code
 * @param {string} message
 * @returns {Action}
 */
export const noticeAction = (code, message) => ({
  type: 'notice',
  notice: { code, message },
});

/**
 * Whether two selections are the same node or message, or both null.
 * @param {Target | null} a
 * @param {Target | null} b
 */
export const isSameTarget = (a, b) => a?.kind === b?.kind && a?.id === b?.id;

/**
 * Rounds a tick, and clamps it to the range of the run.
 * @param {State} state
 * @param {number} tick
 * @returns {number}
 */
export function clampTick(state, tick) {
  return clamp(Math.round(tick), 0, state.ticks);
}

/**
 * Returns true if an error means that the scenario is invalid, rather than just too large to run.
 * @param {{ code: string }} error
 */
export const isScenarioError = ({ code }) => code !== 'E_COST';

/**
 * Returns the error in a scenario's Python program, if there is one.
 * @param {State['preview']} preview
 */
export const programError = (preview) => preview?.errors.find(({ key }) => key === 'py');

/**
 * The action that selects a node or a message.
 * @param {Target['kind']} kind
 * @param {number} id
 * @returns {Action}
 */
export const selectAction = (kind, id) => ({ type: 'select', target: { kind, id } });
