// Draws the inbox of the followed lieutenant: the table of its reports, the majority of each column
// (which counts as one vote), and its decision. If the table does not fit, only the votes are
// shown.

import { addRoundedRect, drawCenteredText } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { boxAround, boxCenter, FONT_SIZE_MIN, overlaps } from '../../../draw/text-layout.js';
import { capitalize, t } from '../../../i18n/index.js';
import { clamp } from '../../../trace/clamp.js';
import { highlightStyle, isByzantine } from '../../../views/stage/scene.js';
import { drawHint, drawOutline } from '../../../views/stage/targets.js';
import { selectedBranch } from '../branch.js';
import { outcomeLetter } from '../graph/marks.js';
import { COMMANDER } from '../orders.js';
import { orderName } from '../signatures.js';
import { lieTarget } from '../stage/targets.js';
import { votesOf } from '../votes.js';
import { correctionText, resultOf } from './cells.js';

/** @import { Box, Pen, Point } from '../../../draw/pen.js' */
/** @import { StageTarget } from '../../../views/stage/targets.js' */
/** @import { Cell } from './cells.js' */
/** @import { Inbox } from './layout.js' */
/** @import { FollowFrame } from './renderer.js' */

/** The minimum width of a vote in an inbox without a table, in px. */
const VOTE_WIDTH_MIN = 19;

/**
 * Draws a report as a tile. A false report gets a red corner, as in the execution graph.
 * @param {Pen} pen
 * @param {Box} box
 * @param {{ value: string, text?: string, isFalse?: boolean, isMajority?: boolean }} tile `value`
 *   selects the colour, and is `a`, `r`, `lost` or `count`. `isMajority` rounds the corners
 */
export function drawTile(pen, box, { value, text = outcomeLetter(value), isFalse, isMajority }) {
  const { x, y, width, height } = box;
  (isMajority ? addRoundedRect(pen, box) : pen.rect(x, y, width, height)).paint(`order-${value}`);
  const size = clamp(Math.round(0.5 * Math.min(width, height)), FONT_SIZE_MIN, 17);
  drawCenteredText(pen, text, boxCenter(box), `letter-${value}`, size);
  if (isFalse) drawLieCorner(pen, { x: x + width, y }, Math.max(6, 0.38 * Math.min(width, height)));
}

/**
 * Draws the red triangle that marks a report as false.
 * @param {Pen} pen
 * @param {Point} corner the upper right corner of the report's tile
 * @param {number} side
 */
export function drawLieCorner(pen, { x, y }, side) {
  pen.move(x - side, y).line(x, y);
  pen
    .line(x, y + side)
    .close()
    .paint('lie-corner');
}

/** @type {(inbox: Inbox, branch: number) => number} the left edge of a column */
const columnX = ({ x, indent, column, senders, m }, branch) =>
  x + indent + (m > 1 ? column * senders.indexOf(branch) : 0);

/** @type {(box: Box) => Box} leaves a gap between adjacent tiles */
function inset(box) {
  const gap = box.height < 20 ? 0.75 : 1.5;
  return boxAround(boxCenter(box), box.width / 2 - gap, box.height / 2 - gap);
}

/** @type {(inbox: Inbox, cell: Cell) => Box} */
const cellBox = (inbox, { from, branch }) =>
  inset({ x: columnX(inbox, branch), y: inbox.rowY(from), width: inbox.column, height: inbox.row });

/**
 * Writes the first of several wordings that fits into the inbox, if any does.
 * @param {Pen} pen
 * @param {Inbox} inbox
 * @param {string[]} wordings
 * @param {{ y: number, style?: string, size?: number, indent?: number }} line `y` is its baseline,
 *   and `indent` the room that it leaves at the left
 */
function writeLine(
  pen,
  inbox,
  wordings,
  { y, style = 'axis-text', size = inbox.fontSize, indent = 0 },
) {
  const room = inbox.width - indent;
  const weight = style.startsWith('value-text') ? 700 : 400;
  const text = wordings.find((one) => estimateTextWidth(one, size, weight) <= room);
  if (text) pen.text(text, inbox.x + indent + room / 2, y, style, { size });
}

/** @type {(key: string) => string[]} a translation and its short form */
const wordingsOf = (key) => [t(key), t(`${key}.short`)];

/**
 * @param {Pen} pen
 * @param {FollowFrame} frame
 */
export function drawInbox(pen, frame) {
  const { inbox } = frame.layout;
  const { node, line, air, resultY, fontSize } = inbox;
  addRoundedRect(pen, inbox, 10).paint('inbox');
  if (inbox.hasTable) drawTable(pen, frame);
  else if (inbox.isFlat || voteGrid(inbox).top < inbox.y + line) drawTotals(pen, frame);
  else drawVotesAlone(pen, frame);
  const { counts, conclusions, value } = resultOf(frame, node);
  pen.group({ data: { result: node } }, () => {
    writeLine(pen, inbox, counts, { y: resultY + line - 1 + air / 2, style: 'graph-count' });
    const style = value ? `value-text.${value}` : 'caption-middle';
    const size = value && inbox.isWide ? fontSize + 2 : fontSize;
    writeLine(pen, inbox, conclusions, { y: resultY + 2 * line + air / 2, style, size });
  });
}

/** @type {(inbox: Inbox, sender: number) => Box} the place of a vote below the table */
function voteBox(inbox, sender) {
  const height = inbox.line + 3 + inbox.air;
  return { x: columnX(inbox, sender), y: inbox.resultY - height, width: inbox.column, height };
}

/**
 * Draws the table. Its headings and rows rarely change, so they are cached as bitmaps.
 * @param {Pen} pen
 * @param {FollowFrame} frame
 */
function drawTable(pen, frame) {
  const { now, layout } = frame;
  const { inbox } = layout;
  const { row, column, senders, rowY, key } = inbox;
  const traitors = senders.filter((id) => isByzantine(frame, id));
  pen.cached(`headings ${key} ${traitors}`, inbox, (pen) => drawHeadings(pen, frame));
  for (const cells of inbox.rows) {
    const [{ from }] = cells;
    const contents = cells.map(({ tick, value, isFalse }) => tick <= now && value + isFalse);
    const x = columnX(inbox, cells[0].branch) - 1;
    const bounds = { x, y: rowY(from) - 1, width: cells.length * column + 2, height: row + 2 };
    pen.cached(`row ${key} ${from} ${contents}`, bounds, (pen) => {
      for (const cell of cells) drawCell(pen, frame, cell);
    });
  }
  if (!inbox.hasVotes) return;
  drawVotes(pen, frame, (id) => voteBox(inbox, id));
  const branch = selectedBranch(frame)?.path[1] ?? -1;
  if (!senders.includes(branch)) return;
  const vote = voteBox(inbox, branch);
  const top = rowY(COMMANDER) - inbox.line;
  const cells = { ...vote, y: top, height: inbox.line + senders.length * row };
  pen.group({ data: { branch } }, () => {
    for (const box of [cells, vote]) addRoundedRect(pen, box, 4).paint('selected-column');
  });
}

/**
 * Writes the titles of the table and of its votes, and the names of its rows and columns.
 * @param {Pen} pen
 * @param {FollowFrame} frame
 */
function drawHeadings(pen, frame) {
  const { inbox } = frame.layout;
  const { y, m, senders, line, air, isWide, rowY, fontSize: size } = inbox;
  /** @type {(text: string, middle: number, style: string) => void} */
  const writeRowName = (text, middle, style) =>
    pen.text(text, inbox.x + inbox.padding, middle + 0.35 * size, style, { size });
  const title = wordingsOf(m > 1 ? 'follow-title' : 'follow-order');
  // Without names of columns, the title shares its line with the heading of the rows.
  const indent = m === 1 && isWide ? inbox.indent - inbox.padding : 0;
  writeLine(pen, inbox, title, { y: y + line + air / 2, indent });
  const namesY = rowY(COMMANDER) - line / 2 - 1;
  if (isWide) writeRowName(inbox.rowsHeading, namesY, 'note');
  senders.forEach((id, i) => {
    const style = isByzantine(frame, id) ? 'row-traitor' : 'row-name';
    pen.group({ data: { row: id } }, () =>
      writeRowName(inbox.rowNames[i], rowY(id) + inbox.row / 2, style),
    );
    if (m > 1)
      drawColumnName(pen, frame, i, { x: columnX(inbox, id) + inbox.column / 2, y: namesY });
  });
  if (!inbox.hasVotes) return;
  const votes = voteBox(inbox, COMMANDER);
  writeLine(pen, inbox, wordingsOf('follow-majority'), { y: votes.y - 4 });
  if (isWide) writeRowName(t('graph-column.votes'), boxCenter(votes).y, 'row-name');
}

/**
 * @param {Pen} pen
 * @param {FollowFrame} frame
 * @param {number} i the position of the column
 * @param {Point} center
 */
function drawColumnName(pen, frame, i, center) {
  const { senders, columnNames, fontSize } = frame.layout.inbox;
  const style = isByzantine(frame, senders[i]) ? 'graph-traitor' : 'graph-name';
  pen.group({ data: { column: senders[i] } }, () =>
    drawCenteredText(pen, columnNames[i], center, style, fontSize),
  );
}

/**
 * @param {Pen} pen
 * @param {FollowFrame} frame
 * @param {Cell} cell
 */
function drawCell(pen, { now, layout: { inbox } }, cell) {
  const { from, branch, tick, value, isMajority } = cell;
  const box = cellBox(inbox, cell);
  const isWord = inbox.m === 1 && value !== 'lost';
  pen.group({ data: { cell: `${from}-${branch}` } }, () => {
    if (tick <= now) drawTile(pen, box, { ...cell, text: isWord ? orderName(value) : undefined });
    else addRoundedRect(pen, box, isMajority ? undefined : 0).paint('ground');
    if (inbox.m > 1 && from === branch) drawFirstHandFrame(pen, box);
  });
}

/**
 * Draws a frame around a cell on the table's diagonal. These cells hold the orders that the
 * lieutenant received directly from the commander.
 * @param {Pen} pen
 * @param {Box} box
 */
export const drawFirstHandFrame = (pen, { x, y, width, height }) =>
  pen.rect(x, y, width, height).paint('first-hand', { width: height < 20 ? 1.4 : 2 });

/**
 * Draws the vote that the lieutenant counts for each sender, or an outline until it is known.
 * @param {Pen} pen
 * @param {FollowFrame} frame
 * @param {(sender: number, i: number) => Box} boxOf
 */
function drawVotes(pen, { trace, now, layout: { inbox } }, boxOf) {
  const votes = votesOf(trace).list(now, inbox.node);
  const boxes = inbox.senders.map(boxOf);
  const values = inbox.senders.map(
    (id) => trace.header.values[votes.find(({ from }) => from === id)?.value ?? -1],
  );
  const { x, width, key, fontSize } = inbox;
  const bounds = { x, y: boxes[0].y, width, height: inbox.resultY - boxes[0].y };
  pen.cached(`votes ${key} ${values}`, bounds, (pen) =>
    values.forEach((value, i) =>
      pen.group({ data: { vote: inbox.senders[i] } }, () => {
        const box = inset(boxes[i]);
        addRoundedRect(pen, box, 4).paint(value ? `plate.${value}` : 'empty-disc');
        if (value)
          drawCenteredText(pen, outcomeLetter(value), boxCenter(box), 'flag-text', fontSize);
      }),
    ),
  );
}

/**
 * Arranges the votes of an inbox without a table in as few rows as fit.
 * @param {Inbox} inbox
 */
function voteGrid({ senders, y, width, line, padding, nameWidth, resultY }) {
  const room = width - 2 * padding;
  const columnsMax = Math.max(1, Math.floor(room / Math.max(VOTE_WIDTH_MIN, nameWidth)));
  const rowCount = Math.ceil(senders.length / columnsMax);
  const step = 2 * line + 2;
  const top = (y + line + resultY - rowCount * step) / 2;
  return { room, perRow: Math.ceil(senders.length / rowCount), step, top };
}

/**
 * Draws the votes without the table, each below the name of its general.
 * @param {Pen} pen
 * @param {FollowFrame} frame
 */
function drawVotesAlone(pen, frame) {
  const { inbox } = frame.layout;
  const { senders, line, padding } = inbox;
  const { room, perRow, step, top } = voteGrid(inbox);
  /** @type {(id: number, i: number) => Box} */
  const boxOf = (_, i) => ({
    x: inbox.x + padding + ((i % perRow) * room) / perRow,
    y: top + line + Math.floor(i / perRow) * step,
    width: room / perRow,
    height: line + 2,
  });
  writeLine(pen, inbox, wordingsOf('follow-votes'), { y: top - 2 });
  senders.forEach((id, i) => {
    const { x, y, width } = boxOf(id, i);
    drawColumnName(pen, frame, i, { x: x + width / 2, y: y - line / 2 + 1 });
  });
  drawVotes(pen, frame, boxOf);
}

/**
 * Draws two bars that show the numbers of votes for attack and for retreat. They replace the table
 * under the flat rule, and when the inbox is too small even for the individual votes.
 * @param {Pen} pen
 * @param {FollowFrame} frame
 */
function drawTotals(pen, { trace, now, layout: { inbox } }) {
  const { tally, max } = votesOf(trace);
  const { x, y, line, resultY } = inbox;
  writeLine(pen, inbox, wordingsOf(inbox.isFlat ? 'follow-flat' : 'follow-votes'), { y: y + line });
  const width = Math.min(inbox.width / 4, 56);
  ['a', 'r'].forEach((value, i) => {
    const count = tally(now, inbox.node)[trace.header.values.indexOf(value)];
    const height = ((resultY - y - 1.5 * line) * count) / Math.max(1, max);
    const left = x + inbox.width / 2 + (i === 0 ? -width - 4 : 4);
    pen.group({ data: { total: value } }, () =>
      pen.rect(left, resultY - height, width, height).paint(`order-${value}`),
    );
  });
}

/**
 * The cells that show a message at the playhead.
 * @param {FollowFrame} frame
 */
const messageCells = ({ layout: { inbox }, now }) =>
  (inbox.hasTable ? inbox.rows.flat() : []).flatMap((cell) =>
    cell.message !== null && cell.tick <= now ? { id: cell.message, cell } : [],
  );

/**
 * Returns the name of the click target that flips the order in a cell. Editing the run does not
 * change the name.
 * @param {Cell} cell
 */
export const cellTargetName = ({ from, branch }) => `lie-${from}-about-${branch}`;

/**
 * Returns the click targets of the inbox. Clicking a cell selects its message, or flips the order
 * if a traitor sent it.
 * @param {FollowFrame} frame
 * @returns {StageTarget[]}
 */
export function inboxTargets(frame) {
  const { inbox } = frame.layout;
  const cells = messageCells(frame);
  /** @type {NonNullable<StageTarget['selectionAt']>} */
  function selectionAt(at) {
    const hit = cells.find(({ cell }) => overlaps(cellBox(inbox, cell), boxAround(at, 1.5)));
    return hit ? { kind: 'message', id: hit.id } : null;
  }
  const flips = cells
    .filter(({ cell }) => cell.isChoosable)
    .map(({ id, cell }) => ({
      ...lieTarget(id),
      name: cellTargetName(cell),
      box: cellBox(inbox, cell),
      // An outline around each cell would hide the frames of the diagonal.
      isUnmarked: true,
      isCell: true,
      get hint() {
        const correction = correctionText(frame, id);
        return correction ? t('follow-lie.flip', { correction }) : t('stage-flip.lie');
      },
    }));
  return [{ box: inbox, selectionAt }, ...flips];
}

/**
 * Outlines the cell of the highlighted message. If the message is false, also shows a hint that
 * says why.
 * @param {Pen} pen
 * @param {FollowFrame} frame
 */
export function drawHighlightedCell(pen, frame) {
  if (![frame.hover, frame.selection].some((target) => target?.kind === 'message')) return;
  for (const { id, cell } of messageCells(frame)) {
    const highlight = highlightStyle(frame, 'message', id);
    if (!highlight) continue;
    const box = cellBox(frame.layout.inbox, cell);
    const correction = correctionText(frame, id);
    if (correction) drawHint(pen, frame, { box, hint: capitalize(correction) });
    else drawOutline(pen, box, highlight);
  }
}
