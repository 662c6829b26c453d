// How much a reader downloads. The limits leave room to grow. They catch a library or a picture
// that gets into the page by mistake.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';

/** The page in one file carries the interpreter of programs, too. */
const KILOBYTES = { 'www/pkg/bivouac_wasm_bg.wasm': 400,
  'www/pkg/interpreter.wasm': 250, 'dist/embed.html': 850 };

/** @param {string} path @returns {number} gzipped, in KB */
const sizeOf = (path) =>
  gzipSync(readFileSync(new URL(`../../${path}`, import.meta.url)), { level: 9 }).length / 1000;

for (const [path, most] of Object.entries(KILOBYTES)) {
  test(`${path} takes at most ${most} KB, gzipped`, () => {
    const size = sizeOf(path);
    assert.ok(size <= most, `${size.toFixed(1)} KB`);
  });
}
