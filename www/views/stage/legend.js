// The legend of a picture. That of the stage explains only what occurs in the run, and has captions
// that say what is not drawn one by one.

import { cross, mask } from '../../draw/figures.js';
import { textWidth } from '../../draw/pen.js';
import { TEXT_MIN, wrapText } from '../../draw/text-layout.js';
import { has, t, tFor } from '../../i18n/index.js';
import { withoutClients } from '../../trace/clients.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { LINKS_MAX } from './links.js';
import { drawGroupMark, groupsOf } from './partition.js';
import { crossbar } from './route.js';
import { sum } from './scene.js';

/** @import { Pen, Size } from '../../draw/pen.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Picture } from '../../ui/picture.js' */
/** @import { Frame } from './scene.js' */

/**
 * @typedef {object} Entry
 * @property {string} text
 * @property {(pen: Pen) => void} [draw] its symbol, around the origin; a caption has none
 * @property {string} [short] replaces the text where space is short
 * @property {number} [width] of the symbol
 * @property {boolean} [isFault] the text is red
 * @property {boolean} [optional] it is left out before any text is shortened
 */

/** A stage is narrow below this width. */
export const NARROW = 640;
/** The height of two rows. */
export const LEGEND_HEIGHT = 40;
export const MARGIN = 18;
const GAP = 14;
const SYMBOL = 20;
const ROW = 18;

/**
 * @param {string} text
 * @param {Entry['draw']} draw
 * @param {Partial<Entry>} [more]
 * @returns {Entry}
 */
export const entry = (text, draw, more) => ({ text, draw, ...more });

/**
 * An entry with the sentence `id`, and with its attribute `short` if there is one.
 * @param {Run['trace']['header']} header
 * @param {string} id
 * @param {Entry['draw']} draw
 * @param {Partial<Entry>} more
 */
export function namedEntry(header, id, draw, more) {
  const short = has(`${id}.short`) ? t(`${id}.short`) : undefined;
  return entry(tFor(header, id), draw, { short, ...more });
}

/**
 * @param {string} style
 * @param {number} [half] of the line's length
 * @returns {(pen: Pen) => void}
 */
export function lineSymbol(style, half = 12) {
  return (pen) => pen.move(-half, 0).line(half, 0).paint(style);
}

/** @param {Pen} pen */
export const maskSymbol = (pen) => pen.group({ scale: 0.65 }, () => mask(pen));

/** @param {Entry} entry */
const indentOf = ({ draw, width = SYMBOL }) => (draw ? width + 6 : 0);

/** @param {Entry[]} entries */
const widthOf = (entries) =>
  sum(entries.map((one) => indentOf(one) + textWidth(one.text, TEXT_MIN) + GAP)) - GAP;

/**
 * @param {Frame} frame
 * @returns {Entry[]}
 */
export function legendOf(frame) {
  const own = frame.renderer.legend(frame);
  const captions = [...own.captions, ...(own.isWhole ? [] : captionsOf(frame))];
  const partition =
    groupsOf(frame).length > 0 &&
    entry(t('stage-group'), (pen) => drawGroupMark(pen, 1), { short: t('stage-group.short') });
  return [
    partition,
    ...own.entries,
    ...faultEntries(frame),
    ...captions.map((text) => text && { text }),
  ].flatMap((one) => one || []);
}

/**
 * Draws as many entries as fit.
 * @param {Pen} pen
 * @param {Entry[]} entries
 * @param {Size} size
 */
export function drawLegend(pen, entries, { width, height }) {
  const most = Math.floor(height / ROW);
  const needed = entries.filter(({ optional }) => !optional);
  const rows = rowsOf([entries, needed], most, width) ?? shorten(needed, most, width);
  rows.forEach((row, i) => {
    const y = height / 2 + ROW * (i - (rows.length - 1) / 2);
    row.forEach((one, position) => {
      const { text, draw, width = SYMBOL, isFault } = one;
      const x = widthOf(row.slice(0, position)) + GAP;
      if (draw) pen.group({ x: x + width / 2, y }, () => draw(pen));
      const style = isFault ? 'legend-lie' : 'legend';
      pen.text(text, x + indentOf(one), y + 4, draw ? style : 'caption');
    });
  });
}

/**
 * A picture with its whole legend below it, for a figure. Long texts are wrapped.
 * @param {Picture} picture
 * @param {Entry[]} entries
 * @returns {Picture}
 */
export function withLegend(picture, entries) {
  const { size } = picture;
  const width = size.width - 2 * MARGIN;
  const lines = entries.flatMap((one) =>
    wrapText(one.text, width - indentOf(one), TEXT_MIN).map((text, i) =>
      i === 0 ? { ...one, text } : { text },
    ),
  );
  const height = ROW * (rowsOf([lines], Infinity, width) ?? lines).length;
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
  return lists
    .map(wrap)
    .find((rows) => rows.length <= most && rows.every((row) => widthOf(row) <= width));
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
  return rowsOf([short], most, width) ?? [];
}

/** @param {Frame} frame */
function captionsOf({ trace: { header }, form, inFlight }) {
  const links = header.edges.length;
  const count = inFlight.length;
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

/**
 * The translation key that names the false messages of a run.
 * @param {Run['index']} index
 */
export const falseKeyOf = ({ lies, falseMessages }) =>
  lies.length < falseMessages.length ? 'stage-false' : 'stage-lie';

/** Which faults occur at any time of a run. */
const faultsIn = memoizeWeak((/** @type {Run} */ { trace: { header }, index }) => ({
  crashes: index.faults.all.some(({ tick, node }) => index.faults.crashed(tick, node)),
  withheld: index.withheld(header.ticks, Infinity).length > 0,
}));

/**
 * @param {Frame} frame
 * @returns {(Entry | false)[]}
 */
function faultEntries({ run, index, trace, renderer, layout, now }) {
  const { crashes, withheld } = faultsIn(run);
  /**
   * @param {string} id
   * @param {Entry['draw']} draw
   */
  const fault = (id, draw, width = 26) =>
    namedEntry(trace.header, id, draw, { width, isFault: true });
  const cut = (/** @type {Pen} */ pen) => {
    lineSymbol('link-cut')(pen);
    crossbar(pen, { x: 0, y: 0, angle: 0 }).paint('cut-bar');
  };
  const hasLines = !layout.nodesOnly;
  return [
    crashes &&
      !renderer.showsCrashes &&
      fault('stage-crashed', (pen) => cross(pen, 6).paint('crashed'), 14),
    hasLines && index.faults.cutLinks(now).length > 0 && fault('stage-cut', cut),
    hasLines && index.falseMessages.length > 0 && fault(falseKeyOf(index), lineSymbol('lie')),
    hasLines && withheld && fault('stage-missing', lineSymbol('silence')),
  ];
}
