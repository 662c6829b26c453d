// The history of what was opened and made: a list of steps, through which undo and redo go.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reachableStep, currentStep, withStep, NO_HISTORY } from '../../www/store/history.js';
import { FREE_PLAY } from '../../www/store/rules.js';
import { isSameRunScenario, withParams } from '../../www/scenario/text.js';
import { pageWith } from './support/commands.js';

/** @import { FaultEdit } from '../../www/scenario/edit.js' */

/** @type {FaultEdit} */
const CRASH = { kind: 'crash', node: 1, tick: 5 };

/** @type {(history: typeof NO_HISTORY, direction: 1 | -1) => string | undefined} */
const textAt = (history, direction) =>
  reachableStep({ history, rules: FREE_PLAY, opened: null }, direction)?.text;

test('a new step takes the place of those that were undone', () => {
  const all = ['a', 'b', 'c'].reduce((history, text) => withStep(history, { text }), NO_HISTORY);
  const first = { ...all, currentIndex: 0 };
  assert.deepEqual([textAt(first, -1), textAt(first, 1)], [undefined, 'b']);
  const next = withStep(first, { text: 'd' });
  assert.deepEqual(
    [textAt(next, -1), currentStep(next)?.text, textAt(next, 1)],
    ['a', 'd', undefined],
  );
});

test('repeating a step adds none', () => {
  const one = withStep(NO_HISTORY, { text: 'a' });
  assert.equal(withStep(one, { text: 'a' }), one);
});

test('a history has a limit, and the oldest steps are dropped', () => {
  const texts = Array.from({ length: 200 }, (_, position) => String(position));
  const history = texts.reduce((all, text) => withStep(all, { text, edit: CRASH }), NO_HISTORY);
  assert.equal(history.steps.length, 60);
  assert.equal(currentStep(history)?.text, '199');
  assert.equal(history.steps[0].text, '140');
});

const FOUR = 'v=2&alg=om&n=4';
const CRASHED = `${FOUR}&schedule=crash-1-at-0.009ms`;

test('an edit of the faults keeps the playhead, and undo returns to where the user left', async () => {
  const { store, editRun, undo, redo } = await pageWith(FOUR);
  store.dispatch({ type: 'seek', now: 40 });
  store.dispatch({ type: 'select', target: { kind: 'node', id: 1 } });
  await editRun(() => ({ text: `${CRASHED}&d=12345678`, edit: { ...CRASH, tick: 40 } }));
  const edited = store.state();
  assert.ok(isSameRunScenario(edited.scenario, CRASHED) && !edited.scenario.includes('&d='));
  assert.deepEqual(
    [edited.now, edited.selection, edited.playing],
    [40, { kind: 'node', id: 1 }, true],
  );
  store.dispatch({ type: 'seek', now: 60 });
  await undo();
  assert.deepEqual([store.state().scenario, store.state().now], [FOUR, 40]);
  assert.equal(store.state().history.steps.length, 2);
  await redo();
  assert.deepEqual([store.state().scenario, store.state().now], [edited.scenario, 60]);
  const { opened } = store.state();
  await redo();
  assert.equal(store.state().opened, opened, 'nothing is ahead');
});

test('an edited scenario is a step of the same history and has its own playhead', async () => {
  const { store, openRun, undo, redo } = await pageWith(FOUR);
  store.dispatch({ type: 'seek', now: 30 });
  await openRun('v=2&alg=om&n=5', { from: 'settings' });
  store.dispatch({ type: 'seek', now: 70 });
  await undo();
  assert.deepEqual([store.state().scenario, store.state().now], [FOUR, 30]);
  await redo();
  assert.deepEqual([store.state().scenario, store.state().now], ['v=2&alg=om&n=5', 70]);
});

test('a changed run loses its title, unless the reader wrote it', async () => {
  const { store, openRun, editRun } = await pageWith(`${FOUR}&title=Four`);
  await editRun(() => ({ text: `${CRASHED}&title=Four`, edit: CRASH }));
  assert.doesNotMatch(store.state().scenario, /title/);
  await openRun(`${CRASHED}&title=Mine`, { from: 'settings' });
  await editRun(() => ({ text: `${FOUR}&title=Mine&schedule=crash-2-at-1ms`, edit: CRASH }));
  assert.match(store.state().scenario, /crash-2.*title=Mine|title=Mine.*crash-2/);
});

test('a fault schedule that the core refuses leaves the run as it is, and says why', async () => {
  const { store, editRun } = await pageWith(FOUR);
  const crashes = Array.from({ length: 20_001 }, (_, tick) => `crash-1-at-${tick}us`);
  await editRun(() => ({ text: withParams(FOUR, { schedule: crashes }), edit: CRASH }));
  assert.equal(store.state().scenario, FOUR);
  assert.match(store.state().notices[0].message, /^schedule: .*20,?000/);
});
