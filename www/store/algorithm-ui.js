// The interface between the shell (the algorithm-independent part of the page) and the UI of an
// algorithm. Each folder of algorithms/ exports one `AlgorithmUi`, and so does programs/.
//
// app/algorithms.js loads the UI that a scenario needs, and is the only module of the shell that
// imports one. Views call it through `run.ui` without checking which algorithm it belongs to.

/** @import { Size } from '../draw/pen.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { EventWords, RunEvent } from '../ui/events.js' */
/** @import { Picture } from '../ui/picture.js' */
/** @import { Mount } from '../ui/view.js' */
/** @import { Details } from '../views/details/parts.js' */
/** @import { Entry } from '../views/story/entries.js' */
/** @import { Scene, Renderer } from '../views/stage/scene.js' */
/** @import { WorldParts } from '../views/worlds.js' */
/** @import { Commands } from './commands/index.js' */
/** @import { State } from './state.js' */

/**
 * @typedef {{ id: string, file: string, change?: Record<string, string> }} Question a question in
 *   the tab “How it works”. Its text has the translation key `question-<id>`, and its button opens
 *   the example in `file`
 */
/** @typedef {{ text: string, picture: (size: Size) => Picture }} ShownResult */
/** @typedef {Mount<{ commands: Commands }>} View */

/**
 * Everything that the page needs to present one algorithm. `valid` is the validated scenario from
 * the core, and a tick is a microsecond of simulated time.
 * @typedef {object} AlgorithmUi
 * @property {string} name a prefix or suffix of the translation keys for lessons
 * @property {(valid: import('../pkg/types.js').Valid) => import('./controls.js').Control[]}
 *   controls the controls above the stage: at most seven, not counting switches and the seed
 * @property {(valid: import('../pkg/types.js').Valid) => ManyRuns} manyRuns
 * @property {(valid: import('../pkg/types.js').Valid) => string | false} [firstStrategy] the
 *   strategy to set when the user makes the first node faulty on the stage, if it differs from the
 *   default
 * @property {boolean} [guaranteesNothing] true if the algorithm can fail even without faults, so
 *   the page offers no search for a failing run
 * @property {(scene: Scene) => Renderer<any>} renderer draws the stage of a run
 * @property {(scene: Scene, node: number) => (string | false)[]} describe describes a node on the
 *   stage for screen readers
 * @property {(run: Run) => Entry[]} story the main events of a run, sorted by time. Must return the
 *   same array for the same run
 * @property {(run: Run, tick: number) => string} [status] summarizes the state of the run in one
 *   sentence, such as how many nodes have decided. The headline shows it once the state has changed
 *   since the last story entry
 * @property {(run: Run, event: number) => number | undefined} [roundOf] the round to which an event
 *   belongs, if the rounds of the run overlap
 * @property {(property: string, run: Run) => boolean} [hasBadge] false hides the badge of a
 *   property that says nothing about a run
 * @property {Details} details the content of the tab Details for a node and for a message
 * @property {(run: Run) => View | null} diagram the algorithm's own diagram; null if the run has
 *   only the space-time diagram
 * @property {(run: Run) => Record<string, import('../views/figures.js').Figure>} [figures]
 *   additional printable figures, by name
 * @property {boolean} [showsOnlyResults] true if, after the start, the stage shows only the results
 *   of votes
 * @property {(run: Run, event: number) => string} [blockName] the name of the block that an event
 *   mines
 * @property {string[]} sources the papers about the algorithm
 * @property {Question[]} [questions] that “How it works” answers
 * @property {View} [toolbar] a view that is shown next to the legend of the stage
 * @property {(menu: import('../views/stage/actions.js').ActionMenu, node: number) => unknown}
 *   [actions] additional buttons for a selected node. In a lesson they replace the standard buttons
 * @property {import('../views/spacetime/scene.js').SpacetimeParts} [spacetime] additions to the
 *   space-time diagram
 * @property {(run: Run, event: RunEvent) => EventWords} [event] algorithm-specific wording for the
 *   description of an event
 * @property {(run: Run, state: State, commands: Commands) => unknown} [next] buttons at the end of
 *   the tab Story
 * @property {(state: State) => View | null} [beside] what a lesson shows beside the stage
 * @property {(valid: import('../pkg/types.js').Valid) => ShownResult | null} [resultWithoutRun] the
 *   result of a scenario that has too many messages to simulate, if the core can compute it
 *   directly
 * @property {WorldParts} [world] how a lesson shows runs side by side
 * @property {number} [epilogue] how long a lesson keeps playing after the run ends, as a fraction
 *   of the run's duration
 */

/**
 * Configures the tab Many runs for a scenario. Besides `measures`, the tab can chart any property.
 * @typedef {object} ManyRuns
 * @property {string} question the question that the initial chart answers
 * @property {ManyRunsChoice} first the initial chart
 * @property {{ label: string, at: (value: number) => number }} [baseline] a reference line in the
 *   initial chart
 * @property {string[]} measures `name` for its mean, `name=1` for the share of runs with this value
 * @property {Axis[]} axes
 * @property {import('../trace/scenario.js').Changes} [fixed] settings that all runs get
 * @property {number} runs the number of runs for each data point
 */
/**
 * @typedef {{ show: string, keys: string[] }} ManyRunsChoice a chart of Many runs: the measure or
 *   property to show, and the settings on its axes
 */
/**
 * A setting that the tab Many runs can vary along an axis of its chart.
 * @typedef {object} Axis
 * @property {string} key
 * @property {string} label
 * @property {number[]} values
 * @property {'share' | 'ms'} [unit]
 * @property {(value: number) => string} [written] converts a value to the scenario's syntax, if
 *   that is not a plain number
 * @property {string} [note] what is known about the result without running anything
 * @property {number} [current] the value for the displayed run, if it cannot be read from the
 *   setting `key`
 * @property {(value: number) => Record<string, number>} [tied] other settings that vary together
 *   with this one. An axis with tied settings cannot be combined with a second axis
 * @property {import('../trace/scenario.js').Changes} [needs] settings without which this axis has
 *   no effect
 */

export {};
