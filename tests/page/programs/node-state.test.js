// States and timers reach the page through the trace. The states are compared with a second
// method, the replay of the program; the timers with times that are worked out by hand.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dataText, fieldsText } from '../../../www/trace/fields.js';
import { hasRecordedStates, stateAt } from '../../../www/trace/node-state.js';
import { valueName } from '../../../www/trace/votes.js';
import { asArray, stateAt as recordedAt } from '../../../www/trace/node-state.js';
import { call } from '../support/core.js';
import { load, storeAt, inspect } from '../support/store.js';

/** @import { Run } from '../../../www/trace/run.js' */

/** @param {string} text */
const program = (text, settings = 'alg=program&n=2&t=0') =>
  `v=2&${settings}&py=${encodeURIComponent(text)}`;

/**
 * @param {Run} run
 * @returns {string} the state of node 0
 */
const shown = ({ trace }, tick = Infinity) =>
  fieldsText([...(stateAt(trace, tick, 0)?.fields ?? [])]);

/**
 * @param {string} scenario
 * @returns {string} the card of node 0
 */
function card(scenario, share = 1) {
  const store = storeAt(scenario, share);
  return inspect(store, { kind: 'node', id: 0 });
}

const COUNTING = `
seen = []
def start(me):
    me.votes = []
    me.broadcast('a')
def receive(me, message):
    me.votes.append(message.value)
def end_round(me, round):
    me.decide('a' if len(me.votes) == 2 and not seen else 'b')
`;

const TIMERS = `
def start(me):
    for ms, name in (30, 'beat'), (10, 'beat'), (500, 'late'), (900, 'late'):
        me.wake_in(ms, name)
    me.cancel('never set')
def wake(me, name):
    if me.now == 10:
        me.cancel('late')
        me.wake_in(30, 'late')
def end_round(me, round):
    me.decide('a')
`;

/** @type {(...moment: Parameters<typeof recordedAt>) => unknown[]} */
const logAt = (...moment) => asArray(recordedAt(...moment)?.fields.get('log') ?? []);

test('the recorded states of a program are those of a replay', () => {
  const { trace } = load(
    program(
      `
def start(me):
    me.role, me.term, me.log, me.committed = 'follower', 0, [], 0
    me.broadcast(term=1)
def receive(me, message):
    me.log.append((message.term, message.sender))
    if len(me.log) in (3, 6):
        me.role, me.term, me.committed = me.toss(), me.term + 1, len(me.log)
        me.broadcast(term=me.term + 1)`,
      'alg=program&n=3&t=0',
    ),
  );
  assert.equal(logAt(trace, Infinity, 2).length, 9);
  for (const tick of new Set(trace.changes.time)) {
    for (const node of [0, 1, 2]) {
      const variables = call({ program_call: { tick, node } })?.variables ?? [];
      const { fields } = stateAt(trace, tick, node) ?? assert.fail();
      for (const name of ['role', 'term', 'log', 'committed']) {
        const replayed = variables.find((one) => one.name === name)?.value;
        assert.equal(dataText(fields.get(name) ?? null), replayed, `${name} of ${node} at ${tick}`);
      }
    }
  }
});

test('the recorded values of built-in voters are those of the rows', () => {
  for (const text of ['alg=ben-or&n=6&t=1', 'alg=neighbours&n=9&graph=random&t=2']) {
    const { trace, index } = load(`v=2&${text}`);
    for (const [at, tick] of trace.changes.time.entries()) {
      const node = trace.changes.node[at];
      assert.equal(
        stateAt(trace, tick, node)?.fields.get('value'),
        valueName(trace.header, index.votes.heldValue(tick, node)),
      );
    }
  }
});

test('a long log has all its entries', () => {
  const { trace } = load(
    program("def start(me):\n    me.log, me.committed = [(i, 'x, [y') for i in range(200)], 7\n"),
  );
  const log = logAt(trace, 0, 1);
  assert.deepEqual([log.length, log[199]], [200, { tuple: [199, 'x, [y'] }]);
});

test('show chooses the fields, and may leave one out later', () => {
  const run = load(
    program(`${COUNTING}def show(me):
    return {'votes': me.votes} if len(me.votes) < 2 else {'all': range(2), 3: 2 ** 70}\n`),
  );
  assert.equal(shown(run, 0), "votes=['a']");
  assert.equal(shown(run), 'all=range(0, 2), 3=1180591620717411303424');
});

test('nothing that show does changes the run, and its errors stand in place of the state', () => {
  const { digest, output } = load(program(COUNTING)).report;
  for (const [body, expected] of /** @type {[string, RegExp][]} */ ([
    ["me.votes.clear(); seen.append(1); me.value = 'b'; print(1); return {'seen': seen}", /\[1\]/],
    ["me.send(1, 'b')", /ine 11.*cannot call me\.send/],
    ['return 3', /must return a dictionary, but it returned int/],
    ['while True: pass', /steps/],
    ["x = [0] * 30000; x[0] = x; return {'x': x}", /\[\[/],
  ])) {
    const scenario = program(`${COUNTING}def show(me):\n    ${body}\n`);
    const { report } = load(scenario);
    assert.deepEqual([report.digest, report.output], [digest, output], body);
    assert.match(card(scenario), expected);
  }
});

test('a program may have a helper with the name show', () => {
  const run = load(program('def show(a, b): print(a, b)\ndef start(me): me.term = 4; show(1, 2)'));
  assert.match(shown(run), /term=4/);
});

test('a cancelled timer does not fire, and no round waits for it', () => {
  const { trace } = load(program(TIMERS));
  assert.equal(trace.header.ticks, 40_000);
  const { time, node, kind } = trace.changes;
  const ended = [...kind.keys()]
    .filter((at) => node[at] === 1)
    .map((at) => [time[at], trace.header.change_kinds[kind[at]]])
    .filter(([, name]) => /fired|cancelled/.test(`${name}`));
  assert.deepEqual(ended, [
    [10_000, 'timer_fired'],
    [10_000, 'timer_cancelled'],
    [10_000, 'timer_cancelled'],
    [30_000, 'timer_fired'],
    [40_000, 'timer_fired'],
  ]);
  assert.deepEqual(stateAt(trace, 10_000, 0)?.timers, [
    { name: 'beat', since: 0, due: 30_000 },
    { name: 'late', since: 10_000, due: 40_000 },
  ]);
  assert.match(card(program(TIMERS), 0.5), /Timer “late”<\/dt>\s*<dd>fires in 20 ms/);
});

test('too many changes end the recording, not the run', () => {
  const scenario = program(`long = 'x' * 20000
def start(me): me.wake_in(1)
def wake(me, name):
    me.role = (me.now, long)
    me.wake_in(1) if me.now < 300 else me.decide('a')`);
  const { trace, report } = load(scenario);
  assert.deepEqual(report.decisions, ['a', 'a']);
  assert.ok(trace.change_values_utf8.length < 8_000_000);
  assert.deepEqual(
    [hasRecordedStates(trace, 190_000), hasRecordedStates(trace, 210_000)],
    [true, false],
  );
  assert.match(card(scenario), /so long that .* were not recorded/);
});

test('a crash cancels the timers, and a restart forgets the fields', () => {
  const run = load(
    program(
      `def start(me): me.role = 'leader'; me.wake_in(50, 'beat')
def recover(me): me.term = 2; me.wake_in(50, 'again')
def wake(me, name): me.decide('a')`,
      'alg=program&n=2&t=0&inputs=a,a&schedule=crash-0-at-5ms,restart-0-at-9ms,timeout-0-at-12ms',
    ),
  );
  const timers = (/** @type {number} */ tick) =>
    stateAt(run.trace, tick, 0)
      ?.timers.map(({ name }) => name)
      .join();
  assert.deepEqual([4999, 5000, 9000, 12_000].map(timers), ['beat', '', 'again', '']);
  assert.equal(shown(run, 8999), "value='a', role='leader'");
  assert.equal(shown(run, 9000), "value='a', term=2");
});
