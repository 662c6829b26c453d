// What the space-time diagram draws, and what a family may add to it.

/** @import { Target } from '../../store/state.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Index } from '../../trace/trace-index.js' */

/**
 * @typedef {object} SpacetimeScene
 * @property {Run} run
 * @property {Trace} trace
 * @property {Index} index
 * @property {number} now
 * @property {Target | null} selection
 * @property {Target | null} hover
 * @property {boolean} hasAnswers false in a figure for an exam
 * @property {number | null} [remarked] the node that the story is about now
 * @property {Set<number>} [told] the messages in the sentences of a counterexample
 * @property {import('./excerpt.js').Excerpt} [excerpt] only this part is drawn
 * @property {boolean} [isOnStage] the stage draws only the past, and has its own legend
 */
/**
 * What has changed in a node at one tick. A `value` gives the colour; `u` is none.
 * @typedef {object} Note
 * @property {number} tick
 * @property {{ name?: string, total?: number, text: string, value: string, isReached: boolean } | null} tally
 * @property {{ text: string, value: string }[]} captions
 */
/**
 * What a family knows about its messages and nodes beyond their values.
 * @typedef {object} SpacetimeParts
 * @property {(trace: Trace, id: number) => { value: string | null, hue: string,
 *   epoch: number | null }} messageOf
 * @property {(run: Run, node: number, from: number, until: number) => Note[]} notesOf by time
 * @property {(run: Run, id: number, tick: number) => string | null} keyLabel of a message that
 *   carries a proof, or that has come too late
 * @property {(run: Run, tick: number, node: number) => boolean} isLeader
 * @property {(run: Run) => SpacetimeFormat} formatOf
 */
/**
 * What the nodes of a run have.
 * @typedef {object} SpacetimeFormat
 * @property {boolean} hasTallies
 * @property {boolean} holdsValues they hold a value before they decide one
 * @property {number | null} quorum
 * @property {string} [epochName] such as `term`
 */

/**
 * @param {Run} run
 * @returns {SpacetimeFormat}
 */
export const formatOf = (run) =>
  run.ui.spacetime?.formatOf(run) ?? {
    hasTallies: false,
    holdsValues: true,
    quorum: null,
  };

/**
 * @param {SpacetimeScene} scene
 * @param {Target['kind']} kind
 * @returns {number[]} the nodes or messages that are selected or under the pointer
 */
export const focused = ({ selection, hover }, kind) =>
  [selection, hover].flatMap((target) => (target?.kind === kind ? target.id : []));

/**
 * @param {SpacetimeScene} scene
 * @param {{ until: number }} layout
 * @returns {number} the last tick that is drawn
 */
export const lastDrawn = ({ isOnStage, now }, { until }) =>
  isOnStage ? Math.min(now, until) : until;
