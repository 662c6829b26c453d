// What peers hold, and the charts under them: a bar that counts the values now and, where items are
// passed on, their spread and the traffic over time.

import { glyph } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { wrapText } from '../../../draw/text-layout.js';
import { countedValue, valueStyle } from '../../../draw/values.js';
import { formatBytes, t } from '../../../i18n/index.js';
import { groupBy } from '../../../trace/binary-search.js';
import { tallyWave, VERSIONS } from '../../../trace/items.js';
import { MESSAGE_CLASSES } from '../../../trace/message-types.js';
import { SECOND } from '../../../trace/network.js';
import { settlementOf } from '../../../trace/settlement.js';
import { literalOf, valueName } from '../../../trace/votes.js';
import { itemName } from '../../../ui/names.js';
import { LEGEND_HEIGHT, MARGIN } from '../legend.js';
import { sum } from '../scene.js';

/** @import { Box, Pen, Size } from '../../../draw/pen.js' */
/** @import { Traffic } from '../../../trace/message-types.js' */
/** @import { Network } from '../../../trace/network.js' */
/** @import { Scene } from '../scene.js' */
/** @import { Items } from '../../../trace/items.js' */

/**
 * A stacked area chart of the ticks `from` to `to`. Each step has one count for each style.
 * @typedef {{box: Box, from: number, to: number, styles: string[], steps: number[][],
 *   max: number}} Chart
 */
/** @typedef {{style: string, text: string, count: number, value?: string}} Segment of the bar */

/** The least height of the stage for each part, because the nodes are more important. */
const SHOWN_FROM = { bar: 150, legend: 210, charts: 330 };
const HEIGHT = { bar: 22, title: 20, charts: 66 };
const GAP = 24;

/** @param {Scene} scene @param {Size} size */
export function layOutCharts(scene, size) {
  const { network, traffic } = scene.index;
  const height = scene.isThumbnail ? 0 : size.height;
  const hasLegend = height >= SHOWN_FROM.legend;
  const width = size.width - 2 * MARGIN;
  let top = size.height - (hasLegend ? LEGEND_HEIGHT : 8);
  let history = null;
  if (network && traffic && scene.hasCharts && height >= SHOWN_FROM.charts) {
    top -= HEIGHT.charts;
    const box = { x: MARGIN, y: top + 20, width: (width - GAP) / 2, height: HEIGHT.charts - 26 };
    history = {
      spread: spreadChart(scene, network, box),
      traffic: trafficChart(scene, traffic, { ...box, x: MARGIN + box.width + GAP }),
    };
  }
  if (height < SHOWN_FROM.bar) return { top, hasLegend, history, bar: null };
  const bar = { x: MARGIN, y: top - HEIGHT.bar - (network ? 2 : 4), width, height: HEIGHT.bar };
  // On a circle, the name of the lowest peer needs a line of its own.
  return { top: bar.y - HEIGHT.title - (network ? 0 : 10), hasLegend, history, bar };
}

/** The tick at the end of each step. @param {number} from @param {number} to @param {Box} box */
function stepEnds(from, to, { width }) {
  const length = Math.max(2, Math.floor(width / 4));
  return Array.from({ length }, (_, i) => Math.round(from + ((to - from) * (i + 1)) / length));
}

/**
 * How many honest peers have the followed item, or else the best chain, or else all items.
 * @param {Scene} scene @param {Network} network @param {Box} box @returns {Chart}
 */
function spreadChart({ trace: { header }, index: { chain }, followed }, network, box) {
  const { loyal, list } = network;
  const from = followed?.tick ?? 0;
  const to = Math.max(from + 1, followed?.last ?? header.ticks);
  const ends = stepEnds(from, to, box);
  if (chain && !followed) {
    const steps = ends.map((end) => [
      loyal.filter((id) => chain.head(end, id) === chain.best(end)).length,
    ]);
    return { box, from, to, steps, styles: ['flow-ask'], max: loyal.length };
  }
  const steps = ends.map((end) => {
    const held = followed
      ? [tallyWave(followed, end, loyal)]
      : loyal.map((id) => network.holds(end, id).values);
    return VERSIONS.map((version) => sum(held.map((counts) => counts.get(version) ?? 0)));
  });
  const styles = VERSIONS.map((version) => `area.${valueName(header, version)}`);
  return { box, from, to, steps, styles, max: loyal.length * (followed ? 1 : list.length) };
}

/** @param {Scene} scene @param {Traffic} traffic @param {Box} box @returns {Chart} */
function trafficChart({ trace }, traffic, box) {
  const to = Math.max(1, trace.header.ticks);
  const types = groupBy(traffic.types, traffic.classOf);
  const totals = stepEnds(0, to, box).map((end) =>
    MESSAGE_CLASSES.map((name) =>
      sum(types.get(name)?.map((type) => traffic.sent(end, type).messages) ?? []),
    ),
  );
  const steps = totals.map((row, i) => row.map((total, j) => total - (totals[i - 1]?.[j] ?? 0)));
  const styles = MESSAGE_CLASSES.map((name) => `flow-${name}`);
  return { box, from: 0, to, steps, styles, max: Math.max(...steps.map(sum)) };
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
export function countVersions({ run, trace: { header }, t: now }, items, ids) {
  const settlement = now >= (header.network?.phase ?? Infinity) && settlementOf(run);
  if (settlement) {
    const held = ids.flatMap((id) =>
      items.list.map((_, i) => settlement.settled(now, id, i) ?? items.held(now, id, i)),
    );
    return countValues(held.map((one) => one && valueName(header, one.value)));
  }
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

/** @param {Pen} pen @param {Scene} scene @param {ReturnType<typeof layOutCharts>} charts */
export function drawCharts(pen, scene, { bar, history }) {
  if (bar) drawBar(pen, tallyOf(scene), bar);
  const { followed, names, index } = scene;
  if (!history || !index.traffic) return;
  const { box, max } = history.spread;
  const chains = textWidth(t('stage-chart.chains'), 12) > box.width ? 'chains-short' : 'chains';
  const subject = followed ? 'item' : index.chain ? chains : 'items';
  const item = followed && itemName(names, followed);
  drawChart(pen, history.spread, t(`stage-chart.${subject}`, { item }), scene.t);
  if (followed && box.width > 190)
    pen.text(String(max), box.x + box.width - 4, box.y + 11, 'axis-end');
  drawTraffic(pen, history.traffic, index.traffic, scene.t);
}

/** @param {Scene} scene @returns {{title: string, segments: Segment[]}} */
function tallyOf(scene) {
  const { trace, followed, names } = scene;
  const { chain, items } = scene.index;
  const faulty = new Set(trace.header.bad);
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
      style: head === best ? 'flow-carry' : 'head-other',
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

/** @param {Pen} pen @param {ReturnType<typeof tallyOf>} tally @param {Box} box */
function drawBar(pen, { title, segments }, { x, y, width: whole, height }) {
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

/** @param {Pen} pen @param {Chart} chart @param {string} title @param {number} now */
function drawChart(pen, { box, from, to, styles, steps, max }, title, now) {
  const { x, y, width, height } = box;
  pen.text(title, x, y - 6, 'legend');
  pen.rect(x, y, width, height).paint('ground');
  const [step, unit] = [width / steps.length, height / Math.max(1, max)];
  styles.forEach((style, layer) => {
    steps.forEach((counts, i) => {
      const top = y + height - unit * sum(counts.slice(0, layer + 1));
      if (counts[layer] > 0) pen.rect(x + i * step, top, step + 0.2, unit * counts[layer]);
    });
    pen.paint(style);
  });
  const played = width * Math.min(1, Math.max(0, now - from) / (to - from));
  pen.rect(x + played, y, width - played, height).paint('later');
  if (now >= from)
    pen
      .move(x + played, y - 3)
      .line(x + played, y + height)
      .paint('playhead');
}

/** @param {Pen} pen @param {Chart} chart @param {Traffic} traffic @param {number} now */
function drawTraffic(pen, chart, traffic, now) {
  const { x, y, width } = chart.box;
  const { messages, bytes } = traffic.rate(now, SECOND);
  const rate = t('stage-traffic', { count: Math.round(messages), size: formatBytes(bytes) });
  const [title] = wrapText(rate, width, 12, ' · ');
  drawChart(pen, chart, title, now);
  const classes = MESSAGE_CLASSES.filter((name) =>
    traffic.types.map(traffic.classOf).includes(name),
  );
  const widths = classes.map((name) => 26 + textWidth(t(`stage-traffic.${name}`), 12) * 0.92);
  if (classes.length < 2 || textWidth(title, 12) + sum(widths) > width + 10) return;
  classes.forEach((name, i) => {
    const left = x + width + 10 - sum(widths.slice(i));
    pen.rect(left, y - 15, 10, 10).paint(`flow-${name}`);
    pen.text(t(`stage-traffic.${name}`), left + 14, y - 6, 'legend');
  });
}
