// Worksheets, solved as a student would: from the picture and the panel, without the run. A second
// student has only the texts for screen readers.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range } from 'd3-array';
import { toString } from 'mdast-util-to-string';
import { readLesson } from '../../../www/lessons/check.js';
import { handleClickerPress } from '../../../www/lessons/clicker.js';
import { parseLesson } from '../../../www/lessons/parse.js';
import { fillBlank, worksheetPicture } from '../../../www/lessons/tasks/worksheet.js';
import { linkFragment, parseLessonAddress } from '../../../www/store/address.js';
import { buildScene } from '../../../www/views/stage/scene.js';
import { marksOf } from '../claims/observe.js';
import { call } from '../support/core.js';
import { lessonPage } from '../support/lesson-page.js';
import { LESSON_CORE, lessonOf } from '../support/lessons.js';
import { byLevel } from '../support/level.js';
import * as student from '../support/student.js';
import { markupOf } from '../support/template.js';

/** @import { Mark } from '../claims/observe.js' */

/** @typedef {ReturnType<typeof lessonPage>} Page */
/** @typedef {ReturnType<typeof look>} Screen */
/** @typedef {{ answer: string, votes: string[] }} Solution `votes` are all that count */

const SEEDS = byLevel(10, 50, 200);
const SIZES = [
  { width: 390, height: 320 },
  { width: 520, height: 364 },
];
const ORDERS = { A: 'attack', R: 'retreat' };

/** @param {unknown} template */
const textIn = (template) =>
  markupOf(template)
    .replace(/<\/(li|p)>/g, '|')
    .replace(/<[^>]*>/g, '')
    .replace(/\s+/g, ' ');
/** @type {(votes: string[], value: string) => number} */
const count = (votes, value) => votes.filter((vote) => vote === value).length;
/** @type {(page: Page) => any} */
const taskOf = ({ control }) => control.step().task;

/**
 * All that the page shows of a worksheet.
 * @param {Page} page
 */
function look(page, size = SIZES[0]) {
  const { control } = page;
  const task = taskOf(page);
  const picture = worksheetPicture(task, control, size, call) ?? assert.fail('no picture');
  assert.ok(picture.size.width <= size.width && picture.size.height <= size.height + 8, 'it fits');
  const panel = markupOf(task.kind.render(task, control));
  const items = textIn(panel).split('|');
  return {
    marks: marksOf(picture.draw),
    panel,
    listed: items.flatMap((item) => /: ([^?]+)$/.exec(item)?.[1] ?? []),
    question: items.find((item) => /\w\?$/.test(item))?.trim() ?? '',
    status: textIn(task.kind[page.phase() === 'done' ? 'outcome' : 'status'](task, control)),
  };
}

/** @param {Screen} screen */
const subjectOf = ({ question }) => /\d+[a-z]?/.exec(question)?.[0] ?? assert.fail(question);

/** @type {(rules: string, votes: string[]) => Solution} */
const majorityOf = (rules, votes) => ({ votes, answer: student.majority(rules, votes) });

/** @type {(screen: Screen, rules: string) => Solution} */
function hearOrders({ status }, rules) {
  const items = status.matchAll(
    /(?:Commander|General \d): (attack|retreat|a missing message)[;.]/gi,
  );
  return majorityOf(
    rules,
    Array.from(items, ([, order]) => (order === 'attack' ? 'A' : 'R')),
  );
}

/** @type {(rules: string, own: string, heard: string[]) => Solution} */
function voteOf(rules, own, heard) {
  const votes = rules.includes('and its own') ? [...heard, own] : heard;
  return { votes, answer: student.winnerOf(rules, votes) ?? own };
}

/** @type {(reason: string, solution: Solution) => void} */
function checkMajority(reason, { votes, answer }) {
  const [a, r] = [count(votes, 'A'), count(votes, 'R')];
  const verdict = a === r ? 'and a tie counts as' : 'so the majority is';
  const order = ORDERS[/** @type {'A'} */ (answer)];
  assert.match(reason, RegExp(` ${a} × attack and ${r} × retreat.*, ${verdict} ${order}\\.`));
}

/**
 * For each query: how to solve a blank from the picture and from the text, the oracle of its reason,
 * and all styles and words that its open picture may have.
 * @type {Record<string, { see: (screen: Screen, rules: string) => Solution,
 *   hear: (screen: Screen, rules: string) => Solution,
 *   checkReason: (reason: string, solution: Solution, screen: Screen) => void,
 *   styles: RegExp, texts: RegExp }>}
 */
const STUDENTS = {
  decisions: {
    see(screen, rules) {
      const row = student.markedRow(screen.marks);
      assert.equal(row.name, `to ${subjectOf(screen)}`);
      return majorityOf(rules, row.orders);
    },
    hear: hearOrders,
    checkReason: checkMajority,
    styles:
      /^(order-|letter-|graph-(name|traitor)|ground|heading|note|axis|mask|ink|figure-ink|selected|caption|legend)/,
    texts:
      /^([ARC\d]|to \d|from|Round \d|the order|“C told me …”|attack|retreat|traitor|C: commander)$/,
  },
  votes: {
    see(screen, rules) {
      if (!screen.question.includes('branch')) return majorityOf(rules, screen.listed);
      const { sender, orders } = student.openBranch(screen.marks);
      assert.equal(sender, subjectOf(screen));
      return majorityOf(rules, orders);
    },
    hear: hearOrders,
    checkReason: checkMajority,
    styles: /^(branch|sure|empty-disc|surface|twig|smaller-run|run-name|count|caption|legend)/,
    texts: /^([C\d]|from \d( via \d)?|OM\(\d\)|\d : \d|Inbox of General \d|attack|retreat)$/,
  },
  values: {
    see(screen, rules) {
      const { id, own, heard } = student.markedVoter(screen.marks);
      assert.equal(id, subjectOf(screen));
      return voteOf(rules, own, heard);
    },
    hear({ status }, rules) {
      const [, own, rest] = /holds (\w)\. (.*?)\. Which/.exec(status) ?? assert.fail(status);
      const votes = rest
        .split(';')
        .flatMap((part) => (part.match(/\d+/g) ?? []).map((id) => [+id, part.slice(-1)]))
        .sort((one, other) => +one[0] - +other[0]);
      return voteOf(
        rules,
        own,
        votes.map(([, value]) => String(value)),
      );
    },
    checkReason(reason, { votes, answer }) {
      const counts = Array.from(reason.matchAll(/(\w) ×(\d+)/g), ([, one, n]) => one.repeat(+n));
      assert.equal(counts.join(''), votes.toSorted().join(''), reason);
      assert.match(reason, RegExp(` ${answer}\\.\\|`));
      const most = Math.max(...votes.map((vote) => count(votes, vote)));
      const isTie = new Set(votes.filter((vote) => count(votes, vote) === most)).size > 1;
      if (reason.includes('a tie')) assert.ok(isTie, reason);
      if (reason.includes('the most votes')) assert.ok(!isTie && count(votes, answer) === most);
      const isEnough = reason.includes('half')
        ? 2 * most > votes.length
        : 3 * most >= 2 * votes.length;
      if (/half|thirds/.test(reason)) assert.equal(reason.includes('No value'), !isEnough, reason);
    },
    styles:
      /^(link$|link-dark|link-related|selected|dot|disc|flag-text|badge|number|node|name|label|surface|paper)/,
    texts: /^([AB]|\d)$/,
  },
  stale: {
    see(screen) {
      const block = subjectOf(screen);
      assert.equal(student.markedBlock(screen.marks), block);
      const stale = student.solveForks(screen.marks);
      return { votes: stale, answer: stale.includes(block) ? 'stale' : 'kept' };
    },
    hear(screen) {
      const links = screen.status.matchAll(/Block (\w+) follows block (\w+)\./g);
      const parents = new Map(Array.from(links, ([, block, parent]) => [block, parent]));
      /** @type {(block?: string) => string[]} */
      const chainTo = (block) => (block ? [block, ...chainTo(parents.get(block))] : []);
      const [longest] = [...parents.keys()].map(chainTo).sort((a, b) => b.length - a.length);
      return { votes: [], answer: longest.includes(subjectOf(screen)) ? 'kept' : 'stale' };
    },
    checkReason(reason, { votes: stale, answer }, screen) {
      const names = screen.marks.flatMap(({ text = '' }) => /^[1-9][a-z]?$/.exec(text)?.[0] ?? []);
      const chain = names.filter((name) => !stale.includes(name)).sort();
      const ending = `block ${subjectOf(screen)} is ${answer === 'stale' ? 'not ' : ''}in it.`;
      assert.ok(reason.includes(`The longest chain is ${chain.join(', ')}, and ${ending}`), reason);
    },
    styles: /^(link-pale|ring-(pale|hole)|plate|block-(face|edge)|title-honest|cell-text|selected)/,
    texts: /^(\d[a-z]?|genesis|(by|miner) \d)$/,
  },
};

/** @param {Page} page */
const studentOf = (page) => STUDENTS[taskOf(page).query.split(' ')[0]];

/**
 * Gives a wrong answer to each blank, checks the reason, and goes on with the student's own answer.
 * @param {Page} page
 * @param {string} rules
 * @param {(screen: Screen, position: number) => void} [inspect] gets each open blank
 * @returns {string[]} the answers
 */
function solve(page, rules, inspect, size = SIZES[0]) {
  const { see, hear, checkReason } = studentOf(page);
  const answers = [];
  try {
    while (page.phase() === 'asking') {
      const screen = look(page, size);
      inspect?.(screen, answers.length);
      const solution = see(screen, rules);
      assert.equal(hear(screen, rules).answer, solution.answer, screen.status);
      fillBlank(taskOf(page), page.control, 'wrong');
      const explained = look(page, size);
      assert.equal(explained.question, screen.question, 'a wrong answer waits');
      checkReason(explained.status, solution, screen);
      fillBlank(taskOf(page), page.control, solution.answer.toLowerCase());
      assert.equal(page.control.state().answer, null, `the page rejects ${solution.answer}`);
      answers.push(solution.answer);
    }
  } catch (cause) {
    throw new Error(`blank ${answers.length + 1} of ${page.store.state().scenario}`, { cause });
  }
  return answers;
}

/** The texts of Practice say these rules in fewer words. */
const PRACTICE_RULES = 'A tie counts as retreat. In a tie, it keeps its value.';

for (const [index, { heading }] of lessonOf('practice').steps.entries()) {
  test(`${heading}: ${SEEDS} exercises can be solved from what is shown, which tells no answer`, async () => {
    const page = lessonPage();
    /** The panel without its values, by question. It must be the same whatever the answer is. */
    const panels = new Map();
    for (let found = 0, seed = 0; found < SEEDS; found++) {
      await page.control.open('practice', index, String(seed));
      seed = Number(page.control.state().seed) + 1;
      const { styles, texts } = studentOf(page);
      const given = look(page).listed.length;
      /** @type {Parameters<typeof solve>[2]} */
      const inspect = ({ marks, panel, listed, question }, position) => {
        for (const { style, text } of marks) assert.match(text ?? style, text ? texts : styles);
        assert.equal(listed.length, given + position, 'only answered values are listed');
        const tallies = marks.filter(({ text }) => text?.includes(' : '));
        assert.ok(tallies.length <= position, 'only answered branches have a tally');
        if (index === 1) {
          const empty = marks.filter(({ style }) => style === 'empty-disc');
          assert.equal(empty.length, 5 - position, 'each open blank has an empty circle');
        }
        const rest = panel.slice(panel.indexOf('</ol>'));
        assert.equal(panels.get(question) ?? rest, rest);
        panels.set(question, rest);
      };
      const answers = solve(page, PRACTICE_RULES, inspect, SIZES[found % 2]);
      assert.ok(new Set(answers).size > 1, page.store.state().scenario);
      assert.match(look(page).status, RegExp(`0 of ${answers.length} correct`));
    }
  });
}

/** @type {(scenario: string, attributes: string, more?: string) => string} the task is in line 7 */
const lessonWith = (scenario, attributes, more = '') =>
  `# T\n\n## S\n\n::run{scenario="v=2&alg=${scenario}"}\n\n:::worksheet{${attributes}}\n:::\n\n${more}`;

const VOTE = 'neighbours&n=7&graph=ring&update=sync';

for (const [scenario, query] of [
  ['om&n=4&m=1&faulty=0,3&strategy=equivocate', 'decisions'],
  ['om&n=10&m=1&faulty=0,2,9&strategy=equivocate&loss=0.2&messengers=lockstep', 'decisions'],
  ['om&n=7&m=2&faulty=0,3&strategy=equivocate&loss=0.3&messengers=lockstep', 'votes of 5'],
  ['om&n=10&m=2&faulty=0,3,4,5&strategy=equivocate', 'votes of 9'],
  [`${VOTE}&tie=first`, 'values after round 1'],
  [`${VOTE}&tie=lowest&values=3&own_vote=on`, 'values after round 1'],
  [`${VOTE}&rule=strict&values=3`, 'values after round 1'],
  [`${VOTE}&rule=two_thirds&values=3&own_vote=on`, 'values after round 1'],
  ['lottery&n=6&blocks=4&block_time=10ms', 'stale blocks'],
]) {
  test(`an author’s worksheet can be solved: ${scenario}`, async () => {
    const lesson = parseLesson(lessonWith(scenario, `ask="${query}" seeds="new"`));
    const page = lessonPage({ load: () => lesson });
    for (const seed of range(0, byLevel(40, 200, 200), 20)) {
      await page.control.open('own', 0, String(seed));
      const run = page.store.run() ?? assert.fail(page.control.state().problem);
      solve(page, run.ui.exam?.task(buildScene(run, page.store.state())) ?? '');
    }
  });
}

test('Oral messages has the votes A, A, A, R, R, and so attack', async () => {
  const page = lessonPage();
  await page.control.open('oral-messages', 4);
  assert.equal(solve(page, PRACTICE_RULES).join(''), 'AAARRA');
  assert.equal(linkFragment(page.store.state()), 'lesson=oral-messages.5');
});

test('the texts of Practice state the rules that its runs follow', () => {
  const [first, second, third] = lessonOf('practice').steps.map(({ text }) => toString(text));
  for (const text of [first, second]) assert.match(text, /A tie counts as retreat/);
  assert.match(third, /most of its neighbours hold, or keeps its own in a tie/);
});

test('only first choices count, and the picture gets its answers at the end', async () => {
  const page = lessonPage();
  await page.control.open('oral-messages', 4);
  for (const guess of 'araarra') fillBlank(taskOf(page), page.control, guess);
  const { status, marks } = look(page, SIZES[1]);
  assert.match(status, /5 of 6 correct/);
  assert.ok(marks.some(({ text }) => text === '4 : 2'));
});

test('Page Down reveals one blank, then asks the next, and gives no score', async () => {
  const page = lessonPage();
  await page.control.open('oral-messages', 4);
  const press = (/** @type {1 | -1} */ by) =>
    handleClickerPress(page.store, page.control, by, 'step');
  assert.equal(press(-1), false, 'an untouched worksheet lets the presenter go back');
  press(1);
  assert.match(look(page).status, /^ ?The branch contains 3 × attack and 2 × retreat/);
  press(1);
  assert.deepEqual([subjectOf(look(page)), look(page).listed], ['3', ['A', 'A']]);
  range(10).forEach(() => press(1));
  assert.match(look(page).status, /^ ?Answer/);
});

test('the address has the seed, and opens the same exercise, also after another was begun', async () => {
  const [page, other] = [lessonPage(), lessonPage()];
  await page.control.open('practice', 2, '18446744073709551615');
  const address = parseLessonAddress(linkFragment(page.store.state())) ?? assert.fail();
  await other.control.open('practice', 2, '5');
  fillBlank(taskOf(other), other.control, 'a');
  await other.settle();
  await other.control.go(0);
  await other.control.open(address.name, address.step, address.seed);
  assert.equal(other.store.state().scenario, page.store.state().scenario);
  assert.deepEqual(other.control.state().taskState.firstChoices, []);
});

test('an exercise that is not answered yet keeps its seed when the user comes back to it', async () => {
  const page = lessonPage();
  await page.control.open('practice', 1, '700');
  await page.settle();
  const { scenario } = page.store.state();
  for (const step of [2, 1, 1]) await page.control.go(step);
  assert.equal(page.store.state().scenario, scenario);
});

test('a worksheet is resumed after a visit to another step', async () => {
  const page = lessonPage();
  await page.control.open('practice', 1, '77');
  fillBlank(taskOf(page), page.control, 'a');
  await page.settle();
  const before = [look(page), linkFragment(page.store.state())];
  await page.control.go(0);
  await page.control.go(1);
  assert.deepEqual([look(page), linkFragment(page.store.state())], before);
});

test('a seed that is too large is named, and nothing is shown', async () => {
  const page = lessonPage();
  await page.control.open('practice', 0, '9'.repeat(25));
  assert.match(page.control.state().problem, /seed/);
  assert.equal(page.store.run(), null);
});

for (const [scenario, attributes, expected, more] of /** @type {const} */ ([
  [
    'om&n=4',
    'ask="winner"',
    /accepts only decisions, votes of N, values after round 1, stale blocks/,
  ],
  ['om&n=4', 'ask="votes of N"', /OM\(2\)/],
  ['om&n=4', 'ask="decisions" seeds="3"', /accepts only new/],
  ['om&n=4', 'ask="decisions" answer="3"', /accepts only ask, seeds/],
  ['om&n=4', 'ask="decisions"', /its own diagram/, '::show{follow="1"}'],
  ['om&n=4', 'ask="stale blocks"', /does not work with this algorithm/],
  ['sm&n=4&m=1', 'ask="decisions"', /available only for OM\(1\)/],
  ['om&n=7&m=2', 'ask="decisions"', /available only for OM\(1\)/],
  ['om&n=11&m=1', 'ask="decisions"', /at most 10 generals/],
  ['om&n=7&t=2&rule=flat', 'ask="votes of 2"', /the recursive rule/],
  ['om&n=7&t=2', 'ask="votes of 6"', /one of these: 1, 2, 3, 4/],
  ['om&n=4&m=1&schedule=crash-2-at-5ms', 'ask="decisions"', /not be a fair question/],
  ['om&n=4&t=1', 'ask="decisions" seeds="new"', /None of the 50 seeds.*the same answer/],
  ['neighbours&n=6', 'ask="values after round 1"', /update=sync/],
  [`${VOTE}&tie=random`, 'ask="values after round 1"', /toss coins/],
  ['neighbours&n=1&update=sync', 'ask="values after round 1"', /ends before/],
  [
    'neighbours&n=16&update=sync',
    'ask="values after round 1"',
    /16 blanks, but .* between 1 and 12/,
  ],
  ['lottery&n=4&blocks=9', 'ask="stale blocks"', /a height of at most 5/],
  ['lottery&n=4&blocks=3&block_time=100s', 'ask="stale blocks"', /0 blanks/],
])) {
  test(`an author is told the line of ${attributes} for ${scenario}`, async () => {
    const { problems } = await readLesson(lessonWith(scenario, attributes, more), LESSON_CORE);
    assert.deepEqual(
      problems.map(({ line }) => line),
      [7],
      JSON.stringify(problems),
    );
    assert.match(problems[0].problem, expected);
  });
}
