// The execution graph of real runs: as many arrows as messages, readable labels, bundles for many
// messages, and names that do not show who is a traitor.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT } from '../../www/draw/palette.js';
import { serialize, svgPen } from '../../www/draw/svg.js';
import { overlap } from '../../www/draw/text-layout.js';
import { layOutGraph, layOutLabels } from '../../www/families/generals/graph/layout.js';
import { drawGraph, graphNames } from '../../www/families/generals/graph/view.js';
import { scenarios } from './support/scenarios.js';
import { load } from './support/store.js';
import { sceneAt } from './support/stage.js';

/** @import { Scene } from '../../www/views/stage/scene.js' */

const FOUR_TWO = 'v=2&alg=om&n=4&m=2&faulty=2,3&order=attack';
const SIZES = [
  [320, 400],
  [340, 560],
  [680, 600],
].map(([width, height]) => ({ width, height }));

/**
 * @param {string} text
 * @returns {Scene}
 */
function sceneOf(text) {
  const run = load(text);
  return sceneAt(run, { now: run.trace.header.ticks });
}

/**
 * @param {Scene} scene
 * @param {{width: number, height: number}} size
 */
function draw(scene, size) {
  const { pen, tree } = svgPen(size, LIGHT);
  drawGraph(pen, scene, layOutGraph(scene.trace, size));
  return serialize(tree);
}

// Seed row 22.
test('(4,2) draws the notebook’s 15 arrows in 3 levels', () => {
  const scene = sceneOf(FOUR_TWO);
  const { arcs } = layOutGraph(scene.trace, SIZES[0]);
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
      const placed = layOutLabels(layout, layout.arcs, () => 'II: R');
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
  const start = draw({ ...scene, now: 0 }, SIZES[1]);
  assert.ok(!start.includes(LIGHT.violated));
  const end = draw(scene, SIZES[1]);
  assert.ok(end.includes(LIGHT.violated));
  assert.match(end, /15 of 15 messages/);
});

test('seven generals have one arrow for each pair and round, with counts at the selected one', () => {
  const scene = { ...sceneOf('v=2&alg=om&n=7&m=2&faulty=5,6&order=attack') };
  const layout = layOutGraph(scene.trace, SIZES[2]);
  assert.equal(layout.arcs.length, 6 + 2 * 6 * 5);
  const carried = layout.arcs.reduce((sum, { messages }) => sum + messages.length, 0);
  assert.equal(carried, 156);
  const text = draw({ ...scene, selection: { kind: 'node', id: 5 } }, SIZES[2]);
  assert.match(text, />III: R×4</);
  const calm = draw(scene, SIZES[2]);
  assert.match(calm, /Select a general/);
  assert.doesNotMatch(calm, />III: R×4</);
  assert.doesNotMatch(text, /NaN|undefined/);
});

// Seed row 22.
test('generals have their numbers, or given names such as the notebook’s', () => {
  assert.deepEqual(graphNames(sceneOf(FOUR_TWO)), ['C', '1', '2', '3']);
  const notebook = sceneOf(scenarios().get('notebook-4-2') ?? '');
  assert.deepEqual(graphNames(notebook), ['C', 'L', 'T1', 'T2']);
});

test('a selected report is highlighted with the messages that it passes on', () => {
  const scene = sceneOf(FOUR_TWO);
  const id = scene.trace.messages.round.indexOf(3);
  const text = draw({ ...scene, selection: { kind: 'message', id } }, SIZES[2]);
  assert.equal(text.split(`stroke="${LIGHT.accent}"`).length - 1, 3);
});
