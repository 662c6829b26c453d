// The renderers for a small vote. They draw the network (see views/stage/dots/) and a table of the
// nodes' values in each round. In a vote among neighbours, nodes are drawn as people if there is
// room (voters.js). Votes travel as envelopes, and then stay beside their receiver. In a sampled
// vote, a speech bubble shows one node's sample and its result instead.

import { greatest, sort } from 'd3-array';
import { addPath } from '../../../draw/arrow.js';
import { drawPart } from '../../../draw/cast.js';
import { addRect, addRoundedRect, drawCenteredText } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import {
  boxAround,
  boxesBeside,
  boxCenter,
  FONT_SIZE_MIN,
  placeLabel,
} from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { recordedOutcome } from '../../../trace/decode.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { findFlaw, lastTurn, MIXED_VALUES_SYMBOL, shownLies, symbolFor } from '../turns.js';
import { runningHonestNodes, valueName } from '../../../trace/votes.js';
import { nodeLabel } from '../../../ui/names.js';
import { layOut as layOutDots } from '../../../views/stage/dots/layout.js';
import { drawNodes as drawDiscs } from '../../../views/stage/dots/nodes.js';
import { dotsRenderer } from '../../../views/stage/dots/renderer.js';
import { legendEntry, lineSymbol, translatedEntry } from '../../../views/stage/legend.js';
import { drawLinks, linkPath, linkStyle } from '../../../views/stage/links.js';
import { drawDots } from '../../../views/stage/messages.js';
import { highlightStyle, isByzantine } from '../../../views/stage/scene.js';
import { hasLocalRounds, isSmallVote } from '../stage-choice.js';
import { drawTable, layOutTable, marksSkippedNodes, nodeInTable } from '../table.js';
import { edgeTargets, inputTargets, moveTargets } from '../targets.js';
import { borderStyle, hasBorders } from './borders.js';
import { describeGraph } from './description.js';
import { drawEnvelope, layOutEnvelopes } from './envelopes.js';
import { drawVote } from './glyphs.js';
import {
  drawRestingVotes,
  hasRestingVotes,
  layOutVotes,
  restingVotes,
  VOTE_RADIUS,
} from './resting-votes.js';
import { layOutVoters, VOTER_LOOK, voterRadiusMin } from './voters.js';

/** @import { Pen, Size } from '../../../draw/pen.js' */
/** @import { Turn } from '../turns.js' */
/** @import { Entry } from '../../../views/stage/legend.js' */
/** @import { Frame, Scene, Renderer } from '../../../views/stage/scene.js' */

/** @typedef {Frame<ReturnType<typeof layOut>>} NeighbourFrame */

/** With more nodes than this, the table is left to the tab "Diagram". */
const TABLE_NODES_MAX = 20;
/** If the table would leave the network less room than this, in px, it is left out. */
const NETWORK_HEIGHT_MIN = { withEdges: 200, withoutEdges: 100 };
/** Up to this many false votes have bold or faint dashes on their edges. More would hide the graph. */
const MARKED_LIES_MAX = { bold: 16, faint: 60 };
/** The distance between two votes in the bubble, in px. */
const BUBBLE_PITCH = 24;
/** The distances from its node at which the bubble is tried, in px. */
const BUBBLE_DISTANCES = [4, 10, 24];

/**
 * The renderer for a vote whose individual messages and edges are too small to read or to click.
 * @type {Renderer<ReturnType<typeof layOut>>}
 */
export const discRenderer = {
  ...dotsRenderer,
  layOut,
  messageFilter,
  drawLinks: drawEdges,
  drawNodes,
  drawForeground(pen, frame) {
    // The votes lie above the outline of the selected node, which would cross their letters.
    for (const node of nodesWithVotes(frame)) drawRestingVotes(pen, frame, node);
    dotsRenderer.drawForeground?.(pen, frame);
  },
  legend,
  describe: (frame) => (frame.hasAnswers ? null : describeGraph(frame)),
  targets: inputTargets,
};

/**
 * The renderer for a small run of Ben-Or, whose votes travel as discs.
 * @type {typeof discRenderer}
 */
export const localRoundsRenderer = {
  ...discRenderer,
  obstacles: (frame) =>
    nodeBoxes(frame.layout).concat(
      frame.layout.votes.showsAll ? ownBoxes(frame.layout) : [],
      layOutBubble(frame)?.box ?? [],
    ),
  reservedBoxes: (_, layout) => (layout.votes.showsAll ? ownBoxes(layout) : nodeBoxes(layout)),
  drawLinks(pen, frame) {
    // Only false votes get a line of their own. More lines would hide the edges.
    const messages = frame.messages.filter(({ carriesFalseValue }) => carriesFalseValue);
    drawEdges(pen, { ...frame, messages });
  },
  drawNodes(pen, frame) {
    const bubble = layOutBubble(frame);
    const { nodes } = frame.layout;
    if (bubble)
      addPath(pen, { from: nodes[bubble.node], to: boxCenter(bubble.box) }).paint('link-related');
    drawNodes(pen, frame);
    if (!frame.layout.hasVoters) drawLiarsLastVotes(pen, frame);
  },
  messageBox: (_scene, _layout, message) => boxAround(message, 0.7 * VOTE_RADIUS.max),
  drawMessage(pen, _frame, { x, y, value, carriesFalseValue, isHighlighted }) {
    if (isHighlighted) pen.ellipse(x, y, 2 * VOTE_RADIUS.max).paint('halo');
    drawVote(pen, value, x, y, VOTE_RADIUS.max, carriesFalseValue);
  },
  drawForeground(pen, frame) {
    const bubble = layOutBubble(frame);
    if (frame.layout.table) drawTable(pen, frame, frame.layout.table, chooseFocus(frame)?.node);
    discRenderer.drawForeground?.(pen, frame);
    if (bubble) drawBubble(pen, frame, bubble);
  },
  legend(frame) {
    const mixed = translatedEntry(frame.trace.header, 'votes-said', (pen) => {
      if (hasLocalRounds(frame) || !frame.layout.table)
        return drawVote(pen, MIXED_VALUES_SYMBOL, 0, 0, 8);
      pen.rect(-9, -7, 18, 14).paint('cell-faulty');
      pen.text(MIXED_VALUES_SYMBOL, 0, 4, 'cell-text-faulty');
    });
    const skipped =
      frame.layout.table !== null &&
      marksSkippedNodes(frame) &&
      legendEntry(t('neighbours-skipped'), (pen) => pen.rect(-4, -7, 8, 14).paint('cell.u'), {
        width: 8,
      });
    const isMixed = (/** @type {number} */ node) =>
      isByzantine(frame, node) && shownLies(frame, node).includes(MIXED_VALUES_SYMBOL);
    const hasSymbol =
      hasLocalRounds(frame) ||
      frame.layout.table !== null ||
      frame.layout.nodes.some((_, node) => isMixed(node));
    return legend(frame, [frame.index.lies.length > 0 && hasSymbol && mixed, skipped]);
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
    return [columns, ...inputTargets(frame), ...edgeTargets(frame), ...moveTargets(frame)];
  },
};

/** @type {typeof discRenderer} */
export const neighbourRenderer = {
  ...localRoundsRenderer,
  drawLinks(pen, frame) {
    const { clickedEdge, edge: draggedEdge } = frame.editPreview ?? {};
    const edge = clickedEdge ? linkPath(frame.layout, clickedEdge) : draggedEdge;
    drawEdges(pen, { ...frame, messages: [] });
    drawLyingEdges(pen, frame);
    if (edge) addPath(pen, edge).paint('relay-path');
  },
  messageBox: (_scene, layout, message) =>
    boxAround(message, 0.7 * Number(layout.halfWidthOf?.(message.id))),
  drawMessage(pen, { layout }, message) {
    if (message.isHighlighted) pen.ellipse(message.x, message.y, 22).paint('halo');
    drawEnvelope(pen, message, layout.halfWidthOf?.(message.id));
  },
  drawDots(pen, frame) {
    if (frame.form !== 'figures') return drawDots(pen, frame);
    for (const message of frame.messages.filter(({ box }) => !box))
      pen.group({ data: { message: message.id } }, () => drawEnvelope(pen, message));
  },
};

/**
 * @param {NeighbourFrame} frame
 * @param {(Entry | false)[]} [details] entries for the marks that only a small vote has
 */
function legend(frame, details = []) {
  const { algorithm, complete, settings } = frame.trace.header;
  const { entries } = dotsRenderer.legend(frame);
  // The edges of a complete graph are not drawn, because they would hide the votes.
  const omission = algorithm === 'neighbours' && complete && t('field-caption.complete');
  const asked =
    Boolean(settings.sample) &&
    frame.hasAnswers &&
    legendEntry(t('neighbours-sample'), lineSymbol('link-asked', 5));
  const { showsAll } = frame.layout.votes;
  const resting =
    hasRestingVotes(frame) &&
    (showsAll || chooseFocus(frame) !== null) &&
    legendEntry(t('neighbours-resting', { own: settings.own_vote }), (pen) =>
      drawVote(pen, 'a', 0, 0, VOTE_RADIUS.max),
    );
  const travelling =
    showsAll &&
    legendEntry(t('neighbours-travelling'), (pen) =>
      pen.group({ scale: 0.6 }, () => drawPart(pen, 'envelope', 'a')),
    );
  const border =
    hasBorders(frame) && legendEntry(t('neighbours-border'), lineSymbol('link-border', 9));
  return {
    entries: [resting, ...entries, travelling, asked, ...details, border],
    essentials: [omission],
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
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 */
function drawEdges(pen, frame) {
  drawLinks(pen, frame, hasBorders(frame) ? borderStyle : linkStyle);
}

/**
 * The nodes whose resting votes are drawn.
 * @param {NeighbourFrame} frame
 */
function nodesWithVotes(frame) {
  if (frame.layout.votes.showsAll) return [...frame.layout.nodes.keys()];
  const focus = chooseFocus(frame);
  return focus && hasRestingVotes(frame) ? [focus.node] : [];
}

/**
 * Draws red dashes on each edge on which a false vote is shown: travelling, resting or asked for.
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 */
function drawLyingEdges(pen, frame) {
  const { trace, index, now, layout } = frame;
  if (index.falseMessages.length === 0) return;
  const resting = nodesWithVotes(frame).flatMap(restingVotes(frame));
  const asked = (trace.header.settings.sample && chooseFocus(frame)?.turn?.heard) || [];
  const links = [...frame.messages, ...resting]
    .map(({ id }) => id)
    .concat(asked)
    .filter((id) => id >= 0 && index.carriesFalseValue(id))
    // With sorted ends, the dashes of both directions coincide.
    .map((id) => sort([trace.messages.from[id], trace.messages.to[id]]))
    .filter(([one, other]) => !index.faults.isCut(now, one, other));
  if (links.length > MARKED_LIES_MAX.faint) return;
  // `flag-rim` hides the plain edge.
  for (const style of links.length > MARKED_LIES_MAX.bold
    ? ['lie-faint']
    : ['flag-rim', 'lie-strong']) {
    for (const ends of links) addPath(pen, linkPath(layout, ends));
    pen.paint(style);
  }
}

/**
 * Draws the nodes. It marks the node of a turn, and the edges to those that it has
 * asked.
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 */
function drawNodes(pen, frame) {
  const { nodes, r, hasVoters } = frame.layout;
  const focus = chooseFocus(frame);
  if (focus) {
    for (const asked of new Set(focus.turn?.asked))
      addPath(pen, linkPath(frame.layout, [asked, focus.node])).paint('link-asked');
    pen.ellipse(nodes[focus.node].x, nodes[focus.node].y, r + 4).paint('selected');
  }
  drawDiscs(pen, frame, hasVoters ? VOTER_LOOK : undefined);
}

/**
 * @param {Scene} scene
 * @param {Size} size
 */
function layOut(scene, size) {
  const fullTable = layOutTable(scene, size);
  const { n, algorithm } = scene.trace.header;
  // This does not depend on `complete`, because no node may move when the user removes an edge.
  const hasEdges = algorithm === 'neighbours';
  const heightMin = hasEdges ? NETWORK_HEIGHT_MIN.withEdges : NETWORK_HEIGHT_MIN.withoutEdges;
  const fits = n <= TABLE_NODES_MAX && fullTable.networkArea.height >= heightMin;
  const isSmall = isSmallVote(scene);
  // An exam question on paper asks the student to fill in the table. A worksheet has its own blanks.
  const hasTable = scene.hasAnswers ? fits : !scene.focus && (fits || isSmall);
  const table = hasTable ? fullTable : null;
  // Without readable edges or the table, only the bar with the counts shows which value leads.
  const hasTally = !(hasEdges && isSmall) && !table;
  const hasEnvelopes = isSmall && !hasLocalRounds(scene);
  const radiusMin = hasEnvelopes ? voterRadiusMin(scene) : Infinity;
  const area = table?.networkArea ?? size;
  const discs = layOutDots(scene, area, hasTally, hasRestingVotes(scene), radiusMin);
  const voters = discs.r >= radiusMin ? layOutVoters(scene, discs) : null;
  const network = { ...discs, ...voters, hasVoters: voters !== null };
  const networkArea = { width: network.size.width, height: network.tally.nodesBottom };
  const votes = layOutVotes(scene, network);
  const envelopes = hasEnvelopes ? layOutEnvelopes(scene, network, votes) : null;
  // Votes are smaller than the flags for which the network has made room.
  const figuresMax = (votes.showsAll ? 2 : 1) * network.figuresMax;
  const orbit = votes.showsAll ? 2 * votes.radius : 0;
  return { ...network, ...envelopes, orbit, figuresMax, size, networkArea, table, votes };
}

/**
 * The boxes of the names, and of the nodes with the marks on their rims.
 * @param {NeighbourFrame['layout']} layout
 */
const nodeBoxes = ({ nodes, names, r }) =>
  nodes.map((node) => boxAround(node, r + 3)).concat(names);

/**
 * The boxes of the names and of the nodes' own votes. The rest of a rim is where votes arrive.
 * @param {NeighbourFrame['layout']} layout
 */
const ownBoxes = ({ nodes, names, votes }) =>
  nodes
    .map((node, id) => boxAround(votes.placesAt(id).get(id) ?? node, votes.radius))
    .concat(names);

/**
 * Whether all nodes whose votes were counted in a turn still hold the values that they held then.
 * @type {(scene: Scene, turn: Turn | null) => boolean | undefined}
 */
const isCurrent = ({ trace, index: { votes }, now }, turn) =>
  turn?.heard
    .map((id) => trace.messages.from[id])
    .every((node) => votes.heldValue(now, node) === votes.heldValue(turn.tick - 1, node));

/**
 * Chooses the node whose turn the stage explains in a vote among neighbours: the selected one.
 * Without a selection, and only until the run ends, it is the node that voted last, or, if all vote
 * at the same time, the node that the headline is about. A sampled vote then has some node as
 * an example, because it shows no travelling votes.
 */
const chooseFocus = memoizeWeak((/** @type {Scene} */ scene) => {
  const { run, now, selection, storyNode } = scene;
  const { algorithm, settings, ticks } = scene.trace.header;
  const isSelected = selection?.kind === 'node';
  if (algorithm !== 'neighbours' || (now >= ticks && !isSelected)) return null;
  const voters = runningHonestNodes(scene, now);
  const example = () => greatest(voters, (id) => isCurrent(scene, lastTurn(run, now, id)));
  const active =
    settings.update === 'sync'
      ? (storyNode ?? (settings.sample ? example() : null))
      : greatest(voters, (id) => lastTurn(run, now, id)?.tick);
  const node = isSelected ? selection.id : (active ?? -1);
  return voters.includes(node) ? { node, turn: lastTurn(run, now, node) } : null;
});

/**
 * @param {Scene} scene
 * @param {number | null} value
 */
const valueNameOf = ({ trace }, value) => valueName(trace.header, value) ?? 'u';

/**
 * Draws what each liar last sent next to its mask. Ben-Or shows one symbol. Neighbours show
 * squares, so that they do not look like resting votes.
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 */
function drawLiarsLastVotes(pen, frame) {
  const { nodes, r } = frame.layout;
  const side = 0.9 * r;
  nodes.forEach(({ x, y }, node) => {
    if (!isByzantine(frame, node)) return;
    const values = shownLies(frame, node);
    const symbol = symbolFor(values);
    if (!symbol) return;
    pen.group({ data: { node } }, () => {
      if (hasLocalRounds(frame)) return drawVote(pen, symbol, x + 0.8 * r, y + 0.8 * r, r / 2);
      values.forEach((value, i, { length }) => {
        const at = { x: x + side * (i - (length - 1) / 2), y: y + side };
        addRect(pen, boxAround(at, side / 2, 0.4 * side + 1)).paint(`dot.${value}`);
        if (side >= FONT_SIZE_MIN)
          drawCenteredText(pen, valueStyle(value).letter, at, 'disc-letter');
      });
    });
  });
}

/**
 * The texts and the box of the speech bubble; undefined if it would cover a node or one of the
 * edges on which the votes came. `votes` has the message of each draw, or undefined if that
 * neighbour had no vote.
 */
const layOutBubble = memoizeWeak((/** @type {NeighbourFrame} */ frame) => {
  const focus = chooseFocus(frame);
  // There is no bubble at tick 0, because no vote has arrived, and it would cover the node's first
  // messages.
  if (!focus?.turn?.asked.length || frame.now === 0) return;
  const { node, turn } = focus;
  const { nodes, r, networkArea, route } = frame.layout;
  const { asked, heard, before, after, outcome } = turn;
  const votes = asked.map((sender) => heard.find((id) => frame.trace.messages.from[id] === sender));
  const who = asked.map((id) => nodeLabel(frame.names, id)).join(', ');
  const heading = t('neighbours-asked', { who });
  const resultLetter = valueStyle(valueNameOf(frame, after)).letter;
  const result = t(before === after ? 'neighbours-keeps' : 'neighbours-takes', {
    is: resultLetter,
    outcome,
  });
  const widths = [
    estimateTextWidth(heading, 12),
    estimateTextWidth(result, 14),
    BUBBLE_PITCH * votes.length,
  ];
  const size = { width: 14 + Math.max(...widths), height: 64 };
  const onEdges = asked.flatMap((sender) => [0.3, 0.5, 0.7].map(route(sender, node).at));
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
});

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
      const x = center.x + BUBBLE_PITCH * (i - (length - 1) / 2);
      if (id === undefined) return pen.ellipse(x, box.y + 31, 8).paint('silence');
      const isFlawed = findFlaw(frame.run, turn, id) !== null;
      drawVote(pen, valueNameOf(frame, value[id]), x, box.y + 31, 9, isFlawed);
    });
    pen.text(result, center.x, box.y + 57, 'node-text');
  });
}
