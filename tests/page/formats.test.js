// The page and the core both read links and times, and write CSV. tests/core/scenario/formats.rs and
// crate/cli/src/csv_writer.rs try the same cases of tests/data/formats.json in Rust.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readLink } from '../../www/platform/link.js';
import { escapeCell } from '../../www/trace/csv.js';
import { formatScenarioTime, parseTime } from '../../www/trace/time.js';
import TABLE from '../data/formats.json' with { type: 'json' };

test('a link is split as in the CLI', () => {
  for (const expected of TABLE.links) {
    const { text, options } = readLink(expected.link);
    const values = [...options.keys()].map((key) => [key, options.get(key)]);
    assert.deepEqual({ link: expected.link, text, options: Object.fromEntries(values) }, expected);
  }
});

test('a CSV cell is written as in the CLI', () => {
  for (const { text, cell } of TABLE.cells) assert.equal(escapeCell(text), cell);
});

test('a time is read and written as in the core', () => {
  for (const expected of TABLE.times) {
    const ticks = parseTime(expected.text);
    const written = ticks === null ? null : formatScenarioTime(ticks);
    assert.deepEqual({ text: expected.text, ticks, written }, expected);
  }
});
