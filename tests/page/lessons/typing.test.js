// A lesson that was typed in a word processor is the same lesson, and a mistyped directive is
// reported with its line. Neither may silently become text, which would show the explanations.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toString } from 'mdast-util-to-string';
import { LessonError, parseLesson } from '../../../www/lessons/parse.js';
import { stepWith } from '../support/authors.js';
import { lessonNames, lessonText } from '../support/lessons.js';
import { sampleOf } from '../support/level.js';

/** @param {string} text */
const contentOf = (text) =>
  JSON.stringify(parseLesson(text), (key, value) => (key === 'position' ? undefined : value));

/** @type {(change: (attributes: string) => string) => (text: string) => string} */
const inAttributes = (change) => (text) => text.replace(/(?<=^::.*)\{.*\}$/gm, change);

/** @param {string[]} quotes the opening and the closing double quote, and an apostrophe */
const withQuotes = ([open, close, apostrophe]) =>
  inAttributes((text) => text.replace(/"(.*?)"/g, `${open}$1${close}`).replaceAll("'", apostrophe));

/** @type {Record<string, (text: string) => string>} */
const HABITS = {
  'English quotes': withQuotes(['“', '”', '’']),
  'German quotes': withQuotes(['„', '“', '‘']),
  'French quotes': withQuotes(['«\u00a0', '\u00a0»', '’']),
  'only the closing quote curled': withQuotes(['"', '”', "'"]),
  'non-breaking spaces in attributes': inAttributes((text) => text.replaceAll(' ', '\u00a0')),
  'non-breaking indentation': (text) => text.replace(/^ +/gm, (all) => '\u00a0'.repeat(all.length)),
  'non-breaking spaces after markers': (text) => text.replace(/^(#+|-) /gm, '$1\u00a0'),
  'spaces around the name': (text) => text.replace(/^(::+)(\w+)/gm, '$1 $2 '),
  'spaces at the end': (text) => text.replace(/^::.*/gm, '$& \u00a0'),
  'a dash for the rule': (text) => text.replace(/^---$/gm, '—'),
  'bullets for the choices': (text) => text.replace(/^- (?=`|\[[ x]\])/gm, '•\t'),
  'Windows line ends': (text) => text.replaceAll('\n', '\r\n'),
  'manual line breaks': (text) => text.replaceAll('\n', '\v'),
};

for (const [habit, retype] of Object.entries(HABITS))
  test(`a lesson with ${habit} is the same lesson`, () => {
    for (const name of sampleOf(lessonNames(), { quick: 17, all: 6 })) {
      const text = lessonText(name);
      assert.ok(contentOf(retype(text)) === contentOf(text), name);
    }
  });

test('curly quotes and dashes stay in sentences, remarks and code', () => {
  const sentence = '“Attack” – or not';
  const text = `::remark[${sentence}]{from=“0ms”}\n\n${sentence}\n\n~~~\n:: ${sentence}\n~~~`;
  const [{ remarks, text: nodes }] = parseLesson(stepWith(text)).steps;
  assert.deepEqual(
    [remarks[0].text, ...nodes.map((node) => toString(node))],
    [sentence, sentence, `:: ${sentence}`],
  );
});

const LESSON = stepWith(`## Lies

::run{scenario="v=2&alg=om&n=3&faulty=2&strategy=honest"}

::show{follow="1"}

::remark[Look.]{from="0ms"}

:::lies{against="validity" tries="2" until="9ms"}
Lie.

---

It works.
:::

## Question

:::question
Why?

- [x] Yes
- [ ] No

---

Because.
:::
`);

/** @type {Record<string, (line: string) => string>} */
const SLIPS = {
  'one colon': (line) => line.replace(/^:+/, ':'),
  'one colon less': (line) => line.slice(1),
  'a space between the colons': (line) => `: ${line.slice(1)}`,
  'no closing brace': (line) => line.replace(/\}$/, ''),
  'no closing quote': (line) => line.replace(/"\}$/, '}'),
  'round brackets': (line) => line.replace('{', '(').replace('}', ')'),
  'commas between the attributes': (line) => line.replaceAll('" ', '", '),
  'colons instead of equals signs': (line) => line.replaceAll('="', ': "'),
  'a misspelt attribute': (line) => line.replace(/(?=="[^"]*"\}$)/, 's'),
  'a capital letter': (line) => line.replace(/\w/, (letter) => letter.toUpperCase()),
  'text after it': (line) => `${line} Why?`,
  'a line break': (line) => line.replace('" ', '"\n'),
  indentation: (line) => `\t${line}`,
  'a list marker': (line) => `- ${line}`,
  'an invisible character': (line) => `\u200B${line}`,
};

for (const [slip, mistype] of Object.entries(SLIPS))
  test(`a directive with ${slip} works, or is reported with its line`, () => {
    const lines = LESSON.split('\n');
    for (const [index, line] of lines.entries()) {
      if (!/^:+\w/.test(line)) continue;
      const text = lines.with(index, mistype(line)).join('\n');
      try {
        assert.ok(contentOf(text) === contentOf(LESSON), `${mistype(line)} is misread`);
      } catch (error) {
        if (!(error instanceof LessonError)) throw error;
        const isNamed = error.problems.some((problem) => problem.line === index + 1);
        assert.ok(isNamed, `${mistype(line)}: ${error.message}`);
      }
    }
  });

test('a heading without a space, a stray end and a misspelt part within a task are reported', () => {
  for (const [right, wrong, message] of /** @type {const} */ ([
    ['## Question', '##Question', /^23: .*put a space after ##/],
    ['## Question', ':::\n## Question', /^23: The line “:::” looks like a part/],
    ['Why?', '::remrak[Look.]', /^26: ::remrak cannot be inside/],
  ]))
    assert.throws(() => parseLesson(LESSON.replace(right, wrong)), { message });
});
