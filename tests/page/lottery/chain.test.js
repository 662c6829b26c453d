// The tree of blocks, checked with whole runs of the core, block by block.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decode } from '../../../www/trace/decode.js';
import { run } from '../support/core.js';
import { chainOf } from '../../../www/algorithms/lottery/chain.js';

/** @import { Chain } from '../../../www/algorithms/lottery/chain.js' */

const LOTTERIES = [
  'v=2&alg=lottery&n=12&client=conflicting&network=p2psimpy&block_time=200ms&until=9s',
  'v=2&alg=lottery&n=10&client=conflicting&payments=9&draw=slots&winners=2' +
    '&block_time=300ms&until=8s',
];

for (const text of LOTTERIES) {
  test(`the tree agrees with the blocks: ${text}`, () => {
    const trace = decode(run(text).buffer);
    const { events, header } = trace;
    const { blocks, block_payments: payments } = trace;
    const chain = chainOf({ trace });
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
        assert.equal(chain.isAncestorOrSelf(one.position, position), ids.has(one.id));
      }
    }
    const moves = [header.kinds.indexOf('head'), header.kinds.indexOf('reorganise')];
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
