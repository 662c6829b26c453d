// Builds and draws the legends of the stage and of printable figures. The stage's legend explains
// only the symbols that occur in the run. It also says when there are too many items to draw
// individually. Entries are listed by priority, because the last ones are omitted on screen if they
// do not fit. A printable figure always shows all entries.

import { sort, sum } from 'd3-array';
import { drawMask } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { FONT_SIZE_MIN, wrapText } from '../../draw/text-layout.js';
import { tFor, tIfDefined } from '../../i18n/index.js';
import { fromLayers } from './scene.js';

/** @import { Pen, Size } from '../../draw/pen.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { NodeFrame } from './scene.js' */

/**
 * @typedef {object} Entry
 * @property {string} text
 * @property {(pen: Pen) => void} [draw] draws the symbol around the origin; a caption has none
 * @property {string} [short] replaces the text on the screen
 * @property {number} [width] the width of the symbol, in px
 * @property {boolean} [isFault] the text is red
 * @property {boolean} [isEssential] true if the legend takes further rows rather than omit it
 * @property {number} [rank] its place in the legend of the stage, where lower ranks come first and
 *   are omitted last; 0 by default. Entries of one rank keep the order of their layers
 */
/** @typedef {Entry | string | false | undefined} LegendItem a string is a caption */

/**
 * The ranks of captions and of the shared layers' entries. Those from -9 to 9 are free for a
 * renderer's own symbols. What the stage leaves out comes first, because the animation would be
 * misleading without it.
 */
export const RANK = {
  omission: -17,
  essential: -16,
  target: -15,
  crash: -14,
  offline: -13,
  cut: -12,
  route: -11,
  partition: -10,
  caption: 10,
  simplification: 11,
};

/** On the screen, a legend usually has one row, or two if it is narrower than this many px. */
const SINGLE_ROW_WIDTH_MIN = 420;
/** The height of the legend in px, enough for two rows. */
export const LEGEND_HEIGHT = 40;
export const MARGIN = 18;
const GAP = 14;
const SYMBOL_WIDTH = 20;
const ROW_HEIGHT = 18;

/**
 * Creates a legend entry from a text and a function that draws its symbol.
 * @param {string} text
 * @param {Entry['draw']} draw
 * @param {Partial<Entry>} [options]
 * @returns {Entry}
 */
export const legendEntry = (text, draw, options) => ({ text, draw, ...options });

/**
 * Creates a legend entry from the translation key `id`. On screen, the legend uses the shorter text
 * `<id>.short` if there is one.
 * @param {Run['trace']['header']} header
 * @param {string} id
 * @param {Entry['draw']} draw
 * @param {Partial<Entry>} [options]
 */
export const translatedEntry = (header, id, draw, options) =>
  legendEntry(tFor(header, id), draw, { short: tIfDefined(`${id}.short`), ...options });

/**
 * Returns a function that draws a horizontal line in the given style, for use as a legend symbol.
 * @param {string} style
 * @param {number} [half] half the line's length, in px
 * @returns {(pen: Pen) => void}
 */
export function lineSymbol(style, half = 12) {
  return (pen) => pen.move(-half, 0).line(half, 0).paint(style);
}

/**
 * Draws the legend symbol for a Byzantine node.
 * @param {Pen} pen
 */
export const maskSymbol = (pen) => pen.group({ scale: 0.65 }, drawMask);

/** @param {Entry} legendEntry */
const symbolIndent = ({ draw, width = SYMBOL_WIDTH }) => (draw ? width + 6 : 0);

/** @param {Entry[]} entries */
const rowWidth = (entries) =>
  sum(entries, (item) => symbolIndent(item) + estimateTextWidth(item.text, FONT_SIZE_MIN) + GAP) -
  GAP;

/** @type {(item: Entry | string) => Entry} */
const toEntry = (item) => (typeof item === 'string' ? { text: item, rank: RANK.caption } : item);

/**
 * Marks an item without which the stage cannot be understood, so that it is the last to give way.
 * @type {(item: LegendItem) => LegendItem}
 */
export const essential = (item) =>
  item && { ...toEntry(item), rank: RANK.essential, isEssential: true };

/**
 * Returns the legend entries of all layers of a frame, the most important first.
 * @param {NodeFrame} frame
 * @returns {Entry[]}
 */
export function stageLegend(frame) {
  const items = /** @type {(Entry | string)[]} */ (fromLayers(frame, 'legend').filter(Boolean));
  return sort(items.map(toEntry), ({ rank = 0 }) => rank);
}

/**
 * Draws a legend on the screen. If not all entries fit, the last ones are omitted.
 * @param {Pen} pen
 * @param {Entry[]} entries
 * @param {Size} size
 */
export function drawLegend(pen, entries, { width, height }) {
  const fittingRows = Math.max(1, Math.floor(height / ROW_HEIGHT));
  const usualRows = Math.min(fittingRows, width < SINGLE_ROW_WIDTH_MIN ? 2 : 1);
  const shortEntries = entries.map((item) => ({ ...item, text: item.short ?? item.text }));
  for (let count = entries.length; count > 0; count--) {
    // Captions are drawn last, so that their changing numbers do not move the symbols.
    const shown = sort(shortEntries.slice(0, count), ({ draw }) => !draw);
    const rows = wrapIntoRows(shown, width);
    const rowsMax = entries[count - 1].isEssential ? fittingRows : usualRows;
    if (rows.length <= rowsMax || count === 1) return drawRows(pen, rows.slice(0, rowsMax), height);
  }
}

/**
 * @param {Pen} pen
 * @param {Entry[][]} rows
 * @param {number} height the rows are centred in this height
 */
function drawRows(pen, rows, height) {
  rows.forEach((row, i) => {
    const y = height / 2 + ROW_HEIGHT * (i - (rows.length - 1) / 2);
    row.forEach((item, position) => {
      const { text, draw, width = SYMBOL_WIDTH, isFault } = item;
      const x = rowWidth(row.slice(0, position)) + GAP;
      if (draw) pen.group({ x: x + width / 2, y }, draw);
      const style = isFault ? 'legend-lie' : 'legend';
      pen.text(text, x + symbolIndent(item), y + 4, draw ? style : 'caption');
    });
  });
}

/**
 * Returns a picture with its complete legend added below it, for use as a printable figure.
 * @param {Picture} picture
 * @param {(Entry | false | undefined)[]} entries
 * @returns {Picture}
 */
export function withLegend(picture, entries) {
  const { size } = picture;
  const width = size.width - 2 * MARGIN;
  const definedEntries = entries.flatMap((item) => item || []);
  const rows = wrapIntoRows(definedEntries, width);
  const height = ROW_HEIGHT * rows.length;
  return {
    ...picture,
    size: { width: size.width, height: size.height + height + GAP },
    draw(pen) {
      picture.draw(pen);
      pen.group({ x: MARGIN, y: size.height + GAP / 2 }, () => drawRows(pen, rows, height));
    },
  };
}

/**
 * Wraps the entries into rows. A text that is wider than a row continues in the next.
 * @param {Entry[]} entries
 * @param {number} width
 */
function wrapIntoRows(entries, width) {
  const lines = entries.flatMap((item) =>
    wrapText(item.text, width - symbolIndent(item), FONT_SIZE_MIN).map((text, i) =>
      i === 0 ? { ...item, text } : { text },
    ),
  );
  /** @type {Entry[][]} */
  const rows = [[]];
  for (const item of lines) {
    if (rowWidth([...rows[rows.length - 1], item]) > width) rows.push([]);
    rows[rows.length - 1].push(item);
  }
  return rows;
}

/**
 * Returns the translation key for the legend entry about false messages. The wording depends on
 * whether the run has lies, conflicting orders, altered messages or a mix of these.
 * @param {Run['index']} index
 */
export function falseMessageKey({ lies, conflictingOrders, falseMessages }) {
  const hasAltered = lies.length + conflictingOrders.length < falseMessages.length;
  if (conflictingOrders.length === 0) return hasAltered ? 'stage-false' : 'stage-lie';
  if (hasAltered) return 'stage-conflict-or-false';
  return lies.length > 0 ? 'stage-conflict-or-lie' : 'stage-conflict';
}
