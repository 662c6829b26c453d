// The renderer for a small vote: the network, drawn as in views/stage/dots/, and the table of nodes
// by rounds. In a vote among neighbours, it also shows the votes that one node hears and the
// result, in a speech bubble.

import { greatest, sort } from 'd3-array';
import { addPath, drawArrow, pathPrefix } from '../../../draw/arrow.js';
import { addRoundedRect } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { distanceBetween, pointBeside } from '../../../draw/points.js';
import { boxAround, boxesBeside, boxCenter, placeLabel } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { recordedOutcome } from '../../../trace/decode.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { findFlaw, lastSentValue, lastTurn, MIXED_VALUES_SYMBOL } from '../turns.js';
import { runningHonestNodes, valueName } from '../../../trace/votes.js';
import { nodeLabel } from '../../../ui/names.js';
import { layOut as layOutDots } from '../../../views/stage/dots/layout.js';
import { dotsRenderer } from '../../../views/stage/dots/renderer.js';
import { legendEntry, lineSymbol, translatedEntry } from '../../../views/stage/legend.js';
import { drawLinks, linkPath } from '../../../views/stage/links.js';
import { drawDots } from '../../../views/stage/messages.js';
import { bentRoute, cacheRoutes } from '../../../views/stage/route.js';
import { highlightStyle, isByzantine } from '../../../views/stage/scene.js';
import { drawTable, layOutTable, marksSkippedNodes, nodeInTable } from '../table.js';
import { edgeTargets, inputTargets } from '../targets.js';
import { drawVote } from './glyphs.js';
import { drawPatches, edgeStyles, regionEntries } from './regions.js';

/** @import { Pen, Size } from '../../../draw/pen.js' */
/** @import { Turn } from '../turns.js' */
/** @import { Entry } from '../../../views/stage/legend.js' */
/** @import { Frame, Scene, Renderer } from '../../../views/stage/scene.js' */

/** @typedef {Frame<ReturnType<typeof layOut>>} NeighbourFrame */
/** @typedef {{node: number, turn: Turn}} Focus */

/** With more nodes than this, the table is left to the tab "Diagram". */
const TABLE_NODES_MAX = 20;
/** If the table would leave the network less room than this, in px, it is left out. */
const NETWORK_HEIGHT_MIN = { withEdges: 200, withoutEdges: 100 };
/** The radius of a vote on its way, and the distance between two votes in the bubble, in px. */
const VOTE_DIMENSIONS = { r: 8, pitch: 24 };
/** The distances from its node at which the bubble is tried, in px. */
const BUBBLE_DISTANCES = [4, 10, 24];

/**
 * The renderer for a vote that has too many nodes to show the votes that one of them counts.
 * @type {typeof dotsRenderer}
 */
export const discRenderer = {
  ...dotsRenderer,
  messageFilter,
  drawBackground: drawPatches,
  drawLinks(pen, frame) {
    drawLinks(pen, frame, edgeStyles(frame));
    if (frame.trace.header.settings.sample) drawTurn(pen, frame, chooseFocus(frame));
  },
  legend,
  targets: inputTargets,
};

/** @type {Renderer<ReturnType<typeof layOut>>} */
export const neighbourRenderer = {
  ...discRenderer,
  layOut,
  obstacles: (frame) => nodeBoxes(frame.layout).concat(layOutExplanation(frame).bubble?.box ?? []),
  reservedBoxes: (_, layout) => nodeBoxes(layout),
  drawLinks(pen, frame) {
    const { clickedEdge, edge: draggedEdge } = frame.editPreview ?? {};
    const edge = clickedEdge ? linkPath(frame.layout, clickedEdge) : draggedEdge;
    // Only false votes get a line of their own. More lines would hide the edges and arrows.
    drawLinks(
      pen,
      {
        ...frame,
        messages: frame.messages.filter(({ carriesFalseValue }) => carriesFalseValue),
      },
      edgeStyles(frame),
    );
    if (edge) addPath(pen, edge).paint('relay-path');
  },
  drawNodes(pen, frame) {
    const { focus, arrowMessageIds, bubble } = layOutExplanation(frame);
    const { nodes } = frame.layout;
    drawTurn(pen, frame, focus);
    for (const id of arrowMessageIds) drawCountedVote(pen, frame, id);
    if (bubble)
      addPath(pen, { from: nodes[bubble.node], to: boxCenter(bubble.box) }).paint('link-related');
    dotsRenderer.drawNodes(pen, frame);
    drawLiarsLastVotes(pen, frame);
  },
  messageBox: (_scene, _layout, message) => boxAround(message, 0.7 * VOTE_DIMENSIONS.r),
  drawDots: (pen, frame) =>
    drawDots(pen, {
      ...frame,
      messages: frame.messages.filter(({ id }) => !opposesArrow(frame, id)),
    }),
  drawMessage(pen, frame, { id, x, y, value, carriesFalseValue, isHighlighted }) {
    if (isHighlighted) pen.ellipse(x, y, 2 * VOTE_DIMENSIONS.r).paint('halo');
    if (isHighlighted || !opposesArrow(frame, id))
      drawVote(pen, value, x, y, VOTE_DIMENSIONS.r, carriesFalseValue);
  },
  drawForeground(pen, frame) {
    const { focus, bubble } = layOutExplanation(frame);
    if (frame.layout.table) drawTable(pen, frame, frame.layout.table, focus?.node);
    dotsRenderer.drawForeground?.(pen, frame);
    if (bubble) drawBubble(pen, frame, bubble);
  },
  legend(frame) {
    const mixed = translatedEntry(frame.trace.header, 'votes-said', (pen) =>
      drawVote(pen, MIXED_VALUES_SYMBOL, 0, 0, 8),
    );
    const skipped =
      frame.layout.table !== null &&
      marksSkippedNodes(frame) &&
      legendEntry(t('neighbours-skipped'), (pen) => pen.rect(-4, -7, 8, 14).paint('cell.u'), {
        width: 8,
      });
    return legend(frame, [frame.index.lies.length > 0 && mixed, skipped]);
  },
  targets(frame) {
    const { table, size } = frame.layout;
    /** @type {import('../../../views/stage/targets.js').StageTarget} */
    const columns = {
      box: { x: 0, y: 0, ...size },
      selectionAt({ x, y }) {
        const id = table && nodeInTable(table, x, y);
        return id === null ? null : { kind: 'node', id };
      },
    };
    return [columns, ...inputTargets(frame), ...edgeTargets(frame)];
  },
};

/**
 * @param {Parameters<typeof dotsRenderer.legend>[0]} frame
 * @param {(Entry | false)[]} [details] entries for the marks that only a small vote has
 */
function legend(frame, details = []) {
  const { algorithm, complete, settings } = frame.trace.header;
  const { entries } = dotsRenderer.legend(frame);
  // The edges of a complete graph are not drawn, because they would hide the votes.
  const omission = algorithm === 'neighbours' && complete && t('field-caption.complete');
  const asked =
    Boolean(settings.sample) && legendEntry(t('neighbours-sample'), lineSymbol('link-asked', 5));
  return {
    entries: [...entries, asked, ...details, ...regionEntries(frame)],
    omissions: [omission],
  };
}

/**
 * In a sampled vote, most votes are never counted, and would hide the few that are. So a vote in
 * flight is drawn only if it is selected, hovered or affected by a fault.
 * @type {NonNullable<Renderer['messageFilter']>}
 */
function messageFilter(scene) {
  if (!scene.trace.header.settings.sample) return null;
  return (id) =>
    highlightStyle(scene, 'message', id) !== null ||
    scene.index.faults.appliedTo(id).length > 0 ||
    recordedOutcome(scene.trace, id) === 'lost';
}

/**
 * Marks the node of a turn, and the edges to the neighbours that it has asked.
 * @param {Pen} pen
 * @param {Frame} frame
 * @param {Focus | null} [focus]
 */
function drawTurn(pen, { layout }, focus) {
  if (!focus) return;
  for (const asked of new Set(focus.turn.asked))
    addPath(pen, linkPath(layout, [asked, focus.node])).paint('link-asked');
  const { x, y } = layout.nodes[focus.node];
  pen.ellipse(x, y, layout.outline.rx + 4).paint('selected');
}

/**
 * @param {Scene} scene
 * @param {Size} size
 */
function layOut(scene, size) {
  const fullTable = layOutTable(scene, size);
  const { n, algorithm, complete } = scene.trace.header;
  // This does not depend on `complete`, because no node may move when the user removes an edge.
  const hasEdges = algorithm === 'neighbours';
  const heightMin = hasEdges ? NETWORK_HEIGHT_MIN.withEdges : NETWORK_HEIGHT_MIN.withoutEdges;
  const fits = n <= TABLE_NODES_MAX && fullTable.networkArea.height >= heightMin;
  // An exam question asks the student to fill in the table.
  const table = fits || !scene.hasAnswers ? fullTable : null;
  // Without edges or the table, only the bar with the counts shows which value leads.
  const network = layOutDots(scene, table?.networkArea ?? size, !hasEdges && !table);
  const networkArea = { width: network.size.width, height: network.tally.nodesBottom };
  // A vote starts at the centre of its sender. Its route bends sideways, so that it does not
  // overlap the vote that travels in the opposite direction.
  const alongEdge = cacheRoutes(network.nodes, (from, to) =>
    bentRoute(from, network.bendOf(from, to) ?? pointBeside(from, to, 2 * VOTE_DIMENSIONS.r), to),
  );
  const route = complete ? network.route : alongEdge;
  return { ...network, route, size, networkArea, table };
}

/**
 * The boxes of the names, and of the nodes with the marks on their rims.
 * @param {NeighbourFrame['layout']} layout
 */
const nodeBoxes = ({ nodes, names, r }) =>
  nodes.map((node) => boxAround(node, r + 3)).concat(names);

/**
 * Whether all nodes whose votes were counted in a turn still hold the values that they held then.
 * @type {(scene: Scene, turn: Turn | null) => boolean | undefined}
 */
const isCurrent = ({ trace, index: { votes }, now }, turn) =>
  turn?.heard
    .map((id) => trace.messages.from[id])
    .every((node) => votes.heldValue(now, node) === votes.heldValue(turn.tick - 1, node));

/**
 * The turn that the stage explains, its speech bubble, and the votes that are drawn as arrows. The
 * arrows are omitted once a sender has changed its value, because they would suggest that it still
 * sends the old value.
 */
const layOutExplanation = memoizeWeak((/** @type {NeighbourFrame} */ frame) => {
  const focus = chooseFocus(frame);
  if (!focus) return { arrowMessageIds: [] };
  const arrowMessageIds = isCurrent(frame, focus.turn) ? focus.turn.heard : [];
  return { focus, bubble: layOutBubble(frame, focus), arrowMessageIds };
});

/**
 * Whether a message travels against an arrow. It is then hidden, so that an edge shows one vote.
 * @param {NeighbourFrame} frame
 * @param {number} id
 */
function opposesArrow(frame, id) {
  const { from, to } = frame.trace.messages;
  return layOutExplanation(frame).arrowMessageIds.some(
    (vote) => from[vote] === to[id] && to[vote] === from[id],
  );
}

/**
 * Chooses the node whose turn the stage explains in a vote among neighbours: the selected one.
 * Without a selection, and only until the run ends, it is the node that voted last, or, if all vote
 * at the same time, the node that the headline is about. A sampled vote then has some node as
 * an example, because it shows no travelling votes.
 * @param {Scene} scene
 * @returns {Focus | null}
 */
function chooseFocus(scene) {
  const { run, now, selection, storyNode } = scene;
  const { algorithm, settings, ticks } = scene.trace.header;
  const isSelected = selection?.kind === 'node';
  if (algorithm !== 'neighbours' || (now >= ticks && !isSelected)) return null;
  const voters = runningHonestNodes(scene, now);
  const example = () => voters.find((id) => isCurrent(scene, lastTurn(run, now, id))) ?? voters[0];
  const active =
    settings.update === 'sync'
      ? (storyNode ?? (settings.sample ? example() : null))
      : greatest(voters, (id) => lastTurn(run, now, id)?.tick);
  const node = isSelected ? selection.id : (active ?? -1);
  const turn = voters.includes(node) && lastTurn(run, now, node);
  return turn ? { node, turn } : null;
}

/**
 * @param {Scene} scene
 * @param {number | null} value
 */
const valueNameOf = ({ trace }, value) => valueName(trace.header, value) ?? 'u';

/**
 * Draws a vote that was counted as an arrow on its edge, which is dashed if the vote is false.
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 * @param {number} id a message
 */
function drawCountedVote(pen, frame, id) {
  const { layout, trace, index } = frame;
  const ends = [trace.messages.from[id], trace.messages.to[id]];
  const edge = linkPath(layout, ends);
  // The arrow must stop at the receiver's rim. At its end, a quadratic curve moves as fast as a
  // straight line of twice the distance from its control point (`bend`) to that end.
  const length = (edge.bend ? 2 : 1) * distanceBetween(edge.bend ?? edge.from, edge.to);
  const share = 1 - (layout.r + 8) / (length || 1);
  const value = valueNameOf(frame, trace.messages.value[id]);
  const style = index.carriesFalseValue(id) ? 'lie-strong' : `ripple.${value}`;
  pen.group({ data: { heard: ends[0] } }, () =>
    drawArrow(pen, pathPrefix(edge, share), style, { width: Math.max(2, layout.r / 5.5) }),
  );
}

/**
 * Draws the value that each liar last sent, next to its mask.
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 */
function drawLiarsLastVotes(pen, frame) {
  const { nodes, r } = frame.layout;
  nodes.forEach(({ x, y }, node) => {
    const sentValue = isByzantine(frame, node) && lastSentValue(frame.run, frame.now, node);
    if (!sentValue) return;
    pen.group({ data: { node } }, () => drawVote(pen, sentValue, x + 0.8 * r, y + 0.8 * r, r / 2));
  });
}

/**
 * The texts and the box of the speech bubble; undefined if it would cover a node or one of the
 * edges on which the votes came. In a sampled vote, `votes` has the message of each draw, or
 * undefined if that neighbour had no vote.
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 */
function layOutBubble(frame, { node, turn }) {
  const { nodes, r, networkArea, route } = frame.layout;
  const { asked, heard, before, after, outcome } = turn;
  const { from, value } = frame.trace.messages;
  const [name, ...names] = [node, ...asked].map((id) => nodeLabel(frame.names, id));
  const askedNames = names.join(', ');
  const votes = askedNames
    ? asked.map((sender) => heard.find((id) => from[id] === sender))
    : sort(heard, (id) => value[id]);
  // There is no bubble at tick 0, because no vote has arrived, and it would cover the node's first
  // messages.
  if (votes.length === 0 || frame.now === 0) return;
  const heading = t(askedNames ? 'neighbours-asked' : 'neighbours-heard', {
    name,
    who: askedNames,
  });
  const resultLetter = valueStyle(valueNameOf(frame, after)).letter;
  const result = t(before === after ? 'neighbours-keeps' : 'neighbours-takes', {
    is: resultLetter,
    outcome,
  });
  const widths = [
    estimateTextWidth(heading, 12),
    estimateTextWidth(result, 14),
    VOTE_DIMENSIONS.pitch * votes.length,
  ];
  const size = { width: 14 + Math.max(...widths), height: 64 };
  const senders = askedNames ? asked : heard.map((id) => from[id]);
  const onEdges = senders.flatMap((sender) => [0.3, 0.5, 0.7].map(route(sender, node).at));
  const occupiedBoxes = [
    ...nodeBoxes(frame.layout),
    ...onEdges.map((point) => boxAround(point, 4)),
  ];
  const box = placeLabel(
    boxesBeside(boxAround(nodes[node], r), size, networkArea, BUBBLE_DISTANCES),
    occupiedBoxes,
    networkArea,
  );
  return box && { node, turn, votes, box, heading, result };
}

/**
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 * @param {NonNullable<ReturnType<typeof layOutBubble>>} bubble
 */
function drawBubble(pen, frame, { node, turn, votes, box, heading, result }) {
  const { value } = frame.trace.messages;
  const center = boxCenter(box);
  pen.group({ data: { explains: node } }, () => {
    addRoundedRect(pen, box, 8).paint('bubble');
    pen.text(heading, center.x, box.y + 15, 'axis-text');
    votes.forEach((id, i, { length }) => {
      const x = center.x + VOTE_DIMENSIONS.pitch * (i - (length - 1) / 2);
      if (id === undefined) return pen.ellipse(x, box.y + 31, 8).paint('silence');
      const isFlawed = findFlaw(frame.run, turn, id) !== null;
      drawVote(pen, valueNameOf(frame, value[id]), x, box.y + 31, 9, isFlawed);
    });
    pen.text(result, center.x, box.y + 57, 'node-text');
  });
}
