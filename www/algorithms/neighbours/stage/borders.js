// Highlights the borders between regions with different values on a sparse graph. When there is no
// room to show all votes, the edges between honest nodes that disagree are darkened instead.

import { heldValueName } from '../../../views/stage/dots/nodes.js';
import { linkStyle } from '../../../views/stage/links.js';
import { isByzantine } from '../../../views/stage/scene.js';
import { isSparse } from './resting-votes.js';

/** @param {import('./layout.js').NeighbourFrame} frame */
export const hasBorders = (frame) =>
  frame.trace.header.edges.length > 0 &&
  frame.hasAnswers &&
  isSparse(frame) &&
  !frame.layout.votes.showsAll;

/**
 * Returns the style of an edge, which is dark if it joins honest nodes that disagree. The edges of
 * a highlighted or offline node keep their usual style.
 * @type {typeof linkStyle}
 */
export function borderStyle(scene, ends) {
  const usual = linkStyle(scene, ends);
  if (usual === 'link-closed' || usual === 'link-related') return usual;
  const [one, other] = ends.map((id) => !isByzantine(scene, id) && heldValueName(scene, id));
  return one && other && one !== other ? 'link-border' : 'route';
}
