// The sweep runs a list of cases, each with many seeds. A case is a pair (n, t) that the reader
// wrote.

import { t } from '../../i18n/index.js';
import { forManyRuns, sameRun, withParams, withoutSize } from '../../trace/scenario.js';
import { chunkFor, sampleAll } from '../../worker/sampler.js';
import { algorithmIn } from '../algorithms.js';
import { createTask } from './task.js';

/** @import { Pool } from '../../worker/pool.js' */
/** @import { Sweep, SweepRow, State } from '../state.js' */
/** @import { Store } from '../store.js' */
/** @import { Failure, TaskContext } from './task.js' */

/** @typedef {{ n: string, t: string }} Case */

/** The most cases, and the most runs of each. */
export const CASES_MAX = 100;
export const RUNS_MAX = 10_000;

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
 * (9, 3) and (4, 2), for peers the same n with no faulty peer and with one more.
 * @param {Pick<State, 'sweep' | 'preview'>} state @returns {string}
 */
export function casesOf({ sweep: { cases }, preview }) {
  const { algorithm = 'om', n = 4, faulty: ids = [] } = preview?.valid ?? {};
  const faulty = ids.filter((id) => id < n).length;
  const beside =
    algorithm === 'om' ? ['9,3', '4,2'] : [`${n},0`, ...(faulty < n ? [`${n},${faulty + 1}`] : [])];
  return cases ?? [...new Set([`${n},${faulty}`, ...beside])].join('; ');
}

/** @param {string} scenario @returns {string} the part of it that all cases share */
export function sharedBy(scenario) {
  return withParams(withoutSize(forManyRuns(scenario)), { n: null });
}

/** What all cases share, with the behaviour that the reader chose.
 * @param {Pick<State, 'sweep' | 'scenario'>} state @returns {string} */
export function sweepText({ sweep: { strategy }, scenario }) {
  return withParams(sharedBy(scenario), strategy === null ? {} : { strategy });
}

/** Whether the results are about the scenario on the page. The seed does not matter, because each
 * run has another one.
 * @param {Pick<State, 'sweep' | 'scenario'>} state @returns {boolean} */
export function hasResults(state) {
  const { rows, text } = state.sweep;
  const seedless = (/** @type {string} */ one) => withParams(one, { seed: null });
  return rows.length > 0 && sameRun(seedless(text), seedless(sweepText(state)));
}

/** @param {string} scenario @param {Case} cell @returns {string} the scenario of one case */
export const caseText = (scenario, cell) => withParams(sharedBy(scenario), cell);

/** Why many runs ended early. @param {Failure} failure */
export const failureText = ({ code, message }) =>
  code === 'STOPPED' ? t('sweep-stopped') : t('sweep-failed', { message });

/** @param {Store} store @param {Pool} pool */
export function createSweep(store, pool) {
  /** @param {TaskContext<Sweep>} context */
  async function sweep({ signal, update }) {
    const state = store.state();
    const text = sweepText(state);
    /** @type {SweepRow[]} */
    let rows = (readCases(casesOf(state)) ?? []).map((cell) => ({
      cell,
      scenario: caseText(text, cell),
      outcome: null,
    }));
    update({ rows, text });
    const scenarios = rows.map(({ scenario }) => scenario);
    const largest = Math.max(...rows.map(({ cell }) => Number(cell.n ?? 1)));
    await sampleAll(pool, scenarios, {
      seeds: Number(state.sweep.runs),
      chunk: chunkFor(algorithmIn(state)?.speed, largest),
      signal,
      onOutcome: (index, outcome, fault) => {
        rows = rows.with(index, { ...rows[index], outcome, fault });
        update({ rows });
      },
    });
  }
  return createTask(store, 'sweep', sweep, (failure) => ({ message: failureText(failure) }));
}
