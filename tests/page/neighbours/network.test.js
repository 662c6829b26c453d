// Large networks in a force layout.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mean, minIndex, sum } from 'd3-array';
import { distanceBetween } from '../../../www/draw/points.js';
import { availableFigures, examObstacle } from '../../../www/views/figures.js';
import { hitTest, targetAt } from '../../../www/views/stage/targets.js';
import { marksOf } from '../claims/observe.js';
import { pageWith } from '../support/commands.js';
import { plantedCommunities } from '../support/communities.js';
import { stageOf } from '../support/gestures.js';
import { slowTest } from '../support/slow-test.js';

/**
 * The fraction of the nodes that are nearest to the centre of their own community.
 * @param {{ x: number, y: number }[]} points
 * @param {number[][]} communities
 */
function clusteredFraction(points, communities) {
  const centers = communities.map((ids) => ({
    x: Number(mean(ids, (id) => points[id].x)),
    y: Number(mean(ids, (id) => points[id].y)),
  }));
  const nearest = points.map((at) => minIndex(centers, (center) => distanceBetween(center, at)));
  return sum(communities, (ids, i) => sum(ids, (id) => +(nearest[id] === i))) / points.length;
}

slowTest('four planted communities are four clusters, on the stage and in its figure', async () => {
  for (const seed of [1, 2, 3, 4]) {
    const { scenario, communities } = plantedCommunities(1000, 4000, seed);
    const page = await pageWith(`${scenario}&shares=1,0`);
    const { run, layout } = stageOf(page).currentFrame();
    const figure = await availableFigures(run, page.store.state(), page).stage(true);
    // All nodes hold A, so their dots are the triangles of one path.
    const path = marksOf(figure.draw).find(({ style }) => style === 'cell.a') ?? assert.fail();
    for (const points of [layout.nodes, path.points.filter((_, i) => i % 3 === 0)]) {
      const fraction = clusteredFraction(points, communities);
      assert.ok(fraction > 0.95, `${fraction} with seed ${seed}`);
    }
  }
});

test('a dot can be selected and painted, and the new run reuses the layout', async () => {
  const page = await pageWith(`${plantedCommunities(300, 900).scenario}&shares=0,1`);
  const before = stageOf(page).currentFrame();
  const at = before.layout.nodes[17];
  assert.deepEqual(hitTest(before, at.x, at.y), { kind: 'node', id: 17 });
  await page.editRun(targetAt(before, at, 'drag')?.drag?.(at)(at).edit ?? assert.fail());
  const after = stageOf(page).currentFrame();
  assert.deepEqual(
    [before, after].map(({ trace }) => trace.header.inputs[17]),
    [1, 0],
  );
  assert.equal(Reflect.get(after.layout, 'graphId'), Reflect.get(before.layout, 'graphId'));
});

test('random turns are chance, and so make no exam question', async () => {
  const { store } = await pageWith('v=2&alg=neighbours&n=5&graph=star&update=random');
  assert.match(
    String(examObstacle(store.run() ?? assert.fail(), store.state(), 'diagram')),
    /a random voting order/,
  );
});
