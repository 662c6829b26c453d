// Declares tests that take seconds however few cases they try. They run with `--all` and `--long`.

import { test } from 'node:test';
import { IS_QUICK } from './level.js';

/**
 * Like `test`, but it declares nothing at the level `quick`. The test is not marked as skipped,
 * because the list of skipped tests names what this machine cannot run.
 * @param {string} title
 * @param {(context: import('node:test').TestContext) => void | Promise<void>} body
 */
export function slowTest(title, body) {
  if (!IS_QUICK) test(title, body);
}
