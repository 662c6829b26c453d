// Draws the "Blocks" view as a printable figure. The figure ignores the user's edits, so that the
// same link always gives the same figure.

import { addRoundedRect } from '../../../draw/glyphs.js';
import { shortenToFit, FONT_SIZE_MIN, wrapText } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { FIGURE_SIZE } from '../../../ui/picture.js';
import { selectExcerpt, blockLabels, requestHashes, shortHash } from './excerpt.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { HashedBlock } from '../../../pkg/types.js' */

/** The size of a card, the gap between two cards and the height of a line of text, in px. */
const CARD = { width: 224, height: 132 };
const GAP = 36;
const LINE_HEIGHT = 20;

/**
 * @param {Pen} pen with its origin at the top left corner of the card
 * @param {ReturnType<typeof blockLabels>} labels
 * @param {HashedBlock} hashed
 */
function drawCard(pen, { title, origin, parent, isSecret }, { content, nonce, hash }) {
  addRoundedRect(pen, { x: 0, y: 0, ...CARD }, 6).paint(isSecret ? 'block-secret' : 'node');
  const lines = [
    title,
    origin,
    `${parent}: ${shortHash(content.parent)}`,
    `${t('hashes-field.payments')}: ${content.payments}`,
    `${t('hashes-field.nonce')}: ${nonce}`,
    `${t('hashes-field.hash')}: ${shortHash(hash)}`,
  ];
  lines.forEach((line, i) =>
    pen.text(
      shortenToFit(line, CARD.width - 10, FONT_SIZE_MIN),
      8,
      (i + 1) * LINE_HEIGHT,
      i ? 'note' : 'heading',
    ),
  );
}

/** @type {import('../../../views/figures.js').Figure} */
export async function blocksFigure({ run, now, options }, commands) {
  const { levels, note } = selectExcerpt(run, now, options.around);
  const cards = levels.flatMap((level, column) =>
    level.map((block, row) => ({
      ...block,
      x: 1 + column * (CARD.width + GAP),
      y: 1 + row * (CARD.height + LINE_HEIGHT),
    })),
  );
  let answer;
  do answer = await requestHashes(commands, cards);
  while (answer.state === 'mining');
  const hashes = answer.state === 'done' ? answer.blocks : [];
  const bottom = Math.max(0, ...cards.map(({ y }) => y + CARD.height));
  const caption = wrapText(note || t('hashes-about'), FIGURE_SIZE.width, FONT_SIZE_MIN);
  return {
    size: FIGURE_SIZE,
    draw(pen) {
      cards.forEach((card, i) => {
        pen.group(card, () => drawCard(pen, blockLabels(run, now, card), hashes[i]));
        const parent = cards.find(({ position }) => position === card.parent);
        if (!parent) return;
        // The link runs from the parent's hash to the line of this card that repeats it.
        pen.move(card.x - GAP, parent.y + 5.8 * LINE_HEIGHT);
        pen.line(card.x, card.y + 2.8 * LINE_HEIGHT).paint('ink-line');
      });
      caption.forEach((line, i) => pen.text(line, 1, bottom + (i + 1.3) * LINE_HEIGHT, 'note'));
    },
  };
}
