// Page Down and Page Up in a run: they lead through every entry of its story and through its rounds.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { goToStop } from '../../www/app/keyboard.js';
import { reduce } from '../../www/store/reducer.js';
import { createStore } from '../../www/store/store.js';
import { currentEntryIndex, displayedStory } from '../../www/views/story/displayed.js';
import { pageWith } from './support/commands.js';
import { startClock } from './support/player.js';
import { storeAt } from './support/store.js';
import { slowTest } from './support/slow-test.js';

const SCENARIOS = [
  'v=2&alg=neighbours&n=9&seed=2',
  'v=2&alg=neighbours&n=36&graph=grid&tie=random',
  'v=2&alg=neighbours&n=4096&tie=random',
  'v=2&alg=om&n=7&t=2',
  'v=2&alg=lottery&n=8&t=1&strategy=private&power=0.4&confirmations=2',
  'v=2&alg=raft&n=3',
];

/**
 * Opens a run at its start.
 * @param {string} scenario
 */
function present(scenario, reducedMotion = false) {
  const still = storeAt(scenario, 0);
  /** @type {(() => void)[]} */
  const paints = [];
  const store = createStore(reduce, still.state(), (notify) => paints.push(notify));
  store.setRun(still.run());
  const nextFrame = startClock(store, reducedMotion);
  const story = displayedStory(store.state(), store.run());
  const press = (/** @type {1 | -1} */ by) => goToStop(store, by);
  /**
   * Presses a key until it has no effect.
   * @param {1 | -1} by
   * @param {boolean} [isImpatient] a press that starts playing is followed by a second one
   * @returns {{ now: number, entry: number }[]} where the run stood after each press
   */
  function stops(by, isImpatient = false) {
    const found = [];
    while (press(by)) {
      if (isImpatient && store.state().playing) press(by);
      while (store.state().playing) {
        for (const paint of paints.splice(0)) paint();
        nextFrame();
      }
      for (const paint of paints.splice(0)) paint();
      found.push({ now: store.state().now, entry: currentEntryIndex(store.state(), story) });
      assert.ok(found.length < 60, `too many presses in ${scenario}`);
    }
    return found;
  }
  return { store, story, stops };
}

for (const scenario of SCENARIOS) {
  test(`Page Down shows each entry of the story, and Page Up leads back: ${scenario}`, () => {
    const { store, story, stops } = present(scenario);
    const forward = stops(1);
    assert.deepEqual([...new Set([0, ...forward.map(({ entry }) => entry)])], [...story.keys()]);
    assert.equal(store.state().now, store.state().ticks);
    assert.deepEqual(stops(-1), [...forward.toReversed().slice(1), { now: 0, entry: 0 }]);
    assert.deepEqual(stops(1, true), forward, 'a second press jumps to the same stop');
    assert.deepEqual(present(scenario, true).stops(1), forward, 'with reduced motion');
  });
}

test('each turn of the first round is a stop, and then each round', () => {
  const { store, stops } = present(SCENARIOS[0]);
  const ticks = stops(1).map(({ now }) => now);
  const turns = [...(store.run()?.trace.turns.tick ?? [])].sort((a, b) => a - b);
  assert.deepEqual(ticks.slice(0, 9), turns.slice(0, 9));
  assert.ok(ticks.length <= 9 + 6, `${ticks.length} presses`);
  const ends = store.run()?.trace.header.round_spans.map(({ to }) => to) ?? [];
  assert.deepEqual(
    ends.map((tick) => ticks.includes(tick)),
    [true, true, true],
  );
});

/** The ticks of a round in lockstep, with the default delay and jitter. */
const ROUND = 12_500;

slowTest('in lockstep, Page Down plays exactly one round, and Page Up goes back one', () => {
  const variants = [
    't=0',
    't=1',
    'faulty=0&strategy=split',
    'faulty=0&strategy=silent',
    'loss=0.3',
  ];
  for (const algorithm of ['om&messengers=lockstep', 'sm'])
    for (const n of [2, 3, 4, 5, 7, 10])
      for (let m = 0; m <= Math.min(n - 2, 3); m++)
        for (const variant of variants)
          checkRounds(`v=2&alg=${algorithm}&n=${n}&m=${m}&${variant}`, m + 1);
});

/**
 * @param {string} scenario
 * @param {number} rounds
 */
function checkRounds(scenario, rounds) {
  const { store, story, stops } = present(scenario);
  const { trace, index } = store.run() ?? assert.fail(scenario);
  const { round, queued, arrived } = trace.messages;
  const forward = stops(1);
  assert.equal(forward.length, rounds, scenario);
  forward.forEach(({ now, entry }, i) => {
    const played = i + 1;
    const where = `${scenario} after press ${played}`;
    assert.equal(now, played * ROUND - (played < rounds ? 1 : 0), where);
    assert.ok(
      round.every((one, id) => (one <= played ? arrived[id] <= now : queued[id] > now)),
      where,
    );
    assert.ok(
      story.every((one, at) => !one.round || one.round <= played === at <= entry),
      where,
    );
    if (!trace.header.faulty.includes(1))
      assert.equal(index.decision(now, 1) !== null, played === rounds, where);
  });
  assert.deepEqual(stops(-1), [...forward.toReversed().slice(1), { now: 0, entry: 0 }], scenario);
  assert.deepEqual(stops(1, true), forward, 'a second press jumps to the same stop');
  assert.deepEqual(present(scenario, true).stops(1), forward, 'with reduced motion');
}

test('what happens after the last round of lockstep takes one more press', () => {
  const { store, stops } = present(
    'v=2&alg=om&n=4&t=1&messengers=lockstep&schedule=delay-1-to-2-by-30ms',
  );
  assert.deepEqual(
    stops(1).map(({ now }) => now),
    [ROUND - 1, 2 * ROUND, store.state().ticks],
  );
});

test('a comparison has the stops of both runs, in both directions', async () => {
  for (const first of [
    ...SCENARIOS.filter((text) => !text.includes('n=4096')),
    'v=2&alg=om&n=7&t=2&messengers=lockstep',
  ]) {
    const second = `${first}&delay=7ms`;
    const own = [first, second].flatMap((text) => present(text).stops(1, true));
    const expected = new Set([0, ...own.map(({ now }) => now)]);
    const { store } = await pageWith(`${second}&compare=${encodeURIComponent(first)}`);
    for (const by of /** @type {const} */ ([1, -1])) {
      const ticks = new Set([store.state().now]);
      while (goToStop(store, by)) ticks.add(store.state().now);
      assert.deepEqual(ticks, expected, first);
    }
  }
});

test('the story of figure 3 explains the general who has heard the lie', () => {
  const { story } = present(
    'v=2&alg=om&n=4&t=1&strategy=honest&messengers=lockstep&schedule=alter-3-to-2-round-2-says-r',
  );
  assert.match(String(story.find(({ text }) => text.includes('counted'))?.text), /^General 2/);
});

test('the story leaves nothing out because of a later crash', () => {
  const textOf = (/** @type {string} */ scenario) =>
    String(present(scenario).story.map(({ text }) => text));
  assert.match(
    textOf('v=2&alg=om&n=4&faulty=0&strategy=split&schedule=crash-0-at-5ms'),
    /to General 2 was lost/,
  );
  assert.match(
    textOf('v=2&alg=lottery&n=4&blocks=40&t=1&strategy=selfish&power=0.4&schedule=crash-0-at-10s'),
    /Miners 0, 1 and 2 switched to a longer chain \(4 blocks instead of 3\)/,
  );
});
