// The figure that shows why a quorum is enough: the answers that a node has counted, and below them
// the quorum that has the fewest nodes in common with these. An honest node says the same to both.

import { mask, roundedRect } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { t } from '../../../i18n/index.js';
import { clipped } from '../../../trace/fields.js';
import { cardOf } from './content.js';
import { drawChip } from './tallies.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Remark } from '../../../store/lesson-state.js' */
/** @import { Picture } from '../../../ui/picture.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/**
 * Two quorums with as few nodes in common as possible.
 * @typedef {object} Quorums
 * @property {string} name of the tally
 * @property {number} n
 * @property {string | null} value that the counted nodes gave, if any
 * @property {number[]} counted
 * @property {number[]} other
 * @property {number[]} shared
 * @property {number[]} liars those of the shared nodes that may lie
 */

const CHIPS_WIDTH = 216;
const ROW = 24;
const SIZE = 11.5;

/** @param {Pick<Scene, 'trace' | 'index' | 't'>} scene @param {Remark} remark
 * @returns {Quorums | null} null unless the tally that the remark names has reached its quorum */
export function quorumsOf(scene, { node, tally: name, liars }) {
  const tally =
    name && node !== null && cardOf(scene, node).tallies.find((one) => one.name === name);
  if (!tally || !tally.quorum) return null;
  const { answers, values, quorum } = tally;
  const [value = null] = values.find(([, times]) => times >= quorum) ?? [];
  const agrees = (/** @type {number} */ id) =>
    value ? answers[id] === value : answers[id] === true || answers[id] === null;
  const counted = [...answers.keys()].filter(agrees).slice(0, quorum);
  if (counted.length < quorum) return null;
  // The node that counts is honest, so it comes last.
  const shared = counted
    .toSorted((a, b) => Number(a === node) - Number(b === node))
    .slice(0, Math.max(0, 2 * quorum - answers.length));
  const rest = [...answers.keys()].filter((id) => !counted.includes(id));
  const other = [...shared, ...rest].slice(0, quorum);
  return { name, n: answers.length, value, counted, other, shared, liars: shared.slice(0, liars) };
}

/** @param {Quorums} quorums @returns {Picture} */
export function quorumsPicture(quorums) {
  const count = quorums.counted.length;
  const titles = [`${count} ${clipped(quorums.name, 12)}`, t('stage-quorums.other', { count })];
  const left = Math.max(...titles.map((title) => textWidth(title, SIZE, 700))) + 6;
  const size = { width: left + CHIPS_WIDTH, height: 2 * ROW + 20 };
  const pitch = CHIPS_WIDTH / quorums.n;
  const draw = (/** @type {Pen} */ pen) => {
    titles.forEach((title, i) =>
      pen.text(title, left - 4, 17 + i * ROW, 'tally-open', { size: SIZE }),
    );
    for (let id = 0; id < quorums.n; id++)
      pen.group({ x: left + id * pitch }, () => drawColumn(pen, quorums, id, pitch, size.height));
  };
  return { size, draw };
}

/** What one node says to each quorum.
 * @param {Pen} pen @param {Quorums} quorums @param {number} id
 * @param {number} width @param {number} height */
function drawColumn(pen, { value, counted, other, shared, liars }, id, width, height) {
  const [isShared, mayLie] = [shared.includes(id), liars.includes(id)];
  if (isShared) {
    roundedRect(pen, { x: 1, y: 0, width: width - 2, height }, 6).paint('tally-shared');
    const text = t(`stage-quorums.${mayLie ? 'liar' : liars.length > 0 ? 'honest' : 'shared'}`);
    const size = Math.min(SIZE, (SIZE * width) / textWidth(text, SIZE, 700));
    pen.text(text, width / 2, height - 6, mayLie ? 'card-fault' : 'card-name', { size });
  }
  const chip = { x: 0, y: 0, width: width - 8, height: 16 };
  [counted, other].forEach((quorum, row) =>
    pen.group({ x: 4, y: 5 + row * ROW }, () => {
      if (!quorum.includes(id)) drawChip(pen, id, undefined, chip.width);
      else if (row === 0 || (isShared && !mayLie)) drawChip(pen, id, value, chip.width);
      else {
        roundedRect(pen, chip).paint('plate-outline.u');
        pen.text(`${id}: ?`, chip.width / 2 + (mayLie ? 6 : 0), 12, 'card-name', { size: 11 });
        if (mayLie) pen.group({ x: 7, y: 8, scale: 0.65 }, () => mask(pen));
      }
    }),
  );
}
