// Time on the page: how fast a run plays, and the list of all events.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chainOf } from '../../www/algorithms/lottery/chain.js';
import { playbackScale } from '../../www/trace/playback-speed.js';
import { sliderScale } from '../../www/trace/time-scale.js';
import { visibleWindow } from '../../www/views/events.js';
import { REFUSED, goldens } from './support/scenarios.js';
import { slowTest } from './support/slow-test.js';
import { load } from './support/store.js';

slowTest('each shipped run plays neither too fast nor too slowly', () => {
  for (const { name, scenario } of goldens().filter(({ digest }) => digest !== REFUSED)) {
    const run = load(scenario);
    const { ticks, program } = run.trace.header;
    const { length, tickAt } = playbackScale(run, ticks);
    assert.ok(
      length >= 2500 && length <= (program?.wake ? 90_000 : 25_000),
      `${name}: ${length} ms`,
    );
    assert.equal(tickAt(length), ticks, name);
  }
});

test('the wait for a block is short', () => {
  const run = load('v=2&alg=lottery&n=4&blocks=1&block_time=10min');
  const [mined] = chainOf(run).blocks;
  assert.ok(playbackScale(run, run.trace.header.ticks).position(mined.tick) <= 2001);
});

test('the log shows its first and its last row, however many there are', () => {
  for (const length of [1, 40, 325_000, 3_000_000]) {
    const { height } = visibleWindow(length, 0, 600);
    assert.equal(visibleWindow(length, 0, 600).first, 0);
    assert.equal(visibleWindow(length, Math.max(height - 600, 0), 600).last, length);
    const middle = visibleWindow(length, height / 2, 600);
    assert.ok(middle.last - middle.first < 30);
  }
});

test('entries that lie close together are apart on the slider', () => {
  const { position, tickAt } = sliderScale([0, 10, 11, 1_000_000], 1_000_000);
  assert.ok(position(11) - position(10) > 0.15);
  assert.deepEqual([position(0), position(1_000_000), tickAt(position(11))], [0, 1, 11]);
});
