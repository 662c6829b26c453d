// What the user must not lose: the contents of an error report, and the view of a link.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isolateName } from '../../www/i18n/custom-name.js';
import { plainText } from '../../www/ui/values.js';
import { buildLink, toViewOptions, readViewOptions } from '../../www/store/address.js';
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

test('a link can say how the run is shown, and invalid values are ignored', () => {
  const state = {
    ...INITIAL_STATE,
    view: 'diagram',
    stage: { layout: 'network', follow: '3', around: '2b', branch: '0-6' },
  };
  const link = buildLink(
    'https://host.example/?theme=dark&s=x&view=events',
    LINK,
    toViewOptions(state),
  );
  assert.equal(
    link,
    `https://host.example/?theme=dark&view=diagram&layout=network&follow=3&around=2b&branch=0-6#${LINK}`,
  );
  assert.deepEqual(readViewOptions(link ?? ''), {
    view: state.view,
    stage: state.stage,
    selection: null,
  });
  assert.equal(buildLink(link ?? '', LINK), `https://host.example/?theme=dark#${LINK}`);
  assert.deepEqual(readViewOptions('https://host.example/?view=__proto__&layout=<b>&follow='), {
    view: INITIAL_STATE.view,
    stage: { layout: undefined, follow: undefined, around: undefined, branch: undefined },
    selection: null,
  });
  assert.deepEqual(toViewOptions(INITIAL_STATE), {});
});

test('a name written from the right does not turn its sentence, and its braces are text', () => {
  assert.equal(isolateName('Ada'), 'Ada');
  assert.equal(isolateName('שלום'), '\u2068שלום\u2069');
  const told = plainText(`${isolateName('{a:surrender}')} says {a}.`);
  assert.match(told, /^\{\u2060a:surrender\} says \w+\.$/);
});
