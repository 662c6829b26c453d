// Reads a list of cases such as "9,3; 4,2", and makes a scenario of each pair (n, t).

import { forManyRuns, sameRun, withParams } from '../../trace/scenario.js';

/** @import { State } from '../state.js' */

/** @typedef {{ n: string, t: string }} Case */

/** The most cases, and the most runs of each. */
export const CASES_MAX = 100;
export const RUNS_MAX = 10_000;

/** Keys that only make sense for one run, or for one number of participants. */
const NOT_SHARED = [
  'n',
  't',
  'bad',
  't_pm',
  'm',
  'f',
  'inputs',
  'names',
  'title',
  'at',
  'd',
  'c',
  'edges',
  'v',
];

/**
 * @param {string} text pairs of whole numbers, split by anything else
 * @returns {Case[] | null} null if it is not a list of pairs
 */
export function readCases(text) {
  const parts = text
    .split(/[;\n]+/)
    .map((part) => part.trim())
    .filter(Boolean);
  const pairs = parts.map((part) => /^\(?\s*(\d{1,5})\s*,\s*(\d{1,5})\s*\)?,?$/.exec(part));
  if (parts.length === 0 || parts.length > CASES_MAX || pairs.includes(null)) return null;
  return pairs.map((pair) => ({ n: pair?.[1] ?? '', t: pair?.[2] ?? '' }));
}

/**
 * The cases that the reader wrote. Until then, the case on the page with two others: for generals
 * those of the notebook, for peers the same n with no faulty peer and with one more.
 * @param {Pick<State, 'sweep' | 'preview'>} state @returns {string}
 */
export function casesOf({ sweep: { cases }, preview }) {
  const { traits, n = 4, bad = [] } = preview?.valid ?? {};
  const t = bad.filter((id) => id < n).length;
  const beside =
    (traits?.commander ?? true) ? ['9,3', '4,2'] : [`${n},0`, ...(t < n ? [`${n},${t + 1}`] : [])];
  return cases ?? [...new Set([`${n},${t}`, ...beside])].join('; ');
}

/** @param {string} scenario @returns {string} the part of it that all cases share */
export function sharedBy(scenario) {
  const gone = Object.fromEntries(NOT_SHARED.map((key) => [key, null]));
  return `v=1&${withParams(forManyRuns(scenario), gone)}`;
}

/** What all cases share, with the behaviour that the reader chose.
 * @param {Pick<State, 'sweep' | 'scenario'>} state @returns {string} */
export const sweepText = ({ sweep: { adv }, scenario }) =>
  withParams(sharedBy(scenario), adv === null ? {} : { adv });

/** Whether the results are about the scenario on the page. The seed does not matter, because each
 * run has another one.
 * @param {Pick<State, 'sweep' | 'scenario'>} state @returns {boolean} */
export function hasResults(state) {
  const { rows, text } = state.sweep;
  const seedless = (/** @type {string} */ one) => withParams(one, { seed: null });
  return rows.length > 0 && sameRun(seedless(text), seedless(sweepText(state)));
}

/** @param {string} scenario @param {Case} one @returns {string} the scenario of one case */
export const caseText = (scenario, { n, t }) => withParams(sharedBy(scenario), { n, t });
