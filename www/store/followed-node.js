// Selects the node from whose viewpoint the stage shows a run.

import { defaultNode } from '../trace/run.js';

/** @import { Run } from '../trace/run.js' */
/** @import { State } from './state.js' */

/**
 * Returns the node whose viewpoint the stage shows, or null. Normally the algorithm's UI chooses
 * this node. If the rules name one instead, the user can switch to another by selecting it, except
 * while the run is frozen. In that case, faulty nodes cannot be followed.
 * @param {State} state
 * @param {Run} run
 * @returns {number | null}
 */
export function followedNode(state, run) {
  const { rules, selection } = state;
  if (rules.follow === null) return run.ui.viewpoint?.node(state, run) ?? null;
  const isChosen = selection?.kind === 'node' && !rules.isFrozen;
  return defaultNode(run, isChosen ? [selection.id, rules.follow] : [rules.follow]);
}

/**
 * Records the followed node in the stage's options, so that the stage keeps following it when the
 * selection or the run changes.
 * @param {State} state
 * @param {Run} run
 * @returns {State['stage']}
 */
export function withFollowedNode(state, run) {
  const node = run.ui.viewpoint?.node(state, run) ?? null;
  return node === null ? state.stage : { ...state.stage, follow: String(node) };
}

/** Up to this number of nodes, all messages are shown even when one node is followed. */
const UNFILTERED_NODES_MAX = 4;

/**
 * Returns true if the stage shows only the messages to one node. That is the case when it
 * shows that node's viewpoint and the run has more than `UNFILTERED_NODES_MAX` nodes.
 * @param {{ followedNode: number | null, trace: Run['trace'] }} scene
 */
export const showsOnlyFollowedNode = ({ followedNode: node, trace }) =>
  node !== null && trace.header.n > UNFILTERED_NODES_MAX;
