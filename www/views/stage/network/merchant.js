// Draws the merchant of a lottery: an awning over its disc, and the amount it lost.

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { GossipScene } from './scene.js' */

const STRIPES = 5;
/** A smaller disc has no room for an awning. */
const SMALLEST = 6;

/** @param {Pen} pen  at the middle of a disc @param {number} r  of the disc */
export function awning(pen, r) {
  const [top, low, half] = [-1.4 * r, -0.98 * r, 0.82 * r];
  const at = (/** @type {number} */ stripe, /** @type {number} */ wide) =>
    wide * ((2 * stripe) / STRIPES - 1);
  const roof = (/** @type {number} */ from, /** @type {number} */ to) => {
    pen
      .move(at(from, 0.8 * half), top)
      .line(at(to, 0.8 * half), top)
      .line(at(to, half), low);
    // The lower edge has one round flap for each stripe.
    for (let stripe = to - 1; stripe >= from; stripe--) {
      pen.bend(at(stripe + 0.5, half), low + 0.3 * r, at(stripe, half), low);
    }
    pen.close();
  };
  for (let stripe = 0; stripe < STRIPES; stripe += 2) roof(stripe, stripe + 1);
  pen.paint('awning-stripe');
  roof(0, STRIPES);
  pen.paint('awning', { width: Math.max(0.8, r / 18) });
}

/** Draws the marks of the merchant. @param {Pen} pen @param {GossipScene} scene
 * @param {number} id @param {number} r */
export function drawShop(pen, { index: { ledger }, words, t }, id, r) {
  if (ledger?.shop !== id || r < SMALLEST) return;
  awning(pen, r);
  const lost = ledger.lost(t);
  if (lost > 0) pen.text(words.robbed(lost), 0, r + 14, 'label-lie');
}
