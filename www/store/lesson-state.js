// Defines the part of the state that describes the open lesson, together with its selectors. It
// also decides which actions a lesson blocks.

import { difference, union } from 'd3-array';
import { defaultNode } from '../trace/run.js';
import { splitList, parseParams, withParams } from '../trace/scenario.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Action, State } from './state.js' */

/**
 * @typedef {{ line: number, problem: string }} Problem an error in the Markdown source of a lesson
 */

/**
 * Which views and parts of the page a lesson step displays.
 * @typedef {object} Show
 * @property {string} view the name of a view, or `none` for a step without a picture. While a
 *   question is unanswered, the stage is shown instead of another view
 * @property {number | null} follow the node from whose viewpoint the step shows the run, or null
 * @property {number} phases how many of the latest phases the space-time diagram shows
 * @property {readonly string[]} parts the optional elements of the page that are visible, from
 *   `STEP_PARTS`
 * @property {readonly World[]} worlds variants of the run that are shown side by side instead of
 *   `view`; empty for a single run
 * @property {number} line the line of the directive in the lesson's source
 */
/**
 * One of several variants of a run that a lesson step shows side by side.
 * @typedef {object} World
 * @property {string} label
 * @property {string} changes settings that replace those of the step's run, as in `faulty=0&n=4`
 * @property {number} groupSize how many nodes together act as one general in the picture; normally
 *   1
 * @property {number} line
 */

/**
 * A lesson's comment on a period of the run. It is displayed as an entry of the run's story.
 * @typedef {object} Remark
 * @property {string} text
 * @property {number | null} node the node that the stage highlights while the remark is shown
 * @property {string} changes the settings, such as `faulty=0`, by which the run that this comment
 *   describes differs from the step's scenario
 * @property {number | null} from the tick from which the comment is shown; null means the end of
 *   the run
 * @property {number | null} until the tick at which the run's normal Story entries resume; null
 *   means never
 * @property {number} line
 */

/**
 * The optional elements of the page that a lesson step can show with `::show{parts="…"}`, such as
 * the nodes' ids, the program's source, or the buttons for faults.
 */
export const STEP_PARTS = [
  'ids',
  'program',
  'tools',
  'actions',
  'timeouts',
  'winners',
  'diagram',
  'chart',
  'votes',
  'summary',
];

/**
 * The entries of `STEP_PARTS` that let the user act on nodes. `actions` allows every action,
 * `timeouts` only allows firing a node's timer early, and `winners` only allows the moves of the
 * lottery, such as choosing a winner.
 */
export const NODE_ACTION_PARTS = ['actions', 'timeouts', 'winners'];

/** @type {Record<string, Rules['gestures']>} */
const GESTURES_BY_PART = { winners: ['winners'], actions: ['network', 'edges'] };

/**
 * The display options of a lesson step that specifies none. The user cannot edit the run, and the
 * program is hidden because its comments could give away the answer.
 * @type {Show}
 */
export const DEFAULT_SHOW = {
  view: 'stage',
  follow: null,
  phases: 3,
  parts: ['ids', 'tools'],
  worlds: [],
  line: 0,
};

/**
 * @typedef {object} MoveLimit
 * @property {'inputs' | 'edges' | 'faulty'} key the only setting that a move may change
 * @property {number} moves in how many places it may differ from `scenario`
 * @property {string} scenario
 */

/**
 * What a lesson's step allows on the stage. The lesson player writes this record, and the rest of the
 * page reads it instead of asking what the step's task is.
 * @typedef {object} Rules
 * @property {LessonState['phase'][]} phases in which the user may change the run
 * @property {import('../views/stage/targets.js').GestureKind[]} gestures
 * @property {string} onlyAction the only action on nodes that the step offers, `crash` or `split`;
 *   empty if it offers all
 * @property {MoveLimit | null} limit
 * @property {number | null} editTick the tick at which the user changes the run, and at which the
 *   changed run opens without playing; Infinity for its end. If null, a changed run plays from the
 *   moment of the change
 * @property {readonly (number | null)[]} pauses the tick at which playback waits for the user's first
 *   fault, for the second, and so on
 * @property {string[]} unusedKeys settings of which the page does not say that they change nothing
 * @property {boolean} isViolationWanted true if a run that solves the task shows no failure in red
 * @property {boolean} hidesMessages true if the stage shows no messages until the task is done
 * @property {boolean} isStill true if the step does not show its run, so that there is no timeline
 */

/** @type {Rules['phases']} */
export const ANSWERED_PHASES = ['checking', 'playing', 'trying', 'done'];

/**
 * Returns the rules of a lesson step, such as which gestures are allowed. They depend on which
 * elements the step shows.
 * @param {Show} show
 * @returns {Rules}
 */
export const rulesFor = ({ view, parts }) => ({
  phases: parts.some((part) => NODE_ACTION_PARTS.includes(part)) ? ANSWERED_PHASES : [],
  gestures: parts.flatMap((part) => GESTURES_BY_PART[part] ?? []),
  onlyAction: '',
  limit: null,
  editTick: parts.includes('winners') ? Infinity : null,
  pauses: [],
  unusedKeys: [],
  isViolationWanted: false,
  hidesMessages: false,
  isStill: view === 'none' || parts.includes('chart'),
});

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
 * @property {Show} show what the current step displays
 * @property {readonly Remark[]} remarks the lesson's comments that apply to the displayed run
 * @property {Rules} rules
 * @property {readonly Run[]} runs the step's side-by-side runs, once they are computed
 * @property {any} taskState what the step's task must remember. Only its kind reads or changes it
 */

/** @type {LessonState} */
const INITIAL_LESSON = Object.freeze({
  name: '',
  title: '',
  fingerprint: '',
  packed: '',
  problems: [],
  step: 0,
  seed: null,
  seeds: [],
  exercise: null,
  phase: 'asking',
  guess: null,
  answer: null,
  isRevealed: false,
  revealTicks: [],
  runSets: [],
  settings: {},
  problem: '',
  show: DEFAULT_SHOW,
  remarks: [],
  rules: rulesFor(DEFAULT_SHOW),
  runs: [],
  taskState: null,
});

/**
 * Returns true if the current lesson step shows an optional element of the page, such as the nodes'
 * ids. Outside a lesson, the defaults in `DEFAULT_SHOW` apply.
 * @param {Pick<State, 'lesson'>} state
 * @param {string} part one of `STEP_PARTS`
 */
export const stepShowsPart = ({ lesson }, part) =>
  (lesson?.show ?? DEFAULT_SHOW).parts.includes(part);

/**
 * Returns true if the current lesson step allows the user to change the run at this moment.
 * @param {Pick<State, 'lesson'>} state
 */
export const allowsMoves = ({ lesson }) => lesson?.rules.phases.includes(lesson.phase) ?? false;

/**
 * Returns true if the user has not yet answered or solved the current step of a lesson.
 * @param {Pick<State, 'lesson'>} state
 */
export const isTaskOpen = ({ lesson }) =>
  lesson?.phase === 'playing' ? !lesson.answer : (lesson?.phase ?? 'done') !== 'done';

/**
 * Returns the items of the list that a puzzle's moves change. The edges 1-0 and 0-1 are the same.
 * @param {string} scenario
 * @param {MoveLimit['key']} key
 */
const movableItems = (scenario, key) =>
  splitList(parseParams(scenario)[key]).map((item) => item.split('-').sort().join('-'));

/**
 * Returns how many moves the user has left in a puzzle, or a negative number if `scenario` needs
 * too many. Each difference from the puzzle's original scenario counts as one move, so reverting a
 * change gives the move back.
 * @param {MoveLimit} limit
 * @param {string} scenario
 */
export function movesLeft({ key, moves, scenario: original }, scenario) {
  const [before, after] = [original, scenario].map((text) => movableItems(text, key));
  if (key === 'inputs') return moves - after.filter((value, node) => value !== before[node]).length;
  return moves - difference(before, after).size - difference(after, before).size;
}

/**
 * Undoes the user's previous move in a puzzle that allows only one, so that a second guess replaces
 * the first. If the puzzle allows several moves, `edited` is returned unchanged, because the user
 * must choose which move to undo.
 * @param {MoveLimit} limit
 * @param {string} current the scenario before the new move
 * @param {string} edited the scenario after it
 */
export function withoutReplacedMove({ key, moves, scenario }, current, edited) {
  if (moves !== 1) return edited;
  const [original, before, after] = [scenario, current, edited].map((text) =>
    movableItems(text, key),
  );
  const added = difference(after, before);
  const removed = difference(before, after);
  const items =
    key === 'inputs'
      ? after.map((value, node) => (value === before[node] ? original[node] : value))
      : [...difference(union(original, added), removed)];
  // Without the key `edges`, the run would get the default graph.
  return items.length > 0 ? withParams(edited, { [key]: items }) : edited;
}

/**
 * Returns the tick of the next action in the step's solution. Playback pauses there so that the
 * user can act.
 * @param {State} state
 * @returns {number} Infinity if none lies ahead
 */
export function nextActionTick({ lesson, scenario, now }) {
  if (!lesson || lesson.answer === 'yes') return Infinity;
  const tick = lesson.rules.pauses[splitList(parseParams(scenario).schedule).length] ?? Infinity;
  return tick >= now ? tick : Infinity;
}

/**
 * Whether playback has paused for the user to act.
 * @param {State} state
 */
export const isWaiting = (state) => state.phase === 'ready' && nextActionTick(state) === state.now;

/**
 * Returns the length of a new run's timeline and the initial position of the playhead. In a lesson
 * step with a single run, the timeline is extended by the algorithm's `extraPlayTime`. If such a
 * step opens at the last decision, the playhead is put at the end of the extra time, where the
 * outcome is visible.
 * @param {State} state
 * @param {Extract<Action, { type: 'ready' }>} ready
 */
export function initialTimeline({ lesson, ui }, { ticks, at, moment }) {
  const extra = lesson?.show.worlds.length === 0 && ui?.lesson?.extraPlayTime;
  const end = extra ? Math.round(ticks * (1 + extra)) : ticks;
  return { ticks: end, now: extra && moment === 'last-decision' ? end : Math.min(at, end) };
}

/**
 * Returns the node that the lesson's latest `::remark` is about, or null. The remarks are read from
 * the lesson itself, because the Story omits them while a question is open and after the user has
 * acted.
 * @param {State} state
 * @returns {number | null}
 */
export const remarkedNode = ({ lesson, now, ticks }) =>
  lesson?.remarks.findLast(({ node, from }) => node !== null && (from ?? ticks) <= now)?.node ??
  null;

/**
 * Returns the node whose viewpoint the stage shows, or null. Normally the algorithm's UI chooses
 * this node. If a lesson step names one instead, the user can switch to another by selecting it,
 * except while a question is open. In such a step, faulty nodes cannot be followed.
 * @param {State} state
 * @param {Run} run
 * @returns {number | null}
 */
export function followedNode(state, run) {
  const { lesson, selection } = state;
  const stepNode = lesson?.show.follow ?? null;
  if (stepNode === null) return run.ui.followedNode?.(state, run) ?? null;
  const isChosen = selection?.kind === 'node' && lesson?.phase !== 'asking';
  return defaultNode(run, isChosen ? [selection.id, stepNode] : [stepNode]);
}

/**
 * Records the followed node in the stage's options, so that the stage keeps following it when the
 * selection or the run changes.
 * @param {State} state
 * @param {Run} run
 * @returns {State['stage']}
 */
export function withFollowedNode(state, run) {
  const node = run.ui.followedNode?.(state, run) ?? null;
  return node === null ? state.stage : { ...state.stage, follow: String(node) };
}

/** Up to this number of nodes, all messages are shown even when a lesson follows one node. */
const UNFILTERED_NODES_MAX = 4;

/**
 * Returns true if the stage shows only the messages to one node. That is the case when a lesson
 * shows that node's viewpoint and the run has more than `UNFILTERED_NODES_MAX` nodes.
 * @param {{ followedNode: number | null, trace: Run['trace'] }} scene
 */
export const showsOnlyFollowedNode = ({ followedNode: node, trace }) =>
  node !== null && trace.header.n > UNFILTERED_NODES_MAX;

/**
 * Applies a change to the lesson state.
 * @param {LessonState | null} lesson null if the lesson is being opened
 * @param {Partial<LessonState>} change
 * @returns {LessonState}
 */
export const withLessonChange = (lesson, change) => ({ ...INITIAL_LESSON, ...lesson, ...change });

/** The actions that could reveal the answer to a lesson's question. */
const REVEALING_ACTIONS = ['play', 'seek', 'tick'];

/**
 * Whether the open lesson forbids an action. The "All settings" dialog is blocked throughout a
 * lesson. Playing, seeking and selecting a message are blocked until the user has answered the
 * question.
 * @param {Pick<State, 'lesson'>} state
 * @param {Action} action
 * @returns {boolean}
 */
export function isBlockedByLesson({ lesson }, action) {
  if (!lesson) return false;
  if (action.type === 'dialog') return action.dialog === 'settings';
  const selectsMessage = action.type === 'select' && action.target?.kind === 'message';
  return lesson.phase === 'asking' && (selectsMessage || REVEALING_ACTIONS.includes(action.type));
}
