// The picture of a network that relays items: every message in transit is drawn once and found
// where it is drawn; offline peers are struck through; items held, waiting messages, lost messages
// and cuts are drawn.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { following, ITEM, realIndex, smallIndex } from '../support/network-run.js';
import { hitTest } from '../../../www/views/stage/targets.js';
import { discContent } from '../../../www/algorithms/gossip/stage/nodes.js';
import { layOut } from '../../../www/views/stage/dots/layout.js';
import { slowTest } from '../support/slow-test.js';
import { draw, sceneAt } from '../support/stage.js';

const GOSSIP = 'v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy&churn=0.2';

slowTest('every message of any type is drawn once while it is in transit', () => {
  const run = realIndex(GOSSIP.replace('n=25', 'n=12'));
  const { departed, arrived } = run.trace.messages;
  for (const item of [null, run.net.list[4].id]) {
    for (let i = 1; i <= 30; i++) {
      const tick = Math.floor((run.trace.header.ticks * i) / 31);
      const expected = Array.from(departed, (_, id) => id).filter(
        (id) => departed[id] <= tick && tick < arrived[id],
      );
      const { drawn, text } = draw(sceneAt(run, { now: tick, ...following(item) }));
      assert.deepEqual(
        [...drawn].sort((a, b) => a - b),
        expected,
      );
      const marks = Array.from(text.matchAll(/data-message="(\d+)"/g), ([, id]) => Number(id));
      assert.deepEqual(
        marks.sort((a, b) => a - b),
        expected,
        `${item} at ${tick}`,
      );
      assert.doesNotMatch(text, /NaN|undefined|Infinity/);
    }
  }
});

test('a large network draws the copies that nodes store, and the selected node’s messages', () => {
  for (const gossip of ['flood', 'push&ttl=6', 'pull', 'push_pull&ttl=1']) {
    const run = realIndex(
      `v=2&alg=gossip&n=25&graph=random&client=conflicting&payments=2&gossip=${gossip}`,
    );
    const { events, messages, header } = run.trace;
    const stores = [...events.kind.keys()].filter(
      (row) => header.kinds[events.kind[row]] === 'store',
    );
    const isStored = (id) =>
      stores.some(
        (row) =>
          events.node[row] === messages.to[id] &&
          events.peer[row] === messages.from[id] &&
          events.time[row] === messages.arrived[id],
      );
    for (const row of stores.filter((_, i) => i % 8 === 0)) {
      const now = events.time[row] - 1;
      const flying = run.index.inFlight(now);
      const { drawn, text } = draw(sceneAt(run, { now }));
      assert.deepEqual(drawn, flying.filter(isStored), `${gossip} at ${now}`);
      assert.equal(text.match(/data-message=/g).length, drawn.length);
      const node = events.node[row];
      assert.deepEqual(
        draw(sceneAt(run, { now, selection: { kind: 'node', id: node } })).drawn,
        flying.filter((id) => isStored(id) || [messages.from[id], messages.to[id]].includes(node)),
      );
    }
  }
});

// A canvas throws an error for a negative radius, and then the stage would stop.
test('in a small frame the network is drawn, and the parts below it are left out', () => {
  const run = realIndex(GOSSIP);
  const item = run.net.list[3].id;
  const tick = run.trace.header.ticks / 2;
  const scene = sceneAt(run, { now: tick, ...following(item) });
  for (const width of [1, 200, 320, 720]) {
    for (const height of [1, 60, 120, 190, 240, 320]) {
      const where = `${width} x ${height}`;
      assert.doesNotMatch(draw(scene, { width, height }).text, /NaN|undefined|Infinity/, where);
      const { r, tally } = layOut(scene, { width, height });
      assert.ok(r > 0 && height - tally.nodesBottom < Math.max(60, height * 0.55), where);
    }
  }
  const texts = [120, 180, 300, 600].map(
    (height) => draw(sceneAt(run, { now: tick }), { width: 720, height }).text,
  );
  const shown = (/** @type {string} */ words) => texts.map((text) => text.includes(words));
  assert.deepEqual(shown('data-tally'), [false, true, true, true]);
});

test('a node and a message are found where they are drawn', () => {
  const scene = sceneAt(smallIndex(), { now: 3300 });
  const frame = draw(scene);
  const { layout, drawn } = frame;
  layout.nodes.forEach(({ x, y }, id) =>
    assert.deepEqual(hitTest(frame, x, y), { kind: 'node', id }),
  );
  assert.deepEqual([...drawn].sort(), [2, 4]);
  const { x, y } = layout.route(0, 2).at((3300 - 2100) / 2100);
  assert.deepEqual(hitTest(frame, x, y), { kind: 'message', id: 4 });
});

test('an offline node is struck through, and its label says so when it is selected', () => {
  const run = smallIndex();
  const struck = (/** @type {object} */ more) =>
    Array.from(draw(sceneAt(run, more)).text.matchAll(/data-offline="(\d+)"/g), ([, id]) => id);
  assert.deepEqual(
    [3499, 3500, 6000].map((tick) => struck({ now: tick })),
    [[], ['3'], []],
  );
  const selection = { kind: 'node', id: 3 };
  assert.match(draw(sceneAt(run, { now: 4000, selection })).text, />offline<\/text>.*>offline</s);
});

test('a node shows its version of the followed item, or the number of items it holds', () => {
  const run = smallIndex();
  const held = (/** @type {object} */ more) =>
    [0, 1, 2, 3].map((id) => discContent(sceneAt(run, more), id));
  assert.deepEqual(
    held({ now: 3000, ...following(ITEM) }).map(({ value }) => value),
    ['a', 'b', null, null],
  );
  assert.deepEqual(held({ now: 3000 })[1], { value: 'b' }, 'the only payment is followed');
  const three = realIndex('v=2&alg=gossip&n=4&payments=3');
  const parts = [0, three.trace.header.ticks].map(
    (tick) => discContent(sceneAt(three, { now: tick }), 1).parts,
  );
  assert.deepEqual(parts, [[], [['a', 3]]]);
});

test('the tally counts the versions of the followed item, and the nodes without one', () => {
  const run = smallIndex();
  const counts = (/** @type {number} */ tick) =>
    Array.from(
      draw(sceneAt(run, { now: tick, ...following(ITEM) })).text.matchAll(
        /data-tally="([^"]*)" data-count="(\d+)"/g,
      ),
      ([, name, count]) => `${name} ${count}`,
    );
  assert.deepEqual(counts(1000), []);
  assert.deepEqual(counts(4500), ['a 1', 'b 2', 'none 1 1']);
});

test('waiting messages are drawn at the node, and lost ones are marked for a moment', () => {
  const run = smallIndex();
  const { text } = draw(sceneAt(run, { now: 4300 }));
  assert.match(text, /data-inbox="2"/);
  assert.match(draw(sceneAt(run, { now: 5600 })).text, /data-undelivered="3"/);
  assert.doesNotMatch(draw(sceneAt(run, { now: 7600 })).text, /data-undelivered/);
});

test('a partition is drawn while it lasts', () => {
  const run = realIndex('v=2&alg=gossip&n=5&schedule=isolate-0-1-at-2ms,heal-at-3ms');
  assert.match(draw(sceneAt(run, { now: 2500 })).text, /data-partition/);
  assert.doesNotMatch(draw(sceneAt(run, { now: 3000 })).text, /data-partition/);
});

test('an item has a flag; pings and items that are not followed are drawn faintly', () => {
  const shown = (/** @type {number} */ tick) =>
    draw(sceneAt(smallIndex(), { now: tick })).messages.map(({ box, value }) => box && value);
  assert.deepEqual(shown(1500), ['a', 'b']);
  assert.deepEqual(shown(4100), [null]);
  const run = realIndex(GOSSIP);
  const [first, , , , later] = run.net.list;
  const hasFlags = (/** @type {number} */ followedItem) =>
    draw(sceneAt(run, { now: first.tick + 1, ...following(followedItem) })).messages.some(
      ({ content }) => content === 'value',
    );
  assert.deepEqual([first.id, later.id].map(hasFlags), [true, false]);
});

test('thousands of nodes are drawn as a field, and their messages in transit are counted', () => {
  const run = realIndex('v=2&alg=gossip&n=400&graph=regular&gossip=flood&until=1.2s');
  const { drawn, text } = draw(sceneAt(run, { now: 5000 }));
  assert.deepEqual(drawn, []);
  assert.match(text, /400 nodes, one square each/);
});
