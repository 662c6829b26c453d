// What an entry about general statements consists of, and the helpers with which its trials draw and
// judge scenarios.

import { range } from 'd3-array';
import { ask, run } from '../../support/core.js';
import { byLevel } from '../../support/level.js';
import { chooser } from '../../support/random.js';
import { inTranslation } from './texts.js';

/** @import { Pick } from '../../support/random.js' */
/**
 * Draws a scenario, and returns it with whether the statement is true of it.
 * @typedef {(pick: Pick) => [string, boolean]} Trial
 */
/**
 * @typedef {object} Entry
 * @property {string[]} says whole sentences, without markup; see `about` for those of "How it works"
 * @property {Trial} [always] no trial may fail
 * @property {Trial} [butNot] the same without a condition of the statement. Some trial must fail,
 *   which shows that the condition is needed, and that the search can find a counterexample
 * @property {number} [tries] fewer than usual, if a trial needs many runs
 * @property {[string, string][]} [examples] scenarios, each with a lesson's query that it answers with yes
 * @property {string} [source]
 */

export const TRIES = byLevel(40, 60, 300);
export const FEW_TRIES = byLevel(2, 4, 12);
/** For trials of one run that takes long, such as that of a program. */
export const SOME_TRIES = byLevel(4, 8, 200);

/**
 * Quotes sentences of the translation with this key.
 * @type {(key: string, ...sentences: string[]) => string[]}
 */
export const about = (key, ...sentences) => sentences.map((one) => inTranslation(key, one));

/** @type {(pick: Pick, keys: string) => string} */
export const seeded = (pick, keys) => `v=2&alg=${keys}&seed=${pick(...range(1000))}`;
/** @type {(query: string, scenario: string) => string} */
export const answer = (query, scenario) => ask(query, scenario).answer;
/** @type {(measure: string, scenario: string, runs?: number) => number} */
export const mean = (measure, scenario, runs = 1) =>
  Number(answer(`mean ${measure} in ${runs} runs`, scenario));
/** @type {(fact: string, scenario: string, runs: number) => number} */
export const percent = (fact, scenario, runs) =>
  Number(answer(`percent of ${runs} runs where ${fact}`, scenario));
/** @param {string} scenario */
export const succeeds = (scenario) => run(scenario).report.violations.length === 0;

/**
 * Draws `count` distinct node ids, each at least `first` and less than `n`.
 * @type {(pick: Pick, count: number, n: number, first?: number) => number[]}
 */
export function someOf(pick, count, n, first = 0) {
  const ids = range(first, n);
  return range(count).flatMap(() => ids.splice(pick(...ids.keys()), 1));
}

/**
 * Schedule entries that crash these nodes, perhaps in the middle of a broadcast.
 * @type {(pick: Pick, nodes: number[], n: number) => string[]}
 */
export const crashes = (pick, nodes, n) =>
  nodes.map((node) => {
    const receiver = (node + pick(...range(1, n))) % n;
    return pick(
      `crash-${node}-at-${pick(0, 5, 15, 30)}ms`,
      `crash-${node}-to-${receiver}-msg-${pick(1, 2)}`,
    );
  });

/**
 * Schedule entries that delay some messages by much more than a round.
 * @type {(pick: Pick, n: number) => string[]}
 */
export const delays = (pick, n) =>
  range(pick(1, 3, 6)).map(() => {
    const [from, to] = someOf(pick, 2, n);
    return `delay-${from}-to-${to}-msg-${pick(1, 2, 3)}-by-${pick(30, 150)}ms`;
  });

/** @type {(entries: string[]) => string} */
export const scheduled = (entries) => (entries.length > 0 ? `&schedule=${entries}` : '');

/**
 * The first scenario of which a statement is false. The seed is fixed, because some trials are statistical.
 * @param {Trial} trial
 * @param {number} tries
 */
export function counterexample(trial, tries, pick = chooser(1)) {
  for (let i = 0; i < tries; i++) {
    const [scenario, isTrue] = trial(pick);
    if (!isTrue) return scenario;
  }
  return undefined;
}
