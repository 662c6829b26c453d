// Legends for pictures. The stage's legend explains only symbols that occur in the run. It also has
// captions for anything that is too numerous to draw individually.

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
 * @property {string} [short] replaces the text where space is short
 * @property {number} [width] the width of the symbol, in px
 * @property {boolean} [isFault] the text is red
 * @property {boolean} [optional] if space is short, this entry is dropped before any text is
 *   shortened
 */

/** A stage counts as narrow below this width, in px. */
export const NARROW_STAGE_WIDTH = 640;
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
 * Creates a legend entry whose text is the UI text with the key `id`. If that key has an attribute
 * `.short`, the legend uses it where space is short.
 * @param {Run['trace']['header']} header
 * @param {string} id
 * @param {Entry['draw']} draw
 * @param {Partial<Entry>} options
 */
export function translatedEntry(header, id, draw, options) {
  const short = hasTranslation(`${id}.short`) ? t(`${id}.short`) : undefined;
  return legendEntry(tFor(header, id), draw, { short, ...options });
}

/**
 * A legend symbol that is a horizontal line in the given style.
 * @param {string} style
 * @param {number} [half] half the line's length, in px
 * @returns {(pen: Pen) => void}
 */
export function lineSymbol(style, half = 12) {
  return (pen) => pen.move(-half, 0).line(half, 0).paint(style);
}

/**
 * The legend symbol for a Byzantine node.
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
 * All legend entries for a frame of the stage.
 * @param {Frame} frame
 * @returns {Entry[]}
 */
export function stageLegend(frame) {
  const rendererLegend = frame.renderer.legend(frame);
  const captions = [
    ...rendererLegend.captions,
    ...(rendererLegend.isComplete ? [] : overflowCaptions(frame)),
  ];
  const partition =
    markedGroups(frame).length > 0 &&
    legendEntry(t('stage-group'), (pen) => drawGroupMark(pen, 1), {
      short: t('stage-group.short'),
    });
  const controls = targetsOf(frame).filter(({ edit }) => edit);
  const outlineText = controls.find(({ legend }) => legend)?.legend ?? t('stage-target');
  const outline = (/** @type {Pen} */ pen) => drawOutline(pen, boxAround(ORIGIN, 9, 7));
  return [
    controls.length > 0 && legendEntry(outlineText, outline),
    partition,
    ...rendererLegend.entries,
    ...faultEntries(frame, !rendererLegend.isComplete),
    ...captions.map((text) => text && { text }),
  ].flatMap((item) => item || []);
}

/**
 * Draws a legend, shortening or dropping entries that do not fit.
 * @param {Pen} pen
 * @param {Entry[]} entries
 * @param {Size} size
 */
export function drawLegend(pen, entries, { width, height }) {
  const maxRows = Math.floor(height / ROW_HEIGHT);
  const requiredEntries = entries.filter(({ optional }) => !optional);
  const rows =
    wrapIntoRows(entries, maxRows, width) ??
    wrapIntoRows(requiredEntries, maxRows, width) ??
    shortenToRows(requiredEntries, maxRows, width);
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
 * A picture with its whole legend below it, for a figure. Long texts are wrapped.
 * @param {Picture} picture
 * @param {(Entry | false | undefined)[]} entries
 * @returns {Picture}
 */
export function withLegend(picture, entries) {
  const { size } = picture;
  const width = size.width - 2 * MARGIN;
  const definedEntries = entries.flatMap((item) => item || []);
  const lines = definedEntries.flatMap((item) =>
    wrapText(item.text, width - symbolIndent(item), FONT_SIZE_MIN).map((text, i) =>
      i === 0 ? { ...item, text } : { text },
    ),
  );
  const height = ROW_HEIGHT * (wrapIntoRows(lines, Infinity, width) ?? lines).length;
  return {
    ...picture,
    size: { width: size.width, height: size.height + height + GAP },
    draw(pen) {
      picture.draw(pen);
      pen.group({ x: MARGIN, y: size.height + GAP / 2 }, () =>
        drawLegend(pen, lines, { width, height }),
      );
    },
  };
}

/**
 * Wraps the entries into rows. Returns null if they do not fit.
 * @param {Entry[]} entries
 * @param {number} maxRows the maximum number of rows
 * @param {number} width
 */
function wrapIntoRows(entries, maxRows, width) {
  /** @type {Entry[][]} */
  const rows = [[]];
  for (const item of entries) {
    if (rowWidth([...rows[rows.length - 1], item]) > width) rows.push([]);
    rows[rows.length - 1].push(item);
  }
  return rows.length <= maxRows && rows.every((row) => rowWidth(row) <= width) ? rows : null;
}

/**
 * Switches to the short texts, and drops the widest entries until the rest fit. The first entry is
 * always kept.
 * @param {Entry[]} entries
 * @param {number} maxRows the maximum number of rows
 * @param {number} width
 * @returns {Entry[][]}
 */
function shortenToRows(entries, maxRows, width) {
  const shortEntries = entries.map((item) => ({ ...item, text: item.short ?? item.text }));
  const widestFirst = sort(shortEntries.slice(1), (item) => -rowWidth([item]));
  for (const item of widestFirst)
    if (!wrapIntoRows(shortEntries, maxRows, width))
      shortEntries.splice(shortEntries.indexOf(item), 1);
  return wrapIntoRows(shortEntries, maxRows, width) ?? [];
}

/** @param {Frame} frame */
function overflowCaptions(frame) {
  const { form, inFlight } = frame;
  const { header } = frame.trace;
  const links = header.edges.length;
  const count = inFlight.length;
  if (form !== 'hidden') {
    // If a renderer draws only some messages, its dots are not all that are on their way.
    const isFiltered = form === 'dots' && frame.renderer.messageFilter?.(frame);
    return [
      links > DRAWN_LINKS_MAX && t('stage-many-links', { links }),
      form !== 'figures' && !isFiltered && t(`stage-many.${form}`, { count }),
    ];
  }
  const hidden = links === 0 ? 'messages' : count === 0 ? 'links' : 'both';
  return [
    t('stage-squares', { count: nonClientCount(header) }),
    links + count > 0 && t(`stage-hidden.${hidden}`, { links, count }),
  ];
}

/**
 * Returns the key of the UI text that names a run's false messages in the legend: "lie" if all of
 * them are lies, or a broader term if some are conflicting orders or altered.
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
