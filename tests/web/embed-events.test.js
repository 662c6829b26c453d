// What a frame tells the page around it.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { reduce } from '../../www/store/reducer.js';
import { START } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { tellEvents } from '../../www/embed/events.js';

const SENTENCES = new URL('../../www/i18n/en/core.json', import.meta.url);

test('every notice of the core is sent as a warning, not as an error', () => {
  for (const code of Object.keys(JSON.parse(readFileSync(SENTENCES, 'utf8')).notices)) {
    const store = createStore(reduce, START, (notify) => notify());
    /** @type {string[]} */
    const types = [];
    tellEvents(store, {
      tell: ({ type }) => types.push(type),
      setTimer() {},
      recovers: async () => true,
    });
    store.dispatch({ type: 'notice', notice: { code, key: null, message: '' } });
    assert.deepEqual(types, ['warning'], code);
  }
});
