// Shows how a payment or a block spreads through a network. Each node gets many copies, which would
// be a cloud. So only the first one is drawn, as an arrow that grows along its link.

import { drawArrow, pathPrefix } from '../../../draw/arrow.js';
import { t } from '../../../i18n/index.js';
import { recordedOutcome } from '../../../trace/decode.js';
import { messageKind } from '../../../trace/fields.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { messageDots } from '../../../views/stage/layers.js';
import { legendEntry } from '../../../views/stage/legend.js';
import {
  drawDots,
  isOfSelection,
  reachedFraction,
  transitProgress,
} from '../../../views/stage/messages.js';
import { carriedVersions } from '../messages.js';

/** @import { Trace } from '../../../trace/decode.js' */
/** @import { Message } from '../../../views/stage/messages.js' */
/** @import { Frame, Layer, Scene } from '../../../views/stage/scene.js' */

/** An arrow covers at least this much of its link, because without a length it has no direction. */
const FRACTION_MIN = 0.15;

/**
 * Returns the ids of the messages that bring a block or a payment to a node that does not have it
 * yet, including such messages that get lost. They are in the order of arrival.
 */
export const firstCopies = memoizeWeak((/** @type {Trace} */ trace) => {
  const { from, to, about, arrived } = trace.messages;
  /** @type {Map<number, Set<number>>} the nodes that have each payment, or each block (negative keys) */
  const holders = new Map();
  /** @type {Set<number>} */
  const firstIds = new Set();
  for (const id of [...from.keys()].sort((a, b) => arrived[a] - arrived[b])) {
    const subjects =
      messageKind(trace, id) === 'block'
        ? [-1 - about[id]]
        : carriedVersions(trace, id).map(({ payment }) => payment);
    for (const subject of subjects) {
      const nodes = holders.get(subject) ?? new Set();
      holders.set(subject, nodes.add(from[id]));
      if (nodes.has(to[id])) continue;
      firstIds.add(id);
      if (['delivered', 'cut'].includes(recordedOutcome(trace, id))) nodes.add(to[id]);
    }
  }
  return firstIds;
});

/**
 * The filter for a stage that draws only the first copies, and all messages of the selected node.
 * @param {Scene} scene
 */
export const firstCopyFilter = (scene) => (/** @type {number} */ id) =>
  firstCopies(scene.trace).has(id) || isOfSelection(scene, id);

/**
 * Creates the layer that draws first copies as arrows, and all other messages as dots.
 * @template {Frame} F
 * @param {(frame: F, message: Message) => string} hueOf the value whose colour an arrow has
 * @returns {Layer<F>}
 */
export const firstCopyArrows = (hueOf) => ({
  draw(pen, frame) {
    /** @param {Message} message */
    const isArrow = ({ id, content }) => content !== 'other' && firstCopies(frame.trace).has(id);
    const width = Math.min(3, frame.layout.outline.rx / 4);
    for (const message of frame.messages.filter(isArrow)) {
      const { id, route } = message;
      const fraction = Math.min(transitProgress(frame, id), reachedFraction(frame, id));
      const path = pathPrefix(route, Math.max(fraction, FRACTION_MIN));
      pen.group({ data: { message: id } }, () =>
        drawArrow(pen, path, `ripple.${hueOf(frame, message)}`, { width }),
      );
    }
    const messages = frame.messages.filter((one) => one.isHighlighted || !isArrow(one));
    drawDots(pen, { ...frame, messages });
  },
  legend: (frame) => [
    ...(messageDots().legend?.(frame) ?? []),
    frame.isFiltered &&
      !frame.needsSelection &&
      legendEntry(t('stage-first-copy'), (pen) =>
        drawArrow(pen, { from: { x: -8, y: 0 }, to: { x: 7, y: 0 } }, 'ripple.u', { width: 2 }),
      ),
  ],
});
