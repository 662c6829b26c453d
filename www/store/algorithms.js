// What the core declares about an algorithm, which settings it has, and how they depend on each
// other. So no other part of the page has to know algorithms by name.

import {
  SCRIPTED,
  paramsOf,
  listOf,
  sameRun,
  scenarioWith,
  withParams,
  withoutList,
} from '../trace/scenario.js';
import { withoutStaleLabels } from './history.js';

/** @import { Algorithm, Description, Param } from '../pkg/types.js' */
/** @import { State } from './state.js' */
/** @import { Changes } from '../trace/scenario.js' */

/** @param {Description | null} description @param {string | undefined} name
 * @returns {Algorithm | null} null until the core has described its algorithms */
const algorithmNamed = (description, name) =>
  description?.algorithms.find((algorithm) => algorithm.name === name) ?? null;

/** @param {Pick<State, 'description' | 'preview'>} state @returns {Algorithm | null} the algorithm
 * of the scenario on the page */
export const algorithmIn = ({ description, preview }) =>
  algorithmNamed(description, preview?.valid?.algorithm);

/** What faulty participants can do in all runs of a text, and what they do.
 * @param {Pick<State, 'preview' | 'description'>} state @param {string} text
 * @returns {{ choices: string[], now: string }} */
export function behaviourOf({ preview, description }, text) {
  const param = description?.params.find(
    ({ key, algorithms }) => key === 'adv' && algorithms.includes(preview?.valid?.algorithm ?? ''),
  );
  const choices = param?.kind.type === 'choice' ? param.kind.values : [];
  const usual = param?.default.type === 'value' ? param.default.text : '';
  return { choices: choices.filter((one) => one !== SCRIPTED), now: paramsOf(text).adv ?? usual };
}

/**
 * @param {Description | null} description @param {string} algorithm
 * @param {string} key @param {string} value
 * @returns {Record<string, null>} changes that remove the settings that need another value of `key`
 */
export function unusedWith(description, algorithm, key, value) {
  const unused =
    description?.params.filter(
      ({ needs, algorithms }) =>
        algorithms.includes(algorithm) &&
        needs.some(([other, values]) => other === key && !values.includes(value)),
    ) ?? [];
  return Object.fromEntries(unused.map((param) => [param.key, null]));
}

/** Keys that have a control of their own, or that readers do not change. */
const HIDDEN = ['v', 'c', 'req', 'alg', 'at', 'd', 'bad', 'do', 'py'];

/**
 * @param {Description} description
 * @param {string} algorithm
 * @param {(key: string) => string} [value] the present values; without them all settings are
 * returned
 * @returns {{ main: Param[], rest: Param[] }}
 */
export function settingsOf({ algorithms, params }, algorithm, value) {
  const own = params.filter(
    ({ algorithms }) => algorithms.length === 0 || algorithms.includes(algorithm),
  );
  const has = (/** @type {string} */ key) => own.some((param) => param.key === key);
  /** Whether it has an effect together with the present values. @param {Param} param */
  const matters = ({ needs }) =>
    value === undefined ||
    needs.every(([key, choices]) => !has(key) || choices.includes(value(key)));
  const single = (/** @type {Param} */ { kind }) =>
    kind.type === 'choice' && kind.values.length < 2;
  const first = algorithms.find(({ name }) => name === algorithm)?.settings ?? [];
  const shown = own.filter(
    (param) =>
      (param.group !== 'model' || first.includes(param.key)) &&
      !HIDDEN.includes(param.key) &&
      !single(param) &&
      matters(param),
  );
  const graph = shown.filter(({ needs }) => needs.some(([key]) => key === 'topo'));
  const main = first.flatMap((key) => [
    ...shown.filter((param) => param.key === key),
    ...(key === 'topo' ? graph : []),
  ]);
  return { main, rest: shown.filter((param) => !main.includes(param)) };
}

/** @param {string} text @param {string} alg
 * @returns {string} a scenario for this algorithm with the same nodes, faulty nodes and seed */
export function forAlgorithm(text, alg) {
  const { n, bad, t, t_pm, pick, seed } = paramsOf(text);
  return scenarioWith({ alg, n, bad, t, t_pm, pick, seed });
}

/** The changes that follow from others. @param {string} text @param {Changes} changes
 * @returns {Changes} */
function impliedChanges(text, changes) {
  // The faulty nodes are either listed or counted. Lies belong to their nodes and their strategy.
  if (changes.t || changes.t_pm) return { bad: null, t: null, t_pm: null, ...withoutList(text) };
  if (changes.adv && changes.adv !== SCRIPTED) return { say: null };
  const before = paramsOf(text);
  const n = Number(changes.n ?? NaN);
  if (!Number.isInteger(n) || n === Number(before.n)) return {};
  // A run of another size has other messages.
  return {
    ...withoutList(text),
    do: null,
    bad: listOf(before.bad).filter((id) => Number(id) < n),
    ...(Number(before.m) > Math.max(n - 2, 0) ? { m: null } : {}),
  };
}

/** The core refuses settings that belong to another value of these keys. */
const EXCLUSIVE = ['then', 'problem'];

/**
 * Applies a reader's changes to a scenario, and removes the settings that no longer fit.
 * @param {Pick<State, 'history' | 'description'>} state @param {string} text
 * @param {Changes} changes @returns {string}
 */
export function changeSettings({ history, description }, text, changes) {
  const key = EXCLUSIVE.find((one) => changes[one]);
  const unused = key && unusedWith(description, paramsOf(text).alg, key, `${changes[key]}`);
  const next = withParams(text, { ...unused, ...impliedChanges(text, changes), ...changes });
  return sameRun(text, next) ? next : withoutStaleLabels(history, next);
}
