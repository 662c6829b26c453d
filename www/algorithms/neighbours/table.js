// Draws the table of a vote, which shows the nodes' values with a column for each node and a row
// for each round. The table also says whether the run ends in a fixed point or in a cycle.
// The stage shows only the latest rounds, and the "Diagram" tab shows more.
//
// Beside a network, the table can be transposed ("upright"). In the code, rows and columns always
// refer to the untransposed table, and `pointAt` swaps the coordinates.

import { range, sort } from 'd3-array';
import { drawCross, addRect, addRoundedRect } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { boxCenter, shortenToFit, FONT_SIZE_MIN, wrapText } from '../../draw/text-layout.js';
import { valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { clamp } from '../../trace/clamp.js';
import { valueName } from '../../trace/votes.js';
import { nodeLabel, shortLabel } from '../../ui/names.js';
import { countValues } from '../../ui/values.js';
import { highlightStyle } from '../../views/stage/scene.js';
import { hasLocalRounds } from './stage-choice.js';
import { lastSentValues, lastTurn, countFinishedRounds, symbolFor } from './turns.js';

/** @import { Box, Pen, Point, Size } from '../../draw/pen.js' */
/** @import { Scene } from '../../views/stage/scene.js' */

/**
 * @typedef {object} Table
 * @property {number[]} nodes the node of each column
 * @property {number} rows the number of rows that fit
 * @property {Size} cell
 * @property {number} left
 * @property {number} top the y of the first cell, in px
 * @property {number} width the width of the whole picture
 * @property {boolean} hasCounts whether each row ends with the counts of its values
 * @property {boolean} [isUpright] true if the nodes run down, and the rounds across
 * @property {boolean} [showsLater] true to also show the rounds after the playhead, faded
 */
/** @typedef {ReturnType<typeof stateAfter> & { box: Box }} Cell */

/**
 * The width, in px, of the column that says how many nodes hold the two most common values in each
 * round.
 */
export const COUNTS_WIDTH = 90;
/** The height of a line of the note below the table, in px. */
export const NOTE_LINE_HEIGHT = 17;
/**
 * The width of the row labels, in px.
 * @param {number} roundCount
 */
export const labelWidth = (roundCount) => (roundCount < 100 ? 70 : 96);
/**
 * A column on the stage is at most `max` px wide. The value counts are omitted if they would make a
 * column narrower than `min` px.
 */
const COLUMN_WIDTH = { min: 20, max: 56 };
const LATER_OPACITY = 0.25;
/** The table stands beside the network if the stage is this many times as wide as it is high. */
const BESIDE_ASPECT_MIN = 2;
/** The least width, in px, and the least aspect ratio of a stage with an upright table. */
const UPRIGHT_STAGE_MIN = { width: 560, aspect: 1.45 };
/**
 * The measures of an upright table, in px: the width of a round and of the nodes' names, the least and
 * the greatest height of a node, and the room above and below the cells.
 */
export const UPRIGHT = { round: 34, name: 52, nodeMin: 15, nodeMax: 30, above: 34, below: 28 };
/** The minimum stage height, in px, for rows of full height. */
const HIGH_ROWS_HEIGHT_MIN = 480;
/** Cells up to this width, in px, get a smaller gap. */
const NARROW_CELL_MAX = 14;
/** The minimum cell width, in px, for showing a letter. */
const LETTER_WIDTH_MIN = 10;
/** The cell of a node without a turn has half the usual width, but at most this many px. */
const SKIPPED_WIDTH_MAX = 14;

/**
 * Whether the table marks the rounds in which a node was never picked for a turn. This needs a
 * trace with messages, because other traces omit the turns that change nothing.
 * @param {Pick<Scene, 'trace'>} run
 */
export const marksSkippedNodes = ({ trace: { header } }) =>
  header.settings.update === 'random' && header.has_messages;

/**
 * The point that is `across` px to the right of the first cell's corner and `down` px below it, while
 * the table lies.
 * @type {(table: Table, across: number, down: number) => Point}
 */
const pointAt = ({ left, top, isUpright }, across, down) =>
  isUpright ? { x: left + down, y: top + across } : { x: left + across, y: top + down };

/** @type {(table: Table, lying: Box) => Box} */
const boxAt = (table, { x, y, width, height }) => ({
  ...pointAt(table, x, y),
  ...(table.isUpright ? { width: height, height: width } : { width, height }),
});

/**
 * Lays out an upright table at the right of the stage; null if it does not fit.
 * @param {Scene} scene
 * @param {Size} size
 */
function layOutUpright(scene, { width, height }) {
  const { n } = scene.trace.header;
  const { round, name, nodeMin, nodeMax, above, below } = UPRIGHT;
  const cell = { width: Math.min(nodeMax, (height - above - below) / n), height: round };
  const isWide = width >= Math.max(UPRIGHT_STAGE_MIN.width, UPRIGHT_STAGE_MIN.aspect * height);
  if (hasLocalRounds(scene) || !isWide || cell.width < nodeMin) return null;
  const rows = clamp(Math.floor(width / 6 / round), 3, 8);
  const left = width - rows * round - 12;
  const top = (height + above - below - n * cell.width) / 2;
  const networkArea = { width: left - name, height };
  return {
    nodes: range(n),
    rows,
    cell,
    left,
    top,
    hasCounts: false,
    networkArea,
    width,
    isUpright: true,
  };
}

/**
 * Lays out the table on the stage. If possible, it is transposed and placed beside the network.
 * Otherwise it goes below the network, or beside it if the stage is very wide. `networkArea` is the
 * size that remains for the network.
 * @param {Scene} scene
 * @param {Size} size
 * @returns {Table & { networkArea: Size }}
 */
export function layOutTable(scene, { width, height }) {
  const upright = layOutUpright(scene, { width, height });
  if (upright) return upright;
  const { n } = scene.trace.header;
  const { roundCount } = scene.index.votes;
  const label = labelWidth(roundCount);
  const isBeside = width >= BESIDE_ASPECT_MIN * height;
  const tableWidth = isBeside ? width / 2 : width;
  const hasCounts =
    hasLocalRounds(scene) && tableWidth - labelWidth(0) - COUNTS_WIDTH >= COLUMN_WIDTH.min * n;
  const freeWidth = tableWidth - label - (hasCounts ? COUNTS_WIDTH : 14);
  const cell = {
    width: clamp(freeWidth / n, 2, COLUMN_WIDTH.max),
    height: height >= HIGH_ROWS_HEIGHT_MIN ? 22 : 18,
  };
  const note = NOTE_LINE_HEIGHT * (hasLocalRounds(scene) ? 2 : 1) + 2;
  const fittingRows = Math.floor(((isBeside ? 0.9 : 0.27) * height - note) / cell.height) - 1;
  const rows = clamp(fittingRows, 3, 10);
  const tableHeight = (rows + 1) * cell.height + note;
  const left = width - tableWidth + label + Math.max(0, freeWidth - n * cell.width - label) / 2;
  const top = (height - tableHeight) / (isBeside ? 2 : 1) + cell.height;
  const networkArea = { width: tableWidth, height: isBeside ? height : height - tableHeight - 6 };
  return { nodes: range(n), rows, cell, left, top, hasCounts, networkArea, width };
}

/**
 * @param {Scene} scene
 * @param {number} node
 * @returns {number} the number of rounds that the node has finished
 */
function finishedRounds({ run, index, now }, node) {
  const hasDecided = hasLocalRounds(run) && index.decision(now, node) !== null;
  const ownRound = hasDecided ? index.votes.decisionRound(node) : lastTurn(run, now, node)?.round;
  return Math.max(ownRound ?? 0, countFinishedRounds(run, now));
}

/**
 * Returns the latest round that at least one of the given nodes has finished.
 * @param {Scene} scene
 * @param {number[]} [nodes]
 * @returns {number}
 */
export const currentRound = (scene, nodes = range(scene.trace.header.n)) =>
  Math.max(...nodes.map((node) => finishedRounds(scene, node)));

/** @param {Scene} scene */
const sceneAtEnd = (scene) => ({ ...scene, now: scene.trace.header.ticks });

/**
 * Returns the numbers of the rounds that have a row in the table, and the latest round that a node
 * has finished.
 * @param {Scene} scene
 * @param {Table} table
 */
function visibleRounds(scene, { nodes, rows, showsLater }) {
  if (!scene.hasAnswers) return { current: 0, rounds: range(rows) };
  const current = currentRound(scene, nodes);
  // Later rounds are shown a page at a time, so that a row stays where it was clicked.
  const pageEnd = (Math.floor(current / rows) + 1) * rows - 1;
  const last = showsLater ? Math.min(pageEnd, currentRound(sceneAtEnd(scene), nodes)) : current;
  const first = Math.max(0, last - rows + 1);
  return { current, rounds: range(first, last + 1) };
}

/**
 * Returns the node whose column contains the given point, or null.
 * @param {Table} table
 * @param {number} x
 * @param {number} y
 * @returns {number | null}
 */
export function nodeInTable({ nodes, rows, cell, left, top, isUpright }, x, y) {
  const [across, down] = isUpright ? [y - top, x - left] : [x - left, y - top];
  const row = down / cell.height;
  return row >= -1 && row < rows ? (nodes[Math.floor(across / cell.width)] ?? null) : null;
}

/**
 * Returns the round whose row contains the given point.
 * @param {Scene} scene
 * @param {Table} table
 * @param {Point} point
 * @returns {number | undefined}
 */
export function roundInTable(scene, table, { x, y }) {
  const down = table.isUpright ? x - table.left : y - table.top;
  return visibleRounds(scene, table).rounds[Math.floor(down / table.cell.height)];
}

/**
 * Draws the table of the nodes' values in each round.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Table} table
 * @param {number} [highlightedNode] the node whose column is highlighted
 */
export function drawTable(pen, scene, table, highlightedNode) {
  const { nodes, cell, left, top } = table;
  const { current, rounds } = visibleRounds(scene, table);
  const gap = cell.width > NARROW_CELL_MAX ? 1.5 : 0.5;
  const size = { width: cell.width - 2 * gap, height: cell.height - 2 * gap };
  const finished = nodes.map((node) => finishedRounds(scene, node));
  // A limit can end the run within a round, which some nodes then never finish.
  const finishedAtEnd = nodes.map((node) => finishedRounds(sceneAtEnd(scene), node));
  const cells = rounds.flatMap((round, row) =>
    nodes.map((node, column) => {
      const box = boxAt(table, {
        x: cell.width * column + gap,
        y: cell.height * row + gap,
        ...size,
      });
      const isOver = round <= finished[column];
      const tick = Math.min(isOver ? scene.now : Infinity, scene.index.votes.roundEndTick(round));
      const isLater = !isOver && round <= finishedAtEnd[column];
      return { ...stateAfter(scene, node, round, tick), round, box, isOver, isLater };
    }),
  );
  const finishedCells = cells.filter(({ isOver }) => isOver);
  const laterCells = cells.filter(({ isLater }) => isLater);
  if (!scene.hasAnswers) for (const { box } of cells) addRect(pen, box).paint('label-plate');
  drawCells(pen, scene, finishedCells);
  if (table.showsLater)
    pen.group({ opacity: LATER_OPACITY }, () => drawCells(pen, scene, laterCells));
  rounds.forEach((round, row) => {
    const number = table.isUpright ? String(round) : t('neighbours-round', { round });
    const at = pointAt(table, 0, cell.height * (row + 0.5));
    drawHeading(pen, table, at, round === 0 ? t('neighbours-start') : number, round === current);
    const ofRound = cells.filter((one) => one.round === round);
    const honestCells = ofRound.filter(({ isHonest }) => isHonest);
    // Show the counts only once all nodes have finished the round. Partial counts could suggest a
    // false lead.
    if (table.hasCounts && ofRound.every(({ isOver }) => isOver))
      drawCounts(pen, scene, table, honestCells, row);
  });
  if (table.isUpright && rounds.length > 1)
    pen.text(t('neighbours-rounds'), left + cell.height * 1.5, top - 21, 'axis-text');
  drawColumns(pen, scene, table, rounds.length, highlightedNode);
  (hasLocalRounds(scene) ? drawCellLegend : drawEnding)(pen, scene, table, rounds);
}

/**
 * Writes a heading for a point on the upper or the left border of the cells.
 * @param {Pen} pen
 * @param {Table} table
 * @param {Point} at
 * @param {string} text
 * @param {boolean} [isStrong]
 */
function drawHeading(pen, { top }, { x, y }, text, isStrong) {
  if (y === top) pen.text(text, x, y - 5, isStrong ? 'label-strong' : 'axis-text');
  else pen.text(text, x - 6, y + 4, isStrong ? 'axis-end-strong' : 'axis-end');
}

/**
 * The state of a node at the end of a round. In Ben-Or, each node ends a round at its own time, and
 * keeps voting after it has decided; the table then shows its decision.
 * @param {Scene} scene
 * @param {number} node
 * @param {number} round
 * @param {number} tick the end of the round, or the playhead if that is earlier
 */
function stateAfter({ run, index: { votes, faults, decision } }, node, round, tick) {
  const decided = hasLocalRounds(run)
    ? decision((votes.decisionRound(node) ?? Infinity) <= round ? Infinity : -1, node)
    : decision(tick, node);
  const isCrashed = faults.isCrashed(tick, node);
  const isLiar = faults.isByzantine(tick, node);
  return {
    value:
      decided ??
      (hasLocalRounds(run) ? votes.valueAfterRound(round, node) : votes.heldValue(tick, node)),
    sentValue: isLiar ? symbolFor(lastSentValues(run, tick, node)) : null,
    hasDecided: decided !== null,
    isTossed: votes.coinToss(round, node) !== null,
    isSkipped: marksSkippedNodes(run) && (lastTurn(run, tick, node)?.round ?? 0) < round,
    isCrashed,
    isHonest: !isLiar && !isCrashed,
  };
}

/**
 * Draws the cells. A value from a coin toss is a circle, and a decision has a frame. A faulty node
 * gets only an outline, around a cross if it crashed or around the value that it last sent. An
 * honest node that had no turn gets a narrow cell, which only carries its value on.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Cell[]} cells
 */
function drawCells(pen, scene, cells) {
  for (const cell of cells) {
    const { value, sentValue, hasDecided, isTossed, isSkipped, isCrashed, isHonest, box } = cell;
    const name = isHonest ? valueName(scene.trace.header, value) : sentValue;
    const { x, y } = boxCenter(box);
    const r = Math.min(box.width, box.height) / 2;
    const isNarrow = isHonest && isSkipped && !hasDecided;
    const width = isNarrow ? Math.min(box.width / 2, SKIPPED_WIDTH_MAX) : box.width;
    if (isHonest && isTossed && !hasDecided) pen.ellipse(x, y, r);
    else pen.rect(box.x + (box.width - width) / 2, box.y, width, box.height);
    pen.paint(!isHonest ? 'hairline' : `cell.${name ?? 'u'}`);
    if (isHonest && hasDecided)
      addRect(pen, box).paint('decision', { width: Math.min(2.4, box.width / 6) });
    if (isCrashed) pen.group({ x, y }, () => drawCross(pen, r / 2, 'crashed', { width: r / 5 }));
    else if (name && width >= LETTER_WIDTH_MIN)
      pen.text(valueStyle(name).letter, x, y + 4, isHonest ? 'cell-text' : 'cell-text-faulty');
  }
}

/**
 * Draws the counts of the two most common values in a row.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Table} table
 * @param {Cell[]} cells
 * @param {number} row
 */
function drawCounts(pen, scene, table, cells, row) {
  const { nodes, cell, isUpright } = table;
  const pitch = isUpright ? NOTE_LINE_HEIGHT : (COUNTS_WIDTH - 12) / 2;
  const values = cells.map(({ value }) => value);
  const counts = sort(countValues(scene.trace.header, values), ({ count }) => -count);
  counts.slice(0, 2).forEach(({ letter, count }, i) => {
    const text = `${count}×${valueStyle(letter).letter}`;
    const { x, y } = pointAt(
      table,
      cell.width * nodes.length + 12 + pitch * (i + 0.5),
      cell.height * (row + 0.5),
    );
    pen.text(text, x, y + 4, `value-text.${letter}`);
  });
}

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Table} table
 * @param {number} rows the number of filled rows
 * @param {number} [highlightedNode] the node whose column is highlighted
 */
function drawColumns(pen, scene, table, rows, highlightedNode) {
  const { nodes, cell, left, top, isUpright } = table;
  const room = isUpright ? UPRIGHT.name : cell.width;
  // A name that is too wide for its column is shortened.
  const names = nodes.map((node) => {
    const name = shortenToFit(nodeLabel(scene.names, node), room - 5, FONT_SIZE_MIN);
    return estimateTextWidth(name, FONT_SIZE_MIN) + 5 <= room
      ? name
      : shortLabel(scene.names, node);
  });
  const widest = Math.max(...names.map((name) => estimateTextWidth(name, FONT_SIZE_MIN)));
  const stride = Math.ceil((widest + 5) / room);
  const heading = isUpright ? widest + 11 : 18;
  pen.text(t('neighbours-node'), left - 6, top - 5, 'axis-end');
  nodes.forEach((node, column) => {
    const x = cell.width * column;
    if (column % stride === 0)
      drawHeading(pen, table, pointAt(table, x + cell.width / 2, 0), names[column]);
    const style = node === highlightedNode ? 'row-chosen' : highlightStyle(scene, 'node', node);
    const box = { x, y: -heading, width: cell.width, height: heading + 1 + rows * cell.height };
    if (style) addRoundedRect(pen, boxAt(table, box), Math.min(4, box.width / 4)).paint(style);
  });
}

/**
 * Draws the key that explains the shapes of the cells.
 * @param {Pen} pen
 * @param {Scene} _
 * @param {Table} table
 */
function drawCellLegend(pen, _, { rows, cell, left, top, width }) {
  const x = Math.max(6, left - 56);
  wrapText(t('votes-key'), width - x - 4, FONT_SIZE_MIN, ' · ')
    .slice(0, 2)
    .forEach((line, i) => pen.text(line, x, top + rows * cell.height + 14 * (i + 1), 'note'));
}

/**
 * @param {Scene} scene
 * @returns {{id: string, since: number} | null} whether the run is stuck at a fixed point or in a
 *   cycle, and since which round; null before its end
 */
function classifyEnding({ run, trace, index, now }) {
  if (now < trace.header.ticks || index.votes.correctNodes.length === 0) return null;
  const { stuck_period: period, stuck_since: since, lost_rounds: lost } = run.report.measures;
  const hasAgreed = lost === 0 && run.report.verdict.convergence === 'held';
  if (hasAgreed || period === undefined) return null;
  return { id: period === 1 ? 'fixed-point' : 'cycle', since };
}

/**
 * Marks the rows since which the vote has been at a fixed point or in a cycle.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Table} table
 * @param {number[]} rounds the visible rounds
 */
function drawEnding(pen, scene, table, rounds) {
  const ending = classifyEnding(scene);
  if (!ending) return;
  const { id, since } = ending;
  const { nodes, cell, isUpright, hasCounts } = table;
  const side = cell.width * nodes.length + 4;
  const from = cell.height * clamp(since - rounds[0], 0, rounds.length - 1) + 2;
  const to = cell.height * rounds.length - 2;
  const corners = [
    pointAt(table, side, from),
    pointAt(table, side + 6, from),
    pointAt(table, side + 6, to),
    pointAt(table, side, to),
  ];
  corners.forEach(({ x, y }, i) => (i === 0 ? pen.move(x, y) : pen.line(x, y)));
  pen.paint('route-strong');
  const text = t(`neighbours-${id}`);
  const { x, y } = isUpright
    ? pointAt(table, side + 22 + (hasCounts ? 2 * NOTE_LINE_HEIGHT : 0), 0)
    : pointAt(table, 0, to + 17);
  const xMax = table.width - estimateTextWidth(text, 14, 650);
  pen.group({ x: Math.min(x, xMax), y, data: { ending: id } }, () =>
    pen.text(text, 0, 0, 'remark-strong'),
  );
}
