// Chooses the node whose turn the stage explains, and marks it. In a sampled vote, a speech bubble
// shows that node's sample and its result. The bubble also points out a turn with noise.

import { greatest } from 'd3-array';
import { addPath } from '../../../draw/arrow.js';
import { addRoundedRect } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { boxAround, boxesBeside, boxCenter, placeLabel } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { runningHonestNodes, valueName } from '../../../trace/votes.js';
import { nodeLabel } from '../../../ui/names.js';
import { legendEntry, lineSymbol } from '../../../views/stage/legend.js';
import { paintLinks } from '../../../views/stage/links.js';
import { isSmallVote } from '../stage-choice.js';
import { findFlaw, lastTurn } from '../turns.js';
import { drawVote } from './glyphs.js';
import { nodeBoxes } from './layout.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Layer, Scene } from '../../../views/stage/scene.js' */
/** @import { Turn } from '../turns.js' */
/** @import { NeighbourFrame } from './layout.js' */

/** The distance between two votes in the bubble, in px. */
const BUBBLE_PITCH = 24;
/** The distances from its node at which the bubble is tried, in px. */
const BUBBLE_DISTANCES = [4, 10, 24];

/**
 * A ring around the node, and lines to its bubble and to the nodes that it has asked.
 * @type {Layer<NeighbourFrame>}
 */
export const focusMarks = {
  draw(pen, frame) {
    const focus = chooseFocus(frame);
    if (!focus) return;
    const { nodes, r } = frame.layout;
    const center = nodes[focus.node];
    const box = layOutBubble(frame)?.box;
    if (box) addPath(pen, { from: center, to: boxCenter(box) }).paint('link-related');
    for (const asked of new Set(focus.turn?.asked))
      paintLinks(pen, frame.layout, [[asked, focus.node]], 'link-asked');
    pen.ellipse(center.x, center.y, r + 4).paint('selected');
  },
  legend: ({ trace, hasAnswers }) => [
    Boolean(trace.header.settings.sample) &&
      hasAnswers &&
      legendEntry(t('neighbours-sample'), lineSymbol('link-asked', 5), { rank: 1 }),
  ],
};

/** @type {Layer<NeighbourFrame>} */
export const bubble = {
  draw: drawBubble,
  obstacles: (frame) => [layOutBubble(frame)?.box ?? []].flat(),
};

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
export const chooseFocus = memoizeWeak((/** @type {Scene} */ scene) => {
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
 * The texts and the box of the speech bubble; undefined if it would cover a node or one of the
 * edges on which the votes came. `votes` has the message of each draw, or undefined if that
 * neighbour had no vote.
 */
const layOutBubble = memoizeWeak((/** @type {NeighbourFrame} */ frame) => {
  const focus = chooseFocus(frame);
  // There is no bubble at tick 0, because no vote has arrived, and it would cover the node's first
  // messages.
  if (!focus?.turn || frame.now === 0 || !isSmallVote(frame)) return;
  const { node, turn } = focus;
  const isNoise = turn.outcome === 'noise';
  if (turn.asked.length === 0 && !isNoise) return;
  const { nodes, r, networkArea, route } = frame.layout;
  const { asked, heard, before, after, outcome } = turn;
  const votes = asked.map((sender) => heard.find((id) => frame.trace.messages.from[id] === sender));
  const who = asked.map((id) => nodeLabel(frame.names, id)).join(', ');
  const heading = t(isNoise ? 'neighbours-noise' : 'neighbours-asked', { who });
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
  const size = { width: 14 + Math.max(...widths), height: isNoise ? 40 : 64 };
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
 */
function drawBubble(pen, frame) {
  const placed = layOutBubble(frame);
  if (!placed) return;
  const { node, turn, votes, box, heading, result } = placed;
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
    pen.text(result, center.x, box.y + box.height - 7, 'node-text');
  });
}
