// The reason with which Details begins. The tests read its sentences, for random runs with faults,
// and compare what they say with the trace and with a count of their own.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { readEvent } from '../../www/ui/events.js';
import { timeText } from '../../www/ui/names.js';
import { parse } from './support/core.js';
import { byLevel } from './support/level.js';
import { chooser, coverage } from './support/random.js';
import { load, reasonAt } from './support/store.js';

/** @import { Run } from '../../www/trace/run.js' */
/** @import { Pick } from './support/random.js' */

const RUNS = byLevel(15, 50, 1000);
const NODES = 5;

/**
 * @param {Pick} pick
 * @param {number} ms about how long the run takes
 */
function faults(pick, ms) {
  const one = pick(0, 1, 2, 3);
  const link = `${one}-to-${one + 1}-msg-${pick(1, 2, 3)}`;
  const from = Math.round(ms * pick(0.1, 0.25, 0.4));
  const until = Math.round(ms * pick(0.45, 0.6));
  const atNode = pick(
    `crash-${one}-at-${from}ms`,
    `crash-${one}-at-${from}ms,restart-${one}-at-${until}ms`,
    `isolate-${one}-at-${from}ms,heal-at-${until}ms`,
    `corrupt-${one}-at-${from}ms`,
    `timeout-${one}-at-${from}ms`,
  );
  const atMessage = pick(`drop-${link}`, `delay-${link}-by-25ms`, `duplicate-${link}-by-9ms`);
  return `schedule=${pick(atNode, atMessage, `${atNode},${atMessage}`)}`;
}

/**
 * The reason for each node at two moments of each run.
 * @param {(pick: Pick) => string} settingsOf
 */
function* reasons(settingsOf, runs = RUNS) {
  for (let seed = 1; seed <= runs; seed++) {
    const pick = chooser(seed);
    const scenario = `v=2&${settingsOf(pick)}&seed=${seed}`;
    const run = load(scenario);
    const { ticks, n, clients } = run.trace.header;
    const all = Array.from({ length: run.trace.events.length }, (_, id) => readEvent(run, id));
    for (const now of [Math.round(ticks * pick(0.2, 0.5, 0.7)), ticks]) {
      for (let node = 0; node < Math.min(n - clients, 2 * NODES); node++) {
        const text = reasonAt(run, now, node);
        const own = all.filter((event) => event.node === node && event.tick <= now);
        /** @param {...string} kinds */
        const events = (...kinds) => own.filter(({ kind }) => kinds.includes(kind));
        yield { run, now, node, text, events, where: `${scenario} at ${now}, ${node}: ${text}` };
      }
    }
  }
}

test('each of two generals names the message that it follows', () => {
  const met = coverage('has arrived', 'has not arrived', 'It decided', 'not decided');
  const cases = reasons(
    (pick) =>
      `alg=two-generals&n=2&rounds=${pick(1, 2, 3, 4, 5)}&loss=${pick(0, 0.3)}&schedule=` +
      pick('drop-0-to-1-msg-3', 'alter-0-to-1-msg-1-says-a', 'crash-1-at-12ms,restart-1-at-30ms'),
  );
  for (const { text, events, where } of cases) {
    met.note(text);
    const decision = events('decide')[0]?.letter;
    assert.equal(text.match(/(?:decides to|It decided) ([ar])/)?.[1], decision, where);
    if (!text.includes('That message')) continue;
    assert.equal(text.match(/and says ([ar])/)?.[1] ?? 'r', decision, where);
  }
  met.check();
});

test('the proposals that a node of Ben-Or names lead to its value', () => {
  const met = coverage('it decides', 'is enough to adopt', 'coin', 'initial value');
  const cases = reasons(
    (pick) =>
      `alg=ben-or&n=7&${pick('f=1', 't=1', 'f=1&miss=1')}&variant=${pick('crash', 'byzantine')}&rounds=8&` +
      faults(pick, 60),
  );
  for (const { run, text, events, where } of cases) {
    met.note(text);
    const last = events('decide')[0] ?? events('hold').at(-1);
    const value = text.match(/(?:decides on|adopt|gets|initial value is) ([AB])[.,]/)?.[1];
    assert.equal(value?.toLowerCase(), last.letter, where);
    if (text.includes('initial value')) continue;
    const counts = [...text.matchAll(/(\d+) (?:for )?([AB]|empty)\b/g)];
    const most = Number(counts.find(([, , name]) => name !== 'empty')?.[1] ?? 0);
    const [adopts, decides] = run.trace.header.settings.variant === 'crash' ? [1, 2] : [2, 5];
    const expected =
      most >= decides ? 'it decides' : most >= adopts ? 'is enough to adopt' : 'coin';
    assert.ok(text.includes(expected), where);
    assert.ok(counts.reduce((sum, [, count]) => sum + Number(count), 0) >= 6, where);
  }
  met.check();
});

test('a node of gossip names who gave it its version', () => {
  const met = coverage('version A', 'version B', 'forged', 'not received');
  const cases = reasons(
    (pick) =>
      `alg=gossip&n=16&gossip=push&signatures=off&t=${pick(0, 5)}&client=conflicting&payments=${pick(1, 3)}&until=3s&` +
      faults(pick, 1500),
    RUNS / 2,
  );
  for (const { text, events, where } of cases) {
    met.note(text);
    const stored = events('store').at(-1);
    if (!stored) assert.match(text, /has not received/, where);
    if (!stored) continue;
    const version = stored.letter === 't' ? 'a forged' : `version ${stored.letter?.toUpperCase()}`;
    assert.ok(text.startsWith(`It holds ${version}`), where);
    assert.ok(text.includes(` ${stored.peer} at ${timeText(stored.tick)}`), where);
  }
  met.check();
});

test('of a program, the reason has only what it handled when it got its value', () => {
  const program = `def start(me):
    me.send((me.id + 1) % 4, 'b')
    if me.id == 1: me.wake_in(30, 'late')
def receive(me, message):
    if me.id == 0: me.decide('b')
def wake(me, name): me.decide('a')`;
  const run = load(
    'v=2&alg=program&n=4&inputs=a,a,a,b&schedule=crash-2-at-1ms,restart-2-at-15ms' +
      `&py=${encodeURIComponent(program)}`,
  );
  const [first, second, third, fourth] = [0, 1, 2, 3].map((node) => reasonAt(run, 40_000, node));
  assert.match(
    first,
    /^It decided B at [\d.]+ ms\. This was triggered by the following event: Node 0 .*B from node 3/,
  );
  assert.equal(second, 'It decided A at 30 ms. Its timer “late” fired at that moment.');
  assert.match(
    third,
    /value A at 15 ms\. This was triggered by the following event: Node 2 restarted\. It has not decided\.$/,
  );
  assert.equal(fourth, 'Its initial value is B. It has not decided.');
});

test('a node of a replicated log has no value to explain, also after a restart', () => {
  const run = load('v=2&alg=raft&n=3&until=300ms&schedule=crash-2-at-50ms,restart-2-at-90ms');
  for (const now of [0, 60_000, 200_000]) assert.equal(reasonAt(run, now, 2), '');
});

test('a selection on the stage opens Details, but leaves the reader with a program', () => {
  const target = /** @type {const} */ ({ kind: 'node', id: 1 });
  /**
   * @param {string} alg
   * @param {string} view
   * @param {object} action
   */
  const viewAfter = (alg, view, action) =>
    reduce(
      { ...INITIAL_STATE, view, preview: parse(`v=2&alg=${alg}`), selection: target },
      { type: 'select', target, ...action },
    ).view;
  assert.equal(viewAfter('om', 'code', { isOnStage: true }), 'details');
  assert.equal(viewAfter('raft', 'diagram', { isOnStage: true }), 'details');
  assert.equal(viewAfter('raft', 'code', { isOnStage: true }), 'code');
  assert.equal(viewAfter('om', 'diagram', {}), 'diagram');
  assert.equal(viewAfter('om', 'diagram', { isOnStage: true, target: null }), 'diagram');
});
