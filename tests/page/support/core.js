// The core under Node, as a worker of the page has it.

import { readFileSync } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { call, initSync } from '../../../www/pkg/bivouac_wasm.js';

export { call };

// Each test file is a short process, in which V8 would spend more time on optimising the core than
// that saves. With this budget, it optimises only the hottest functions.
if (process.env.NODE_TEST_CONTEXT) setFlagsFromString('--wasm-tiering-budget=200000000');

const module = readFileSync(new URL('../../../www/pkg/bivouac_wasm_bg.wasm', import.meta.url));
const core = initSync({ module });

/** @returns {number} how much memory the instance has, in bytes */
export const memoryBytes = () => core.memory.buffer.byteLength;

export const describe = () => call({ describe: {} });

/**
 * Tests know which texts are valid, so they need not ask.
 * @param {string} text
 * @returns {any}
 */
export const parse = (text) => call({ parse: { text, file: false } });

/**
 * Runs a scenario to its end.
 * @param {string} text
 */
export const run = (text) => call({ run: { text } });

/**
 * @param {number} tick
 * @param {number} node
 */
export const reportTree = (tick, node) => call({ report_tree: { tick, node } });

/** @type {Map<string, import('../../../www/pkg/types.js').QuestionAnswer>} */
const answers = new Map();

/**
 * Answers are cached, because some take seconds, and each language of a lesson asks the same.
 * @param {string} question as lessons ask it
 * @param {string} text
 */
export function ask(question, text) {
  const key = `${question} ${text}`;
  const answer = answers.get(key) ?? call({ question: { question, text } });
  answers.set(key, answer);
  return answer;
}

/**
 * One fact about many runs of a scenario.
 * @param {string} text
 * @param {string} fact
 * @param {number} count
 */
export function sample(text, fact, count) {
  const [totals] = call({ chart_runs: { text, fact, from: 0, to: count } });
  return call({ chart_point: { text, fact, marked: null, totals: [totals] } })[1];
}

/** All results of a set of runs, in no particular order. */
export const resultsOf = ({ outcomes }) =>
  outcomes.flatMap(({ value, count }) => Array(count).fill(value));
