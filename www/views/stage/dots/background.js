// Draws the background of a network: the places and the latencies between them, the rings of hops,
// or the time axis of a race.

import { textWidth } from '../../../draw/pen.js';
import { itemName } from '../../../ui/names.js';
import { MS } from '../../../trace/network.js';
import { t } from '../../../i18n/index.js';
import { niceStep } from '../scene.js';

/** @import { Ellipse, Pen, Point } from '../../../draw/pen.js' */
/** @import { Network } from '../../../pkg/types.js' */
/** @import { Scene } from '../scene.js' */
/** @import { Arrangement, Race } from './arrangements.js' */

/** Narrower regions do not show their inner latency. */
const LATENCY_FROM = 110;
/** The size of the labels and the distance between their lines, in px. */
const [SIZE, LINE] = [13, 18];
/** The least distance between two marks on the time axis, in px. */
const MARKS_APART = 56;

/** @param {Pen} pen @param {Scene} scene @param {Arrangement} arranged */
export function drawBackground(pen, scene, { regions, rings, race }) {
  const { network } = scene.trace.header;
  if (network && regions) drawRegions(pen, network, regions);
  rings?.forEach(({ x, y, rx, ry, name }, i) => {
    pen.ellipse(x, y, rx, ry).paint('hop-ring');
    pen.text(t('stage-hops', { count: i + 1 }), name.x, name.y + 4, 'label');
  });
  if (race) drawRace(pen, scene, race);
}

/** @param {number} ticks */
const inMs = (ticks) => Number((ticks / MS).toFixed(ticks >= 10 * MS ? 0 : 1));

/** The lines between places, and the feet of their labels. @param {Ellipse[]} regions */
export const linesBetween = (regions) =>
  regions.flatMap((one, i) =>
    regions.slice(0, i).map((other, j) => {
      const [from, to] = [rim(one, other), rim(other, one)];
      return { i, j, from, to, x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 + 4 };
    }),
  );

/** @param {Pen} pen @param {Network} network @param {Ellipse[]} regions */
function drawRegions(pen, { places, trips }, regions) {
  const names = places.map((name) => (/^\d+$/.test(name) ? t('stage-region', { name }) : name));
  /** Half of the round trip. @param {number} one @param {number} other */
  const latency = (one, other) => inMs(trips[one * places.length + other] / 2);
  const labels = linesBetween(regions)
    .map(({ i, j, from, to, x, y }) => {
      pen.move(from.x, from.y).line(to.x, to.y).paint('region-line');
      return { text: t('stage-ms', { ms: latency(i, j) }), x, y };
    })
    .filter(
      (one) => !regions.some((region, i) => within(region, one) || touches(one, names[i], region)),
    );
  for (const { x, y, rx, ry } of regions) pen.ellipse(x, y, rx, ry).paint('region');
  for (const { text, x, y } of labels) pen.text(text, x, y, 'region-latency');
  for (const [i, { x, y, rx, ry }] of regions.entries()) {
    const whole = t('stage-region.latency', { name: names[i], ms: latency(i, i) });
    // The name of a place is shortened if it would touch the latency beside it.
    const crowded = labels.some((one) => touches(one, whole, regions[i]));
    const title = rx < LATENCY_FROM || crowded ? names[i] : whole;
    pen.text(title, x, y - ry - 5, 'region-name');
  }
}

/** Whether a latency touches the title over a place.
 * @param {{text: string, x: number, y: number}} latency @param {string} title @param {Ellipse}
 *   region */
const touches = (latency, title, { x, y, ry }) =>
  Math.abs(latency.y - (y - ry - 5)) < LINE &&
  Math.abs(latency.x - x) < textWidth(title + latency.text, SIZE, 700) / 2;

/** @param {Ellipse} region @param {Point} point @returns {boolean} */
const within = (region, point) =>
  Math.hypot((point.x - region.x) / region.rx, (point.y - region.y) / region.ry) < 1;

/** @param {Ellipse} region @param {Point} towards  a place outside
 * @returns {Point} where a line to that point leaves the region */
function rim({ x, y, rx, ry }, towards) {
  const [dx, dy] = [towards.x - x, towards.y - y];
  const share = 1 / (Math.hypot(dx / rx, dy / ry) || 1);
  return { x: x + dx * share, y: y + dy * share };
}

/** @param {Pen} pen @param {Scene} scene @param {Race} race */
function drawRace(pen, { trace, index, followed, names, t: now }, { left, right, never, foot, x }) {
  const wave = followed ?? index.items?.wave(trace.items.id[0]);
  if (!wave) return;
  pen.move(left, foot).line(right, foot).paint('axis');
  const length = wave.last - wave.tick;
  const marks = Math.max(1, Math.floor((right - left) / MARKS_APART));
  const step = niceStep(length / MS / marks) * MS;
  for (let mark = 0; mark <= length; mark += step) {
    const at = x(wave.tick + mark);
    pen
      .move(at, foot - 3)
      .line(at, foot + 3)
      .paint('axis');
    pen.text(t('stage-ms', { ms: inMs(mark) }), at, foot + 16, 'axis-text');
  }
  if (now >= wave.tick && now < wave.last) {
    pen
      .move(x(now), foot - 10)
      .line(x(now), foot + 5)
      .paint('playhead');
  }
  if (never < right + 400 && wave.by.includes(null)) {
    pen.text(t('stage-race.never'), never, foot + 16, 'axis-text-start');
  }
  pen.text(t('stage-race', { item: itemName(names, wave) }), left, foot - 8, 'caption');
}
