// What depends on time, with clocks and timers that the test moves by hand: steps in place of
// motion, and sentences that are read aloud.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createScheduler } from '../../www/app/animation-frame.js';
import { startPlayer } from '../../www/app/player.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { decode } from '../../www/trace/decode.js';
import { createAnnouncer, READING_MS } from '../../www/ui/live-region.js';
import { run } from './support/core.js';
import { runOf } from './support/store.js';

/** @import { Trace } from '../../www/trace/decode.js' */

/** Plays seven generals with reduced motion.
 * @returns {{ trace: Trace, pass: (now: number) => number }} `pass` is the next frame, and returns
 *   the tick that it shows */
function playing() {
  const { buffer, report } = run('v=2&alg=om&n=7&t=2&rule=flat');
  const trace = decode(buffer);
  /** @type {((now: number) => void)[]} */
  const frames = [];
  const store = createStore(
    reduce,
    { ...INITIAL_STATE, phase: 'ready', ticks: trace.header.ticks },
    (notify) => notify(),
  );
  store.setRun(runOf(trace, report));
  startPlayer(
    store,
    createScheduler((callback) => frames.push(callback)),
    () => true,
  );
  store.dispatch({ type: 'play', on: true });
  return {
    trace,
    pass: (now) => {
      frames.shift()?.(now);
      return store.state().now;
    },
  };
}

test('with reduced motion time goes in steps of 800 ms, each to a tick at which something happens', () => {
  const { trace, pass } = playing();
  const steps = new Set();
  for (let now = 1; now <= 4001; now += 50) steps.add(pass(now));
  assert.equal(steps.size, 6, 'the start and five steps in four seconds');
  const ticks = new Set(trace.events.time);
  for (const tick of steps) assert.ok(tick === 0 || ticks.has(tick), `tick ${tick}`);
});

test('while it plays, at most one sentence in a second and a half is read aloud', () => {
  const region = { textContent: '' };
  /** @type {[() => void, number][]} */
  const timers = [];
  const announce = createAnnouncer(region, (task, ms) => timers.push([task, ms]));
  for (const text of ['one', 'two', 'three']) announce(text);
  assert.deepEqual([region.textContent, timers.length, timers[0][1]], ['one', 1, READING_MS]);
  timers[0][0]();
  assert.deepEqual([region.textContent, timers.length], ['three', 2]);
  timers[1][0]();
  assert.equal(timers.length, 2, 'nothing new is nothing to say');
  announce('four');
  assert.equal(region.textContent, 'four');
});
