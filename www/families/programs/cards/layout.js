// Where the cards are: on an ellipse, in two rows or in two columns, whichever lets them be
// largest. Ids go clockwise. A route bends round the cards between its ends.

import { boxAround } from '../../../draw/text-layout.js';
import { legendHeight } from '../../../views/stage/legend.js';
import { cacheRoutes, measure } from '../../../views/stage/route.js';
import { formatOf, TALLIES_MAX } from './content.js';

/** @import { Box, Point, Size } from '../../../draw/pen.js' */
/** @import { Route } from '../../../views/stage/route.js' */
/** @import { Frame, Scene } from '../../../views/stage/scene.js' */

/** @typedef {NonNullable<ReturnType<typeof layOut>>} CardLayout */
/** @typedef {Frame<CardLayout>} CardFrame */

/** The measures of a card at scale 1. The first lines stand beside its name and its timer. */
export const CARD = { width: 192, padding: 9, line: 19, beside: 3, foot: 32 };
/** The height of a tally with its chips, and without them. */
export const TALLY = { full: 38, short: 17 };
const NODES_MAX = 9;
const LINES = { least: 2, most: 5 };
/** Lines are left out before cards get smaller than `good`, and rows of the legend before they get
 * smaller than `legible`. Below `least`, nodes are dots. Down to `large`, the shape matters more
 * than the size. */
const SCALE = { least: 0.6, legible: 0.69, good: 0.74, large: 0.9, most: 1.04 };
/** The least space between two cards at scale 1, side by side and one above the other. */
const GAP = { x: 76, y: 42 };
/** A stage of this size has space for the labels of a partition above and below the cards. */
const SPACIOUS = { width: 640, height: 520 };
/** From low to high: how far the control point of a route may lie beside the straight line. */
const BOWS = [14, -30, 50, -70, 90, -110, 130, -160, 190, -230, 270];
const SHARES = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];
/** The least height of the stage for each row of the legend. */
const LEGEND_FROM = [200, 260, 340];
const FIGURES_MAX = 150;

/**
 * @param {Box} box
 * @param {Point} point
 */
const contains = (box, { x, y }) =>
  box.x <= x && x <= box.x + box.width && box.y <= y && y <= box.y + box.height;

/**
 * The cards with the tags on their upper and lower edges.
 * @param {{boxes: Box[], scale: number}} layout
 * @returns {Box[]}
 */
export const withTags = ({ boxes, scale }) =>
  boxes.map((box) => ({ ...box, y: box.y - 13 * scale, height: box.height + 26 * scale }));

/**
 * @param {number} n
 * @returns {Point[]}
 */
function onEllipse(n) {
  const angles = Array.from({ length: n }, (_, i) => (2 * Math.PI * i) / n);
  return angles.map((angle) => ({ x: Math.sin(angle), y: -Math.cos(angle) }));
}

/**
 * An odd node stands above both columns.
 * @param {number} n
 * @returns {Point[]}
 */
function inColumns(n) {
  const right = Array.from({ length: n >> 1 }, (_, i) => ({ x: 1, y: i + 1 }));
  const left = right.map(({ y }) => ({ x: -1, y })).reverse();
  return n % 2 === 1
    ? [{ x: 0, y: 0 }, ...right, ...left]
    : [...left.splice(-1), ...right, ...left];
}

/**
 * @param {number} n
 * @returns {Point[]}
 */
const inRows = (n) => inColumns(n).map(({ x, y }) => ({ x: y, y: -x }));

/**
 * Stretches points so that their cards fill an area.
 * @param {Point[]} points
 * @param {Box} area
 * @param {Size} card
 * @returns {Point[]}
 */
function stretch(points, area, card) {
  const along = (/** @type {'x' | 'y'} */ axis, /** @type {'width' | 'height'} */ side) => {
    const all = points.map((point) => point[axis]);
    const [least, span] = [Math.min(...all), Math.max(...all) - Math.min(...all)];
    const share = (/** @type {number} */ at) => (span < 1e-6 ? 0.5 : (at - least) / span);
    return all.map((at) => area[axis] + card[side] / 2 + share(at) * (area[side] - card[side]));
  };
  const ys = along('y', 'height');
  return along('x', 'width').map((x, i) => ({ x, y: ys[i] }));
}

/**
 * The height of a card at scale 1.
 * @param {number} lines
 * @param {number} foot the height of all that is below them
 */
const cardHeight = (lines, foot) => 2 * CARD.padding + Math.max(44, lines * CARD.line) + foot;

/**
 * The largest cards that fit. A flat ellipse has little space in its middle, so it is first tried
 * with larger gaps.
 * @param {number} n
 * @param {Box} area
 * @param {number} height at scale 1
 */
function arrange(n, area, height) {
  // Between four high cards on an ellipse, labels would have no space.
  const first = n === 4 && height > 0.8 * CARD.width ? inColumns : onEllipse;
  return (
    largest(n, area, height, [first, first], SCALE.large) ??
    largest(n, area, height, [first, inColumns, inRows, onEllipse], SCALE.least)
  );
}

/**
 * @param {number} n
 * @param {Box} area
 * @param {number} height of a card at scale 1
 * @param {((n: number) => Point[])[]} shapes
 * @param {number} least scale
 */
function largest(n, area, height, shapes, least) {
  for (let scale = SCALE.most; scale >= least; scale -= 0.02) {
    const card = { width: scale * CARD.width, height: scale * height };
    if (card.width > area.width || card.height > area.height) continue;
    const areApart = (/** @type {Point[]} */ all, /** @type {number} */ gaps) =>
      all.every((a, i) =>
        all
          .slice(0, i)
          .every(
            (b) =>
              Math.abs(a.x - b.x) >= card.width + gaps * GAP.x ||
              Math.abs(a.y - b.y) >= card.height + gaps * GAP.y,
          ),
      );
    const nodes = shapes
      .map((shape) => stretch(shape(n), area, card))
      .find((all, i) => areApart(all, i === 0 ? 1.6 * scale : scale));
    if (nodes) return { nodes, card, scale };
  }
  return null;
}

/**
 * @param {Point} from
 * @param {Point} to
 * @param {Point[]} nodes
 * @param {Size} card
 * @param {Size} size of the stage
 * @returns {Route}
 */
function routeBetween(from, to, nodes, card, size) {
  const [rx, ry] = [card.width / 2 + 4, card.height / 2 + 4];
  /**
   * Where the line from the middle of a card to a point leaves the card.
   * @param {Point} node
   * @param {Point} point
   */
  const edge = (node, { x, y }) => {
    const share = Math.min(rx / Math.abs(x - node.x), ry / Math.abs(y - node.y));
    return { x: node.x + share * (x - node.x), y: node.y + share * (y - node.y) };
  };
  const route = (/** @type {Point[]} */ [start, bend, end]) => ({
    from: start,
    bend,
    to: end,
    at: measure(start, bend, end),
  });
  if (from === to) {
    const side = from.y < size.height / 2 ? 1 : -1;
    return route(
      [-1, 0, 1].map((i) => ({ x: from.x + 16 * i, y: from.y + side * (i ? ry : ry + 50) })),
    );
  }
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [start, end] = [edge(from, to), edge(to, from)];
  const routes = BOWS.map((bow) => {
    const bend = {
      x: (start.x + end.x) / 2 + (bow * (from.y - to.y)) / length,
      y: (start.y + end.y) / 2 + (bow * (to.x - from.x)) / length,
    };
    return route([edge(from, bend), bend, edge(to, bend)]);
  });
  const others = nodes
    .filter((one) => one !== from && one !== to)
    .map((one) => boxAround(one, rx, ry));
  const isFree = (/** @type {Point} */ point) =>
    contains({ x: 0, y: 0, ...size }, point) && !others.some((box) => contains(box, point));
  return routes.find(({ at }) => SHARES.every((share) => isFree(at(share)))) ?? routes[0];
}

/**
 * The space for the cards. It leaves a margin for the border of a partition.
 * @param {Size} size
 * @param {number} rows of the legend
 * @returns {Box}
 */
function areaOf({ width, height }, rows) {
  const legend = legendHeight(rows);
  const isSpacious = width >= SPACIOUS.width && height >= SPACIOUS.height;
  const [top, bottom] = isSpacious ? [54, legend + 62] : [14, legend + 14];
  const used = Math.min(width - (width < SPACIOUS.width ? 24 : 56), 2.9 * height);
  return { x: (width - used) / 2, y: top, width: used, height: height - top - bottom };
}

/**
 * The lines and tallies that a card has, and those for which there is room around it. A fault can
 * keep some from ever appearing. So that no card moves then, a program with a quorum gets room for
 * all, or beside a log for one tally.
 * @param {Scene['trace']} trace
 */
function contentsOf(trace) {
  const { names, needed, hasRole, hasQuorum, hasLog, slots } = formatOf(trace);
  const role = Number(hasRole);
  const beside = trace.header.program?.wake
    ? CARD.beside
    : Math.min(CARD.beside, names.length + role);
  const lines = Math.max(LINES.least, Math.min(Math.max(needed + role, beside), LINES.most));
  const own = { lines, slots };
  if (!hasQuorum) return { own, room: own };
  const room = hasLog
    ? { lines, slots: Math.max(1, slots) }
    : { lines: LINES.most, slots: TALLIES_MAX };
  return { own, room };
}

/**
 * Cards with as much as fits. Lines below the name go first, then the chips of tallies, then more
 * lines.
 * @param {Scene['trace']} trace
 * @param {Box} area
 */
function fit(trace, area) {
  const foot = formatOf(trace).hasFoot ? CARD.foot : 4;
  const { own, room } = contentsOf(trace);
  const most = room.lines;
  /**
   * @param {number} linesMax
   * @param {number} tally its height
   */
  const attempt = (linesMax, tally) => {
    const arranged = arrange(trace.header.n, area, cardHeight(linesMax, foot + room.slots * tally));
    if (!arranged) return null;
    const lines = Math.min(linesMax, own.lines);
    const height = arranged.scale * cardHeight(lines, foot + own.slots * tally);
    return { ...arranged, card: { ...arranged.card, height }, lines, tally };
  };
  for (const [tally, least] of [
    [TALLY.full, Math.min(most, LINES.most - 1)],
    [TALLY.short, LINES.least],
  ]) {
    for (let lines = most; lines >= least; lines--) {
      const arranged = attempt(lines, tally);
      if (arranged && arranged.scale >= SCALE.good) return arranged;
    }
  }
  return attempt(LINES.least, TALLY.short) ?? attempt(LINES.least, 0);
}

/**
 * As many rows as the legend probably needs, if the stage is high enough.
 * @param {Scene['trace']} trace
 * @param {Size} size
 */
function legendRows(trace, { width, height }) {
  return Math.min(
    Math.ceil((formatOf(trace).hasLog ? 500 : 350) / (width - 36)),
    LEGEND_FROM.filter((least) => height >= least).length,
  );
}

/**
 * Null if the cards do not fit.
 * @param {Scene} scene
 * @param {Size} size
 */
export function layOut({ trace }, size) {
  if (trace.header.n > NODES_MAX) return null;
  let rows = legendRows(trace, size);
  let arranged = fit(trace, areaOf(size, rows));
  while (rows > 0 && (arranged?.scale ?? 0) < SCALE.legible)
    arranged = fit(trace, areaOf(size, --rows));
  if (!arranged) return null;
  const { nodes, card } = arranged;
  return {
    ...arranged,
    size,
    boxes: nodes.map((node) => boxAround(node, card.width / 2, card.height / 2)),
    outline: { x: 0, y: 0, rx: card.width / 2, ry: card.height / 2, isBox: true },
    route: cacheRoutes(nodes, (from, to) => routeBetween(from, to, nodes, card, size)),
    nodesOnly: false,
    figuresMax: FIGURES_MAX,
    legend: rows > 0 ? { captionY: 14, rows } : null,
  };
}
