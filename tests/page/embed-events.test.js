// What a frame tells the page around it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { suffixesOf } from '../../www/i18n/index.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { emitEvents } from '../../www/embed/events.js';

test('every notice of the core is sent as a warning, not as an error', () => {
  for (const code of suffixesOf('core-notices.')) {
    const store = createStore(reduce, INITIAL_STATE, (notify) => notify());
    /** @type {string[]} */
    const types = [];
    emitEvents(store, {
      emit: ({ type }) => types.push(type),
      setTimer() {},
      recovers: async () => true,
    });
    store.dispatch({ type: 'notice', notice: { code, key: null, message: '' } });
    assert.deepEqual(types, ['warning'], code);
  }
});
