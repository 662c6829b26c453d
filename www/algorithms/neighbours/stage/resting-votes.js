// Draws the resting votes, which are the votes that a node has received and would count now. They
// are arranged around the node, each on the edge along which it arrived. If there is not enough
// room for all of them, the stage shows the votes of only one node.

import { extent, range, sort } from 'd3-array';
import { distanceToSegment } from '../../../draw/arrow.js';
import { angleBetween, minDistance, pointAround } from '../../../draw/points.js';
import { boxAround, boxCenter } from '../../../draw/text-layout.js';
import { clamp } from '../../../trace/clamp.js';
import { memoize, memoizeWeak } from '../../../trace/memoize.js';
import { listNeighbours } from '../../../trace/run.js';
import { sentValue, valueName } from '../../../trace/votes.js';
import { isByzantine, isCrashed } from '../../../views/stage/scene.js';
import { votesToCount } from '../turns.js';
import { drawVote } from './glyphs.js';

/** @import { Pen, Point } from '../../../draw/pen.js' */
/** @import { DotLayout } from '../../../views/stage/dots/layout.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/** @typedef {Point & { r: number }} Place the circle of a vote */

/**
 * The radii of a resting vote, in px. If votes would be smaller than `readable`, the stage shows
 * them at only one node.
 */
export const VOTE_RADIUS = { min: 3, readable: 7, max: 8, besidePerson: 11 };
/** With more nodes, or more neighbours on average, only one node has its votes. */
const NODES_MAX = 20;
const MEAN_DEGREE_MAX = 5;
const FULL_TURN = 2 * Math.PI;

/**
 * Whether the stage shows received votes around the nodes. They are hidden in a sampled vote, where
 * most votes are never counted, and in an exam question, where the student must work them out.
 * @param {Scene} scene
 */
export const hasRestingVotes = ({ trace: { header }, hasAnswers }) =>
  header.algorithm === 'neighbours' && !header.settings.sample && hasAnswers;

/** @param {Scene} scene */
export const isSparse = ({ trace: { header } }) =>
  (header.complete ? header.n - 1 : (2 * header.edges.length) / header.n) <= MEAN_DEGREE_MAX;

/** The nodes whose votes a node counts, in the order of counting. */
const sendersTo = memoizeWeak((/** @type {Scene['trace']} */ { header }) =>
  memoize((/** @type {number} */ node) =>
    listNeighbours(header, node).concat(header.settings.own_vote === 'on' ? node : []),
  ),
);

/**
 * Returns a function that lists the votes that a node would count now. The list is empty if the
 * node is Byzantine, has crashed or has decided. A vote's `id` is its message id, or -1 for the
 * node's own vote.
 */
export const restingVotes = memoizeWeak((/** @type {Scene} */ scene) =>
  memoize((/** @type {number} */ node) => {
    const { run, trace, index, now } = scene;
    if (isByzantine(scene, node) || isCrashed(scene, node) || index.decision(now, node) !== null)
      return [];
    const { own, messageFrom } = votesToCount(run, now, node);
    return sendersTo(trace)(node).flatMap((sender) => {
      const id = messageFrom(sender);
      const value =
        sender === node ? valueName(trace.header, own) : id >= 0 && sentValue(trace, id);
      return value ? { sender, id, value } : [];
    });
  }),
);

/**
 * Lays out the resting votes. In the result, `placesAt(node)` maps each sender's id to the circle
 * in which its vote is drawn.
 * @param {Scene} scene
 * @param {DotLayout} network
 */
export function layOutVotes(scene, network) {
  const { header } = scene.trace;
  const { nodes, r } = network;
  // Two votes lie between two nodes, with a gap that tells whose they are.
  const room = (minDistance(nodes) - 2 * r) / 5;
  const showsAll =
    hasRestingVotes(scene) &&
    isSparse(scene) &&
    header.n <= NODES_MAX &&
    room >= VOTE_RADIUS.readable;
  const radiusMax = clamp(r / 4, VOTE_RADIUS.max, VOTE_RADIUS.besidePerson);
  const radius = clamp(showsAll ? room : 2 * room, VOTE_RADIUS.min, radiusMax);
  const placesAt = memoize((/** @type {number} */ node) =>
    placeAround(network, node, sendersTo(scene.trace)(node), radius),
  );
  return { showsAll, radius, placesAt };
}

/**
 * Places the votes of a node on a circle around it, as near to their edges as its name and the other
 * votes allow. The node's own vote lies opposite its name. Many votes become smaller.
 * @param {DotLayout} network
 * @param {number} node
 * @param {number[]} senders
 * @param {number} radius
 * @returns {Map<number, Place>}
 */
function placeAround({ nodes, names, r, bendOf, exitOf }, node, senders, radius) {
  const center = nodes[node];
  const orbit = r + radius + 1;
  const { x, y } = boxCenter(names[node]);
  const { width, height } = names[node];
  const [from, to] = [-1, 1].map((side) => ({ x: x + (side * (width - height)) / 2, y }));
  // All angles are counted from the name.
  const zero = angleBetween(center, { x, y });
  const pointAt = (/** @type {number} */ angle) => pointAround(center, zero + angle, orbit);
  // The first vote keeps clear of the last one, even if the name lies inside the disc.
  const margin = (1.1 * radius) / orbit;
  const free = range(margin, FULL_TURN - margin, 0.03).filter(
    (angle) => distanceToSegment({ from, to }, pointAt(angle)) >= radius + height / 2 - 1,
  );
  const [first = 0, last = 0] = extent(free);
  const pitch = Math.min((2.1 * radius) / orbit, (last - first) / senders.length);

  /** @param {number} sender */
  function edgeAngle(sender) {
    const other = nodes[sender];
    const angle = angleBetween(center, exitOf?.(center, other) ?? bendOf(center, other) ?? other);
    return sender === node ? Math.PI : (angle - zero + FULL_TURN) % FULL_TURN;
  }
  const ordered = sort(senders, edgeAngle);
  // Votes keep their distance exactly if these numbers do not fall.
  const shifts = ordered.map((sender, i) =>
    clamp(edgeAngle(sender) - i * pitch, first, last - (senders.length - 1) * pitch),
  );
  return new Map(
    ordered.map((sender, i) => {
      const shift = (Math.max(...shifts.slice(0, i + 1)) + Math.min(...shifts.slice(i))) / 2;
      return [sender, { ...pointAt(shift + i * pitch), r: (pitch * orbit) / 2.1 }];
    }),
  );
}

/**
 * Draws a node's resting votes around it.
 * @param {Pen} pen
 * @param {Scene & { layout: { votes: ReturnType<typeof layOutVotes> } }} frame
 * @param {number} node
 */
export function drawRestingVotes(pen, frame, node) {
  for (const { sender, id, value } of restingVotes(frame)(node)) {
    const { x, y, r } = /** @type {Place} */ (frame.layout.votes.placesAt(node).get(sender));
    const isFalse = id >= 0 && frame.index.carriesFalseValue(id);
    pen.group({ data: { vote: `${sender}-${node}` } }, () =>
      pen.cached(`vote ${value} ${r.toFixed(1)} ${isFalse}`, boxAround({ x, y }, r + 3), (pen) =>
        drawVote(pen, value, x, y, r, isFalse),
      ),
    );
  }
}
