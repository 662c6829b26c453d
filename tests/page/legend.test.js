// The legend of the stage has no entry for what a run never shows. The test draws every moment of
// random runs, and looks for the style of each symbol.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawFrame, frameOf, layOut } from '../../www/views/stage/frame.js';
import { legendOf } from '../../www/views/stage/legend.js';
import { marksOf } from './claims/observe.js';
import * as generals from './claims/oracles/generals/index.js';
import * as lottery from './claims/oracles/lottery/index.js';
import { parse } from './support/core.js';
import { chooser } from './support/random.js';
import { sceneAt } from './support/stage.js';
import { load } from './support/store.js';

const SEEDS = 50;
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
  const shown = new Set();
  const explained = new Map();
  for (const now of new Set([0, ...run.trace.events.time, run.trace.header.ticks])) {
    const frame = frameOf(sceneAt(run, { now }), arrangement);
    for (const mark of marksOf((pen) => drawFrame(pen, frame))) shown.add(meaningOf(mark));
    for (const { text, draw } of legendOf(frame))
      if (draw) explained.set(text, meaningOf(marksOf(draw)[0]));
  }
  return [...explained.keys()].filter((text) => !shown.has(explained.get(text)));
}

for (const [name, { randomScenario }] of Object.entries({ generals, lottery })) {
  test(`${name}: each symbol of the legend appears on the stage`, () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      const scenario = `${randomScenario(chooser(seed))}&seed=${seed}`;
      const { errors, valid } = parse(scenario);
      if (errors.length > 0 || !valid || valid.n > NODES_MAX) continue;
      assert.deepEqual(needlessEntries(scenario), [], scenario);
    }
  });
}
