// The data for a picture of the stage: the run, the moment, the selection and the texts.

/** @import { Layout } from '../../draw/camp-layout.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { Index } from '../../trace/trace-index.js' */
/** @import { CausalPast } from '../../trace/causal-past.js' */
/** @import { Pick } from '../../store/state.js' */
/** @typedef {import('../../i18n/strings.js').Strings['stage']} StageWords */

/**
 * @typedef {Object} Scene
 * @property {Trace} trace
 * @property {Index} index
 * @property {number} t
 * @property {boolean} paused   whether the run is paused: then more labels are shown
 * @property {Pick | null} selection
 * @property {Pick | null} hover
 * @property {boolean} hideTraitors  neither traitors nor their lies are marked
 * @property {CausalPast | null} [past]  the causes of an event, if the reader asked for them
 * @property {string[]} names   by node, may be short
 * @property {number[][]} [lastVotes]  by general, how many votes each value had in the majority
 *   that decided, where that is not a count of messages
 * @property {boolean} [bare]   without legend and charts
 * @property {StageWords} words
 */

/** @typedef {'riders' | 'dots' | 'ribbons' | 'matrix'} Form */

/** The part of the stage that each messenger needs at scale 1, in square pixels. */
const RIDER_ROOM = 16_000;
export const DOTS_MAX = 20_000;
const RIBBON_NODES_MAX = 24;

/**
 * How messages are drawn depends on how many are in transit, and on the room for messengers.
 * @param {number} inFlight
 * @param {Layout} layout
 * @returns {Form}
 */
export function formFor(inFlight, { camps, size: { width, height }, rider }) {
  if (inFlight * RIDER_ROOM * rider * rider <= width * height) return 'riders';
  if (inFlight <= DOTS_MAX) return 'dots';
  return camps.length <= RIBBON_NODES_MAX ? 'ribbons' : 'matrix';
}

/**
 * @param {Scene} scene
 * @param {'node' | 'message'} kind
 * @param {number} id
 * @returns {'selected' | 'hovered' | null}
 */
export function attention({ selection, hover }, kind, id) {
  if (selection?.kind === kind && selection.id === id) return 'selected';
  return hover?.kind === kind && hover.id === id ? 'hovered' : null;
}

/** The opacity of everything that is not among the causes the reader asked for. */
export const ASIDE = 0.16;

/** @param {{past?: CausalPast | null}} scene @param {number} id a message @returns {number}
 * opacity */
export function litMessage({ past }, id) {
  return past && !past.messages[id] ? ASIDE : 1;
}

/** @param {{past?: CausalPast | null}} scene @param {number} id a node @returns {number} opacity */
export function litNode({ past }, id) {
  return past && !past.nodes[id] ? 0.3 : 1;
}

/**
 * @param {Scene} scene
 * @param {number} id  a message
 * @returns {boolean}
 */
export function seenLie({ index, hideTraitors }, id) {
  return !hideTraitors && index.isLie(id);
}

/**
 * @param {Scene} scene
 * @param {number} id  a message
 * @returns {number}  how far it has come, from 0 to 1
 */
export function progress({ trace: { messages }, t }, id) {
  const { departed, arrived } = messages;
  return (t - departed[id]) / Math.max(1, arrived[id] - departed[id]);
}
