// The layout of a network: peers are inside and apart, and the same run always has the same layout.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { layOut } from '../../../www/views/stage/dots/layout.js';
import { realIndex } from '../support/network-run.js';
import { sceneAt } from '../support/stage.js';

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
