// Shows why a forgery is rejected: the payment and its signature, on the way to the forger and on
// the way from it.

import { textWidth } from '../../../draw/pen.js';
import { boxAround } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { valueName } from '../../../trace/votes.js';
import { followedIn } from '../readers.js';
import { rejectedCopies } from './links.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { DotFrame } from '../../../views/stage/dots/layout.js' */

const SIZE = 12;
/** On a short arrow the type shrinks, down to this size. */
const SIZE_MIN = 7;
/** The end of the arrow stays free for the cross of a rejection. */
const END = 10;

/**
 * The first forgery that was rejected, and the payment that it was made from.
 * @param {DotFrame} frame
 */
function paymentsOf(frame) {
  const [{ trace, layout }, followed] = [frame, followedIn(frame)];
  const { from, to, value } = trace.messages;
  const id = rejectedCopies(frame).find((one) => valueName(trace.header, value[one]) === 't');
  const got = id === undefined ? null : followed?.by[from[id]];
  if (id === undefined || !got || got.from === null) return [];
  const real = valueName(trace.header, got.value) ?? 'u';
  const { letter } = valueStyle(real);
  const signature = t('stage-payment.signature', { letter });
  return [
    { route: layout.route(got.from, from[id]), name: real, text: t('stage-payment', { letter }) },
    { route: layout.route(from[id], to[id]), name: 't', text: t('stage-payment.forged') },
  ].flatMap(({ route, name, text }) => {
    const width = Math.max(...[text, signature].map((line) => textWidth(line, SIZE, 700))) + 12;
    const length = Math.hypot(route.to.x - route.from.x, route.to.y - route.from.y);
    const size = SIZE * Math.min(1, (length - END) / width);
    const lines = [
      { text, name },
      { text: signature, name: real },
    ];
    const box = boxAround(route.at(0.5 - END / 2 / length), (size * width) / SIZE / 2, 1.6 * size);
    return size < SIZE_MIN ? [] : { lines, size, box };
  });
}

/**
 * @param {Pen} pen
 * @param {DotFrame} frame
 */
export function drawPayments(pen, frame) {
  for (const { lines, size, box } of paymentsOf(frame)) {
    lines.forEach(({ text, name }, i) => {
      const y = box.y + (i * box.height) / 2;
      pen.rect(box.x, y, box.width, box.height / 2).paint(`flag.${name}`);
      pen.text(text, box.x + box.width / 2, y + 1.15 * size, 'flag-text', { size });
    });
  }
}
