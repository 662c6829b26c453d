// One frame of the stage, for any renderer: layout, drawing, hit testing, and descriptions of the
// nodes for screen readers. To draw a frame, call `buildScene` (scene.js), `layOut`, `buildFrame`
// and `drawFrame`.

import { drawCross, addSlash } from '../../draw/glyphs.js';
import { capitalize, t, tFor } from '../../i18n/index.js';
import { nodePhrase, nodesPhrase } from '../../ui/names.js';
import { valueWord } from '../../ui/values.js';
import { spacetimeRenderer } from '../spacetime/renderer.js';
import { drawLabels } from './labels.js';
import { drawCuts, drawLinks, drawRelayPath } from './links.js';
import { drawGroupMarks, drawGroupTints, partitionGroups } from './partition.js';
import { drawDots, locateMessages } from './messages.js';
import { faultKind, isCrashed, isOffline } from './scene.js';
import { boxCenter } from '../../draw/text-layout.js';

/** @import { Pen, Point, Size } from '../../draw/pen.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Frame, Layout, Scene, Renderer } from './scene.js' */

/** How close the pointer must be to a small message or node to hit it, in px. */
const HIT_DISTANCE = { message: 9, node: 20 };

/**
 * @typedef {{ renderer: Renderer<any>, layout: Layout }} Arrangement a renderer together with the
 *   layout that it computed. Neither depends on the current tick, so they can be reused for many
 *   frames
 */

/**
 * Chooses the renderer for a scene and computes its layout.
 * @param {Scene} scene
 * @param {Size} size
 * @returns {Arrangement}
 */
export function layOut(scene, size) {
  const renderer = scene.isSpacetime ? spacetimeRenderer : scene.run.ui.renderer(scene);
  return { renderer, layout: renderer.layOut(scene, size) };
}

/** Returns a version of `layOut` that reuses a run's last layout until one of its inputs changes. */
export function createLayoutCache() {
  /** @type {WeakMap<Scene['run'], Arrangement & { key: string }>} */
  const cache = new WeakMap();
  return (/** @type {Scene} */ scene, /** @type {Size} */ size) => {
    const { run, isSpacetime, hasIds, followedNode } = scene;
    const key = [isSpacetime, hasIds, followedNode, size.width, size.height].join();
    let cached = cache.get(run);
    if (cached?.key !== key) cache.set(run, (cached = { key, ...layOut(scene, size) }));
    return cached;
  };
}

/**
 * Combines a scene with its layout, and computes the positions of the messages in flight.
 * @param {Scene} scene
 * @param {Arrangement} arrangement
 * @returns {Frame}
 */
export const buildFrame = (scene, { renderer, layout }) => ({
  ...scene,
  layout,
  renderer,
  ...locateMessages(scene, layout, renderer),
});

/**
 * Draws a frame of the stage, from the background up to the labels.
 * @param {Pen} pen
 * @param {Frame} frame
 */
export function drawFrame(pen, frame) {
  const { renderer, layout } = frame;
  renderer.drawBackground?.(pen, frame);
  drawGroupTints(pen, frame);
  if (!layout.nodesOnly) {
    drawCuts(pen, frame);
    drawRelayPath(pen, frame);
    (renderer.drawLinks ?? drawLinks)(pen, frame);
  }
  markFollowedNode(pen, frame);
  // Messages that are drawn as dots go below the nodes, so that they do not hide small nodes. A
  // `isDetailed` renderer has large nodes that would hide the dots, so its dots are drawn after the
  // nodes.
  if (!renderer.isDetailed) (renderer.drawDots ?? drawDots)(pen, frame);
  renderer.drawNodes(pen, frame);
  drawOutages(pen, frame);
  drawGroupMarks(pen, frame);
  if (renderer.isDetailed) drawDots(pen, frame);
  for (const message of frame.messages) {
    const { id, box } = message;
    if (!box) continue;
    pen.group({ data: { message: id } }, () => renderer.drawMessage(pen, frame, message, box));
  }
  renderer.drawForeground?.(pen, frame);
  drawLabels(pen, frame);
}

/**
 * @param {Pen} pen
 * @param {Frame} frame
 */
function markFollowedNode(pen, { followedNode, layout: { nodes, centers = nodes, outline } }) {
  if (followedNode === null) return;
  const { x, y } = centers[followedNode];
  pen.ellipse(x, y, 1.15 * outline.ry + 6).paint('followed');
}

/**
 * Draws a stroke through each offline node, and a cross on each crashed one.
 * @param {Pen} pen
 * @param {Frame} frame
 */
function drawOutages(pen, frame) {
  const { nodes, centers = nodes, outline } = frame.layout;
  const size = Math.min(0.9 * outline.rx, 30);
  const width = Math.min(3, size / 2);
  centers.forEach((at, id) => {
    if (isOffline(frame, id))
      pen.group({ ...at, data: { offline: id } }, () =>
        addSlash(pen, size).paint('strike', { width }),
      );
    else if (isCrashed(frame, id) && !frame.renderer.showsCrashes)
      pen.group({ ...at, data: { crashed: id } }, () => drawCross(pen, size, 'crashed', { width }));
  });
}

/**
 * Finds the node or message at a point of the stage. In order of preference: a message's full
 * picture, a node, or the nearest message or node within `HIT_DISTANCE`.
 * @param {Frame} frame
 * @param {number} x
 * @param {number} y
 * @returns {State['selection']}
 */
export function hitTest(frame, x, y) {
  const rendererTarget = frame.renderer.targetAt?.(frame, x, y);
  if (rendererTarget) return rendererTarget;
  const { messages } = frame;
  const { nodes, centers = nodes, outline } = frame.layout;
  const distance = (/** @type {Point} */ at, rx = 1, ry = rx) =>
    Math.hypot((at.x - x) / rx, (at.y - y) / ry);
  /** @type {(center: Point, rx: number, ry: number) => number} at most 1 inside the box */
  const boxDistance = (center, rx, ry) =>
    Math.max(Math.abs(center.x - x) / rx, Math.abs(center.y - y) / ry);
  const hitFigure = nearestInRange(messages, ({ box }) =>
    box ? boxDistance(boxCenter(box), box.width / 2, box.height / 2) : Infinity,
  );
  if (hitFigure) return { kind: 'message', id: hitFigure.id };
  const targets = centers.map(({ x, y }, id) => ({ x, y, id }));
  const hitNode = nearestInRange(targets, (at) =>
    outline.isBox
      ? boxDistance(at, outline.rx, outline.ry)
      : distance(at, outline.rx + 3, outline.ry + 3),
  );
  const message = !hitNode && nearestInRange(messages, (at) => distance(at, HIT_DISTANCE.message));
  if (message) return { kind: 'message', id: message.id };
  const node = hitNode ?? nearestInRange(targets, (at) => distance(at, HIT_DISTANCE.node));
  return node && { kind: 'node', id: node.id };
}

/**
 * Finds the item with the smallest `distanceOf`, among those for which it is at most 1.
 * @template T
 * @param {Iterable<T>} items
 * @param {(item: T) => number} distanceOf
 * @returns {T | null} the nearest item; null if every distance exceeds 1
 */
export function nearestInRange(items, distanceOf) {
  let minDistance = 1;
  let nearestItem = null;
  for (const item of items) {
    const distance = distanceOf(item);
    if (distance <= minDistance) [minDistance, nearestItem] = [distance, item];
  }
  return nearestItem;
}

/**
 * Describes a node for screen readers: its name, faults, state and partition group.
 * @param {Scene} scene
 * @param {number} id
 * @returns {string}
 */
export function describeNode(scene, id) {
  const { header } = scene.trace;
  const fault = faultKind(scene, id);
  const count = scene.index.queuedAtSender(scene.now, id).length;
  const group = partitionGroups(scene).find((ids) => ids.includes(id));
  return [
    capitalize(nodePhrase(header, id)),
    fault === 'byzantine' && tFor(header, 'stage-byzantine'),
    isCrashed(scene, id) ? t('stage-crashed') : fault === 'crash' && t('stage-may-crash'),
    isOffline(scene, id) && t('stage-offline'),
    ...(scene.run.ui.describeNode ?? describeValues)(scene, id),
    count > 0 && t('stage-node.queued', { count }),
    group && t('stage-node.group', { count: group.length, nodes: nodesPhrase(header, group) }),
  ]
    .filter(Boolean)
    .join(', ');
}

/**
 * Describes for screen readers what a node has decided or holds, and how often it has received each
 * value.
 * @param {Scene} scene
 * @param {number} id
 * @param {number | null} [held]
 */
export function describeValues(scene, id, held = scene.index.votes.heldValue(scene.now, id)) {
  const { header } = scene.trace;
  const words = header.values.map((value) => valueWord(header, value) || value);
  const decision = scene.index.decision(scene.now, id);
  const status = decision !== null ? 'decided' : held !== null ? 'holds' : 'empty';
  return [
    tFor(header, `stage-node.${status}`, { value: words[decision ?? held ?? -1] ?? '?' }),
    ...scene.index
      .receivedCounts(scene.now, id)
      .map((times, value) => times > 0 && `${times} × ${words[value]}`)
      .reverse(),
  ];
}
