// The stage of a vote: the network as in dots/, and the table of nodes by rounds. Among neighbours
// it also shows what one node hears, and what it makes of it.

import { drawArrow } from '../../../draw/arrow.js';
import { roundedRect } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { distanceBetween, pointBetween } from '../../../draw/points.js';
import {
  boxAround,
  boxesBeside,
  overlap,
  placeLabel,
  wrapText,
} from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { lastTurn, turnAt } from '../turns.js';
import { valueName } from '../../../trace/votes.js';
import { nodeName } from '../../../ui/names.js';
import { countValues } from '../../../ui/values.js';
import { layOut as layOutDots } from '../../../views/stage/dots/layout.js';
import { dots } from '../../../views/stage/dots/skin.js';
import { straightRoute } from '../../../views/stage/route.js';
import { faultOf, isCrashed } from '../../../views/stage/scene.js';
import { drawTable, layOutTable, nodeInTable } from '../table.js';
import { drawVote } from './figures.js';

/** @import { Box, Pen, Size } from '../../../draw/pen.js' */
/** @import { Turn } from '../turns.js' */
/** @import { Frame, Scene, Skin } from '../../../views/stage/scene.js' */

/** @typedef {Frame<ReturnType<typeof layOut>>} NeighbourFrame */
/** @typedef {{node: number, turn: Turn}} Focus */

/** A smaller network has a caption above it in place of the bubble. */
const BUBBLE_FROM = { width: 520, height: 280 };
/** Among more nodes, the bubble would cover some. */
const BUBBLE_NODES_MAX = 12;
/** The distance between two votes in the bubble, in px. */
const VOTE = 24;
/** The bubble shows more votes only as numbers. */
const VOTES_MAX = 12;
/** The height of a line of the caption. */
const LINE = 14;
/** Up to so many arrows have labels. */
const FEW = 6;
const FLAGS_MAX = 16;

/** How far the bubble may be from its node, in px. */
const GAPS = [4, 16, 32, 64, 100, 150, 220];
/** On a narrower stage, the caption does not fit into one line. */
const ONE_LINE_FROM = 640;
/** Below a node of a smaller radius, there is no room for its old value. */
const OLD_VALUE_FROM = 16;

/** @type {Skin<ReturnType<typeof layOut>>} */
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
    if (focus) drawSenders(pen, frame, focus, bubble?.box);
  },
  drawMessage(pen, frame, message, box) {
    const { focus, bubble } = explanationOf(frame);
    // The next message on a link would cover the arrow, which has the value of an earlier one.
    const { from, to } = frame.trace.messages;
    const ends = [from[message.id], to[message.id]];
    const isOnArrow =
      focus && ends.includes(focus.node) && focus.turn.heard.some((id) => ends.includes(from[id]));
    if (isOnArrow || (bubble && overlap(box, bubble.box))) return;
    dots.drawMessage(pen, frame, message, box);
  },
  drawForeground(pen, frame) {
    const { focus, bubble } = explanationOf(frame);
    drawTable(pen, frame, frame.layout.table, focus?.node);
    if (bubble) drawBubble(pen, frame, bubble);
    // The sentence above the stage tells whose turn it is, and what it hears.
    else if (focus && (frame.selection || !areNodesTakingTurns(frame)))
      drawCaption(pen, frame, focus);
  },
  targetAt({ layout }, x, y) {
    const id = nodeInTable(layout.table, x, y);
    return id === null ? null : { kind: 'node', id };
  },
};

/**
 * What a node hears, for screen readers.
 * @param {Scene} scene
 * @param {number} node
 */
export function describeTurn(scene, node) {
  const turn =
    isNeighbourVote(scene) && isVoting(scene, node) && turnAt(scene.run, scene.now, node);
  return turn ? sentenceOf(scene, { node, turn }) : '';
}

/**
 * @param {Scene} scene
 * @param {Size} size
 */
function layOut(scene, size) {
  const table = layOutTable(scene, size);
  const { rest } = table;
  const isLarge = rest.width >= BUBBLE_FROM.width && rest.height >= BUBBLE_FROM.height;
  const hasBubble = isLarge && scene.trace.header.n <= BUBBLE_NODES_MAX;
  // The caption also stands in for a bubble that finds no room.
  const lines = !isNeighbourVote(scene) ? 0 : size.width < ONE_LINE_FROM ? 2 : 1;
  const top = LINE * lines + 4;
  // The table takes the place of the tally.
  const network = layOutDots(scene, rest, { top, hasTally: false });
  // Among neighbours, a flag for each message would hide what one node hears.
  const figuresMax = isNeighbourVote(scene) ? FLAGS_MAX : network.figuresMax;
  return { ...network, figuresMax, size, table, lines, hasBubble };
}

const explanationOf = memoizeWeak((/** @type {NeighbourFrame} */ frame) => {
  const focus = isNeighbourVote(frame) ? focusOf(frame) : null;
  return { focus, bubble: focus && frame.layout.hasBubble ? bubbleOf(frame, focus) : null };
});

/**
 * Whether arrows show what a node hears. In a complete graph they would say nothing.
 * @param {Scene} scene
 */
const isNeighbourVote = ({ trace }) => trace.header.algorithm === 'neighbours';

/**
 * Whether the nodes are taking turns now.
 * @param {Scene} scene
 */
const areNodesTakingTurns = ({ trace: { header }, now }) =>
  header.settings.update === 'in_place' && now < header.ticks;

/**
 * Whether a node follows the rule now.
 * @param {Scene} scene
 * @param {number} node
 */
function isVoting(scene, node) {
  const { decidedIn, roundAt } = scene.index.votes;
  const hasStopped = (decidedIn(node) ?? Infinity) <= roundAt(scene.now) - 1;
  const isFaulty = faultOf(scene, node) === 'byzantine' || isCrashed(scene, node);
  return !hasStopped && !isFaulty;
}

/**
 * The node whose vote is explained: the selected one, or the one whose turn it is. Otherwise one
 * that changes in this round, or else the one that hears most other values.
 * @param {Scene} scene
 * @returns {Focus | null}
 */
function focusOf(scene) {
  const { run, now, selection, trace } = scene;
  const { held } = scene.index.votes;
  const voters = [...Array(trace.header.n).keys()].filter((node) => isVoting(scene, node));
  /** @param {number} node */
  const interest = (node) => {
    const last = lastTurn(run, now, node);
    if (areNodesTakingTurns(scene)) return last?.tick ?? -1;
    const others = trace.header.edges
      .filter((edge) => edge.includes(node))
      .filter(([a, b]) => held(now, a) !== held(now, b));
    return last && last.before !== last.after ? trace.header.n : others.length;
  };
  const scores = selection?.kind === 'node' ? null : voters.map(interest);
  const node = scores ? voters[scores.indexOf(Math.max(...scores))] : (selection?.id ?? -1);
  const turn = voters.includes(node) && turnAt(run, now, node);
  return turn ? { node, turn } : null;
}

/**
 * @param {Scene} scene
 * @param {number | null} value
 */
const nameOf = ({ trace }, value) => valueName(trace.header, value) ?? 'u';

/**
 * What a node heard, and what follows.
 * @param {Scene} scene
 * @param {Focus} focus
 */
function textsOf(scene, { node, turn: { round, heard, before, after, outcome } }) {
  const { header, messages } = scene.trace;
  const values = heard.map((id) => messages.value[id]);
  const counts = countValues(header, values).sort((a, b) => b.count - a.count);
  const list = counts.map(({ letter, count }) => `${count} × ${valueStyle(letter).letter}`);
  const [was, is] = [before, after].map((value) => valueStyle(nameOf(scene, value)).letter);
  const reason =
    outcome === 'tie'
      ? t(`neighbours-tie.${header.settings.tie}`)
      : outcome === 'too-few' && t('neighbours-too-few');
  return {
    heading: t('neighbours-hears', { round, name: nodeName(scene.names, node) }),
    votes: list.join(', ') || t('neighbours-nothing'),
    result:
      after === null
        ? ''
        : t(before === after ? 'neighbours-keeps' : 'neighbours-changes', { was, is }),
    reason: (after !== null && reason) || '',
  };
}

/**
 * @param {Scene} scene
 * @param {Focus} focus
 */
function sentenceOf(scene, focus) {
  const { heading, votes, result, reason } = textsOf(scene, focus);
  return `${heading} ${votes}${result && `: ${result}`}${reason && ` (${reason})`}`;
}

/**
 * An arrow from each neighbour, with the value that it sent.
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 */
function drawHeard(pen, frame, { node, turn: { heard } }) {
  const { nodes, r } = frame.layout;
  const { from, value } = frame.trace.messages;
  const to = nodes[node];
  const width = Math.max(1.5, r / (heard.length <= FEW ? 7 : 10));
  for (const id of heard) {
    const name = nameOf(frame, value[id]);
    const start = nodes[from[id]];
    const isLie = frame.index.isLie(id);
    const isLong = distanceBetween(to, start) > 5 * r;
    pen.group({ data: { heard: from[id] } }, () => {
      const route = straightRoute(start, to, 1.3 * r, to, 0);
      drawArrow(pen, { from: start, to: route.to }, isLie ? 'lie-strong' : `ripple.${name}`, {
        width,
      });
      const { x, y } = pointBetween(to, start, 0.6);
      if (heard.length <= FEW && isLong) drawVote(pen, name, x, y, Math.min(11, r * 0.6));
    });
  }
}

/**
 * Marks the node, and the neighbours that have changed since they sent. If the reader has selected
 * the node, all others are pale.
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 * @param {Box} [bubble]
 */
function drawSenders(pen, frame, { node, turn: { heard } }, bubble) {
  const { nodes, r } = frame.layout;
  const { from, value } = frame.trace.messages;
  if (frame.selection?.kind === 'node') {
    const involved = [node, ...heard.map((id) => from[id])];
    nodes.forEach(({ x, y }, id) => involved.includes(id) || pen.ellipse(x, y, r * 1.3));
    pen.paint('veil');
  } else pen.ellipse(nodes[node].x, nodes[node].y, r * 1.3).paint('selected');
  if (heard.length > FEW || r < OLD_VALUE_FROM) return;
  for (const id of heard) {
    const { x, y } = nodes[from[id]];
    if (!isVoting(frame, from[id]) || frame.index.votes.held(frame.now, from[id]) === value[id])
      continue;
    const was = valueStyle(nameOf(frame, value[id])).letter;
    const isCovered = bubble && overlap(bubble, boxAround({ x, y: y + r + 10 }, 22, 8));
    if (!frame.index.isLie(id) && !isCovered)
      pen.text(t('neighbours-was', { was }), x, y + r + 15, 'name');
  }
}

/**
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 */
function drawCaption(pen, frame, focus) {
  const { heading, votes, result } = textsOf(frame, focus);
  const shorter = [`${heading} ${votes}: ${result}`, `${heading} …: ${result}`];
  const options = [sentenceOf(frame, focus), ...(result ? shorter : [`${heading} …`])].map((text) =>
    wrapText(text, frame.layout.size.width - 16, 13),
  );
  const lines = options.find(({ length }) => length <= frame.layout.lines) ?? [];
  lines.forEach((line, i) => pen.text(line, 10, LINE * (i + 1), 'remark-honest', { size: 12 }));
}

/**
 * A place near a node that covers no node, and if possible no arrow.
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 * @param {Size} size
 */
function bubbleBox({ layout: { nodes, r, table }, trace }, { node, turn }, size) {
  const at = nodes[node];
  const senders = turn.heard.map((id) => nodes[trace.messages.from[id]]);
  const arrows = senders.flatMap((sender) =>
    [0.3, 0.6].map((share) => pointBetween(at, sender, share)),
  );
  const candidates = boxesBeside(
    boxAround(at, r),
    size,
    { ...table.rest, width: table.rest.width - GAPS[0] },
    GAPS,
  );
  const clearOf = (/** @type {typeof nodes} */ points) =>
    placeLabel(
      candidates,
      points.map((point) => boxAround(point, r)),
      table.rest,
    );
  return clearOf([...nodes, ...arrows]) ?? clearOf(nodes);
}

/**
 * @param {NeighbourFrame} frame
 * @param {Focus} focus
 */
function bubbleOf(frame, focus) {
  const { heading, votes, result, reason } = textsOf(frame, focus);
  const values = focus.turn.heard.map((id) => nameOf(frame, frame.trace.messages.value[id])).sort();
  const shown = values.length <= VOTES_MAX ? values : [];
  const line = result ? `${votes}: ${result}` : votes;
  const widths = [textWidth(heading, 12), textWidth(line, 15, 700), textWidth(reason, 12)];
  const row = shown.length > 0 ? 28 : 0;
  const size = {
    width: 16 + Math.max(...widths, VOTE * shown.length),
    height: 50 + row + (reason ? 16 : 0),
  };
  const box = bubbleBox(frame, focus, size);
  return box && { node: focus.node, box, heading, shown, row, line, reason };
}

/**
 * @param {Pen} pen
 * @param {NeighbourFrame} frame
 * @param {NonNullable<ReturnType<typeof bubbleOf>>} bubble
 */
function drawBubble(
  pen,
  { layout: { nodes, r } },
  { node, box, heading, shown, row, line, reason },
) {
  const at = nodes[node];
  const x = box.x + box.width / 2;
  const angle = Math.atan2(box.y + box.height / 2 - at.y, x - at.x);
  pen.move(at.x + 1.3 * r * Math.cos(angle), at.y + 1.3 * r * Math.sin(angle));
  pen.line(x, box.y + box.height / 2).paint('link-related');
  pen.group({ data: { explains: node } }, () => {
    roundedRect(pen, box, 8).paint('bubble');
    pen.text(heading, x, box.y + 18, 'axis-text', { size: 12 });
    shown.forEach((value, i) =>
      drawVote(pen, value, x + VOTE * (i - (shown.length - 1) / 2), box.y + 37, 11),
    );
    pen.text(line, x, box.y + 39 + row, 'title-honest', { size: 15 });
    if (reason) pen.text(reason, x, box.y + 56 + row, 'axis-text', { size: 12 });
  });
}
