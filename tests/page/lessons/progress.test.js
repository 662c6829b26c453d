// Which steps count towards finishing a lesson, and what a framed lesson tells about them. The rule is
// that of docs/homework.md, "What counts".

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { homeworkFingerprint } from '../../../www/lessons/fingerprint.js';
import { parseLesson } from '../../../www/lessons/parse.js';
import { fillBlank } from '../../../www/lessons/tasks/tree.js';
import { parseParams } from '../../../www/scenario/text.js';
import { lessonPage } from '../support/lesson-page.js';
import { submit } from '../support/worksheet.js';

/** @typedef {ReturnType<typeof lessonPage>} Page */

const RUN = '::run{scenario="v=2&alg=om&n=3&m=1&t=1&messengers=lockstep"}';
const TASKS = {
  question: ':::question\nWell?\n\n- [x] Yes\n- [ ] No\n\n---\n\nSo it is.\n:::',
  goal: ':::goal{want="validity is held" solution="n=5&t=1"}\nAdd.\n\n- `n=2..7` Generals\n- `t=1..2` Traitors\n\n---\n\nGood.\n:::',
  trial: '::world[One]\n\n:::try\nTry.\n\n- `n=3` Three\n- `n=4` Four\n\n---\n\nGood.\n:::',
  worksheet: ':::worksheet\n- `messages` How many?\n- `generals needed` And generals?\n:::',
  tree: '::run{scenario="v=2&alg=om&n=7&m=2&t=2&messengers=lockstep"}\n\n:::worksheet{ask="votes of 2"}\n\n---\n\nGood.\n:::',
};

/** @param {...string} bodies of the steps */
function lessonWith(...bodies) {
  const steps = bodies.map((body) => `## Step\n\n${body}`);
  return parseLesson(`# Title\n\n## Start\n\n${RUN}\n\n${steps.join('\n\n')}`);
}

/** @param {...string} bodies of the steps */
async function openLesson(...bodies) {
  const page = lessonPage({ load: () => lessonWith(...bodies), prefersReducedMotion: true });
  await page.control.open('homework', 0);
  return page;
}

/** @type {(page: Page) => any} */
const taskOf = ({ control }) => control.step().task;
/** @type {(page: Page) => number[]} */
const counted = ({ messages }) => [
  ...new Set(messages.flatMap(({ step, counts }) => (counts ? step : []))),
];
/** @param {Page} page */
async function revealAll(page) {
  for (let presses = 0; page.phase() !== 'done'; presses++) {
    assert.ok(presses < 20, `${page.phase()} ${page.control.state().problem}`);
    await page.control.reveal();
    await page.watch();
  }
}

/** @type {Record<keyof typeof TASKS, (page: Page) => Promise<unknown>>} wrongly, where that is possible */
const DO = {
  question: ({ control }) => control.answer('2'),
  goal: ({ control }) => control.change(parseParams('n=4')),
  async trial(page) {
    for (const choice of taskOf(page).choices) await page.control.attempt(choice);
  },
  async worksheet(page) {
    while (page.phase() === 'asking') submit(page, '0');
  },
  async tree(page) {
    for (const guess of 'ra'.repeat(7)) fillBlank(taskOf(page), page.control, guess);
  },
};

for (const [kind, body] of /** @type {[keyof typeof TASKS, string][]} */ (Object.entries(TASKS))) {
  test(`a ${kind} counts when it is done, but not when it is skipped or revealed`, async () => {
    const page = await openLesson(body, 'The end.');
    const { control } = page;
    for (const step of [1, 2, 1]) await control.go(step);
    await revealAll(page);
    await control.go(2);
    await page.settle();
    assert.deepEqual(counted(page), []);
    assert.equal(control.progress.read(control.state()).finished, false);

    await control.go(1);
    await DO[kind](page);
    await page.settle();
    assert.deepEqual(counted(page), [2]);
    assert.equal(control.progress.read(control.state()).finished, true);
  });
}

test('a goal counts if its solution is shown after an attempt, but not for the attempt', async () => {
  const page = await openLesson(TASKS.goal);
  await page.control.go(1);
  await page.control.change({ t: '2' });
  await page.watch();
  assert.deepEqual(counted(page), []);
  await revealAll(page);
  assert.deepEqual(counted(page), [2]);
});

for (const kind of /** @type {const} */ (['worksheet', 'tree']))
  test(`a ${kind} does not count if one blank was revealed`, async () => {
    const page = await openLesson(TASKS[kind]);
    await page.control.go(1);
    await page.control.reveal();
    await DO[kind](page);
    await page.settle();
    assert.equal(page.phase(), 'done');
    assert.deepEqual(counted(page), []);
  });

test('Page Down that only goes on after the user’s own choice does not cost the task', async () => {
  const sheet = await openLesson(TASKS.tree);
  await sheet.control.go(1);
  for (let blank = 0; blank < 6; blank++) {
    fillBlank(taskOf(sheet), sheet.control, 'r');
    if (sheet.control.state().taskState.isExplained) await sheet.control.reveal();
  }
  await sheet.settle();
  assert.deepEqual(counted(sheet), [2]);

  const trial = lessonPage();
  await trial.control.open('three-generals', 2);
  for (const choice of taskOf(trial).choices) {
    await trial.control.attempt(choice);
    if (trial.phase() === 'trying') await trial.control.reveal();
  }
  await trial.settle();
  assert.deepEqual(counted(trial), [3]);
});

test('a lesson is finished by all of its tasks, and one without a task at its last step', async () => {
  const page = await openLesson(TASKS.question, TASKS.question);
  for (const [step, finished] of /** @type {const} */ ([
    [2, false],
    [1, true],
  ])) {
    await page.control.go(step);
    await DO.question(page);
    await page.settle();
    assert.equal(page.control.progress.read(page.control.state()).finished, finished);
  }

  const { control, messages } = await openLesson('The end.');
  assert.equal(control.progress.read(control.state()).finished, false);
  await control.go(1);
  assert.equal(control.progress.read(control.state()).finished, true);
  const common = { type: 'bivouac:step', lesson: 'homework', steps: 2, required: [2] };
  assert.deepEqual(messages, [
    { ...common, step: 1, counts: false },
    { ...common, step: 2, counts: true },
  ]);
});

test('a custom lesson’s homework gets a new fingerprint when a task changes or moves', () => {
  const { question, goal } = TASKS;
  const fingerprint = (/** @type {string[]} */ ...bodies) =>
    homeworkFingerprint({ name: 'text-1', packed: 'text' }, lessonWith(...bodies));
  for (const [isKept, ...bodies] of /** @type {[boolean, ...string[]][]} */ ([
    [true, `More to read.\n\n${question}`, goal.replace('Good.', 'Very good.')],
    [false, goal, question],
    [false, 'A new step.', question, goal],
    [false, question],
    [false, question.replace('Well', 'Other'), goal],
    [false, question.replace('Yes', 'Other'), goal],
    [false, question.replace('[x] Yes\n- [ ]', '[ ] Yes\n- [x]'), goal],
    [false, question, goal.replace('validity', 'agreement')],
    [false, `${RUN.replace('t=1', 't=0')}\n\n${question}`, goal],
  ]))
    assert.equal(fingerprint(...bodies) === fingerprint(question, goal), isKept, bodies.join('\n'));
});
