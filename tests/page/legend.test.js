// The legend of the stage has no entry for what a run never shows. The test draws the moments of
// random runs until it has found the style of each symbol.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawFrame, buildFrame, layOut } from '../../www/views/stage/frame.js';
import { drawLegend, MARGIN, stageLegend } from '../../www/views/stage/legend.js';
import { marksOf } from './claims/observe.js';
import * as generals from './claims/oracles/generals/index.js';
import * as lottery from './claims/oracles/lottery/index.js';
import { parse } from './support/core.js';
import { byLevel } from './support/level.js';
import { chooser } from './support/random.js';
import { sceneAt } from './support/stage.js';
import { load } from './support/store.js';

const SEEDS = byLevel(10, 50);
/** Larger runs have too many moments. */
const NODES_MAX = 5;

/**
 * One entry explains all forms of a value, and all forms of a lie.
 * @param {{ style: string }} mark
 */
const meaningOf = ({ style }) => style.replace(/^lie.*/, 'lie').replace(/^(flag|trail)\./, 'dot.');

/** @param {string} scenario */
function needlessEntries(scenario) {
  const run = load(scenario);
  const arrangement = layOut(sceneAt(run), { width: 874, height: 492 });
  const ticks = new Set([0, run.trace.header.ticks, ...run.trace.events.time]);
  const frames = Array.from(ticks, (now) => buildFrame(sceneAt(run, { now }), arrangement));
  const unseen = new Map();
  for (const { text, draw } of frames.flatMap((frame) => stageLegend(frame)))
    if (draw) unseen.set(meaningOf(marksOf(draw)[0]), text);
  assert.ok(unseen.size > 0, `the legend has no symbol: ${scenario}`);
  for (const frame of frames) {
    if (unseen.size === 0) break;
    for (const mark of marksOf((pen) => drawFrame(pen, frame))) unseen.delete(meaningOf(mark));
  }
  return [...unseen.values()];
}

for (const [name, { randomScenario }] of Object.entries({ generals, lottery })) {
  test(`${name}: each symbol of the legend appears on the stage`, () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      const scenario = `${randomScenario(chooser(seed))}&seed=${seed}`;
      const { errors, parsed } = parse(scenario);
      if (errors.length > 0 || !parsed || parsed.n > NODES_MAX) continue;
      assert.deepEqual(needlessEntries(scenario), [], scenario);
    }
  });
}

test('the single row of a lesson on a phone explains the red arrows, whatever they mean', () => {
  for (const faults of [
    'faulty=3',
    'faulty=0',
    'faulty=0,3',
    'schedule=alter-1-to-2-says-r',
    'faulty=0&schedule=alter-1-to-2-says-r,alter-1-to-3-says-a',
  ]) {
    const scenario = `v=2&alg=om&n=4&m=1&strategy=split&messengers=lockstep&${faults}`;
    const run = load(scenario);
    const scene = sceneAt(run, { now: run.trace.header.ticks });
    const entries = stageLegend(buildFrame(scene, layOut(scene, { width: 390, height: 300 })));
    const row = { width: 390 - 2 * MARGIN, height: 20 };
    const marks = marksOf((pen) => drawLegend(pen, entries, row));
    assert.ok(marks.map(meaningOf).includes('lie'), scenario);
  }
});
