// The stage of a majority among neighbours: what it chooses to show, and the edits that it offers.
// claims.test.js checks that what it shows is true.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setInputs, toggleEdges } from '../../www/store/fault-schedule.js';
import { parse } from './support/core.js';
import { draw, sceneAt } from './support/stage.js';
import { load } from './support/store.js';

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
    const once = toggleEdges(run, text, [4, 1]);
    assert.deepEqual(parse(once.text).errors, []);
    const changed = load(once.text);
    const count =
      (complete ? 21 : edges.length) +
      (complete || edges.some((edge) => `${edge}` === '1,4') ? -1 : 1);
    assert.equal(changed.trace.header.edges.length, count, graph);
    const twice = load(toggleEdges(changed, once.text, [1, 4]).text);
    assert.deepEqual(twice.trace.header.inputs, inputs);
    assert.deepEqual(twice.report.decisions, run.report.decisions);
    if (!complete) assert.deepEqual(twice.trace.header.edges, edges);
  }
});
