// Builds and draws the legends of the stage and of printable figures. The stage's legend explains
// only the symbols that occur in the run. It also says when there are too many items to draw
// individually. Entries are listed by priority, because the last ones are omitted on screen if they
// do not fit. A printable figure always shows all entries.

import { sort, sum } from 'd3-array';
import { drawCross, drawMask, addSlash } from '../../draw/glyphs.js';
import { estimateTextWidth } from '../../draw/pen.js';
import { ORIGIN } from '../../draw/points.js';
import { boxAround, FONT_SIZE_MIN, wrapText } from '../../draw/text-layout.js';
import { hasTranslation, t, tFor } from '../../i18n/index.js';
import { nonClientCount } from '../../trace/client-commands.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { DRAWN_LINKS_MAX } from './links.js';
import { drawGroupMark, markedGroups } from './partition.js';
import { addCrossbar } from './route.js';
import { reachedFraction } from './messages.js';
import { drawOutline, targetsOf } from './targets.js';

/** @import { Pen, Size } from '../../draw/pen.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Frame } from './scene.js' */

/**
 * @typedef {object} Entry
 * @property {string} text
 * @property {(pen: Pen) => void} [draw] draws the symbol around the origin; a caption has none
 * @property {string} [short] replaces the text on the screen
 * @property {number} [width] the width of the symbol, in px
 * @property {boolean} [isFault] the text is red
 * @property {boolean} [isEssential] true if the legend takes further rows rather than omit it
 */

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
export function translatedEntry(header, id, draw, options) {
  const short = hasTranslation(`${id}.short`) ? t(`${id}.short`) : undefined;
  return legendEntry(tFor(header, id), draw, { short, ...options });
}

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

/**
 * Returns all legend entries for a frame of the stage, the most important first. Captions that say
 * what the stage leaves out come first, because the animation would be misleading without them.
 * @param {Frame} frame
 * @returns {Entry[]}
 */
export function stageLegend(frame) {
  const { entries, captions = [], essentials = [], isComplete } = frame.renderer.legend(frame);
  const caption = (/** @type {string | false | undefined} */ text) => text && { text };
  const essential = (/** @type {(typeof essentials)[number]} */ item) =>
    item && { ...(typeof item === 'string' ? { text: item } : item), isEssential: true };
  const partition =
    markedGroups(frame).length > 0 &&
    translatedEntry(frame.trace.header, 'stage-group', (pen) => drawGroupMark(pen, 1));
  const controls = targetsOf(frame).filter(({ edit, isUnmarked }) => edit && !isUnmarked);
  const outlineText = controls.find(({ legend }) => legend)?.legend ?? t('stage-target');
  const outline = (/** @type {Pen} */ pen) => drawOutline(pen, boxAround(ORIGIN, 9, 7));
  return [
    caption(!isComplete && omissionText(frame)),
    ...essentials.map(essential),
    controls.length > 0 && legendEntry(outlineText, outline),
    ...faultEntries(frame, !isComplete),
    partition,
    ...entries,
    ...captions.map(caption),
    caption(!isComplete && simplificationText(frame)),
  ].flatMap((item) => item || []);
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
 * The caption for links and messages that are too numerous to draw.
 * @param {Frame} frame
 */
function omissionText({ form, inFlight, trace }) {
  const links = trace.header.edges.length;
  const hidesLinks = links > (form === 'hidden' ? 0 : DRAWN_LINKS_MAX);
  const args = { links, count: inFlight.length };
  if (['hidden', 'counted'].includes(form) && inFlight.length > 0)
    return t(hidesLinks ? 'stage-hidden.both' : 'stage-hidden.messages', args);
  return hidesLinks && t(form === 'hidden' ? 'stage-hidden.links' : 'stage-many-links', args);
}

/**
 * The caption for nodes that are drawn as squares, or messages that are drawn as dots.
 * @param {Frame} frame
 */
function simplificationText(frame) {
  const { form, inFlight, trace, renderer } = frame;
  if (form === 'hidden') return t('stage-squares', { count: nonClientCount(trace.header) });
  // If a renderer draws only some messages, its dots are not all that are on their way.
  const hasAllDots = form === 'dots' && !renderer.messageFilter?.(frame);
  return hasAllDots && t('stage-many.dots', { count: inFlight.length });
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

/**
 * @param {Frame} frame
 * @param {boolean} hasRoutes whether the renderer draws the routes of messages
 * @returns {(Entry | false)[]}
 */
function faultEntries(frame, hasRoutes) {
  const { run, index, trace, renderer, layout, now } = frame;
  /**
   * @param {string} id
   * @param {Entry['draw']} draw
   */
  const fault = (id, draw, width = 26) =>
    translatedEntry(trace.header, id, draw, { width, isFault: true });
  const cut = (/** @type {Pen} */ pen) => {
    lineSymbol('link-cut')(pen);
    addCrossbar(pen, { x: 0, y: 0, angle: 0 }).paint('cut-bar');
  };
  const hasLines = !layout.nodesOnly;
  return [
    hasDowntime(run) &&
      !renderer.showsCrashes &&
      fault('stage-crashed', (pen) => drawCross(pen, 6, 'crashed'), 14),
    eventsByKind(trace).events('offline').length > 0 &&
      fault('stage-offline', (pen) => addSlash(pen, 6).paint('strike'), 14),
    hasLines && index.faults.cutLinks(now).length > 0 && fault('stage-cut', cut),
    hasLines &&
      hasRoutes &&
      index.falseMessages.some((id) => reachedFraction(frame, id) === 1) &&
      fault(falseMessageKey(index), lineSymbol('lie')),
    hasLines && hasRoutes && index.hasWithheld && fault('stage-missing', lineSymbol('silence')),
  ];
}

/** Whether a node is ever shown as crashed. One that restarts at the same tick is not. */
const hasDowntime = memoizeWeak((/** @type {Run} */ { index: { faults } }) =>
  faults.all.some(({ tick, node }) => faults.isCrashed(tick, node)),
);
