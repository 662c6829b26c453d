// Draws the answers that a node has collected from the others, such as votes. There is one chip for
// each node, and a line above the chips says how many answers the node has and how many it needs.

import { addRoundedRect } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { shortenToFit, FONT_SIZE_MIN } from '../../draw/text-layout.js';
import { valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';

/** @import { Pen } from '../../draw/pen.js' */
/** @import { Answer, Tally } from './content.js' */

/**
 * Each node's answer, such as a vote, is drawn as a small box (chip). In a chip up to this width,
 * in px, the colon between the node id and the answer is omitted.
 */
const NARROW_CHIP_MAX = 28;

/**
 * Formats a node's collected answers as a count, such as "2×A 1×B", or just "3" if the answers
 * carry no value.
 * @param {Tally} tally
 * @returns {string}
 */
export function countText({ values, count }) {
  const byValue = values.map(([value, times]) => `${times}×${valueStyle(value).letter}`);
  return values.length > 1 || values[0]?.[1] === count ? byValue.join(' ') : `${count}`;
}

/**
 * Formats a node's collected answers and the quorum that it needs, such as "2×A 1×B, needs 3".
 * @param {Tally} tally
 * @returns {string}
 */
export function tallyText(tally) {
  const { count, quorum, entry } = tally;
  const counted = countText(tally);
  if (quorum !== null && count >= quorum && entry?.earlier && !entry.isCommitted)
    return t('stage-quorum.earlier', { counted, epoch: entry.earlier });
  if (quorum !== null) return t('stage-quorum', { counted, quorum });
  return count === 0 ? t('stage-no-answers') : counted;
}

/**
 * Draws the field name and the count for a node's collected answers. If `hasChips` is true, each
 * answer is also shown in a small box.
 * @param {Pen} pen
 * @param {Tally} tally
 * @param {number} width
 * @param {boolean} hasChips
 */
export function drawTally(pen, tally, width, hasChips) {
  const { name, answers, count, quorum, entry } = tally;
  const spaceBeside = (/** @type {string} */ text) =>
    width - estimateTextWidth(text, FONT_SIZE_MIN, 700);
  const fits = (/** @type {string} */ text) =>
    spaceBeside(text) >= estimateTextWidth(name, FONT_SIZE_MIN);
  const quorumSuffix = quorum === null ? '' : ` ${count < quorum ? '<' : '≥'} ${quorum}`;
  const compactText =
    (fits(countText(tally) + quorumSuffix) ? countText(tally) : count) + quorumSuffix;
  // An uncommitted log entry from an earlier term can have enough copies and still not be
  // committed. Show the long text, which explains this, even if the field's name must then be
  // truncated.
  const isExplained = entry?.earlier && !entry.isCommitted;
  const text = isExplained || fits(tallyText(tally)) ? tallyText(tally) : compactText;
  const isReached = quorum !== null && count >= quorum && entry?.isCommitted !== false;
  pen.text(shortenToFit(name, spaceBeside(text), FONT_SIZE_MIN), 0, 13, 'note');
  pen.text(text, width, 13, isReached ? 'tally-reached' : 'axis-end-strong');
  if (!hasChips) return;
  const pitch = (width + 3) / answers.length;
  answers.forEach((answer, node) =>
    pen.group({ x: node * pitch, y: 18 }, () => drawChip(pen, node, answer, pitch - 3, entry)),
  );
}

/**
 * Draws one node's answer, such as a vote, as a small box. If the answers concern a log entry, the
 * box has that entry's colour and style.
 * @param {Pen} pen
 * @param {number} node
 * @param {Answer} answer
 * @param {number} width
 * @param {Tally['entry']} [entry]
 */
function drawChip(pen, node, answer, width, entry) {
  const isValue = typeof answer === 'string';
  const sign = isValue ? valueStyle(answer).letter : answer === false ? '×' : '';
  const text = sign ? [node, sign].join(width > NARROW_CHIP_MAX ? ': ' : '') : `${node}`;
  const hue = isValue ? answer : answer === false ? 't' : entry?.hue;
  const [plate, ink] =
    answer === undefined
      ? ['tally-missing', 'axis-text']
      : entry?.isCommitted === false
        ? [`message.${hue}`, `value-text.${hue}`]
        : [hue ? `plate.${hue}` : 'tally-chip', 'cell-text'];
  addRoundedRect(pen, { x: 0, y: 0, width, height: 16 }).paint(plate);
  pen.text(text, width / 2, 12, ink);
}
