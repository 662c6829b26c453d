// What a reader makes is not lost. Each test acts in tabs that share one storage, and then looks at
// what a new tab finds there.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createProgress } from '../../www/lessons/progress.js';
import { createDocuments } from '../../www/platform/documents.js';
import { createStorage, tabWith } from './storage.js';

const YES = { given: 'yes', right: true };
const NO = { given: 'no', right: false };

/** @param {Storage} storage */
const progressIn = (storage) => createProgress(createDocuments(tabWith(storage)));
/** @param {object} results @returns {any} */
const homework = (results) => ({ name: 'homework', packed: '', step: 0, phase: 'done', results });

test('closing a lesson in an older tab keeps the answers of another tab', () => {
  const storage = createStorage();
  const older = progressIn(storage);
  progressIn(storage).save(homework({ 0: YES }), 3);
  older.leave();
  assert.deepEqual(progressIn(storage).of('homework').results, { 0: YES });
});

test('two tabs in one lesson add up their answers, and the first answer to a task stays', () => {
  const storage = createStorage();
  const [one, other] = [progressIn(storage), progressIn(storage)];
  one.save(homework({ 0: NO, 1: YES }), 3);
  other.save(homework({ 0: YES, 2: YES }), 3);
  assert.deepEqual(progressIn(storage).of('homework').results, { 0: NO, 1: YES, 2: YES });
  other.forget('homework');
  assert.deepEqual(one.of('homework').results, {});
});
