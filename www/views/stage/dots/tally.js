// What peers hold, and the bar under them that counts their values.

import { glyph } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { countedValue, valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { groupBy } from '../../../trace/binary-search.js';
import { VERSIONS } from '../../../families/payments/payments.js';
import { settlementOf } from '../../../families/payments/counts.js';
import { literalOf, valueName } from '../../../trace/votes.js';
import { itemName } from '../../../ui/names.js';
import { LEGEND_HEIGHT, MARGIN } from '../legend.js';
import { sum } from '../scene.js';

/** @import { Box, Pen, Size } from '../../../draw/pen.js' */
/** @import { Scene } from '../scene.js' */
/** @import { Items } from '../../../families/payments/payments.js' */

/** @typedef {{style: string, text: string, count: number, value?: string}} Segment of the bar */

/** The least height of the stage for each part, because the nodes are more important. */
const SHOWN_FROM = { bar: 150, legend: 210 };
const HEIGHT = { bar: 22, title: 20 };

/** @param {Scene} scene @param {Size} size */
export function layOutTally(scene, size) {
  const height = scene.isThumbnail ? 0 : size.height;
  const hasLegend = height >= SHOWN_FROM.legend;
  const width = size.width - 2 * MARGIN;
  const top = size.height - (hasLegend ? LEGEND_HEIGHT : 8);
  if (height < SHOWN_FROM.bar) return { top, hasLegend, bar: null };
  const bar = { x: MARGIN, y: top - HEIGHT.bar - 4, width, height: HEIGHT.bar };
  // On a circle, the name of the lowest peer needs a line of its own.
  return { top: bar.y - HEIGHT.title - 10, hasLegend, bar };
}

/**
 * The vote of a node, or its version of the followed item. A version that it settled on replaces
 * the one that it received.
 * @param {Scene} scene @param {number} id @returns {string | null}
 */
export function valueOf({ run, trace: { header }, index, followed, t: now }, id) {
  if (!followed) return valueName(header, index.valueHeld(now, id));
  const receipt = followed.by[id];
  const received = receipt && receipt.t <= now ? receipt.value : null;
  return valueName(
    header,
    settlementOf(run)?.settled(now, id, followed.position)?.value ?? received,
  );
}

/**
 * How many items these nodes hold together, by version.
 * @param {Scene} scene @param {Items} items @param {number[]} ids @returns {[string, number][]}
 */
export function countVersions({ trace: { header }, t: now }, items, ids) {
  const held = ids.map((id) => items.holds(now, id).values);
  return VERSIONS.flatMap((version) => {
    const count = sum(held.map((counts) => counts.get(version) ?? 0));
    return count > 0 ? [[valueName(header, version) ?? 'u', count]] : [];
  });
}

/** Sorts 9 before 10. */
const NATURAL = new Intl.Collator('en', { numeric: true });

/** @param {(string | null)[]} values @returns {[string, number][]} sorted by value */
function countValues(values) {
  const groups = groupBy(values.filter(Boolean), String);
  const text = (/** @type {string} */ value) => literalOf(value) || value;
  const names = [...groups.keys()].sort((a, b) => NATURAL.compare(text(a), text(b)));
  return names.map((value) => [value, groups.get(value)?.length ?? 0]);
}

/** @param {Scene} scene @returns {{title: string, segments: Segment[]}} */
function tallyOf(scene) {
  const { trace, followed, names } = scene;
  const { chain, items } = scene.index;
  const faulty = new Set(trace.header.faulty);
  const peers = [...Array(trace.header.n - trace.header.clients).keys()].filter(
    (id) => !faulty.has(id),
  );
  const subject = followed
    ? items?.list.length === 1
      ? 'versions'
      : 'item'
    : chain
      ? 'chains'
      : items
        ? 'items'
        : 'honest';
  const item = followed && itemName(names, followed);
  const title = t(`stage-tally.${subject}`, { count: peers.length, item });
  if (chain && !followed) {
    const best = chain.best(scene.t);
    const heads = [...groupBy(peers, (id) => chain.head(scene.t, id))].sort(
      ([a, as], [b, bs]) =>
        Number(b === best) - Number(a === best) || bs.length - as.length || a - b,
    );
    const segments = heads.map(([head, { length: count }]) => ({
      style: head === best ? 'head-best' : 'head-other',
      text: t('stage-tally.head', { height: chain.heightOf(head), count }),
      count,
    }));
    return { title, segments };
  }
  const counts =
    items && !followed
      ? countVersions(scene, items, peers)
      : countValues(peers.map((id) => valueOf(scene, id)));
  /** @type {Segment[]} */
  const segments = counts.map(([value, count]) => ({
    style: `cell.${value}`,
    text: countedValue(value, count, value === 't' ? t('stage-forged') : undefined),
    count,
    value,
  }));
  const total = peers.length * (items && !followed ? items.madeBy(scene.t) : 1);
  const count = total - sum(segments.map((segment) => segment.count));
  if (count > 0)
    segments.push({ style: 'tally-none', text: t('stage-tally.none', { count }), count });
  return { title, segments };
}

/** @param {Pen} pen @param {Scene} scene @param {Box} box */
export function drawTally(pen, scene, { x, y, width: whole, height }) {
  const { title, segments } = tallyOf(scene);
  pen.text(title, x, y - 6, 'legend');
  const total = sum(segments.map(({ count }) => count));
  for (const { style, text, count, value } of segments) {
    const width = (whole * count) / total;
    const size = value ? 14 : 13;
    const padding = (width - textWidth(text, size, 700)) / 2;
    pen.group({ x, y, data: { tally: value ?? text, count } }, () => {
      pen.rect(0, 0, width, height).paint(style);
      pen.move(0, 0).line(0, height).paint('bar-edge');
      if (padding < 4) return;
      const shape = value && padding > 17 && valueStyle(value).shape;
      if (shape) glyph(pen, shape, padding - 4, height / 2, 5).paint('flag-shape');
      const textStyle = style === 'tally-none' ? 'tally-text' : 'bar-text';
      pen.text(text, width / 2 + (shape ? 6 : 0), height / 2 + 5, textStyle, { size });
    });
    x += width;
  }
}
