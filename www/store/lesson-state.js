// The state of the open lesson, and what it does not allow.

import { listenerOf } from '../trace/run.js';
import { listOf, paramsOf } from '../trace/scenario.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Action, State } from './state.js' */

/** @typedef {{ line: number, problem: string }} Problem what is wrong in a line of a lesson */

/**
 * What a step shows of its run.
 * @typedef {object} Show
 * @property {string} view the name of a view; the stage shows a question until it is answered
 * @property {number | null} follow the node whose messages are shown
 * @property {number} phases how many of the latest ones the diagram of space and time shows
 * @property {readonly string[]} parts those of `STEP_PARTS` that are not hidden
 * @property {readonly World[]} worlds runs side by side, in place of the view
 * @property {number} line where the lesson says so
 */
/**
 * @typedef {object} World
 * @property {string} label
 * @property {string} changes settings that replace those of the step's run, as in `faulty=0&n=4`
 * @property {number} groupSize so many nodes are drawn as one group
 * @property {number} line
 */

/**
 * What a step says about its run at some moments. It is an entry of the run's story.
 * @typedef {object} Remark
 * @property {string} text
 * @property {number | null} node which the stage marks meanwhile
 * @property {string} changes settings in which its run differs from the step's run, as in a `World`
 * @property {number | null} from the tick from which it is shown; null: the end of the run
 * @property {number | null} until the tick from which the run's own story goes on
 * @property {number} line
 */

/** What a step hides unless it asks for it. */
export const STEP_PARTS = ['ids', 'program', 'tools', 'actions', 'timeouts', 'diagram'];

/**
 * A step that does not say what it shows. Its run cannot be changed, and its program is hidden,
 * because a comment may answer the question.
 * @type {Show}
 */
export const SHOW_ALL = {
  view: 'stage',
  follow: null,
  phases: 3,
  parts: ['ids', 'tools'],
  worlds: [],
  line: 0,
};

/**
 * @typedef {object} LessonState
 * @property {string} name of its file, or the id of a text that is not one of the page's lessons
 * @property {string} packed such a text, compressed for the address; empty for the page's lessons
 * @property {readonly Problem[]} problems what is wrong with the text; then there are no steps
 * @property {number} step the current one, from 0
 * @property {'asking' | 'checking' | 'playing' | 'trying' | 'done'} phase asking: a question or a
 *   trial waits for the first choice; checking: the core finds out whether new settings reach the
 *   goal; playing: the run shows the answer, or how the goal is reached; trying: the goal is not
 *   reached yet; done: also where there is nothing to do
 * @property {string | null} guess
 * @property {string | null} answer the core's
 * @property {readonly import('../pkg/types.js').RunSet[]} runSets behind it, if it is about many
 * @property {Record<string, string>} settings that were changed to reach the goal
 * @property {string} problem why the core has no answer
 * @property {Show} show of the current step
 * @property {readonly Remark[]} remarks those of the step that belong to the opened run
 * @property {readonly (number | null)[]} solutionTicks of the entries in the schedule of its solution
 * @property {readonly Run[]} runs one for each of its worlds, once they are computed
 * @property {readonly Attempt[]} attempts the choices that the reader has tried, the newest last
 */

/** @typedef {{ value: string, fails: boolean[] }} Attempt `fails` is by world */

/** @type {LessonState} */
const OPENING = Object.freeze({
  name: '',
  packed: '',
  problems: [],
  step: 0,
  phase: 'asking',
  guess: null,
  answer: null,
  runSets: [],
  settings: {},
  problem: '',
  show: SHOW_ALL,
  remarks: [],
  solutionTicks: [],
  runs: [],
  attempts: [],
});

/**
 * @param {Pick<State, 'lesson'>} state
 * @param {string} part one of `STEP_PARTS`
 */
export const stepShows = ({ lesson }, part) => (lesson?.show ?? SHOW_ALL).parts.includes(part);

/** With these parts, the reader acts at the nodes: in any way, or only at their timers. */
export const ACTING_PARTS = ['actions', 'timeouts'];

/**
 * Whether a step lets the reader act at the nodes now. A question must be answered first.
 * @param {Pick<State, 'lesson'>} state
 */
export const invitesActions = ({ lesson }) =>
  lesson?.phase !== 'asking' && ACTING_PARTS.some((part) => stepShows({ lesson }, part));

/**
 * The tick at which the run waits for the reader: that of the next action in the step's solution.
 * @param {State} state
 * @returns {number} Infinity if none lies ahead
 */
export function nextActionTick({ lesson, scenario, now }) {
  if (!lesson || lesson.answer === 'yes' || !invitesActions({ lesson })) return Infinity;
  const tick = lesson.solutionTicks[listOf(paramsOf(scenario).schedule).length] ?? Infinity;
  return tick >= now ? tick : Infinity;
}

/**
 * The node that the remarks of a step have named last. It does not depend on the story, which has
 * no remarks while a question is open, or after an action.
 * @param {State} state
 * @returns {number | null}
 */
export const subjectNode = ({ lesson, now, ticks }) =>
  lesson?.remarks.findLast(({ node, from }) => node !== null && (from ?? ticks) <= now)?.node ??
  null;

/**
 * The node that a step follows: the selected one, or else the one that it names. It is never
 * faulty.
 * @param {Partial<Pick<State, 'lesson' | 'selection'>>} state
 * @param {Pick<Run, 'trace' | 'index'>} run
 * @returns {number | null}
 */
export function followedNode({ lesson, selection }, run) {
  const named = lesson?.show.follow ?? null;
  if (named === null) return null;
  return listenerOf(run, selection?.kind === 'node' ? [selection.id, named] : [named]);
}

/** Among so few nodes, the messages of all are shown even if one node is followed. */
const FEW_NODES = 4;

/**
 * Whether only the messages to the followed node are shown.
 * @param {{ followedNode: number | null, trace: Run['trace'] }} scene
 */
export const isFiltered = ({ followedNode: node, trace }) =>
  node !== null && trace.header.n > FEW_NODES;

/**
 * @param {LessonState | null} lesson null if it opens now
 * @param {Partial<LessonState>} change
 * @returns {LessonState}
 */
export const changedLesson = (lesson, change) => ({ ...OPENING, ...lesson, ...change });

/** Actions that show more of a run than its start. */
const REVEALING = ['play', 'seek', 'tick', 'select'];

/**
 * A lesson has no settings. Nor does it show the answer before the reader has given
 * one.
 * @param {Pick<State, 'lesson'>} state
 * @param {Action} action
 * @returns {boolean}
 */
export function isBlockedByLesson({ lesson }, action) {
  if (!lesson) return false;
  if (action.type === 'dialog') return action.dialog === 'settings';
  return lesson.phase === 'asking' && REVEALING.includes(action.type);
}
