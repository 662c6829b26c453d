// The execution graph of real runs: as many arrows as messages, readable labels, bundles for many
// messages, and names that do not show who is a traitor.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT } from '../../www/draw/palette.js';
import { serialize, svgPen } from '../../www/draw/svg.js';
import { overlap } from '../../www/draw/text-layout.js';
import { namesIn } from '../../www/ui/names.js';
import { decode } from '../../www/trace/decode.js';
import { indexTrace } from '../../www/trace/trace-index.js';
import { layOutGraph, layOutLabels } from '../../www/families/generals/graph/layout.js';
import { drawGraph, graphNames } from '../../www/families/generals/graph/view.js';
import { run } from './support/core.js';
import { scenarios } from './support/scenarios.js';

/** @import { GraphScene } from '../../www/families/generals/graph/view.js' */

const FOUR_TWO = 'v=2&alg=om&n=4&m=2&faulty=2,3&order=attack';
const SIZES = [
  [320, 400],
  [340, 560],
  [680, 600],
].map(([width, height]) => ({ width, height }));

/** @param {string} text @returns {GraphScene} */
function sceneOf(text) {
  const trace = decode(run(text).buffer);
  return {
    trace,
    index: indexTrace(trace),
    t: trace.header.ticks,
    selection: null,
    hover: null,
    names: namesIn(trace.header),
  };
}

/** @param {GraphScene} scene @param {{width: number, height: number}} size */
function draw(scene, size) {
  const { pen, tree } = svgPen(size, LIGHT);
  drawGraph(pen, scene, layOutGraph(scene.trace, size));
  return serialize(tree);
}

// Seed row 22.
test('(4,2) draws the notebook’s 15 arrows in 3 levels', () => {
  const scene = sceneOf(FOUR_TWO);
  const { arcs, bundled } = layOutGraph(scene.trace, SIZES[0]);
  assert.equal(bundled, false);
  const levels = arcs.map(({ messages: [id] }) => scene.trace.messages.round[id]);
  assert.deepEqual(
    [1, 2, 3].map((one) => levels.filter((level) => level === one).length),
    [3, 6, 6],
  );
});

test('no label of (4,1) and (4,2) covers a node or another label', () => {
  for (const text of [FOUR_TWO, 'v=2&alg=om&n=4&m=1&faulty=3&order=attack']) {
    for (const size of SIZES) {
      const layout = layOutGraph(sceneOf(text).trace, size);
      const placed = layOutLabels(layout, layout.arcs, () => '2 R');
      assert.equal(placed.size, layout.arcs.length, `${text} in ${size.width}`);
      const boxes = [...placed.values()];
      const clashes = boxes.flatMap((a, i) => boxes.slice(i + 1).filter((b) => overlap(a, b)));
      assert.equal(clashes.length, 0);
      const inside = boxes.every(
        ({ x, y, width, height }) =>
          x >= 0 && y >= 0 && x + width <= size.width && y + height <= size.height,
      );
      assert.ok(inside, `${text} in ${size.width}`);
    }
  }
});

test('an arrow is faint before its message departs, and dashed red if the message is a lie', () => {
  const scene = sceneOf(FOUR_TWO);
  const start = draw({ ...scene, t: 0 }, SIZES[1]);
  assert.ok(!start.includes(LIGHT.violated));
  const end = draw(scene, SIZES[1]);
  assert.ok(end.includes(LIGHT.violated));
  assert.match(end, /15 of 15 messages/);
});

test('many messages are drawn as bundles with counts, and the view says so', () => {
  const scene = { ...sceneOf('v=2&alg=om&n=7&m=2&faulty=5,6&order=attack') };
  const layout = layOutGraph(scene.trace, SIZES[2]);
  assert.ok(layout.bundled);
  assert.equal(layout.arcs.length, 6 + 6 * 5);
  const carried = layout.arcs.reduce((sum, { messages }) => sum + messages.length, 0);
  assert.equal(carried, 156);
  const text = draw({ ...scene, selection: { kind: 'node', id: 5 } }, SIZES[2]);
  assert.match(text, /Each arrow stands for all/);
  assert.match(text, />A\d+ R\d+</);
  const calm = draw(scene, SIZES[2]);
  assert.match(calm, /Select a general/);
  assert.doesNotMatch(calm, />A\d+ R\d+</);
  assert.doesNotMatch(text, /NaN|undefined/);
});

// Seed row 22.
test('generals have their numbers, or given names such as the notebook’s', () => {
  assert.deepEqual(graphNames(sceneOf(FOUR_TWO)), ['C', '1', '2', '3']);
  const notebook = sceneOf(scenarios().get('notebook-4-2') ?? '');
  assert.deepEqual(graphNames(notebook), ['C', 'L', 'T1', 'T2']);
});
