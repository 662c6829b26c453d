// The style sheets use logical properties: they say start and end, not left and right.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

const FOLDER = new URL('../../www/', import.meta.url);
const PHYSICAL = [
  /(?:^|[\s;{])(?:margin|padding|border|inset)-(?:left|right|top|bottom)[\w-]*\s*:/,
  /(?:^|[\s;{])(?:left|right|top|bottom|width|height|(?:min|max)-(?:width|height))\s*:/,
  /(?:^|[\s;{])(?:float|text-align)\s*:\s*(?:left|right)/,
];

test('every style sheet uses logical properties', () => {
  const sheets = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.css'),
  );
  assert.ok(sheets.length > 8, 'the style sheets are somewhere else');
  const found = sheets.flatMap((name) =>
    readFileSync(new URL(name, FOLDER), 'utf8')
      // Media queries have no logical properties.
      .replace(/@(?:media|container)[^{]*/g, '')
      .split('\n')
      .filter((line) => PHYSICAL.some((pattern) => pattern.test(line)))
      .map((line) => `${name}: ${line.trim()}`),
  );
  assert.deepEqual(found, []);
});
