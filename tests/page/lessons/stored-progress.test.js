// What users have stored must open in every later version. The files in tests/data/storage hold the
// `localStorage` that real builds wrote in Chromium, and the comments below say what the user did.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { lessonToResume } from '../../../www/app/lessons.js';
import { homeworkFingerprint } from '../../../www/lessons/fingerprint.js';
import { parseLesson } from '../../../www/lessons/parse.js';
import { createDocuments } from '../../../www/platform/documents.js';
import { createDrafts } from '../../../www/programs/drafts/storage.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonNames, lessonOf, lessonText } from '../support/lessons.js';
import { createStorage, tabWith } from '../support/storage.js';
import { markupOf } from '../support/template.js';
import { panelOf, textIn } from '../support/worksheet.js';

/** @param {string} file */
const read = (file) => readFileSync(new URL(`../../data/storage/${file}`, import.meta.url), 'utf8');
const recording = (/** @type {number} */ format) => JSON.parse(read(`format-${format}.json`));
const CUSTOM = read('custom-lesson.md');

/**
 * Opens a page in a browser that has the storage of some formats.
 * @param {number[]} formats
 * @param {Parameters<typeof lessonPage>[0]} [options]
 */
function pageWith(formats, options) {
  const entries = formats.map((format) => recording(format).localStorage);
  const documents = createDocuments(tabWith(Object.assign(createStorage(), ...entries)));
  return { ...lessonPage({ documents, prefersReducedMotion: true, ...options }), documents };
}

/** @type {(page: ReturnType<typeof pageWith>, name: string) => object} */
function creditIn({ control }, name) {
  const { step, counted, finished } = control.progress.read({ name });
  return { step: step + 1, counted, finished };
}

// In every version, the user typed two programs and the missing line of `own-rule`, and finished
// `gossip`.
for (const format of [1, 2, 3])
  test(`format ${format} opens with its drafts, its finished lesson and its typed line`, async () => {
    const page = pageWith([format]);
    const { control, documents } = page;
    const drafts = createDrafts(null, documents).all();
    assert.deepEqual(
      drafts.map(({ text }) => text),
      ['# Zählen', '# Mine\ndef start(me'],
    );
    assert.equal(lessonToResume(documents), format === 1 ? 'oral-messages' : 'three-generals');
    const finished = () => lessonNames().filter((name) => control.progress.read({ name }).finished);
    assert.deepEqual(finished(), ['gossip']);
    await control.open('gossip');
    assert.deepEqual(finished(), ['gossip'], 'a visit does not undo it');
    await control.open('own-rule', 2);
    assert.match(markupOf(panelOf(page)), /\.value=me\.broadcast\(\s/);
  });

// The user answered what was then step 6, and is now step 7.
test('the step numbers of format 1 are not applied to other steps', () => {
  const expected = { step: 1, counted: [], finished: false };
  assert.deepEqual(creditIn(pageWith([1]), 'oral-messages'), expected);
});

test('a lesson that was finished in format 1 stays finished after a mere visit in format 2', () => {
  const page = pageWith([1]);
  const id = `gossip/${recording(2).fingerprints.gossip}`;
  page.documents.write('answers', id, { step: 1, counted: [2], finished: false });
  assert.deepEqual(creditIn(page, 'gossip'), { step: 2, counted: [2], finished: true });
});

for (const formats of [[2], [1, 2], [3]]) {
  // The user answered the steps that count here.
  test(`format ${formats.join(' after ')} keeps the open step and the steps that count`, async () => {
    const page = pageWith(formats);
    for (const [name, step, counted] of /** @type {const} */ ([
      ['three-generals', 3, [1, 2]],
      ['oral-messages', 7, [7]],
      ['practice', 7, [1, 2, 4, 5, 6, 7]],
    ])) {
      await page.control.open(name);
      assert.deepEqual(creditIn(page, name), { step, counted, finished: false });
    }
  });

  // With the seed 7, the user solved all exercises but the third. There, the first blank was solved,
  // and "12" was typed into the second.
  test(`format ${formats.join(' after ')} keeps the answers in Practice, which are still right`, async () => {
    const page = pageWith(formats);
    await page.control.open('practice', 2);
    const { seed, taskState, guess } = page.control.state();
    assert.deepEqual([seed, taskState.length, guess], ['7', 1, '12']);
    for (let step = 0; step < 7; step++) {
      await page.control.open('practice', step, '7');
      assert.equal(page.phase(), step === 2 ? 'asking' : 'done');
      assert.match(textIn(panelOf(page)), /Correct/);
      assert.doesNotMatch(textIn(panelOf(page)), /Not quite/);
    }
  });

  // The user answered the first step, and one blank of the second.
  test(`format ${formats.join(' after ')} keeps the progress in a custom lesson`, async () => {
    const { control } = pageWith(formats);
    await control.openText(CUSTOM, 1);
    const { seed, taskState } = control.state();
    const { counted } = control.progress.read(control.state());
    assert.deepEqual([counted, seed, taskState], [[1], '5', ['42']]);
  });
}

// The user answered the first step of Three generals, went on, and then typed an answer in Practice.
test('the storage of Bivouac 5.5.0 keeps its step, its credit and its typed answer', async () => {
  const { localStorage } = JSON.parse(read('lessons-5.5.0.json'));
  const documents = createDocuments(tabWith(Object.assign(createStorage(), localStorage)));
  const page = lessonPage({ documents });
  await page.control.open('three-generals');
  assert.deepEqual(creditIn(page, 'three-generals'), { step: 2, counted: [1], finished: false });
  await page.control.open('practice');
  const { step, seed, taskState } = page.control.state();
  assert.deepEqual([step + 1, seed, taskState], [3, '7', ['1234']]);
});

// The user answered two blanks of the tree.
test('format 3 keeps the choices in a tree', async () => {
  const { control } = pageWith([3]);
  await control.open('oral-messages', 4);
  assert.deepEqual(control.state().taskState.firstChoices, ['a', 'a']);
});

/**
 * Returns a lesson as another parser might: each task has a new field, and the others in reverse order.
 * @param {import('../../../www/lessons/parse.js').Lesson} lesson
 */
function refactored(lesson) {
  const reversed = (/** @type {object} */ task) => Object.entries(task).reverse();
  const steps = lesson.steps.map(({ task, ...step }) => ({
    ...step,
    task: /** @type {any} */ (task && Object.fromEntries([['isNew', true], ...reversed(task)])),
  }));
  return { ...lesson, steps };
}

test('progress survives a change of a lesson’s words, its runs and its parser', async () => {
  const edit = (/** @type {string} */ text) =>
    text.replaceAll('General', 'Officer').replaceAll('alg=om', 'alg=om&jitter=0');
  const load = (/** @type {string} */ name) => refactored(parseLesson(edit(lessonText(name))));
  for (const format of [2, 3]) {
    const page = pageWith([format], { load });
    await page.control.open('three-generals');
    const expected = { step: 3, counted: [1, 2], finished: false };
    assert.deepEqual(creditIn(page, 'three-generals'), expected);
  }
});

test('a homework package has the fingerprint that Bivouac 5.4 gave its lesson', () => {
  for (const [name, expected] of Object.entries(recording(2).fingerprints)) {
    const isCustom = name.startsWith('text-');
    const source = { name, packed: isCustom ? 'text' : '' };
    const lesson = isCustom ? parseLesson(CUSTOM) : lessonOf(name);
    for (const variant of [lesson, refactored(lesson)])
      assert.equal(homeworkFingerprint(source, variant), expected, name);
  }
});

test('the steps of the built-in lessons keep their numbers', () => {
  const steps = lessonNames().flatMap((name) =>
    lessonOf(name).steps.map(({ heading }, index) => `${name}.${index + 1} ${heading}`),
  );
  const recorded = read('steps.txt').trim().split(/\r?\n/);
  const advice = `Links and stored progress name a step by its number, so put new steps at the end of
a lesson. If you have done that, or have only reworded a heading, edit tests/data/storage/steps.txt.`;
  const changes = [
    ...recorded.filter((step) => !steps.includes(step)).map((step) => `- ${step}`),
    ...steps.filter((step) => !recorded.includes(step)).map((step) => `+ ${step}`),
  ];
  assert.equal(changes.length, 0, [advice, ...changes].join('\n'));
});
