// Draws the background of a network: the places and the latencies between them, the rings of hops,
// or the time axis of a race.

import { textWidth } from '../../../draw/pen.js';
import { itemName } from '../../../ui/item-names.js';
import { MS } from '../../../trace/network.js';

/** @import { Plan } from '../../../draw/node-layout.js' */
/** @import { Oval, Race } from '../../../draw/network-layouts.js' */
/** @import { Pen } from '../../../draw/pen.js' */
/** @import { GossipScene } from './scene.js' */

/** Narrower regions do not show their inner latency. */
const ROOMY = 110;
/** The size of the labels and the distance between their lines, in px. */
const [SIZE, LINE] = [13, 18];
/** The least distance between two marks on the time axis, in px. */
const MARKS_APART = 56;

/** @param {Pen} pen @param {GossipScene} scene @param {Plan} plan */
export function drawGround(pen, scene, { marks }) {
  if (marks.regions) drawRegions(pen, scene, marks.regions);
  if (marks.rings) {
    for (const [i, { x, y, rx, ry, name }] of marks.rings.entries()) {
      pen.ellipse(x, y, rx, ry).paint('hop-ring');
      pen.text(scene.words.hops(i + 1), name.x, name.y + 4, 'ground-text');
    }
  }
  if (marks.race) drawRace(pen, scene, marks.race);
}

/** The lines between places, and the feet of their labels. @param {Oval[]} regions */
export const waysBetween = (regions) =>
  regions.flatMap((one, i) =>
    regions.slice(0, i).map((other, j) => {
      const [from, to] = [rim(one, other), rim(other, one)];
      return { i, j, from, to, x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 + 4 };
    }),
  );

/** @param {Pen} pen @param {GossipScene} scene @param {Oval[]} regions */
function drawRegions(pen, { net, words }, regions) {
  const { places, trips } = net.info;
  /** The latency of one direction is half of the round trip. @param {number} one @param {number}
   * other */
  const latency = (one, other) => trips[one * places.length + other] / 2;
  const labels = waysBetween(regions)
    .map(({ i, j, from, to, x, y }) => {
      pen.move(from.x, from.y).line(to.x, to.y).paint('region-line');
      return { text: words.transit(latency(i, j) / MS), x, y };
    })
    .filter(
      (one) =>
        !regions.some((oval, i) => within(oval, one) || touches(one, words.place(places[i]), oval)),
    );
  for (const { x, y, rx, ry } of regions) pen.ellipse(x, y, rx, ry).paint('region');
  for (const { text, x, y } of labels) pen.text(text, x, y, 'region-ride');
  for (const [i, { x, y, rx, ry }] of regions.entries()) {
    const whole = words.region(places[i], latency(i, i) / MS);
    // The name of a place is shortened if it would touch the latency beside it.
    const crowded = labels.some((one) => touches(one, whole, regions[i]));
    const title = rx < ROOMY || crowded ? words.place(places[i]) : whole;
    pen.text(title, x, y - ry - 5, 'region-name');
  }
}

/** Whether a latency touches the title over a place.
 * @param {{text: string, x: number, y: number}} ride @param {string} title @param {Oval} oval */
const touches = (ride, title, { x, y, ry }) =>
  Math.abs(ride.y - (y - ry - 5)) < LINE &&
  Math.abs(ride.x - x) < textWidth(title + ride.text, SIZE, 700) / 2;

/** @param {Oval} oval @param {{x: number, y: number}} spot @returns {boolean} */
const within = (oval, spot) =>
  Math.hypot((spot.x - oval.x) / oval.rx, (spot.y - oval.y) / oval.ry) < 1;

/** @param {Oval} oval @param {{x: number, y: number}} towards  a place outside
 * @returns {{x: number, y: number}} where a line to that point leaves the oval */
function rim({ x, y, rx, ry }, towards) {
  const [dx, dy] = [towards.x - x, towards.y - y];
  const share = 1 / (Math.hypot(dx / rx, dy / ry) || 1);
  return { x: x + dx * share, y: y + dy * share };
}

/** @param {Pen} pen @param {GossipScene} scene @param {Race} race */
function drawRace(pen, { net, item, names, words, t }, { left, right, never, foot, x }) {
  const wave = net.wave(item ?? net.list[0]?.id ?? -1);
  if (!wave) return;
  pen.move(left, foot).line(right, foot).paint('axis');
  const length = wave.last - wave.tick;
  const room = Math.max(1, Math.floor((right - left) / MARKS_APART));
  const step = roundStep(length / MS / room) * MS;
  for (let mark = 0; mark <= length; mark += step) {
    const at = x(wave.tick + mark);
    pen
      .move(at, foot - 3)
      .line(at, foot + 3)
      .paint('axis');
    pen.text(words.after(mark / MS), at, foot + 16, 'axis-text');
  }
  if (t >= wave.tick && t < wave.last) {
    pen
      .move(x(t), foot - 10)
      .line(x(t), foot + 5)
      .paint('playhead');
  }
  if (never < right + 400 && wave.by.some((kept) => kept === null)) {
    pen.text(words.never, never, foot + 16, 'axis-text-start');
  }
  pen.text(words.race(itemName(names, wave)), left, foot - 8, 'ground-text-start');
}

/** @param {number} least @returns {number} 1, 2, 5, 10, 20, 50, ... */
function roundStep(least) {
  let step = 1;
  for (let i = 0; step < least; i++) step *= i % 3 === 1 ? 2.5 : 2;
  return step;
}
