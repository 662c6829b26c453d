// The style sheets share a few breakpoints, and use logical properties: they say start and end,
// not left and right.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

const FOLDER = new URL('../../www/', import.meta.url);
const PHYSICAL = [
  /(?:^|[\s;{])(?:margin|padding|border|inset)-(?:left|right|top|bottom)[\w-]*\s*:/,
  /(?:^|[\s;{])(?:left|right|top|bottom|width|height|(?:min|max)-(?:width|height))\s*:/,
  /(?:^|[\s;{])(?:float|text-align)\s*:\s*(?:left|right)/,
];

const sheets = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) =>
  name.endsWith('.css'),
);
const read = (/** @type {string} */ name) => readFileSync(new URL(name, FOLDER), 'utf8');

test('every style sheet uses logical properties', () => {
  assert.ok(sheets.length > 8, 'the style sheets are somewhere else');
  const found = sheets.flatMap((name) =>
    read(name)
      // Media queries have no logical properties.
      .replace(/@(?:media|container)[^{]*/g, '')
      .split('\n')
      .filter((line) => PHYSICAL.some((pattern) => pattern.test(line)))
      .map((line) => `${name}: ${line.trim()}`),
  );
  assert.deepEqual(found, []);
});

test('the size queries use exactly the breakpoints that layout.css explains', () => {
  const explained = read('style/layout.css').match(/(?<=^ +)\d+(?= px )/gm);
  const queries = sheets.flatMap((name) => read(name).match(/@(?:media|container)[^{]*/g) ?? []);
  const used = queries.flatMap((query) => query.match(/[\d.]+(?=px|rem)/g) ?? []);
  assert.deepEqual(new Set(used), new Set(explained));
});

test('an algorithm’s style sheet does not restyle a class of the whole page', () => {
  /** The classes that have a rule of their own, such as `.answers { … }`. */
  const ownClasses = (/** @type {RegExp} */ folders) =>
    sheets
      .filter((name) => folders.test(name))
      .flatMap((name) => read(name).match(/^\.[\w-]+(?=,$| \{$)/gm) ?? []);
  const shared = new Set(ownClasses(/^(style|lessons)/));
  assert.ok(shared.has('.answers'));
  assert.deepEqual(
    ownClasses(/^(algorithms|programs)/).filter((name) => shared.has(name)),
    [],
  );
});
