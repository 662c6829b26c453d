// The notices about a scenario and its run, computed from the core's answers without a store.

import assert from 'node:assert/strict';
import { test } from 'node:test';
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

/** @type {(text: string, from: SourceName) => string[]} */
const afterParsing = (text, from) => codesOf(noticesAfterParsing({ from }, parse(text)));

/** @type {(text: string, from: SourceName) => string[]} */
const afterRun = (text, from) =>
  codesOf(
    noticesAfterRun({ text, from, isEdited: from !== 'link' }, parse(text), run(text).report),
  );

test('an invalid value warns of a different run only if somebody else wrote it', () => {
  assert.deepEqual(afterParsing(`${TEXT}&seed=x`, 'link'), ['MISMATCH', 'E_VALUE']);
  assert.deepEqual(afterParsing(`${TEXT}&seed=x`, 'settings'), ['E_VALUE']);
});

test('advice and errors in a program do not warn of a different run', () => {
  assert.deepEqual(afterParsing(`${TEXT}&fbclid_x=1`, 'link'), ['UNKNOWN']);
  assert.equal(afterParsing('v=2&alg=program&n=3&py=def%20start(', 'link').length, 1);
});

test('a wrong checksum and a conversion that changes the run warn of a different run', () => {
  assert.deepEqual(afterParsing('v=2&c=0000&alg=om&n=4', 'link'), ['MISMATCH', 'E_CUT']);
  assert.deepEqual(afterParsing('v=1&alg=gossip&n=4&hello=on', 'link').slice(0, 2), [
    'MISMATCH',
    'CONVERTED',
  ]);
});

test('a notice from before parsing warns of a different run for a link, but not for an edit', () => {
  const notice = { code: 'E_LONG', message: '' };
  const notices = noticesAfterParsing({ from: 'link', notice }, parse(TEXT));
  assert.deepEqual(codesOf(notices), ['MISMATCH', 'E_LONG']);
  const removal = { code: 'SIDE_EFFECT', message: '' };
  assert.deepEqual(noticesAfterParsing({ from: 'controls', notice: removal }, parse(TEXT)), [
    removal,
  ]);
});

test('the digest is checked only until the scenario is edited', () => {
  assert.deepEqual(afterRun(`${TEXT}&d=00000000`, 'link'), ['MISMATCH', 'E_DIGEST']);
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
