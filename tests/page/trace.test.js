// The trace's reader and its index. A run of three generals that can be checked by hand, then real
// runs from the core, where every answer is compared with a slow scan of the whole trace.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import EXAMPLES from '../../www/pkg/examples.json' with { type: 'json' };
import { indexInSlices } from '../../www/trace/trace-index.js';
import { emptyCellValue, decode } from '../../www/trace/decode.js';
import { parse, run } from './support/core.js';
import { handMadeTrace } from './support/hand-made-trace.js';
import { runOf } from './support/store.js';
import { slowTest } from './support/slow-test.js';
import { indexTrace } from './support/trace-index.js';

/** @import { Trace } from '../../www/trace/decode.js' */

const R = 0;
const A = 1;

/** General 0 orders attack; 1 passes it on; 2, a traitor, tells 1 to retreat and then is silent. */
const SMALL = {
  hops: [0, 0, 0, 1, 0, 2].map((node) => ({ node })),
  messages: [
    { from: 0, to: 1, value: A, held: A, round: 1, queued: 0, departed: 0, arrived: 10, path: 0 },
    { from: 0, to: 2, value: A, held: A, round: 1, queued: 0, departed: 20, arrived: 30, path: 1 },
    { from: 1, to: 2, value: A, held: A, round: 2, queued: 10, departed: 10, arrived: 25, path: 2 },
    { from: 2, to: 1, value: R, held: A, round: 2, queued: 30, departed: 30, arrived: 50, path: 4 },
    {
      from: 2,
      to: 1,
      held: A,
      round: 2,
      queued: 40,
      departed: 40,
      arrived: 40,
      path: 4,
      outcome: 'withheld',
    },
  ].map((message) => ({ outcome: 'delivered', ...message })),
  events: [
    [0, 'send', 0, 1, 0, A],
    [0, 'send', 0, 2, 1, A],
    [0, 'depart', 0, 1, 0, A],
    [10, 'arrive', 1, 0, 0, A],
    [10, 'send', 1, 2, 2, A],
    [10, 'depart', 1, 2, 2, A],
    [20, 'depart', 0, 2, 1, A],
    [25, 'arrive', 2, 1, 2, A],
    [30, 'arrive', 2, 0, 1, A],
    [30, 'send', 2, 1, 3, R],
    [30, 'depart', 2, 1, 3, R],
    [40, 'withhold', 2, 1, 4, undefined],
    [50, 'arrive', 1, 2, 3, R],
    [60, 'decide', 1, undefined, undefined, R],
  ].map(([time, kind, node, peer, message, value]) => ({ time, kind, node, peer, message, value })),
};

const small = () => runOf(handMadeTrace('v=2&alg=om&n=3&faulty=2', { ticks: 60 }, SMALL));

test('a message is in flight from its departure until just before its arrival', () => {
  const { index } = small();
  assert.deepEqual([0, 9, 10, 20, 24, 25, 30, 40, 49, 50].map(index.inFlight), [
    [0],
    [0],
    [2],
    [2, 1],
    [2, 1],
    [1],
    [3],
    [3],
    [3],
    [],
  ]);
});

test('a message waits at the camp until its messenger leaves', () => {
  const { index } = small();
  assert.deepEqual(
    [0, 19, 20].map((tick) => index.queuedAtSender(tick, 0).length),
    [1, 1, 0],
  );
  assert.deepEqual([...index.queuedAtSender(5, 0)], [1]);
});

test('a shared messenger takes as long for the way back as for the way there', () => {
  const { index } = small();
  assert.deepEqual([9, 10, 19, 20].map(index.returning), [[], [0], [0], []]);
});

test('what was heard and decided is known for every tick', () => {
  const { index } = small();
  assert.deepEqual(
    [9, 10, 50].map((tick) => index.receivedCounts(tick, 1)),
    [
      [0, 0],
      [0, 1],
      [1, 1],
    ],
  );
  assert.deepEqual(
    [59, 60].map((tick) => index.decision(tick, 1)),
    [null, R],
  );
  assert.deepEqual([1, 2].map(index.decisionTick), [60, null]);
});

test('steps go to ticks with a row and stop at both ends', () => {
  const { index } = small();
  assert.deepEqual([0, 10, 59, 60].map(index.nextTick), [10, 20, 60, null]);
  assert.deepEqual([0, 5, 10, 60].map(index.previousTick), [null, 0, 0, 50]);
});

test('lies, silence and paths are found', () => {
  const { index } = small();
  assert.deepEqual([...index.lies], [3]);
  assert.ok(index.isLie(3) && !index.isLie(4), 'silence is not a lie');
  assert.deepEqual(
    [39, 40, 44, 45].map((tick) => [...index.withheld(tick, 5)]),
    [[], [4], [4], []],
  );
  assert.deepEqual(index.relayPath(3), [0, 2]);
  assert.deepEqual(index.messageCounts(30), { departed: 4, arrived: 3 });
});

test('a truncated buffer is refused', () => {
  const { buffer } = run('v=2&alg=om&n=3');
  for (const end of [0, 10, 40, -8]) assert.throws(() => decode(buffer.slice(0, end)), RangeError);
});

slowTest('the page knows every column that the core writes for an example', () => {
  for (const { text } of EXAMPLES) {
    if (parse(text).parsed.cost.band === 'refuse') continue;
    const trace = decode(run(text).buffer);
    for (const [table, { columns, length }] of Object.entries(trace.header.tables))
      for (const key of Object.keys(columns))
        assert.equal(Reflect.get(trace, table)?.[key]?.length, length, `${table}.${key}: ${text}`);
  }
});

/**
 * The same questions, answered by scanning the whole trace.
 * @param {Trace} trace
 */
function slowly({ header, events, messages }) {
  const ids = Array.from({ length: messages.length }, (_, id) => id);
  const all = Array.from({ length: events.length }, (_, event) => event);
  const { queued, departed, arrived, from } = messages;
  const told = (/** @type {number} */ id) => header.outcomes[messages.outcome[id]] !== 'withheld';
  const left = (/** @type {number} */ id) =>
    departed[id] === emptyCellValue(departed) ? arrived[id] : departed[id];
  return {
    inFlight: (/** @type {number} */ tick) =>
      ids.filter((id) => told(id) && departed[id] <= tick && tick < arrived[id]),
    waiting: (/** @type {number} */ tick, /** @type {number} */ node) =>
      ids.filter((id) => told(id) && from[id] === node && queued[id] <= tick && tick < left(id)),
    heard: (/** @type {number} */ tick, /** @type {number} */ node) =>
      header.values.map(
        (_, value) =>
          all.filter(
            (event) =>
              events.time[event] <= tick &&
              header.kinds[events.kind[event]] === 'arrive' &&
              events.node[event] === node &&
              events.value[event] === value,
          ).length,
      ),
  };
}

const RUNS = [
  'v=2&alg=om&n=4&m=2&faulty=2,3&order=attack',
  'v=2&alg=om&n=7&m=2&faulty=5,6&order=attack&strategy=split',
  'v=2&alg=om&n=7&m=2&faulty=3,6&order=attack&strategy=silent',
  'v=2&alg=om&n=6&m=2&faulty=4,5&order=attack&messengers=each',
  'v=2&alg=om&n=6&m=2&faulty=4&order=attack&loss=0.2&seed=3',
];

for (const text of RUNS) {
  test(`the index agrees with a scan of the whole trace: ${text}`, () => {
    const trace = decode(run(text).buffer);
    const [index, slow] = [indexTrace(trace), slowly(trace)];
    const sorted = (/** @type {Iterable<number>} */ ids) => [...ids].sort((a, b) => a - b);
    for (let i = 0; i <= 40; i++) {
      const tick = Math.floor((trace.header.ticks * i) / 40);
      assert.deepEqual(sorted(index.inFlight(tick)), slow.inFlight(tick), `in flight at ${tick}`);
      for (let node = 0; node < trace.header.n; node++) {
        assert.deepEqual(
          index.receivedCounts(tick, node),
          slow.heard(tick, node),
          `heard by ${node} at ${tick}`,
        );
        assert.deepEqual(
          sorted(index.queuedAtSender(tick, node)),
          slow.waiting(tick, node),
          `waiting at ${node} at ${tick}`,
        );
      }
    }
  });
}

test('the index of a large run is built in slices, and gives the same answers', async () => {
  const trace = decode(run('v=2&alg=om&n=13&m=3').buffer);
  const index = indexTrace(trace);
  let rests = 0;
  const sliced = await indexInSlices(trace, async () => {
    rests++;
  });
  assert.ok(rests >= 2);
  assert.deepEqual(sliced.lies, index.lies);
  assert.deepEqual([0, 20, 40].map(sliced.inFlight), [0, 20, 40].map(index.inFlight));
});

test('at the end the index has the counts of the report', () => {
  const { report, buffer } = run('v=2&alg=om&n=9&t=3&order=attack&rule=flat&tie=first');
  const trace = decode(buffer);
  const index = indexTrace(trace);
  assert.deepEqual(index.receivedCounts(trace.header.ticks, 1), [219, 41]);
  assert.deepEqual(index.receivedCounts(trace.header.ticks, 8), [174, 86]);
  assert.equal(index.messageCounts(trace.header.ticks).departed, report.messages.sent);
});
