// The stage of a majority among neighbours: what it chooses to show, and the edits that it offers.
// claims.test.js checks that what it shows is true.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toggleEdges } from '../../../www/algorithms/neighbours/actions.js';
import { setInputs, toggleFaulty } from '../../../www/store/fault-schedule.js';
import { parse } from '../support/core.js';
import { draw, sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';

const RING = 'v=2&alg=neighbours&n=6&graph=ring&inputs=a,b,a,b,a,b';
const GROUPS = 'v=2&alg=neighbours&n=6&edges=0-1,0-2,1-2,2-3,3-4,3-5,4-5&inputs=a,a,a,b,b,b';

test('a cycle, a fixed point and agreement are named, but only at the end', () => {
  const endings = { cycle: `${RING}&update=sync`, 'fixed-point': GROUPS, agreement: RING };
  for (const [name, text] of Object.entries(endings)) {
    const run = load(text);
    const { ticks } = run.trace.header;
    assert.ok(draw(sceneAt(run, { now: ticks })).text.includes(`data-ending="${name}"`), name);
    assert.doesNotMatch(draw(sceneAt(run, { now: ticks - 1 })).text, /data-ending/);
  }
});

test('a fixed point is explained by a node between the groups, or by the selected one', () => {
  const run = load(GROUPS);
  const tick = run.trace.header.ticks;
  assert.match(draw(sceneAt(run, { now: tick })).text, /data-explains="2".*2 × A, 1 × B: keeps A/);
  const scene = sceneAt(run, { now: tick, selection: { kind: 'node', id: 4 } });
  assert.match(draw(scene).text, /data-heard="3".*data-heard="5".*data-explains="4"/);
});

test('an edit changes one value or one edge, and nothing else', () => {
  for (const graph of ['graph=random&p=0.5', 'graph=regular&degree=2', 'graph=complete']) {
    const text = `v=2&alg=neighbours&n=7&values=3&seed=5&${graph}`;
    const run = load(text);
    const { inputs, edges, complete } = run.trace.header;
    assert.deepEqual(
      load(setInputs(run, text, [3], 'c').text).trace.header.inputs,
      inputs.with(3, 2),
    );
    const once = toggleEdges({ run, scenario: text }, [4, 1])?.text ?? '';
    assert.deepEqual(parse(once).errors, []);
    const changed = load(once);
    const count =
      (complete ? 21 : edges.length) +
      (complete || edges.some((edge) => `${edge}` === '1,4') ? -1 : 1);
    assert.equal(changed.trace.header.edges.length, count, graph);
    const twice = load(toggleEdges({ run: changed, scenario: once }, [1, 4])?.text ?? '');
    assert.deepEqual(twice.trace.header.inputs, inputs);
    assert.deepEqual(twice.report.decisions, run.report.decisions);
    if (!complete) assert.deepEqual(twice.trace.header.edges, edges);
  }
});

test('no node moves when edges are added or removed, also in the link of the result', () => {
  const sizes = [
    { width: 1060, height: 700 },
    { width: 390, height: 380 },
  ];
  /** @param {string} text */
  const positionsIn = (text) => sizes.map((size) => draw(sceneAt(load(text)), size).layout.nodes);
  const graphs = [
    'graph=grid',
    'graph=ring',
    'graph=complete',
    'graph=random',
    'graph=regular',
    'edges=0-1',
  ];
  for (const graph of graphs) {
    for (const n of [3, 9, 14, 60]) {
      let scenario = `v=2&alg=neighbours&n=${n}&${graph}&rounds=2`;
      const before = positionsIn(scenario);
      for (const ends of [
        [0, 1],
        [0, 2],
        [n - 1, 1],
      ]) {
        scenario = parse(toggleEdges({ run: load(scenario), scenario }, ends)?.text ?? '').valid
          .scenario;
        assert.deepEqual(positionsIn(scenario), before, scenario);
      }
    }
  }
});

test('positions change no run, and need an x and a y for each node', () => {
  const three = 'v=2&alg=neighbours&n=3';
  assert.equal(load(`${three}&positions=0,0,9,9,1000,0`).report.digest, load(three).report.digest);
  for (const wrong of [
    `${three}&positions=0,0,9,9`,
    `v=2&alg=neighbours&n=61&positions=${Array(122).fill(1)}`,
  ])
    assert.equal(parse(wrong).errors[0].allowed.type, 'points', wrong);
});

test('the first liar that is made on the stage always says its starting value', () => {
  const grid = 'v=2&alg=neighbours&n=9&inputs=a,a,a,a,b,a,a,a,a&stable=3';
  /** @type {(scenario: string, node: number) => string} */
  const turned = (scenario, node) =>
    toggleFaulty({ run: load(scenario), scenario, valid: parse(scenario).valid, now: 0 }, node)
      .text;
  const lying = turned(grid, 4);
  const { header, messages } = load(lying).trace;
  const own = [...messages.from.keys()].filter((id) => messages.from[id] === 4);
  const letters = (/** @type {'value' | 'held'} */ column) => [
    ...new Set(own.map((id) => header.values[messages[column][id]])),
  ];
  assert.deepEqual([letters('value'), letters('held')], [['b'], ['b', 'a']]);
  assert.equal(turned(lying, 4), grid);
  assert.match(turned(`${grid}&faulty=0&strategy=flip`, 4), /strategy=flip/);
});
