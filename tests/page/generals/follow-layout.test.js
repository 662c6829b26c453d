// The stage that follows one general is legible for every army that it draws, on every screen: no
// text is small, clipped or covered, and each road leads to its row without crossing anything.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { cross, pairs, range } from 'd3-array';
import { estimateTextWidth } from '../../../www/draw/pen.js';
import { boxAround, overlaps } from '../../../www/draw/text-layout.js';
import { setLanguage } from '../../../www/i18n/index.js';
import { buildFrame, drawFrame, layOut } from '../../../www/views/stage/frame.js';
import { marksOf } from '../claims/observe.js';
import { cornersOf } from '../claims/oracles/oracle.js';
import { sampleOf } from '../support/level.js';
import { AT_REST, measure, troublesOf } from '../support/placed.js';
import { sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';

/** @import { FollowFrame } from '../../../www/algorithms/generals/follow/renderer.js' */
/** @import { Mark } from '../claims/observe.js' */
/** @import { Point } from '../../../www/draw/pen.js' */

/** The stage without its legend. */
const STAGES = {
  'a projector': { width: 1240, height: 780 },
  '1440x900': { width: 922, height: 624 },
  '1280x600': { width: 832, height: 350 },
  '1024x768': { width: 655, height: 502 },
  '390x664': { width: 390, height: 271 },
  '740x330': { width: 410, height: 227 },
  '320x568': { width: 320, height: 228 },
  'a frame of 720x480': { width: 720, height: 345 },
  'a frame of 360x480': { width: 360, height: 327 },
  'a lesson in a narrow frame': { width: 345, height: 230 },
  'a comparison on a laptop': { width: 430, height: 355 },
  'a comparison on a phone': { width: 215, height: 170 },
};
const RULES = [
  'm=1&faulty=0,2&strategy=split',
  'm=2&t=2',
  'm=1&schedule=isolate-2-3-at-5ms,crash-1-at-6ms',
  'm=2&t=1&strategy=silent&rule=flat',
  'm=3&t=3&strategy=equivocate',
  'm=3&t=3&rule=flat',
  'm=2&t=2&names=Maximilian,Wilhelmina,Bo,Alexandria%20the%20Great',
];

const NAMED_RULES = [
  'm=1&t=2&strategy=flip&values=x,y,z',
  'm=2&t=2&strategy=equivocate&values=WWW,mmm,MWM&default=unknown',
  'm=1&faulty=0&strategy=equivocate&values=1,2,3,4,5,6,70,800&default=unknown',
  'm=2&faulty=0,2&strategy=split&values=sea,air',
];
const OBSERVING_RULES = [
  'm=1&t=1&strategy=split',
  'm=1&t=1&strategy=equivocate&values=WWW,mmm,MWM',
  'm=0&values=1,2,3,4,5,6,70,800&schedule=isolate-2-at-5ms,crash-1-at-6ms',
  'm=1&t=1&strategy=silent&values=1,2,3,4&default=unknown&names=Maximilian,Wilhelmina,Bo',
  'm=2&t=2&strategy=flip&values=sea,air&default=unknown',
];

after(() => setLanguage('en'));

/** @type {(a: Point, b: Point, c: Point) => number} on which side of the line from a to b c is */
const sideOf = (a, b, c) => Math.sign((b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x));

/** @type {(one: Point[], other: Point[]) => boolean} */
const polylinesCross = (one, other) =>
  cross(pairs(one), pairs(other)).some(
    ([[a, b], [c, d]]) =>
      sideOf(a, b, c) * sideOf(a, b, d) < 0 && sideOf(c, d, a) * sideOf(c, d, b) < 0,
  );

/** @param {FollowFrame['layout']} layout */
function roadTroubles({ inbox, route, nodes, names, annexes, scale }) {
  const { senders, node, fontSize } = inbox;
  const roads = senders.map((id) => range(31).map((i) => route(id, node).at(i / 30)));
  const obstacles = names.flatMap(({ id, x, y, text }) => {
    const width = estimateTextWidth(text, fontSize);
    const tents = boxAround({ x, y: nodes[id].y - 20 * scale }, 44 * scale, 20 * scale);
    const label = boxAround({ x, y: y - 0.4 * fontSize }, 0.47 * width, 0.4 * fontSize);
    const vector = annexes.filter((annex) => annex.id === id);
    return [tents, label, ...vector].map((box) => ({ id, box }));
  });
  return roads.flatMap((road, i) => [
    ...(i > 0 && polylinesCross(road, roads[i - 1]) ? [`road ${senders[i]} crosses another`] : []),
    ...obstacles
      .filter(({ box }) => road.some((point) => overlaps(box, boxAround(point, 0.5))))
      .map(({ id }) => `road ${senders[i]} runs through camp ${id}`),
  ]);
}

/**
 * The names of values that are wider than their tiles.
 * @param {Mark[]} marks
 */
const protrudingNames = (marks) =>
  pairs(marks)
    .filter(([tile, { text = '', style }]) => {
      const isOnTile = /^(order-|plate)/.test(tile.style) && /^(letter-|flag-text)/.test(style);
      if (!isOnTile || text.length < 2) return false;
      const [left, right] = cornersOf(tile);
      return 0.95 * estimateTextWidth(text, 12, 700) > right.x - left.x;
    })
    .map(([, { text }]) => `“${text}” leaves its tile`);

/**
 * The texts of the inbox that reach beyond its edge.
 * @param {FollowFrame} frame
 * @param {Mark[]} marks
 */
function protrudingTexts(frame, marks) {
  const { x, y, width, height } = frame.layout.inbox;
  return marks
    .filter(({ style, data }) => /^(axis-text|label-strong|graph-)/.test(style) || 'result' in data)
    .filter((mark) => {
      const half = 0.47 * estimateTextWidth(mark.text ?? '', 12);
      return (
        mark.x - half < x || mark.x + half > x + width || mark.y - 9 < y || mark.y > y + height
      );
    })
    .map(({ text }) => `“${text}” leaves the inbox`);
}

const LANGUAGES = ['en', 'de'];
const observing = cross(['om-all'], range(3, 11), OBSERVING_RULES, LANGUAGES).filter(
  ([, n, rule]) => n > 3 || !rule.startsWith('m=2'),
);
const cases = [
  ...sampleOf(cross(['om'], range(6, 14), RULES, LANGUAGES), { quick: 19, all: 5 }),
  ...sampleOf(cross(['om'], range(6, 14), NAMED_RULES, LANGUAGES), { quick: 43, all: 19 }),
  ...sampleOf(observing, { quick: 33, all: 11 }),
];

for (const [algorithm, n, rule, language] of cases) {
  const scenario = `v=2&alg=${algorithm}&n=${n}&${rule}&messengers=lockstep`;
  test(`the inbox and its roads are legible: ?lang=${language}#${scenario}`, async () => {
    await setLanguage(language);
    const run = load(scenario);
    const { ticks } = run.trace.header;
    const troubles = cross(Object.entries(STAGES), [algorithm === 'om' ? 1 : 0, n - 1]).flatMap(
      ([[where, size], node]) => {
        const stage = { follow: String(node) };
        const arrangement = layOut(sceneAt(run, { stage }), size);
        const found = [0, 0.42, 0.85, 1].flatMap((share) => {
          const scene = sceneAt(run, { stage, now: Math.round(share * ticks) });
          const frame = /** @type {FollowFrame} */ (buildFrame(scene, arrangement));
          const picture = { size, draw: (/** @type {any} */ pen) => drawFrame(pen, frame) };
          // Messengers on their way may cover names.
          const covered = troublesOf(picture, share === 1 ? AT_REST : undefined).filter(
            (one) => share === 0 || !one.endsWith('a messenger”'),
          );
          const roads = share === 1 ? roadTroubles(frame.layout) : [];
          const marks = marksOf(picture.draw);
          const protruding = [...protrudingTexts(frame, marks), ...protrudingNames(marks)];
          const result =
            share < 1 || marks.some(({ data }) => 'result' in data) ? [] : ['no result'];
          return [...covered, ...measure(picture).smallTexts, ...protruding, ...roads, ...result];
        });
        return [...new Set(found)].map((trouble) => `${where}, following ${node}: ${trouble}`);
      },
    );
    assert.deepEqual(troubles, []);
  });
}
