// Time on the page: how fast a run plays, and the list of all events.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chainOf } from '../../www/algorithms/lottery/chain.js';
import { playbackSpeedAt, playbackSections, playedFor } from '../../www/trace/playback-speed.js';
import { spreadOut } from '../../www/trace/time-scale.js';
import { windowOf } from '../../www/views/events.js';
import { REFUSED, goldens } from './support/scenarios.js';
import { load } from './support/store.js';

test('a long run plays in a minute and a half, a short one slowly enough to watch', () => {
  const long = load('v=2&alg=om&n=9&t=3').trace;
  assert.ok(long.header.ticks / playbackSpeedAt(long, 0) <= 90_001);
  const short = load('v=2&alg=om&n=4&t=1').trace;
  assert.ok(short.header.ticks / playbackSpeedAt(short, 0) >= 3_000);
});

test('each part of each shipped run plays neither too fast nor too slowly', () => {
  const runs = goldens().filter(({ digest }) => digest !== REFUSED);
  for (const { name, scenario } of runs) {
    const run = load(scenario);
    const { trace } = run;
    const stretches = playbackSections(trace);
    assert.deepEqual(
      stretches.map(({ from }) => from),
      [0, ...stretches.slice(0, -1).map(({ to }) => to)],
      name,
    );
    assert.equal(stretches.at(-1)?.to, trace.header.ticks, name);
    for (const { from, to, pace } of stretches) {
      let ms = 0;
      for (let tick = from; playedFor(run, tick, 20) <= to && tick < to; ms += 20)
        tick = playedFor(run, tick, 20);
      // The time in which nodes only connect may be short.
      const least = to < trace.header.ticks ? 0 : 2_500;
      assert.ok(ms >= least && ms <= 90_001, `${name}: ${from} to ${to} takes ${ms} ms`);
      assert.equal(playbackSpeedAt(trace, from), pace, name);
    }
  }
  const mining = load('v=2&alg=lottery&n=4&blocks=1');
  const [mined] = chainOf(mining).blocks;
  assert.equal(playedFor(mining, 1, 1000), mined.tick, 'the wait for a block is short');
  const spread = goldens().find(({ name }) => name === 'crash-gossip')?.scenario ?? '';
  const [prelude, gossip] = playbackSections(load(spread).trace);
  assert.ok(prelude.pace > gossip.pace);
});

test('the log shows its first and its last row, however many there are', () => {
  for (const length of [1, 40, 325_000, 3_000_000]) {
    const { height } = windowOf(length, 0, 600);
    assert.equal(windowOf(length, 0, 600).first, 0);
    assert.equal(windowOf(length, Math.max(height - 600, 0), 600).last, length);
    const middle = windowOf(length, height / 2, 600);
    assert.ok(middle.last - middle.first < 30);
  }
});

test('entries that lie close together are apart on the slider', () => {
  const { height, moment } = spreadOut([0, 10, 11, 1_000_000], 1_000_000);
  assert.ok(height(11) - height(10) > 0.15);
  assert.deepEqual([height(0), height(1_000_000), moment(height(11))], [0, 1, 11]);
});
