// The panel that draws and describes one node's neighbours in a large vote. The trace of a large
// vote has no messages, so the panel shows the neighbours' values instead of their votes.

import { groups } from 'd3-array';
import { drawArrow } from '../../../draw/arrow.js';
import { drawCross } from '../../../draw/glyphs.js';
import { angleBetween, distanceBetween, pointAround } from '../../../draw/points.js';
import { wrapText } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { capitalize, t } from '../../../i18n/index.js';
import { listNeighbours } from '../../../trace/run.js';
import { nodePhrase } from '../../../ui/names.js';
import { drawMaskedDisc } from '../../../views/stage/dots/nodes.js';
import { straightRoute } from '../../../views/stage/route.js';
import { drawVote } from '../stage/glyphs.js';
import { isLattice } from '../../../views/stage/dots/arrangements.js';
import { lastTurn, countDraws } from '../turns.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { FieldFrame } from './renderer.js' */

/** With more neighbours than this, only the sentence is shown. */
const DRAWN_NEIGHBOURS_MAX = 8;
/** The heights of the title and of a line of the sentence, in px. */
const TITLE_HEIGHT = 20;
const LINE_HEIGHT = 15;
/** The distance of a neighbour from the central node, in disc radii. */
const NEIGHBOUR_DISTANCE = 3.8;
/** The width and height of the whole figure, in disc radii. */
const FIGURE_SIDE = 2 * NEIGHBOUR_DISTANCE + 2.4;
const RADIUS = { min: 6, max: 19 };

/**
 * Returns the state that determines the colour of a node's square at a tick.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 * @returns {string} `crashed`, `liar`, or the name of its value
 */
export function squareState({ trace, index: { faults, votes } }, tick, node) {
  if (faults.isCrashed(tick, node)) return 'crashed';
  if (faults.isByzantine(tick, node)) return 'liar';
  return trace.header.values[votes.heldValue(tick, node) ?? -1] ?? 'u';
}

/**
 * The neighbours that the panel shows, and the tick of their states: all neighbours as they are now,
 * or, in a sampled vote, the draws of the node's last recorded turn as they were then, unless noise
 * replaced that turn.
 * @param {Run} run
 * @param {number} now
 * @param {number} node
 */
function shownNeighbours(run, now, node) {
  const { header } = run.trace;
  const turn = header.settings.sample && lastTurn(run, now, node);
  if (!turn || turn.outcome === 'noise') return { ids: listNeighbours(header, node), tick: now };
  // Neighbours that vote at the same time already have their new values at the turn's tick.
  const tick = header.settings.update === 'sync' ? Math.max(0, turn.tick - 1) : turn.tick;
  return { ids: turn.asked, tick, round: turn.round };
}

/**
 * Returns a sentence that says how many of a node's neighbours hold each value or are faulty. In a
 * sampled vote, it counts only the neighbours that the node last sampled.
 * @param {Run} run
 * @param {number} now
 * @param {number} node
 */
export function neighbourStatesText(run, now, node) {
  const { ids, tick, round } = shownNeighbours(run, now, node);
  const states = ids.map((id) => squareState(run, tick, id));
  const parts = groups(states.sort(), String).map(([state, { length: count }]) =>
    t('field-neighbours.part', { state, count, letter: valueStyle(state).letter }),
  );
  const args = { parts: parts.join(', '), count: states.length, round };
  return t(round ? 'field-neighbours.asked' : 'field-neighbours', args);
}

/**
 * Draws a node surrounded by its neighbours. On a grid, each neighbour is drawn in its real
 * direction. A neighbour that is cut off from the node gets no arrow.
 * @param {Pen} pen
 * @param {FieldFrame} frame
 * @param {number} node
 */
export function drawNeighbourPanel(pen, { run, trace: { header }, now, layout }, node) {
  const { neighbourPanel: box, nodes } = layout;
  pen.text(capitalize(nodePhrase(header, node)), box.x, box.y + 13, 'heading');
  const { ids, tick, round } = shownNeighbours(run, now, node);
  const neighbours = [...countDraws(ids)];
  // Reserve two lines for the sentence, so that the figure does not move when the text changes.
  const room = Math.min(box.width, box.height - TITLE_HEIGHT - 2 * LINE_HEIGHT);
  const r = Math.min(RADIUS.max, room / FIGURE_SIDE);
  const isDrawn = neighbours.length <= DRAWN_NEIGHBOURS_MAX && r >= RADIUS.min;
  const side = isDrawn ? r * FIGURE_SIDE : 0;
  // The figure says the same as the sentence, except for the round of a sample.
  const lines =
    isDrawn && !round ? [] : wrapText(neighbourStatesText(run, now, node), box.width, 12.5);
  lines.forEach((line, i) => {
    const y = box.y + TITLE_HEIGHT + side + LINE_HEIGHT * (i + 1) - 2;
    pen.text(line, box.x, y, 'remark', { size: 12.5 });
  });
  if (!isDrawn) return;
  const center = { x: box.x + box.width / 2, y: box.y + TITLE_HEIGHT + side / 2 };
  /**
   * @param {string} state
   * @param {typeof center} at
   */
  function drawNode(state, at) {
    pen.group(at, () => {
      if (state === 'crashed') return drawCross(pen, r / 2, 'crashed');
      if (state === 'liar') drawMaskedDisc(pen, r);
      else drawVote(pen, state, 0, 0, r);
    });
  }
  neighbours.forEach(([from, times], i) => {
    // On a torus, a neighbour at the opposite border lies in the opposite direction.
    const isAcrossBorder = distanceBetween(nodes[node], nodes[from]) > 3 * layout.r;
    const angle = isLattice(header)
      ? angleBetween(nodes[node], nodes[from]) + (isAcrossBorder ? Math.PI : 0)
      : (2 * Math.PI * i) / neighbours.length;
    const at = pointAround(center, angle, NEIGHBOUR_DISTANCE * r);
    if (!run.index.faults.isCut(tick, from, node))
      drawArrow(pen, straightRoute(at, center, r - 3, center, 0), 'link-dark');
    drawNode(squareState(run, tick, from), at);
    const beside = pointAround(at, angle + Math.PI / 2, r + 12);
    if (times > 1) pen.text(`×${times}`, beside.x, beside.y + 4, 'node-text');
  });
  drawNode(squareState(run, now, node), center);
}
