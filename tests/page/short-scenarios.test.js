// Texts for people do not contain the program of a scenario, percent-encoded.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { citationOf } from '../../www/app/dialogs/export.js';
import { reportOf } from '../../www/ui/notices.js';
import { caption } from '../../www/views/map/view.js';
import { storeAt } from './support/store.js';

const TEXT = 'v=1&alg=program&n=2&py=def%20start%28me%29%3A%0A%20%20pass&seed=5';

test('a citation, a caption and an error report name the settings but not the program', () => {
  const store = storeAt(TEXT);
  const services = { href: () => 'https://example.org/' };
  const texts = [
    citationOf(/** @type {any} */ ({ store, run: store.run(), services })),
    caption(/** @type {any} */ ({ map: { plan: { base: TEXT } } })),
    reportOf(store.state(), { code: 'CRASH', key: null, message: '' }, ''),
  ];
  for (const text of texts) assert.match(text, /^[^%]*n=2&py=…&seed=5[^%]*$/);
});
