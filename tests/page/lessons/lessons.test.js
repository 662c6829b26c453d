// The lessons of every language: the core answers each question with one of its choices, each goal
// is reached by its solution and not before, and all languages have the same steps.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { toString } from 'mdast-util-to-string';
import { sentencesOf } from '../support/fluent.js';
import { splitNamedMoment } from '../../../www/scenario/text.js';
import { readLink } from '../../../www/platform/link.js';
import { pack, unpack } from '../../../www/platform/packed-text.js';
import { reduce } from '../../../www/store/reducer.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { parameterNotices } from '../../../www/app/frame.js';
import { lessonAddress, parseLessonAddress } from '../../../www/store/address.js';
import { checkAnswers, checkRuns } from '../../../www/lessons/check.js';
import { typesetFormulas } from '../../../www/markdown/parse.js';
import { preprocessSource } from '../../../www/markdown/source.js';
import { LessonError, parseLesson } from '../../../www/lessons/parse.js';
import { findCorrectAnswer, isCorrectAnswer } from '../../../www/lessons/tasks/question.js';
import { createProgress } from '../../../www/lessons/progress.js';
import { lessonToResume } from '../../../www/app/lessons.js';
import { createDocuments } from '../../../www/platform/documents.js';
import { LANGUAGES } from '../../../www/i18n/catalogs.js';
import { ask, parse } from '../support/core.js';
import { LESSON_CORE, lessonNames, lessonOf, lessonText } from '../support/lessons.js';
import { sampleOf } from '../support/level.js';
import { createStorage, tabWith } from '../support/storage.js';
import { inLesson, lessonAction } from '../support/lesson-state.js';

/** @typedef {ReturnType<typeof lessonOf>} Lesson */
/** @import { Action } from '../../../www/store/state.js' */
/** @import { LessonState } from '../../../www/store/lesson-state.js' */

const ALL = Object.keys(LANGUAGES).flatMap((language) =>
  lessonNames(language).map((name) => ({ language, name, lesson: lessonOf(name, language) })),
);

/** @param {{ type: string }} node */
const isSummary = ({ type }) => type === 'blockquote';

for (const { language, name, lesson } of sampleOf(ALL, { quick: 7 })) {
  test(`${language}/${name}: it runs, has its answers, and its goals can be reached`, async () => {
    assert.deepEqual(await typesetFormulas(lesson), []);
    assert.deepEqual(await checkRuns(lesson, LESSON_CORE), []);
    assert.deepEqual(await checkAnswers(lesson, LESSON_CORE), []);
  });

  test(`${language}/${name}: no goal has only one way left`, () => {
    for (const step of lesson.steps) {
      for (const { range, choices } of step.task?.settings ?? [])
        assert.notEqual((range ?? choices).length, 2, step.heading);
    }
  });
}

test('each lesson ends with at most three sentences to remember', () => {
  for (const { language, name, lesson } of ALL.filter((one) => one.name !== 'practice')) {
    const summaries = lesson.steps.map(({ task }) => task?.explanation.filter(isSummary) ?? []);
    assert.equal(summaries.flat().length, 1, `${language}/${name}`);
    assert.match(toString(summaries.at(-1)), /^([^.]+\.){1,3}$/, `${language}/${name}`);
  }
});

/** The fields of a step, at any depth, that hold a text or its place in the file. */
const TEXT_FIELDS = ['heading', 'text', 'label', 'explanation', 'line', 'runLine'];

/**
 * All that must not depend on the language, which is everything but the texts.
 * @param {Lesson} lesson
 */
const shapeOf = ({ steps }) =>
  JSON.parse(JSON.stringify(steps, (key, value) => (TEXT_FIELDS.includes(key) ? null : value)));

test('every language has the same lessons with the same steps, runs and questions', () => {
  for (const language of Object.keys(LANGUAGES)) {
    assert.deepEqual(lessonNames(language), lessonNames('en'));
    for (const name of lessonNames(language)) {
      assert.deepEqual(shapeOf(lessonOf(name, language)), shapeOf(lessonOf(name)), name);
    }
  }
});

/**
 * @param {string} text
 * @returns {number[]} the lines that are wrong
 */
function wrongLines(text) {
  try {
    parseLesson(text);
  } catch (error) {
    assert.ok(error instanceof LessonError);
    return [...new Set(error.problems.map(({ line }) => line))];
  }
  return [];
}

test('mistakes in a lesson are reported with their lines', () => {
  const begin = ['# Title', '', 'Hook', '', '## Step', ''];
  const wrong = [
    ...begin,
    '::film{name="x"}',
    '',
    ':::question{ask="agreement"}',
    'Really?',
    '',
    '- Yes',
    ':::',
  ].join('\n');
  assert.deepEqual(wrongLines(wrong), [7, 9, 12, 5]);
  assert.deepEqual(wrongLines('nothing'), [1]);
  assert.deepEqual(wrongLines([...begin, ':::question{ask="agreement"}', ''].join('\n')), [7]);
  assert.deepEqual(wrongLines(`# T\n${'x'.repeat(1e6)}`), [1]);
  // Such a text would keep the parser busy for minutes.
  assert.deepEqual(wrongLines(':::a\n'.repeat(3)), [1, 2, 3]);
});

const BEGIN = '# T\n\n## S\n\n::run{scenario="v=2&alg=om&n=4"}\n\n';

/**
 * Each has a text, and the start of the error.
 * @type {Record<string, [string, RegExp]>}
 */
const SLOW = {
  'empty lines in a deep list': [`${'- '.repeat(2400)}a${'\n'.repeat(27_000)}b`, /^1: .* lines/],
  'a deep list': [`${'1. '.repeat(90)}a`, /^7: .* too deeply/],
  'a list that is deep by its indentation': [
    Array.from({ length: 90 }, (_, depth) => `${'\t'.repeat(depth)}- a`).join('\n'),
    /^10: /,
  ],
  'a deep quote': [`${'>'.repeat(90)} a`, /^7: .* too deeply/],
  'formulas that are not closed': ['\\$$'.repeat(1400), /^7: .* 2,800 of/],
  'a part in a quote': ['> :::question\n> Why?', /^7: .* a quote/],
  'many list items': ['- - - - - a\n\n'.repeat(900), /^1: .* 4,500 list items/],
  'lazy lines in a list': [`- a\r${'b\r'.repeat(1900)}`, /^7: .* 1,901 lines/],
  'nested emphasis': [`${'*a **a '.repeat(300)}${'a** a* '.repeat(300)}`, /^7: .* 1,800 of/],
  'emphasis that is not closed': ['*a_ '.repeat(1200), /^7: .* 2,400 of/],
  'code that is not closed': ['\\``'.repeat(1400), /^7: .* 2,800 of/],
  'attributes that are not closed': [':a{#'.repeat(1200), /^7: .* 1,200 of/],
  'parts with ends that are too short': [
    '::::goal\n:::\n\n'.repeat(200),
    /^7: .* End it with :::: /,
  ],
  'parts with names that are not ASCII': [':::é\n\n'.repeat(200), /^7: .* not closed/],
  'a part in a list': ['- :::question\n  Why?', /^7: .* inside a list/],
};

for (const [name, [text, message]] of Object.entries(SLOW)) {
  test(`a lesson is refused before it is parsed if it has ${name}`, () => {
    assert.throws(() => parseLesson(BEGIN + text), { message });
  });
}

test('a lesson and a paragraph may reach each limit of the guide, but not exceed it', () => {
  /** @type {[string, string, number][]} what is limited, one of its units, and the limit */
  const limits = [
    ['text', 'a', 32_768],
    ['text', '\na', 2000],
    ['text', '- a\n', 1000],
    ['text', '*', 3000],
    ['paragraph', 'a', 5000],
    ['paragraph', '\na', 100],
    ['paragraph', '- ', 100],
    ['paragraph', '*', 200],
  ];
  for (const [what, unit, most] of limits) {
    const error = RegExp(`${what} contains .* limit\\sis\\s${most.toLocaleString('en')}\\.`);
    const isRefused = (/** @type {number} */ count) =>
      preprocessSource(unit.repeat(count).trim()).problems.some(({ problem }) =>
        error.test(problem),
      );
    assert.deepEqual([most, most + 1].map(isRefused), [false, true], `${what}: ${most}`);
  }
});

test('a lesson may have 99 steps, and 750,000 characters with its pictures', () => {
  const withSteps = (/** @type {number} */ count) => BEGIN + '## S\n\n'.repeat(count - 1);
  assert.deepEqual([99, 100].map(withSteps).map(wrongLines), [[], [1]]);
  const withPicture = (/** @type {number} */ length) =>
    `${BEGIN}[a]: data:image/png;base64,`.padEnd(length, 'A');
  assert.deepEqual([750_000, 750_001].map(withPicture).map(wrongLines), [[], [1]]);
});

test('a part may have a space before its name', () => {
  const [step] = parseLesson(
    `${BEGIN}::: lies{against="agreement" solution="schedule=alter-0-to-1-round-1-says-r"}\nLie.\n:::`,
  ).steps;
  assert.equal(/** @type {any} */ (step.task).want, 'agreement is violated');
});

test('a refused run and an unreachable goal are reported with their lines', async () => {
  const lesson = parseLesson(`# T

## One

::run{scenario="v=2&alg=om&n=2000"}

## Two

::run{scenario="v=2&alg=om&n=3&t=1"}

:::goal{want="breaks in 100 tries is no" solution="n=5"}
Change it.

- \`n=3..4\` Generals

---

Done.
:::

## Three

:::question{ask="decision of 1"}
What?

- \`a\` Attack

  Why.

- \`u\` Nothing

  Why.
:::
`);
  assert.deepEqual(
    (await checkRuns(lesson, LESSON_CORE)).map(({ line }) => line),
    [5],
  );
  assert.deepEqual(
    (await checkAnswers(lesson, LESSON_CORE)).map(({ line }) => line),
    [11, 23],
  );
});

test('a computed number may differ from a choice, or from what is typed, by the tolerance', async () => {
  // OM(1) with four generals sends 3 + 6 messages.
  const asked = (/** @type {number} */ tolerance, choices = '- `2` Two\n- `7` Seven\n- `10` Ten') =>
    parseLesson(
      `${BEGIN}:::question{ask="greatest messages in 3 runs with m=1" tolerance="${tolerance}"}\n` +
        `How many?\n\n${choices}\n\n---\n\nNine.\n:::`,
    );
  assert.equal((await checkAnswers(asked(0.5), LESSON_CORE)).length, 1);
  for (const [lesson, right, wrong] of /** @type {const} */ ([
    [asked(2), '10', '7'],
    [asked(2, ''), '11', '12'],
  ])) {
    const [{ task, scenario }] = lesson.steps;
    const question = /** @type {import('../../../www/lessons/tasks/question.js').Question} */ (
      task
    );
    assert.deepEqual(await checkAnswers(lesson, LESSON_CORE), []);
    const { answer } = await findCorrectAnswer(question, scenario, LESSON_CORE);
    assert.ok(
      isCorrectAnswer(question, right, answer) && !isCorrectAnswer(question, wrong, answer),
    );
  }
});

test('HTML in a lesson stays plain text', () => {
  const text = '<img src=x onerror=alert(1)> <script>alert(1)</script>';
  const {
    steps: [step],
  } = parseLesson(BEGIN + text);
  assert.equal(toString(step.text), text);
  const [paragraph] = step.text;
  assert.ok(paragraph.type === 'paragraph');
  assert.deepEqual(
    paragraph.children.map(({ type }) => type),
    ['text'],
  );
});

/**
 * A step that is done.
 * @param {string} name
 * @param {number} step
 * @returns {LessonState}
 */
const lessonAt = (name, step) => inLesson({ name, step, phase: 'done' }).lesson;

test('before the reader has guessed, the page shows no more of the run', () => {
  const asking = reduce(
    { ...INITIAL_STATE, phase: 'ready', ticks: 9 },
    lessonAction({ name: 'x', phase: 'asking' }),
  );
  const playing = reduce(asking, lessonAction({ phase: 'playing' }));
  const closed = reduce(asking, { type: 'freePlay' });
  /** @type {Action[]} */
  const telling = [
    { type: 'seek', now: 9 },
    { type: 'play', on: true },
    { type: 'select', target: { kind: 'message', id: 0 } },
  ];
  for (const action of telling) {
    assert.equal(reduce(asking, action), asking, action.type);
    assert.notEqual(reduce(playing, action), playing, action.type);
    assert.notEqual(reduce(closed, action), closed, action.type);
  }
  assert.equal(reduce(asking, { type: 'dialog', dialog: 'settings' }).dialog, null);
  assert.equal(reduce(closed, { type: 'dialog', dialog: 'settings' }).dialog, 'settings');
});

test('another run on the page closes the lesson', () => {
  const open = reduce(INITIAL_STATE, lessonAction({ name: 'x' }));
  const text = 'v=2&alg=om&n=4';
  assert.notEqual(reduce(open, { type: 'open', text, from: 'lesson' }).lesson, null);
  assert.equal(reduce(open, { type: 'open', text, from: 'example' }).lesson, null);
});

test('an address names a lesson and a step, and the address of a run names none', () => {
  const lesson = lessonAt('three-generals', 2);
  assert.equal(lessonAddress(lesson), 'lesson=three-generals.3');
  const { name, packed } = lesson;
  assert.deepEqual(parseLessonAddress(lessonAddress(lesson)), { name, packed, step: 2 });
  assert.deepEqual(parseLessonAddress('lesson=three-generals'), { name, packed, step: 0 });
  assert.equal(parseLessonAddress('v=2&alg=om&n=4'), null);
});

test('an address can hold a whole lesson; a damaged or too long one is refused', async () => {
  const text = lessonText('three-generals', 'de');
  const packed = pack(text);
  const address = lessonAddress({ ...lessonAt('text-1a2b', 1), packed });
  assert.deepEqual(parseLessonAddress(address), { name: '', packed, step: 1 });
  assert.equal(await unpack(packed, 12_000), text);
  assert.equal(await unpack(packed.slice(0, -9), 12_000), null);
  assert.equal(await unpack(pack('x'.repeat(9001)), 9000), null);
});

test('progress is kept for the next visit if the browser can store it', () => {
  const tab = tabWith(createStorage());
  const lesson = lessonOf('oral-messages');
  const expected = { step: 2, counted: [3], finished: false, seeds: [], lines: {}, sheets: {} };
  for (const scope of [tab, null]) {
    const documents = createDocuments(scope);
    const progress = createProgress(documents);
    assert.equal(lessonToResume(documents), 'three-generals');
    progress.save(lessonAt('oral-messages', 2), lesson);
    assert.deepEqual(progress.read(lessonAt('oral-messages', 0)), expected);
    assert.equal(lessonToResume(documents), 'oral-messages');
    progress.leave();
    assert.equal(lessonToResume(documents), null);
  }
  assert.deepEqual(
    createProgress(createDocuments(tab)).read(lessonAt('oral-messages', 0)),
    expected,
  );
});

test('closing a lesson in an older tab keeps the line that was typed in another tab', () => {
  const storage = createStorage();
  const [older, newer] = [1, 2].map(() => createProgress(createDocuments(tabWith(storage))));
  newer.saveForStep(lessonAt('own-rule', 2), 'lines', 'me.send(');
  older.save(lessonAt('own-rule', 0), lessonOf('own-rule'));
  older.leave();
  assert.deepEqual(newer.read(lessonAt('own-rule', 0)).lines, { 2: 'me.send(' });
});

const GUIDE = ['lessons', 'embedding', 'homework', 'tour']
  .map((name) => readFileSync(new URL(`../../../docs/${name}.md`, import.meta.url), 'utf8'))
  .join('\n');

/**
 * @param {string} language
 * @returns {string[]} the blocks of the guide in this language
 */
const blocksOf = (language) =>
  GUIDE.split('```')
    .filter((_, place) => place % 2 === 1)
    .filter((block) => block.startsWith(`${language}\n`))
    .map((block) => block.slice(language.length + 1));

test('the lesson and every question in the guide for lecturers work', async () => {
  const lessons = blocksOf('markdown').map(parseLesson);
  for (const one of lessons) {
    assert.deepEqual(await typesetFormulas(one), []);
    assert.deepEqual(await checkRuns(one, LESSON_CORE), []);
    assert.deepEqual(await checkAnswers(one, LESSON_CORE), []);
  }
  const [lesson] = lessons;
  const [, table] = GUIDE.split('| `ask` or `want` | answers |');
  const questions = Array.from(
    table.split('\n\n')[0].matchAll(/^\| `([^`]+)`/gm),
    ([, one]) => one,
  );
  assert.equal(questions.length, 9);
  for (const question of questions) assert.ok(ask(question, lesson.steps[0].scenario).answer);
});

test('every frame and every button that the guide for lecturers names is there', () => {
  const [, frames] = blocksOf('html');
  const addresses = [...frames.matchAll(/src="([^"]+)"/g)].map(([, address]) => address);
  assert.equal(addresses.length, 2);
  for (const address of addresses) {
    const { options, text } = readLink(address);
    assert.deepEqual(parameterNotices(options), []);
    const place = parseLessonAddress(text);
    if (place) assert.ok(lessonOf(place.name).steps[place.step]);
    else assert.deepEqual(parse(splitNamedMoment(text).plain).errors, []);
  }
  const sentences = JSON.stringify([...sentencesOf('en').values()]);
  // Bold text is the label of a button, unless it is a sentence or the icon of the menu.
  for (const [, name] of GUIDE.matchAll(/\*\*([^*]+)\*\*/g)) {
    if (name.endsWith('.') || name === '⋯') continue;
    assert.ok(sentences.includes(`"${name.replaceAll('\n', ' ')}"`), name);
  }
});
