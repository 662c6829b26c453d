// The sweep runs a list of cases, each with many seeds. A case is a pair (n, t) that the reader
// wrote, or after gossip an algorithm that decides between the versions of payments.

import { t } from '../../i18n/index.js';
import { forManyRuns, paramsOf, sameRun, withParams, withoutParams } from '../../trace/scenario.js';
import { chunkFor, sampleAll } from '../../worker/sampler.js';
import { algorithmIn, unusedWith } from '../algorithms.js';
import { createTask } from './task.js';

/** @import { Description, Outcome, Valid } from '../../pkg/types.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Pool } from '../../worker/pool.js' */
/** @import { Sweep, SweepRow, State } from '../state.js' */
/** @import { Store } from '../store.js' */
/** @import { Failure, TaskContext } from './task.js' */

/** @typedef {{ n: string, t: string }} Case */

/** The most cases, and the most runs of each. */
export const CASES_MAX = 100;
export const RUNS_MAX = 10_000;

/** Keys that only make sense for one run, and for one number of participants. */
const OF_ONE_RUN = ['title', 'at', 'd', 'c'];
const OF_ONE_SIZE = ['n', 't', 'bad', 't_pm', 'm', 'f', 'inputs', 'names', 'edges'];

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
  const { capabilities, n = 4, bad = [] } = preview?.valid ?? {};
  const faulty = bad.filter((id) => id < n).length;
  const beside =
    (capabilities?.relays ?? true)
      ? ['9,3', '4,2']
      : [`${n},0`, ...(faulty < n ? [`${n},${faulty + 1}`] : [])];
  return cases ?? [...new Set([`${n},${faulty}`, ...beside])].join('; ');
}

/** @param {string} scenario @returns {string} the part of it that all cases share */
export function sharedBy(scenario) {
  return withoutParams(forManyRuns(scenario), [...OF_ONE_RUN, ...OF_ONE_SIZE]);
}

/** What all cases share, with the behaviour that the reader chose.
 * @param {Pick<State, 'sweep' | 'scenario'> & Partial<State>} state @returns {string} */
export function sweepText({ sweep: { adv }, scenario, description = null, preview }) {
  const shared = methodsOf(description, preview?.valid).length > 0 ? withoutMethod : sharedBy;
  return withParams(shared(scenario), adv === null ? {} : { adv });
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

/** @param {Description | null} description
 * @param {Valid | null | undefined} valid
 * @returns {string[]} the algorithms that can decide after this scenario; a program only if the
 * scenario uses it */
export function methodsOf(description, valid) {
  if (!description || !valid) return [];
  const then = description.params.find(
    ({ key, algorithms }) => key === 'then' && algorithms.includes(valid.algorithm),
  );
  const offered = description.algorithms
    .filter(({ name, capabilities }) => name === valid.values.then || !capabilities.editable)
    .map(({ name }) => name);
  return then?.kind.type === 'choice' ? then.kind.values.filter((it) => offered.includes(it)) : [];
}

/** @param {string} scenario @returns {string} the part of it that all algorithms share */
export function withoutMethod(scenario) {
  return withoutParams(forManyRuns(scenario), [...OF_ONE_RUN, 'then']);
}

/** @param {string} scenario @param {string} method @param {Description | null} description
 * @returns {string} the scenario that decides in this way, without settings that only other ways
 * need */
export function methodText(scenario, method, description) {
  const removed = unusedWith(description, paramsOf(scenario).alg ?? '', 'then', method);
  return withParams(withoutMethod(scenario), { ...removed, then: method });
}

/** About how many payments the peers decided in all runs, and for how many they agreed.
 * @param {Outcome} outcome */
export function settledOf({ distributions }) {
  const total = (/** @type {string} */ name) => distributions[name]?.sum ?? 0;
  return {
    settled: total('settled'),
    about: total('decided_about'),
    valid: total('settled_valid'),
  };
}

/** Why many runs ended early. @param {Failure} failure */
export const failureText = ({ code, message }) =>
  code === 'STOPPED' ? t('sweep-stopped') : t('sweep-failed', { message });

/** @param {State} state @param {Client} client @returns {Promise<SweepRow[]>} without results */
async function rowsOf(state, client) {
  const text = sweepText(state);
  const methods = methodsOf(state.description, state.preview?.valid);
  if (methods.length === 0) {
    const cases = readCases(casesOf(state)) ?? [];
    return cases.map((cell) => ({
      cell,
      scenario: caseText(text, cell),
      preview: null,
      outcome: null,
    }));
  }
  return Promise.all(
    methods.map(async (then) => {
      const scenario = methodText(text, then, state.description);
      return { cell: { then }, scenario, preview: await client.parse(scenario), outcome: null };
    }),
  );
}

/** @param {Store} store @param {Client} client reads the scenarios @param {Pool} pool runs them */
export function createSweep(store, client, pool) {
  /** @param {TaskContext<Sweep>} context */
  async function sweep({ signal, update }) {
    const state = store.state();
    update({ rows: [], text: sweepText(state) });
    let rows = await rowsOf(state, client);
    update({ rows });
    const runnable = rows.filter(({ preview }) => preview?.ok !== false);
    const scenarios = runnable.map(({ scenario }) => scenario);
    const largest = Math.max(...rows.map(({ cell }) => Number(cell.n ?? 1)));
    await sampleAll(pool, scenarios, {
      seeds: Number(state.sweep.runs),
      chunk: chunkFor(algorithmIn(state)?.speed, largest),
      signal,
      onOutcome: (index, outcome, fault) => {
        rows = rows.map((row) => (row === runnable[index] ? { ...row, outcome, fault } : row));
        update({ rows });
      },
    });
  }
  return createTask(store, 'sweep', sweep, (failure) => ({ message: failureText(failure) }));
}
