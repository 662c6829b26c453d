// The interface between the shell and the UI of an algorithm. Each folder of algorithms/ exports one
// `AlgorithmUi`, and so does programs/. app/algorithms.js loads the one that a scenario needs.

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
 * @typedef {{ id: string, file: string, change?: Record<string, string> }} Question
 *   has the translation `question-<id>`, and its button opens the example in `file`
 */
/** @typedef {{ text: string, picture: (size: Size) => Picture }} ShownResult */
/** @typedef {Mount<{ commands: Commands }>} View */

/**
 * @typedef {object} AlgorithmUi
 * @property {string} name a prefix or suffix of the translation keys for lessons
 * @property {(valid: import('../pkg/types.js').Valid) => import('./controls.js').Control[]}
 *   controls above the stage: seven at most, beside switches and the seed
 * @property {(valid: import('../pkg/types.js').Valid) => ManyRuns} manyRuns
 * @property {(valid: import('../pkg/types.js').Valid) => string | false} [firstStrategy] that of the
 *   first node that the user makes faulty on the stage, if it is not the default
 * @property {boolean} [guaranteesNothing] the algorithm
 *   fails even without faults, so the page offers no search for a run that fails
 * @property {(scene: Scene) => Renderer<any>} renderer draws the stage of a run
 * @property {(scene: Scene, node: number) => (string | false)[]} describe a node on the stage, for
 *   screen readers
 * @property {(run: Run) => Entry[]} story the main events, by time; the same list for the same run
 * @property {(run: Run, tick: number) => string} [status] the state of the run in one sentence, such
 *   as how many nodes have decided. It replaces the headline once it has changed since the last entry
 * @property {(run: Run, event: number) => number | undefined} [roundOf] the round to which an event
 *   belongs, if the rounds of the run overlap
 * @property {(property: string, run: Run) => boolean} [hasBadge] false hides the badge of a
 *   property that says nothing about a run
 * @property {Details} details of a node and of a message
 * @property {(run: Run) => View | null} diagram null: the run has only space-time
 * @property {(run: Run) => Record<string, import('../views/figures.js').Figure>} [figures] its own
 *   pictures for paper, by name
 * @property {boolean} [showsOnlyResults] after the start, its stage has nothing but results of votes
 * @property {(run: Run, event: number) => string} [blockName] of the block that an event mines
 * @property {string[]} sources the papers about the algorithm
 * @property {Question[]} [questions] that “How it works” answers
 * @property {View} [toolbar] beside the legend
 * @property {(menu: import('../views/stage/actions.js').ActionMenu, node: number) => unknown}
 *   [actions] its own buttons for a selected node. In a lesson they replace the usual ones
 * @property {import('../views/spacetime/scene.js').SpacetimeParts} [spacetime] what that diagram
 *   shows beside the values
 * @property {(run: Run, event: RunEvent) => EventWords} [event] what the sentence about an event
 *   needs beside the usual
 * @property {(run: Run, state: State, commands: Commands) => unknown} [next] buttons after the Story
 * @property {(state: State) => View | null} [beside] what a lesson shows beside the stage
 * @property {(valid: import('../pkg/types.js').Valid) => ShownResult | null} [resultWithoutRun] of
 *   a scenario with too many messages, if the core knows it
 * @property {WorldParts} [world] how a lesson shows runs side by side
 * @property {number} [epilogue] a lesson plays on after the end, for this share of the run's time
 */

/**
 * What the tab Many runs offers for a scenario. Every property can be shown, too.
 * @typedef {object} ManyRuns
 * @property {string} question the algorithm's own
 * @property {ManyRunsChoice} first the chart that answers it
 * @property {{ label: string, at: (value: number) => number }} [baseline] a line in that chart
 * @property {string[]} measures `name` for its mean, `name=1` for the share of runs with this value
 * @property {Axis[]} axes
 * @property {import('../trace/scenario.js').Changes} [fixed] settings that all runs get
 * @property {number} runs of each cell
 */
/** @typedef {{ show: string, keys: string[] }} ManyRunsChoice what is shown against which axes */
/**
 * A setting that can vary.
 * @typedef {object} Axis
 * @property {string} key
 * @property {string} label
 * @property {number[]} values
 * @property {'share' | 'ms'} [unit]
 * @property {(value: number) => string} [written] a value as the scenario has it, if that is no number
 * @property {string} [note] what is known about the answer without the runs
 * @property {number} [current] the value of the run on the page, if it is not that of the key
 * @property {(value: number) => Record<string, number>} [tied] settings that vary with it. Then
 *   there is no second axis
 * @property {import('../trace/scenario.js').Changes} [needs] settings without which it has no
 *   effect
 */

export {};
