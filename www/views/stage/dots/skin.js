// The skin of networks: nodes are discs. A message is a flag with its value, a tag with its kind or
// literal, a row of symbols for several items, or a square for a block.

import { flag, glyph, mask } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { boxAround, overlap } from '../../../draw/text-layout.js';
import { messageLabel, valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { programKindOf, valueFieldOf } from '../../../trace/fields.js';
import { carriedBy, hasControlMessages } from '../../../trace/message-types.js';
import { literalOf, valueName } from '../../../trace/votes.js';
import { nodeName } from '../../../ui/names.js';
import { entry } from '../legend.js';
import { faultOf } from '../scene.js';
import { layOut } from './layout.js';
import { drawAwning, drawCheck, drawDiscs, drawOffline, drawPie, drawSquares } from './nodes.js';
import { drawPayments, paymentsOf } from '../../../families/payments/forgery.js';
import { drawTally } from './tally.js';

/** @import { Box, Pen } from '../../../draw/pen.js' */
/** @import { Message } from '../messages.js' */
/** @import { Scene, Skin } from '../scene.js' */
/** @import { DotFrame, DotLayout } from './layout.js' */

const TEXT_SIZE = 11;
/** How many items a message shows; a number stands for the rest. */
const ITEMS_MAX = 4;

/** @type {Skin<DotLayout>} */
export const dots = {
  detailed: false,
  layOut,
  obstacles: ({ nodes, names, r }) => [
    ...nodes.map((node) => boxAround(node, r)),
    ...names.flatMap(({ box }) => box ?? []),
  ],
  occupied(frame) {
    const { size, tally, nodes, r } = frame.layout;
    return [
      { x: 0, y: tally.top, ...size },
      ...frame.trace.header.faulty.map((id) => boxAround(nodes[id], 1.5 * r)),
      ...paymentsOf(frame).map(({ box }) => box),
    ];
  },
  messageBox,
  drawBackground() {},
  drawNodes: (pen, frame) => (frame.layout.nodesOnly ? drawSquares : drawDiscs)(pen, frame),
  drawMessage,
  drawForeground(pen, frame) {
    if (frame.trace.signatures.length > 0) drawSignatures(pen, frame);
    drawPayments(pen, frame);
    const { bar } = frame.layout.tally;
    if (bar) drawTally(pen, frame, bar);
  },
  legend,
};

/** @param {Scene['trace']} trace @param {number} id @param {string} value */
const isTag = (trace, id, value) =>
  programKindOf(trace, id) || literalOf(value) || valueFieldOf(trace, id);

/** @param {DotLayout} layout */
const flagScale = ({ r }) => Math.min(0.72, Math.max(0.5, r / 26));

/** @param {Scene} scene @param {DotLayout} layout @param {Message} message @returns {Box} */
function messageBox({ trace }, layout, { id, x, y, content, value }) {
  if (content === 'block') return boxAround({ x, y }, 4.5);
  if (content === 'items') {
    const { length } = carriedBy(trace, id);
    const box = boxAround({ x, y }, 4.5 + 4.5 * Math.min(ITEMS_MAX, length), 4.5);
    return length > ITEMS_MAX ? { ...box, width: box.width + 16 } : box;
  }
  if (isTag(trace, id, value)) {
    const width = textWidth(messageLabel(trace, id), TEXT_SIZE, 700) + 10;
    const left = Math.max(0, Math.min(x - width / 2, layout.size.width - width));
    return { x: left, y: y - 14, width, height: 17 };
  }
  const scale = flagScale(layout);
  return { x: x - 2 * scale, y: y - 27 * scale, width: 35 * scale, height: 20 * scale };
}

/** @param {Pen} pen @param {DotFrame} frame @param {Message} message @param {Box} box */
function drawMessage(pen, frame, message, box) {
  const { id, x, y, content, value, isLie } = message;
  const center = box.x + box.width / 2;
  if (message.isHighlighted)
    pen.ellipse(center, box.y + box.height / 2, box.width / 2 + 10, 17).paint('halo');
  if (content === 'block') pen.group({ x, y }, () => drawBlock(pen));
  else if (content === 'items') pen.group({ x, y }, () => drawItems(pen, frame, id));
  else if (isTag(frame.trace, id, value)) {
    for (const style of ['flag-rim', `flag.${value}`, ...(isLie ? ['flag-lie'] : [])]) {
      pen.rect(box.x, box.y, box.width, box.height).paint(style);
    }
    pen.text(messageLabel(frame.trace, id), center, box.y + 12.5, 'flag-text', { size: TEXT_SIZE });
  } else pen.group({ x, y, scale: flagScale(frame.layout) }, () => drawFlag(pen, message));
}

/** @param {Pen} pen @param {Message} message */
function drawFlag(pen, { value, isLie }) {
  pen.move(0, 2).line(0, -26).paint('pole');
  pen.ellipse(0, 2, 2.6).paint('rider');
  pen.rect(0, -26, 31, 18).paint('flag-rim');
  pen.group({ y: -26 }, () => flag(pen, value));
  if (isLie) pen.rect(0, -26, 31, 18).paint('flag-lie', { width: 3 });
}

/** @param {Pen} pen */
function drawBlock(pen) {
  pen.rect(-5.5, -5.5, 11, 11).paint('block');
  pen.move(-5.5, -1.5).line(5.5, -1.5).move(0, -5.5).line(0, -1.5).paint('block-line');
}

/** @param {Pen} pen @param {Scene} scene @param {number} id */
function drawItems(pen, { trace }, id) {
  const carried = carriedBy(trace, id);
  const shown = carried
    .slice(0, ITEMS_MAX)
    .map(({ value }) => valueName(trace.header, value) ?? 'u');
  const half = 4.5 * (shown.length - 1);
  pen.rect(-half - 7, -7, 2 * half + 14, 14).paint('items');
  shown.forEach((value, i) =>
    glyph(pen, valueStyle(value).shape, 9 * i - half, 0, 3.8).paint(`dot.${value}`),
  );
  if (carried.length > ITEMS_MAX)
    pen.text(`+${carried.length - ITEMS_MAX}`, half + 9, 4, 'pack-more');
}

/** Who signed a message, beside its flag, where there is space.
 * @param {Pen} pen @param {DotFrame} frame */
function drawSignatures(pen, { layout, messages, index, names }) {
  const taken = [...dots.obstacles(layout), ...messages.flatMap(({ box }) => box ?? [])];
  for (const { id, box: figure, opacity } of messages) {
    if (!figure) continue;
    const text = index
      .signers(id)
      .map((node) => nodeName(names, node))
      .join('·');
    const box = { ...figure, x: figure.x + figure.width + 1, width: textWidth(text, TEXT_SIZE) };
    if (text === '' || taken.some((other) => overlap(box, other))) continue;
    taken.push(box);
    pen.group({ opacity }, () => pen.text(text, box.x, box.y + box.height / 2 + 4, 'signature'));
  }
}

/** The symbols of the legend by the id of their text.
 * @satisfies {Record<string, (pen: Pen) => void>} */
const SYMBOLS = {
  'stage-offline': (pen) => drawOffline(pen, 8),
  'stage-byzantine': (pen) => {
    pen.ellipse(0, 0, 9).paint('traitor-ring', { width: 1 });
    pen.group({ scale: 0.5 }, () => mask(pen));
  },
  'stage-may-crash': (pen) => pen.ellipse(0, 0, 8).paint('may-crash'),
  'stage-forged': (pen) => glyph(pen, 'cross', 0, 0, 5).paint('dot.t'),
  'stage-pie': (pen) => drawPie(pen, 8, Object.entries({ a: 1, b: 1 }), 3),
  'stage-height': (pen) => {
    pen.ellipse(0, 0, 8).paint('mark');
    pen.text('1', 0, 4, 'count');
  },
  'stage-behind': (pen) => pen.ellipse(0, 0, 8).paint('peer-behind'),
  'stage-merchant': (pen) => pen.group({ y: 11 }, () => drawAwning(pen, 10)),
  'stage-block': drawBlock,
  'stage-client': (pen) => pen.rect(-7, -7, 14, 14).paint('mark'),
  'stage-signatures': (pen) => pen.text('0·2', -9, 4, 'signature'),
  'stage-decided': (pen) => drawCheck(pen, 7.5, 0),
  'stage-request': (pen) => pen.ellipse(0, 0, 2.6).paint('dot-faint'),
};

/** @param {DotFrame} frame */
function legend(frame) {
  const { trace, index, followed, layout } = frame;
  const { network, votes, chain } = index;
  const faults = trace.header.faulty.map((id) => faultOf(frame, id));
  /** Which symbols occur, the most important first.
   * @type {Record<keyof typeof SYMBOLS, unknown>} */
  const occurs = {
    'stage-offline': index.milestones().some(({ kind }) => kind === 'first-crash'),
    'stage-byzantine': faults.includes('byzantine'),
    'stage-may-crash': faults.includes('crash') && !layout.nodesOnly,
    'stage-forged': index.milestones().some(({ kind }) => kind === 'first-tampered'),
    'stage-pie': network && !followed && !chain && trace.header.clients > 0,
    'stage-height': chain && !followed,
    'stage-behind': chain && !followed,
    'stage-merchant': index.ledger,
    'stage-block': chain,
    'stage-client': trace.header.clients > 0,
    'stage-signatures': trace.signatures.length > 0,
    'stage-decided': network
      ? followed && chain
      : votes?.loyal.some((id) => index.decidedAt(id) !== null),
    'stage-request': network && hasControlMessages(trace),
  };
  const variants = { generals: false, chain: chain !== null };
  const isComplete = network !== null && trace.header.edges.length === 0 && !layout.nodesOnly;
  return {
    entries: /** @type {(keyof typeof SYMBOLS)[]} */ (Object.keys(occurs))
      .filter((id) => occurs[id])
      .map((id) => entry(t(id, variants), SYMBOLS[id])),
    captions: [isComplete && t('stage-complete')],
  };
}
