// The legend along the lower edge of the stage, and a caption that says what is not drawn one by
// one. Both explain only what occurs in the run.

import { cross } from '../../draw/figures.js';
import { textWidth } from '../../draw/pen.js';
import { wrapText } from '../../draw/text-layout.js';
import { has, t, tFor } from '../../i18n/index.js';
import { withoutClients } from '../../trace/clients.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { LINKS_MAX } from './links.js';
import { crossbar } from './route.js';
import { sum } from './scene.js';

/** @import { Pen, Size } from '../../draw/pen.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Frame } from './scene.js' */

/**
 * @typedef {object} Entry
 * @property {string} text
 * @property {(pen: Pen) => void} draw its symbol, around the origin
 * @property {string} [short] replaces the text where space is short
 * @property {number} [width] of the symbol
 * @property {boolean} [isFault] the text is red
 * @property {boolean} [optional] it is left out before any text is shortened
 */

/** A stage is narrow below this width. */
export const NARROW = 640;
export const LEGEND_HEIGHT = 30;
export const MARGIN = 18;
const GAP = 18;
const SYMBOL = 20;
const ROW = 19;

/**
 * @param {string} text
 * @param {Entry['draw']} draw
 * @param {Partial<Entry>} [more]
 * @returns {Entry}
 */
export const entry = (text, draw, more) => ({ text, draw, ...more });

/** @param {number} rows */
export const legendHeight = (rows) => rows && 6 + ROW * rows;

/** @param {Entry[]} entries */
const widthOf = (entries) =>
  sum(entries.map(({ text, width = SYMBOL }) => width + 6 + textWidth(text, 12) + GAP)) - GAP;

/**
 * @param {Pen} pen
 * @param {Frame} frame
 */
export function drawLegend(pen, frame) {
  const { size, legend } = frame.layout;
  if (!legend) return;
  const own = frame.skin.legend(frame);
  const available = size.width - 2 * MARGIN;
  const captions = [...(own.isWhole ? [] : captionsOf(frame)), ...own.captions].filter(Boolean);
  const [caption] = wrapText(captions.join(' · '), available + 12, 12, ' · ');
  const beside = available - (caption ? textWidth(caption, 12) + 24 : 0);
  const all = [...own.entries, ...faultEntries(frame)].flatMap((one) => one || []);
  const needed = all.filter(({ optional }) => !optional);
  const rows =
    rowsOf([all, needed], legend.rows ?? 1, beside) ?? shorten(needed, legend.rows ?? 1, available);
  const baseline = size.height - 10;
  rows.forEach((row, i) => drawRow(pen, row, size, baseline - ROW * (rows.length - 1 - i)));
  const isBeside = size.width >= NARROW && widthOf(rows[rows.length - 1]) <= beside;
  if (caption) pen.text(caption, MARGIN, isBeside ? baseline : legend.captionY, 'caption');
}

/**
 * @param {Pen} pen
 * @param {Entry[]} entries
 * @param {Size} size
 * @param {number} baseline
 */
function drawRow(pen, entries, size, baseline) {
  const width = widthOf(entries);
  const left = size.width < NARROW ? (size.width - width) / 2 : size.width - MARGIN - width;
  const box = { x: left - 4, y: baseline - 18, width: width + 2 * MARGIN, height: 28 };
  pen.cached(`legend ${entries.map(({ text }) => text).join(' ')}`, box, (pen) => {
    entries.forEach(({ text, draw, width = SYMBOL, isFault }, i) => {
      const x = left + widthOf(entries.slice(0, i)) + GAP;
      pen.group({ x: x + width / 2, y: baseline - 4 }, () => draw(pen));
      pen.text(text, x + width + 6, baseline, isFault ? 'legend-lie' : 'legend');
    });
  });
}

/**
 * Breaks the first list that fits into rows.
 * @param {Entry[][]} lists
 * @param {number} most rows
 * @param {number} width
 */
function rowsOf(lists, most, width) {
  const wrap = (/** @type {Entry[]} */ entries) => {
    /** @type {Entry[][]} */
    const rows = [[]];
    for (const one of entries) {
      if (widthOf([...rows[rows.length - 1], one]) > width) rows.push([]);
      rows[rows.length - 1].push(one);
    }
    return rows;
  };
  return lists.map(wrap).find((rows) => rows.length <= most);
}

/**
 * Takes the short texts, and leaves out the widest entries until the rest fits. The first stays.
 * @param {Entry[]} entries
 * @param {number} most rows
 * @param {number} width
 * @returns {Entry[][]}
 */
function shorten(entries, most, width) {
  const short = entries.map((one) => ({ ...one, text: one.short ?? one.text }));
  const widestFirst = short.slice(1).sort((a, b) => widthOf([b]) - widthOf([a]));
  for (const one of widestFirst)
    if (!rowsOf([short], most, width)) short.splice(short.indexOf(one), 1);
  return rowsOf([short], most, width) ?? [short];
}

/** @param {Frame} frame */
function captionsOf({ trace: { header }, form, inFlight }) {
  const [links, count] = [header.edges.length, inFlight.length];
  if (form !== 'hidden') {
    return [
      links > LINKS_MAX && t('stage-many-links', { links }),
      form !== 'figures' && t(`stage-many.${form}`, { count }),
    ];
  }
  const hidden = links === 0 ? 'messages' : count === 0 ? 'links' : 'both';
  return [
    t('stage-squares', { count: withoutClients(header) }),
    links + count > 0 && t(`stage-hidden.${hidden}`, { links, count }),
  ];
}

/** Which faults occur at any time of a run. */
const faultsIn = memoizeWeak((/** @type {Run} */ { trace: { header }, index }) => ({
  crashes: index.faults.all.some(({ tick, node }) => index.faults.crashed(tick, node)),
  lies: index.lies.length > 0,
  withheld: index.withheld(header.ticks, Infinity).length > 0,
}));

/**
 * @param {Frame} frame
 * @returns {(Entry | false)[]}
 */
function faultEntries({ run, index, trace, skin, layout, now }) {
  const { crashes, lies, withheld } = faultsIn(run);
  /**
   * @param {string} id
   * @param {Entry['draw']} draw
   */
  const fault = (id, draw, width = 26) => {
    const short = has(`${id}.short`) ? t(`${id}.short`) : undefined;
    return entry(tFor(trace.header, id), draw, { short, width, isFault: true });
  };
  const line = (/** @type {Pen} */ pen) => pen.move(-12, 0).line(12, 0);
  const cut = (/** @type {Pen} */ pen) => {
    line(pen).paint('link-cut');
    crossbar(pen, { x: 0, y: 0, angle: 0 }).paint('cut-bar');
  };
  const hasLines = !layout.nodesOnly;
  return [
    crashes &&
      !skin.showsFaults &&
      fault('stage-crashed', (pen) => cross(pen, 6).paint('crashed'), 14),
    hasLines && index.faults.partitioned(now) && !skin.showsFaults && fault('stage-cut', cut),
    hasLines && lies && fault('stage-lie', (pen) => line(pen).paint('lie')),
    hasLines && withheld && fault('stage-missing', (pen) => line(pen).paint('silence')),
  ];
}
