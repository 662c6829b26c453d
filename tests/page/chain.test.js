// The tree of blocks and the merchant's ledger, checked with a fork that is small enough to follow
// by hand, and with whole runs of the core, block by block.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { GENESIS, GENESIS_ID } from '../../www/families/payments/chain.js';
import { tablesOf } from '../../www/families/payments/tables.js';
import { decode } from '../../www/trace/decode.js';
import { indexTrace } from '../../www/trace/trace-index.js';
import { run } from './support/core.js';
import { encode, kind } from './support/trace-buffer.js';
import { readersOf } from '../../www/families/payments/readers.js';

/** @import { Chain } from '../../www/families/payments/chain.js' */
/** @import { Ledger } from '../../www/families/payments/ledger.js' */

const LOTTERIES = [
  'v=2&alg=lottery&n=12&client=conflicting&network=p2psimpy&block_time=200ms&until=9s',
  'v=2&alg=lottery&n=10&client=conflicting&payments=9&draw=slots&winners=2' +
    '&block_time=300ms&until=8s',
];

const row = (
  /** @type {string} */ name,
  /** @type {number} */ time,
  /** @type {number} */ node,
  /** @type {number} */ about,
  rest = {},
) => ({ kind: kind(name), time, node, about, ...rest });
const block = (
  /** @type {number} */ tick,
  /** @type {number} */ id,
  /** @type {number} */ parent,
  /** @type {number} */ height,
  /** @type {number} */ payments,
  count = 1,
) => ({ tick, id, parent, height, miner: id % 3, payments, count });

/**
 * Three peers and the client 3. Block 11 pays a; 12 beside it pays b, and 13 on top of 12 makes
 * the merchant, peer 0, leave 11 after it has shipped. Block 14 on 13 pays the other version too.
 */
const FORK = {
  header: {
    algorithm: 'lottery',
    commander: null,
    order: null,
    n: 4,
    clients: 1,
    ticks: 100,
    values: ['a', 'b'],
    regions: [],
    region_of: [],
    payments: { balance: 100, merchant: 0, confirmations: 1 },
  },
  hops: [],
  messages: [],
  events: [
    row('store', 5, 0, 70, { value: 0 }),
    row('mine', 10, 2, 11, { round: 1 }),
    row('head', 10, 2, 11, { round: 1 }),
    row('mine', 12, 0, 12, { round: 1 }),
    row('head', 13, 1, 12, { round: 1 }),
    row('head', 15, 0, 11, { round: 1 }),
    row('ship', 15, 0, 70, { value: 0, round: 1 }),
    row('head', 30, 1, 13, { round: 2 }),
    row('reorganise', 32, 0, 13, { round: 1 }),
    row('reverse', 32, 0, 70, { value: 0 }),
    row('reorganise', 35, 2, 13, { round: 1 }),
    row('head', 50, 1, 14, { round: 3 }),
  ],
  carried: {
    contents: [],
    hashes: [],
    payments: [
      {
        tick: 2,
        id: 70,
        client: 3,
        counter: 1,
        versions: 2,
        amount_a: 4,
        balance_a: 96,
        amount_b: 9,
        balance_b: 91,
      },
    ],
    blocks: [
      block(10, 11, GENESIS_ID, 1, 0),
      block(12, 12, GENESIS_ID, 1, 1),
      block(30, 13, 12, 2, 0, 0),
      block(48, 14, 13, 3, 0),
    ],
    block_payments: [
      { payment: 70, value: 0 },
      { payment: 70, value: 1 },
    ],
  },
};

function fork() {
  const trace = decode(encode(FORK));
  const index = indexTrace(trace);
  return {
    index,
    chain: /** @type {Chain} */ (readersOf({ trace }).chain),
    ledger: /** @type {Ledger} */ (readersOf({ trace }).ledger),
  };
}

// Seed row 51.
test('heads follow growth and reorganisation; the chain of most heads is the main one', () => {
  const { chain } = fork();
  const idAt = (/** @type {number} */ position) => chain.blocks[position]?.id ?? GENESIS;
  assert.equal(chain.head(9, 0), GENESIS);
  assert.equal(idAt(chain.head(20, 0)), 11);
  assert.equal(idAt(chain.head(32, 0)), 13);
  assert.equal(idAt(chain.best(20)), 11);
  assert.equal(idAt(chain.best(99)), 13);
  assert.deepEqual(
    chain.reorganisations.map(({ tick, node, left }) => [tick, node, left]),
    [
      [32, 0, 1],
      [35, 2, 1],
    ],
  );
});

test('the merchant loses what it shipped if its chain does not hold the payment', () => {
  const { ledger } = fork();
  const entryAt = (/** @type {number} */ tick) => ledger.entries(tick)[0];
  assert.equal(ledger.entries(1).length, 0);
  assert.deepEqual([entryAt(3).seen, entryAt(6).seen?.tick, entryAt(6).depth], [null, 5, 0]);
  assert.deepEqual([entryAt(20).unpaid, entryAt(40).unpaid], [false, true]);
  const { shipped, reversed, depth } = entryAt(99);
  assert.deepEqual([shipped?.tick, reversed?.tick, depth], [15, 32, 2]);
  assert.deepEqual([ledger.lost(20), ledger.lost(99)], [0, 4]);
});

for (const text of LOTTERIES) {
  test(`the tree agrees with the blocks: ${text}`, () => {
    const trace = decode(run(text).buffer);
    const { events, header } = trace;
    const { blocks, block_payments: payments } = tablesOf(trace);
    const chain = /** @type {Chain} */ (readersOf({ trace }).chain);
    const table = new Map(Array.from({ length: blocks.length }, (_, i) => [blocks.id[i], i]));
    /**
     * The ids from a block down to the first one.
     * @param {number} id
     */
    const walk = (id) => {
      const ids = [];
      for (let at = table.get(id); at !== undefined; at = table.get(blocks.parent[at])) {
        ids.push(blocks.id[at]);
      }
      return ids;
    };
    assert.ok(chain.blocks.length > 10);
    const ends = chain.blocks.filter(({ position }) => position % 7 === 0);
    for (const { id, position, height } of ends) {
      const ids = new Set(walk(id));
      assert.equal(ids.size, height);
      for (const one of chain.blocks) {
        assert.equal(chain.within(one.position, position), ids.has(one.id));
      }
    }
    const moves = ['head', 'reorganise'].map((name) => header.kinds.indexOf(name));
    for (const share of [0.2, 0.7, 1]) {
      const tick = Math.floor(header.ticks * share);
      const last = new Map();
      for (let at = 0; at < events.length && events.time[at] <= tick; at++) {
        if (moves.includes(events.kind[at])) last.set(events.node[at], events.about[at]);
      }
      for (let node = 0; node < header.n - header.clients; node++) {
        assert.equal(chain.blocks[chain.head(tick, node)]?.id, last.get(node));
      }
    }
    const paid = chain.blocks.reduce((sum, one) => sum + one.payments.length, 0);
    assert.equal(paid, payments.length);
  });
}
