// Draws a round of the execution graph as arrows between generals on a ring.

import { maxIndex, min, minIndex, range, sort, sum } from 'd3-array';
import { distanceToSegment, drawArrow } from '../../../draw/arrow.js';
import { distanceBetween, pointAround } from '../../../draw/points.js';
import { boxAround, boxCenter, placeLabel, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { isSigned } from '../orders.js';
import { shownFate } from '../signatures.js';
import { drawTag, tagBox, messageTag, arrowStyle } from '../stage/arrows.js';
import { outcomeLetter, tileStyle } from '../values.js';
import { NODE_RADIUS } from './layout.js';
import { drawFault, drawSelectable, faultIn, nameStyle } from './marks.js';
import { selectedBundle, endedMessages, messageOutcome, shortName } from './rounds.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { Graph } from './draw.js' */
/** @import { GraphLayout } from './layout.js' */
/** @import { Bundle, Round } from './rounds.js' */

/**
 * Where along an arrow the tag of a signed message may be placed, as fractions of the
 * arrow's length. The first position that is free is used.
 */
const LABEL_POSITIONS = [0.3, 0.22, 0.4, 0.14, 0.5, 0.6, 0.7];
/** If an arrow has no free position, its label moves up or down by this many px. */
const LABEL_SHIFTS = [0, -10, 10, -20, 20];
/** Where the discs of an arrow may be placed. Of equally free places, the earlier one is used. */
const DISC_POSITIONS = sort(range(0.1, 0.8, 0.02), (share) => Math.abs(share - 0.3));
/** A tag has whole words if its panel has at least this many px for each general. */
const WORDS_WIDTH_MIN = 96;

/**
 * Draws one arrow for each sender and receiver, with a disc
 * or a tag for each message.
 * @param {Pen} pen
 * @param {Graph} graph
 * @param {Round} round
 */
export function drawRing(pen, graph, round) {
  const { nodes, route } = graph.layout;
  const selected = selectedBundle(graph);
  for (const bundle of round.bundles) {
    const ids = endedMessages(graph, bundle);
    const path = route(bundle.from, bundle.to);
    const values = ids
      .map((id) => messageOutcome(graph, id))
      .map((one) => (one === 'lost' ? null : one));
    if (bundle === selected) drawArrow(pen, path, 'relay-path', { width: 12, tip: null });
    const hasRejected = ids.some((id) => shownFate(graph, id) === 'rejected');
    const style = arrowStyle(values, ids.some(graph.index.carriesFalseValue), hasRejected);
    if (ids.length > 0) drawArrow(pen, path, style);
  }
  (isSigned(graph) ? drawChains : drawDiscs)(pen, graph, round);
  nodes.forEach(({ x, y }, id) => {
    drawSelectable(pen, graph, id, boxAround({ x, y }, NODE_RADIUS + 3), () => {
      pen.ellipse(x, y, NODE_RADIUS).paint('node');
      pen.text(shortName(graph, id), x, y + 5, nameStyle(graph, id, round), { size: 14 });
    });
    // Put the fault mark outside the ring, where no arrow ends.
    const side = x < graph.layout.side / 2 - 1 ? -1 : 1;
    drawFault(pen, faultIn(graph, id, round), {
      x: x + side * (NODE_RADIUS - 2),
      y: y + NODE_RADIUS - 2,
    });
  });
}

/**
 * Finds the centre for a label of an arrow, and adds the label to `occupiedBoxes`. If no place is
 * free, it takes the one that is farthest from the other labels, so that it hides none of them.
 * @param {(share: number) => Point} at the points of the arrow
 * @param {Box[]} occupiedBoxes
 * @param {(center: Point) => Box} boxAt
 */
function placeOnArrow(at, occupiedBoxes, boxAt) {
  const boxes = LABEL_SHIFTS.flatMap((shift) =>
    LABEL_POSITIONS.map(at).map(({ x, y }) => boxAt({ x, y: y + shift })),
  );
  const clearance = (/** @type {Box} */ box) =>
    min(occupiedBoxes, (other) => distanceBetween(boxCenter(box), boxCenter(other)));
  const box = placeLabel(boxes, [...occupiedBoxes]) ?? boxes[maxIndex(boxes, clearance)];
  occupiedBoxes.push(box);
  return boxCenter(box);
}

/**
 * Places a disc for each message, in a row along its arrow. Above all, a disc must not hide another
 * one or a general. It should also be clear of other arrows, so that it cannot be taken for theirs.
 * @param {GraphLayout} layout
 * @param {Bundle[]} bundles those of one round
 * @returns {[Bundle, Point[]][]} the centres of the discs
 */
function placeDiscs({ nodes, route, discRadius: r }, bundles) {
  const taken = nodes.map((node) => ({ ...node, r: NODE_RADIUS }));
  const routes = bundles.map(({ from, to }) => route(from, to));
  // Short arrows go first, because they have the fewest places.
  return sort(bundles, ({ from, to }) => distanceBetween(nodes[from], nodes[to])).map((bundle) => {
    const own = route(bundle.from, bundle.to);
    /** @type {(center: Point) => number} how much a disc there would cover, in weighted px */
    const overlap = (center) =>
      10 * sum(taken, (other) => Math.max(0, r + other.r + 1 - distanceBetween(center, other))) +
      sum(routes, (other) =>
        other === own ? 0 : Math.max(0, r + 1 - distanceToSegment(other, center)),
      );
    const rows = DISC_POSITIONS.map(own.at).map((middle) =>
      bundle.ids.map((_, i) =>
        pointAround(middle, middle.angle, r * (2 * i - bundle.ids.length + 1)),
      ),
    );
    const centers = rows[minIndex(rows, (row) => sum(row, overlap))];
    taken.push(...centers.map((center) => ({ ...center, r })));
    return [bundle, centers];
  });
}

/** The centres of the discs of each bundle in a layout. */
const discCenters = memoizeWeak(
  (/** @type {GraphLayout} */ layout) =>
    new Map(layout.panels.flatMap(({ round }) => placeDiscs(layout, round?.bundles ?? []))),
);

/** @type {(pen: Pen, graph: Graph, round: Round) => void} */
function drawDiscs(pen, graph, { bundles }) {
  const r = graph.layout.discRadius;
  for (const bundle of bundles)
    endedMessages(graph, bundle).forEach((id, i) => {
      const outcome = messageOutcome(graph, id);
      pen.group({ ...discCenters(graph.layout).get(bundle)?.[i], data: { message: id } }, () => {
        pen.ellipse(0, 0, r).paint(tileStyle('order', outcome));
        if (graph.index.carriesFalseValue(id)) pen.ellipse(0, 0, r + 1).paint('strike');
        pen.text(outcomeLetter(outcome), 0, 4.3, tileStyle('letter', outcome));
      });
    });
}

/**
 * Draws the messages of SM(m) on their arrows, as tags with their chains of signers.
 * @type {typeof drawDiscs}
 */
function drawChains(pen, graph, { bundles }) {
  const { nodes, route, side } = graph.layout;
  const occupiedBoxes = nodes.map((node) => boxAround(node, NODE_RADIUS - 3));
  for (const bundle of bundles)
    for (const id of bundle.ids) {
      const tag = messageTag(graph, id, side >= WORDS_WIDTH_MIN * graph.trace.header.n);
      const { at } = route(bundle.from, bundle.to);
      const center = placeOnArrow(at, occupiedBoxes, (point) => tagBox(point, tag, FONT_SIZE_MIN));
      if (endedMessages(graph, bundle).includes(id))
        pen.group({ data: { message: id } }, () => drawTag(pen, center, tag, FONT_SIZE_MIN));
    }
}
