// What an author can write in a lesson: Markdown, questions with given answers, and questions on
// any property.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parseLesson } from '../../../www/lessons/parse.js';
import { toString } from 'mdast-util-to-string';
import { checkAnswers, readLesson } from '../../../www/lessons/check.js';
import { findCorrectAnswer, isCorrectAnswer } from '../../../www/lessons/tasks/question.js';
import { withParams } from '../../../www/scenario/text.js';
import { CHOICES, MARKDOWN, NUMBER, REFUSED, stepWith } from '../support/authors.js';
import { animationAddress, pictureAddress, SVG_BOMB, svgAddress } from '../support/authors.js';
import { ask } from '../support/core.js';
import { goal, lessonText, prose, question } from '../support/lesson-texts.js';
import { LESSON_CORE } from '../support/lessons.js';

/** @import { Question } from '../../../www/lessons/tasks/question.js' */
import { requestErrorText } from '../../../www/i18n/core-texts.js';

/**
 * @param {string} text
 * @returns {any[]}
 */
const nodesOf = (text) => parseLesson(stepWith(text)).steps[0].text;

/**
 * @param {string} text
 * @returns {Promise<string>}
 */
const problemsOf = async (text) =>
  (await readLesson(stepWith(text), LESSON_CORE)).problems
    .map(({ line, problem }) => `${line}: ${problem}`)
    .join('\n');

test('a colon stays in a heading, and fenced code keeps its lines', () => {
  const code = 'def start(me):\n    me.decide(1)';
  const text = stepWith(`## A vote of 3:1\n\n\`\`\`python\n${code}\n\`\`\``);
  const [, step] = parseLesson(text).steps;
  assert.equal(step.heading, 'A vote of 3:1');
  assert.deepEqual(
    step.text.map((node) => [node.type, toString(node)]),
    [['code', code]],
  );
});

test('colons and dollar signs in a sentence are text', () => {
  for (const text of ['At 12:30, n:a and log[1:end]', 'x:list[0]{y}', '$5 and $10', '5$ or 6$']) {
    const [paragraph] = nodesOf(text);
    assert.equal(toString(paragraph), text);
    assert.ok(paragraph.children.every((/** @type {any} */ { type }) => type === 'text'));
  }
});

test('a step has tables, quotes, code, pictures, formulas and headings', async () => {
  const { lesson } = await readLesson(stepWith(`${MARKDOWN}\n### More`), LESSON_CORE);
  assert.deepEqual(
    lesson?.steps.map(({ text }) => text.map(({ type }) => type)),
    [['paragraph', 'paragraph', 'table', 'blockquote', 'code', 'paragraph', 'heading']],
  );
  assert.deepEqual(
    lesson.formulas.map(({ line, isDisplayed, mathml }) => [line, isDisplayed, mathml?.tag]),
    [
      [7, false, 'math'],
      [9, true, 'math'],
    ],
  );
});

test('a picture does not count as text', async () => {
  const address = (await pictureAddress(4, 4)).replace(/=*$/, '').padEnd(200_022, 'A');
  const [{ children }] = nodesOf(`![a](${address})![b][One]\n\n[one]: ${address}`);
  assert.ok(children.length === 2 && children.every((/** @type {any} */ it) => it.url === address));
});

/**
 * Returns whether each of these pictures is shown in a lesson that has them all.
 * @param {string[]} addresses
 */
async function shown(...addresses) {
  const text = addresses.map((address) => `![A ring](${address})`).join('\n\n');
  assert.equal(await problemsOf(text), '');
  return nodesOf(text).map(({ children: [node] }) => {
    if (node.type !== 'image')
      assert.match(toString(node), /^A ring .*cannot be shown.*25,000,000/s);
    return node.type === 'image';
  });
}

test('only raster pictures are shown, up to 25 million pixels in all, and the lesson still opens', async () => {
  const small = await pictureAddress(4, 4);
  const asPng = svgAddress(SVG_BOMB).replace('svg+xml', 'png');
  const asSvg = small.replace('png', 'svg+xml');
  const others = [svgAddress(SVG_BOMB), asPng, asSvg, 'data:image/png;base64,A'];
  assert.deepEqual(await shown(...others, small), [false, false, false, false, true]);
  for (const format of /** @type {const} */ (['png', 'jpeg', 'gif', 'webp'])) {
    const million = await pictureAddress(1000, 1000, format);
    assert.deepEqual(await shown(...Array(26).fill(million)), [...Array(25).fill(true), false]);
  }
});

for (const format of /** @type {const} */ (['gif', 'png', 'webp'])) {
  test(`every frame of an animated ${format} counts, whichever type its URL states`, async () => {
    const fifthOfLimit = await animationAddress(1000, 5, format);
    for (const address of [fifthOfLimit, fifthOfLimit.replace(format, 'jpeg')])
      assert.deepEqual(await shown(...Array(6).fill(address)), [...Array(5).fill(true), false]);
  });
}

test('a tiny frame counts in full, and a picture with uncountable frames is not shown', async () => {
  /** @param {string} blocks what follows the header of a GIF with 5,000 × 5,000 pixels, in hex */
  const gif = (blocks) =>
    `data:image/gif;base64,${Buffer.from(`47494638396188138813800000000000ffffff${blocks}3b`, 'hex').toString('base64')}`;
  const onePixel = '2c0000000001000100000202440100';
  assert.deepEqual(await shown(gif(onePixel)), [true]);
  const avif = (await pictureAddress(4, 4, 'avif')).replace('avif', 'png');
  assert.deepEqual(await shown(gif(onePixel.repeat(20_000)), avif), [false, false]);
  // A stray byte, and extensions for timing and looping whose next piece of data hides a frame.
  const looping = `21ff0b${Buffer.from('NETSCAPE2.0').toString('hex')}`;
  for (const malformed of ['00', '21f9010012000000', `${looping}0101110000`])
    assert.deepEqual(await shown(gif(`${onePixel}${malformed}${onePixel}00`)), [false], malformed);
});

test('a scenario of version 1 is one problem of its lesson', async () => {
  const text = lessonText(question('v=1&alg=benor&n=7&bad=0.3&then=om'));
  const { problems } = await readLesson(text, LESSON_CORE);
  assert.equal(problems.length, 1);
  assert.match(problems[0].problem, /old format \(v=1\)/);
});

test('hostile links, pictures and formulas are refused with their line', async () => {
  for (const [text, expected] of REFUSED) {
    const problems = await problemsOf(text);
    assert.ok(problems.startsWith('7: ') && problems.includes(expected), `${text}: ${problems}`);
  }
});

test('mistakes of an author name the line, what was got and what is allowed', async () => {
  /** @type {[string, RegExp][]} */
  const mistakes = [
    ['Text\n$\\fraq12$', /^8: .*“\\fraq12”.*Unsupported function name: \\fraq\)\. Formulas use/],
    ['$x^$', /^7: .*\(syntax error\)/],
    ['> ::remark[Look]', /^7: ::remark cannot be inside/],
    [CHOICES.replace('[ ]', '[x]'), /^9: 2 answers are marked with \[x\]\. Mark exactly one\.$/],
    [CHOICES.replace('[x]', '[ ]'), /^9: 0 answers are marked/],
    [CHOICES.replace('[ ] ', ''), /^12: The answer “Three are enough” is not marked/],
    [CHOICES.replace(/---[^:]*/, ''), /^9: The answer "Four are enough" has no explanation/],
    [NUMBER.replace('0.3', 'a third'), /^9: answer cannot be “a third”\. It must be a number/],
    [
      NUMBER.replace('tolerance', 'ask'),
      /^9: :::question does not accept “ask”\. It accepts only /,
    ],
    [NUMBER.replace('---', ''), /^9: .* needs a line containing ---/],
  ];
  for (const [text, expected] of mistakes) assert.match(await problemsOf(text), expected);
});

test('answers that the author gives are marked without the core', async () => {
  const lesson = parseLesson(stepWith(CHOICES + NUMBER));
  const none = { ...LESSON_CORE, ask: () => assert.fail('The core was asked.') };
  assert.deepEqual(await checkAnswers(lesson, none), []);
  /**
   * @param {number} step
   * @param {string[]} all
   */
  async function marks(step, all) {
    const { task, scenario } = lesson.steps[step];
    const question = /** @type {Question} */ (task);
    const { answer } = await findCorrectAnswer(question, scenario, none);
    return all.map((given) => isCorrectAnswer(question, given, answer));
  }
  assert.deepEqual(await marks(1, ['1', '2', '3']), [false, true, false]);
  assert.ok((await marks(2, ['0.3', '0,33', ' .2 ', '0.4'])).every((mark) => mark === true));
  assert.ok((await marks(2, ['0.41', '-0.3', '3', '', '0.3x'])).every((mark) => mark === false));
});

test('a question may have a list before its choices', () => {
  const text = CHOICES.replace('Which is true?', '1. One\n2. Two\n\nWhich is true?');
  const asked = /** @type {Question} */ (parseLesson(stepWith(text)).steps[1].task);
  assert.deepEqual(
    [asked.text.map(({ type }) => type), asked.authorAnswer],
    [['list', 'paragraph'], '2'],
  );
});

// Questions on properties. The answers follow from the few lines of each program.

const MODEL = 'v=2&alg=program&n=3&problem=agreement';
const DECIDES = "def start(me):\n    me.count = 1\n    me.decide('a')\n";
const WAITS = 'def start(me):\n    me.count = 1\n';

/**
 * @param {string} start
 * @param {number} most
 * @param {number} least
 */
const programWith = (start, most, least) =>
  withParams(MODEL, {
    py: `${start}
def invariant_small(nodes):
    return all(me.count <= ${most} for me in nodes)

def eventually_large(nodes):
    return all(me.count >= ${least} for me in nodes)
`,
  });

test('a question can be about each property of a program', () => {
  const names = ['invariant_small', 'eventually_large', 'termination'];
  const answers = (/** @type {string} */ text) => names.map((it) => ask(it, text).answer).join(' ');
  assert.equal(answers(programWith(DECIDES, 1, 1)), 'held held held');
  assert.equal(answers(programWith(DECIDES, 0, 1)), 'violated held held');
  assert.equal(answers(programWith(DECIDES, 1, 2)), 'held violated held');
  assert.equal(answers(programWith(WAITS, 1, 1)), 'held held violated');
  const changes = programWith(`${DECIDES}    me.decide('b')\n`, 1, 1);
  assert.equal(answers(changes), 'error error error');
  assert.equal(answers(programWith(`${DECIDES}    1 // 0\n`, 1, 1)), 'error error error');
  const many = 'percent of 5 runs where invariant_small=violated';
  assert.equal(ask(many, programWith(DECIDES, 0, 1)).answer, '100');
  assert.equal(ask('eventually_large is held', programWith(DECIDES, 1, 2)).answer, 'no');
});

test('two logs that differ violate log agreement', () => {
  const py = `${DECIDES}    me.log = [me.id]\n    me.committed = 1\n`;
  assert.equal(ask('log_agreement', withParams(MODEL, { py, problem: 'log' })).answer, 'violated');
});

test('a question can be about the properties of a built-in algorithm', () => {
  const file = new URL('../../../crate/core/examples/double-spend.bivouac', import.meta.url);
  const attack = withParams(readFileSync(file, 'utf8').trim(), { confirmations: 1 });
  assert.equal(ask('termination', 'v=2&alg=om&n=4&t=1').answer, 'held');
  // The attacker's longer chain replaces a payment that was final after one block.
  assert.equal(ask('finality', attack).answer, 'violated');
  assert.equal(ask('finality with strategy=honest', attack).answer, 'held');
  assert.equal(ask('delivery', 'v=2&alg=gossip&n=5&graph=complete').answer, 'held');
});

test('an unknown property lists those of the run', () => {
  /**
   * @param {string} name
   * @param {string} text
   * @param {RegExp} expected
   */
  const refuses = (name, text, expected) =>
    assert.throws(
      () => ask(name, text),
      (/** @type {Error} */ error) => (assert.match(requestErrorText(error), expected), true),
    );
  refuses(
    'invariant_big',
    programWith(DECIDES, 1, 1),
    /“invariant_big”.*Use one of the following: .*invariant_small/,
  );
  refuses('finality', 'v=2&alg=om&n=4', /“finality”.*Use one of the following: .*termination/);
  assert.equal(ask('invariant_election_safety', 'v=2&alg=raft&n=3').answer, 'held');
});

test('a misspelt key is refused with its line, wherever it stands in a lesson', async () => {
  const run = '::run{scenario="v=2&alg=om&n=3&t=1"}';
  for (const [step, marker] of [
    [prose('v=2&alg=lottery&n=4&t=1&powr=0.3'), '::run'],
    [`## Step\n\n${run}\n\n::world[A world]{with="stratgy=flip"}\n`, '::world'],
    [`## Step\n\n${run}\n\n::remark[A remark.]{with="stratgy=flip"}\n`, '::remark'],
    [question().replace('of 1"', 'of 1 with stratgy=flip"'), ':::question'],
    [question().replace('decision of 1', 'smallest sed where validity is held'), ':::question'],
    [goal().replace('Generals\n', 'Generals\n- `sed=1..3` Seed\n'), ':::goal'],
  ]) {
    const text = lessonText(step);
    const { lesson, problems } = await readLesson(text, LESSON_CORE);
    const [found] = lesson ? await checkAnswers(lesson, LESSON_CORE) : problems;
    const line = text.split('\n').findIndex((one) => one.startsWith(marker)) + 1;
    assert.equal(found?.line, line, text);
    assert.match(found.problem, /powr.*power|stratgy.*strategy|sed.*seed/s, text);
  }
});
