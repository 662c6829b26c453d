// The figures beside the block tree.

/** @import { Pen } from '../../../draw/pen.js' */

/**
 * The sign of a miner, around the origin.
 * @param {Pen} pen
 */
export function pickaxe(pen) {
  pen.move(-8, 11).line(4, -7).paint('pole', { width: 2.6 });
  pen.shape('M -10 -9 Q 8 -17 14 5 Q 5 -9 -10 -9 Z').paint('rider');
}

/**
 * The merchant's shop.
 * @param {Pen} pen
 */
export function shop(pen) {
  pen.rect(-21, -30, 42, 30).paint('mark');
  pen.rect(-15, -19, 13, 10).paint('wall');
  pen.rect(5, -19, 10, 19).paint('gate');
  for (let i = 0; i < 5; i++) {
    const [top, low] = [-20 + 8 * i, -26 + 10.4 * i];
    const stripe = () =>
      pen
        .move(top, -46)
        .line(top + 8, -46)
        .line(low + 10.4, -30)
        .bend(low + 5.2, -21, low, -30)
        .close();
    stripe().paint(i % 2 === 0 ? 'awning-stripe' : 'ground-plain');
    stripe().paint('awning');
  }
}
