// The main actions work at every moment, and all families draw a partition in one way.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EXAMPLES } from '../../www/store/examples.js';
import { addFault } from '../../www/scenario/faults.js';
import { setInputs } from '../../www/scenario/inputs.js';
import { toggleFaulty, toggleRole } from '../../www/scenario/roles.js';
import { parseParams } from '../../www/scenario/text.js';
import { parse } from './support/core.js';
import { sampleOf } from './support/level.js';
import { draw, sceneAt } from './support/stage.js';
import { load } from './support/store.js';

/**
 * @param {string} scenario
 * @param {number} [share] of the run that is over
 */
function momentOf(scenario, share = 1) {
  const { parsed, errors } = parse(scenario);
  assert.deepEqual(errors, [], scenario);
  const run = load(scenario);
  assert.deepEqual(run.report.schedule?.filter(({ missed }) => missed) ?? [], [], scenario);
  return { run, scenario, parsed, now: Math.round(share * run.trace.header.ticks) };
}

const NAMES = [
  'four-generals',
  'small-grid',
  'four-miners',
  'lottery-forks',
  'double-spend',
  'push-waves',
  'benor-b',
];
const SCENARIOS = [
  ...EXAMPLES.filter(({ name }) => NAMES.includes(name)).map(({ text }) => text),
  'v=2&alg=raft&n=5',
  'v=2&alg=paxos&n=3',
];

for (const scenario of sampleOf(SCENARIOS, { quick: 3 })) {
  test(`at the end a fault applies from the start or continues a lottery, and its cure at once: ${scenario}`, () => {
    const end = momentOf(scenario);
    const split = addFault(end, { kind: 'isolate', nodes: [0, 1] });
    const start = end.parsed.algorithm === 'lottery' ? end.now + 1000 : 0;
    assert.equal(split.edit.tick, start);
    const apart = momentOf(split.text);
    assert.ok(apart.run.index.faults.isCut(start, 1, 2));
    const healed = momentOf(addFault(apart, { kind: 'heal' }).text).run.index.faults;
    // A vote is healed one tick before its end.
    assert.deepEqual([apart.now - 2, apart.now].map(healed.isPartitioned), [true, false]);

    const crashed = momentOf(addFault(end, { kind: 'crash', node: 1 }).text);
    const restarted = momentOf(addFault(crashed, { kind: 'restart', node: 1 }).text);
    const { faults } = restarted.run.index;
    assert.deepEqual(
      [start, crashed.now].map((tick) => faults.isCrashed(tick, 1)),
      [true, false],
    );

    for (const node of [1, end.parsed.n - 1]) {
      const turned = momentOf(toggleFaulty(end, node).text);
      assert.notEqual(turned.parsed.faulty.includes(node), end.parsed.faulty.includes(node));
    }
  });

  test(`a partition tints its groups, and a single cut stays visible: ${scenario}`, () => {
    // These groups are not contiguous, so a row of miners has no wall for them.
    const { run, now } = momentOf(`${scenario}&schedule=isolate-0-2-at-0ms`, 0.5);
    const { text } = draw(sceneAt(run, { now }));
    assert.equal(text.match(/data-partition/g)?.length, 2);
    assert.match(text, /data-partition="0 2"/);
    assert.doesNotMatch(text, /connection cut|connected to all/);
    const peer = run.trace.header.edges.find(([one]) => one === 0)?.[1] ?? 1;
    const cut = momentOf(`${scenario}&schedule=cut-0-from-${peer}-at-0ms`, 0.5);
    const dashed = draw(sceneAt(cut.run, { now: cut.now })).text.match(/dasharray="5 5"/g);
    assert.equal(dashed?.length, 2, 'the link, and its entry in the legend');
  });
}

test('after a cure or a request at the end, the run goes on', () => {
  for (const algorithm of ['lottery&n=4', 'lottery&n=4&until=5s', 'raft&n=5', 'gossip&n=6']) {
    const apart = momentOf(`v=2&alg=${algorithm}&schedule=isolate-0-1-at-0ms`);
    assert.ok(momentOf(addFault(apart, { kind: 'heal' }).text).now > apart.now, algorithm);
  }
  const end = momentOf('v=2&alg=raft&n=3');
  assert.ok(momentOf(addFault(end, { kind: 'request', node: 0, value: 'x' }).text).now > end.now);
});

test('a message that has arrived can still be lost, from the moment when it was sent', () => {
  const end = momentOf('v=2&alg=om&n=4&t=1');
  const { text, edit } = addFault(end, { kind: 'drop', message: 4 });
  const { header, messages } = momentOf(text).run.trace;
  assert.equal(header.outcomes[messages.outcome[4]], 'lost');
  assert.equal(edit.tick, messages.queued[4]);
});

test('a traitor from now on drops a later crash, and one from the start keeps it', () => {
  const end = momentOf('v=2&alg=om&n=7&t=1&schedule=crash-1-at-50ms');
  assert.equal(toggleRole({ ...end, now: 1000 }, 2).droppedCount, 1);
  assert.equal(
    parseParams(toggleFaulty({ ...end, now: 1000 }, 2).text).schedule,
    'crash-1-at-50ms',
  );
});

test('painting in mid-run starts from what is shown', () => {
  const { run, scenario, now } = momentOf('v=2&alg=neighbours&n=1024&tie=random', 0.3);
  const shown = run.trace.header.inputs.map((_, node) => run.index.votes.heldValue(now, node));
  const painted = load(setInputs(run, scenario, [5], 'b', now).text);
  assert.deepEqual(painted.trace.header.inputs, shown.with(5, 1));
  assert.notDeepEqual(shown, run.trace.header.inputs);
});

test('a crash from the start counts only the entries that are gone afterwards', () => {
  const end = momentOf('v=2&alg=om&n=4&t=1&schedule=crash-1-at-0ms,restart-1-at-20ms');
  const { text, droppedCount } = addFault(end, { kind: 'crash', node: 1 });
  assert.deepEqual([parseParams(text).schedule, droppedCount], ['crash-1-at-0ms', 1]);
});
