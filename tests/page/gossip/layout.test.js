// The layout of a network: peers are inside and apart, and the same run always has the same layout,
// in which the client moves no node.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { minDistance } from '../../../www/draw/points.js';
import { computePositions } from '../../../www/views/stage/dots/arrangements.js';
import { layOut } from '../../../www/views/stage/dots/layout.js';
import { sampleOf } from '../support/level.js';
import { realIndex } from '../support/network-run.js';
import { sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';

const SIZES = [
  [390, 480],
  [708, 440],
  [1100, 620],
];
const GOSSIP = 'v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy&churn=0.2';

test('the nodes of a real run stand inside the stage and apart, the same at every time', () => {
  const scene = sceneAt(realIndex(GOSSIP));
  for (const [width, height] of SIZES) {
    const { nodes, r, tally } = layOut(scene, { width, height });
    const where = `${width} x ${height}`;
    nodes.forEach(({ x, y }, i) => {
      assert.ok(x >= r && x <= width - r && y >= r && y <= tally.nodesBottom, where);
      for (const other of nodes.slice(0, i))
        assert.ok(Math.hypot(x - other.x, y - other.y) >= 1.9 * r, where);
    });
    assert.deepEqual(layOut({ ...scene, now: 5000 }, { width, height }).nodes, nodes);
  }
});

const GRAPHS = ['ring', 'star', 'grid', 'torus', 'random', 'regular', 'small_world', 'scale_free'];

test('a client moves no node, and stands apart from all of them', () => {
  const networks = GRAPHS.flatMap((graph) => [9, 25, 56].map((n) => `n=${n}&graph=${graph}`));
  for (const network of sampleOf(networks, { quick: 4 })) {
    const gossip = load(`v=2&alg=gossip&${network}&graph_seed=7&client=conflicting&payments=1`);
    const vote = load(`v=2&alg=neighbours&${network}&graph_seed=7&rounds=1`);
    const [withClient, without] = [gossip, vote].map(({ trace }) => computePositions(trace.header));
    assert.deepEqual(withClient, without, network);
    const { nodes } = layOut(sceneAt(gossip), { width: 900, height: 520 });
    // The middle of a grid's cell is the best that a client can get.
    assert.ok(minDistance(nodes) >= 0.6 * minDistance(nodes.slice(0, -1)), network);
  }
});
