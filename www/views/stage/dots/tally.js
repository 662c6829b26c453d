// The bar under the nodes that counts their values.

import { glyph } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { countedValue, valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { groupBy } from '../../../trace/binary-search.js';
import { withoutClients } from '../../../trace/clients.js';
import { literalOf } from '../../../trace/votes.js';
import { MARGIN } from '../legend.js';
import { sum } from '../scene.js';

/** @import { Box, Pen, Size } from '../../../draw/pen.js' */
/** @import { Scene } from '../scene.js' */
/** @typedef {{style: string, text: string, count: number, value?: string}} Segment of the bar */

/** On a lower stage, the nodes need the room of the bar. */
const SHOWN_FROM = 170;
const HEIGHT = { bar: 22, title: 20 };
/** With less padding, a segment of the bar has no room for its text, in px. */
const TEXT_PADDING_MIN = 4;
/** The shape of a value needs more padding than this, in px. */
const SHAPE_WIDTH = 17;

/**
 * @param {Size} size
 * @param {boolean} hasTally
 */
export function layOutTally(size, hasTally) {
  if (!hasTally || size.height < SHOWN_FROM) return { top: size.height, bar: null };
  const width = size.width - 2 * MARGIN;
  const bar = { x: MARGIN, y: size.height - HEIGHT.bar - 2, width, height: HEIGHT.bar };
  // On a circle, the name of the lowest node needs a line of its own.
  return { top: bar.y - HEIGHT.title - 10, bar };
}

/** Sorts 9 before 10. */
const NATURAL = new Intl.Collator('en', { numeric: true });

/**
 * @param {(string | null)[]} values
 * @returns {[string, number][]} sorted by value
 */
export function countValues(values) {
  const groups = groupBy(values.filter(Boolean), String);
  const text = (/** @type {string} */ value) => literalOf(value) || value;
  const names = [...groups.keys()].sort((a, b) => NATURAL.compare(text(a), text(b)));
  return names.map((value) => [value, groups.get(value)?.length ?? 0]);
}

/**
 * @param {Pick<Scene, 'trace'>} scene
 * @returns {number[]} the nodes that a tally counts
 */
export function countedNodes({ trace: { header } }) {
  const faulty = new Set(header.faulty);
  return [...Array(withoutClients(header)).keys()].filter((id) => !faulty.has(id));
}

/**
 * @param {[string, number][]} counts
 * @param {number} total of which the rest has no value
 * @returns {Segment[]}
 */
export function segmentsOf(counts, total) {
  const segments = counts.map(([value, count]) => ({
    style: `cell.${value}`,
    text: countedValue(value, count, value === 't' ? t('stage-forged') : undefined),
    count,
    value,
  }));
  const count = total - sum(segments.map((segment) => segment.count));
  const none = { style: 'tally-none', text: t('stage-tally.none', { count }), count };
  return count > 0 ? [...segments, none] : segments;
}

/**
 * @param {Pen} pen
 * @param {Box} box
 * @param {string} title
 * @param {Segment[]} segments
 */
export function drawTally(pen, { x, y, width: whole, height }, title, segments) {
  pen.text(title, x, y - 6, 'legend');
  const total = sum(segments.map(({ count }) => count));
  for (const { style, text, count, value } of segments) {
    const width = (whole * count) / total;
    const size = value ? 14 : 13;
    const padding = (width - textWidth(text, size, 700)) / 2;
    pen.group({ x, y, data: { tally: value ?? text, count } }, () => {
      pen.rect(0, 0, width, height).paint(style);
      pen.move(0, 0).line(0, height).paint('bar-edge');
      if (padding < TEXT_PADDING_MIN) return;
      const shape = value && padding > SHAPE_WIDTH && valueStyle(value).shape;
      if (shape) glyph(pen, shape, padding - 4, height / 2, 5).paint('flag-shape');
      const textStyle = style === 'tally-none' ? 'tally-text' : 'bar-text';
      pen.text(text, width / 2 + (shape ? 6 : 0), height / 2 + 5, textStyle, { size });
    });
    x += width;
  }
}
