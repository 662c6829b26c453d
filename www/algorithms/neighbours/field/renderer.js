// The renderer for a vote among many neighbours: a field with one square per node. Two panels next
// to it show the fraction of nodes with each value, and the neighbours of one node.

import { addRect } from '../../../draw/glyphs.js';
import { boxAround } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { gridWidth } from '../../../views/stage/dots/arrangements.js';
import { drawSquares } from '../../../views/stage/dots/nodes.js';
import { ABOVE_NODES, followedHalo, partitionTints } from '../../../views/stage/layers.js';
import { legendEntry, MARGIN } from '../../../views/stage/legend.js';
import { hasByzantine } from '../../../views/stage/scene.js';
import { FIELD_GRAPHS } from '../stage-choice.js';
import { brushTargets, inputTargets } from '../targets.js';
import { drawNeighbourPanel, squareState } from './neighbour-panel.js';
import { drawShares } from './shares.js';

/** @import { Box, Pen, Size } from '../../../draw/pen.js' */
/** @import { Frame, Layer, Scene, Renderer } from '../../../views/stage/scene.js' */

/** @typedef {Frame<ReturnType<typeof layOut>>} FieldFrame */

/** A stage counts as narrow below this width, in px. */
const NARROW_STAGE_WIDTH = 640;
/** The range of a panel's size, and the gap between the parts of the stage, in px. */
const PANEL_DIMENSIONS = { min: 96, max: 300, gap: 14 };
/** The minimum size of a square, in px, for drawing it individually with its letter. */
const LETTER_SIDE_MIN = 15;
/** @type {Record<string, string>} */
export const FAULTY_STYLES = { liar: 'field-liar', crashed: 'ground' };

/** @param {FieldFrame} frame */
const hasLetters = ({ layout }) => 2 * layout.r >= LETTER_SIDE_MIN;

/**
 * The legend entry for a liar's square, if there is one.
 * @param {FieldFrame} frame
 */
export const liarEntry = (frame) =>
  hasByzantine(frame) &&
  legendEntry(t('neighbours-stage-byzantine'), (pen) =>
    pen.rect(-6, -6, 12, 12).paint(hasLetters(frame) ? 'disc-faulty' : 'field-liar'),
  );

/** @type {Layer<FieldFrame>} */
const squares = {
  draw: (pen, frame) => (hasLetters(frame) ? drawSquares : drawPlainSquares)(pen, frame),
  legend(frame) {
    const { n, settings } = frame.trace.header;
    const graph = FIELD_GRAPHS.includes(settings.graph) ? settings.graph : 'other';
    return [liarEntry(frame), t('stage-squares', { count: n }), t(`field-caption.${graph}`)];
  },
};

/**
 * Lets the user change the nodes' values, and shows those that are being painted.
 * @type {Layer<FieldFrame>}
 */
export const brush = {
  draw(pen, { editPreview, layout: { nodes, r } }) {
    const stroke = editPreview?.stroke;
    if (!stroke) return;
    for (const id of stroke.nodes) addRect(pen, boxAround(nodes[id], r));
    pen.paint(`cell.${stroke.value}`);
  },
  targets: (frame) => [...brushTargets(frame), ...inputTargets(frame)],
};

/** @type {Layer<FieldFrame>} */
export const panels = {
  draw(pen, frame) {
    drawShares(pen, frame, frame.layout.shares);
    drawNeighbourPanel(pen, frame, focusNode(frame));
  },
};

/** @type {Renderer<ReturnType<typeof layOut>>} */
export const fieldRenderer = {
  layOut,
  layers: [
    partitionTints,
    followedHalo,
    squares,
    brush,
    ...ABOVE_NODES,
    { draw: drawFocusFrame },
    panels,
  ],
};

/**
 * The node whose neighbours the panel shows.
 * @param {FieldFrame} frame
 */
export const focusNode = ({ selection, layout }) =>
  selection?.kind === 'node' ? selection.id : layout.middle;

/**
 * Splits a box into the two panels, side by side or stacked.
 * @param {Box} box
 */
function splitIntoPanels({ x, y, width, height }) {
  const isWide = width > height;
  const size = {
    width: Math.min(PANEL_DIMENSIONS.max, isWide ? (width - PANEL_DIMENSIONS.gap) / 2 : width),
    height: Math.min(PANEL_DIMENSIONS.max, isWide ? height : (height - PANEL_DIMENSIONS.gap) / 2),
  };
  const second = isWide
    ? { x: x + size.width + PANEL_DIMENSIONS.gap, y }
    : { x, y: y + size.height + PANEL_DIMENSIONS.gap };
  return { shares: { x, y, ...size }, neighbourPanel: { ...second, ...size } };
}

/**
 * Divides the stage into the largest square for the field, and the panels beside it or under it.
 * @param {Size} size
 * @returns {{ square: Box, shares: Box, neighbourPanel: Box }}
 */
function divideStage({ width, height }) {
  const margin = width < NARROW_STAGE_WIDTH ? MARGIN / 2 : MARGIN;
  const inner = width - 2 * margin;
  const sideWithPanelsBeside = Math.min(
    height,
    inner - PANEL_DIMENSIONS.gap - PANEL_DIMENSIONS.min,
  );
  const sideWithPanelsBelow = Math.min(inner, height - PANEL_DIMENSIONS.gap - PANEL_DIMENSIONS.min);
  const side = Math.max(sideWithPanelsBeside, sideWithPanelsBelow, 1);
  const usedLength = side + PANEL_DIMENSIONS.gap;
  const rest =
    sideWithPanelsBeside >= sideWithPanelsBelow
      ? { x: margin + usedLength, y: 0, width: inner - usedLength, height }
      : { x: margin, y: usedLength, width: inner, height: height - usedLength };
  return { square: { x: margin, y: 0, width: side, height: side }, ...splitIntoPanels(rest) };
}

/**
 * Lays out the field. A grid or torus keeps its own rows. A ring snakes back and forth, so that neighbours
 * touch.
 * @param {Scene} scene
 * @param {Size} size
 */
export function layOut({ trace: { header } }, size) {
  const { n, settings } = header;
  const { square, shares, neighbourPanel } = divideStage(size);
  const columns = gridWidth(header);
  const side = square.width / columns;
  const nodes = Array.from({ length: n }, (_, id) => {
    const row = Math.floor(id / columns);
    const isReversed = settings.graph === 'ring' && row % 2 === 1;
    const column = isReversed ? columns - 1 - (id % columns) : id % columns;
    return { x: square.x + side * (column + 0.5), y: square.y + side * (row + 0.5) };
  });
  const r = side / 2;
  return {
    size,
    nodes,
    r,
    columns,
    square,
    shares,
    neighbourPanel,
    /** The central node, whose neighbours are shown until the user selects another. */
    middle: Math.floor(n / columns / 2) * columns + Math.floor(columns / 2),
    outline: { rx: r, ry: r, isBox: true },
  };
}

/**
 * Draws one coloured square per node. Adjacent squares of the same colour in a row are merged into
 * one rectangle, which is several times faster to draw.
 * @param {Pen} pen
 * @param {FieldFrame} frame
 */
function drawPlainSquares(pen, { run, now, layout: { nodes, r, columns } }) {
  const states = nodes.map((_, id) => squareState(run, now, id));
  for (const state of new Set(states)) {
    for (let first = states.indexOf(state); first >= 0;) {
      let last = first;
      while ((last + 1) % columns > 0 && states[last + 1] === state) last += 1;
      const left = Math.min(nodes[first].x, nodes[last].x) - r;
      // Round to whole pixels, to avoid seams between rectangles.
      const x = Math.round(left);
      const y = Math.round(nodes[first].y - r);
      const right = Math.round(left + 2 * r * (last - first + 1));
      pen.rect(x, y, right - x, Math.round(nodes[first].y + r) - y);
      first = states.indexOf(state, last + 1);
    }
    pen.paint(FAULTY_STYLES[state] ?? `cell.${state}`);
  }
}

/**
 * Draws a frame around the square of the node whose neighbours are shown in the panel beside the
 * squares.
 * @param {Pen} pen
 * @param {FieldFrame} frame
 */
function drawFocusFrame(pen, frame) {
  const { nodes, r } = frame.layout;
  const half = hasLetters(frame) ? r - 1 : Math.max(3 * r, 7);
  addRect(pen, boxAround(nodes[focusNode(frame)], half)).paint('field-focus');
}
