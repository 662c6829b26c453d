// The regions of a vote on a sparse graph: honest neighbours that agree stand on a common patch, and
// the edges between those that disagree are dark.

import { group } from 'd3-array';
import { addPath } from '../../../draw/arrow.js';
import { t } from '../../../i18n/index.js';
import { heldValueName } from '../../../views/stage/dots/nodes.js';
import { legendEntry, lineSymbol } from '../../../views/stage/legend.js';
import { linkPath, linkStyle } from '../../../views/stage/links.js';
import { partitionGroups } from '../../../views/stage/partition.js';
import { isByzantine } from '../../../views/stage/scene.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { DotFrame } from '../../../views/stage/dots/layout.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/** With more neighbours than this on average, the patches would cover each other. */
const MEAN_DEGREE_MAX = 5;
/** The width of a patch along an edge, and how much further it reaches at a node, in node radii. */
const PATCH = { width: 1.5, bulge: 0.55 };

/**
 * Whether regions are drawn. The groups of a partition have tints of their own.
 * @param {Scene} scene
 */
function hasRegions(scene) {
  const { algorithm, edges, n } = scene.trace.header;
  const isSparse = edges.length > 0 && 2 * edges.length <= MEAN_DEGREE_MAX * n;
  return (
    algorithm === 'neighbours' && isSparse && scene.hasAnswers && partitionGroups(scene).length < 2
  );
}

/**
 * The value of a node that is honest and up; otherwise null.
 * @type {(scene: Scene, id: number) => string | null}
 */
const honestValue = (scene, id) =>
  isByzantine(scene, id) || scene.index.faults.isOffline(scene.now, id)
    ? null
    : heldValueName(scene, id);

/**
 * Draws the patches. All of one value are one stroke, so that their tint is even.
 * @param {Pen} pen
 * @param {DotFrame} frame
 */
export function drawPatches(pen, frame) {
  if (!hasRegions(frame)) return;
  const { layout, trace, index, now } = frame;
  const { nodes, r } = layout;
  const values = nodes.map((_, id) => honestValue(frame, id));
  const agreeing = trace.header.edges.filter(
    ([one, other]) =>
      values[one] && values[one] === values[other] && !index.faults.isCut(now, one, other),
  );
  for (const [value, edges] of group(agreeing, ([one]) => values[one])) {
    for (const id of new Set(edges.flat())) pen.ellipse(nodes[id].x, nodes[id].y, PATCH.bulge * r);
    for (const ends of edges) addPath(pen, linkPath(layout, ends));
    pen.paint(`patch.${value}`, { width: PATCH.width * r });
  }
}

/**
 * The function that gives the style of each edge. Those of a highlighted or offline node keep theirs.
 * @param {Scene} scene
 * @returns {(scene: Scene, ends: [number, number]) => string}
 */
export function edgeStyles(scene) {
  if (!hasRegions(scene)) return linkStyle;
  return (_, ends) => {
    const usual = linkStyle(scene, ends);
    if (usual === 'link-closed' || usual === 'link-related') return usual;
    const [one, other] = ends.map((id) => honestValue(scene, id));
    if (one === null || other === null) return 'route';
    return one === other ? `link-inside.${one}` : 'link-border';
  };
}

/** @param {Scene} scene */
export const regionEntries = (scene) =>
  hasRegions(scene)
    ? [
        legendEntry(t('neighbours-edge.inside'), lineSymbol('patch.u', 5)),
        legendEntry(t('neighbours-edge.border'), lineSymbol('link-border', 9)),
      ]
    : [];
