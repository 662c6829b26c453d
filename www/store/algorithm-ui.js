// Defines the interface between the shell (the algorithm-independent part of the page) and the UI
// of an algorithm. Each folder of algorithms/ exports one `AlgorithmUi`, and so does programs/.
//
// app/algorithms.js loads the UI that a scenario needs. No other module of the shell imports an
// algorithm's UI. Views use `run.ui` without checking which algorithm is running.

/** @import { Size } from '../draw/pen.js' */
/** @import { ParsedScenario } from '../pkg/types.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Changes } from '../scenario/text.js' */
/** @import { EventWording, RunEvent } from '../ui/events.js' */
/** @import { Menu } from '../ui/fault-menus.js' */
/** @import { Picture } from '../ui/picture.js' */
/** @import { Mount } from '../ui/view.js' */
/** @import { Details } from '../views/details/parts.js' */
/** @import { Exam, Figure } from '../views/figures.js' */
/** @import { SpacetimeParts } from '../views/spacetime/scene.js' */
/** @import { ActionMenu } from '../views/stage/actions.js' */
/** @import { Entry } from '../views/story/entries.js' */
/** @import { Scene, Renderer } from '../views/stage/scene.js' */
/** @import { WorldParts } from '../views/worlds.js' */
/** @import { Commands } from './commands/index.js' */
/** @import { Control } from './controls.js' */
/** @import { State } from './state.js' */

/**
 * Everything that the page needs to present one algorithm. The first five members suffice, as
 * tests/page/algorithm-ui.test.js shows. A tick is a microsecond of simulated time.
 * @typedef {object} AlgorithmUi
 * @property {(parsed: ParsedScenario) => Control[]} controls the controls above the stage: at most
 *   seven, not counting switches and the seed
 * @property {(scene: Scene) => Renderer<any, any>} renderer draws the stage of a run
 * @property {(run: Run, followed?: number | null) => Entry[]} story the main events of a run, sorted
 *   by time. Must return the same array for the same run
 * @property {(parsed: ParsedScenario) => ManyRuns | null} manyRuns the charts of the tab "Many runs";
 *   null if chance plays no part in the scenario
 * @property {string[]} sources the papers about the algorithm
 * @property {Question[]} [questions] what the view "How it works" asks and answers
 * @property {(run: Run, tick: number) => string} [status] one sentence about the state of the run,
 *   which is shown above the stage once it has changed since the last Story entry
 * @property {(run: Run, event: RunEvent) => EventWording} [eventWording] its own words for an event
 * @property {(scene: Scene, node: number) => (string | false)[]} [describeNode] for screen readers;
 *   by default, the value that the node holds or has decided
 * @property {(run: Run) => Iterable<number>} [prepare] does the long work that the stage needs for a
 *   run, in slices, and yields the completed fraction after each
 * @property {(parsed: ParsedScenario) => ResultWithoutRun | null} [resultWithoutRun] for a scenario
 *   that has too many messages to simulate, if the core can compute its result directly
 * @property {Viewpoint} [viewpoint] lets the stage follow one node
 * @property {Clock} [clock] how its time is named and played
 * @property {VerdictNotes} [verdicts] which verdicts matter more or less than they seem to
 * @property {false | { keeps: string[], isPointless?: (parsed: ParsedScenario) => boolean }} [search]
 *   the search for a failing run starts from the user's faulty nodes and the settings in `keeps`. It
 *   is not offered where it is pointless, or if false because the algorithm can fail without faults
 * @property {Views} [views] its own parts of the page
 * @property {Details} [details] additions to the tab "Details"
 * @property {SpacetimeParts} [spacetime] additions to the space-time diagram
 * @property {(run: Run, block: number) => string} [blockName] the label of a mined block there
 * @property {(run: Run) => Record<string, Figure>} [figures] its own printable figures, by name
 * @property {Exam} [exam] which figures can be saved without answers
 * @property {Editing} [editing] what differs when the user edits one of its runs
 * @property {LessonParts} [lesson] what only lessons need
 */

/**
 * @typedef {{ id: string, file: string, change?: Record<string, string> }} Question its UI text has
 *   the key `question-<id>`, and its button opens the example scenario named `file`
 */
/** @typedef {{ text: string, picture: (size: Size) => Picture }} ResultWithoutRun */
/** @typedef {Mount<{ commands: Commands }>} View */
/**
 * @typedef {object} Viewpoint
 * @property {(state: State, run: Run) => number | null} node the node that the stage follows, unless
 *   the rules name one; null if the stage shows all nodes alike
 * @property {(parsed: ParsedScenario, node: number) => boolean} canFollow whether selecting a node
 *   makes the stage follow it. The stage option `follow` then keeps that node
 */
/**
 * @typedef {object} Clock
 * @property {(run: Run, tick: number, event?: number) => string | null} [timeText] names a moment;
 *   null for milliseconds
 * @property {SpeedAt} [speedAt] lets the uneventful parts of a run pass quickly
 * @property {(run: Run, event: number) => number | undefined} [roundOf] the round of an event, if
 *   rounds overlap in time
 * @property {boolean} [isLocal] true if each node counts rounds at its own pace. The Story then labels
 *   an event with the round that the trace records, and anything else with its time
 */
/**
 * @typedef {(run: Run, tick: number) => number | false} SpeedAt the playback speed in ticks per real
 *   millisecond; false for the run's base speed
 */
/**
 * @typedef {object} VerdictNotes
 * @property {(run: Run) => Record<string, 'main' | 'none'>} relevance by the name of the property. A
 *   summary of several violations names the `main` one first, and one with `none` has no badge
 * @property {(run: Run, tick: number, property: string) => 'unjudged' | 'unseen' | null} [caveat]
 *   why a property that holds means less than its name. `unjudged`: there is nothing to judge, so
 *   its badge is hollow. `unseen`: the node that it is about has not seen the failure, so its badge
 *   has the label `verdict-unseen.<property>`
 */
/**
 * @typedef {object} Editing
 * @property {(menu: ActionMenu, node: number) => unknown} [actions] renders additional buttons for a
 *   selected node. In a lesson, they replace the standard ones, such as "Crash"
 * @property {(menu: Menu, node: number, usual: unknown) => unknown} [roleButtons] renders the buttons
 *   that change a node's role, given the usual one that makes it faulty or honest
 * @property {(menu: Menu, node: number) => unknown} [nodeMoveButtons] renders the buttons that a
 *   running node has in place of "Time out"; false if it has none
 * @property {(parsed: ParsedScenario, count: number) => Changes}
 *   [changesWithFaulty] the settings that must follow when the user changes the number of faulty
 *   nodes on the stage
 * @property {(parsed: ParsedScenario, n: number) => Changes} [changesWithSize] the settings that
 *   must follow when a control changes the number of nodes
 * @property {(parsed: ParsedScenario) => { reason: string, label: string, changes: Changes } | null}
 *   [offer] settings that would tolerate the faulty nodes. The page offers them when the number of
 *   faulty nodes has changed
 * @property {string[]} [continuingKinds] the kinds of schedule entry with which the user builds a
 *   run move by move. At the end of a run, they continue it instead of applying from the start
 * @property {boolean} [staysAtStart] true if a run that is paused at its start stays there after an
 *   edit on the stage, so that the user can prepare it with several edits
 * @property {(run: Run, edit: import('../scenario/edit.js').FaultEdit) => number | null}
 *   [pauseAfter] the tick at which playback pauses after an edit; null to play on
 */
/**
 * @typedef {object} Views
 * @property {View} [toolbar] stands next to the legend of the stage
 * @property {(run: Run) => View | null} [diagram] for the tab "Diagram"; null if the run has none
 * @property {View} [blocks] the view "Blocks" in that tab
 * @property {(run: Run, state: State, commands: Commands) => unknown} [nextSteps] renders an
 *   element with the id `next-steps` below the Story; null while there is nothing to offer
 */

/**
 * What only lessons need.
 * @typedef {object} LessonParts
 * @property {(menu: Menu) => unknown} [winnerButtons] renders the buttons of the step's part
 *   `winners`
 * @property {(scene: Scene, node: number) => TreeExercise | string} [treeExercise] the blanks in a
 *   lieutenant's tree, or why they are not a fair question
 * @property {WorldParts} [world] how a lesson shows runs side by side
 * @property {number} [extraPlayTime] how long a lesson keeps playing after the run ends, as a
 *   fraction of the run's duration
 */
/**
 * The texts of a blank may have the markup of `coloredText`.
 * @typedef {object} Blank
 * @property {string} label its short name in the list of values
 * @property {string} question
 * @property {string} facts what the picture shows about it, for screen readers
 * @property {string} answer the `value` of the right choice
 * @property {string} reason one sentence with this run's numbers
 */
/**
 * @typedef {object} TreeExercise
 * @property {{ value: string, label: string, short: string }[]} choices the same for all blanks
 * @property {Pick<Blank, 'label' | 'answer'>[]} given values that are listed before the blanks
 * @property {Blank[]} blanks
 * @property {(scene: Scene, position: number, size: Size,
 *   query: ReturnType<Commands['createCachedQuery']>) => Picture | null} picture for the blank at
 *   `position`. After the last one, `scene.hasAnswers` is true
 */

/**
 * The opening chart of the tab "Many runs", and what an algorithm knows about other charts. Any
 * number, time or choice can be an axis, and the tab can chart how often any property holds.
 * @typedef {object} ManyRuns
 * @property {string} question the question that the opening chart answers
 * @property {string} show what the opening chart shows: one of `measures`, or `NAME=held`
 * @property {string[]} keys the one or two `axes` of the opening chart
 * @property {number} runs the number of runs for each of its points
 * @property {string[]} measures the measures that are offered first: `name` charts the
 *   mean, and `name=1` the fraction of runs in which the measurement is 1
 * @property {Record<string, Axis>} axes the settings that are offered first, by key. Joined keys, as
 *   in `m-n-t`, vary together
 * @property {Changes} [settings] changes to the scenario for all charts
 * @property {Record<string, Changes>} [settingsFor] further changes for the charts of one quantity
 * @property {Baseline[]} [baselines]
 * @property {Record<string, string>} [formulaNotes] for a quantity that has a formula, when that
 *   applies. The chart says so if some point lacks it
 */
/**
 * @typedef {object} Axis
 * @property {(number | string)[]} values the suggested values, as a scenario has them
 * @property {string} [current] the displayed scenario's value, if the setting does not give it; empty
 *   if no value of the axis has the same runs
 * @property {Changes} [changes] changes to the scenario without which the axis would have no effect
 * @property {string} [show] the quantity that suits this axis. It replaces that of the opening chart
 * @property {string} [note] what theory predicts along this axis
 */
/**
 * A reference line in the charts of the quantity `show` against the setting `key`.
 * @typedef {{ show: string, key: string, label: string, at: (amount: number) => number }} Baseline
 */

export {};
