// The legend of the stage has no entry for what a run never shows. The test draws the moments of
// random runs until it has found the style of each symbol.
// Further tests check that a legend on the screen omits its last entries if they do not fit.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chainOf } from '../../www/algorithms/lottery/chain.js';
import { drawFrame, buildFrame, layOut } from '../../www/views/stage/frame.js';
import { drawLegend, MARGIN, stageLegend, withLegend } from '../../www/views/stage/legend.js';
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
function needlessEntries(scenario, size = { width: 874, height: 492 }) {
  const run = load(scenario);
  const arrangement = layOut(sceneAt(run), size);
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
      // A lottery in which nobody wins a block may have nothing to explain.
      if (
        name === 'lottery' &&
        chainOf(load(scenario)).blocks.every(({ isHeadStart }) => isHeadStart)
      )
        continue;
      assert.deepEqual(needlessEntries(scenario), [], scenario);
    }
  });
}

test('neighbours: the legend has the envelope and the dashes as the stage draws them', () => {
  for (const update of ['sync', 'in_place']) {
    const scenario = `v=2&alg=neighbours&n=12&t=1&strategy=split&rounds=2&update=${update}`;
    for (const size of [
      { width: 874, height: 492 },
      { width: 390, height: 271 },
    ]) {
      const scene = sceneAt(load(scenario));
      const texts = stageLegend(buildFrame(scene, layOut(scene, size))).map(({ text }) => text);
      assert.match(texts.join(), /a lie.*on its way/, scenario);
      // A voter wears its mask, and the legend shows that mask on a disc.
      const needless = needlessEntries(scenario, size).filter((text) => text !== 'liar');
      assert.deepEqual(needless, [], scenario);
    }
  }
});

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

/** The room for the legend. A toolbar, such as the hint on dragging, takes part of its row. */
const ROOM = {
  laptop: { width: 780, height: 44 },
  phone: { width: 370, height: 94 },
  besideToolbar: { width: 200, height: 94 },
};

/** @param {Parameters<typeof marksOf>[0]} draw */
const textsOf = (draw) => marksOf(draw).flatMap(({ text }) => text || []);

test('a legend has one line on a laptop and two on a phone, and a figure has all of it', () => {
  // Three of the long entries fit in a line on the laptop, and one on the phone.
  const texts = [...Array.from('12345', (digit) => digit.repeat(30)), 'last'];
  const entries = texts.map((text) => ({ text }));
  const shownIn = (/** @type {typeof ROOM.phone} */ room) =>
    textsOf((pen) => drawLegend(pen, entries, room));
  assert.deepEqual(shownIn(ROOM.laptop), texts.slice(0, 3));
  assert.deepEqual(shownIn(ROOM.phone), texts.slice(0, 2));
  assert.deepEqual(textsOf(withLegend({ size: ROOM.phone, draw() {} }, entries).draw), texts);
});

test('a full legend still says what is not drawn, and explains the red marks', () => {
  for (const [settings, expected] of Object.entries({
    'neighbours&n=9&t=2&sample=1&schedule=crash-1-at-0ms': /crashed.*a lie/,
    'neighbours&n=9&t=2&graph=complete&schedule=crash-1-at-0ms': /all nodes are neighbours/,
    'neighbours&n=100&t=2&graph=random&update=sync&rounds=1': /connections: select a node/,
  })) {
    const scenario = `v=2&alg=${settings}`;
    const scene = sceneAt(load(scenario), { now: 1 });
    const entries = stageLegend(buildFrame(scene, layOut(scene, { width: 390, height: 300 })));
    for (const room of Object.values(ROOM))
      assert.match(textsOf((pen) => drawLegend(pen, entries, room)).join(' '), expected, scenario);
  }
});
