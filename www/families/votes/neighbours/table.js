// The table beside the network: a column for each peer, a row for each of the latest rounds. It names
// how the run ends: in agreement, in a fixed point, or in a cycle.

import { roundedRect } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { wrapText } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { upperBound } from '../../../trace/binary-search.js';
import { turnTicks } from '../turns.js';
import { valueName } from '../../../trace/votes.js';
import { nodeName } from '../../../ui/names.js';
import { drawCells, drawDecisions, drawLetters } from '../cells.js';
import { highlightOf } from '../../../views/stage/scene.js';

/** @import { Box, Pen, Size } from '../../../draw/pen.js' */
/** @import { VoteHistory } from '../../../trace/votes.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { Focus } from './skin.js' */

/** @typedef {ReturnType<typeof layOutTable>} Table */

/** In px: the labels of the rows, and the name of the ending if it is beside or under the table. */
const [LABEL, NOTE] = [68, { width: 190, height: 32 }];
/** From this width on, a cell has room for the turn of its peer. */
const TURNS_FROM = 30;

/** The table is under the network, or beside it on a low stage. `rest` is left for the network.
 * @param {Scene} scene @param {Size} size */
export function layOutTable({ trace, index }, { width, height }) {
  const { peers, rounds } = /** @type {VoteHistory} */ (index.votes);
  const isBeside = height < 330 && width >= 520 && LABEL + 12 * peers + 20 <= 0.56 * width;
  const whole = isBeside ? Math.min(0.56 * width, Math.max(270, LABEL + 42 * peers + 20)) : width;
  const least = trace.header.settings.update === 'in_place' && peers < 10 ? TURNS_FROM : 20;
  const noteBeside = whole - LABEL - NOTE.width >= least * peers;
  const free = whole - LABEL - (noteBeside ? NOTE.width : 20);
  const cell = { width: Math.min(42, free / peers), height: height >= 480 ? 25 : 18 };
  const note = noteBeside ? 8 : NOTE.height + 4;
  const most = Math.floor(((isBeside ? height - 36 : 0.42 * height) - note) / cell.height) - 1;
  const rows = Math.min(rounds + 1, Math.max(3, Math.min(7, most)));
  const high = (rows + 1) * cell.height + note;
  const left = width - whole + LABEL + (free - cell.width * peers) / 2;
  const top = (isBeside ? (height + 20 - high) / 2 : height - high) + cell.height;
  const rest = {
    width: isBeside ? width - whole : width,
    height: isBeside ? height : height - high - 6,
  };
  return { peers, rows, cell, left, top, noteBeside, rest, width };
}

/** @param {Table} table @param {number} x @param {number} y @returns {number | null} */
export function nodeInTable({ peers, rows, cell, left, top }, x, y) {
  const [node, row] = [Math.floor((x - left) / cell.width), (y - top) / cell.height];
  return node >= 0 && node < peers && row >= -1 && row < rows ? node : null;
}

/** @param {Pen} pen @param {Scene} scene @param {Table} table @param {Focus | null} focus */
export function drawTable(pen, scene, table, focus) {
  const { run, trace, index, t: now } = scene;
  const votes = /** @type {VoteHistory} */ (index.votes);
  const { peers, rows, cell, left, top } = table;
  const voted = turnTicks(run)
    .slice(0, peers)
    .map((ticks) => upperBound(ticks, now));
  const last = Math.max(...voted);
  const first = Math.max(0, last - rows + 1);
  const gap = cell.width > 14 ? 1.5 : 0.5;
  /** @param {number} node @param {number} round */
  const boxOf = (node, round) => ({
    x: left + cell.width * node + gap,
    y: top + cell.height * (round - first) + gap,
    width: cell.width - 2 * gap,
    height: cell.height - 2 * gap,
  });
  const rounds = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  const cells = rounds.flatMap((round) =>
    [...voted.keys()]
      .filter((node) => voted[node] >= round)
      .map((node) => ({
        name: valueName(trace.header, votes.heldAfter(round, node)) ?? 'u',
        node,
        round,
        box: boxOf(node, round),
        faulty: index.faults.traitor(Math.min(now, votes.endOf(round)), node),
      })),
  );
  drawCells(pen, { trace, votes }, cells);
  if (cell.width >= 11) drawLetters(pen, cells);
  if (cell.width >= TURNS_FROM) drawTurns(pen, scene, cells);
  drawDecisions(pen, { votes }, cells);
  for (const round of rounds) {
    const text = round === 0 ? t('neighbours-start') : t('neighbours-round', { round });
    const y = top + cell.height * (round - first + 0.5) + 4;
    pen.text(text, left - 6, y, round === last ? 'axis-end-strong' : 'axis-end');
  }
  drawColumns(pen, scene, table, rounds.length, focus);
  drawEnding(pen, scene, table, first, last);
}

/** Where peers take turns, each cell says when. The order is that of the first round.
 * @param {Pen} pen @param {Scene} scene @param {{ node: number, round: number, box: Box }[]} cells */
function drawTurns(pen, { run }, cells) {
  const ticks = turnTicks(run).map(([first]) => first);
  if (new Set(ticks).size < ticks.length) return;
  for (const { node, round, box } of cells) {
    const turn = ticks.filter((tick) => tick <= ticks[node]).length;
    if (round > 0) pen.text(`${turn}.`, box.x + 7, box.y + 10, 'peer-letter', { size: 9 });
  }
}

/** @param {Pen} pen @param {Scene} scene @param {Table} table @param {number} rows that are filled
 * @param {Focus | null} focus */
function drawColumns(pen, scene, { peers, cell, left, top }, rows, focus) {
  const names = Array.from({ length: peers }, (_, node) => nodeName(scene.names, node));
  const widest = Math.max(...names.map((name) => textWidth(name, 11)));
  const stride = Math.ceil((widest + 2) / cell.width);
  pen.text(t('neighbours-peer'), left - 6, top - 5, 'axis-end');
  names.forEach((name, node) => {
    const x = left + cell.width * node;
    if (node % stride === 0) pen.text(name, x + cell.width / 2, top - 5, 'axis-text');
    const style = node === focus?.node ? 'row-chosen' : highlightOf(scene, 'node', node);
    const box = { x, y: top - 18, width: cell.width, height: 19 + rows * cell.height };
    if (style) roundedRect(pen, box, Math.min(4, box.width / 4, box.height / 4)).paint(style);
  });
}

/** @param {Scene} scene @returns {{id: string, since: number} | null} how it ends, once it has */
function endingOf({ run, trace, index, t: now }) {
  if (now < trace.header.ticks) return null;
  const { stuck_period: period, stuck_since: since, lost_rounds: lost } = run.report.measures;
  const agrees = index.verdict(now, 'convergence').verdict === 'held' && !lost;
  if (agrees) return { id: 'agreement', since: run.report.rounds };
  return period === undefined ? null : { id: period === 1 ? 'fixed-point' : 'cycle', since };
}

/** @param {Pen} pen @param {Scene} scene @param {Table} table @param {number} first round shown
 * @param {number} last */
function drawEnding(pen, scene, { peers, cell, left, top, noteBeside, width }, first, last) {
  const ending = endingOf(scene);
  if (!ending) return;
  const { id, since } = ending;
  const x = left + cell.width * peers + 4;
  const [from, to] = [Math.min(last, Math.max(first, since)), last + 1].map(
    (round) => top + cell.height * (round - first),
  );
  pen
    .move(x, from + 2)
    .line(x + 6, from + 2)
    .line(x + 6, to - 2)
    .line(x, to - 2)
    .paint('route-strong');
  const [title, note] = [t(`neighbours-${id}`), t(`neighbours-${id}.note`)];
  const style = id === 'agreement' ? 'remark-merchant' : 'remark-attacker';
  const whole = textWidth(note, 12) <= width - 8 ? [note] : [];
  const lines = noteBeside ? wrapText(note, Math.min(NOTE.width, width - x) - 18, 12) : whole;
  const at = noteBeside
    ? { x: x + 14, y: Math.min((from + to) / 2 + 4 - 7 * lines.length, to - 2 - 14 * lines.length) }
    : { x: Math.max(4, Math.min(left, width - 4 - textWidth(note, 12))), y: to + 15 };
  pen.group({ ...at, data: { ending: id } }, () => {
    pen.text(title, 0, 0, style, { size: noteBeside ? 14 : 12 });
    lines.forEach((line, i) => pen.text(line, 0, 14 * (i + 1), 'remark', { size: 12 }));
  });
}
