// Arranges the node cards on an ellipse, in two rows or in two columns, whichever lets the cards
// show the most detail. Node ids increase clockwise. The route of a message curves around any cards
// between its sender and its receiver.

import { angleBetween, pointsOnUnitCircle, pointAround, pointBetween } from '../../draw/points.js';
import { boxAround, boxCenter, overlaps } from '../../draw/text-layout.js';
import { normalizePositions } from '../../views/stage/dots/arrangements.js';
import { bentRoute, cacheRoutes } from '../../views/stage/route.js';
import { cardFormat, TALLIES_MAX } from './content.js';

/** @import { Box, Point, Size } from '../../draw/pen.js' */
/** @import { Route } from '../../views/stage/route.js' */
/** @import { Frame, Scene } from '../../views/stage/scene.js' */

/** @typedef {ReturnType<typeof layOut>} CardLayout */
/** @typedef {Frame<CardLayout>} CardFrame */

/**
 * The dimensions of a card, in px. `linesBesideDisc` is the number of lines next to the disc that
 * has the node's name and timer. `gap` is the minimum space between two cards.
 */
const LARGE_CARD = {
  width: 200,
  padding: 9,
  line: 19,
  linesBesideDisc: 3,
  disc: 19,
  foot: 30,
  gap: { x: 70, y: 36 },
};
const MEDIUM_CARD = {
  ...LARGE_CARD,
  width: 168,
  padding: 5,
  line: 17,
  linesBesideDisc: 1,
  disc: 9,
  foot: 24,
  gap: { x: 50, y: 26 },
};
const SMALL_CARD = { ...MEDIUM_CARD, width: 140, gap: { x: 36, y: 20 } };
const TINY_CARD = { ...MEDIUM_CARD, width: 112, gap: { x: 16, y: 14 } };
/**
 * The height in px of a tally (a count of votes or similar answers) on a card. The `full` form
 * includes a row with each node's answer, and the `short` form does not.
 */
export const TALLY_HEIGHT = { full: 38, short: 17 };
/**
 * With more nodes than this, the stage draws the nodes of a Python program as plain discs instead
 * of cards that show their state.
 */
export const CARDS_MAX = 9;
const LINE_COUNT = { min: 2, max: 5 };
/**
 * The height in px to keep free above and below a node's card, for small labels such as "restart"
 * or a client's command.
 */
export const TAG_HEIGHT = 15;
/**
 * The sideways offsets in px to try for a route's control point, from the straightest to the most
 * curved.
 */
const BEND_OFFSETS = [14, -30, 50, -70, 90, -110, 130, -160, 190, -230, 270];
const ROUTE_SAMPLES = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];
const MESSAGE_GLYPHS_MAX = 150;

/**
 * Returns the cards' boxes, extended to include the small labels (tags) above and below them.
 * @param {{boxes: Box[]}} layout
 * @returns {Box[]}
 */
export const boxesIncludingTags = ({ boxes }) =>
  boxes.map((box) => ({ ...box, y: box.y - TAG_HEIGHT, height: box.height + 2 * TAG_HEIGHT }));

/**
 * Arranges the nodes in two columns. With an odd number, node 0 is centred above them.
 * @param {number} n
 * @returns {Point[]}
 */
function arrangeInColumns(n) {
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
const arrangeInRows = (n) => arrangeInColumns(n).map(({ x, y }) => ({ x: y, y: -x }));

/**
 * Stretches an arrangement of points so that the cards centred on them fill an area.
 * @param {Point[]} points
 * @param {Box} area
 * @param {Size} card
 * @returns {Point[]}
 */
function stretchToArea(points, area, card) {
  const center = boxCenter(area);
  return normalizePositions(points).map(({ x, y }) => ({
    x: center.x + (x * (area.width - card.width)) / 2,
    y: center.y + (y * (area.height - card.height)) / 2,
  }));
}

/**
 * Returns the first arrangement in which the cards keep their minimum distance. The ellipse is
 * first tried with larger gaps, because a flat one has little space in its middle.
 * @param {number} n
 * @param {Box} area
 * @param {Size} card
 * @param {Point} gap
 * @returns {Point[] | undefined}
 */
function arrangeCards(n, area, card, gap) {
  if (card.height > area.height || card.width > area.width) return undefined;
  const areApart = (/** @type {Point[]} */ all, /** @type {number} */ gaps) =>
    all.every((a, i) =>
      all
        .slice(0, i)
        .every(
          (b) =>
            Math.abs(a.x - b.x) >= card.width + gaps * gap.x ||
            Math.abs(a.y - b.y) >= card.height + gaps * gap.y,
        ),
    );
  // Four tall cards go in columns, because on an ellipse they would leave no space for labels.
  const first = n === 4 && card.height > 0.8 * card.width ? arrangeInColumns : pointsOnUnitCircle;
  return [first, arrangeInColumns, arrangeInRows, pointsOnUnitCircle]
    .map((shape) => stretchToArea(shape(n), area, card))
    .find((all, i) => areApart(all, i === 0 ? 1.3 : 1));
}

/**
 * The route between two cards: the straightest curve that avoids all other cards.
 * @param {Point} from
 * @param {Point} to
 * @param {Point[]} nodes
 * @param {Size} card
 * @param {Size} size the size of the stage
 * @returns {Route}
 */
function routeBetween(from, to, nodes, card, size) {
  const rx = card.width / 2 + 4;
  const ry = card.height / 2 + 4;
  /**
   * Where the line from the middle of a card to a point leaves the card.
   * @param {Point} node
   * @param {Point} target
   */
  const edge = (node, target) => {
    const fraction = Math.min(rx / Math.abs(target.x - node.x), ry / Math.abs(target.y - node.y));
    return pointBetween(node, target, fraction);
  };
  if (from === to) {
    const side = from.y < size.height / 2 ? 1 : -1;
    const y = from.y + side * ry;
    const bend = { x: from.x, y: y + side * 50 };
    return bentRoute({ x: from.x - 16, y }, bend, { x: from.x + 16, y });
  }
  const middle = pointBetween(edge(from, to), edge(to, from), 0.5);
  const routes = BEND_OFFSETS.map((offset) => {
    const bend = pointAround(middle, angleBetween(from, to) + Math.PI / 2, offset);
    return bentRoute(edge(from, bend), bend, edge(to, bend));
  });
  const others = nodes
    .filter((node) => node !== from && node !== to)
    .map((node) => boxAround(node, rx, ry));
  const isFree = (/** @type {Point} */ point) => {
    const spot = boxAround(point, 0);
    return overlaps({ x: 0, y: 0, ...size }, spot) && !others.some((box) => overlaps(box, spot));
  };
  return (
    routes.find(({ at }) => ROUTE_SAMPLES.every((fraction) => isFree(at(fraction)))) ?? routes[0]
  );
}

/**
 * Returns how many lines of fields and how many vote counts (`tallySlots`) a node's card has
 * (`actual`), and how many the layout reserves space for (`reserved`). An added fault can prevent
 * some fields from ever appearing. So that the cards do not move then, a program with a field
 * `quorum` always gets the maximum space, or space for at least one vote count if it has a log.
 * Any other program with lists gets space for all lines.
 * @param {Scene['trace']} trace
 */
function contentSizes(trace) {
  const { names, reservedNames, hasRole, hasLists, hasQuorum, hasLog, tallySlots } =
    cardFormat(trace);
  const role = Number(hasRole);
  const beside = trace.header.program?.wake
    ? LARGE_CARD.linesBesideDisc
    : Math.min(LARGE_CARD.linesBesideDisc, names.length + role);
  const lines = Math.min(
    Math.max(reservedNames.length + role, beside, LINE_COUNT.min),
    LINE_COUNT.max,
  );
  const actual = { lines, tallySlots };
  if (!hasQuorum)
    return { actual, reserved: hasLists ? { ...actual, lines: LINE_COUNT.max } : actual };
  const reserved = hasLog
    ? { lines, tallySlots: Math.max(1, tallySlots) }
    : { lines: LINE_COUNT.max, tallySlots: TALLIES_MAX };
  return { actual, reserved };
}

/**
 * The card formats to try, from the most detailed to the most compact.
 * @param {number} maxLines the maximum number of lines
 */
function candidateCardSizes(maxLines) {
  const { full, short } = TALLY_HEIGHT;
  const fewerLines = Math.min(maxLines, LINE_COUNT.max - 1);
  return [
    { ...LARGE_CARD, lines: maxLines, tally: full },
    { ...LARGE_CARD, lines: fewerLines, tally: full },
    { ...MEDIUM_CARD, lines: fewerLines, tally: full },
    { ...SMALL_CARD, lines: fewerLines, tally: full },
    { ...MEDIUM_CARD, lines: fewerLines, tally: short },
    { ...SMALL_CARD, lines: fewerLines, tally: short },
    { ...SMALL_CARD, lines: LINE_COUNT.min, tally: short },
    { ...TINY_CARD, lines: LINE_COUNT.min, tally: short },
    { ...TINY_CARD, lines: LINE_COUNT.min, tally: 0 },
    { ...TINY_CARD, lines: 1, tally: 0 },
    { ...TINY_CARD, lines: 1, tally: 0, foot: 0 },
  ];
}

/**
 * Chooses the most detailed format in which all node cards fit the area, and positions the cards.
 * In a small area the cards show less, rather than using smaller text.
 * @param {Scene['trace']} trace
 * @param {Box} area
 */
function fitCards(trace, area) {
  const { n } = trace.header;
  const { actual, reserved } = contentSizes(trace);
  const forms = candidateCardSizes(reserved.lines);
  /**
   * @param {(typeof forms)[number]} form
   * @param {typeof actual} content
   */
  function cardSize({ width, padding, line, lines, disc, tally, foot }, content) {
    const head = Math.max(2 * disc + 4, line * Math.min(lines, content.lines) + 2);
    const below = content.tallySlots * tally + (cardFormat(trace).hasFooter ? foot : 6);
    return { width, height: 2 * padding + head + below };
  }
  const arrangements = forms.map((form) =>
    arrangeCards(n, area, cardSize(form, reserved), form.gap),
  );
  const form = forms[arrangements.findIndex(Boolean)] ?? forms[forms.length - 1];
  const card = cardSize(form, actual);
  const nodes = arrangements.find(Boolean) ?? stretchToArea(arrangeInColumns(n), area, card);
  return { nodes, card, form: { ...form, lines: Math.min(form.lines, actual.lines) } };
}

/**
 * Lays out the cards and their routes on a stage of the given size.
 * @param {Scene} scene
 * @param {Size} size
 */
export function layOut({ trace }, size) {
  const margin = Math.max(10, size.width / 40);
  const area = {
    x: margin,
    y: TAG_HEIGHT,
    width: size.width - 2 * margin,
    height: size.height - 2 * TAG_HEIGHT,
  };
  const { nodes, card, form } = fitCards(trace, area);
  const route = cacheRoutes(nodes, (from, to) => routeBetween(from, to, nodes, card, size));
  return {
    nodes,
    card,
    form,
    size,
    boxes: nodes.map((node) => boxAround(node, card.width / 2, card.height / 2)),
    outline: { rx: card.width / 2, ry: card.height / 2, isBox: true },
    route,
    /** @type {(from: Point, to: Point) => Point} */
    bendOf: (from, to) => route(nodes.indexOf(from), nodes.indexOf(to)).bend,
    figuresMax: MESSAGE_GLYPHS_MAX,
  };
}
