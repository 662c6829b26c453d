// Draws a commander and two lieutenants as a triangle, with arrows for what they tell each other.

import { drawCrown, drawValueSymbol, drawFlag, drawMask } from '../../../draw/glyphs.js';
import { distanceBetween, pointBetween } from '../../../draw/points.js';
import { transitProgress } from '../../../views/stage/messages.js';
import {
  drawBanner,
  drawGeneral,
  drawRider,
  drawTents,
  GENERAL_SCALE_MIN,
} from '../stage/glyphs.js';
import { FONT_SIZE_MIN, wrapText } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { finalOutcome } from '../../../trace/messages.js';
import { heldOrder, roleName } from '../orders.js';
import { drawTag, drawMessageArrow, textSize } from '../stage/arrows.js';
import { straightRoute } from '../../../views/stage/route.js';
import { orderName } from '../values.js';

/** @import { Pen, Point, Size } from '../../../draw/pen.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Route } from '../../../views/stage/route.js' */

/** @typedef {{ run: Run, tick: number }} Moment */
/** @typedef {Moment & ReturnType<typeof layOut>} Triangle */

/** The minimum picture width, in px, for writing names and values as words. */
const WORDS_WIDTH_MIN = 250;
/** An arrow up to this length, in px, gets a letter instead of a word. */
const SHORT_ARROW_MAX = 80;
/** The arrows of the triangle, as pairs of sender and receiver. */
const ARROW_ENDS = [
  [0, 1],
  [0, 2],
  [1, 2],
  [2, 1],
];

/**
 * Maps a value to an order: `a` is attack, and any other value, such as a program's `b`, is
 * retreat.
 * @param {Run} run
 * @param {number | null} value
 */
export const valueAsOrder = ({ trace }, value) => {
  const name = trace.header.values[value ?? -1];
  return name === undefined ? null : name === 'a' ? 'a' : 'r';
};

/** @param {Size} size */
function layOut({ width, height }) {
  const hasWords = width >= WORDS_WIDTH_MIN;
  const scale = Math.min(1.15, width / (hasWords ? 270 : 225), height / 290);
  const text = textSize(scale);
  const side = Math.min(width / 2 - 38 * scale, 0.6 * height);
  const names = text + 18;
  const triangleHeight = Math.min(height - names - 104 * scale, Math.max(2.2 * side, 170));
  const top = (height - names - triangleHeight + 104 * scale) / 2;
  const corners = [0, -1, 1].map((x) => ({
    x: width / 2 + x * side,
    y: top + (x ? triangleHeight : 0),
  }));
  return { scale, hasWords, text, corners };
}

/**
 * @param {Triangle} triangle
 * @param {number} from
 * @param {number} to
 * @returns {Route}
 */
function sideRoute({ corners, scale, text }, from, to) {
  const a = corners[from];
  const b = corners[to];
  const sign = Math.sign(b.x - a.x);
  const half = 34 * scale;
  const lane = a.y - 22 * scale - sign * Math.max(10, 17 * scale);
  const inset = half - 4;
  // In a flat picture, arrows start beside the commander, because there is no space under its name.
  const isLow = b.y - a.y - 92 * scale < 2 * text + 30;
  const start = isLow
    ? { x: a.x + sign * half, y: a.y - 36 * scale }
    : { x: a.x + sign * 22 * scale, y: a.y + text + 14 };
  const ends =
    from === 0
      ? [start, { x: b.x - sign * 14 * scale, y: b.y - 92 * scale }]
      : [
          { x: a.x + sign * inset, y: lane },
          { x: b.x - sign * inset, y: lane },
        ];
  // With radius 0, `straightRoute` still leaves a 6 px gap at each end.
  return straightRoute(ends[0], ends[1], 0, a);
}

/**
 * Draws the three generals, with their arrows and the messages in flight.
 * @param {Pen} pen
 * @param {Moment} moment
 * @param {Size} size
 */
export function drawTriangle(pen, moment, size) {
  const triangle = { ...moment, ...layOut(size) };
  for (const [from, to] of ARROW_ENDS) drawSide(pen, triangle, from, to);
  triangle.corners.forEach((_, id) => drawCamp(pen, triangle, id));
  const inFlight = moment.tick === 0 ? [] : moment.run.index.inFlight(moment.tick);
  for (const id of inFlight) drawMessage(pen, triangle, id);
}

/**
 * Returns the first message from one general to another, or null if it has not been delivered yet.
 * @param {Moment} moment
 * @param {number} from
 * @param {number} to
 */
export function firstMessage({ run, tick }, from, to) {
  const { messages } = run.trace;
  const id = messages.from.findIndex((sender, i) => sender === from && messages.to[i] === to);
  const isDelivered = messages.arrived[id] <= tick && finalOutcome(run.trace, id) === 'delivered';
  return isDelivered
    ? { value: valueAsOrder(run, messages.value[id]), isLie: run.index.isLie(id) }
    : null;
}

/**
 * @param {Pen} pen
 * @param {Triangle} triangle
 * @param {number} from
 * @param {number} to
 */
function drawSide(pen, triangle, from, to) {
  const message = firstMessage(triangle, from, to);
  if (!message) return;
  const { text, hasWords, corners } = triangle;
  const other = from === 0 && firstMessage(triangle, 0, 3 - to);
  const differs = Boolean(other && other.value !== message.value);
  const route = sideRoute(triangle, from, to);
  const at = route.at(0.48);
  const { value } = message;
  drawMessageArrow(pen, { route, values: [value], hasFalse: from === 0 ? differs : message.isLie });
  const length = distanceBetween(route.from, route.to);
  const label = value ? orderName(value, hasWords && length > SHORT_ARROW_MAX) : t('stage-lost');
  drawTag(pen, at, { value, text: label }, text);
  if (message.isLie && from > 0) {
    pen.text(t('worlds-lie'), at.x, at.y + (from === 1 ? -1.2 : 1.8) * text, 'label-lie');
  }
  if (!differs || to === 1 || !hasWords || route.to.y < corners[0].y + 2 * text + 14) return;
  wrapText(t('stage-conflict'), 94, FONT_SIZE_MIN).forEach((line, i) =>
    pen.text(line, corners[0].x, route.to.y - 4 + 13 * i, 'label-lie'),
  );
}

/**
 * @param {Pen} pen
 * @param {Triangle} triangle
 * @param {number} id
 */
function drawCamp(pen, { run, tick, corners, scale, text, hasWords }, id) {
  const { x, y } = corners[id];
  const isTraitor = run.index.faults.isByzantine(tick, id);
  const value = id === 0 ? heldOrder(run, tick, id) : run.index.decision(tick, id);
  const hasGeneral = scale >= GENERAL_SCALE_MIN;
  pen.group({ x: hasGeneral ? x + 8 * scale : x, y, scale, data: { node: id } }, () => {
    drawTents(pen, 'tent');
    if (!isTraitor) drawBanner(pen, valueAsOrder(run, value), scale);
    if (hasGeneral) return drawGeneral(pen, { id, isCommander: id === 0, isTraitor });
    if (isTraitor) pen.group({ y: -62, scale: 1.5 }, drawMask);
    if (id === 0) pen.group({ y: isTraitor ? -79 : -85 }, drawCrown);
  });
  const name = hasWords || id === 0 ? roleName(run, id) : String(id);
  pen.text(name, x, y + text + 9 * scale, isTraitor ? 'name-traitor' : 'name', { size: text });
}

/**
 * Draws a message in flight as a rider. A message to the commander has no arrow, so it is a dot.
 * @param {Pen} pen
 * @param {Triangle} triangle
 * @param {number} id
 */
function drawMessage(pen, triangle, id) {
  const { run, tick, corners, scale } = triangle;
  const { from, to, value } = run.trace.messages;
  const share = transitProgress({ trace: run.trace, now: tick }, id);
  const order = valueAsOrder(run, value[id]) ?? 'u';
  if (to[id] === 0) {
    const { x, y } = pointBetween(corners[from[id]], corners[0], share);
    drawValueSymbol(pen, order, x, y - 20 * scale, 4);
    return;
  }
  const { x, y, angle } = sideRoute(triangle, from[id], to[id]).at(0.15 + 0.75 * share);
  const size = Math.max(0.3, 0.42 * scale);
  pen.group({ x, y: y + 24 * size, scale: size, data: { message: id } }, () => {
    pen.move(0, -34).line(0, -100).paint('ink-line', { width: 3 });
    const style = run.index.carriesFalseValue(id) ? 'rider-lie' : 'rider';
    pen.group({ flip: Math.cos(angle) < 0 }, () => drawRider(pen, style));
    pen.group({ y: -100, scale: 1.7 }, () => drawFlag(pen, order, 1.7 * size));
  });
}
