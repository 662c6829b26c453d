// Draws the remarks of a lesson as bubbles that point at nodes. A bubble takes the position with
// the least overlap. If it would hide a node in every position, it is left out, and the
// lesson shows the remark above its text.

import { textWidth } from '../../draw/pen.js';
import { boxAround, coveredBy, wrapText } from '../../draw/text-layout.js';
import { memoizeWeak } from '../../trace/memoize.js';

/** @import { Box, Ellipse, Pen, Point, Size } from '../../draw/pen.js' */
/** @import { Figure, Unplaced } from '../../store/lesson-state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Route } from './route.js' */
/** @import { Frame, Layout } from './scene.js' */

/**
 * @typedef {object} Space
 * @property {Size} size
 * @property {Box[]} obstacles what a bubble must not cover
 * @property {Route[]} routes the paths of messages, which a bubble avoids if it can
 * @property {number} [routeWidth] the width of a path, with the messages on it
 */
/** @typedef {{ text: string, node: Ellipse & { isBox?: boolean }, figure?: Figure | null }} Note */

const DIRECTIONS = 24;
/** How far a bubble may be from its node, in px. */
const GAPS = [12, 22, 40, 64, 100, 150];
/** The widths that a text may have, in multiples of its size. */
const WIDTHS = [16, 11, 24];
/** A bubble covers at most this share of an obstacle, and nothing among cards. */
const COVERED_MAX = 0.15;
/** On a narrower stage, the messages need all the space between the cards. */
const CARDS_WIDTH_MIN = 480;
/** Among more messages or links, there is no free space between them. */
const ROUTES_MAX = 200;

/** @param {Point} point @param {Box} box @returns {Point} the nearest point of the box */
const nearestIn = ({ x, y }, box) => ({
  x: Math.max(box.x, Math.min(x, box.x + box.width)),
  y: Math.max(box.y, Math.min(y, box.y + box.height)),
});

/** The positions around a node, inside the picture.
 * @param {Note['node']} node @param {Size} bubble @param {Size} size @returns {Box[]} */
export function boxesAround(node, { width, height }, size) {
  const inside = { x: 4, y: 4, width: size.width - width - 8, height: size.height - height - 8 };
  if (inside.width < 0 || inside.height < 0) return [];
  return GAPS.flatMap((gap) =>
    Array.from({ length: DIRECTIONS }, (_, i) => {
      const angle = (2 * Math.PI * i) / DIRECTIONS;
      const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
      const norm = node.isBox ? Math.max(Math.abs(dx), Math.abs(dy)) : 1;
      const x = node.x + ((node.rx + gap + width / 2) * dx) / norm - width / 2;
      const y = node.y + ((node.ry + gap + height / 2) * dy) / norm - height / 2;
      return { ...nearestIn({ x, y }, inside), width, height };
    }),
  );
}

/** @param {Note} note @param {number} font its size @param {Space} space
 * @param {Box[]} earlier bubbles */
function placeBubble({ text, node, figure }, font, space, earlier) {
  const { size, routes, routeWidth = 16 } = space;
  if (node.isBox && size.width < CARDS_WIDTH_MIN) return null;
  const obstacles = [...space.obstacles, ...earlier];
  const lines = routes.flatMap((route) =>
    Array.from({ length: 13 }, (_, i) => boxAround(route.at(i / 12), routeWidth / 2)),
  );
  const limit = node.isBox ? 0 : COVERED_MAX;
  const scale = font / 12;
  const { width: least = 0, height: below = 0 } = figure?.size ?? {};
  const otherCards = node.isBox
    ? obstacles.filter((one) => !coveredBy(boxAround(node, 1), [one]))
    : [];
  const options = WIDTHS.flatMap((most, rank) => {
    const rows = wrapText(text, Math.max(most * font, scale * least), font);
    const width =
      Math.max(scale * least, ...rows.map((row) => textWidth(row, font, 500))) + 1.4 * font;
    const height = (1.3 * rows.length + 0.8) * font + (figure ? scale * (below + 6) : 0);
    return boxesAround(node, { width, height }, size).flatMap((box) => {
      const covered = coveredBy(box, obstacles);
      const hides = (/** @type {Box} */ other) =>
        coveredBy(box, [other]) > limit * Math.min(width * height, other.width * other.height);
      if (covered > 0 && obstacles.some(hides)) return [];
      const { x, y } = nearestIn(node, box);
      const pointer = [0.2, 0.4, 0.6].map((share) =>
        boxAround({ x: x + share * (node.x - x), y: y + share * (node.y - y) }, 1),
      );
      const crosses = (/** @type {Box[]} */ all) => pointer.some((one) => coveredBy(one, all) > 0);
      if (crosses(otherCards)) return [];
      const distance = Math.hypot(x - node.x, y - node.y);
      const cost = 4 * covered + coveredBy(box, lines) + 5 * distance + 150 * rank;
      return { rows, box, cost: cost + (crosses(earlier) ? 3000 : 0) };
    });
  });
  const best = options.sort((a, b) => a.cost - b.cost).at(0);
  return best && { ...best, node, font, figure, scale };
}

/** @param {Note[]} notes @param {Space} space @returns for each note its bubble, if it has room */
function placeBubbles(notes, space) {
  const font = Math.max(11, Math.min(15, space.size.width / 36, space.size.height / 30));
  /** @type {Box[]} */
  const earlier = [];
  return notes.map((note) => {
    const bubble = placeBubble(note, font, space, earlier);
    if (!bubble) return null;
    const { x, y, width, height } = bubble.box;
    earlier.push({ x: x - 6, y: y - 6, width: width + 12, height: height + 12 });
    return bubble;
  });
}

/** @param {Pen} pen @param {Note[]} notes @param {Space} space */
export const drawBubbles = (pen, notes, space) => paintBubbles(pen, placeBubbles(notes, space));

/** @param {Pen} pen @param {ReturnType<typeof placeBubbles>} bubbles */
function paintBubbles(pen, bubbles) {
  // Pointers pass below other bubbles.
  const placed = bubbles.filter((one) => one !== null);
  for (const { box, node } of placed) {
    const from = nearestIn(node, box);
    const [dx, dy] = [from.x - node.x, from.y - node.y];
    const norm = node.isBox ? Math.max : Math.hypot;
    const share = 1 / Math.max(1, norm(Math.abs(dx / node.rx), Math.abs(dy / node.ry)));
    const tip = { x: node.x + share * dx, y: node.y + share * dy };
    pen.move(from.x, from.y).line(tip.x, tip.y).paint('bubble');
    pen.ellipse(tip.x, tip.y, 3).paint('arrow-accent');
  }
  for (const { box, rows, font, figure, scale } of placed) {
    pen.rect(box.x, box.y, box.width, box.height).paint('bubble');
    rows.forEach((row, i) =>
      pen.text(row, box.x + box.width / 2, box.y + (1.4 + 1.3 * i) * font, 'bubble-text', {
        size: font,
      }),
    );
    if (!figure) continue;
    const x = box.x + (box.width - scale * figure.size.width) / 2;
    const y = box.y + box.height - scale * (figure.size.height + 7);
    pen.group({ x, y, scale }, () => figure.draw(pen));
  }
}

/** The bubbles that were placed last. Most frames of a run have the same as the one before.
 * @type {(layout: Layout) => {key: string, bubbles: ReturnType<typeof placeBubbles>}} */
const lastIn = memoizeWeak(() => ({ key: '', bubbles: [] }));

/** The remarks that point at nodes, and their bubbles. */
const remarksIn = memoizeWeak((/** @type {Frame} */ frame) => {
  const { layout, skin, trace } = frame;
  const { nodes, outline, size, legend } = layout;
  const notes = frame.remarks.flatMap((remark) => {
    const { text, node: id } = remark;
    const at = nodes[id ?? -1];
    if (!at || id === null) return [];
    // A pointer ends below the decision on the lower edge of a card.
    const more = outline.isBox && frame.index.decision(frame.t, id) !== null ? outline.rx / 16 : 0;
    const node = {
      ...outline,
      x: at.x + outline.x,
      y: at.y + outline.y + more,
      ry: outline.ry + more,
    };
    return { id, text, node, figure: skin.figureOf?.(frame, remark) ?? null };
  });
  if (notes.length === 0) return { notes, bubbles: [] };
  const foot = 9 + 19 * (legend?.rows ?? 1);
  const obstacles = [
    ...skin.obstacles(layout),
    ...(skin.occupied?.(frame) ?? []),
    ...(legend ? [{ x: 0, y: size.height - foot, width: size.width, height: foot }] : []),
  ];
  const [last, key] = [lastIn(layout), JSON.stringify([notes, obstacles])];
  if (last.key !== key) {
    const { from, to, length } = trace.messages;
    const hasRoutes = length <= ROUTES_MAX && (skin.detailed || outline.isBox);
    const sent = hasRoutes ? Array.from(from, (sender, id) => [sender, to[id]]) : [];
    const pairs = trace.header.edges.length > 0 ? trace.header.edges : sent;
    const routes = pairs.length > ROUTES_MAX ? [] : pairs.map(([a, b]) => layout.route(a, b));
    const routeWidth = outline.isBox ? 56 : undefined;
    Object.assign(last, {
      key,
      bubbles: placeBubbles(notes, { size, obstacles, routes, routeWidth }),
    });
  }
  return { notes, bubbles: last.bubbles };
});

/** @param {Pen} pen @param {Frame} frame */
export const drawRemarks = (pen, frame) => paintBubbles(pen, remarksIn(frame).bubbles);

/** @param {Frame} frame @returns {Unplaced[]} */
export function unplacedIn(frame) {
  const { notes, bubbles } = remarksIn(frame);
  return notes
    .filter((_, i) => !bubbles[i])
    .map(({ id, text, figure }) => ({ node: id, text, figure }));
}

/** Tells the lesson which remarks have no room on the stage.
 * @param {Store} store @param {Frame | null} frame null if the stage is not in sight */
export function reportUnplaced(store, frame) {
  const remarks = frame ? unplacedIn(frame) : [];
  if (JSON.stringify(remarks) !== JSON.stringify(store.state().unplaced))
    store.dispatch({ type: 'unplaced', remarks });
}
