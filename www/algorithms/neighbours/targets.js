// Defines the click and drag targets in a vote among neighbours. In a large vote, which is drawn as
// one square per node, dragging paints initial values. In a small network, dragging adds or removes
// an edge. Clicking the selected node changes its initial value, and clicking an edge offers to
// remove it.

import { distanceToSegment, distanceToPath } from '../../draw/arrow.js';
import { distanceBetween, ORIGIN } from '../../draw/points.js';
import { boxAround } from '../../draw/text-layout.js';
import { t } from '../../i18n/index.js';
import { setInputs } from '../../scenario/inputs.js';
import { valueNames } from '../../trace/votes.js';
import { linkPaths } from '../../views/stage/links.js';
import { nearestInRange, TARGET_SIZE_MIN } from '../../views/stage/targets.js';
import { NODE_MOVES, nextInput, toggleEdges } from './actions.js';

/** @import { Point } from '../../draw/pen.js' */
/** @import { NodeFrame } from '../../views/stage/scene.js' */
/** @import { Drag, StageTarget } from '../../views/stage/targets.js' */
/** @import { FieldFrame } from './field/renderer.js' */

/**
 * The radius of the brush that paints values onto nodes, as a fraction of the width of the square
 * area in which the nodes are drawn.
 */
const BRUSH_RADIUS = 0.04;
/** How close to a node a dragged edge must start or end, or to an edge a click must be, in px. */
const HIT_DISTANCE = 10;

/**
 * The nodes under a brush that moves in a straight line.
 * @param {FieldFrame['layout']} layout
 * @param {Point} from
 * @param {Point} to
 */
export function nodesUnder({ nodes, r, square }, from, to) {
  const radius = Math.max(r, BRUSH_RADIUS * square.width);
  return [...nodes.keys()].filter((id) => distanceToSegment({ from, to }, nodes[id]) <= radius);
}

/**
 * Starts a drag that paints over the displayed values. The result becomes the initial state of a
 * new run.
 * @param {FieldFrame['layout']} layout
 * @param {string} value
 * @param {Point} start
 * @returns {Drag}
 */
function startPainting(layout, value, start) {
  const painted = new Set(/** @type {number[]} */ ([]));
  let last = start;
  return (to) => {
    for (const node of nodesUnder(layout, last, to)) painted.add(node);
    last = to;
    const nodes = [...painted];
    return {
      preview: { stroke: { nodes, value } },
      edit:
        nodes.length > 0
          ? ({ run, scenario, now }) => setInputs(run, scenario, nodes, value, now)
          : null,
    };
  };
}

/**
 * Starts a drag that adds or removes an edge between two nodes.
 * @param {NodeFrame['layout']} layout
 * @param {number} from
 * @returns {Drag}
 */
function startConnecting({ nodes, outline }, from) {
  const reach = outline.rx + HIT_DISTANCE;
  return (point) => {
    const to =
      nearestInRange(nodes.keys(), (id) => distanceBetween(nodes[id], point) / reach) ?? from;
    return {
      preview: { edge: { from: nodes[from], to: to === from ? point : nodes[to] } },
      edit: to === from ? null : (moment) => toggleEdges(moment, [from, to]),
    };
  };
}

/**
 * Returns the click target that changes the selected node's initial value. The list is empty if the
 * target would cover other nodes.
 * @param {NodeFrame} frame
 * @returns {StageTarget[]}
 */
export function inputTargets({ trace, selection, layout: { nodes, outline } }) {
  if (trace.header.algorithm !== 'neighbours' || selection?.kind !== 'node') return [];
  const center = nodes[selection.id];
  const isCrowded = nodes.some(
    (other) => other !== center && distanceBetween(other, center) < 0.75 * TARGET_SIZE_MIN,
  );
  /** @type {StageTarget} */
  const target = {
    gesture: 'network',
    name: `input-${selection.id}`,
    box: boxAround(center, outline.rx + (outline.isBox ? 0 : 6)),
    hint: t('neighbours-move.inputs'),
    edit: (moment) => nextInput(moment, selection.id),
  };
  return isCrowded ? [] : [target];
}

/**
 * Returns a click target for each node, for lessons in which the user makes moves by clicking
 * nodes. Otherwise the list is empty.
 * @param {NodeFrame} frame
 * @returns {StageTarget[]}
 */
export function moveTargets({ gestures: [gesture], layout: { nodes, outline } }) {
  const move = NODE_MOVES[gesture];
  if (!move) return [];
  return nodes.map((center, id) => ({
    gesture,
    name: `move-${id}`,
    box: boxAround(center, outline.rx + HIT_DISTANCE),
    isUnmarked: true,
    hint: t(`neighbours-move.${gesture}`),
    edit: (moment) => move(moment, id),
  }));
}

/**
 * Returns the drag target for painting initial values on the field, if the user has chosen a value
 * to paint with.
 * @param {FieldFrame} frame
 * @returns {StageTarget[]}
 */
export function brushTargets({ trace, layout, brush }) {
  const value = brush !== null && valueNames(trace.header)[brush];
  if (!value) return [];
  return [
    {
      gesture: 'network',
      box: layout.square,
      drag: (start) => startPainting(layout, value, start),
    },
  ];
}

/**
 * Returns the targets for editing edges. The user can drag an edge from any node, or click an
 * existing edge.
 * @param {NodeFrame} frame
 * @returns {StageTarget[]}
 */
export function edgeTargets({ trace: { header }, layout }) {
  if (header.algorithm !== 'neighbours') return [];
  /** @param {Point} at */
  function previewAt(at) {
    const clickedEdge = nearestInRange(
      header.edges,
      (ends) =>
        Math.min(...linkPaths(layout, ends).map((path) => distanceToPath(path, [at]))) /
        HIT_DISTANCE,
    );
    return clickedEdge && { clickedEdge };
  }
  /** @type {StageTarget[]} */
  const ends = layout.nodes.map((center, id) => ({
    gesture: 'edges',
    box: boxAround(center, layout.outline.rx + HIT_DISTANCE),
    drag: () => startConnecting(layout, id),
  }));
  return [...ends, { gesture: 'edges', box: { ...ORIGIN, ...layout.size }, previewAt }];
}
