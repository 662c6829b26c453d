// Texts for people do not contain the program of a scenario, percent-encoded.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bugReportText } from '../../../www/views/notices.js';
import { storeAt } from '../support/store.js';

const TEXT = 'v=2&alg=program&n=2&py=def%20start%28me%29%3A%0A%20%20pass&seed=5';

test('an error report names the settings but not the program', () => {
  const text = bugReportText(storeAt(TEXT).state(), { code: 'CRASH', key: null, message: '' }, '');
  assert.match(text, /^[^%]*n=2&py=…&seed=5[^%]*$/);
});
