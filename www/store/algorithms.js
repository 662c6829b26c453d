// What the core declares about an algorithm, which settings it has, and how they depend on each
// other. So no other part of the page has to know algorithms by name.

import {
  paramsOf,
  listOf,
  sameRun,
  scenarioWith,
  withParams,
  withoutLies,
  withoutRivals,
} from '../trace/scenario.js';
import { withoutStaleLabels } from './history.js';

/** @import { Description, Param } from '../pkg/types.js' */
/** @import { State } from './state.js' */
/** @import { Changes } from '../trace/scenario.js' */

/**
 * @param {Description | null} description @param {string} algorithm
 * @param {string} key @param {string} value
 * @returns {Record<string, null>} changes that remove the settings that need another value of `key`
 */
function unusedWith(description, algorithm, key, value) {
  const unused =
    description?.params.filter(
      ({ needs, algorithms }) =>
        algorithms.includes(algorithm) &&
        needs.some(([other, values]) => other === key && !values.includes(value)),
    ) ?? [];
  return Object.fromEntries(unused.map((param) => [param.key, null]));
}

/** Whether the settings offer it. The algorithm, the program and the fault model of a check have
 * controls of their own. @param {Param} param @param {boolean} isProgram */
function isOffered({ key, role, kind, prominent, algorithms, default: usual }, isProgram) {
  if (role === 'model')
    return prominent || (!isProgram && algorithms.length > 0 && usual.type === 'value');
  if (role === 'label') return kind.type === 'text' || kind.type === 'labels';
  if (kind.type === 'choice' && kind.values.length < 2) return false;
  return key !== 'alg' && role !== 'text' && role !== 'code';
}

/**
 * @param {Description} description
 * @param {string} algorithm
 * @param {(key: string) => string} [value] the present values; without them all settings are
 * returned
 * @returns {{ main: Param[], rest: Param[] }}
 */
export function settingsOf({ params }, algorithm, value) {
  const own = params.filter(
    ({ algorithms }) => algorithms.length === 0 || algorithms.includes(algorithm),
  );
  const has = (/** @type {string} */ key) => own.some((param) => param.key === key);
  /** Whether it has an effect together with the present values. @param {Param} param */
  const matters = ({ needs }) =>
    value === undefined ||
    needs.every(([key, choices]) => !has(key) || choices.includes(value(key)));
  const shown = own.filter((param) => isOffered(param, has('py')) && matters(param));
  const hasGraph = shown.some(({ role, prominent }) => role === 'graph' && prominent);
  const main = shown.filter(
    ({ prominent, role, needs }) => prominent || (hasGraph && role === 'graph' && needs.length > 0),
  );
  return { main, rest: shown.filter((param) => !main.includes(param)) };
}

/** @param {string} text @param {string} alg
 * @returns {string} a scenario for this algorithm with the same nodes, faulty nodes and seed */
export function forAlgorithm(text, alg) {
  const { n, faulty, t, seed } = paramsOf(text);
  return scenarioWith({ alg, n, faulty, t, seed });
}

/** The changes that follow from others. @param {string} text @param {Changes} changes
 * @returns {Changes} */
function impliedChanges(text, changes) {
  const before = paramsOf(text);
  // The faulty nodes are either listed or counted. Lies belong to their nodes and their strategy.
  if (changes.t)
    return { faulty: before.faulty === 'random' ? 'random' : null, ...withoutLies(text) };
  if (changes.faulty && changes.faulty !== 'random') return { t: null };
  if (changes.strategy && changes.strategy !== 'honest') return withoutLies(text);
  const n = Number(changes.n ?? NaN);
  if (!Number.isInteger(n) || n === Number(before.n)) return {};
  // A run of another size has other messages.
  return {
    ...withoutLies(text),
    schedule: null,
    faulty: listOf(before.faulty).filter((id) => !(Number(id) >= n)),
    ...(Number(before.m) > Math.max(n - 2, 0) ? { m: null } : {}),
  };
}

/**
 * Applies a reader's changes to a scenario, and removes the settings that no longer fit.
 * @param {Pick<State, 'history' | 'description'>} state @param {string} text
 * @param {Changes} changes @returns {string}
 */
export function changeSettings({ history, description }, text, changes) {
  // The core refuses settings that belong to another problem.
  const { problem } = changes;
  const unused = problem && unusedWith(description, paramsOf(text).alg, 'problem', `${problem}`);
  const rivals = Object.keys(changes)
    .filter((key) => changes[key])
    .map(withoutRivals);
  const next = withParams(
    text,
    Object.assign({}, unused, ...rivals, impliedChanges(text, changes), changes),
  );
  return sameRun(text, next) ? next : withoutStaleLabels(history, next);
}
