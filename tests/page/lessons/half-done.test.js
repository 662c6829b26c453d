// A half-done exercise is found again on the next visit, however the student comes back to it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range } from 'd3-array';
import { parseWork } from '../../../www/lessons/progress.js';
import { fillBlank } from '../../../www/lessons/tasks/tree.js';
import { createDocuments } from '../../../www/platform/documents.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonNames, lessonOf } from '../support/lessons.js';
import { markupOf } from '../support/template.js';
import { panelOf, submit, type } from '../support/worksheet.js';

/** @import { Page } from '../support/worksheet.js' */

let lastSeed = 100;

/**
 * Opens a lesson in a new page, on which each fresh seed is different.
 * @param {Parameters<typeof lessonPage>[0]} options
 * @param {Parameters<Page['control']['open']>} address
 */
async function visit(options, ...address) {
  const page = lessonPage(options);
  page.commands.randomSeed = async () => String(++lastSeed);
  await page.control.open(...address);
  await page.settle();
  return page;
}

/** @param {Page} page */
const shownIn = (page) => [page.store.state().scenario, page.phase(), markupOf(panelOf(page))];

/**
 * Answers the first blank of a worksheet, and begins the second. If there is no second, only types.
 * @param {Page} page
 */
function begin(page) {
  const task = /** @type {any} */ (page.control.step().task);
  if (!task.blanks) return fillBlank(task, page.control, 'r');
  const { solutions = {} } = page.control.state().exercise ?? {};
  if (task.blanks.length > 1) submit(page, solutions[task.blanks[0].value].answer);
  return type(page, '1');
}

for (const name of lessonNames())
  for (const [index, { task }] of lessonOf(name).steps.entries()) {
    if (task?.kind.directive !== 'worksheet') continue;
    test(`${name}.${index + 1} is resumed by a reload, by the plain URL and by a host page`, async () => {
      const documents = createDocuments(null);
      const first = await visit({ documents, host: { counted: [], work: {} } }, name, index);
      const untouched = shownIn(first);
      begin(first);
      const expected = shownIn(first);
      assert.notDeepEqual(expected, untouched);
      const { seed } = first.control.state();
      assert.deepEqual(shownIn(await visit({ documents }, name, index, seed)), expected);
      assert.deepEqual(shownIn(await visit({ documents }, name)), expected);
      const work = parseWork(first.messages.findLast((message) => message.work).work);
      const framed = await visit({ host: { counted: [], work } }, name, index, seed);
      assert.deepEqual(shownIn(framed), expected);
      const slide = await visit({ documents, isSlide: true }, name, index, seed);
      assert.deepEqual(shownIn(slide), untouched, 'a slide begins afresh');
    });
  }

test('the tree is resumed after each choice, also when it is done, until it is started again', async () => {
  const documents = createDocuments(null);
  let page = await visit({ documents }, 'oral-messages', 4);
  const untouched = shownIn(page);
  // The right choices are A, A, A, R, R and A.
  for (const choice of 'araarrra') {
    fillBlank(/** @type {any} */ (page.control.step().task), page.control, choice);
    const expected = shownIn(page);
    page = await visit({ documents }, 'oral-messages', 4);
    assert.deepEqual(shownIn(page), expected);
  }
  assert.equal(page.phase(), 'done');
  await page.control.go(4);
  assert.deepEqual(shownIn(await visit({ documents }, 'oral-messages', 4)), untouched);
});

/**
 * Goes through the first steps of Practice, and returns their runs.
 * @param {Page} page
 */
async function exercisesIn({ control, store }) {
  const scenarios = [];
  for (const step of range(3)) {
    if (step !== control.state().step) await control.go(step);
    scenarios.push(store.state().scenario);
  }
  return scenarios;
}

test('after “Another one”, a reload keeps the numbers of all steps, and a teacher’s link replaces them', async () => {
  const documents = createDocuments(null);
  const page = await visit({ documents }, 'practice', 0, '7');
  const ofClass = await exercisesIn(await visit({}, 'practice', 0, '7'));
  await page.control.drawAnother();
  await page.control.go(2);
  await page.control.drawAnother();
  const own = await exercisesIn(page);
  assert.deepEqual(
    own.map((scenario, step) => scenario === ofClass[step]),
    [false, true, false],
  );
  const reloaded = await visit({ documents }, 'practice', 2, page.control.state().seed);
  assert.deepEqual(await exercisesIn(reloaded), own);
  assert.deepEqual(await exercisesIn(await visit({ documents }, 'practice', 0, '7')), ofClass);
});

test('a damaged record from a host page opens the lesson all the same', async () => {
  const sheets = (/** @type {unknown} */ sheet) =>
    JSON.stringify({ seeds: [], sheets: { 2: sheet, 4: sheet } });
  for (const text of [
    '',
    '{"seeds":[',
    'null',
    '{"seeds":[{},"x",-1],"lines":{"2":{}}}',
    sheets(null),
    sheets({ seed: '7', answers: 'ab' }),
    sheets({ seed: '7', answers: [...Array(20).keys(), null, {}], guess: [] }),
  ])
    for (const [name, step] of Object.entries({ practice: 2, 'oral-messages': 4 })) {
      const page = await visit({ host: { counted: [], work: parseWork(text) } }, name, step, '7');
      assert.ok(page.store.run() && markupOf(panelOf(page)), text);
    }
});
