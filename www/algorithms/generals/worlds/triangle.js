// Draws a commander and two lieutenants as a triangle, with arrows for what they tell each other. A
// corner can also stand for a group of generals. Their tents start on a ring, and gather into
// groups as the run plays.

import {
  drawCrown,
  drawValueSymbol,
  drawFlag,
  drawMask,
  addRoundedRect,
} from '../../../draw/glyphs.js';
import { distanceBetween, pointBetween } from '../../../draw/points.js';
import { transitProgress } from '../../../views/stage/messages.js';
import {
  drawBanner,
  drawGeneral,
  drawRider,
  drawTents,
  GENERAL_SCALE_MIN,
} from '../stage/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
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

/** @typedef {{ run: Run, tick: number, groupSize: number }} Moment */
/** @typedef {Moment & ReturnType<typeof layOut>} Triangle */

/**
 * When several generals act as one group, their tents move together during playback. They have
 * arrived after this fraction of the run.
 */
const MERGE_FRACTION = 0.3;
/** The distance between the tents of a group, in px at scale 1. */
const TENT_SPACING = 50;
/** The minimum picture width, in px, for writing names and values as words. */
const WORDS_WIDTH_MIN = 250;
/**
 * If the two lower groups of generals are closer than this to the middle of the picture, in px, the
 * arrows between them are drawn below the groups.
 */
const ARROW_ROOM_MIN = 26;
/** An arrow up to this length, in px, gets a letter instead of a word. */
const SHORT_ARROW_MAX = 80;
/**
 * The arrows of the triangle, as pairs of sender and receiver. Corner 0 is the commander, and
 * corners 1 and 2 are the lieutenants.
 */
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

/**
 * @param {Moment} moment
 * @param {Size} size
 */
function layOut({ run, tick, groupSize }, { width, height }) {
  const { n, ticks } = run.trace.header;
  const groupSpread = TENT_SPACING * (groupSize - 1);
  const hasWords = width >= WORDS_WIDTH_MIN;
  const scale = Math.min(1.15, width / ((hasWords ? 270 : 225) + 2.6 * groupSpread), height / 290);
  const text = textSize(scale);
  const side = Math.min(
    width / 2 - (groupSpread / 2 + (groupSpread ? 52 : 38)) * scale,
    0.6 * height,
  );
  const half = (groupSpread / 2 + 34) * scale;
  // Between close groups there is no space for arrows, so they run under them.
  const isClose = groupSize > 1 && side - half < ARROW_ROOM_MIN;
  const names = groupSize > 1 ? text + 14 * scale + (isClose ? 62 : 10) : text + 18;
  const triangleHeight = Math.min(height - names - 104 * scale, Math.max(2.2 * side, 170));
  const top = (height - names - triangleHeight + 104 * scale) / 2;
  const corners = [0, -1, 1].map((x) => ({
    x: width / 2 + x * side,
    y: top + (x ? triangleHeight : 0),
  }));
  const mergeProgress =
    groupSize === 1 ? 1 : Math.min(1, tick / Math.max(1, MERGE_FRACTION * ticks));
  const nodes = Array.from({ length: n }, (_, id) => {
    const corner = Math.floor(id / groupSize);
    const angle = (2 * Math.PI * (id - (groupSize - 1) / 2)) / n;
    const onRing = {
      x: width / 2 - (side + (groupSpread / 2) * scale) * Math.sin(angle),
      y:
        top +
        (triangleHeight * (Math.cos(Math.PI / n) - Math.cos(angle))) / (1 + Math.cos(Math.PI / n)),
    };
    const offset =
      (corner === 0 ? -1 : 1) * (TENT_SPACING * (id % groupSize) - groupSpread / 2) * scale;
    return pointBetween(
      onRing,
      { x: corners[corner].x + offset, y: corners[corner].y },
      mergeProgress,
    );
  });
  return { scale, hasWords, text, corners, nodes, mergeProgress, half, isClose };
}

/**
 * @param {Triangle} triangle
 * @param {number} from
 * @param {number} to like `from`, a corner of the triangle
 * @returns {Route}
 */
function sideRoute({ corners, scale, text, half, groupSize, isClose }, from, to) {
  const a = corners[from];
  const b = corners[to];
  const sign = Math.sign(b.x - a.x);
  const gap = groupSize > 1 ? 16 * scale : 0;
  const lane = a.y + (isClose ? 40 : -22 * scale) - sign * Math.max(10, 17 * scale);
  const inset = isClose ? -half / 2 : half + gap - 4;
  // In a flat picture, arrows start beside the commander, because there is no space under its name.
  const isLow = b.y - a.y - 92 * scale - gap < 2 * text + 30;
  const start = isLow
    ? { x: a.x + sign * (half + gap), y: a.y - 36 * scale }
    : { x: a.x + sign * 22 * scale, y: a.y + text + 14 + gap };
  const ends =
    from === 0
      ? [start, { x: b.x - sign * 14 * scale, y: b.y - 92 * scale - gap / 2 }]
      : [
          { x: a.x + sign * inset, y: lane },
          { x: b.x - sign * inset, y: lane },
        ];
  // With radius 0, `straightRoute` still leaves a 6 px gap at each end.
  return straightRoute(ends[0], ends[1], 0, a);
}

/**
 * Draws the three generals or groups, with their arrows and the messages in flight.
 * @param {Pen} pen
 * @param {Moment} moment
 * @param {Size} size
 */
export function drawTriangle(pen, moment, size) {
  const triangle = { ...moment, ...layOut(moment, size) };
  const { mergeProgress, nodes, groupSize, corners } = triangle;
  if (mergeProgress === 1) for (const [from, to] of ARROW_ENDS) drawSide(pen, triangle, from, to);
  if (groupSize > 1) {
    pen.group({ opacity: mergeProgress ** 4 }, () =>
      corners.forEach((_, i) => drawGroup(pen, triangle, i, roleName(moment.run, i))),
    );
  }
  nodes.forEach((_, id) => drawCamp(pen, triangle, id));
  const inFlight = moment.tick === 0 ? [] : moment.run.index.inFlight(moment.tick);
  for (const id of inFlight) drawMessage(pen, triangle, id);
}

/**
 * Returns the first message from one corner of the triangle to another, or null if that message has
 * not been delivered yet. A corner is a general or a group of generals.
 * @param {Moment} moment
 * @param {number} from
 * @param {number} to the receiving corner
 */
export function firstMessage({ run, tick, groupSize }, from, to) {
  const { messages } = run.trace;
  const cornerOf = (/** @type {number} */ node) => Math.floor(node / groupSize);
  const id = messages.from.findIndex(
    (sender, i) => cornerOf(sender) === from && cornerOf(messages.to[i]) === to,
  );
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
 * @param {number} corner
 * @param {string} name of the general as whom the group acts
 */
function drawGroup(pen, { corners, scale, half, text, hasWords, isClose }, corner, name) {
  const { x, y } = corners[corner];
  const top = y - 102 * scale;
  const width = 2 * half + 24 * scale;
  const bottom = y + 14 * scale;
  const box = { x: x - width / 2, y: top, width, height: bottom - top };
  addRoundedRect(pen, box, 14 * scale).paint('group-ring');
  const role = t('worlds-acts-as', { role: name });
  const fits = hasWords && estimateTextWidth(role, text, 600) < 1.3 * width;
  const isCovered = corner === 0 && corners[1].y - 102 * scale < bottom + text + 6;
  if (isCovered) return;
  const short = isClose && corner > 0 ? String(corner) : name;
  pen.text(fits ? role : short, x, bottom + text + 3, 'group-name', { size: text });
}

/**
 * @param {Pen} pen
 * @param {Triangle} triangle
 * @param {number} id
 */
function drawCamp(pen, { run, tick, nodes, scale, text, hasWords, groupSize, mergeProgress }, id) {
  const { x, y } = nodes[id];
  const isTraitor = run.index.faults.isByzantine(tick, id);
  const value = id === 0 ? heldOrder(run, tick, id) : run.index.decision(tick, id);
  const hasGeneral = groupSize === 1 && scale >= GENERAL_SCALE_MIN;
  pen.group({ x: hasGeneral ? x + 8 * scale : x, y, scale, data: { node: id } }, () => {
    drawTents(pen, 'tent');
    // Of the generals that together act as the commander, only the real commander has a flag,
    // because that group just gives the order.
    if (!isTraitor && (id === 0 || id >= groupSize))
      drawBanner(pen, valueAsOrder(run, value), scale);
    if (hasGeneral) return drawGeneral(pen, { id, isCommander: id === 0, isTraitor });
    if (isTraitor) pen.group({ y: -62, scale: 1.5 }, drawMask);
    if (id === 0) pen.group({ y: isTraitor ? -79 : -85 }, drawCrown);
  });
  // A merged group has one shared name, which `drawGroup` draws.
  if (groupSize > 1 && mergeProgress === 1) return;
  const name = groupSize === 1 && (hasWords || id === 0) ? roleName(run, id) : String(id);
  pen.text(name, x, y + text + 9 * scale, isTraitor ? 'name-traitor' : 'name', { size: text });
}

/**
 * Draws a message in flight: as a rider between single generals, or as a dot between groups, which
 * exchange too many messages for riders. Messages inside a merged group are not drawn.
 * @param {Pen} pen
 * @param {Triangle} triangle
 * @param {number} id
 */
function drawMessage(pen, triangle, id) {
  const { run, tick, nodes, groupSize, scale, mergeProgress } = triangle;
  const { from, to, value } = run.trace.messages;
  const share = transitProgress({ trace: run.trace, now: tick }, id);
  const order = valueAsOrder(run, value[id]) ?? 'u';
  const [start, end] = [from[id], to[id]].map((node) => Math.floor(node / groupSize));
  if (start === end && mergeProgress === 1) return;
  if (groupSize > 1 || end === 0) {
    const { x, y } = pointBetween(nodes[from[id]], nodes[to[id]], share);
    drawValueSymbol(pen, order, x, y - 20 * scale, 4);
    return;
  }
  const { x, y, angle } = sideRoute(triangle, start, end).at(0.15 + 0.75 * share);
  const size = Math.max(0.3, 0.42 * scale);
  pen.group({ x, y: y + 24 * size, scale: size, data: { message: id } }, () => {
    pen.move(0, -34).line(0, -100).paint('ink-line', { width: 3 });
    const style = run.index.carriesFalseValue(id) ? 'rider-lie' : 'rider';
    pen.group({ flip: Math.cos(angle) < 0 }, () => drawRider(pen, style));
    pen.group({ y: -100, scale: 1.7 }, () => drawFlag(pen, order, 1.7 * size));
  });
}
