// What one node of a field hears from its neighbours, as a picture and as a sentence.

import { drawArrow } from '../../../draw/arrow.js';
import { mask } from '../../../draw/figures.js';
import { wrapText } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { capitalize, t } from '../../../i18n/index.js';
import { neighboursOf } from '../../../trace/run.js';
import { valueName } from '../../../trace/votes.js';
import { nodeNamesOf } from '../../../ui/names.js';
import { countValues } from '../../../ui/values.js';
import { straightRoute } from '../../../views/stage/route.js';
import { drawVote } from '../neighbours/figures.js';
import { turnAt } from '../turns.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { FieldFrame } from './skin.js' */

/** With more neighbours, there is only the sentence. */
const DRAWN_MAX = 8;
/** The heights of the title and of a line of the sentence, in px. */
const TITLE_HEIGHT = 20;
const LINE_HEIGHT = 15;
/** The distance of a neighbour, in radii of its disc. */
const DISTANCE = 3.8;
/** The side of the whole figure, in the same radii. */
const FIGURE_SIDE = 2 * DISTANCE + 2.4;
const RADIUS = { least: 6, most: 19 };

/**
 * The votes of a node's turn. A run without messages has only the values of
 * the neighbours, and not what a faulty one says: then `value` is null.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @returns {{ from: number, value: number | null }[]}
 */
export function heardBy(run, tick, node) {
  const { header, messages } = run.trace;
  const { faults, votes } = run.index;
  if (header.has_messages) {
    const ids = turnAt(run, tick, node)?.heard ?? [];
    return ids.map((id) => ({ from: messages.from[id], value: messages.value[id] }));
  }
  return neighboursOf(header, node).map((from) => ({
    from,
    value: faults.faulty(tick, from) ? null : votes.held(tick, from),
  }));
}

/**
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function hearingText(run, tick, node) {
  const { header } = run.trace;
  const turn = header.has_messages && turnAt(run, tick, node);
  if (turn === null) return t('reason-vote.not-yet');
  const values = heardBy(run, tick, node).map(({ value }) => value);
  const known = values.filter((value) => value !== null);
  const parts = countValues(header, known).map(
    ({ letter, count }) => `${count}\u00a0×\u00a0${valueStyle(letter).letter}`,
  );
  const count = values.length - known.length;
  if (count > 0) parts.push(t('field-hears.faulty', { count }));
  const votes = parts.join(', ') || t('neighbours-nothing');
  return turn ? t('field-hears.round', { round: turn.round, votes }) : t('field-hears', { votes });
}

/**
 * On a grid, each neighbour stands on its side.
 * @param {Pen} pen
 * @param {FieldFrame} frame
 * @param {number} node
 */
export function drawHearing(pen, { run, trace: { header }, index, now, layout }, node) {
  const { hearing: box, nodes } = layout;
  const nameOf = (/** @type {number | null} */ value) => valueName(header, value) ?? 'u';
  pen.text(capitalize(nodeNamesOf(header).name(node)), box.x, box.y + 13, 'heading');
  const heard = heardBy(run, now, node);
  const lines = wrapText(hearingText(run, now, node), box.width, 12.5);
  // Two lines are kept free, so that the figure stays in its place when the sentence changes.
  const room = Math.min(box.width, box.height - TITLE_HEIGHT - 2 * LINE_HEIGHT);
  const r = Math.min(RADIUS.most, room / FIGURE_SIDE);
  const isDrawn = heard.length <= DRAWN_MAX && r >= RADIUS.least;
  const side = isDrawn ? r * FIGURE_SIDE : 0;
  lines.forEach((line, i) => {
    const y = box.y + TITLE_HEIGHT + side + LINE_HEIGHT * (i + 1) - 2;
    pen.text(line, box.x, y, 'remark', { size: 12.5 });
  });
  if (!isDrawn) return;
  const center = { x: box.x + box.width / 2, y: box.y + TITLE_HEIGHT + side / 2 };
  /**
   * @param {number} id
   * @param {number | null} value
   * @param {typeof center} at
   */
  function drawNode(id, value, { x, y }) {
    if (!index.faults.faulty(now, id)) return drawVote(pen, nameOf(value), x, y, r);
    pen.ellipse(x, y, r).paint('disc-faulty');
    pen.group({ x, y, scale: r / 17 }, () => mask(pen));
  }
  heard.forEach(({ from, value }, i) => {
    const angle =
      header.settings.graph === 'grid'
        ? Math.atan2(nodes[from].y - nodes[node].y, nodes[from].x - nodes[node].x)
        : (2 * Math.PI * i) / heard.length;
    const at = {
      x: center.x + DISTANCE * r * Math.cos(angle),
      y: center.y + DISTANCE * r * Math.sin(angle),
    };
    drawArrow(pen, straightRoute(at, center, r - 3, center, 0), `ripple.${nameOf(value)}`, {
      width: r / 7,
    });
    drawNode(from, value, at);
  });
  drawNode(node, index.votes.held(now, node), center);
}
