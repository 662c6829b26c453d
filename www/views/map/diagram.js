// Lays out and draws the map: its cells, the theorem's bound, the axes and the legend. A cell is a bar
// for its share or its mean, or else a sign.

import { cross } from '../../draw/figures.js';
import { textWidth } from '../../draw/pen.js';

/** @import { Pen } from '../../draw/pen.js' */
/** @import { CellState } from '../../store/map.js' */

/**
 * @typedef {Object} MapLayout
 * @property {{width: number, height: number}} size
 * @property {number} left  of the first cell
 * @property {number} top
 * @property {number} cellWidth
 * @property {number} cellHeight
 * @property {number} columns
 * @property {number} rows
 * @property {{x: number, y: number}[]} legend  where each entry stands
 */
/** @typedef {{columns: string[], rows: string[], down?: string, legend: string[]}} MapLabels  the
 * values across and down, the name of the setting that goes down, and what the signs mean */

const EDGE = 14;
/** Room for the names of the settings and their values. */
const HEAD = 46;
const GAP_BEFORE_LEGEND = 18;
const LINE = 24;
const SWATCH = 30;
const CELL = { least: 15, wide: 86, high: 34, touch: 44, flat: 22 };

/**
 * @param {MapLabels} labels
 * @param {number} width
 * @param {boolean} touch  whether the reader uses touch, which needs larger cells
 * @returns {MapLayout}
 */
export function layOutMap({ columns, rows, down = '', legend }, width, touch) {
  const widths = rows.map((text) => textWidth(text, 12.5, 600));
  const longest = Math.max(textWidth(down, 12.5), ...widths);
  const left = EDGE + longest + 12;
  const available = Math.max(width - left - EDGE, columns.length * CELL.least);
  const cellWidth = Math.min(CELL.wide, available / columns.length);
  const cellHeight = touch ? CELL.touch : rows.length > 20 ? CELL.flat : CELL.high;
  const foot = HEAD + rows.length * cellHeight + GAP_BEFORE_LEGEND;
  const positions = layOutLegend(legend, width, foot);
  const last = positions.at(-1)?.y ?? foot;
  return {
    size: { width, height: last + LINE },
    left,
    top: HEAD,
    cellWidth,
    cellHeight,
    columns: columns.length,
    rows: rows.length,
    legend: positions,
  };
}

/** Places the entries side by side, in as many lines as needed.
 * @param {string[]} texts @param {number} width @param {number} top */
function layOutLegend(texts, width, top) {
  let [x, y] = [EDGE, top];
  return texts.map((text) => {
    const wide = SWATCH + textWidth(text, 12) + 18;
    if (x > EDGE && x + wide > width - EDGE + 18) [x, y] = [EDGE, y + LINE];
    const position = { x, y };
    x += wide;
    return position;
  });
}

/** @param {MapLayout} layout @param {number} index @returns {{x: number, y: number}} its corner */
function cornerOf({ left, top, cellWidth, cellHeight, columns }, index) {
  return {
    x: left + (index % columns) * cellWidth,
    y: top + Math.floor(index / columns) * cellHeight,
  };
}

/**
 * @typedef {Object} MapScene
 * @property {CellState[]} states  row by row
 * @property {(boolean | null)[]} bounds  whether a cell is within the bound
 * @property {string[]} columns  the values across
 * @property {string[]} rows
 * @property {string} across  the name of the setting
 * @property {string} down
 * @property {{sign: string, text: string}[]} legend
 * @property {(state: CellState) => string} figure  a few letters for a cell
 * @property {number} most  the greatest mean
 * @property {number | null} chosen  the cell that is looked at
 */

/** A narrower cell has no room for its number. */
const FIGURE_FROM = 36;

/** @param {Pen} pen @param {MapScene} scene @param {MapLayout} layout */
export function drawMap(pen, scene, layout) {
  drawSides(pen, scene, layout);
  scene.states.forEach((state, index) => drawCell(pen, scene, layout, state, index));
  drawBound(pen, scene, layout);
  if (scene.chosen !== null && scene.chosen < scene.states.length) {
    const { x, y } = cornerOf(layout, scene.chosen);
    pen.rect(x - 0.5, y - 0.5, layout.cellWidth, layout.cellHeight).paint('map-chosen');
  }
  scene.legend.forEach(({ sign, text }, i) => {
    const { x, y } = layout.legend[i];
    if (sign === 'bound')
      pen
        .move(x + 2, y + 8)
        .line(x + 20, y + 8)
        .paint('map-bound');
    else drawSign(pen, sign, { x, y: y - 1, width: 22, height: 17 });
    pen.text(text, x + 29, y + 12, 'map-legend');
  });
}

/** Writes the names of the two settings, with an arrow along each axis.
 * @param {Pen} pen @param {number} left @param {number} end  of the name of what runs across */
function drawAxisArrows(pen, left, end) {
  pen
    .move(left - 6, 5)
    .line(left - 6, 16)
    .move(left - 9, 12)
    .line(left - 6, 16)
    .line(left - 3, 12)
    .paint('map-way');
  pen
    .move(end, 11)
    .line(end + 14, 11)
    .move(end + 10, 8)
    .line(end + 14, 11)
    .line(end + 10, 14)
    .paint('map-way');
}

/** @param {Pen} pen @param {MapScene} scene @param {MapLayout} layout */
function drawSides(pen, { columns, rows, across, down }, layout) {
  const { left, top, cellWidth, cellHeight } = layout;
  pen.text(across, left + 2, 15, 'map-setting');
  pen.text(down, left - 16, 15, 'map-setting-end');
  drawAxisArrows(pen, left - 2, left + 10 + 0.82 * textWidth(across, 12.5));
  // If the columns are narrow, only some of them are labelled.
  const stride = Math.max(
    1,
    Math.ceil((Math.max(...columns.map(({ length }) => length)) * 8.5) / cellWidth),
  );
  columns.forEach((value, i) => {
    if (i % stride === 0) pen.text(value, left + (i + 0.5) * cellWidth, top - 8, 'map-value');
  });
  rows.forEach((value, i) =>
    pen.text(value, left - 10, top + (i + 0.5) * cellHeight + 4.5, 'map-value-end'),
  );
}

/** @param {Pen} pen @param {MapScene} scene @param {MapLayout} layout @param {CellState} state
 * @param {number} index */
function drawCell(pen, scene, layout, state, index) {
  const { x, y } = cornerOf(layout, index);
  const box = { x: x + 1, y: y + 1, width: layout.cellWidth - 3, height: layout.cellHeight - 3 };
  const { kind } = state;
  pen.group({ data: { cell: index, kind } }, () => {
    if (kind !== 'share' && kind !== 'mean') return drawSign(pen, kind, box);
    const mean = (state.mean ?? 0) / Math.max(scene.most, 1e-9);
    drawGauge(pen, kind, box, state.share?.share ?? mean);
    if (layout.cellWidth < FIGURE_FROM) return;
    pen.text(
      scene.figure(state),
      box.x + box.width / 2,
      box.y + box.height / 2 + 4.5,
      'map-figure',
    );
  });
}

/** Draws a share as a bar that fills the cell from below.
 * @param {Pen} pen @param {'share' | 'mean'} kind @param {import('./diagram.js').Box} box
 * @param {number} share */
function drawGauge(pen, kind, { x, y, width, height }, share) {
  const barHeight = height * Math.min(Math.max(share, 0), 1);
  pen.rect(x, y, width, height).paint('map-empty');
  if (barHeight <= 0) return;
  pen.rect(x, y + height - barHeight, width, barHeight).paint(`map-level-${kind}`);
  pen
    .move(x, y + height - barHeight)
    .line(x + width, y + height - barHeight)
    .paint(`map-mark-${kind}`);
}

/** Draws a line between the cells within the bound and the others. @param {Pen} pen @param
 * {MapScene} scene
 * @param {MapLayout} layout */
function drawBound(pen, { bounds }, layout) {
  const { columns, rows, cellWidth, cellHeight } = layout;
  let any = false;
  const parts = (/** @type {number} */ one, /** @type {number} */ other) =>
    bounds[one] !== null && bounds[other] !== null && bounds[one] !== bounds[other];
  for (let index = 0; index < columns * rows; index++) {
    const { x, y } = cornerOf(layout, index);
    if ((index % columns) + 1 < columns && parts(index, index + 1)) {
      pen.move(x + cellWidth - 0.5, y - 0.5).line(x + cellWidth - 0.5, y + cellHeight - 0.5);
      any = true;
    }
    if (index + columns < columns * rows && parts(index, index + columns)) {
      pen.move(x - 0.5, y + cellHeight - 0.5).line(x + cellWidth - 0.5, y + cellHeight - 0.5);
      any = true;
    }
  }
  if (any) pen.paint('map-bound');
}

/** @typedef {{x: number, y: number, width: number, height: number}} Box */

/** Draws a cell without a number. @param {Pen} pen @param {string} kind @param {Box} box */
function drawSign(pen, kind, { x: left, y: top, width, height }) {
  pen.rect(left, top, width, height).paint(kind === 'pending' ? 'map-pending' : 'map-none');
  const [x, y] = [left + width / 2, top + height / 2];
  if (kind === 'error') pen.group({ x, y }, () => cross(pen, 4).paint('map-sign-violated'));
  if (kind === 'vacuous')
    pen
      .move(x - 3, y)
      .line(x + 3, y)
      .paint('map-sign-faint');
  if (kind === 'pending') {
    for (const at of [x - 4, x, x + 4]) pen.move(at, y).line(at, y);
    pen.paint('map-sign-faint');
  }
}
