// An edit in the settings runs by itself, once, and only while it is the newest.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createEditDraft } from '../../www/store/commands/edit-draft.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { formFor } from '../../www/ui/settings.js';
import { describe, parse } from './support/core.js';

const TEXT = 'v=2&alg=om&n=4';
const settle = () =>
  new Promise((resolve) => {
    setImmediate(resolve);
  });

/** A page whose engine answers when the test says so. */
function page() {
  /** @type {(() => void)[]} */
  const answers = [];
  /** @type {string[]} */
  const ran = [];
  const engine = /** @type {any} */ ({
    parse: (/** @type {string} */ text) =>
      new Promise((resolve) => {
        answers.push(() => resolve(parse(text)));
      }),
  });
  const store = createStore(reduce, INITIAL_STATE, () => {});
  const openRun = async (/** @type {string} */ text, how = {}) => {
    ran.push(text);
    store.dispatch({ type: 'open', from: 'settings', ...how, text });
    return true;
  };
  const editDraft = createEditDraft(store, engine, openRun, async () => {});
  const edit = (/** @type {string} */ text, autoRun = true) =>
    editDraft({ text, autoRun, editedField: null });
  const answer = async () => {
    await settle();
    answers.shift()?.();
    await settle();
  };
  return { ran, edit, answer, openRun, store, editDraft };
}

test('of two quick changes only the second runs, and a typed text waits', async () => {
  const { ran, edit, answer } = page();
  edit(`${TEXT}&seed=2`);
  edit(`${TEXT}&seed=22`);
  await answer();
  await answer();
  assert.deepEqual(ran, [`${TEXT}&seed=22`]);
  edit(`${TEXT}&seed=3`, false);
  await answer();
  assert.equal(ran.length, 1);
});

test('when a change is undone, the old scenario runs again', async () => {
  const { ran, edit, answer } = page();
  for (const n of ['5', 'x', '5']) {
    edit(`v=2&alg=om&n=${n}`);
    await answer();
  }
  assert.deepEqual(ran, ['v=2&alg=om&n=5', 'v=2&alg=om&n=5']);
});

test('a draft that the reader has already run does not run again', async () => {
  const { ran, edit, answer, openRun } = page();
  edit(`${TEXT}&seed=2`);
  openRun(`${TEXT}&seed=2`, { play: true });
  await answer();
  assert.equal(ran.length, 1);
});

test('a random seed that arrives late does not replace a typed seed', async () => {
  for (const [typed, expected] of [
    ['42', '42'],
    [null, '7'],
  ]) {
    const { store, editDraft } = page();
    store.dispatch({
      type: 'parsed',
      preview: parse(TEXT),
      scenario: TEXT,
      notices: [],
      matchesLink: true,
    });
    store.dispatch({ type: 'descriptionLoaded', description: describe() });
    const commands = /** @type {any} */ ({ editDraft, randomSeed: async () => '7' });
    const form = formFor(store.state(), store, commands);
    const rolled = form.rollSeed();
    if (typed) form.edit('seed', typed);
    await rolled;
    assert.match(store.state().draft ?? '', new RegExp(`&seed=${expected}$`));
  }
});
