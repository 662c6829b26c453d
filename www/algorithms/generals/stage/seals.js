// Draws what SM(m) adds to the stage: seals for signatures, and each lieutenant's set V.

import { drawValueSymbol } from '../../../draw/glyphs.js';
import { forgeriesAt, ordersAt, orderSetText } from '../signatures.js';
import { textSize } from './arrows.js';
import { setBaseline } from './layout.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { Camp, Ring } from './layout.js' */

/** The crack through a broken seal, as an SVG path. */
const CRACK_PATH = 'M 6 -8 L -1.5 -1.5 L 1.5 1.5 L -6 8';

/**
 * Draws a seal at the pen's origin. A broken seal represents a forged signature.
 * @param {Pen} pen
 */
export function drawSeal(pen, isBroken = false) {
  pen
    .ellipse(0, 0, 6)
    .ellipse(0, 0, 3)
    .paint(isBroken ? 'seal-broken' : 'seal');
  if (isBroken) pen.shape(CRACK_PATH).paint('strike');
}

/**
 * Draws a lieutenant's set V: as text below its name or, if the camp is small, as symbols beside
 * it. Also draws a broken seal beside the camp once the lieutenant has rejected a forgery.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Ring} layout
 * @param {Camp} camp
 */
export function drawOrderSet(pen, { trace, now }, { scale, setForm }, { id, x, y, tally }) {
  const orders = ordersAt(trace, now, id);
  if (setForm) {
    const style = orders.length === 1 ? `order-text.${orders[0]}` : 'count-strong';
    const size = textSize(scale);
    pen.text(orderSetText(orders, setForm === 'words'), x, y + setBaseline(scale), style, { size });
  } else
    orders.forEach((value, i) => drawValueSymbol(pen, value, tally.x + 8 * i - 4, tally.y, 3.5));
  if (forgeriesAt(trace, now, id).length > 0)
    pen.group({ x: tally.x, y: tally.y - 14, scale: 0.5 + scale }, () => drawSeal(pen, true));
}
