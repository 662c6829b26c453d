// Draws the links of a gossip network. They show who listens to whom, how the followed payment has
// spread, and where messages were just lost.

import { drawArrow } from '../../../draw/arrow.js';
import { drawCross } from '../../../draw/glyphs.js';
import { eventKind } from '../../../trace/decode.js';
import { eventsByKind } from '../../../trace/events-by-kind.js';
import { baseSpeed } from '../../../trace/playback-speed.js';
import { valueName } from '../../../trace/votes.js';
import { DARK_LINKS_MAX, linkStyle } from '../../../views/stage/links.js';
import { addCrossbar } from '../../../views/stage/route.js';
import { reachedFraction, routeOf } from '../../../views/stage/messages.js';
import { isByzantine } from '../../../views/stage/scene.js';
import { followedPayment, gossipQueries } from '../queries.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Frame, Scene } from '../../../views/stage/scene.js' */

const ARROWS_MAX = 24;
/** How long an undelivered message is marked, in milliseconds at normal speed. */
const UNDELIVERED_MS = 700;

/**
 * Returns the style name for a link, which shows whether the two nodes listen to each other.
 * @type {typeof linkStyle}
 */
export function connectionStyle(scene, ends) {
  const { links } = gossipQueries(scene).network;
  const directions = links.isRecorded ? links.directions(scene.now, ...ends) : 2;
  const defaultStyle = linkStyle(scene, ends);
  if (directions === 0 || defaultStyle === 'link-closed') return 'link-closed';
  if (directions === 1) return 'link-one-way';
  if (defaultStyle === 'link-related') return defaultStyle;
  return followedPayment(scene) && scene.trace.header.edges.length > DARK_LINKS_MAX
    ? 'link-faint'
    : 'link';
}

/**
 * Draws the paths that the followed payment has taken so far. In a small network, they are drawn as
 * arrows, and rejected copies are shown too.
 * @param {Pen} pen
 * @param {Frame} frame
 */
export function drawSpread(pen, frame) {
  const { layout, trace, now } = frame;
  const followed = followedPayment(frame);
  if (!followed) return;
  const { header } = trace;
  const isSmall = followed.order.length <= ARROWS_MAX;
  for (const { node, from, value, tick } of followed.order) {
    if (from === null || tick > now) continue;
    const route = layout.route(from, node);
    const name = valueName(header, value);
    const isForgery = isSmall && name === 't' && isByzantine(frame, from);
    drawArrow(pen, route, isForgery ? 'lie' : `spread.${name}`, { tip: isSmall ? 'head' : null });
  }
  for (const id of rejectedCopies(frame)) {
    const route = routeOf(frame, layout, id);
    drawArrow(pen, route, 'lie', { tip: 'lost' });
  }
}

/**
 * Finds the rejected copies of the payment that the stage is following.
 * @param {Scene} scene
 * @returns {number[]} the ids of the messages rejected so far; empty in a large network
 */
function rejectedCopies(scene) {
  const { events, messages } = scene.trace;
  const followed = followedPayment(scene);
  if (!followed || followed.order.length > ARROWS_MAX) return [];
  return Array.from(eventsByKind(scene.trace).events('reject'))
    .filter((event) => events.time[event] <= scene.now)
    .map((event) => events.message[event])
    .filter((id) => messages.about[id] === followed.id);
}

/**
 * Marks where messages were just lost or refused.
 * @param {Pen} pen
 * @param {Frame} frame
 */
export function drawUndelivered(pen, frame) {
  const { trace, layout, now } = frame;
  if (layout.nodesOnly) return;
  const { events, messages } = trace;
  const span = Math.max(1, Math.round(UNDELIVERED_MS * baseSpeed(trace)));
  for (const event of gossipQueries(frame).network.undelivered(now, span)) {
    const id = events.message[event];
    const kind = eventKind(trace, event);
    if (id >= messages.length) continue;
    const route = routeOf(frame, layout, id);
    const reach = reachedFraction(frame, id, layout);
    const lostAt = reach < 1 ? reach : 0.5;
    const { x, y, angle } = route.at(kind === 'lose' ? lostAt : 1);
    const opacity = 1 - (0.75 * (now - events.time[event])) / span;
    pen.group({ x, y, opacity, data: { undelivered: id } }, () => {
      if (kind === 'refuse') addCrossbar(pen, { x: 0, y: 0, angle }).paint('undelivered');
      else drawCross(pen, 4, 'undelivered');
    });
  }
}
