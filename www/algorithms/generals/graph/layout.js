// Lays out the execution graph, the diagram of who sent what to whom: a panel for each round, then
// a table of what the generals counted. Panels wrap like words in a paragraph, and are as large as
// the space allows.

import { range } from 'd3-array';
import { estimateTextWidth } from '../../../draw/pen.js';
import { pointsOnUnitCircle } from '../../../draw/points.js';
import { FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { hasNamedOrders } from '../../../trace/votes.js';
import { LEGEND_HEIGHT } from '../../../views/stage/legend.js';
import { cacheRoutes, straightRoute } from '../../../views/stage/route.js';
import { COMMANDER, usesFlatMajority, isOral, isSigned } from '../orders.js';
import { letterWidth } from '../values.js';
import { largestBundle, shownRounds } from './form.js';
import { commanderLabel, executionGraph } from './rounds.js';

/** @import { Box, Size } from '../../../draw/pen.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Form } from './form.js' */
/** @import { Round } from './rounds.js' */

/** @typedef {ReturnType<typeof layOutGraph>} GraphLayout */
/**
 * One panel of the diagram of rounds: the messages of one round, or, if `round` is null, the final
 * table of results. The box excludes the headings and the row names.
 * @typedef {Box & { round: Round | null, hasNames: boolean }} Panel
 */

export const MARGIN = 10;
export const NODE_RADIUS = 16;
/** The height of a line of text, in px. */
export const LINE_HEIGHT = 15;
/** The width of the row names, in px. */
export const ROW_NAMES_WIDTH = 40;
/** The widths of the columns of the table, in px. */
export const COLUMN_WIDTHS = { heard: 44, decision: 78 };
const GAP = 10;
/**
 * How far an arrow is offset sideways, in px, to leave room for the arrow in the opposite
 * direction.
 */
const ARROW_OFFSET = 7;
/**
 * The side of one square, in px, when a round is drawn as a matrix of senders by receivers. Squares
 * shrink below `usual` only if the diagram would otherwise be too wide.
 */
const SQUARE_SIDE = { max: 60, usual: 19, min: 12 };
/**
 * When a round is drawn as a ring of generals, its panel is usually at least this large, in px. Indexed by
 * the number of generals. Each general beyond this list adds `RING_SIDE.step`.
 */
const RING_SIDES = [0, 130, 130, 170, 215, 300, 330, 360];
/**
 * A ring of OM(m) with one message per arrow may shrink to the share `tight` to avoid scrolling.
 * With larger discs, a ring grows by their factor to the power `growth`.
 */
const RING_SIDE = { max: 380, step: 60, tight: 0.72, growth: 0.6 };
/** The radius of the disc for a message on an arrow, in px, unless a value's name needs more. */
const DISC_RADIUS = 9;
/**
 * Sizes for SM(m), in px. Its tags need a larger arrow offset (`lane`) than discs do, and with
 * three or more signers each panel grows by `side`.
 */
const SIGNED_SIZES = { lane: 11, side: 100 };
/**
 * When the generals of a round are drawn on a ring, the ring's upper half has few arrows. Its
 * height is multiplied by this factor to save space.
 */
const UPPER_RING_HEIGHT_RATIO = 0.6;
/** The short arrows of such a flattened ring have room for this many discs. */
const FLAT_RING_DISCS_MAX = 3;
/** The height of a table row in px, when rounds are drawn as rings. */
const TABLE_ROW_HEIGHT = 28;

/**
 * Whether the generals decide by recursive majority votes, rather than by counting their messages
 * directly.
 * @param {Run} run
 */
export const hasVotes = (run) => isOral(run) && !usesFlatMajority(run);

/** @param {Run} run */
const upperRingRatio = (run) =>
  isOral(run) && largestBundle(run) > FLAT_RING_DISCS_MAX ? 1 : UPPER_RING_HEIGHT_RATIO;

/**
 * The width of a square or disc that can hold the name of any value, in px. 0 for attack and retreat,
 * which can be told apart by their shades if there is no room for a letter.
 * @param {Run} run
 */
const nameRoom = ({ trace: { header } }) =>
  hasNamedOrders(header) ? Math.ceil(letterWidth(header)) + 4 : 0;

/**
 * Returns the subtitle of a round's panel. It describes the round's messages, or says how many of
 * them one square represents.
 * @param {Run} run
 * @param {Round} round
 * @param {boolean} isMatrix
 */
export function roundSubtitle(run, { number, bundles }, isMatrix) {
  if (isSigned(run)) return t('graph-round.signed', { number });
  if (!isOral(run)) return t('stage-receipt', { number: number - 1 });
  if (number <= 2 || !isMatrix)
    return t('graph-round.says', { number, commander: commanderLabel(run) });
  const counts = bundles.map(({ ids }) => ids.length);
  return t('graph-round.count', {
    count: Math.max(0, ...counts),
    isEven: new Set(counts).size < 2,
  });
}

/**
 * @param {Run} run
 * @param {{ rounds: Round[], isMatrix: boolean }} content
 * @param {number} width
 * @param {number} side the side of a matrix square or of a ring panel, in px
 */
function wrapPanels(run, { rounds, isMatrix }, width, side) {
  const { receivers } = executionGraph(run);
  const row = isMatrix ? side : Math.max(TABLE_ROW_HEIGHT, nameRoom(run));
  /**
   * If the matrix's columns are narrow, the names of the senders above them alternate between two
   * lines so that they do not overlap.
   */
  const isStaggered = isMatrix && side < SQUARE_SIDE.usual;
  const headingHeight = LINE_HEIGHT * (2 + Number(isMatrix) + Number(isStaggered)) + 6;
  const votesWidth = hasVotes(run) ? row * receivers.length : 2 * COLUMN_WIDTHS.heard;
  const tableWidth = votesWidth + COLUMN_WIDTHS.decision;
  /** @param {Round | null} round */
  function panelSize(round) {
    if (!round) return { width: tableWidth, height: row * receivers.length + LINE_HEIGHT + 4 };
    if (!isMatrix)
      return { width: side, height: (side * (1 + upperRingRatio(run))) / 2 + NODE_RADIUS / 2 };
    const min = estimateTextWidth(roundSubtitle(run, round, isMatrix), FONT_SIZE_MIN);
    return { width: Math.max(side * round.senders.length, min), height: row * receivers.length };
  }
  /** @type {Panel[]} */
  const panels = [];
  let bottom = 0;
  for (const round of [...rounds, null]) {
    const size = panelSize(round);
    const last = panels.at(-1);
    const needsNames = !isMatrix && !round;
    const next = last ? last.x + last.width + GAP + (needsNames ? ROW_NAMES_WIDTH : 0) : Infinity;
    // When rounds are drawn as matrices, round 2 is always placed beside round 1, whose matrix has
    // only the commander's column.
    const fits = last && (next + size.width <= width - MARGIN || (isMatrix && round?.number === 2));
    const hasNames = needsNames || (isMatrix && !fits);
    const x = fits ? next : MARGIN + (hasNames ? ROW_NAMES_WIDTH : 0);
    const y = fits ? last.y : bottom + MARGIN + headingHeight;
    panels.push({ x, y, ...size, round, hasNames });
    bottom = Math.max(bottom, y + size.height);
  }
  const right = Math.max(...panels.map((panel) => panel.x + panel.width));
  const size = {
    width: Math.max(width, right + MARGIN),
    height: bottom + LEGEND_HEIGHT + 4,
  };
  return { size, panels, isMatrix, isStaggered, side, row, headingHeight };
}

/**
 * Places the generals on a ring as on the stage: the commander at the top, and General 1 to its
 * left.
 * @param {Run} run
 * @param {number} side
 * @param {number} lane the sideways offset of an arrow, in px
 */
function layOutRing(run, side, lane) {
  const ratio = upperRingRatio(run);
  const radius = side / 2 - NODE_RADIUS - 4;
  const center = { x: side / 2, y: ratio * radius + NODE_RADIUS + 2 };
  const nodes = pointsOnUnitCircle(run.trace.header.n).map(({ x, y }) => ({
    x: center.x - radius * x,
    y: center.y + radius * Math.max(y, ratio * y),
  }));
  // Nobody sends to the commander, so its arrows need no sideways offset.
  const route = cacheRoutes(nodes, (from, to) =>
    straightRoute(from, to, NODE_RADIUS - 4, center, from === nodes[COMMANDER] ? 0 : lane),
  );
  return { nodes, route };
}

/**
 * Returns the sides that a square or a ring may have, in px. It shrinks below `usual` only to fit the
 * width, down to `min`, or to fit all of the graph into view, down to `tight`.
 * @param {Run} run
 * @param {boolean} isMatrix
 * @param {number} discRadius
 */
function sideLimits(run, isMatrix, discRadius) {
  if (isMatrix) {
    const usual = Math.max(SQUARE_SIDE.usual, nameRoom(run));
    return {
      max: SQUARE_SIDE.max,
      usual,
      tight: usual,
      min: nameRoom(run) ? usual : SQUARE_SIDE.min,
    };
  }
  const { n } = run.trace.header;
  const listed = Math.min(n, RING_SIDES.length - 1);
  const usual =
    Math.round(
      (RING_SIDES[listed] + RING_SIDE.step * (n - listed)) *
        (discRadius / DISC_RADIUS) ** RING_SIDE.growth,
    ) + (isSigned(run) && executionGraph(run).rounds.length > 2 ? SIGNED_SIZES.side : 0);
  const isSparse = isOral(run) && n <= 5 && largestBundle(run) === 1;
  const tight = isSparse ? Math.round(RING_SIDE.tight * usual) : usual;
  return { max: Math.max(usual, RING_SIDE.max), usual, tight, min: usual };
}

/**
 * Lays out the execution graph at the largest size that fits.
 * @param {Run} run
 * @param {Size} room the available space. The graph overflows if shrinking it further would make it
 *   illegible
 * @param {Form} form
 */
export function layOutGraph(run, room, { isMatrix, focus }) {
  const rounds = shownRounds(run, focus);
  const discRadius = Math.max(DISC_RADIUS, nameRoom(run) / 2);
  const { max, usual, tight, min } = sideLimits(run, isMatrix, discRadius);
  const wrap = (/** @type {number} */ side) =>
    wrapPanels(run, { rounds, isMatrix }, room.width, side);
  /** @type {(from: number, to: number, height: number) => number | undefined} */
  const largestSide = (from, to, height) =>
    range(from, to - 1, -1).find((side) => {
      const { size } = wrap(side);
      return size.width <= room.width && size.height <= height;
    });
  const side = largestSide(max, tight, room.height) ?? largestSide(usual, min, Infinity) ?? min;
  const lane = isSigned(run) ? SIGNED_SIZES.lane : ARROW_OFFSET + (discRadius - DISC_RADIUS) / 2;
  return {
    ...wrap(side),
    ...layOutRing(run, side, lane),
    bundles: rounds.flatMap(({ bundles }) => bundles),
    focus,
    discRadius,
  };
}
