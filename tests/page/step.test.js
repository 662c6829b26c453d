// A step leads to the next event or entry, and playing begins where something happens.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reduce } from '../../www/store/reducer.js';
import { messageKind } from '../../www/trace/fields.js';
import { entryHeadline } from '../../www/views/story/headline.js';
import { stepAction } from '../../www/views/story/step.js';
import { play } from './support/player.js';
import { scenarios } from './support/scenarios.js';
import { load, sentenceIn, storeAt, textOf } from './support/store.js';

/** @import { Store } from '../../www/store/store.js' */

/**
 * @param {Store} store
 * @param {1 | -1} by
 * @returns {Store} after one step
 */
function stepped(store, by) {
  const state = reduce(store.state(), stepAction(store, by));
  return { ...store, state: () => state };
}

for (const text of [
  'v=2&alg=ben-or&n=6&t=1',
  'v=2&alg=majority&n=7&t=2&strategy=equivocate',
  'v=2&alg=om&n=4&t=1',
  'v=2&alg=gossip&n=9&t=1&strategy=tamper&payments=4',
]) {
  test(`steps tell every entry and the events between, and go back the same way: ${text}`, () => {
    const stops = [storeAt(text, 0)];
    const run = load(text);
    const story = run.ui.story(run).map(entryHeadline).map(textOf);
    while (stops[stops.length - 1].state().entry !== story.length - 1)
      stops.push(stepped(stops[stops.length - 1], 1));
    const told = stops.map(sentenceIn);
    assert.deepEqual(
      told.filter((_, i) => !stops[i].state().headline),
      story,
    );
    assert.ok(told.some((sentence) => !story.includes(sentence)));
    const back = stops.slice(1).map((stop) => sentenceIn(stepped(stop, -1)));
    assert.deepEqual(back, told.slice(0, -1));
  });
}

test('after a step, the sentence tells that event', () => {
  const store = stepped(storeAt('v=2&alg=om&n=4&t=1', 0.9), 1);
  assert.match(
    sentenceIn(store),
    /^A messenger set out from General 3 to General 2 with the message “retreat”/,
  );
});

const GREETINGS = ['hello', 'ping', 'pong', 'bye', 'known', 'news'];

test('a network plays from its first payment, not from its first ping', () => {
  for (const [name, text] of scenarios()) {
    if (!/alg=gossip&.*p2psimpy/.test(text)) continue;
    const { trace } = load(text);
    const { now } = play(text, { ms: 1000 }).state();
    const types = Array.from(trace.messages.queued, (queued, id) =>
      queued <= now ? messageKind(trace, id) : 'hello',
    );
    assert.ok(
      types.some((type) => !GREETINGS.includes(type)),
      `${name} at ${now}`,
    );
  }
});
