// Positions the messages in flight, and chooses how to draw them. If there are only a few, the
// renderer draws each in full, for example as a flag. Larger numbers are drawn as dots. If there
// are too many even for that, the stage shows only a count.

import { group, sort } from 'd3-array';
import { addShape } from '../../draw/glyphs.js';
import { boxAround, placeLabel } from '../../draw/text-layout.js';
import { valueStyle } from '../../draw/values.js';
import { clamp } from '../../trace/clamp.js';
import { recordedOutcome } from '../../trace/decode.js';
import { sentValue } from '../../trace/votes.js';
import { showsOnlyFollowedNode } from '../../store/followed-node.js';
import { highlightStyle, isMessageShown } from './scene.js';

/** @import { Box, Pen } from '../../draw/pen.js' */
/** @import { Route } from './route.js' */
/** @import { Frame, Layout, Scene } from './scene.js' */

/**
 * @typedef {object} Message
 * @property {number} id
 * @property {Route} route
 * @property {number} x
 * @property {number} y
 * @property {number} angle
 * @property {string} content how the message is drawn: `value` shows its value, `other` draws it
 *   faintly, and any other string is the style name of its dot
 * @property {string} value
 * @property {boolean} carriesFalseValue true if the message is a lie, or a fault altered or
 *   injected it
 * @property {boolean} isHighlighted true if the message is selected or under the pointer
 * @property {boolean} touchesHighlight true if the message, its sender or its receiver is
 *   highlighted
 * @property {Box | null} box the box of the message's full picture, such as a flag; null if the
 *   message is drawn as a dot
 */
/**
 * @typedef {object} Messages
 * @property {number[]} inFlight the ids of the messages in transit
 * @property {'figures' | 'dots' | 'lines' | 'counted' | 'hidden'} form
 * @property {Message[]} messages the messages in flight, if they are drawn individually
 * @property {Message[]} withheld the messages that a faulty node withheld a moment ago
 * @property {boolean} [isDetailed] true if each message has a full picture and a route
 * @property {boolean} [isFiltered] true if the renderer has chosen only some of the messages
 * @property {boolean} [needsSelection] true if only the selected node's messages are drawn
 */
/**
 * How a renderer's messages take up room on the stage.
 * @template {Layout} [L=any]
 * @typedef {object} Placement
 * @property {(scene: Scene, layout: L, message: Message) => Box} boxOf the bounding box of a
 *   message's full picture
 * @property {(scene: Scene, layout: L) => Box[]} [reservedBoxes] what those pictures must not cover,
 *   besides the nodes and each other. A message whose picture would do so becomes a dot
 * @property {boolean} [mayOverlap] true to draw all pictures, whatever they cover
 * @property {(scene: Scene) => ((id: number) => boolean) | null} [filter] decides which messages are
 *   drawn; null leaves that to `isMessageShown`
 * @property {boolean} [isCrowded] true to draw only the selected node's
 *   messages, unless `filter` decides
 * @property {(scene: Scene, layout: L, id: number) => number} [routeFraction] how far along its
 *   route a message is (0 to 1), if that is not proportional to time
 * @property {(scene: Scene, id: number) => Pick<Message, 'content' | 'value'>} [contentOf] what a
 *   message carries, if that is not simply its value
 */

const DOTS_MAX = 20_000;
/**
 * Without a graphics card, a canvas fills dots fastest in paths of about this many. In a longer path,
 * it spends the time on keeping the edges sorted.
 */
const DOTS_PER_PATH = 32;
/** A message that is sent over a cut link stops after this fraction of its route. */
const CUT_LINK_FRACTION = 0.35;
const WITHHELD_MESSAGES_MAX = 120;
/**
 * With more messages in flight than this, the unimportant ones (those with the content `other`)
 * shrink to specks, and their routes are not drawn.
 */
export const UNCROWDED_MESSAGES_MAX = 600;
/**
 * Messages that share sender, receiver and departure are drawn side by side, at most `count`
 * abreast. The other values are their distances in px.
 */
const PARALLEL_LANES = { count: 3, x: 24, y: 14, stacked: 24 };

/**
 * Chooses how the stage shows `count` messages in flight: as full pictures (`figures`), as dots,
 * only as a number (`counted`), or not at all.
 * @param {number} count
 * @param {Layout} layout
 * @returns {Messages['form']}
 */
export function chooseMessageForm(count, { nodesOnly, figuresMax = Infinity }) {
  if (nodesOnly) return 'hidden';
  if (count <= DOTS_MAX) return count <= figuresMax ? 'figures' : 'dots';
  return 'counted';
}

/**
 * Returns a renderer's `locateMessages`, which computes the position and form of each message in
 * flight at the playhead. A caller that has the ids of these messages can pass them as `all`.
 * @template {Layout} L
 * @param {Placement<L>} placement
 * @returns {(scene: Scene, layout: L, all?: number[]) => Messages}
 */
export function messageLocator(placement) {
  return (scene, layout, all = scene.index.inFlight(scene.now)) => {
    const ownFilter = layout.nodesOnly ? null : placement.filter?.(scene);
    const needsSelection = !ownFilter && !layout.nodesOnly && placement.isCrowded;
    const filter = needsSelection
      ? (/** @type {number} */ id) => isOfSelection(scene, id)
      : ownFilter;
    const isShown = (/** @type {number} */ id) => filter?.(id) ?? isMessageShown(scene, id);
    const inFlight = filter || showsOnlyFollowedNode(scene) ? all.filter(isShown) : all;
    if (layout.nodesOnly || inFlight.length > DOTS_MAX) {
      return {
        inFlight,
        form: chooseMessageForm(inFlight.length, layout),
        messages: [],
        withheld: [],
      };
    }
    const shareOf = (/** @type {number} */ id) =>
      placement.routeFraction?.(scene, layout, id) ??
      Math.min(transitProgress(scene, id), reachedFraction(scene, id, layout));
    const messages = inFlight.map((id) => locateMessage(scene, layout, placement, id, shareOf(id)));
    const prominentMessages = messages.filter(({ content }) => content !== 'other');
    const form = chooseMessageForm(prominentMessages.length, layout);
    if (form === 'figures') assignBoxes(scene, layout, placement, prominentMessages);
    const withheld = [...recentlyWithheld(scene)]
      .filter(isShown)
      .map((id) => locateMessage(scene, layout, placement, id, 0.35));
    return {
      inFlight,
      form,
      messages,
      withheld,
      isDetailed: placement.mayOverlap && form === 'figures',
      isFiltered: Boolean(filter),
      needsSelection,
    };
  };
}

/**
 * Whether a message is selected, or is from or to the selected node.
 * @param {Scene} scene
 * @param {number} id
 */
export function isOfSelection({ selection, trace: { messages } }, id) {
  if (selection?.kind !== 'node') return selection?.kind === 'message' && selection.id === id;
  return messages.from[id] === selection.id || messages.to[id] === selection.id;
}

/**
 * Returns the fraction of a message's transit time that has elapsed at the playhead.
 * @param {Pick<Scene, 'trace' | 'now'>} scene
 * @param {number} id
 * @returns {number} 0 at departure, 1 at arrival
 */
export function transitProgress({ trace, now }, id) {
  const { departed, arrived } = trace.messages;
  return (now - departed[id]) / Math.max(1, arrived[id] - departed[id]);
}

/**
 * The fraction of its route that a message travels: 1, unless a cut link stops it.
 * @param {Pick<Scene, 'trace' | 'index'>} scene
 * @param {number} id
 * @param {Layout} [layout]
 * @returns {number}
 */
export function reachedFraction({ trace, index }, id, layout) {
  const { departed, from, to } = trace.messages;
  const isLost = recordedOutcome(trace, id) === 'lost';
  if (!isLost || !index.faults.isCut(departed[id], from[id], to[id])) return 1;
  return layout?.cutFraction?.(id) ?? CUT_LINK_FRACTION;
}

/** @param {Scene} scene */
function recentlyWithheld({ trace, index, now }) {
  const span = Math.min(index.votes.roundEndTick(1) / 4, trace.header.ticks / 20);
  return index.withheld(now, Math.max(1, Math.round(span))).slice(-WITHHELD_MESSAGES_MAX);
}

/**
 * @param {Scene} scene
 * @param {Layout} layout
 * @param {Placement} placement
 * @param {number} id
 * @param {number} fraction how far along its route the message is, from 0 to 1
 * @returns {Message}
 */
function locateMessage(scene, layout, placement, id, fraction) {
  const { from, to } = scene.trace.messages;
  const route = routeOf(scene, layout, id);
  const { x, y, angle } = route.at(fraction);
  const isHighlighted = highlightStyle(scene, 'message', id) !== null;
  const endHighlight =
    highlightStyle(scene, 'node', from[id]) ?? highlightStyle(scene, 'node', to[id]);
  // Spreading this into the message would take longer than all the rest of the function.
  const { content, value } = (placement.contentOf ?? defaultContent)(scene, id);
  return {
    id,
    route,
    x,
    y,
    angle,
    content,
    value,
    carriesFalseValue: scene.index.carriesFalseValue(id),
    isHighlighted,
    touchesHighlight: isHighlighted || endHighlight !== null,
    box: null,
  };
}

/**
 * @param {Scene} scene
 * @param {number} id
 */
const defaultContent = ({ trace }, id) => ({
  content: 'value',
  value: sentValue(trace, id) ?? 'u',
});

/**
 * Sets `box` on each message that has room to be drawn as a full picture, such as a flag. The other
 * messages are drawn as dots. Highlighted messages get their room first, and then false ones.
 * @param {Scene} scene
 * @param {Layout} layout
 * @param {Placement} placement
 * @param {Message[]} messages
 */
function assignBoxes(scene, layout, placement, messages) {
  const { rx, ry, isBox } = layout.outline;
  const fraction = isBox ? 1 : 0.8;
  const occupiedBoxes = layout.nodes.map((node) => boxAround(node, fraction * rx, fraction * ry));
  occupiedBoxes.push(...(placement.reservedBoxes?.(scene, layout) ?? []));
  const order = sort(
    messages,
    (message) => !message.isHighlighted,
    (message) => !message.carriesFalseValue,
  );
  for (const message of order) {
    moveToLane(scene, message, isBox);
    const box = placement.boxOf(scene, layout, message);
    const mayCover = placement.mayOverlap || message.isHighlighted;
    if (mayCover) occupiedBoxes.push(box);
    if (mayCover || placeLabel([box], occupiedBoxes, layout.size)) message.box = box;
  }
}

/**
 * Offsets a message so that messages with the same sender, receiver and departure travel side by
 * side.
 * @param {Scene} scene
 * @param {Message} message
 * @param {boolean} [isWide] true to stack them vertically instead
 */
function moveToLane({ trace }, message, isWide) {
  const { from, to, departed } = trace.messages;
  const { id, angle } = message;
  let earlierCount = 0;
  for (let i = id - 1; from[i] === from[id] && departed[i] === departed[id]; i--) {
    if (to[i] === to[id]) earlierCount++;
  }
  if (isWide) {
    message.y += (earlierCount % PARALLEL_LANES.count) * PARALLEL_LANES.stacked;
    return;
  }
  const right = -Math.sin(angle);
  const down = Math.cos(angle);
  const offset =
    (earlierCount % PARALLEL_LANES.count) *
    (Math.abs(right) * PARALLEL_LANES.x + Math.abs(down) * PARALLEL_LANES.y);
  message.x += right * offset;
  message.y += down * offset;
}

/**
 * Draws a dot for each message in flight that is not drawn as a full picture, such as a flag.
 * @param {Pen} pen
 * @param {Frame} frame
 */
export function drawDots(pen, { messages, form }) {
  const isCrowded = messages.length > UNCROWDED_MESSAGES_MAX;
  // From about 800 to 3,600 messages, the dots shrink so that together they cover the same area. This also
  // limits the time that it takes to fill them.
  const r = clamp(120 / Math.sqrt(messages.length), 2, 4.2);
  const dots = form === 'dots' ? messages : messages.filter(({ box }) => !box);
  for (const { x, y } of dots.filter((dot) => dot.isHighlighted))
    pen.ellipse(x, y, 11).paint('halo');
  if (form === 'figures' && !isCrowded) {
    for (const dot of dots) {
      const options = { data: { message: dot.id } };
      pen.group(options, () => paintDots(pen, [dot], dotStyle(dot, isCrowded), r));
    }
    return;
  }
  // Dots that look alike are batched into paths. The styles are drawn in a fixed order, so that
  // overlapping dots do not flicker.
  const styles = group(dots, (dot) => dotStyle(dot, isCrowded));
  for (const [style, dotsWithStyle] of sort(styles, ([style]) => DOT_RANKS[style] ?? 0)) {
    const values = group(dotsWithStyle, (dot) => dot.value);
    for (const [, alike] of sort(values, ([value]) => value).reverse())
      while (alike.length > 0) paintDots(pen, alike.splice(0, DOTS_PER_PATH), style, r);
  }
}

/**
 * The drawing order of dot styles, from bottom to top. A renderer's own styles have rank 0.
 * @type {Record<string, number>}
 */
const DOT_RANKS = { speck: -3, 'dot-faint': -2, 'dot-related': -1, dot: 1, 'dot-lie': 2 };

/**
 * @param {Message} message
 * @param {boolean} isCrowded
 * @returns {string}
 */
function dotStyle({ content, carriesFalseValue, touchesHighlight }, isCrowded) {
  if (content === 'value') return carriesFalseValue ? 'dot-lie' : 'dot';
  if (content === 'other')
    return isCrowded ? 'speck' : touchesHighlight ? 'dot-related' : 'dot-faint';
  return content;
}

/**
 * @param {Pen} pen
 * @param {Message[]} alike
 * @param {string} style
 * @param {number} r
 */
function paintDots(pen, alike, style, r) {
  const [{ content, value, carriesFalseValue, touchesHighlight }] = alike;
  const { shape } = valueStyle(value);
  for (const { x, y } of alike) {
    if (content === 'value') addShape(pen, shape, x, y, carriesFalseValue ? r + 0.8 : r);
    else if (content !== 'other') pen.rect(x - 2.4, y - 2.4, 4.8, 4.8);
    else if (style === 'speck') pen.rect(x - 0.7, y - 0.7, 1.4, 1.4);
    else pen.ellipse(x, y, touchesHighlight ? 3.4 : 2.3);
  }
  pen.paint(`${style}.${value}`, carriesFalseValue ? { width: r * 0.32 } : undefined);
}

/**
 * The route from a message's sender to its receiver.
 * @param {Pick<Scene, 'trace'>} scene
 * @param {Layout} layout
 * @param {number} id
 */
export const routeOf = ({ trace: { messages } }, layout, id) =>
  layout.messageRoute?.(id) ?? layout.route(messages.from[id], messages.to[id]);
