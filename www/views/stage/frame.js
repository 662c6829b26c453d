// Lays out and draws one frame of the stage with any renderer, and describes the nodes for screen
// readers. To draw a frame, call `buildScene` (scene.js), `layOut`, `buildFrame` and `drawFrame`,
// in that order.

import { drawCross, addSlash } from '../../draw/glyphs.js';
import { capitalize, t, tFor } from '../../i18n/index.js';
import { nodePhrase, nodesPhrase } from '../../ui/names.js';
import { valueWord } from '../../ui/values.js';
import { drawLabels } from './labels.js';
import { drawCuts, drawLinks, drawRelayPath } from './links.js';
import { drawGroupMarks, drawGroupTints, partitionGroups } from './partition.js';
import { drawDots, locateMessages } from './messages.js';
import { faultKind, isCrashed, isOffline } from './scene.js';
import { drawTargets } from './targets.js';

/** @import { Pen, Size } from '../../draw/pen.js' */
/** @import { Frame, Layout, Scene, Renderer } from './scene.js' */

/**
 * @typedef {{ renderer: Renderer<any, any>, layout: Layout }} Arrangement a renderer together with the
 *   layout that it computed. Neither depends on the current tick, so they can be reused for many
 *   frames
 */

/** @type {Renderer<any>} */
let spacetimeRenderer;

/**
 * Downloads the renderer that shows the space-time diagram on the stage. Only Python programs and
 * some lessons need this renderer, so their modules request it on import.
 */
export async function loadSpacetimeRenderer() {
  ({ spacetimeRenderer } = await import('../spacetime/renderer.js'));
}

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

/**
 * Returns a version of `layOut` that reuses a run's last layout until one of its inputs changes.
 */
export function createLayoutCache() {
  /** @type {WeakMap<Scene['run'], Arrangement & { key: string }>} */
  const cache = new WeakMap();
  return (/** @type {Scene} */ scene, /** @type {Size} */ size) => {
    const { run, isSpacetime, isSummary, hasIds, followedNode } = scene;
    const key = [isSpacetime, isSummary, hasIds, followedNode, size.width, size.height].join();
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
  ...(renderer.locateMessages?.(scene, layout) ?? locateMessages(scene, layout, renderer)),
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
  if (frame.followedNode !== null && !renderer.showsFollowedNode)
    drawHalo(pen, frame, frame.followedNode, 'followed');
  for (const node of frame.changedNodes) drawHalo(pen, frame, node, 'changed');
  // Messages that are drawn as dots go below the nodes, so that they do not hide small nodes. A
  // `isDetailed` renderer has large nodes that would hide the dots, so its dots are drawn after the
  // nodes.
  if (!renderer.isDetailed) (renderer.drawDots ?? drawDots)(pen, frame);
  renderer.drawNodes(pen, frame);
  drawTargets(pen, frame);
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
 * Draws a disc behind a node.
 * @param {Pen} pen
 * @param {Frame} frame
 * @param {number} node
 * @param {string} style
 */
export function drawHalo(pen, { layout: { nodes, centers = nodes, outline } }, node, style) {
  const { x, y } = centers[node];
  pen.ellipse(x, y, 1.15 * outline.ry + 6).paint(style);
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
  const { y, r } = frame.layout.cross ?? { y: 0, r: size };
  centers.forEach((at, id) => {
    if (isOffline(frame, id))
      pen.group({ ...at, data: { offline: id } }, () =>
        addSlash(pen, size).paint('strike', { width }),
      );
    else if (isCrashed(frame, id) && !frame.renderer.showsCrashes)
      pen.group({ x: at.x, y: at.y + y, data: { crashed: id } }, () =>
        drawCross(pen, r, 'crashed', { width }),
      );
  });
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
 * Describes a node's values for screen readers: its decision or current value, and how often it has
 * received each value.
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
