// Draws what a node has collected from the others, such as votes: one chip for each node, and above
// them how many there are and how many it needs. All measures are at scale 1.

import { roundedRect } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { clipped } from '../../../trace/fields.js';
import { CARD } from './layout.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Answer, Tally } from './content.js' */

const INNER = CARD.width - 2 * CARD.padding;
const SIZE = 11.5;

/**
 * @param {Tally} tally
 * @returns {string} such as "2×A 1×B", or "3" for answers without a value
 */
export function countText({ values, count }) {
  const byValue = values.map(([value, times]) => `${times}×${valueStyle(value).letter}`);
  return values.length > 1 || values[0]?.[1] === count ? byValue.join(' ') : `${count}`;
}

/**
 * @param {Tally} tally
 * @returns {string} such as "2×A 1×B, needs 3"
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
 * @param {Pen} pen
 * @param {Tally} tally
 * @param {boolean} hasChips
 */
export function drawTally(pen, tally, hasChips) {
  const { name, answers, count, quorum, entry } = tally;
  const text = tallyText(tally);
  const size = Math.min(SIZE, (SIZE * INNER) / (textWidth(name, 11) + textWidth(text, SIZE, 700)));
  const space = INNER - textWidth(text, Math.max(9, size), 700);
  const title = textWidth(name, 9) > space ? clipped(name, Math.max(2, space / 6)) : name;
  const isReached = quorum !== null && count >= quorum && entry?.isCommitted !== false;
  pen.text(title, 0, 13, 'note', { size: Math.max(9, size - 0.5) });
  pen.text(text, INNER, 13, isReached ? 'tally-reached' : 'tally-open', {
    size: Math.max(9, size),
  });
  if (!hasChips) return;
  const pitch = (INNER + 3) / answers.length;
  answers.forEach((answer, node) =>
    pen.group({ x: node * pitch, y: 18 }, () => drawChip(pen, node, answer, pitch - 3, entry)),
  );
}

/**
 * A chip about an entry of the log looks like that entry.
 * @param {Pen} pen
 * @param {number} node
 * @param {Answer} answer
 * @param {number} width
 * @param {Tally['entry']} [entry]
 */
function drawChip(pen, node, answer, width, entry) {
  const isValue = typeof answer === 'string';
  const sign = isValue ? valueStyle(answer).letter : answer === false ? '×' : '';
  const text = sign ? [node, sign].join(width > 28 ? ': ' : '') : `${node}`;
  const hue = isValue ? answer : answer === false ? 't' : entry?.hue;
  const [plate, ink] =
    answer === undefined
      ? ['tally-missing', 'card-note']
      : entry?.isCommitted === false
        ? [`plate-outline.${hue}`, `card-strong.${hue}`]
        : [hue ? `plate.${hue}` : 'tally-chip', 'entry-text'];
  roundedRect(pen, { x: 0, y: 0, width, height: 16 }).paint(plate);
  pen.text(text, width / 2, 12, ink, { size: 11 });
}
