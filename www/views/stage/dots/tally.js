// Lays out and draws the bar below the nodes, which shows how many nodes hold each value.

import { rollups, sum } from 'd3-array';
import { drawValueSymbol } from '../../../draw/glyphs.js';
import { estimateTextWidth } from '../../../draw/pen.js';
import { valueCountText } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { literalOf } from '../../../trace/votes.js';
import { MARGIN } from '../legend.js';

/** @import { Box, Pen, Size } from '../../../draw/pen.js' */
/** @import { Layer } from '../scene.js' */
/** @import { DotFrame } from './layout.js' */
/**
 * @typedef {{style: string, text: string, count: number, value?: string}} Segment one coloured part
 *   of the bar
 */

/** The minimum stage height, in px, for showing the bar. */
const STAGE_HEIGHT_MIN = 170;
const HEIGHT = { bar: 22, title: 20 };
/**
 * A coloured part of the bar shows its label only if at least this many px remain on each side of
 * the label.
 */
const TEXT_PADDING_MIN = 4;
/**
 * A coloured part of the bar also shows the symbol of its value, if more than this many px remain
 * on each side of its label.
 */
const SYMBOL_PADDING_MIN = 17;

/**
 * Reserves space below the nodes for the bar that counts them by value. Returns the bar's box,
 * which is null if the bar is hidden, and the bottom edge of the nodes' area (`nodesBottom`).
 * @param {Size} size
 * @param {boolean} hasTally
 */
export function layOutTally(size, hasTally) {
  if (!hasTally || size.height < STAGE_HEIGHT_MIN) return { nodesBottom: size.height, bar: null };
  const width = size.width - 2 * MARGIN;
  const bar = { x: MARGIN, y: size.height - HEIGHT.bar - 2, width, height: HEIGHT.bar };
  return { nodesBottom: bar.y - HEIGHT.title, bar };
}

/** Sorts 9 before 10. */
const NATURAL_ORDER = new Intl.Collator('en', { numeric: true });

/**
 * Counts how often each value occurs, ignoring nulls.
 * @param {(string | null)[]} values
 * @returns {[string, number][]} sorted by value
 */
export function countValues(values) {
  const counts = rollups(values.filter(Boolean), (group) => group.length, String);
  const text = (/** @type {string} */ value) => literalOf(value) || value;
  return counts.sort(([a], [b]) => NATURAL_ORDER.compare(text(a), text(b)));
}

/**
 * Converts value counts to bar segments.
 * @param {[string, number][]} counts
 * @param {number} total the number of nodes. Those not in `counts` get a segment for "no value"
 * @returns {Segment[]}
 */
export function toSegments(counts, total) {
  const segments = counts.map(([value, count]) => ({
    style: `cell.${value}`,
    text: valueCountText(value, count, value === 't' ? t('stage-forged') : undefined),
    count,
    value,
  }));
  const count = total - sum(segments, (segment) => segment.count);
  const noValueSegment = { style: 'tally-none', text: t('stage-tally.none', { count }), count };
  return count > 0 ? [...segments, noValueSegment] : segments;
}

/**
 * Draws the bar that shows how many nodes hold each value, with its title. Draws nothing while no
 * node holds a value.
 * @param {Pen} pen
 * @param {Box} box
 * @param {{ title: string, segments: Segment[] }} content
 */
function drawTally(pen, { x, y, width: barWidth, height }, { title, segments }) {
  if (!segments.some(({ value }) => value)) return;
  pen.text(title, x, y - 6, 'legend');
  const total = sum(segments, ({ count }) => count);
  for (const { style, text, count, value } of segments) {
    const width = (barWidth * count) / total;
    const size = value ? 14 : 13;
    const padding = (width - estimateTextWidth(text, size, 700)) / 2;
    pen.group({ x, y, data: { tally: value ?? text, count } }, () => {
      pen.rect(0, 0, width, height).paint(style);
      pen.move(0, 0).line(0, height).paint('bar-edge');
      if (padding < TEXT_PADDING_MIN) return;
      const hasSymbol = value && padding > SYMBOL_PADDING_MIN;
      if (hasSymbol) drawValueSymbol(pen, value, padding - 4, height / 2, 5, 'surface');
      const textStyle = value ? 'bar-text' : 'tally-text';
      pen.text(text, width / 2 + (hasSymbol ? 6 : 0), height / 2 + 5, textStyle);
    });
    x += width;
  }
}

/**
 * Creates the layer that draws the bar, if the layout has room for it.
 * @template {DotFrame} [F=DotFrame]
 * @param {(frame: F) => { title: string, segments: Segment[] }} contentOf
 * @returns {Layer<F>}
 */
export const tallyLayer = (contentOf) => ({
  draw(pen, frame) {
    const { bar } = frame.layout.tally;
    if (bar) drawTally(pen, bar, contentOf(frame));
  },
});
