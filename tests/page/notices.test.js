// The notices about a scenario and its run, computed from the core's answers without a store.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorText } from '../../www/i18n/core-texts.js';
import {
  failureNotice,
  missingMomentNotice,
  noticesAfterParsing,
  noticesAfterRun,
} from '../../www/store/notices.js';
import { stoppedError } from '../../www/worker/supervised-worker.js';
import { parse, run } from './support/core.js';

/** @import { SourceName } from '../../www/store/scenario-sources.js' */

const TEXT = 'v=2&alg=om&n=4';

/** @param {{ code: string }[]} notices */
const codesOf = (notices) => notices.map(({ code }) => code);

/** @type {(text: string) => string[]} */
const afterParsing = (text) => codesOf(noticesAfterParsing({}, parse(text)));

/** @type {(text: string, from: SourceName) => string[]} */
const afterRun = (text, from) =>
  codesOf(noticesAfterRun({ from, isEdited: from !== 'link' }, parse(text), run(text).report));

test('an invalid value, an unknown key and an error in a program each get one notice', () => {
  assert.deepEqual(afterParsing(`${TEXT}&seed=x`), ['E_VALUE']);
  assert.deepEqual(afterParsing(`${TEXT}&fbclid_x=1`), ['UNKNOWN']);
  assert.equal(afterParsing('v=2&alg=program&n=3&py=def%20start(').length, 1);
});

test('a wrong checksum does not hide unrelated advice', () => {
  assert.deepEqual(afterParsing('v=2&c=0000&alg=neighbours&n=3&edges=0-1'), ['E_CUT', 'GROUPS']);
});

test('a notice from before parsing is kept', () => {
  const notice = { code: 'E_LONG', message: '' };
  assert.deepEqual(noticesAfterParsing({ notice }, parse(TEXT)), [notice]);
});

test('the digest is checked only until the scenario is edited', () => {
  assert.deepEqual(afterRun(`${TEXT}&d=00000000`, 'link'), ['E_DIGEST']);
  assert.deepEqual(afterRun(`${TEXT}&d=00000000`, 'settings'), []);
});

test('a fault without an effect is reported, except after a change of a control', () => {
  const text = `${TEXT}&schedule=crash-2-at-5ms,crash-2-at-6ms`;
  assert.deepEqual(afterRun(text, 'faults'), ['E_MISSED']);
  assert.deepEqual(afterRun(text, 'controls'), []);
});

test('the notice of a missing moment lists each moment of the run once', () => {
  const story = [{}, { momentNames: ['one', 'two'] }, { momentNames: ['two', 'three'] }];
  assert.match(missingMomentNotice('first-lie', story).message, /first-lie.*one, two, three/s);
});

test('a failure keeps the code of the engine, and the text of any exception', () => {
  assert.equal(failureNotice(stoppedError()).code, 'STOPPED');
  const { code, detail } = failureNotice(new Error('no memory'));
  assert.deepEqual([code, detail], ['FAILED', 'no memory']);
});

test('a count of messages in a refusal has its digits grouped', () => {
  for (const keys of ['om&n=15&t=10', 'om&n=30&m=5']) {
    const error = parse(`v=2&alg=${keys}`).errors.find(({ code }) => code === 'E_COST');
    assert.match(errorText(error), /\d,\d{3} messages/, keys);
    assert.doesNotMatch(errorText(error), /\d{5} messages/, keys);
  }
});
