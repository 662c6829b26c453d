// The facts that the core reports so that the page need not work them out. Each test derives them a
// second time, from the scenario's text or from the events. The oracles in `claims/` do the same for
// the blocks of a lottery.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range } from 'd3-array';
import LIMITS from '../../www/pkg/limits.json' with { type: 'json' };
import { eventKind, readCell } from '../../www/trace/decode.js';
import { parse } from './support/core.js';
import { lessonPage } from './support/lesson-page.js';
import { lessonOf } from './support/lessons.js';
import { load } from './support/store.js';

test('a parsed schedule entry has its kind, its tick, its nodes, its messages and its lie', () => {
  const lie = (/** @type {string} */ target) => ({ from: 3, target });
  const expected = {
    'corrupt-2-at-5ms': ['corrupt', 5000, [2], null, null],
    'isolate-1-4-at-6ms': ['isolate', 6000, [1, 4], null, null],
    'cut-1-from-2-at-7ms': ['cut', 7000, [1, 2], null, null],
    'heal-at-8ms': ['heal', 8000, [], null, null],
    'inject-3-to-1-round-2-says-a-at-9ms': ['inject', 9000, [3, 1], null, null],
    'alter-3-to-1-round-2-says-a': ['alter', null, [3, 1], '3-to-1-round-2', lie('3-to-1-round-2')],
    'drop-3-to-1-via-0-2-3': ['drop', null, [3, 1], '3-to-1-via-0-2-3', lie('3-to-1-via-0-2-3')],
    'drop-3-to-2-msg-1': ['drop', null, [3, 2], '3-to-2-msg-1', null],
    'delay-3-to-2-round-2-by-1ms': ['delay', null, [3, 2], '3-to-2-round-2', null],
  };
  const text = `v=2&alg=om&n=5&m=2&faulty=3&schedule=${Object.keys(expected)}`;
  const { schedule } = /** @type {import('../../www/pkg/types.js').ParsedScenario} */ (
    parse(text).parsed
  );
  assert.deepEqual(
    Object.fromEntries(
      schedule.map((one) => [
        one.text,
        [one.kind, one.tick, one.nodes, one.target ?? null, one.lie ?? null],
      ]),
    ),
    expected,
  );
  assert.deepEqual(
    load(text).report.schedule?.map((one) => one.lie ?? null),
    schedule.map((one) => one.lie ?? null),
  );
});

test('a node of Ben-Or counts the first proposal of each sender that arrives before it concludes', () => {
  const FAULTS = [
    't=1&strategy=equivocate',
    'f=1&miss=1',
    'f=2&variant=crash&schedule=crash-1-at-15ms,restart-1-at-40ms',
    'f=1&schedule=duplicate-0-to-1-round-1-by-1ms,inject-2-to-3-round-2-phase-2-says-b-at-1ms',
  ];
  for (const [seed, faults] of [...FAULTS, ...FAULTS, ...FAULTS].entries()) {
    const scenario = `v=2&alg=ben-or&n=7&rounds=8&${faults}&seed=${seed}`;
    const { trace, index } = load(scenario);
    const { events, messages, proposals } = trace;
    const conclusions = range(events.length).filter(
      (event) =>
        ['hold', 'toss', 'decide'].includes(eventKind(trace, event)) && events.round[event] > 0,
    );
    assert.ok(conclusions.length > 0, scenario);
    for (const event of conclusions) {
      const [node, round] = [events.node[event], events.round[event]];
      const arrived = [...index.arrivals(Infinity, node)]
        .filter((arrival) => arrival < event)
        .map((arrival) => events.message[arrival])
        .filter((id) => messages.round[id] === round && messages.phase[id] === 2);
      const firsts = arrived.filter(
        (id) => id === arrived.find((other) => messages.from[other] === messages.from[id]),
      );
      const rows = range(proposals.length).filter(
        (row) => proposals.node[row] === node && proposals.round[row] === round,
      );
      const received = rows.filter((row) => readCell(proposals.message, row) !== null);
      assert.deepEqual(
        received.map((row) => [proposals.message[row], proposals.value[row]]),
        firsts.map((id) => [id, messages.value[id]]),
        scenario,
      );
      // The node's own proposal is the only one without a message.
      assert.ok(rows.length <= received.length + 1, scenario);
      assert.ok(rows.length >= 7 - Number(trace.header.settings.f), scenario);
    }
  }
});

test('the declared limits of SM(m) are the greatest settings that the core accepts', () => {
  const { signed_generals: n, signed_depth: m } = LIMITS;
  const accepts = (/** @type {string} */ settings) => parse(`v=2&alg=sm&${settings}`).ok;
  assert.deepEqual([`n=${n}`, `n=${n + 1}`].map(accepts), [true, false]);
  assert.deepEqual([`n=20&m=${m}`, `n=20&m=${m + 1}`].map(accepts), [true, false]);
});

test('a lesson pauses at the ticks of the entries in the solution of a task', async () => {
  const lesson = lessonOf('paxos', 'en');
  const page = lessonPage({ load: () => lesson });
  const step = lesson.steps.findIndex(({ task }) => task?.solution?.includes('timeout-2-at-8ms'));
  await page.control.open('paxos', step);
  assert.deepEqual(page.store.state().rules.pauses, [0, 8000, 23_000]);
});

test('a lesson says so if the core cannot tell it where to pause', async () => {
  const { commands, control, store } = lessonPage();
  commands.queryOnce = () => Promise.reject(new Error('The worker has crashed.'));
  const step = lessonOf('paxos').steps.findIndex(({ task }) => task?.want);
  await control.open('paxos', step);
  assert.match(JSON.stringify(store.state().notices), /The worker has crashed/);
});
