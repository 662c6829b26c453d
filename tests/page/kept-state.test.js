// What the user must not lose: the contents of an error report, and the view of a link.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isolateName } from '../../www/i18n/custom-name.js';
import { plainText } from '../../www/ui/values.js';
import { bugReportText } from '../../www/views/notices.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';

/** @typedef {import('../../www/store/state.js').State} State */

const LINK = 'v=2&alg=om&n=4';
const PREVIEW = /** @type {any} */ ({ parsed: { algorithm: 'om', names: [] } });

/**
 * @param {State} state
 * @param {import('../../www/store/state.js').Opened['from']} from
 * @param {string} text
 */
function opened(state, from, text) {
  const requested = reduce(state, { type: 'open', text, from });
  return reduce(requested, {
    type: 'parsed',
    preview: PREVIEW,
    scenario: text,
    notices: [],
  });
}

test('an error report says what failed and how to repeat it, and nothing about the reader', () => {
  const state = {
    ...opened(INITIAL_STATE, 'link', LINK),
    description: /** @type {any} */ ({ engine: 1 }),
  };
  const notice = { code: 'CRASH', key: null, message: 'It broke.', detail: 'unreachable' };
  assert.equal(
    bugReportText(state, notice, 'A browser'),
    `Bivouac, major version 1\nCRASH: unreachable\n${LINK}\nA browser`,
  );
});

test('a name written from the right does not turn its sentence, and its braces are text', () => {
  assert.equal(isolateName('Ada'), 'Ada');
  assert.equal(isolateName('שלום'), '\u2068שלום\u2069');
  const told = plainText(`${isolateName('{a:surrender}')} says {a}.`);
  assert.match(told, /^\{\u2060a:surrender\} says \w+\.$/);
});
