// Marks are right whatever a student or a lecturer does. Each test acts in tabs with the real core
// and one storage, and then reads the student's code as the lecturer does.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { setImmediate as settled } from 'node:timers/promises';
import { linkTo } from '../../www/store/link.js';
import { pack, unpack } from '../../www/platform/packed-text.js';
import { withParams } from '../../www/trace/scenario.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { createStore } from '../../www/store/store.js';
import { createControl, createOpener } from '../../www/lessons/control.js';
import { homeworkCode, readHomework } from '../../www/lessons/homework.js';
import { parseLesson } from '../../www/lessons/parse.js';
import { createProgress } from '../../www/lessons/progress.js';
import { createDocuments } from '../../www/platform/documents.js';
import { FILE_MAX } from '../../www/ui/open-file.js';
import { ask, parse } from './support/core.js';
import { goal, lessonText, NOTES, prose, question, THREE } from './support/homework.js';
import { createStorage, tabWith } from './support/storage.js';

/** @import { LessonState } from '../../www/store/lesson-state.js' */

const TEXT = lessonText(question(), NOTES, goal());
const CORE = {
  preview: parse,
  ask: async (/** @type {string} */ what, /** @type {string} */ text) => ask(what, text),
};
const BROKEN = { ...CORE, ask: () => Promise.reject(new Error('No worker.')) };

/** A tab with an open lesson. Its runs never end. */
async function openTab({ text = TEXT, storage = createStorage(), core = CORE } = {}) {
  const store = createStore(reduce, INITIAL_STATE, () => {});
  /** @type {any} */
  const services = {
    commands: { ...core, openRun: async () => true },
    progress: createProgress(createDocuments(tabWith(storage))),
  };
  const control = createControl(store, { ...services, opener: createOpener(store, services) });
  await control.openText(text);
  const state = () => /** @type {LessonState} */ (store.state().lesson);
  async function marks(lecturersText = text, lecturersCore = CORE) {
    const code = homeworkCode({ ...state(), who: 'Ana' });
    const [row] = await readHomework(code, parseLesson(lecturersText), lecturersCore);
    return row.problem ?? row.marks.join();
  }
  return { ...control, store, storage, state, marks };
}

test('an answer counts from the click, also if the page closes before it is marked', async () => {
  for (const [first, second, mark] of [
    ['a', 'r', 'wrong'],
    ['r', 'a', 'right'],
  ]) {
    const { answer, storage } = await openTab({
      core: { ...CORE, ask: () => new Promise(() => {}) },
    });
    answer(first);
    const reloaded = await openTab({ storage });
    await settled();
    assert.deepEqual(Object.values(reloaded.state().results), [
      { given: first, right: mark === 'right' },
    ]);
    await reloaded.answer(second);
    assert.equal(await reloaded.marks(), `${mark},missing`);
  }
});

test('an answer and a goal count if the student leaves the step at once', async () => {
  const tab = await openTab();
  await Promise.all([tab.answer('a'), tab.go(1), tab.change({ n: '4' }), tab.go(0)]);
  await tab.answer('r');
  assert.equal(await tab.marks(), 'wrong,right');
});

test('a second tab gives no second try, and does not bring deleted answers back', async () => {
  const one = await openTab();
  const other = await openTab({ storage: one.storage });
  await one.answer('a');
  await other.answer('r');
  assert.equal(await other.marks(), 'wrong,missing');
  await one.startAgain();
  await other.go(1);
  assert.equal(await other.marks(), 'missing,missing');
});

test('a task is not right after the page has shown its solution', async () => {
  const tab = await openTab();
  await tab.answer(null);
  await tab.go(0);
  await tab.answer('r');
  await tab.go(1);
  await tab.showSolution();
  await tab.change({ n: '4' });
  assert.equal(await tab.marks(), 'shown,shown');
});

test('only its tasks identify a lesson', async () => {
  const { answer, marks, storage } = await openTab();
  await answer('r');
  for (const text of [
    TEXT.trim(),
    TEXT.replace('Secret', 'secret'),
    TEXT.replaceAll('\n', '\r\n'),
    TEXT.replace('What will', 'Was wird'),
    lessonText(prose(), question(), goal()),
  ]) {
    assert.equal((await openTab({ text })).state().name, (await openTab()).state().name);
    assert.equal(await marks(text), 'right,missing');
  }
  const reordered = await openTab({ text: lessonText(goal(), question()), storage });
  assert.equal(await reordered.marks(), 'missing,right');
  for (const text of [TEXT.replace('of 1', 'of 2'), TEXT.replace('n=3&', 'n=4&')]) {
    assert.equal(await marks(text), 'other');
  }
});

test('a question that is asked twice is two tasks', async () => {
  const tab = await openTab({ text: lessonText(question(), question()) });
  await tab.answer('r');
  assert.equal(await tab.marks(), 'right,missing');
});

test('if the core fails, the student is told, and the answer is not marked as wrong', async () => {
  const tab = await openTab({ core: BROKEN });
  await tab.answer('r');
  assert.equal(tab.state().problem, 'No worker.');
  assert.equal(await tab.marks(TEXT, BROKEN), 'unchecked,missing');
  assert.equal(await tab.marks(), 'right,missing');
});

test('tasks work on a packed share link, and on a run with a named moment', async () => {
  for (const run of [`v=1&z=${pack(THREE.slice('v=1&'.length))}`, `${THREE}&at=first-lie`]) {
    const tab = await openTab({ text: lessonText(question(run), goal(run)) });
    await tab.answer('r');
    await tab.go(1);
    await tab.change({ n: '4' });
    assert.equal(await tab.marks(TEXT), 'right,right', run);
  }
});

test('the address of a lesson has no notes, even if the lesson has mistakes', async () => {
  for (const text of [
    TEXT,
    TEXT.replaceAll('\n', '\r\n'),
    NOTES + TEXT,
    `${TEXT}:::notes\nSecret`,
    `${TEXT}::::notes\n:::\nSecret\n::::`,
  ]) {
    const shared = String(await unpack((await openTab({ text })).state().packed, Infinity));
    assert.doesNotMatch(shared, /Secret/);
    assert.equal(parseLesson(shared).steps.length, 2);
  }
});

test('a student is not given tens of thousands of lies to choose from', async () => {
  const text = lessonText(prose('v=1&alg=om&n=13&t=4&m=4'), ':::lies{against="agreement"}\n:::');
  assert.match((await openTab({ text, core: BROKEN })).state().problems[0].problem, /too large/);
});

test('a lesson with Raft, PBFT and a longest program in many steps can be shared', async () => {
  const [raft, pbft] = ['raft', 'pbft'].map((name) =>
    readFileSync(new URL(`../../www/programs/${name}/program.py`, import.meta.url), 'utf8'),
  );
  const runOf = (/** @type {string} */ py) => withParams('v=1&alg=program&n=4', { py });
  // These comments are hard to compress, and each of their characters needs an escape.
  let longest = raft;
  for (let next = raft; parse(runOf(next)).errors.length === 0;) {
    longest = next;
    const bytes = createHash('shake256', { outputLength: 200 }).update(next).digest();
    next += `#${Array.from(bytes, (byte) => '!$%&()*+,/:;<=>?'[byte % 16]).join('')}\n`;
  }
  assert.ok(longest.length > 1.5 * raft.length);
  const runs = Array(5).fill([raft, pbft, longest]).flat().map(runOf);
  const text = lessonText(...runs.map((run) => prose(run)));
  const tab = await openTab({ text });
  assert.deepEqual(tab.state().problems, []);
  assert.deepEqual(
    tab.lesson()?.steps.map(({ scenario }) => scenario),
    runs,
  );
  assert.ok(linkTo('https://example.org/', tab.store.state()));
  assert.ok(text.length <= FILE_MAX);
});
