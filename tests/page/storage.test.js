// What a reader makes is not lost. Each test acts in tabs that share one storage, and then looks at
// what a new tab finds there.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createProgress } from '../../www/lessons/progress.js';
import { createDocuments } from '../../www/platform/documents.js';
import { createStorage, tabWith } from './support/storage.js';

const YES = { given: 'yes', right: true };
const NO = { given: 'no', right: false };

/** @param {Storage} storage */
const progressIn = (storage) => createProgress(createDocuments(tabWith(storage)));

test('closing a lesson in an older tab keeps the answers of another tab', () => {
  const storage = createStorage();
  const older = progressIn(storage);
  progressIn(storage).record('homework', '0', YES);
  older.leave();
  assert.deepEqual(progressIn(storage).of('homework').results, { 0: YES });
});

test('two tabs in one lesson add up their answers, and the first answer to a task stays', () => {
  const storage = createStorage();
  const [one, other] = [progressIn(storage), progressIn(storage)];
  one.record('homework', '0', NO);
  one.record('homework', '1', YES);
  other.record('homework', '0', YES);
  other.record('homework', '2', YES);
  assert.deepEqual(progressIn(storage).of('homework').results, { 0: NO, 1: YES, 2: YES });
  other.forget('homework');
  assert.deepEqual(one.of('homework').results, {});
});
