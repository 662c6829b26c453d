// The index of a network, for a run that is small enough to check by hand: who is online and who
// listens, which messages wait in an inbox, how a payment spreads, and what a message contains.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  carriedVersions,
  isControlMessage,
  paymentIds,
} from '../../../www/algorithms/gossip/messages.js';
import { messageKind } from '../../../www/trace/fields.js';
import { ITEM, realIndex, smallIndex } from '../support/network-run.js';

const CRASHES = 'v=2&alg=gossip&n=12&client=conflicting&network=p2psimpy&churn=0.2';

test('a node is offline from its crash until it returns, and at the end if it never does', () => {
  const { faults } = smallIndex().index;
  assert.deepEqual(
    [3499, 3500, 5999, 6000, 7999, 8000, 9999].map((tick) => faults.isOffline(tick, 3)),
    [false, true, true, false, false, true, true],
  );
  assert.equal(faults.isOffline(9999, 0), false);
});

test('listening has a direction and an end', () => {
  const { net } = smallIndex();
  assert.deepEqual(
    [99, 100, 5600].map((tick) => net.links.directions(tick, 1, 2)),
    [0, 2, 1],
  );
});

test('a message is in transit until it arrives, then in the inbox until it is handled', () => {
  const { index, net } = smallIndex();
  assert.deepEqual(index.inFlight(1500), [0, 1]);
  assert.deepEqual(index.inFlight(2000), [1]);
  assert.deepEqual([...net.inboxes(2000)], [[0, [0]]]);
  assert.deepEqual([...net.inboxes(2600)], []);
  assert.deepEqual([...net.inboxes(4300)], [[2, [2, 4]]]);
});

test('a message to an offline node is lost and never waits', () => {
  const { trace, net } = smallIndex();
  const [event, ...others] = net.undelivered(5600, 200);
  assert.equal(trace.events.message[event], 3);
  assert.deepEqual(others, []);
  assert.deepEqual(net.undelivered(5800, 200), []);
  assert.ok(![...net.inboxes(5500).keys()].includes(3));
});

test('for each payment it is known who got it from whom', () => {
  const { net } = smallIndex();
  const spread = net.spread(ITEM);
  assert.ok(spread);
  assert.deepEqual(
    spread.order.map(({ node, value, from }) => [node, value, from]),
    [
      [0, 0, 4],
      [1, 1, 4],
      [2, 1, 1],
    ],
  );
  assert.equal(spread.receiptByNode[3], null);
  assert.equal(spread.receiptByNode[4]?.value, 1);
  assert.equal(net.spread(7), null);
});

test('what a node holds is counted by version, and a client holds what it made', () => {
  const { net } = smallIndex();
  assert.deepEqual(net.holds(2599, 0), { count: 0, values: [0, 0, 0] });
  assert.deepEqual(net.holds(2600, 0), { count: 1, values: [1, 0, 0] });
  assert.deepEqual(net.holds(1000, 4), { count: 1, values: [0, 1, 0] });
});

test('every type of message belongs to a class, and its contents are known', () => {
  const { trace } = smallIndex();
  assert.deepEqual(carriedVersions(trace, 2), [{ payment: ITEM, value: 1 }]);
  assert.deepEqual([carriedVersions(trace, 4), paymentIds(trace, 4)], [[], []]);
  assert.equal(messageKind(trace, 4), 'ping');
  assert.deepEqual(
    Array.from(trace.messages.kind, (_, id) => isControlMessage(trace, id)),
    Array.from(trace.messages.kind, (_, id) =>
      ['ping', 'request'].includes(messageKind(trace, id)),
    ),
  );
});

test('in a real run the inboxes and the payments of each node agree with the messages', () => {
  const { trace, net } = realIndex(CRASHES);
  const { arrived, handled, to, outcome } = trace.messages;
  const delivered = trace.header.outcomes.indexOf('delivered');
  for (let i = 1; i <= 40; i++) {
    const tick = Math.floor((trace.header.ticks * i) / 41);
    const waiting = Array.from(arrived, (_, id) => id).filter(
      (id) => outcome[id] === delivered && arrived[id] <= tick && tick < handled[id],
    );
    const found = [...net.inboxes(tick)].flatMap(([node, ids]) => ids.map((id) => [id, node]));
    assert.deepEqual(
      found.sort(([a], [b]) => a - b),
      waiting.map((id) => [id, to[id]]),
    );
    for (let node = 0; node < net.nodeCount; node++) {
      const held = net.list.filter(
        ({ id }) => (net.spread(id)?.receiptByNode[node]?.tick ?? Infinity) <= tick,
      );
      assert.equal(net.holds(tick, node).count, held.length);
    }
  }
  assert.ok(net.list.length > 10);
});
