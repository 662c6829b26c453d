// Finds and outlines targets, which are the parts of the stage that respond to the pointer. A
// layer declares them in `targets`, together with what a click or a drag on each of them does.
// pointer.js handles the input.

import { addRoundedRect, drawCenteredText } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { boxAround, boxCenter, boxesBeside, placeLabel } from '../../draw/text-layout.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { fromLayers } from './scene.js';

/** @import { Box, Pen, Point } from '../../draw/pen.js' */
/** @import { Edit } from '../../scenario/edit.js' */
/** @import { GestureKind } from '../../store/rules.js' */
/** @import { EditPreview, State } from '../../store/state.js' */
/** @import { NodeFrame } from './scene.js' */

/**
 * @typedef {object} StageTarget
 * @property {Box} box in the picture's px
 * @property {(at: Point) => State['selection']} [selectionAt] what a click selects, unless it edits
 * @property {GestureKind} [gesture] the target exists only in scenes that allow this kind of
 *   gesture. Required for all of the following
 * @property {string} [name] identifies the target from one frame to the next, such as `mask-3`
 * @property {Edit} [edit] what a click does. The stage outlines a target that has an edit
 * @property {boolean} [isUnmarked] true to leave out that outline, if a task says what to press
 * @property {boolean} [isCell] true for a cell of a table. Unlike other small targets it is not
 *   enlarged, because it would take the presses on its neighbours
 * @property {string} [hint] says what the edit does, while the mouse is over the target
 * @property {string} [legend] explains the outline in the legend, if the usual words would mislead
 * @property {(pen: Pen) => void} [draw] draws a control that figures do not have, around the origin
 * @property {(start: Point) => Drag} [drag] begins a drag
 * @property {(at: Point) => EditPreview | null} [previewAt] the edit to offer after a click that
 *   has hit nothing else
 */
/**
 * Is called for each move of the pointer. Returns the unfinished change for a layer to
 * draw, and the edit that a release at this point makes.
 * @typedef {(to: Point) => { preview: EditPreview, edit: Edit | null }} Drag
 */

/** The minimum width and height of a target's clickable area, in px (WCAG 2.2, criterion 2.5.8). */
export const TARGET_SIZE_MIN = 24;
/** How close the pointer must be to a small message or node to hit it, in px. */
const HIT_DISTANCE = { message: 9, node: 20 };
const HINT = { fontSize: 13, height: 24, padding: 16, distance: 6 };

/**
 * Returns the kinds of gesture that the stage currently accepts.
 * @param {State} state
 * @param {boolean} [hasControls] false if the page is embedded without controls. That ends free
 *   editing, but not the moves that a task needs
 * @returns {GestureKind[]}
 */
export function allowedGestures(state, hasControls = true) {
  const { rules, picked, comparison } = state;
  const isOff = picked || comparison || (!rules.isLesson && !hasControls);
  return rules.canMove && !isOff ? rules.gestures : [];
}

/**
 * Returns the targets of a frame, except those whose gesture is not allowed. The result is cached
 * per frame.
 * @type {(frame: NodeFrame) => StageTarget[]}
 */
export const targetsOf = memoizeWeak((frame) =>
  fromLayers(frame, 'targets').filter(
    ({ gesture }) => !gesture || frame.gestures.includes(gesture),
  ),
);

/**
 * @param {Box} box
 * @param {Point} at
 * @returns {number} 0 at the centre of the box, and 1 on its border
 */
function boxDistance(box, at, sizeMin = 0) {
  const { x, y } = boxCenter(box);
  return Math.max(
    (2 * Math.abs(at.x - x)) / Math.max(box.width, sizeMin),
    (2 * Math.abs(at.y - y)) / Math.max(box.height, sizeMin),
  );
}

/**
 * Returns the target at a point that has the given ability. For example, `drag` finds a target that
 * can be dragged.
 * @param {NodeFrame} frame
 * @param {Point} at
 * @param {'selectionAt' | 'edit' | 'drag' | 'previewAt'} ability
 */
export const targetAt = (frame, at, ability) =>
  nearestInRange(
    targetsOf(frame).filter((target) => target[ability]),
    ({ box, gesture, isCell }) => boxDistance(box, at, gesture && !isCell ? TARGET_SIZE_MIN : 0),
  );

/**
 * Finds the node or message that a click selects. A message drawn in full takes precedence,
 * followed by the layers' targets and then the nodes. If the click misses all of these, it
 * selects the nearest message or node within `HIT_DISTANCE`.
 * @param {NodeFrame} frame
 * @param {number} x
 * @param {number} y
 * @returns {State['selection']}
 */
export function hitTest(frame, x, y) {
  const point = { x, y };
  const { messages } = frame;
  const hitFigure = nearestInRange(messages, ({ box }) =>
    box ? boxDistance(box, point) : Infinity,
  );
  if (hitFigure) return { kind: 'message', id: hitFigure.id };
  const selection = targetAt(frame, point, 'selectionAt')?.selectionAt?.(point);
  if (selection) return selection;
  const { nodes, centers = nodes, outline } = frame.layout;
  const distance = (/** @type {Point} */ at, rx = 1, ry = rx) =>
    Math.hypot((at.x - x) / rx, (at.y - y) / ry);
  const hitNode = nearestInRange(centers.keys(), (id) =>
    outline.isBox
      ? boxDistance(boxAround(centers[id], outline.rx, outline.ry), point)
      : distance(centers[id], outline.rx + 3, outline.ry + 3),
  );
  if (hitNode !== null) return { kind: 'node', id: hitNode };
  const message = nearestInRange(messages, (at) => distance(at, HIT_DISTANCE.message));
  if (message) return { kind: 'message', id: message.id };
  const node = nearestInRange(centers.keys(), (id) => distance(centers[id], HIT_DISTANCE.node));
  return node === null ? null : { kind: 'node', id: node };
}

/**
 * Finds the nearest item, as measured by `distanceOf`.
 * @template T
 * @param {Iterable<T>} items
 * @param {(item: T) => number} distanceOf
 * @returns {T | null} null if no item is within a distance of 1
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
 * Outlines a part of the stage to show that the user can click it to edit the run.
 * @param {Pen} pen
 * @param {Box} box
 */
export function drawOutline(pen, box, style = 'target') {
  addRoundedRect(pen, box, Math.min(box.width, box.height, 2 * TARGET_SIZE_MIN) / 3).paint(style);
}

/**
 * Outlines the targets that the user can click to edit the run, and draws any controls that the
 * targets define.
 * @param {Pen} pen
 * @param {NodeFrame} frame
 */
export function drawTargets(pen, frame) {
  if (frame.gestures.length === 0) return;
  for (const { box, edit, draw, isUnmarked, name = '' } of targetsOf(frame)) {
    const bounds = boxAround(boxCenter(box), box.width / 2 + 1, box.height / 2 + 1);
    if (edit && !isUnmarked)
      pen.cached(`target ${box.width} ${box.height}`, bounds, (pen) => drawOutline(pen, box));
    if (draw) pen.group({ ...boxCenter(box), data: { target: name } }, draw);
  }
}

/**
 * Highlights the target under the mouse, and draws a hint next to it that says what a click does.
 * @param {Pen} pen
 * @param {NodeFrame} frame
 * @param {StageTarget} target
 */
export function drawHint(pen, frame, { box, hint = '' }) {
  const { size } = frame.layout;
  const width = estimateTextWidth(hint, HINT.fontSize, 600) + HINT.padding;
  const candidates = boxesBeside(box, { width, height: HINT.height }, size, [HINT.distance]);
  const label =
    placeLabel(candidates, fromLayers(frame, 'obstacles'), size) ??
    placeLabel(candidates, [], size);
  // The rim keeps the outline visible on a dark tile.
  for (const style of ['target-rim', 'selected']) drawOutline(pen, box, style);
  if (!label) return;
  drawOutline(pen, label, 'ink');
  drawCenteredText(pen, hint, boxCenter(label), 'hint', HINT.fontSize);
}
