// Worksheets: the tree with buttons, how typed answers are read, how exercises are drawn and kept, and
// what an author can write. practice.test.js solves the exercises of the lesson "Practice".

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range } from 'd3-array';
import { setLanguage } from '../../../www/i18n/index.js';
import { readLesson } from '../../../www/lessons/check.js';
import { handleClickerPress } from '../../../www/lessons/clicker.js';
import { parseLesson } from '../../../www/lessons/parse.js';
import { fillBlank, treeTaskPicture } from '../../../www/lessons/tasks/tree.js';
import { isRight } from '../../../www/lessons/tasks/worksheet.js';
import { createDocuments } from '../../../www/platform/documents.js';
import { linkFragment, parseLessonAddress } from '../../../www/store/address.js';
import { marksOf } from '../claims/observe.js';
import { call } from '../support/core.js';
import { lessonPage } from '../support/lesson-page.js';
import { LESSON_CORE, lessonOf } from '../support/lessons.js';
import { byLevel } from '../support/level.js';
import { count, majority, openBranch } from '../support/student.js';
import { markupOf } from '../support/template.js';
import * as sheet from '../support/worksheet.js';

/** @import { Page } from '../support/worksheet.js' */

/** @type {(page: Page) => any} */
const taskOf = ({ control }) => control.step().task;
/** @type {(page: Page) => string} */
const scenarioOf = ({ store }) => store.state().scenario;
/** @type {(page: Page) => string} */
const panelText = (page) => sheet.textIn(sheet.panelOf(page));
/** @type {(page: Page, by: 1 | -1) => boolean} Page Down or Page Up on a slide with one step */
const press = ({ store, control }, by) => handleClickerPress(store, control, by, 'step');

/** @type {(scenario: string, body: string, draw?: string) => string} the run is in line 5, the body in 7 */
const lessonWith = (scenario, body, draw) =>
  `# T\n\n## S\n\n::run{scenario="v=2&alg=${scenario}"${draw ? ` draw="${draw}"` : ''}}\n\n${body}`;
/** @param {...string} names of its blanks, the first of which is in its second line */
const worksheetOf = (...names) =>
  [':::worksheet', ...names.map((name) => `- \`${name}\` Well?`), ':::'].join('\n');
const treeOf = (ask = 'votes of 2') => `:::worksheet{ask="${ask}"}\n:::`;

/**
 * Opens a step of a lesson that is built in, or that has this text.
 * @param {string} source
 * @param {number} step
 * @param {string} [seed]
 * @param {Parameters<typeof lessonPage>[0]} [options]
 */
async function open(source, step = 0, seed = undefined, options = {}) {
  const isText = source.startsWith('#');
  const page = lessonPage({ ...(isText && { load: () => parseLesson(source) }), ...options });
  await page.control.open(isText ? 'own' : source, step, seed);
  await page.settle();
  return page;
}

// The tree of OM(2)

const SIZES = [
  { width: 390, height: 320 },
  { width: 520, height: 364 },
];

/**
 * Returns all that the page shows of the tree.
 * @param {Page} page
 */
function look(page, size = SIZES[0]) {
  const picture = treeTaskPicture(taskOf(page), page.control, size, call) ?? assert.fail();
  assert.ok(picture.size.width <= size.width && picture.size.height <= size.height + 8, 'it fits');
  const [, panel, status] = sheet.panelOf(page).map(markupOf);
  const [list, buttons] = panel.split('</ol>');
  return {
    marks: marksOf(picture.draw),
    buttons,
    listed: sheet.textIn(list).match(/(?<=: )[AR]/g) ?? [],
    question: sheet.textIn(buttons.split('</p>')[0]),
    status: sheet.textIn(status),
  };
}

/**
 * Checks that the open tree shows no majority that the user has yet to work out.
 * @param {ReturnType<typeof look>} screen
 * @param {number} position of the open blank
 * @param {number} blanks
 */
function checkTreeHidesAnswers({ marks, listed, buttons }, position, blanks) {
  const styles = /^(branch|sure|empty-disc|surface|twig|smaller-run|run-name|count|caption|legend)/;
  const texts = /^([C\d]|from \d( via \d)?|OM\(\d\)|\d : \d|Inbox of General \d|attack|retreat)$/;
  for (const { style, text } of marks) assert.match(text ?? style, text ? texts : styles);
  assert.equal(listed.length, 1 + position, 'only answered values are listed');
  assert.ok(marks.filter(({ text }) => text?.includes(' : ')).length <= position);
  assert.equal(marks.filter(({ style }) => style === 'empty-disc').length, blanks - position);
  assert.doesNotMatch(buttons, /=true|<small/);
}

/**
 * Solves each blank of the tree from the picture, and again from the text for screen readers. It first
 * gives a wrong answer, to check the reason.
 * @param {Page} page
 * @param {(screen: ReturnType<typeof look>, position: number) => void} [inspect] gets each open blank
 * @returns {string} the answers
 */
function solveTree(page, inspect, size = SIZES[0]) {
  let answers = '';
  while (page.phase() === 'asking') {
    const screen = look(page, size);
    inspect?.(screen, answers.length);
    const branch = screen.question.includes('branch') ? openBranch(screen.marks) : null;
    if (branch) assert.match(screen.question, RegExp(`General ${branch.sender}\\b`));
    const votes = branch?.orders ?? screen.listed;
    const heard =
      screen.status.match(/(?<=(Commander|General \d): )(attack|retreat|a missing)/gi) ?? [];
    const [a, r] = [count(votes, 'A'), count(votes, 'R')];
    assert.deepEqual([count(heard, 'attack'), heard.length], [a, a + r], screen.status);
    const answer = majority('A tie counts as retreat', votes);

    fillBlank(taskOf(page), page.control, 'wrong');
    const { question, status } = look(page, size);
    assert.equal(question, screen.question, 'a wrong answer waits');
    const verdict = `${a === r ? 'and a tie counts as' : 'so the majority is'} ${answer === 'A' ? 'attack' : 'retreat'}`;
    assert.match(status, RegExp(` ${a} × attack and ${r} × retreat.*, ${verdict}\\.`));
    fillBlank(taskOf(page), page.control, answer.toLowerCase());
    assert.equal(page.control.state().taskState.isExplained, false, scenarioOf(page));
    answers += answer;
  }
  return answers;
}

const openTree = () => open('oral-messages', 4);

test('the tree in Oral messages has the votes A, A, A, R, R, and so attack', async () => {
  const page = await openTree();
  assert.equal(solveTree(page), 'AAARRA');
  assert.match(look(page).status, /0 of 6 correct/);
  assert.equal(linkFragment(page.store.state()), 'lesson=oral-messages.5');
});

test('a tree can be solved from what is shown, which gives no answer away', async () => {
  for (const seed of range(byLevel(10, 25, 200))) {
    const page = await open(
      lessonWith(`om&n=7&m=2&faulty=0,3&strategy=random&seed=${seed}`, treeOf()),
    );
    solveTree(
      page,
      (screen, position) => checkTreeHidesAnswers(screen, position, 6),
      SIZES[seed % 2],
    );
  }
});

for (const [scenario, ask] of [
  ['om&n=7&m=2&faulty=0,3&strategy=equivocate&loss=0.3&messengers=lockstep', 'votes of 5'],
  ['om&n=10&m=2&faulty=0,3,4,5&strategy=equivocate', 'votes of 9'],
])
  test(`an author’s tree can be solved: ${scenario}`, async () => {
    for (const seed of range(byLevel(2, 10)))
      assert.ok(solveTree(await open(lessonWith(`${scenario}&seed=${seed}`, treeOf(ask)))));
  });

test('only first choices count in the tree, and the picture gets its answers at the end', async () => {
  const page = await openTree();
  for (const guess of 'araarra') fillBlank(taskOf(page), page.control, guess);
  const { status, marks } = look(page, SIZES[1]);
  assert.match(status, /5 of 6 correct/);
  assert.ok(marks.some(({ text }) => text === '4 : 2'));
});

test('Page Down reveals one blank of the tree, then asks the next, and gives no score', async () => {
  const page = await openTree();
  assert.equal(press(page, -1), false, 'an untouched worksheet lets the presenter go back');
  press(page, 1);
  assert.match(look(page).status, /^The branch contains 3 × attack and 2 × retreat/);
  press(page, 1);
  assert.match(look(page).question, /General 3/);
  assert.deepEqual(look(page).listed, ['A', 'A']);
  range(10).forEach(() => press(page, 1));
  assert.match(look(page).status, /^Answer/);
});

// Typed answers

for (const [kind, answer, right, wrong] of /** @type {const} */ ([
  ['letters', 'ARA', ['ARA', 'ara', 'a r A', ' A, R, A '], ['AAR', 'AR', 'ARAA', '']],
  ['count', '3609', ['3609', '3,609', '3.609', '3 609'], ['3610', '3608', '36,09', '3609 %']],
  [
    'probability',
    '0.208',
    ['0.208', '0,208', '.208', '26/125', '20.8 %', '20,8%'],
    ['20.8', '0.208 %'],
  ],
  ['probability', '0.5', ['0.4951', '0.5049'], ['0.4949', '0.5051', '1/0', '0/0']],
  ['seconds', '1200', ['1200', '1,200 s', '1211', '120/0.1'], ['1213', '20', '1200 %']],
]))
  test(`the answer ${answer} may be typed as ${right.join(' or ')}`, () => {
    const accepted = [...right, ...wrong].filter((text) =>
      isRight({ kind, answer, working: [] }, text),
    );
    assert.deepEqual(accepted, right);
  });

for (const [step, texts] of /** @type {const} */ ([
  [0, ['', 'A', 'attack', 'BBBBBBB']],
  [2, ['many', '1.5', '6 + 30']],
  [5, ['20.8', '-0.2', '101 %', '1/0']],
]))
  test(`unreadable input gets the hint, and costs no attempt: ${texts.join(' | ')}`, async () => {
    const page = await open('practice', step, '3');
    const { hint } = sheet.openBlank(page);
    for (const text of texts) {
      sheet.submit(page, text);
      assert.equal(sheet.textIn(sheet.panelOf(page)[2]), `That answer cannot be checked. ${hint}`);
    }
    for (const { answer } of Object.values(page.control.state().exercise?.solutions ?? {}))
      sheet.submit(page, answer);
    assert.match(panelText(page), /(\d) of \1 correct/);
  });

test('a numeric question reads its answer as a worksheet does', async () => {
  for (const [answer, text, expected] of /** @type {const} */ ([
    ['0.25', '0,25', /Correct/],
    ['0.25', '1/4', /Correct/],
    ['0.25', '25 %', /Correct/],
    ['3609', '3.609', /Correct/],
    ['3609', '3610', /Not quite/],
    ['3609', 'many', /cannot be checked/],
  ])) {
    const page = await open(
      lessonWith('om', `:::question{answer="${answer}"}\nWell?\n\n---\n\nSo.\n:::`),
    );
    sheet.submit(page, text);
    await page.settle();
    assert.match(panelText(page), expected, text);
  }
});

// Drawing and keeping an exercise

/** Returns a page on which each fresh seed is different. */
function pageWithFreshSeeds() {
  const page = lessonPage();
  let seed = 100;
  page.commands.randomSeed = async () => String(++seed);
  return page;
}

test('each visit gets a fresh exercise, and its link opens the same one again', async () => {
  const page = pageWithFreshSeeds();
  await page.control.open('practice', 3);
  const [scenario, link] = [scenarioOf(page), linkFragment(page.store.state())];
  assert.equal(link, 'lesson=practice.4&seed=101');
  page.control.close();
  await page.control.open('practice', 3);
  assert.notEqual(scenarioOf(page), scenario);
  sheet.submit(page, 'A'.repeat(10));
  await page.settle();

  const { name, step, seed } = parseLessonAddress(link) ?? assert.fail();
  await page.control.open(name, step, seed);
  assert.deepEqual([scenarioOf(page), page.control.state().taskState], [scenario, []]);
});

test('“Another one” draws a new exercise, and leaves those of earlier steps as they are', async () => {
  const page = pageWithFreshSeeds();
  await page.control.open('practice', 0);
  await page.control.go(2);
  const first = scenarioOf(page);
  sheet.submit(page, '1');
  await page.settle();
  await page.control.drawAnother();
  const second = scenarioOf(page);
  assert.notEqual(second, first);
  assert.deepEqual(page.control.state().taskState, []);
  assert.equal(linkFragment(page.store.state()), 'lesson=practice.3&seed=102');
  await page.control.go(0);
  assert.equal(page.control.state().seed, '101');
  await page.control.go(2);
  assert.equal(scenarioOf(page), second);
});

test('a following step keeps the drawn run, and a draw must suit its blanks too', async () => {
  const steps = `${worksheetOf('messages')}\n\n## Next\n\nOM({{m}})\n\n${worksheetOf('reports to 2 in branch 3')}`;
  const text = lessonWith('om&n=7&faulty=1&strategy=alternate_even', steps, 'm=1..3');
  for (const seed of range(5)) {
    const page = await open(text, 0, String(seed));
    await page.control.drawAnother();
    const scenario = scenarioOf(page);
    await page.control.go(1);
    assert.deepEqual(
      [scenarioOf(page), sheet.stepText(page.control.step())],
      [scenario, 'Next: OM(2)'],
    );
    assert.equal(
      scenarioOf(await open(text, 1, String(seed))),
      scenarioOf(await open(text, 0, String(seed))),
    );
  }
});

/**
 * Opens the exercise on the cost of OM(m), answers its first blank, and begins to type the second.
 * @param {Parameters<typeof lessonPage>[0]} [options]
 */
async function halfDone(options) {
  const page = await open('practice', 2, '77', options);
  sheet.submit(page, '5');
  sheet.type(page, '12');
  await page.settle();
  return page;
}

/** @param {Page} page */
function workOn(page) {
  const { taskState, guess } = page.control.state();
  return { scenario: scenarioOf(page), link: linkFragment(page.store.state()), taskState, guess };
}

test('a worksheet is resumed after a visit to another step', async () => {
  const page = await halfDone();
  const before = [workOn(page), markupOf(sheet.panelOf(page))];
  await page.control.go(0);
  await page.control.go(2);
  assert.deepEqual([workOn(page), markupOf(sheet.panelOf(page))], before);
});

for (const language of ['en', 'de'])
  test(`a reload keeps the answers and the text in the field: ${language}`, async (t) => {
    const documents = createDocuments(null);
    const before = workOn(await halfDone({ documents }));
    assert.deepEqual([before.taskState, before.guess], [['5'], '12']);
    t.after(() => setLanguage('en'));
    await setLanguage(language);
    const page = await open('practice', 2, '77', {
      documents,
      load: (name) => lessonOf(name, language),
    });
    assert.deepEqual(workOn(page), before);
    assert.match(markupOf(sheet.panelOf(page)), /\.value=12\s/);
  });

test('a reload asks a worksheet again if one of its answers was revealed', async () => {
  const documents = createDocuments(null);
  await (await halfDone({ documents })).control.reveal();
  assert.deepEqual(workOn(await open('practice', 2, '77', { documents })).taskState, []);
});

test('Page Down reveals one blank at a time without a score, and Page Up begins again', async () => {
  const page = await open('practice', 2, '77');
  const untouched = workOn(page);
  assert.equal(press(page, -1), false, 'an untouched worksheet lets the presenter go back');
  for (const revealed of [1, 2, 3]) {
    press(page, 1);
    assert.equal(panelText(page).match(/Answer: \d/g)?.length, revealed);
  }
  assert.match(panelText(page), /End of the exercise$/);
  assert.equal(press(page, -1), true);
  while (page.store.state().phase !== 'ready') await page.settle();
  assert.deepEqual(workOn(page), untouched);
});

test('the largest seed works, and a larger one is named instead of an exercise', async () => {
  assert.ok((await open('practice', 0, String(2n ** 64n - 1n))).store.run());
  const page = await open('practice', 0, String(2n ** 64n));
  assert.match(page.control.state().problem, /seed/);
  assert.deepEqual([page.store.run(), taskOf(page)], [null, null]);
});

// Authors

const VOTE = 'neighbours&graph=random&update=sync';
const LIES = 'order=attack,retreat&strategy=flip,attack,retreat,alternate,alternate_even';

for (const [scenario, draw, ...blanks] of [
  ['om&m=1&faulty=random', `n=3..10&t=1..3&${LIES}`, 'votes of 2', 'decision of 2'],
  ['om&m=2&faulty=random', `n=4..10&t=1..4&${LIES}`, 'votes of 3', 'decision of 3'],
  [VOTE, 'n=4..12&tie=own,first,lowest&own_vote=on,off&values=2..3', 'values after round 1'],
  [VOTE, 'n=4..12&rule=strict,two_thirds&own_vote=on,off&values=2..3', 'values after round 1'],
])
  test(`an author’s worksheet agrees with the simulated run: ${scenario}, ${draw}`, async () => {
    for (const seed of range(byLevel(20, 50, 400))) {
      const page = await open(lessonWith(scenario, worksheetOf(...blanks), draw), 0, String(seed));
      const run = page.store.run() ?? assert.fail(page.control.state().problem);
      for (const blank of blanks) {
        sheet.submit(page, sheet.recordedLetters(run, blank) ?? '');
        assert.ok(sheet.lastSolution(page).isRight, scenarioOf(page));
      }
    }
  });

/**
 * Declares a test that a lesson has one error, in this line.
 * @param {string} mistake
 * @param {string} text of the lesson
 * @param {number} line
 * @param {RegExp} expected
 */
const testError = (mistake, text, line, expected) =>
  test(`an author is told the line of ${mistake}`, async () => {
    const { problems } = await readLesson(text, LESSON_CORE);
    assert.deepEqual(
      problems.map((problem) => problem.line),
      [line],
      JSON.stringify(problems),
    );
    assert.match(problems[0].problem, expected);
  });

for (const [body, line, expected] of /** @type {const} */ ([
  [
    `It has {{n}},\nand **also\n{{size}}**.\n\n${worksheetOf('messages')}`,
    9,
    /\{\{size\}\} is unknown.* n, /,
  ],
  [worksheetOf('messages', 'winner'), 9, /no blank called “winner”.*votes of N/],
  [worksheetOf(), 7, /needs a list of blanks/],
  [treeOf('decisions'), 7, /cannot ask for “decisions”/],
  [treeOf('stale blocks'), 7, /cannot ask for “stale blocks”/],
  [treeOf('values after round 1'), 7, /cannot ask for “values after round 1”/],
  [treeOf('votes of 2" seeds="new'), 7, /does not accept “seeds”/],
  [treeOf('votes of 6'), 7, /one of these: 1, 2, 3, 4/],
  [`${treeOf()}\n\n::show{follow="1"}`, 7, /its own diagram/],
]))
  testError(JSON.stringify(body), lessonWith('om&n=7&t=2', body), line, expected);

for (const [scenario, expected] of Object.entries({
  'om&n=4&m=1': /only for OM\(2\)/,
  'om&n=11&m=2': /at most 10 generals/,
  'om&n=7&t=2&rule=flat': /the recursive rule/,
  'om&n=7&m=2&schedule=crash-3-at-5ms': /not be a fair question/,
}))
  testError(`a tree for ${scenario}`, lessonWith(scenario, treeOf()), 7, expected);

for (const [draw, expected] of Object.entries({
  'n=4..': /draw/,
  'strategy=flip,alternat': /alternat\b/,
  'n=4..5&m=7..8': /None of the settings/,
  'n=4..5&t=0': /None of the settings.*the same letter/,
}))
  testError(
    `draw="${draw}"`,
    lessonWith('om&n=4&m=1', worksheetOf('votes of 1'), draw),
    5,
    expected,
  );

testError(
  'a range of an unknown setting',
  lessonWith('om&n=4', worksheetOf('messages'), 'generals=4..5'),
  5,
  /generals/,
);

const VOTER = 'neighbours&n=4&graph=ring&sample=1&update=random';
const ATTACK = 'lottery&n=3&faulty=2&strategy=private&blocks=200';

for (const [blank, needs, ...scenarios] of [
  [
    'votes of 2',
    'a loyal lieutenant',
    'sm&n=4',
    'om&n=11&m=1',
    'om&n=5&m=3',
    'om&n=4&faulty=2',
    'om&n=7&m=2&rule=flat',
  ],
  ['decision of 1', 'a loyal lieutenant', 'om&n=4&loss=0.1', 'om&n=4&t=1&strategy=random'],
  ['reports to 2 in branch 3', 'a loyal lieutenant', 'om&n=4&m=1'],
  ['reports to 2 in branch 2', 'a loyal lieutenant', 'om&n=7&m=2'],
  ['messages', 'a run of OM', 'om&n=4&t=1&strategy=silent'],
  ['messages in last round', 'a run of OM', 'om&n=4&schedule=crash-2-at-5ms'],
  ['generals needed', 'a run of OM', 'sm&n=4'],
  ['values after round 1', '.*update=sync', VOTER, `${VOTE}&n=13`, `${VOTE}&n=6&tie=random`],
  ['chance that a wins', '.*sample=1', `${VOTE}&n=6`, `${VOTER}&inputs=a,a,a,a`],
  ['changes until a is favourite', '.*below 50', `${VOTER}&inputs=a,a,b,b`],
  ['chance to gain blocks', '.*strategy=private', 'lottery&n=3', `${ATTACK}&power=0.6`],
  ['chance of double spend', '.*strategy=private', `${ATTACK}&power=0.2&confirmations=7`],
  ['mean wait of 2', 'a miner', 'lottery&n=2', ATTACK],
  ['chance of fork for 0', '.*jitter=0', 'lottery&n=2&jitter=0.2'],
])
  for (const scenario of scenarios) {
    const expected = RegExp(`“${blank}” does not fit this scenario. It requires ${needs}`, 's');
    testError(`“${blank}” for ${scenario}`, lessonWith(scenario, worksheetOf(blank)), 8, expected);
  }

test('“Another one” never repeats the exercise, even if there are only two', async () => {
  const run = '::run{scenario="v=2&alg=om&m=1" draw="n=4..5"}';
  const text = `# Two\n\n## Cost\n\n${run}\n\n:::worksheet\n- \`messages\` How many?\n:::\n`;
  const { control, commands } = lessonPage({ load: () => parseLesson(text) });
  let seed = 0;
  commands.randomSeed = async () => String(++seed);
  await control.open('two', 0);
  for (let presses = 0; presses < 12; presses++) {
    const before = control.state().exercise.header.n;
    await control.drawAnother();
    assert.notEqual(control.state().exercise.header.n, before);
  }
});
