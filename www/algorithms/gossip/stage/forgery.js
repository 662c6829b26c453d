// Illustrates why a forgery is rejected, by labelling two arrows with the payment and its
// signature: the genuine one that reaches the forger, and the altered one that leaves it.

import { textWidth } from '../../../draw/pen.js';
import { boxAround, boxesBeside, placeLabel, TEXT_MIN } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { sentValue, valueName } from '../../../trace/votes.js';
import { followedIn } from '../queries.js';
import { rejectedCopies } from './links.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { DotFrame } from '../../../views/stage/dots/layout.js' */

const LINE = 18;
/** The distances from the middle of its arrow at which a label is tried, in px. */
const GAPS = [4, 20, 40];

/**
 * The labels for the first rejected forgery and for the genuine payment that it was made from.
 * @param {DotFrame} frame
 */
function paymentsOf(frame) {
  const { trace, layout } = frame;
  const followed = followedIn(frame);
  const { from, to } = trace.messages;
  const id = rejectedCopies(frame).find((one) => sentValue(trace, one) === 't');
  if (id === undefined) return [];
  const got = followed?.by[from[id]];
  if (!got || got.from === null) return [];
  const real = valueName(trace.header, got.value) ?? 'u';
  const { letter } = valueStyle(real);
  const signature = t('stage-payment.signature', { letter });
  const taken = frame.renderer.obstacles(frame);
  return [
    { route: layout.route(got.from, from[id]), name: real, text: t('stage-payment', { letter }) },
    { route: layout.route(from[id], to[id]), name: 't', text: t('stage-payment.forged') },
  ].flatMap(({ route, name, text }) => {
    const width = Math.max(...[text, signature].map((line) => textWidth(line, TEXT_MIN, 700))) + 4;
    const lines = [
      { text, name },
      { text: signature, name: real },
    ];
    const middle = route.at(0.5);
    const beside = boxesBeside(
      boxAround(middle, 0),
      { width, height: 2 * LINE },
      layout.size,
      GAPS,
    );
    taken.push(boxAround(route.to, 7));
    const box = placeLabel([boxAround(middle, width / 2, LINE), ...beside], taken, layout.size);
    return box ? { lines, box } : [];
  });
}

/**
 * Draws the labels of the genuine and the forged payment.
 * @param {Pen} pen
 * @param {DotFrame} frame
 */
export function drawPayments(pen, frame) {
  for (const { lines, box } of paymentsOf(frame)) {
    lines.forEach(({ text, name }, i) => {
      const y = box.y + i * LINE;
      pen.rect(box.x, y, box.width, LINE).paint(`flag.${name}`);
      pen.text(text, box.x + box.width / 2, y + 13, 'flag-text');
    });
  }
}
