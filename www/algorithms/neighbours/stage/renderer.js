// The renderer for a small vote: the network, drawn as in views/stage/dots/, and the table of nodes
// by rounds. In a vote among neighbours, it also shows the votes that one node hears and the
// result, in a speech bubble.

import { greatest, sort } from 'd3-array';
import { along, drawArrow } from '../../../draw/arrow.js';
import { roundedRect } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { angleBetween, distanceBetween, pointAround, pointBetween } from '../../../draw/points.js';
import {
  boxAround,
  boxesBeside,
  centerOf,
  overlap,
  placeLabel,
  wrapText,
} from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { flawOf, lastSaid, lastTurn, MIXED, notesOn } from '../turns.js';
import { runningHonest, valueName } from '../../../trace/votes.js';
import { sentences } from '../../../ui/events.js';
import { nodeName } from '../../../ui/names.js';
import { countValues, plainText } from '../../../ui/values.js';
import { layOut as layOutDots } from '../../../views/stage/dots/layout.js';
import { dots } from '../../../views/stage/dots/renderer.js';
import { entry } from '../../../views/stage/legend.js';
import { straightRoute } from '../../../views/stage/route.js';
import { isByzantine } from '../../../views/stage/scene.js';
import { drawTable, layOutTable, nodeInTable } from '../table.js';
import { drawVote } from './figures.js';

/** @import { Box, Pen, Size } from '../../../draw/pen.js' */
/** @import { Turn } from '../turns.js' */
/** @import { Frame, Scene, Renderer } from '../../../views/stage/scene.js' */

/** @typedef {Frame<ReturnType<typeof layOut>>} NeighbourFrame */
/** @typedef {{node: number, turn: Turn}} Focus */

/**
 * The speech bubble that explains one node's vote needs the network's area to be at least this
 * large, in px. In a smaller area, a caption above the network is used instead.
 */
const BUBBLE_FROM = { width: 520, height: 280 };
/** If the table would leave the network less room than this, in px, it is left out. */
const NETWORK_HEIGHT_MIN = 100;
/** The maximum number of nodes for the speech bubble. With more, it would cover some. */
const BUBBLE_NODES_MAX = 12;
/** The distance between two votes in the bubble, in px. */
const VOTE = 28;
/** The height in px of a line of notes in the speech bubble that explains a node's vote. */
const NOTE_HEIGHT = 16;
/** The height of a line of the caption. */
const LINE = 14;
/** Arrows are labelled with their vote only if there are at most this many. */
const FEW = 6;
const FLAGS_MAX = 16;

/** The distances from its node at which the bubble is tried, in px. */
const GAPS = [4, 16, 32, 64, 100, 150, 220];

/** @type {Renderer<ReturnType<typeof layOut>>} */
export const neighbours = {
  ...dots,
  layOut,
  drawNodes(pen, frame) {
    const { focus, bubble } = explanationOf(frame);
    if (focus) drawHeard(pen, frame, focus);
    const names = frame.layout.names.map((name) =>
      bubble && name.box && overlap(name.box, bubble.box) ? { ...name, box: null } : name,
    );
    dots.drawNodes(pen, { ...frame, layout: { ...frame.layout, names } });
    drawClaims(pen, frame);
    if (focus) drawFocus(pen, frame, focus);
  },
  drawMessage(pen, frame, message, box) {
    const { focus, bubble } = explanationOf(frame);
    // Hide a message that would cover the bubble, or an arrow that shows an earlier vote on the
    // same link.
    const { from, to } = frame.trace.messages;
    const ends = [from[message.id], to[message.id]];
    const isOnArrow =
      focus && ends.includes(focus.node) && focus.turn.heard.some((id) => ends.includes(from[id]));
    if (isOnArrow || (bubble && overlap(box, bubble.box))) return;
    dots.drawMessage(pen, frame, message, box);
  },
  drawForeground(pen, frame) {
    const { focus, bubble } = explanationOf(frame);
    const [from, to] = frame.options.edge ?? [];
    if (from) along(pen, { from, to }).paint('selected');
    if (frame.layout.table) drawTable(pen, frame, frame.layout.table, focus?.node);
    if (bubble) drawBubble(pen, frame, bubble);
    else if (focus) drawCaption(pen, frame, focus);
  },
  legend(frame) {
    const { entries, captions } = dots.legend(frame);
    const mixed = entry(t('votes-said'), (pen) => drawVote(pen, MIXED, 0, 0, 8));
    return { entries: [...entries, frame.index.lies.length > 0 && mixed], captions };
  },
  targetAt({ layout }, x, y) {
    const id = layout.table && nodeInTable(layout.table, x, y);
    return id === null ? null : { kind: 'node', id };
  },
};

/**
 * @param {Scene} scene
 * @param {Size} size
 */
function layOut(scene, size) {
  const wanted = layOutTable(scene, size);
  const table = wanted.rest.height >= NETWORK_HEIGHT_MIN ? wanted : null;
  const rest = table?.rest ?? size;
  const isLarge = rest.width >= BUBBLE_FROM.width && rest.height >= BUBBLE_FROM.height;
  const hasBubble = isLarge && scene.trace.header.n <= BUBBLE_NODES_MAX;
  // Always reserve lines above the network for the caption that explains a node's vote, because the
  // caption is also used when the speech bubble finds no free place.
  const lines = isNeighbourVote(scene) ? 2 : 0;
  const top = LINE * lines + 4;
  // Omit the usual bar that counts the nodes by value, because the table of rounds replaces it.
  const network = layOutDots(scene, rest, { top, hasTally: false });
  // In a vote among neighbours, draw only a few messages as flags, because more would hide the
  // arrows that show which votes one node has heard.
  const figuresMax = isNeighbourVote(scene) ? FLAGS_MAX : network.figuresMax;
  return { ...network, figuresMax, size, rest, table, lines, hasBubble };
}

const explanationOf = memoizeWeak((/** @type {NeighbourFrame} */ frame) => {
  const focus = isNeighbourVote(frame) ? focusOf(frame) : null;
  return { focus, bubble: focus && frame.layout.hasBubble ? bubbleOf(frame, focus) : null };
});

/**
 * Whether this is a vote among neighbours. Only then do arrows show whom a node hears, since
 * otherwise everybody hears everybody.
 * @param {Scene} scene
 */
const isNeighbourVote = ({ trace }) => trace.header.algorithm === 'neighbours';

/**
 * Chooses the node whose vote the stage explains. In order of preference: the selected node; the
 * node that voted last, if nodes vote one after another; a node that changed its value; or the node
 * that heard the most votes for other values.
 * @param {Scene} scene
 * @returns {Focus | null}
 */
function focusOf(scene) {
  const { run, now, selection, trace } = scene;
  const voters = runningHonest(scene, now);
  const areTakingTurns = trace.header.settings.update === 'in_place' && now < trace.header.ticks;
  /** @param {number} node */
  const interest = (node) => {
    const last = lastTurn(run, now, node);
    if (!last) return -1;
    if (areTakingTurns) return last.tick;
    const others = last.heard.filter((id) => trace.messages.value[id] !== last.after);
    return last.before === last.after ? others.length : trace.header.n;
  };
  const node = selection?.kind === 'node' ? selection.id : (greatest(voters, interest) ?? -1);
  const turn = voters.includes(node) && lastTurn(run, now, node);
  return turn ? { node, turn } : null;
}

/**
 * @param {Scene} scene
 * @param {number | null} value
 */
const nameOf = ({ trace }, value) => valueName(trace.header, value) ?? 'u';

/**
 * The texts that explain how a node updated its value in one round: a heading, the votes that it
 * heard, the result, and notes.
 * @param {Scene} scene
 * @param {Focus} focus
 */
function textsOf(scene, { node, turn }) {
  const { round, heard, before, after } = turn;
  const { header, messages } = scene.trace;
  const values = heard.map((id) => messages.value[id]);
  const counts = sort(countValues(header, values), ({ count }) => -count);
  const list = counts.map(({ letter, count }) => `${count} × ${valueStyle(letter).letter}`);
  const [was, is] = [before, after].map((value) => valueStyle(nameOf(scene, value)).letter);
  return {
    heading: t('neighbours-hears', { round, name: nodeName(scene.names, node) }),
    votes: list.join(', ') || t('neighbours-nothing'),
    result: t(before === after ? 'neighbours-keeps' : 'neighbours-changes', { was, is }),
    notes: notesOn(scene.run, turn).map(plainText),
  };
}

/**
 * Draws an arrow from each neighbour that the node heard, with the vote that was counted.
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 */
function drawHeard(pen, frame, { node, turn }) {
  const { heard } = turn;
  const { nodes, r } = frame.layout;
  const { from, value } = frame.trace.messages;
  const to = nodes[node];
  const width = Math.max(1.5, r / (heard.length <= FEW ? 7 : 10));
  for (const id of heard) {
    const name = nameOf(frame, value[id]);
    const start = nodes[from[id]];
    const style = frame.index.isFalse(id) ? 'lie-strong' : `ripple.${name}`;
    const flaw = flawOf(frame.run, turn, id);
    const isLong = distanceBetween(to, start) > 5 * r;
    pen.group({ data: { heard: from[id] } }, () => {
      const route = straightRoute(start, to, 1.3 * r, to, 0);
      drawArrow(pen, { from: start, to: route.to }, style, { width });
      const { x, y } = pointBetween(to, start, 0.6);
      if (flaw || (heard.length <= FEW && isLong))
        drawVote(pen, name, x, y, Math.min(11, r * 0.6), flaw !== null);
    });
  }
}

/**
 * Draws the value that each liar last sent, next to its mask.
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 */
function drawClaims(pen, frame) {
  const { nodes, r } = frame.layout;
  nodes.forEach(({ x, y }, node) => {
    const said = isByzantine(frame, node) && lastSaid(frame.run, frame.now, node);
    if (!said) return;
    pen.group({ data: { node } }, () => drawVote(pen, said, x + 0.8 * r, y + 0.8 * r, r / 2));
  });
}

/**
 * Marks the node whose vote is explained. If the user selected it, the nodes that it has not heard
 * are faded.
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 */
function drawFocus(pen, { layout: { nodes, r }, trace, selection }, { node, turn }) {
  if (selection?.kind === 'node') {
    const involved = [node, ...turn.heard.map((id) => trace.messages.from[id])];
    nodes.forEach(({ x, y }, id) => involved.includes(id) || pen.ellipse(x, y, r * 1.3));
    pen.paint('veil');
  } else pen.ellipse(nodes[node].x, nodes[node].y, r * 1.3).paint('selected');
}

/**
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 */
function drawCaption(pen, frame, focus) {
  const { heading, votes, result, notes } = textsOf(frame, focus);
  const sentence = `${heading} ${votes}: ${result}.`;
  const options = [sentences(sentence, ...notes), sentence, `${heading} …: ${result}.`].map(
    (text) => wrapText(text, frame.layout.size.width - 16, 13),
  );
  const lines = options.find(({ length }) => length <= frame.layout.lines) ?? [];
  lines.forEach((line, i) => pen.text(line, 10, LINE * (i + 1), 'remark-honest', { size: 12 }));
}

/**
 * Finds a position for the bubble near a node that covers no node and no arrow.
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 * @param {Size} size
 */
function bubbleBox({ layout: { nodes, r, rest }, trace }, { node, turn }, size) {
  const at = nodes[node];
  const senders = turn.heard.map((id) => nodes[trace.messages.from[id]]);
  const arrows = senders.flatMap((sender) =>
    [0.3, 0.6].map((share) => pointBetween(at, sender, share)),
  );
  const candidates = boxesBeside(
    boxAround(at, r),
    size,
    { ...rest, width: rest.width - GAPS[0] },
    GAPS,
  );
  const taken = [...nodes, ...arrows].map((point) => boxAround(point, r));
  return placeLabel(candidates, taken, rest);
}

/**
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 */
function bubbleOf(frame, focus) {
  const { heading, votes, result, notes } = textsOf(frame, focus);
  const { heard } = focus.turn;
  const { value } = frame.trace.messages;
  const shown = sort(heard, (id) => value[id]);
  const line = `${votes}: ${result}`;
  const widths = [heading, ...notes].map((text) => textWidth(text, 12));
  const size = {
    width: 16 + Math.max(...widths, textWidth(line, 15, 700), VOTE * heard.length),
    height: 78 + NOTE_HEIGHT * notes.length,
  };
  const box = bubbleBox(frame, focus, size);
  return box && { ...focus, box, heading, shown, line, notes };
}

/**
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 * @param {NonNullable<ReturnType<typeof bubbleOf>>} bubble
 */
function drawBubble(pen, frame, { node, turn, box, heading, shown, line, notes }) {
  const { nodes, r } = frame.layout;
  const at = nodes[node];
  const center = centerOf(box);
  const { x } = center;
  const from = pointAround(at, angleBetween(at, center), 1.3 * r);
  along(pen, { from, to: center }).paint('link-related');
  pen.group({ data: { explains: node } }, () => {
    roundedRect(pen, box, 8).paint('bubble');
    pen.text(heading, x, box.y + 18, 'axis-text');
    shown.forEach((id, i) => {
      const name = nameOf(frame, frame.trace.messages.value[id]);
      const offset = VOTE * (i - (shown.length - 1) / 2);
      drawVote(pen, name, x + offset, box.y + 37, 11, flawOf(frame.run, turn, id) !== null);
    });
    pen.text(line, x, box.y + 67, 'node-text', { size: 15 });
    notes.forEach((note, i) => pen.text(note, x, box.y + 84 + NOTE_HEIGHT * i, 'axis-text'));
  });
}
