// Defines the default renderer for networks. It draws each node as a disc, and each message as a
// flag that shows its value, or as a tag that shows its kind or Python literal.

import { drawFlag, FLAG_LEGIBLE_SCALE, addRect } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { boxAround, boxCenter, FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { messageLabel, valueCountText } from '../../../draw/values.js';
import { t, tFor } from '../../../i18n/index.js';
import { programMessageKind, valueFieldText } from '../../../trace/fields.js';
import { literalOf, runningHonestNodes } from '../../../trace/votes.js';
import {
  ABOVE_NODES,
  BELOW_LINKS,
  followedHalo,
  links,
  messageDots,
  messageFigures,
  messageLabels,
} from '../layers.js';
import { legendEntry } from '../legend.js';
import { messageLocator } from '../messages.js';
import { faultKind, hasByzantine, isCrashed } from '../scene.js';
import { layOut } from './layout.js';
import { drawCheck, drawMaskedDisc, drawNodes, heldValueName } from './nodes.js';
import { countValues, tallyLayer, toSegments } from './tally.js';

/** @import { Box, Pen } from '../../../draw/pen.js' */
/** @import { Message } from '../messages.js' */
/** @import { Layer, Scene, Renderer } from '../scene.js' */
/** @import { DotFrame, DotLayout } from './layout.js' */

/**
 * The boxes of the discs and of their names.
 * @param {DotFrame} frame
 */
export const discBoxes = ({ layout: { nodes, names, r } }) => [
  ...nodes.map((node) => boxAround(node, r)),
  ...names.filter(({ fits }) => fits),
];

/** The title of the bar has room for this many initial values. */
const INITIAL_VALUES_MAX = 4;

/**
 * The bar that shows how many honest nodes hold each value. The end of a vote alone does not show
 * what was disputed, so there the title counts the initial values.
 * @type {Layer<DotFrame>}
 */
export const valueTally = tallyLayer((frame) => {
  const valuesAt = (/** @type {number} */ now) =>
    runningHonestNodes(frame, now).map((id) => heldValueName({ ...frame, now }, id));
  const values = valuesAt(frame.now);
  const { algorithm, ticks } = frame.trace.header;
  const initial = algorithm === 'neighbours' && frame.now >= ticks ? countValues(valuesAt(0)) : [];
  const title =
    initial.length > 1 && initial.length <= INITIAL_VALUES_MAX
      ? t('stage-tally.end', { counts: initial.map((pair) => valueCountText(...pair)).join(' · ') })
      : t('stage-tally.honest', { count: values.length, hasCrash: frame.index.faults.hasCrash });
  return { title, segments: toSegments(countValues(values), values.length) };
});

/** @type {Renderer<DotLayout>} */
export const dotsRenderer = {
  layOut,
  locateMessages: messageLocator({ boxOf: flagOrTagBox }),
  layers: [
    ...BELOW_LINKS,
    links(),
    followedHalo,
    messageDots(),
    { draw: drawNodes, legend: discLegend, obstacles: discBoxes },
    ...ABOVE_NODES,
    messageFigures(drawFlagOrTag),
    valueTally,
    messageLabels,
  ],
};

/**
 * @param {Scene['trace']} trace
 * @param {number} id
 * @param {string} value
 */
const isDrawnAsTag = (trace, id, value) =>
  programMessageKind(trace, id) || literalOf(value) || valueFieldText(trace, id);

/**
 * @param {Scene} scene
 * @param {DotLayout} layout
 * @param {Message} message
 * @returns {Box}
 */
export function flagOrTagBox({ trace }, layout, { id, x, y, value }) {
  if (isDrawnAsTag(trace, id, value)) {
    const width = estimateTextWidth(messageLabel(trace, id), FONT_SIZE_MIN, 700) + 10;
    const left = Math.max(0, Math.min(x - width / 2, layout.size.width - width));
    return { x: left, y: y - 14, width, height: 17 };
  }
  const scale = FLAG_LEGIBLE_SCALE;
  return { x: x - 2 * scale, y: y - 27 * scale, width: 35 * scale, height: 20 * scale };
}

/**
 * @param {Pen} pen
 * @param {DotFrame} frame
 * @param {Message} message
 * @param {Box} box
 */
export function drawFlagOrTag(pen, frame, message, box) {
  const { id, x, y, value, carriesFalseValue } = message;
  const center = boxCenter(box);
  if (message.isHighlighted) pen.ellipse(center.x, center.y, box.width / 2 + 10, 17).paint('halo');
  if (isDrawnAsTag(frame.trace, id, value)) {
    for (const style of ['flag-rim', `flag.${value}`]) addRect(pen, box).paint(style);
    if (carriesFalseValue) addRect(pen, box).paint('flag-lie');
    pen.text(messageLabel(frame.trace, id), center.x, box.y + 12.5, 'flag-text');
  } else pen.group({ x, y, scale: FLAG_LEGIBLE_SCALE }, () => drawMessageFlag(pen, message));
}

/**
 * @param {Pen} pen
 * @param {Message} message
 */
function drawMessageFlag(pen, { value, carriesFalseValue }) {
  pen.move(0, 2).line(0, -26).paint('pole');
  pen.ellipse(0, 2, 2.6).paint('rider');
  pen.rect(0, -26, 31, 18).paint('flag-rim');
  pen.group({ y: -26 }, () => drawFlag(pen, value, FLAG_LEGIBLE_SCALE));
  if (carriesFalseValue) pen.rect(0, -26, 31, 18).paint('flag-lie', { width: 3 });
}

/** @param {DotFrame} frame */
export function discLegend(frame) {
  const { trace, index, layout } = frame;
  /** @param {Pen} pen */
  const drawByzantineSymbol = (pen) => drawMaskedDisc(pen, 9);
  return [
    hasByzantine(frame) && legendEntry(tFor(trace.header, 'stage-byzantine'), drawByzantineSymbol),
    trace.header.faulty.some((id) => faultKind(frame, id) === 'crash' && !isCrashed(frame, id)) &&
      !layout.nodesOnly &&
      legendEntry(t('stage-may-crash'), (pen) => pen.ellipse(0, 0, 8).paint('may-crash')),
    index.votes.correctNodes.some((id) => index.decisionTick(id) !== null) &&
      legendEntry(t('stage-decided'), (pen) => drawCheck(pen, 7.5, 0)),
  ];
}
