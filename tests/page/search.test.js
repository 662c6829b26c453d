// The search for the worst lie, with an engine that the test controls: its result, and how it ends
// early.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createSearch } from '../../www/store/commands/search.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { searchText } from '../../www/i18n/core.js';
import { call } from './support/core.js';

/** @import { SearchReport } from '../../www/pkg/types.js' */

const settle = () =>
  new Promise((resolve) => {
    setImmediate(resolve);
  });

/** A store, and a search whose engine answers when the test says so. */
function stage() {
  /** @type {{ text: string, goal: string, budget: number, signal: AbortSignal,
   *   onProgress: (progress: any) => void, resolve: (report: unknown) => void,
   *   reject: (error: unknown) => void }[]} */
  const asked = [];
  const engine = {
    search: (
      /** @type {string} */ text,
      /** @type {string} */ goal,
      /** @type {number} */ budget,
      /** @type {any} */ work,
    ) =>
      new Promise((resolve, reject) => {
        asked.push({ text, goal, budget, ...work, resolve, reject });
      }),
  };
  const store = createStore(reduce, { ...INITIAL_STATE, scenario: 'alg=om' }, (notify) => notify());
  return { store, asked, search: createSearch(store, /** @type {any} */ (engine)) };
}

test('a search is of the scenario on the page and leaves its report', async () => {
  const { store, asked, search } = stage();
  search('most');
  await settle();
  assert.deepEqual(
    [asked[0]?.text, asked[0]?.goal, asked[0]?.budget],
    ['alg=om', 'most', 10_000_000],
  );
  asked[0]?.onProgress({ tried: 4, harm: 1 });
  assert.deepEqual([store.state().search.tried, store.state().search.harm], [4, 1]);
  asked[0]?.resolve({ tried: 9 });
  await settle();
  assert.equal(store.state().search.phase, 'idle');
  assert.equal(store.state().search.report?.tried, 9);
});

test('a stopped search says how many tables it tried, a refused one says why', async () => {
  const { store, asked, search } = stage();
  search('most');
  await settle();
  asked[0]?.onProgress({ tried: 1200, harm: 0 });
  search.abort();
  assert.equal(asked[0]?.signal.aborted, true);
  asked[0]?.onProgress({ tried: 1300, harm: 0 });
  asked[0]?.reject({ code: 'STOPPED' });
  await settle();
  assert.equal(store.state().search.message, 'Stopped after 1,200 combinations.');
  search('most');
  await settle();
  asked[1]?.reject({ code: 'E_VALUE', message: 'x' });
  await settle();
  assert.match(store.state().search.message, /^The page cannot search this run/);
});

test('the page says what the search found, and for which cases that holds', () => {
  const said = (/** @type {string} */ text, /** @type {'most' | 'agreement'} */ goal) =>
    searchText(/** @type {SearchReport} */ (call({ search: { text, goal, budget: 9999 } })));
  assert.equal(
    said('v=1&alg=om&n=6&t=2', 'agreement'),
    'Lies: 6. Two loyal generals decide ' +
      'differently. Fewer lies never do this. This holds for the traitors 4, 5 and a loyal ' +
      'commander.',
  );
  assert.match(
    said('v=1&alg=om&n=7&t=2&m=1', 'most'),
    /^No lies break this\. This holds for the traitors 5, 6 and a loyal commander\.$/,
  );
});
