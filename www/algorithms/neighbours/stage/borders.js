// The borders between the regions of a vote on a sparse graph: where the stage has no room for all
// votes, the edges between honest nodes that disagree are dark.

import { heldValueName } from '../../../views/stage/dots/nodes.js';
import { linkStyle } from '../../../views/stage/links.js';
import { isByzantine } from '../../../views/stage/scene.js';
import { isSparse } from './resting-votes.js';

/** @param {import('./renderer.js').NeighbourFrame} frame */
export const hasBorders = (frame) =>
  frame.trace.header.edges.length > 0 &&
  frame.hasAnswers &&
  isSparse(frame) &&
  !frame.layout.votes.showsAll;

/**
 * The style of an edge. Those of a highlighted or offline node keep theirs.
 * @type {typeof linkStyle}
 */
export function borderStyle(scene, ends) {
  const usual = linkStyle(scene, ends);
  if (usual === 'link-closed' || usual === 'link-related') return usual;
  const [one, other] = ends.map((id) => !isByzantine(scene, id) && heldValueName(scene, id));
  return one && other && one !== other ? 'link-border' : 'route';
}
