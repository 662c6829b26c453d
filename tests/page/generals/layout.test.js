// The ring of the generals does not mislead: arrows pass other camps, and the commander is visible
// among its riders.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cross, range } from 'd3-array';
import { boxAround, overlaps } from '../../../www/draw/text-layout.js';
import { buildFrame, drawFrame, layOut } from '../../../www/views/stage/frame.js';
import { buildScene } from '../../../www/views/stage/scene.js';
import { sampleOf } from '../support/level.js';
import { AT_REST, measure, troublesOf } from '../support/placed.js';
import { load, storeAt } from '../support/store.js';
import { frameAt, SCREENS } from './screens.js';

/** @import { CampFrame } from '../../../www/algorithms/generals/stage/renderer.js' */

const SIZES = [
  { width: 832, height: 350 },
  { width: 1120, height: 440 },
  { width: 390, height: 271 },
  { width: 820, height: 325 },
];

for (const [n, size] of cross(range(3, 9), SIZES)) {
  const scenario = `v=2&alg=om&n=${n}&m=1&messengers=lockstep`;
  const where = `${scenario} at ${size.width} x ${size.height}`;
  const store = storeAt(scenario, 1, { stage: { layout: 'ring' } });
  const scene = buildScene(store.run() ?? assert.fail(), store.state());
  const frame = /** @type {CampFrame} */ (buildFrame(scene, layOut(scene, size)));
  const { nodes, scale, riderScale, route } = frame.layout;
  const tents = nodes.map(({ x, y }) =>
    boxAround({ x, y: y - 20 * scale }, 44 * scale, 20 * scale),
  );

  test(`no arrow runs through a third camp: ${where}`, () => {
    const crossings = cross(range(n), range(1, n)).filter(([from, to]) => {
      if (from === to) return false;
      const others = tents.filter((_, id) => id !== from && id !== to);
      const points = range(0, 1, 0.01).map((fraction) =>
        boxAround(route(from, to).at(fraction), 1),
      );
      return cross(others, points, overlaps).includes(true);
    });
    assert.deepEqual(crossings, []);
  });

  test(`no flag of a rider starts on the commander's tents: ${where}`, () => {
    const covering = range(1, n).filter((to) => {
      const { x, y } = route(0, to).from;
      return overlaps(tents[0], { x, y: y - 45 * riderScale, width: 24, height: 15 });
    });
    assert.deepEqual(covering, []);
  });
}

const NAMED = cross(['WWW,mmm,MWM', 'sea,air', 'x,y,z&default=unknown'], range(3, 9));

for (const [values, n] of sampleOf(NAMED, { quick: 5 })) {
  const scenario = `v=2&alg=om&n=${n}&m=1&t=1&strategy=flip&values=${values}&messengers=lockstep`;
  test(`the names on flags and labels cover nothing, and stay on the stage: ${scenario}`, () => {
    const run = load(scenario);
    const troubles = Object.entries(SCREENS).flatMap(([screen, size]) => {
      const frame = frameAt(run, size, { stage: { layout: 'ring' } });
      const picture = { size, draw: (/** @type {any} */ pen) => drawFrame(pen, frame) };
      const found = [...troublesOf(picture, AT_REST), ...measure(picture).smallTexts];
      return found.map((trouble) => `${screen}: ${trouble}`);
    });
    assert.deepEqual(troubles, []);
  });
}
