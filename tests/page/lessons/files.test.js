// Lessons that an author has written, opened as files and from links with the real core.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { linkTo } from '../../../www/store/address.js';
import { pack } from '../../../www/platform/packed-text.js';
import { withParams } from '../../../www/scenario/text.js';
import { reduce } from '../../../www/store/reducer.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { createStore } from '../../../www/store/store.js';
import { createLessonController } from '../../../www/lessons/controller.js';
import { createProgress } from '../../../www/lessons/progress.js';
import { createDocuments } from '../../../www/platform/documents.js';
import { FILE_BYTES_MAX } from '../../../www/ui/open-file.js';
import { ask, parse } from '../support/core.js';
import { withButtons } from '../support/lesson-page.js';
import { goal, lessonText, prose, question, THREE } from '../support/lesson-texts.js';
import { slowTest } from '../support/slow-test.js';

const TEXT = lessonText(question(), goal());
const CORE = {
  preview: parse,
  ask: async (/** @type {string} */ what, /** @type {string} */ text) => ask(what, text),
};
const BROKEN = { ...CORE, ask: () => Promise.reject(new Error('No worker.')) };

/** A tab with an open lesson. Its runs never end. */
async function openTab({ text = TEXT, core = CORE } = {}) {
  const store = createStore(reduce, INITIAL_STATE, () => {});
  /** @type {any} */
  const services = {
    commands: { ...core, openRun: async () => true, closeRun() {}, queryOnce: async () => ({}) },
    progress: createProgress(createDocuments(null)),
  };
  const control = withButtons(
    createLessonController(store, { ...services, mayAutoplay: () => false }),
  );
  await control.openText(text, 0);
  return control;
}

test('a file is checked for goals that its solution does not reach, and a link is not', async () => {
  const text = lessonText(goal().replace('"n=4"', '"n=3"'));
  const tab = await openTab({ text });
  assert.deepEqual(tab.state().problems, []);
  await tab.openFile(text);
  assert.deepEqual(tab.state().problems, [
    { line: 7, problem: 'The solution n=3 does not reach the goal.' },
  ]);
  await tab.openFile(TEXT);
  assert.deepEqual([tab.state().problems, tab.state().phase], [[], 'asking']);
});

test('if the core fails, the student is told, and can answer again', async () => {
  const tab = await openTab({ core: BROKEN });
  await tab.answer('r');
  assert.deepEqual([tab.state().problem, tab.state().phase], ['No worker.', 'asking']);
});

test('tasks work on a packed share link, and on a run with a named moment', async () => {
  for (const run of [`v=2&z=${pack(THREE.slice('v=2&'.length))}`, `${THREE}&at=first-lie`]) {
    const tab = await openTab({ text: lessonText(question(run), goal(run)) });
    await tab.answer('a');
    assert.equal(tab.state().answer, 'r', run);
    await tab.go(1);
    await tab.change({ n: '4' });
    assert.equal(tab.state().answer, 'yes', run);
  }
});

test('a student is not given tens of thousands of lies to choose from', async () => {
  const text = lessonText(
    prose('v=2&alg=om&n=13&t=4&m=4'),
    ':::lies{against="agreement" solution="schedule=alter-0-to-1-round-1-says-r"}\n:::',
  );
  assert.match((await openTab({ text, core: BROKEN })).state().problems[0].problem, /too large/);
});

slowTest('a lesson with Raft, PBFT and a longest program in many steps can be shared', async () => {
  const [raft, pbft] = ['raft', 'pbft'].map((name) =>
    readFileSync(
      new URL(`../../../crate/programs/library/${name}/program.py`, import.meta.url),
      'utf8',
    ),
  );
  const runOf = (/** @type {string} */ py) => withParams('v=2&alg=program&n=4', { py });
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
  assert.ok(text.length <= FILE_BYTES_MAX);
});
