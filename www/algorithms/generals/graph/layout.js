// Lays out the execution graph: a panel for each round, and then the table of what the generals
// heard. They wrap like words, and are as large as the room allows.

import { textWidth } from '../../../draw/pen.js';
import { TEXT_MIN } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { LEGEND_HEIGHT } from '../../../views/stage/legend.js';
import { cacheRoutes, straightRoute } from '../../../views/stage/route.js';
import { COMMANDER, isFlat, isOral } from '../orders.js';
import { graphOf } from './rounds.js';

/** @import { Box, Size } from '../../../draw/pen.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Round } from './rounds.js' */

/** @typedef {ReturnType<typeof layOutGraph>} GraphLayout */
/**
 * Its box is below the headings, and right of the names of its rows. The table has no round.
 * @typedef {Box & { round: Round | null, hasNames: boolean }} Panel
 */

/** Among more generals, a panel is a matrix. */
const ARROWS_MAX = 5;
export const MARGIN = 10;
export const NODE_RADIUS = 16;
/** The height of a line of text, and the width of the names of rows, in px. */
export const LINE = 15;
export const NAMES = 40;
/** The widths of the columns of the table, in px. */
export const COLUMN = { heard: 44, votes: 28, decision: 78 };
const GAP = 10;
/** How far an arrow lies beside the line between its ends, so that the opposite one has room. */
const LANE = 7;
/** The side of a square in px. It is below `usual` only where the width demands it. */
const SQUARE = { most: 60, usual: 19, least: 12 };
/** The side of a graph by the number of generals: from it on, all tags have room. */
const GRAPH_SIDE = [0, 130, 130, 170, 215, 300];
const GRAPH_SIDE_MAX = 380;
/** The upper half of a graph has few arrows, so it has only this share of its height. */
const FLATTENING = 0.6;
/** The height of a row of the table beside graphs. */
const TABLE_ROW = 24;

/**
 * Whether the generals decide by other votes than their messages.
 * @param {Run} run
 */
export const hasVotes = (run) => isOral(run) && !isFlat(run);

/**
 * What the messages of a round say, or how many a square has.
 * @param {Run} run
 * @param {Round} round
 */
export function subtitleOf(run, { number, bundles }) {
  if (!isOral(run)) return t('stage-receipt', { number: number - 1 });
  if (number <= 2 || run.trace.header.n <= ARROWS_MAX) return t('graph-round.says', { number });
  const counts = bundles.map(({ ids }) => ids.length);
  return t('graph-round.count', {
    count: Math.max(0, ...counts),
    isEven: new Set(counts).size < 2,
  });
}

/**
 * @param {Run} run
 * @param {number} width
 * @param {number} side of a square, or of a graph
 */
function wrapPanels(run, width, side) {
  const { rounds, receivers } = graphOf(run);
  const isMatrix = run.trace.header.n > ARROWS_MAX;
  const row = isMatrix ? side : TABLE_ROW;
  /** The names of narrow columns take turns on two lines. */
  const isStaggered = isMatrix && side < SQUARE.usual;
  const head = LINE * (2 + Number(isMatrix) + Number(isStaggered)) + 6;
  const tableWidth = 2 * COLUMN.heard + (hasVotes(run) ? 2 * COLUMN.votes : 0) + COLUMN.decision;
  /** @param {Round | null} round */
  function sizeOf(round) {
    if (!round) return { width: tableWidth, height: row * receivers.length + LINE + 4 };
    if (!isMatrix) return { width: side, height: (side * (1 + FLATTENING)) / 2 + NODE_RADIUS / 2 };
    const least = textWidth(subtitleOf(run, round), TEXT_MIN);
    return { width: Math.max(side * round.senders.length, least), height: row * receivers.length };
  }
  /** @type {Panel[]} */
  const panels = [];
  let bottom = 0;
  for (const round of [...rounds, null]) {
    const size = sizeOf(round);
    const last = panels.at(-1);
    const needsNames = !isMatrix && !round;
    const next = last ? last.x + last.width + GAP + (needsNames ? NAMES : 0) : Infinity;
    // The single column of the first round never has a line of its own.
    const fits = last && (next + size.width <= width - MARGIN || (isMatrix && round?.number === 2));
    const hasNames = needsNames || (isMatrix && !fits);
    const x = fits ? next : MARGIN + (hasNames ? NAMES : 0);
    const y = fits ? last.y : bottom + MARGIN + head;
    panels.push({ x, y, ...size, round, hasNames });
    bottom = Math.max(bottom, y + size.height);
  }
  const right = Math.max(...panels.map((panel) => panel.x + panel.width));
  const size = { width: Math.max(width, right + MARGIN), height: bottom + LEGEND_HEIGHT + 4 };
  return { size, panels, isMatrix, isStaggered, side, row, head };
}

/**
 * The generals of a graph stand as on the stage: the commander at the top, General 1 to its left.
 * @param {number} n
 * @param {number} side
 */
function ring(n, side) {
  const radius = side / 2 - NODE_RADIUS - 4;
  const center = { x: side / 2, y: FLATTENING * radius + NODE_RADIUS + 2 };
  const nodes = Array.from({ length: n }, (_, id) => {
    const angle = (2 * Math.PI * id) / n;
    const up = radius * Math.cos(angle);
    return { x: center.x - radius * Math.sin(angle), y: center.y - Math.min(up, FLATTENING * up) };
  });
  // The commander gets no answers, so its arrows need no lane.
  const route = cacheRoutes(nodes, (from, to) =>
    straightRoute(from, to, NODE_RADIUS - 4, center, from === nodes[COMMANDER] ? 0 : LANE),
  );
  return { nodes, route };
}

/**
 * @param {Run} run
 * @param {Size} room the graph is higher or wider if it would not be legible otherwise
 */
export function layOutGraph(run, room) {
  const { n } = run.trace.header;
  const { most, usual, least } =
    n > ARROWS_MAX ? SQUARE : { most: GRAPH_SIDE_MAX, usual: GRAPH_SIDE[n], least: GRAPH_SIDE[n] };
  for (let side = most; ; side--) {
    const layout = wrapPanels(run, room.width, side);
    const { width, height } = layout.size;
    const fits = width <= room.width && (height <= room.height || side <= usual);
    if (fits || side === least) return { ...layout, ...ring(n, side) };
  }
}
