// Defines the data that the space-time diagram draws, and the interface through which an
// algorithm's UI extends the diagram.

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
 * @property {number | null} [storyNode] the node that the current story entry is about
 * @property {Set<number>} [counterexampleMessages] the ids of the messages that the steps of the
 *   checker's counterexample mention; they are highlighted
 * @property {Emphasis} [emphasis]
 * @property {boolean} [isOnStage] true if the diagram replaces the nodes on the stage. It then
 *   draws nothing after the current tick, and leaves the legend to the stage
 */
/**
 * In a lesson, the diagram emphasizes the arrows of one node, and shows only its final vote counts.
 * @typedef {{ node: number | null }} Emphasis
 */
/**
 * What to show on a node's lifeline at one tick: a vote count and captions. Each `value` selects
 * the colour; `u` is neutral.
 * @typedef {object} Note
 * @property {number} tick
 * @property {{ name?: string, total?: number, text: string, value: string, isReached: boolean } | null} tally
 * @property {{ text: string, value: string }[]} captions
 */
/**
 * What an algorithm's UI supplies to the space-time diagram about its messages and nodes.
 * @typedef {object} SpacetimeParts
 * @property {(trace: Trace, id: number) => { value: string | null, hue: string,
 *   epoch: number | null }} messageOf
 * @property {(run: Run, node: number, from: number, until: number) => Note[]} notesOf the vote
 *   counts and captions to draw on a node's lifeline between two ticks, sorted by time
 * @property {(run: Run, id: number, tick: number) => string | null} keyLabel a special label for a
 *   message that carries a proof or arrives too late
 * @property {(run: Run, tick: number, node: number) => boolean} isLeader
 * @property {(run: Run) => SpacetimeFormat} formatOf
 */
/**
 * Which kinds of state the nodes of a run have, and so what the diagram can show.
 * @typedef {object} SpacetimeFormat
 * @property {boolean} hasTallies
 * @property {boolean} holdsValues whether nodes hold a value before they decide
 * @property {number | null} quorum
 * @property {string} [epochName] such as `term`
 */

/**
 * The `SpacetimeFormat` of a run, with a default for algorithms that supply none.
 * @param {Run} run
 * @returns {SpacetimeFormat}
 */
export const spacetimeFormat = (run) =>
  run.ui.spacetime?.formatOf(run) ?? {
    hasTallies: false,
    holdsValues: true,
    quorum: null,
  };

/**
 * Lists the nodes or messages that are selected or under the pointer. The diagram highlights them.
 * @param {SpacetimeScene} scene
 * @param {Target['kind']} kind
 * @returns {number[]} their ids
 */
export const focusedIds = ({ selection, hover }, kind) =>
  [selection, hover].flatMap((target) => (target?.kind === kind ? target.id : []));

/**
 * Returns the last tick that the diagram draws. This is the end of the visible window, except that
 * on the stage nothing after the playhead is drawn.
 * @param {SpacetimeScene} scene
 * @param {{ until: number }} layout
 * @returns {number}
 */
export const lastDrawnTick = ({ isOnStage, now }, { until }) =>
  isOnStage ? Math.min(now, until) : until;
