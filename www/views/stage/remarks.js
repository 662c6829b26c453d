// Draws the remarks of a lesson as bubbles that point at nodes. A bubble takes the position with
// the least overlap. If it would hide a node in every position, it is left out.

import { textWidth } from '../../draw/pen.js';
import { boxAround, wrapText } from '../../draw/text-layout.js';

/** @import { Box, Ellipse, Pen, Point, Size } from '../../draw/pen.js' */
/** @import { Route } from './route.js' */
/** @import { Frame } from './scene.js' */

/**
 * @typedef {object} Space
 * @property {Size} size
 * @property {Box[]} obstacles what a bubble must not cover
 * @property {Route[]} routes the paths of messages, which a bubble avoids if it can
 * @property {number} [routeWidth] the width of a path, with the messages on it
 */

const DIRECTIONS = 24;
/** How far a bubble may be from its node, in px. */
const GAPS = [12, 22, 40, 64, 100, 150];
/** The widths that a text may have, in multiples of its size. */
const WIDTHS = [16, 11, 24];
/** A bubble covers at most this share of an obstacle. */
const COVERED_MAX = 0.15;
/** The same among cards, which have text up to their edges. */
const CARD_COVERED_MAX = 0.06;
/** Among more messages or links, there is no free space between them. */
const ROUTES_MAX = 200;

/** @param {Box} box @param {Box[]} others @returns {number} in square px */
const coveredBy = ({ x, y, width, height }, others) =>
  others.reduce(
    (area, other) =>
      area +
      Math.max(0, Math.min(x + width, other.x + other.width) - Math.max(x, other.x)) *
        Math.max(0, Math.min(y + height, other.y + other.height) - Math.max(y, other.y)),
    0,
  );

/** @param {Point} point @param {Box} box @returns {Point} the nearest point of the box */
const nearestIn = ({ x, y }, box) => ({
  x: Math.max(box.x, Math.min(x, box.x + box.width)),
  y: Math.max(box.y, Math.min(y, box.y + box.height)),
});

/** The positions around a node, inside the picture.
 * @param {Ellipse} node @param {Size} bubble @param {Size} size @returns {Box[]} */
function boxesAround(node, { width, height }, size) {
  const inside = { x: 4, y: 4, width: size.width - width - 8, height: size.height - height - 8 };
  if (inside.width < 0 || inside.height < 0) return [];
  return GAPS.flatMap((gap) =>
    Array.from({ length: DIRECTIONS }, (_, i) => {
      const angle = (2 * Math.PI * i) / DIRECTIONS;
      const x = node.x + (node.rx + gap + width / 2) * Math.cos(angle) - width / 2;
      const y = node.y + (node.ry + gap + height / 2) * Math.sin(angle) - height / 2;
      return { ...nearestIn({ x, y }, inside), width, height };
    }),
  );
}

/** @param {string} text @param {number} font its size @param {Ellipse & { isBox?: boolean }} node
 * @param {Space} space */
function placeBubble(text, font, node, { size, obstacles, routes, routeWidth = 16 }) {
  const lines = routes.flatMap((route) =>
    Array.from({ length: 13 }, (_, i) => boxAround(route.at(i / 12), routeWidth / 2)),
  );
  const limit = node.isBox ? CARD_COVERED_MAX : COVERED_MAX;
  const otherCards = node.isBox
    ? obstacles.filter((one) => !coveredBy(boxAround(node, 1), [one]))
    : [];
  const options = WIDTHS.flatMap((most, rank) => {
    const rows = wrapText(text, most * font, font);
    const width = Math.max(...rows.map((row) => textWidth(row, font, 500))) + 1.4 * font;
    const height = (1.3 * rows.length + 0.8) * font;
    return boxesAround(node, { width, height }, size).flatMap((box) => {
      const covered = coveredBy(box, obstacles);
      const hides = (/** @type {Box} */ other) =>
        coveredBy(box, [other]) > limit * Math.min(width * height, other.width * other.height);
      if (covered > 0 && obstacles.some(hides)) return [];
      const { x, y } = nearestIn(node, box);
      const crosses = (/** @type {number} */ share) =>
        coveredBy(
          boxAround({ x: x + share * (node.x - x), y: y + share * (node.y - y) }, 1),
          otherCards,
        ) > 0;
      if ([0.2, 0.4, 0.6].some(crosses)) return [];
      const distance = Math.hypot(x - node.x, y - node.y);
      return { rows, box, cost: 4 * covered + coveredBy(box, lines) + 5 * distance + 150 * rank };
    });
  });
  return options.sort((a, b) => a.cost - b.cost).at(0);
}

/** @param {Pen} pen @param {{ text: string, node: Ellipse & { isBox?: boolean } }[]} remarks @param {Space} space */
export function drawBubbles(pen, remarks, space) {
  const font = Math.max(11, Math.min(15, space.size.width / 36, space.size.height / 30));
  const obstacles = [...space.obstacles];
  for (const { text, node } of remarks) {
    const bubble = placeBubble(text, font, node, { ...space, obstacles });
    if (!bubble) continue;
    const { box, rows } = bubble;
    obstacles.push({ x: box.x - 6, y: box.y - 6, width: box.width + 12, height: box.height + 12 });
    const from = nearestIn(node, box);
    const [dx, dy] = [from.x - node.x, from.y - node.y];
    const norm = node.isBox ? Math.max : Math.hypot;
    const share = 1 / Math.max(1, norm(Math.abs(dx / node.rx), Math.abs(dy / node.ry)));
    const tip = { x: node.x + share * dx, y: node.y + share * dy };
    pen.move(from.x, from.y).line(tip.x, tip.y).paint('bubble');
    pen.ellipse(tip.x, tip.y, 3).paint('arrow-accent');
    pen.rect(box.x, box.y, box.width, box.height).paint('bubble');
    rows.forEach((row, i) =>
      pen.text(row, box.x + box.width / 2, box.y + (1.4 + 1.3 * i) * font, 'bubble-text', {
        size: font,
      }),
    );
  }
}

/** @param {Pen} pen @param {Frame} frame */
export function drawRemarks(pen, frame) {
  const { layout, skin, trace } = frame;
  const { nodes, outline, size, legend } = layout;
  const remarks = frame.remarks.flatMap(({ text, node }) => {
    const at = nodes[node ?? -1];
    if (!at || node === null) return [];
    // A pointer ends below the decision on the lower edge of a card.
    const more =
      outline.isBox && frame.index.decision(frame.t, node) !== null ? outline.rx / 16 : 0;
    const [x, y] = [at.x + outline.x, at.y + outline.y + more];
    return { text, node: { ...outline, x, y, ry: outline.ry + more } };
  });
  if (remarks.length === 0) return;
  const { from, to, length } = trace.messages;
  const hasRoutes = length <= ROUTES_MAX && (frame.generals || outline.isBox);
  const sent = hasRoutes ? Array.from(from, (sender, id) => [sender, to[id]]) : [];
  const pairs = trace.header.edges.length > 0 ? trace.header.edges : sent;
  const foot = 9 + 19 * (legend?.rows ?? 1);
  drawBubbles(pen, remarks, {
    size,
    obstacles: [
      ...skin.obstacles(layout),
      ...(skin.occupied?.(frame) ?? []),
      ...(legend ? [{ x: 0, y: size.height - foot, width: size.width, height: foot }] : []),
    ],
    routes: pairs.length > ROUTES_MAX ? [] : pairs.map(([a, b]) => layout.route(a, b)),
    routeWidth: outline.isBox ? 56 : undefined,
  });
}
