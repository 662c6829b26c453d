// Illustrates why a forgery is rejected. One label shows the genuine payment that reaches the
// forger, and another shows the altered payment that leaves it. Both carry the same signature.

import { estimateTextWidth } from '../../../draw/pen.js';
import { boxAround, boxesBeside, placeLabel, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { sentValue, valueName } from '../../../trace/votes.js';
import { fromLayers } from '../../../views/stage/scene.js';
import { followedPayment } from '../queries.js';
import { rejectedCopies } from './links.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { DotFrame } from '../../../views/stage/dots/layout.js' */

const LINE_HEIGHT = 18;
/** The distances from the middle of its arrow at which a label is tried, in px. */
const LABEL_DISTANCES = [4, 20, 40];

/**
 * The labels for the first rejected forgery and for the genuine payment that it was made from.
 * @param {DotFrame} frame
 */
function layOutForgeryLabels(frame) {
  const { trace, layout } = frame;
  const followed = followedPayment(frame);
  const { from, to } = trace.messages;
  const id = rejectedCopies(frame).find((one) => sentValue(trace, one) === 't');
  if (id === undefined) return [];
  const receipt = followed?.receiptByNode[from[id]];
  if (!receipt || receipt.from === null) return [];
  const genuineVersion = valueName(trace.header, receipt.value) ?? 'u';
  const { letter } = valueStyle(genuineVersion);
  const signature = t('stage-payment.signature', { letter });
  const occupiedBoxes = fromLayers(frame, 'obstacles');
  return [
    {
      route: layout.route(receipt.from, from[id]),
      name: genuineVersion,
      text: t('stage-payment', { letter }),
    },
    { route: layout.route(from[id], to[id]), name: 't', text: t('stage-payment.forged') },
  ].flatMap(({ route, name, text }) => {
    const width =
      Math.max(...[text, signature].map((line) => estimateTextWidth(line, FONT_SIZE_MIN, 700))) + 4;
    const lines = [
      { text, name },
      { text: signature, name: genuineVersion },
    ];
    const middle = route.at(0.5);
    const beside = boxesBeside(
      boxAround(middle, 0),
      { width, height: 2 * LINE_HEIGHT },
      layout.size,
      LABEL_DISTANCES,
    );
    occupiedBoxes.push(boxAround(route.to, 7));
    const box = placeLabel(
      [boxAround(middle, width / 2, LINE_HEIGHT), ...beside],
      occupiedBoxes,
      layout.size,
    );
    return box ? { lines, box } : [];
  });
}

/**
 * Draws the labels of the genuine and the forged payment.
 * @param {Pen} pen
 * @param {DotFrame} frame
 */
export function drawForgeryLabels(pen, frame) {
  for (const { lines, box } of layOutForgeryLabels(frame)) {
    lines.forEach(({ text, name }, i) => {
      const y = box.y + i * LINE_HEIGHT;
      pen.rect(box.x, y, box.width, LINE_HEIGHT).paint(`flag.${name}`);
      pen.text(text, box.x + box.width / 2, y + 13, 'flag-text');
    });
  }
}
