// Draws the messages in flight as one arrow from each sender to each receiver. The ring of a large
// army uses these arrows when there are too many messages to draw as riders.

import { drawArrow, pathPrefix } from '../../../draw/arrow.js';
import { reachedFraction, transitProgress } from '../../../views/stage/messages.js';
import { isLargeArmy } from '../follow/lieutenant.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Frame, Scene } from '../../../views/stage/scene.js' */

/**
 * Whether the ring shows arrows instead of riders. It does so when a large army has more messages
 * in flight than generals.
 * @param {Scene} scene
 * @param {number[]} inFlight
 */
export const showsTraffic = (scene, inFlight) =>
  isLargeArmy(scene) && !scene.isWorld && inFlight.length > scene.trace.header.n;

/**
 * Draws the arrows. An arrow grows as its oldest message travels, and is red if any of its messages
 * is false.
 * @param {Pen} pen
 * @param {Frame} frame
 */
export function drawTraffic(pen, frame) {
  const { trace, index, layout, inFlight } = frame;
  const { from, to } = trace.messages;
  /** @type {{ id: number, hasFalse: boolean }[]} */
  const pairs = [];
  for (const id of inFlight) {
    const pair = (pairs[from[id] * trace.header.n + to[id]] ??= { id, hasFalse: false });
    pair.hasFalse ||= index.carriesFalseValue(id);
  }
  pairs.forEach(({ id, hasFalse }) => {
    const fraction = Math.min(transitProgress(frame, id), reachedFraction(frame, id));
    const path = pathPrefix(layout.route(from[id], to[id]), Math.max(0.05, fraction));
    pen.group({ data: { traffic: `${from[id]}-${to[id]}` } }, () =>
      drawArrow(pen, path, hasFalse ? 'lie-faint' : 'route'),
    );
  });
}
