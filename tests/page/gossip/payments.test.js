// Which items peers hold, checked with a run that is small enough to count by hand, and with whole
// runs of the core, counted row by row.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sum } from 'd3-array';
import { decode } from '../../../www/trace/decode.js';
import { VERSION } from '../../../www/algorithms/gossip/payments.js';
import { run } from '../support/core.js';
import { handMadeTrace } from '../support/hand-made-trace.js';
import { DEFAULT_TABLE, tableModel } from '../../../www/algorithms/gossip/table/model.js';
import { runOf } from '../support/store.js';
import { gossipQueries } from '../../../www/algorithms/gossip/queries.js';

/** @import { Payments } from '../../../www/algorithms/gossip/payments.js' */

const NAMES = Array.from({ length: 26 }, (_, i) => i + 1).join(',');
const CRASHES =
  'v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy&churn=0.2' + `&names=${NAMES}`;

const store = (
  /** @type {number} */ time,
  /** @type {number} */ node,
  /** @type {number} */ about,
  /** @type {number} */ value,
  /** @type {number} */ peer = 3,
) => ({ time, kind: 'store', node, about, value, peer });

/** Three peers, the client 3, two items: 70 in two versions and 71 in one. */
const SMALL = {
  events: [
    { time: 10, kind: 'produce', node: 3, about: 70 },
    store(12, 0, 70, VERSION.a),
    store(14, 1, 70, VERSION.b),
    { time: 20, kind: 'produce', node: 3, about: 71 },
    store(22, 2, 71, VERSION.a, 0),
    store(25, 2, 70, VERSION.tampered, 1),
    store(30, 0, 71, VERSION.a),
  ],
  messages: [
    {
      from: 3,
      to: 0,
      round: 1,
      queued: 10,
      departed: 10,
      arrived: 12,
      path: 0,
      outcome: 0,
      kind: 'item',
      about: 70,
      bytes: 250,
      handled: 12,
      contents: 0,
      count: 1,
    },
    {
      from: 3,
      to: 1,
      round: 1,
      queued: 10,
      departed: 10,
      arrived: 14,
      path: 0,
      outcome: 0,
      kind: 'item',
      about: 70,
      bytes: 260,
      handled: 14,
      contents: 1,
      count: 1,
    },
    {
      from: 0,
      to: 2,
      round: 2,
      queued: 21,
      departed: 21,
      arrived: 22,
      path: 0,
      outcome: 0,
      kind: 'ping',
      about: undefined,
      bytes: 20,
      handled: 22,
      contents: 2,
      count: 0,
    },
  ],
  contents: [
    { payment: 70, value: 0 },
    { payment: 70, value: 1 },
  ],
  payments: [
    {
      tick: 10,
      id: 70,
      client: 3,
      counter: 1,
      versions: 2,
      amount_a: 4,
      balance_a: 96,
      amount_b: 9,
      balance_b: 91,
    },
    {
      tick: 20,
      id: 71,
      client: 3,
      counter: 2,
      versions: 1,
      amount_a: 95,
      balance_a: -4,
      amount_b: 0,
      balance_b: 0,
    },
  ],
  hashes: Array.from({ length: 80 }, (_, i) => ({ letter: i < 40 ? 65 + (i % 20) : 0 })),
};

function small() {
  const trace = handMadeTrace('v=2&alg=gossip&n=3&network=p2psimpy', { ticks: 100 }, SMALL);
  return gossipQueries({ trace }).payments;
}

test('an item has its versions, its hashes, and the one that the client recorded', () => {
  const items = small();
  assert.equal(items.payment(72), null);
  const [two, one] = items.list;
  assert.equal(two.record, VERSION.b);
  assert.equal(one.record, VERSION.a);
  assert.deepEqual(
    two.versions.map(({ amount, balance }) => [amount, balance]),
    [
      [4, 96],
      [9, 91],
    ],
  );
  assert.equal(two.versions[1].hash, 'ABCDEFGHIJKLMNOPQRST');
  assert.equal(one.versions[0].balance, -4);
  assert.equal(items.countMadeUntil(9), 0);
  assert.equal(items.countMadeUntil(19), 1);
});

test('what a node holds, since when and from whom, follows the moment', () => {
  const items = small();
  assert.equal(items.held(11, 0, 0), null);
  assert.equal(items.held(12, 0, 0)?.value, VERSION.a);
  assert.deepEqual([items.held(99, 2, 1)?.since, items.held(99, 2, 1)?.from], [22, 0]);
  assert.deepEqual(Array.from(items.arrivals(99, 2), items.positionAt), [1, 0]);
  assert.deepEqual(Array.from(items.arrivals(24, 2), items.positionAt), [1]);
  assert.equal(items.stored(24), 3);
});

test('a run without items gives no items', () => {
  const plain = gossipQueries({ trace: decode(run('v=2&alg=om&n=4').buffer) });
  assert.deepEqual(plain.payments.list, []);
});

for (const text of [
  CRASHES,
  `${CRASHES}&gossip=push&seed=9`,
  'v=2&alg=gossip&n=12&client=honest&gossip=flood&until=3s&t=3&strategy=tamper',
]) {
  test(`the index agrees with the rows: ${text.slice(0, 60)} …`, () => {
    const { buffer, report } = run(text);
    const trace = decode(buffer);
    const { header, events } = trace;
    const items = gossipQueries({ trace }).payments;
    const stored = header.kinds.indexOf('store');
    for (const share of [0.3, 0.5, 1]) {
      const tick = Math.floor(header.ticks * share);
      const held = items.list.map(() => new Map());
      for (let event = 0; event < events.length && events.time[event] <= tick; event++) {
        const item = items.payment(events.about[event]);
        if (events.kind[event] === stored && item)
          held[item.position].set(events.node[event], event);
      }
      const table = tableModel(runOf(trace, report), tick, DEFAULT_TABLE);
      let wrongCount = 0;
      for (let node = 0; node < items.nodeCount; node++) {
        let [wrong, spent] = [0, 0];
        for (const item of items.list) {
          const event = held[item.position].get(node);
          assert.equal(items.held(tick, node, item.position)?.event, event);
          if (event !== undefined && events.value[event] !== item.record) wrong++;
          if (event !== undefined) spent += item.versions[events.value[event]]?.amount ?? 0;
        }
        assert.equal(sum(table.rows[node].counts), wrong);
        assert.equal(table.rows[node].balance, 100 - spent);
        wrongCount += wrong;
      }
      if (share === 1 && !text.includes('honest'))
        assert.ok(wrongCount > 0, 'some nodes hold another version than the client');
    }
  });
}
