// Numbers and letters as students and authors type them. Each spelling is built from a known value.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range } from 'd3-array';
import { parseLesson } from '../../../www/lessons/parse.js';
import { findCorrectAnswer, isCorrectAnswer } from '../../../www/lessons/tasks/question.js';
import {
  readLetters,
  readNumbers,
  withoutCountedNoun,
} from '../../../www/lessons/tasks/typed-answer.js';
import { NUMBER, stepWith } from '../support/authors.js';
import { chooser, FIRST_SEED } from '../support/random.js';

/** Their numbers differ in the decimal separator, the grouping of digits and the minus sign. */
const LOCALES = ['en', 'de', 'de-CH', 'fr', 'sv'];

/** @type {(numbers: number[], value: number) => boolean} */
const hasValue = (numbers, value) => numbers.some((one) => Math.abs(one / value - 1) < 1e-9);

test('a number is read as each locale and a calculator write it', () => {
  const pick = chooser(FIRST_SEED);
  for (let i = 0; i < 200; i++) {
    const value = (pick(1, -1) * pick(...range(1, 9999)) * pick(1, 1000)) / pick(1, 10, 1000);
    const format = (/** @type {Intl.NumberFormatOptions} */ options) =>
      value.toLocaleString(pick(...LOCALES), { maximumFractionDigits: 9, ...options });
    const seconds = pick('s', ' s', ' sec', ' sec.', ' secs', ' seconds', ' Seconds');
    for (const text of [format({}), format({ notation: 'scientific' }), value.toExponential()]) {
      assert.ok(hasValue(readNumbers(text, 'number'), value), text);
      assert.ok(hasValue(readNumbers(text + seconds, 'seconds'), value), text + seconds);
    }
  }
});

test('a mixed number has only one meaning', () => {
  for (const [text, value] of /** @type {const} */ ([
    ['16 2/3 %', 1 / 6],
    ['16\u00a02 / 3%', 1 / 6],
    ['16⅔ %', 1 / 6],
    ['12 1/2 percent', 1 / 8],
    ['0 3/4', 3 / 4],
    ['¾', 3 / 4],
    ['3 in 8', 3 / 8],
    ['3 out of 8', 3 / 8],
    ['3 von 8', 3 / 8],
    ['≈0.0787', 0.0787],
    ['~ 7.87 %', 0.0787],
    ['1 000/4 000', 1 / 4],
  ])) {
    const numbers = readNumbers(text, 'probability');
    assert.ok(numbers.length === 1 && hasValue(numbers, value), `${text}: ${numbers}`);
  }
});

test('a text that has no clear meaning is not read as a number', () => {
  const texts = ['1 2', '16 23', '0. 5', '2 3/2', '1/2/3', '10³', '1,2,3', '50 min', '5 ms', '3k'];
  for (const text of texts) assert.deepEqual(readNumbers(text, 'seconds'), [], text);
});

test('orders may be typed as words, and as a list of a programming language', () => {
  for (const text of [
    'attack retreat Attack',
    '[A, R, A]',
    "['a', 'r', 'a']",
    '(a; retreat; a)',
    'A-R-A',
    'a/r/a',
    'attacks, retreats, attacks',
  ])
    assert.equal(readLetters(text), 'ARA', text);
});

test('a number of an author is read if it is unambiguous, and is reported otherwise', () => {
  const lessonWith = (/** @type {string} */ text) =>
    parseLesson(stepWith(NUMBER.replace('0.3', text)));
  for (const [text, answer] of [
    ['3.609', '3.609'],
    ['0,125', '0.125'],
    ['36,09', '36.09'],
    ['3 609', '3609'],
    ['1,234,567', '1234567'],
    ['1.234,5', '1234.5'],
    ['6.72E+03', '6720'],
  ])
    assert.equal(Object(lessonWith(text).steps[1].task).authorAnswer, answer, text);
  assert.throws(() => lessonWith('3,609'), {
    message: /^9: .*“3,609” for answer could mean 3609 or 3\.609/,
  });
});

test('a count may name what the question counts, but no other word', () => {
  const read = (text) =>
    readNumbers(withoutCountedNoun(text, 'How many messages are sent?'), 'count');
  for (const text of ['840 messages', '840 Messages.', '840 message', '840'])
    assert.deepEqual(read(text), [840], text);
  for (const text of ['2 thousand', '2 million messages', '3k', '840 %'])
    assert.deepEqual(read(text), [], text);
});

test('the right choice is the nearest one, however the choices are written', async () => {
  const pick = chooser(FIRST_SEED);
  for (let i = 0; i < 100; i++) {
    const parts = pick(...range(2, 6));
    const write = (k) =>
      pick(`1/${k}`, `1 in ${k}`, (1 / k).toFixed(4), `${(100 / k).toFixed(1)} %`);
    const answers = range(2, 6).map((k) => ({ value: write(k) }));
    const core = { ask: async () => ({ answer: (1 / parts).toFixed(3) }) };
    const task = { ask: 'mean rounds in 9 runs', authorAnswer: '', tolerance: 0.1, answers };
    const { answer } = await findCorrectAnswer(task, '', core);
    assert.equal(answer, answers[parts - 2].value, JSON.stringify(answers));
  }
});

test('a per cent sign divides by 100, unless the question asks for a percentage', () => {
  for (const [ask, answer, text, isRight] of [
    ['', '0.5', '50 %', true],
    ['', '0.5', '0.5 %', false],
    ['messages', '156', '156%', false],
    ['percent of 9 runs where agreement=held', '33', '33 %', true],
    ['percent of 9 runs where agreement=held', '33', '33', true],
    ['percent of 9 runs where agreement=held', '0.5', '50 %', false],
  ])
    assert.equal(isCorrectAnswer({ ask, tolerance: 0, answers: [] }, text, answer), isRight, text);
});
