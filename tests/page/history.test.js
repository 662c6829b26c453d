// The history of what was opened and made: a list of steps, through which undo and redo go.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { redoStep, undoStep, current, withStep, NO_HISTORY } from '../../www/store/history.js';
import { paramsOf, withParams } from '../../www/trace/scenario.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { createHistoryCommands } from '../../www/store/commands/history.js';
import { call } from './support/core.js';
import { parseTime } from '../../www/trace/time.js';

/** @import { FaultEdit } from '../../www/store/fault-schedule.js' */
/** @import { OpenRun } from '../../www/store/commands/open-run.js' */

/** @type {FaultEdit} */
const CRASH = { kind: 'crash', node: 1, tick: 5 };

test('a new step takes the place of those that were undone', () => {
  const all = ['a', 'b', 'c'].reduce((history, text) => withStep(history, { text }), NO_HISTORY);
  const first = { ...all, at: 0 };
  assert.deepEqual([undoStep(first), redoStep(first)?.text], [null, 'b']);
  const next = withStep(first, { text: 'd' });
  assert.deepEqual([undoStep(next)?.text, current(next)?.text, redoStep(next)], ['a', 'd', null]);
});

test('repeating a step adds none', () => {
  const one = withStep(NO_HISTORY, { text: 'a' });
  assert.equal(withStep(one, { text: 'a' }), one);
});

test('a history has a limit, and the oldest steps are dropped', () => {
  const texts = Array.from({ length: 200 }, (_, position) => String(position));
  const history = texts.reduce((all, text) => withStep(all, { text, edit: CRASH }), NO_HISTORY);
  assert.equal(history.steps.length, 60);
  assert.equal(current(history)?.text, '199');
  assert.equal(history.steps[0].text, '140');
});

/** A page whose runs are there at once: the reducer and the commands, without an engine. */
function page() {
  const store = createStore(reduce, INITIAL_STATE, () => {});
  /** @type {OpenRun} */
  async function openRun(text, how = {}) {
    store.dispatch({ type: 'open', from: 'example', ...how, text });
    const scenario = withParams(text, { at: null });
    const preview = /** @type {any} */ ({
      ok: true,
      errors: [],
      valid: { algorithm: 'om', scenario, names: [] },
    });
    store.dispatch({ type: 'parsed', preview, scenario, notices: [] });
    store.dispatch({
      type: 'ready',
      n: 4,

      ticks: 100,
      messages: 9,
      at: parseTime(paramsOf(text).at) ?? 0,
    });
    return true;
  }
  const client = /** @type {any} */ ({
    parse: async (/** @type {string} */ text) => call({ parse: { text, file: true } }),
  });
  return { store, openRun, ...createHistoryCommands(store, client, openRun) };
}

test('an edit of the faults keeps the playhead, and so do its undo and redo', async () => {
  const { store, openRun, openEdited, undo, redo } = page();
  openRun('alg=om&n=4');
  store.dispatch({ type: 'seek', now: 40 });
  store.dispatch({ type: 'select', target: { kind: 'node', id: 1 } });
  await openEdited({
    text: 'alg=om&n=4&schedule=crash-1-at-0.009ms&d=12345678',
    edit: { ...CRASH, tick: 40 },
  });
  const edited = store.state();
  assert.deepEqual(
    [edited.scenario, edited.now, edited.selection, edited.playing],
    ['alg=om&n=4&schedule=crash-1-at-0.009ms', 40, { kind: 'node', id: 1 }, false],
  );
  store.dispatch({ type: 'seek', now: 60 });
  undo();
  assert.deepEqual([store.state().scenario, store.state().now], ['alg=om&n=4', 60]);
  assert.equal(store.state().history.steps.length, 2);
  redo();
  assert.deepEqual(
    [store.state().scenario, store.state().now],
    ['alg=om&n=4&schedule=crash-1-at-0.009ms', 60],
  );
  const { opened } = store.state();
  redo();
  assert.equal(store.state().opened, opened, 'nothing is ahead');
});

test('an edited scenario is a step of the same history and has its own playhead', () => {
  const { store, openRun, undo, redo } = page();
  openRun('alg=om&n=4');
  store.dispatch({ type: 'seek', now: 30 });
  openRun('alg=om&n=5', { from: 'settings' });
  store.dispatch({ type: 'seek', now: 70 });
  undo();
  assert.deepEqual([store.state().scenario, store.state().now], ['alg=om&n=4', 30]);
  redo();
  assert.deepEqual([store.state().scenario, store.state().now], ['alg=om&n=5', 70]);
});

test('a changed run loses its title, unless the reader wrote it', async () => {
  const { store, openRun, openEdited } = page();
  openRun('alg=om&n=4&title=Four');
  await openEdited({ text: 'alg=om&n=4&title=Four&schedule=crash-1-at-0.009ms', edit: CRASH });
  assert.equal(store.state().scenario, 'alg=om&n=4&schedule=crash-1-at-0.009ms');
  openRun('alg=om&n=4&schedule=crash-1-at-0.009ms&title=Mine', { from: 'settings' });
  await openEdited({ text: 'alg=om&n=4&title=Mine&schedule=crash-2-at-0.009ms', edit: CRASH });
  assert.equal(store.state().scenario, 'alg=om&n=4&title=Mine&schedule=crash-2-at-0.009ms');
});

test('a fault schedule that the core refuses leaves the run as it is, and says why', async () => {
  const { store, openRun, openEdited } = page();
  openRun('alg=om&n=4');
  const crashes = Array.from({ length: 20_001 }, (_, tick) => `crash-1-at-${tick}us`);
  await openEdited({ text: withParams('alg=om&n=4', { schedule: crashes }), edit: CRASH });
  assert.equal(store.state().scenario, 'alg=om&n=4');
  assert.match(store.state().notices[0].message, /^schedule: .*20,?000/);
});
