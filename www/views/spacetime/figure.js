// Builds the space-time diagram as a printable figure, with a time axis and a legend. The figure is
// laid out for the whole run, but drawn only up to the playhead.

import { addPath } from '../../draw/arrow.js';
import { drawValueSymbol } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { boxAround, placeLabel, FONT_SIZE_MIN } from '../../draw/text-layout.js';
import { t } from '../../i18n/index.js';
import { valueNames } from '../../trace/votes.js';
import { timeText } from '../../ui/names.js';
import { FIGURE_SIZE } from '../../ui/picture.js';
import { valueMarkup, plainText } from '../../ui/values.js';
import { drawFrame, buildFrame } from '../stage/frame.js';
import { legendEntry, stageLegend, lineSymbol, withLegend } from '../stage/legend.js';
import { pointAt } from './layout.js';
import { drawBlockName } from './marks.js';
import { layOutWholeRun, spacetimeRenderer } from './renderer.js';

/** @import { Box, Pen } from '../../draw/pen.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Scene } from '../stage/scene.js' */
/** @import { SpacetimeLayout } from './layout.js' */

/** The space for the time axis in px: its width if time runs downward, and its height otherwise. */
const TIME_AXIS_SIZE = { width: 70, height: 30 };
/** The least distance between two labels of the axis, in px. */
const LABEL_GAP = 16;

/**
 * Draws the time axis. Events are evenly spaced rather than proportional to time, so the axis
 * labels the times of selected events.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {SpacetimeLayout} layout
 */
function drawAxis(pen, { index, now }, layout) {
  const { isSideways, size } = layout;
  const across = isSideways ? size.height : size.width;
  /** @type {Box[]} */
  const occupiedBoxes = [];
  // Ticks that are close in time can be far apart on the axis, but are rounded to the same label.
  const drawnTexts = new Set();
  /** @param {number} tick */
  function drawTick(tick) {
    const text = timeText(tick);
    const half = estimateTextWidth(text, FONT_SIZE_MIN) / 2;
    const along = layout.along(tick);
    const at = pointAt(layout, along, across + 8 + (isSideways ? FONT_SIZE_MIN / 2 : half));
    if (
      drawnTexts.has(text) ||
      !placeLabel([boxAround(at, half + LABEL_GAP, LABEL_GAP)], occupiedBoxes)
    )
      return;
    drawnTexts.add(text);
    const [from, to] = [across, across + 5].map((side) => pointAt(layout, along, side));
    addPath(pen, { from, to }).paint('route-strong');
    pen.text(text, at.x, at.y + 4, 'axis-text');
  }
  const [from, to] = [0, now].map((tick) => pointAt(layout, layout.along(tick), across));
  addPath(pen, { from, to }).paint('route-strong');
  drawTick(0);
  drawTick(now);
  for (let along = layout.along(0); along < layout.along(now); along += LABEL_GAP)
    drawTick(index.previousTick(layout.tickAt(along) + 1) ?? 0);
}

/** @param {string} value */
const arrowSymbol = (value) => (/** @type {Pen} */ pen) => {
  lineSymbol(`ride.${value}`, 9)(pen);
  drawValueSymbol(pen, value, 7, 0, 4);
};

/**
 * Returns the space-time diagram of a scene as a printable figure.
 * @param {Scene} scene a scene whose run has messages
 * @returns {Picture}
 */
export function spacetimeFigure(scene) {
  const { header } = scene.trace;
  const layout = layOutWholeRun(scene, FIGURE_SIZE.width - TIME_AXIS_SIZE.width);
  const frame = buildFrame(scene, { renderer: spacetimeRenderer, layout });
  const hasBlocks = scene.trace.events.kind.includes(header.kinds.indexOf('mine'));
  const values = hasBlocks || header.program ? [] : valueNames(header);
  /** @param {Pen} pen */
  function draw(pen) {
    drawFrame(pen, frame);
    drawAxis(pen, scene, layout.start);
  }
  return withLegend(
    { size: { ...FIGURE_SIZE, height: layout.size.height + TIME_AXIS_SIZE.height }, draw },
    [
      { text: `${t('spacetime-title')}. ${t('spacetime-uneven')}` },
      ...values.map((value) =>
        legendEntry(plainText(valueMarkup(header, value)), arrowSymbol(value)),
      ),
      ...(hasBlocks ? [legendEntry(t('spacetime-block'), (pen) => drawBlockName(pen, '1'))] : []),
      ...stageLegend(frame),
    ],
  );
}
