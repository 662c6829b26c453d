// The page does not make its user wait. The real store, commands and player run on a simulated clock.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { EXAMPLES } from '../../www/store/examples.js';
import { addFault } from '../../www/scenario/faults.js';
import { setInputs } from '../../www/scenario/inputs.js';
import { withParams } from '../../www/scenario/text.js';
import { plainText } from '../../www/ui/values.js';
import { recordOf } from './claims/record.js';
import { pageWith } from './support/commands.js';
import { FRAME_MS, startClock } from './support/player.js';
import { slowTest } from './support/slow-test.js';
import { sentenceIn } from './support/store.js';

/** @import { Run } from '../../www/trace/run.js' */
/** @typedef {{ now: number, headline: string }} Frame */

const README = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');
/** The first scene of each of the three algorithms, and the runs to which the README links. */
const SCENES = ['om', 'neighbours', 'lottery'].flatMap((name) =>
  [
    String(EXAMPLES.find(({ algorithm }) => algorithm === name)?.text),
    ...(README.match(new RegExp(`v=2&alg=${name}&\\S+`, 'g')) ?? assert.fail(name)),
  ].map((text) => withParams(text, { at: null, title: null })),
);
const GENERALS = 'v=2&alg=om&n=4&t=1';

/** @param {string} scenario */
async function open(scenario, isReduced = false) {
  const page = await pageWith(scenario, { prefersReducedMotion: () => isReduced });
  const { store } = page;
  const nextFrame = startClock(store, isReduced);
  /** @returns {Promise<Frame[]>} the frames until playback stops */
  async function watch(ms = 100_000) {
    const frames = [];
    while (store.state().playing && frames.length * FRAME_MS < ms) {
      // The store notifies the player in a microtask.
      await null;
      nextFrame();
      frames.push({ now: store.state().now, headline: sentenceIn(store) });
    }
    return frames;
  }
  function play() {
    store.dispatch({ type: 'play', on: true });
    return watch();
  }
  return { ...page, watch, play, run: () => /** @type {Run} */ (store.run()) };
}

/** @param {Frame[]} frames */
const secondsOf = (frames) => (frames.length * FRAME_MS) / 1000;

/**
 * Asserts that the playhead never rests for half a second, and reaches the end in time.
 * @param {Frame[]} frames
 * @param {import('../../www/store/state.js').State} state afterwards
 * @param {number} seconds
 */
function assertPace(frames, { scenario, now, ticks }, seconds) {
  const all = [0, ...frames.map((frame) => frame.now)];
  const rest = all.find((tick, i) => tick === all[i + 500 / FRAME_MS]);
  assert.equal(rest, undefined, `${scenario} stands still`);
  assert.ok(secondsOf(frames) <= seconds, `${scenario} takes ${secondsOf(frames)} s`);
  assert.equal(now, ticks, scenario);
}

for (const scene of SCENES) {
  test(`${scene} takes at most 25 s, and a true headline stays for two`, async (context) => {
    const page = await open(scene);
    const frames = await page.play();
    context.diagnostic(`${secondsOf(frames)} s`);
    assertPace(frames, page.store.state(), 25);
    assert.ok(secondsOf(frames) >= 5, 'a run can be watched');
    const statusAt = (/** @type {number} */ i) =>
      plainText(page.run().ui.status?.(page.run(), frames[i].now) ?? '');
    // The first headline was there before Play, and the result does not wait.
    const changes = [...frames.keys()].filter(
      (i) => frames[i].headline !== frames[i - 1]?.headline,
    );
    assert.ok(changes.length > 3);
    for (const [i, from] of changes.slice(1, -2).entries()) {
      const to = changes[i + 2];
      const { headline } = frames[from];
      const isStatus = headline === statusAt(from);
      if (isStatus) assert.equal(statusAt(to - 1), headline);
      const hasBecomeFalse = isStatus && statusAt(to) !== headline;
      assert.ok(hasBecomeFalse || (to - from) * FRAME_MS >= 2000, headline);
    }
  });

  slowTest(`every control of ${scene} answers at once`, async () => {
    const { ui, preview } = (await open(scene)).store.state();
    const controls = preview?.parsed && ui ? ui.controls(preview.parsed) : [];
    assert.ok(controls.length > 3);
    const changes = controls.flatMap(({ choices, value, changesFor }) => {
      const others = choices.filter((position) => position !== value);
      return others.length > 0 ? [changesFor(others[Math.max(0, choices.indexOf(value) - 1)])] : [];
    });
    for (const change of [...changes, { seed: 99 }]) {
      const page = await open(`${scene}&at=1us`);
      await page.changeControl(() => change);
      assertPace(await page.watch(), page.store.state(), 25);
    }
  });
}

test('a run that was at its end shows its new end, also after two quick changes', async () => {
  for (const scene of SCENES) {
    const page = await open(scene);
    page.store.dispatch({ type: 'seek', now: Infinity });
    await Promise.all([98, 99].map((seed) => page.changeControl(() => ({ seed }))));
    const { scenario, now, ticks, playing } = page.store.state();
    assert.match(scenario, /seed=99/);
    assert.deepEqual({ now, playing }, { now: ticks, playing: false }, scene);
  }
});

test('an edit that continues a run from its end is played', async () => {
  for (const [keys, edit] of [
    [
      'lottery&n=3&draw=manual&schedule=win-0-at-1ms',
      (at) => addFault(at, { kind: 'win', node: 1 }),
    ],
    [
      'neighbours&n=100&shares=1,0',
      ({ run, scenario, now }) => setInputs(run, scenario, [0], 'b', now),
    ],
  ]) {
    const page = await open(`v=2&alg=${keys}&at=900s`);
    await page.editRun(edit);
    assert.ok(page.store.state().playing, keys);
  }
});

test('a change before the end, or without a run, plays at normal pace', async () => {
  for (const scenario of [`${GENERALS}&at=10ms`, 'v=2&alg=om&n=15&t=10']) {
    const page = await open(scenario);
    await page.changeControl(() => ({ n: 5, t: 1 }));
    assert.ok(secondsOf(await page.watch()) > 5, scenario);
  }
});

test('turns that change nothing and blocks after the outcome pass quickly', async () => {
  for (const [keys, kind] of [
    ['neighbours&n=25&t=3', 'hold'],
    ['lottery&n=8&t=1&strategy=private&power=0.4&confirmations=2', 'reverse'],
  ]) {
    const scenario = `v=2&alg=${keys}`;
    const record = recordOf(scenario);
    const last = record.all(kind).findLast(({ node }) => record.correct.includes(node));
    const frames = await (await open(scenario)).play();
    assert.ok(last && last.tick < record.end / 10, scenario);
    const after = frames.filter(({ now }) => now > last.tick);
    assert.ok(after.length < frames.length / 3, `${scenario}: ${secondsOf(after)} s`);
  }
});
