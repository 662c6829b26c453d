// What depends on time, with clocks and timers that the test moves by hand: steps in place of
// motion, and sentences that are read aloud.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createAnnouncer, ANNOUNCEMENT_INTERVAL_MS } from '../../www/ui/live-region.js';
import { play } from './support/player.js';

test('with reduced motion, the picture changes only every 800 ms', () => {
  const ms = 12_000;
  /** @type {string[]} */
  const shown = [];
  play('v=2&alg=om&n=7&t=2&rule=flat', {
    ms,
    reducedMotion: true,
    onFrame: (store) => shown.push(`${store.state().now} ${store.state().entry}`),
  });
  const frame = ms / shown.length;
  const changes = [...shown.keys()].filter((i) => i > 0 && shown[i] !== shown[i - 1]);
  assert.ok(changes.length >= 5, `${changes.length} changes`);
  for (let i = 1; i < changes.length; i++)
    assert.ok((changes[i] - changes[i - 1] + 1) * frame >= 800, `frame ${changes[i]}`);
});

test('with reduced motion, a run that plays less than a tick in each step still ends', () => {
  const end = play('v=2&alg=neighbours&n=4&until=1us', { ms: 5000, reducedMotion: true }).state();
  assert.deepEqual([end.now, end.playing], [1, false]);
});

test('while it plays, at most one sentence in a second and a half is read aloud', () => {
  const region = { textContent: '' };
  /** @type {[() => void, number][]} */
  const timers = [];
  const announce = createAnnouncer(region, (task, ms) => timers.push([task, ms]));
  for (const text of ['one', 'two', 'three']) announce(text);
  assert.deepEqual(
    [region.textContent, timers.length, timers[0][1]],
    ['one', 1, ANNOUNCEMENT_INTERVAL_MS],
  );
  timers[0][0]();
  assert.deepEqual([region.textContent, timers.length], ['three', 2]);
  timers[1][0]();
  assert.equal(timers.length, 2, 'nothing new is nothing to say');
  announce('four');
  assert.equal(region.textContent, 'four');
});
