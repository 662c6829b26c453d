// The layers that several stages share, in their usual order from bottom to top. A renderer lists
// those that it wants among its own, and leaves out any that it draws in its own way.

import { addSlash, drawCross } from '../../draw/glyphs.js';
import { ORIGIN } from '../../draw/points.js';
import { boxAround } from '../../draw/text-layout.js';
import { t } from '../../i18n/index.js';
import { nonClientCount } from '../../trace/client-commands.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { drawLabels } from './labels.js';
import { falseMessageKey, legendEntry, lineSymbol, RANK, translatedEntry } from './legend.js';
import { drawCuts, drawLinks, DRAWN_LINKS_MAX, drawRelayPath } from './links.js';
import { drawDots, reachedFraction } from './messages.js';
import { drawGroupMark, drawGroupMarks, drawGroupTints, partitionGroups } from './partition.js';
import { addCrossbar } from './route.js';
import { isCrashed, isOffline } from './scene.js';
import { drawOutline, drawTargets, targetsOf } from './targets.js';

/** @import { Box, Pen } from '../../draw/pen.js' */
/** @import { Entry } from './legend.js' */
/** @import { Message } from './messages.js' */
/** @import { Frame, Layer, NodeFrame, Scene } from './scene.js' */

/** @param {Frame} frame */
const hasRoomForLinks = ({ layout }) => !layout.nodesOnly;

/**
 * A legend entry in red.
 * @param {Scene} scene
 * @param {string} id its translation key
 * @param {number} rank
 * @param {Entry['draw']} draw
 */
const faultEntry = ({ trace }, id, rank, draw, width = 26) =>
  translatedEntry(trace.header, id, draw, { width, rank, isFault: true });

/** @type {Layer<NodeFrame>} */
export const partitionTints = { draw: drawGroupTints };

/** @type {Layer} */
export const cutLinks = {
  isShown: hasRoomForLinks,
  draw: drawCuts,
  legend: (frame) => [
    frame.index.faults.cutLinks(frame.now).length > 0 &&
      faultEntry(frame, 'stage-cut', RANK.cut, (pen) => {
        lineSymbol('link-cut')(pen);
        addCrossbar(pen, { x: 0, y: 0, angle: 0 }).paint('cut-bar');
      }),
  ],
};

/** @type {Layer} */
export const relayPath = { isShown: hasRoomForLinks, draw: drawRelayPath };

/**
 * The links and the routes of messages, with dashes for lies and dots for withheld messages.
 * @template {Frame} F
 * @param {Layer<F>['draw']} [draw]
 * @returns {Layer<F>}
 */
export const links = (draw = drawLinks) => ({
  isShown: hasRoomForLinks,
  draw,
  legend: (frame) => [
    frame.index.falseMessages.some((id) => reachedFraction(frame, id) === 1) &&
      faultEntry(frame, falseMessageKey(frame.index), RANK.route, lineSymbol('lie')),
    frame.index.hasWithheld &&
      faultEntry(frame, 'stage-missing', RANK.route, lineSymbol('silence')),
    frame.layout.exitOf && t('stage-torus'),
  ],
});

/**
 * Draws a disc behind a node.
 * @param {Pen} pen
 * @param {NodeFrame} frame
 * @param {number} node
 * @param {string} style
 */
export function drawHalo(pen, { layout: { nodes, centers = nodes, outline } }, node, style) {
  const { x, y } = centers[node];
  pen.ellipse(x, y, 1.15 * outline.ry + 6).paint(style);
}

/** @type {Layer<NodeFrame>} */
export const followedHalo = {
  draw(pen, frame) {
    if (frame.followedNode !== null) drawHalo(pen, frame, frame.followedNode, 'followed');
  },
};

/**
 * The messages that have no room for a full picture. Its captions say what is too numerous to draw.
 * @template {Frame} F
 * @param {Layer<F>['draw']} [draw]
 * @returns {Layer<F>}
 */
export const messageDots = (draw = drawDots) => ({
  draw,
  legend: (frame) => [
    caption(omissionText(frame), RANK.omission),
    caption(selectionText(frame), RANK.omission),
    caption(simplificationText(frame), RANK.simplification),
  ],
});

/** @type {(text: string | false, rank: number) => Entry | false} */
const caption = (text, rank) => text !== false && { text, rank };

/**
 * The caption for links and messages that are too numerous to draw.
 * @param {Frame} frame
 */
function omissionText({ form, inFlight, trace }) {
  const links = trace.header.edges.length;
  const hidesLinks = links > (form === 'hidden' ? 0 : DRAWN_LINKS_MAX);
  const args = { links, count: inFlight.length };
  if (['hidden', 'counted'].includes(form) && inFlight.length > 0)
    return t(hidesLinks ? 'stage-hidden.both' : 'stage-hidden.messages', args);
  return hidesLinks && t(form === 'hidden' ? 'stage-hidden.links' : 'stage-many-links', args);
}

/**
 * The caption for a stage that draws only the selected node's messages.
 * @param {Frame} frame
 */
const selectionText = ({ needsSelection = false, selection }) =>
  needsSelection &&
  t(selection?.kind === 'node' ? 'stage-selected-only' : 'stage-selected-only.hint');

/**
 * The caption for nodes that are drawn as squares, or messages that are drawn as dots.
 * @param {Frame} frame
 */
function simplificationText({ form, inFlight, trace, isFiltered }) {
  if (form === 'hidden') return t('stage-squares', { count: nonClientCount(trace.header) });
  return form === 'dots' && !isFiltered && t('stage-many.dots', { count: inFlight.length });
}

/**
 * Outlines what the user can press in any layer to edit the run.
 * @type {Layer<NodeFrame>}
 */
export const targetOutlines = {
  draw: drawTargets,
  legend(frame) {
    const controls = targetsOf(frame).filter(({ edit, isUnmarked }) => edit && !isUnmarked);
    const text = controls.find(({ legend }) => legend)?.legend ?? t('stage-target');
    return [
      controls.length > 0 &&
        legendEntry(text, (pen) => drawOutline(pen, boxAround(ORIGIN, 9, 7)), {
          rank: RANK.target,
        }),
    ];
  },
};

/**
 * Half the width of the stroke or cross on a node, and the width of its lines, in px.
 * @param {NodeFrame['layout']} layout
 */
function strikeSize({ outline }) {
  const r = Math.min(0.9 * outline.rx, 30);
  return { r, width: Math.min(3, r / 2) };
}

/** @type {Layer<NodeFrame>} */
export const offlineStrokes = {
  isShown: ({ trace }) => eventsByKind(trace).has('offline'),
  draw(pen, frame) {
    const { nodes, centers = nodes } = frame.layout;
    const { r, width } = strikeSize(frame.layout);
    centers.forEach((at, id) => {
      if (!isOffline(frame, id)) return;
      pen.group({ ...at, data: { offline: id } }, () =>
        addSlash(pen, r).paint('strike', { width }),
      );
    });
  },
  legend: (frame) => [
    faultEntry(frame, 'stage-offline', RANK.offline, (pen) => addSlash(pen, 6).paint('strike'), 14),
  ],
};

/** Whether a node is ever shown as crashed. One that restarts at the same tick is not. */
const hasDowntime = memoizeWeak((/** @type {Scene['run']} */ { index: { faults } }) =>
  faults.all.some(({ tick, node }) => faults.isCrashed(tick, node)),
);

/** @type {Layer<NodeFrame>} */
export const crashCrosses = {
  isShown: ({ run }) => hasDowntime(run),
  draw(pen, frame) {
    const { nodes, centers = nodes, cross } = frame.layout;
    const { r, width } = strikeSize(frame.layout);
    centers.forEach(({ x, y }, id) => {
      if (!isCrashed(frame, id)) return;
      pen.group({ x, y: y + (cross?.y ?? 0), data: { crashed: id } }, () =>
        drawCross(pen, cross?.r ?? r, 'crashed', { width }),
      );
    });
  },
  legend: (frame) => [
    faultEntry(frame, 'stage-crashed', RANK.crash, (pen) => drawCross(pen, 6, 'crashed'), 14),
  ],
};

/** @type {Layer<NodeFrame>} */
export const partitionNumerals = {
  isShown: (frame) => partitionGroups(frame).length > 0,
  draw: drawGroupMarks,
  legend: ({ trace }) => [
    translatedEntry(trace.header, 'stage-group', (pen) => drawGroupMark(pen, 1), {
      rank: RANK.partition,
    }),
  ],
};

/** The layers that usually lie directly below the links. */
export const BELOW_LINKS = [partitionTints, cutLinks, relayPath];
/** The layers that usually lie directly above the nodes. */
export const ABOVE_NODES = [targetOutlines, offlineStrokes, crashCrosses, partitionNumerals];

/**
 * The messages that have room for a full picture, such as a flag or a rider.
 * @template {Frame} F
 * @param {(pen: Pen, frame: F, message: Message, box: Box) => void} drawMessage
 * @param {Layer<F>['legend']} [legend]
 * @returns {Layer<F>}
 */
export const messageFigures = (drawMessage, legend) => ({
  draw(pen, frame) {
    for (const message of frame.messages) {
      const { id, box } = message;
      if (box) pen.group({ data: { message: id } }, () => drawMessage(pen, frame, message, box));
    }
  },
  legend,
});

/** @type {Layer} */
export const messageLabels = { draw: drawLabels };
