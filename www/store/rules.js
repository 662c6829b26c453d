// The rules say what the page shows and what the user may do. Free play has constant rules, and the
// lesson player supplies others for each step (lessons/rules.js). The rest of the page reads
// `state.rules`, and never the lesson's own state.

import { splitList, parseParams } from '../scenario/text.js';

/** @import { Run } from '../trace/run.js' */
/** @import { MoveLimit } from './move-limit.js' */

/** @typedef {Shown & Allowed} Rules */

/**
 * @typedef {object} Shown
 * @property {string} view what has the place of the stage: `stage`, the name of a view, or `none`
 * @property {readonly string[]} parts the optional elements that are visible, such as the nodes' `ids`
 * @property {number | null} follow the node from whose viewpoint the run is shown; if null, the
 *   algorithm's UI chooses
 * @property {readonly World[]} worlds variants of the run that are shown side by side instead of
 *   `view`; empty for a single run
 * @property {readonly Run[]} runs the runs of `worlds`, once they are computed
 * @property {readonly Remark[]} remarks the comments on the displayed run
 * @property {boolean} isLesson true while a lesson is open. There are then no tabs, the pictures turn
 *   by themselves to what the Story is about, and the user can change a run only by moves
 * @property {boolean} [isStill] true if the run is not played, so that there is no timeline
 * @property {boolean} [hidesAnswers] true if the stage shows no messages, lies or decisions
 * @property {boolean} [hidesExpressions] true if faces must not give away how the run ends
 * @property {boolean} [hidesFailures] true if the Story shows no failure in red
 * @property {string[]} [unusedKeys] settings of which the page does not say that they change nothing
 */

/**
 * A move is a change that the user makes on the stage, such as a crash or a lie.
 * @typedef {object} Allowed
 * @property {boolean} [isFrozen] true if the user may neither move the playhead nor look into a
 *   message, and nothing tells how the run goes on
 * @property {boolean} canMove whether the user may make a move at this moment
 * @property {GestureKind[]} gestures the moves that the pointer can make
 * @property {string} [onlyAction] the only action on nodes that is offered, `crash` or `split`
 * @property {MoveLimit} [limit]
 * @property {number} [editTick] the tick at which the user changes the run, and at which the changed
 *   run opens without playing; Infinity for its end. By default, it plays from the change
 * @property {readonly (number | null)[]} [pauses] the tick at which playback waits for the user's
 *   first fault, for the second, and so on
 * @property {boolean} [pausesAtRemarks] whether playback waits while a remark is read
 */

/**
 * What a gesture changes: what a faulty node says, who is faulty and what the commander orders, the
 * moves of miners, the network and its inputs, or a vote's edges. A lesson allows only some of these.
 * With `inputs` and `faulty`, which only some lessons allow, a press on a node is a move.
 * @typedef {'lies' | 'roles' | 'winners' | 'network' | 'edges' | 'inputs' | 'faulty'} GestureKind
 */

/**
 * One of several variants of a run that a lesson step shows side by side.
 * @typedef {object} World
 * @property {string} label
 * @property {string} changes settings that replace those of the step's run, as in `faulty=0&n=4`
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

/** @type {Rules} */
export const FREE_PLAY = {
  view: 'stage',
  parts: ['ids', 'tools', 'actions'],
  follow: null,
  worlds: [],
  runs: [],
  remarks: [],
  isLesson: false,
  canMove: true,
  gestures: ['lies', 'roles', 'winners', 'network', 'edges'],
};

/**
 * Returns the tick at which playback next pauses so that the user can act.
 * @param {import('./state.js').State} state
 * @returns {number} Infinity if none lies ahead
 */
export function nextActionTick({ rules, scenario, now }) {
  const tick = rules.pauses?.[splitList(parseParams(scenario).schedule).length] ?? Infinity;
  return tick >= now ? tick : Infinity;
}
