// A vote as a disc, and as an arrow from a neighbour.

import { valueStyle } from '../../../draw/values.js';

/** @import { Pen, Point } from '../../../draw/pen.js' */

/**
 * @param {Pen} pen
 * @param {string} value
 * @param {number} x
 * @param {number} y
 * @param {number} r
 */
export function drawVote(pen, value, x, y, r) {
  pen.ellipse(x, y, r).paint(`decided.${value}`);
  if (r >= 6) pen.text(valueStyle(value).letter, x, y + 0.42 * r, 'disc-letter', { size: 1.2 * r });
}

/**
 * @param {Pen} pen
 * @param {Point} from
 * @param {Point} to
 * @param {{ value: string, gap: number, head: number, isLie?: boolean }} look `gap` is left before
 *   `to`, and `head` is the length of the arrowhead, both in px
 */
export function drawArrow(pen, from, to, { value, gap, head, isLie }) {
  const length = Math.hypot(from.x - to.x, from.y - to.y);
  const [dx, dy] = [(from.x - to.x) / length, (from.y - to.y) / length];
  /**
   * @param {number} back from the receiver
   * @returns {[number, number]}
   */
  const at = (back, aside = 0) => [to.x + dx * back - dy * aside, to.y + dy * back + dx * aside];
  pen
    .move(from.x, from.y)
    .line(...at(gap + head))
    .paint(isLie ? 'lie-strong' : `ripple.${value}`, { width: head / 3.5 });
  pen
    .move(...at(gap))
    .line(...at(gap + head, head / 2))
    .line(...at(gap + head, -head / 2));
  pen.close().paint(`dot.${value}`);
}
