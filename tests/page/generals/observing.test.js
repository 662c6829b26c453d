// The stage on which every general observes has the enemy city, and the vectors below the camps,
// where there is room. The oracles in claims/ check what these vectors say.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cross, range } from 'd3-array';
import { estimateTextWidth } from '../../../www/draw/pen.js';
import { boxAround, overlaps } from '../../../www/draw/text-layout.js';
import { drawFrame } from '../../../www/views/stage/frame.js';
import { marksOf } from '../claims/observe.js';
import { cornersOf } from '../claims/oracles/oracle.js';
import { sampleOf } from '../support/level.js';
import { load } from '../support/store.js';
import { frameAt, SCREENS } from './screens.js';

/** @import { Box, Pen } from '../../../www/draw/pen.js' */
/** @import { Mark } from '../claims/observe.js' */

const OM_ALL = 'v=2&alg=om-all';
const SHORT_VALUES = ['', '&values=1,2,3,4&default=unknown', '&values=x,y,z'];

/** @param {ReturnType<typeof frameAt>} frame */
const marksIn = (frame) => marksOf((pen) => drawFrame(pen, frame));

/**
 * The room that the walls and towers of the city take, if the stage draws it.
 * @param {ReturnType<typeof frameAt>} frame
 * @returns {Box | undefined}
 */
function cityIn(frame) {
  const corners = marksOf((pen) => {
    /** @type {Pen['cached']} */
    const cached = (key) => key === 'city' && pen.rect(-90, -90, 180, 90).paint('city');
    drawFrame(Object.assign(pen, { cached }), frame);
  })
    .filter(({ style }) => style === 'city')
    .flatMap(cornersOf);
  const [start, end] = corners;
  return start && { ...start, width: end.x - start.x, height: end.y - start.y };
}

/**
 * The room of a shape, or roughly that of a centred text.
 * @param {Mark} mark
 */
function boxOf(mark) {
  const [start, end] = cornersOf(mark);
  if (!mark.text) return { ...start, width: end.x - start.x, height: end.y - start.y };
  return boxAround({ x: mark.x, y: mark.y - 5 }, estimateTextWidth(mark.text, 12) / 2, 5);
}

const armies = cross(range(3, 11), [...SHORT_VALUES.slice(0, 2), '&values=WWW,mmm']);

for (const [n, values] of sampleOf(armies, { quick: 5 })) {
  const scenario = `${OM_ALL}&n=${n}&m=1&t=1${values}`;
  test(`the enemy city is clear of the camps and the table, and a small army has it: ${scenario}`, () => {
    const run = load(scenario);
    for (const [screen, size] of Object.entries(SCREENS)) {
      const frame = frameAt(run, size);
      const city = cityIn(frame);
      assert.ok(city || n > 4 || values.includes('WWW'), `no city on ${screen}`);
      if (!city) continue;
      const { x, y, width, height } = city;
      assert.ok(x >= 0 && y >= 0 && x + width <= size.width && y + height <= size.height, screen);
      const covered = marksIn(frame)
        .filter(
          ({ style, data }) =>
            style === 'label-plate' ||
            style.startsWith('name') ||
            ['node', 'vector'].some((key) => key in data),
        )
        .filter((mark) => overlaps(boxOf(mark), city));
      assert.deepEqual(
        covered.map(({ style }) => style),
        [],
        screen,
      );
    }
  });
}

/**
 * The generals whose vector a stage shows below their camp.
 * @param {ReturnType<typeof frameAt>} frame
 */
const campsWithVectors = (frame) => [
  ...new Set(marksIn(frame).flatMap(({ data }) => data.vector ?? [])),
];

test('among four generals, each loyal camp shows its vector on every screen', () => {
  for (const [values, m] of cross(SHORT_VALUES, [0, 1, 2])) {
    const scenario = `${OM_ALL}&n=4&m=${m}&faulty=2${values}`;
    const run = load(scenario);
    for (const [screen, size] of Object.entries(SCREENS)) {
      // The vector of the followed general is in its table.
      const frame = frameAt(run, size, { stage: { follow: '1' } });
      assert.deepEqual(campsWithVectors(frame), [0, 3], `${scenario} on ${screen}`);
    }
  }
});

test('a projector has room for the vectors of ten generals, but a phone has not', () => {
  const run = load(`${OM_ALL}&n=10&m=1&faulty=9`);
  assert.deepEqual(campsWithVectors(frameAt(run, SCREENS['a projector'])), range(1, 9));
  assert.deepEqual(campsWithVectors(frameAt(run, SCREENS['a phone'])), []);
});
