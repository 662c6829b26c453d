// The layouts of a network: peers are inside and apart, the same run always has the same layout,
// and each layout shows its property: regions, hops or the order of arrival.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { byHops, byRegion, byRace, hopsFrom } from '../../www/views/stage/dots/arrangements.js';
import { realIndex, smallIndex } from './support/network-run.js';
import { arrangementsOf, layOut } from '../../www/views/stage/dots/layout.js';
import { sceneAt } from './support/stage.js';

/** @import { Arrangement } from '../../www/views/stage/dots/arrangements.js' */
/** @import { Layout } from '../../www/store/state.js' */

const AREA = { x: 0, y: 0, width: 900, height: 480 };
const SIZES = [
  [390, 480],
  [708, 440],
  [1100, 620],
];
const GOSSIP = 'v=1&alg=gossip&n=25&loc=course&downtime=random&bandwidth=free&validate=off';

/** @param {Arrangement} arranged @param {string} where */
function apart({ nodes, r }, where) {
  nodes.forEach((one, i) =>
    nodes.slice(0, i).forEach((other) => {
      assert.ok(Math.hypot(one.x - other.x, one.y - other.y) >= 1.9 * r, where);
    }),
  );
}

test('hops are counted along the edges, and who is cut off is infinitely far', () => {
  assert.deepEqual(
    hopsFrom(
      5,
      [
        [0, 1],
        [1, 2],
        [2, 3],
      ],
      [0],
    ),
    [0, 1, 2, 3, Infinity],
  );
  assert.deepEqual(
    hopsFrom(
      4,
      [
        [0, 1],
        [1, 2],
        [2, 3],
      ],
      [0, 3],
    ),
    [0, 1, 1, 0],
  );
  assert.deepEqual(hopsFrom(3, [], [1]), [1, 0, 1]);
});

test('by hops, nodes that are farther away are farther out', () => {
  const hops = [0, 1, 1, 1, 2, 2, 2, 2, Infinity];
  const arranged = byHops(hops, AREA);
  apart(arranged, 'hops');
  const away = arranged.nodes.map(({ x, y }) => Math.hypot((x - 450) / 450, (y - 240) / 240));
  for (const [one, other] of [
    [0, 1],
    [3, 4],
    [7, 8],
  ])
    assert.ok(away[one] < away[other]);
  assert.equal(arranged.rings?.length, 2);
});

// Seed row 29.
test('by place, every node is in its own region, and no two regions touch', () => {
  for (const places of [1, 2, 3, 4, 6]) {
    const place = Array.from({ length: 30 }, (_, id) => (id * 7) % places);
    const arranged = byRegion(place, places, AREA);
    apart(arranged, `${places} places`);
    const regions = arranged.regions ?? [];
    arranged.nodes.forEach(({ x, y }, id) =>
      regions.forEach((oval, region) => {
        const inside = Math.hypot((x - oval.x) / oval.rx, (y - oval.y) / oval.ry) < 1;
        assert.equal(inside, region === place[id], `${places} places, node ${id}`);
      }),
    );
  }
});

test('by arrival, earlier nodes are farther left, and nodes without the item are apart', () => {
  const ticks = [0, 100, 105, 110, 400, 900, null, null];
  for (const width of [330, 900]) {
    const arranged = byRace(ticks, { ...AREA, width });
    apart(arranged, `race in ${width}`);
    const xs = arranged.nodes.map(({ x }) => x);
    for (let i = 1; i < 6; i++) assert.ok(xs[i] > xs[i - 1]);
    const { race } = arranged;
    assert.ok(race && xs[6] > race.right && xs[7] > race.right);
  }
});

test('by arrival, hundreds of nodes at one moment all have their place', () => {
  const { nodes, r } = byRace(
    Array.from({ length: 300 }, () => 5),
    AREA,
  );
  assert.equal(nodes.length, 300);
  assert.ok(r > 0 && nodes.every(({ x, y }) => Number.isFinite(x) && Number.isFinite(y)));
});

test('every layout of a real run stands inside the stage, the same at every time', () => {
  const run = realIndex(GOSSIP);
  const layouts = arrangementsOf(run, 'force').offered;
  assert.deepEqual(layouts, ['place', 'force', 'hops', 'race']);
  for (const layout of layouts) {
    for (const [width, height] of SIZES) {
      const scene = sceneAt(run, { layout, followedItem: run.net.list[3].id });
      const plan = layOut(scene, { width, height });
      const where = `${layout} in ${width} x ${height}`;
      apart(plan, where);
      plan.nodes.forEach(({ x, y }) =>
        assert.ok(x >= plan.r && x <= width - plan.r && y >= plan.r && y <= plan.charts.top, where),
      );
      assert.deepEqual(layOut({ ...scene, t: 5000 }, { width, height }).nodes, plan.nodes);
    }
  }
});

test('if a run does not allow a layout, it gets another one', () => {
  const { trace } = smallIndex();
  assert.equal(arrangementsOf({ trace }, 'place').shown, 'place');
  const nowhere = smallIndex({ places: [], place: [] });
  assert.equal(arrangementsOf(nowhere, 'place').shown, 'force');
  const layouts = /** @type {Layout[]} */ (['place', 'race']);
  const crowd = { ...trace.header, n: 1000 };
  assert.deepEqual(
    layouts.map((layout) => arrangementsOf({ trace: { ...trace, header: crowd } }, layout).shown),
    ['force', 'force'],
  );
});
